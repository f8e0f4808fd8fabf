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
  PlaceId firstFree = places.firstFree(places.block(self, family, 0));
  auto number = static_cast<uint32_t>(use(firstFree, QuietRead).bits);
  if (number >= options.maxBlocks)
    return 0;
  uint32_t next = number + 1;
  while (peek(places.object(places.block(self, family, next)).life).kind != Kind::Initial)
    ++next;
  use(firstFree, QuietWrite) = {next};
  return places.block(self, family, number);
}

/// Chooses nondeterministically between a fresh block and each freed block that still has a dangling pointer.
ObjectId StepMachine::chooseBlock(uint32_t family) {
  use(places.shared(Shared::Heap), QuietWrite);
  std::set<ObjectId> remembered;
  forEachValue(StateStore::DanglingTrait, [&](Value value) {
    if (value.kind == Kind::Dangling && places.object(value.object()).kind == Object::Kind::Heap)
      remembered.insert(value.object());
  });
  auto isFree = [&](ObjectId id) { return peek(places.object(id).life).kind == Kind::Initial; };
  auto freed = to_vector(make_filter_range(remembered, isFree));
  if (uint32_t choice = choose(freed.size() + 1))
    return freed[choice - 1];
  for (uint32_t number = 0; number < options.maxBlocks; ++number)
    if (ObjectId id = places.block(self, family, number); isFree(id) && !remembered.contains(id))
      return id;
  return 0;
}

Value StepMachine::allocate(TypeId element, int64_t bytes, bool hasZeros, int64_t alignment, int64_t allocationForm) {
  uint32_t family = places.familyOfBlocks(element, bytes, alignment, site());
  newestObject = comparesFreed ? chooseBlock(family) : lowestFreeBlock(family);
  if (!newestObject) {
    cut(Gap::Kind::Blocks);
    return {};
  }
  use(places.object(newestObject).life, QuietWrite) = Shape{bytes, hasZeros ? 0 : NoByte, allocationForm}.value();
  return Value::pointer(newestObject);
}

void StepMachine::releaseBlock(const Object &block) {
  if (comparesFreed) {
    // End the step, since another thread may reuse the block now, even if this thread blocks next.
    use(places.shared(Shared::Heap), QuietWrite);
    return endUnlessAtomic();
  }
  // Two calls of `free` yield the same lowest free number in either order, so only allocations conflict with them.
  Value &firstFree = use(places.firstFree(places.block(block.thread, block.family, 0)), Commutes);
  if (block.number < firstFree.bits)
    firstFree = {block.number, block.number ? Kind::Number : Kind::Initial};
}

/// Gives an untyped heap block the first element type that it is used as, for naming its contents.
void StepMachine::noteType(Value pointer, TypeId element) {
  Object &object = places.object(pointer.object());
  if (object.kind == Object::Kind::Heap && pointer.offset() == 0 && program.types[object.layout].bytes == 1)
    object.layout = element;
}

bool StepMachine::isAddressReused(Value a, Value b) {
  if (!std::exchange(comparesFreed, true))
    refine();
  return a.bits == b.bits;
}

/// A transitively closed set of pairs (a, b), where object a has a lower address than b. A state stores it as one flat array.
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
  return store.decode(store.row(words));
}

bool StepMachine::hasLowerAddress(ObjectId a, ObjectId b) {
  PlaceId place = places.shared(Shared::AddressOrder);
  AddressOrder order = orderIn(store, use(place, QuietRead));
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
  use(place, QuietWrite) = rowOf(store, order);
  return result;
}

void StepMachine::forgetAddressOrder(ObjectId id) {
  PlaceId place = places.shared(Shared::AddressOrder);
  AddressOrder order = orderIn(store, peek(place));
  if (std::erase_if(order, [&](auto pair) { return pair.first == id || pair.second == id; }))
    use(place, QuietWrite) = rowOf(store, order);
}

} // namespace tenon::seq::threads
