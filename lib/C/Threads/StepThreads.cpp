//===- StepThreads.cpp - Executing the primitives of the thread library ---===//

#include "StepMachine.h"

using namespace llvm;

namespace tenon::seq::threads {

static constexpr Value GoneThread{0, Value::Kind::Thread};

/// Encodes a number for a bookkeeping place. 0 is stored as Initial, so that equal states have equal encodings.
static Value keptNumber(int64_t number) {
  return {number, number ? Value::Kind::Number : Value::Kind::Initial};
}

/// A thread exists from its start until it is joined, or has ended and is detached.
bool StepMachine::exists(int64_t thread) {
  return thread >= 1 && thread <= places.lastThread() &&
         peek(places.frames(static_cast<ThreadId>(thread))).kind != Kind::Initial;
}

/// Picks the number for a new thread. The new thread may get the ID of any thread that no longer exists, so all stored IDs of such threads are replaced by StaleThreadId.
int64_t StepMachine::pickThreadNumber() {
  use(places.shared(Shared::Threads), QuietWrite);
  isNextDetached = number(0);
  if (int64_t stack = number(1); stack > 0 && stack < minThreadStackBytes) {
    minThreadStackBytes = stack;
    refine();
  }
  replaceEverywhere(StateStore::ThreadTrait, [&](Value value) {
    return value.kind == Kind::Thread && !exists(value.bits) ? GoneThread : value;
  });
  int64_t thread = 2;
  while (exists(thread))
    ++thread;
  if (thread > options.maxThreads)
    cut(Gap::Kind::Threads);
  return thread;
}

Value StepMachine::start(const Instruction &now) {
  auto thread = static_cast<ThreadId>(number(0));
  Value routine = decide(operand(1));
  FunctionId function = routine.kind == Kind::Function ? static_cast<FunctionId>(routine.bits) : program.entry;
  routines[function].threads.insert(thread);
  Value identity = isSymmetric ? startSymmetricThread(thread, function) : Value{thread, Kind::Thread};
  Value argument = isSymmetric ? abstractArgument(function, operand(2)) : operand(2);
  Frame first = newFrame(static_cast<FunctionId>(now.size));
  registers[first.base] = routine;
  registers[first.base + 1] = argument;
  suspend(thread, first);
  step->hasEffect = true;
  step->repeats |= Step::WithoutBound;
  mayStartUnboundedly |= precision != Precision::Exact && (self != 1 || isInUnboundedLoop());
  return identity;
}

void StepMachine::halt() {
  if (isSymmetric && !isForgotten)
    endSymmetricThread();
  for (ObjectId local : places.localsOf(self))
    destroy(Value::pointer(local));
  if (peek(places.own(self, ThreadPlace::Locks)).bits)
    use(places.own(self, ThreadPlace::Locks), Commutes) = keptNumber(0);
  use(places.frames(self), Commutes) = {0, isForgotten ? Kind::Initial : Kind::Unset};
  frames.clear();
  isOver = true;
}

/// Returns the thread that the first operand identifies. A plain number is not a valid thread ID.
int64_t StepMachine::findThread() {
  Value identity = decide(operand(0));
  if (identity.kind == Kind::Handle)
    return resolveHandle(identity, number(1));
  int64_t thread = threadNumberAt(0);
  if (identity.kind != Kind::Thread || identity.isKernelThreadId())
    return 0;
  if (isSymmetric && thread > 1 && exists(thread))
    noteThreadLookup(static_cast<ThreadId>(thread), /*byHandle=*/false);
  return thread;
}

void StepMachine::forget(ThreadId thread, bool isJoined) {
  if (!isJoined && !std::exchange(detaches, true))
    return refine();
  use(places.shared(Shared::Threads), QuietRead);
  use(places.frames(thread), Commutes) = {0, Kind::Initial};
  isForgotten = thread == self;
  if (!isSymmetric || thread == 1)
    return;
  // Clear the thread's bookkeeping and invalidate its ID, since another thread is about to reuse its number.
  for (ThreadPlace which :
       {ThreadPlace::Routine, ThreadPlace::HasEnded, ThreadPlace::IsDetached, ThreadPlace::Unjoined})
    use(places.own(thread, which), Commutes) = keptNumber(0);
  replaceEverywhere(StateStore::ThreadTrait, [&](Value value) {
    return value.kind == Kind::Thread && value.bits == thread ? GoneThread : value;
  });
}

/// Returns the threads that sleep on an object, such as a condition variable. The reads add no dependence on other steps, because any step that changes the result also changes the object's sleeper count.
SmallVector<ThreadId> StepMachine::sleepersAt(Value object) {
  SmallVector<ThreadId> sleepers;
  for (ThreadId thread = 1; thread <= places.lastThread(); ++thread)
    if (Value rest = use(places.own(thread, ThreadPlace::Rest), Peeks);
        rest.kind == Kind::Pointer && rest.bits == object.bits)
      sleepers.push_back(thread);
  return sleepers;
}

/// Returns true if a thread sleeps on this object, or with it as its mutex. If so, the step depends on every step that
/// wakes that thread. If not, the caller goes on to write the object, which conflicts with any thread falling asleep.
bool StepMachine::isUsedBySleeper(Value object) {
  noteSleeperQuery(object);
  for (ThreadId thread = 1; thread <= places.lastThread(); ++thread)
    for (ThreadPlace which : {ThreadPlace::Rest, ThreadPlace::SleepMutex})
      if (Value held = use(places.own(thread, which), Peeks); held.kind == Kind::Pointer && held.bits == object.bits) {
        use(places.own(thread, ThreadPlace::Rest), QuietRead);
        return true;
      }
  return false;
}

bool StepMachine::sleep() {
  Value object = operand(0), mutex = operand(1);
  if (!checkAccess(object, sizeof(int32_t), /*isWrite=*/true))
    return false;
  sleptOnObjects.emplace(object.object(), object.offset());
  if (tracksWaiters)
    use(places.own(self, ThreadPlace::Inside), QuietWrite) = Value::pointer(object.object(), object.offset());
  SmallVector<ThreadId> others = sleepersAt(object);
  bool hasOtherMutex =
      !others.empty() && use(places.own(others.front(), ThreadPlace::SleepMutex), Peeks).bits != mutex.bits;
  write(object, sizeof(int32_t), {std::ssize(others) + 1});
  use(places.own(self, ThreadPlace::Rest), QuietWrite) = object;
  if (mutex.isAddress()) {
    use(places.own(self, ThreadPlace::SleepMutex), Commutes) = mutex;
    noteSleep(object, mutex);
  }
  return hasOtherMutex;
}

/// Checks that no thread still uses a condition variable or similar object in bytes that are being freed or
/// overwritten. In glibc, a woken thread keeps using the object until it leaves the wait, and destroying the object
/// waits for that.
///
/// States track such threads only once some object has been freed or overwritten without being destroyed first. A search with symmetry reduction never tracks them, and assumes that any other thread may use the object. That only keeps it from proving safety.
void StepMachine::checkWaiters(Value start, int64_t bytes) {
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
      return refine();
    use(places.shared(Shared::Threads), QuietWrite);
    for (ThreadId thread = 1; thread <= places.lastThread(); ++thread)
      if (thread != self && (isSymmetric ? detaches || exists(thread)
                                         : use(places.own(thread, ThreadPlace::Inside), QuietRead) == object))
        undefined("end of an object that is in use",
                  "a thread has not left its wait for a condition variable or barrier, which has not been destroyed");
  }
}

ThreadId StepMachine::chooseAmong(ArrayRef<ThreadId> sleepers) {
  SmallVector<ThreadId> different;
  for (auto [i, thread] : enumerate(sleepers))
    if (i == 0 || sleepers[i - 1] != thread - 1 || thread >= twins.size() || !twins[thread])
      different.push_back(thread);
  step->readsWholeState |= different.size() < sleepers.size();
  return different[choose(different.size())];
}

void StepMachine::wake() {
  auto waking = static_cast<WakeKind>(number(1));
  if (waking == WakeKind::Destroys) {
    for (ThreadId thread = 1; tracksWaiters && thread <= places.lastThread(); ++thread)
      if (Value &inside = use(places.own(thread, ThreadPlace::Inside), QuietWrite); inside.bits == operand(0).bits)
        inside = keptNumber(0);
    return;
  }
  Value object = waking == WakeKind::Self ? peek(places.own(self, ThreadPlace::Rest)) : operand(0);
  if (!checkAccess(object, sizeof(int32_t), /*isWrite=*/true))
    return;
  bool hasSleepers = read(object, sizeof(int32_t)) != Value();
  noteWaking(object, waking);
  // A thread that ends its own wait wakes up even if a racing initialization has cleared the sleeper count.
  if (!hasSleepers && waking != WakeKind::Self)
    return;
  SmallVector<ThreadId> woken = sleepersAt(object);
  int64_t count = std::ssize(woken);
  if (waking == WakeKind::Self)
    woken = {self};
  else if (waking != WakeKind::All && count)
    woken = {chooseAmong(woken)};
  write(object, sizeof(int32_t), {count - std::ssize(woken)});
  for (ThreadId thread : woken) {
    use(places.own(thread, ThreadPlace::Rest), QuietWrite) =
        keptNumber(static_cast<int64_t>(waking == WakeKind::Chosen ? Rest::Chosen : Rest::Awake));
    use(places.own(thread, ThreadPlace::SleepMutex), Commutes) = keptNumber(0);
  }
  step->hasEffect |= waking != WakeKind::Self;
}

int64_t StepMachine::rest() {
  if (tracksWaiters)
    use(places.own(self, ThreadPlace::Inside), QuietWrite) = keptNumber(0);
  Value rest = use(places.own(self, ThreadPlace::Rest), QuietRead);
  if (rest.isAddress())
    return static_cast<int64_t>(Rest::Asleep);
  if (rest.bits)
    use(places.own(self, ThreadPlace::Rest), QuietWrite) = keptNumber(0);
  return rest.bits;
}

void StepMachine::pause() {
  if (onLockRisk)
    onLockRisk(/*isPause=*/true, static_cast<unsigned>(peek(places.own(self, ThreadPlace::Locks)).bits));
  if (needsClock && number(0)) {
    Value &clock = use(places.shared(Shared::Clock), QuietWrite);
    clock = {clock.bits | 1};
  }
}

/// Returns the location of the first `int` of a lock or similar object, if this step has accessed it only within an atomic section. Returns None otherwise, and without symmetry reduction.
PlaceId StepMachine::placeOfObject(Value object) {
  if (!isSymmetric || object.kind != Kind::Pointer || step->fault)
    return None;
  PlaceId place = places.placeCovering(object, sizeof(int32_t));
  const Use *used = findUse(place);
  return used && !(used->modes & (PlainRead | PlainWrite)) ? place : None;
}

/// Records that the step performs this operation on a semaphore or condition variable (Step::counterPlace), unless an enclosing atomic section of the program could also read the object's counter.
void StepMachine::noteCounting(Value object, Step::Counting counting) {
  step->counter = atomicDepth == 1 ? placeOfObject(object) : None;
  step->counting = counting;
}

void StepMachine::await() {
  auto obstacle = static_cast<WaitReason>(number(1));
  if (obstacle == WaitReason::Semaphore)
    noteCounting(operand(2), Step::Counting::Waits);
  if (obstacle == WaitReason::Lock && step->awaitedLock == None)
    if (PlaceId lock = placeOfObject(operand(2)); lock != None && !(findUse(lock)->modes & Writes)) {
      step->awaitedLock = lock;
      step->usesBeforeLock = step->uses.size();
    }
  if (isTrue())
    return;
  step->obstacle = obstacle;
  step->holder = static_cast<ThreadId>(number(3));
  end(Step::End::Blocks);
}

void StepMachine::hold() {
  auto holding = static_cast<LockOperation>(number(1));
  if (holding == LockOperation::Posted)
    noteCounting(operand(0), Step::Counting::Posts);
  step->hasEffect |= holding == LockOperation::Posted;
  if (!onLockRisk || holding > LockOperation::Taken)
    return;
  Value &locks = use(places.own(self, ThreadPlace::Locks), Commutes);
  locks = keptNumber(std::max<int64_t>(0, locks.bits + (holding == LockOperation::Taken ? 1 : -1)));
}

/// Records an atomic access with a weak memory order, if the program chose that order. Orders that the C++ library picks itself do not count, but those that the program may have passed to it do. Any indirect call may pass a weak order, and so may a direct call whose Instruction::order is weak.
void StepMachine::noteWeakOrder() {
  const Function *callee = nullptr;
  for (Frame frame : reverse(frames)) {
    const Instruction &call = code.instructions[frame.at];
    const Function &function = program.functions[call.function];
    if (callee && callee->forwardsMemoryOrder &&
        (call.code == Code::CallThrough || call.order != MemoryOrder::Sequential))
      break;
    if (callee && !function.ignoresWeakOrders)
      return;
    if (!function.ignoresWeakOrders)
      break;
    callee = &function;
  }
  // Fall back to the entry function if the thread's whole call stack lies in system headers.
  SMRange place = where().isValid() ? where() : program.functions[program.entry].range;
  if (!program.allows(Warning::WeakMemoryOrder, place))
    firstWeakOrder = place;
}

Value StepMachine::performThread(const Instruction &now) {
  constexpr int64_t FewChoices = 2;
  switch (static_cast<ThreadPrimitive>(now.constant)) {
  case ThreadPrimitive::Begin:
    ++atomicDepth;
    if (now.order != MemoryOrder::Sequential && !firstWeakOrder.isValid())
      noteWeakOrder();
    break;
  case ThreadPrimitive::End:
    atomicDepth -= atomicDepth > 0;
    endUnlessAtomic();
    break;
  case ThreadPrimitive::Await:
    await();
    break;
  case ThreadPrimitive::Self:
    return {self, Kind::Thread, !now.from.empty()};
  case ThreadPrimitive::Number:
    return {threadNumberAt(0)};
  case ThreadPrimitive::NewNumber:
    return {pickThreadNumber()};
  case ThreadPrimitive::Start:
    return start(now);
  case ThreadPrimitive::Halt:
    halt();
    break;
  case ThreadPrimitive::Find:
    return {findThread()};
  case ThreadPrimitive::Forget:
    forget(static_cast<ThreadId>(number(0)), number(1));
    break;
  case ThreadPrimitive::Sleep:
    return {sleep()};
  case ThreadPrimitive::Wake:
    wake();
    break;
  case ThreadPrimitive::Rest:
    return {rest()};
  case ThreadPrimitive::Sleepers:
    return {isUsedBySleeper(operand(0))};
  case ThreadPrimitive::IsHeld:
    return {checkAccess(decide(operand(0)), sizeof(int32_t), /*isWrite=*/false) &&
            read(operand(0), sizeof(int32_t)).kind == Kind::Thread};
  case ThreadPrimitive::Spurious:
    hasSpuriousChoice = true;
    step->isSpurious = allowsSpurious && choose(2);
    return {step->isSpurious};
  case ThreadPrimitive::AttemptFails:
    if (!isTrue())
      return {options.attemptsMayFail && choose(2)};
    hasFailedAttempt = true;
    return {1};
  case ThreadPrimitive::ArbitraryUpTo:
    if (now.from.size() > 1)
      return arbitraryInRange(now.type, number(1), number(0));
    return number(0) < FewChoices ? Value{choose(number(0) + 1)} : arbitraryInRange(now.type, 0, number(0));
  case ThreadPrimitive::Clock:
    return now.from.size() > 3 ? Value{hasDeadlinePassed()} : readClock();
  case ThreadPrimitive::Pause:
    pause();
    break;
  case ThreadPrimitive::Holds:
    hold();
    break;
  case ThreadPrimitive::Misuse:
    reportMisuse();
    break;
  case ThreadPrimitive::Life:
    checkLockLifetime();
    break;
  case ThreadPrimitive::Defer:
    return {defer(now)};
  case ThreadPrimitive::BeginQuiet:
    ++atomicDepth;
    ++quietDepth;
    break;
  case ThreadPrimitive::EndQuiet:
    --atomicDepth;
    --quietDepth;
    break;
  case ThreadPrimitive::FindReferrer:
    return findReferrer(operand(0));
  }
  return {};
}

} // namespace tenon::seq::threads
