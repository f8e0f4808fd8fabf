//===- tenon/Repair/Selection/HoleRepair.h - Filling the holes of a model -===//

#ifndef TENON_REPAIR_SELECTION_HOLEREPAIR_H
#define TENON_REPAIR_SELECTION_HOLEREPAIR_H

#include "tenon/Front/Sema/Frontend.h"
#include "tenon/Repair/Selection/RepairGoals.h"

namespace tenon {

/// Returns true if the parser has found a hole. Each hole is an error, so such a front end has no model.
bool hasHoles(Frontend &frontend);

/// Fills all holes of the main file together, so that each of its goals has the verdict that it expects. The answer is
/// like that of repairSource(). The search is bounded by work, and at the end of the budget it returns the best
/// filling that it has proved.
///
/// Removes the errors that merely report a hole from the front end. Returns nullopt if there are other errors, which
/// the front end then holds, at their positions in the original text.
std::optional<Answer> fillHoles(Frontend &frontend, RepairSettings settings, const Budget &budget);

} // namespace tenon

#endif // TENON_REPAIR_SELECTION_HOLEREPAIR_H
