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

StateStore::ContentMask StateStore::contentMaskOf(Value value) const {
  switch (value.kind) {
  case Value::Kind::Pointer:
    return maskOfPointersTo(value.object()) | (belongsToThread(value.object()) ? ContainsThreadReference : 0);
  case Value::Kind::Dangling:
    return ContainsDanglingPointer;
  case Value::Kind::Thread:
  case Value::Kind::SymmetricThreadId:
    return ContainsThreadReference;
  case Value::Kind::InputInterval:
    return ContainsInput;
  case Value::Kind::Pieces:
    return ~ContentMask(0);
  default:
    return 0;
  }
}

StateStore::ContentMask StateStore::contentMaskOf(Word word) const {
  if (word & NumberTag)
    return 0;
  return word & BoxTag ? boxContentMasks[word >> 2] : rowStorage[(word >> 2) + RowContentMask];
}

Word StateStore::box(Value value) {
  auto [entry, isNew] =
      wordOfBoxedValue.try_emplace({value.bits, value.packedKindAndBounds()}, boxedValues.size() << 2 | BoxTag);
  if (isNew) {
    boxedValues.push_back(value);
    boxContentMasks.push_back(contentMaskOf(value));
  }
  return entry->second;
}

void StateStore::growHashTable() {
  for (HashSlot slot : std::exchange(hashSlots, LargeTable<HashSlot>(2 * hashSlots.size()))) {
    if (!slot.word)
      continue;
    size_t position = slot.hash & (hashSlots.size() - 1);
    while (hashSlots[position].word)
      position = (position + 1) & (hashSlots.size() - 1);
    hashSlots[position] = slot;
  }
  assert((!hasExpensiveChecks() || isInterningConsistent()) && "equal rows have the same word");
}

/// Checks the hash-consing: returns true if internRow() maps the items of each stored row back to that row.
bool StateStore::isInterningConsistent() {
  for (size_t cell = HeaderSize; cell < rowStorage.size(); cell += HeaderSize + rowStorage[cell + Length])
    if (auto word = static_cast<Word>(cell << 2); internRow(SmallVector<Word, FanOut>(itemsOf(word))) != word)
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

Word StateStore::appendRow(ArrayRef<Word> items) {
  auto word = static_cast<Word>(rowStorage.size() << 2);
  ContentMask traits = 0;
  for (Word item : items)
    traits |= contentMaskOf(item);
  for (Word cell : {static_cast<Word>(items.size()), traits, Word(0)})
    rowStorage.push_back(cell);
  for (Word item : items)
    rowStorage.push_back(item);
  return word;
}

static uint32_t hashOf(ArrayRef<Word> items) {
  uint64_t mixed = items.size();
  for (Word item : items)
    mixed = (std::rotl(mixed, 29) ^ item) * 0x9e3779b97f4a7c15U;
  return static_cast<uint32_t>(mixed >> 32);
}

Word StateStore::internRowByHash(ArrayRef<Word> items, uint32_t hash) {
  size_t position = hash & (hashSlots.size() - 1);
  for (; hashSlots[position].word; position = (position + 1) & (hashSlots.size() - 1))
    if (hashSlots[position].hash == hash && hasItems(hashSlots[position].word, items))
      return hashSlots[position].word;
  Word word = appendRow(items);
  hashSlots[position] = {hash, word};
  if (++usedSlotCount > hashSlots.size() / 4 * 3)
    growHashTable();
  return word;
}

/// Most of the cost of interning a row (a tree node) is a CPU cache miss in the hash table. But every ancestor of a new
/// row is new too. So a row is first looked up through the FirstParent link of its newest child, which is still cached.
Word StateStore::internRow(ArrayRef<Word> items) {
  while (!items.empty() && items.back() == 0)
    items = items.drop_back();
  if (items.empty())
    return 0;
  Word youngest = 0;
  for (Word item : items)
    youngest = std::max(youngest, item & (NumberTag | BoxTag) ? 0 : item);
  if (!youngest)
    return internRowByHash(items, hashOf(items));
  size_t link = (youngest >> 2) + FirstParent;
  if (!rowStorage[link]) {
    Word word = appendRow(items);
    return rowStorage[link] = word;
  }
  uint32_t hash = hashOf(items);
  __builtin_prefetch(&hashSlots[hash & (hashSlots.size() - 1)]);
  return hasItems(rowStorage[link], items) ? rowStorage[link] : internRowByHash(items, hash);
}

void StateStore::cacheValuesOf(Word state) {
  forEachDifference(std::exchange(cachedState, state), state, [&](PlaceId place, Word, Word now) {
    if (place >= cachedValues.size())
      cachedValues.resize(place + 1);
    cachedValues[place] = now;
  });
}

Word StateStore::lookUp(Word state, PlaceId place) const {
  unsigned bits = FanOutBits;
  for (; place >> bits; bits += FanOutBits)
    place -= 1U << bits;
  Word word = itemOf(state, bits / FanOutBits - 1);
  while (bits && word) {
    bits -= FanOutBits;
    word = itemOf(word, place >> bits & (FanOut - 1));
  }
  return word;
}

std::array<Word, StateStore::FanOut> StateStore::childrenOf(Word tree) const {
  std::array<Word, FanOut> branches = {};
  for (auto [i, item] : enumerate(itemsOf(tree)))
    branches[i] = item;
  return branches;
}

/// Applies the changes to the 2^bits places that start at `first`, and removes them from `changes`.
Word StateStore::updateSubtree(Word tree, unsigned bits, PlaceId first, ArrayRef<Change> &changes) {
  auto isNextBelow = [&] { return !changes.empty() && (changes.front().first - first) >> bits == 0; };
  if (!isNextBelow())
    return tree;
  std::array<Word, FanOut> items = childrenOf(tree);
  bool hasChanged = false;
  for (unsigned inner = bits - FanOutBits; isNextBelow();) {
    PlaceId position = (changes.front().first - first) >> inner;
    Word old = items[position];
    items[position] = inner ? updateSubtree(items[position], inner, first + (position << inner), changes)
                            : std::exchange(changes, changes.drop_front()).front().second;
    hasChanged |= items[position] != old;
  }
  return hasChanged ? internRow(items) : tree;
}

/// Returns true if the state `after` equals `before` with exactly these changes applied. The last change of a place
/// counts.
bool StateStore::differsExactlyBy(Word before, Word after, ArrayRef<Change> changes) const {
  for (auto [i, change] : enumerate(changes))
    if (bool isLast = i + 1 == changes.size() || changes[i + 1].first != change.first;
        isLast && lookUp(after, change.first) != change.second)
      return false;
  bool keepsOthers = true;
  forEachDifference(before, after, [&](PlaceId place, Word, Word) {
    keepsOthers &= std::ranges::binary_search(changes, place, {}, &Change::first);
  });
  return keepsOthers;
}

Word StateStore::withChanges(Word state, ArrayRef<Change> changes) {
  Word trees[32 / FanOutBits] = {};
  copy(itemsOf(state), trees);
  ArrayRef<Change> rest = changes;
  for (unsigned bits = FanOutBits, first = 0; !rest.empty(); first += 1U << bits, bits += FanOutBits) {
    Word &tree = trees[bits / FanOutBits - 1];
    tree = updateSubtree(tree, bits, first, rest);
  }
  Word result = internRow(trees);
  assert((!hasExpensiveChecks() || differsExactlyBy(state, result, changes)) && "exactly the given places change");
  return result;
}

void StateStore::compareSubtrees(Word a, Word b, unsigned bits, PlaceId first, DifferenceVisitor visit) const {
  std::array<Word, FanOut> left = childrenOf(a), right = childrenOf(b);
  unsigned inner = bits - FanOutBits, different = 0;
  for (unsigned i = 0; i < FanOut; ++i)
    different |= unsigned(left[i] != right[i]) << i;
  for (; different; different &= different - 1) {
    unsigned i = std::countr_zero(different);
    if (inner)
      compareSubtrees(left[i], right[i], inner, first + (i << inner), visit);
    else
      visit(first + i, left[i], right[i]);
  }
}

void StateStore::forEachDifference(Word a, Word b, DifferenceVisitor visit) const {
  for (unsigned i = 0, first = 0; i < std::max(itemsOf(a).size(), itemsOf(b).size()); first += 1U << ++i * FanOutBits)
    if (itemOf(a, i) != itemOf(b, i))
      compareSubtrees(itemOf(a, i), itemOf(b, i), (i + 1) * FanOutBits, first, visit);
}

Word StateStore::rewrite(Word word, ContentMask traits, function_ref<Value(Value)> replacement) {
  return contentMaskOf(word) & traits ? rewriteExceptPath(word, {}, traits, replacement) : word;
}

Word StateStore::rewriteExcept(Word state, PlaceId kept, ContentMask traits, function_ref<Value(Value)> replacement) {
  if (!(contentMaskOf(state) & traits))
    return state;
  unsigned bits = FanOutBits;
  for (; kept >> bits; bits += FanOutBits)
    kept -= 1U << bits;
  SmallVector<unsigned, 12> path{bits / FanOutBits - 1};
  for (; bits; bits -= FanOutBits)
    path.push_back(kept >> (bits - FanOutBits) & (FanOut - 1));
  return rewriteExceptPath(state, path, traits, replacement);
}

/// Implements rewrite() for a word whose ContentMask intersects `traits`. A nonempty `path` lists the child positions
/// that lead to an item to leave unchanged.
Word StateStore::rewriteExceptPath(Word word, ArrayRef<unsigned> path, ContentMask traits,
                                   function_ref<Value(Value)> replacement) {
  if (word & BoxTag) {
    Value now = replacement(decode(word));
    return now == decode(word) ? word : encode(now);
  }
  SmallVector<Word, 16> items(itemsOf(word));
  bool hasChanged = false;
  for (size_t i = 0; i < items.size(); ++i) {
    bool isOnPath = !path.empty() && path.front() == i;
    if (!(contentMaskOf(items[i]) & traits) || (isOnPath && path.size() == 1))
      continue;
    Word now = rewriteExceptPath(items[i], isOnPath ? path.drop_front() : ArrayRef<unsigned>(), traits, replacement);
    hasChanged |= std::exchange(items[i], now) != now;
  }
  return hasChanged ? internRow(items) : word;
}

} // namespace tenon::seq::threads
