//===- LoopBounds.h - Interval analysis of a loop within a step -----------===//

#ifndef TENON_LIB_LOWER_STEPS_LOOPBOUNDS_H
#define TENON_LIB_LOWER_STEPS_LOOPBOUNDS_H

#include "tenon/Core/Program/Clean.h"
#include "tenon/Core/Program/LinearForm.h"

#include "llvm/ADT/DenseMap.h"

namespace tenon {

Term maximumTerm(Term a, Term b, TermContext &terms);
Term minimumTerm(Term a, Term b, TermContext &terms);

/// Analyzes one iteration of a loop, in the states in which the loop's test holds.
class LoopBounds {
public:
  /// `test` is the loop condition. The analysis assumes that `variables` are within their ranges.
  LoopBounds(Term test, llvm::ArrayRef<ProgramVariable> variables, TermContext &terms);

  /// Returns the part of a carried value's guessed range that is invariant: each bound is kept if it holds initially
  /// and every iteration preserves it.
  IndexRange invariantRange(const CarriedValue &value);
  /// Returns an upper bound on the iterations, if some value is a counter that each iteration moves toward a limit.
  std::optional<llvm::DynamicAPInt> maxIterationsByCounters(llvm::ArrayRef<CarriedValue> values);
  /// Adds the assumption that a number lies within these limits.
  void assume(Term number, const TermBounds &limits);

  /// Returns a term over the state before the loop that bounds the number of iterations. If the loop condition compares
  /// two numbers that each iteration brings closer, as in `i < #q`, the term is their initial distance. Otherwise
  /// returns null.
  Term symbolicIterationBound(llvm::ArrayRef<CarriedValue> values) {
    return iterationBoundForReaching(values, loopCondition);
  }
  /// Like symbolicIterationBound(), but counts the iterations that get to a point where `reached` holds. If that point
  /// precedes the loop's test, this includes the last iteration, which fails the test.
  Term iterationBoundForReaching(llvm::ArrayRef<CarriedValue> values, Term reached);
  /// Returns the maximum of symbolicIterationBound() over all states, if there is one.
  std::optional<llvm::DynamicAPInt> maxIterationsByDistance(llvm::ArrayRef<CarriedValue> values);
  /// Returns a loop-invariant upper bound on a number over all iterations, or null.
  Term upperBoundOf(Term number, llvm::ArrayRef<CarriedValue> values) {
    return boundOverIterations(number, /*isGreatest=*/true, values);
  }

private:
  std::optional<llvm::DynamicAPInt> iterationsByCounter(const CarriedValue &value);
  Term rankingTermOf(Term comparison, llvm::ArrayRef<CarriedValue> values);
  bool isAtMost(const LinearForm &sum, int64_t limit, unsigned cases);
  bool decreasesBy(Term number, int64_t amount, llvm::ArrayRef<CarriedValue> values);
  bool isNotNegative(Term number);
  Term boundOverIterations(Term number, bool isGreatest, llvm::ArrayRef<CarriedValue> values);

  Term loopCondition;
  TermContext &terms;
  RangeSimplifier rangesBeforeLoop, rangesInBody;
  bool isBodyUnreachable;
  llvm::DenseMap<Term, unsigned> branchOfCondition; ///< The cases that isAtMost() has currently assumed.
};

} // namespace tenon

#endif // TENON_LIB_LOWER_STEPS_LOOPBOUNDS_H
