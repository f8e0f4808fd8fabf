//===- tenon/Core/CompiledSteps/SteeredWalks.h - Novelty-guided random walks -===//
//
// A deep fault needs several unlikely events in a row, and a plain random walk loses such progress when it ends. These
// walks project states onto a subset of the variables and locations. For each projected value they keep the shallowest
// state that has it, and they restart from states whose value is new or rare, as in Go-Explore (Ecoffet et al., "First
// Return, Then Explore", 2021). The projections change over time, and some include the variables that faults depend on.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CORE_COMPILEDSTEPS_STEEREDWALKS_H
#define TENON_CORE_COMPILEDSTEPS_STEEREDWALKS_H

#include "tenon/Core/CompiledSteps/CompiledSteps.h"
#include "tenon/Core/Search/Walk.h"

namespace tenon {

/// Random walks that restart from novel states. They depend only on the system and the seed. A step takes time
/// proportional to the successors of its state, and the stored states take at most some tens of megabytes.
class SteeredWalks {
public:
  /// The walks stop at a state with more successors than this, because listing them in each step would be too slow.
  static constexpr uint64_t MaxSuccessors = 4096;

  /// The walks look for a deadlock if `wantsDeadlock`, and otherwise for a violation. The system must meet the
  /// preconditions of CompiledSteps, and outlive this object.
  SteeredWalks(const ProgramSystem &system, bool wantsDeadlock, uint64_t seed);
  ~SteeredWalks();

  /// Takes one short walk, adds it to `counts`, and returns its work.
  Work takeOneWalk(WalkCounts &counts);
  /// Returns true if a walk has met a fault, too many successors or an overflow. Do not call takeOneWalk() after that.
  bool isFinished() const;
  /// Returns the path to the fault, if one was found.
  const std::optional<StatePath> &pathToFault() const;
  /// Returns the compiled steps that pathToFault() refers to. They apply no reduction.
  const CompiledSteps &steps() const;

private:
  class WalkState;
  std::unique_ptr<WalkState> walkState;
};

} // namespace tenon

#endif // TENON_CORE_COMPILEDSTEPS_STEEREDWALKS_H
