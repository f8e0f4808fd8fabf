//===- tenon/Check/Runs/Watchers.h - Properties that follow a run ---------===//

#ifndef TENON_CHECK_RUNS_WATCHERS_H
#define TENON_CHECK_RUNS_WATCHERS_H

#include "tenon/Check/Runs/Run.h"
#include "tenon/Core/Program/Replay.h"

namespace tenon {

/// A property, observer or invariant that follows the steps which somebody else chooses. Unlike in a check, it neither
/// blocks a step nor ends the run.
struct Watcher {
  std::string name;
  std::shared_ptr<const ProgramSystem> programs = {}; ///< A system with data, with the property as its monitor.
  LtsRef lts = {};                                    ///< Otherwise, the property over the visible labels.

  /// The states or locations that it can be in, sorted.
  using Standing = std::vector<uint32_t>;
  Standing begin(const ConcreteState &state) const;
  /// Where it is after a step. The states are those of the system without a monitor, and are empty without data.
  Standing follow(const Standing &from, const ConcreteState &before, const Run::Step &step,
                  const ConcreteState &after) const;
  bool isViolated(const Standing &standing, const ConcreteState &state) const;
};

/// The watchers for all that is asked of a system and that a finite run can break: each invariant that fits it, and
/// the properties and formulas of its goals, or of its default checks. Of a formula such as `!b U a`, the safety part
/// `!b W a` is watched. `leftOut` gets the names of those that have no watcher: what cannot be lowered, formulas that
/// count the steps that they do not name, and formulas that test variables and are no invariants.
std::vector<Watcher> watchersOf(llvm::StringRef system, Lowering &lowering, ConstraintReading reading,
                                std::vector<llvm::StringRef> *leftOut = nullptr);

} // namespace tenon

#endif // TENON_CHECK_RUNS_WATCHERS_H
