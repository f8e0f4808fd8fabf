//===- Projection.h - Sides as assumptions about themselves -----*- C++ -*-===//

#ifndef TENON_LIB_ENGINES_ASSUMEGUARANTEE_PROJECTION_H
#define TENON_LIB_ENGINES_ASSUMEGUARANTEE_PROJECTION_H

#include "AssumptionEncoding.h"

#include "tenon/Engines/AssumeGuarantee/CircularAssumptions.h"
#include "tenon/Engines/AssumeGuarantee/ProjectedLts.h"

namespace tenon {

/// L(M↓αg), where αg are the letters that M has, as its minimal automaton: the assumption that the completeness of the
/// circular rule rests on. Nullopt if the subset construction looks at more than `maxWork` transitions, or at a limit
/// of the budget.
std::optional<Conjecture> projectedAutomaton(const Lts &side, const Alphabet &letters, uint64_t maxWork,
                                             const Budget &budget);

/// The conjecture as an LTS over its letters.
Lts conjectureLts(const Conjecture &conjecture, const Alphabet &own);

/// The letters that the side has.
Alphabet lettersOf(const Lts &side, const Alphabet &letters);

/// Conjectures for sides that form a chain or a tree, from its leaves towards the property. Each says what its side
/// shows to the later sides and the property while the earlier ones keep to theirs, and allows its other letters at any
/// time. So a premise needs only the assumptions of neighbors. They are guesses, whose premises have to be checked.
/// Nullopt if a side with its neighbors' conjectures is too large for the effort.
std::optional<std::vector<Conjecture>> chainedProjections(llvm::ArrayRef<LtsRef> sides, const Lts &property,
                                                          const Alphabet &letters, const CircularEffort &effort,
                                                          const Budget &budget);

} // namespace tenon

#endif // TENON_LIB_ENGINES_ASSUMEGUARANTEE_PROJECTION_H
