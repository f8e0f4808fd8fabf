//===- FamilyStep.h - Any step by one rule, for a solver ------------------===//

#ifndef TENON_LIB_ENGINES_PARAMETERIZED_FAMILYSTEP_H
#define TENON_LIB_ENGINES_PARAMETERIZED_FAMILYSTEP_H

#include "BinderFacts.h"
#include "InvariantFacts.h"
#include "OperatorFacts.h"

namespace tenon {

/// One question about a rule. It begins with few facts, and adds others for as long as they rule out a solution.
class FamilyStep {
public:
  /// The state has different members of the `families`, in ascending order. If the rule has movers, the first of them
  /// is the member at the place `leader`. The guard is assumed.
  FamilyStep(const ViewInvariant &invariant, SmtContext &context, const FamilyRule &rule, const FamilyTuple &families,
             unsigned leader);

  /// A term of the rule without free indices, as one over the symbols of the state.
  Term ground(Term term);
  /// The new value of a field. The point is null unless the field is a column.
  Term valueAfter(FieldId field, const StatePoint *point);
  /// Whether the facts contradict each other, perhaps with the help of the invariant before the step. There is no
  /// result if the budget ends, or if the facts find no end.
  std::optional<bool> isImpossible(bool hasInvariant, const Budget &budget);

  const FamilyRule &rule;
  FamilyState state;
  InvariantFacts facts;
  StatePoints members;

private:
  void addInputs(unsigned leader);
  Term groundAnew(Term term);
  void refine(const StatePoints &solved, bool hasInvariant);

  const ViewProof &proof;
  TermContext &terms = state.terms;
  OperatorFacts operators{state};
  std::vector<std::unique_ptr<BinderFacts>> binders;
  std::vector<Term> inputs;
  llvm::DenseMap<Term, Term> grounded;
};

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_FAMILYSTEP_H
