//===- Restrictions.h - `initially`, `bound` and `old` as terms -----------===//

#ifndef TENON_LIB_LOWER_RESTRICTIONS_H
#define TENON_LIB_LOWER_RESTRICTIONS_H

#include "tenon/Lower/ProgramLowering.h"

#include "llvm/ADT/BitVector.h"

namespace tenon {

/// Gives programs whose variables have been gathered the restrictions of their system. It is an error if these leave no
/// initial state.
LoweredInPlace addRestrictions(ProgramSystem &programs, const SystemModel &system, Lowering &lowering,
                               bool isHasty = false);

/// Those variables of a leaf that a bound of the system reads. The leaf is a component.
llvm::BitVector boundedVariablesOf(const SystemLeaf &leaf, const SystemModel &system);

/// Those of them that are StepRules::elastic.
llvm::BitVector elasticVariablesOf(const SystemLeaf &leaf, const SystemModel &system);

/// The ProgramTransition::breach for the negation of an invariant with `old`. It also holds where that is undefined.
Term breachOf(const ir::Expr &negation, const SystemModel &system, const ProgramSystem &programs);

} // namespace tenon

#endif // TENON_LIB_LOWER_RESTRICTIONS_H
