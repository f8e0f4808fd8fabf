//===- SymbolCollector.cpp - A walk over a model for its names ------------===//

#include "tenon/Repair/Edits/Symbols.h"

#include "llvm/ADT/DenseSet.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringMap.h"
#include "llvm/ADT/StringSet.h"

#include <map>

using namespace llvm;

namespace tenon::lsp {

/// A set counts as its members do, just as an array counts as its elements.
static StringRef innermostName(const ast::TypeName &type) {
  return type.member ? innermostName(*type.member) : type.name.name;
}

class SymbolCollector {
public:
  SymbolTable run(const std::deque<ast::SourceFile> &files);

private:
  using Names = llvm::StringMap<SymbolId>;

  SymbolId define(Names &names, SymbolKind kind, const ast::Identifier &name, llvm::SMRange extent);
  void use(const ast::Identifier &name, SymbolId symbol, bool isDefinition = false);
  bool useFirst(const ast::Identifier &name, std::initializer_list<const Names *> tables);
  SymbolId action(llvm::StringRef name);
  void useAction(llvm::StringRef name, llvm::SMRange range);

  // First all that may be used before it is defined.
  void declare(const ast::Definition &definition);
  void declareComponent(const ast::ComponentDefinition &definition);
  void declareVariables(SymbolId component, llvm::ArrayRef<const ast::Statement *> items);
  void declareVariables(SymbolId owner, const ast::Declaration &declaration);
  void declareChannels(const ast::ChannelDefinition &definition);
  void declareRecord(const ast::StructDefinition &definition);
  void declareFunction(Names &names, const ast::FunctionStatement &function);
  void declareValues(const ast::SetDefinition &definition);
  void noteInstances(const ast::CompositeBody *body, llvm::ArrayRef<llvm::StringRef> prefixes);

  // Variables in scope.
  class Region {
  public:
    explicit Region(SymbolCollector &collector) : collector(collector), mark(collector.scope.size()) {}
    ~Region() { collector.scope.resize(mark); }
    Region(const Region &) = delete;
    Region &operator=(const Region &) = delete;

  private:
    SymbolCollector &collector;
    size_t mark;
  };
  struct Scoped {
    llvm::StringRef name;
    SymbolId symbol;
  };
  void bind(SymbolKind kind, const ast::Identifier &name, llvm::SMRange extent);
  const SymbolId *inScope(llvm::StringRef name) const;
  bool beginsWithMutex(const ast::LabelElement *label) const;

  // Then everything.
  void visit(const ast::Definition &definition);
  void visitProcess(const ast::ProcessDefinition &definition);
  void visitComposite(const ast::CompositeDefinition &definition);
  void visitFormulaDefinition(const ast::FormulaDefinition &definition);
  void visitSpec(const ast::SpecDefinition &definition);
  void visitGoal(const ast::GoalDefinition &definition);
  void visitComponent(const ast::ComponentDefinition &definition);
  void parameters(llvm::ArrayRef<ast::Parameter> items);
  void locals(SymbolId owner, llvm::ArrayRef<ast::LocalProcess> items);
  void visit(const ast::ProcessBody *body);
  void visit(const ast::Action &action);
  void visit(const ast::CompositeBody *body);
  void decoration(const ast::Decoration &decoration);
  void visit(const ast::FormulaNode *formula);
  void visit(const ast::Expr *expr);
  void expressions(llvm::ArrayRef<const ast::Expr *> items);
  void path(const ast::PathExpr &path);
  void visit(const ast::LabelElement *label);
  /// A variable or an element of one, in the place of a label.
  void place(const ast::LabelElement *label);
  void visit(const ast::LabelSet *set);
  void visit(const ast::IndexSpec &index);
  void indices(llvm::ArrayRef<ast::IndexSpec> items);
  void visit(llvm::ArrayRef<const ast::RelabelClause *> clauses);
  void name(const ast::NameExpr &expr, bool isIndex);

  // Components.
  void visit(const ast::Statement *statement);
  void visitLoop(const ast::LoopStatement &loop);
  void visitFunction(const ast::FunctionStatement &function);
  void visit(const ast::SimpleStatement &step);
  void visit(const ast::TypeName &type);
  void declaration(const ast::Declaration &declaration);
  void useVariable(SymbolId variable, llvm::ArrayRef<ast::Identifier> names);
  void callee(const ast::LabelElement *label);
  std::optional<SymbolId> variableOf(SymbolId component, llvm::StringRef name) const;
  std::optional<SymbolId> variableOfAny(llvm::ArrayRef<SymbolId> components, llvm::StringRef name);
  SymbolId representativeOf(SymbolId symbol) const;

  SymbolTable table;
  Names constants, ranges, sets, processes, composites, formulas, fluents, progress, menus, actions, records, functions,
      specs, shared;
  llvm::StringMap<const ast::SetDefinition *> setDefinitions;
  llvm::StringSet<> values;                      ///< The members of sets.
  std::map<SymbolId, llvm::StringRef> typeNames; ///< Of variables and of the members of records.
  llvm::DenseSet<SymbolId> mutexes;
  Names localNames; ///< Of the process at work.
  std::optional<SymbolId> owner;
  std::vector<Scoped> scope;

  /// Of each component: its variables, those of its functions as `f.x`, and its functions. Of each record: its members.
  std::map<SymbolId, Names> members;
  llvm::StringMap<std::vector<SymbolId>> instances; ///< Components by the first part of a prefix.
  std::map<SymbolId, SymbolId> mergedInto;          ///< A variable whose uses are those of another.
};

//===----------------------------------------------------------------------===//
// A walk over a model for its names
//===----------------------------------------------------------------------===//

static bool isUpper(StringRef name) {
  return !name.empty() && name.front() >= 'A' && name.front() <= 'Z';
}

SymbolTable collectSymbols(const std::deque<ast::SourceFile> &files) {
  return SymbolCollector().run(files);
}

SymbolTable SymbolCollector::run(const std::deque<ast::SourceFile> &files) {
  for (const ast::SourceFile &file : files)
    for (const ast::Definition *definition : file.definitions)
      declare(*definition);
  for (const ast::SourceFile &file : files)
    for (const ast::Definition *definition : file.definitions)
      if (const auto *composite = dyn_cast<ast::CompositeDefinition>(definition))
        noteInstances(composite->body, {});
  for (const ast::SourceFile &file : files)
    for (const ast::Definition *definition : file.definitions) {
      owner.reset();
      Region region(*this);

      visit(*definition);
    }
  for (Occurrence &use : table.uses)
    use.symbol = representativeOf(use.symbol);
  table.sort();
  return std::move(table);
}

//===----------------------------------------------------------------------===//
// Names
//===----------------------------------------------------------------------===//

/// A second definition of a name is an error, and belongs to the first.
SymbolId SymbolCollector::define(Names &names, SymbolKind kind, const ast::Identifier &name, SMRange extent) {
  auto [entry, isNew] = names.try_emplace(name.name, static_cast<SymbolId>(table.all.size()));
  if (isNew)
    table.all.push_back({kind, name.name, name.range, extent, owner, false});
  use(name, entry->second, /*isDefinition=*/true);
  return entry->second;
}

void SymbolCollector::use(const ast::Identifier &name, SymbolId symbol, bool isDefinition) {
  if (name.range.isValid() && !name.name.empty())
    table.uses.push_back({name.range, symbol, isDefinition});
}

bool SymbolCollector::useFirst(const ast::Identifier &name, std::initializer_list<const Names *> tables) {
  for (const Names *names : tables)
    if (auto entry = names->find(name.name); entry != names->end()) {
      use(name, entry->second);
      return true;
    }
  return false;
}

SymbolId SymbolCollector::action(StringRef name) {
  auto [entry, isNew] = actions.try_emplace(name, static_cast<SymbolId>(table.all.size()));
  if (isNew)
    table.all.push_back({SymbolKind::Action, name, {}, {}, std::nullopt, false});
  return entry->second;
}

void SymbolCollector::useAction(StringRef name, SMRange range) {
  use({name, range}, action(name));
}

void SymbolCollector::bind(SymbolKind kind, const ast::Identifier &name, SMRange extent) {
  auto symbol = static_cast<SymbolId>(table.all.size());
  table.all.push_back({kind, name.name, name.range, extent, owner, false});
  use(name, symbol, /*isDefinition=*/true);
  scope.push_back({name.name, symbol});
}

const SymbolId *SymbolCollector::inScope(StringRef name) const {
  for (const Scoped &scoped : reverse(scope))
    if (scoped.name == name)
      return &scoped.symbol;
  auto global = shared.find(name);
  return global != shared.end() ? &global->second : nullptr;
}

bool SymbolCollector::beginsWithMutex(const ast::LabelElement *label) const {
  const SymbolId *root = label ? inScope(label->parts.front().name) : nullptr;
  return root && mutexes.contains(*root);
}

void SymbolCollector::declare(const ast::Definition &definition) {
  auto enter = [&](Names &names, SymbolKind kind) { define(names, kind, definition.name, definition.range); };
  switch (definition.kind()) {
  case ast::Definition::Kind::Const:
    return enter(constants, SymbolKind::Constant);
  case ast::Definition::Kind::Range:
    return enter(ranges, SymbolKind::Range);
  case ast::Definition::Kind::Set:
    declareValues(cast<ast::SetDefinition>(definition));
    return enter(sets, SymbolKind::Set);
  case ast::Definition::Kind::Process: {
    const ast::Modifiers &modifiers = cast<ast::ProcessDefinition>(definition).modifiers;
    return enter(processes, modifiers.property || modifiers.observer ? SymbolKind::Property : SymbolKind::Process);
  }
  case ast::Definition::Kind::Composite:
    return enter(composites, cast<ast::CompositeDefinition>(definition).modifiers.property ? SymbolKind::Property
                                                                                           : SymbolKind::Composite);
  case ast::Definition::Kind::Progress:
    return enter(progress, SymbolKind::Progress);
  case ast::Definition::Kind::Menu:
  case ast::Definition::Kind::Animation:
    return enter(menus, SymbolKind::Menu);
  case ast::Definition::Kind::Spec:
    return enter(specs, SymbolKind::Spec);
  case ast::Definition::Kind::Macro:
    return enter(functions, SymbolKind::Function);
  case ast::Definition::Kind::Fluent:
    return enter(fluents, SymbolKind::Fluent);
  case ast::Definition::Kind::Formula:
    return enter(formulas, SymbolKind::Assertion);
  case ast::Definition::Kind::Import:
    return enter(processes, SymbolKind::Import);
  case ast::Definition::Kind::Component:
    return declareComponent(cast<ast::ComponentDefinition>(definition));
  case ast::Definition::Kind::Channel:
    return declareChannels(cast<ast::ChannelDefinition>(definition));
  case ast::Definition::Kind::Struct:
    return declareRecord(cast<ast::StructDefinition>(definition));
  case ast::Definition::Kind::Function:
    return declareFunction(functions, *cast<ast::FunctionDefinition>(definition).function);
  case ast::Definition::Kind::Shared: {
    const ast::Declaration &declaration = cast<ast::SharedDefinition>(definition).declaration;
    for (const ast::Declarator &item : declaration.items) {
      SymbolId variable = define(shared, SymbolKind::SharedVariable, item.name, definition.range);
      typeNames[variable] = innermostName(declaration.type);
      if (cast<ast::SharedDefinition>(definition).isMutex)
        mutexes.insert(variable);
    }
    return;
  }
  case ast::Definition::Kind::Invariant:
    return enter(formulas, SymbolKind::Invariant);
  case ast::Definition::Kind::Include:
  case ast::Definition::Kind::Goal:
    return;
  }
}

//===----------------------------------------------------------------------===//
// Definitions
//===----------------------------------------------------------------------===//

void SymbolCollector::visit(const ast::Definition &definition) {
  if (const auto *constant = dyn_cast<ast::ConstDefinition>(&definition)) {
    visit(constant->value);
  } else if (const auto *range = dyn_cast<ast::RangeDefinition>(&definition)) {
    visit(range->low);
    visit(range->high);
  } else if (const auto *set = dyn_cast<ast::SetDefinition>(&definition)) {
    visit(set->value);
  } else if (const auto *process = dyn_cast<ast::ProcessDefinition>(&definition)) {
    visitProcess(*process);
  } else if (const auto *composite = dyn_cast<ast::CompositeDefinition>(&definition)) {
    visitComposite(*composite);
  } else if (const auto *test = dyn_cast<ast::ProgressDefinition>(&definition)) {
    owner = progress.lookup(test->name.name);
    indices(test->indices);
    visit(test->condition);
    visit(test->labels);
  } else if (const auto *menu = dyn_cast<ast::MenuDefinition>(&definition)) {
    visit(menu->labels);
  } else if (const auto *animation = dyn_cast<ast::AnimationDefinition>(&definition)) {
    if (animation->target)
      useFirst(*animation->target, {&processes, &composites});
    for (const ast::AnimationDefinition::Part &part : animation->parts) {
      useFirst(part.name, {&menus});
      visit(part.relabels);
    }
    visit(animation->actions);
    visit(animation->controls);
  } else if (const auto *fluent = dyn_cast<ast::FluentDefinition>(&definition)) {
    owner = fluents.lookup(fluent->name.name);
    indices(fluent->indices);
    for (const ast::LabelElement *label : {fluent->starting, fluent->ending}) {
      Region region(*this);
      visit(label);
    }
    visit(fluent->initially);
    visit(fluent->condition);
  } else if (const auto *invariant = dyn_cast<ast::InvariantDefinition>(&definition)) {
    owner = formulas.lookup(invariant->name.name);
    visit(invariant->condition);
  } else if (const auto *variables = dyn_cast<ast::SharedDefinition>(&definition)) {
    visit(variables->declaration.type);
    for (const ast::Declarator &item : variables->declaration.items) {
      expressions(item.sizes);
      visit(item.initial);
    }
  } else if (const auto *formula = dyn_cast<ast::FormulaDefinition>(&definition)) {
    visitFormulaDefinition(*formula);
  } else if (const auto *spec = dyn_cast<ast::SpecDefinition>(&definition)) {
    visitSpec(*spec);
  } else if (const auto *macro = dyn_cast<ast::MacroDefinition>(&definition)) {
    owner = functions.lookup(macro->name.name);
    for (const ast::Identifier &formal : macro->formals)
      bind(SymbolKind::Variable, formal, formal.range);
    visit(macro->value);
  } else if (const auto *goal = dyn_cast<ast::GoalDefinition>(&definition)) {
    visitGoal(*goal);
  } else if (const auto *component = dyn_cast<ast::ComponentDefinition>(&definition)) {
    visitComponent(*component);
  } else if (const auto *channel = dyn_cast<ast::ChannelDefinition>(&definition)) {
    for (const ast::LabelElement *label : channel->names) {
      Region region(*this);
      visit(label);
    }
    visit(channel->type);
    visit(channel->capacity);
  } else if (const auto *record = dyn_cast<ast::StructDefinition>(&definition)) {
    owner = records.lookup(record->name.name);
    for (const ast::Declaration &member : record->members) {
      Region region(*this);
      declaration(member);
    }
  } else if (const auto *function = dyn_cast<ast::FunctionDefinition>(&definition)) {
    owner = (function->function->isOperation ? actions : functions).lookup(function->name.name);
    visitFunction(*function->function);
  }
}

/// Defaults see constants only.
void SymbolCollector::parameters(ArrayRef<ast::Parameter> items) {
  for (const ast::Parameter &parameter : items)
    visit(parameter.defaultValue);
  for (const ast::Parameter &parameter : items) {
    SMLoc end = parameter.defaultValue ? parameter.defaultValue->range.End : parameter.name.range.End;
    bind(SymbolKind::Parameter, parameter.name, {parameter.name.range.Start, end});
  }
}

void SymbolCollector::locals(SymbolId definition, ArrayRef<ast::LocalProcess> items) {
  localNames.clear();
  if (items.empty())
    return;
  localNames[items.front().name.name] = definition;
  use(items.front().name, definition, /*isDefinition=*/true);
  for (const ast::LocalProcess &local : items.drop_front())
    define(localNames, SymbolKind::LocalProcess, local.name, local.range);
  for (const ast::LocalProcess &local : items) {
    Region region(*this);
    indices(local.indices);
    visit(local.body);
  }
}

void SymbolCollector::visitProcess(const ast::ProcessDefinition &definition) {
  owner = processes.lookup(definition.name.name);
  parameters(definition.parameters);
  locals(*owner, definition.locals);
  Region region(*this);
  visit(definition.extension);
  visit(definition.relabels);
  if (definition.hiding)
    visit(definition.hiding->set);
}

void SymbolCollector::visitComposite(const ast::CompositeDefinition &definition) {
  owner = composites.lookup(definition.name.name);
  parameters(definition.parameters);
  visit(definition.body);
  if (definition.spec)
    useFirst(definition.spec->name, {&specs});
  if (definition.priority)
    visit(definition.priority->set);
  if (definition.hiding)
    visit(definition.hiding->set);
}

void SymbolCollector::visitFormulaDefinition(const ast::FormulaDefinition &definition) {
  owner = formulas.lookup(definition.name.name);
  parameters(definition.parameters);
  visit(definition.formula);
  visit(definition.extension);
}

void SymbolCollector::visitSpec(const ast::SpecDefinition &definition) {
  for (const ast::SpecDefinition::Member &member : definition.members) {
    visit(member.labels);
    for (const ast::Identifier &item : member.items)
      if (member.word.name != "safety" || !useFirst(item, {&processes, &composites}))
        useFirst(item, {&formulas, &fluents});
  }
}

void SymbolCollector::visitGoal(const ast::GoalDefinition &definition) {
  useFirst(definition.subject, {&processes, &composites});
  useFirst(definition.system, {&processes, &composites});
  parameters(definition.parameters);
  for (const auto &clause : concat<const ast::GoalDefinition::Clause>(definition.assumptions, definition.guarantees)) {
    useFirst(clause.name, {&processes, &composites, &formulas});
    expressions(clause.arguments);
  }
  useFirst(definition.property, {&processes, &composites, &formulas, &progress});
  visit(definition.condition);
  const auto *name = dyn_cast_or_null<ast::NameFormula>(definition.target);
  if (!name || fluents.contains(name->name.name) || !useFirst(name->name, {&sets}))
    visit(definition.target);
}

//===----------------------------------------------------------------------===//
// Bodies
//===----------------------------------------------------------------------===//

void SymbolCollector::visit(const ast::ProcessBody *body) {
  if (!body)
    return;
  if (const auto *reference = dyn_cast<ast::ReferenceBody>(body)) {
    for (const ast::SequentialCall &call : reference->calls) {
      useFirst(call.name, {&processes, &composites, &localNames});
      expressions(call.arguments);
    }
    useFirst(reference->target, {&localNames, &processes, &composites});
    expressions(reference->indices);
  } else if (const auto *conditional = dyn_cast<ast::IfBody>(body)) {
    for (const ast::IfBody::Branch &branch : conditional->branches) {
      visit(branch.condition);
      visit(branch.body);
    }
    visit(conditional->otherwise);
  } else {
    for (const ast::Alternative *alternative : cast<ast::ChoiceBody>(body)->alternatives) {
      Region region(*this);
      visit(alternative->guard);
      for (const ast::Action *action : alternative->actions)
        visit(*action);
      visit(alternative->body);
    }
  }
}

void SymbolCollector::visit(const ast::Action &action) {
  if (action.kind == ast::Action::Kind::Assign)
    place(action.label);
  else
    visit(action.label);
  place(action.place);
  visit(action.value);
  visit(action.statement);
}

void SymbolCollector::decoration(const ast::Decoration &decoration) {
  visit(decoration.share);
  visit(decoration.prefix);
}

/// Prefix variables are visible in the operand, not in the relabelling that follows.
void SymbolCollector::visit(const ast::CompositeBody *body) {
  if (!body)
    return;
  if (const auto *conditional = dyn_cast<ast::CompositeIf>(body)) {
    for (const ast::CompositeIf::Branch &branch : conditional->branches) {
      visit(branch.condition);
      visit(branch.body);
    }
    visit(conditional->otherwise);
  } else if (const auto *forall = dyn_cast<ast::CompositeForall>(body)) {
    Region region(*this);
    indices(forall->indices);
    visit(forall->body);
  } else if (const auto *parallel = dyn_cast<ast::CompositeParallel>(body)) {
    {
      Region region(*this);
      decoration(parallel->decoration);
      for (const ast::CompositeBody *operand : parallel->operands)
        visit(operand);
    }
    visit(parallel->decoration.relabels);
  } else {
    const auto &instance = *cast<ast::CompositeInstance>(body);
    {
      Region region(*this);
      decoration(instance.decoration);
      useFirst(instance.name, {&processes, &formulas, &composites});
      expressions(instance.arguments);
    }
    visit(instance.decoration.relabels);
  }
}

void SymbolCollector::visit(const ast::FormulaNode *formula) {
  if (!formula)
    return;
  if (const auto *unary = dyn_cast<ast::UnaryFormula>(formula)) {
    visit(unary->operand);
  } else if (const auto *binary = dyn_cast<ast::BinaryFormula>(formula)) {
    visit(binary->lhs);
    visit(binary->rhs);
  } else if (const auto *quantifier = dyn_cast<ast::QuantifierFormula>(formula)) {
    Region region(*this);
    indices(quantifier->indices);
    visit(quantifier->operand);
  } else if (const auto *rigid = dyn_cast<ast::RigidFormula>(formula)) {
    visit(rigid->value);
  } else if (const auto *name = dyn_cast<ast::NameFormula>(formula)) {
    Region region(*this);
    useFirst(name->name, {&fluents, &formulas});
    indices(name->indices);
    expressions(name->arguments);
  } else if (const auto *action = dyn_cast<ast::ActionFormula>(formula)) {
    Region region(*this);
    visit(action->label);
  } else {
    visit(cast<ast::ParenFormula>(formula)->inner);
  }
}

//===----------------------------------------------------------------------===//
// Expressions and labels
//===----------------------------------------------------------------------===//

void SymbolCollector::expressions(ArrayRef<const ast::Expr *> items) {
  for (const ast::Expr *item : items)
    visit(item);
}

/// As an index, a set or a range goes before a parameter of the same name.
void SymbolCollector::name(const ast::NameExpr &expr, bool isIndex) {
  ast::Identifier name{expr.name, expr.range};
  if (isIndex && isUpper(expr.name) && useFirst(name, {&sets, &ranges}))
    return;
  if (const SymbolId *variable = inScope(expr.name))
    return use(name, *variable);
  if (isUpper(expr.name))
    useFirst(name, {&constants, &ranges, &sets});
  else if (values.contains(expr.name))
    useAction(expr.name, expr.range);
}

void SymbolCollector::visit(const ast::Expr *expr) {
  if (!expr)
    return;
  if (const auto *reference = dyn_cast<ast::NameExpr>(expr)) {
    name(*reference, /*isIndex=*/false);
  } else if (const auto *label = dyn_cast<ast::LabelConstantExpr>(expr)) {
    Region region(*this);
    visit(label->label);
  } else if (const auto *size = dyn_cast<ast::SetSizeExpr>(expr)) {
    visit(size->set);
  } else if (const auto *element = dyn_cast<ast::SetElementExpr>(expr)) {
    visit(element->set);
    visit(element->position);
  } else if (const auto *unary = dyn_cast<ast::UnaryExpr>(expr)) {
    visit(unary->operand);
  } else if (const auto *binary = dyn_cast<ast::BinaryExpr>(expr)) {
    visit(binary->lhs);
    visit(binary->rhs);
  } else if (const auto *paren = dyn_cast<ast::ParenExpr>(expr)) {
    visit(paren->inner);
  } else if (const auto *dotted = dyn_cast<ast::PathExpr>(expr)) {
    path(*dotted);
  } else if (const auto *call = dyn_cast<ast::CallExpr>(expr)) {
    callee(call->label);
    visit(call->width);
    expressions(call->arguments);
  } else if (const auto *list = dyn_cast<ast::ListExpr>(expr)) {
    expressions(list->items);
  } else if (const auto *quantifier = dyn_cast<ast::QuantifierExpr>(expr)) {
    Region region(*this);
    indices(quantifier->indices);
    visit(quantifier->operand);
  } else if (const auto *conditional = dyn_cast<ast::ConditionalExpr>(expr)) {
    visit(conditional->condition);
    visit(conditional->whenTrue);
    visit(conditional->whenFalse);
  }
}

void SymbolCollector::visit(const ast::LabelElement *label) {
  if (!label)
    return;
  for (const ast::LabelPart &part : label->parts) {
    if (part.kind == ast::LabelPart::Kind::Name)
      useAction(part.name, part.range);
    else if (part.kind == ast::LabelPart::Kind::Set)
      visit(part.set);
    else
      visit(part.index);
  }
}

void SymbolCollector::visit(const ast::LabelSet *set) {
  if (!set)
    return;
  if (set->kind == ast::LabelSet::Kind::Named) {
    useFirst(set->name, {&sets, &ranges});
  } else if (set->kind == ast::LabelSet::Kind::Explicit) {
    for (const ast::LabelElement *element : set->elements) {
      Region region(*this);
      visit(element);
    }
  } else {
    visit(set->left);
    visit(set->right);
  }
}

void SymbolCollector::visit(const ast::IndexSpec &index) {
  if (const auto *reference = dyn_cast_or_null<ast::NameExpr>(index.low);
      reference && index.kind == ast::IndexSpec::Kind::Expression)
    name(*reference, /*isIndex=*/true);
  else
    visit(index.low);
  visit(index.high);
  visit(index.set);
  SymbolId lastUsed = table.uses.empty() ? 0 : table.uses.back().symbol;
  if (index.variable)
    bind(SymbolKind::Variable, *index.variable, index.range);
  if (index.setVariable() && typeNames.contains(lastUsed))
    typeNames[scope.back().symbol] = StringRef(typeNames[lastUsed]);
}

void SymbolCollector::indices(ArrayRef<ast::IndexSpec> items) {
  for (const ast::IndexSpec &index : items)
    visit(index);
}

void SymbolCollector::visit(ArrayRef<const ast::RelabelClause *> clauses) {
  for (const ast::RelabelClause *clause : clauses) {
    Region region(*this);
    indices(clause->indices);
    visit(clause->clauses);
    visit(clause->newLabel);
    visit(clause->oldLabel);
  }
}

//===----------------------------------------------------------------------===//
// Declarations
//===----------------------------------------------------------------------===//

void SymbolCollector::declareChannels(const ast::ChannelDefinition &definition) {
  for (const ast::LabelElement *label : definition.names)
    for (const ast::LabelPart &part : label->parts)
      if (part.kind == ast::LabelPart::Kind::Name) {
        Symbol &symbol = table.all[action(part.name)];
        if (symbol.kind == SymbolKind::Channel)
          continue;
        symbol.kind = SymbolKind::Channel;
        symbol.definition = part.range;
        symbol.extent = definition.range;
      }
}

/// The members of a set that are single names, and so can be values.
static std::vector<ast::Identifier> valueNames(const ast::SetDefinition &definition) {
  std::vector<ast::Identifier> names;
  for (const ast::LabelElement *label : definition.value->elements)
    if (label->parts.size() == 1 && label->parts.front().kind == ast::LabelPart::Kind::Name)
      names.push_back({label->parts.front().name, label->range});
  return names;
}

void SymbolCollector::declareValues(const ast::SetDefinition &definition) {
  setDefinitions.try_emplace(definition.name.name, &definition);
  for (const ast::Identifier &value : valueNames(definition))
    values.insert(value.name);
}

void SymbolCollector::declareRecord(const ast::StructDefinition &definition) {
  owner = define(records, SymbolKind::Record, definition.name, definition.range);
  for (const ast::Declaration &member : definition.members)
    declareVariables(*owner, member);
  owner.reset();
}

/// An operation belongs to the file, wherever it is defined.
void SymbolCollector::declareFunction(Names &names, const ast::FunctionStatement &function) {
  if (!function.isOperation) {
    define(names, SymbolKind::Function, function.name, function.range);
    return;
  }
  SymbolId id = action(function.name.name);
  if (table.all[id].kind == SymbolKind::Action)
    table.all[id] = {SymbolKind::Operation, function.name.name, function.name.range,
                     function.range,        std::nullopt,       false};
  use(function.name, id, /*isDefinition=*/true);
}

/// What properties can speak about: the variables that are declared outside of blocks, and those of functions.
void SymbolCollector::declareComponent(const ast::ComponentDefinition &definition) {
  SymbolId component = define(processes, SymbolKind::Component, definition.name, definition.range);
  if (members.contains(component))
    return;
  members[component];
  owner = component;
  declareVariables(component, definition.items);
  owner.reset();
}

void SymbolCollector::declareVariables(SymbolId component, ArrayRef<const ast::Statement *> items) {
  for (const ast::Statement *item : items) {
    if (const auto *declare = dyn_cast<ast::DeclareStatement>(item))
      declareVariables(component, declare->declaration);
    else if (const auto *function = dyn_cast<ast::FunctionStatement>(item))
      declareFunction(members[component], *function);
  }
}

void SymbolCollector::declareVariables(SymbolId component, const ast::Declaration &declaration) {
  SymbolKind kind = table.all[component].kind == SymbolKind::Record ? SymbolKind::Member : SymbolKind::DataVariable;
  for (const ast::Declarator &item : declaration.items)
    typeNames[define(members[component], kind, item.name, declaration.range)] = innermostName(declaration.type);
}

void SymbolCollector::noteInstances(const ast::CompositeBody *body, ArrayRef<StringRef> prefixes) {
  if (!body)
    return;
  std::vector<StringRef> all(prefixes);
  auto add = [&](const ast::Decoration &decoration) {
    for (const ast::LabelElement *label : {decoration.prefix, decoration.share})
      if (label)
        for (const ast::LabelPart &part : label->parts)
          if (part.kind == ast::LabelPart::Kind::Name)
            all.push_back(part.name);
  };
  if (const auto *conditional = dyn_cast<ast::CompositeIf>(body)) {
    for (const ast::CompositeIf::Branch &branch : conditional->branches)
      noteInstances(branch.body, all);
    noteInstances(conditional->otherwise, all);
  } else if (const auto *forall = dyn_cast<ast::CompositeForall>(body)) {
    noteInstances(forall->body, all);
  } else if (const auto *parallel = dyn_cast<ast::CompositeParallel>(body)) {
    add(parallel->decoration);
    for (const ast::CompositeBody *operand : parallel->operands)
      noteInstances(operand, all);
  } else {
    const auto &instance = *cast<ast::CompositeInstance>(body);
    add(instance.decoration);
    if (auto entry = processes.find(instance.name.name); entry != processes.end())
      for (StringRef prefix : all)
        instances[prefix].push_back(entry->second);
  }
}

//===----------------------------------------------------------------------===//
// Uses
//===----------------------------------------------------------------------===//

std::optional<SymbolId> SymbolCollector::variableOf(SymbolId component, StringRef name) const {
  auto names = members.find(component);
  if (names == members.end())
    return std::nullopt;
  auto entry = names->second.find(name);
  return entry == names->second.end() ? std::nullopt : std::optional<SymbolId>(entry->second);
}

SymbolId SymbolCollector::representativeOf(SymbolId symbol) const {
  for (auto next = mergedInto.find(symbol); next != mergedInto.end(); next = mergedInto.find(symbol))
    symbol = next->second;
  return symbol;
}

/// One property can serve several systems, in which `t.x` is a variable of different components. These variables must
/// keep the same name, so they become one symbol.
std::optional<SymbolId> SymbolCollector::variableOfAny(ArrayRef<SymbolId> components, StringRef name) {
  std::optional<SymbolId> first;
  for (SymbolId component : components) {
    std::optional<SymbolId> variable = variableOf(component, name);
    if (!first)
      first = variable;
    else if (variable && representativeOf(*variable) != representativeOf(*first))
      mergedInto.emplace(representativeOf(*variable), representativeOf(*first));
  }
  return first;
}

/// The first of the names is the variable, and each of the others a member of the one before.
void SymbolCollector::useVariable(SymbolId variable, ArrayRef<ast::Identifier> names) {
  use(names.front(), variable);
  for (const ast::Identifier &name : names.drop_front()) {
    auto record = records.find(typeNames[variable]);
    std::optional<SymbolId> member = record == records.end() ? std::nullopt : variableOf(record->second, name.name);
    if (!member)
      return;
    use(name, variable = *member);
  }
}

/// A function of the component goes before one of the file, and that before an operation.
void SymbolCollector::callee(const ast::LabelElement *label) {
  if (label && label->parts.size() == 1) {
    ast::Identifier name{label->parts.front().name, label->range};
    if (std::optional<SymbolId> own = owner ? variableOf(*owner, name.name) : std::nullopt;
        own && table.all[*own].kind == SymbolKind::Function)
      return use(name, *own);
    if (useFirst(name, {&functions}))
      return;
  } else if (beginsWithMutex(label)) {
    return place(label);
  }
  visit(label);
}

/// `a[i].id` within a component; `Client.pw`, `c[1].pw` in a property, where the names before the variable say whose it
/// is.
void SymbolCollector::path(const ast::PathExpr &path) {
  for (const ast::PathStep &step : path.steps)
    visit(step.index);
  std::vector<ast::Identifier> names = {path.root};
  for (const ast::PathStep &step : path.steps)
    if (!step.name.name.empty())
      names.push_back(step.name);
  if (const SymbolId *variable = inScope(path.root.name);
      variable && (names.size() == 1 ||
                   (table.all[*variable].kind == SymbolKind::SharedVariable ? records.contains(typeNames[*variable])
                                                                            : typeNames.contains(*variable))))
    return useVariable(*variable, names);
  std::vector<SymbolId> candidates;
  for (const ast::Identifier &name : ArrayRef(names).drop_back()) {
    if (std::optional<SymbolId> variable = variableOfAny(candidates, name.name);
        variable && records.contains(typeNames[*variable]))
      return useVariable(*variable, ArrayRef(names).drop_front(&name - names.data()));
    if (auto entry = processes.find(name.name); entry != processes.end()) {
      use(name, entry->second);
      candidates = {entry->second};
    } else if (candidates.size() == 1 && variableOf(candidates.front(), name.name)) {
      use(name, *variableOf(candidates.front(), name.name)); // A function.
    } else {
      useAction(name.name, name.range);
      if (candidates.empty())
        candidates = instances.lookup(name.name);
    }
  }
  if (std::optional<SymbolId> variable = variableOfAny(candidates, names.back().name))
    use(names.back(), *variable);
}

void SymbolCollector::place(const ast::LabelElement *label) {
  if (!label)
    return;
  std::vector<ast::Identifier> names;
  for (const ast::LabelPart &part : label->parts) {
    if (part.kind == ast::LabelPart::Kind::Name)
      names.push_back({part.name, part.range});
    else if (part.kind == ast::LabelPart::Kind::Index)
      visit(part.index);
  }
  if (const SymbolId *variable = inScope(label->parts.front().name))
    useVariable(*variable, names);
}

void SymbolCollector::visit(const ast::TypeName &type) {
  visit(type.width);
  if (type.member)
    visit(*type.member);
  if (type.kind == ast::TypeName::Kind::Named)
    useFirst(type.name, {&records, &ranges, &sets, &constants});
  // Only a set that is used as a type defines its members.
  if (const ast::SetDefinition *set = setDefinitions.lookup(type.name.name))
    for (const ast::Identifier &value : valueNames(*set))
      if (Symbol &symbol = table.all[action(value.name)]; !symbol.definition.isValid()) {
        symbol.definition = value.range;
        symbol.extent = set->range;
      }
  visit(type.low);
  visit(type.high);
  expressions(type.sizes);
}

void SymbolCollector::declaration(const ast::Declaration &declaration) {
  visit(declaration.type);
  for (const ast::Declarator &item : declaration.items) {
    expressions(item.sizes);
    visit(item.initial);
    // Those outside of blocks are known already.
    std::optional<SymbolId> member = owner ? variableOf(*owner, item.name.name) : std::nullopt;
    if (member && table.all[*member].definition.Start == item.name.range.Start)
      scope.push_back({item.name.name, *member});
    else
      bind(SymbolKind::DataVariable, item.name, declaration.range);
    typeNames[scope.back().symbol] = innermostName(declaration.type);
  }
}

void SymbolCollector::visitComponent(const ast::ComponentDefinition &definition) {
  owner = processes.lookup(definition.name.name);
  parameters(definition.parameters);
  for (const ast::Statement *item : definition.items)
    visit(item);
  locals(*owner, definition.locals);
  visit(definition.extension);
}

void SymbolCollector::visitFunction(const ast::FunctionStatement &function) {
  Region region(*this);
  size_t first = table.all.size();
  visit(function.result);
  for (const ast::Formal &formal : function.formals) {
    visit(formal.type);
    if (formal.name.name.empty())
      continue;
    bind(SymbolKind::DataVariable, formal.name, {formal.type.range.Start, formal.name.range.End});
    typeNames[scope.back().symbol] = innermostName(formal.type);
  }
  visit(function.guard);
  visit(function.body);
  if (!owner)
    return;
  // Properties call them `f.x`; the names of the members of a component have no dots otherwise.
  for (size_t i = first; i < table.all.size(); ++i)
    if (table.all[i].kind == SymbolKind::DataVariable)
      members[*owner].try_emplace((function.name.name + "." + table.all[i].name).str(), static_cast<SymbolId>(i));
}

void SymbolCollector::visitLoop(const ast::LoopStatement &loop) {
  Region region(*this);
  if (loop.declaration)
    declaration(*loop.declaration);
  if (loop.initial)
    visit(*loop.initial);
  visit(loop.condition);
  if (loop.step)
    visit(*loop.step);
  visit(loop.body);
}

void SymbolCollector::visit(const ast::Statement *statement) {
  if (!statement)
    return;
  if (const auto *block = dyn_cast<ast::BlockStatement>(statement)) {
    Region region(*this);
    for (const ast::Statement *item : block->items)
      visit(item);
  } else if (const auto *function = dyn_cast<ast::FunctionStatement>(statement)) {
    visitFunction(*function);
  } else if (const auto *declare = dyn_cast<ast::DeclareStatement>(statement)) {
    declaration(declare->declaration);
  } else if (const auto *conditional = dyn_cast<ast::IfStatement>(statement)) {
    for (const ast::IfStatement::Branch &branch : conditional->branches) {
      visit(branch.condition);
      visit(branch.body);
    }
    visit(conditional->otherwise);
  } else if (const auto *loop = dyn_cast<ast::LoopStatement>(statement)) {
    visitLoop(*loop);
  } else if (const auto *select = dyn_cast<ast::SelectStatement>(statement)) {
    for (ArrayRef<const ast::Statement *> branch : select->branches) {
      Region region(*this);
      for (const ast::Statement *item : branch)
        visit(item);
    }
  } else if (const auto *result = dyn_cast<ast::ReturnStatement>(statement)) {
    visit(result->value);
  } else if (const auto *claim = dyn_cast<ast::ClaimStatement>(statement)) {
    visit(claim->condition);
  } else if (const auto *step = dyn_cast<ast::StepStatement>(statement)) {
    visit(step->step);
  } else if (const auto *atomic = dyn_cast<ast::AtomicStatement>(statement)) {
    visit(atomic->body);
  } else if (const auto *guarded = dyn_cast<ast::WhenStatement>(statement)) {
    visit(guarded->condition);
    visit(guarded->step);
  } else if (const auto *choice = dyn_cast<ast::ChooseStatement>(statement)) {
    Region region(*this);
    indices(choice->indices);
    visit(choice->body);
  } else if (const auto *unfair = dyn_cast<ast::UnfairStatement>(statement)) {
    visit(unfair->body);
  } else if (const auto *idle = dyn_cast<ast::IdleStatement>(statement)) {
    visit(idle->marked);
  } else if (const auto *locked = dyn_cast<ast::SynchronizedStatement>(statement)) {
    Region region(*this);
    beginsWithMutex(locked->lock) ? place(locked->lock) : visit(locked->lock);
    visit(locked->body);
  }
}

void SymbolCollector::visit(const ast::SimpleStatement &step) {
  using Kind = ast::SimpleStatement::Kind;
  switch (step.kind) {
  case Kind::Label:
  case Kind::Read:
  case Kind::Write:
    visit(step.target);
    break;
  case Kind::Assign:
  case Kind::Step:
    place(step.target);
    break;
  case Kind::Call:
    callee(step.target);
    break;
  }
  place(step.place);
  visit(step.value);
  expressions(step.arguments);
}

} // namespace tenon::lsp
