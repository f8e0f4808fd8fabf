//===- StateStore.cpp - States as shared trees ----------------------------===//
//
// Places are numbered as a search finds them. The root therefore has a tree for the first 8, a higher one for the next
// 64, and so on, and a state keeps its word when more places become known.
//
//===----------------------------------------------------------------------===//

#include "StateStore.h"

#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon::seq::threads {

StateStore::Traits StateStore::traitsOf(Value value) const {
  switch (value.kind) {
  case Value::Kind::Pointer:
    return traitOfObject(value.object()) | (belongsToThread(value.object()) ? ThreadTrait : 0);
  case Value::Kind::Dangling:
    return DanglingTrait;
  case Value::Kind::Thread:
  case Value::Kind::Handle:
    return ThreadTrait;
  case Value::Kind::Arbitrary:
    return InputTrait;
  case Value::Kind::Pieces:
    return ~Traits(0);
  default:
    return 0;
  }
}

StateStore::Traits StateStore::traitsOf(Word word) const {
  if (word & NumberTag)
    return 0;
  return word & BoxTag ? traitsOfBoxes[word >> 2] : cells[(word >> 2) + 1];
}

Word StateStore::encode(Value value) {
  if (value.kind == Value::Kind::Number && isInt<31>(value.bits))
    return static_cast<Word>(value.bits) << 1 | NumberTag;
  if (value.kind == Value::Kind::Row || value.kind == Value::Kind::Initial)
    return static_cast<Word>(value.bits);
  auto [entry, isNew] = boxed.try_emplace({value.bits, value.tag()}, boxes.size() << 2 | BoxTag);
  if (isNew) {
    boxes.push_back(value);
    traitsOfBoxes.push_back(traitsOf(value));
  }
  return entry->second;
}

void StateStore::growSlots() {
  for (Slot slot : std::exchange(slots, std::vector<Slot>(2 * slots.size()))) {
    if (!slot.word)
      continue;
    size_t position = slot.hash & (slots.size() - 1);
    while (slots[position].word)
      position = (position + 1) & (slots.size() - 1);
    slots[position] = slot;
  }
}

Word StateStore::row(ArrayRef<Word> items) {
  while (!items.empty() && items.back() == 0)
    items = items.drop_back();
  if (items.empty())
    return 0;
  uint64_t mixed = items.size();
  for (Word item : items)
    mixed = (std::rotl(mixed, 29) ^ item) * 0x9e3779b97f4a7c15U;
  auto hash = static_cast<uint32_t>(mixed >> 32);
  size_t position = hash & (slots.size() - 1);
  for (; slots[position].word; position = (position + 1) & (slots.size() - 1))
    if (slots[position].hash == hash && itemsOf(slots[position].word) == items)
      return slots[position].word;
  auto word = static_cast<Word>(cells.size() << 2);
  Traits traits = 0;
  for (Word item : items)
    traits |= traitsOf(item);
  cells.push_back(static_cast<Word>(items.size()));
  cells.push_back(traits);
  append_range(cells, items);
  slots[position] = {hash, word};
  if (++rows > slots.size() / 4 * 3)
    growSlots();
  return word;
}

Word StateStore::at(Word state, PlaceId place) const {
  unsigned bits = FanBits;
  for (; place >> bits; bits += FanBits)
    place -= 1U << bits;
  Word word = itemOf(state, bits / FanBits - 1);
  while (bits && word) {
    bits -= FanBits;
    word = itemOf(word, place >> bits & (Fan - 1));
  }
  return word;
}

/// Takes the changes of the 2^bits places from `first` on.
Word StateStore::withBelow(Word tree, unsigned bits, PlaceId first, ArrayRef<Change> &changes) {
  auto isNextBelow = [&] { return !changes.empty() && (changes.front().first - first) >> bits == 0; };
  if (!isNextBelow())
    return tree;
  if (bits == 0)
    return std::exchange(changes, changes.drop_front()).front().second;
  Word items[Fan] = {};
  copy(itemsOf(tree), items);
  for (unsigned inner = bits - FanBits; isNextBelow();) {
    PlaceId position = (changes.front().first - first) >> inner;
    items[position] = withBelow(items[position], inner, first + (position << inner), changes);
  }
  return row(items);
}

Word StateStore::with(Word state, ArrayRef<Change> changes) {
  Word trees[32 / FanBits] = {};
  copy(itemsOf(state), trees);
  for (unsigned bits = FanBits, first = 0; !changes.empty(); first += 1U << bits, bits += FanBits) {
    Word &tree = trees[bits / FanBits - 1];
    tree = withBelow(tree, bits, first, changes);
  }
  return row(trees);
}

void StateStore::compareBelow(Word a, Word b, unsigned bits, PlaceId first, function_ref<void(PlaceId)> visit) const {
  if (bits == 0)
    return visit(first);
  for (PlaceId i = 0; i < Fan; ++i)
    if (itemOf(a, i) != itemOf(b, i))
      compareBelow(itemOf(a, i), itemOf(b, i), bits - FanBits, first + (i << (bits - FanBits)), visit);
}

void StateStore::compare(Word a, Word b, function_ref<void(PlaceId)> visit) const {
  for (unsigned i = 0, first = 0; i < std::max(itemsOf(a).size(), itemsOf(b).size()); first += 1U << ++i * FanBits)
    if (itemOf(a, i) != itemOf(b, i))
      compareBelow(itemOf(a, i), itemOf(b, i), (i + 1) * FanBits, first, visit);
}

Word StateStore::rewrite(Word word, Traits traits, function_ref<Value(Value)> replacement) {
  if (!(traitsOf(word) & traits))
    return word;
  if (word & BoxTag) {
    Value now = replacement(decode(word));
    return now == decode(word) ? word : encode(now);
  }
  SmallVector<Word, 16> items(itemsOf(word));
  for (Word &item : items)
    item = rewrite(item, traits, replacement);
  return itemsOf(word) == ArrayRef(items) ? word : row(items);
}

} // namespace tenon::seq::threads
