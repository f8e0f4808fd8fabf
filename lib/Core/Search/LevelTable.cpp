//===- LevelTable.cpp - A compact hash table of states --------------------===//

#include "LevelTable.h"

#include "StateTable.h"

#include "tenon/Support/Tuning.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/Sequence.h"
#include "llvm/Support/Endian.h"

#include <numeric>

#ifdef __SSE2__
#include <emmintrin.h>
#endif

namespace tenon::detail {

constexpr unsigned BucketBytes = 64, BucketsInPage = PagePool::PageBytes / BucketBytes;
constexpr unsigned EntryCountOffset = BucketBytes - 1, MaxTags = 31, TagBits = 8;
/// Quadratic probing: attempt i tries the bucket i * i after the home bucket.
constexpr unsigned ProbeCountBits = 2, MaxProbedBuckets = 1 << ProbeCountBits;
/// The number of bits that one 64-bit load is sure to cover, at any bit offset within a byte.
constexpr unsigned MaxFieldBits = 57;
constexpr uint64_t HashMultiplier = 0x9e3779b97f4a7c15, InverseHashMultiplier = 0xf1de83e19937733d;
static_assert(HashMultiplier * InverseHashMultiplier == 1);

/// Returns a bit mask of the bytes in the second half of a bucket that equal the tag.
static uint32_t matchingTags(const uint8_t *bucket, uint8_t tag) {
  const uint8_t *tags = bucket + EntryCountOffset - MaxTags;
#ifdef __SSE2__
  auto quarter = [&](unsigned i) -> uint32_t {
    return _mm_movemask_epi8(_mm_cmpeq_epi8(_mm_load_si128(reinterpret_cast<const __m128i *>(tags) + i),
                                            _mm_set1_epi8(static_cast<char>(tag))));
  };
  return quarter(0) | quarter(1) << 16;
#else
  uint32_t matches = 0;
  for (unsigned i = 0; i < MaxTags; ++i)
    matches |= uint32_t(tags[i] == tag) << i;
  return matches;
#endif
}

inline uint8_t *LevelTable::Segment::bucketAt(uint64_t number) const {
  return pages[number / BucketsInPage] + number % BucketsInPage * BucketBytes;
}

inline uint64_t LevelTable::Segment::field(const uint8_t *bucket, unsigned index) const {
  unsigned at = index * fieldBits;
  return llvm::support::endian::read64le(bucket + at / 8) >> at % 8 & fieldMask;
}

inline void LevelTable::Segment::xorField(const Slot &slot, uint64_t bits) const {
  unsigned at = slot.index * fieldBits;
  uint8_t *word = slot.bucket + at / 8;
  llvm::support::endian::write64le(word, llvm::support::endian::read64le(word) ^ bits << at % 8);
}

/// Returns the home bucket and the remainder of a key. The key's hash, as a fraction in [0, 1), is multiplied by the
/// number of buckets. The integer part is the bucket, and the remainder is just enough fractional bits to distinguish
/// adjacent hashes.
inline LevelTable::Segment::HashedKey LevelTable::Segment::hashKey(uint64_t key) const {
  Wide scaled = wideProduct(key * HashMultiplier << (64 - keyBits), bucketCount);
  return {static_cast<uint64_t>(scaled >> 64), static_cast<uint64_t>(scaled) >> (64 - remainderBits)};
}

inline uint64_t LevelTable::Segment::recoverKey(HashedKey place) const {
  Wide scaled = Wide(place.homeBucket << remainderBits | place.remainder) * (uint64_t(1) << (keyBits - remainderBits));
  return static_cast<uint64_t>((scaled + bucketCount - 1) / bucketCount) * InverseHashMultiplier &
         ((uint64_t(1) << keyBits) - 1);
}

/// Returns true if the first entry with a matching tag in the home bucket is the wanted one. If the bucket is full, it
/// prefetches the next.
inline bool LevelTable::Segment::isFirstMatch(const uint8_t *bucket, uint64_t remainder) const {
  unsigned used = bucket[EntryCountOffset];
  __builtin_prefetch(bucket + size_t(used == slotsPerBucket) * BucketBytes);
  uint32_t matches = matchingTags(bucket, static_cast<uint8_t>(remainder)) | uint32_t(1) << MaxTags;
  unsigned index = __builtin_ctz(matches >> (MaxTags - slotsPerBucket));
  bool isEqual = field(bucket, index) >> levelBits == remainder >> TagBits << ProbeCountBits;
  return (index < used) & isEqual;
}

template <bool MayBeThere>
[[gnu::always_inline]] inline LevelTable::Segment::Slot LevelTable::Segment::find(HashedKey place) const {
  uint64_t number = place.homeBucket;
  for (unsigned attempt = 0; attempt < MaxProbedBuckets; ++attempt) {
    uint8_t *bucket = bucketAt(number);
    unsigned used = bucket[EntryCountOffset];
    uint64_t identity = place.remainder >> TagBits << ProbeCountBits | attempt;
    if constexpr (MayBeThere) {
      uint32_t matches = matchingTags(bucket, static_cast<uint8_t>(place.remainder)) >> (MaxTags - slotsPerBucket);
      for (matches &= (uint32_t(1) << used) - 1; matches; matches &= matches - 1)
        if (unsigned index = llvm::countr_zero(matches); field(bucket, index) >> levelBits == identity)
          return {bucket, index, identity, true};
    }
    if (used < slotsPerBucket)
      return {bucket, used, identity, false};
    for (number += 2 * attempt + 1; number >= bucketCount;)
      number -= bucketCount;
  }
  return {};
}

template <bool MayBeThere>
[[gnu::always_inline]] inline bool LevelTable::Segment::insert(uint64_t key, uint64_t level) {
  HashedKey place = hashKey(key);
  Slot slot = find<MayBeThere>(place);
  if (slot.isFound)
    return false;
  if (slot.bucket) [[likely]] {
    xorField(slot, slot.remainderAndProbe << levelBits | level);
    slot.bucket[EntryCountOffset - slotsPerBucket + slot.index] = static_cast<uint8_t>(place.remainder);
    slot.bucket[EntryCountOffset] = slot.index + 1;
  } else if (!overflow.try_emplace(key, level).second) {
    return false;
  }
  ++count;
  return true;
}

/// Whether the segment has an entry for a key, and copyTo() would recover the key from it.
bool LevelTable::Segment::containsKey(uint64_t key) const {
  if (!canRepresentKey(key))
    return false;
  HashedKey place = hashKey(key);
  Slot slot = find<true>(place);
  return slot.bucket ? slot.isFound && recoverKey(place) == key : overflow.contains(key);
}

/// Chooses the layout with the fewest buckets in which `maxCount` entries fill at most 7/8 of the slots.
void LevelTable::Segment::chooseLayout() {
  for (unsigned homeBits = llvm::Log2_64(maxCount / MaxTags | 1);; ++homeBits) {
    keyBits = std::max(keyBits, homeBits + TagBits);
    remainderBits = keyBits - homeBits;
    fieldBits = remainderBits - TagBits + ProbeCountBits + levelBits;
    slotsPerBucket = std::min(MaxTags, EntryCountOffset * 8 / (fieldBits + TagBits));
    bucketCount = std::max<uint64_t>(maxCount * 8 / 7 / slotsPerBucket + 1, uint64_t(1) << homeBits);
    if (fieldBits <= MaxFieldBits && bucketCount >> homeBits == 1)
      break;
  }
  fieldMask = (uint64_t(1) << fieldBits) - 1;
}

void LevelTable::Segment::copyTo(Segment &other) const {
  // Decode a whole bucket before inserting any of its entries, so that the processor can overlap the divisions.
  std::array<std::pair<uint64_t, uint64_t>, MaxTags> entries;
  for (uint64_t number = 0; number < bucketCount; ++number) {
    const uint8_t *bucket = bucketAt(number);
    unsigned used = bucket[EntryCountOffset];
    for (unsigned i = 0; i < used; ++i) {
      uint64_t content = field(bucket, i), identity = content >> levelBits, attempt = identity % MaxProbedBuckets;
      uint64_t home = number - attempt * attempt;
      while (home >= bucketCount)
        home += bucketCount;
      entries[i] = {
          recoverKey({home, identity >> ProbeCountBits << TagBits | bucket[EntryCountOffset - slotsPerBucket + i]}),
          content ^ identity << levelBits};
    }
    for (unsigned i = 0; i < used; ++i)
      other.insert<false>(entries[i].first, entries[i].second);
  }
  for (auto [key, level] : overflow)
    other.insert<false>(key, level);
}

LevelTable::LevelTable(PagePool &source, unsigned keyBits, bool isShared) : pool(source), needsLocks(isShared) {
  for (Segment &segment : segments)
    segment.keyBits = std::max(keyBits, SegmentBits + TagBits) - SegmentBits;
}

/// Returns the segment of a key. The key's lowest bits follow from the segment and its other bits, so they need not be
/// stored.
inline unsigned LevelTable::segmentOf(uint64_t key) {
  return (key ^ (key >> SegmentBits) * 0xd6e8feb86659fd93 >> (64 - SegmentBits)) % Segments;
}

/// Rebuilds a segment with room for one more entry, and with enough bits for this key and level. Returns false if
/// memory runs out.
bool LevelTable::rebuild(unsigned number, uint64_t key, uint64_t level, const Budget &budget) {
  // Small segments grow fast, since their memory is negligible. The initial limits are staggered, so that the segments
  // grow at different times.
  Segment &old = segments[number], fresh;
  fresh.maxCount = old.maxCount;
  if (old.maxCount == 0)
    fresh.maxCount = tuning::InitialLevelSegmentEntries + tuning::InitialLevelSegmentEntries / 2 * number / Segments;
  else if (old.count == old.maxCount)
    fresh.maxCount = old.maxCount < tuning::MinEntriesForSlowSegmentGrowth ? old.maxCount * 4 : old.maxCount / 2 * 3;
  fresh.keyBits = key >> old.keyBits ? std::min<unsigned>(llvm::bit_width(key) + 2, 64 - SegmentBits) : old.keyBits;
  fresh.levelBits = llvm::bit_width(level + level / 4 + 16);
  fresh.chooseLayout();
  size_t pageBytes = std::min<uint64_t>(fresh.bucketCount, BucketsInPage) * BucketBytes;
  fresh.pages.resize(llvm::divideCeil(fresh.bucketCount, BucketsInPage));
  for (uint8_t *&page : fresh.pages) {
    page = pool.allocate(pageBytes, budget);
    if (!page)
      return false;
    std::memset(page, 0, pageBytes);
  }
  old.copyTo(fresh);
  assert(fresh.count == old.count && fresh.count < fresh.maxCount &&
         "a rebuilt segment has all entries, and room for more");
  if (old.bucketCount >= BucketsInPage)
    pool.giveBack(old.pages);
  old = std::move(fresh);
  return true;
}

template <typename IndexAt>
bool LevelTable::insertBatch(const uint64_t *keys, size_t count, IndexAt indexAt, uint64_t level, uint8_t *isNew,
                             const Budget &budget) {
  struct Probe {
    const Segment *segment;
    const uint8_t *bucket;
    uint64_t remainder;
  };
  for (size_t first = 0; first < count; first += tuning::LevelTablePrefetchBatch) {
    std::array<Probe, tuning::LevelTablePrefetchBatch> probes;
    std::array<size_t, tuning::LevelTablePrefetchBatch> open;
    size_t size = std::min(tuning::LevelTablePrefetchBatch, count - first), openCount = 0;
    for (size_t k = 0; k < size; ++k) {
      uint64_t key = keys[indexAt(first + k)];
      const Segment &segment = segments[segmentOf(key)];
      Segment::HashedKey place = segment.hashKey(key >> SegmentBits);
      probes[k] = {&segment, segment.canRepresentKey(key >> SegmentBits) ? segment.bucketAt(place.homeBucket) : nullptr,
                   place.remainder};
      __builtin_prefetch(probes[k].bucket);
    }
    // Most keys are already in their home bucket. Filter these out without branches, which would be unpredictable.
    for (size_t k = 0; k < size; ++k) {
      auto [segment, bucket, remainder] = probes[k];
      open[openCount] = indexAt(first + k);
      isNew[open[openCount]] = false;
      openCount += !bucket || !segment->isFirstMatch(bucket, remainder);
    }
    for (size_t i : llvm::ArrayRef(open.data(), openCount)) {
      unsigned number = segmentOf(keys[i]);
      uint64_t key = keys[i] >> SegmentBits;
      Segment &segment = segments[number];
      if (segment.count == segment.maxCount || key >> segment.keyBits || level >> segment.levelBits) [[unlikely]]
        if (!rebuild(number, key, level, budget))
          return false;
      isNew[i] = segment.insert<true>(key, level);
    }
  }
  [[maybe_unused]] auto isStored = [&](size_t k) {
    uint64_t key = keys[indexAt(k)];
    return segments[segmentOf(key)].containsKey(key >> SegmentBits);
  };
  assert((!hasExpensiveChecks() || llvm::all_of(llvm::seq(count), isStored)) && "a stored key is found again");
  return true;
}

bool LevelTable::insert(llvm::ArrayRef<uint64_t> keys, uint64_t level, uint8_t *isNew, const Budget &budget) {
  if (!needsLocks)
    return insertBatch(keys.data(), keys.size(), std::identity(), level, isNew, budget);
  // Sort the keys by segment, so that each segment is locked only once.
  std::array<uint32_t, Segments + 1> start{};
  uint64_t waiting = 0;
  for (uint64_t key : keys) {
    ++start[segmentOf(key)];
    waiting |= uint64_t(1) << segmentOf(key);
  }
  std::partial_sum(start.begin(), start.end(), start.begin());
  std::vector<uint32_t> order(keys.size());
  for (size_t i = keys.size(); i-- > 0;)
    order[--start[segmentOf(keys[i])]] = i;
  for (bool mustWait : {false, true})
    for (uint64_t rest = waiting; rest; rest &= rest - 1) {
      unsigned number = llvm::countr_zero(rest);
      std::unique_lock guard(segments[number].lock, std::defer_lock);
      if (mustWait)
        guard.lock();
      else if (!guard.try_lock())
        continue;
      waiting ^= uint64_t(1) << number;
      auto indexAt = [own = order.data() + start[number]](size_t k) { return own[k]; };
      if (!insertBatch(keys.data(), start[number + 1] - start[number], indexAt, level, isNew, budget))
        return false;
    }
  return true;
}

inline bool LevelTable::claimKeyOfLevel(uint64_t key, uint64_t level) {
  Segment &segment = segments[segmentOf(key)];
  key >>= SegmentBits;
  if (!segment.canRepresentKey(key))
    return false;
  Segment::Slot slot = segment.find<true>(segment.hashKey(key));
  if (!slot.bucket && segment.overflow.lookup(key) == level) {
    segment.overflow[key] = 0;
    return true;
  }
  if (!slot.isFound || (segment.field(slot.bucket, slot.index) ^ slot.remainderAndProbe << segment.levelBits) != level)
    return false;
  segment.xorField(slot, level);
  return true;
}

void LevelTable::claimKeysOfLevel(llvm::ArrayRef<uint64_t> keys, uint64_t level, uint8_t *isTaken) {
  for (uint64_t key : keys)
    if (const Segment &segment = segments[segmentOf(key)]; segment.canRepresentKey(key >> SegmentBits))
      __builtin_prefetch(segment.bucketAt(segment.hashKey(key >> SegmentBits).homeBucket));
  for (uint64_t key : keys)
    *isTaken++ = claimKeyOfLevel(key, level);
}

size_t LevelTable::bytes() const {
  size_t total = 0;
  for (const Segment &segment : segments)
    total += segment.pages.size() * sizeof(uint8_t *) + segment.overflow.getMemorySize();
  return total;
}

size_t LevelTable::capacity() const {
  size_t total = 0;
  for (const Segment &segment : segments)
    total += segment.bucketCount * segment.slotsPerBucket;
  return total;
}

} // namespace tenon::detail
