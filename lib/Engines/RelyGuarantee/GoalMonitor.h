//===- GoalMonitor.h - The goal of a proof --------------------------------===//

#ifndef TENON_LIB_ENGINES_RELYGUARANTEE_GOALMONITOR_H
#define TENON_LIB_ENGINES_RELYGUARANTEE_GOALMONITOR_H

#include "tenon/Check/Goals/Question.h"
#include "tenon/Lower/ProgramLowering.h"

namespace tenon::rely {

/// Returns true if the goal is an invariant, or a formula that amounts to one.
bool isInvariantGoal(const Question &question, const Model &model);
/// Returns true if contracts can prove this kind of goal: an invariant, `errorfree`, or a property or safety formula
/// over actions.
bool isSupportedGoal(const Question &question, const Model &model);

/// Adds the monitor of a goal that isSupportedGoal() accepts to the programs of a system.
Lowered<void> addGoalMonitor(ProgramSystem &programs, const SystemModel &system, const Question &question,
                             Lowering &lowering);

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_GOALMONITOR_H
