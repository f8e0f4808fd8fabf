//===- Neighbors.h - Which definitions have actions in common -------------===//

#ifndef TENON_LIB_REPAIR_SELECTION_NEIGHBORS_H
#define TENON_LIB_REPAIR_SELECTION_NEIGHBORS_H

#include "EditClaims.h"

#include "tenon/Lower/Participants.h"
#include "tenon/Repair/Edits/ModelEdits.h"

namespace tenon {

/// Weighs the edits that give a definition an action which it does not have. A definition's *neighbors* are those with
/// which it does some action together. To join the one action that a neighbor does alone is familiar. To
/// join an action of strangers is unfamiliar, because it connects what the author has kept apart. Such an edit is as
/// small as a typo if the failing run has the action, and the neighbor does nothing else alone but what the goals
/// watch.
void weighByNeighbors(std::vector<ModelEdit> &edits, llvm::ArrayRef<Participant> participants, const ActionFacts &facts,
                      const LabelTable &labels);

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_NEIGHBORS_H
