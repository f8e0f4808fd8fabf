//===- PartialEvaluator.h - Evaluates terms in a partial state ------------===//
//
// Only a few of the N threads are known (PartialState.h). An existential claim gets a fresh symbol as its witness, and
// reading an array at that symbol may request an extra thread. A universal claim is assumed only for the known threads.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_PARAMETERIZED_PARTIALEVALUATOR_H
#define TENON_LIB_ENGINES_PARAMETERIZED_PARTIALEVALUATOR_H

#include "PartialState.h"

#include <set>

namespace tenon {

class PartialEvaluator {
public:
  PartialEvaluator(const FamilySystem &system, PartialState &state);

  /// Discards the cached values and the inputs of the previous case of the CaseSplitter.
  void beginCase() {
    ++caseNumber;
    inputs.clear();
  }
  /// Evaluates a term. A Boolean is 0 or 1.
  LinearValue valueOf(Term term);
  LinearValue valueAt(Term term, Term index, const LinearValue &value);
  /// Assumes that `condition` evaluates to `outcome`, and drops the current case if it does not.
  void assume(Term condition, bool outcome);

  llvm::SmallVector<LinearValue, 4> inputs;
  uint64_t evaluationCount = 0;
  /// The comparisons that the known values did not decide, so that a case split was needed, in order of discovery.
  std::vector<Term> undecidedComparisons;

private:
  /// A thread family and an offset: a binder's index i refers to thread `i - offset` of that family.
  using IndexMapping = std::pair<FamilyId, int64_t>;
  struct CachedValue {
    uint64_t caseNumber = 0; ///< The number of the last case in which `value` is valid.
    LinearValue value;
    bool isUndecided = false;
  };
  class BinderEvaluation;

  bool holds(Term condition) { return cases.isAtMost({1}, valueOf(condition)); }
  LinearValue evaluateUncached(Term term);
  bool evaluateComparison(Term comparison);

  // Defined in PartialBinders.cpp.
  LinearValue evaluateBinder(Term term);
  void assumeExists(Term term, bool outcome);
  LinearValue evaluateExtremum(Term term);
  LinearValue evaluateSum(Term term);
  llvm::ArrayRef<IndexMapping> indexMappingsOf(Term binder);
  void findSumsComparedWithN();

  const FamilySystem &system;
  PartialState &state;
  CaseSplitter &cases;
  uint64_t caseNumber = 0;
  std::vector<CachedValue> valueCache; ///< Indexed by term ID.
  llvm::SmallVector<std::pair<Term, LinearValue>, 4> boundIndexValues;
  bool mayRequestExtraThread = true;
  std::map<uint32_t, llvm::SmallVector<IndexMapping, 2>>
      indexMappingCache;                ///< How the index of each binder maps to threads, by term ID.
  std::set<uint32_t> sumsComparedWithN; ///< The term IDs of the sums that are compared with N.
};

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_PARTIALEVALUATOR_H
