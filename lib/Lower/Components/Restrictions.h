//===- Restrictions.h - `initially`, `bound` and `old` as terms -----------===//

#ifndef TENON_LIB_LOWER_COMPONENTS_RESTRICTIONS_H
#define TENON_LIB_LOWER_COMPONENTS_RESTRICTIONS_H

#include "tenon/Lower/ProgramLowering.h"

#include "llvm/ADT/BitVector.h"

namespace tenon {

/// Adds the system's `initially` and `bound` restrictions to its programs, after gatherVariables(). Reports an error if
/// no initial state remains.
Lowered<void> addInitiallyAndBound(ProgramSystem &programs, const SystemModel &system, Lowering &lowering,
                                   bool isHasty = false);

/// Returns the variables of a leaf, which must be a component, that a bound of the system reads.
llvm::BitVector variablesReadByBound(const SystemLeaf &leaf, const SystemModel &system);

/// Returns those variablesReadByBound() of a leaf that may hold an out-of-range value within a step, until the `bound`
/// is tested.
llvm::BitVector variablesAllowedOutOfRange(const SystemLeaf &leaf, const SystemModel &system);

/// Lowers the negation of an invariant with `old` to a condition on the states before and after a step. The condition
/// also holds where the invariant is undefined.
Term stepViolationOf(const ir::Expr &negation, const SystemModel &system, const ProgramSystem &programs);

} // namespace tenon

#endif // TENON_LIB_LOWER_COMPONENTS_RESTRICTIONS_H
