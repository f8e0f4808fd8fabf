//===- CompactStore.cpp - A state store without state numbers -------------===//

#include "CompactStore.h"

#include "tenon/Support/Tuning.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/Sequence.h"

namespace tenon::detail {

CompactStore::CompactStore(const Product &product, unsigned workers)
    : words(product.words()), bits(bitsOfVectors(product)), keyBytes(llvm::divideCeil(std::min(bits, 64u), 8)),
      keysPerPage((PagePool::PageBytes - sizeof(uint64_t)) / keyBytes + 1), queues(workers),
      table(pool, std::min(bits, tuning::MaxUnencodedStateKeyBits), workers > 1) {
  if (words >= tuning::MinWordsForTreeCompression)
    tree.emplace(words, workers);
  else if (bits > tuning::MaxUnencodedStateKeyBits)
    codes.emplace(product);
}

llvm::ArrayRef<uint64_t> CompactStore::Worker::drain(SuccessorBuffer &buffer) {
  size_t count = 0, n = buffer.size();
  keys.resize_for_overwrite(n);
  const uint64_t *all = tree ? tree->keys.data() : buffer.vector(0);
  if (!tree && store.words > 1) {
    store.codes->encode(all, n, keys.data());
    all = keys.data();
    [[maybe_unused]] auto isLossless = [&](size_t i) {
      return buffer.isError(i) || store.codes->decodesTo(keys[i], buffer.vector(i));
    };
    assert((!hasExpensiveChecks() || store.isExhausted() || llvm::all_of(llvm::seq(n), isLossless)) &&
           "a code stands for its vector");
  }
  for (size_t i = 0; i < n; ++i)
    if (!buffer.isError(i))
      keys[count++] = all[i];
  keys.truncate(count);
  buffer.clear();
  if (tree)
    tree->keys.clear();
  return keys;
}

/// Returns the shortened keys under which the table stores these states.
llvm::ArrayRef<uint64_t> CompactStore::Worker::shortenKeys(llvm::ArrayRef<uint64_t> whole) {
  shortKeys.resize_for_overwrite(whole.size());
  // A compressed state is the pair of numbers in its root node. Map the pair to one number with a pairing function, so
  // that two small numbers give a short key.
  auto count = [](uint64_t root) {
    uint64_t left = static_cast<uint32_t>(root), right = root >> 32, side = std::max(left, right);
    return side * side + side + left - right;
  };
  if (tree)
    llvm::transform(whole, shortKeys.begin(), count);
  else if (store.codes && store.words == 1)
    store.codes->encode(whole.data(), whole.size(), shortKeys.data());
  else
    return whole;
  return shortKeys;
}

/// Removes the keys that this worker has inserted recently. Adjacent states in the queue share many successors, and a
/// small cache finds these much faster than the table.
void CompactStore::Worker::dropRecentKeys() {
  if (store.size(workerIndex) >> tuning::RecentKeyCacheBits == 0)
    return;
  recentKeyCache.resize(
      size_t(1) << tuning::RecentKeyCacheBits); // Empty entries are 0, the key of the known initial state.
  uint64_t *cache = recentKeyCache.data(), *kept = keys.data();
  for (uint64_t key : keys) {
    *kept = key;
    kept += std::exchange(cache[key * 0x9e3779b97f4a7c15 >> (64 - tuning::RecentKeyCacheBits)], key) != key;
  }
  keys.truncate(kept - keys.data());
}

bool CompactStore::Worker::insert(SuccessorBuffer &buffer, const Budget &budget) {
  if (!drain(buffer).empty())
    dropRecentKeys();
  size_t count = keys.size();
  isNew.resize_for_overwrite(count);
  if (store.isExhausted() || !store.table.insert(shortenKeys(keys), store.level, isNew.data(), budget))
    return false;
  size_t kept = 0;
  for (size_t i = 0; i < count; ++i) {
    keys[kept] = keys[i];
    kept += isNew[i];
  }
  return store.enqueue(store.queues[workerIndex], {keys.data(), kept}, budget);
}

bool CompactStore::enqueue(Queue &queue, llvm::ArrayRef<uint64_t> keys, const Budget &budget) {
  for (uint64_t key : keys) {
    if (queue.nextLevel.empty() || queue.nextLevel.back().liveKeyCount == keysPerPage) {
      uint8_t *fresh = pool.allocate(PagePool::PageBytes, budget);
      if (!fresh)
        return false;
      queue.nextLevel.push_back({fresh, 0});
    }
    Page &page = queue.nextLevel.back();
    llvm::support::endian::write64le(page.keys + page.liveKeyCount++ * keyBytes, key);
  }
  queue.count.store(queue.count + keys.size(), std::memory_order_relaxed);
  return true;
}

size_t CompactStore::size() const {
  size_t total = 0;
  for (const Queue &queue : queues)
    total += queue.count;
  return total;
}

void CompactStore::beginLevel() {
  ++level;
  for (Queue &queue : queues) {
    assert((!hasExpensiveChecks() || llvm::none_of(queue.currentLevel, std::mem_fn(&Page::liveKeyCount))) &&
           "each state of a level is expanded once");
    queue.currentLevel.swap(queue.nextLevel);
    queue.nextLevel.clear();
    queue.begin = std::exchange(queue.end, queue.count);
  }
}

void CompactStore::releaseKeys(unsigned worker, size_t first, size_t last) {
  Queue &queue = queues[worker];
  assert(queue.begin <= first && last <= queue.end && "only the current level has keys");
  while (first < last) {
    size_t at = first - queue.begin, done = std::min(last - first, keysPerPage - at % keysPerPage);
    Page &page = queue.currentLevel[at / keysPerPage];
    if (__atomic_sub_fetch(&page.liveKeyCount, done, __ATOMIC_ACQ_REL) == 0)
      pool.giveBack(page.keys);
    first += done;
  }
}

} // namespace tenon::detail
