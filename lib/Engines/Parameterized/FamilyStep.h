//===- FamilyStep.h - A symbolic step of one rule, for a solver -----------===//

#ifndef TENON_LIB_ENGINES_PARAMETERIZED_FAMILYSTEP_H
#define TENON_LIB_ENGINES_PARAMETERIZED_FAMILYSTEP_H

#include "BinderFacts.h"
#include "InvariantFacts.h"
#include "OperatorFacts.h"

namespace tenon {

/// One solver query about a step of a rule, solved by lazy refinement. It starts with few constraints, and adds more as
/// long as they rule out the solver's current solution.
class FamilyStep {
public:
  /// Creates a symbolic state with one distinct thread for each entry of `families`, in ascending order, and assumes
  /// the rule's guard. If replicated threads take part in the rule, the first of them is `viewThreads[leader]`.
  FamilyStep(const ViewInvariant &invariant, SmtContext &context, const FamilyRule &rule, const FamilyTuple &families,
             unsigned leader);

  /// Translates a term of the rule into a term over the solver symbols of `state`. The term must have no free index
  /// variables.
  Term ground(Term term);
  /// Returns the value of a field after the step. `point` selects the thread if the field is a per-thread array, and is
  /// null otherwise.
  Term valueAfter(FieldId field, const SymbolicThread *point);
  /// Returns true if the query's constraints are unsatisfiable. If `hasInvariant` is set, the invariant is assumed
  /// before the step. Returns nullopt if the budget runs out, or if the refinement does not converge.
  std::optional<bool> isImpossible(bool hasInvariant, const Budget &budget);

  const FamilyRule &rule;
  FamilyState state;
  InvariantFacts invariantFacts;
  SymbolicThreads viewThreads;

private:
  void addInputs(unsigned leader);
  Term groundUncached(Term term);
  void refine(const SymbolicThreads &solved, bool hasInvariant);

  const ViewProof &proof;
  TermContext &terms = state.terms;
  OperatorFacts operatorFacts{state};
  std::vector<std::unique_ptr<BinderFacts>> binderFacts;
  std::vector<Term> inputs;
  llvm::DenseMap<Term, Term> groundTermCache;
};

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_FAMILYSTEP_H
