//===- FlatMemory.h - The bytes of a single run ---------------------------===//
//
// An object has pages, which come into being when they are first used. So making, clearing and forgetting it take time
// only for what has been accessed. Numbers and plain pointers stand in the bytes themselves, and a table has the rest.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_C_MACHINE_FLATMEMORY_H
#define TENON_LIB_C_MACHINE_FLATMEMORY_H

#include "tenon/C/Machine/Machine.h"
#include "tenon/Support/Budget.h"

#include <memory>

namespace tenon::seq::bytecode {

class FlatMemory {
public:
  static constexpr int NoByte = -1;

  /// `onLack` is called if the budget allows no further growth. The access at hand is then completed, unless it is a
  /// fill or a copy.
  FlatMemory(const Program &program, const Bytecode &code, PieceTable &pieces, const Budget &budget,
             std::function<void()> onLack);

  /// Leaves the global variables, as they are at the start.
  void reset();
  /// A new object, all of whose bytes have a value or else NoByte. Its number is never used again.
  Value create(ObjectFacts facts, int byte);
  void destroy(ObjectId id);
  ObjectFacts factsOf(ObjectId id) const { return objects[id].facts; }
  /// A run that goes astray must not take all the memory of the machine.
  bool isExhausted() const { return isOverBudget || objects.size() > (1U << 21) || pageBytes > (size_t(1) << 30); }

  // The bytes have to be within a living object.
  Value read(Value pointer, unsigned size);
  void write(Value pointer, unsigned size, Value value);
  void fill(Value to, int byte, int64_t count);
  void copy(Value to, Value from, int64_t count);

private:
  static constexpr int64_t PageSize = 1024;
  /// What a byte is a part of. The position within that value is added to the last two.
  enum Tag : uint8_t { UnsetTag, NumberTag, PointerTag = WidestValue, OtherTag = 2 * WidestValue };

  struct Object {
    ObjectFacts facts;
    int byte = NoByte;
    bool hasInitialValues = false;
    /// A page has its bytes, and then a tag for each.
    llvm::SmallVector<std::unique_ptr<uint8_t[]>, 1> pages = {};
    int64_t pageSize() const { return std::min(facts.bytes, PageSize); }
  };
  /// Where a byte and its tag are, and how many more follow in their page.
  struct Span {
    uint8_t *bytes, *tags;
    int64_t room;
  };
  struct Stored {
    Value value;
    unsigned size = 0;
  };

  void grow(size_t bytes);
  Span spanAt(Value pointer);
  void addPage(ObjectId id, size_t number);
  void dropPages(Object &object);
  Stored storedAt(Value start);
  Value readPieces(Value pointer, unsigned size);
  void put(Value pointer, unsigned size, Value value);
  void separate(Value pointer, int64_t count);

  const Bytecode &code;
  PieceTable &pieces;
  const Budget &budget;
  std::function<void()> onLack;
  size_t unaskedBytes = 0; ///< The growth since the budget was last asked.
  bool isOverBudget = false;
  llvm::SmallVector<Object, 0> objects;
  size_t globals = 0, pageBytes = 0;
  std::vector<ObjectId> usedGlobals;
  llvm::DenseMap<uint64_t, Stored> others; ///< By the bits of a pointer to their first byte, which has OtherTag.
  std::vector<uint8_t> copiedBytes, copiedTags;
};

} // namespace tenon::seq::bytecode

#endif // TENON_LIB_C_MACHINE_FLATMEMORY_H
