//===- GoalMonitors.cpp - Invariants and properties along a log -----------===//

#include "GoalMonitors.h"

#include "tenon/Core/Program/StepConditions.h"

using namespace llvm;

namespace tenon::logs {

void GoalMonitors::startIn(Row &row) {
  for (size_t i = 0; i < watchers.size() && !violatedWatcher(row); ++i)
    applyConstraints(i, {watchers[i].programs->monitor->program.initial}, row);
}

/// Takes a monitor's enabled constraint transitions (which test only the state) from `locations`, and stores the
/// resulting set of locations, or a violation, in `row`. An enabled constraint must be taken, except at the monitor's
/// initial location.
void GoalMonitors::applyConstraints(size_t watcher, Place locations, Row &row) {
  const ProgramSystem &system = *watchers[watcher].programs;
  const Program &monitor = system.monitor->program;
  auto holds = [&](Term condition) { return stepper.evaluator.holds(condition, stepper.valuesIn(row)); };
  Place staying;
  for (size_t next = 0; next < locations.size(); ++next) {
    Location at = locations[next];
    if (at == ErrorLocation || !monitor.locations[at].accepting) {
      Place place(ValueRow{row}.take_front(system.components.size()));
      place.push_back(at);
      if (isViolation(system, place)) {
        std::fill_n(&row[firstMonitorSlot], watchers.size(), ~static_cast<int64_t>(watcher));
        return;
      }
    }
    bool leaves = false;
    for (const ProgramTransition &transition : monitor.transitionsFrom(at)) {
      const ProgramAction &action = transition.action;
      if (action.kind != ActionKind::Constraint || (holds(action.defined) && !holds(action.guard)))
        continue;
      leaves = at != monitor.initial;
      if (Location to = holds(action.defined) ? transition.to : ErrorLocation; !is_contained(locations, to))
        locations.push_back(to);
    }
    if (!leaves && !is_contained(staying, at))
      staying.insert(lower_bound(staying, at), at);
  }
  auto [known, isNew] = idOfLocationSet.try_emplace(staying, locationSets.size());
  if (isNew)
    locationSets.push_back(staying);
  row[firstMonitorSlot + watcher] = known->second;
}

bool GoalMonitors::violatesStepInvariant(const Program &monitor, const Row &before, const Row &after) {
  return any_of(monitor.transitionsFrom(monitor.initial), [&](const ProgramTransition &transition) {
    if (!transition.stepViolation)
      return false;
    if (!stepInvariantEvaluator) {
      newAndOldVariables = doubledVariables(stepper.rules.system.variables);
      stepInvariantEvaluator = std::make_unique<RowEvaluator>(newAndOldVariables);
    }
    size_t count = stepper.rules.slots.size() - stepper.rules.components.size();
    Row both = stepper.valuesIn(after).take_front(count);
    append_range(both, stepper.valuesIn(before).take_front(count));
    return stepInvariantEvaluator->holds(transition.stepViolation, both);
  });
}

void GoalMonitors::advance(const Row &before, const Move &move) {
  const StepRule &rule = stepper.rules.ruleOf(move.step);
  for (size_t i = 0; i < watchers.size() && !violatedWatcher(move.successor); ++i) {
    if (!rule.access.writes[firstMonitorSlot + i])
      continue;
    const Monitor &monitor = *watchers[i].programs->monitor;
    LabelId seen = stepper.rules.system.visible(rule.transition->action.label);
    Place locations = locationSets[before[firstMonitorSlot + i]];
    if (rule.action && (binary_search(monitor.program.events, seen) || binary_search(monitor.program.channels, seen))) {
      std::vector<DataValue> message = toDataValues(move.step.sourceStep.message, move.message);
      stepper.evaluator.setInputs(message);
      auto holds = [&](Term condition) { return stepper.evaluator.holds(condition, stepper.valuesIn(before)); };
      for (Location at : std::exchange(locations, {})) {
        size_t count = locations.size();
        for (const ProgramTransition &transition : monitor.program.transitionsFrom(at))
          if (transition.action.label == seen && holds(transition.action.guard) && holds(transition.action.guardAfter))
            locations.push_back(transition.to);
        if (locations.size() == count && !monitor.isObserver)
          locations.push_back(ErrorLocation);
      }
      stepper.evaluator.setInputs({});
    }
    if (violatesStepInvariant(monitor.program, before, move.successor))
      locations.push_back(ErrorLocation);
    applyConstraints(i, std::move(locations), move.successor);
  }
}

} // namespace tenon::logs
