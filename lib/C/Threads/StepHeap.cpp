//===- StepHeap.cpp - The heap and the order of addresses -----------------===//
//
// The order of two objects' addresses is chosen when the program first compares them, and is stored in the state.
// `malloc` never returns the address of a freed block, until the program is seen to compare a pointer to one. From then
// on, a block's ID represents its address, and `malloc` may return any free ID.
//
//===----------------------------------------------------------------------===//

#include "StepMachine.h"

using namespace llvm;

namespace tenon::seq::threads {

/// Returns the running thread's unused block with the lowest number, or 0 if ThreadOptions::maxBlocks is reached.
ObjectId StepMachine::lowestFreeBlock(uint32_t family) {
  PlaceId firstFree = places.freeBlockNumberPlace(places.objectOfHeapBlock(currentThread, family, 0));
  auto number = static_cast<uint32_t>(accessValue(firstFree, BookkeepingRead).bits);
  if (number >= options.maxBlocks)
    return 0;
  uint32_t next = number + 1;
  while (peek(places.object(places.objectOfHeapBlock(currentThread, family, next)).lifetimePlace).kind != Kind::Initial)
    ++next;
  accessValue(firstFree, BookkeepingWrite) = {next};
  return places.objectOfHeapBlock(currentThread, family, number);
}

/// Chooses nondeterministically between a fresh block and each freed block that still has a dangling pointer.
ObjectId StepMachine::chooseBlock(uint32_t family) {
  accessValue(places.sharedPlace(SharedPlace::Heap), BookkeepingWrite);
  std::set<ObjectId> remembered;
  forEachValue(StateStore::ContainsDanglingPointer, [&](Value value) {
    if (value.kind == Kind::Dangling && places.object(value.object()).kind == Object::Kind::Heap)
      remembered.insert(value.object());
  });
  auto isFree = [&](ObjectId id) { return peek(places.object(id).lifetimePlace).kind == Kind::Initial; };
  auto freed = to_vector(make_filter_range(remembered, isFree));
  if (uint32_t choice = choose(freed.size() + 1))
    return freed[choice - 1];
  for (uint32_t number = 0; number < options.maxBlocks; ++number)
    if (ObjectId id = places.objectOfHeapBlock(currentThread, family, number); isFree(id) && !remembered.contains(id))
      return id;
  return 0;
}

Value StepMachine::allocate(TypeId element, int64_t bytes, bool hasZeros, int64_t alignment, int64_t allocationForm) {
  uint32_t family = places.familyOfBlocks(element, bytes, alignment, innermostUserInstruction());
  newestObject = comparesFreedPointers ? chooseBlock(family) : lowestFreeBlock(family);
  if (!newestObject) {
    cutOffRun(Gap::Kind::TooManyHeapBlocks);
    return {};
  }
  accessValue(places.object(newestObject).lifetimePlace, BookkeepingWrite) =
      ObjectHeader{bytes, hasZeros ? 0 : UninitializedByte, allocationForm}.encode();
  return Value::pointer(newestObject);
}

void StepMachine::releaseBlock(const Object &block) {
  if (comparesFreedPointers) {
    // End the step, since another thread may reuse the block now, even if this thread blocks next.
    accessValue(places.sharedPlace(SharedPlace::Heap), BookkeepingWrite);
    return endStepUnlessAtomic();
  }
  // Two calls of `free` yield the same lowest free number in either order, so only allocations conflict with them.
  Value &firstFree =
      accessValue(places.freeBlockNumberPlace(places.objectOfHeapBlock(block.thread, block.family, 0)), CommutingWrite);
  if (block.depthOrBlockIndex < firstFree.bits)
    firstFree = {block.depthOrBlockIndex, block.depthOrBlockIndex ? Kind::Number : Kind::Initial};
}

/// Gives an untyped heap block the first element type that it is used as, for naming its contents.
void StepMachine::recordPointeeType(Value pointer, TypeId element) {
  Object &object = places.object(pointer.object());
  if (object.kind == Object::Kind::Heap && pointer.offset() == 0 && program.types[object.layout].sizeInBytes == 1)
    object.layout = element;
}

bool StepMachine::isAddressReused(Value a, Value b) {
  if (!std::exchange(comparesFreedPointers, true))
    restartAfterRefinement();
  return a.bits == b.bits;
}

/// A transitively closed set of pairs (a, b), where object a has a lower address than b. A state stores it as one flat
/// array.
using AddressOrder = std::set<std::pair<ObjectId, ObjectId>>;

static AddressOrder orderIn(const StateStore &store, Value row) {
  AddressOrder order;
  for (ArrayRef<Word> rest = store.itemsOf(static_cast<Word>(row.bits)); !rest.empty(); rest = rest.drop_front(2))
    order.emplace(store.decode(rest[0]).object(), store.decode(rest[1]).object());
  return order;
}

static Value rowOf(StateStore &store, const AddressOrder &order) {
  SmallVector<Word> words;
  for (auto [low, high] : order)
    words.append({store.encode(Value::pointer(low)), store.encode(Value::pointer(high))});
  return store.decode(store.internRow(words));
}

bool StepMachine::hasLowerAddress(ObjectId a, ObjectId b) {
  PlaceId place = places.sharedPlace(SharedPlace::AddressOrder);
  AddressOrder order = orderIn(store, accessValue(place, BookkeepingRead));
  if (order.contains({a, b}) || order.contains({b, a}))
    return order.contains({a, b});
  bool result = (a < b) != bool(choose(2));
  SmallVector<ObjectId> lower{result ? a : b}, higher{result ? b : a};
  for (auto [low, high] : order) {
    if (high == lower.front())
      lower.push_back(low);
    if (low == higher.front())
      higher.push_back(high);
  }
  for (ObjectId low : lower)
    for (ObjectId high : higher)
      order.emplace(low, high);
  places.object(a).isAddressCompared = places.object(b).isAddressCompared = true;
  accessValue(place, BookkeepingWrite) = rowOf(store, order);
  return result;
}

void StepMachine::forgetAddressOrder(ObjectId id) {
  PlaceId place = places.sharedPlace(SharedPlace::AddressOrder);
  AddressOrder order = orderIn(store, peek(place));
  if (std::erase_if(order, [&](auto pair) { return pair.first == id || pair.second == id; }))
    accessValue(place, BookkeepingWrite) = rowOf(store, order);
}

} // namespace tenon::seq::threads
