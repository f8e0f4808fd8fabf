//===- FlatMemory.h - The memory of a single run --------------------------===//
//
// An object consists of pages that are allocated on first use. So creating, clearing and destroying it take time only
// for what was accessed. Numbers and plain pointers are stored in the bytes themselves, and other values in a side
// table.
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

  /// `onOutOfMemory` is called if the budget allows no further growth. The current access still completes, unless it is
  /// a fill or a copy.
  FlatMemory(const Program &program, const Bytecode &code, PieceTable &pieces, const Budget &budget,
             std::function<void()> onOutOfMemory);

  /// Removes all objects except the global variables, and restores their initial values.
  void reset();
  /// Creates an object filled with `byte`, or uninitialized for NoByte. Object IDs are never reused.
  Value create(ObjectFacts facts, int byte);
  void destroy(ObjectId id);
  ObjectFacts factsOf(ObjectId id) const { return objects[id].facts; }
  /// Returns true if a limit is reached that keeps a runaway program from using all of the host's memory.
  bool isExhausted() const { return isOverBudget || objects.size() > (1U << 21) || pageBytes > (size_t(1) << 30); }

  // The accessed bytes must lie within a live object.
  Value read(Value pointer, unsigned size);
  void write(Value pointer, unsigned size, Value value);
  void fill(Value to, int byte, int64_t count);
  void copy(Value to, Value from, int64_t count);

private:
  static constexpr int64_t PageSize = 1024;
  /// The kind of value that a byte belongs to. The byte's position in that value is added to PointerTag and OtherTag.
  enum Tag : uint8_t { UnsetTag, NumberTag, PointerTag = MaxValueBytes, OtherTag = 2 * MaxValueBytes };

  struct Object {
    ObjectFacts facts;
    int byte = NoByte;
    bool hasInitialValues = false;
    /// Each page stores its bytes, followed by one Tag for each byte.
    llvm::SmallVector<std::unique_ptr<uint8_t[]>, 1> pages = {};
    int64_t pageSize() const { return std::min(facts.bytes, PageSize); }
  };
  /// The addresses of a byte and its tag, and the room that is left in their page.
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
  void splitStraddlingValues(Value pointer, int64_t count);

  const Bytecode &code;
  PieceTable &pieces;
  const Budget &budget;
  std::function<void()> onOutOfMemory;
  size_t bytesSinceCheck = 0; ///< The growth since the budget was last checked.
  bool isOverBudget = false;
  llvm::SmallVector<Object, 0> objects;
  size_t globals = 0, pageBytes = 0;
  std::vector<ObjectId> usedGlobals;
  /// The side table, keyed by the bits of a pointer to a value's first byte, which has OtherTag.
  llvm::DenseMap<uint64_t, Stored> others;
  std::vector<uint8_t> copiedBytes, copiedTags;
};

} // namespace tenon::seq::bytecode

#endif // TENON_LIB_C_MACHINE_FLATMEMORY_H
