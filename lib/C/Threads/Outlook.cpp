//===- Outlook.cpp - All that can happen next in a state ------------------===//

#include "Outlook.h"

#include "llvm/ADT/Sequence.h"

using namespace llvm;

namespace tenon::seq::threads {

void Outlook::update(ThreadId thread, Word state) {
  Known &own = known[thread];
  auto hasChanged = [&](PlaceId place) { return changedAt[place] == looks; };
  own.isValid &= !hasChanged(machine.places.frames(thread));
  for (Step &step : MutableArrayRef(own.pool).take_front(own.count)) {
    own.isValid =
        own.isValid && !step.seesAll && none_of(step.uses, [&](const Use &used) { return hasChanged(used.place); });
    step.base = state;
    step.isRepeated = true;
  }
  if (std::exchange(own.isValid, true))
    return;
  own.count = 0;
  if (!machine.isAlive(state, thread))
    return;
  auto nextStep = [&]() -> Step & {
    return own.count++ < own.pool.size() ? own.pool[own.count - 1] : own.pool.emplace_back();
  };
  machine.runFirst(state, thread, nextStep());
  while (machine.hasNext())
    machine.runNext(nextStep());
  freshCount += own.count;
}

void Outlook::look(Word state, ThreadId first) {
  ++looks;
  changedAt.resize(machine.places.size());
  machine.store.compare(std::exchange(lastState, state), state, [&](PlaceId place) { changedAt[place] = looks; });
  ThreadId last = machine.places.lastThread();
  known.resize(last + 1);
  byThread.clear();
  all.clear();
  freshCount = 0;
  for (ThreadId i = 0, thread = first; i < last; ++i, thread = thread == last ? 1 : thread + 1) {
    update(thread, state);
    if (const Known &own = known[thread]; own.count)
      for (const Step &step : byThread.emplace_back(own.pool.data(), own.count))
        all.push_back(&step);
  }
}

/// The end of a variable's life is no access, and neither is an atomic section that cannot run.
std::optional<Outlook::Race> Outlook::raceWithEarlier(const Step &later, const Use &used) {
  const Place &place = machine.places[used.place];
  if (place.cell == Place::Life && machine.places.object(place.object).kind != Object::Kind::Heap)
    return std::nullopt;
  auto modesOf = [](const Step &step, const Use &one) {
    return step.end == Step::End::Moves ? one.modes : one.modes & (PlainRead | PlainWrite);
  };
  for (const Step &earlier : steps())
    for (const Use &other : earlier.uses)
      if (other.place == used.place && earlier.thread != later.thread &&
          areRacing(modesOf(earlier, other), modesOf(later, used)))
        return Race{used.place, &earlier, &later};
  return std::nullopt;
}

bool Outlook::markRaces(std::optional<Race> &race) {
  modesSoFar.resize(machine.places.size());
  bool isNew = false;
  for (size_t position = 0; position < threadCount(); ++position) {
    for (const Step &step : stepsOf(position))
      for (const Use &used : step.uses) {
        if (!areRacing(modesSoFar[used.place], used.modes))
          continue;
        isNew |= !std::exchange(machine.places[used.place].isRacy, true);
        if (!isNew && !race)
          race = raceWithEarlier(step, used);
      }
    for (const Step &step : stepsOf(position))
      for (const Use &used : step.uses)
        modesSoFar[used.place] |= used.modes;
  }
  for (const Step &step : steps())
    for (const Use &used : step.uses)
      modesSoFar[used.place] = 0;
  return isNew;
}

std::vector<ThreadId> Outlook::waitCycle() const {
  // A writer has a step for each reader that it waits for. Threads that wait for none of the rest drop out in turn.
  SmallVector<ThreadId, 16> holderOf(machine.places.lastThread() + 1);
  for (ArrayRef<Step> own : byThread)
    if (all_of(own, [&](const Step &step) { return step.holder && step.holder < holderOf.size(); }))
      holderOf[own.front().thread] = own.front().holder;
  for (bool hasChanged = true; std::exchange(hasChanged, false);)
    for (ArrayRef<Step> own : byThread)
      if (ThreadId &holder = holderOf[own.front().thread]; holder && !holderOf[holder]) {
        const Step *other = find_if(own, [&](const Step &step) { return holderOf[step.holder] != 0; });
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

bool Outlook::isDeadlock() {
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
