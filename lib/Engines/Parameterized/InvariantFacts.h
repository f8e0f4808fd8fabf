//===- InvariantFacts.h - The invariant of a proof, for a solver ----------===//

#ifndef TENON_LIB_ENGINES_PARAMETERIZED_INVARIANTFACTS_H
#define TENON_LIB_ENGINES_PARAMETERIZED_INVARIANTFACTS_H

#include "FamilyState.h"
#include "ViewInvariant.h"

namespace tenon {

/// Instantiates the invariant of a proof for the points of a FamilyState.
class InvariantFacts {
public:
  /// A callback that returns the value of a field. The point is null unless the field is a column.
  using Reader = llvm::function_ref<Term(FieldId, const StatePoint *)>;

  InvariantFacts(const ViewInvariant &invariant, FamilyState &state)
      : invariant(invariant), state(state), terms(state.terms) {}

  /// Returns the condition that these sorted members form one of the views, in the state itself or with the values from
  /// `read`.
  Term isView(const StatePoints &members, Reader read = {}) const;
  /// Assumes that the points form a view if they are members in this order.
  void assumeView(const StatePoints &points);
  /// Calls assumeView() for the smallest subsets of these members that form no view in the current solution.
  void refineViews(const StatePoints &members);
  /// Assumes the equations of the ledgers for all points, unless they are already assumed.
  void refineLedgers();

private:
  struct Code {
    Term isLive, difference;
  };

  const ViewTable &tableOf(const StatePoints &members) const;
  Code codeOf(const PlacedDifference &difference, const StatePoints &members, Reader read) const;
  Term isRowOf(const CodeDiagram &rows, const StatePoints &members, Reader read) const;
  bool isViewInSolution(const StatePoints &members) const;
  Term totalOf(FieldId share);

  const ViewInvariant &invariant;
  FamilyState &state;
  TermContext &terms;
  std::optional<size_t> pointsInLedgers;
};

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_INVARIANTFACTS_H
