//===- UnwoundMemory.h - The memory model of the bounded model checker ----===//
//
// The content of an object is a *version*: the last write, which refers to the previous version. A version is a term,
// either the number of that write or a choice between versions. So paths merge for objects as they do for scalars, and
// cells that are never read cost nothing. Versions never reach the solver, because each read resolves them.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_C_RUN_UNWOUNDMEMORY_H
#define TENON_LIB_C_RUN_UNWOUNDMEMORY_H

#include "ScalarTerms.h"

#include <functional>

namespace tenon::seq {

/// Numbered slots for the symbolic values of variables and objects, with the history of each. A logical time advances
/// with every change, so that a mutated expression can later be translated in the state that the original saw.
class TimedSlots {
public:
  using Time = uint32_t;
  size_t add(Term value);
  void set(size_t slot, Term value);
  Term valueAt(size_t slot, Time when) const;

  std::vector<Term> currentValues;
  Time time = 0;

private:
  std::vector<std::vector<std::pair<Time, Term>>> history;
};

class UnwoundMemory {
public:
  using Time = TimedSlots::Time;
  /// A pointer as two terms of type `int`: the number of an object, and the index of a cell (scalar slot) within it.
  struct Pointer {
    Term object, cellIndex;
  };
  struct CellContent {
    Term value, isInitialized;
  };

  /// Once `isOver` returns true, which signals an exhausted budget, reads give up and return meaningless results.
  UnwoundMemory(const Program &program, const ScalarTerms &scalars, TimedSlots &slots, std::function<bool()> isOver);

  /// Creates the object of a local variable, or a heap block with elements of `type` if `variable` is None, and returns
  /// a pointer to it. `count` is its size in cells (scalar slots), as an `int`.
  Term createObject(VarId variable, TypeId type, Term count, bool isSet, Term isReached);
  /// Notes that the next block comes from `realloc`, so it may have the address of a block that is still live.
  void expectRealloc() { isNextFromRealloc = true; }
  size_t localScopeMark() const { return liveLocalObjects.size(); }
  /// Ends the lifetime of the local objects that were created since localScopeMark() returned `mark`.
  void releaseLocalsSince(size_t mark);
  /// Frees a block, and returns the condition under which that is allowed.
  Term free(Pointer pointer, Term guard);

  Pointer splitPointer(Term pointer);
  Term joinPointer(Pointer pointer);
  Term intConstant(int64_t value) const { return scalars.constant(ScalarType::integer(), value); }
  /// Returns the number of cells (scalar slots) in the object that `pointer` points into, or -1 if that object is not
  /// live.
  Term objectSizeInCells(Pointer pointer, Time when);
  /// Returns the condition that the `count` cells (scalar slots) at `pointer` lie in a live object. If `type` is
  /// given, they must have that type and lie in a single struct member.
  Term isValidAccess(Pointer pointer, std::optional<ScalarType> type, Term count, bool isWrite, Time when);
  /// Returns the condition that the `count` cells (scalar slots) at `pointer` are whole elements of one array of
  /// `element`. Only then does an operation on cells agree with the same operation on bytes.
  Term isArrayOf(Pointer pointer, TypeId element, Term count, Time when);
  /// Returns the condition that moving `pointer` by `count` cells (scalar slots) leaves the struct member that it
  /// points into. One past the end counts as inside only for an array member.
  Term leavesMember(Pointer pointer, TypeId element, Term count, Time when);
  /// Returns the condition that a pointer is one past the end of a member array. In real memory it may then equal the
  /// address of the next member.
  Term isPastArrayEnd(Pointer pointer, Time when);
  /// Returns the condition that the equality of two pointers is platform-dependent: one is dangling or at the end of
  /// its object, or both point into literals with a common suffix.
  Term mayShareAddress(Pointer a, Pointer b, Time when);
  /// Reads the scalar at `pointer`. The value is 0 if the pointer is invalid.
  CellContent read(Pointer pointer, ScalarType type, Time when);
  void store(Pointer pointer, ScalarType type, Term value, Term guard);
  void fill(Pointer pointer, Term byte, Term count, Term guard);
  void copy(Pointer to, Pointer from, Term count, Term guard);

private:
  struct Object {
    VarId variable = None;
    TypeId type = None; ///< None if the object is a scalar variable.
    Term cellCount = nullptr;
    size_t versionSlot = 0; ///< The TimedSlots slot with the object's latest write. For a heap block, the next slot
                            ///< says whether it is live.
    Time creationTime = 0, releaseTime = ~Time(0);
    bool isFromRealloc = false;
    Term creationCondition = nullptr; ///< The condition that an execution creates the object, or null for a global.
  };
  struct Write {
    enum class Kind : uint8_t { InitialValues, Uninitialized, Store, Fill, Copy } kind;
    Term previousVersion = nullptr, firstCell = nullptr, cellCount = nullptr;
    Term value = nullptr; ///< The stored value, the fill byte, or for a Copy the index of the first cell to copy from.
    Term sourceVersion = nullptr;
    ScalarType type = {};
    VarId variable = None; ///< The variable that provides the initial values.
    uint32_t storeBatch = None;
  };
  /// Consecutive stores to one object at constant offsets, indexed by offset so that a read need not visit them one by
  /// one.
  struct StoreBatch {
    Term previousVersion, lastVersion;
    llvm::DenseMap<Term, llvm::SmallVector<uint32_t, 1>> storesOfCell;
  };
  struct PointerTarget {
    const Object *object;
    Term condition;
  };
  using ReadKey = std::tuple<Term, Term, unsigned>;

  llvm::SmallVector<size_t, 4> possibleObjectsOf(Pointer pointer) const;
  llvm::SmallVector<PointerTarget, 2> liveTargetsOf(Pointer pointer, Time when);
  Term addVersion(Write write);
  void applyWrite(Pointer pointer, Write write, Term guard);
  Term isRangeInBounds(Term cell, Term count, Term extent) const;
  Term cellsHaveType(TypeId whole, Term cell, ScalarType type, Term count) const;
  Term cellsHaveType(const Object &object, Term cell, ScalarType type, Term count) const;
  bool hasMembers(const Object &object) const;
  Term containsArrayOf(TypeId whole, Term cell, TypeId wanted, Term count, bool isStep) const;
  Term isPastArrayEnd(TypeId whole, Term cell) const;
  CellContent ifThenElse(Term condition, CellContent a, CellContent b) const;
  CellContent readCellInVersion(Term version, Term cell, ScalarType type);
  CellContent readThroughLastWrite(Term version, Term cell, ScalarType type,
                                   llvm::function_ref<CellContent(Term, Term)> earlier);
  Term tableLookupTerm(Term position, int64_t count, ScalarType type, llvm::function_ref<int64_t(int64_t)> entry) const;

  const Program &program;
  const ScalarTerms &scalars;
  TermContext &terms;
  TimedSlots &slots;
  std::function<bool()> isOverBudget;
  std::vector<Object> objects;
  bool isNextFromRealloc = false;
  std::vector<size_t> liveLocalObjects, freeSlots;
  std::vector<Write> writes;
  std::vector<StoreBatch> storeBatches;
  llvm::DenseMap<Term, Pointer> splitPointerCache;
  llvm::DenseMap<ReadKey, CellContent> readCache;
};

} // namespace tenon::seq

#endif // TENON_LIB_C_RUN_UNWOUNDMEMORY_H
