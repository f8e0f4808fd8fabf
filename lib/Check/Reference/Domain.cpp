//===- Domain.cpp - The values that an index ranges over ------------------===//
//
// Values are enumerated in the order of their labels. Permutations are ordered by the positions in their operand, and
// subsets like the values of a `set<T>`.
//
//===----------------------------------------------------------------------===//

#include "Domain.h"

#include "Containers.h"

#include "llvm/ADT/STLExtras.h"

#include <algorithm>

using namespace llvm;

namespace tenon::reference {

/// Returns the parts of a value that are in use, given its *variant*: the length of a list, the presence of an option,
/// or the tag of a union. For a plain record or array, these are all parts.
static std::vector<Datum *> activePartsOf(Datum &value) {
  const Type &type = *value.type;
  std::vector<Datum *> free;
  for (auto [i, part] : enumerate(type.isSequence() ? value.parts.back().parts : value.parts))
    if (type.shape == Type::Shape::Plain ||
        (type.isSequence() ? i < tagOrLengthOf(value)
         : isOption(&type) ? i == 1 && !isNone(value)
                           : is_contained(type.partsOfUnionTag[tagOrLengthOf(value)], i)))
      free.push_back(&part);
  return free;
}

static Integer valueCountOf(const Type &type);

/// Advances a list to its next length, an option from `none` to a value, or a union to its next tag. Returns false if
/// the value already has the last one.
static bool advanceToNextVariant(Datum &value) {
  Rational &variant = value.parts.front().number;
  if (value.type->shape == Type::Shape::Plain || variant.numerator == value.type->part(0).bounds->second)
    return false;
  variant = variant.numerator + 1;
  return true;
}

static Integer valueCountOfVariant(Datum &value) {
  Integer count(1);
  for (const Datum *part : activePartsOf(value))
    count *= valueCountOf(*part->type);
  return count;
}

static Integer valueCountOf(const Type &type) {
  if (!type.isCompound())
    return std::max(type.bounds->second - type.bounds->first + 1, Integer(0));
  Datum value = Datum::filledWithKind(type, Datum::Kind::Number);
  Integer count = valueCountOfVariant(value);
  while (advanceToNextVariant(value))
    count += valueCountOfVariant(value);
  return count;
}

/// Sets `value` to the n-th value of its type, where n is `position`. The last scalar of a record changes fastest.
static void setToNthValue(Integer position, Datum &value) {
  if (!value.type->isCompound())
    value.number = value.type->bounds->first + position;
  for (; value.type->shape != Type::Shape::Plain && position >= valueCountOfVariant(value); advanceToNextVariant(value))
    position -= valueCountOfVariant(value);
  for (std::vector<Datum *> parts = activePartsOf(value); Datum * part : reverse(parts)) {
    Integer count = valueCountOf(*part->type);
    setToNthValue(position % count, *part);
    position /= count;
  }
}

uint32_t Domain::size() const {
  if (!type)
    return explicitValues.size();
  if (!membershipFlags.empty())
    return membershipFlags.size();
  return static_cast<uint32_t>(static_cast<int64_t>(std::min(valueCountOf(*type), Integer(UINT32_MAX))));
}

Datum Domain::operator[](uint32_t position) const {
  if (!type)
    return explicitValues[position];
  Datum value = Datum::filledWithKind(*type, Datum::Kind::Number);
  setToNthValue(Integer(position), value);
  return value;
}

Datum Domain::includesPosition(uint32_t position) const {
  if (!membershipFlags.empty())
    return membershipFlags[position];
  return type || !explicitValues[position].containsKind(Datum::Kind::Undefined) ? Datum::ofBool(true) : Datum();
}

static bool hasEnumWithGaps(const Type &type) {
  return !type.sparseEnumValues.empty() || (type.setElementType && hasEnumWithGaps(*type.setElementType)) ||
         any_of(make_pointee_range(type.parts), hasEnumWithGaps);
}

bool hasOnlyValidEnumValues(const Datum &value) {
  if (!value.type || !hasEnumWithGaps(*value.type))
    return true;
  if (value.kind != Datum::Kind::Parts)
    return value.kind != Datum::Kind::Number || is_contained(value.type->sparseEnumValues, value.number.numerator);
  if (value.type->setElementType)
    return all_of(membersIn(value), hasOnlyValidEnumValues);
  Datum whole = value;
  return all_of(make_pointee_range(activePartsOf(whole)), hasOnlyValidEnumValues);
}

bool isCanonicalValue(const Datum &row) {
  std::optional<Datum> value = convert(row, *row.type);
  return value && (!row.type->isCompound() || row.labelWords() == value->labelWords()) && hasOnlyValidEnumValues(row);
}

static bool hasSortedSet(const Type &type) {
  return type.shape == Type::Shape::SortedSet || any_of(make_pointee_range(type.parts), hasSortedSet);
}

Domain canonicalValuesOf(const Type &type) {
  Domain all(type);
  if (!hasEnumWithGaps(type) && !hasSortedSet(type))
    return all;
  std::vector<Datum> members;
  for (const Integer &number : type.sparseEnumValues)
    members.push_back(Datum::ofNumber(number, type));
  for (uint32_t position = 0, count = type.isCompound() ? all.size() : 0; position < count; ++position)
    if (isCanonicalValue(all[position]))
      members.push_back(all[position]);
  return Domain(std::move(members));
}

} // namespace tenon::reference
