//===- NextSteps.cpp - The next steps of all threads in one state ---------===//

#include "NextSteps.h"

#include "llvm/ADT/Sequence.h"

using namespace llvm;

namespace tenon::seq::threads {

void NextSteps::compute(Word state, ThreadId first, ArrayRef<uint32_t> twins) {
  cache.setState(state);
  ThreadId last = machine.places.maxThreadId();
  stepsByThread.clear();
  allSteps.clear();
  executedStepCount = 0;
  for (ThreadId i = 0, thread = first; i < last; ++i, thread = thread == last ? 1 : thread + 1) {
    if (thread < twins.size() && twins[thread] > 1)
      continue;
    ArrayRef<Step> own = cache.stepsOf(thread);
    if (!own.empty())
      stepsByThread.push_back(own);
    for (const Step &step : own) {
      allSteps.push_back(&step);
      executedStepCount += !step.isFromCache;
    }
  }
}

/// Neither the end of a variable's lifetime nor an access in a blocked atomic section counts as one side of a race.
SmallVector<NextSteps::Race> NextSteps::races() const {
  SmallVector<std::pair<const Step *, RacyAccess>> racy;
  SmallVector<Race> found;
  for (const Step *step : hasRaces ? ArrayRef(allSteps) : ArrayRef<const Step *>())
    for (const RacyAccess &made : step->racyAccesses) {
      const Place &place = machine.places[made.place];
      if ((place.offset == Place::LifetimeOffset && machine.places.object(place.object).kind != Object::Kind::Heap) ||
          (step->end != Step::End::Completed && made.mode >= AtomicRead))
        continue;
      for (const auto &[earlier, other] : racy)
        if (other.place == made.place && earlier->thread != step->thread && areRacing(other.mode, made.mode))
          found.push_back({earlier, step, other, made});
      racy.emplace_back(step, made);
    }
  return found;
}

/// Returns true if one step ends an object's lifetime while another does arithmetic on or compares a pointer to that
/// object. This is no data race, but the order of the two steps is observable. `a` and `b` are their access modes.
static bool observesEndOfLifetime(const Place &place, unsigned a, unsigned b) {
  return place.object && place.offset == Place::LifetimeOffset &&
         ((a & BookkeepingRead && b & PlainWrite) || (a & PlainWrite && b & BookkeepingRead));
}

bool NextSteps::markRacyPlaces() {
  modesByPlace.resize(machine.places.size());
  bool isNew = hasRaces = false;
  for (size_t position = 0; position < threadCount(); ++position) {
    for (const Step &step : stepsOf(position))
      for (const PlaceAccess &used : step.accesses)
        if (unsigned others = modesByPlace[used.place];
            others &&
            (areRacing(others, used.modes) || observesEndOfLifetime(machine.places[used.place], others, used.modes))) {
          hasRaces = true;
          isNew |= !std::exchange(machine.places[used.place].isRacy, true);
        }
    for (const Step &step : stepsOf(position))
      for (const PlaceAccess &used : step.accesses)
        modesByPlace[used.place] |= used.modes;
  }
  for (const Step &step : steps())
    for (const PlaceAccess &used : step.accesses)
      modesByPlace[used.place] = 0;
  return isNew;
}

std::vector<ThreadId> NextSteps::waitCycle() const {
  // Build the wait-for graph, and repeatedly remove threads that wait for none of the remaining ones. A thread that
  // waits for a write lock has one step for each reader. A thread that sleeps on a condition variable also waits for
  // the mutex, whose holder is recorded in the step for a spurious wakeup.
  SmallVector<ThreadId, 16> holderOf(machine.places.maxThreadId() + 1);
  auto holderIn = [&](const Step &step) { return step.blockingThread < holderOf.size() ? step.blockingThread : 0; };
  for (ArrayRef<Step> own : stepsByThread)
    if (all_of(own, [&](const Step &step) { return step.end == Step::End::Blocked; }))
      holderOf[own.front().thread] = holderIn(own.back());
  for (bool hasChanged = true; std::exchange(hasChanged, false);)
    for (ArrayRef<Step> own : stepsByThread)
      if (ThreadId &holder = holderOf[own.front().thread]; holder && !holderOf[holder]) {
        const Step *other = find_if(own, [&](const Step &step) { return holderOf[holderIn(step)] != 0; });
        holder = other == own.end() ? 0 : other->blockingThread;
        hasChanged = true;
      }
  std::vector<ThreadId> cycle;
  ThreadId thread = *std::ranges::max_element(holderOf);
  for (; thread && !is_contained(cycle, thread); thread = holderOf[thread])
    cycle.push_back(thread);
  cycle.erase(cycle.begin(), find(cycle, thread));
  std::rotate(cycle.begin(), std::ranges::min_element(cycle), cycle.end());
  return cycle;
}

bool NextSteps::isDeadlock() {
  auto blocks = [](const Step &step) { return step.end == Step::End::Blocked; };
  if (none_of(steps(), blocks))
    return false;
  if (all_of(steps(), [&](const Step &step) { return blocks(step) || step.isSpurious; }))
    return true;
  // Within an atomic section, a thread may block for only some values of an input.
  if (!machine.gap &&
      all_of(llvm::seq(threadCount()), [&](size_t position) { return any_of(stepsOf(position), blocks); }))
    machine.gap = {Gap::Kind::InputValuesSkipped, {}};
  return !waitCycle().empty();
}

} // namespace tenon::seq::threads
