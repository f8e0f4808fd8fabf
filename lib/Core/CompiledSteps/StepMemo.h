//===- StepMemo.h - A cache of the outcomes of rules ----------------------===//
//
// The outcomes of rules depend only on the bits that they touch, which take far fewer values than whole states do.
// These bits are learned from the runs: when a run touches more, the table starts afresh with a wider mask.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CORE_COMPILEDSTEPS_STEPMEMO_H
#define TENON_LIB_CORE_COMPILEDSTEPS_STEPMEMO_H

#include "BitSelection.h"
#include "StepRunner.h"

#include "tenon/Support/Tuning.h"

#include "llvm/ADT/bit.h"

namespace tenon {

/// Caches the successors that a group of rules produces, keyed by the state bits that the rules access. `Words` is the
/// length of a state, or 0 if it is known only at run time.
template <unsigned Words> class StepMemo : public RuleGroup {
public:
  StepMemo(llvm::ArrayRef<uint32_t> own, size_t length) : RuleGroup(own), wordCount(length), keyBits(length) {
    clear();
  }

  /// Looks up the outcomes for a state, and returns true if they are cached.
  LLVM_ATTRIBUTE_ALWAYS_INLINE bool find(const uint64_t *state, StepOutcomes &outcomes) {
    ++lookUpCount;
    uint64_t head = lookUpDescriptor(state);
    outcomes = {outcomeWords.data() + (head >> 2 * BitsPerOutcomeCount), static_cast<uint32_t>(head & MaxOutcomeCount),
                static_cast<uint32_t>(head >> BitsPerOutcomeCount & MaxOutcomeCount)};
    return head != 0;
  }

  /// Caches the outcomes for a state, which must not be cached yet.
  void add(const uint64_t *state, llvm::ArrayRef<uint64_t> footprint, StepOutcomes outcomes) {
    size_t length = outcomes.count * (words() + 1);
    if (outcomes.count > MaxOutcomeCount || outcomes.actionCount > MaxOutcomeCount ||
        (outcomeWords.size() + length) >> (64 - 2 * BitsPerOutcomeCount))
      return;
    if (keyBits.add(footprint))
      clear();
    // A collision costs a branch misprediction, so a small table is kept sparse.
    if (++entryCount * (lastSlot < tuning::MaxSlotsOfSparseStepMemo ? 8 : 3) > lastSlot)
      grow();
    put(keyBits.keyOf(state).data(), (uint64_t(outcomeWords.size()) << BitsPerOutcomeCount | outcomes.actionCount)
                                             << BitsPerOutcomeCount |
                                         outcomes.count);
    outcomeWords.insert(outcomeWords.end(), outcomes.data, outcomes.data + length);
  }

  /// Drops all entries, but keeps the selection of state bits that form the key.
  void clear() {
    allocateTable(2);
    outcomeWords = std::vector<uint64_t>(1); // Keeps position 0 unused, since a descriptor of 0 marks an empty slot.
    entryCount = lookUpCount = 0;
  }

  size_t size() const { return entryCount; }
  size_t bytes() const { return (table.capacity() + outcomeWords.capacity()) * sizeof(uint64_t); }
  /// Returns true if the hits since the last clear() have saved more work than the lookups and insertions have cost.
  bool isWorthwhile() const {
    return (lookUpCount - std::min(lookUpCount, entryCount)) * workOfRun() / tuning::UncachedStepSpeedup >
           lookUpCount * tuning::WorkOfStepMemoLookup * (keyWords() + 1) + entryCount * tuning::WorkOfStepMemoInsertion;
  }
  /// Returns true if the keys are so long that a lookup costs about as much as a fast rule.
  bool hasLongKeys() const { return keyWords() > 4; }
  /// Returns true if more than one in `count` lookups has created an entry.
  bool missRateExceeds(unsigned count) const { return entryCount * count > lookUpCount; }
  Work workOfRun() const { return work / std::max<uint64_t>(runs, 1); }

  bool isDisabled = false;
  uint64_t runs = 0; ///< How often the rules had to run after a cache miss.
  Work work = 0;     ///< The total work of running the rules after cache misses.

private:
  static constexpr unsigned BitsPerOutcomeCount = 20;
  static constexpr uint64_t MaxOutcomeCount = (uint64_t(1) << BitsPerOutcomeCount) - 1;

  size_t words() const { return Words ? Words : wordCount; }
  size_t keyWords() const { return keyBits.keyWords(); }

  LLVM_ATTRIBUTE_ALWAYS_INLINE uint64_t lookUpDescriptor(const uint64_t *state) {
    if constexpr (Words == 0) {
      if (keyWords() != 1)
        return lookUpLongKey(state);
      uint64_t key = keyBits.wordOfKey(0, state);
      return slotOf(&key, 1)[1];
    }
    return slotOf(keyBits.keyOf(state).data(), Words)[Words];
  }
  LLVM_ATTRIBUTE_NOINLINE uint64_t lookUpLongKey(const uint64_t *state) {
    return isDisabled ? 0 : slotOf(keyBits.keyOf(state).data(), keyWords())[keyWords()];
  }
  LLVM_ATTRIBUTE_ALWAYS_INLINE size_t initialProbeOf(const uint64_t *key, size_t length) const {
    constexpr uint64_t GoldenRatio = 0x9E3779B97F4A7C15;
    uint64_t hash = 0;
    for (size_t w = 0; w < length; ++w)
      hash = (llvm::rotl(hash, 32) ^ key[w]) * GoldenRatio;
    return (hash ^ hash >> 32) * GoldenRatio >> hashShift;
  }
  /// Returns the slot with this key, or else the empty slot where it belongs.
  LLVM_ATTRIBUTE_ALWAYS_INLINE uint64_t *slotOf(const uint64_t *key, size_t length) {
    for (size_t at = initialProbeOf(key, length);; at = (at + 1) & lastSlot) {
      uint64_t *slot = table.data() + at * (length + 1), difference = 0;
      for (size_t w = 0; w < length; ++w)
        difference |= key[w] ^ slot[w];
      if (difference == 0 || slot[length] == 0) [[likely]]
        return slot;
    }
  }
  void put(const uint64_t *key, uint64_t head) { *std::copy_n(key, keyWords(), slotOf(key, keyWords())) = head; }
  void allocateTable(size_t slots) {
    table = std::vector<uint64_t>(slots * (keyWords() + 1));
    lastSlot = slots - 1;
    hashShift = llvm::countl_zero(lastSlot);
  }
  void grow() {
    std::vector<uint64_t> old = std::move(table);
    allocateTable(std::max<size_t>(16, 2 * (lastSlot + 1)));
    for (size_t at = 0; at < old.size(); at += keyWords() + 1)
      if (old[at + keyWords()] != 0)
        put(&old[at], old[at + keyWords()]);
  }

  size_t wordCount;
  BitSelection<Words> keyBits;
  /// The hash table. Each slot has a key and a descriptor word, which packs a position in `outcomeWords` and the counts
  /// of outcomes and actions.
  std::vector<uint64_t> table;
  std::vector<uint64_t> outcomeWords;
  uint64_t lastSlot = 0, entryCount = 0, lookUpCount = 0;
  unsigned hashShift = 0;
};

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_STEPMEMO_H
