//===- tenon/Core/Program/Clean.h - Simplifying programs and terms --------===//

#ifndef TENON_CORE_PROGRAM_CLEAN_H
#define TENON_CORE_PROGRAM_CLEAN_H

#include "tenon/Core/Program/Program.h"

#include "llvm/ADT/DenseMap.h"

namespace tenon {

/// Shrinks a program without changing its executions. It removes false constraints, unreachable locations and duplicate
/// transitions, and folds conditions that the ranges of the variables decide. It keeps the alphabet, the variables, the
/// names of locations and the order of the remaining items. `variables` is the table that the actions refer to. The
/// time is linear, except that the transitions of one location are compared pairwise.
Program cleaned(Program program, llvm::ArrayRef<ProgramVariable> variables, TermContext &terms);

/// The lower and upper bound of a term, each if known.
struct TermBounds {
  std::optional<Rational> low, high;
};

/// Bounds an integer term by interval arithmetic, assuming that its array indices are in range.
TermBounds boundsOf(Term term, llvm::ArrayRef<ProgramVariable> variables);

/// Folds the comparisons in `term` that interval arithmetic decides. The result equals `term` within the ranges.
Term simplifiedByRanges(Term term, llvm::ArrayRef<ProgramVariable> variables, TermContext &terms);

class TermIntervals;

/// A caching simplifiedByRanges() for terms that share subterms. It visits each subterm only once.
class RangeSimplifier {
public:
  RangeSimplifier(llvm::ArrayRef<ProgramVariable> variables, TermContext &terms);
  ~RangeSimplifier();
  Term simplified(Term term);
  /// Like boundsOf(), but uses the cache.
  TermBounds bounds(Term term);
  /// Makes later simplifications assume that `number` lies within `limits`, or that the comparisons in the conjunction
  /// `condition` hold. Both overloads return false if the assumption is unsatisfiable.
  bool assume(Term number, const TermBounds &limits);
  bool assume(Term condition);

private:
  TermContext &terms;
  std::unique_ptr<TermIntervals> analysis;
  llvm::DenseMap<Term, Term> simplifiedTermCache;
};

} // namespace tenon

#endif // TENON_CORE_PROGRAM_CLEAN_H
