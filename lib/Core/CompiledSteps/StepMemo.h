//===- StepMemo.h - What some rules have done before ------------*- C++ -*-===//
//
// The outcomes of rules depend only on the bits that they touch, and those take far fewer values than whole states do.
// The bits are learned from the runs: when one touches more, the table starts afresh with a wider mask.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CORE_COMPILEDSTEPS_STEPMEMO_H
#define TENON_LIB_CORE_COMPILEDSTEPS_STEPMEMO_H

#include "BitSelection.h"
#include "StepRunner.h"

#include "llvm/ADT/bit.h"

namespace tenon {

/// Words is the length of a state, or 0 if it is known only at run time.
template <unsigned Words> class StepMemo {
public:
  StepMemo(llvm::ArrayRef<uint32_t> own, size_t length) : rules(own), wordCount(length), touched(length) { clear(); }

  /// Says whether the outcomes are known.
  bool find(const uint64_t *state, StepOutcomes &outcomes) {
    return read(slotOf(touched.keyOf(state).data()), outcomes);
  }

  /// These two are find() in two halves. Between them, the memory can serve several tables at once.
  void announce(const uint64_t *state) requires(Words == 0) {
    const uint64_t *key = touched.keyOf(state).data();
    announced = keyWords() == 1 ? homeOf(key, 1) : homeOf(key, keyWords());
    __builtin_prefetch(table.data() + announced * (keyWords() + 1));
  }
  bool findAnnounced(StepOutcomes &outcomes) requires(Words == 0) {
    const uint64_t *key = touched.lastKey().data();
    return read(keyWords() == 1 ? probe(announced, key, 1) : probe(announced, key, keyWords()), outcomes);
  }

  /// The state must not be known.
  void add(const uint64_t *state, llvm::ArrayRef<uint64_t> footprint, StepOutcomes outcomes) {
    size_t length = outcomes.count * (words() + 1);
    if (outcomes.count > MaxCount || outcomes.actions > MaxCount || (results.size() + length) >> (64 - 2 * CountBits))
      return;
    if (touched.add(footprint))
      clear();
    if (3 * ++entries > lastSlot)
      grow();
    put(touched.keyOf(state).data(),
        (uint64_t(results.size()) << CountBits | outcomes.actions) << CountBits | outcomes.count);
    results.insert(results.end(), outcomes.data, outcomes.data + length);
  }

  /// Forgets all but the mask.
  void clear() {
    layOut(2);
    results = std::vector<uint64_t>(1); // So no head is 0.
    entries = lookUps = 0;
  }

  size_t size() const { return entries; }
  size_t bytes() const { return (table.capacity() + results.capacity()) * sizeof(uint64_t); }
  /// Whether most look-ups have succeeded.
  bool pays() const { return lookUps > 2 * entries; }

  llvm::ArrayRef<uint32_t> rules;
  bool isGivenUp = false;
  size_t runs = 0; ///< How often a rule had to run because the outcomes were not known.

private:
  static constexpr unsigned CountBits = 20;
  static constexpr uint64_t MaxCount = (uint64_t(1) << CountBits) - 1;

  size_t words() const { return Words ? Words : wordCount; }
  size_t keyWords() const { return touched.keyWords(); }

  bool read(const uint64_t *slot, StepOutcomes &outcomes) {
    ++lookUps;
    uint64_t head = slot[keyWords()];
    outcomes = {results.data() + (head >> 2 * CountBits), static_cast<uint32_t>(head & MaxCount),
                static_cast<uint32_t>(head >> CountBits & MaxCount)};
    return head != 0;
  }

  /// The slot with this key, or else the empty one where it belongs.
  uint64_t *slotOf(const uint64_t *key) {
    return keyWords() == 1 ? probe(homeOf(key, 1), key, 1) : probe(homeOf(key, keyWords()), key, keyWords());
  }
  LLVM_ATTRIBUTE_ALWAYS_INLINE size_t homeOf(const uint64_t *key, size_t length) const {
    constexpr uint64_t GoldenRatio = 0x9E3779B97F4A7C15;
    uint64_t hash = 0;
    for (size_t w = 0; w < length; ++w)
      hash = (llvm::rotl(hash, 32) ^ key[w]) * GoldenRatio;
    return (hash ^ hash >> 32) * GoldenRatio >> shift;
  }
  LLVM_ATTRIBUTE_ALWAYS_INLINE uint64_t *probe(size_t home, const uint64_t *key, size_t length) {
    for (size_t at = home;; at = (at + 1) & lastSlot) {
      uint64_t *slot = table.data() + at * (length + 1), difference = 0;
      for (size_t w = 0; w < length; ++w)
        difference |= key[w] ^ slot[w];
      if (difference == 0 || slot[length] == 0) [[likely]]
        return slot;
    }
  }
  void put(const uint64_t *key, uint64_t head) { *std::copy_n(key, keyWords(), slotOf(key)) = head; }
  void layOut(size_t slots) {
    table = std::vector<uint64_t>(slots * (keyWords() + 1));
    lastSlot = slots - 1;
    shift = llvm::countl_zero(lastSlot);
  }
  void grow() {
    std::vector<uint64_t> old = std::move(table);
    layOut(std::max<size_t>(16, 2 * (lastSlot + 1)));
    for (size_t at = 0; at < old.size(); at += keyWords() + 1)
      if (old[at + keyWords()] != 0)
        put(&old[at], old[at + keyWords()]);
  }

  size_t wordCount;
  BitSelection<Words> touched;
  /// Each slot has a key and a head, which has the position in `results` and the two counts.
  std::vector<uint64_t> table;
  std::vector<uint64_t> results;
  uint64_t lastSlot = 0, entries = 0, lookUps = 0;
  size_t announced = 0; ///< The slot at which findAnnounced() begins.
  unsigned shift = 0;
};

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_STEPMEMO_H
