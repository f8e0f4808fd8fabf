//===- ContractRepair.h - The repair of a definition by its contract ------===//

#ifndef TENON_LIB_REPAIR_SELECTION_CONTRACTREPAIR_H
#define TENON_LIB_REPAIR_SELECTION_CONTRACTREPAIR_H

#include "tenon/Lower/LoadedModel.h"
#include "tenon/Repair/Selection/RepairGoals.h"

namespace tenon {

/// Whether an answer says that a definition breaks a contract, and the question lets a repair change that definition.
bool blamesContract(const RepairQuestion &question, const Answer &answer, LoadedModel &model);

/// Repairs that definition by itself, under its assumptions, and then asks the goals of the file again. If the question
/// then shows another broken contract, that is repaired, too. The result and the errors are those of repairSource().
llvm::Expected<Answer> repairByContract(LoadedModel &model, llvm::StringRef file, const RepairQuestion &question,
                                        const Answer &answer, const RepairSettings &settings, const Budget &budget);

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_CONTRACTREPAIR_H
