//===- StepMemory.cpp - The accesses of a step ----------------------------===//

#include "StepMachine.h"

using namespace llvm;

namespace tenon::seq::threads {

Value StepMachine::peek(PlaceId place) {
  const Use *used = findUse(place);
  return used ? used->value : store.decode(readSourceState(place));
}

Use &StepMachine::addUse(PlaceId place) {
  if (place >= useOfPlace.size())
    useOfPlace.resize(places.size());
  useOfPlace[place] = static_cast<uint32_t>(step->uses.size());
  return step->uses.emplace_back(Use{place, 0, true, store.decode(readSourceState(place))});
}

Value &StepMachine::access(PlaceId place, bool isWrite) {
  if (quietDepth)
    return use(place, isWrite ? QuietWrite : QuietRead);
  auto mode = static_cast<Mode>((atomicDepth ? AtomicRead : PlainRead) << isWrite);
  if (observer)
    observer->accessed(place, mode);
  Use &used = useOf(place, mode);
  if (places[place].isRacy) {
    if (RacyAccess made{place, mode, site()}; !is_contained(step->racyAccesses, made))
      step->racyAccesses.push_back(made);
    endUnlessAtomic();
  }
  return used.value;
}

ObjectFacts StepMachine::factsOf(Value pointer, bool isAccess) {
  const Object &object = places.object(pointer.object());
  ObjectFacts facts{-1, object.variable, object.layout, object.alignment};
  Value life;
  if (object.life != None)
    life = isAccess && pointer.kind == Kind::Pointer ? access(object.life, /*isWrite=*/false)
                                                     : use(object.life, QuietRead);
  if (pointer.kind == Kind::Pointer)
    facts.bytes = object.kind < Object::Kind::Stack ? code.storage[object.variable].bytes : Shape::of(life).bytes;
  facts.allocationForm = Shape::of(life).allocationForm;
  return facts;
}

int64_t StepMachine::alignmentOf(Value pointer) {
  const Object &object = places.object(pointer.object());
  return object.variable == None ? object.alignment : code.storage[object.variable].alignment;
}

static Value repeatedByte(int64_t byte, unsigned size) {
  if (byte == NoByte)
    return {0, Value::Kind::Unset};
  return {lowBytes(static_cast<int64_t>(static_cast<uint64_t>(byte) * 0x0101010101010101U), size)};
}

/// Returns the value of a location that has not been written. Reading the ObjectHeader for this creates no dependence on other steps, since the header cannot change while a pointer to the object exists.
Value StepMachine::unwrittenValueOf(PlaceId id) {
  const Place &place = places[id];
  const Object &object = places.object(place.object);
  if (object.kind < Object::Kind::Stack)
    return place.initial;
  return repeatedByte(Shape::of(peek(object.life)).byte, place.size);
}

/// Cuts off the run if one instruction accesses a second racy location. Other threads must be able to run between the two accesses, but a step cannot end within an instruction.
void StepMachine::refuseSecondRacyValue() {
  if (isOver && !atomicDepth &&
      any_of(step->racyAccesses, [&](const RacyAccess &made) { return places[made.place].offset != Place::Life; }))
    cut(Gap::Kind::Races);
}

Value StepMachine::read(Value pointer, unsigned size) {
  refuseSecondRacyValue();
  Value result;
  Pieces all;
  for (unsigned done = 0; done < size;) {
    PlaceId id = places.placeCovering(pointer.movedBy(done), size - done);
    Value held = access(id, /*isWrite=*/false);
    Place &place = places[id];
    place.isUsedByOthers |= places.object(place.object).thread != self;
    if (held.kind == Kind::Initial)
      held = unwrittenValueOf(id);
    auto skipped = static_cast<unsigned>(pointer.offset() + done - place.offset),
         count = std::min(place.size - skipped, size - done);
    if (count == size) {
      result = pieces.slice(held, place.size, skipped, size);
      break;
    }
    pieces.split(pieces.slice(held, place.size, skipped, count), count, all);
    // All abstracted numbers from one instruction look the same, so halves of two different ones could be mistaken for one whole number. Keep that instruction's results concrete.
    if (const Piece &first = all[done]; done && first.position && first.whole.kind == Kind::Ignored)
      keepConcrete(static_cast<Origin>(first.whole.bits));
    if ((done += count) == size)
      result = pieces.join(all);
  }
  if (observer && !quietDepth)
    observer->transferredValue(pointer, size, result, /*isWrite=*/false);
  return result;
}

/// Reports undefined behavior if the value that is being overwritten or destroyed belongs to a held lock.
void StepMachine::checkLockOverwrite(PlaceId place, Value old, const char *what) {
  if (old.kind != Kind::Thread || old.isKernelThreadId() || places[place].size != sizeof(int32_t))
    return;
  const Object &object = places.object(places[place].object);
  undefined(what, "a thread still holds a lock in " + nameOf({.variable = object.variable}));
}

void StepMachine::write(Value pointer, unsigned size, Value value) {
  refuseSecondRacyValue();
  // Only the program's own stores are checked. Those of the library maintain sleeper counts and lock owners.
  bool isByProgram =
      running->code == Code::Fill || running->code == Code::Copy || !program.functions[running->function].isLibrary;
  if (isByProgram && !sleptOnObjects.empty())
    checkWaiters(pointer, size);
  newestObject = 0;
  hasIgnoredNumbers |= value.kind == Kind::Ignored;
  if (isSymmetric)
    noteEscape(value);
  for (unsigned done = 0; done < size && !hasRefined;) {
    Value at = pointer.movedBy(done);
    PlaceId id = places.placeCovering(at, size - done);
    Place &place = places[id];
    if (place.offset != at.offset() || place.size > size - done) {
      places.splitPlacesAt(at.object(), place.offset != at.offset() ? at.offset() : pointer.offset() + size);
      return refine();
    }
    Value part = pieces.slice(value, size, done, place.size);
    if (part == unwrittenValueOf(id))
      part = {0, Kind::Initial};
    Value old = std::exchange(access(id, /*isWrite=*/true), part);
    place.isUsedByOthers |= places.object(place.object).thread != self;
    step->hasEffect |= old != part && !place.isHidden && place.isUsedByOthers && !quietDepth;
    if (isByProgram)
      checkLockOverwrite(id, old, "write to a lock");
    if (isByProgram && old == LiveLockBytes && value.kind != Kind::Unset)
      undefined("write to a lock",
                "a lock, condition variable, barrier or semaphore is there, which has not been destroyed");
    done += place.size;
  }
  if (observer && !quietDepth)
    observer->transferredValue(pointer, size, value, /*isWrite=*/true);
}

/// Returns the next chunk to fill or copy, as start and end offsets from `to`. A chunk is the bytes that probably form one scalar, at the front of the remaining range [first, end), or at its back with `isBackward`.
std::pair<int64_t, int64_t> StepMachine::nextChunk(Value to, Value from, int64_t first, int64_t end, bool isBackward) {
  int64_t position = isBackward ? end - 1 : first, base = to.offset();
  auto extent = places.placeExtentAt(to.movedBy(position));
  if (!extent && (extent = places.placeExtentAt(from.movedBy(position))))
    base = from.offset();
  if (!extent) {
    int64_t word = (base + position) / MaxValueBytes * MaxValueBytes;
    extent = {word, word + MaxValueBytes};
  }
  return {isBackward ? std::max(first, extent->first - base) : first,
          isBackward ? end : std::min(end, extent->second - base)};
}

bool StepMachine::fill(Value to, int64_t byte, int64_t count) {
  if (to.bits == Value::pointer(newestObject).bits &&
      Shape::of(peek(places.object(newestObject).life)).bytes == count) {
    Value &life = use(places.object(newestObject).life, QuietWrite);
    life = Shape{count, byte, Shape::of(life).allocationForm}.value();
    return true;
  }
  // Write at least one chunk to ensure progress, even if the lifetime check has already ended the step.
  int64_t &done = own[running->from[3]].bits;
  for (int64_t first = done; done < count; countIteration()) {
    if (isOver && (done > first || hasRefined))
      return false;
    auto size = static_cast<unsigned>(nextChunk(to, to, done, count, /*isBackward=*/false).second - done);
    write(to.movedBy(done), size, repeatedByte(byte, size));
    done += size;
  }
  return true;
}

/// Returns true for the last byte of a lock, condition variable, barrier or semaphore. Attribute objects do not count,
/// since they may be copied.
static bool isEndOfLock(const Program &program, TypeId layout, int64_t byte) {
  const ObjectType &type = program.types[program.innermost(layout)];
  if (type.members.empty())
    return false;
  byte %= type.bytes;
  if (type.isOpaque)
    return byte == type.bytes - 1 && type.bytes > MaxValueBytes && type.tag != "pthread_attr_t";
  const auto &member = *std::prev(partition_point(type.members, [&](const auto &one) { return one.byte <= byte; }));
  return !member.sharesBytes && byte - member.byte < program.types[member.type].bytes &&
         isEndOfLock(program, member.type, byte - member.byte);
}

/// Reads a chunk for a copy, and marks a copied lock as unusable. Copying a constant or a temporary only initializes
/// the lock, so it is exempt. In a heap block, only the first element is checked, since only its type is certain.
Value StepMachine::readForCopy(Value from, unsigned size) {
  Value value = read(from, size);
  const Object &object = places.object(from.object());
  if (object.layout == None || value.kind == Kind::Unset)
    return value;
  bool isDeclaredSo = object.variable == None ? from.offset() < program.types[object.layout].bytes
                                              : !program.variables[object.variable].isHidden &&
                                                    !program.variables[object.variable].isLiteral;
  return value == LiveLockBytes || (isDeclaredSo && isEndOfLock(program, object.layout, from.offset() + size - 1))
             ? CopiedLockBytes
             : value;
}

/// Copies each value with a separate read and write, so that another thread can observe a partly copied struct.
bool StepMachine::copy(Value to, Value from, int64_t count) {
  int64_t &done = own[running->from[3]].bits, &size = own[running->from[4]].bits;
  Value &held = own[running->from[5]];
  bool isBackward = to.object() == from.object() && to.bits > from.bits;
  for (bool isFirst = true; done < count; isFirst = false) {
    if (isOver && (!isFirst || hasRefined))
      return false;
    bool reads = size == 0;
    if (reads) {
      auto [first, end] = nextChunk(to, from, isBackward ? 0 : done, isBackward ? count - done : count, isBackward);
      size = end - first;
    }
    int64_t position = isBackward ? count - done - size : done;
    if (reads) {
      held = readForCopy(from.movedBy(position), static_cast<unsigned>(size));
      continue;
    }
    write(to.movedBy(position), static_cast<unsigned>(size), std::exchange(held, {}));
    done += std::exchange(size, 0);
    countIteration();
  }
  return true;
}

Value StepMachine::declare(const Instruction &now, int64_t bytes) {
  if (bytesOnStack() + (now.from.empty() ? 0 : bytes) > (self == 1 ? DefaultStackSize : minThreadStackBytes))
    cut(Gap::Kind::Stack);
  newestObject = places.variable(static_cast<VarId>(now.constant), self, frames.size());
  use(places.object(newestObject).life, QuietWrite) = Shape{bytes}.value();
  return Value::pointer(newestObject);
}

void StepMachine::replaceEverywhere(StateStore::TraitMask traits, function_ref<Value(Value)> replacement) {
  auto replace = [&](Value value) { return value.kind <= Kind::Number ? value : pieces.rewrite(value, replacement); };
  step->readsWholeState = true;
  // Skip this thread's stored frames, which are stale and will be replaced when the step ends.
  Word old = std::exchange(step->base, store.rewriteExcept(step->base, places.frames(self), traits, replace));
  if (mayPreferSleepers)
    store.compare(old, step->base, [&](PlaceId place, Word, Word) {
      if (places[place].owner && places[place].owner != self)
        noteForeignWrite();
    });
  for (Use &used : step->uses)
    used.value = used.value.kind == Kind::Row ? store.decode(store.rewrite(store.encode(used.value), traits, replace))
                                              : replace(used.value);
  for (const Frame &frame : frames)
    for (Register outputOnly : live[frame.at + isCaller(frames, frame)].outputOnly)
      registers[frame.base + outputOnly] = replace(registers[frame.base + outputOnly]);
  forEachLive(frames, [&](Value &value) { value = replace(value); });
  instructionsRun += step->uses.size();
}

/// Visits every value in the current state whose ContentMask intersects `traits`, and perhaps other values.
void StepMachine::forEachValue(StateStore::TraitMask traits, function_ref<void(Value)> visit) {
  auto look = [&](Value value) {
    if (value.kind != Kind::Pieces)
      visit(value);
    else
      for (const Piece &piece : pieces.of(value))
        visit(piece.whole);
    return value;
  };
  step->readsWholeState = true;
  Value stored = std::exchange(use(places.frames(self), Commutes), {0, Kind::Initial});
  store.rewrite(successor(*step), traits, look);
  use(places.frames(self), Commutes) = stored;
  forEachLive(frames, [&](Value value) { look(value); });
  instructionsRun += step->uses.size();
}

Value StepMachine::findReferrer(Value pointer) {
  auto beginsPointer = [&](Value value) {
    if (value.kind == Kind::Pieces && pieces.of(value).front().position == 0)
      value = pieces.of(value).front().whole;
    return value.kind == Kind::Pointer && value.bits == pointer.bits;
  };
  auto addressOf = [&](PlaceId place) { return Value::pointer(places[place].object, places[place].offset); };
  step->readsWholeState = true;
  instructionsRun += step->uses.size();
  for (const Use &used : step->uses)
    if (beginsPointer(used.value) && places[used.place].object)
      return addressOf(used.place);
  // Find the places that hold the pointer by erasing it from the state and comparing the two states.
  Word without = store.rewriteExcept(step->base, places.frames(self), StateStore::traitOfObject(pointer.object()),
                                     [&](Value value) { return beginsPointer(value) ? Value() : value; });
  Value found;
  store.compare(step->base, without, [&](PlaceId place, Word, Word) {
    if (places[place].object && !findUse(place))
      found = addressOf(place);
  });
  return found;
}

/// Ends an object's lifetime. Its places are cleared and all pointers to it become dangling, so its ID can be reused.
void StepMachine::destroy(Value pointer) {
  ObjectId id = pointer.object();
  const Object &object = places.object(id);
  if (object.kind != Object::Kind::ThreadLocal && peek(object.life).kind == Kind::Initial)
    return;
  checkWaiters(Value::pointer(id), Value::MostOffset);
  access(object.life, /*isWrite=*/true) = {0, Kind::Initial};
  for (PlaceId place : object.places)
    if (Value old = peek(place); old.kind != Kind::Initial) {
      // Only heap locks are checked. A thread may end while holding a lock on its own stack, and any other user of that
      // lock then has a dangling pointer.
      if (object.kind == Object::Kind::Heap)
        checkLockOverwrite(place, old, "end of a lock that is in use");
      use(place, QuietWrite) = {0, Kind::Initial};
    }
  instructionsRun += object.places.size();
  if (object.isAddressCompared)
    forgetAddressOrder(id);
  replaceEverywhere(StateStore::traitOfObject(id), [&](Value value) {
    if (value.kind == Kind::Pointer && value.object() == id)
      value.kind = Kind::Dangling;
    return value;
  });
  if (object.kind == Object::Kind::Heap)
    releaseBlock(object);
}

void StepMachine::destroyLocalsAbove(size_t calls) {
  for (ObjectId local : places.localsOf(self))
    if (places.object(local).number > calls)
      destroy(Value::pointer(local));
}

/// Reports an uninitialized read, and returns a value to continue with. Library code gets zeros, so that an uninitialized lock is unlocked.
Value StepMachine::readUninitialized(Value pointer, ScalarType type, const std::string &name) {
  undefined("uninitialized read", name + " has no value");
  bool isZero = type.isPointer() || program.functions[running->function].isLibrary;
  Value given = isZero ? Value() : input(None, type, 0);
  unsigned size = std::min(type.bytes(), MaxValueBytes);
  for (unsigned done = 0; pointer.isAddress() && done < size;) {
    PlaceId id = places.placeCovering(pointer.movedBy(done), size - done);
    if (places[id].offset != pointer.offset() + done || places[id].size > size - done) {
      write(pointer, size, given);
      break;
    }
    use(id, QuietWrite) = pieces.slice(given, size, done, places[id].size);
    done += places[id].size;
  }
  return given;
}

} // namespace tenon::seq::threads
