//===- tenon/Front/Sema/ContractScope.h - The variables that a contract sees -===//
//
// The conditions of a contract are resolved against its definition in isolation. They read up to four copies (*rows*)
// of its variables: the values after a step, those before it, and likewise two rows for the mutexes that the definition
// holds.
//
// A condition of a single component may also name the variables of its *peers*, the other parts of its system. Its
// meaning then differs for each copy, since a path such as `Worker[1].x` may denote that copy itself.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_FRONT_SEMA_CONTRACTSCOPE_H
#define TENON_FRONT_SEMA_CONTRACTSCOPE_H

#include "tenon/Front/Sema/Model.h"

namespace tenon {

/// Returns a system of one leaf, without its prefixes, and with the shared variables that it uses.
SystemModel isolatedLeaf(const SystemLeaf &leaf);

/// Adds to a system the shared variables of a contract's conditions that none of its components uses.
void addVariablesOf(const ContractModel &contract, SystemModel &system);

/// Returns true if a condition is meaningless for the definition in isolation, but valid among its peers in some
/// system.
bool namesPeers(const ContractModel::Condition &condition);

/// Returns true if a path in the condition starts like the name of the leaf.
bool mayReferToLeaf(const ContractModel::Condition &condition, const SystemLeaf &leaf);

/// Returns the peers of a leaf that the conditions may name, with their names and variables but no code.
std::vector<SystemLeaf> peersOf(const SystemLeaf &own, const SystemModel &host,
                                llvm::ArrayRef<ContractModel::Condition> conditions);

/// Returns the isolated system `alone`, with its first leaf renamed so that the paths to the leaf `own` in the full
/// system denote it.
SystemModel renamedAsLeaf(const SystemLeaf &own, SystemModel alone);

/// Resolves a condition against an isolated definition with these arguments, or else the contract's defaults. If the
/// condition names peers, `alone` must include them and come from renamedAsLeaf(). Returns null after an error.
ir::ExprRef bindClause(const ContractModel::Condition &condition, llvm::ArrayRef<Value> arguments,
                       const SystemModel &alone, DiagnosticEngine &diagnostics);

/// Returns true if a condition is valid for this copy of a component. Otherwise reports why not.
bool isValidAmongPeers(const ContractModel::Condition &condition, const ContractModel &contract, const SystemLeaf &own,
                       const SystemModel &host, DiagnosticEngine &diagnostics);

} // namespace tenon

#endif // TENON_FRONT_SEMA_CONTRACTSCOPE_H
