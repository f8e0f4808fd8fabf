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

/// A value encoded in 32 bits. 0 is both Value::Kind::Initial and the empty row.
using Word = uint32_t;

/// A DenseMap hash for rows. It keeps consecutively created rows adjacent, for cache locality.
struct RowKey : llvm::DenseMapInfo<Word> {
  static unsigned getHashValue(Word row) { return row >> 4; }
};

class StateStore {
public:
  /// A bit mask that approximates the pointers and inputs in a row, so that a scan for one can skip most rows.
  using TraitMask = uint32_t;
  static constexpr TraitMask InputTrait = 1U << 31, DanglingTrait = 1U << 30;
  /// The trait of thread IDs, and of pointers into the objects of threads that `main` has started.
  static constexpr TraitMask ThreadTrait = 1U << 29;
  static TraitMask traitOfObject(ObjectId object) { return 1U << object % 29; }

  explicit StateStore(std::function<bool(ObjectId)> belongsToThread) : belongsToThread(std::move(belongsToThread)) {}
  TraitMask traitsOf(Word word) const;

  Word encode(Value value) {
    if (value.kind == Value::Kind::Number && llvm::isInt<31>(value.bits))
      return static_cast<Word>(value.bits) << 1 | NumberTag;
    bool isWord = value.kind == Value::Kind::Row || value.kind == Value::Kind::Initial;
    return isWord ? static_cast<Word>(value.bits) : box(value);
  }
  Value decode(Word word) const {
    if (word & NumberTag)
      return {static_cast<int32_t>(word) >> 1};
    return word & BoxTag ? boxes[word >> 2] : Value{word, word ? Value::Kind::Row : Value::Kind::Initial};
  }

  /// Interns a row, without its trailing zeros.
  Word row(llvm::ArrayRef<Word> items);
  /// Returns the items of a row. The result is valid until the next row is created.
  llvm::ArrayRef<Word> itemsOf(Word word) const {
    return {cells.data() + (word >> 2) + HeaderSize, cells[(word >> 2) + Length]};
  }

  /// Returns the value of a place. Like with(), this takes time logarithmic in the place's ID, unless cacheValuesOf()
  /// has cached the state.
  Word at(Word state, PlaceId place) const {
    if (state != cachedState)
      return lookUp(state, place);
    return place < cachedValues.size() ? cachedValues[place] : 0;
  }
  /// Caches the values of a state for at(). Takes time for the places in which it differs from the state cached before.
  void cacheValuesOf(Word state);
  using Change = std::pair<PlaceId, Word>;
  /// Returns the state with these changes, which must be sorted by place.
  Word with(Word state, llvm::ArrayRef<Change> changes);
  /// Visits the places in which two states differ, with the values that they have there.
  using Difference = llvm::function_ref<void(PlaceId, Word, Word)>;
  void compare(Word a, Word b, Difference visit) const;
  /// Applies `replacement` to each value that has one of the traits, and perhaps to others.
  Word rewrite(Word word, TraitMask traits, llvm::function_ref<Value(Value)> replacement);
  /// Like rewrite() for a state, but leaves the place `kept` unchanged.
  Word rewriteExcept(Word state, PlaceId kept, TraitMask traits, llvm::function_ref<Value(Value)> replacement);

  /// Returns true if the store is about to run out of row IDs. A search must then stop.
  bool isFull() const { return cells.size() > (size_t(7) << 27); }
  /// Returns the bytes that the next growth of a table may take.
  size_t nextGrowth() const { return cells.size() * sizeof(Word); }

private:
  static constexpr Word NumberTag = 1, BoxTag = 2;
  static constexpr unsigned FanBits = 3, Fan = 1U << FanBits;
  /// The cells that precede the items of a row. FirstParent is the first row that was created with this one as its
  /// newest child.
  enum Header : uint8_t { Length, RowTraits, FirstParent, HeaderSize };
  struct Slot {
    uint32_t hash = 0;
    Word word = 0;
  };

  TraitMask traitsOf(Value value) const;
  Word box(Value value);
  Word lookUp(Word state, PlaceId place) const;
  Word itemOf(Word word, size_t position) const {
    return position < itemsOf(word).size() ? itemsOf(word)[position] : 0;
  }
  std::array<Word, Fan> branchesOf(Word tree) const;
  Word updateSubtree(Word tree, unsigned bits, PlaceId first, llvm::ArrayRef<Change> &changes);
  void compareSubtrees(Word a, Word b, unsigned bits, PlaceId first, Difference visit) const;
  bool hasItems(Word word, llvm::ArrayRef<Word> items) const;
  Word append(llvm::ArrayRef<Word> items);
  Word rowByHash(llvm::ArrayRef<Word> items, uint32_t hash);
  Word rewriteExceptPath(Word word, llvm::ArrayRef<unsigned> path, TraitMask traits,
                         llvm::function_ref<Value(Value)> replacement);
  void growSlots();
  bool findsAllRows();
  bool differsBy(Word before, Word after, llvm::ArrayRef<Change> changes) const;

  LargeTable<Word> cells = LargeTable<Word>(HeaderSize);
  LargeTable<Slot> slots = LargeTable<Slot>(1024);
  size_t usedSlots = 0;
  Word cachedState = 0;
  std::vector<Word> cachedValues; ///< Indexed by place.
  std::vector<Value> boxes;
  std::vector<TraitMask> traitsOfBoxes;
  llvm::DenseMap<std::pair<uint64_t, uint64_t>, Word> boxed;
  std::function<bool(ObjectId)> belongsToThread;
};

} // namespace tenon::seq::threads

#endif // TENON_LIB_C_THREADS_STATESTORE_H
