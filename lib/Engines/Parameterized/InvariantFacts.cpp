//===- InvariantFacts.cpp - The invariant of a proof, for a solver --------===//

#include "InvariantFacts.h"

using namespace llvm;

namespace tenon {

const ViewTable &InvariantFacts::tableOf(const SymbolicThreads &members) const {
  return invariant.viewsByFamilies.at(FamilyTuple(map_range(members, std::mem_fn(&SymbolicThread::family))));
}

InvariantFacts::DifferenceTerms InvariantFacts::termsOfDifference(const DifferenceInView &difference,
                                                                  const SymbolicThreads &members,
                                                                  FieldReader read) const {
  auto valueOf = [&](FieldId field, unsigned place) {
    if (field == NoField)
      return terms.integer(0);
    const SymbolicThread *point = state.system.fields[field].isPerThread ? members[place] : nullptr;
    return state.toInteger(read ? read(field, point) : state.valueOf(field, point));
  };
  auto isLive = [&](FieldId number, unsigned place) {
    const Field *field = number == NoField ? nullptr : &state.system.fields[number];
    if (!field || field->ownerLocationField == NoField || field->isLiveAt.all())
      return terms.boolean(true);
    Term location = valueOf(field->ownerLocationField, place);
    SmallVector<Term> cases;
    for (unsigned at : field->isLiveAt.set_bits())
      cases.push_back(state.isWithin(location, at, at));
    return terms.orOf(cases);
  };
  Term left = valueOf(difference.left.field, difference.leftThread);
  Term right = valueOf(difference.right.field, difference.rightThread);
  return {terms.andOf({isLive(difference.left.field, difference.leftThread),
                       isLive(difference.right.field, difference.rightThread)}),
          state.normalized(terms.subtract(left, right))};
}

Term InvariantFacts::isRowOf(const ViewDiagram &rows, const SymbolicThreads &members, FieldReader read) const {
  ArrayRef<DifferenceInView> differences = tableOf(members).differences;
  SmallVector<DifferenceTerms> codes;
  for (const DifferenceInView &difference : differences)
    codes.push_back(termsOfDifference(difference, members, read));
  auto isBetween = [&](size_t level, ClampedValue low, ClampedValue high) {
    if (low == NotLiveValue)
      return terms.notOf(codes[level].isLive);
    auto from = low == differences[level].low ? std::nullopt : std::optional<int64_t>(low);
    auto to = high == differences[level].high ? std::nullopt : std::optional<int64_t>(high);
    return terms.andOf({codes[level].isLive, state.isWithin(codes[level].difference, from, to)});
  };
  DenseMap<std::tuple<size_t, ClampedValue, ClampedValue>, Term> tests;
  return rows.membershipCondition(terms, [&](size_t level, ClampedValue low, ClampedValue high) {
    Term &test = tests[{level, low, high}];
    if (!test)
      test = isBetween(level, low, high);
    return test;
  });
}

Term InvariantFacts::isView(const SymbolicThreads &members, FieldReader read) const {
  return isRowOf(tableOf(members).rows, members, read);
}

void InvariantFacts::assumeView(const SymbolicThreads &points) {
  SmallVector<Term> premises;
  for (const SymbolicThread *point : points)
    premises.push_back(state.isIndexInFamily(*point));
  for (size_t i = 1; i < points.size(); ++i)
    if (points[i - 1]->family == points[i]->family)
      premises.push_back(terms.less(points[i - 1]->position, points[i]->position));
  Term areSortedMembers = terms.andOf(premises);
  state.assume(terms.implies(areSortedMembers, isView(points)));
}

bool InvariantFacts::isViewInSolution(const SymbolicThreads &members) const {
  const ViewTable &table = tableOf(members);
  SmallVector<ClampedValue> row;
  for (const DifferenceInView &difference : table.differences) {
    DifferenceTerms code = termsOfDifference(difference, members, {});
    row.push_back(state.isTrueInSolution(code.isLive) ? difference.clampToWindow(state.valueInSolution(code.difference))
                                                      : NotLiveValue);
  }
  return table.rows.contains(row);
}

void InvariantFacts::refineViews(const SymbolicThreads &members) {
  for (unsigned size = 0; size <= invariant.proof.threadsPerView && !state.hasNewFacts(); ++size)
    forEachCombination(size, members.size(), [&](ArrayRef<unsigned> choice) {
      SymbolicThreads chosen;
      for (unsigned place : choice)
        chosen.push_back(members[place]);
      if (!state.hasNewFacts() && !isViewInSolution(chosen))
        assumeView(chosen);
    });
}

/// Returns the sum of all threads' shares of a counter. The shares of the threads that the query does not mention are
/// only bounded, by their range in the one-thread views.
Term InvariantFacts::sumOfShares(FieldId share) {
  FamilyId family = state.system.fields[share].family;
  DistinctSum named(state);
  for (const SymbolicThread &point : state.allThreads())
    if (point.family == family)
      named.add(point.position, state.isIndexInFamily(point), point.fieldValues.at(share));
  Term rest = state.freshSymbol(), others = terms.subtract(state.threadCountOf(family), named.count);
  SmallVector<Term> cases{
      terms.andOf({state.isWithin(state.threadCountOf(family), std::nullopt, 0), state.isWithin(rest, 0, 0)})};
  for (const ShareRange &range : invariant.shareRanges.at(share))
    cases.push_back(terms.andOf(
        {isRowOf(range.sharedRows, {}, {}), named.isPossibleRemainder(rest, others, range.low, range.high)}));
  state.assume(terms.orOf(cases));
  return terms.add(named.total, rest);
}

void InvariantFacts::assumeCounterEquations() {
  if (threadsInCounterEquations == state.allThreads().size())
    return;
  threadsInCounterEquations = state.allThreads().size();
  for (const CounterDecomposition &decomposition : state.system.counterDecompositions) {
    Term total = state.scalar(decomposition.base);
    for (FieldId share : decomposition.shares)
      total = terms.add(total, sumOfShares(share));
    state.assume(terms.equal(state.scalar(decomposition.counter), total));
  }
}

} // namespace tenon
