//===- tenon/Engines/AssumeGuarantee/ProjectedLts.h - Projection ----------===//

#ifndef TENON_ENGINES_ASSUMEGUARANTEE_PROJECTEDLTS_H
#define TENON_ENGINES_ASSUMEGUARANTEE_PROJECTEDLTS_H

#include "tenon/Core/Lts/Lts.h"
#include "tenon/Support/Budget.h"

namespace tenon {

/// The minimal deterministic automaton of what a side does with those of the letters that it has. A word leads to ERROR
/// if it can in the side. The result is nullopt if the empty word can, if the subset construction looks at more than
/// `maxWork` transitions, or at a limit of the budget.
std::optional<Lts> projectedLts(const Lts &side, const Alphabet &letters, uint64_t maxWork, const Budget &budget);

} // namespace tenon

#endif // TENON_ENGINES_ASSUMEGUARANTEE_PROJECTEDLTS_H
