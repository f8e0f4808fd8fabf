//===- PollingLoops.h - Where a thread waits actively ---------------------===//
//
// A thread polls if it comes back to the same state while all others stand still. That depends on what its loop does,
// and not on how the loop is written.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_C_THREADS_POLLINGLOOPS_H
#define TENON_LIB_C_THREADS_POLLINGLOOPS_H

#include "StepMachine.h"

namespace tenon::seq::threads {

struct Poll {
  Word state = 0;
  Step step;          ///< It leaves that state, and repeats the outermost loop of the cycle.
  unsigned locks = 0; ///< The thread keeps so many all the time. Only a machine with `onExposure` counts them.
};

/// Runs the thread of a step on alone, for at most 64 steps and while it has no choice and no effect on others. There
/// is a result if it repeats a state by a loop of the program.
std::optional<Poll> findPoll(StepMachine &machine, const Step &first);

} // namespace tenon::seq::threads

#endif // TENON_LIB_C_THREADS_POLLINGLOOPS_H
