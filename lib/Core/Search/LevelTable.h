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
  /// `keyBits` is the expected key length. Longer keys work, but cost time. With `isShared`, several threads may insert
  /// concurrently.
  LevelTable(PagePool &source, unsigned keyBits, bool isShared);

  /// Inserts the keys, and sets `isNew[i]` to whether `keys[i]` is new. The level must never decrease between calls.
  /// Returns false if memory has run out; earlier entries are then still there.
  bool insert(llvm::ArrayRef<uint64_t> keys, uint64_t level, uint8_t *isNew, const Budget &budget);
  /// Sets `isTaken[i]` to whether `keys[i]` is stored with this level, which must not be 0. The level of such a key is
  /// reset to 0, so that each key is reported only once.
  void claimKeysOfLevel(llvm::ArrayRef<uint64_t> keys, uint64_t level, uint8_t *isTaken);

  /// Returns the bytes in use, not counting the pages from the PagePool.
  size_t bytes() const;
  /// Returns the number of entries that fit.
  size_t capacity() const;

private:
  static constexpr unsigned SegmentBits = 6, Segments = 1 << SegmentBits;

  /// One independently locked part of the hash table. Its keys omit the bits that selected the segment. Each bucket is
  /// a cache line, which begins with a bit field for each entry: the key's remainder without its lowest byte, the
  /// number of full buckets probed before this one, and the level. The lowest bytes follow as tags, which are compared
  /// all at once. The last byte counts the entries.
  struct Segment {
    struct HashedKey {
      uint64_t homeBucket, remainder;
    };
    /// Where an entry is or would be put. A null bucket means the overflow map.
    struct Slot {
      uint8_t *bucket;
      unsigned index;
      uint64_t remainderAndProbe; ///< The entry's bit field without the level: the upper bits of the remainder, and the
                                  ///< probe count.
      bool isFound;
    };
    uint8_t *bucketAt(uint64_t number) const;
    uint64_t field(const uint8_t *bucket, unsigned index) const;
    void xorField(const Slot &slot, uint64_t bits) const;
    HashedKey hashKey(uint64_t key) const;
    uint64_t recoverKey(HashedKey place) const;
    bool canRepresentKey(uint64_t key) const { return bucketCount != 0 && key >> keyBits == 0; }
    bool isFirstMatch(const uint8_t *bucket, uint64_t remainder) const;
    template <bool MayBeThere> Slot find(HashedKey place) const;
    template <bool MayBeThere> bool insert(uint64_t key, uint64_t level);
    bool containsKey(uint64_t key) const;
    void chooseLayout();
    void copyTo(Segment &other) const;

    std::vector<uint8_t *> pages;
    uint64_t bucketCount = 0, fieldMask = 0;
    unsigned keyBits = 0, levelBits = 0, remainderBits = 1, fieldBits = 0, slotsPerBucket = 0;
    size_t count = 0, maxCount = 0;
    llvm::DenseMap<uint64_t, uint64_t> overflow; ///< Maps the few keys that found only full buckets to their levels.
  };
  struct alignas(64) LockedSegment : Segment {
    std::mutex lock;
  };

  static unsigned segmentOf(uint64_t key);
  bool claimKeyOfLevel(uint64_t key, uint64_t level);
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
