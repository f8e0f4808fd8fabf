//===- CertifyController.cpp - Certifying a controller with its plant -----===//

#include "tenon/Check/Goals/ControlCheck.h"

#include "tenon/Check/Goals/SearchEngines.h"
#include "tenon/Core/Search/LazyProduct.h"
#include "tenon/Support/StrongComponents.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/BitVector.h"

using namespace llvm;

namespace tenon {

/// Removes the END and idle marks from an LTS, since a game treats such states as ordinary deadlocks.
static LtsRef withoutEndAndIdleMarks(const LtsRef &lts) {
  if (!lts->end() && !lts->hasIdle())
    return lts;
  LtsBuilder builder(lts->alphabet());
  builder.copy(*lts);
  return std::make_shared<const Lts>(builder.build(lts->name()));
}

/// Returns the controller with a transition to ERROR for each uncontrollable action that it blocks. In a state that
/// waits only for disturbances, every blocked action leads to ERROR. A state without transitions gets a self-loop on
/// `stopLabel`, if the alphabet has that label.
static LtsRef withErrorOnIllegalBlocking(const Lts &controller, const ControlProblem &problem, const Alphabet &alphabet,
                                         LabelId stopLabel) {
  const Alphabet &own = controller.alphabet();
  std::vector<Action> images(own.size() + 1);
  std::vector<char> isControllable(alphabet.size() + 1);
  for (Action action = 1; action <= alphabet.size(); ++action)
    isControllable[action] = problem.controllable.contains(alphabet.label(action)) ? 1 : 0;
  for (Action action = 1; action <= own.size(); ++action)
    images[action] = *alphabet.find(own.label(action));
  std::optional<Action> resting = alphabet.find(stopLabel);
  // If the plant has silent steps, the controller may be waiting for one of them. The controller's own transitions do
  // not show silent steps.
  bool hasTau = any_of(problem.plant.components, [](const Component &c) { return c.lts->hasTau(); });
  std::vector<size_t> rowStart{0};
  std::vector<Transition> transitions;
  for (StateId s = 0; s < controller.stateCount(); ++s) {
    ArrayRef<Transition> row = controller.successors(s);
    bool waits = problem.mayStopInMarkedState && (row.empty() || !hasTau) && all_of(row, [&](const Transition &t) {
                   return !isControllable[images[t.action]] && problem.disturbances.contains(own.label(t.action));
                 });
    for (Action action = 1; action <= alphabet.size(); ++action)
      if (!row.empty() && images[row.front().action] == action) {
        transitions.push_back({action, row.front().target});
        row = row.drop_front();
      } else if (action == resting ? controller.successors(s).empty() : waits || !isControllable[action]) {
        transitions.push_back({action, action == resting ? s : ErrorState});
      }
    rowStart.push_back(transitions.size());
  }
  return std::make_shared<const Lts>(LtsBuilder::fromRows(controller.name(), alphabet, std::move(rowStart),
                                                          std::move(transitions), std::nullopt, LtsBuilder::Keep::All));
}

/// Returns a process that allows `stopLabel` only directly after an action in `marked`, which includes `stopLabel`.
static LtsRef stopOnlyAfterMarkedAction(const Alphabet &alphabet, ArrayRef<LabelId> marked, LabelId stopLabel) {
  LtsBuilder builder(alphabet.table());
  builder.reserveStates(2);
  for (LabelId label : alphabet.labels())
    for (StateId from = label == stopLabel ? 1 : 0; from < 2; ++from)
      builder.add(from, label, is_contained(marked, label) ? 1 : 0);
  return std::make_shared<const Lts>(builder.build("marked"));
}

/// Whether the composition `loop` of plant and controller has a cycle that misses a liveness or Büchi goal. `loop` must
/// be free of ERROR, and its last components must be the fluents. Returns nullopt if the budget ends.
static std::optional<bool> hasLosingCycle(const Network &loop, const ControlProblem &problem, const Budget &budget) {
  LazyProduct product(loop, budget);
  std::vector<std::vector<Transition>> rows(1);
  std::vector<Transition> row;
  for (StateId s = 0; s < rows.size(); ++s) {
    if (!product.expand(s, row) || (s % 1024 == 0 && budget.exceeded() != Budget::Limit::None))
      return std::nullopt;
    rows[s] = row;
    for (const Transition &t : row)
      rows.resize(std::max(rows.size(), t.target + size_t(1)));
  }
  auto where = [&, first = loop.components.size() - problem.fluents.size()](const StateCondition &condition) {
    BitVector states(rows.size());
    for (StateId s = 0; s < rows.size(); ++s)
      states[s] = condition.holds(
          [&](uint32_t f) { return (product.componentState(s, first + f) == 0) == problem.fluents[f].initially; });
    return states;
  };
  auto canAvoid = [&](const BitVector &goal, ArrayRef<BitVector> assumptions) {
    Components parts = findComponents(rows.size(), [&](uint32_t s, size_t i) {
      return goal[s] || i == rows[s].size() ? std::nullopt : std::optional(rows[s][i].target);
    });
    std::vector<size_t> met(parts.isTrivial.size());
    for (auto [number, states] : enumerate(assumptions))
      for (StateId s : states.set_bits())
        met[parts.componentOfNode[s]] += met[parts.componentOfNode[s]] == number;
    return any_of(parts.componentOfNode,
                  [&](uint32_t part) { return !parts.isTrivial[part] && met[part] == assumptions.size(); });
  };
  auto assumed = to_vector(map_range(problem.assumptions, where));
  return (problem.buchiCondition && canAvoid(where(*problem.buchiCondition), {})) ||
         any_of(problem.liveness, [&](const StateCondition &goal) { return canAvoid(where(goal), assumed); });
}

/// Whether some run of plant and controller (`loop`, without the fluents) violates the goal. Uses LTL model checking
/// only for a small game with few fluents and conditions, since the automaton is exponential in their number. Otherwise
/// uses hasLosingCycle().
static std::optional<bool> missesGoal(Network loop, const ControlTask &task, unsigned jobs, const Budget &budget) {
  const ControlProblem &problem = task.problem;
  if (problem.fluents.size() + problem.assumptions.size() + problem.liveness.size() >
          tuning::MaxControllerLtlConditions ||
      (task.solution && task.solution->statistics.states > tuning::MaxControllerLtlStates)) {
    append_range(loop.components, ArrayRef(gameNetwork(problem).components).take_back(problem.fluents.size()));
    return hasLosingCycle(loop, problem, budget);
  }
  Model model(loop.table);
  for (const PlantFluent &fluent : problem.fluents) {
    model.fluents.push_back(Fluent{{"", fluent.initiatingActions, fluent.terminatingActions, fluent.initially}});
    if (fluent.endsAtAnyOtherAction)
      copy_if(loop.visibleAlphabet().labels(), std::back_inserter(model.fluents.back().terminatingLabels),
              [&](LabelId label) { return !is_contained(fluent.initiatingActions, label); });
  }
  Finding finding = decideFormula(loop, {model, *task.goal, Choice::Arbitrary}, budget, [&](FormulaAim aim) {
    return cantFail(directEngine()->run({.aim = std::move(aim), .network = &loop, .jobs = jobs}, budget));
  });
  return finding.limit == Budget::Limit::None ? std::optional(finding.verdict() == Verdict::Violated) : std::nullopt;
}

std::string findControllerFlaw(const ControlTask &task, const Lts &controller, unsigned jobs, const Budget &budget) {
  static constexpr const char *UnsafeControllerReason =
      "it lets the plant reach ERROR, or blocks an action that it may not";
  const ControlProblem &problem = task.problem;
  Network loop = gameNetwork(problem);
  std::vector<LabelId> labels = loop.visibleAlphabet().labels();
  if (labels != controller.alphabet().labels() || !controller.isDeterministic())
    return "it is not a deterministic process over the actions of the plant";
  loop.components.resize(loop.components.size() - problem.fluents.size());
  for (Component &component : loop.components)
    component.lts = withoutEndAndIdleMarks(component.lts);
  // Let each run that may legally end continue forever with an artificial action, which no model can name.
  LabelId stopLabel = loop.table->intern("<rest>");
  ProgressRequirement marked{false, {}, task.spec.marking.labels};
  if (problem.mayStopInMarkedState) {
    labels.push_back(stopLabel);
    marked.labels.push_back(stopLabel);
    loop.components.push_back(
        {"marked", stopOnlyAfterMarkedAction(Alphabet(loop.table, labels), marked.labels, stopLabel)});
  }
  loop.components.push_back(
      {controller.name(), withErrorOnIllegalBlocking(controller, problem, Alphabet(loop.table, labels), stopLabel)});

  // The game solver has already enumerated the states of plant and controller, so a search without reductions will do.

  auto unfinished = [&](Budget::Limit limit) { return limit == Budget::Limit::None ? "" : budget.describe(limit); };
  if (problem.marking) {
    // The progress search also finds deadlocks, since they are terminal sets.
    ProgressSearch search = searchProgress(loop, marked, budget, {.jobs = jobs});
    return search.reachesError    ? UnsafeControllerReason
           : !search.sets.empty() ? "the plant can lose its way to the marked states"
                                  : unfinished(search.limit);
  }
  SafetySearch safety = searchSafety(loop, {.stopAtFirst = true, .jobs = jobs}, budget);
  if (safety.error || safety.deadlock)
    return safety.error ? UnsafeControllerReason : "it lets the plant deadlock";
  if (!task.goal || safety.limit != Budget::Limit::None)
    return unfinished(safety.limit);
  std::optional<bool> misses = missesGoal(std::move(loop), task, jobs, budget);
  return !misses ? unfinished(budget.causeOfFailure()) : *misses ? "a run misses the goals" : "";
}

} // namespace tenon
