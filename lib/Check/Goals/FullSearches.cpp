//===- FullSearches.cpp - Not repeating searches that ran out of memory ---===//
//
// If a search has exhausted the memory, a proof of another goal about the same system would need about as many states.
// So that goal gets only a short search, which still finds shallow faults, and then the other engines.
//
//===----------------------------------------------------------------------===//

#include "tenon/Check/Goals/Checker.h"
#include "tenon/Core/CompiledSteps/StepPlan.h"
#include "tenon/Support/Tuning.h"

namespace tenon {

/// Whether the task is expected to end with a search of all states.
static bool needsAllStates(const Task &task) {
  return std::holds_alternative<SafetyAim>(task.aim) && (task.network || task.programs) && task.maxStates == 0 &&
         (task.question->goalKind == Goal::Kind::Reaches) == (task.question->expectation == Expectation::Violated);
}

/// Returns a key for the state space of a task: two searches with equal keys store the same states. `withProperty`
/// includes the property, which can add monitor states or keep more variables live.
static std::string stateSpaceKey(const Task &task, bool withProperty) {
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

/// Calls tenon::decide(). If an engine has announced a violation and the budget ends before its run is built, the
/// verdict stays Violated.
static Finding decideKeepingViolation(Task task, const EngineTable &engines, const Budget &budget,
                                      const Engine *method) {
  std::atomic<bool> isViolated = false;
  if (auto *aim = std::get_if<SafetyAim>(&task.aim); aim && aim->onViolation)
    aim->onViolation = [&, tell = aim->onViolation](const ProgramSystem &violated) {
      bool isHeard = tell(violated);
      if (isHeard)
        isViolated = true;
      return isHeard;
    };
  Finding finding = decide(task, engines, budget, method);
  auto *evidence = std::get_if<ProgramEvidence>(&finding.result);
  if (!isViolated || !evidence || evidence->verdict != Verdict::Unknown)
    return finding;
  // Keep the verdict Unknown if only a background turn or a short preliminary search has hit its limit, since the check
  // is then repeated with more work.
  Budget::Limit limit = budget.exceeded();
  if (limit == Budget::Limit::States || (limit == Budget::Limit::None && task.maxStates != 0))
    return finding;
  ProgramEvidence violation;
  violation.verdict = Verdict::Violated;
  violation.reason = remarkOnMissingRun(budget.describe(budget.causeOfFailure()));
  violation.hitsBound = evidence->hitsBound;
  *evidence = std::move(violation);
  finding.limit = Budget::Limit::None;
  return finding;
}

Finding Checker::decide(const Task &task, const Engine *method) const {
  const Budget &budget = lowering.theBudget();
  if (!task.question || !needsAllStates(task))
    return decideKeepingViolation(task, *options.engines, budget, method);
  OutOfMemorySearch full;
  for (bool withProperty : {true, false})
    if (!outOfMemorySearches.empty() && full.stateCount == 0)
      full = outOfMemorySearches[{stateSpaceKey(task, withProperty), method}];
  Task limited = task;
  limited.maxStatesOfPrimary = full.stateCount / tuning::OutOfMemoryRetryDivisor;
  Finding finding = decideKeepingViolation(limited, *options.engines, budget, method);
  if (finding.cost.statesAtMemoryLimit == 0)
    return finding;
  if (limited.maxStatesOfPrimary == 0) {
    outOfMemorySearches[{stateSpaceKey(task, /*withProperty=*/true), method}] = {
        finding.cost.statesAtMemoryLimit, budget.describe(Budget::Limit::Memory)};
  } else if (finding.verdict() == Verdict::Unknown) {
    finding.reason = full.reason;
    if (auto *evidence = std::get_if<ProgramEvidence>(&finding.result))
      evidence->reason = full.reason;
    finding.notes.push_back("an earlier search has filled the memory with " + std::to_string(full.stateCount) +
                            " states of this system, so only its beginning was repeated");
  }
  return finding;
}

} // namespace tenon
