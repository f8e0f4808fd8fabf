//===- QuestionNames.h - What the names in a question stand for -----------===//

#ifndef TENON_LIB_REPAIR_SELECTION_QUESTIONNAMES_H
#define TENON_LIB_REPAIR_SELECTION_QUESTIONNAMES_H

#include "tenon/Repair/Selection/RepairGoals.h"

namespace tenon {

/// Whether the question is about what happens in one trace, and so can be answered by leaving traces out.
bool isAboutSafety(const RepairQuestion &question, const Model &model);

/// Fails if the model does not have the question's system or property.
llvm::Error checkNames(const RepairQuestion &question, const Model &model);

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_QUESTIONNAMES_H
