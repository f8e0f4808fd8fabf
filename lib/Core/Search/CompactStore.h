//===- CompactStore.h - A state store without state numbers ---------------===//
//
// A store for an Explorer whose visitor needs neither state numbers nor transitions. A state is identified by a 64-bit
// key: its vector if that is one word, its code (VectorCodes.h) if it has a few words, or else its root under tree
// compression. Full keys are kept only until their states are expanded, and then only an entry in a LevelTable remains.
// The key of the initial state is 0.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CORE_SEARCH_COMPACTSTORE_H
#define TENON_LIB_CORE_SEARCH_COMPACTSTORE_H

#include "LevelTable.h"
#include "StateStore.h"
#include "VectorCodes.h"

#include "llvm/Support/Endian.h"

namespace tenon::detail {

class CompactStore {
public:
  CompactStore(const Product &product, unsigned workers);

  class Worker {
  public:
    Worker(CompactStore &owner, unsigned ownNumber) : store(owner), workerIndex(ownNumber) {
      if (owner.tree)
        tree.emplace(*owner.tree, ownNumber);
    }
    const uint64_t *load(uint64_t key) {
      if (tree)
        return tree->unfold(key);
      return store.words > 1 ? store.codes->decode(key, decoded) : &(loadedKey = key);
    }
    Room stage(SuccessorBuffer &buffer, size_t first, const Budget &budget) {
      return tree ? tree->stage(buffer, first, budget) : Room::Enough;
    }
    /// Applies tree compression, if it is used, to the successors passed to stage(). This must succeed before drain().
    Room compress(SuccessorBuffer &buffer, const Budget &budget) {
      return tree ? tree->compress(buffer, budget) : Room::Enough;
    }
    /// Returns the keys of the staged successors other than ERROR, valid until the next call. Empties the buffer.
    llvm::ArrayRef<uint64_t> drain(SuccessorBuffer &buffer);
    /// Sets `isTaken[i]` to whether `candidates[i]` was first found at the breadth-first level `ownLevel`. A state is
    /// reported only once, so this also serves as a visited set.
    void take(llvm::ArrayRef<uint64_t> candidates, size_t ownLevel, uint8_t *isTaken) {
      store.table.claimKeysOfLevel(shortenKeys(candidates), ownLevel, isTaken);
    }
    template <typename OnTransition> Room flush(SuccessorBuffer &buffer, const Budget &budget, OnTransition) {
      if (Room room = compress(buffer, budget); room != Room::Enough)
        return room;
      return insert(buffer, budget) ? Room::Enough : Room::OutOfMemory;
    }

  private:
    llvm::ArrayRef<uint64_t> shortenKeys(llvm::ArrayRef<uint64_t> whole);
    void dropRecentKeys();
    bool insert(SuccessorBuffer &buffer, const Budget &budget);

    CompactStore &store;
    unsigned workerIndex;
    uint64_t loadedKey = 0;
    VectorCodes::Decoded decoded;
    std::optional<VectorTree::Worker> tree;
    llvm::SmallVector<uint64_t> keys, shortKeys;
    llvm::SmallVector<uint8_t> isNew;
    std::vector<uint64_t> recentKeyCache; ///< A hash-indexed cache of the keys that this worker has inserted last.
  };

  CompactStore &states() { return *this; }
  size_t size() const;
  size_t size(unsigned worker) const { return queues[worker].count.load(std::memory_order_relaxed); }
  /// Returns the n-th key that a worker has found, which must be in the current level.
  uint64_t state(unsigned worker, size_t n) const {
    const Queue &queue = queues[worker];
    n -= queue.begin;
    return llvm::support::endian::read64le(queue.currentLevel[n / keysPerPage].keys + n % keysPerPage * keyBytes) &
           ~uint64_t(0) >> (64 - 8 * keyBytes);
  }
  /// Makes the states found since the last call the current level.
  void beginLevel();
  /// Frees the keys that a worker has found at the positions from `first` up to `last`. state() must not be called for
  /// them again.
  void releaseKeys(unsigned worker, size_t first, size_t last);
  /// Returns how many successors to insert at once. With several threads the batches are larger, so that they seldom
  /// lock.
  size_t batchSize() const { return queues.size() == 1 ? 512 : 8192; }

  /// Returns true if VectorCodes could not encode all state vectors in 64 bits. The search then ends as if out of
  /// memory.
  bool isExhausted() const { return codes && codes->isExhausted(); }

  /// Returns the peak memory use.
  size_t bytes() const {
    return pool.bytes() + table.bytes() + (tree ? tree->bytes() : 0) + (codes ? codes->bytes() : 0);
  }
  double load() const { return static_cast<double>(size()) / std::max(1.0, static_cast<double>(table.capacity())); }
  bool beginGrowth(const Budget &budget) { return !tree || tree->grow(budget); }
  bool growShare(unsigned, const Budget &) const { return !tree || tree->isWhole(); }

private:
  struct Page {
    uint8_t *keys;
    size_t liveKeyCount; ///< The number of keys that have not been released.
  };
  /// The states that one worker has found. All workers read the current level, while the owner writes the next.
  struct Queue {
    alignas(64) std::vector<Page> currentLevel;
    size_t begin = 0, end = 0;
    alignas(64) std::vector<Page> nextLevel;
    std::atomic<size_t> count{0};
  };

  bool enqueue(Queue &queue, llvm::ArrayRef<uint64_t> keys, const Budget &budget);

  unsigned words, bits;
  std::optional<VectorTree> tree;
  std::optional<VectorCodes> codes;
  size_t keyBytes, keysPerPage;
  size_t level = 0; ///< The level of the states that are being found.
  std::vector<Queue> queues;
  PagePool pool;
  LevelTable table;
};

/// Tells an Explorer the length of the vectors, which is 0 if it is known only at run time.
template <unsigned Words> struct CompactStoreOf : CompactStore {
  static constexpr unsigned VectorWords = Words;
  using CompactStore::CompactStore;
};

} // namespace tenon::detail

#endif // TENON_LIB_CORE_SEARCH_COMPACTSTORE_H
