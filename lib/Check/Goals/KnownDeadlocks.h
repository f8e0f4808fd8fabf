//===- KnownDeadlocks.h - A deadlock also has a stuck thread --------------===//
//
// The search for a deadlock has symmetry, walks and solvers. That for a stuck thread needs a graph, which may be far
// too large.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CHECK_GOALS_KNOWNDEADLOCKS_H
#define TENON_LIB_CHECK_GOALS_KNOWNDEADLOCKS_H

#include "tenon/Check/Goals/Checker.h"

namespace tenon {

/// Keeps a result if it is a deadlock of a system with data.
void keepDeadlock(const Answer &result, Lowering &lowering);

/// The violation of `stuckfree` that a kept deadlock of the system shows.
std::optional<Answer> stuckInKnownDeadlock(const SystemModel &system, Lowering &lowering);

} // namespace tenon

#endif // TENON_LIB_CHECK_GOALS_KNOWNDEADLOCKS_H
