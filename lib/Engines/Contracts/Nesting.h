//===- Nesting.h - Proves a composition's contract from its parts ---------===//

#ifndef TENON_LIB_ENGINES_CONTRACTS_NESTING_H
#define TENON_LIB_ENGINES_CONTRACTS_NESTING_H

#include "Premises.h"

namespace tenon {

/// Decides whether copies satisfy their contracts, using the contracts of the parts if a copy is a composition.
///
/// This applies the rule of Premises.h to the composition's inductive premise: its parts satisfy their own contracts,
/// and the premise holds with their clauses in their place. That can prove a contract, but not refute it. If it fails,
/// the parts are composed instead. If it takes long, the two methods alternate under growing work limits.
class ContractChecker {
public:
  ContractChecker(const LeafNetwork &whole, const Task &task);

  struct Outcome {
    PremiseResult result; ///< The verdict on the contract. A violation is a run of the network from inductivePremise().
    ContractReport reportOfParts; ///< The premises about the parts, if the proof uses their contracts.
  };
  Outcome decide(const DefinitionCopy &copy, const Clauses &clauses, const Budget &budget);

  /// Like decide(), but also adds all premises to the report.
  PremiseResult decideAndReport(const Obligation &obligation, const DefinitionCopy &copy, ContractReport &report,
                                const Budget &budget);

private:
  Outcome proveFromContractsOfParts(llvm::ArrayRef<DefinitionCopy> parts, llvm::ArrayRef<Obligation> obligations,
                                    const DefinitionCopy &copy, const Clauses &clauses, const Budget &budget);

  const LeafNetwork &wholeSystem;
  const Task &task;
  llvm::StringSet<> definitionsWithContracts; ///< The definitions whose contracts are all about actions.
  /// Discards diagnostics: a contract that does not fit a part is not an error in the composition's contract.
  DiagnosticEngine discardedDiagnostics;
  Lowering quietLowering;
};

} // namespace tenon

#endif // TENON_LIB_ENGINES_CONTRACTS_NESTING_H
