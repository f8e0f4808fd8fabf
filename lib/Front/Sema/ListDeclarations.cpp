//===- ListDeclarations.cpp - The declarations of a text, with their scopes -===//

#include "tenon/Front/Sema/Meanings.h"

using namespace llvm;

namespace tenon {

/// Returns the kind of symbol that a definition declares, or nothing if only its parts declare names.
static std::optional<SymbolKind> symbolKindOf(const ast::Definition &definition) {
  using Kind = ast::Definition::Kind;
  static constexpr std::pair<Kind, SymbolKind> Kinds[] = {{Kind::Const, SymbolKind::Constant},
                                                          {Kind::Range, SymbolKind::Range},
                                                          {Kind::Set, SymbolKind::Set},
                                                          {Kind::Process, SymbolKind::Process},
                                                          {Kind::Composite, SymbolKind::Composite},
                                                          {Kind::Progress, SymbolKind::Progress},
                                                          {Kind::Menu, SymbolKind::Menu},
                                                          {Kind::Animation, SymbolKind::Menu},
                                                          {Kind::Fluent, SymbolKind::Fluent},
                                                          {Kind::Formula, SymbolKind::Assertion},
                                                          {Kind::Import, SymbolKind::Import},
                                                          {Kind::Component, SymbolKind::Component},
                                                          {Kind::Struct, SymbolKind::Record},
                                                          {Kind::Macro, SymbolKind::Function},
                                                          {Kind::Spec, SymbolKind::Spec},
                                                          {Kind::Invariant, SymbolKind::Invariant}};
  const auto *process = dyn_cast<ast::ProcessDefinition>(&definition);
  const auto *composite = dyn_cast<ast::CompositeDefinition>(&definition);
  ast::Modifiers modifiers = process ? process->modifiers : composite ? composite->modifiers : ast::Modifiers();
  if (const auto *named = dyn_cast<ast::TypedefDefinition>(&definition))
    return named->repeatsName() ? std::nullopt : std::optional(SymbolKind::Type);
  for (auto [kind, symbol] : Kinds)
    if (kind == definition.kind())
      return modifiers.property || modifiers.observer ? SymbolKind::Property : symbol;
  return std::nullopt;
}

/// Returns one SymbolKind that identifies the namespace of a symbol. For example, invariants and assertions share a
/// namespace, and both give Assertion.
static SymbolKind namespaceOf(SymbolKind kind, ast::Node node) {
  if (node.is<ast::ProcessDefinition, ast::ImportDefinition, ast::ComponentDefinition>())
    return SymbolKind::Process;
  if (node.is<ast::CompositeDefinition>())
    return SymbolKind::Composite;
  return kind == SymbolKind::Invariant ? SymbolKind::Assertion : kind;
}

static SMLoc endOfNode(ast::Node node) {
  if (const auto *local = node.as<ast::LocalProcess>())
    return local->body->range.End;
  if (const auto *parameter = node.as<ast::Parameter>())
    return parameter->variable ? parameter->name.range.End : parameter->defaultValue->range.End;
  if (const auto *item = node.as<ast::Declarator>(); item && (item->initial || !item->sizes.empty()))
    return (item->initial ? item->initial : item->sizes.back())->range.End;
  return std::visit(
      [](const auto *held) {
        if constexpr (requires { held->range; })
          return held->range.End;
        else
          return held->name.range.End;
      },
      node.pointer);
}

class DeclarationLister {
public:
  DeclarationLister(Meanings &meanings, const ast::Definition &definition)
      : meanings(meanings), definition(definition) {}

  void run() {
    if (std::optional<SymbolKind> kind = symbolKindOf(definition); kind && !definition.name.name.empty())
      ownerSymbol = meanings.idOf(define(*kind, definition.name, definition.range, &definition));
    if (const auto *macro = dyn_cast<ast::MacroDefinition>(&definition))
      for (const ast::Identifier &formal : macro->formals)
        defineScopedVariable(SymbolKind::Variable, formal, formal.range, macro, macro->value->range);
    if (const auto *channel = dyn_cast<ast::ChannelDefinition>(&definition))
      defineChannels(*channel);
    ast::walk(
        &definition, [&](ast::Node node) { return enter(node); }, [&](ast::Node node) { leave(node); });
    if (ownerSymbol && isa<ast::ComponentDefinition>(definition))
      linkSameNamedSymbols(*ownerSymbol);
  }

private:
  /// Records that the variables and functions of a component's outermost block are one symbol if they have the same
  /// name, since they share a namespace.
  void linkSameNamedSymbols(SymbolId component) {
    auto isOutermost = [&](SymbolId id) {
      return meanings.symbols[id].kind == SymbolKind::Function ||
             (meanings.symbols[id].type && meanings.symbols[id].scope.End == definition.range.End);
    };
    for (SymbolId id : make_filter_range(meanings.variablesByDefinition[&definition], isOutermost))
      for (SymbolId other : meanings.symbolsByOwnerAndName.at({component, meanings.symbols[id].name}))
        if (other != id && isOutermost(other))
          meanings.symbolPairsSharingName.emplace_back(other, id);
  }

  Symbol &addSymbol(const Symbol &symbol) {
    meanings.symbolsByOwnerAndName[{symbol.parent.value_or(Meanings::FileScopeOwner), symbol.name}].push_back(
        meanings.symbols.size());
    return meanings.symbols.emplace_back(symbol);
  }

  Symbol &recordDefiningOccurrence(const ast::Identifier &name, SymbolId id) {
    meanings.occurrenceByPosition[name.range.Start.getPointer()] = {name.range, id, /*isDefinition=*/true};
    return meanings.symbols[id];
  }

  /// Defines a symbol. A second definition of the same name reuses the first symbol.
  Symbol &define(SymbolKind kind, const ast::Identifier &name, SMRange extent, ast::Node node) {
    const Symbol *first = nullptr;
    for (SymbolId id :
         meanings.symbolsByOwnerAndName.lookup({ownerSymbol.value_or(Meanings::FileScopeOwner), name.name}))
      if (const Symbol &other = meanings.symbols[id]; namespaceOf(other.kind, *other.node) == namespaceOf(kind, node))
        first = &other;
    return recordDefiningOccurrence(
        name,
        meanings.idOf(first ? *first : addSymbol({kind, name.name, name.range, extent, ownerSymbol, false, node})));
  }

  Symbol &defineScopedVariable(SymbolKind kind, const ast::Identifier &name, SMRange extent, ast::Node node,
                               SMRange scope) {
    SymbolId id =
        meanings.idOf(addSymbol({kind, name.name, name.range, extent, ownerSymbol, false, node, nullptr, {}, scope}));
    meanings.variablesByDefinition[&definition].push_back(id);
    return recordDefiningOccurrence(name, id);
  }

  /// Defines a channel or an operation. Their names have file scope, even if they are declared inside a component.
  SymbolId defineChannelOrOperation(SymbolKind kind, const ast::Identifier &name, SMRange extent, ast::Node node,
                                    const ast::TypeName &type) {
    const Symbol *first = meanings.findLabelWord(name.name);
    return meanings.idOf(first ? *first : addSymbol({kind, name.name, name.range, extent, {}, false, node, &type}));
  }

  void defineChannels(const ast::ChannelDefinition &channel) {
    for (const ast::LabelElement *label : channel.names) {
      meanings.channelByLabelPosition[label->range.Start.getPointer()] = &channel;
      for (const ast::LabelPart &part : label->parts)
        if (!part.name.empty())
          defineChannelOrOperation(SymbolKind::Channel, {part.name, part.range}, channel.range, &channel, channel.type);
    }
  }

  void defineFunction(const ast::FunctionStatement &function) {
    const ast::Identifier &name = function.name;
    if (function.isOperation)
      recordDefiningOccurrence(
          name, defineChannelOrOperation(SymbolKind::Operation, name, function.range, &function, function.result));
    else
      define(SymbolKind::Function, name, function.range, &function).type = &function.result;
    ownerSymbol = ownerSymbol.value_or(meanings.idOf(*meanings.symbolAt(name.range)));
    for (const ast::Formal &formal : function.formals)
      if (!formal.name.name.empty())
        defineScopedVariable(SymbolKind::DataVariable, formal.name, {formal.type.range.Start, formal.name.range.End},
                             &formal, {function.formals.back().type.range.End, function.range.End})
            .type = &formal.type;
  }

  /// Returns where the variables of the current declaration go out of scope.
  SMLoc endOfDeclarationScope() const {
    ArrayRef<ast::Node> outer = ArrayRef(enclosingNodes).drop_back();
    SMLoc end = endOfNode(outer.back());
    if (outer.back().is<ast::LoopStatement>())
      return end;
    while (outer.back().is<ast::DeclareStatement, ast::IdleStatement>())
      outer = outer.drop_back();
    if (const auto *select = outer.back().as<ast::SelectStatement>())
      for (ArrayRef<const ast::Statement *> branch : select->branches)
        if (!branch.empty() && branch.back()->range.End.getPointer() >= end.getPointer())
          return branch.back()->range.End;
    return outer.back().is<ast::BlockStatement, ast::Definition>() ? endOfNode(outer.back()) : end;
  }

  /// Returns where the variable of an index goes out of scope. In a label, it lasts to the end of the enclosing
  /// alternative, relabelling or operand, or else to the end of the label.
  SMLoc endOfIndexScope() const {
    if (!enclosingNodes.back().is<ast::LabelElement>())
      return endOfNode(enclosingNodes.back());
    ast::Node user = enclosingNodes.end()[-2];
    const auto *instance = user.as<ast::CompositeInstance>();
    if (const auto *parallel = user.as<ast::CompositeParallel>(); parallel || instance) {
      const ast::Decoration &decoration = instance ? instance->decoration : parallel->decoration;
      return decoration.relabels.empty() ? endOfNode(user) : decoration.relabels.front()->range.Start;
    }
    return endOfNode(user.is<ast::Action>()          ? enclosingNodes.end()[-3]
                     : user.is<ast::RelabelClause>() ? user
                                                     : enclosingNodes.back());
  }

  void declare(const ast::Declarator &item, const ast::Declaration &declaration) {
    Symbol &symbol = isa<ast::SharedDefinition>(definition)
                         ? define(SymbolKind::SharedVariable, item.name, definition.range, &definition)
                     : isa<ast::StructDefinition>(definition)
                         ? define(SymbolKind::Member, item.name, declaration.range, &item)
                         : defineScopedVariable(SymbolKind::DataVariable, item.name, declaration.range, &item,
                                                {endOfNode(&item), endOfDeclarationScope()});
    symbol.type = &declaration.type;
    symbol.sizes = item.sizes;
    if (symbol.kind == SymbolKind::SharedVariable)
      meanings.variablesByDefinition[nullptr].push_back(meanings.idOf(symbol));
  }

  bool enter(ast::Node node) {
    if (const auto *function = node.as<ast::FunctionStatement>())
      defineFunction(*function);
    else if (const auto *local = node.as<ast::LocalProcess>(); local && local->name.name == definition.name.name)
      recordDefiningOccurrence(local->name, *ownerSymbol);
    else if (local)
      define(SymbolKind::LocalProcess, local->name, local->range, local);
    enclosingNodes.push_back(node);
    return true;
  }

  /// Declares a variable after visiting its declaration's children, so that scopes begin in the order of the symbols.
  void leave(ast::Node node) {
    enclosingNodes.pop_back();
    if (const auto *item = node.as<ast::Declarator>()) {
      declare(*item, *enclosingNodes.back().as<ast::Declaration>());
    } else if (const auto *index = node.as<ast::IndexSpec>(); index && index->variable) {
      defineScopedVariable(SymbolKind::Variable, *index->variable, index->range, index,
                           {index->filter ? index->filter->range.Start : index->range.End, endOfIndexScope()});
    } else if (const auto *parameter = node.as<ast::Parameter>()) {
      SMRange scope = definition.range; // Default values cannot use parameters.
      ast::forEachChild(&definition, [&](ast::Node other) {
        if (other.is<ast::Parameter>())
          scope.Start = endOfNode(other);
      });
      if (const ast::Formal *formal = parameter->variable)
        defineScopedVariable(SymbolKind::DataVariable, formal->name, {formal->type.range.Start, endOfNode(node)},
                             formal, scope)
            .type = &formal->type;
      else
        defineScopedVariable(SymbolKind::Parameter, parameter->name, {parameter->name.range.Start, endOfNode(node)},
                             parameter, scope);
    }
  }

  Meanings &meanings;
  const ast::Definition &definition;
  std::optional<SymbolId> ownerSymbol;
  std::vector<ast::Node> enclosingNodes;
};

void Meanings::listDeclarations() {
  for (const ast::Definition *definition : allDefinitions)
    DeclarationLister(*this, *definition).run();
}

} // namespace tenon
