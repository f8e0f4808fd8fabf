//===- tenon/Core/Solver/ReadableTerm.h - Conditions for people -----------===//

#ifndef TENON_CORE_SOLVER_READABLETERM_H
#define TENON_CORE_SOLVER_READABLETERM_H

#include "tenon/Core/Solver/Smt.h"

namespace tenon {

/// Returns an equivalent condition as a person would write it. That is a union of intervals where it is about one
/// number (`x < 3`, `0 <= x && x < 10`, `x != 5`). Otherwise it has no conditional expressions or redundant parts,
/// negations are pushed inward, and each comparison has positive coefficients without a common factor. A bound of
/// integers that can be said in two ways is said with the number that is among `familiar`, or else with the rounder one
/// (`x < 2^63`).
///
/// Takes O(size^2) evaluations for one number, and a query for each part otherwise. If the budget ends the result is
/// equivalent all the same.
Term readable(SmtContext &context, Term condition, llvm::ArrayRef<Rational> familiar, const Budget &budget);

/// Counts the operators, variables and constants of the term when it is written out.
size_t termSize(Term term);

/// Returns the numbers in a term that are not Bools, each once, in the order of their occurrence.
std::vector<Rational> numbersIn(Term term);

} // namespace tenon

#endif // TENON_CORE_SOLVER_READABLETERM_H
