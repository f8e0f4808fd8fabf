//===- tenon/Engines/AssumeGuarantee/ProjectedLts.h - Projection ----------===//

#ifndef TENON_ENGINES_ASSUMEGUARANTEE_PROJECTEDLTS_H
#define TENON_ENGINES_ASSUMEGUARANTEE_PROJECTEDLTS_H

#include "tenon/Core/Lts/Lts.h"
#include "tenon/Support/Budget.h"

namespace tenon {

/// Returns the minimal deterministic automaton of `side` projected onto those `letters` that are in its alphabet. A
/// word leads to ERROR if it can do so in `side`. Returns nullopt if the empty word can, if the subset construction
/// visits more than `maxWork` transitions, or if the budget runs out.
std::optional<Lts> projectedLts(const Lts &side, const Alphabet &letters, uint64_t maxWork, const Budget &budget);

} // namespace tenon

#endif // TENON_ENGINES_ASSUMEGUARANTEE_PROJECTEDLTS_H
