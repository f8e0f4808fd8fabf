//===- Outlook.cpp - All that can happen next in a state ------------------===//

#include "Outlook.h"

#include "llvm/ADT/Sequence.h"

using namespace llvm;

namespace tenon::seq::threads {

void Outlook::look(Word state, ThreadId first) {
  ends.clear();
  size_t count = 0;
  auto nextStep = [&]() -> Step & { return count++ < pool.size() ? pool[count - 1] : pool.emplace_back(); };
  for (ThreadId i = 0, last = machine.places.lastThread(); i < last; ++i) {
    ThreadId thread = (first - 1 + i) % last + 1;
    if (!machine.isAlive(state, thread))
      continue;
    machine.runFirst(state, thread, nextStep());
    while (machine.hasNext())
      machine.runNext(nextStep());
    ends.push_back(count);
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
  for (const Step &earlier : steps().take_until([&](const Step &step) { return step.thread == later.thread; }))
    for (const Use &other : earlier.uses)
      if (other.place == used.place && areRacing(modesOf(earlier, other), modesOf(later, used)))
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
  SmallVector<ThreadId, 16> holderOf(machine.places.lastThread() + 1), reachedFrom(holderOf.size());
  for (size_t position = 0; position < threadCount(); ++position)
    if (ArrayRef<Step> own = stepsOf(position); own.size() == 1 && own.front().holder < holderOf.size())
      holderOf[own.front().thread] = own.front().holder;
  for (ThreadId start = 1; start < holderOf.size(); ++start) {
    ThreadId thread = start;
    for (; thread && !reachedFrom[thread]; thread = holderOf[thread])
      reachedFrom[thread] = start;
    if (reachedFrom[thread] != start)
      continue;
    std::vector<ThreadId> cycle{thread};
    while (holderOf[cycle.back()] != thread)
      cycle.push_back(holderOf[cycle.back()]);
    return cycle;
  }
  return {};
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
