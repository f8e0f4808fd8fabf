//===- CertifyController.cpp - The check of a closed loop -----------------===//

#include "tenon/Check/ControlCheck.h"

#include "tenon/Check/LivenessMethod.h"

using namespace llvm;

namespace tenon {

/// In a game END and idle states are deadlocks like any other.
static LtsRef withoutRest(const LtsRef &lts) {
  if (!lts->end() && !lts->hasIdle())
    return lts;
  LtsBuilder builder(lts->alphabet());
  builder.reserveStates(lts->stateCount());
  for (StateId s = 0; s < lts->stateCount(); ++s)
    for (const Transition &t : lts->successors(s))
      builder.addAction(s, t.action, t.target);
  return std::make_shared<const Lts>(builder.build(lts->name()));
}

/// The controller with a move to ERROR wherever it refuses what it may not. Where it waits for nothing but
/// disturbances, it may refuse nothing. Where it does nothing, it offers `rest`, if the alphabet has that.
static LtsRef answerableController(const Lts &controller, const ControlProblem &problem, const Alphabet &alphabet,
                                   LabelId rest) {
  const Alphabet &own = controller.alphabet();
  std::vector<Action> images(own.size() + 1);
  std::vector<char> isControllable(alphabet.size() + 1);
  for (Action action = 1; action <= alphabet.size(); ++action)
    isControllable[action] = problem.controllable.contains(alphabet.label(action)) ? 1 : 0;
  for (Action action = 1; action <= own.size(); ++action)
    images[action] = *alphabet.find(own.label(action));
  std::optional<Action> resting = alphabet.find(rest);
  std::vector<size_t> rowStart{0};
  std::vector<Transition> transitions;
  for (StateId s = 0; s < controller.stateCount(); ++s) {
    ArrayRef<Transition> row = controller.successors(s);
    bool waits = all_of(row, [&](const Transition &t) {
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

/// A process that allows `rest` only right after one of the marked actions, of which it is one.
static LtsRef restWhenMarked(const Alphabet &alphabet, ArrayRef<LabelId> marked, LabelId rest) {
  LtsBuilder builder(alphabet.table());
  builder.reserveStates(2);
  for (LabelId label : alphabet.labels())
    for (StateId from = label == rest ? 1 : 0; from < 2; ++from)
      builder.add(from, label, is_contained(marked, label) ? 1 : 0);
  return std::make_shared<const Lts>(builder.build("marked"));
}

std::string flawOfController(const ControlTask &task, const Lts &controller, unsigned jobs, const Budget &budget) {
  static constexpr const char *Unsafe = "it lets the plant reach ERROR, or blocks an action that it may not";
  const ControlProblem &problem = task.problem;
  Network loop = gameNetwork(problem);
  std::vector<LabelId> labels = visibleAlphabet(loop).labels();
  if (labels != controller.alphabet().labels() || !controller.isDeterministic())
    return "it is not a deterministic process over the actions of the plant";
  loop.components.resize(loop.components.size() - problem.fluents.size());
  for (Component &component : loop.components)
    component.lts = withoutRest(component.lts);
  // A run that may end goes on with an action that no model can name.
  LabelId rest = loop.table->intern("<rest>");
  ProgressRequirement marked{false, {}, task.spec.marking.labels};
  if (problem.mayEndMarked) {
    labels.push_back(rest);
    marked.labels.push_back(rest);
    loop.components.push_back({"marked", restWhenMarked(Alphabet(loop.table, labels), marked.labels, rest)});
  }
  loop.components.push_back(
      {controller.name(), answerableController(controller, problem, Alphabet(loop.table, labels), rest)});

  // The solver has been through these states one by one, so the direct search fits as well.
  SafetyEngine engine{SafetyMethod::Direct, {}, jobs};
  auto unfinished = [&](Budget::Limit limit) { return limit == Budget::Limit::None ? "" : budget.describe(limit); };
  if (problem.marking) {
    // A deadlock is a terminal set too.
    ProgressSearch search = decideProgress(loop, marked, engine, budget).search;
    return search.reachesError    ? Unsafe
           : !search.sets.empty() ? "the plant can lose its way to the marked states"
                                  : unfinished(search.limit);
  }
  SafetySearch safety = decideSafety(loop, {.stopAtFirst = true}, engine, budget).search;
  if (safety.error || safety.deadlock)
    return safety.error ? Unsafe : "it lets the plant deadlock";
  if (!task.goal || safety.limit != Budget::Limit::None)
    return unfinished(safety.limit);
  Model model(loop.table);
  for (const PlantFluent &fluent : problem.fluents) {
    model.fluents.push_back({"", fluent.starting, fluent.ending, fluent.initially});
    if (fluent.isInstant)
      copy_if(labels, std::back_inserter(model.fluents.back().ending),
              [&](LabelId label) { return !is_contained(fluent.starting, label); });
  }
  AcceptanceSearch search = decideFormula(loop, {model, *task.goal, Choice::Arbitrary}, engine, budget).search;
  return search.found ? "a run misses the goals" : unfinished(search.limit);
}

} // namespace tenon
