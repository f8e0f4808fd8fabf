//===- PartsRules.h - Fallback rules for when a subset gets expensive -----===//
//
// Each function decides whether the target component can reach ERROR, or stops when the budget runs out. A violation
// may be the ERROR of any component.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_ASSUMEGUARANTEE_PARTSRULES_H
#define TENON_LIB_ENGINES_ASSUMEGUARANTEE_PARTSRULES_H

#include "PartsSystem.h"

namespace tenon {

/// Tries the circular rule with an assumption whose states are those of the target (ModularInvariant.h). This is cheap,
/// but finds no violation, and gives up if that assumption is too weak or the target is nondeterministic.
PartsOutcome proveByModularInvariant(const PartsSystem &system, uint32_t target, const Budget &budget);

/// Composes the `checked` components, which include the target, and learns an assumption about all others. A
/// GrowingSubset of the others decides whether they satisfy a conjecture.
PartsOutcome learnAssumptionOnRest(PartsSystem &system, uint32_t target, llvm::ArrayRef<uint32_t> checked,
                                   const Budget &budget);

/// Applies the circular rule with alphabet refinement to `sides`, which must partition the components.
PartsOutcome proveByCircularRule(PartsSystem &system, uint32_t target, std::vector<std::vector<uint32_t>> sides,
                                 const Budget &budget);

} // namespace tenon

#endif // TENON_LIB_ENGINES_ASSUMEGUARANTEE_PARTSRULES_H
