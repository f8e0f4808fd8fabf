//===- BrokenContract.h - The contract that an answer blames --------------===//

#ifndef TENON_LIB_REPAIR_SELECTION_BROKENCONTRACT_H
#define TENON_LIB_REPAIR_SELECTION_BROKENCONTRACT_H

#include "tenon/Engines/RelyGuarantee/ThreadSurvey.h"
#include "tenon/Repair/Selection/RepairGoals.h"

namespace tenon {

/// A contract with arguments for its definition.
struct ContractInstance {
  const Goal *goal = nullptr;
  std::vector<Value> arguments;
  friend bool operator==(const ContractInstance &, const ContractInstance &) = default;
};

/// Returns the violated contract, which is either the question itself or a premise of its proof.
std::optional<ContractInstance> brokenContract(const RepairQuestion &question, const Answer &answer,
                                               const Model &model);

/// Returns the thread instance that breaks that contract, if the contract was checked with conditions as clauses.
std::optional<ThreadCase> brokenThread(const RepairQuestion &question, const Answer &answer, Lowering &lowering,
                                       const RepairSettings &settings);

/// Returns the names of the properties, formulas and invariants that contracts list.
llvm::StringSet<> clausesOfContracts(const Model &model);

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_BROKENCONTRACT_H
