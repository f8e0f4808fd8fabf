//===- StepSymmetry.cpp - Abstraction that makes threads symmetric --------===//
//
// Threads with the same routine are seldom identical in a state: each has a different argument, and `main` has their
// IDs in an array. So this machine abstracts from both, which only adds runs. It can prove goals, but its
// counterexamples need not be real.
//
// A numeric argument is ignored. A pointer argument becomes an abstract value that represents the arguments of all
// threads with that routine, and can only be read through. If a thread does more with it, the routine's arguments are
// kept concrete from then on. A thread may also free its argument if that is a block to which nothing else points. The
// block then stays as it is, and only that thread's pointers to it become invalid.
//
// A thread ID becomes a *handle*, which represents any thread of its routine, and a join picks one that has ended. That
// would hide a deadlock if the joining thread then did something else while others of that routine are left, so the
// machine records if it does. Only `main` may use handles, because two threads would compete for the one that has
// ended. It may not do so within an atomic section of the program, where the step would do more than join.
//
//===----------------------------------------------------------------------===//

#include "StepMachine.h"

#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon::seq::threads {

/// Builds an abstract thread ID (SymmetricThreadId) or thread argument (SymmetricThreadArgument). These values store
/// their start routine in the bits where a pointer stores its object.
static Value abstractValueOfRoutine(FunctionId routine, int64_t offset, Value::Kind kind) {
  return {Value::pointer(routine, offset).bits, kind};
}

/// Returns the joinable threads with this start routine.
SmallVector<ThreadId> StepMachine::joinableThreadsOf(FunctionId routine) {
  SmallVector<ThreadId> members;
  for (ThreadId thread = 2; thread <= places.maxThreadId(); ++thread)
    if (accessValue(places.threadPlace(thread, ThreadPlace::StartRoutine), IndependentRead).bits == routine + 1 &&
        !accessValue(places.threadPlace(thread, ThreadPlace::IsDetached), IndependentRead).bits)
      members.push_back(thread);
  return members;
}

/// Registers a new symmetric thread, and returns an abstract thread ID (a handle) for it. The handles of one start
/// routine differ only in a serial number.
Value StepMachine::startSymmetricThread(ThreadId thread, FunctionId routine) {
  accessValue(places.threadPlace(thread, ThreadPlace::StartRoutine), CommutingWrite) = {routine + 1};
  if (isNextThreadDetached) {
    accessValue(places.threadPlace(thread, ThreadPlace::IsDetached), CommutingWrite) = {1};
    return {0, Kind::Thread};
  }
  std::set<Value> taken;
  forEachValue(StateStore::ContainsThreadReference, [&](Value value) { taken.insert(value); });
  int64_t serial = 0;
  while (taken.contains(abstractValueOfRoutine(routine, serial, Kind::SymmetricThreadId)))
    ++serial;
  return abstractValueOfRoutine(routine, serial, Kind::SymmetricThreadId);
}

/// Returns true if the starting thread passes the new thread the only pointer to a heap block.
bool StepMachine::passesUniquePointer(Value pointer) {
  const Object &block = places.object(pointer.object());
  // A block that is freed through an abstracted argument is never reused. So give up if the program compares freed
  // pointers, since it could notice that.
  if (block.kind != Object::Kind::Heap || block.hasEscapedThread || pointer.offset() != 0 || comparesFreedPointers)
    return false;
  SmallVector<Frame> afterwards(frames.begin(), frames.end());
  ++afterwards.back().instructionAddress;
  frameRegisters[instruction().destination] = {};
  bool isStillUsed = false;
  forEachLiveRegister(afterwards, [&](Value value) {
    isStillUsed |= value.kind == Kind::Pointer && value.object() == pointer.object();
  });
  return !isStillUsed;
}

/// Records that a pointer is stored where other threads may find it.
void StepMachine::recordPointerEscape(Value value) {
  if (value.kind == Kind::Pointer)
    places.object(value.object()).hasEscapedThread = true;
  if (value.kind == Kind::SymmetricThreadArgument)
    setArgumentFlag(value.object(), &StartRoutineInfo::sharesArguments);
}

void StepMachine::setArgumentFlag(FunctionId routine, bool StartRoutineInfo::*fact) {
  StartRoutineInfo &known = startRoutines[routine];
  known.*fact = true;
  if (known.sharesArguments && known.freesArguments &&
      !ignoredNumbers.isConcrete(ignoredNumbers.originOfArguments(routine)))
    keepConcrete(ignoredNumbers.originOfArguments(routine));
}

Value StepMachine::abstractArgument(FunctionId routine, Value argument) {
  NumberOrigin origin = ignoredNumbers.originOfArguments(routine);
  if (ignoredNumbers.isConcrete(origin)) {
    recordPointerEscape(argument);
    return argument;
  }
  if (argument.kind == Kind::Number) {
    ignoredNumbers.recordValues(origin, ScalarType::int64(), intervalOf(argument, ScalarType::int64()));
    return ignoredValueOf(origin);
  }
  if (argument.kind != Kind::Pointer)
    return argument;
  hasAbstractArguments = true;
  if (!passesUniquePointer(argument)) {
    recordPointerEscape(argument);
    setArgumentFlag(routine, &StartRoutineInfo::sharesArguments);
  }
  PlaceId place = places.sharedPlace(SharedPlace::ThreadArguments, routine);
  SmallVector<Word> all(store.itemsOf(static_cast<Word>(peek(place).bits)));
  if (Word word = store.encode(argument); !is_contained(all, word))
    all.push_back(word);
  accessValue(place, CommutingWrite) = store.decode(store.internRow(all));
  return abstractValueOfRoutine(routine, 0, Kind::SymmetricThreadArgument);
}

/// Returns true if a stored value may be rewritten later, as a pointer is when its object is destroyed.
bool StepMachine::mayChangeLater(Value value) const {
  if (value.kind == Kind::Pointer)
    return places.object(value.object()).kind != Object::Kind::Global;
  return !is_contained({Kind::Number, Kind::Function, Kind::Uninitialized, Kind::PlatformDependent,
                        Kind::AbstractedNumber, Kind::DroppedOutputValue, Kind::SymmetricThreadArgument},
                       value.kind);
}

void StepMachine::endSymmetricThread() {
  if (currentThread == 1)
    return;
  accessValue(places.threadPlace(currentThread, ThreadPlace::HasEnded), BookkeepingWrite) = {1};
  StartRoutineInfo &routine = startRoutines[static_cast<FunctionId>(
      peek(places.threadPlace(currentThread, ThreadPlace::StartRoutine)).bits - 1)];
  if (routine.finishedThreadsDiffer)
    return;
  if (!routine.result)
    routine.result = operand(0);
  // A join may pick the first finished thread only as long as finished threads are indistinguishable in the state.
  routine.finishedThreadsDiffer = routine.result != operand(0) || mayChangeLater(operand(0));
  forEachValue(StateStore::ContainsThreadReference, [&](Value value) {
    routine.finishedThreadsDiffer |= value.kind == Kind::Thread && value.bits == currentThread;
  });
  if (routine.finishedThreadsDiffer)
    restartAfterRefinement();
}

/// Records whether a thread was looked up by its concrete ID or by an abstract one (a handle). Using both for one start
/// routine cuts off the run, since any handle may denote the thread that was named by its ID.
void StepMachine::recordThreadLookup(ThreadId thread, bool byHandle) {
  StartRoutineInfo &routine =
      startRoutines[static_cast<FunctionId>(peek(places.threadPlace(thread, ThreadPlace::StartRoutine)).bits - 1)];
  routine.usedLookupKinds[byHandle] = true;
  if (routine.usedLookupKinds[!byHandle])
    cutOffRun(Gap::Kind::ThreadIdValueNeeded);
}

/// Chooses nondeterministically which thread of its start routine an abstract thread ID (a handle) denotes.
int64_t StepMachine::resolveHandle(Value handle, bool joins) {
  FunctionId routine = handle.object();
  SmallVector<ThreadId> members = joinableThreadsOf(routine);
  auto position = std::distance(program.addressTakenFunctions.begin(), find(program.addressTakenFunctions, routine));
  if (currentThread != 1 || atomicDepth > 1 || members.empty() || position >= 62) {
    cutOffRun(Gap::Kind::ThreadIdValueNeeded);
    return 0;
  }
  bool isVarying = startRoutines[routine].finishedThreadsDiffer;
  SmallVector<ThreadId> ended;
  for (ThreadId member : members)
    if (accessValue(places.threadPlace(member, ThreadPlace::HasEnded), isVarying ? BookkeepingRead : IndependentRead)
            .bits)
      ended.push_back(member);
  step->joinsAnySymmetricThread = joins;
  // If this join blocks, the real program may already have blocked at an earlier join, for a thread other than the one
  // picked here. So the candidates include the unfinished threads of all partly joined routines.
  int64_t earlier =
      joins && ended.empty()
          ? accessValue(places.threadPlace(currentThread, ThreadPlace::PartlyJoinedRoutines), IndependentRead).bits
          : 0;
  for (auto [bit, other] : enumerate(ArrayRef(program.addressTakenFunctions).take_front(62)))
    if (earlier >> bit & 1 && other != routine)
      copy_if(joinableThreadsOf(other), std::back_inserter(members), [&](ThreadId member) {
        return !accessValue(places.threadPlace(member, ThreadPlace::HasEnded), IndependentRead).bits;
      });
  ArrayRef<ThreadId> candidates =
      joins && !ended.empty() ? ArrayRef(ended).take_front(isVarying ? ended.size() : 1) : members;
  ThreadId chosen = candidates[choose(candidates.size())];
  recordThreadLookup(chosen, /*byHandle=*/true);
  if (joins && ended.empty())
    return chosen;
  replaceEverywhere(StateStore::ContainsThreadReference, [&](Value value) {
    return value == handle ? Value{0, Kind::Thread} : value;
  });
  if (!joins) {
    accessValue(places.threadPlace(chosen, ThreadPlace::IsDetached), CommutingWrite) = {1};
    recordWriteToOtherThread();
    return chosen;
  }
  Value &unjoined = accessValue(places.threadPlace(currentThread, ThreadPlace::PartlyJoinedRoutines), CommutingWrite);
  int64_t bit = int64_t(1) << position,
          bits = members.size() > ended.size() ? unjoined.bits | bit : unjoined.bits & ~bit;
  unjoined = {bits, bits ? Kind::Number : Kind::Initial};
  return chosen;
}

/// Returns true if the abstracted thread argument that is being dereferenced is the first one through which this
/// location was read. Always false for a location that a thread owns.
bool StepMachine::isReadViaFirstArgument(PlaceId id) {
  Place &place = places[id];
  if (place.firstThreadArgument.routine == None && !place.owner)
    place.firstThreadArgument = *dereferencedArgument;
  return place.firstThreadArgument == *dereferencedArgument;
}

bool StepMachine::wasPassedToThread(AbstractedArgument argument, Word state) {
  Value row = store.decode(store.valueAt(state, places.sharedPlace(SharedPlace::ThreadArguments, argument.routine)));
  return is_contained(store.itemsOf(static_cast<Word>(row.bits)), argument.pointer);
}

/// Loads through an abstracted thread argument, by reading through the real arguments of all threads that the routine
/// has had so far. The running thread's own argument is among them, so threads that start later do not matter.
Value StepMachine::loadThroughArgument(const Instruction &now, Value argument) {
  Value row = accessValue(places.sharedPlace(SharedPlace::ThreadArguments, argument.object()), IndependentRead);
  SmallVector<Value> values;
  for (Word word : SmallVector<Word>(store.itemsOf(static_cast<Word>(row.bits)))) {
    SaveAndRestore outside(dereferencedArgument, {{argument.object(), word}});
    // Give up on the abstraction if an argument is invalid or needs a choice, since it may belong to another thread.
    Value pointer = store.decode(word).movedBy(argument.offset());
    ObjectInfo facts = objectInfoOf(pointer, /*isAccess=*/false);
    if (pointer.boundsEnd || pointer.offset() < 0 || pointer.offset() + now.type.bytes() > facts.bytes)
      break;
    if (Kind kind = read(pointer, static_cast<unsigned>(now.size)).kind;
        is_contained({Kind::Uninitialized, Kind::PartlyInitialized, Kind::Pieces, Kind::InputInterval}, kind))
      break;
    values.push_back(load(pointer, now));
  }
  bool areAllRead = values.size() == store.itemsOf(static_cast<Word>(row.bits)).size();
  if (areAllRead && (now.isOutputOnly || all_equal(values)))
    return now.isOutputOnly ? Value{0, Kind::DroppedOutputValue} : values.front();
  auto isIgnored = [](Value value) { return value.kind == Kind::AbstractedNumber; };
  if (const Value *unknown = find_if(values, isIgnored); areAllRead && unknown != values.end()) {
    keepConcrete(static_cast<NumberOrigin>(unknown->bits));
  } else if (areAllRead && !ignoredNumbers.isConcrete(currentAddress()) &&
             all_of(values, [](Value value) { return value.kind == Kind::Number; })) {
    for (Value value : values)
      ignoredNumbers.recordValues(currentAddress(), now.type, intervalOf(value, now.type));
    return ignoredValueOf(currentAddress());
  } else {
    keepConcrete(ignoredNumbers.originOfArguments(argument.object()));
  }
  return {};
}

/// Returns true if a test holds for each pointer that an abstracted thread argument may represent.
bool StepMachine::holdsForAllArguments(Value argument, function_ref<bool(Value)> test) {
  Value row = accessValue(places.sharedPlace(SharedPlace::ThreadArguments, argument.object()), IndependentRead);
  return all_of(SmallVector<Word>(store.itemsOf(static_cast<Word>(row.bits))), [&](Word word) {
    SaveAndRestore outside(dereferencedArgument, {{argument.object(), word}});
    return test(store.decode(word).movedBy(argument.offset()));
  });
}

/// Simulates `free` of an abstracted thread argument, by moving the thread's pointers to it far out of bounds. Any
/// later use of them then makes the routine's arguments concrete.
void StepMachine::freeArgument(Value argument) {
  setArgumentFlag(argument.object(), &StartRoutineInfo::freesArguments);
  forEachLiveRegister(frames, [](Value &value) {
    if (value.kind == Kind::SymmetricThreadArgument)
      value = value.movedBy(-2 * Value::MaxPointerOffset);
  });
  finishInstruction({});
}

/// If an instruction does more with an abstracted thread argument than copy it, runs the instruction and returns true.
/// Otherwise returns false.
bool StepMachine::runOnAbstractArgument(const Instruction &now) {
  size_t position = 0;
  while (position < now.operands.size() && operand(position).kind != Kind::SymmetricThreadArgument)
    ++position;
  bool ends = now.code == Code::Thread && static_cast<ThreadPrimitive>(now.constant) == ThreadPrimitive::Halt;
  if (position == now.operands.size() || ends || (now.isOutputOnly && now.code != Code::Load) ||
      is_contained({Code::Move, Code::ReadVariable, Code::WriteVariable, Code::Cast, Code::Call, Code::Return},
                   now.code) ||
      (position > 0 && (now.code == Code::Store || now.code == Code::CallIndirect)))
    return false;
  Value argument = operand(position);
  bool isAsGiven = argument.offset() == 0;
  bool isTestForNull =
      now.code == Code::Compute && (now.op == Op::Equal || now.op == Op::NotEqual) && operand(1 - position) == Value();
  auto hasMember = [&](Value pointer) {
    Value member = pointer.movedBy(now.constant);
    return member.offset() >= 0 && member.offset() <= objectInfoOf(member, /*isAccess=*/false).bytes;
  };
  auto isAligned = [&](Value pointer) { return alignmentOf(pointer) >= now.size && pointer.offset() % now.size == 0; };
  auto fitsRelease = [&](Value pointer) {
    return describeMismatchedFree(objectInfoOf(pointer, /*isAccess=*/false)).empty();
  };
  bool frees = now.code == Code::Primitive && static_cast<Primitive>(now.constant) == Primitive::Free;
  if (now.code == Code::Load)
    finishInstruction(loadThroughArgument(now, argument));
  else if (now.code == Code::Member && now.size == 0 && argument.offset() >= 0 &&
           (!now.mustStayInObject || holdsForAllArguments(argument, hasMember)))
    finishInstruction(argument.movedBy(now.constant));
  else if (now.code == Code::CheckPointer && holdsForAllArguments(argument, isAligned))
    finishInstruction({});
  else if (isAsGiven && isTestForNull)
    finishInstruction({now.op == Op::NotEqual});
  else if (isAsGiven && frees && holdsForAllArguments(argument, fitsRelease))
    freeArgument(argument);
  else
    keepConcrete(ignoredNumbers.originOfArguments(argument.object()));
  return true;
}

} // namespace tenon::seq::threads
