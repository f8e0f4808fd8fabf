//===- QuestionNames.h - Resolving the names in a repair request ----------===//

#ifndef TENON_LIB_REPAIR_SELECTION_QUESTIONNAMES_H
#define TENON_LIB_REPAIR_SELECTION_QUESTIONNAMES_H

#include "tenon/Repair/Selection/RepairGoals.h"

namespace tenon {

class LoadedModel;

/// Returns true if the question is a safety property, invariant or ERROR check, which removing error traces can repair.
bool isAboutSafety(const RepairQuestion &question, const Model &model);

/// Fails if the model does not have the question's system or property.
llvm::Error checkNames(const RepairQuestion &question, const Model &model);

/// For `A simulates B`, swaps the two sides if only B contains the component to repair, so that the edited side is
/// always `system`. Returns other questions unchanged.
RepairQuestion withEditedSideAsSystem(RepairQuestion question, LoadedModel &loaded);

bool hasGoal(const RepairQuestion &question, const Model &model);

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_QUESTIONNAMES_H
