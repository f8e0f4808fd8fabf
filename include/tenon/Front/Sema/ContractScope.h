//===- tenon/Front/Sema/ContractScope.h - What a contract sees ------------===//
//
// A contract's conditions are resolved against the process or component that it specifies, taken in isolation. They
// read up to four copies (*rows*) of the variables: the values after a step, the values before it, and the same two for
// which mutexes the component holds.
//
// A condition of a single component may also name the variables of the other components in its system. Its meaning then
// differs for each instance, since a path such as `Worker[1].x` may denote that instance itself.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_FRONT_SEMA_CONTRACTSCOPE_H
#define TENON_FRONT_SEMA_CONTRACTSCOPE_H

#include "tenon/Front/Sema/Model.h"

namespace tenon {

/// Returns a system of one leaf, without its prefixes, and with the shared variables that it uses.
SystemModel isolatedLeaf(const SystemLeaf &leaf);

/// Adds to a system the shared variables of a contract's conditions that none of its components uses.
void addContractSharedVariables(const ContractModel &contract, SystemModel &system);

/// Returns true if a contract's condition names variables of other components, so that it is valid only within a
/// system.
bool namesOtherComponents(const ContractModel::Condition &condition);

/// Returns true if the condition has a path, such as `Worker[1].x`, whose first name matches the leaf.
bool mayReferToLeaf(const ContractModel::Condition &condition, const SystemLeaf &leaf);

/// Returns the leaves of `host`, other than `own`, that the conditions may name. The copies keep their names and
/// variables, but have no code.
std::vector<SystemLeaf> otherLeavesNamedBy(const SystemLeaf &own, const SystemModel &host,
                                           llvm::ArrayRef<ContractModel::Condition> conditions);

/// Returns the isolated system `alone` with its first leaf renamed to the name that `own` has in the full system, so
/// that a path such as `Worker[1].x` resolves to that first leaf.
SystemModel withFirstLeafNamedLike(const SystemLeaf &own, SystemModel alone);

/// Resolves a contract's condition against the isolated system `alone`, with these arguments or else the contract's
/// defaults. If the condition names other components, `alone` must contain them and come from withFirstLeafNamedLike().
/// Returns null after an error.
ir::ExprRef bindContractClause(const ContractModel::Condition &condition, llvm::ArrayRef<Value> arguments,
                               const SystemModel &alone, DiagnosticEngine &diagnostics);

/// Returns true if a contract's condition type-checks for the leaf `own` among the other leaves of `host`. Otherwise
/// reports the errors.
bool isConditionValidInSystem(const ContractModel::Condition &condition, const ContractModel &contract,
                              const SystemLeaf &own, const SystemModel &host, DiagnosticEngine &diagnostics);

} // namespace tenon

#endif // TENON_FRONT_SEMA_CONTRACTSCOPE_H
