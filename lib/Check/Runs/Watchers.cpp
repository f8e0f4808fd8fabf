//===- Watchers.cpp - Properties that follow a run ------------------------===//

#include "tenon/Check/Runs/Watchers.h"

#include "tenon/Core/Ltl/SafetyMonitor.h"
#include "tenon/Core/Program/StepConditions.h"
#include "tenon/Front/Sema/Conditions.h"
#include "tenon/Lower/ProgramLowering.h"
#include "tenon/Lower/Properties/FittingRequirements.h"
#include "tenon/Lower/Properties/FormulaInvariant.h"

#include "llvm/ADT/SetVector.h"

using namespace llvm;

namespace tenon {

static_assert(ErrorLocation == ErrorState, "a standing has either");

static ConcreteState withMonitorAt(ConcreteState state, Location location) {
  state.place.push_back(location);
  return state;
}

/// Adds to `reached` each location that the monitor can reach by taking one of its transitions together with the
/// system's `move`.
static void addMonitorSuccessors(const ProgramSystem &system, const ConcreteState &state, ConcreteMove move,
                                 Watcher::StateSet &reached) {
  const Program &monitor = system.monitor->program;
  move.movers.emplace_back(system.components.size(), 0);
  for (const ProgramTransition &transition : monitor.transitionsFrom(state.place.back())) {
    move.movers.back().second = static_cast<uint32_t>(&transition - monitor.transitions.data());
    if (auto next = expectedToStdOptional(replayMove(system, state, move));
        next && !is_contained(reached, next->place.back()))
      reached.push_back(next->place.back());
  }
}

/// Returns the closure of a watcher's states under its own silent steps.
static Watcher::StateSet silentClosureOf(Watcher::StateSet standing, const Watcher &watcher,
                                         const ConcreteState &state) {
  for (size_t next = 0; next < standing.size(); ++next) {
    if (standing[next] == ErrorState)
      continue;
    if (watcher.programs)
      addMonitorSuccessors(*watcher.programs, withMonitorAt(state, standing[next]), {}, standing);
    else
      for (const Transition &transition : watcher.lts->successors(standing[next], TauAction))
        if (!is_contained(standing, transition.target))
          standing.push_back(transition.target);
  }
  llvm::sort(standing);
  standing.erase(llvm::unique(standing), standing.end());
  return standing;
}

Watcher::StateSet Watcher::initialStates(const ConcreteState &state) const {
  return silentClosureOf({programs ? programs->monitor->program.initial : Lts::initial()}, *this, state);
}

Watcher::StateSet Watcher::statesAfter(const StateSet &from, const ConcreteState &before, const Run::Step &step,
                                       const ConcreteState &after) const {
  LabelId label = step.networkStep.label;
  std::optional<Action> action = lts && label != LabelTable::Tau ? lts->alphabet().find(label) : std::nullopt;
  StateSet reached;
  for (uint32_t own : from) {
    if (own == ErrorState)
      continue;
    if (action) {
      for (const Transition &transition : lts->successors(own, *action))
        reached.push_back(transition.target);
    } else if (lts || step.programMove.movers.empty() ||
               (programs->monitor->role == Monitor::Role::Invariant && !hasStepInvariant(*programs))) {
      reached.push_back(own);
    } else {
      ConcreteState state = withMonitorAt(before, own);
      addMonitorSuccessors(*programs, state, step.programMove, reached);
      if (auto next = expectedToStdOptional(replayMove(*programs, state, step.programMove)))
        reached.push_back(next->place.back());
    }
  }
  return is_contained(after.place, ErrorLocation) ? reached : silentClosureOf(std::move(reached), *this, after);
}

bool Watcher::isViolated(const StateSet &standing, const ConcreteState &state) const {
  if (lts || is_contained(state.place, ErrorLocation))
    return is_contained(standing, ErrorState);
  return any_of(standing, [&](Location own) { return isViolation(*programs, withMonitorAt(state, own).place); });
}

static bool formulaReadsVariables(const TemporalFormula &formula, const Model &model) {
  return (formula.op == TemporalFormula::Op::Fluent && model.fluents[formula.fluent].condition) ||
         (formula.lhs && formulaReadsVariables(*formula.lhs, model)) ||
         (formula.rhs && formulaReadsVariables(*formula.rhs, model));
}

static TemporalFormulaRef formulaOf(TemporalFormula::Op op, TemporalFormulaRef lhs, TemporalFormulaRef rhs = nullptr) {
  return std::make_shared<const TemporalFormula>(
      TemporalFormula{.op = op, .labels = {}, .lhs = std::move(lhs), .rhs = std::move(rhs)});
}

/// Weakens a formula to a safety formula, by dropping each requirement that something happens eventually. Returns null
/// if nothing is left. Null means `true`, or `false` if `isNegated` is set.
static TemporalFormulaRef safetyPartOf(const TemporalFormulaRef &formula, bool isNegated = false) {
  using enum TemporalFormula::Op;
  TemporalFormula::Op op = formula->op;
  if (isPropositional(*formula))
    return formula;
  if (op == Iff)
    return safetyPartOf(
        formulaOf(And, formulaOf(Implies, formula->lhs, formula->rhs), formulaOf(Implies, formula->rhs, formula->lhs)),
        isNegated);
  if (op == Implies)
    return safetyPartOf(formulaOf(Or, formulaOf(Not, formula->lhs), formula->rhs), isNegated);
  TemporalFormulaRef lhs = safetyPartOf(formula->lhs, isNegated != (op == Not));
  if (!formula->rhs)
    return lhs && op != (isNegated ? Always : Eventually) ? formulaOf(op, lhs) : nullptr;
  TemporalFormulaRef rhs = safetyPartOf(formula->rhs, isNegated);
  bool isUntil = op == Until || op == WeakUntil;
  if (lhs && rhs)
    return formulaOf(!isUntil ? op : isNegated ? Until : WeakUntil, lhs, rhs);
  if (op == (isNegated ? Or : And))
    return lhs ? lhs : rhs;
  return isUntil && isNegated ? rhs : nullptr;
}

static bool variablesExistInSystem(const TemporalFormula &formula, const SystemModel *system, Lowering &lowering) {
  if (formula.op == TemporalFormula::Op::Fluent)
    if (const auto &condition = lowering.theModel().fluents[formula.fluent].condition)
      return system && bindCondition(*condition, *system, lowering.theDiagnostics());
  return (!formula.lhs || variablesExistInSystem(*formula.lhs, system, lowering)) &&
         (!formula.rhs || variablesExistInSystem(*formula.rhs, system, lowering));
}

/// Converts a safety formula over actions to a property process. Returns null for any other formula.
static LtsRef formulaAsProperty(const TemporalFormula &formula, const Lowering &lowering) {
  const Model &model = lowering.theModel();
  if (formulaReadsVariables(formula, model) || !isSafety(model, formula))
    return nullptr;
  std::optional<Lts> monitor = safetyMonitor(model, formula, lowering.theBudget());
  return monitor ? asProperty(*monitor) : nullptr;
}

/// Creates the watcher for a requirement, if possible. `assertion` is null if `name` is a property or an observer.
static std::optional<Watcher> watcherOf(StringRef name, const AssertionModel *assertion, StringRef system,
                                        Lowering &lowering, ConstraintReading reading) {
  const Model &model = lowering.theModel();
  LtsRef formula = assertion ? formulaAsProperty(*assertion->formula, lowering) : nullptr;
  const SystemModel *data = model.findSystem(system);
  if (!data) {
    std::optional<DefinitionRef> definition = model.findDefinition(name);
    LtsRef lts = definition ? lowering.lts(*definition).value_or(nullptr) : formula;
    return lts ? std::optional(Watcher{name.str(), nullptr, lts}) : std::nullopt;
  }
  if (assertion && !formula && !isInvariantFormula(*assertion->formula, model))
    return std::nullopt;
  Lowered<ProgramSystem> programs = lowerSystem(*data, lowering);
  if (!programs || (!assertion && !addMonitor(*programs, *data, name, nullptr, lowering)))
    return std::nullopt;
  if (formula)
    matchMessageEvents(programs->monitor.emplace(Monitor{programOf(*formula, formula->name())}).program, *data, model,
                       *programs->terms);
  else if (assertion)
    addInvariantMonitor(*programs, *data, *assertion, Monitor::Role::Invariant, lowering);
  programs->reading = reading;
  return Watcher{name.str(), std::make_shared<const ProgramSystem>(std::move(*programs))};
}

/// Returns the safety part of the named formula, which a finite run of the system can violate, if there is one.
static std::optional<AssertionModel> safetyClaimOf(StringRef name, StringRef system, Lowering &lowering) {
  const Model &model = lowering.theModel();
  const AssertionModel *assertion = model.findAssertion(name);
  if (!assertion || !assertion->deferredErrors.empty() ||
      !variablesExistInSystem(*assertion->formula, model.findSystem(system), lowering))
    return std::nullopt;
  AssertionModel claim = *assertion;
  if (formulaReadsVariables(*claim.formula, model) || !isSafety(model, *claim.formula))
    claim.formula = safetyPartOf(claim.formula);
  return claim.formula ? std::optional(std::move(claim)) : std::nullopt;
}

std::vector<Watcher> watchersOf(StringRef system, Lowering &lowering, ConstraintReading reading,
                                std::vector<StringRef> *leftOut) {
  const Model &model = lowering.theModel();
  DiagnosticEngine &diagnostics = lowering.theDiagnostics();
  SetVector<StringRef> names;
  for (const ObserverModel *invariant : invariantsOf(system, model, diagnostics.sourceManager()))
    names.insert(invariant->name);
  for (const Goal *goal : model.goalsAbout(system))
    if ((goal->kind == Goal::Kind::Satisfies || goal->kind == Goal::Kind::Repair ||
         (goal->kind == Goal::Kind::Reaches && goal->expectation == Goal::Expectation::Violated)) &&
        goalApplies(*goal, lowering))
      names.insert(goal->property.text);
  if (model.goals.empty())
    names.insert_range(defaultPropertiesOf(system, lowering));
  for (const AssertionModel &assertion : model.assertions)
    if (model.goals.empty() && model.specs.empty() && !assertion.constraint)
      names.insert(assertion.name.text);
  // Errors in a property are dropped here. `tenon check` reports them, and they should not prevent a simulation.
  size_t mark = diagnostics.all().size();
  std::vector<Watcher> watchers;
  for (StringRef name : names) {
    bool isAutomaton = model.findDefinition(name) || model.findObserver(name);
    std::optional<AssertionModel> claim = isAutomaton ? std::nullopt : safetyClaimOf(name, system, lowering);
    if (!isAutomaton && !claim)
      continue;
    if (std::optional<Watcher> watcher = watcherOf(name, claim ? &*claim : nullptr, system, lowering, reading))
      watchers.push_back(std::move(*watcher));
    else if (leftOut)
      leftOut->push_back(name);
  }
  diagnostics.takeSince(mark);
  return watchers;
}

} // namespace tenon
