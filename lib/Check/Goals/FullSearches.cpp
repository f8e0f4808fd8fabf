//===- FullSearches.cpp - Searches that have filled the memory ------------===//
//
// A proof of another goal about the same system would need about as many states. So that goal gets only a short
// search, which still finds a fault near the start, and then the other engines.
//
//===----------------------------------------------------------------------===//

#include "tenon/Check/Goals/Checker.h"
#include "tenon/Core/CompiledSteps/StepPlan.h"

namespace tenon {

/// Whether the task is expected to end with a search of all states.
static bool needsAllStates(const Task &task) {
  return std::holds_alternative<SafetyAim>(task.aim) && (task.network || task.programs) && task.maxStates == 0 &&
         (task.question->aim == Goal::Kind::Reaches) == (task.question->expectation == Expectation::Violated);
}

/// Two searches with the same text store the same states. A property can add its own, or keep more variables.
static std::string statesSearchedBy(const Task &task, bool withProperty) {
  const Question &question = *task.question;
  if (!task.programs)
    return question.system + "\n" + (withProperty ? question.property : "");
  ProgramSystem system = *task.programs;
  if (!withProperty)
    system.monitor.reset();
  std::string text = question.system + "\n" + describePlan(system, planSteps(system, {.dropUnused = true}));
  size_t locations = system.monitor ? system.monitor->program.locations.size() : 1;
  return locations == 1 ? text : text + question.property + "\n" + std::to_string(locations);
}

Finding Checker::decide(const Task &task, const Engine *method) const {
  constexpr uint64_t PartOfShortSearch = 8;
  const Budget &budget = lowering.theBudget();
  if (!task.question || !needsAllStates(task))
    return tenon::decide(task, *options.engines, budget, method);
  FullSearch full;
  for (bool withProperty : {true, false})
    if (!fullSearches.empty() && full.states == 0)
      full = fullSearches[{statesSearchedBy(task, withProperty), method}];
  Task limited = task;
  limited.maxStatesOfHost = full.states / PartOfShortSearch;
  Finding finding = tenon::decide(limited, *options.engines, budget, method);
  if (finding.statesInMemory == 0)
    return finding;
  if (limited.maxStatesOfHost == 0) {
    fullSearches[{statesSearchedBy(task, /*withProperty=*/true), method}] = {finding.statesInMemory,
                                                                             budget.describe(Budget::Limit::Memory)};
  } else if (finding.verdict() == Verdict::Unknown) {
    finding.reason = full.reason;
    if (auto *evidence = std::get_if<ProgramEvidence>(&finding.found))
      evidence->reason = full.reason;
    finding.notes.push_back("an earlier search has filled the memory with " + std::to_string(full.states) +
                            " states of this system, so only its beginning was repeated");
  }
  return finding;
}

} // namespace tenon
