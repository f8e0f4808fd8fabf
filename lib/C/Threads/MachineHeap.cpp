//===- MachineHeap.cpp - Allocating and freeing ---------------------------===//

#include "Machine.h"

using namespace llvm;

namespace tenon::seq::threads {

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

Value Machine::adopt(TypeId element) {
  Value pointer = operand(0);
  auto id = static_cast<ObjectId>(pointer.kind == Kind::Pointer ? objectOf(pointer.bits) : 0);
  const Object &bytes = places.object(id);
  if (bytes.kind != Object::Kind::Heap || program.types[bytes.element].bytes != 1)
    return pointer;
  Shape shape = Shape::of(use(bytes.life, QuietWrite));
  shape.count = shape.count / program.types[element].bytes * program.types[element].cells;
  ObjectId typed = places.block(bytes.thread, bytes.site, bytes.number, element, id);
  use(places.object(typed).life, QuietWrite) = shape.value();
  bool isUsed = any_of(bytes.cells, [&](PlaceId cell) { return peek(cell).kind != Kind::Initial; });
  replaceEverywhere(pointer, [&](Value value) {
    if (value.kind != Kind::Pointer || objectOf(value.bits) != id)
      return value;
    isUsed |= cellOf(value.bits) != 0;
    return Value{pointerTo(typed), Kind::Pointer};
  });
  if (isUsed)
    cut(Gap::Kind::Type);
  return operand(0);
}

void Machine::freeBlock(Value pointer) {
  const Object &object = places.object(pointer.isAddress() ? objectOf(pointer.bits) : 0);
  if (object.kind != Object::Kind::Heap || cellOf(pointer.bits) != 0)
    return undefined("invalid `free`", "`malloc` has not given this pointer");
  use(object.life, QuietRead);
  if (pointer.kind == Kind::Dangling)
    return undefined("invalid `free`", "the memory has been freed before");
  destroy(objectOf(pointer.bits));
  if (object.bytes)
    return freeBlock({pointerTo(object.bytes), Kind::Pointer});
  // Two calls of `free` leave the same least number in either order, so only an allocation depends on them.
  Value &firstFree =
      use(places.cell(places.block(object.thread, object.site, 0, object.element), Place::FirstFree), Commutes);
  if (object.number < firstFree.bits)
    firstFree = {object.number, object.number ? Kind::Number : Kind::Initial};
}

} // namespace tenon::seq::threads
