//===- Localize.h - Turns the assumptions of a proof into contracts -------===//

#ifndef TENON_LIB_ENGINES_CONTRACTS_LOCALIZE_H
#define TENON_LIB_ENGINES_CONTRACTS_LOCALIZE_H

#include "DraftText.h"
#include "Premises.h"

namespace tenon {

/// The assumptions (claims) that a proof makes about the parts of a system. Each is an automaton without ERROR, over
/// the system's synchronization rules.
struct PartClaims {
  std::vector<LtsRef> claimOfCopy; ///< The assumption about each instance, or null if the proof needs none about it.
  std::vector<LtsRef> claimsAboutOtherParts;
};

/// Builds contracts for the definitions of the instances in `contractSystem`. A definition guarantees what the proof
/// assumes (`claims`) about its instances, and assumes those other claims that it needs.
///
/// The fallback contract guarantees the definition's exact behavior on the actions of the proof, and assumes what keeps
/// it from ERROR. It is used if the instances need different contracts, if the contract from the claims does not hold
/// or is no smaller, or if `exact` is set. A definition for which both methods fail gets no contract.
DraftedContracts contractsFromClaims(const PartClaims &claims, bool exact, const SystemWithContracts &contractSystem,
                                     const EngineTable &engines, Lowering &lowering);

/// Returns the parallel composition of the components, with nothing hidden, or null if it has more than
/// tuning::MaxDraftProductStates states.
LtsRef composedIfSmall(std::vector<Component> components, const Budget &budget);

} // namespace tenon

#endif // TENON_LIB_ENGINES_CONTRACTS_LOCALIZE_H
