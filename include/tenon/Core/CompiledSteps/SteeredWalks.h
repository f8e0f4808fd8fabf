//===- tenon/Core/CompiledSteps/SteeredWalks.h - Walks toward the unseen --===//
//
// A deep fault needs several unlikely things in a row, and a random walk forgets each as soon as it ends. These walks
// look at states through a view, which is a part of the variables and locations. For each combination of values in the
// view they keep the nearest state that has it, and they go on from those that are new or rare, as in Go-Explore
// (Ecoffet et al., "First Return, Then Explore", 2021). Views change, and some have the variables that faults depend
// on.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CORE_COMPILEDSTEPS_STEEREDWALKS_H
#define TENON_CORE_COMPILEDSTEPS_STEEREDWALKS_H

#include "tenon/Core/CompiledSteps/CompiledSteps.h"
#include "tenon/Core/Search/Walk.h"

namespace tenon {

/// The walks are a function of the system and the seed. A step takes time in proportion to the successors of its state,
/// and the kept states take some tens of megabytes at most.
class SteeredWalks {
public:
  /// Each step lists all successors, which is too slow if there are more than these.
  static constexpr uint64_t MaxSuccessors = 4096;

  /// They look for a deadlock, or else for a violation. The system must be fit for CompiledSteps, and outlive this.
  SteeredWalks(const ProgramSystem &system, bool wantsDeadlock, uint64_t seed);
  ~SteeredWalks();

  /// Takes one short walk, adds it to `counts`, and returns its work.
  Work advance(WalkCounts &counts);
  /// Whether they have met a fault, too many successors or a number that does not fit. They must not advance then.
  bool haveEnded() const;
  /// The way to the fault, if they have met one.
  const std::optional<StatePath> &fault() const;
  /// The steps that this path is made of. They do not reduce.
  const CompiledSteps &steps() const;

private:
  class Course;
  std::unique_ptr<Course> course;
};

} // namespace tenon

#endif // TENON_CORE_COMPILEDSTEPS_STEEREDWALKS_H
