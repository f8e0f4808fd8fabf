//===- ProjectionArchive.h - The states that steered walks restart from ---===//

#ifndef TENON_LIB_CORE_COMPILEDSTEPS_PROJECTIONARCHIVE_H
#define TENON_LIB_CORE_COMPILEDSTEPS_PROJECTIONARCHIVE_H

#include "BitSelection.h"

#include "tenon/Core/Search/Walkable.h"

namespace tenon {

/// Keeps the shallowest known state for each value of a projection (some bits of a state), and the path to that state.
/// The first entry is the artificial all-zero start state.
class ProjectionArchive {
public:
  struct Entry {
    uint32_t pathNode = 0, depth = 0;
    uint32_t visitCount = 0;
    bool wasWalkStart = false; ///< True if a walk has started from the state that this entry currently holds.
  };

  explicit ProjectionArchive(llvm::ArrayRef<uint64_t> bits)
      : wordsPerState(bits.size()), projection(wordsPerState), states(wordsPerState) {
    projection.add(bits);
  }

  size_t size() const { return entries.size(); }
  Entry &entry(size_t number) { return entries[number]; }
  llvm::ArrayRef<uint64_t> state(size_t number) const { return {&states[number * wordsPerState], wordsPerState}; }
  size_t bytes() const {
    return states.size() * sizeof(uint64_t) + size() * sizeof(Entry) + pathNodes.size() * sizeof(PathNode);
  }

  /// Returns a hash of the projection of a state.
  uint64_t keyOf(const uint64_t *vector) {
    uint64_t key = 0;
    for (uint64_t word : projection.keyOf(vector))
      key = splitMix64(key ^ word);
    return key;
  }
  /// Prefetches the hash table slot that recordState() will read for this key.
  void prefetchSlot(uint64_t key) const { __builtin_prefetch(&slots[key & (slots.size() - 1)]); }

  /// Records a visit to a state at this depth, and returns true if its key is new. If the key is new or the state is
  /// shallower than the stored one, stores the state, and calls `link` for the path to it.
  bool recordState(uint64_t key, const uint64_t *vector, uint32_t depth, llvm::function_ref<uint32_t()> link) {
    if (2 * size() > slots.size())
      grow();
    Slot &slot = slotOf(key);
    bool isNew = slot.entry == 0;
    if (isNew) {
      slot = {key, static_cast<uint32_t>(size())};
      entries.emplace_back();
      states.resize(states.size() + wordsPerState);
    }
    Entry &kept = entries[slot.entry];
    ++kept.visitCount;
    if (isNew || depth < kept.depth) {
      kept = {link(), depth};
      std::copy_n(vector, wordsPerState, &states[slot.entry * wordsPerState]);
    }
    return isNew;
  }

  /// Appends the successor with this fingerprint to the path that ends at node `link`, and returns the new node. Node 0
  /// is the empty path.
  uint32_t extendPath(uint32_t link, uint64_t successor) {
    pathNodes.push_back({link, successor});
    return static_cast<uint32_t>(pathNodes.size() - 1);
  }

  /// Returns the fingerprints of the successors along a path, from its end to its start.
  std::vector<uint64_t> reversedPath(uint32_t link) const {
    std::vector<uint64_t> fingerprints;
    for (; link != 0; link = pathNodes[link].parent)
      fingerprints.push_back(pathNodes[link].successorFingerprint);
    return fingerprints;
  }

private:
  struct PathNode {
    uint32_t parent = 0;
    uint64_t successorFingerprint = 0;
  };

  /// A hash table slot. `entry` is 0 if the slot is empty, since entry 0 has no key.
  struct Slot {
    uint64_t key = 0;
    uint32_t entry = 0;
  };

  Slot &slotOf(uint64_t key) {
    for (uint64_t at = key;; ++at)
      if (Slot &slot = slots[at & (slots.size() - 1)]; slot.entry == 0 || slot.key == key)
        return slot;
  }
  void grow() {
    for (const Slot &old : std::exchange(slots, std::vector<Slot>(2 * slots.size())))
      if (old.entry != 0)
        slotOf(old.key) = old;
  }

  size_t wordsPerState;
  BitSelection<0> projection;
  std::vector<uint64_t> states;
  std::vector<Entry> entries{Entry()};
  std::vector<PathNode> pathNodes{PathNode()};
  std::vector<Slot> slots{Slot()};
};

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_PROJECTIONARCHIVE_H
