//===- LevelTable.h - A compact hash table of states ----------------------===//
//
// An exact set of keys, each with the breadth-first level at which it was first found. Keys are hashed by an invertible
// function, so the position of an entry determines most of its key, and only the remainder is stored (compact hashing).
// Each of n keys of b bits takes about b - log2(n) + 6 bits, plus those of its level.
//
// The table consists of segments that are locked and rebuilt one by one. They fill up at different times, so memory
// grows evenly, and at most a segment is duplicated during growth.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CORE_SEARCH_LEVELTABLE_H
#define TENON_LIB_CORE_SEARCH_LEVELTABLE_H

#include "PageBuffer.h"

#include "llvm/ADT/ArrayRef.h"
#include "llvm/ADT/DenseMap.h"

#include <array>

namespace tenon::detail {

class LevelTable {
public:
  /// Keys may have more than `keyBits` bits, which costs time. A table that `isShared` lets threads insert at once.
  LevelTable(PagePool &source, unsigned keyBits, bool isShared);

  /// Inserts the keys, and sets `isNew[i]` to whether `keys[i]` is new. The level must never decrease between calls.
  /// Returns false if memory has run out; earlier entries are then still there.
  bool insert(llvm::ArrayRef<uint64_t> keys, uint64_t level, uint8_t *isNew, const Budget &budget);
  /// Sets `isTaken[i]` to whether `keys[i]` is present with this level, which must not be 0. If so, resets its level to
  /// 0.
  void take(llvm::ArrayRef<uint64_t> keys, uint64_t level, uint8_t *isTaken);

  /// Returns the memory in use apart from the pool.
  size_t bytes() const;
  /// Returns the number of entries that fit.
  size_t capacity() const;

private:
  static constexpr unsigned SegmentBits = 6, Segments = 1 << SegmentBits;

  /// A bucket is a cache line. It begins with a field for each entry: the remainder without its lowest byte, the number
  /// of full buckets that the entry has passed, and the level. The lowest bytes follow as tags, which are compared all
  /// at once, and the last byte counts the entries. The keys of a segment lack the bits that have chosen it.
  struct Segment {
    struct Place {
      uint64_t home, remainder;
    };
    /// Where an entry is or would be put. A null bucket means the overflow map.
    struct Slot {
      uint8_t *bucket;
      unsigned index;
      uint64_t identity; ///< The field without the level.
      bool isFound;
    };
    uint8_t *bucketAt(uint64_t number) const;
    uint64_t field(const uint8_t *bucket, unsigned index) const;
    void xorField(const Slot &slot, uint64_t bits) const;
    Place placeOf(uint64_t key) const;
    uint64_t keyAt(Place place) const;
    bool mayHold(uint64_t key) const { return buckets != 0 && key >> keyBits == 0; }
    bool isFirstMatch(const uint8_t *bucket, uint64_t remainder) const;
    template <bool MayBeThere> Slot find(Place place) const;
    template <bool MayBeThere> bool insert(uint64_t key, uint64_t level);
    bool holds(uint64_t key) const;
    void chooseLayout();
    void copyTo(Segment &other) const;

    std::vector<uint8_t *> pages;
    uint64_t buckets = 0, fieldMask = 0;
    unsigned keyBits = 0, levelBits = 0, remainderBits = 1, fieldBits = 0, slotsPerBucket = 0;
    size_t count = 0, limit = 0;
    llvm::DenseMap<uint64_t, uint64_t> overflow; ///< The levels of the few keys that found only full buckets.
  };
  struct alignas(64) LockedSegment : Segment {
    std::mutex lock;
  };

  static unsigned segmentOf(uint64_t key);
  bool takeKey(uint64_t key, uint64_t level);
  template <typename IndexAt>
  bool insertBatch(const uint64_t *keys, size_t count, IndexAt indexAt, uint64_t level, uint8_t *isNew,
                   const Budget &budget);
  bool rebuild(unsigned number, uint64_t key, uint64_t level, const Budget &budget);

  std::array<LockedSegment, Segments> segments;
  PagePool &pool;
  bool needsLocks;
};

} // namespace tenon::detail

#endif // TENON_LIB_CORE_SEARCH_LEVELTABLE_H
