//===- Tautologies.h - Formulas that are true of every run ----------------===//

#ifndef TENON_LIB_CHECK_REVIEW_TAUTOLOGIES_H
#define TENON_LIB_CHECK_REVIEW_TAUTOLOGIES_H

#include "tenon/IR/Formulas/TemporalFormula.h"
#include "tenon/Support/Budget.h"

namespace tenon {

/// A callback that returns true if the fluent is known to have the given value.
using FluentTest = llvm::function_ref<bool(uint32_t fluent, bool value)>;

/// Whether a formula is small enough for isTautology() and isDecidedByFirstState() to take negligible time.
bool isShortFormula(const TemporalFormula &formula);

/// Whether a formula holds for all sequences of its actions and fluents. `isFixed` says which fluents are constant.
bool isTautology(const TemporalFormula &formula, FluentTest isFixed, const Budget &budget);

/// Whether the values of fluents in the first state give a formula this value, whatever follows.
bool isDecidedByFirstState(const TemporalFormula &formula, bool value, FluentTest isAtFirst);

} // namespace tenon

#endif // TENON_LIB_CHECK_REVIEW_TAUTOLOGIES_H
