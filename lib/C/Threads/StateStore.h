//===- StateStore.h - States as shared trees ------------------------------===//
//
// A state maps places (Places.h) to values. It is a tree whose nodes, called *rows*, are hash-consed arrays of words,
// as in the tree compression of Laarman, van de Pol and Weber, "Parallel recursive state compression for free", 2011.
// So a state is one word, and a step takes time and space only for what it changes, however large the program's arrays
// are.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_C_THREADS_STATESTORE_H
#define TENON_LIB_C_THREADS_STATESTORE_H

#include "tenon/C/Machine/Value.h"
#include "tenon/Support/LargeTable.h"

#include "llvm/ADT/STLFunctionalExtras.h"

#include <functional>

namespace tenon::seq::threads {

using namespace bytecode;

using ThreadId = uint32_t; ///< A thread's number, which is 1 for `main`.
using PlaceId = uint32_t;  ///< A location that a state maps to a value.

/// A value or a hash-consed array (a row) of values, encoded in 32 bits. 0 encodes both Value::Kind::Initial and the
/// empty row.
using Word = uint32_t;

/// A DenseMap hash for states and other hash-consed arrays (rows). It keeps consecutively created rows adjacent, for
/// cache locality.
struct RowHashInfo : llvm::DenseMapInfo<Word> {
  static unsigned getHashValue(Word row) { return row >> 4; }
};

class StateStore {
public:
  /// A bit mask that over-approximates which pointers and inputs a subtree of a state contains, so that a scan for one
  /// of them can skip most subtrees.
  using ContentMask = uint32_t;
  static constexpr ContentMask ContainsInput = 1U << 31, ContainsDanglingPointer = 1U << 30;
  /// The summary bit for thread IDs, and for pointers into the local variables of threads other than `main`.
  static constexpr ContentMask ContainsThreadReference = 1U << 29;
  static ContentMask maskOfPointersTo(ObjectId object) { return 1U << object % 29; }

  explicit StateStore(std::function<bool(ObjectId)> belongsToThread) : belongsToThread(std::move(belongsToThread)) {}
  ContentMask contentMaskOf(Word word) const;

  Word encode(Value value) {
    if (value.kind == Value::Kind::Number && llvm::isInt<31>(value.bits))
      return static_cast<Word>(value.bits) << 1 | NumberTag;
    bool isWord = value.kind == Value::Kind::StateStoreRow || value.kind == Value::Kind::Initial;
    return isWord ? static_cast<Word>(value.bits) : box(value);
  }
  Value decode(Word word) const {
    if (word & NumberTag)
      return {static_cast<int32_t>(word) >> 1};
    return word & BoxTag ? boxedValues[word >> 2]
                         : Value{word, word ? Value::Kind::StateStoreRow : Value::Kind::Initial};
  }

  /// Returns the unique word for an array of items (a row), ignoring trailing zeros. Stores the row if it is new.
  Word internRow(llvm::ArrayRef<Word> items);
  /// Returns the items of a hash-consed array (a row). The result is valid until the next row is created.
  llvm::ArrayRef<Word> itemsOf(Word word) const {
    return {rowStorage.data() + (word >> 2) + HeaderSize, rowStorage[(word >> 2) + Length]};
  }

  /// Returns the value of a memory location in a state. This takes time logarithmic in the location's ID, unless
  /// cacheValuesOf() has cached the state.
  Word valueAt(Word state, PlaceId place) const {
    if (state != cachedState)
      return lookUp(state, place);
    return place < cachedValues.size() ? cachedValues[place] : 0;
  }
  /// Caches the values of a state for valueAt(). The time is proportional to the number of locations in which the state
  /// differs from the one cached before.
  void cacheValuesOf(Word state);
  using Change = std::pair<PlaceId, Word>;
  /// Returns the state with these changes, which must be sorted by place.
  Word withChanges(Word state, llvm::ArrayRef<Change> changes);
  /// A callback that gets a memory location in which two states differ, and its value in each state.
  using DifferenceVisitor = llvm::function_ref<void(PlaceId, Word, Word)>;
  void forEachDifference(Word a, Word b, DifferenceVisitor visit) const;
  /// Applies `replacement` to each value within `word` whose ContentMask intersects `traits`, and perhaps to other
  /// values.
  Word rewrite(Word word, ContentMask traits, llvm::function_ref<Value(Value)> replacement);
  /// Like rewrite() for a state, but leaves the place `kept` unchanged.
  Word rewriteExcept(Word state, PlaceId kept, ContentMask traits, llvm::function_ref<Value(Value)> replacement);

  /// Returns true if the store is about to run out of row IDs. A search must then stop.
  bool isFull() const { return rowStorage.size() > (size_t(7) << 27); }
  /// Returns how many bytes the store may allocate when one of its tables next grows.
  size_t nextAllocationBytes() const { return rowStorage.size() * sizeof(Word); }

private:
  static constexpr Word NumberTag = 1, BoxTag = 2;
  static constexpr unsigned FanOutBits = 3, FanOut = 1U << FanOutBits;
  /// The words that precede the items of a stored array (a row). FirstParent is the first row that was created with
  /// this row as its newest child.
  enum RowHeader : uint8_t { Length, RowContentMask, FirstParent, HeaderSize };
  struct HashSlot {
    uint32_t hash = 0;
    Word word = 0;
  };

  ContentMask contentMaskOf(Value value) const;
  Word box(Value value);
  Word lookUp(Word state, PlaceId place) const;
  Word itemOf(Word word, size_t position) const {
    return position < itemsOf(word).size() ? itemsOf(word)[position] : 0;
  }
  std::array<Word, FanOut> childrenOf(Word tree) const;
  Word updateSubtree(Word tree, unsigned bits, PlaceId first, llvm::ArrayRef<Change> &changes);
  void compareSubtrees(Word a, Word b, unsigned bits, PlaceId first, DifferenceVisitor visit) const;
  bool hasItems(Word word, llvm::ArrayRef<Word> items) const;
  Word appendRow(llvm::ArrayRef<Word> items);
  Word internRowByHash(llvm::ArrayRef<Word> items, uint32_t hash);
  Word rewriteExceptPath(Word word, llvm::ArrayRef<unsigned> path, ContentMask traits,
                         llvm::function_ref<Value(Value)> replacement);
  void growHashTable();
  bool isInterningConsistent();
  bool differsExactlyBy(Word before, Word after, llvm::ArrayRef<Change> changes) const;

  LargeTable<Word> rowStorage = LargeTable<Word>(HeaderSize);
  LargeTable<HashSlot> hashSlots = LargeTable<HashSlot>(1024);
  size_t usedSlotCount = 0;
  Word cachedState = 0;
  std::vector<Word> cachedValues; ///< The values of `cachedState`, indexed by place.
  std::vector<Value> boxedValues;
  std::vector<ContentMask> boxContentMasks;
  llvm::DenseMap<std::pair<uint64_t, uint64_t>, Word> wordOfBoxedValue;
  std::function<bool(ObjectId)> belongsToThread;
};

} // namespace tenon::seq::threads

#endif // TENON_LIB_C_THREADS_STATESTORE_H
