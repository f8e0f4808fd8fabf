//===- StepReducers.h - The reductions applied to each state --------------===//

#ifndef TENON_LIB_CORE_COMPILEDSTEPS_STEPREDUCERS_H
#define TENON_LIB_CORE_COMPILEDSTEPS_STEPREDUCERS_H

#include "PersistentSteps.h"
#include "Representatives.h"
#include "StepRunner.h"

namespace tenon {

/// The persistent sets and symmetries of a search. Threads share one object.
struct StepReducers {
  /// Decides by a few seeded random walks whether persistent sets pay.
  explicit StepReducers(StepTable &table);

  std::optional<StepDependencies> facts;
  std::optional<Representatives> representatives;
  /// True if representatives may also be chosen where steps were postponed. This requires that symmetries map the steps
  /// that cannot repeat forever only to such steps.
  bool canonicalizesAll = false;
};

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_STEPREDUCERS_H
