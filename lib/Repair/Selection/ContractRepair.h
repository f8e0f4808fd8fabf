//===- ContractRepair.h - The repair of a definition by its contract ------===//

#ifndef TENON_LIB_REPAIR_SELECTION_CONTRACTREPAIR_H
#define TENON_LIB_REPAIR_SELECTION_CONTRACTREPAIR_H

#include "tenon/Lower/LoadedModel.h"
#include "tenon/Repair/Selection/RepairGoals.h"

namespace tenon {

/// Returns true if the answer says that a definition breaks a contract, and the question allows editing that
/// definition.
bool blamesContract(const RepairQuestion &question, const Answer &answer, LoadedModel &model);

/// Repairs the definition that breaks its contract in isolation, under its assumptions, and then checks the file's
/// goals again. If that reveals another broken contract, repairs it too. The result and errors are as for
/// repairSource().
llvm::Expected<Answer> repairByContract(LoadedModel &model, llvm::StringRef file, const RepairQuestion &question,
                                        const Answer &answer, const RepairSettings &settings, const Budget &budget);

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_CONTRACTREPAIR_H
