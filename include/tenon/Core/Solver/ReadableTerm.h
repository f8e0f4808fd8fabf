//===- tenon/Core/Solver/ReadableTerm.h - Simplifying conditions for display -===//

#ifndef TENON_CORE_SOLVER_READABLETERM_H
#define TENON_CORE_SOLVER_READABLETERM_H

#include "tenon/Core/Solver/Smt.h"

namespace tenon {

/// Returns an equivalent condition as a person would write it. A condition on one number becomes a union of intervals
/// (`x < 3`, `0 <= x && x < 10`, `x != 5`). In any other, conditional expressions and redundant parts are removed,
/// negations are pushed inward, and each comparison gets positive coefficients without a common factor. Between `x < 8`
/// and `x <= 7`, it picks the form whose number is in `familiar`, or else the rounder one.
///
/// Takes O(size^2) evaluations for one number, and otherwise a solver query for each part. The result is equivalent
/// even if the budget runs out.
Term simplifiedForDisplay(SmtContext &context, Term condition, llvm::ArrayRef<Rational> familiar, const Budget &budget);

/// Counts the operators, variables and constants of the term as a tree, without sharing.
size_t termSize(Term term);

/// Returns the distinct numeric constants of a term, without Booleans, in the order of their occurrence.
std::vector<Rational> numbersIn(Term term);

} // namespace tenon

#endif // TENON_CORE_SOLVER_READABLETERM_H
