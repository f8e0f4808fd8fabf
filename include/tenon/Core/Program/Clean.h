//===- tenon/Core/Program/Clean.h - Removing what does not matter ---------===//

#ifndef TENON_CORE_PROGRAM_CLEAN_H
#define TENON_CORE_PROGRAM_CLEAN_H

#include "tenon/Core/Program/Program.h"

#include "llvm/ADT/DenseMap.h"

namespace tenon {

/// Shrinks a program without changing its executions. It removes false constraints, unreachable locations and repeated
/// transitions, and folds conditions that the ranges of the variables decide. The alphabet, the variables, the names of
/// locations and the order of what is left stay. `variables` is the table that the actions speak of. The time is linear
/// in the program, except for transitions of one location, which are compared with each other.
Program cleaned(Program program, llvm::ArrayRef<ProgramVariable> variables, TermContext &terms);

/// The least and the greatest value, where there are some.
struct TermBounds {
  std::optional<Rational> low, high;
};

/// Bounds of an int by interval arithmetic, given that the indices in it are inside of their arrays.
TermBounds boundsOf(Term term, llvm::ArrayRef<ProgramVariable> variables);

/// Folds the comparisons in `term` that interval arithmetic decides. The result equals `term` within the ranges.
Term simplifiedByRanges(Term term, llvm::ArrayRef<ProgramVariable> variables, TermContext &terms);

class TermIntervals;

/// This is simplifiedByRanges() for terms that build on each other. It looks at each subterm once in all.
class RangeSimplifier {
public:
  RangeSimplifier(llvm::ArrayRef<ProgramVariable> variables, TermContext &terms);
  ~RangeSimplifier();
  Term simplified(Term term);
  /// boundsOf(), with the same memory.
  TermBounds bounds(Term term);
  /// Lets later results rely on these bounds of a number, or on the comparisons in a conjunction. They return false if
  /// that leaves no value.
  bool assume(Term number, const TermBounds &limits);
  bool assume(Term condition);

private:
  TermContext &terms;
  std::unique_ptr<TermIntervals> analysis;
  llvm::DenseMap<Term, Term> results;
};

} // namespace tenon

#endif // TENON_CORE_PROGRAM_CLEAN_H
