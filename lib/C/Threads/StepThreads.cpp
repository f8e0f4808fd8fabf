//===- StepThreads.cpp - Executing the primitives of the thread library ---===//

#include "StepMachine.h"

#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon::seq::threads {

static constexpr Value StaleThreadId{0, Value::Kind::Thread};

/// Encodes a number for a bookkeeping place. 0 is stored as Initial, so that equal states have equal encodings.
static Value bookkeepingValue(int64_t number) {
  return {number, number ? Value::Kind::Number : Value::Kind::Initial};
}

/// A thread exists from its start until it is joined, or has ended and is detached.
bool StepMachine::threadExists(int64_t thread) {
  return thread >= 1 && thread <= places.maxThreadId() &&
         peek(places.callStackPlace(static_cast<ThreadId>(thread))).kind != Kind::Initial;
}

/// Picks the number for a new thread. The new thread may get the ID of any thread that no longer exists, so all stored
/// IDs of such threads are replaced by StaleThreadId.
int64_t StepMachine::pickThreadNumber() {
  accessValue(places.sharedPlace(SharedPlace::Threads), BookkeepingWrite);
  isNextThreadDetached = operandAsNumber(0);
  if (int64_t stack = operandAsNumber(1); stack > 0 && stack < minThreadStackBytes) {
    minThreadStackBytes = stack;
    restartAfterRefinement();
  }
  replaceEverywhere(StateStore::ContainsThreadReference, [&](Value value) {
    return value.kind == Kind::Thread && !threadExists(value.bits) ? StaleThreadId : value;
  });
  int64_t thread = 2;
  while (threadExists(thread))
    ++thread;
  if (thread > options.maxThreads)
    cutOffRun(Gap::Kind::TooManyThreads);
  return thread;
}

Value StepMachine::startThread(const Instruction &now) {
  auto thread = static_cast<ThreadId>(operandAsNumber(0));
  Value routine = concretize(operand(1));
  FunctionId function = routine.kind == Kind::Function ? static_cast<FunctionId>(routine.bits) : program.entry;
  startRoutines[function].threads.insert(thread);
  Value identity = isSymmetric ? startSymmetricThread(thread, function) : Value{thread, Kind::Thread};
  Value argument = isSymmetric ? abstractArgument(function, operand(2)) : operand(2);
  Frame first = newFrame(static_cast<FunctionId>(now.size));
  registers[first.firstRegister] = routine;
  registers[first.firstRegister + 1] = argument;
  saveThread(thread, first);
  step->hasVisibleEffect = true;
  step->loopFlags |= Step::MayRepeatForever;
  mayStartUnboundedThreads |= precision != Precision::Exact && (currentThread != 1 || isInUnboundedLoop());
  return identity;
}

void StepMachine::endThread() {
  if (isSymmetric && !isThreadNumberReleased)
    endSymmetricThread();
  for (ObjectId local : places.localsOf(currentThread))
    destroy(Value::pointer(local));
  if (peek(places.threadPlace(currentThread, ThreadPlace::HeldLockCount)).bits)
    accessValue(places.threadPlace(currentThread, ThreadPlace::HeldLockCount), CommutingWrite) = bookkeepingValue(0);
  accessValue(places.callStackPlace(currentThread),
              CommutingWrite) = {0, isThreadNumberReleased ? Kind::Initial : Kind::Uninitialized};
  frames.clear();
  isRunOver = true;
}

/// Returns the thread that the first operand identifies. A plain number is not a valid thread ID.
int64_t StepMachine::findThread() {
  Value identity = concretize(operand(0));
  if (identity.kind == Kind::SymmetricThreadId)
    return resolveHandle(identity, operandAsNumber(1));
  int64_t thread = operandAsThreadNumber(0);
  if (identity.kind != Kind::Thread || identity.isKernelThreadId())
    return 0;
  if (isSymmetric && thread > 1 && threadExists(thread))
    recordThreadLookup(static_cast<ThreadId>(thread), /*byHandle=*/false);
  return thread;
}

void StepMachine::releaseThreadNumber(ThreadId thread, bool isJoined) {
  if (!isJoined && !std::exchange(detachesThreads, true))
    return restartAfterRefinement();
  accessValue(places.sharedPlace(SharedPlace::Threads), BookkeepingRead);
  accessValue(places.callStackPlace(thread), CommutingWrite) = {0, Kind::Initial};
  isThreadNumberReleased = thread == currentThread;
  if (!isSymmetric || thread == 1)
    return;
  // Clear the thread's bookkeeping and invalidate its ID, since another thread is about to reuse its number.
  for (ThreadPlace which :
       {ThreadPlace::StartRoutine, ThreadPlace::HasEnded, ThreadPlace::IsDetached, ThreadPlace::PartlyJoinedRoutines})
    accessValue(places.threadPlace(thread, which), CommutingWrite) = bookkeepingValue(0);
  replaceEverywhere(StateStore::ContainsThreadReference, [&](Value value) {
    return value.kind == Kind::Thread && value.bits == thread ? StaleThreadId : value;
  });
}

/// Returns the threads that sleep on an object, such as a condition variable. The reads add no dependence on other
/// steps, because any step that changes the result also changes the object's sleeper count.
SmallVector<ThreadId> StepMachine::sleepersAt(Value object) {
  SmallVector<ThreadId> sleepers;
  for (ThreadId thread = 1; thread <= places.maxThreadId(); ++thread)
    if (Value rest = accessValue(places.threadPlace(thread, ThreadPlace::SleepState), IndependentRead);
        rest.kind == Kind::Pointer && rest.bits == object.bits)
      sleepers.push_back(thread);
  return sleepers;
}

/// Returns true if a thread sleeps on this object, or with it as its mutex. If so, the step depends on every step that
/// wakes that thread. If not, the caller goes on to write the object, which conflicts with any thread falling asleep.
bool StepMachine::isUsedBySleeper(Value object) {
  recordSleeperQuery(object);
  for (ThreadId thread = 1; thread <= places.maxThreadId(); ++thread)
    for (ThreadPlace which : {ThreadPlace::SleepState, ThreadPlace::SleepMutex})
      if (Value held = accessValue(places.threadPlace(thread, which), IndependentRead);
          held.kind == Kind::Pointer && held.bits == object.bits) {
        accessValue(places.threadPlace(thread, ThreadPlace::SleepState), BookkeepingRead);
        return true;
      }
  return false;
}

bool StepMachine::sleepOnObject() {
  Value object = operand(0), mutex = operand(1);
  if (!checkAccess(object, sizeof(int32_t), /*isWrite=*/true))
    return false;
  sleptOnObjects.emplace(object.object(), object.offset());
  if (tracksWaiters)
    accessValue(places.threadPlace(currentThread, ThreadPlace::UnfinishedWaitObject), BookkeepingWrite) =
        Value::pointer(object.object(), object.offset());
  SmallVector<ThreadId> others = sleepersAt(object);
  bool hasOtherMutex =
      !others.empty() &&
      accessValue(places.threadPlace(others.front(), ThreadPlace::SleepMutex), IndependentRead).bits != mutex.bits;
  write(object, sizeof(int32_t), {std::ssize(others) + 1});
  accessValue(places.threadPlace(currentThread, ThreadPlace::SleepState), BookkeepingWrite) = object;
  if (mutex.isAddress()) {
    accessValue(places.threadPlace(currentThread, ThreadPlace::SleepMutex), CommutingWrite) = mutex;
    recordSleep(object, mutex);
  }
  return hasOtherMutex;
}

/// Checks that no thread still uses a condition variable or similar object in bytes that are being freed or
/// overwritten. In glibc, a woken thread keeps using the object until it leaves the wait, and destroying the object
/// waits for that.
///
/// States track such threads only once some object has been freed or overwritten without being destroyed first. A
/// search with symmetry reduction never tracks them, and assumes that any other thread may use the object. That only
/// keeps it from proving safety.
void StepMachine::checkNoWaitersIn(Value start, int64_t bytes) {
  ObjectId id = start.object();
  for (auto at = sleptOnObjects.lower_bound({id, start.offset()});
       at != sleptOnObjects.end() && *at < std::pair(id, start.offset() + bytes); ++at) {
    Value object = Value::pointer(id, at->second);
    auto wordAt = [&](Value pointer) {
      PlaceId place = places.placeCovering(pointer, sizeof(int32_t));
      return peek(place).kind == Kind::Initial ? unwrittenValueOf(place) : peek(place);
    };
    if (wordAt(object) == Value{0} && wordAt(object.movedBy(sizeof(int32_t))) == Value{-1})
      continue;
    if (!isSymmetric && !std::exchange(tracksWaiters, true))
      return restartAfterRefinement();
    accessValue(places.sharedPlace(SharedPlace::Threads), BookkeepingWrite);
    for (ThreadId thread = 1; thread <= places.maxThreadId(); ++thread)
      if (thread != currentThread &&
          (isSymmetric
               ? detachesThreads || threadExists(thread)
               : accessValue(places.threadPlace(thread, ThreadPlace::UnfinishedWaitObject), BookkeepingRead) == object))
        reportUndefinedBehavior(
            "end of an object that is in use",
            "a thread has not left its wait for a condition variable or barrier, which has not been destroyed");
  }
}

ThreadId StepMachine::chooseSleeperToWake(ArrayRef<ThreadId> sleepers) {
  SmallVector<ThreadId> different;
  for (auto [i, thread] : enumerate(sleepers))
    if (i == 0 || sleepers[i - 1] != thread - 1 || thread >= identicalThreadsBefore.size() ||
        !identicalThreadsBefore[thread])
      different.push_back(thread);
  step->readsWholeState |= different.size() < sleepers.size();
  return different[choose(different.size())];
}

void StepMachine::wakeSleepers() {
  auto waking = static_cast<WakeKind>(operandAsNumber(1));
  if (waking == WakeKind::DestroyObject) {
    for (ThreadId thread = 1; tracksWaiters && thread <= places.maxThreadId(); ++thread)
      if (Value &inside = accessValue(places.threadPlace(thread, ThreadPlace::UnfinishedWaitObject), BookkeepingWrite);
          inside.bits == operand(0).bits)
        inside = bookkeepingValue(0);
    return;
  }
  Value object =
      waking == WakeKind::Self ? peek(places.threadPlace(currentThread, ThreadPlace::SleepState)) : operand(0);
  if (!checkAccess(object, sizeof(int32_t), /*isWrite=*/true))
    return;
  bool hasSleepers = read(object, sizeof(int32_t)) != Value();
  classifyWakeup(object, waking);
  // A thread that ends its own wait wakes up even if a racing initialization has cleared the sleeper count.
  if (!hasSleepers && waking != WakeKind::Self)
    return;
  SmallVector<ThreadId> woken = sleepersAt(object);
  int64_t count = std::ssize(woken);
  if (waking == WakeKind::Self)
    woken = {currentThread};
  else if (waking != WakeKind::All && count)
    woken = {chooseSleeperToWake(woken)};
  write(object, sizeof(int32_t), {count - std::ssize(woken)});
  for (ThreadId thread : woken) {
    accessValue(places.threadPlace(thread, ThreadPlace::SleepState), BookkeepingWrite) =
        bookkeepingValue(static_cast<int64_t>(waking == WakeKind::BarrierSerialThread ? SleepState::BarrierSerialThread
                                                                                      : SleepState::Awake));
    accessValue(places.threadPlace(thread, ThreadPlace::SleepMutex), CommutingWrite) = bookkeepingValue(0);
  }
  step->hasVisibleEffect |= waking != WakeKind::Self;
}

int64_t StepMachine::readSleepState() {
  if (tracksWaiters)
    accessValue(places.threadPlace(currentThread, ThreadPlace::UnfinishedWaitObject), BookkeepingWrite) =
        bookkeepingValue(0);
  Value rest = accessValue(places.threadPlace(currentThread, ThreadPlace::SleepState), BookkeepingRead);
  if (rest.isAddress())
    return static_cast<int64_t>(SleepState::Asleep);
  if (rest.bits)
    accessValue(places.threadPlace(currentThread, ThreadPlace::SleepState), BookkeepingWrite) = bookkeepingValue(0);
  return rest.bits;
}

void StepMachine::letTimePass() {
  if (onLockRisk)
    onLockRisk(/*isPause=*/true,
               static_cast<unsigned>(peek(places.threadPlace(currentThread, ThreadPlace::HeldLockCount)).bits));
  if (needsClock && operandAsNumber(0)) {
    Value &clock = accessValue(places.sharedPlace(SharedPlace::Clock), BookkeepingWrite);
    clock = {clock.bits | 1};
  }
}

/// Returns the location of the first `int` of a lock or similar object, if this step has accessed it only within an
/// atomic section. Returns None otherwise, and without symmetry reduction.
PlaceId StepMachine::placeOfSyncObject(Value object) {
  if (!isSymmetric || object.kind != Kind::Pointer || step->fault)
    return None;
  PlaceId place = places.placeCovering(object, sizeof(int32_t));
  const PlaceAccess *used = findAccess(place);
  return used && !(used->modes & (PlainRead | PlainWrite)) ? place : None;
}

/// Records that the step performs this operation on a semaphore or condition variable (Step::counterPlace), unless an
/// enclosing atomic section of the program could also read the object's counter.
void StepMachine::recordCounterOperation(Value object, Step::CounterOperation counting) {
  step->counterPlace = atomicDepth == 1 ? placeOfSyncObject(object) : None;
  step->counterOperation = counting;
}

void StepMachine::awaitCondition() {
  auto obstacle = static_cast<WaitReason>(operandAsNumber(1));
  if (obstacle == WaitReason::Semaphore)
    recordCounterOperation(operand(2), Step::CounterOperation::SemaphoreWait);
  if (obstacle == WaitReason::Lock && step->awaitedLock == None)
    if (PlaceId lock = placeOfSyncObject(operand(2)); lock != None && !(findAccess(lock)->modes & ConflictingWrites)) {
      step->awaitedLock = lock;
      step->accessesBeforeLock = step->accesses.size();
    }
  if (isConditionOperandTrue())
    return;
  step->waitReason = obstacle;
  step->blockingThread = static_cast<ThreadId>(operandAsNumber(3));
  endStep(Step::End::Blocked);
}

void StepMachine::recordLockOperation() {
  auto holding = static_cast<LockOperation>(operandAsNumber(1));
  if (holding == LockOperation::Posted)
    recordCounterOperation(operand(0), Step::CounterOperation::SemaphorePost);
  step->hasVisibleEffect |= holding == LockOperation::Posted;
  if (!onLockRisk || holding > LockOperation::Taken)
    return;
  Value &locks = accessValue(places.threadPlace(currentThread, ThreadPlace::HeldLockCount), CommutingWrite);
  locks = bookkeepingValue(std::max<int64_t>(0, locks.bits + (holding == LockOperation::Taken ? 1 : -1)));
}

/// Records an atomic access with a weak memory order, if the program chose that order. Orders that the C++ library
/// picks itself do not count, but those that the program may have passed to it do. Any indirect call may pass a weak
/// order, and so may a direct call whose Instruction::order is weak.
void StepMachine::recordWeakMemoryOrder() {
  const Function *callee = nullptr;
  for (Frame frame : reverse(frames)) {
    const Instruction &call = code.instructions[frame.instructionAddress];
    const Function &function = program.functions[call.function];
    if (callee && callee->forwardsMemoryOrder &&
        (call.code == Code::CallIndirect || call.order != MemoryOrder::Sequential))
      break;
    if (callee && !function.ignoresWeakOrders)
      return;
    if (!function.ignoresWeakOrders)
      break;
    callee = &function;
  }
  // Fall back to the entry function if the thread's whole call stack lies in system headers.
  SMRange place = currentSourceRange().isValid() ? currentSourceRange() : program.functions[program.entry].range;
  if (!program.isWarningAllowed(Warning::WeakMemoryOrder, place))
    firstWeakOrderAccess = place;
}

Value StepMachine::executeThreadPrimitive(const Instruction &now) {
  switch (static_cast<ThreadPrimitive>(now.constant)) {
  case ThreadPrimitive::BeginAtomic:
    ++atomicDepth;
    if (now.order != MemoryOrder::Sequential && !firstWeakOrderAccess.isValid())
      recordWeakMemoryOrder();
    break;
  case ThreadPrimitive::EndAtomic:
    atomicDepth -= atomicDepth > 0;
    endStepUnlessAtomic();
    break;
  case ThreadPrimitive::Await:
    awaitCondition();
    break;
  case ThreadPrimitive::Self:
    return {currentThread, Kind::Thread, !now.operands.empty()};
  case ThreadPrimitive::NumberOfId:
    return {operandAsThreadNumber(0)};
  case ThreadPrimitive::AllocateNumber:
    return {pickThreadNumber()};
  case ThreadPrimitive::Start:
    return startThread(now);
  case ThreadPrimitive::Halt:
    endThread();
    break;
  case ThreadPrimitive::FindForJoinOrDetach:
    return {findThread()};
  case ThreadPrimitive::FreeNumber:
    releaseThreadNumber(static_cast<ThreadId>(operandAsNumber(0)), operandAsNumber(1));
    break;
  case ThreadPrimitive::Sleep:
    return {sleepOnObject()};
  case ThreadPrimitive::Wake:
    wakeSleepers();
    break;
  case ThreadPrimitive::GetSleepState:
    return {readSleepState()};
  case ThreadPrimitive::HasSleepers:
    return {isUsedBySleeper(operand(0))};
  case ThreadPrimitive::IsHeld:
    return {checkAccess(concretize(operand(0)), sizeof(int32_t), /*isWrite=*/false) &&
            read(operand(0), sizeof(int32_t)).kind == Kind::Thread};
  case ThreadPrimitive::SpuriousChoice:
    hasSpuriousChoice = true;
    step->isSpurious = allowsSpuriousSteps && choose(2);
    return {step->isSpurious};
  case ThreadPrimitive::AttemptFails:
    if (!isConditionOperandTrue())
      return {options.tryLockMayFailSpuriously && choose(2)};
    hasFailedTryLock = true;
    return {1};
  case ThreadPrimitive::ArbitraryUpTo:
    if (now.operands.size() > 1)
      return arbitraryInRange(now.type, operandAsNumber(1), operandAsNumber(0));
    return operandAsNumber(0) < tuning::MaxEagerlyChosenValues ? Value{choose(operandAsNumber(0) + 1)}
                                                               : arbitraryInRange(now.type, 0, operandAsNumber(0));
  case ThreadPrimitive::Clock:
    return now.operands.size() > 3 ? Value{hasDeadlinePassed()} : readClock();
  case ThreadPrimitive::Pause:
    letTimePass();
    break;
  case ThreadPrimitive::RecordLockOperation:
    recordLockOperation();
    break;
  case ThreadPrimitive::ReportMisuse:
    reportInvalidLibraryCall();
    break;
  case ThreadPrimitive::CheckLifetime:
    checkLockLifetime();
    break;
  case ThreadPrimitive::Defer:
    return {deferLock(now)};
  case ThreadPrimitive::BeginUnobserved:
    ++atomicDepth;
    ++bookkeepingSectionDepth;
    break;
  case ThreadPrimitive::EndUnobserved:
    --atomicDepth;
    --bookkeepingSectionDepth;
    break;
  case ThreadPrimitive::FindReferrer:
    return findLocationOfPointer(operand(0));
  }
  return {};
}

} // namespace tenon::seq::threads
