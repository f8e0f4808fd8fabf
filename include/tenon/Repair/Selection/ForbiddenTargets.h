//===- tenon/Repair/Selection/ForbiddenTargets.h - What no run may reach --===//

#ifndef TENON_REPAIR_SELECTION_FORBIDDENTARGETS_H
#define TENON_REPAIR_SELECTION_FORBIDDENTARGETS_H

#include "tenon/Repair/Selection/RepairGoals.h"

namespace tenon {

/// Returns true if the question is a `reaches` goal that the model states only with `expect violated`. On other goals
/// that clause marks a known fault, but here it means that no run should reach the target.
bool hasForbiddenTarget(const RepairQuestion &question, const Model &model);

/// Returns true if a repair for `asked` must not make the target of `other` reachable. If `asked` itself is about a
/// forbidden target, the user regards such goals as known faults, so none is protected.
bool mustAvoidTarget(const RepairQuestion &asked, const RepairQuestion &other, const Model &model);

} // namespace tenon

#endif // TENON_REPAIR_SELECTION_FORBIDDENTARGETS_H
