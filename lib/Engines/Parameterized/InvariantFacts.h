//===- InvariantFacts.h - The invariant of a proof, for a solver ----------===//

#ifndef TENON_LIB_ENGINES_PARAMETERIZED_INVARIANTFACTS_H
#define TENON_LIB_ENGINES_PARAMETERIZED_INVARIANTFACTS_H

#include "FamilyState.h"
#include "ViewInvariant.h"

namespace tenon {

/// Says what the invariant means for the points of a state.
class InvariantFacts {
public:
  /// The value of a field. The point is null unless the field is a column.
  using Reader = llvm::function_ref<Term(FieldId, const StatePoint *)>;

  InvariantFacts(const ViewInvariant &invariant, FamilyState &state)
      : invariant(invariant), state(state), terms(state.terms) {}

  /// The condition that sorted members give one of the views, in the state itself or with other values.
  Term isView(const StatePoints &members, Reader read = {}) const;
  /// Assumes that the points give a view if they are members in this order.
  void assumeView(const StatePoints &points);
  /// Assumes that for the smallest choices of these members that give no view in the solution.
  void refineViews(const StatePoints &members);
  /// Assumes what the ledgers say about all points, unless it has done so before.
  void refineLedgers();

private:
  struct Code {
    Term isLive, difference;
  };

  const ViewTable &tableOf(const StatePoints &members) const;
  Code codeOf(const PlacedDifference &difference, const StatePoints &members, Reader read) const;
  Term isRowOf(const CodeDiagram &rows, const StatePoints &members, Reader read) const;
  bool isSolvedAsView(const StatePoints &members) const;
  Term totalOf(FieldId share);

  const ViewInvariant &invariant;
  FamilyState &state;
  TermContext &terms;
  std::optional<size_t> pointsInLedgers;
};

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_INVARIANTFACTS_H
