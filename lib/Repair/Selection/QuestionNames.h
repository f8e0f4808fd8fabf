//===- QuestionNames.h - What the names in a question stand for -----------===//

#ifndef TENON_LIB_REPAIR_SELECTION_QUESTIONNAMES_H
#define TENON_LIB_REPAIR_SELECTION_QUESTIONNAMES_H

#include "tenon/Repair/Selection/RepairGoals.h"

namespace tenon {

class LoadedModel;

/// Returns true if the question is about single traces, so that removing traces can repair it.
bool isAboutSafety(const RepairQuestion &question, const Model &model);

/// Fails if the model does not have the question's system or property.
llvm::Error checkNames(const RepairQuestion &question, const Model &model);

/// Returns the question with the side to edit as its system. That is the right side of a simulation if only that side
/// has the named component.
RepairQuestion withNamedSideFirst(RepairQuestion question, LoadedModel &loaded);

bool hasGoal(const RepairQuestion &question, const Model &model);

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_QUESTIONNAMES_H
