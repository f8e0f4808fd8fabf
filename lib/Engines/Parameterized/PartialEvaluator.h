//===- PartialEvaluator.h - Evaluates terms in a partial state ------------===//
//
// An existential claim gets a fresh symbol as its witness, which may request a guest (PartialState.h). A universal
// claim is assumed only for the members that are present.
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

  /// Discards the values of the last case.
  void beginCase() {
    ++caseNumber;
    inputs.clear();
  }
  /// Evaluates a term. A Boolean is 0 or 1.
  LinearValue valueOf(Term term);
  LinearValue valueAt(Term term, Term index, const LinearValue &value);
  /// Drops the case unless the condition has this outcome.
  void assume(Term condition, bool outcome);

  llvm::SmallVector<LinearValue, 4> inputs;
  uint64_t evaluations = 0;
  /// The comparisons that could go either way within one configuration, in order of discovery.
  std::vector<Term> undecidedComparisons;

private:
  /// A family and an offset. An index stands for a member of the family if it equals the member's position plus the
  /// offset.
  using Anchor = std::pair<FamilyId, int64_t>;
  struct Memo {
    uint64_t caseNumber = 0; ///< The last case in which the value is valid.
    LinearValue value;
    bool isUndecided = false;
  };
  class Instances;

  bool holds(Term condition) { return cases.isAtMost({1}, valueOf(condition)); }
  LinearValue compute(Term term);
  bool compare(Term comparison);

  // Defined in PartialBinders.cpp.
  LinearValue binder(Term term);
  void assumeExists(Term term, bool outcome);
  LinearValue evaluateExtremum(Term term);
  LinearValue sum(Term term);
  llvm::ArrayRef<Anchor> anchorsOf(Term binder);
  void findSumsComparedWithN();

  const FamilySystem &system;
  PartialState &state;
  Cases &cases;
  uint64_t caseNumber = 0;
  std::vector<Memo> memos; ///< Indexed by term ID.
  llvm::SmallVector<std::pair<Term, LinearValue>, 4> indices;
  bool mayRequestGuest = true;
  std::map<uint32_t, llvm::SmallVector<Anchor, 2>> anchors; ///< The anchors of each binder, by term ID.
  std::set<uint32_t> sumsComparedWithN;                     ///< The sums that are compared with N.
};

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_PARTIALEVALUATOR_H
