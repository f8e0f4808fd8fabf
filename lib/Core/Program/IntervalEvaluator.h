//===- IntervalEvaluator.h - Evaluating terms on intervals ----------------===//
//
// This is the transfer function of IntervalFixpoint.h. RangeSimplifier does the arithmetic, but knows only one range
// for each variable, and none for a Boolean. So the evaluator first replaces each variable and element that has only
// one value by a constant, and tells the simplifier the intervals of the others.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CORE_PROGRAM_INTERVALEVALUATOR_H
#define TENON_LIB_CORE_PROGRAM_INTERVALEVALUATOR_H

#include "tenon/Core/Program/IntervalFixpoint.h"

namespace tenon {

/// Evaluates the guards and updates of one IntervalEdge on intervals. It caches the results for shared subterms.
class IntervalEvaluator {
public:
  /// Returns the current intervals of a variable, or null if only its declared range is known.
  using VariableReader = llvm::function_ref<const ElementIntervals *(VariableId)>;

  /// The evaluator overwrites the range in `variables` of each variable for which `read` returns intervals.
  IntervalEvaluator(llvm::MutableArrayRef<ProgramVariable> variables, VariableReader read, TermContext &terms,
                    std::optional<IntervalUnrolling> unrolling)
      : variables(variables), readVariable(read), terms(terms), unrolling(unrolling), simplifier(variables, terms) {}

  /// Makes later evaluations assume that `number` lies within `bounds`, or that `condition` holds. Both overloads
  /// return false if the assumption is unsatisfiable.
  bool assume(Term number, const TermBounds &bounds);
  bool assume(Term condition);
  ElementIntervals valuesOf(Term term) { return elementsOf(simplifier.simplified(folded(term))); }

private:
  Term folded(Term term);
  Term foldedVariable(Term variable);
  void recordRanges(Term term);
  Term foldedOperator(Term term);
  Term foldedElement(Term select);
  Term unrolled(Term term);

  // The following functions expect terms that have been constant-folded and simplified.
  ValueInterval intervalOf(Term term);
  ElementIntervals elementsOf(Term term);
  ElementIntervals elementsOfArray(Term array);
  ElementIntervals elementsOfStores(Term array);
  ElementIntervals elementsOfCopy(const CopyParts &copy);

  llvm::MutableArrayRef<ProgramVariable> variables;
  VariableReader readVariable;
  TermContext &terms;
  std::optional<IntervalUnrolling> unrolling;
  RangeSimplifier simplifier;
  llvm::SmallDenseMap<Term, Term, 16> foldedTerms;
  llvm::DenseSet<Term> termsWithRecordedRanges;
  llvm::SmallDenseMap<Term, ElementIntervals, 4> arrayIntervalCache;
};

} // namespace tenon

#endif // TENON_LIB_CORE_PROGRAM_INTERVALEVALUATOR_H
