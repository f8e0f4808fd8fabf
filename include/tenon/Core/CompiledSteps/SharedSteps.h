//===- tenon/Core/CompiledSteps/SharedSteps.h - A search that processes share -===//

#ifndef TENON_CORE_COMPILEDSTEPS_SHAREDSTEPS_H
#define TENON_CORE_COMPILEDSTEPS_SHAREDSTEPS_H

#include "tenon/Core/CompiledSteps/StepPlan.h"
#include "tenon/Core/Search/NextState.h"

namespace tenon {

/// How far a search of CompiledSteps has got. The members are what StateSearch and CompiledSteps tell.
struct StepsSearch {
  StateSearch::Status status = StateSearch::Status::Paused;
  SearchStatistics statistics = {};
  bool hasSeenError = false, hasSeenDeadlock = false, isIncomplete = false;
  std::optional<StatePath> path = {};
};

/// Does what a StateSearch of the compiled steps does up to its end, with the states spread over several processes.
using SharedStepsSearch =
    std::function<StepsSearch(const ProgramSystem &, const StepPasses &, const SafetyOptions &, const Budget &)>;

} // namespace tenon

#endif // TENON_CORE_COMPILEDSTEPS_SHAREDSTEPS_H
