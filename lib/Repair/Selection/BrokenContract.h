//===- BrokenContract.h - The contract that a check found violated --------===//

#ifndef TENON_LIB_REPAIR_SELECTION_BROKENCONTRACT_H
#define TENON_LIB_REPAIR_SELECTION_BROKENCONTRACT_H

#include "tenon/Engines/RelyGuarantee/ThreadSurvey.h"
#include "tenon/Repair/Selection/RepairGoals.h"

namespace tenon {

/// A contract, with values for the parameters of the process or component that it specifies.
struct ContractInstance {
  const Goal *goal = nullptr;
  std::vector<Value> arguments;
  friend bool operator==(const ContractInstance &, const ContractInstance &) = default;
};

/// Returns the contract that `answer` shows to be violated, if any. It is the checked goal itself, or a premise of that
/// goal's proof by contracts.
std::optional<ContractInstance> brokenContract(const RepairQuestion &question, const Answer &answer,
                                               const Model &model);

/// Returns the thread instance that violates the contract from brokenContract(). Returns nullopt unless the thread's
/// contracts have state conditions (rely-guarantee) among their clauses.
std::optional<ThreadInstance> brokenThread(const RepairQuestion &question, const Answer &answer, Lowering &lowering,
                                           const RepairSettings &settings);

/// Returns the names of the properties, formulas and invariants that contracts list.
llvm::StringSet<> clausesOfContracts(const Model &model);

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_BROKENCONTRACT_H
