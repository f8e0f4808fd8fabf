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

ClampedValue DifferenceInView::clampToWindow(const Rational &value) const {
  return static_cast<ClampedValue>(
      static_cast<int64_t>(std::clamp(value.numerator, DynamicAPInt(low), DynamicAPInt(high))));
}

static std::vector<DifferenceInView> viewDifferencesOf(const ViewShape &shape, ArrayRef<FamilyId> families) {
  std::vector<DifferenceInView> placed;
  auto place = [&](ArrayRef<FieldDifference> differences, unsigned earlier, unsigned later) {
    for (const FieldDifference &one : differences)
      placed.push_back({one, one.left.isOfLaterThread ? later : earlier, one.right.isOfLaterThread ? later : earlier});
  };
  place(shape.sharedDifferences, 0, 0);
  for (unsigned later = 0; later < families.size(); ++later) {
    place(shape.threadDifferences[families[later]], later, later);
    for (unsigned earlier = 0; earlier < later; ++earlier)
      place(shape.pairDifferences[families[earlier]][families[later]], earlier, later);
  }
  return placed;
}

/// Returns the values of a view, restricted to the threads in `members`, in the order of viewDifferencesOf().
static ViewDiagram::Row rowProjectedOnto(const ViewValues &view, ArrayRef<unsigned> members) {
  ViewDiagram::Row row = view.sharedValues;
  for (auto [count, later] : enumerate(members)) {
    append_range(row, view.threadValues[later]);
    for (unsigned earlier : members.take_front(count))
      append_range(row, view.pairValues[pairNumber(earlier, later)]);
  }
  return row;
}

static std::vector<ShareRange> rangesOfShare(FieldId share, const ViewProof &proof) {
  using Extremes = std::pair<ClampedValue, ClampedValue>;
  const Field &field = proof.system.fields[share];
  ArrayRef<FieldDifference> differences = proof.shape.threadDifferences[field.family];
  const FieldDifference *kept = find_if(
      differences, [&](const FieldDifference &one) { return one.left.field == share && one.right.field == NoField; });
  assert(kept != differences.end() && field.ownerLocationField == NoField &&
         "a view always has the shares of its members");

  std::map<ViewDiagram::Row, Extremes> extremes;
  for (const ViewValues &view : proof.views) {
    if (view.threadFamilies != FamilyTuple{field.family})
      continue;
    ClampedValue code = view.threadValues.front()[kept - differences.begin()];
    Extremes &known = extremes.try_emplace(view.sharedValues, code, code).first->second;
    known = {std::min(known.first, code), std::max(known.second, code)};
  }
  std::map<Extremes, std::vector<ViewDiagram::Row>> rowsWith;
  for (const auto &[row, codes] : extremes)
    rowsWith[codes].push_back(row);

  std::vector<ShareRange> ranges;
  for (auto &[codes, rows] : rowsWith) {
    ShareRange &range = ranges.emplace_back();
    range.sharedRows = ViewDiagram(std::move(rows));
    if (codes.first > kept->low)
      range.low = codes.first;
    if (codes.second < kept->high)
      range.high = codes.second;
  }
  return ranges;
}

ViewInvariant::ViewInvariant(const ViewProof &proof) : proof(proof) {
  std::map<FamilyTuple, std::vector<ViewDiagram::Row>> rows;
  for (const ViewValues &view : proof.views)
    rows[view.threadFamilies].push_back(rowProjectedOnto(view, to_vector(seq<unsigned>(view.threadFamilies.size()))));
  SmallVector<FamilyTuple> pending(1);
  while (!pending.empty()) {
    FamilyTuple families = pending.pop_back_val();
    viewsByFamilies[families] = {viewDifferencesOf(proof.shape, families), ViewDiagram(std::move(rows[families]))};
    if (families.size() == proof.threadsPerView)
      continue;
    for (FamilyId next = families.empty() ? 0 : families.back(); next < proof.system.families.size(); ++next)
      pending.emplace_back(families).push_back(next);
  }
  for (const CounterDecomposition &decomposition : proof.system.counterDecompositions)
    for (FieldId share : decomposition.shares)
      shareRanges[share] = rangesOfShare(share, proof);
}

bool ViewInvariant::isDownwardClosed() const {
  bool hasAll = true;
  for (const ViewValues &view : proof.views) {
    if (view.threadFamilies.empty())
      continue;
    forEachCombination(view.threadFamilies.size() - 1, view.threadFamilies.size(), [&](ArrayRef<unsigned> members) {
      FamilyTuple families;
      for (unsigned member : members)
        families.push_back(view.threadFamilies[member]);
      hasAll &= viewsByFamilies.at(families).rows.contains(rowProjectedOnto(view, members));
    });
  }
  return hasAll;
}

} // namespace tenon
