//===- InvariantFacts.cpp - The invariant of a proof, for a solver --------===//

#include "InvariantFacts.h"

using namespace llvm;

namespace tenon {

const ViewTable &InvariantFacts::tableOf(const StatePoints &members) const {
  return invariant.tables.at(FamilyTuple(map_range(members, std::mem_fn(&StatePoint::family))));
}

InvariantFacts::Code InvariantFacts::codeOf(const PlacedDifference &difference, const StatePoints &members,
                                            Reader read) const {
  auto valueOf = [&](FieldId field, unsigned place) {
    if (field == NoField)
      return terms.integer(0);
    const StatePoint *point = state.system.fields[field].isColumn ? members[place] : nullptr;
    return state.numberOf(read ? read(field, point) : state.valueOf(field, point));
  };
  auto isLive = [&](FieldId number, unsigned place) {
    const Field *field = number == NoField ? nullptr : &state.system.fields[number];
    if (!field || field->location == NoField || field->isLiveAt.all())
      return terms.boolean(true);
    Term location = valueOf(field->location, place);
    SmallVector<Term> cases;
    for (unsigned at : field->isLiveAt.set_bits())
      cases.push_back(state.isWithin(location, at, at));
    return terms.orOf(cases);
  };
  Term left = valueOf(difference.left.field, difference.leftPlace);
  Term right = valueOf(difference.right.field, difference.rightPlace);
  return {terms.andOf({isLive(difference.left.field, difference.leftPlace),
                       isLive(difference.right.field, difference.rightPlace)}),
          state.normalized(terms.subtract(left, right))};
}

Term InvariantFacts::isRowOf(const CodeDiagram &rows, const StatePoints &members, Reader read) const {
  ArrayRef<PlacedDifference> differences = tableOf(members).differences;
  SmallVector<Code> codes;
  for (const PlacedDifference &difference : differences)
    codes.push_back(codeOf(difference, members, read));
  auto isBetween = [&](size_t level, ViewCode low, ViewCode high) {
    if (low == DeadCode)
      return terms.notOf(codes[level].isLive);
    auto from = low == differences[level].low ? std::nullopt : std::optional<int64_t>(low);
    auto to = high == differences[level].high ? std::nullopt : std::optional<int64_t>(high);
    return terms.andOf({codes[level].isLive, state.isWithin(codes[level].difference, from, to)});
  };
  DenseMap<std::tuple<size_t, ViewCode, ViewCode>, Term> tests;
  return rows.condition(terms, [&](size_t level, ViewCode low, ViewCode high) {
    Term &test = tests[{level, low, high}];
    if (!test)
      test = isBetween(level, low, high);
    return test;
  });
}

Term InvariantFacts::isView(const StatePoints &members, Reader read) const {
  return isRowOf(tableOf(members).rows, members, read);
}

void InvariantFacts::assumeView(const StatePoints &points) {
  SmallVector<Term> premises;
  for (const StatePoint *point : points)
    premises.push_back(state.isMember(*point));
  for (size_t i = 1; i < points.size(); ++i)
    if (points[i - 1]->family == points[i]->family)
      premises.push_back(terms.less(points[i - 1]->position, points[i]->position));
  Term areSortedMembers = terms.andOf(premises);
  state.assume(terms.implies(areSortedMembers, isView(points)));
}

bool InvariantFacts::isViewInSolution(const StatePoints &members) const {
  const ViewTable &table = tableOf(members);
  SmallVector<ViewCode> row;
  for (const PlacedDifference &difference : table.differences) {
    Code code = codeOf(difference, members, {});
    row.push_back(state.isTrueInSolution(code.isLive) ? difference.codeOf(state.valueInSolution(code.difference))
                                                      : DeadCode);
  }
  return table.rows.contains(row);
}

void InvariantFacts::refineViews(const StatePoints &members) {
  for (unsigned size = 0; size <= invariant.proof.members && !state.hasNewFacts(); ++size)
    forEachCombination(size, members.size(), [&](ArrayRef<unsigned> choice) {
      StatePoints chosen;
      for (unsigned place : choice)
        chosen.push_back(members[place]);
      if (!state.hasNewFacts() && !isViewInSolution(chosen))
        assumeView(chosen);
    });
}

/// Returns the sum of all threads' shares of a counter. The shares of the threads that the query does not mention are only bounded, by their range in the one-thread views.
Term InvariantFacts::totalOf(FieldId share) {
  FamilyId family = state.system.fields[share].family;
  DistinctSum named(state);
  for (const StatePoint &point : state.allPoints())
    if (point.family == family)
      named.add(point.position, state.isMember(point), point.elements.at(share));
  Term rest = state.symbol(), others = terms.subtract(state.countOf(family), named.count);
  SmallVector<Term> cases{
      terms.andOf({state.isWithin(state.countOf(family), std::nullopt, 0), state.isWithin(rest, 0, 0)})};
  for (const ShareRange &range : invariant.shareRanges.at(share))
    cases.push_back(terms.andOf(
        {isRowOf(range.sharedRows, {}, {}), named.isPossibleRemainder(rest, others, range.low, range.high)}));
  state.assume(terms.orOf(cases));
  return terms.add(named.total, rest);
}

void InvariantFacts::refineLedgers() {
  if (pointsInLedgers == state.allPoints().size())
    return;
  pointsInLedgers = state.allPoints().size();
  for (const Ledger &ledger : state.system.ledgers) {
    Term total = state.scalar(ledger.base);
    for (FieldId share : ledger.shares)
      total = terms.add(total, totalOf(share));
    state.assume(terms.equal(state.scalar(ledger.counter), total));
  }
}

} // namespace tenon
