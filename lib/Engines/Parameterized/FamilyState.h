//===- FamilyState.h - Any state of any size, for a solver ----------------===//
//
// The state has a symbol for each scalar, and for the elements of the columns at some *points*. A point is a term for a
// position in a family. It may be equal to another, or lie outside of the family. *Facts* are conditions on symbols.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_PARAMETERIZED_FAMILYSTATE_H
#define TENON_LIB_ENGINES_PARAMETERIZED_FAMILYSTATE_H

#include "FamilySystem.h"

#include "tenon/Core/Program/Clean.h"
#include "tenon/Core/Solver/Smt.h"

#include <deque>
#include <map>

namespace tenon {

/// Terms by field.
using FieldValues = std::map<FieldId, Term>;

struct StatePoint {
  FamilyId family = NoFamily;
  Term position = nullptr;
  FieldValues elements = {};
  bool isOrdered = false; ///< It stems from FamilyState::addMember().
};
using StatePoints = std::vector<const StatePoint *>;

class FamilyState {
public:
  /// Symbols are the variables from this one on.
  static constexpr VariableId FirstSymbol = 2 * FirstInput;

  /// The terms of the context include those of the system. The `fixed` scalars have these values in place of symbols.
  FamilyState(const FamilySystem &system, SmtContext &context, int64_t leastSize, FieldValues fixed);

  Term symbol(const Sort &sort = Sort::integer()) { return terms.variable(nextSymbol++, sort); }
  Term scalar(FieldId field) const { return scalars.at(field); }
  /// The point is null unless the field is a column.
  Term valueOf(FieldId field, const StatePoint *point) const {
    return point ? point->elements.at(field) : scalar(field);
  }
  /// Any member behind those that this has added to the family before.
  const StatePoint &addMember(FamilyId family, FieldValues fixed);
  const StatePoint &pointAt(FamilyId family, Term position);
  const std::deque<StatePoint> &allPoints() const { return points; }

  Term countOf(FamilyId family) const;
  Term isMember(const StatePoint &point) const;
  /// Whether two integers are equal. It is a constant if their difference is, or if they are ordered members.
  Term isSame(Term a, Term b) const;
  /// An integer in the one form that all equal sums have.
  Term normalized(Term number) const;
  /// A value of any sort as an integer.
  Term numberOf(Term value) const;
  Term isWithin(Term value, std::optional<int64_t> low, std::optional<int64_t> high) const;

  /// The solver gets the fact with the next check, so the present solution can still be read.
  void assume(Term fact) { newFacts.push_back(fact); }
  void assumeWithin(Term value, std::optional<int64_t> low, std::optional<int64_t> high);
  /// A symbol for a number, of which only the bounds are known that follow from assumeWithin().
  Term symbolFor(Term number);
  bool hasNewFacts() const { return !newFacts.empty(); }
  SmtAnswer check(const Budget &budget);

  /// These read the solution of the last check. It only guides the choice of further facts.
  Rational solved(Term term) const;
  bool isSolvedAsTrue(Term condition) const { return solved(condition).numerator != 0; }
  /// The first point of each member that has one, sorted by family and position.
  StatePoints solvedMembers() const;

  const FamilySystem &system;
  TermContext &terms;

private:
  const StatePoint &addPoint(StatePoint point);
  void addValue(FieldValues &values, FieldId field);
  Term isAtMost(Term number, int64_t bound) const;

  SmtSolver solver;
  RangeSimplifier intervals{{}, terms};
  VariableId nextSymbol = FirstSymbol;
  FieldValues scalars;
  std::deque<StatePoint> points;
  std::vector<Term> newFacts;
};

/// A sum in which each index counts once, although the terms of several may be equal.
struct DistinctSum {
  explicit DistinctSum(const FamilyState &state) : state(state), total(state.terms.integer(0)), count(total) {}

  /// The condition that an index is none of those so far.
  Term lacks(Term index) const;
  /// Returns the condition under which the summand counts. Equal indices must agree on `exists`.
  Term add(Term index, Term exists, Term summand);
  /// The condition that `rest` can be the sum of `others` summands within the bounds.
  Term boundsRest(Term rest, Term others, std::optional<int64_t> low, std::optional<int64_t> high) const;

  const FamilyState &state;
  Term total, count;
  std::vector<Term> indices;
};

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_FAMILYSTATE_H
