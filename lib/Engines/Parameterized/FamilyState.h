//===- FamilyState.h - A symbolic state of any size, for a solver ---------===//
//
// The state has a solver symbol for each scalar field. The per-thread arrays (the columns of FamilySystem.h) have
// symbols only for a few threads, also called *points* (SymbolicThread). The index of such a thread is a term, which
// may equal the index of another or be out of range. *Facts* are constraints on the symbols.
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

struct SymbolicThread {
  FamilyId family = NoFamily;
  Term position = nullptr;
  FieldValues fieldValues = {};
  bool isOrderedMember = false; ///< True if the thread was made by FamilyState::addOrderedMember(), so that its index
                                ///< is known to be valid.
};
using SymbolicThreads = std::vector<const SymbolicThread *>;

class FamilyState {
public:
  /// The first variable ID that is used for solver symbols.
  static constexpr VariableId FirstSymbol = 2 * FirstInput;

  /// The terms of `context` must include those of the system. The scalar fields in `fixed` get the given values instead
  /// of symbols.
  FamilyState(const FamilySystem &system, SmtContext &context, int64_t leastSize, FieldValues fixed);

  Term freshSymbol(const Sort &sort = Sort::integer()) { return terms.variable(nextSymbol++, sort); }
  Term scalar(FieldId field) const { return scalars.at(field); }
  /// Returns the value of a field. `point` selects the thread if the field is a per-thread array, and is null
  /// otherwise.
  Term valueOf(FieldId field, const SymbolicThread *point) const {
    return point ? point->fieldValues.at(field) : scalar(field);
  }
  /// Adds an arbitrary thread of the family, with a greater index than the threads that earlier calls have added to
  /// that family.
  const SymbolicThread &addOrderedMember(FamilyId family, FieldValues fixed);
  const SymbolicThread &threadAt(FamilyId family, Term position);
  const std::deque<SymbolicThread> &allThreads() const { return symbolicThreads; }

  Term threadCountOf(FamilyId family) const;
  Term isIndexInFamily(const SymbolicThread &point) const;
  /// Returns the condition `a == b` for integers. It is folded to a constant if `a - b` is constant, or if `a` and `b`
  /// are the indices of two threads from addOrderedMember().
  Term equalityOf(Term a, Term b) const;
  /// Returns an integer term in a canonical form, which all equal sums share.
  Term normalized(Term number) const;
  /// Converts a value of any sort to an integer.
  Term toInteger(Term value) const;
  Term isWithin(Term value, std::optional<int64_t> low, std::optional<int64_t> high) const;

  /// Adds a constraint. The solver gets it only with the next check(), so the current solution stays readable.
  void assume(Term fact) { newFacts.push_back(fact); }
  void assumeWithin(Term value, std::optional<int64_t> low, std::optional<int64_t> high);
  /// Returns a fresh symbol that over-approximates `number`. It is constrained only by the interval that follows from
  /// earlier calls of assumeWithin().
  Term boundedSymbolFor(Term number);
  bool hasNewFacts() const { return !newFacts.empty(); }
  SmtAnswer check(const Budget &budget);

  /// valueInSolution() and isTrueInSolution() evaluate a term in the solution of the last check(). Their results only
  /// guide which constraints are added next.
  Rational valueInSolution(Term term) const;
  bool isTrueInSolution(Term condition) const { return valueInSolution(condition).numerator != 0; }
  /// Returns one SymbolicThread for each distinct thread that the symbolic indices denote in the solver's solution,
  /// sorted by family and index.
  SymbolicThreads threadsInSolution() const;

  const FamilySystem &system;
  TermContext &terms;

private:
  const SymbolicThread &addThread(SymbolicThread point);
  void addSymbolForField(FieldValues &values, FieldId field);
  Term isAtMost(Term number, int64_t bound) const;

  SmtSolver solver;
  RangeSimplifier intervals{{}, terms};
  VariableId nextSymbol = FirstSymbol;
  FieldValues scalars;
  std::deque<SymbolicThread> symbolicThreads;
  std::vector<Term> newFacts;
};

/// A sum in which each index counts once, although several index terms may have the same value.
struct DistinctSum {
  explicit DistinctSum(const FamilyState &state) : state(state), total(state.terms.integer(0)), count(total) {}

  /// Returns the condition that `index` differs from all indices added so far.
  Term differsFromAll(Term index) const;
  /// Adds `summand` to the sum, provided that `exists` holds and `index` differs from all earlier indices. Returns that
  /// condition. Equal indices must agree on `exists`.
  Term add(Term index, Term exists, Term summand);
  /// Returns the condition that `rest` can be the sum of `others` many numbers, each between `low` and `high`.
  Term isPossibleRemainder(Term rest, Term others, std::optional<int64_t> low, std::optional<int64_t> high) const;

  const FamilyState &state;
  Term total, count;
  std::vector<Term> indices;
};

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_FAMILYSTATE_H
