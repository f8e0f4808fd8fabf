//===- Gaps.cpp - The numbers that an enumeration lacks -------------------===//

#include "tenon/IR/Types/DataType.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/Sequence.h"

using namespace llvm;

namespace tenon {

static ScalarBounds scalarBetween(uint64_t scalar, int64_t low, int64_t high) {
  return {scalar, DynamicAPInt(low), DynamicAPInt(high)};
}

/// Appends to `all` the cases in which a part of `type`, starting at the scalar `first`, holds a number that its `enum`
/// lacks. Each case includes `around`, the bounds under which the part is in use.
static void addGaps(DataType type, uint64_t first, const EnumGap &around, std::vector<EnumGap> &all) {
  if (!type.hasGaps())
    return;
  auto with = [&](const ScalarBounds &bounds) {
    EnumGap narrower = around;
    narrower.push_back(bounds);
    return narrower;
  };
  if (type.isScalar()) {
    for (auto [below, above] : zip(type.enumeratorNumbers(), drop_begin(type.enumeratorNumbers())))
      if (below + 1 != above)
        all.push_back(with({first, below + 1, above - 1}));
  } else if (type.isSet()) {
    std::vector<EnumGap> inner = gapsOf(type.element());
    for (uint32_t flag : seq(type.size()))
      if (liesInGap(type.element().valueAt(DynamicAPInt(flag)), inner))
        all.push_back(with(scalarBetween(first + flag, 1, 1)));
  } else if (type.isUnion()) {
    for (uint32_t tag : seq(type.variantCount()))
      for (uint32_t field : type.fieldsOfAlternative(tag))
        addGaps(type.part(field), first + type.offsetOf(field), with(scalarBetween(first, tag, tag)), all);
  } else if (type.hasVariants()) {
    for (uint32_t slot : seq(type.slotCount()))
      addGaps(type.element(), first + type.offsetOfSlot(slot), with(scalarBetween(first, slot + 1, type.size())), all);
  } else {
    for (uint32_t part : seq(type.partCount()))
      addGaps(type.part(part), first + type.offsetOf(part), around, all);
  }
}

std::vector<EnumGap> gapsOf(DataType type) {
  std::vector<EnumGap> all;
  addGaps(type, 0, {}, all);
  return all;
}

bool liesInGap(ArrayRef<Rational> value, ArrayRef<EnumGap> gaps) {
  auto holds = [&](const ScalarBounds &bounds) {
    const DynamicAPInt &number = value[static_cast<size_t>(bounds.scalarIndex)].numerator;
    return bounds.low <= number && number <= bounds.high;
  };
  return any_of(gaps, [&](const EnumGap &gap) { return all_of(gap, holds); });
}

} // namespace tenon
