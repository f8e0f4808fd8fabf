//===- StepCache.cpp - A cache of recently computed steps -----------------===//

#include "StepCache.h"

using namespace llvm;

namespace tenon::seq::threads {

void StepCache::moveTo(Word next) {
  ++moves;
  machine.store.cacheValuesOf(next);
  current = next;
  threads.resize(machine.places.lastThread() + 1);
}

/// Returns true if a cached entry is valid in the current state.
///
/// A step that scans all known locations may change when a new one is discovered. But the first run discovers some in nearly every state, so an entry survives a discovery if it was valid in every state since. For example, a step may have found that no thread sleeps with some mutex. A new thread must lock that mutex before it can sleep, which invalidates the entry. Symmetry reduction may skip such states, so there any discovery invalidates the entry.
bool StepCache::fits(Entry &entry) const {
  if (entry.discoveryCount != machine.discoveryCount() && (machine.isSymmetric || entry.lastUsedAt + 1 != moves))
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
  entry.discoveryCount = machine.discoveryCount();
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
      entry.lastUsedAt = moves;
      for (Step &step : entry.steps()) {
        step.base = current;
        step.isFromCache = true;
      }
      return entry.steps();
    }
    if (entry.lastUsedAt < oldest->lastUsedAt)
      oldest = &entry;
  }
  run(thread, *oldest);
  // The stubborn sets learn nothing from steps that `main` takes while it is the only thread. Do not reuse such a step, since they assume that they have already learned from every cached step.
  if (thread == 1 && machine.isMainAlone(current))
    oldest->frames = 0;
  oldest->lastUsedAt = oldest->frames ? moves : 0;
  return oldest->steps();
}

} // namespace tenon::seq::threads
