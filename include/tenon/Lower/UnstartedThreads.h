//===- tenon/Lower/UnstartedThreads.h - Threads that a run never starts ---===//
//
// A violation counts only where all components accept. A thread with `accept` marks rejects from its `spawn` on, and
// has no say before. But its location does not tell these two apart, and the engines know acceptance only by locations.
// So a thread that has not been spawned may take a step after which it accepts, and its `spawn` is impossible. A run
// can take these steps last, so it loses nothing by them.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LOWER_UNSTARTEDTHREADS_H
#define TENON_LOWER_UNSTARTEDTHREADS_H

#include "tenon/Core/Program/ProgramSystem.h"

namespace tenon {

/// Gives that step to each thread that rejects before its start. For each, the time is linear in the system.
void letThreadsStayUnstarted(ProgramSystem &system);

/// Whether a transition of the program is such a step. The source has nothing like it.
bool staysUnstarted(const Program &program, const ProgramTransition &transition);

} // namespace tenon

#endif // TENON_LOWER_UNSTARTEDTHREADS_H
