//===- Localize.h - From claims about copies to contracts of definitions --===//

#ifndef TENON_LIB_ENGINES_CONTRACTS_LOCALIZE_H
#define TENON_LIB_ENGINES_CONTRACTS_LOCALIZE_H

#include "DraftText.h"
#include "Premises.h"

namespace tenon {

/// The assumptions (claims) that a proof makes about the parts of a system: automata over its rules, without ERROR.
struct PartClaims {
  std::vector<LtsRef> copyClaims; ///< One for each copy; null if the proof needs nothing from that copy.
  std::vector<LtsRef> otherClaims;
};

/// Builds contracts for the definitions of the copies in `argument`. A definition guarantees the claims about its
/// copies, and assumes those other claims that it needs.
///
/// The fallback is to guarantee its exact behavior on the actions of the proof, and assume what keeps it from ERROR.
/// That is used if its copies disagree, if the first contract does not hold or is no smaller, or if `exact` is set. A
/// definition for which both fail gets no contract.
DraftedContracts contractsFromClaims(const PartClaims &claims, bool exact, const SystemWithContracts &argument,
                                     const EngineTable &engines, Lowering &lowering);

/// Returns the product of the components over their rules, or null if it is large.
LtsRef composedIfSmall(std::vector<Component> components, const Budget &budget);

} // namespace tenon

#endif // TENON_LIB_ENGINES_CONTRACTS_LOCALIZE_H
