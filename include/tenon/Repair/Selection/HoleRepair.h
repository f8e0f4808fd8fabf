//===- tenon/Repair/Selection/HoleRepair.h - Filling the holes of a model -===//

#ifndef TENON_REPAIR_SELECTION_HOLEREPAIR_H
#define TENON_REPAIR_SELECTION_HOLEREPAIR_H

#include "tenon/Front/Sema/Frontend.h"
#include "tenon/Repair/Selection/RepairGoals.h"

namespace tenon {

/// Returns true if the parser has found a hole (`??`). Holes are reported as errors, so the front end then has no
/// model.
bool hasHoles(Frontend &frontend);

/// Fills all holes (`??`) of the main file together, so that each goal gets its expected verdict. The answer has the
/// same form as that of repairSource(). The search has a work limit, and returns the best filling proved so far if the
/// budget ends.
///
/// Removes from the front end the errors that merely report a hole. Returns nullopt if there are other errors, which
/// the front end then holds, at their positions in the original text.
std::optional<Answer> fillHoles(Frontend &frontend, RepairSettings settings, const Budget &budget);

} // namespace tenon

#endif // TENON_REPAIR_SELECTION_HOLEREPAIR_H
