//===- FamilyState.h - A symbolic state of any size, for a solver ---------===//
//
// The state has a symbol for each scalar, and for the elements of the columns (FamilySystem.h) at some *points*. A
// point is a term for a position in a family. It may equal another point, or lie outside the family. *Facts* are
// constraints on the symbols.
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

/// A term for each field.
using FieldValues = std::map<FieldId, Term>;

struct StatePoint {
  FamilyId family = NoFamily;
  Term position = nullptr;
  FieldValues elements = {};
  bool isOrderedMember = false; ///< True if the point comes from FamilyState::addMember().
};
using StatePoints = std::vector<const StatePoint *>;

class FamilyState {
public:
  /// The ID of the first variable that is used as a symbol.
  static constexpr VariableId FirstSymbol = 2 * FirstInput;

  /// The context's terms must include those of the system. The `fixed` scalars get these values instead of symbols.
  FamilyState(const FamilySystem &system, SmtContext &context, int64_t leastSize, FieldValues fixed);

  Term symbol(const Sort &sort = Sort::integer()) { return terms.variable(nextSymbol++, sort); }
  Term scalar(FieldId field) const { return scalars.at(field); }
  /// Returns the value of a field. `point` is null unless the field is a column.
  Term valueOf(FieldId field, const StatePoint *point) const {
    return point ? point->elements.at(field) : scalar(field);
  }
  /// Adds an arbitrary member, at a position after those of the family's earlier added members.
  const StatePoint &addMember(FamilyId family, FieldValues fixed);
  const StatePoint &pointAt(FamilyId family, Term position);
  const std::deque<StatePoint> &allPoints() const { return points; }

  Term countOf(FamilyId family) const;
  Term isMember(const StatePoint &point) const;
  /// Returns the condition that two integers are equal. It is a constant if their difference is, or if both are ordered
  /// members.
  Term equalityOf(Term a, Term b) const;
  /// Returns an integer term in a canonical form, which all equal sums share.
  Term normalized(Term number) const;
  /// Converts a value of any sort to an integer.
  Term numberOf(Term value) const;
  Term isWithin(Term value, std::optional<int64_t> low, std::optional<int64_t> high) const;

  /// Adds a fact. The solver gets it only with the next check, so the current solution stays readable.
  void assume(Term fact) { newFacts.push_back(fact); }
  void assumeWithin(Term value, std::optional<int64_t> low, std::optional<int64_t> high);
  /// Returns a symbol for a number, constrained only by the bounds that follow from assumeWithin().
  Term symbolFor(Term number);
  bool hasNewFacts() const { return !newFacts.empty(); }
  SmtAnswer check(const Budget &budget);

  /// valueInSolution() and isTrueInSolution() evaluate a term in the solution of the last check. That only guides the
  /// choice of further facts.
  Rational valueInSolution(Term term) const;
  bool isTrueInSolution(Term condition) const { return valueInSolution(condition).numerator != 0; }
  /// Returns one point for each distinct member that the points denote in the solution, sorted by family and position.
  StatePoints membersInSolution() const;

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

/// A sum in which each index counts once, although several index terms may have the same value.
struct DistinctSum {
  explicit DistinctSum(const FamilyState &state) : state(state), total(state.terms.integer(0)), count(total) {}

  /// Returns the condition that `index` differs from all indices added so far.
  Term differsFromAll(Term index) const;
  /// Adds a summand, and returns the condition under which it counts. Equal indices must agree on `exists`.
  Term add(Term index, Term exists, Term summand);
  /// Returns the condition that `rest` can be the sum of `others` summands that lie within the bounds.
  Term isPossibleRemainder(Term rest, Term others, std::optional<int64_t> low, std::optional<int64_t> high) const;

  const FamilyState &state;
  Term total, count;
  std::vector<Term> indices;
};

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_FAMILYSTATE_H
