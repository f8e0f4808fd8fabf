//===- Conditions.cpp - Invariants and targets ----------------------------===//

#include "tenon/Front/Sema/Conditions.h"

#include "Analyzer.h"
#include "ExprChecker.h"
#include "ObserverElaborator.h"
#include "SharedVariables.h"

#include "tenon/Front/Sema/DefaultSystem.h"
#include "tenon/Front/Sema/FormulaExpander.h"
#include "tenon/Front/Syntax/Tokens.h"
#include "tenon/IR/Code/Walk.h"

#include "llvm/ADT/SetVector.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon {

//===----------------------------------------------------------------------===//
// Binding
//===----------------------------------------------------------------------===//

std::shared_ptr<const BoundObserver> bindConditions(const ObserverModel &observer, const SystemModel &system,
                                                    DiagnosticEngine &diagnostics) {
  auto bound = std::make_shared<BoundObserver>();
  bound->name = observer.name;
  bound->range = observer.range;
  ObserverState &state = bound->states.emplace_back();
  state.name = "Start";
  state.range = observer.range;
  for (const auto &unbound : observer.conditions) {
    ir::ExprRef condition = bindCondition(*unbound, system, diagnostics);
    if (!condition)
      return nullptr;
    ObserverTransition &step = state.transitions.emplace_back();
    step.constraint = observer.isInvariant ? negation(condition) : condition;
    step.range = unbound->expression->range;
    step.target = ErrorTarget;
    step.isAboutSteps = observer.isAboutSteps;
  }
  return bound;
}

/// A shared variable that the system does not use evaluates to its initial value, so a condition may read it. But the
/// condition is rejected if it reads only such variables.
bool systemHasVariablesOf(const UnboundConstraint &unbound, const SystemModel &system, DiagnosticEngine &diagnostics) {
  CheckedCondition condition = checkCondition(unbound, system, diagnostics);
  bool readsVariable = false;
  auto note = [&](const ir::Expr &e) { readsVariable |= e.variable && e.variable->storage == ir::Storage::Observed; };
  const ir::ExprRef &bound = condition.value;
  if (bound)
    walk(*bound, {.expression = note, .entersCalls = true});
  StringSet<> used;
  for (const SystemLeaf &leaf : system.leaves)
    if (leaf.component)
      for (const VariableModel &variable : leaf.component->shared)
        used.insert(declaredNameOf(variable));
  bool usesOne =
      any_of(condition.sharedVariableUses, [&](const ast::Identifier &use) { return used.contains(use.name); });
  if (!bound || usesOne || condition.sharedVariableUses.empty() || readsVariable)
    return bound != nullptr;
  diagnostics.error(condition.sharedVariableUses.front().range,
                    "no component of '" + system.name + "' uses this shared variable");
  return false;
}

std::vector<const ObserverModel *> invariantsOf(StringRef system, const Model &model, const SourceMgr &sources) {
  std::vector<const ObserverModel *> fitting;
  for (const ObserverModel &observer : model.observers)
    if (DiagnosticEngine unheard(sources);
        observer.isInvariant && model.hasData(system) &&
        systemHasVariablesOf(*observer.conditions.front(), *model.findSystem(system), unheard))
      fitting.push_back(&observer);
  return fitting;
}

/// Counts the paths in a condition, such as `Client.x`, whose first name matches a leaf of the system.
static size_t countPathsNamingLeaves(const SystemModel &system, const ast::Expr &condition) {
  size_t count = 0;
  anySubexpression(condition, [&](const ast::Expr &part) {
    const auto *path = dyn_cast<ast::PathExpr>(&part);
    count += path &&
             any_of(system.leaves, [&](const SystemLeaf &leaf) { return leafPathStartsWith(leaf, path->root.name); });
    return false;
  });
  return count;
}

bool checkInvariantFitsAnySystem(const ObserverModel &invariant, ArrayRef<StringRef> systems, const Model &model,
                                 DiagnosticEngine &diagnostics) {
  std::vector<Diagnostic> nearest;
  size_t mostOwners = 0, composites = 0;
  int nearestMention = 0;
  for (StringRef name : systems) {
    const SystemModel *system = model.findSystem(name);
    if (!system)
      continue;
    DiagnosticEngine own(diagnostics.sourceManager());
    if (systemHasVariablesOf(*invariant.conditions.front(), *system, own))
      return true;
    composites += !system->isDefinitionInIsolation;
    // If several systems match equally well, report the errors for one that a goal names, preferably a goal about this
    // invariant.
    int mention = !model.goalsAbout(name, invariant.name).empty() ? 2 : !model.goalsAbout(name).empty() ? 1 : 0;
    bool winsTies = nearest.empty() || model.goals.empty() || (mention > 0 && mention >= nearestMention);
    size_t owners = countPathsNamingLeaves(*system, *invariant.conditions.front()->expression);
    if (owners > mostOwners || (owners == mostOwners && winsTies)) {
      mostOwners = owners;
      nearestMention = mention;
      nearest = own.takeSince(0);
    }
  }
  if (nearest.empty())
    diagnostics.error(invariant.range, "no system that is checked has variables for '" + invariant.name + "'")
        .note("an invariant is about the variables of components; `assert " + invariant.name +
              " = [](…)` says the same of fluents and actions");
  else if (composites > 1)
    nearest.front().note(invariant.range, "no other system that is checked fits this invariant either");
  for (const Diagnostic &error : nearest)
    diagnostics.add(error);
  return false;
}

//===----------------------------------------------------------------------===//
// Definitions
//===----------------------------------------------------------------------===//

/// Defines the invariants and the fluents over variables. This runs after the components are checked, because a set
/// becomes an enumeration type there.
void Analyzer::defineConditionsOnVariables(ArrayRef<const ast::Definition *> definitions) {
  currentSourceOrder = 0;
  for (const ast::Definition *definition : definitions) {
    ++currentSourceOrder;
    scope = Scope();
    environment.clear();
    if (const auto *fluent = dyn_cast<ast::FluentDefinition>(definition); fluent && fluent->condition)
      defineFluent(*fluent);
    if (const auto *invariant = dyn_cast<ast::InvariantDefinition>(definition))
      defineInvariant(*invariant);
  }
  model->indexNames();
}

void Analyzer::defineInvariant(const ast::InvariantDefinition &definition) {
  StringRef name = definition.name.name;
  if (invariants.lookup(name) != &definition)
    return;
  SMRange other = progressNames.lookup(name);
  if (const ast::Definition *formula = formulas.lookup(name))
    other = formula->name.range;
  if (const ast::Definition *composite = composites.lookup(name))
    other = composite->name.range;
  if (isDefinedProcess(name, other) || other.isValid()) {
    diagnostics.error(definition.name.range, "'" + name + "' is the name of another definition already")
        .note(other, "it is defined here");
    return;
  }
  unsigned errors = diagnostics.errorCount();
  bool hasOld = anySubexpression(*definition.condition, [&](const ast::Expr &part) { return isOldCall(part); });
  auto condition = std::make_shared<const UnboundConstraint>(captureCondition(*definition.condition, hasOld));
  if (diagnostics.errorCount() == errors)
    model->observers.push_back(
        {name.str(), definition.name.range, false, nullptr, {condition}, /*isInvariant=*/true, hasOld});
}

static std::vector<TextToken> tokensAt(SMRange range) {
  std::vector<TextToken> tokens =
      tokenize({range.Start.getPointer(), size_t(range.End.getPointer() - range.Start.getPointer())});
  erase_if(tokens, [](const TextToken &token) { return token.kind == TextToken::Kind::Comment; });
  return tokens;
}

/// The name is the source text on one line. Equal texts can differ in meaning if a constant, range or set that they
/// name is defined between them. The later meanings then get a number, as in `[x < N] (2)`.
StringRef Analyzer::nameFromSourceText(StringRef prefix, SMRange range, bool isCondition) {
  std::string name = prefix.str() + (isCondition ? "[" : "");
  size_t lastDefinition = 0;
  const char *end = nullptr;
  for (const TextToken &token : tokensAt(range)) {
    name += (end && end != token.text.begin() ? " " : "") + token.text.str();
    end = token.text.end();
    for (const EntryTable *table : {&constants, &ranges, &sets})
      if (const Entry *entry = lookupVisible(*table, token.text))
        lastDefinition = std::max(lastDefinition, entry->sourceOrder);
  }
  name += isCondition ? "]" : "";
  std::vector<size_t> &meanings = versionsOfGeneratedName[name];
  if (!is_contained(meanings, lastDefinition))
    meanings.push_back(lastDefinition);
  if (meanings.front() != lastDefinition)
    name += " (" + std::to_string(find(meanings, lastDefinition) - meanings.begin() + 1) + ")";
  return {model->copy(ArrayRef(name.data(), name.size())).data(), name.size()};
}

void Analyzer::resolveFormulaCondition(const ast::Expr &condition, FormulaPattern &pattern) {
  pattern.kind = FormulaPattern::Kind::Condition;
  pattern.condition = &condition;
  pattern.name = {nameFromSourceText("", condition.range, /*isCondition=*/true), condition.range};
  std::vector<IndexPattern> used;
  auto use = [&](StringRef name, SMRange range) {
    if (Slot slot; scope.find(name, slot) && !is_contained(map_range(used, std::mem_fn(&IndexPattern::slot)), slot))
      used.push_back({IndexPattern::Kind::Expression, range, slot, name});
  };
  anySubexpression(condition, [&](const ast::Expr &part) {
    if (const auto *name = dyn_cast<ast::NameExpr>(&part))
      use(name->name, name->range);
    // anySubexpression() does not visit the sets that a quantifier ranges over, so assume that they use every variable.
    if (const auto *quantifier = dyn_cast<ast::QuantifierExpr>(&part);
        quantifier && any_of(quantifier->indices, std::mem_fn(&ast::IndexSpec::set)))
      for (const Scope::Variable &variable : scope.all())
        use(variable.name, part.range);
    return false;
  });
  pattern.indices = model->copy(ArrayRef(used));
  sourceOrderOfCondition[&condition] = currentSourceOrder;
}

void Analyzer::defineConditionFluent(const FormulaPattern &pattern, Fluent fluent) {
  SaveAndRestore ownScope(scope, Scope());
  SaveAndRestore ownValues(environment, Environment());
  SaveAndRestore ownOrder(currentSourceOrder, sourceOrderOfCondition.lookup(pattern.condition));
  for (const auto &[name, value] : fluent.indices) {
    scope.declare({name, pattern.range});
    environment.push_back(value);
  }
  unsigned errors = diagnostics.errorCount();
  fluent.condition = std::make_shared<const UnboundConstraint>(captureCondition(*pattern.condition));
  if (diagnostics.errorCount() == errors)
    model->addFluent(std::move(fluent));
}

static void collectAtoms(const TemporalFormula &formula, SetVector<uint32_t> &fluents, std::vector<LabelId> &labels) {
  if (formula.op == TemporalFormula::Op::Fluent)
    fluents.insert(formula.fluent);
  append_range(labels, formula.labels);
  for (const TemporalFormulaRef &operand : {formula.lhs, formula.rhs})
    if (operand)
      collectAtoms(*operand, fluents, labels);
}

void Analyzer::reportUnknownReachTarget(const ast::Identifier &name, StringRef system) {
  Diagnostic &error = diagnostics.wrongName(name.range, "no fluent or set named '" + name.name + "'",
                                            nearestName(diagnostics, name.name, fluents.keys(), sets.keys()));
  if (name.name == "ERROR")
    error.note("to see a run to ERROR, write `check errorfree " + system + " expect violated;`");
  else if (name.name == "STOP")
    error.note("to see a run that stops, write `check deadlockfree " + system + " expect violated;`");
  else if (invariants.contains(name.name) || formulas.contains(name.name))
    error.note("'" + name.name + "' is a property, which is checked by `check " + system + " satisfies " + name.name +
               ";`");
  else
    error.note("`reaches` takes an action, a fluent, or a condition on variables in brackets: `[Client.x == 1]`");
}

/// Expands the target of a `reaches` goal into fluents (`targetFluents`) and actions (`labels`). Returns false after an
/// error.
bool Analyzer::expandReachTarget(const ast::GoalDefinition &definition, SetVector<uint32_t> &targetFluents,
                                 std::vector<LabelId> &labels) {
  const auto *name = dyn_cast<ast::NameFormula>(definition.target);
  if (name && !fluents.contains(name->name.name)) {
    const Entry *set = name->indices.empty() ? lookupVisible(sets, name->name.name) : nullptr;
    if (set)
      append_range(labels, set->memberLabels);
    else
      reportUnknownReachTarget(name->name, definition.subject.name);
    return set != nullptr;
  }
  if (name && name->indices.empty() && sets.contains(name->name.name)) {
    diagnostics.error(name->range,
                      "'" + name->name.name + "' is the name of a fluent and of a set; rename one of them");
    return false;
  }
  unsigned errors = diagnostics.errorCount();
  FormulaDeclaration declaration;
  declaration.formula = resolve(*definition.target);
  declaration.slotCount = scope.slotCount();
  declaration.isValid = diagnostics.errorCount() == errors;
  TemporalFormulaRef formula = FormulaExpander(*model, evaluator).expand(declaration, {});
  if (formula)
    collectAtoms(*formula, targetFluents, labels);
  return formula != nullptr;
}

/// Returns the messages that end a target fluent and start none, although their channel starts it. For the fluent `<c,
/// c.1>`, that is `c.1`.
static std::vector<LabelId> valuesThatStartNoFluent(ArrayRef<uint32_t> targetFluents, const Model &model) {
  auto channelStarts = [&](const Fluent &fluent, LabelId value) {
    return any_of(model.labels->prefixes(value),
                  [&](LabelId name) { return is_contained(fluent.initiatingLabels, name); });
  };
  auto startsAny = [&](LabelId value) {
    return any_of(targetFluents, [&](uint32_t number) {
      const Fluent &fluent = model.fluents[number];
      return is_contained(fluent.initiatingLabels, value) ||
             (channelStarts(fluent, value) && !is_contained(fluent.terminatingLabels, value));
    });
  };
  SetVector<LabelId, std::vector<LabelId>> spared;
  for (uint32_t number : targetFluents)
    for (LabelId value : model.fluents[number].terminatingLabels)
      if (channelStarts(model.fluents[number], value) && !startsAny(value))
        spared.insert(value);
  return spared.takeVector();
}

/// Makes a process body that performs any one of these labels and then repeats.
static void makeSelfLoopBody(ArrayRef<LabelId> labels, BodyModel &body, Model &model) {
  auto *set = model.create<SetPattern>();
  set->constant = model.copy(labels);
  LabelPattern::Part part;
  part.kind = LabelPattern::Part::Kind::Set;
  part.set = set;
  auto *action = model.create<LabelPattern>();
  action->parts = model.copy(ArrayRef(part));
  auto *again = model.create<BodyModel>();
  again->target = BodyModel::Target::Local;
  set->range = action->range = again->range = body.range;
  auto *alternative = model.create<AlternativeModel>();
  alternative->actions = model.copy(ArrayRef<const LabelPattern *>({action}));
  alternative->body = again;
  body.kind = BodyModel::Kind::Choice;
  body.alternatives = model.copy(ArrayRef<const AlternativeModel *>({alternative}));
}

bool Analyzer::defineReachTarget(const ast::GoalDefinition &definition, Goal &goal) {
  scope = Scope();
  environment.clear();
  SMRange range = definition.condition ? definition.condition->range : definition.target->range;
  goal.property = {nameFromSourceText(ReachTargetPrefix, range, definition.condition != nullptr), range};
  ObserverModel observer{goal.property.text.str(), range, false, nullptr};
  SetVector<uint32_t> targetFluents;
  std::vector<LabelId> labels;
  unsigned errors = diagnostics.errorCount();
  if (definition.condition)
    observer.conditions = {std::make_shared<const UnboundConstraint>(captureCondition(*definition.condition))};
  if (definition.condition ? diagnostics.errorCount() != errors : !expandReachTarget(definition, targetFluents, labels))
    return false;
  // A fluent over actions first holds either initially, or after one of its starting actions.
  auto *body = model->create<BodyModel>();
  for (uint32_t number : targetFluents) {
    const Fluent &fluent = model->fluents[number];
    if (fluent.condition)
      observer.conditions.push_back(fluent.condition);
    append_range(labels, fluent.initiatingLabels);
    if (fluent.initially)
      body->target = BodyModel::Target::Error;
  }
  if (!observer.conditions.empty()) {
    model->observers.push_back(std::move(observer));
    return true;
  }
  auto *forbidden = model->create<SetPattern>();
  if (body->target != BodyModel::Target::Error)
    forbidden->constant = model->copy(SetVector<LabelId>(labels.begin(), labels.end()).getArrayRef());
  forbidden->range = body->range = range;
  if (std::vector<LabelId> spared = valuesThatStartNoFluent(targetFluents.getArrayRef(), *model);
      !spared.empty() && !forbidden->constant.empty())
    makeSelfLoopBody(spared, *body, *model);
  ProcessModel &process = model->processes.emplace_back();
  process.name = goal.property;
  process.modifiers.property = true;
  process.locals = {{goal.property, 0, false, {}, body}};
  process.groups = {{0}};
  process.extension = forbidden;
  return true;
}

//===----------------------------------------------------------------------===//
// Uses
//===----------------------------------------------------------------------===//

static std::vector<const Fluent *> fluentsOverVariables(const TemporalFormula &formula, const Model &model) {
  SetVector<uint32_t> numbers;
  std::vector<LabelId> labels;
  collectAtoms(formula, numbers, labels);
  std::vector<const Fluent *> found;
  for (uint32_t number : numbers)
    if (model.fluents[number].condition)
      found.push_back(&model.fluents[number]);
  return found;
}

/// Rejects fluents over variables in a definition that is compiled to a process, which cannot read variables.
void Analyzer::refuseVariableFluentsIn(const Name &name, StringRef what) {
  const ast::FluentDefinition *fluent = fluents.lookup(name.text);
  if (const AssertionModel *formula = model->findAssertion(name.text)) {
    std::vector<const Fluent *> found = fluentsOverVariables(*formula->formula, *model);
    if (!found.empty() && found.front()->written)
      diagnostics
          .error(found.front()->written->range, what + " sees only actions, but this condition is about variables")
          .note(name.range, "only an `assert` that is checked by itself can have one");
    fluent = nullptr;
    for (const auto &defined : fluents)
      if (!found.empty() && defined.second->condition == found.front()->condition->expression)
        fluent = defined.second;
  }
  if (fluent && fluent->condition)
    diagnostics
        .error(name.range, what + " sees only actions, but the fluent '" + fluent->name.name + "' is about variables")
        .note(fluent->name.range,
              "define it by actions, as in `<enter, leave>`; only an `assert` and `reaches` can use "
              "a fluent in brackets");
}

void Analyzer::checkConditionsOfGoal(const Goal &goal) {
  if (const ContractModel *contract = goal.contract.get())
    for (const auto &clause :
         concat<const ContractModel::Clause>(contract->assumptions, contract->guarantees, contract->followed))
      if (model->findAssertion(clause.name.text))
        refuseVariableFluentsIn(clause.name, "a formula in a contract");
  const AssertionModel *formula = model->findAssertion(goal.property.text);
  const Name &name = goal.kind == Goal::Kind::Repair ? goal.system : goal.subject;
  if (!formula || formula->constraint || goal.kind == Goal::Kind::Interface)
    return;
  for (const Fluent *fluent : fluentsOverVariables(*formula->formula, *model)) {
    size_t mark = diagnostics.all().size();
    const SystemModel *system = model->findSystem(name.text);
    if (!system)
      diagnostics.error(fluent->condition->expression->range, "'" + name.text + "' has no variables");
    else if (bindCondition(*fluent->condition, *system, diagnostics))
      continue;
    for (Diagnostic &error : diagnostics.takeSince(mark))
      diagnostics.add(error.note(goal.range, "this goal asks it of '" + name.text + "'"));
    return;
  }
}

void Analyzer::checkConditionsFitSystems() {
  if (invariants.empty() && none_of(model->fluents, [](const Fluent &fluent) { return fluent.condition != nullptr; }))
    return;
  for (const AssertionModel &formula : model->assertions)
    if (formula.constraint)
      refuseVariableFluentsIn(formula.name, formula.property ? "`ltl_property`" : "`constraint`");
  for (const SpecModel &spec : model->specs)
    for (const Name &name : concat<const Name>(spec.safety, spec.assumptions, spec.liveness, spec.failures, spec.buchi))
      refuseVariableFluentsIn(name, "`controllerSpec`");
  for (const Goal &goal : model->goals)
    checkConditionsOfGoal(goal);
  if (diagnostics.hasErrors())
    return;
  std::vector<StringRef> systems;
  for (const SystemModel &system : model->systems)
    if (!system.name.empty() && !isDefaultBesideComposites(system, *model))
      systems.emplace_back(system.name);
  for (const ObserverModel &observer : model->observers)
    if (observer.isInvariant && !invariantsInContracts.contains(observer.name))
      checkInvariantFitsAnySystem(observer, systems, *model, diagnostics);
}

} // namespace tenon
