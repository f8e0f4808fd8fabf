//===- ProofReport.h - The report of a proof by contracts -----------------===//

#ifndef TENON_LIB_ENGINES_CONTRACTS_PROOFREPORT_H
#define TENON_LIB_ENGINES_CONTRACTS_PROOFREPORT_H

#include "Premises.h"

namespace tenon {

/// Returns the report of a premise that lists no copies or clauses.
ContractReport::Premise reportOf(const PremiseResult &result, std::string subject);
/// Returns the report of the premise that one copy satisfies a contract.
ContractReport::Premise reportOf(const PremiseResult &result, const Obligation &obligation, const Copy &copy,
                                 const LabelTable &labels);

/// Adds a premise to the report. Copies with the same arguments share one entry, which has the largest size.
void addPremise(ContractReport &report, const ContractReport::Premise &premise);

/// Records which parts each copy relies on: those that take part in an action that its assumption observes.
void addReliances(ContractReport &report, llvm::ArrayRef<Copy> copies, llvm::ArrayRef<Obligation> obligations,
                  const LeafNetwork &whole);

/// Converts a trace of the inductive premise with these clauses into a Run that names each protocol only once.
Run premiseRunOf(const Clauses &clauses, const Network &premise, Trace trace);

} // namespace tenon

#endif // TENON_LIB_ENGINES_CONTRACTS_PROOFREPORT_H
