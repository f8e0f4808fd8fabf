//===- tenon/Repair/Selection/HoleRepair.h - Filling the holes of a model -===//

#ifndef TENON_REPAIR_SELECTION_HOLEREPAIR_H
#define TENON_REPAIR_SELECTION_HOLEREPAIR_H

#include "tenon/Front/Sema/Frontend.h"
#include "tenon/Repair/Selection/RepairGoals.h"

namespace tenon {

/// Whether the parser has met a hole. Each is an error, so such a front end has no model.
bool hasHoles(Frontend &frontend);

/// Fills all holes of the main file together, so that each of its goals has the verdict that it expects. The answer is
/// like that of repairSource(). The search is bounded by work, and at the end of the budget it returns the best
/// filling that it has proved.
///
/// The errors that only say that there is a hole are taken back from the front end. The result is nullopt if there are
/// others, which the front end then has at their places in the text with the holes.
std::optional<Answer> fillHoles(Frontend &frontend, RepairSettings settings, const Budget &budget);

} // namespace tenon

#endif // TENON_REPAIR_SELECTION_HOLEREPAIR_H
