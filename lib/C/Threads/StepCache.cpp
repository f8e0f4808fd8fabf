//===- StepCache.cpp - A cache of recently computed steps -----------------===//

#include "StepCache.h"

using namespace llvm;

namespace tenon::seq::threads {

void StepCache::moveTo(Word next) {
  ++moves;
  machine.store.focusOn(next);
  current = next;
  threads.resize(machine.places.lastThread() + 1);
}

/// A first run discovers something in nearly each state, and would run all threads again each time. So an entry may
/// outlast a discovery for as long as it fits each state. Take a step that has found no sleeper with some mutex. A new
/// thread has to lock that before it can sleep, and the entry does not fit that state. But a proof with equal threads
/// may skip such states.
bool StepCache::fits(Entry &entry) const {
  if (entry.discoveries != machine.discoveries() && (machine.isSymmetric || entry.lastMove + 1 != moves))
    return false;
  for (const Step &step : entry.steps())
    for (auto [place, given] : step.readValues)
      if (valueAt(place) != given)
        return false;
  return true;
}

void StepCache::run(ThreadId thread, Entry &entry) {
  constexpr size_t FewGivens = 256;
  Entry *&large = threads[thread].large;
  if (large && large != &entry)
    *large = {};
  entry.count = 0;
  entry.discoveries = machine.discoveries();
  entry.frames = valueAt(machine.places.frames(thread));
  size_t readValues = 0;
  do {
    Step &step = entry.count < entry.pool.size() ? entry.pool[entry.count] : entry.pool.emplace_back();
    entry.count++ ? machine.runNext(step) : machine.runFirst(current, thread, step);
    readValues += step.readValues.size();
    if (step.readsWholeState)
      entry.frames = 0;
  } while (machine.hasNext());
  large = readValues > FewGivens ? &entry : nullptr;
}

ArrayRef<Step> StepCache::stepsOf(ThreadId thread) {
  Word frames = valueAt(machine.places.frames(thread));
  if (machine.store.decode(frames).kind != Value::Kind::Row)
    return {};
  auto set =
      MutableArrayRef(threads[thread].entries).slice(size_t(frames * 0x9e3779b1U >> (32 - SetBits)) * Ways, Ways);
  Entry *oldest = set.begin();
  for (Entry &entry : set) {
    if (entry.frames == frames && fits(entry)) {
      entry.lastMove = moves;
      for (Step &step : entry.steps()) {
        step.base = current;
        step.isRepeated = true;
      }
      return entry.steps();
    }
    if (entry.lastMove < oldest->lastMove)
      oldest = &entry;
  }
  run(thread, *oldest);
  // Nobody learns from what `main` does alone, so such a step must not count as repeated in another state.
  if (thread == 1 && machine.isMainAlone(current))
    oldest->frames = 0;
  oldest->lastMove = oldest->frames ? moves : 0;
  return oldest->steps();
}

} // namespace tenon::seq::threads
