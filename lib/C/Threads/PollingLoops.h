//===- PollingLoops.h - Detecting busy waiting ----------------------------===//
//
// A thread polls if, while all others stand still, it cycles forever whatever it chooses. This depends on what its loop
// does, not on how the loop is written.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_C_THREADS_POLLINGLOOPS_H
#define TENON_LIB_C_THREADS_POLLINGLOOPS_H

#include "StepMachine.h"

#include "llvm/ADT/DenseSet.h"

namespace tenon::seq::threads {

struct PollingLoop {
  Word state = 0;
  Step step; ///< A step from `state` that takes the back jump of the outermost loop in which the thread polls.
  unsigned heldLockCount =
      0; ///< The number of locks that the thread holds while it polls. Only a machine with `onLockRisk` counts them.
};

class PollingLoopFinder {
public:
  explicit PollingLoopFinder(StepMachine &machine) : machine(machine) {}

  /// If the step takes a loop's back jump, records its successor state as a starting point for findAll().
  void recordLoopStep(const Step &step);
  /// Runs each thread alone from the recorded states, and finds the sets of states that the thread cannot leave. This
  /// takes a step for each state and thread, so the program must be finite-state. Returns nothing if the budget runs
  /// out.
  std::optional<std::vector<PollingLoop>> findAll(const Budget &budget);

private:
  /// A state that the thread reaches when it runs alone.
  struct Node {
    PollingLoop poll;
    llvm::SmallVector<uint32_t, 1> successors = {};
    bool canLeave = false; ///< True if some step from here ends or blocks the thread, or reaches a state that an
                           ///< earlier runAlone() has explored.
  };

  std::vector<Node> runAlone(Word start, ThreadId thread, const Budget &budget);
  static std::vector<PollingLoop> findPollingLoopsIn(const std::vector<Node> &nodes);

  StepMachine &machine;
  std::vector<std::pair<Word, ThreadId>> startStates;
  llvm::DenseSet<std::pair<Word, ThreadId>> visitedStates;
  size_t refinementCount = 0; ///< The value of StepMachine::refinementCount when `startStates` was recorded. A later
                              ///< refinement invalidates those states.
};

} // namespace tenon::seq::threads

#endif // TENON_LIB_C_THREADS_POLLINGLOOPS_H
