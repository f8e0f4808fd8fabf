//===- tenon/Check/Runs/Watchers.h - Properties that follow a run ---------===//

#ifndef TENON_CHECK_RUNS_WATCHERS_H
#define TENON_CHECK_RUNS_WATCHERS_H

#include "tenon/Check/Runs/Run.h"
#include "tenon/Core/Program/Replay.h"

namespace tenon {

/// A passive monitor for a property, observer or invariant, which tracks the steps of a simulation. Unlike the monitor
/// in a check, it neither blocks a step nor ends the run.
struct Watcher {
  std::string name;
  std::shared_ptr<const ProgramSystem> programs = {}; ///< A system with data, with the property as its monitor.
  LtsRef lts = {}; ///< For a system without data, the property as an LTS over the visible labels.

  /// The sorted set of states or locations that the watcher can be in.
  using StateSet = std::vector<uint32_t>;
  StateSet initialStates(const ConcreteState &state) const;
  /// Returns the watcher's states after a step. `before` and `after` are states of the unmonitored system, and are
  /// empty without data.
  StateSet statesAfter(const StateSet &from, const ConcreteState &before, const Run::Step &step,
                       const ConcreteState &after) const;
  bool isViolated(const StateSet &standing, const ConcreteState &state) const;
};

/// Returns a passive monitor for each requirement of a system that a finite run can violate: each applicable invariant,
/// and the properties and formulas of the system's goals or default checks. For a formula such as `!b U a`, the safety
/// part `!b W a` is monitored. `leftOut` receives the names of the requirements without a monitor: those that cannot be
/// lowered, formulas that count steps outside their alphabet, and formulas on variables that are not invariants.
std::vector<Watcher> watchersOf(llvm::StringRef system, Lowering &lowering, ConstraintReading reading,
                                std::vector<llvm::StringRef> *leftOut = nullptr);

} // namespace tenon

#endif // TENON_CHECK_RUNS_WATCHERS_H
