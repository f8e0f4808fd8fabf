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

/// Turns the steps between representatives into a run of the system.
class RealSteps {
public:
  explicit RealSteps(StepTable &steps);

  /// Appends the steps that these stand for, after which the search has applied these symmetries.
  void append(const StepRunner::Trail &taken, llvm::ArrayRef<uint32_t> symmetries, StepRunner::Trail &run);

private:
  StepTable &table;
  llvm::DenseMap<const PackedStep *, uint32_t> numbers;
  std::vector<const PackedStep *> real; ///< By the number of a step of the present representative.
};

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_STEPREDUCERS_H
