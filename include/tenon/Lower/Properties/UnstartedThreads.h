//===- tenon/Lower/Properties/UnstartedThreads.h - Threads that a run never starts -===//
//
// A violation counts only in states where all components accept. A thread with `accept` marks should reject from its
// `spawn` on, and be ignored before. But it is at the same location in both cases, and the engines define acceptance by
// location. So a thread that has not been spawned gets an extra *stay-unstarted* step, after which it accepts and can
// no longer be spawned. A run can take these steps last, so no behavior is lost.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LOWER_PROPERTIES_UNSTARTEDTHREADS_H
#define TENON_LOWER_PROPERTIES_UNSTARTEDTHREADS_H

#include "tenon/Core/Program/ProgramSystem.h"

namespace tenon {

/// Gives each spawned thread with a non-accepting initial location an extra step, after which it accepts and can never
/// start. Takes linear time per thread.
void addStayUnstartedSteps(ProgramSystem &system);

/// Returns true if a transition was added by addStayUnstartedSteps(), and so has no counterpart in the source.
bool isStayUnstartedStep(const Program &program, const ProgramTransition &transition);

} // namespace tenon

#endif // TENON_LOWER_PROPERTIES_UNSTARTEDTHREADS_H
