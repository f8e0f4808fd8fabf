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

/// Numbered slots for the symbolic values of variables and objects, with the history of each. A logical time advances with every change, so that a mutated expression can later be translated in the state that the original saw.
class TimedSlots {
public:
  using Time = uint32_t;
  size_t add(Term value);
  void set(size_t slot, Term value);
  Term at(size_t slot, Time when) const;

  std::vector<Term> values;
  Time time = 0;

private:
  std::vector<std::vector<std::pair<Time, Term>>> history;
};

class UnwoundMemory {
public:
  using Time = TimedSlots::Time;
  /// A pointer as two terms of type `int`: the number of an object, and the index of a cell (scalar slot) within it.
  struct Pointer {
    Term object, cell;
  };
  struct Cell {
    Term value, isSet;
  };

  /// Once `isOver` returns true, which signals an exhausted budget, reads give up and return meaningless results.
  UnwoundMemory(const Program &program, const ScalarTerms &scalars, TimedSlots &slots, std::function<bool()> isOver);

  /// Creates the object of a local variable, or a heap block with elements of `type` if `variable` is None, and returns a pointer to it. `count` is its size in cells (scalar slots), as an `int`.
  Term create(VarId variable, TypeId type, Term count, bool isSet, Term isReached);
  /// Notes that the next block comes from `realloc`, so it may have the address of a block that is still live.
  void expectRealloc() { isNextFromRealloc = true; }
  size_t mark() const { return locals.size(); }
  /// Ends the lifetime of the local objects that were created since localScopeMark() returned `mark`.
  void release(size_t mark);
  /// Frees a block, and returns the condition under which that is allowed.
  Term free(Pointer pointer, Term guard);

  Pointer split(Term pointer);
  Term joinPointer(Pointer pointer);
  Term number(int64_t value) const { return scalars.constant(ScalarType::integer(), value); }
  /// Returns the number of cells (scalar slots) in the object that `pointer` points into, or -1 if that object is not live.
  Term extent(Pointer pointer, Time when);
  /// Returns the condition that the `count` cells (scalar slots) at `pointer` lie in a live object. If `type` is given, they must have that type and lie in a single struct member.
  Term isValid(Pointer pointer, std::optional<ScalarType> type, Term count, bool isWrite, Time when);
  /// Returns the condition that the `count` cells (scalar slots) at `pointer` are whole elements of one array of `element`. Only then does an operation on cells agree with the same operation on bytes.
  Term isArrayOf(Pointer pointer, TypeId element, Term count, Time when);
  /// Returns the condition that moving `pointer` by `count` cells (scalar slots) leaves the struct member that it points into. One past the end counts as inside only for an array member.
  Term leavesMember(Pointer pointer, TypeId element, Term count, Time when);
  /// Returns the condition that a pointer is one past the end of a member array. In real memory it may then equal the address of the next member.
  Term isPastArrayEnd(Pointer pointer, Time when);
  /// Returns the condition that the equality of two pointers is platform-dependent: one is dangling or at the end of
  /// its object, or both point into literals with a common suffix.
  Term mayShareAddress(Pointer a, Pointer b, Time when);
  /// Reads the scalar at `pointer`. The value is 0 if the pointer is invalid.
  Cell read(Pointer pointer, ScalarType type, Time when);
  void store(Pointer pointer, ScalarType type, Term value, Term guard);
  void fill(Pointer pointer, Term byte, Term count, Term guard);
  void copy(Pointer to, Pointer from, Term count, Term guard);

private:
  struct Object {
    VarId variable = None;
    TypeId type = None; ///< None if the object is a scalar variable.
    Term count = nullptr;
    size_t slot = 0; ///< The TimedSlots slot with the object's latest write. For a heap block, the next slot says whether it is live.
    Time begin = 0, end = ~Time(0);
    bool isFromRealloc = false;
    Term isReached = nullptr; ///< The condition that an execution creates the object, or null for a global.
  };
  struct Write {
    enum class Kind : uint8_t { Initial, Unset, Store, Fill, Copy } kind;
    Term before = nullptr, cell = nullptr, count = nullptr;
    Term value = nullptr; ///< The stored value, the fill byte, or for a Copy the index of the first cell to copy from.
    Term source = nullptr;
    ScalarType type = {};
    VarId variable = None; ///< The variable that provides the initial values.
    uint32_t row = None;
  };
  /// Consecutive stores to one object at constant offsets, indexed by offset so that a read need not visit them one by one.
  struct Row {
    Term before, last;
    llvm::DenseMap<Term, llvm::SmallVector<uint32_t, 1>> stores;
  };
  struct Target {
    const Object *object;
    Term condition;
  };
  using ReadKey = std::tuple<Term, Term, unsigned>;

  llvm::SmallVector<size_t, 4> candidates(Pointer pointer) const;
  llvm::SmallVector<Target, 2> targets(Pointer pointer, Time when);
  Term add(Write write);
  void apply(Pointer pointer, Write write, Term guard);
  Term isWithin(Term cell, Term count, Term extent) const;
  Term fits(TypeId whole, Term cell, ScalarType type, Term count) const;
  Term fits(const Object &object, Term cell, ScalarType type, Term count) const;
  bool hasMembers(const Object &object) const;
  Term containsArrayOf(TypeId whole, Term cell, TypeId wanted, Term count, bool isStep) const;
  Term isPastArrayEnd(TypeId whole, Term cell) const;
  Cell choose(Term condition, Cell a, Cell b) const;
  Cell lookUp(Term version, Term cell, ScalarType type);
  Cell resolve(Term version, Term cell, ScalarType type, llvm::function_ref<Cell(Term, Term)> earlier);
  Term fromTable(Term position, int64_t count, ScalarType type, llvm::function_ref<int64_t(int64_t)> entry) const;

  const Program &program;
  const ScalarTerms &scalars;
  TermContext &terms;
  TimedSlots &slots;
  std::function<bool()> isOver;
  std::vector<Object> objects;
  bool isNextFromRealloc = false;
  std::vector<size_t> locals, freeSlots;
  std::vector<Write> writes;
  std::vector<Row> rows;
  llvm::DenseMap<Term, Pointer> parts;
  llvm::DenseMap<ReadKey, Cell> readCache;
};

} // namespace tenon::seq

#endif // TENON_LIB_C_RUN_UNWOUNDMEMORY_H
