//===- tenon/Check/Goals/ControlCheck.h - Verdicts on controllers ---------===//

#ifndef TENON_CHECK_GOALS_CONTROLCHECK_H
#define TENON_CHECK_GOALS_CONTROLCHECK_H

#include "tenon/Check/Goals/Answer.h"
#include "tenon/Lower/ControlTask.h"

namespace tenon {

/// Whether a controller exists, or the assumptions are compatible. A controller or losing play whose certificate fails
/// gives *unknown*. The controller is written as source if it has at most `maxWrittenStates`.
Answer checkControl(ControlTask &task, Lowering &lowering, unsigned jobs, uint64_t maxWrittenStates);
/// The same for a composite that hasVerdict(), with default parameters. Returns nullopt after an error.
std::optional<Answer> checkControl(const CompositeModel &composite, Lowering &lowering, unsigned jobs,
                                   uint64_t maxWrittenStates);

/// Checks a controller together with its plant by the ordinary searches, which share nothing with the solver of games:
/// no ERROR, no deadlock, no uncontrollable action blocked, and the goal on every infinite run, or a marked state
/// always in reach. The answer is empty if all that holds, and otherwise says what is wrong or which limit was met.
std::string flawOfController(const ControlTask &task, const Lts &controller, unsigned jobs, const Budget &budget);

} // namespace tenon

#endif // TENON_CHECK_GOALS_CONTROLCHECK_H
