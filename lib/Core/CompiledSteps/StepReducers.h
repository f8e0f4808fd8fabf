//===- StepReducers.h - The reductions applied to each state --------------===//

#ifndef TENON_LIB_CORE_COMPILEDSTEPS_STEPREDUCERS_H
#define TENON_LIB_CORE_COMPILEDSTEPS_STEPREDUCERS_H

#include "PersistentSteps.h"
#include "Representatives.h"
#include "StepRunner.h"

namespace tenon {

/// The persistent sets and symmetries of a search. Threads share one object.
struct StepReducers {
  /// Decides by a few seeded random walks whether persistent sets are worth their cost.
  explicit StepReducers(StepTable &table);

  std::optional<StepDependencies> stepDependencies;
  std::optional<Representatives> representatives;
  /// True if symmetry may also be applied to the successors of a state in which partial-order reduction has omitted
  /// steps. This requires that symmetries map the steps that satisfy the cycle proviso only to such steps.
  bool mayCanonicalizeReducedStates = false;
};

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_STEPREDUCERS_H
