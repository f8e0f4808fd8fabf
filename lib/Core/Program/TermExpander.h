//===- TermExpander.h - Writing the binders of terms out ------------------===//

#ifndef TENON_LIB_CORE_PROGRAM_TERMEXPANDER_H
#define TENON_LIB_CORE_PROGRAM_TERMEXPANDER_H

#include "tenon/Core/Program/ArrayTerms.h"
#include "tenon/Core/Program/Clean.h"
#include "tenon/Core/Program/Expansion.h"
#include "tenon/Core/Program/FiniteValues.h"
#include "tenon/Support/WorkMeter.h"

namespace tenon {

/// After its first failure it does no more work, and its results mean nothing.
class TermExpander {
public:
  TermExpander(llvm::ArrayRef<ProgramVariable> variables, TermContext &terms, const Budget &budget,
               const ExpansionOptions &options)
      : terms(terms), options(options), ranges(variables, terms), meter(budget), instancesLeft(options.maxInstances),
        termsPaid(terms.size()), elements(terms) {}

  Term expanded(Term term);
  /// The values that an index may have, whose number is taken off `allowance`. There are none after a failure.
  SmallDomain valuesOf(Term index, Term low, Term high, uint64_t &allowance);
  /// Spends this work and that for the new terms, and says whether there has been no failure.
  bool goesOn(Work work);

  TermContext &terms;
  const ExpansionOptions options;
  RangeSimplifier ranges;
  std::optional<ExpansionFailure> failure;

private:
  /// The filter and the body of a binder for one value, or what several values come to.
  struct Instance {
    Term counts, value;
  };

  Term rebuilt(Term term);
  std::vector<Instance> instancesOf(Term binder);
  Instance bestOf(TermOp op, llvm::ArrayRef<Instance> instances);
  Term ofBinder(Term binder, bool isNegated);
  bool takeInstances(uint64_t count);
  Term ofTable(Term table);
  Term ofCopy(Term copy);
  std::vector<Term> resultsOf(Term loop);
  void fail(ExpansionFailure::Kind kind);

  WorkMeter meter;
  uint64_t instancesLeft;
  size_t termsPaid;
  ArrayElements elements;
  llvm::DenseMap<Term, Term> results;
  llvm::DenseMap<Term, std::vector<Term>> loops;
};

inline bool isToBeExpanded(Term term, const ExpansionOptions &options) {
  return term && options.binders && (term->hasBinders() || (options.arithmetic && term->hasWideArithmetic()));
}

/// An equal term without wide arithmetic, for a term whose operands have none and keep to these bounds. It is null if
/// the bounds are too wide for that.
Term withPlainArithmetic(Term term, const TermBounds &left, const TermBounds &right, TermContext &terms);

} // namespace tenon

#endif // TENON_LIB_CORE_PROGRAM_TERMEXPANDER_H
