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

/// The values that change while a program is unwound, with their history. Time advances with each change, so that a
/// mutant of an expression can be translated later in the state that the original saw.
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
  /// A pointer split into two terms of type `int`.
  struct Pointer {
    Term object, cell;
  };
  struct Cell {
    Term value, isSet;
  };

  /// Once `isOver` returns true, the results of reads are meaningless.
  UnwoundMemory(const Program &program, const ScalarTerms &scalars, TimedSlots &slots, std::function<bool()> isOver);

  /// Creates an object for a local variable, or else a heap block with elements of `type`. Counts have the type `int`.
  Term create(VarId variable, TypeId type, Term count, bool isSet, Term isReached);
  /// Notes that the next block comes from `realloc`, so it may have the address of a block that is still live.
  void expectRealloc() { isNextFromRealloc = true; }
  size_t mark() const { return locals.size(); }
  /// Ends the lifetime of the local objects that were created after the mark.
  void release(size_t mark);
  /// Frees a block, and returns the condition under which that is allowed.
  Term free(Pointer pointer, Term guard);

  Pointer split(Term pointer);
  Term joinPointer(Pointer pointer);
  Term number(int64_t value) const { return scalars.constant(ScalarType::integer(), value); }
  /// Returns the object's number of cells, or -1 if it is not live.
  Term extent(Pointer pointer, Time when);
  /// Returns the condition that `count` cells exist. If a scalar `type` is given, they must have it and lie in one
  /// member.
  Term isValid(Pointer pointer, std::optional<ScalarType> type, Term count, bool isWrite, Time when);
  /// Returns the condition that `count` cells are whole elements of this type in one array. Only then do they match the
  /// machine's bytes.
  Term isArrayOf(Pointer pointer, TypeId element, Term count, Time when);
  /// Returns the condition that moving by `count` cells leaves a struct member. Only an array has a past-the-end cell.
  Term leavesMember(Pointer pointer, TypeId element, Term count, Time when);
  /// Returns the condition that a pointer is at the past-the-end cell of a member array, which may share the next
  /// cell's address.
  Term isPastArrayEnd(Pointer pointer, Time when);
  /// Returns the condition that the equality of two pointers is platform-dependent: one is dangling or at the end of
  /// its object, or both point into literals with a common suffix.
  Term mayShareAddress(Pointer a, Pointer b, Time when);
  /// Reads a cell. The value is 0 if there is no such cell.
  Cell read(Pointer pointer, ScalarType type, Time when);
  void store(Pointer pointer, ScalarType type, Term value, Term guard);
  void fill(Pointer pointer, Term byte, Term count, Term guard);
  void copy(Pointer to, Pointer from, Term count, Term guard);

private:
  struct Object {
    VarId variable = None;
    TypeId type = None; ///< None if all cells have the type of the variable.
    Term count = nullptr;
    size_t slot = 0; ///< The slot of its version. On the heap, the next slot says whether it is live.
    Time begin = 0, end = ~Time(0);
    bool isFromRealloc = false;
    Term isReached = nullptr; ///< The condition that a run creates it, or null for a global.
  };
  struct Write {
    enum class Kind : uint8_t { Initial, Unset, Store, Fill, Copy } kind;
    Term before = nullptr, cell = nullptr, count = nullptr;
    Term value = nullptr; ///< The stored value, the fill byte, or the first cell of `source`.
    Term source = nullptr;
    ScalarType type = {};
    VarId variable = None; ///< The variable that provides the initial values.
    uint32_t row = None;
  };
  /// A sequence of consecutive stores to constant cells, indexed so that a read need not visit them one by one.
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
