//===- StepReducers.h - The reductions that a search applies to each state ===//

#ifndef TENON_LIB_CORE_COMPILEDSTEPS_STEPREDUCERS_H
#define TENON_LIB_CORE_COMPILEDSTEPS_STEPREDUCERS_H

#include "PersistentSteps.h"
#include "Representatives.h"
#include "StepRunner.h"

namespace tenon {

/// Threads share it.
struct StepReducers {
  /// It decides whether persistent sets pay, by a few seeded walks.
  explicit StepReducers(StepTable &table);

  std::optional<StepFacts> facts;
  std::optional<Representatives> representatives;
  /// Whether representatives may be chosen also where steps were postponed. They must not turn the steps that cannot go
  /// on for ever into others.
  bool representsAll = false;
};

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_STEPREDUCERS_H
