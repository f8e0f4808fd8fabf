//===- FullSearches.cpp - Searches that have filled the memory ------------===//
//
// A proof of another goal about the same system would need about as many states. So that goal gets only a short
// search, which still finds a fault near the start, and then the other engines.
//
//===----------------------------------------------------------------------===//

#include "tenon/Check/Goals/Checker.h"

namespace tenon {

/// Whether the task is expected to end with a search of all states.
static bool needsAllStates(const Task &task) {
  return std::holds_alternative<SafetyAim>(task.aim) && (task.network || task.programs) && task.maxStates == 0 &&
         (task.question->aim == Goal::Kind::Reaches) == (task.question->expectation == Expectation::Violated);
}

Finding Checker::decide(const Task &task, const Engine *method) const {
  constexpr uint64_t PartOfShortSearch = 8;
  const Budget &budget = lowering.theBudget();
  if (!task.question || !needsAllStates(task))
    return tenon::decide(task, *options.engines, budget, method);
  FullSearch &full = fullSearches[{task.question->system, method}];
  Task limited = task;
  limited.maxStatesOfHost = full.states / PartOfShortSearch;
  Finding finding = tenon::decide(limited, *options.engines, budget, method);
  if (finding.statesInMemory == 0)
    return finding;
  if (limited.maxStatesOfHost == 0) {
    full = {finding.statesInMemory, budget.describe(Budget::Limit::Memory)};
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
