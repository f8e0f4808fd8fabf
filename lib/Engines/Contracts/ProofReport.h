//===- ProofReport.h - The report of a proof by contracts -----------------===//

#ifndef TENON_LIB_ENGINES_CONTRACTS_PROOFREPORT_H
#define TENON_LIB_ENGINES_CONTRACTS_PROOFREPORT_H

#include "Premises.h"

namespace tenon {

/// Returns the report entry for a premise about `subject`, with only its verdict, statistics and engine.
ContractReport::Premise reportOf(const PremiseResult &result, std::string subject);
/// Returns the report of the premise that one copy satisfies a contract.
ContractReport::Premise reportOf(const PremiseResult &result, const Obligation &obligation, const DefinitionCopy &copy,
                                 const LabelTable &labels);

/// Adds a premise to the report. Instances with the same contract, arguments and verdict share one entry, which shows
/// the statistics of the one with the most states.
void addPremise(ContractReport &report, const ContractReport::Premise &premise);

/// Records which parts each copy relies on: those that take part in an action that its assumption observes.
void addDependenciesToReport(ContractReport &report, llvm::ArrayRef<DefinitionCopy> copies,
                             llvm::ArrayRef<Obligation> obligations, const LeafNetwork &whole);

/// Converts a trace of inductivePremise() into a Run. A protocol occurs in that network as both a guarantee and an
/// assumption, but each step of the Run lists it only once.
Run premiseRunOf(const Clauses &clauses, const Network &premise, Trace trace);

} // namespace tenon

#endif // TENON_LIB_ENGINES_CONTRACTS_PROOFREPORT_H
