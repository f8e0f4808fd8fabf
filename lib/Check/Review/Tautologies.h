//===- Tautologies.h - Formulas that are true of every run ----------------===//

#ifndef TENON_LIB_CHECK_REVIEW_TAUTOLOGIES_H
#define TENON_LIB_CHECK_REVIEW_TAUTOLOGIES_H

#include "tenon/IR/Formulas/TemporalFormula.h"
#include "tenon/Support/Budget.h"

namespace tenon {

/// Says whether a fluent is known to have a value.
using FluentTest = llvm::function_ref<bool(uint32_t fluent, bool value)>;

/// Whether a formula is small enough for the two functions below to take negligible time.
bool isShortFormula(const TemporalFormula &formula);

/// Whether a formula holds for all sequences of its actions and fluents, given the values of the fixed fluents.
bool isTautology(const TemporalFormula &formula, FluentTest isFixed, const Budget &budget);

/// Whether the values of fluents in the first state give a formula this value, whatever follows.
bool isDecidedByFirstState(const TemporalFormula &formula, bool value, FluentTest isAtFirst);

} // namespace tenon

#endif // TENON_LIB_CHECK_REVIEW_TAUTOLOGIES_H
