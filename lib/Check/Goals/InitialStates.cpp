//===- InitialStates.cpp - Very many initial states -----------------------===//
//
// A proof by induction starts in each state that satisfies an invariant. Enumerating these states is slow or
// impossible. A solver needs no enumeration, and a few of the states often suffice to find a violation.
//
//===----------------------------------------------------------------------===//

#include "tenon/Check/Goals/Checker.h"

#include "tenon/Lower/ProgramLowering.h"
#include "tenon/Support/Tuning.h"

namespace tenon {

namespace {

/// A budget for one turn: the outer limits, plus a limit on work.
struct WorkLimitedBudget : Budget {
  WorkLimitedBudget(const Budget &outer, Work work) {
    inherit(outer);
    onProgress = outer.onProgress;
    limitWork(work);
  }
};

} // namespace

/// Runs the explicit-state search from a sample of the initial states, and returns the violation if it finds one.
static std::optional<Finding> violationFromSample(Task task, const EngineTable &engines, const Budget &budget,
                                                  Work turn) {
  const Engine *search = engines.explicitStateEngine();
  ProgramSystem sampled = *task.programs;
  if (!search || !search->whyUnsupported(task).empty())
    return std::nullopt;
  sampled.initialRows = sampleInitialRows(sampled, turn / tuning::WorkPerSampledInitialState,
                                          WorkLimitedBudget(budget, turn / tuning::InitialSamplingWorkDivisor));
  if (!sampled.initialRows)
    return std::nullopt;

  task.programs = &sampled;
  task.safetyAim().impliedByProperties.reset();
  task.engines = &engines;
  std::optional<Finding> finding =
      llvm::expectedToStdOptional(search->runIfSupported(task, WorkLimitedBudget(budget, turn)));
  return finding && finding->verdict() == Verdict::Violated ? finding : std::nullopt;
}

std::optional<Finding> Checker::decideBeforeEnumerating(const Task &given, ProgramSystem &programs) {
  const SystemModel &system = *lowering.theModel().findSystem(given.question->system);
  const Budget &budget = lowering.theBudget();
  const Engine *named = given.question->method.engine;
  if (named && named->input != Engine::Input::Programs) {
    listInitialRows(programs, system, lowering, UINT64_MAX);
    return std::nullopt;
  }

  Task task = given;
  task.jobs = 1;
  for (Work turn = 0; !listInitialRows(programs, system, lowering, turn);) {
    turn = std::max(tuning::FirstInitialStatesTurnWork, tuning::InitialStatesTurnGrowth * turn);
    if (std::optional<Finding> violation = violationFromSample(task, *options.engines, budget, turn))
      return violation;

    WorkLimitedBudget share(budget, turn);
    Finding finding = tenon::decide(task, *options.engines, share, named);
    if ((finding.verdict() != Verdict::Unknown && share.exceeded() == Budget::Limit::None) ||
        budget.exceeded() != Budget::Limit::None)
      return finding;
  }
  return std::nullopt;
}

} // namespace tenon
