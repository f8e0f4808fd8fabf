//===- StubbornSets.cpp - Partial-order reduction by stubborn sets --------===//

#include "StubbornSets.h"

#include "tenon/Support/ExpensiveChecks.h"

using namespace llvm;

namespace tenon::seq::threads {

void StubbornSets::clear() {
  futureTables = {FutureTable()};
  pointIds.clear();
}

size_t StubbornSets::bitOf(PlaceId id, ThreadId user) const {
  if (!machine.isSymmetric)
    return BitsOfRole * size_t(id);
  const Place &place = machine.places[id];
  return BitsOfRole * size_t(place.role + (place.owner && place.owner == user));
}

uint32_t StubbornSets::pointFor(Point point) {
  auto [entry, isNew] = pointIds.try_emplace(point, pointIds.size());
  if (isNew)
    for (FutureTable &table : futureTables)
      table.points.emplace_back();
  return entry->second;
}

void StubbornSets::FutureTable::propagateNew(uint32_t point, size_t bit) {
  for (SmallVector<uint32_t> pending{point}; !pending.empty();) {
    Future &next = points[pending.pop_back_val()];
    if (next.has(bit))
      continue;
    if (bit >= next.future.size())
      next.future.resize(bit + 1);
    next.future.set(bit);
    append_range(pending, next.predecessors);
  }
}

/// Adds a FutureAccessTable for a lock, and returns true if it did. The number of tables is limited, and a lock that is local to a thread gets none.
bool StubbornSets::addFutureTable(PlaceId lock) {
  constexpr size_t MaxFutureTables = 8;
  if (lock == None || futureTables.size() == MaxFutureTables || machine.places[lock].owner > 1 ||
      any_of(futureTables, [&](const FutureTable &table) { return table.lock == lock; }))
    return false;
  futureTables.push_back({lock, std::vector<Future>(pointIds.size())});
  return true;
}

/// Returns true if this access of a join only clears or reads the joined thread's bookkeeping. That thread's end enables the join, but never conflicts with it.
bool StubbornSets::isPartOfJoin(const Step &step, const Use &used) const {
  if (!step.joinsAnySymmetric)
    return false;
  const Place &place = machine.places[used.place];
  bool isLocalVariable = place.object && machine.places.object(place.object).kind != Object::Kind::Global;
  return place.owner && !isLocalVariable && !(used.modes & QuietRead);
}

bool StubbornSets::learn(FutureTable &table, const Step &step, bool isAlone) {
  bool isNew = false, isHeldUp = table.lock != None && step.awaitedLock == table.lock;
  uint32_t point = pointFor(step.point);
  for (const Use &used : ArrayRef(step.uses).take_front(isAlone ? 0 : isHeldUp ? step.usesBeforeLock : SIZE_MAX)) {
    if (used.modes == Peeks || isPartOfJoin(step, used) || (isHeldUp && used.place == table.lock))
      continue;
    size_t bit = bitOf(used.place, step.thread);
    isNew |= table.addFutureAccess(point, bit + (used.isThroughArgument ? ReadThroughArgument : AnyUse));
    if (used.modes & Writes)
      isNew |= table.addFutureAccess(point, bit + Write);
    if (machine.isSymmetric && used.place != step.counter)
      isNew |= table.addFutureAccess(point, bit + OtherThanCounting);
    if (machine.isSymmetric && used.modes & (PlainRead | PlainWrite) && machine.places[used.place].isHidden)
      isNew |= table.addFutureAccess(point, bit + PlainUseOfHidden);
  }
  for (Point row : isHeldUp ? ArrayRef<Point>() : ArrayRef(step.nextPoints)) {
    if (!table.edges.insert({step.point, row}).second)
      continue;
    uint32_t next = pointFor(row);
    table.points[next].predecessors.push_back(point);
    for (unsigned bit : table.points[next].future.set_bits())
      isNew |= table.addFutureAccess(point, bit);
  }
  return isNew;
}

bool StubbornSets::learn(const Step &step, bool isAlone) {
  bool isNew = addFutureTable(step.awaitedLock);
  for (FutureTable &table : futureTables)
    isNew |= learn(table, step, isAlone);
  return isNew;
}

bool StubbornSets::learn(const NextSteps &nextSteps) {
  bool isNew = false;
  currentPoints.clear();
  lastLearnedState = nextSteps.state();
  // Steps that `main` takes after joining all threads cannot precede a step of another thread, so they cause no
  // conflict.
  bool isAlone = nextSteps.isMainAlone();
  for (const Step &step : nextSteps.steps()) {
    if (step.variant == 0)
      currentPoints.push_back(pointFor(step.point));
    if (!step.isFromCache)
      isNew |= learn(step, isAlone);
  }
  return isNew;
}

/// Returns the table of future accesses for a lock that the thread holds before this step, or else the table that assumes no lock.
const StubbornSets::FutureTable &StubbornSets::futureTableFor(const Step &step) const {
  for (const FutureTable &table : drop_begin(futureTables))
    if (machine.store.decode(machine.store.at(step.base, table.lock)) == Value{step.thread, Value::Kind::Thread})
      return table;
  return futureTables.front();
}

/// Returns true if `main` is only initializing a thread argument: no thread has yet been started with the pointer through which threads read `place`, and only `main` can still start threads.
bool StubbornSets::preparesArgument(const Step &step, PlaceId place) const {
  if (step.thread != 1 || machine.wasPassedToThread(machine.places[place].argument, lastLearnedState))
    return false;
  size_t startsThread = bitOf(machine.places.shared(Shared::Threads), step.thread) + Write;
  uint32_t own = pointIds.lookup(step.point);
  return none_of(currentPoints,
                 [&](uint32_t point) { return point != own && futureTables.front().points[point].has(startsThread); });
}

/// Returns true if the thread at `position` may ever affect these steps, or observe their effect.
bool StubbornSets::mayConflict(const FutureTable &table, size_t position, ThreadId thread, ArrayRef<Step> steps,
                               bool waitsCommute) const {
  const Future &point = table.points[currentPoints[position]];
  if (table.lock != None && point.has(bitOf(table.lock, thread) + Write))
    return true;
  for (const Step &step : steps)
    for (const Use &used : step.uses) {
      bool isSignal = step.counter != None && step.counting == Step::Counting::SignalsEarly;
      // Ignore a signal's writes to the sleep states of the woken threads, since its access to the sleeper count already covers these conflicts.
      if (isSignal && machine.places[used.place].isSleepState())
        continue;
      bool mayComeFirst =
          used.place == step.counter && (isSignal || step.counting == Step::Counting::Posts || waitsCommute);
      Bit conflict = mayComeFirst ? OtherThanCounting : used.modes & Writes ? AnyUse : Write;
      size_t bit = bitOf(used.place, thread);
      if (used.modes != Peeks && point.has(bit + conflict))
        return true;
      if (used.modes & Writes && point.has(bit + ReadThroughArgument) && !preparesArgument(step, used.place))
        return true;
    }
  return false;
}

bool StubbornSets::conflictsOnlyOnSemaphore(const NextSteps &nextSteps, size_t position) const {
  for (size_t other = 0; other < nextSteps.threadCount(); ++other)
    if (other != position && mayConflict(futureTables.front(), other, nextSteps.stepsOf(other).front().thread,
                                         nextSteps.stepsOf(position), /*waitsCommute=*/true))
      return false;
  return true;
}

bool StubbornSets::mayRaceForLock(const Step &step) const {
  return any_of(currentPoints, [&](uint32_t point) {
    const Future &future = futureTables.front().points[point];
    return any_of(step.uses, [&](const Use &used) {
      return future.has(bitOf(used.place, /*user=*/0) + PlainUseOfHidden) ||
             future.has(bitOf(used.place, machine.places[used.place].owner) + PlainUseOfHidden);
    });
  });
}

bool StubbornSets::isStubbornAlone(const NextSteps &nextSteps, ArrayRef<uint32_t> twins, size_t position,
                                   ArrayRef<Step> steps) const {
  const FutureTable &table = futureTableFor(steps.front());
  for (size_t other = 0; other < nextSteps.threadCount(); ++other) {
    ThreadId thread = nextSteps.stepsOf(other).front().thread;
    do {
      if (thread != nextSteps.stepsOf(position).front().thread && mayConflict(table, other, thread, steps))
        return false;
    } while (++thread < twins.size() && twins[thread] > 1);
  }
  return true;
}

/// Returns true if a stubborn set contains its key thread, and every thread that may conflict with a member. The set must have a key thread.
bool StubbornSets::isClosed(const NextSteps &nextSteps, const StubbornSet &set) const {
  const FutureTable &table = futureTableFor(nextSteps.stepsOf(*set.key).front());
  for (unsigned member : set.threads.set_bits())
    for (size_t other = 0; other < nextSteps.threadCount(); ++other)
      if (!set.threads[other] &&
          mayConflict(table, other, nextSteps.stepsOf(other).front().thread, nextSteps.stepsOf(member)))
        return false;
  return set.threads[*set.key];
}

StubbornSets::StubbornSet StubbornSets::choose(const NextSteps &nextSteps, bool byNumber) {
  size_t count = nextSteps.threadCount();
  auto moves = [](const Step &step) { return step.end == Step::End::Moves; };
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
    const FutureTable &table = futureTableFor(nextSteps.stepsOf(key).front());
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
        // If this set includes a thread that was already tried as the key, it contains that thread's whole stubborn set. So it cannot be smaller, unless a held lock excludes threads.
        moving = tried[other] && table.lock == None ? fewest : moving + movers.test(other);
      }
    }
    tried.set(key);
    if (moving < fewest) {
      fewest = moving;
      best = {std::move(members), key};
    }
  }
  if (best.key && hasExpensiveChecks()) {
    assert(movers[*best.key] && "a stubborn set has an enabled step");
    assert(isClosed(nextSteps, best) && "no thread outside of a stubborn set affects it");
  }
  return best;
}

} // namespace tenon::seq::threads
