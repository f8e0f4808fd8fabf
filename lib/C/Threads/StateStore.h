//===- StateStore.h - States as shared trees ------------------------------===//
//
// A state maps places to values. It is a tree of rows, and equal rows are stored once, as in the tree compression of
// Laarman, van de Pol and Weber, "Parallel recursive state compression for free", 2011. So a state is one word, and a
// step takes time and room only for what it changes, however large the program's arrays are.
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

using ThreadId = uint32_t; ///< It is 1 for `main`.
using PlaceId = uint32_t;  ///< The number of something that a state gives a value to.

/// A value in 32 bits. 0 is both Value::Kind::Initial and the empty row.
using Word = uint32_t;

/// For a DenseMap of rows. Those that are made one after the other lie side by side in it, where the processor expects
/// them.
struct RowKey : llvm::DenseMapInfo<Word> {
  static unsigned getHashValue(Word row) { return row >> 4; }
};

class StateStore {
public:
  /// Each row knows roughly which pointers and inputs it has, so that a search for one skips most rows.
  using Traits = uint32_t;
  static constexpr Traits InputTrait = 1U << 31, DanglingTrait = 1U << 30;
  /// The identity of a thread has this one, and so has a pointer into an object of a thread that `main` has started.
  static constexpr Traits ThreadTrait = 1U << 29;
  static Traits traitOfObject(ObjectId object) { return 1U << object % 29; }

  explicit StateStore(std::function<bool(ObjectId)> belongsToThread) : belongsToThread(std::move(belongsToThread)) {}
  Traits traitsOf(Word word) const;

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

  /// Zeros at the end of a row are left out.
  Word row(llvm::ArrayRef<Word> items);
  /// The result lasts until the next row is made.
  llvm::ArrayRef<Word> itemsOf(Word word) const {
    return {cells.data() + (word >> 2) + HeaderSize, cells[(word >> 2) + Length]};
  }

  /// This and with() take time logarithmic in the number of each place, unless the state has the focus.
  Word at(Word state, PlaceId place) const {
    if (state != focused)
      return lookUp(state, place);
    return place < focusedValues.size() ? focusedValues[place] : 0;
  }
  /// Takes time for the places in which the state differs from the last one that has had the focus.
  void focusOn(Word state);
  using Change = std::pair<PlaceId, Word>;
  /// The changes are sorted by their places.
  Word with(Word state, llvm::ArrayRef<Change> changes);
  /// Visits the places in which two states differ, with the values that they have there.
  using Difference = llvm::function_ref<void(PlaceId, Word, Word)>;
  void compare(Word a, Word b, Difference visit) const;
  /// Replaces each value that has one of the traits, and perhaps others.
  Word rewrite(Word word, Traits traits, llvm::function_ref<Value(Value)> replacement);
  /// The same for a state, but one place stays as it is.
  Word rewriteExcept(Word state, PlaceId kept, Traits traits, llvm::function_ref<Value(Value)> replacement);

  /// Words can name only so many rows. A search has to end when this says so.
  bool isFull() const { return cells.size() > (size_t(7) << 27); }
  /// The bytes that the next growth of a table may take.
  size_t nextGrowth() const { return cells.size() * sizeof(Word); }

private:
  static constexpr Word NumberTag = 1, BoxTag = 2;
  static constexpr unsigned FanBits = 3, Fan = 1U << FanBits;
  /// The cells before the items of a row. FirstParent is the first row that has been made with this one as its
  /// youngest.
  enum Header : uint8_t { Length, RowTraits, FirstParent, HeaderSize };
  struct Slot {
    uint32_t hash = 0;
    Word word = 0;
  };

  Traits traitsOf(Value value) const;
  Word box(Value value);
  Word lookUp(Word state, PlaceId place) const;
  Word itemOf(Word word, size_t position) const {
    return position < itemsOf(word).size() ? itemsOf(word)[position] : 0;
  }
  std::array<Word, Fan> branchesOf(Word tree) const;
  Word withBelow(Word tree, unsigned bits, PlaceId first, llvm::ArrayRef<Change> &changes);
  void compareBelow(Word a, Word b, unsigned bits, PlaceId first, Difference visit) const;
  bool hasItems(Word word, llvm::ArrayRef<Word> items) const;
  Word append(llvm::ArrayRef<Word> items);
  Word rowByHash(llvm::ArrayRef<Word> items, uint32_t hash);
  Word rewriteAround(Word word, llvm::ArrayRef<unsigned> path, Traits traits,
                     llvm::function_ref<Value(Value)> replacement);
  void growSlots();

  LargeTable<Word> cells = LargeTable<Word>(HeaderSize);
  LargeTable<Slot> slots = LargeTable<Slot>(1024);
  size_t usedSlots = 0;
  Word focused = 0;
  std::vector<Word> focusedValues; ///< By place.
  std::vector<Value> boxes;
  std::vector<Traits> traitsOfBoxes;
  llvm::DenseMap<std::pair<uint64_t, uint64_t>, Word> boxed;
  std::function<bool(ObjectId)> belongsToThread;
};

} // namespace tenon::seq::threads

#endif // TENON_LIB_C_THREADS_STATESTORE_H
