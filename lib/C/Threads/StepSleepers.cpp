//===- StepSleepers.cpp - States with more sleeping threads ---------------===//
//
// A *sleeper* is a thread that waits on a condition variable. A sleeper that has deferred taking its mutex
// (StepDeferral.cpp) can do all that an awake thread at that point can, since a wait may wake spuriously. It may also
// consume a signal, but it could have woken earlier. So the state with the sleeper subsumes the state with the awake
// thread. This reduction is called *sleeper subsumption*.
//
// With it, a broadcast may be moved before the waits and signals of other threads. All threads that it wakes would also
// be awake after a later broadcast, and those that fall asleep in between are only additional sleepers.
//
// An early signal may wake a different thread than a later one would. That makes no difference if all threads that ever
// sleep there are identical, because then only their number counts. The search checks this, and restarts if it is not
// so. The sleepers must stay identical while they wait, so no thread may change another.
//
// A misuse of a condition variable can distinguish a sleeper from an awake thread. So the reduction applies only if
// each condition variable has one mutex, neither of them is local to a thread, and nobody destroys or overwrites them
// meanwhile. The search restarts without the reduction at the first sign of anything else, and at the first fault.
// Overwriting or freeing a condition variable while other threads exist is such a fault here (checkNoWaitersIn).
//
//===----------------------------------------------------------------------===//

#include "StepMachine.h"

using namespace llvm;

namespace tenon::seq::threads {

bool StepMachine::isAboutToLock(Word frames) const {
  if (store.decode(frames).kind != Kind::StateStoreRow)
    return false;
  Word addresses = store.itemsOf(frames).front();
  return code.instructions[store.decode(store.itemsOf(addresses).back()).bits].function == deferredLockFunction;
}

bool StepMachine::hasMoreSleepers(Word more, Word fewer) {
  bool fits = true;
  SmallDenseMap<PlaceId, int64_t, 4> unexplained; // The difference in each condition variable's sleeper count that no
                                                  // additional sleeping thread accounts for yet.
  store.forEachDifference(more, fewer, [&](PlaceId id, Word added, Word old) {
    const Place &place = places[id];
    Value value = store.decode(added);
    if (place.isSleeperCount) {
      Value count = store.decode(old);
      fits = fits && value.kind == Kind::Number && count.kind <= Kind::Number && value.bits > count.bits;
      unexplained[id] += fits ? value.bits - count.bits : 0;
      return;
    }
    fits = fits && place.isSleepState() && !old && value.kind == Kind::Pointer;
    if (fits && place.offset == static_cast<int64_t>(ThreadPlace::SleepState)) {
      fits = isAboutToLock(store.valueAt(more, places.callStackPlace(std::max<ThreadId>(place.owner, 1))));
      --unexplained[places.placeCovering(value, sizeof(int32_t))];
    }
  });
  return fits && all_of(make_second_range(unexplained), [](int64_t count) { return count == 0; });
}

void StepMachine::recordSleep(Value object, Value mutex) {
  if (!isSleeperSubsumptionOn)
    return;
  Place &count = places[places.placeCovering(object, sizeof(int32_t))];
  count.isSleeperCount = true;
  auto movesWithThread = [&](Value pointer) {
    return store.contentMaskOf(store.encode(pointer)) & StateStore::ContainsThreadReference;
  };
  if (count.isRacy || movesWithThread(object) || movesWithThread(mutex) ||
      mutexOfSleepers.try_emplace(object.bits, mutex).first->second != mutex)
    return restartWithoutSubsumption();
  recordCounterOperation(object, Step::CounterOperation::SleepOrWake);
}

/// Called when a thread asks whether any thread sleeps on a condition variable or with a mutex. If another thread is
/// about to lock, the answer may differ in a subsumed state, so this turns sleeper subsumption off.
void StepMachine::recordSleeperQuery(Value object) {
  if (!isSleeperSubsumptionOn || none_of(mutexOfSleepers, [&](const auto &known) {
        return static_cast<int64_t>(known.first) == object.bits || known.second.bits == object.bits;
      }))
    return;
  for (ThreadId thread = 1; thread <= places.maxThreadId(); ++thread)
    if (thread != currentThread && isAboutToLock(readSourceState(places.callStackPlace(thread))))
      return restartWithoutSubsumption();
}

void StepMachine::restartWithoutSubsumption() {
  if (stopSleeperSubsumption())
    restartAfterRefinement();
}

/// Marks a signal or broadcast as one that can be moved earlier (CounterOperation::EarlySignal), where possible. It is
/// never moved ahead of a sleep at a barrier or futex, or of the end of a wait that did not defer its lock, such as a
/// timed wait. Those steps get no Step::counterPlace.
void StepMachine::classifyWakeup(Value object, WakeKind waking) {
  if (!isSleeperSubsumptionOn || (waking == WakeKind::Self && runningInstruction->function != deferredLockFunction))
    return;
  auto kind = hashOfSleepers.find(object.bits);
  bool areEqual = !hasWritesToOtherThreads && (kind == hashOfSleepers.end() || kind->second);
  bool isEarly = waking == WakeKind::All || (waking == WakeKind::One && areEqual);
  recordCounterOperation(object, isEarly ? Step::CounterOperation::EarlySignal : Step::CounterOperation::SleepOrWake);
}

bool StepMachine::compareSleeperHashes(Word state, ArrayRef<uint64_t> kinds) {
  bool isNew = false;
  for (ThreadId thread = 1; isSleeperSubsumptionOn && thread < kinds.size(); ++thread) {
    uint64_t kind = kinds[thread];
    if (kind && kind == kinds[thread - 1])
      continue;
    Value object = store.decode(store.valueAt(state, places.threadPlace(thread, ThreadPlace::SleepState)));
    if (!object.isAddress() || !store.valueAt(state, places.threadPlace(thread, ThreadPlace::SleepMutex)))
      continue;
    auto [entry, isFirst] = hashOfSleepers.try_emplace(object.bits, kind);
    if ((isFirst || entry->second) && (!kind || kind != entry->second)) {
      entry->second = 0;
      isNew = true;
    }
  }
  return isNew;
}

void StepMachine::recordWriteToOtherThread() {
  if (isSleeperSubsumptionOn && !std::exchange(hasWritesToOtherThreads, true))
    hasRefined = true;
}

} // namespace tenon::seq::threads
