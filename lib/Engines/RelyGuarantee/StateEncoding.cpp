//===- StateEncoding.cpp - Encodes states in BDD variables ----------------===//

#include "StateEncoding.h"

#include "tenon/Core/CompiledSteps/ListRoom.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/DenseSet.h"
#include "llvm/Support/raw_ostream.h"

using namespace llvm;

namespace tenon::rely {

static Bdd conjoinOverScalars(ArrayRef<const BddScalar *> scalars, function_ref<Bdd(const BddScalar *)> condition) {
  std::vector<Bdd> parts;
  append_range(parts, map_range(scalars, condition));
  return conjunctionOf(std::move(parts));
}

SymbolicValue symbolicValueOf(ArrayRef<const BddScalar *> scalars, TimeFrame frame) {
  SymbolicValue words;
  for (const BddScalar *scalar : scalars)
    (scalar->elementIndex == BddScalar::PaddingIndex ? words.defaultValue
                                                     : words.listedElements[scalar->elementIndex]) =
        scalar->value[frame];
  return words;
}

Bdd bitCubeOf(ArrayRef<const BddScalar *> scalars, TimeFrame frame) {
  return conjoinOverScalars(scalars, [&](const BddScalar *scalar) { return scalar->bitCube[frame]; });
}

Bdd allUnchanged(ArrayRef<const BddScalar *> scalars) {
  return conjoinOverScalars(scalars, [](const BddScalar *scalar) { return scalar->unchangedRelation; });
}

Bdd allInRange(ArrayRef<const BddScalar *> scalars, TimeFrame frame) {
  return conjoinOverScalars(scalars, [&](const BddScalar *scalar) { return scalar->isInRange(scalar->value[frame]); });
}

BddScalarList scalarsWithout(BddScalarList scalars, ArrayRef<const BddScalar *> dropped) {
  DenseSet<const BddScalar *> gone(dropped.begin(), dropped.end());
  llvm::erase_if(scalars, [&](const BddScalar *scalar) { return gone.contains(scalar); });
  return scalars;
}

Bdd substituteScalars(Bdd function, ArrayRef<const BddScalar *> from, ArrayRef<const BddScalar *> to, TimeFrame frame) {
  for (auto [old, fresh] : zip_equal(from, to))
    if (old != fresh)
      function = function.andExists(old->bitCube[frame], old->value[frame].equals(fresh->value[frame]));
  return function;
}

Bdd pickOneStep(Bdd steps, ArrayRef<const BddScalar *> scalars) {
  auto prefer = [&](const Bdd &condition) {
    if (steps.intersects(condition))
      steps &= condition;
  };
  for (const BddScalar *scalar : scalars)
    prefer(scalar->unchangedRelation);
  for (TimeFrame frame : {Before, After})
    for (const BddScalar *scalar : scalars) {
      const Word &value = scalar->value[frame];
      prefer(~value.isNegative());
      for (size_t i = value.width(); i-- > 0;)
        prefer(value[i].iff(value.isNegative()));
    }
  return steps;
}

static Sort scalarSortOf(const ProgramVariable &variable) {
  return variable.sort.kind == SortKind::Array ? variable.sort.elementSort() : variable.sort;
}

bool isUnboundedInt(const ProgramVariable &variable) {
  return scalarSortOf(variable).kind == SortKind::Int && !variable.low;
}

bool StateEncoding::isTruncatedListLength(const ProgramVariable &variable) const {
  return maxListLength != 0 && capacityOfLengthVariable(variable) > maxListLength;
}

std::pair<DynamicAPInt, DynamicAPInt> StateEncoding::boundsOf(const ProgramVariable &variable) const {
  Sort sort = scalarSortOf(variable);
  if (isTruncatedListLength(variable))
    return {DynamicAPInt(0), DynamicAPInt(maxListLength)};
  if (variable.low)
    return {variable.low->numerator, variable.high->numerator};
  if (isUnboundedInt(variable))
    return {-powerOfTwo(intBits), powerOfTwo(intBits) - 1};
  return {DynamicAPInt(0), powerOfTwo(sort.kind == SortKind::Bits ? sort.width : 1) - 1};
}

/// With InterleavedBits, a conjunction of conditions on each element takes 2^length nodes. With InterleavedElements, a
/// comparison of two elements takes 2^digits nodes.
BitLayout layoutOf(unsigned digits, uint64_t length) {
  if (digits <= tuning::MaxContiguousBddBits)
    return length > 1 ? BitLayout::InterleavedElements : BitLayout::Contiguous;
  return length > digits && digits <= tuning::MaxUninterleavedBddBits ? BitLayout::InterleavedElements
                                                                      : BitLayout::InterleavedBits;
}

static Level levelOfBit(const OrderPosition &placement, uint64_t scalar, unsigned digit, unsigned digits,
                        uint64_t element, uint64_t length) {
  constexpr unsigned LevelFieldBits = 13, LastLevelFieldBits = 63 - OrderPosition::BlockNumberBits - 2 * LevelFieldBits;
  bool isShort = digits <= tuning::MaxContiguousBddBits;
  uint64_t major = ((placement.sliceIndex * length + element) << LevelFieldBits) / (placement.sliceCount * length);
  uint64_t minor = isShort ? 0 : (uint64_t(1) << LevelFieldBits) - 1 - digit;
  if (placement.layout == BitLayout::InterleavedBits)
    std::swap(major, minor);
  uint64_t last = scalar * tuning::MaxContiguousBddBits + (isShort ? digits - 1 - digit : 0);
  return (((uint64_t(placement.block) << LevelFieldBits | major) << LevelFieldBits | minor) << LastLevelFieldBits |
          last)
         << 1;
}

std::string StateEncoding::keyOf(const ProgramVariable &variable) const {
  auto [low, high] = boundsOf(variable);
  std::string key;
  raw_string_ostream(key) << variable.name << ' ' << variable.isShared << ' ' << variable.sort.length << ' ' << low
                          << ' ' << high;
  return key;
}

unsigned StateEncoding::bitsPerScalar(const ProgramVariable &variable) const {
  auto [low, high] = boundsOf(variable);
  return std::max(Word(low).width(), Word(high).width()) - (low >= 0);
}

uint64_t StateEncoding::countEncodedScalars(const ProgramVariable &variable) const {
  return std::max<uint64_t>(variable.sort.length, 1) - elementsBeyondLength(variable, maxListLength).count();
}

void StateEncoding::placeInOrder(const ProgramVariable &variable, OrderPosition placement) {
  if (variablesByKey.try_emplace(keyOf(variable), EncodedVariable{placement, placedScalarCount}).second)
    placedScalarCount += std::max<uint64_t>(variable.sort.length, 1);
}

std::optional<OrderPosition> StateEncoding::orderPositionOf(const ProgramVariable &variable) const {
  auto entry = variablesByKey.find(keyOf(variable));
  return entry == variablesByKey.end() ? std::nullopt : std::optional(entry->second.orderPosition);
}

static BddScalar paddingScalar(const Word &padding) {
  Bdd always = Bdd::constant(true);
  return {BddScalar::PaddingIndex, {padding, padding}, {always, always}, 0, padding, padding, always,
          /*isTruncated=*/true};
}

void StateEncoding::createScalars(const ProgramVariable &variable, EncodedVariable &entry) {
  uint64_t length = std::max<uint64_t>(variable.sort.length, 1);
  BitVector kept = elementsBeyondLength(variable, maxListLength);
  kept.resize(length);
  kept.flip();
  auto [low, high] = boundsOf(variable);
  for (unsigned element : kept.set_bits()) {
    BddScalar &scalar = entry.scalars.emplace_back();
    scalar.elementIndex = element;
    scalar.isTruncated = isTruncatedListLength(variable);
    scalar.minValue = Word(low);
    scalar.maxValue = Word(high);
    scalar.bitCount = bitsPerScalar(variable);
    for (TimeFrame frame : {Before, After}) {
      std::vector<Bdd> digits(scalar.bitCount);
      for (unsigned i = 0; i < scalar.bitCount; ++i)
        digits[i] = table.variableAt(
            levelOfBit(entry.orderPosition, entry.firstScalarIndex + element, i, scalar.bitCount, element, length) |
            frame);
      scalar.bitCube[frame] = conjunctionOf(digits);
      if (low >= 0)
        digits.emplace_back();
      scalar.value[frame] = Word(std::move(digits));
    }
    scalar.unchangedRelation = scalar.value[Before].equals(scalar.value[After]);
  }
  if (!kept.all())
    entry.scalars.push_back(paddingScalar(Word(valueNearestZero(variable).elements.front().numerator)));
}

BddScalarList StateEncoding::scalarsOf(const ProgramVariable &variable) {
  hasUnboundedInts |= isUnboundedInt(variable);
  greatestListCapacity = std::max(greatestListCapacity, capacityOfLengthVariable(variable));
  std::string key = keyOf(variable);
  if (!variablesByKey.contains(key)) {
    BitLayout layout = layoutOf(bitsPerScalar(variable), countEncodedScalars(variable));
    placeInOrder(variable, {inputBlockOfLayout[layout], layout});
  }
  EncodedVariable &entry = variablesByKey.at(key);
  if (entry.scalars.empty())
    createScalars(variable, entry);
  BddScalarList list;
  append_range(list, make_pointer_range(entry.scalars));
  return list;
}

BddScalarList StateEncoding::fullCapacityScalarsOf(const ProgramVariable &variable) {
  ProgramVariable whole = variable;
  whole.name += " in full";
  whole.sourcePath = nullptr;
  // Put a list's length first in the variable order, since it determines which elements are in use. With the length
  // after the elements, a BDD would need a node for each subset of the slots.
  if (isTruncatedListLength(variable))
    placeInOrder(whole, {/*block=*/0, layoutOf(bitsPerScalar(whole), countEncodedScalars(whole))});
  else if (std::optional<OrderPosition> placement = orderPositionOf(variable))
    placeInOrder(whole, *placement);
  return scalarsOf(whole);
}

} // namespace tenon::rely
