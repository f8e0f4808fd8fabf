//===- StubbornSets.cpp - Partial-order reduction by stubborn sets --------===//

#include "StubbornSets.h"

#include "tenon/Support/ExpensiveChecks.h"
#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon::seq::threads {

void StubbornSets::clear() {
  futureAccessTables = {FutureAccessTable()};
  pointIds.clear();
}

size_t StubbornSets::firstAccessBitOf(PlaceId id, ThreadId user) const {
  if (!machine.isSymmetric)
    return AccessKindCount * size_t(id);
  const Place &place = machine.places[id];
  return AccessKindCount * size_t(place.symmetryClass + (place.owner && place.owner == user));
}

uint32_t StubbornSets::pointIndexOf(ProgramPoint point) {
  auto [entry, isNew] = pointIds.try_emplace(point, pointIds.size());
  if (isNew)
    for (FutureAccessTable &table : futureAccessTables)
      table.accessesByPoint.emplace_back();
  return entry->second;
}

void StubbornSets::FutureAccessTable::propagateToPredecessors(uint32_t point, size_t bit) {
  for (SmallVector<uint32_t> pending{point}; !pending.empty();) {
    FutureAccesses &next = accessesByPoint[pending.pop_back_val()];
    if (next.has(bit))
      continue;
    if (bit >= next.accessBits.size())
      next.accessBits.resize(bit + 1);
    next.accessBits.set(bit);
    append_range(pending, next.predecessors);
  }
}

/// Adds a FutureAccessTable for a lock, and returns true if it did. The number of tables is limited, and a lock that is
/// local to a thread gets none.
bool StubbornSets::addTableForLock(PlaceId lock) {
  if (lock == None || futureAccessTables.size() == tuning::MaxFutureAccessTables || machine.places[lock].owner > 1 ||
      any_of(futureAccessTables, [&](const FutureAccessTable &table) { return table.unavailableLock == lock; }))
    return false;
  futureAccessTables.push_back({lock, std::vector<FutureAccesses>(pointIds.size())});
  return true;
}

/// Returns true if this access of a join only clears or reads the joined thread's bookkeeping. That thread's end
/// enables the join, but never conflicts with it.
bool StubbornSets::isPartOfJoin(const Step &step, const PlaceAccess &used) const {
  if (!step.joinsAnySymmetricThread)
    return false;
  const Place &place = machine.places[used.place];
  bool isLocalVariable = place.object && machine.places.object(place.object).kind != Object::Kind::Global;
  return place.owner && !isLocalVariable && !(used.modes & BookkeepingRead);
}

bool StubbornSets::learnAccesses(FutureAccessTable &table, const Step &step, bool isAlone) {
  bool isNew = false, isHeldUp = table.unavailableLock != None && step.awaitedLock == table.unavailableLock;
  uint32_t point = pointIndexOf(step.startPoint);
  for (const PlaceAccess &used : ArrayRef(step.accesses)
                                     .take_front(isAlone    ? 0
                                                 : isHeldUp ? step.accessesBeforeLock
                                                            : SIZE_MAX)) {
    if (used.modes == IndependentRead || isPartOfJoin(step, used) || (isHeldUp && used.place == table.unavailableLock))
      continue;
    size_t bit = firstAccessBitOf(used.place, step.thread);
    isNew |= table.addFutureAccess(point, bit + (used.isThroughThreadArgument ? ReadThroughArgument : AnyAccess));
    if (used.modes & ConflictingWrites)
      isNew |= table.addFutureAccess(point, bit + Write);
    if (machine.isSymmetric && used.place != step.counterPlace)
      isNew |= table.addFutureAccess(point, bit + NonCounterAccess);
    if (machine.isSymmetric && used.modes & (PlainRead | PlainWrite) && machine.places[used.place].isLibraryInternal)
      isNew |= table.addFutureAccess(point, bit + PlainAccessToInternal);
  }
  for (ProgramPoint row : isHeldUp ? ArrayRef<ProgramPoint>() : ArrayRef(step.nextPoints)) {
    if (!table.edges.insert({step.startPoint, row}).second)
      continue;
    uint32_t next = pointIndexOf(row);
    table.accessesByPoint[next].predecessors.push_back(point);
    for (unsigned bit : table.accessesByPoint[next].accessBits.set_bits())
      isNew |= table.addFutureAccess(point, bit);
  }
  return isNew;
}

bool StubbornSets::learnAccesses(const Step &step, bool isAlone) {
  bool isNew = addTableForLock(step.awaitedLock);
  for (FutureAccessTable &table : futureAccessTables)
    isNew |= learnAccesses(table, step, isAlone);
  return isNew;
}

bool StubbornSets::learnAccesses(const NextSteps &nextSteps) {
  bool isNew = false;
  currentPoints.clear();
  lastLearnedState = nextSteps.state();
  // Steps that `main` takes after joining all threads cannot precede a step of another thread, so they cause no
  // conflict.
  bool isAlone = nextSteps.isMainAlone();
  for (const Step &step : nextSteps.steps()) {
    if (step.variant == 0)
      currentPoints.push_back(pointIndexOf(step.startPoint));
    if (!step.isFromCache)
      isNew |= learnAccesses(step, isAlone);
  }
  return isNew;
}

/// Returns the table of future accesses for a lock that the thread holds before this step, or else the table that
/// assumes no lock.
const StubbornSets::FutureAccessTable &StubbornSets::accessTableFor(const Step &step) const {
  for (const FutureAccessTable &table : drop_begin(futureAccessTables))
    if (machine.store.decode(machine.store.valueAt(step.sourceState, table.unavailableLock)) ==
        Value{step.thread, Value::Kind::Thread})
      return table;
  return futureAccessTables.front();
}

/// Returns true if `main` is only initializing a thread argument: no thread has yet been started with the pointer
/// through which threads read `place`, and only `main` can still start threads.
bool StubbornSets::initializesThreadArgument(const Step &step, PlaceId place) const {
  if (step.thread != 1 || machine.wasPassedToThread(machine.places[place].firstThreadArgument, lastLearnedState))
    return false;
  size_t startsThread = firstAccessBitOf(machine.places.sharedPlace(SharedPlace::Threads), step.thread) + Write;
  uint32_t own = pointIds.lookup(step.startPoint);
  return none_of(currentPoints, [&](uint32_t point) {
    return point != own && futureAccessTables.front().accessesByPoint[point].has(startsThread);
  });
}

/// Returns true if the thread at `position` may ever affect these steps, or observe their effect.
bool StubbornSets::mayConflict(const FutureAccessTable &table, size_t position, ThreadId thread, ArrayRef<Step> steps,
                               bool waitsCommute) const {
  const FutureAccesses &point = table.accessesByPoint[currentPoints[position]];
  if (table.unavailableLock != None && point.has(firstAccessBitOf(table.unavailableLock, thread) + Write))
    return true;
  for (const Step &step : steps)
    for (const PlaceAccess &used : step.accesses) {
      bool isSignal = step.counterPlace != None && step.counterOperation == Step::CounterOperation::EarlySignal;
      // Ignore a signal's writes to the sleep states of the woken threads, since its access to the sleeper count
      // already covers these conflicts.
      if (isSignal && machine.places[used.place].isSleepState())
        continue;
      bool mayComeFirst = used.place == step.counterPlace &&
                          (isSignal || step.counterOperation == Step::CounterOperation::SemaphorePost || waitsCommute);
      AccessKind conflict = mayComeFirst ? NonCounterAccess : used.modes & ConflictingWrites ? AnyAccess : Write;
      size_t bit = firstAccessBitOf(used.place, thread);
      if (used.modes != IndependentRead && point.has(bit + conflict))
        return true;
      if (used.modes & ConflictingWrites && point.has(bit + ReadThroughArgument) &&
          !initializesThreadArgument(step, used.place))
        return true;
    }
  return false;
}

bool StubbornSets::conflictsOnlyOnSemaphore(const NextSteps &nextSteps, size_t position) const {
  for (size_t other = 0; other < nextSteps.threadCount(); ++other)
    if (other != position && mayConflict(futureAccessTables.front(), other, nextSteps.stepsOf(other).front().thread,
                                         nextSteps.stepsOf(position), /*waitsCommute=*/true))
      return false;
  return true;
}

bool StubbornSets::mayRaceForLock(const Step &step) const {
  return any_of(currentPoints, [&](uint32_t point) {
    const FutureAccesses &future = futureAccessTables.front().accessesByPoint[point];
    return any_of(step.accesses, [&](const PlaceAccess &used) {
      return future.has(firstAccessBitOf(used.place, /*user=*/0) + PlainAccessToInternal) ||
             future.has(firstAccessBitOf(used.place, machine.places[used.place].owner) + PlainAccessToInternal);
    });
  });
}

bool StubbornSets::formsStubbornSetAlone(const NextSteps &nextSteps, ArrayRef<uint32_t> twins, size_t position,
                                         ArrayRef<Step> steps) const {
  const FutureAccessTable &table = accessTableFor(steps.front());
  for (size_t other = 0; other < nextSteps.threadCount(); ++other) {
    ThreadId thread = nextSteps.stepsOf(other).front().thread;
    do {
      if (thread != nextSteps.stepsOf(position).front().thread && mayConflict(table, other, thread, steps))
        return false;
    } while (++thread < twins.size() && twins[thread] > 1);
  }
  return true;
}

/// Returns true if a stubborn set contains its key thread, and every thread that may conflict with a member. The set
/// must have a key thread.
bool StubbornSets::isClosedUnderConflicts(const NextSteps &nextSteps, const StubbornSet &set) const {
  const FutureAccessTable &table = accessTableFor(nextSteps.stepsOf(*set.keyThread).front());
  for (unsigned member : set.threads.set_bits())
    for (size_t other = 0; other < nextSteps.threadCount(); ++other)
      if (!set.threads[other] &&
          mayConflict(table, other, nextSteps.stepsOf(other).front().thread, nextSteps.stepsOf(member)))
        return false;
  return set.threads[*set.keyThread];
}

StubbornSets::StubbornSet StubbornSets::chooseSmallest(const NextSteps &nextSteps, bool byNumber) {
  size_t count = nextSteps.threadCount();
  auto moves = [](const Step &step) { return step.end == Step::End::Completed; };
  BitVector movers(count), tried(count);
  for (size_t position = 0; position < count; ++position)
    movers[position] = any_of(nextSteps.stepsOf(position), moves);
  StubbornSet best{movers, std::nullopt};
  size_t first = 0;
  while (byNumber && first < count &&
         nextSteps.stepsOf(first).front().thread > nextSteps.stepsOf(count - 1).front().thread)
    ++first;
  for (size_t i = 0, fewest = movers.count(); i < count && fewest > 1; ++i) {
    size_t key = (first + i) % count;
    if (!all_of(nextSteps.stepsOf(key), moves))
      continue;
    const FutureAccessTable &table = accessTableFor(nextSteps.stepsOf(key).front());
    BitVector members(count);
    members.set(key);
    size_t moving = 1;
    for (SmallVector<size_t> pending{key}; !pending.empty() && moving < fewest;) {
      ArrayRef<Step> steps = nextSteps.stepsOf(pending.pop_back_val());
      for (size_t other = 0; other < count && moving < fewest; ++other) {
        if (members[other] || !mayConflict(table, other, nextSteps.stepsOf(other).front().thread, steps))
          continue;
        members.set(other);
        pending.push_back(other);
        // If this set includes a thread that was already tried as the key, it contains that thread's whole stubborn
        // set. So it cannot be smaller, unless a held lock excludes threads.
        moving = tried[other] && table.unavailableLock == None ? fewest : moving + movers.test(other);
      }
    }
    tried.set(key);
    if (moving < fewest) {
      fewest = moving;
      best = {std::move(members), key};
    }
  }
  if (best.keyThread && hasExpensiveChecks()) {
    assert(movers[*best.keyThread] && "a stubborn set has an enabled step");
    assert(isClosedUnderConflicts(nextSteps, best) && "no thread outside of a stubborn set affects it");
  }
  return best;
}

} // namespace tenon::seq::threads
