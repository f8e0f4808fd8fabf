//===- MachineMemory.cpp - The accesses of a step -------------------------===//

#include "Machine.h"

#include "tenon/C/Read/CLibraryFaults.h"
#include "tenon/C/Read/SequentialArithmetic.h"

using namespace llvm;

namespace tenon::seq::threads {

Use *Machine::findUse(PlaceId place) {
  if (place >= useOfPlace.size())
    useOfPlace.resize(places.size());
  uint32_t position = useOfPlace[place];
  return position < step->uses.size() && step->uses[position].place == place ? &step->uses[position] : nullptr;
}

Value Machine::peek(PlaceId place) {
  const Use *used = findUse(place);
  return used ? used->value : store.decode(store.at(step->base, place));
}

/// The result lasts until the next call.
Value &Machine::use(PlaceId place, Mode mode) {
  Use *used = findUse(place);
  if (!used) {
    useOfPlace[place] = static_cast<uint32_t>(step->uses.size());
    used = &step->uses.emplace_back(Use{place, 0, store.decode(store.at(step->base, place))});
  }
  used->modes |= mode;
  return used->value;
}

Value &Machine::access(PlaceId place, bool isWrite) {
  auto mode = static_cast<Mode>((atomicDepth ? AtomicRead : PlainRead) << isWrite);
  if (places[place].isRacy)
    endUnlessAtomic();
  if (observer)
    observer->accessed(place, mode);
  return use(place, mode);
}

/// An object's shape is the same for as long as a pointer to it exists, so nothing depends on this read.
Shape Machine::shapeOf(const Object &object) {
  return object.kind < Object::Kind::Stack ? Shape{program.variables[object.variable].cells()}
                                           : Shape::of(peek(object.life));
}

Value Machine::blankOf(PlaceId place) {
  const Object &object = places.object(places[place].object);
  if (object.kind < Object::Kind::Stack)
    return places.initialValue(place);
  int64_t byte = shapeOf(object).byte;
  return byte == Shape::NoByte ? Value{0, Kind::Unset} : Value{filledWith(places[place].type, byte)};
}

std::string Machine::nameOf(const Object &object, std::optional<int64_t> cell) const {
  if (object.variable == None)
    return "memory of the heap";
  const Variable &variable = program.variables[object.variable];
  if (variable.isHidden)
    return variable.isLiteral ? "a string literal" : "a temporary value";
  return "`" + (cell ? program.cellName(variable, *cell) : variable.name) + "`";
}

/// Reports a pointer to no cell of a living object.
void Machine::miss(Value pointer, const char *what) {
  constexpr int64_t NullPage = 4096;
  if (pointer.kind == Kind::Ignored)
    return keep(pointer);
  if (!options.checkUndefined && !options.checkBounds)
    return;
  if (!pointer.isAddress()) {
    fail(pointer.kind == Kind::Number && pointer.bits >= 0 && pointer.bits < NullPage ? "use of a NULL pointer"
                                                                                      : "use of an invalid pointer");
  } else if (const Object &object = places.object(objectOf(pointer.bits)); pointer.kind == Kind::Dangling) {
    fail("use of a dangling pointer",
         nameOf(object) + (object.variable == None ? " has been freed" : " exists no more"));
  } else if (int64_t cell = cellOf(pointer.bits), count = shapeOf(object).count; cell >= 0 && cell < count) {
    fail("access beyond a member", "in " + nameOf(object));
  } else {
    TypeId whole = places.layoutOf(object);
    int64_t size = whole == None ? 1 : program.types[program.innermost(whole)].cells;
    fail(what, "index " + Twine(divideFloorSigned(cell, size)) + " of " + nameOf(object) + ", whose length is " +
                   Twine(count / size));
  }
  end(Step::End::Stops);
}

/// The place that a pointer points to, or None.
PlaceId Machine::reach(Value pointer, ScalarType type) {
  PlaceId place = None;
  if (pointer.kind == Kind::Dangling)
    use(places.object(objectOf(pointer.bits)).life, QuietRead);
  if (pointer.kind == Kind::Pointer) {
    const Object &object = places.object(objectOf(pointer.bits));
    if (object.life != None)
      access(object.life, /*isWrite=*/false);
    if (int64_t cell = cellOf(pointer.bits); cell >= 0 && cell < shapeOf(object).count)
      place = places.cell(objectOf(pointer.bits), cell);
  }
  if (place == None || (places[place].type.isTruth() && !type.isTruth())) {
    miss(pointer, "access outside of the array");
    return None;
  }
  if (type.isTruth() || (type.width == places[place].type.width && type.isFloat == places[place].type.isFloat))
    return place;
  cut(Gap::Kind::Type);
  return None;
}

/// Moves a `char *` through an object of another type, as `container_of` does. It has to get to the start of a cell.
Value Machine::offsetInBytes(const Object &object, int64_t bytes) {
  TypeId layout = places.layoutOf(object);
  int64_t pointer = operand(0).bits, byte = layout == None ? -1 : program.byteOfCell(layout, cellOf(pointer)) + bytes;
  std::optional<int64_t> cell = byte < 0 ? std::nullopt : program.cellAtByte(layout, byte);
  if (!cell)
    cut(Gap::Kind::Type);
  return {pointerTo(objectOf(pointer)) + cell.value_or(0), Kind::Pointer};
}

Value Machine::offset(const Instruction &now) {
  int64_t index = std::clamp(number(1), -2 * MostCells, 2 * MostCells);
  Value pointer = operand(0);
  // The offsets that the compiler has added have no type. That of a member starts from a pointer to its struct.
  TypeId through = now.type.isPointer() ? program.expr(program.expr(now.expr).operands[0]).type.pointee : None;
  bool isWritten = through != None && !program.expr(now.expr).isImplicit;
  if (!pointer.isAddress()) {
    if (int64_t cells = index * now.constant; through != None && pointer.kind == Kind::Number)
      pointer.bits += cells < 0 ? -program.byteOfCell(through, -cells) : program.byteOfCell(through, cells);
    return pointer;
  }
  const Object &object = places.object(objectOf(pointer.bits));
  if (int64_t from = cellOf(pointer.bits); through != None && program.types[through].bytes == 1 &&
                                           pointer.kind == Kind::Pointer && index && from >= 0 &&
                                           places[places.cell(objectOf(pointer.bits), from)].type.width > 8)
    return offsetInBytes(object, index * now.constant);
  int64_t cell = std::clamp(cellOf(pointer.bits) + index * now.constant, -2 * MostCells, 2 * MostCells);
  pointer.bits = pointerTo(objectOf(pointer.bits)) + cell;
  if (isWritten && pointer.kind == Kind::Pointer) {
    if (object.life != None)
      use(object.life, QuietRead);
    if (cell < 0 || cell > shapeOf(object).count)
      miss(pointer, "pointer outside of the array");
  }
  return pointer;
}

/// The cells of a copy or a fill have the type of its pointer, unless that points to structs.
static ScalarType accessedType(const Program &program, const Instruction &now) {
  return now.type.isTruth() && now.expr != None ? scalarPointee(program, program.expr(now.expr)).value_or(now.type)
                                                : now.type;
}

Value Machine::load(const Instruction &now) {
  PlaceId place = reach(operand(0), accessedType(program, now));
  if (place == None)
    return {};
  Value value = access(place, /*isWrite=*/false);
  if (value.kind == Kind::Initial)
    value = blankOf(place);
  if (now.type.isTruth())
    return value;
  if (value.kind == Kind::Unset) {
    value = readUnset(now.type, nameOf(places.object(places[place].object), places[place].cell));
    use(place, QuietWrite) = value;
  }
  if (value.kind == Kind::Number)
    value.bits = Program::normalize(effective(now.type), value.bits);
  if (observer)
    observer->passed(place, value, now.type, /*isWrite=*/false);
  return value;
}

void Machine::storeCell(const Instruction &now) {
  PlaceId place = reach(operand(0), accessedType(program, now));
  if (place == None)
    return;
  if (VarId variable = places.object(places[place].object).variable;
      variable != None && program.variables[variable].isLiteral)
    undefined("write to a string literal");
  Value value = now.code == Code::FillCell ? Value{filledWith(places[place].type, number(1))} : operand(1);
  Value stored = value == blankOf(place) ? Value{0, Kind::Initial} : value;
  access(place, /*isWrite=*/true) = stored;
  newest = 0;
  if (observer)
    observer->passed(place, value, places[place].type, /*isWrite=*/true);
}

bool Machine::fillNew() {
  Shape filled{number(2), number(1)};
  if (operand(0) != Value{pointerTo(newest), Kind::Pointer} || shapeOf(places.object(newest)).count != filled.count)
    return false;
  use(places.object(newest).life, QuietWrite) = filled.value();
  return true;
}

void Machine::declare(const Instruction &now) {
  const Variable &variable = program.variables[now.constant];
  int64_t count = now.from.empty() ? variable.cells() : number(0);
  if (count < 1 || count > MostCells) {
    undefined("invalid length of an array", "`" + variable.name + "` would hold " + Twine(count) + " values");
    count = 0;
  }
  newest = places.variable(static_cast<VarId>(now.constant), self, frames.size());
  destroy(newest); // A `goto` can lead back to before a declaration.
  use(places.object(newest).life, QuietWrite) = Shape{count}.value();
}

void Machine::replaceEverywhere(Value like, function_ref<Value(Value)> replacement) {
  step->seesAll = true;
  StateStore::Traits traits = StateStore::traitsOf(like);
  step->base = store.rewrite(step->base, traits, replacement);
  for (Use &used : step->uses)
    used.value = used.value.kind == Kind::Row
                     ? store.decode(store.rewrite(store.encode(used.value), traits, replacement))
                     : replacement(used.value);
  forEachLive(frames, [&](Value &value) { value = replacement(value); });
  instructionsRun += step->uses.size();
}

/// Nothing remains of the object but dangling pointers, so its name can be used again.
void Machine::destroy(ObjectId id) {
  const Object &object = places.object(id);
  if (object.kind != Object::Kind::ThreadLocal && peek(object.life).kind == Kind::Initial)
    return;
  access(object.life, /*isWrite=*/true) = {0, Kind::Initial};
  for (PlaceId cell : object.cells)
    if (peek(cell).kind != Kind::Initial)
      use(cell, QuietWrite) = {0, Kind::Initial};
  instructionsRun += object.cells.size();
  replaceEverywhere({pointerTo(id), Kind::Pointer}, [&](Value value) {
    return value.kind == Kind::Pointer && objectOf(value.bits) == id ? Value{value.bits, Kind::Dangling} : value;
  });
}

Value Machine::primitive(const Instruction &now) {
  if (now.constant == IsStrictPrimitive)
    return {options.checkUndefined};
  if (now.constant == IsKnownPrimitive)
    return {1};
  if (now.constant >= FirstFaultPrimitive) {
    const LibraryFault &fault = LibraryFaults[now.constant - FirstFaultPrimitive];
    std::string detail = fault.detail;
    for (size_t i = 0; i < now.from.size(); ++i)
      detail.replace(detail.find('#'), 1, std::to_string(number(i)));
    undefined(fault.what, detail);
    return {};
  }
  switch (static_cast<Primitive>(now.constant)) {
  case Primitive::Allocate:
    return allocate(now);
  case Primitive::Free:
    freeBlock(operand(0));
    return {};
  case Primitive::Extent: {
    if (operand(0).kind != Kind::Pointer)
      return {};
    const Object &object = places.object(objectOf(operand(0).bits));
    if (TypeId layout = places.layoutOf(object);
        layout != None && program.types[layout].bytes !=
                              program.types[program.expr(program.expr(now.expr).operands[0]).type.pointee].bytes)
      cut(Gap::Kind::Type);
    return {shapeOf(object).count};
  }
  case Primitive::Text:
  case Primitive::Put:
    return {};
  default:
    cut(Gap::Kind::Library);
    return {};
  }
}

} // namespace tenon::seq::threads
