//===- TermExpander.h - Expanding the binders of terms --------------------===//

#ifndef TENON_LIB_CORE_PROGRAM_TERMEXPANDER_H
#define TENON_LIB_CORE_PROGRAM_TERMEXPANDER_H

#include "tenon/Core/Program/ArrayTerms.h"
#include "tenon/Core/Program/Clean.h"
#include "tenon/Core/Program/Expansion.h"
#include "tenon/Core/Program/FiniteValues.h"
#include "tenon/Support/WorkMeter.h"

namespace tenon {

/// Replaces binders, such as quantifiers and sums, by terms with one instance of the body for each index value. After
/// its first failure it does no more work, and its results are meaningless.
class TermExpander {
public:
  TermExpander(llvm::ArrayRef<ProgramVariable> variables, TermContext &terms, const Budget &budget,
               const ExpansionOptions &options)
      : terms(terms), options(options), ranges(variables, terms), meter(budget), instancesLeft(options.maxInstances),
        chargedTermCount(terms.size()), elements(terms) {}

  Term expanded(Term term);
  /// Returns the values that an index may have, and subtracts their number from `allowance`. Empty after a failure.
  SmallDomain valuesOf(Term index, Term low, Term high, uint64_t &allowance);
  /// Charges `work` to the budget, plus the cost of the terms created since the last call. Returns true if there has
  /// been no failure.
  bool spendWork(Work work);

  TermContext &terms;
  const ExpansionOptions options;
  RangeSimplifier ranges;
  std::optional<ExpansionFailure> failure;

private:
  /// A binder's filter and body for one index value, or the result of combining several such instances.
  struct Instance {
    Term passesFilter, value;
  };

  Term expandOperator(Term term);
  std::vector<Instance> instancesOf(Term binder);
  Instance selectInstance(TermOp op, llvm::ArrayRef<Instance> instances);
  Term expandBinder(Term binder, bool isNegated);
  bool reserveInstances(uint64_t count);
  Term expandTabulate(Term table);
  Term expandCopy(Term copy);
  std::vector<Term> unrolledResults(Term loop);
  void fail(ExpansionFailure::Kind kind);

  WorkMeter meter;
  uint64_t instancesLeft;
  size_t chargedTermCount;
  ArrayElements elements;
  llvm::DenseMap<Term, Term> expandedTermCache;
  llvm::DenseMap<Term, std::vector<Term>> unrolledLoopCache;
};

inline bool isToBeExpanded(Term term, const ExpansionOptions &options) {
  return term && options.expandsBinders &&
         (term->hasBinders() || (options.expandsArithmetic && term->hasWideArithmetic()));
}

/// Rewrites a power, shift or bitwise operator to plain arithmetic. Its operands must already be plain, and lie within
/// `left` and `right`. Returns null if these bounds are too wide.
Term withoutWideArithmetic(Term term, const TermBounds &left, const TermBounds &right, TermContext &terms);

} // namespace tenon

#endif // TENON_LIB_CORE_PROGRAM_TERMEXPANDER_H
