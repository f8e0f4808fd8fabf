//===- SequentialMemory.h - The objects of a running C program ------------===//
//
// A cell holds a value only if it bears the stamp of its object; otherwise it is what the object began with. So making,
// clearing and forgetting an object take constant time, and only pages that are written to take room.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_C_RUN_SEQUENTIALMEMORY_H
#define TENON_LIB_C_RUN_SEQUENTIALMEMORY_H

#include "tenon/C/Read/SequentialArithmetic.h"

namespace tenon::seq {

template <typename Value> class SequentialMemory {
public:
  static constexpr int Unset = -1;
  struct Object {
    VarId variable = None;   ///< It is None on the heap.
    TypeId structure = None; ///< Of its elements, if these are structs;
    ScalarType type;         ///< or else of all cells.
    int byte = Unset;        ///< What it is filled with behind `initial`.
    bool lives = false, isLiteral = false;
    int64_t count = 0;
    size_t begin = 0;
    uint64_t stamp = 0;
    llvm::ArrayRef<int64_t> initial;
  };

  explicit SequentialMemory(const Program &program) : program(program) {}

  /// Leaves the objects of the global variables, as they are at the start.
  void reset() {
    objects.assign(1, Object());
    stack.used = heap.used = 0;
    for (VarId id = 0; id < program.variables.size(); ++id) {
      const Variable &variable = program.variables[id];
      if (variable.function != None || !variable.isObject()) {
        objects.emplace_back();
        continue;
      }
      Object &object = at(create(id, variable.layout, variable.cells(), 0));
      object.initial = variable.initial;
      object.isLiteral = variable.isLiteral;
    }
    locals.clear();
    globalCells = stack.used;
  }

  int64_t create(VarId variable, TypeId type, int64_t count, int byte) {
    if (variable != None)
      locals.push_back(objects.size());
    Object &object = objects.emplace_back();
    object.variable = variable;
    object.type = type == None ? program.variables[variable].type : program.cellType(type, 0);
    if (type != None && program.types[program.innermost(type)].kind == ObjectType::Kind::Struct)
      object.structure = type;
    object.lives = true;
    object.count = count;
    object.begin = areaOf(object).used;
    areaOf(object).used += static_cast<size_t>(count);
    clear(object, byte);
    return pointerTo(std::ssize(objects) - 1);
  }
  void clear(Object &object, int byte) {
    object.stamp = stamps += 2;
    object.byte = byte;
    object.initial = {};
  }
  /// A run that goes astray must not take all the memory of the machine.
  bool isExhausted() const { return objects.size() > (1U << 21) || stack.used + heap.used > 4 * MostCells; }

  size_t localCells() const { return stack.used - globalCells; }
  size_t mark() const { return locals.size(); }
  /// Ends the life of the local objects that were made after the mark.
  void release(size_t mark) {
    for (; locals.size() > mark; locals.pop_back()) {
      objects[locals.back()].lives = false;
      stack.used = objects[locals.back()].begin;
    }
  }

  /// The reference ends with the next `create`.
  Object &at(int64_t pointer) {
    auto number = static_cast<size_t>(objectOf(pointer));
    return objects[number < objects.size() ? number : 0];
  }
  ScalarType typeAt(const Object &object, int64_t cell) const {
    return object.structure == None ? object.type : program.cellType(object.structure, cell);
  }
  /// Whether cells within the object have the type and are in one member.
  bool fits(const Object &object, int64_t cell, ScalarType type, int64_t count) const {
    return object.structure == None ? object.type.isLike(type) : fits(object.structure, cell, type, count);
  }

  std::optional<Value> get(const Object &object, int64_t cell) {
    auto own = static_cast<size_t>(cell);
    size_t place = object.begin + own;
    const auto &pages = areaOf(object).pages;
    if (place / PageSize < pages.size() && pages[place / PageSize])
      if (const Cell &found = pages[place / PageSize][place % PageSize]; found.stamp / 2 == object.stamp / 2)
        return found.stamp == object.stamp ? std::optional(found.value) : std::nullopt;
    if (object.byte == Unset)
      return std::nullopt;
    return Value(own < object.initial.size() ? object.initial[own] : filledWith(typeAt(object, cell), object.byte));
  }
  void put(const Object &object, int64_t cell, const std::optional<Value> &value) {
    size_t place = object.begin + static_cast<size_t>(cell);
    auto &pages = areaOf(object).pages;
    if (place / PageSize >= pages.size())
      pages.resize(place / PageSize + 1);
    if (!pages[place / PageSize])
      pages[place / PageSize] = std::make_unique<Cell[]>(PageSize);
    pages[place / PageSize][place % PageSize] = {value.value_or(Value(0)), object.stamp + (value ? 0 : 1)};
  }

private:
  static constexpr size_t PageSize = 512;
  struct Cell {
    Value value;
    uint64_t stamp; ///< It is odd where a cell without a value was copied.
  };
  struct Area {
    std::vector<std::unique_ptr<Cell[]>> pages;
    size_t used = 0;
  };

  Area &areaOf(const Object &object) { return object.variable == None ? heap : stack; }
  bool fits(TypeId whole, int64_t cell, ScalarType type, int64_t count) const {
    const ObjectType &inner = program.types[program.innermost(whole)];
    if (inner.kind != ObjectType::Kind::Struct)
      return inner.scalar.isLike(type);
    return llvm::any_of(inner.members, [&](const ObjectType::Member &member) {
      int64_t own = cell % inner.cells - member.cell;
      return own >= 0 && own + count <= program.types[member.type].cells && fits(member.type, own, type, count);
    });
  }

  const Program &program;
  size_t globalCells = 0;
  std::vector<Object> objects;
  std::vector<size_t> locals;
  Area stack, heap;
  uint64_t stamps = 0;
};

} // namespace tenon::seq

#endif // TENON_LIB_C_RUN_SEQUENTIALMEMORY_H
