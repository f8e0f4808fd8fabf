//===- WellFormed.cpp - Valid encodings of compound values ----------------===//

#include "WellFormed.h"

#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon::rely {

/// Returns true if a value lies in a list slot that is not encoded. It suffices to test the value's first scalar.
static bool isPadding(DataType type, ArrayRef<const Word *> scalars) {
  return type.scalarCount() != 0 && !scalars.front();
}

static Bdd equalsLeastValue(DataType type, ArrayRef<const Word *> scalars) {
  std::vector<Bdd> parts;
  for (auto [least, scalar] : zip(type.valueNearestZero(), scalars))
    if (scalar)
      parts.push_back(scalar->equals(Word(least.numerator)));
  return conjunctionOf(std::move(parts));
}

/// Returns the condition that the first value in `scalars` is lexicographically less than the next one.
static Bdd isLessThanNextElement(DataType type, ArrayRef<const Word *> scalars) {
  Bdd less;
  for (size_t size = type.scalarCount(), i = size; i-- > 0;)
    if (scalars[i])
      less = scalars[i]->equals(*scalars[size + i]).ifThenElse(less, scalars[i]->isLess(*scalars[size + i]));
  return less;
}

static void addSlotConstraints(DataType type, ArrayRef<const Word *> scalars, std::vector<Bdd> &parts) {
  if (type.slotCount() == 0)
    return;
  DynamicAPInt greatest =
      scalars.front()->maxValue(); // The length of a truncated list takes only the smallest values of its type.
  for (uint32_t slot = 0; slot < type.slotCount(); ++slot) {
    if (isPadding(type.slot(slot), scalars.drop_front(type.offsetOfSlot(slot))))
      break;
    Bdd isUsed;
    for (uint32_t variant = 0; variant < type.variantCount() && variant <= greatest; ++variant)
      if (type.variantUsesSlot(variant, slot))
        isUsed |= scalars.front()->equals(Word(variant));
    parts.push_back(isUsed | equalsLeastValue(type.slot(slot), scalars.drop_front(type.offsetOfSlot(slot))));
    if (type.isSortedSet() && slot > 0)
      parts.push_back(
          isUsed.implies(isLessThanNextElement(type.element(), scalars.drop_front(type.offsetOfSlot(slot - 1)))));
  }
}

static void addQueueSlotConstraints(DataType queue, ArrayRef<const Word *> scalars, std::vector<Bdd> &parts) {
  for (uint32_t field = 1; field < queue.partCount(); ++field)
    for (uint32_t place = 0; place < queue.size(); ++place) {
      DataType row = queue.part(field);
      parts.push_back(Word(place).isLess(*scalars.front()) |
                      equalsLeastValue(row.element(), scalars.drop_front(queue.offsetOf(field) + row.offsetOf(place))));
    }
}

Bdd isWellFormed(DataType type, ArrayRef<const Word *> scalars) {
  if (type.isFlat() || type.isSet() || isPadding(type, scalars))
    return Bdd::constant(true);
  std::vector<Bdd> parts;
  addSlotConstraints(type, scalars, parts);
  if (type.is(DataType::Kind::Queue))
    addQueueSlotConstraints(type, scalars, parts);
  for (uint32_t i = 0; i < type.partCount(); ++i)
    parts.push_back(isWellFormed(type.part(i), scalars.drop_front(type.offsetOf(i))));
  return conjunctionOf(std::move(parts));
}

} // namespace tenon::rely
