//===- InvariantFacts.h - The invariant of a proof, for a solver ----------===//

#ifndef TENON_LIB_ENGINES_PARAMETERIZED_INVARIANTFACTS_H
#define TENON_LIB_ENGINES_PARAMETERIZED_INVARIANTFACTS_H

#include "FamilyState.h"
#include "ViewInvariant.h"

namespace tenon {

/// Instantiates the universally quantified invariant of a ViewProof for the symbolic thread indices of a FamilyState.
class InvariantFacts {
public:
  /// A callback that returns the value of a field. The second argument selects the thread if the field is a per-thread
  /// array, and is null otherwise.
  using FieldReader = llvm::function_ref<Term(FieldId, const SymbolicThread *)>;

  InvariantFacts(const ViewInvariant &invariant, FamilyState &state)
      : invariant(invariant), state(state), terms(state.terms) {}

  /// Returns the condition that the state, projected onto the sorted threads `members`, is one of the proof's views. If
  /// `read` is given, it supplies the values of the fields.
  Term isView(const SymbolicThreads &members, FieldReader read = {}) const;
  /// Assumes that the state, projected onto `points`, is one of the proof's views, provided that these threads have
  /// valid indices in ascending order.
  void assumeView(const SymbolicThreads &points);
  /// Looks for a smallest subset of the threads `members` that matches no view in the solver's current solution, and
  /// calls assumeView() for it.
  void refineViews(const SymbolicThreads &members);
  /// Assumes that each decomposed counter equals its base plus the shares of all threads. Does nothing if no thread
  /// index has been added since the last call.
  void assumeCounterEquations();

private:
  struct DifferenceTerms {
    Term isLive, difference;
  };

  const ViewTable &tableOf(const SymbolicThreads &members) const;
  DifferenceTerms termsOfDifference(const DifferenceInView &difference, const SymbolicThreads &members,
                                    FieldReader read) const;
  Term isRowOf(const ViewDiagram &rows, const SymbolicThreads &members, FieldReader read) const;
  bool isViewInSolution(const SymbolicThreads &members) const;
  Term sumOfShares(FieldId share);

  const ViewInvariant &invariant;
  FamilyState &state;
  TermContext &terms;
  std::optional<size_t> threadsInCounterEquations;
};

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_INVARIANTFACTS_H
