//===- Localize.h - From claims about copies to contracts of definitions --===//

#ifndef TENON_LIB_ENGINES_CONTRACTS_LOCALIZE_H
#define TENON_LIB_ENGINES_CONTRACTS_LOCALIZE_H

#include "DraftText.h"
#include "Premises.h"

namespace tenon {

/// The automata that a proof claims for the parts of a system. They are over the system's rules, and have no ERROR.
struct PartClaims {
  std::vector<LtsRef> ofCopies; ///< One for each copy; null if the proof needs nothing from that copy.
  std::vector<LtsRef> ofOthers;
};

/// Builds contracts for the definitions of the copies in `argument`. A definition guarantees the claims about its
/// copies, and assumes those other claims that it needs. If its copies disagree, if that contract does not hold, or if
/// `exact` is set, it instead guarantees its exact behavior on the actions of the proof, and assumes what keeps it from
/// ERROR. A definition for which that is too expensive gets no contract.
DraftedContracts localize(const PartClaims &claims, bool exact, const SystemWithContracts &argument,
                          const EngineTable &engines, Lowering &lowering);

/// Returns the product of the components over their rules, or null if it is large.
LtsRef composedIfSmall(std::vector<Component> components, const Budget &budget);

} // namespace tenon

#endif // TENON_LIB_ENGINES_CONTRACTS_LOCALIZE_H
