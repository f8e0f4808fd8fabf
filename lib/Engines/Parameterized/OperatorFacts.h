//===- OperatorFacts.h - Lazy refinement of nonlinear arithmetic ----------===//

#ifndef TENON_LIB_ENGINES_PARAMETERIZED_OPERATORFACTS_H
#define TENON_LIB_ENGINES_PARAMETERIZED_OPERATORFACTS_H

#include "FamilyState.h"

#include "llvm/ADT/MapVector.h"

namespace tenon {

/// Replaces the result of each nonlinear or very wide operation, which the solver may not decide, by a symbol.
/// Constrains the symbol on demand.
class OperatorFacts {
public:
  explicit OperatorFacts(FamilyState &state) : state(state), terms(state.terms) {}

  /// Returns the term itself, or the symbol that replaces it. Its operands must have been linearized already.
  Term linearized(Term term);
  /// Assumes the correct value of each result that is wrong in the current solution.
  void refine();

private:
  void boundDivision(Term term, Term result);
  void assumeWithSolved(Term term, Term result, size_t first, size_t count);

  FamilyState &state;
  TermContext &terms;
  llvm::MapVector<Term, Term> results;
};

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_OPERATORFACTS_H
