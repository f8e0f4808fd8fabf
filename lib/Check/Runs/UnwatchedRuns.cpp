//===- UnwatchedRuns.cpp - Runs without what has watched them -------------===//

#include "Recorder.h"

#include "tenon/Core/Program/Choices.h"
#include "tenon/Core/Program/ChosenMoves.h"
#include "tenon/Core/Program/StepConditions.h"
#include "tenon/Lower/StateNames.h"

#include "llvm/ADT/StringExtras.h"

#include <set>

using namespace llvm;

namespace tenon {

static void addReason(Run::Condition &condition, const ConditionReason &reason, ArrayRef<Valuation> values) {
  condition.part = reason.text;
  condition.partSource.range = reason.range;
  condition.isPartOpposite = reason.isTrue != (condition.outcome == Run::Condition::Outcome::Holds);
  condition.indices = join(reason.indices, ", ");
  condition.failure = reason.failure;
  condition.readElements = reason.reads;
  std::map<VariableId, std::vector<size_t>> elements;
  for (auto [id, element] : reason.reads)
    elements[id].push_back(element);
  for (const auto &[id, own] : elements) {
    append_range(condition.reads, values[id].describeElements(own));
    condition.readsMutex |= values[id].isMutex();
  }
}

Run::Condition conditionOf(const Monitor &monitor, const ProgramTransition &constraint, const Recorder &recorder) {
  using Outcome = Run::Condition::Outcome;
  Outcome outcome = monitor.role == Monitor::Role::Target                  ? Outcome::Holds
                    : holdsIn(recorder.state(), constraint.action.defined) ? Outcome::Fails
                                                                           : Outcome::Undefined;
  Run::Condition condition{outcome, quoteOf(constraint.range), {}, {constraint.range}};
  if (constraint.breach) // Its reason needs the state before the step.
    return condition;
  std::vector<Valuation> all = recorder.values();
  std::vector<VariableId> read = constraint.action.variablesRead();
  for (VariableId id : std::set(read.begin(), read.end()))
    condition.values.push_back(all[id]);
  if (std::optional<ConditionReason> reason =
          monitor.explain
              ? monitor.explain(constraint.range.Start, recorder.run().programs->variables, recorder.state().values)
              : std::nullopt) {
    addReason(condition, *reason, all);
    return condition;
  }
  condition.reads = describeValues(condition.values, /*withInner=*/true);
  condition.readsMutex =
      any_of(condition.values, [](const Valuation &one) { return one.isMutex() && !one.changes().empty(); });
  return condition;
}

/// Why the last step breaks an invariant with `old`.
static Run::Condition breachOf(const Monitor &monitor, const ProgramTransition &test, ArrayRef<Valuation> before,
                               const Recorder &recorder) {
  Run::Condition condition = conditionOf(monitor, test, recorder);
  std::vector<DataValue> values = recorder.state().values;
  append_range(values, map_range(before, std::mem_fn(&Valuation::value)));
  std::optional<ConditionReason> reason =
      monitor.explain ? monitor.explain(test.range.Start, twoRowsOf(recorder.run().programs->variables), values)
                      : std::nullopt;
  if (!reason)
    return condition;
  ConditionReason earlier = *reason;
  earlier.reads.clear();
  for (auto [id, element] : std::exchange(reason->reads, {}))
    (id < before.size() ? *reason : earlier).reads.emplace_back(id % before.size(), element);
  addReason(condition, earlier, before);
  for (std::string &read : condition.reads)
    read += " before the step";
  addReason(condition, *reason, recorder.values());
  return condition;
}

/// A recorder in whose state the variables of a test have the values that a cut step would give them.
static Recorder recorderAfterCut(const Recorder &before, const ConcreteMove &move, Term test) {
  ProgramSystem unbounded = *before.run().programs;
  unbounded.bound = nullptr;
  std::vector<DataValue> values = before.state().values;
  for (const SystemStep &step : stepsFrom(unbounded, before.state().place))
    if (auto after = step.movers == move.movers ? successorOf(before.state(), step, move.inputs) : std::nullopt)
      for (VariableId id : variablesOf(test))
        if (id < values.size())
          values[id] = after->values[id];
  return Recorder(before.run().programs, std::move(values));
}

Run unwatchedRun(const Run &run, std::shared_ptr<const ProgramSystem> system) {
  if (hasChoices(*system))
    return unwatchedRunOfCopies(run, std::move(system));
  std::vector<DataValue> initial;
  initial.reserve(run.initialValues.size());
  for (const Valuation &valuation : run.initialValues)
    initial.push_back(valuation.value);
  const ProgramSystem &own = *system;
  Recorder recorder(std::move(system), std::move(initial));
  recorder.reserve(run.trace.size());
  std::optional<Run::Condition> condition;
  const Monitor *monitor = run.programs->monitor ? &*run.programs->monitor : nullptr;
  for (const Run::Step &step : run.trace) {
    // The search may have gone on to ERROR from a state in which the invariant was false already.
    for (const ProgramTransition &test : monitor && monitor->role == Monitor::Role::Invariant
                                             ? ArrayRef(monitor->program.transitions)
                                             : ArrayRef<ProgramTransition>())
      if (!condition && test.range.isValid() && holdsIn(recorder.state(), test.action.defined) &&
          holdsIn(recorder.state(), test.action.guard))
        condition = conditionOf(*monitor, test, recorder);
    if (condition)
      break;
    ConcreteMove move = *sameMoveIn(own, *run.programs, step.inPrograms);
    if (move.movers.front().first == own.components.size()) {
      const ProgramTransition &taken = transitionAt(*run.programs, move.movers.front());
      if (taken.range.isValid())
        condition = conditionOf(*monitor, taken, recorder);
      break;
    }
    const ProgramTransition &last = transitionAt(*run.programs, step.inPrograms.movers.back());
    std::vector<Valuation> before = last.breach ? recorder.values() : std::vector<Valuation>();
    erase_if(move.movers, [&](auto mover) { return mover.first == own.components.size(); });
    bool isCut = false;
    for (const SystemStep &candidate : stepsFrom(own, recorder.state().place))
      if (auto after =
              candidate.movers == move.movers ? successorOf(recorder.state(), candidate, move.inputs) : std::nullopt) {
        isCut = candidate.isCut;
        recorder.add(candidate, move.inputs, std::move(*after));
        break;
      }
    assert(std::ssize(recorder.run().trace) == &step - run.trace.data() + 1 && "a monitor adds no step");
    if (Term test = isCut ? testAfterCut(last, *run.programs->terms) : nullptr) {
      Recorder beyond = recorderAfterCut(recorder, move, test);
      condition = last.breach ? breachOf(*monitor, last, before, beyond) : conditionOf(*monitor, last, beyond);
    } else if (last.breach) {
      condition = breachOf(*monitor, last, before, recorder);
    }
  }
  bool fails = is_contained(recorder.state().place, ErrorLocation);
  Run result = std::move(recorder).endedBy(fails ? Run::Ending::Error : Run::Ending::Open);
  result.condition = std::move(condition);
  return result;
}

Run unwatchedRun(const Run &run, Network system) {
  Recorder recorder(std::make_shared<const Network>(std::move(system)));
  for (const Run::Step &watched : run.trace) {
    Step step{watched.inNetwork.label, watched.inNetwork.visibleLabel, {}};
    for (auto [mover, target] : zip(watched.inNetwork.movers, watched.inNetwork.targets))
      if (mover != 0) {
        step.movers.push_back(mover - 1);
        step.targets.push_back(target);
      }
    if (step.movers.empty())
      break;
    recorder.add(step);
  }
  return recorder.endedBy(isInError(recorder.configuration()) ? Run::Ending::Error : Run::Ending::Open);
}

} // namespace tenon
