//===- StateStore.cpp - States as shared trees ----------------------------===//
//
// Memory locations (places) are numbered as a search finds them. The root of a state therefore has a subtree for the
// first 8, a deeper one for the next 64, and so on. A state's encoding does not change when more places become known.
//
//===----------------------------------------------------------------------===//

#include "StateStore.h"

#include "tenon/Support/ExpensiveChecks.h"

#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon::seq::threads {

StateStore::TraitMask StateStore::traitsOf(Value value) const {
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
    return ~TraitMask(0);
  default:
    return 0;
  }
}

StateStore::TraitMask StateStore::traitsOf(Word word) const {
  if (word & NumberTag)
    return 0;
  return word & BoxTag ? traitsOfBoxes[word >> 2] : cells[(word >> 2) + RowTraits];
}

Word StateStore::box(Value value) {
  auto [entry, isNew] = boxed.try_emplace({value.bits, value.tag()}, boxes.size() << 2 | BoxTag);
  if (isNew) {
    boxes.push_back(value);
    traitsOfBoxes.push_back(traitsOf(value));
  }
  return entry->second;
}

void StateStore::growSlots() {
  for (Slot slot : std::exchange(slots, LargeTable<Slot>(2 * slots.size()))) {
    if (!slot.word)
      continue;
    size_t position = slot.hash & (slots.size() - 1);
    while (slots[position].word)
      position = (position + 1) & (slots.size() - 1);
    slots[position] = slot;
  }
  assert((!hasExpensiveChecks() || findsAllRows()) && "equal rows have the same word");
}

/// Checks the hash-consing: returns true if internRow() maps the items of each stored row back to that row.
bool StateStore::findsAllRows() {
  for (size_t cell = HeaderSize; cell < cells.size(); cell += HeaderSize + cells[cell + Length])
    if (auto word = static_cast<Word>(cell << 2); row(SmallVector<Word, Fan>(itemsOf(word))) != word)
      return false;
  return true;
}

bool StateStore::hasItems(Word word, ArrayRef<Word> items) const {
  ArrayRef<Word> own = itemsOf(word);
  if (own.size() != items.size())
    return false;
  Word differences = 0;
  for (size_t i = 0; i < items.size(); ++i)
    differences |= own[i] ^ items[i];
  return !differences;
}

Word StateStore::append(ArrayRef<Word> items) {
  auto word = static_cast<Word>(cells.size() << 2);
  TraitMask traits = 0;
  for (Word item : items)
    traits |= traitsOf(item);
  for (Word cell : {static_cast<Word>(items.size()), traits, Word(0)})
    cells.push_back(cell);
  for (Word item : items)
    cells.push_back(item);
  return word;
}

static uint32_t hashOf(ArrayRef<Word> items) {
  uint64_t mixed = items.size();
  for (Word item : items)
    mixed = (std::rotl(mixed, 29) ^ item) * 0x9e3779b97f4a7c15U;
  return static_cast<uint32_t>(mixed >> 32);
}

Word StateStore::rowByHash(ArrayRef<Word> items, uint32_t hash) {
  size_t position = hash & (slots.size() - 1);
  for (; slots[position].word; position = (position + 1) & (slots.size() - 1))
    if (slots[position].hash == hash && hasItems(slots[position].word, items))
      return slots[position].word;
  Word word = append(items);
  slots[position] = {hash, word};
  if (++usedSlots > slots.size() / 4 * 3)
    growSlots();
  return word;
}

/// Most of the cost of interning a row (a tree node) is a CPU cache miss in the hash table. But every ancestor of a new row is new too. So a row is first looked up through the FirstParent link of its newest child, which is still cached.
Word StateStore::row(ArrayRef<Word> items) {
  while (!items.empty() && items.back() == 0)
    items = items.drop_back();
  if (items.empty())
    return 0;
  Word youngest = 0;
  for (Word item : items)
    youngest = std::max(youngest, item & (NumberTag | BoxTag) ? 0 : item);
  if (!youngest)
    return rowByHash(items, hashOf(items));
  size_t link = (youngest >> 2) + FirstParent;
  if (!cells[link]) {
    Word word = append(items);
    return cells[link] = word;
  }
  uint32_t hash = hashOf(items);
  __builtin_prefetch(&slots[hash & (slots.size() - 1)]);
  return hasItems(cells[link], items) ? cells[link] : rowByHash(items, hash);
}

void StateStore::cacheValuesOf(Word state) {
  compare(std::exchange(cachedState, state), state, [&](PlaceId place, Word, Word now) {
    if (place >= cachedValues.size())
      cachedValues.resize(place + 1);
    cachedValues[place] = now;
  });
}

Word StateStore::lookUp(Word state, PlaceId place) const {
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

std::array<Word, StateStore::Fan> StateStore::branchesOf(Word tree) const {
  std::array<Word, Fan> branches = {};
  for (auto [i, item] : enumerate(itemsOf(tree)))
    branches[i] = item;
  return branches;
}

/// Applies the changes to the 2^bits places that start at `first`, and removes them from `changes`.
Word StateStore::updateSubtree(Word tree, unsigned bits, PlaceId first, ArrayRef<Change> &changes) {
  auto isNextBelow = [&] { return !changes.empty() && (changes.front().first - first) >> bits == 0; };
  if (!isNextBelow())
    return tree;
  std::array<Word, Fan> items = branchesOf(tree);
  bool hasChanged = false;
  for (unsigned inner = bits - FanBits; isNextBelow();) {
    PlaceId position = (changes.front().first - first) >> inner;
    Word old = items[position];
    items[position] = inner ? updateSubtree(items[position], inner, first + (position << inner), changes)
                            : std::exchange(changes, changes.drop_front()).front().second;
    hasChanged |= items[position] != old;
  }
  return hasChanged ? row(items) : tree;
}

/// Returns true if the state `after` equals `before` with exactly these changes applied. The last change of a place counts.
bool StateStore::differsBy(Word before, Word after, ArrayRef<Change> changes) const {
  for (auto [i, change] : enumerate(changes))
    if (bool isLast = i + 1 == changes.size() || changes[i + 1].first != change.first;
        isLast && lookUp(after, change.first) != change.second)
      return false;
  bool keepsOthers = true;
  compare(before, after, [&](PlaceId place, Word, Word) {
    keepsOthers &= std::ranges::binary_search(changes, place, {}, &Change::first);
  });
  return keepsOthers;
}

Word StateStore::with(Word state, ArrayRef<Change> changes) {
  Word trees[32 / FanBits] = {};
  copy(itemsOf(state), trees);
  ArrayRef<Change> rest = changes;
  for (unsigned bits = FanBits, first = 0; !rest.empty(); first += 1U << bits, bits += FanBits) {
    Word &tree = trees[bits / FanBits - 1];
    tree = updateSubtree(tree, bits, first, rest);
  }
  Word result = row(trees);
  assert((!hasExpensiveChecks() || differsBy(state, result, changes)) && "exactly the given places change");
  return result;
}

void StateStore::compareSubtrees(Word a, Word b, unsigned bits, PlaceId first, Difference visit) const {
  std::array<Word, Fan> left = branchesOf(a), right = branchesOf(b);
  unsigned inner = bits - FanBits, different = 0;
  for (unsigned i = 0; i < Fan; ++i)
    different |= unsigned(left[i] != right[i]) << i;
  for (; different; different &= different - 1) {
    unsigned i = std::countr_zero(different);
    if (inner)
      compareSubtrees(left[i], right[i], inner, first + (i << inner), visit);
    else
      visit(first + i, left[i], right[i]);
  }
}

void StateStore::compare(Word a, Word b, Difference visit) const {
  for (unsigned i = 0, first = 0; i < std::max(itemsOf(a).size(), itemsOf(b).size()); first += 1U << ++i * FanBits)
    if (itemOf(a, i) != itemOf(b, i))
      compareSubtrees(itemOf(a, i), itemOf(b, i), (i + 1) * FanBits, first, visit);
}

Word StateStore::rewrite(Word word, TraitMask traits, function_ref<Value(Value)> replacement) {
  return traitsOf(word) & traits ? rewriteExceptPath(word, {}, traits, replacement) : word;
}

Word StateStore::rewriteExcept(Word state, PlaceId kept, TraitMask traits, function_ref<Value(Value)> replacement) {
  if (!(traitsOf(state) & traits))
    return state;
  unsigned bits = FanBits;
  for (; kept >> bits; bits += FanBits)
    kept -= 1U << bits;
  SmallVector<unsigned, 12> path{bits / FanBits - 1};
  for (; bits; bits -= FanBits)
    path.push_back(kept >> (bits - FanBits) & (Fan - 1));
  return rewriteExceptPath(state, path, traits, replacement);
}

/// Implements rewrite() for a word whose ContentMask intersects `traits`. A nonempty `path` lists the child positions that lead to an item to leave unchanged.
Word StateStore::rewriteExceptPath(Word word, ArrayRef<unsigned> path, TraitMask traits,
                                   function_ref<Value(Value)> replacement) {
  if (word & BoxTag) {
    Value now = replacement(decode(word));
    return now == decode(word) ? word : encode(now);
  }
  SmallVector<Word, 16> items(itemsOf(word));
  bool hasChanged = false;
  for (size_t i = 0; i < items.size(); ++i) {
    bool isOnPath = !path.empty() && path.front() == i;
    if (!(traitsOf(items[i]) & traits) || (isOnPath && path.size() == 1))
      continue;
    Word now = rewriteExceptPath(items[i], isOnPath ? path.drop_front() : ArrayRef<unsigned>(), traits, replacement);
    hasChanged |= std::exchange(items[i], now) != now;
  }
  return hasChanged ? row(items) : word;
}

} // namespace tenon::seq::threads
