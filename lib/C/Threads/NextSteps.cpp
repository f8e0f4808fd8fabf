//===- NextSteps.cpp - The next steps of all threads in one state ---------===//

#include "NextSteps.h"

#include "llvm/ADT/Sequence.h"

using namespace llvm;

namespace tenon::seq::threads {

void NextSteps::look(Word state, ThreadId first, ArrayRef<uint32_t> twins) {
  cache.moveTo(state);
  ThreadId last = machine.places.lastThread();
  byThread.clear();
  all.clear();
  executedStepCount = 0;
  for (ThreadId i = 0, thread = first; i < last; ++i, thread = thread == last ? 1 : thread + 1) {
    if (thread < twins.size() && twins[thread] > 1)
      continue;
    ArrayRef<Step> own = cache.stepsOf(thread);
    if (!own.empty())
      byThread.push_back(own);
    for (const Step &step : own) {
      all.push_back(&step);
      executedStepCount += !step.isFromCache;
    }
  }
}

/// Neither the end of a variable's lifetime nor an access in a blocked atomic section counts as one side of a race.
SmallVector<NextSteps::Race> NextSteps::races() const {
  SmallVector<std::pair<const Step *, RacyAccess>> racy;
  SmallVector<Race> found;
  for (const Step *step : hasRaces ? ArrayRef(all) : ArrayRef<const Step *>())
    for (const RacyAccess &made : step->racyAccesses) {
      const Place &place = machine.places[made.place];
      if ((place.offset == Place::Life && machine.places.object(place.object).kind != Object::Kind::Heap) ||
          (step->end != Step::End::Moves && made.mode >= AtomicRead))
        continue;
      for (const auto &[earlier, other] : racy)
        if (other.place == made.place && earlier->thread != step->thread && areRacing(other.mode, made.mode))
          found.push_back({earlier, step, other, made});
      racy.emplace_back(step, made);
    }
  return found;
}

/// Returns true if one step ends an object's lifetime while another does arithmetic on or compares a pointer to that object. This is no data race, but the order of the two steps is observable. `a` and `b` are their access modes.
static bool seesEnd(const Place &place, unsigned a, unsigned b) {
  return place.object && place.offset == Place::Life &&
         ((a & QuietRead && b & PlainWrite) || (a & PlainWrite && b & QuietRead));
}

bool NextSteps::markRaces() {
  modesByPlace.resize(machine.places.size());
  bool isNew = hasRaces = false;
  for (size_t position = 0; position < threadCount(); ++position) {
    for (const Step &step : stepsOf(position))
      for (const Use &used : step.uses)
        if (unsigned others = modesByPlace[used.place];
            others && (areRacing(others, used.modes) || seesEnd(machine.places[used.place], others, used.modes))) {
          hasRaces = true;
          isNew |= !std::exchange(machine.places[used.place].isRacy, true);
        }
    for (const Step &step : stepsOf(position))
      for (const Use &used : step.uses)
        modesByPlace[used.place] |= used.modes;
  }
  for (const Step &step : steps())
    for (const Use &used : step.uses)
      modesByPlace[used.place] = 0;
  return isNew;
}

std::vector<ThreadId> NextSteps::waitCycle() const {
  // Build the wait-for graph, and repeatedly remove threads that wait for none of the remaining ones. A thread that waits for a write lock has one step for each reader. A thread that sleeps on a condition variable also waits for the mutex, whose holder is recorded in the step for a spurious wakeup.
  SmallVector<ThreadId, 16> holderOf(machine.places.lastThread() + 1);
  auto holderIn = [&](const Step &step) { return step.holder < holderOf.size() ? step.holder : 0; };
  for (ArrayRef<Step> own : byThread)
    if (all_of(own, [&](const Step &step) { return step.end == Step::End::Blocks; }))
      holderOf[own.front().thread] = holderIn(own.back());
  for (bool hasChanged = true; std::exchange(hasChanged, false);)
    for (ArrayRef<Step> own : byThread)
      if (ThreadId &holder = holderOf[own.front().thread]; holder && !holderOf[holder]) {
        const Step *other = find_if(own, [&](const Step &step) { return holderOf[holderIn(step)] != 0; });
        holder = other == own.end() ? 0 : other->holder;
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
  auto blocks = [](const Step &step) { return step.end == Step::End::Blocks; };
  if (none_of(steps(), blocks))
    return false;
  if (all_of(steps(), [&](const Step &step) { return blocks(step) || step.isSpurious; }))
    return true;
  // Within an atomic section, a thread may block for only some values of an input.
  if (!machine.gap &&
      all_of(llvm::seq(threadCount()), [&](size_t position) { return any_of(stepsOf(position), blocks); }))
    machine.gap = {Gap::Kind::Inputs, {}};
  return !waitCycle().empty();
}

} // namespace tenon::seq::threads
