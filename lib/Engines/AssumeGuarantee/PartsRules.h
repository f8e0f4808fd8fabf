//===- PartsRules.h - Rules for a subset that has grown dear ----*- C++ -*-===//
//
// Each function decides whether the target can reach ERROR, or ends at a limit of the budget. A violation may be the
// ERROR of any component.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_ASSUMEGUARANTEE_PARTSRULES_H
#define TENON_LIB_ENGINES_ASSUMEGUARANTEE_PARTSRULES_H

#include "PartsSystem.h"

namespace tenon {

/// Tries the circular rule with an assumption that has the states of the target (ModularInvariant.h). It is cheap, but
/// finds no violation, and gives up where that assumption is too weak or the target is not deterministic.
PartsOutcome assumeByModes(const PartsSystem &system, uint32_t target, const Budget &budget);

/// Composes the checked components, among which the target is, and learns an assumption about all others. Whether these
/// keep to a conjecture is decided by a growing subset of them.
PartsOutcome learnAboutRest(PartsSystem &system, uint32_t target, llvm::ArrayRef<uint32_t> checked,
                            const Budget &budget);

/// Applies the circular rule with alphabet refinement to these sides, which together have each component once.
PartsOutcome reasonInCircle(PartsSystem &system, uint32_t target, std::vector<std::vector<uint32_t>> sides,
                            const Budget &budget);

} // namespace tenon

#endif // TENON_LIB_ENGINES_ASSUMEGUARANTEE_PARTSRULES_H
