//===- tenon/Core/Solver/Elimination.h - Fewer quantifiers, shorter terms -===//

#ifndef TENON_CORE_SOLVER_ELIMINATION_H
#define TENON_CORE_SOLVER_ELIMINATION_H

#include "tenon/Core/Solver/Smt.h"

namespace tenon {

/// Returns `exists variables. condition` without the quantifier: a term over the other variables. Returns null if Z3
/// finds none, or the budget ends. The method is complete for linear arithmetic and for Bool, but may fail for other
/// sorts.
Term eliminate(SmtContext &context, llvm::ArrayRef<Term> variables, Term condition, const Budget &budget);

/// A part of `exists variables. condition` without the quantifier, by projecting one model after the other
/// (Komuravelli, Gurfinkel and Chaki, "SMT-based model checking for recursive programs", 2014, section 4.2). The part
/// is the whole formula if `complete` is true. The projection stops after `maxModels` models. Its cost is counted as in
/// SmtSolver.
struct Projection {
  Term part = nullptr; ///< Null if the condition is false, or nothing was found.
  bool complete = false;
};
Projection project(SmtContext &context, llvm::ArrayRef<Term> variables, Term condition, unsigned maxModels,
                   const Budget &budget);

/// Returns a term that equals `condition` wherever `assumption` is true. It drops the parts of `condition` that the
/// assumption or the other parts make redundant, larger parts first. This takes one query for each part, and
/// quadratically many at worst.
Term simplifyUnder(SmtContext &context, Term condition, Term assumption, const Budget &budget);

} // namespace tenon

#endif // TENON_CORE_SOLVER_ELIMINATION_H
