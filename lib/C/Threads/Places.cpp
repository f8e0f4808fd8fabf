//===- Places.cpp - Objects and memory locations of a search --------------===//

#include "Places.h"

#include "tenon/C/Read/ThreadPrimitives.h"

#include <numeric>

using namespace llvm;

namespace tenon::seq::threads {

Places::Places(const Program &program, const Bytecode &code, PieceTable &pieces)
    : program(program), code(code), pieces(pieces), objects(1) {
  for (VarId id = 0; id < program.variables.size(); ++id) {
    families.push_back({program.variables[id].aggregateType});
    objects.push_back({.variable = id, .family = id, .layout = program.variables[id].aggregateType});
  }
}

/// Adds a memory location and assigns its Place::symmetryClass. For a location that a thread owns, two consecutive
/// class numbers are reserved, so that StubbornSets can distinguish the owner's accesses from those of other threads.
PlaceId Places::addPlace(Place place, uint32_t depth, int64_t offsetInRole) {
  auto id = static_cast<PlaceId>(allPlaces.size());
  if (!place.owner) {
    place.symmetryClass = symmetryClassCount++;
  } else {
    uint32_t family = place.object ? objects[place.object].family : None - 2;
    auto [entry, isNew] = symmetryClassIds.try_emplace({family, depth, offsetInRole}, symmetryClassCount);
    symmetryClassCount += isNew ? 2 : 0;
    place.symmetryClass = entry->second;
    threads.resize(std::max<size_t>(threads.size(), place.owner + 1));
    threads[place.owner].ownedPlaces.push_back(id);
  }
  allPlaces.push_back(place);
  return id;
}

/// Returns the Place::owner for a thread's memory: the thread itself, or 0 for `main`, which symmetry reduction never
/// permutes.
static ThreadId ownerForThread(ThreadId thread) {
  return thread > 1 && thread <= MaxLibraryThreads ? thread : 0;
}

PlaceId Places::addThreadPlace(ThreadId thread, ThreadPlace which) {
  threads.resize(std::max<size_t>(threads.size(), thread + 1));
  auto position = static_cast<int64_t>(which);
  PlaceId id = addPlace({.offset = position, .owner = ownerForThread(thread)}, 0, position);
  return threads[thread].bookkeepingPlaces[position] = id;
}

PlaceId Places::sharedPlace(SharedPlace which, uint32_t number) {
  auto [entry, isNew] = sharedPlaceIds.try_emplace({static_cast<unsigned>(which), number});
  return isNew ? entry->second = addPlace({}, 0, 0) : entry->second;
}

PlaceId Places::freeBlockNumberPlace(ObjectId firstBlock) {
  auto [entry, isNew] = placeIds.try_emplace(Value::pointer(firstBlock, -Value::MaxPointerOffset).bits);
  return isNew ? entry->second = addPlace({firstBlock, Place::FreeBlockOffset}, 0, 0) : entry->second;
}

ObjectId Places::findOrAddObject(Object wanted) {
  auto [entry, isNew] = objectIds.try_emplace({wanted.thread, wanted.family, wanted.depthOrBlockIndex}, objects.size());
  if (!isNew)
    return entry->second;
  Object &made = objects.emplace_back(std::move(wanted));
  made.layout = families[made.family].layout;
  made.alignment = families[made.family].alignment;
  bool isLocal = made.kind != Object::Kind::Heap;
  made.lifetimePlace = addPlace(
      {.object = entry->second, .offset = Place::LifetimeOffset, .owner = isLocal ? ownerForThread(made.thread) : 0},
      made.depthOrBlockIndex, Place::LifetimeOffset);
  if (isLocal)
    threads[made.thread].locals.push_back(entry->second);
  return entry->second;
}

ObjectId Places::objectOfVariable(VarId id, ThreadId thread, size_t depth) {
  if (program.variables[id].isThreadLocal)
    return findOrAddObject({Object::Kind::ThreadLocal, thread, id, id});
  return findOrAddObject({Object::Kind::Stack, thread, id, id, static_cast<uint32_t>(depth)});
}

uint32_t Places::familyOfBlocks(TypeId element, int64_t bytes, int64_t alignment, Address site) {
  bool hasType = program.types[element].sizeInBytes != 1;
  auto [entry, isNew] =
      familyIds.try_emplace({element, hasType ? 0 : bytes, alignment, hasType ? 0 : site}, families.size());
  if (isNew)
    families.push_back({element, alignment});
  return entry->second;
}

ObjectId Places::objectOfHeapBlock(ThreadId thread, uint32_t family, uint32_t number) {
  return findOrAddObject({Object::Kind::Heap, thread, None, family, number});
}

Value Places::initialValue(VarId variable, int64_t offset, unsigned size) {
  const std::vector<Bytecode::InitialValue> &given = code.storage[variable].initial;
  Pieces bytes(size);
  for (auto next = partition_point(given, [&](const auto &one) { return one.offset + one.size <= offset; });
       next != given.end() && next->offset < offset + size; ++next) {
    if (next->offset == offset && next->size == size)
      return next->value;
    Pieces whole;
    pieces.split(next->value, next->size, whole);
    for (auto [i, piece] : enumerate(whole))
      if (int64_t position = next->offset + static_cast<int64_t>(i) - offset; position >= 0 && position < size)
        bytes[position] = piece;
  }
  return pieces.join(bytes);
}

PlaceId Places::addMemoryPlace(Value pointer, unsigned size) {
  Object &object = objects[pointer.object()];
  Place place{pointer.object(), pointer.offset(), size};
  int64_t offsetInRole = place.offset;
  if (object.layout != None)
    place.isLibraryInternal = program.isOpaqueCell(object.layout, program.cellAtByte(object.layout, place.offset));
  if (object.kind != Object::Kind::Heap) {
    const Variable &variable = program.variables[object.variable];
    place.isLibraryInternal |= variable.isGenerated;
    place.owner = ownerForThread(object.thread);
    if (object.kind != Object::Kind::Stack)
      place.initialValue = initialValue(object.variable, place.offset, size);
    if (variable.isIndexedByThread) {
      place.owner = ownerForThread(static_cast<ThreadId>(place.offset / variable.type.bytes()));
      offsetInRole = 0;
    }
  }
  PlaceId id = addPlace(place, object.depthOrBlockIndex, offsetInRole);
  object.places.push_back(id);
  return placeIds[pointer.bits] = id;
}

PlaceId Places::existingPlaceAt(Value pointer) const {
  for (int64_t back = 0; back < MaxValueBytes && back <= pointer.offset(); ++back)
    if (auto found = placeIds.find(pointer.bits - back); found != placeIds.end())
      return allPlaces[found->second].size > back ? found->second : None;
  return None;
}

PlaceId Places::findOrAddPlace(Value pointer, int64_t most) {
  if (PlaceId found = existingPlaceAt(pointer); found != None)
    return found;
  int64_t splitGranularity = families[objects[pointer.object()].family].splitGranularity;
  unsigned size = 1;
  while (size < most && (pointer.offset() + size) % splitGranularity != 0 && !placeIds.contains(pointer.bits + size))
    ++size;
  return addMemoryPlace(pointer, size);
}

std::optional<std::pair<int64_t, int64_t>> Places::placeExtentAt(Value pointer) const {
  if (PlaceId found = existingPlaceAt(pointer); found != None)
    return std::pair(allPlaces[found].offset, allPlaces[found].offset + allPlaces[found].size);
  const Object &object = objects[pointer.object()];
  if (object.layout == None)
    return std::nullopt;
  int64_t cell = program.cellAtByte(object.layout, pointer.offset()), begin = program.byteOfCell(object.layout, cell),
          size = std::min(program.cellType(object.layout, cell).bytes(), MaxValueBytes);
  if (object.kind == Object::Kind::Heap && program.types[object.layout].sizeInBytes == 1)
    return std::nullopt;
  // Clang's temporaries have no type and are described as plain bytes, so their layout gives no extent.
  if (program.clangBytecode && size == 1 && object.variable != None && program.variables[object.variable].isGenerated &&
      !program.variables[object.variable].isLiteral)
    return std::nullopt;
  if (pointer.offset() < begin + size)
    return std::pair(begin, begin + size);
  // The byte is in the padding after a member, which extends to the next member.
  int64_t end = pointer.offset() + 1;
  while (end % MaxValueBytes != 0 && program.cellAtByte(object.layout, end) == cell)
    ++end;
  return std::pair(std::max(begin + size, pointer.offset() / MaxValueBytes * MaxValueBytes), end);
}

void Places::splitPlacesAt(ObjectId id, int64_t offset) {
  std::ranges::fill(recentPlaces, RecentPlace());
  uint32_t family = objects[id].family;
  families[family].splitGranularity = std::gcd(families[family].splitGranularity, offset);
  for (auto [member, object] : enumerate(objects)) {
    if (member == 0 || object.family != family)
      continue;
    for (PlaceId place : std::exchange(object.places, {})) {
      placeIds.erase(Value::pointer(static_cast<ObjectId>(member), allPlaces[place].offset).bits);
      if (allPlaces[place].owner)
        erase(threads[allPlaces[place].owner].ownedPlaces, place);
    }
  }
}

ObjectId Places::correspondingObject(ObjectId id, ThreadId thread) {
  return objectOfVariable(objects[id].variable, thread, objects[id].depthOrBlockIndex);
}

PlaceId Places::correspondingPlace(PlaceId id, ThreadId thread) {
  Place place = allPlaces[id];
  if (!place.object)
    return threadPlace(thread, static_cast<ThreadPlace>(place.offset));
  bool isTable = objects[place.object].kind == Object::Kind::Global;
  ObjectId object = isTable ? place.object : correspondingObject(place.object, thread);
  if (place.offset == Place::LifetimeOffset)
    return objects[object].lifetimePlace;
  int64_t offset = isTable ? int64_t(thread) * place.size : place.offset;
  PlaceId other = placeCovering(Value::pointer(object, offset), place.size);
  return allPlaces[other].offset == offset && allPlaces[other].size == place.size ? other : None;
}

} // namespace tenon::seq::threads
