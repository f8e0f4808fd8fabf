//===- StepMemory.cpp - The accesses of a step ----------------------------===//

#include "StepMachine.h"

using namespace llvm;

namespace tenon::seq::threads {

Value StepMachine::peek(PlaceId place) {
  const PlaceAccess *used = findAccess(place);
  return used ? used->valueAfterStep : store.decode(readSourceState(place));
}

PlaceAccess &StepMachine::addAccess(PlaceId place) {
  if (place >= accessIndexOfPlace.size())
    accessIndexOfPlace.resize(places.size());
  accessIndexOfPlace[place] = static_cast<uint32_t>(step->accesses.size());
  return step->accesses.emplace_back(PlaceAccess{place, 0, true, store.decode(readSourceState(place))});
}

Value &StepMachine::accessProgramMemory(PlaceId place, bool isWrite) {
  if (bookkeepingSectionDepth)
    return accessValue(place, isWrite ? BookkeepingWrite : BookkeepingRead);
  auto mode = static_cast<AccessMode>((atomicDepth ? AtomicRead : PlainRead) << isWrite);
  if (observer)
    observer->onAccess(place, mode);
  PlaceAccess &used = recordAccess(place, mode);
  if (places[place].isRacy) {
    if (RacyAccess made{place, mode, innermostUserInstruction()}; !is_contained(step->racyAccesses, made))
      step->racyAccesses.push_back(made);
    endStepUnlessAtomic();
  }
  return used.valueAfterStep;
}

ObjectInfo StepMachine::objectInfoOf(Value pointer, bool isAccess) {
  const Object &object = places.object(pointer.object());
  ObjectInfo facts{-1, object.variable, object.layout, object.alignment};
  Value life;
  if (object.lifetimePlace != None)
    life = isAccess && pointer.kind == Kind::Pointer ? accessProgramMemory(object.lifetimePlace, /*isWrite=*/false)
                                                     : accessValue(object.lifetimePlace, BookkeepingRead);
  if (pointer.kind == Kind::Pointer)
    facts.bytes = object.kind < Object::Kind::Stack ? code.storage[object.variable].bytes
                                                    : ObjectHeader::decode(life).sizeInBytes;
  facts.allocationForm = ObjectHeader::decode(life).allocationForm;
  return facts;
}

int64_t StepMachine::alignmentOf(Value pointer) {
  const Object &object = places.object(pointer.object());
  return object.variable == None ? object.alignment : code.storage[object.variable].alignment;
}

static Value repeatedByte(int64_t byte, unsigned size) {
  if (byte == UninitializedByte)
    return {0, Value::Kind::Uninitialized};
  return {lowBytes(static_cast<int64_t>(static_cast<uint64_t>(byte) * 0x0101010101010101U), size)};
}

/// Returns the value of a location that has not been written. Reading the ObjectHeader for this creates no dependence
/// on other steps, since the header cannot change while a pointer to the object exists.
Value StepMachine::unwrittenValueOf(PlaceId id) {
  const Place &place = places[id];
  const Object &object = places.object(place.object);
  if (object.kind < Object::Kind::Stack)
    return place.initialValue;
  return repeatedByte(ObjectHeader::decode(peek(object.lifetimePlace)).fillByte, place.size);
}

/// Cuts off the run if one instruction accesses a second racy location. Other threads must be able to run between the
/// two accesses, but a step cannot end within an instruction.
void StepMachine::cutRunAtSecondRacyAccess() {
  if (isRunOver && !atomicDepth && any_of(step->racyAccesses, [&](const RacyAccess &made) {
        return places[made.place].offset != Place::LifetimeOffset;
      }))
    cutOffRun(Gap::Kind::SeveralRacesInOneAccess);
}

Value StepMachine::read(Value pointer, unsigned size) {
  cutRunAtSecondRacyAccess();
  Value result;
  Pieces all;
  for (unsigned done = 0; done < size;) {
    PlaceId id = places.placeCovering(pointer.movedBy(done), size - done);
    Value held = accessProgramMemory(id, /*isWrite=*/false);
    Place &place = places[id];
    place.isUsedByOtherThreads |= places.object(place.object).thread != currentThread;
    if (held.kind == Kind::Initial)
      held = unwrittenValueOf(id);
    auto skipped = static_cast<unsigned>(pointer.offset() + done - place.offset),
         count = std::min(place.size - skipped, size - done);
    if (count == size) {
      result = pieces.slice(held, place.size, skipped, size);
      break;
    }
    pieces.split(pieces.slice(held, place.size, skipped, count), count, all);
    // All abstracted numbers from one instruction look the same, so halves of two different ones could be mistaken for
    // one whole number. Keep that instruction's results concrete.
    if (const Piece &first = all[done]; done && first.position && first.sourceValue.kind == Kind::AbstractedNumber)
      keepConcrete(static_cast<NumberOrigin>(first.sourceValue.bits));
    if ((done += count) == size)
      result = pieces.join(all);
  }
  if (observer && !bookkeepingSectionDepth)
    observer->onLoadOrStore(pointer, size, result, /*isWrite=*/false);
  return result;
}

/// Reports undefined behavior if the value that is being overwritten or destroyed belongs to a held lock.
void StepMachine::checkLockOverwrite(PlaceId place, Value old, const char *what) {
  if (old.kind != Kind::Thread || old.isKernelThreadId() || places[place].size != sizeof(int32_t))
    return;
  const Object &object = places.object(places[place].object);
  reportUndefinedBehavior(what, "a thread still holds a lock in " + nameOf({.variable = object.variable}));
}

void StepMachine::write(Value pointer, unsigned size, Value value) {
  cutRunAtSecondRacyAccess();
  // Only the program's own stores are checked. Those of the library maintain sleeper counts and lock owners.
  bool isByProgram = runningInstruction->code == Code::Fill || runningInstruction->code == Code::Copy ||
                     !program.functions[runningInstruction->function].isLibrary;
  if (isByProgram && !sleptOnObjects.empty())
    checkNoWaitersIn(pointer, size);
  newestObject = 0;
  hasIgnoredNumbers |= value.kind == Kind::AbstractedNumber;
  if (isSymmetric)
    recordPointerEscape(value);
  for (unsigned done = 0; done < size && !hasRefined;) {
    Value at = pointer.movedBy(done);
    PlaceId id = places.placeCovering(at, size - done);
    Place &place = places[id];
    if (place.offset != at.offset() || place.size > size - done) {
      places.splitPlacesAt(at.object(), place.offset != at.offset() ? at.offset() : pointer.offset() + size);
      return restartAfterRefinement();
    }
    Value part = pieces.slice(value, size, done, place.size);
    if (part == unwrittenValueOf(id))
      part = {0, Kind::Initial};
    Value old = std::exchange(accessProgramMemory(id, /*isWrite=*/true), part);
    place.isUsedByOtherThreads |= places.object(place.object).thread != currentThread;
    step->hasVisibleEffect |=
        old != part && !place.isLibraryInternal && place.isUsedByOtherThreads && !bookkeepingSectionDepth;
    if (isByProgram)
      checkLockOverwrite(id, old, "write to a lock");
    if (isByProgram && old == LiveLockBytes && value.kind != Kind::Uninitialized)
      reportUndefinedBehavior(
          "write to a lock", "a lock, condition variable, barrier or semaphore is there, which has not been destroyed");
    done += place.size;
  }
  if (observer && !bookkeepingSectionDepth)
    observer->onLoadOrStore(pointer, size, value, /*isWrite=*/true);
}

/// Returns the next chunk to fill or copy, as start and end offsets from `to`. A chunk is the bytes that probably form
/// one scalar, at the front of the remaining range [first, end), or at its back with `isBackward`.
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
      ObjectHeader::decode(peek(places.object(newestObject).lifetimePlace)).sizeInBytes == count) {
    Value &life = accessValue(places.object(newestObject).lifetimePlace, BookkeepingWrite);
    life = ObjectHeader{count, byte, ObjectHeader::decode(life).allocationForm}.encode();
    return true;
  }
  // Write at least one chunk to ensure progress, even if the lifetime check has already ended the step.
  int64_t &done = frameRegisters[runningInstruction->operands[3]].bits;
  for (int64_t first = done; done < count; countIteration()) {
    if (isRunOver && (done > first || hasRefined))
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
  const ObjectType &type = program.types[program.innermostElementType(layout)];
  if (type.members.empty())
    return false;
  byte %= type.sizeInBytes;
  if (type.isOpaque)
    return byte == type.sizeInBytes - 1 && type.sizeInBytes > MaxValueBytes && type.tag != "pthread_attr_t";
  const auto &member =
      *std::prev(partition_point(type.members, [&](const auto &one) { return one.byteOffset <= byte; }));
  return !member.overlapsOtherMembers && byte - member.byteOffset < program.types[member.type].sizeInBytes &&
         isEndOfLock(program, member.type, byte - member.byteOffset);
}

/// Reads a chunk for a copy, and marks a copied lock as unusable. Copying a constant or a temporary only initializes
/// the lock, so it is exempt. In a heap block, only the first element is checked, since only its type is certain.
Value StepMachine::readForCopy(Value from, unsigned size) {
  Value value = read(from, size);
  const Object &object = places.object(from.object());
  if (object.layout == None || value.kind == Kind::Uninitialized)
    return value;
  bool isDeclaredSo = object.variable == None ? from.offset() < program.types[object.layout].sizeInBytes
                                              : !program.variables[object.variable].isGenerated &&
                                                    !program.variables[object.variable].isLiteral;
  return value == LiveLockBytes || (isDeclaredSo && isEndOfLock(program, object.layout, from.offset() + size - 1))
             ? CopiedLockBytes
             : value;
}

/// Copies each value with a separate read and write, so that another thread can observe a partly copied struct.
bool StepMachine::copy(Value to, Value from, int64_t count) {
  int64_t &done = frameRegisters[runningInstruction->operands[3]].bits,
          &size = frameRegisters[runningInstruction->operands[4]].bits;
  Value &held = frameRegisters[runningInstruction->operands[5]];
  bool isBackward = to.object() == from.object() && to.bits > from.bits;
  for (bool isFirst = true; done < count; isFirst = false) {
    if (isRunOver && (!isFirst || hasRefined))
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
  if (bytesOnStack() + (now.operands.empty() ? 0 : bytes) >
      (currentThread == 1 ? DefaultStackSize : minThreadStackBytes))
    cutOffRun(Gap::Kind::StackExhausted);
  newestObject = places.objectOfVariable(static_cast<VarId>(now.constant), currentThread, frames.size());
  accessValue(places.object(newestObject).lifetimePlace, BookkeepingWrite) = ObjectHeader{bytes}.encode();
  return Value::pointer(newestObject);
}

void StepMachine::replaceEverywhere(StateStore::ContentMask traits, function_ref<Value(Value)> replacement) {
  auto replace = [&](Value value) { return value.kind <= Kind::Number ? value : pieces.rewrite(value, replacement); };
  step->readsWholeState = true;
  // Skip this thread's stored frames, which are stale and will be replaced when the step ends.
  Word old = std::exchange(
      step->sourceState, store.rewriteExcept(step->sourceState, places.callStackPlace(currentThread), traits, replace));
  if (isSleeperSubsumptionOn)
    store.forEachDifference(old, step->sourceState, [&](PlaceId place, Word, Word) {
      if (places[place].owner && places[place].owner != currentThread)
        recordWriteToOtherThread();
    });
  for (PlaceAccess &used : step->accesses)
    used.valueAfterStep = used.valueAfterStep.kind == Kind::StateStoreRow
                              ? store.decode(store.rewrite(store.encode(used.valueAfterStep), traits, replace))
                              : replace(used.valueAfterStep);
  for (const Frame &frame : frames)
    for (Register outputOnly : liveRegisters[frame.instructionAddress + isCaller(frames, frame)].outputOnly)
      registers[frame.firstRegister + outputOnly] = replace(registers[frame.firstRegister + outputOnly]);
  forEachLiveRegister(frames, [&](Value &value) { value = replace(value); });
  instructionsRun += step->accesses.size();
}

/// Visits every value in the current state whose ContentMask intersects `traits`, and perhaps other values.
void StepMachine::forEachValue(StateStore::ContentMask traits, function_ref<void(Value)> visit) {
  auto look = [&](Value value) {
    if (value.kind != Kind::Pieces)
      visit(value);
    else
      for (const Piece &piece : pieces.piecesOf(value))
        visit(piece.sourceValue);
    return value;
  };
  step->readsWholeState = true;
  Value stored = std::exchange(accessValue(places.callStackPlace(currentThread), CommutingWrite), {0, Kind::Initial});
  store.rewrite(successor(*step), traits, look);
  accessValue(places.callStackPlace(currentThread), CommutingWrite) = stored;
  forEachLiveRegister(frames, [&](Value value) { look(value); });
  instructionsRun += step->accesses.size();
}

Value StepMachine::findLocationOfPointer(Value pointer) {
  auto beginsPointer = [&](Value value) {
    if (value.kind == Kind::Pieces && pieces.piecesOf(value).front().position == 0)
      value = pieces.piecesOf(value).front().sourceValue;
    return value.kind == Kind::Pointer && value.bits == pointer.bits;
  };
  auto addressOf = [&](PlaceId place) { return Value::pointer(places[place].object, places[place].offset); };
  step->readsWholeState = true;
  instructionsRun += step->accesses.size();
  for (const PlaceAccess &used : step->accesses)
    if (beginsPointer(used.valueAfterStep) && places[used.place].object)
      return addressOf(used.place);
  // Find the places that hold the pointer by erasing it from the state and comparing the two states.
  Word without = store.rewriteExcept(step->sourceState, places.callStackPlace(currentThread),
                                     StateStore::maskOfPointersTo(pointer.object()),
                                     [&](Value value) { return beginsPointer(value) ? Value() : value; });
  Value found;
  store.forEachDifference(step->sourceState, without, [&](PlaceId place, Word, Word) {
    if (places[place].object && !findAccess(place))
      found = addressOf(place);
  });
  return found;
}

/// Ends an object's lifetime. Its places are cleared and all pointers to it become dangling, so its ID can be reused.
void StepMachine::destroy(Value pointer) {
  ObjectId id = pointer.object();
  const Object &object = places.object(id);
  if (object.kind != Object::Kind::ThreadLocal && peek(object.lifetimePlace).kind == Kind::Initial)
    return;
  checkNoWaitersIn(Value::pointer(id), Value::MaxPointerOffset);
  accessProgramMemory(object.lifetimePlace, /*isWrite=*/true) = {0, Kind::Initial};
  for (PlaceId place : object.places)
    if (Value old = peek(place); old.kind != Kind::Initial) {
      // Only heap locks are checked. A thread may end while holding a lock on its own stack, and any other user of that
      // lock then has a dangling pointer.
      if (object.kind == Object::Kind::Heap)
        checkLockOverwrite(place, old, "end of a lock that is in use");
      accessValue(place, BookkeepingWrite) = {0, Kind::Initial};
    }
  instructionsRun += object.places.size();
  if (object.isAddressCompared)
    forgetAddressOrder(id);
  replaceEverywhere(StateStore::maskOfPointersTo(id), [&](Value value) {
    if (value.kind == Kind::Pointer && value.object() == id)
      value.kind = Kind::Dangling;
    return value;
  });
  if (object.kind == Object::Kind::Heap)
    releaseBlock(object);
}

void StepMachine::destroyLocalsAbove(size_t calls) {
  for (ObjectId local : places.localsOf(currentThread))
    if (places.object(local).depthOrBlockIndex > calls)
      destroy(Value::pointer(local));
}

/// Reports an uninitialized read, and returns a value to continue with. Library code gets zeros, so that an
/// uninitialized lock is unlocked.
Value StepMachine::readUninitialized(Value pointer, ScalarType type, const std::string &name) {
  reportUndefinedBehavior("uninitialized read", name + " has no value");
  bool isZero = type.isPointer() || program.functions[runningInstruction->function].isLibrary;
  Value given = isZero ? Value() : input(None, type, 0);
  unsigned size = std::min(type.bytes(), MaxValueBytes);
  for (unsigned done = 0; pointer.isAddress() && done < size;) {
    PlaceId id = places.placeCovering(pointer.movedBy(done), size - done);
    if (places[id].offset != pointer.offset() + done || places[id].size > size - done) {
      write(pointer, size, given);
      break;
    }
    accessValue(id, BookkeepingWrite) = pieces.slice(given, size, done, places[id].size);
    done += places[id].size;
  }
  return given;
}

} // namespace tenon::seq::threads
