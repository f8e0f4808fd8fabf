//===- ViewInvariant.cpp - A proof's invariant, for certificates ----------===//

#include "ViewInvariant.h"

#include "llvm/ADT/Sequence.h"

using namespace llvm;

namespace tenon {

void forEachCombination(unsigned size, unsigned count, function_ref<void(ArrayRef<unsigned>)> visit) {
  if (size == 0)
    return visit({});
  for (unsigned last = size - 1; last < count; ++last)
    forEachCombination(size - 1, last, [&](ArrayRef<unsigned> front) {
      SmallVector<unsigned, 4> choice(front);
      choice.push_back(last);
      visit(choice);
    });
}

ViewCode PlacedDifference::codeOf(const Rational &value) const {
  return static_cast<ViewCode>(
      static_cast<int64_t>(std::clamp(value.numerator, DynamicAPInt(low), DynamicAPInt(high))));
}

static std::vector<PlacedDifference> placedDifferencesOf(const ViewShape &shape, ArrayRef<FamilyId> families) {
  std::vector<PlacedDifference> placed;
  auto place = [&](ArrayRef<FieldDifference> differences, unsigned earlier, unsigned later) {
    for (const FieldDifference &one : differences)
      placed.push_back({one, one.left.isOfLaterMember ? later : earlier, one.right.isOfLaterMember ? later : earlier});
  };
  place(shape.shared, 0, 0);
  for (unsigned later = 0; later < families.size(); ++later) {
    place(shape.perMember[families[later]], later, later);
    for (unsigned earlier = 0; earlier < later; ++earlier)
      place(shape.perPair[families[earlier]][families[later]], earlier, later);
  }
  return placed;
}

/// Returns the values of a view, restricted to the threads in `members`, in the order of viewDifferencesOf().
static CodeDiagram::Row rowOfMembers(const ViewCodes &view, ArrayRef<unsigned> members) {
  CodeDiagram::Row row = view.shared;
  for (auto [count, later] : enumerate(members)) {
    append_range(row, view.members[later]);
    for (unsigned earlier : members.take_front(count))
      append_range(row, view.pairs[pairNumber(earlier, later)]);
  }
  return row;
}

static std::vector<ShareRange> rangesOfShare(FieldId share, const ViewProof &proof) {
  using Extremes = std::pair<ViewCode, ViewCode>;
  const Field &field = proof.system.fields[share];
  ArrayRef<FieldDifference> differences = proof.shape.perMember[field.family];
  const FieldDifference *kept = find_if(
      differences, [&](const FieldDifference &one) { return one.left.field == share && one.right.field == NoField; });
  assert(kept != differences.end() && field.location == NoField && "a view always has the shares of its members");

  std::map<CodeDiagram::Row, Extremes> extremes;
  for (const ViewCodes &view : proof.views) {
    if (view.families != FamilyTuple{field.family})
      continue;
    ViewCode code = view.members.front()[kept - differences.begin()];
    Extremes &known = extremes.try_emplace(view.shared, code, code).first->second;
    known = {std::min(known.first, code), std::max(known.second, code)};
  }
  std::map<Extremes, std::vector<CodeDiagram::Row>> rowsWith;
  for (const auto &[row, codes] : extremes)
    rowsWith[codes].push_back(row);

  std::vector<ShareRange> ranges;
  for (auto &[codes, rows] : rowsWith) {
    ShareRange &range = ranges.emplace_back();
    range.sharedRows = CodeDiagram(std::move(rows));
    if (codes.first > kept->low)
      range.low = codes.first;
    if (codes.second < kept->high)
      range.high = codes.second;
  }
  return ranges;
}

ViewInvariant::ViewInvariant(const ViewProof &proof) : proof(proof) {
  std::map<FamilyTuple, std::vector<CodeDiagram::Row>> rows;
  for (const ViewCodes &view : proof.views)
    rows[view.families].push_back(rowOfMembers(view, to_vector(seq<unsigned>(view.families.size()))));
  SmallVector<FamilyTuple> pending(1);
  while (!pending.empty()) {
    FamilyTuple families = pending.pop_back_val();
    tables[families] = {placedDifferencesOf(proof.shape, families), CodeDiagram(std::move(rows[families]))};
    if (families.size() == proof.members)
      continue;
    for (FamilyId next = families.empty() ? 0 : families.back(); next < proof.system.families.size(); ++next)
      pending.emplace_back(families).push_back(next);
  }
  for (const Ledger &ledger : proof.system.ledgers)
    for (FieldId share : ledger.shares)
      shareRanges[share] = rangesOfShare(share, proof);
}

bool ViewInvariant::isDownwardClosed() const {
  bool hasAll = true;
  for (const ViewCodes &view : proof.views) {
    if (view.families.empty())
      continue;
    forEachCombination(view.families.size() - 1, view.families.size(), [&](ArrayRef<unsigned> members) {
      FamilyTuple families;
      for (unsigned member : members)
        families.push_back(view.families[member]);
      hasAll &= tables.at(families).rows.contains(rowOfMembers(view, members));
    });
  }
  return hasAll;
}

} // namespace tenon
