//===- PollingLoops.h - Where a thread waits actively ---------------------===//
//
// A thread polls if it goes round in circles while all others stand still, whatever it chooses. That depends on what
// its loop does, and not on how the loop is written.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_C_THREADS_POLLINGLOOPS_H
#define TENON_LIB_C_THREADS_POLLINGLOOPS_H

#include "StepMachine.h"

#include "llvm/ADT/DenseSet.h"

namespace tenon::seq::threads {

struct Poll {
  Word state = 0;
  Step step;          ///< It leaves that state, and repeats the outermost loop of the cycles.
  unsigned locks = 0; ///< The thread keeps so many all the time. Only a machine with `onExposure` counts them.
};

class PollFinder {
public:
  explicit PollFinder(StepMachine &machine) : machine(machine) {}

  /// Runs the thread of a step on alone, through at most 4096 states that no earlier call has seen for it. Without a
  /// lock it stops at the first effect on others. The result has each set of states that the thread cannot leave.
  std::vector<Poll> findAfter(const Step &first);

private:
  /// A state of the thread's own runs.
  struct Node {
    Poll poll;
    llvm::SmallVector<uint32_t, 1> targets = {};
    bool leadsOut = false; ///< Some step ends, blocks, or has not been followed.
  };

  std::vector<Node> runAlone(Word start, ThreadId thread);

  StepMachine &machine;
  llvm::DenseSet<std::pair<Word, ThreadId>> seen;
  size_t refinements = 0; ///< Those of the machine, for which `seen` is valid.
};

} // namespace tenon::seq::threads

#endif // TENON_LIB_C_THREADS_POLLINGLOOPS_H
