//===- UnwatchedRuns.cpp - Removing the monitor from a run ----------------===//

#include "Recorder.h"

#include "tenon/Check/Runs/OmittedSteps.h"
#include "tenon/Core/Program/Choices.h"
#include "tenon/Core/Program/ChosenMoves.h"
#include "tenon/Core/Program/StepConditions.h"
#include "tenon/Lower/Processes/StateNames.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/StringExtras.h"

#include <set>

using namespace llvm;

namespace tenon {

static void addReason(Run::Condition &condition, const ConditionReason &reason, ArrayRef<Valuation> values) {
  condition.decidingPart = reason.text;
  condition.decidingPartSource.range = reason.range;
  condition.isPartNegated = reason.isTrue != (condition.outcome == Run::Condition::Outcome::Holds);
  condition.quantifierValues = join(reason.indices, ", ");
  condition.undefinedReason = reason.failure;
  condition.readElements = reason.reads;
  std::map<VariableId, std::vector<size_t>> elements;
  for (auto [id, element] : reason.reads)
    elements[id].push_back(element);
  for (const auto &[id, own] : elements) {
    append_range(condition.decidingValues, values[id].describeElements(own));
    condition.readsMutex |= values[id].isMutex();
  }
}

Run::Condition conditionOf(const Monitor &monitor, const ProgramTransition &constraint, const Recorder &recorder) {
  using Outcome = Run::Condition::Outcome;
  Outcome outcome = monitor.role == Monitor::Role::Target                  ? Outcome::Holds
                    : holdsIn(recorder.state(), constraint.action.defined) ? Outcome::Fails
                                                                           : Outcome::Undefined;
  Run::Condition condition{outcome, shortSourceText(constraint.range), {}, {constraint.range}};
  if (constraint
          .stepViolation) // An invariant with `old` needs the previous state, so explainStepViolation() explains it.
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
  condition.decidingValues = describeValues(condition.values, /*withInternal=*/true);
  condition.readsMutex =
      any_of(condition.values, [](const Valuation &one) { return one.isMutex() && !one.describeChanges().empty(); });
  return condition;
}

/// Explains why the last step violates an invariant with `old`.
static Run::Condition explainStepViolation(const Monitor &monitor, const ProgramTransition &test,
                                           ArrayRef<Valuation> before, const Recorder &recorder) {
  Run::Condition condition = conditionOf(monitor, test, recorder);
  std::vector<DataValue> values = recorder.state().values;
  append_range(values, map_range(before, std::mem_fn(&Valuation::value)));
  std::optional<ConditionReason> reason =
      monitor.explain ? monitor.explain(test.range.Start, doubledVariables(recorder.run().programs->variables), values)
                      : std::nullopt;
  if (!reason)
    return condition;
  ConditionReason earlier = *reason;
  earlier.reads.clear();
  for (auto [id, element] : std::exchange(reason->reads, {}))
    (id < before.size() ? *reason : earlier).reads.emplace_back(id % before.size(), element);
  addReason(condition, earlier, before);
  for (std::string &read : condition.decidingValues)
    read += " before the step";
  addReason(condition, *reason, recorder.values());
  return condition;
}

/// Returns a recorder for evaluating the condition `test` after a move that exceeds the model's `bound`. In that
/// recorder's state, the variables of `test` have the values that the move would give them without the bound.
static Recorder recorderBeyondBound(const Recorder &before, const ConcreteMove &move, Term test) {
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

Run::Detail detailOf(const Run &run) {
  return hasOmittedSteps(run) ? Run::Detail::EndsOnly : Run::Detail::AllSteps;
}

/// Records the step that has this move's transitions and inputs. Returns true if the step exceeds the model's `bound`.
static bool addMove(Recorder &recorder, const ConcreteMove &move, std::map<Place, std::vector<SystemStep>> &stepsAt) {
  if (stepsAt.size() > tuning::MaxCachedLocationsInReplay)
    stepsAt.clear();
  auto [known, isNew] = stepsAt.try_emplace(recorder.state().place);
  if (isNew)
    known->second = stepsFrom(*recorder.run().programs, known->first);
  for (const SystemStep &candidate : known->second)
    if (auto after =
            candidate.movers == move.movers ? successorOf(recorder.state(), candidate, move.inputs) : std::nullopt) {
      recorder.addStep(candidate, move.inputs, std::move(*after));
      return candidate.isCut;
    }
  report_fatal_error("a monitor has added a step");
}

Run runWithoutMonitor(const ProgramSystem &watched, ArrayRef<Valuation> initialValues,
                      const InternedVector<ConcreteMove> &moves, std::shared_ptr<const ProgramSystem> system,
                      Run::Detail detail) {
  if (hasChoices(*system)) {
    auto copies = std::make_shared<const ProgramSystem>(withCopiesFor(*system, watched, moves.distinctValues()));
    Run recorded = runWithoutMonitor(watched, initialValues, moves, std::move(copies), detail);
    recorded.unexpandedSystem = std::move(system);
    return recorded;
  }
  std::vector<DataValue> initial;
  append_range(initial, map_range(initialValues, std::mem_fn(&Valuation::value)));
  const ProgramSystem &own = *system;
  Recorder recorder(std::move(system), std::move(initial), detail);
  std::map<Place, std::vector<SystemStep>> stepsAt;
  std::optional<Run::Condition> condition;
  const Monitor *monitor = watched.monitor ? &*watched.monitor : nullptr;
  for (const ConcreteMove &watchedMove : moves) {
    // Stop at the first state in which the invariant is false. The search may have taken more steps before reaching
    // ERROR.
    for (const ProgramTransition &test : monitor && monitor->role == Monitor::Role::Invariant
                                             ? ArrayRef(monitor->program.transitions)
                                             : ArrayRef<ProgramTransition>())
      if (!condition && test.range.isValid() && holdsIn(recorder.state(), test.action.defined) &&
          holdsIn(recorder.state(), test.action.guard))
        condition = conditionOf(*monitor, test, recorder);
    if (condition)
      break;
    ConcreteMove move = *translateMove(own, watched, watchedMove);
    if (move.movers.front().first == own.components.size()) {
      const ProgramTransition &taken = transitionAt(watched, move.movers.front());
      if (taken.range.isValid())
        condition = conditionOf(*monitor, taken, recorder);
      break;
    }
    const ProgramTransition &last = transitionAt(watched, watchedMove.movers.back());
    std::vector<Valuation> before = last.stepViolation ? recorder.values() : std::vector<Valuation>();
    erase_if(move.movers, [&](auto mover) { return mover.first == own.components.size(); });
    bool isCut = addMove(recorder, move, stepsAt);
    if (Term test = isCut ? testAfterCut(last, *watched.terms) : nullptr) {
      Recorder beyond = recorderBeyondBound(recorder, move, test);
      condition = last.stepViolation ? explainStepViolation(*monitor, last, before, beyond)
                                     : conditionOf(*monitor, last, beyond);
    } else if (last.stepViolation) {
      condition = explainStepViolation(*monitor, last, before, recorder);
    }
  }
  recorder.finishTraceOrCycle();
  bool fails = is_contained(recorder.state().place, ErrorLocation);
  Run result = std::move(recorder).runWithEnding(fails ? Run::Ending::Error : Run::Ending::Unfinished);
  result.condition = std::move(condition);
  return result;
}

Run runWithoutMonitor(const Run &run, std::shared_ptr<const ProgramSystem> system) {
  return runWithoutMonitor(*run.programs, run.initialValues, movesOf(run.trace), std::move(system), detailOf(run));
}

Run runWithoutMonitor(const Run &run, Network system) {
  Recorder recorder(std::make_shared<const Network>(std::move(system)), detailOf(run));
  forEachNetworkStep(run.trace, [&](const Step &watched) {
    Step step{watched.label, watched.visibleLabel, {}};
    for (auto [mover, target] : zip(watched.movers, watched.targets))
      if (mover != 0) {
        step.movers.push_back(mover - 1);
        step.targets.push_back(target);
      }
    if (!step.movers.empty())
      recorder.addStep(step);
    return !step.movers.empty();
  });
  recorder.finishTraceOrCycle();
  return recorder.runWithEnding(isInError(recorder.configuration()) ? Run::Ending::Error : Run::Ending::Unfinished);
}

} // namespace tenon
