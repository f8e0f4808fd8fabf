//===- tenon/Front/Sema/ContractScope.h - What a contract sees ------------===//
//
// The conditions of a contract are bound to its definition by itself. They read up to four rows of its leaves: the
// values after a step, those before it, and then likewise the mutexes that the definition holds.
//
// A condition of a single component may also name the variables of its peers, which are the other parts of its system.
// It then means something else for each copy, since a path such as `Worker[1].x` may lead to that copy itself.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_FRONT_SEMA_CONTRACTSCOPE_H
#define TENON_FRONT_SEMA_CONTRACTSCOPE_H

#include "tenon/Front/Sema/Model.h"

namespace tenon {

/// One leaf by itself, without its prefixes, and with the shared variables that it uses.
SystemModel leafAlone(const SystemLeaf &leaf);

/// Gives a system those shared variables of a contract's conditions that none of its components uses.
void addVariablesOf(const ContractModel &contract, SystemModel &system);

/// Whether a condition has no meaning for the definition by itself, but has one among the peers in some system.
bool namesPeers(const ContractModel::Condition &condition);

/// Whether a path in the condition begins as the name of the leaf does.
bool mayName(const ContractModel::Condition &condition, const SystemLeaf &leaf);

/// The peers of a leaf that some of the conditions may name. They have their names and variables, but no code.
std::vector<SystemLeaf> peersOf(const SystemLeaf &own, const SystemModel &host,
                                llvm::ArrayRef<ContractModel::Condition> conditions);

/// Lets the first leaf of a definition by itself go by the same paths as this leaf of a system.
SystemModel inPlaceOf(const SystemLeaf &own, SystemModel alone);

/// A condition over a definition by itself, which has these arguments, or else the defaults of the contract. One that
/// names peers needs them among the leaves, and inPlaceOf(). It is null after an error.
ir::ExprRef bindClause(const ContractModel::Condition &condition, llvm::ArrayRef<Value> arguments,
                       const SystemModel &alone, DiagnosticEngine &diagnostics);

/// Whether a condition has a meaning for this copy of a component. If not, it reports why.
bool fitsAmongPeers(const ContractModel::Condition &condition, const ContractModel &contract, const SystemLeaf &own,
                    const SystemModel &host, DiagnosticEngine &diagnostics);

} // namespace tenon

#endif // TENON_FRONT_SEMA_CONTRACTSCOPE_H
