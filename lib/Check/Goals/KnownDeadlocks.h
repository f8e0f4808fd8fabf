//===- KnownDeadlocks.h - A deadlock also has a stuck thread --------------===//
//
// The search for a deadlock can use symmetry, random walks and solvers. The search for a stuck thread needs a state
// graph, which may be far too large. So a known deadlock is reused as a counterexample to `stuckfree`.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CHECK_GOALS_KNOWNDEADLOCKS_H
#define TENON_LIB_CHECK_GOALS_KNOWNDEADLOCKS_H

#include "tenon/Check/Goals/Checker.h"

namespace tenon {

/// Caches a result if it is a deadlock of a system with data.
void cacheDeadlock(const Answer &result, Lowering &lowering);

/// Returns the violation of `stuckfree` that a cached deadlock of the system shows, if there is one.
std::optional<Answer> stuckAnswerFromDeadlock(const SystemModel &system, Lowering &lowering);

} // namespace tenon

#endif // TENON_LIB_CHECK_GOALS_KNOWNDEADLOCKS_H
