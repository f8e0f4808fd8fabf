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
  if (!options.checkUndefined && !options.checkBounds)
    return;
  if (!pointer.isAddress()) {
    fail(pointer == Value() ? "use of a NULL pointer" : "use of an invalid pointer");
  } else if (const Object &object = places.object(objectOf(pointer.bits)); pointer.kind == Kind::Dangling) {
    fail("use of a dangling pointer",
         nameOf(object) + (object.variable == None ? " has been freed" : " exists no more"));
  } else if (int64_t cell = cellOf(pointer.bits), count = shapeOf(object).count; cell >= 0 && cell < count) {
    fail("access beyond a member", "in " + nameOf(object));
  } else {
    TypeId whole = object.variable == None ? object.element : program.variables[object.variable].layout;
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

Value Machine::offset(const Instruction &now) {
  int64_t index = std::clamp(number(1), -2 * MostCells, 2 * MostCells);
  Value pointer = operand(0);
  bool isWritten = now.type.isPointer() && !program.expr(now.expr).isImplicit;
  if (!pointer.isAddress()) {
    if (isWritten && index)
      cut(Gap::Kind::Address);
    return pointer;
  }
  const Object &object = places.object(objectOf(pointer.bits));
  // Steps of a `char *` through an object of another type would count cells, where the program means bytes.
  if (int64_t cell = cellOf(pointer.bits); now.type.isPointer() && program.types[now.type.pointee].bytes == 1 &&
                                           cell >= 0 && pointer.kind == Kind::Pointer && cell < shapeOf(object).count &&
                                           !program.expr(program.expr(now.expr).operands[1]).isImplicit &&
                                           places[places.cell(objectOf(pointer.bits), cell)].type.width > 8)
    cut(Gap::Kind::Type);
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

Value Machine::load(const Instruction &now) {
  PlaceId place = reach(operand(0), now.type);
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
  ScalarType type = now.type;
  if (type.isTruth() && now.expr != None)
    type = scalarPointee(program, program.expr(now.expr)).value_or(type);
  PlaceId place = reach(operand(0), type);
  if (place == None)
    return;
  if (VarId variable = places.object(places[place].object).variable;
      variable != None && program.variables[variable].isLiteral)
    undefined("write to a string literal");
  Value value = now.code == Code::FillCell ? Value{filledWith(places[place].type, number(1))} : operand(1);
  Value kept = value == blankOf(place) ? Value{0, Kind::Initial} : value;
  access(place, /*isWrite=*/true) = kept;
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

Value Machine::allocate(const Instruction &now) {
  int64_t count = number(0);
  if (count < 0 || count > MostCells)
    return {};
  auto block = [&](int64_t position) {
    return places.block(self, frames.back().at, static_cast<uint32_t>(position), now.type.pointee);
  };
  PlaceId firstFree = places.cell(block(0), Place::FirstFree);
  int64_t position = use(firstFree, QuietRead).bits;
  if (position >= options.maxBlocks) {
    cut(Gap::Kind::Blocks);
    return {};
  }
  newest = block(position);
  use(places.object(newest).life, QuietWrite) = Shape{count}.value();
  while (peek(places.object(block(position)).life).kind != Kind::Initial)
    ++position;
  use(firstFree, QuietWrite) = {position};
  return {pointerTo(newest), Kind::Pointer};
}

void Machine::freeBlock(Value pointer) {
  const Object &object = places.object(pointer.isAddress() ? objectOf(pointer.bits) : 0);
  if (object.kind != Object::Kind::Heap || cellOf(pointer.bits) != 0)
    return undefined("invalid `free`", "`malloc` has not given this pointer");
  use(object.life, QuietRead);
  if (pointer.kind == Kind::Dangling)
    return undefined("invalid `free`", "the memory has been freed before");
  destroy(objectOf(pointer.bits));
  // Two calls of `free` leave the same least number in either order, so only an allocation depends on them.
  Value &firstFree =
      use(places.cell(places.block(object.thread, object.site, 0, object.element), Place::FirstFree), Commutes);
  if (object.number < firstFree.bits)
    firstFree = {object.number, object.number ? Kind::Number : Kind::Initial};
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
  case Primitive::Extent:
    return {operand(0).kind == Kind::Pointer ? shapeOf(places.object(objectOf(operand(0).bits))).count : 0};
  case Primitive::Text:
  case Primitive::Put:
    return {};
  default:
    cut(Gap::Kind::Library);
    return {};
  }
}

} // namespace tenon::seq::threads
