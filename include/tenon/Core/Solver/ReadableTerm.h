//===- tenon/Core/Solver/ReadableTerm.h - Simplifying conditions for display -===//

#ifndef TENON_CORE_SOLVER_READABLETERM_H
#define TENON_CORE_SOLVER_READABLETERM_H

#include "tenon/Core/Solver/Smt.h"

namespace tenon {

/// Returns an equivalent condition as a person would write it. A condition on one number becomes a union of intervals
/// (`x < 3`, `0 <= x && x < 10`, `x != 5`). Any other loses its conditional expressions and redundant parts, negations
/// are pushed inward, and each comparison gets positive coefficients without a common factor. An integer bound can be
/// strict or not: the result uses the number that is in `familiar`, or else the rounder one (`x < 2^63`).
///
/// Takes O(size^2) evaluations for one number, and otherwise a solver query for each part. The result is equivalent
/// even if the budget runs out.
Term readable(SmtContext &context, Term condition, llvm::ArrayRef<Rational> familiar, const Budget &budget);

/// Counts the operators, variables and constants of the term as a tree, without sharing.
size_t termSize(Term term);

/// Returns the numbers in a term that are not Bools, each once, in the order of their occurrence.
std::vector<Rational> numbersIn(Term term);

} // namespace tenon

#endif // TENON_CORE_SOLVER_READABLETERM_H
