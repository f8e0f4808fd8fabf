//===- TreeStore.cpp - States as trees with shared nodes ------------------===//

#include "StateStore.h"

#include "tenon/Support/Tuning.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/Sequence.h"

#include <array>

namespace tenon::detail {

VectorTree::VectorTree(unsigned wordsPerState, unsigned workerCount) : words(wordsPerState), workers(workerCount) {
  for (unsigned i = 0; i + 2 < 2 * words; ++i)
    parts.push_back(std::make_unique<StateTable<1>>(1, workers));
}

/// Returns true if the tree node `part`, with this content, decompresses to the corresponding words of `vector`. For
/// the root, pass `parts.size()` as `part`.
bool VectorTree::unfoldsTo(size_t part, uint64_t content, const uint64_t *vector) const {
  if (part < words)
    return content == vector[part];
  size_t left = 2 * (part - words), right = left + 1;
  return unfoldsTo(left, *parts[left]->vector(static_cast<StateId>(content)), vector) &&
         unfoldsTo(right, *parts[right]->vector(static_cast<StateId>(content >> 32)), vector);
}

VectorTree::Worker::Worker(VectorTree &owner, unsigned ownNumber)
    : number(ownNumber), tree(owner), loaded(owner.parts.size()), vectorWords(owner.words) {
  recentBits = llvm::Log2_64(tuning::RecentTreeNodeCacheEntries / loaded.size() | 16);
}

const uint64_t *VectorTree::Worker::unfold(uint64_t key) {
  Part *parts = loaded.data();
  size_t count = loaded.size(), words = tree.words;
  for (size_t part = count; part-- > 0;) {
    size_t above = words + part / 2;
    auto own = static_cast<uint32_t>((above == count ? key : parts[above].content) >> part % 2 * 32);
    parts[part] = {*tree.parts[part]->vector(own), own};
  }
  for (size_t w = 0; w < words; ++w)
    vectorWords[w] = parts[w].content;
  return vectorWords.data();
}

Room VectorTree::Worker::lookUp(size_t part, llvm::MutableArrayRef<Change> changes, const Budget &budget) {
  StateTable<1> &table = *tree.parts[part];
  uint32_t *found = &numbers[part * tuning::TreeCompressionBatch];
  auto recentOf = [own = &recent[part << recentBits], shift = 64 - recentBits](uint64_t content) -> Part & {
    return own[(content ^ content >> 29) * 0x9e3779b97f4a7c15 >> shift];
  };
  size_t open = 0;
  for (Change change : changes) {
    Part known = recentOf(change.content);
    found[change.successor] = known.number;
    changes.data()[open] = change;
    open += ((known.content ^ change.content) | (known.number == ErrorState)) != 0;
  }
  changes = changes.take_front(open);
  Room room = open == 0 ? Room::Enough : table.reserve(number, open, budget);
  for (Change &change : changes)
    table.prefetchSlot(change.slot = table.home(table.hash(&change.content)));
  for (Change &change : changes)
    change.slot = table.probe(change.slot, table.hash(&change.content));
  for (auto [content, successor, slot] : changes) {
    found[successor] =
        room == Room::Enough ? table.insertFrom(slot, table.hash(&content), &content, number) : table.find(&content);
    if (found[successor] == ErrorState)
      return room;
    recentOf(content) = {content, found[successor]};
  }
  return Room::Enough;
}

/// Compresses a batch of successor vectors to keys. Only the tree nodes in which a vector differs from its parent state
/// are looked up.
Room VectorTree::Worker::compressBatch(const uint64_t *vectors, llvm::ArrayRef<uint32_t> origins,
                                       const Budget &budget) {
  size_t words = tree.words;
  auto pairsBelow = [&](size_t node) {
    return [left = &numbers[2 * (node - words) * tuning::TreeCompressionBatch]](size_t i) {
      return left[i] | uint64_t(left[tuning::TreeCompressionBatch + i]) << 32;
    };
  };
  std::array<Change, tuning::TreeCompressionBatch> changes;
  bool isBlank = parents[origins.front()].number == ErrorState; // True if no state was unfolded yet.
  for (size_t part = 0; part < loaded.size(); ++part) {
    auto compare = [&, before = &parents[part], own = &numbers[part * tuning::TreeCompressionBatch]](auto contentOf) {
      Change *end = changes.data();
      for (uint32_t i = 0; uint32_t origin : origins) {
        uint64_t content = contentOf(i);
        own[i] = before[origin].number;
        end->content = content;
        end->successor = i++;
        end += ((content ^ before[origin].content) | isBlank) != 0;
      }
      return end;
    };
    Change *end =
        part < words ? compare([=](size_t i) { return vectors[i * words + part]; }) : compare(pairsBelow(part));
    if (Room room = lookUp(part, {changes.data(), end}, budget); room != Room::Enough)
      return room;
  }
  auto rootOf = pairsBelow(loaded.size());
  for (size_t i = 0; i < origins.size(); ++i)
    keys.push_back(rootOf(i));
  [[maybe_unused]] auto isLossless = [&](size_t i) {
    return tree.unfoldsTo(loaded.size(), rootOf(i), vectors + i * words);
  };
  assert((!hasExpensiveChecks() || llvm::all_of(llvm::seq(origins.size()), isLossless)) &&
         "a key stands for its vector");
  return Room::Enough;
}

/// If a table must grow, the caller repeats this call afterward, and it resumes at the failed batch.
Room VectorTree::Worker::compress(SuccessorBuffer &buffer, const Budget &budget) {
  numbers.resize(loaded.size() * tuning::TreeCompressionBatch);
  recent.resize(loaded.size() << recentBits);
  for (size_t done = 0; done < waiting.size(); done += tuning::TreeCompressionBatch) {
    Room room =
        compressBatch(buffer.vector(keys.size()),
                      llvm::ArrayRef(waiting).drop_front(done).take_front(tuning::TreeCompressionBatch), budget);
    if (room != Room::Enough) {
      waiting.erase(waiting.begin(), waiting.begin() + static_cast<ptrdiff_t>(done));
      return room;
    }
  }
  waiting.clear();
  parents.clear();
  return Room::Enough;
}

Room VectorTree::Worker::stage(SuccessorBuffer &buffer, size_t, const Budget &budget) {
  for (size_t i = keys.size() + waiting.size(); i < buffer.size(); ++i) {
    waiting.push_back(parents.size());
    if (buffer.isError(i)) // Overwrite the garbage vector of an ERROR, so that it adds no entries.
      llvm::copy(vectorWords, buffer.vector(i));
  }
  if (!waiting.empty() && waiting.back() == parents.size())
    llvm::append_range(parents, loaded);
  return waiting.size() < tuning::TreeCompressionBatch * 3 / 4 ? Room::Enough : compress(buffer, budget);
}

size_t VectorTree::bytes() const {
  size_t total = 0;
  for (const auto &part : parts)
    total += part->bytes();
  return total;
}

/// Grows the tables one at a time, refilling each before the next is emptied. A trace can then still be found if memory
/// runs out.
bool VectorTree::grow(const Budget &budget) {
  for (const auto &part : parts) {
    if (!part->wantsGrowth())
      continue;
    if (!part->beginGrowth(budget))
      return false;
    for (unsigned k = 0; k < workers; ++k)
      whole &= part->growShare(k, budget);
  }
  return true;
}

} // namespace tenon::detail
