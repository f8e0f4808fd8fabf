//===- UnwoundMemory.h - The objects of an unwound program ----------------===//
//
// The content of an object is a *version*: the last write, which refers to the version before it. A version is a term,
// the number of that write or a choice between versions, so paths meet for objects as they do for scalars, and an
// object costs nothing for the cells that are never read. Versions do not reach the solver: a read resolves them.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_C_RUN_UNWOUNDMEMORY_H
#define TENON_LIB_C_RUN_UNWOUNDMEMORY_H

#include "ScalarTerms.h"

#include <functional>

namespace tenon::seq {

/// What changes while a program is unwound. Time advances with each change, and earlier values are kept, so that an
/// expression can be translated again later, as a mutant.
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
  /// Both parts are of the type `int`.
  struct Pointer {
    Term object, cell;
  };
  struct Cell {
    Term value, isSet;
  };

  /// Once `isOver` is true, what is read means nothing.
  UnwoundMemory(const Program &program, const ScalarTerms &scalars, TimedSlots &slots, std::function<bool()> isOver);

  /// A new object of a local variable, or else one of the heap with elements of a type. Counts are of the type `int`.
  Term create(VarId variable, TypeId type, Term count, bool isSet, Term isReached);
  /// The next block is that of `realloc`, which may have the address of one that still lives.
  void expectResized() { isNextResized = true; }
  size_t mark() const { return locals.size(); }
  /// Ends the life of the local objects that were made after the mark.
  void release(size_t mark);
  /// Gives whether that was allowed.
  Term free(Pointer pointer, Term guard);

  Pointer split(Term pointer);
  Term joined(Pointer pointer);
  Term number(int64_t value) const { return scalars.constant(ScalarType::integer(), value); }
  /// The count of the object; -1 if it does not live.
  Term extent(Pointer pointer, Time when);
  /// Whether so many cells are there. Those of a scalar `type` must have it and be in one member.
  Term isValid(Pointer pointer, std::optional<ScalarType> type, Term count, bool isWrite, Time when);
  /// Whether so many cells are whole elements like this one, in one row. Only then are they the bytes that the machine
  /// has there.
  Term isRowOf(Pointer pointer, TypeId element, Term count, Time when);
  /// Whether a step over so many cells leaves a member of a struct. Only an array has a cell for its end.
  Term leavesMember(Pointer pointer, TypeId element, Term count, Time when);
  /// Whether a pointer is at such a cell, which may have the address of the next one.
  Term isBehindArray(Pointer pointer, Time when);
  /// Whether the platform decides if two pointers are equal: one is dangling or at the end of its object, or both are
  /// into literals that end alike.
  Term mayCoincide(Pointer a, Pointer b, Time when);
  /// It is 0 where there is no such cell.
  Cell read(Pointer pointer, ScalarType type, Time when);
  void store(Pointer pointer, ScalarType type, Term value, Term guard);
  void fill(Pointer pointer, Term byte, Term count, Term guard);
  void copy(Pointer to, Pointer from, Term count, Term guard);

private:
  struct Object {
    VarId variable = None;
    TypeId type = None; ///< It is None if all cells have the type of the variable.
    Term count = nullptr;
    size_t slot = 0; ///< Of its version. On the heap, the next one says whether it lives.
    Time begin = 0, end = ~Time(0);
    bool isResized = false;
    Term isReached = nullptr; ///< Whether a run comes to its begin. It is null for a global.
  };
  struct Write {
    enum class Kind : uint8_t { Initial, Unset, Store, Fill, Copy } kind;
    Term before = nullptr, cell = nullptr, count = nullptr;
    Term value = nullptr; ///< Or the byte, or the first cell of `source`.
    Term source = nullptr;
    ScalarType type = {};
    VarId variable = None; ///< It has the initial values.
    uint32_t row = None;
  };
  /// Stores to constant cells that follow each other, so that a read need not pass them one by one.
  struct Row {
    Term before, last;
    llvm::DenseMap<Term, llvm::SmallVector<uint32_t, 1>> stores;
  };
  struct Target {
    const Object *object;
    Term condition;
  };
  using Question = std::tuple<Term, Term, unsigned>;

  llvm::SmallVector<size_t, 4> candidates(Pointer pointer) const;
  llvm::SmallVector<Target, 2> targets(Pointer pointer, Time when);
  Term add(Write write);
  void apply(Pointer pointer, Write write, Term guard);
  Term isWithin(Term cell, Term count, Term extent) const;
  Term fits(TypeId whole, Term cell, ScalarType type, Term count) const;
  Term fits(const Object &object, Term cell, ScalarType type, Term count) const;
  bool hasMembers(const Object &object) const;
  Term hasRow(TypeId whole, Term cell, TypeId wanted, Term count, bool isStep) const;
  Term isBehindArray(TypeId whole, Term cell) const;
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
  bool isNextResized = false;
  std::vector<size_t> locals, spareSlots;
  std::vector<Write> writes;
  std::vector<Row> rows;
  llvm::DenseMap<Term, Pointer> parts;
  llvm::DenseMap<Question, Cell> answers;
};

} // namespace tenon::seq

#endif // TENON_LIB_C_RUN_UNWOUNDMEMORY_H
