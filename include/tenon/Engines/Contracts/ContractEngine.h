//===- tenon/Engines/Contracts/ContractEngine.h - Proofs by contracts -----===//

#ifndef TENON_ENGINES_CONTRACTS_CONTRACTENGINE_H
#define TENON_ENGINES_CONTRACTS_CONTRACTENGINE_H

#include "tenon/Check/Goals/DefinitionUses.h"
#include "tenon/Check/Goals/Engine.h"

namespace tenon {

/// The engine `contracts`. It checks a contract for each copy, and proves a safety goal from the contracts of the
/// parts, by the rule CIRC-AG (Abd Elkader, Grumberg, Pasareanu and Shoham, "Automated Circular Assume-Guarantee
/// Reasoning", Definition 3.1). Its evidence has a ContractReport.
///
/// There is a premise for each contract of each copy, and one for the goal. Each is decided by the schedule, and equal
/// ones only once. Every leaf becomes a transition system, but no two copies are composed. The contract of a
/// composition is proved from those of its parts in the same way, or else by composing them. If a premise fails, a
/// bounded search tries its run in the whole system. The goal is violated if that leads to a violation, and else
/// unknown.
///
/// A mistake in a clause goes to the diagnostics. A copy that shares variables with other parts is an UnfitSystem.
std::unique_ptr<Engine> contractEngine();

/// From now on, a guarantee with an action that its definition lacks is an error only where the answer would be that it
/// holds. The missing action may be the very slip that a repair is to mend.
void tolerateMissingActions(Lowering &lowering);

/// The contract that a question of the kind Goal::Kind::Contract names by its system and property, or null.
const Goal *findContract(const Model &model, llvm::StringRef definition, llvm::StringRef title);

/// The arguments with which a contract is checked by itself. Without any, the definition has its defaults.
std::vector<Value> ownArgumentsOf(const ContractModel &contract);

/// The contract's own arguments, which belong to no system, and then one of the uses for each other list of arguments.
std::vector<DefinitionUse> instancesToCheck(const ContractModel &contract, llvm::ArrayRef<DefinitionUse> uses,
                                            const Model &model);
/// A note that names such an instance. It is empty for the first.
std::string noteOnInstance(const DefinitionUse &instance, llvm::StringRef definition, const Model &model);

/// Checks a contract in one case for each of the notes, until it is violated, and returns the worst finding. If that
/// does not hold, it gets its note. It is vacuous only if all are. An error, or a finding without RuleEvidence, is
/// returned at once. There must be at least one case.
llvm::Expected<Finding> worstOfCases(llvm::ArrayRef<std::string> notes,
                                     llvm::function_ref<llvm::Expected<Finding>(size_t)> check);

} // namespace tenon

#endif // TENON_ENGINES_CONTRACTS_CONTRACTENGINE_H
