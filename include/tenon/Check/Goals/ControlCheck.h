//===- tenon/Check/Goals/ControlCheck.h - Verdicts on controllers ---------===//

#ifndef TENON_CHECK_GOALS_CONTROLCHECK_H
#define TENON_CHECK_GOALS_CONTROLCHECK_H

#include "tenon/Check/Goals/Answer.h"
#include "tenon/Lower/Processes/ControlTask.h"

namespace tenon {

/// Checks whether a controller exists, or whether the assumptions are compatible. The verdict is Unknown if the
/// controller, or the environment's winning strategy, fails certification. The controller is printed as source if it
/// has at most `maxWrittenStates` states.
Answer checkControl(ControlTask &task, Lowering &lowering, unsigned jobs, uint64_t maxWrittenStates);
/// Checks a composite for which hasVerdict() holds, with its default parameters. Returns nullopt after an error.
std::optional<Answer> checkControl(const CompositeModel &composite, Lowering &lowering, unsigned jobs,
                                   uint64_t maxWrittenStates);

/// Checks a controller in parallel with its plant, by searches that share no code with the game solver. There must be
/// no ERROR, no deadlock and no blocked uncontrollable action. Every infinite run must satisfy the goal, or a marked
/// state must always be reachable. Returns the flaw or the limit that was reached, or an empty string if the controller
/// is correct.
std::string findControllerFlaw(const ControlTask &task, const Lts &controller, unsigned jobs, const Budget &budget);

} // namespace tenon

#endif // TENON_CHECK_GOALS_CONTROLCHECK_H
