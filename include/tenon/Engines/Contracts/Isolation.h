//===- tenon/Engines/Contracts/Isolation.h - A contract as a plain goal ---===//

#ifndef TENON_ENGINES_CONTRACTS_ISOLATION_H
#define TENON_ENGINES_CONTRACTS_ISOLATION_H

#include "tenon/Lower/Lower.h"

namespace tenon {

/// Source text for a goal `check system satisfies property;` that is equivalent to the contract of a definition.
struct IsolatedContract {
  std::string system, property, source;
};

/// Rewrites a contract as a plain goal. The system consists of the definition with these arguments, and a `given`
/// process that does everything that the assumptions allow or that breaks a guarantee at once. The system must be
/// listed in SemaOptions::isolated when it is read. New names are added to `taken`. The source is as large as the
/// product of the clauses. Fails if the budget runs out or a clause has an error.
llvm::Expected<IsolatedContract> isolateContract(const ContractModel &contract, llvm::ArrayRef<Value> arguments,
                                                 llvm::StringSet<> &taken, Lowering &lowering);

/// Returns the distinct argument lists with which a system instantiates a definition. Lowers nothing.
std::vector<std::vector<Value>> argumentListsIn(llvm::StringRef system, llvm::StringRef definition, Lowering &lowering);

} // namespace tenon

#endif // TENON_ENGINES_CONTRACTS_ISOLATION_H
