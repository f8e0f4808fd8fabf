//===- StepMemo.h - What some rules have done before ------------*- C++ -*-===//
//
// The outcomes of rules depend only on the bits that they touch, and those take far fewer values than whole states do.
// The bits are learned from the runs: when one touches more, the table starts afresh with a wider mask.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CORE_COMPILEDSTEPS_STEPMEMO_H
#define TENON_LIB_CORE_COMPILEDSTEPS_STEPMEMO_H

#include "StepRunner.h"

#include "llvm/ADT/bit.h"

namespace tenon {

/// Words is the length of a state, or 0 if it is known only at run time.
template <unsigned Words> class StepMemo {
public:
  StepMemo(llvm::ArrayRef<uint32_t> own, size_t length) : rules(own), wordCount(length), table(length) { clear(); }

  /// Says whether the outcomes are known.
  bool find(const uint64_t *state, StepOutcomes &outcomes) {
    ++lookUps;
    uint64_t head = slotOf(state)[words()];
    outcomes = {results.data() + (head >> 2 * CountBits), static_cast<uint32_t>(head & MaxCount),
                static_cast<uint32_t>(head >> CountBits & MaxCount)};
    return head != 0;
  }

  /// The state must not be known.
  void add(const uint64_t *state, llvm::ArrayRef<uint64_t> footprint, StepOutcomes outcomes) {
    size_t length = outcomes.count * (words() + 1);
    if (outcomes.count > MaxCount || outcomes.actions > MaxCount || (results.size() + length) >> (64 - 2 * CountBits))
      return;
    bool isWider = false;
    for (size_t w = 0; w < words(); ++w) {
      isWider |= (footprint[w] & ~table[w]) != 0;
      table[w] |= footprint[w];
    }
    if (isWider)
      clear();
    if (3 * ++entries > lastSlot)
      grow();
    put(state, (uint64_t(results.size()) << CountBits | outcomes.actions) << CountBits | outcomes.count);
    results.insert(results.end(), outcomes.data, outcomes.data + length);
  }

  /// Forgets all but the mask.
  void clear() {
    std::vector<uint64_t> old = std::exchange(table, {});
    layOut(old.data(), 2);
    results = std::vector<uint64_t>(1); // So no head is 0.
    entries = lookUps = 0;
  }

  size_t size() const { return entries; }
  size_t bytes() const { return (table.capacity() + results.capacity()) * sizeof(uint64_t); }
  /// Whether most look-ups have succeeded.
  bool pays() const { return lookUps > 2 * entries; }

  llvm::ArrayRef<uint32_t> rules;
  bool isGivenUp = false;

private:
  static constexpr unsigned CountBits = 20;
  static constexpr uint64_t MaxCount = (uint64_t(1) << CountBits) - 1;

  size_t words() const { return Words ? Words : wordCount; }

  /// The slot with this key, or else the empty one where it belongs.
  uint64_t *slotOf(const uint64_t *state) {
    constexpr uint64_t GoldenRatio = 0x9E3779B97F4A7C15;
    uint64_t *mask = table.data(), hash = 0;
    for (size_t w = 0; w < words(); ++w)
      hash = (llvm::rotl(hash, 32) ^ (state[w] & mask[w])) * GoldenRatio;
    for (size_t at = (hash ^ hash >> 32) * GoldenRatio >> shift;; at = (at + 1) & lastSlot) {
      uint64_t *slot = mask + words() + at * (words() + 1), difference = 0;
      for (size_t w = 0; w < words(); ++w)
        difference |= (state[w] & mask[w]) ^ slot[w];
      if (difference == 0 || slot[words()] == 0) [[likely]]
        return slot;
    }
  }
  void put(const uint64_t *state, uint64_t head) {
    uint64_t *slot = slotOf(state);
    for (size_t w = 0; w < words(); ++w)
      slot[w] = state[w] & table[w];
    slot[words()] = head;
  }
  void layOut(const uint64_t *mask, size_t slots) {
    table.resize(words() + slots * (words() + 1));
    std::copy_n(mask, words(), table.begin());
    lastSlot = slots - 1;
    shift = llvm::countl_zero(lastSlot);
  }
  void grow() {
    std::vector<uint64_t> old = std::exchange(table, {});
    layOut(old.data(), std::max<size_t>(16, 2 * (lastSlot + 1)));
    for (size_t at = words(); at < old.size(); at += words() + 1)
      if (old[at + words()] != 0)
        put(&old[at], old[at + words()]);
  }

  size_t wordCount;
  /// The mask, and then the slots. Each has a key and a head, which has the position in `results` and the two counts.
  std::vector<uint64_t> table;
  std::vector<uint64_t> results;
  uint64_t lastSlot = 0, entries = 0, lookUps = 0;
  unsigned shift = 0;
};

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_STEPMEMO_H
