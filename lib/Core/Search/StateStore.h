//===- StateStore.h - How a search keeps its states -------------*- C++ -*-===//
//
// A PlainStore keeps state vectors as they are. A TreeStore keeps vectors of several words as
// binary trees whose inner nodes are shared by all states (Blom, Lisser, van de Pol, Weber, "A
// database approach to distributed state-space generation", 2008; Laarman, van de Pol, Weber, "Parallel
// recursive state compression for free", 2011): each state costs one word, the pair of its two
// subtrees. Every thread that searches has a Worker.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CORE_SEARCH_STATESTORE_H
#define TENON_LIB_CORE_SEARCH_STATESTORE_H

#include "Product.h"
#include "StateTable.h"

#include <memory>

namespace tenon::detail {

/// Whether a table has all successors in a buffer other than ERROR. `keyOf(i)` returns the key of successor i.
template <typename Table, typename KeyOf>
LLVM_ATTRIBUTE_NOINLINE bool hasAll(const Table &table, const SuccessorBuffer &buffer, KeyOf keyOf) {
  for (size_t i = 0; i < buffer.size(); ++i)
    if (!buffer.isError(i) && table.find(keyOf(i)) == ErrorState)
      return false;
  return true;
}

/// Looks up the successors in a buffer, all at once, so that memory is read ahead. `keyOf(i)` is what the table knows
/// successor i by; `onTransition(action, target)` is told about each in order.
template <typename Table, typename KeyOf, typename OnTransition>
Room insertAll(Table &table, unsigned writer, const Budget &budget, SuccessorBuffer &buffer,
               std::vector<std::pair<uint64_t, uint32_t>> &pending, KeyOf keyOf, OnTransition onTransition) {
  size_t n = buffer.size();
  if (Room room = table.reserve(writer, n, budget); room != Room::Enough)
    return room;
  if (pending.size() < n)
    pending.resize(n);
  for (size_t i = 0; i < n; ++i) {
    if (buffer.isError(i))
      continue;
    uint64_t hash = table.hash(keyOf(i));
    pending[i] = {hash, table.home(hash)};
    table.prefetchSlot(pending[i].second);
  }
  for (size_t i = 0; i < n; ++i)
    if (!buffer.isError(i))
      pending[i].second = table.probe(pending[i].second, pending[i].first);
  for (size_t i = 0; i < n; ++i)
    onTransition(buffer.action(i), buffer.isError(i)
                                       ? ErrorState
                                       : table.insertFrom(pending[i].second, pending[i].first, keyOf(i), writer));
  assert((!hasExpensiveChecks() || hasAll(table, buffer, keyOf)) && "a stored state is found again");
  buffer.clear();
  return Room::Enough;
}

/// Words is the length of the vectors, 0 if it is known only at run time.
template <unsigned Words> class PlainStore {
public:
  static constexpr unsigned VectorWords = Words;
  PlainStore(unsigned wordsPerState, unsigned workers) : table(wordsPerState, workers) {}

  class Worker {
  public:
    Worker(PlainStore &owner, unsigned ownNumber) : store(owner), number(ownNumber) {}
    /// The vector of a state; good until the next call.
    const uint64_t *load(StateId s) { return store.table.vector(s); }
    /// Prepares the successors from `first` on of the state that was loaded last.
    Room stage(SuccessorBuffer &, size_t, const Budget &) { return Room::Enough; }
    /// Inserts all successors in the buffer and empties it.
    template <typename OnTransition>
    Room flush(SuccessorBuffer &buffer, const Budget &budget, OnTransition onTransition) {
      return insertAll(
          store.table, number, budget, buffer, pending, [&](size_t i) { return buffer.vector(i); }, onTransition);
    }

  private:
    PlainStore &store;
    unsigned number;
    std::vector<std::pair<uint64_t, uint32_t>> pending;
  };

  StateTable<Words> &states() { return table; }
  size_t bytes() const { return table.bytes(); }
  bool beginGrowth(const Budget &budget) { return table.beginGrowth(budget); }
  bool growShare(unsigned worker, const Budget &budget) { return table.growShare(worker, budget); }

private:
  StateTable<Words> table;
};

/// The leaves of a tree are the words of a vector; node i of n leaves joins the nodes or leaves 2i and
/// 2i + 1 of the list leaves, nodes. The last node is the root, which is not stored here: it is the key of the vector.
class VectorTree {
public:
  VectorTree(unsigned wordsPerState, unsigned workerCount);

  /// It compresses many vectors at a time, part by part. So its loops have few branches, and memory is read ahead.
  class Worker {
  public:
    Worker(VectorTree &owner, unsigned ownNumber);
    /// The vector of a key; good until the next call.
    const uint64_t *unfold(uint64_t key);
    /// Notes that the new successors in the buffer are those of the vector that was unfolded last.
    Room stage(SuccessorBuffer &buffer, size_t first, const Budget &budget);
    /// Completes `keys` for all staged successors. Neither function needs room for vectors that have had keys before.
    Room compress(SuccessorBuffer &buffer, const Budget &budget);

    std::vector<uint64_t> keys;

  protected:
    unsigned number;

  private:
    /// A leaf or a node.
    struct Part {
      uint64_t content = 0;
      uint32_t number = ErrorState;
    };
    /// A part of a successor in a batch, whose number is not known yet.
    struct Change {
      uint64_t content;
      uint32_t successor, slot;
    };

    Room compressBatch(const uint64_t *vectors, llvm::ArrayRef<uint32_t> origins, const Budget &budget);
    Room lookUp(size_t part, llvm::MutableArrayRef<Change> changes, const Budget &budget);

    VectorTree &tree;
    std::vector<Part> loaded; ///< The parts of the vector that was unfolded last.
    std::vector<uint64_t> vectorWords;
    std::vector<Part> parents;     ///< A copy of `loaded` for each state whose successors wait for their keys.
    std::vector<uint32_t> waiting; ///< For each of these successors, where that copy begins.
    std::vector<uint32_t> numbers; ///< By part and by successor in the batch.
    unsigned recentBits;
    std::vector<Part> recent; ///< By part and by a hash of so many bits: what was looked up last.
  };

  size_t bytes() const;
  /// Makes the room that was asked for, when all workers have stopped; false if memory has run out. If the budget ends
  /// meanwhile, only the oldest parts can still be found.
  bool grow(const Budget &budget);
  bool isWhole() const { return whole; }

private:
  bool unfoldsTo(size_t part, uint64_t content, const uint64_t *vector) const;

  bool whole = true;
  unsigned words, workers;
  std::vector<std::unique_ptr<StateTable<1>>> parts; ///< Of the leaves, then of the inner nodes but the root.
};

/// Numbers the roots of trees.
class TreeStore {
public:
  static constexpr unsigned VectorWords = 0;
  TreeStore(unsigned wordsPerState, unsigned workers) : roots(1, workers), tree(wordsPerState, workers) {}

  class Worker : public VectorTree::Worker {
  public:
    Worker(TreeStore &owner, unsigned ownNumber) : VectorTree::Worker(owner.tree, ownNumber), store(owner) {}
    const uint64_t *load(StateId s) { return unfold(*store.roots.vector(s)); }
    template <typename OnTransition>
    Room flush(SuccessorBuffer &buffer, const Budget &budget, OnTransition onTransition) {
      if (Room room = compress(buffer, budget); room != Room::Enough)
        return room;
      Room room = insertAll(
          store.roots, number, budget, buffer, pending, [&](size_t i) { return &keys[i]; }, onTransition);
      if (room == Room::Enough)
        keys.clear();
      return room;
    }

  private:
    TreeStore &store;
    std::vector<std::pair<uint64_t, uint32_t>> pending;
  };

  StateTable<1> &states() { return roots; }
  size_t bytes() const { return roots.bytes() + tree.bytes(); }
  bool beginGrowth(const Budget &budget) {
    rootsGrow = roots.wantsGrowth();
    return tree.grow(budget) && (!rootsGrow || roots.beginGrowth(budget));
  }
  bool growShare(unsigned worker, const Budget &budget) {
    return tree.isWhole() && (!rootsGrow || roots.growShare(worker, budget));
  }

private:
  StateTable<1> roots;
  VectorTree tree;
  bool rootsGrow = false;
};

} // namespace tenon::detail

#endif // TENON_LIB_CORE_SEARCH_STATESTORE_H
