//===- tenon/Repair/Selection/ForbiddenTargets.h - What no run may reach --===//

#ifndef TENON_REPAIR_SELECTION_FORBIDDENTARGETS_H
#define TENON_REPAIR_SELECTION_FORBIDDENTARGETS_H

#include "tenon/Repair/Selection/RepairGoals.h"

namespace tenon {

/// Returns true if the question is a `reaches` goal that the model states only with `expect violated`, which means that
/// no run should reach the target. (On other kinds of goals, that clause marks a known bug.)
bool hasForbiddenTarget(const RepairQuestion &question, const Model &model);

/// Returns true if a repair for the goal `asked` must keep the target of the `reaches` goal `other` unreachable. Never
/// true if `asked` is itself a `reaches … expect violated` goal, since the user then treats such goals as known bugs.
bool mustAvoidTarget(const RepairQuestion &asked, const RepairQuestion &other, const Model &model);

} // namespace tenon

#endif // TENON_REPAIR_SELECTION_FORBIDDENTARGETS_H
