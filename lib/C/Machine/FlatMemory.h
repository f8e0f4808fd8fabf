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
#include "tenon/Support/Tuning.h"

#include <memory>

namespace tenon::seq::bytecode {

class FlatMemory {
public:
  static constexpr int UninitializedByte = -1;

  /// `onOutOfMemory` is called if the memory budget allows no further growth. A read or write in progress still
  /// completes, but a fill or a copy stops early.
  FlatMemory(const Program &program, const Bytecode &code, PieceTable &pieces, const Budget &budget,
             std::function<void()> onOutOfMemory);

  /// Removes all objects except the global variables, and restores their initial values.
  void reset();
  /// Creates an object filled with `byte`, which may be UninitializedByte. Object IDs are never reused.
  Value create(ObjectInfo facts, int byte);
  void destroy(ObjectId id);
  ObjectInfo objectInfoOf(ObjectId id) const { return objects[id].info; }
  /// Returns true if the run has exceeded the memory budget, or the fixed limits on objects and bytes that stop a
  /// runaway program.
  bool isExhausted() const { return isOverBudget || objects.size() > (1U << 21) || pageBytes > (size_t(1) << 30); }

  // The accessed bytes must lie within a live object.
  Value read(Value pointer, unsigned size);
  void write(Value pointer, unsigned size, Value value);
  void fill(Value to, int byte, int64_t count);
  void copy(Value to, Value from, int64_t count);

private:
  /// The kind of value that a byte belongs to. Byte i of a pointer has the tag PointerTag + i, and byte i of a value in
  /// the side table has SideTableTag + i.
  enum Tag : uint8_t { UninitializedTag, NumberTag, PointerTag = MaxValueBytes, SideTableTag = 2 * MaxValueBytes };

  struct Object {
    ObjectInfo info;
    int fillByte = UninitializedByte;
    bool hasInitialValues = false;
    /// Each page stores its bytes, followed by one Tag for each byte.
    llvm::SmallVector<std::unique_ptr<uint8_t[]>, 1> pages = {};
    int64_t pageSize() const { return std::min(info.bytes, tuning::CRunPageBytes); }
  };
  /// Pointers to a byte and to its tag, and the number of bytes from there to the end of the page.
  struct Span {
    uint8_t *bytes, *tags;
    int64_t bytesLeftInPage;
  };
  struct SizedValue {
    Value value;
    unsigned size = 0;
  };

  void accountForAllocation(size_t bytes);
  Span spanAt(Value pointer);
  void addPage(ObjectId id, size_t number);
  void dropPages(Object &object);
  SizedValue valueStartingAt(Value start);
  Value readPieces(Value pointer, unsigned size);
  void writeWithoutSplitting(Value pointer, unsigned size, Value value);
  void splitStraddlingValues(Value pointer, int64_t count);

  const Bytecode &code;
  PieceTable &pieces;
  const Budget &budget;
  std::function<void()> onOutOfMemory;
  size_t bytesSinceCheck = 0; ///< The bytes allocated since the memory budget was last checked.
  bool isOverBudget = false;
  llvm::SmallVector<Object, 0> objects;
  size_t globalObjectCount = 0, pageBytes = 0;
  std::vector<ObjectId> usedGlobals;
  /// The values that are neither numbers nor plain pointers, such as bounded pointers and thread IDs. The key is the
  /// encoded address of a value's first byte.
  llvm::DenseMap<uint64_t, SizedValue> sideTable;
  std::vector<uint8_t> copiedBytes, copiedTags;
};

} // namespace tenon::seq::bytecode

#endif // TENON_LIB_C_MACHINE_FLATMEMORY_H
