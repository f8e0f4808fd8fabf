//===- tenon/Repair/Selection/ForbiddenTargets.h - What no run may reach --===//

#ifndef TENON_REPAIR_SELECTION_FORBIDDENTARGETS_H
#define TENON_REPAIR_SELECTION_FORBIDDENTARGETS_H

#include "tenon/Repair/Selection/RepairGoals.h"

namespace tenon {

/// Whether a question is a `reaches` that the model asks only with `expect violated`. In other goals these words mark a
/// known fault, but here they say that no run should get to the target.
bool hasForbiddenTarget(const RepairQuestion &question, const Model &model);

/// Whether a repair for `asked` must not make the target of `other` reachable. Whoever asks to reach a forbidden target
/// takes such goals for known faults, so then none is protected.
bool mustAvoidTarget(const RepairQuestion &asked, const RepairQuestion &other, const Model &model);

} // namespace tenon

#endif // TENON_REPAIR_SELECTION_FORBIDDENTARGETS_H
