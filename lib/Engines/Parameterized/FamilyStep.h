//===- FamilyStep.h - A symbolic step of one rule, for a solver -----------===//

#ifndef TENON_LIB_ENGINES_PARAMETERIZED_FAMILYSTEP_H
#define TENON_LIB_ENGINES_PARAMETERIZED_FAMILYSTEP_H

#include "BinderFacts.h"
#include "InvariantFacts.h"
#include "OperatorFacts.h"

namespace tenon {

/// One solver query about a rule. It starts with few facts, and adds more as long as they rule out the current
/// solution.
class FamilyStep {
public:
  /// Creates a state with distinct members of `families`, in ascending order, and assumes the rule's guard. If members
  /// take part in the rule, the first of them is the member at index `leader`.
  FamilyStep(const ViewInvariant &invariant, SmtContext &context, const FamilyRule &rule, const FamilyTuple &families,
             unsigned leader);

  /// Translates a term of the rule without free indices into one over the symbols of the state.
  Term ground(Term term);
  /// Returns the value of a field after the step. `point` is null unless the field is a column.
  Term valueAfter(FieldId field, const StatePoint *point);
  /// Returns true if the facts are unsatisfiable, assuming the invariant before the step if `hasInvariant`. Returns
  /// nullopt if the budget runs out, or if the refinement does not converge.
  std::optional<bool> isImpossible(bool hasInvariant, const Budget &budget);

  const FamilyRule &rule;
  FamilyState state;
  InvariantFacts facts;
  StatePoints members;

private:
  void addInputs(unsigned leader);
  Term groundUncached(Term term);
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
