//===- tenon/Engines/Contracts/Isolation.h - A contract as a plain goal ---===//

#ifndef TENON_ENGINES_CONTRACTS_ISOLATION_H
#define TENON_ENGINES_CONTRACTS_ISOLATION_H

#include "tenon/Lower/Lower.h"

namespace tenon {

/// Source that asks of a definition what its contract asks, as `check system satisfies property;`.
struct IsolatedContract {
  std::string system, property, source;
};

/// The system consists of the definition with these arguments, and of a `given` process that does all that the
/// assumptions allow or that breaks a guarantee at once. It has to be read as one of SemaOptions::isolated. The new
/// names are added to `taken`. The source is as large as the product of the clauses. It fails at a limit and after an
/// error in a clause.
llvm::Expected<IsolatedContract> isolateContract(const ContractModel &contract, llvm::ArrayRef<Value> arguments,
                                                 llvm::StringSet<> &taken, Lowering &lowering);

/// The arguments of the copies of a definition in a system, each once. It lowers nothing.
std::vector<std::vector<Value>> argumentsIn(llvm::StringRef system, llvm::StringRef definition, Lowering &lowering);

} // namespace tenon

#endif // TENON_ENGINES_CONTRACTS_ISOLATION_H
