//===- tenon/Engines/Contracts/ContractEngine.h - Proofs by contracts -----===//

#ifndef TENON_ENGINES_CONTRACTS_CONTRACTENGINE_H
#define TENON_ENGINES_CONTRACTS_CONTRACTENGINE_H

#include "tenon/Check/Goals/DefinitionUses.h"
#include "tenon/Check/Goals/Engine.h"

namespace tenon {

/// Creates the engine `contracts`. It checks a contract for each copy (instance) of its definition, and proves a safety
/// goal from the contracts of the parts by the rule CIRC-AG (Abd Elkader, Grumberg, Pasareanu and Shoham, "Automated
/// Circular Assume-Guarantee Reasoning", Definition 3.1). Its evidence has a ContractReport.
///
/// There is a premise for each contract of each copy, and one for the goal. The default engine schedule decides each,
/// and equal premises only once. Every process or component becomes a transition system, but no two copies are
/// composed. The contract of a composition is proved from those of its parts in the same way, or else by composing
/// them. If a premise fails, a bounded search replays its counterexample in the whole system. The goal is violated if
/// that leads to a violation, and unknown otherwise.
///
/// A mistake in a clause is reported as a diagnostic. A copy that shares variables with other parts gives
/// UnsuitableSystem.
std::unique_ptr<Engine> contractEngine();

/// Delays the error for a guarantee that mentions an action which its definition lacks: it is then reported only if the
/// contract would otherwise hold. Repair needs this, because the missing action may be the bug to fix.
void tolerateMissingActions(Lowering &lowering);

/// Returns the goal for the contract with this definition and title, or null. A Question of kind Goal::Kind::Contract
/// has the definition in `system` and the title in `property`.
const Goal *findContract(const Model &model, llvm::StringRef definition, llvm::StringRef title);

/// Returns the arguments with which a contract is checked in isolation. If there are none, the definition's defaults
/// apply.
std::vector<Value> isolatedArgumentsOf(const ContractModel &contract);

/// Returns the instances for which to check a contract. The first has the contract's default arguments and belongs to
/// no system. It is followed by one of `uses` for each other argument list.
std::vector<DefinitionUse> instancesToCheck(const ContractModel &contract, llvm::ArrayRef<DefinitionUse> uses,
                                            const Model &model);
/// Returns a note such as "this is about P(2) in Main" for an instance from instancesToCheck(). The note is empty for
/// the instance that belongs to no system.
std::string noteOnInstance(const DefinitionUse &instance, llvm::StringRef definition, const Model &model);

/// Checks a contract in several cases, by calling `check(i)` for each index of `notes` (not empty) until one is
/// violated. Returns the worst finding, with `notes[i]` attached unless it holds. The result is vacuous only if all
/// cases are. An error, or a finding without AssumeGuaranteeEvidence, is returned at once.
llvm::Expected<Finding> worstFindingOfCases(llvm::ArrayRef<std::string> notes,
                                            llvm::function_ref<llvm::Expected<Finding>(size_t)> check);

} // namespace tenon

#endif // TENON_ENGINES_CONTRACTS_CONTRACTENGINE_H
