//===- Numbering.cpp - The positions of the values of a type --------------===//

#include "tenon/IR/Types/DataType.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/Sequence.h"

using namespace llvm;

namespace tenon {

static DynamicAPInt powerOf(DynamicAPInt factor, uint32_t exponent) {
  DynamicAPInt product(1);
  for (; exponent != 0; exponent /= 2) {
    if (exponent % 2 != 0)
      product *= factor;
    if (exponent > 1)
      factor = factor * factor;
  }
  return product;
}

/// Returns the parts that a value with this variant (a tag or a length) uses, each with the offset of its first scalar.
static std::vector<std::pair<DataType, uint64_t>> usedPartsOf(DataType type, uint32_t variant) {
  std::vector<std::pair<DataType, uint64_t>> digits;
  for (uint32_t part : seq(type.hasVariants() ? type.slotCount() : type.partCount()))
    if (!type.hasVariants())
      digits.emplace_back(type.part(part), type.offsetOf(part));
    else if (type.variantUsesSlot(variant, part))
      digits.emplace_back(type.slot(part), type.offsetOfSlot(part));
  return digits;
}

DynamicAPInt DataType::firstPositionOfVariant(uint32_t variant) const {
  DynamicAPInt sum(0);
  for (uint32_t earlier : seq(variant)) {
    DynamicAPInt product(1);
    if (isSequence())
      product = powerOf(element().valueCount(), earlier);
    else
      for (auto [type, offset] : usedPartsOf(*this, earlier))
        product *= type.valueCount();
    sum += product;
  }
  return sum;
}

DynamicAPInt DataType::valueCount() const {
  if (!isFinite())
    return DynamicAPInt(0);
  if (isScalar())
    return high() - low() + 1;
  return hasFields() ? firstPositionOfVariant(std::max(variantCount(), 1U)) : powerOf(part(0).valueCount(), size());
}

bool DataType::isEnumerable() const {
  constexpr uint32_t MaxFactors = 16;
  if (!isFinite() || isSortedSet())
    return false;
  if (size() > MaxFactors && (isSet() || !element().isEnumerable() || element().valueCount() > 1))
    return false;
  return all_of(parts(), std::mem_fn(&DataType::isEnumerable)) && valueCount() <= MaxEnumeratedValues;
}

std::vector<Rational> DataType::valueAt(DynamicAPInt position) const {
  if (isScalar())
    return {Rational(low() + position % valueCount())};
  std::vector<Rational> value = valueNearestZero();
  uint32_t variant = 0;
  while (variant + 1 < variantCount() && firstPositionOfVariant(variant + 1) <= position)
    value.front() = DynamicAPInt(++variant);
  position -= firstPositionOfVariant(variant);
  for (std::vector digits = usedPartsOf(*this, variant); auto [type, offset] : reverse(digits)) {
    DynamicAPInt count = type.valueCount();
    llvm::copy(type.valueAt(position % count), value.data() + offset);
    position /= count;
  }
  return value;
}

static DynamicAPInt uncheckedPositionOf(DataType type, ArrayRef<Rational> value) {
  if (type.isScalar())
    return value.front().numerator - type.low();
  uint32_t variant = type.hasVariants() ? int64_t(value.front().numerator) : 0;
  DynamicAPInt position(0);
  for (auto [part, offset] : usedPartsOf(type, variant))
    position = position * part.valueCount() + uncheckedPositionOf(part, value.drop_front(offset));
  return type.firstPositionOfVariant(variant) + position;
}

std::optional<DynamicAPInt> DataType::positionOf(ArrayRef<Rational> value) const {
  return containsValue(value) ? std::optional(uncheckedPositionOf(*this, value)) : std::nullopt;
}

} // namespace tenon
