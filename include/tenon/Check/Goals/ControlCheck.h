//===- tenon/Check/Goals/ControlCheck.h - Verdicts on controllers ---------===//

#ifndef TENON_CHECK_GOALS_CONTROLCHECK_H
#define TENON_CHECK_GOALS_CONTROLCHECK_H

#include "tenon/Check/Goals/Answer.h"
#include "tenon/Lower/Processes/ControlTask.h"

namespace tenon {

/// Checks whether a controller exists, or whether the assumptions are compatible. The verdict is Unknown if the
/// certificate of the controller or of the losing play fails. The controller is printed as source if it has at most
/// `maxWrittenStates` states.
Answer checkControl(ControlTask &task, Lowering &lowering, unsigned jobs, uint64_t maxWrittenStates);
/// Checks a composite for which hasVerdict() holds, with its default parameters. Returns nullopt after an error.
std::optional<Answer> checkControl(const CompositeModel &composite, Lowering &lowering, unsigned jobs,
                                   uint64_t maxWrittenStates);

/// Checks a controller together with its plant by the ordinary searches, which share nothing with the solver of games:
/// no ERROR, no deadlock, no uncontrollable action blocked, and the goal on every infinite run, or a marked state
/// always in reach. The answer is empty if all that holds, and otherwise says what is wrong or which limit was met.
std::string flawOfController(const ControlTask &task, const Lts &controller, unsigned jobs, const Budget &budget);

} // namespace tenon

#endif // TENON_CHECK_GOALS_CONTROLCHECK_H
