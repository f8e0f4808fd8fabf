//===- OperatorFacts.h - Arithmetic that is not linear, for a solver ------===//

#ifndef TENON_LIB_ENGINES_PARAMETERIZED_OPERATORFACTS_H
#define TENON_LIB_ENGINES_PARAMETERIZED_OPERATORFACTS_H

#include "FamilyState.h"

#include "llvm/ADT/MapVector.h"

namespace tenon {

/// Gives a symbol to each result that a solver cannot compute or may not decide, and tells its values on demand.
class OperatorFacts {
public:
  explicit OperatorFacts(FamilyState &state) : state(state), terms(state.terms) {}

  /// The term itself, or its symbol. Its operands have been here before.
  Term linearized(Term term);
  /// Assumes the right value of each result that the solution has wrong.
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
