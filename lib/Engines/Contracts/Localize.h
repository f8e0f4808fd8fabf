//===- Localize.h - From claims about copies to contracts of definitions --===//

#ifndef TENON_LIB_ENGINES_CONTRACTS_LOCALIZE_H
#define TENON_LIB_ENGINES_CONTRACTS_LOCALIZE_H

#include "DraftText.h"
#include "Premises.h"

namespace tenon {

/// What a proof says about the parts of a system. The automata are over its rules, and have no ERROR.
struct PartClaims {
  std::vector<LtsRef> ofCopies; ///< It is null for a copy of which the proof needs nothing.
  std::vector<LtsRef> ofOthers;
};

/// Makes contracts for the definitions of the argument's copies. A definition guarantees what is claimed of its copies,
/// and assumes those of the other claims that it needs. If its copies disagree, if that contract does not hold, or if
/// it has to be `exact`, it guarantees all that it does with the actions of the proof instead, and assumes what keeps
/// it from ERROR. A definition for which that is too much work gets no contract.
DraftedContracts localize(const PartClaims &claims, bool exact, const Argument &argument, const EngineTable &engines,
                          Lowering &lowering);

/// The product of some components over their rules, or null if it is large.
LtsRef composedIfSmall(std::vector<Component> components, const Budget &budget);

} // namespace tenon

#endif // TENON_LIB_ENGINES_CONTRACTS_LOCALIZE_H
