//===- ValidationContext.cpp - A system prepared for log validation -------===//

#include "ValidationContext.h"

#include "tenon/Check/Review/Review.h"
#include "tenon/Front/Sema/Conditions.h"
#include "tenon/Lower/ProgramLowering.h"
#include "tenon/Support/LabelMaps.h"
#include "tenon/Support/Problem.h"

using namespace llvm;

namespace tenon::logs {

static Error errorOf(const LoweringFailure &failure, Lowering &lowering) {
  return lowering.theDiagnostics().hasErrors()
             ? problem("the model has errors")
             : createStringError(std::make_error_code(std::errc::operation_canceled), failure.reason);
}

static Error lowerProcessesToPrograms(StringRef system, Lowering &lowering, LoweredLogSystem &result) {
  Lowered<Network> network = lowering.networkNamed(system);
  if (!network)
    return errorOf(network.error(), lowering);
  if (network->priority) { // Programs cannot express priority, so compose the system first.
    Lowered<LtsRef> whole = lowering.ltsNamed(system);
    if (!whole)
      return errorOf(whole.error(), lowering);
    network = singleComponentNetwork(*whole);
  }
  ProgramSystem &programs = result.programs;
  programs.terms = std::make_shared<TermContext>();
  programs.labels = network->table;
  for (const Component &component : network->components)
    programs.components.push_back(programOf(*component.lts, component.name));
  for (Alphabet rules = network->rules(); LabelId rule : rules.labels())
    if (network->visibleLabelOf(rule) == LabelTable::Tau)
      programs.hidden.push_back(rule);
    else if (network->visibleLabelOf(rule) != rule)
      programs.seenAs[rule] = network->visibleLabelOf(rule);
  llvm::sort(programs.hidden);
  for (Watcher &watcher : result.watchers) {
    auto watched = std::make_shared<ProgramSystem>(programs);
    watched->monitor = monitorOf(*watcher.lts, *programs.terms);
    watcher.programs = std::move(watched);
  }
  result.network = std::make_shared<const Network>(std::move(*network));
  return Error::success();
}

static std::vector<Rational> constantsOf(const ProgramSystem &system) {
  DenseSet<Term> seen;
  SmallVector<Term> pending;
  for (const Program &program : system.components)
    for (const ProgramTransition &transition : program.transitions)
      append_range(pending, transition.action.terms());
  std::vector<Rational> numbers;
  while (!pending.empty())
    if (Term term = pending.pop_back_val(); seen.insert(term).second) {
      append_range(pending, term->operands());
      if (isConstant(term))
        numbers.push_back(term->constant());
    }
  return numbers;
}

static bool hasReals(const Sort &sort) {
  return sort.kind == SortKind::Real || sort.element == SortKind::Real;
}

static bool passesReals(const ProgramAction &action) {
  return any_of(action.sentValues, [](Term value) { return hasReals(value->sort()); }) ||
         any_of(action.inputs, [](const StepInput &input) { return hasReals(input.name->sort()); });
}

/// Describes where the system stores or passes a real, using the source's names. Returns an empty string if it never
/// does.
static std::string describeUseOfReals(const ProgramSystem &system) {
  for (const ProgramVariable &variable : system.variables)
    if (hasReals(variable.sort) && !variable.isScratch)
      return "'" + variable.name + "' is a real";
  for (const Program &program : system.components)
    for (const ProgramTransition &transition : program.transitions)
      if (const ProgramAction &action = transition.action; passesReals(action))
        return "'" + system.labels->plainText(action.label).str() + "' passes a real";
  for (const ProgramVariable &variable : system.variables)
    if (hasReals(variable.sort))
      return "'" + system.components[variable.component].name + "' computes a real";
  return "";
}

/// Returns a note for each invariant that cannot be monitored because its variables fit no system. An invariant that
/// fits another composition, or the system of some goal, is assumed to be meant for that system.
static std::vector<std::string> notesOnUnusedInvariants(StringRef system, Lowering &lowering) {
  const Model &model = lowering.theModel();
  std::vector<StringRef> systems{system};
  for (const SystemModel &other : model.systems)
    if (model.composites.empty() || model.findComposite(other.name) || !model.goalsAbout(other.name).empty())
      systems.emplace_back(other.name);
  std::vector<std::string> notes;
  DiagnosticEngine unheard(lowering.theDiagnostics().sourceManager());
  for (const ObserverModel &observer : model.observers)
    if (observer.isInvariant && !checkInvariantFitsAnySystem(observer, systems, model, unheard) &&
        !lowering.theDiagnostics().allows(Warning::DroppedCondition, observer.range))
      notes.push_back(
          (Twine(observer.name) + " was not watched, because it does not fit the variables of " + system).str());
  return notes;
}

/// Returns the description of a goal that a finite log of the system can violate but that has no monitor, or else
/// nullopt.
static std::optional<std::string> describeUnmonitorableGoal(const Goal &goal, StringRef system) {
  if (goal.expectation == Goal::Expectation::Violated)
    return std::nullopt;
  if (goal.kind == Goal::Kind::Contract)
    return ("the contract of " + goal.subject.text).str();
  if (goal.kind == Goal::Kind::Refines && goal.subject.text == system)
    return ("the refinement of " + goal.property.text).str();
  if (goal.kind == Goal::Kind::Simulates && goal.property.text == system)
    return ("the simulation by " + goal.subject.text).str();
  return std::nullopt;
}

static void addGoalMonitors(StringRef system, Lowering &lowering, LoweredLogSystem &result) {
  const Model &model = lowering.theModel();
  std::vector<StringRef> leftOut;
  result.watchers = watchersOf(system, lowering, ConstraintReading::Urgent, &leftOut);
  result.unmonitoredGoalNotes = notesOnUnusedInvariants(system, lowering);
  for (StringRef name : leftOut)
    if (const AssertionModel *formula = model.findAssertion(name); !formula)
      result.unmonitoredGoalNotes.push_back(name.str() + " was not watched; `tenon check` tells what is wrong with it");
    else if (!lowering.theDiagnostics().allows(Warning::UnusedProperty, formula->name.range))
      result.unmonitoredGoalNotes.push_back(
          name.str() + " was not watched, because it depends on steps that it does not name, or tests "
                       "variables and is no invariant; write it as a property or an invariant, or mark it "
                       "with `// tenon: allow unused-property`");
  for (const Watcher &watcher : result.watchers)
    if (std::string wrong = describeWrongNames(watcher.name, system, lowering); !wrong.empty())
      result.unmonitoredGoalNotes.push_back(
          wrong + "; correct the names, or mark the goal with `// tenon: allow absent-action`");
  for (const Goal &goal : model.goals)
    if (std::optional<std::string> name = describeUnmonitorableGoal(goal, system);
        name && !lowering.theDiagnostics().allows(Warning::UnusedProperty, goal.range))
      result.unmonitoredGoalNotes.push_back(
          *name + " was not watched; write it as a property or an invariant, or mark the goal "
                  "with `// tenon: allow unused-property`");
  const SystemModel *data = model.findSystem(system);
  result.forbidsDeadlock =
      !(data && data->hasBoundRestriction()) && any_of(model.goalsAbout(system), [](const Goal *goal) {
        return goal->kind == Goal::Kind::DeadlockFree && goal->expectation != Goal::Expectation::Violated;
      });
}

Expected<LoweredLogSystem> lowerWithMonitors(StringRef system, Lowering &lowering, bool isOpen) {
  LoweredLogSystem result;
  const SystemModel *data = lowering.theModel().findSystem(system);
  if (data) {
    if (const CompositeModel *composite = lowering.theModel().findComposite(system);
        composite && composite->prioritySet)
      return problem("'" + system + "' has both data and priority, so logs cannot be followed in it");
    Lowered<ProgramSystem> programs = lowerSystem(*data, lowering, {.isOpen = isOpen});
    if (!programs)
      return errorOf(programs.error(), lowering);
    if (programs->initially && !programs->initialRows)
      return problem("'" + system +
                     "' has too many initial states to try them all; give the variables of `initially` and `bound` "
                     "initializers or small ranges");
    result.programs = std::move(*programs);
    result.programs.cuts = CutSteps::Vanish;
    for (const Program &program : result.programs.components) // A log may give any step's arguments, so keep them live.
      for (const ProgramTransition &transition : program.transitions)
        for (Term argument : transition.action.arguments)
          append_range(result.programs.observed, variablesOf(argument));
  }
  addGoalMonitors(system, lowering, result);
  if (Error error = data ? Error::success() : lowerProcessesToPrograms(system, lowering, result))
    return error;
  if (std::string use = describeUseOfReals(result.programs); !use.empty())
    return problem(use + ", which a log cannot give exactly; count in smaller units with an int");
  result.numericConstants = constantsOf(result.programs);
  return result;
}

std::optional<SystemModel> ValidationContext::sourceSystem() const {
  std::optional<SystemModel> system = instancesForInterpreter(options.system, lowering);
  if (system)
    system->isDefinitionInIsolation |= isOpenSystem;
  return system;
}

bool ValidationContext::addSlotsToKeys(const BitVector &slots) {
  if (!slots.test(slotsAlwaysInKey))
    return false;
  slotsAlwaysInKey |= slots;
  keyBuilder = StateKeyBuilder(rules, slotsAlwaysInKey, options.requiresEnd);
  return true;
}

} // namespace tenon::logs
