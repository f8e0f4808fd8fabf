//===- tenon/Core/CompiledSteps/SharedSteps.h - A search across several processes -===//

#ifndef TENON_CORE_COMPILEDSTEPS_SHAREDSTEPS_H
#define TENON_CORE_COMPILEDSTEPS_SHAREDSTEPS_H

#include "tenon/Core/CompiledSteps/StepPlan.h"
#include "tenon/Core/Search/NextState.h"

namespace tenon {

/// The outcome of a search of CompiledSteps. The members are copied from StateSearch and CompiledSteps.
struct StepSearchResult {
  StateSearch::Status status = StateSearch::Status::Paused;
  SearchStatistics statistics = {};
  bool hasSeenError = false, hasSeenDeadlock = false, isIncomplete = false;
  std::optional<StatePath> path = {};
};

/// Runs the equivalent of a StateSearch of the compiled steps to its end, with the states distributed over several
/// processes.
using DistributedSearch =
    std::function<StepSearchResult(const ProgramSystem &, const StepPasses &, const SafetyOptions &, const Budget &)>;

} // namespace tenon

#endif // TENON_CORE_COMPILEDSTEPS_SHAREDSTEPS_H
