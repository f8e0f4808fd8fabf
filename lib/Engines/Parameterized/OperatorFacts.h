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

  /// Returns a symbol that replaces `term` if it is a nonlinear or very wide operation, and otherwise `term` itself.
  /// The operands must have been linearized already.
  Term linearized(Term term);
  /// For each replaced operation whose symbol has a wrong value in the solver's current solution, asserts the correct
  /// result for those operand values.
  void refine();

private:
  void boundDivision(Term term, Term result);
  void assumeResultAtSolution(Term term, Term result, size_t first, size_t count);

  FamilyState &state;
  TermContext &terms;
  llvm::MapVector<Term, Term> symbolOfOperation;
};

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_OPERATORFACTS_H
