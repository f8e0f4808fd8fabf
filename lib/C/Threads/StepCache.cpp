//===- StepCache.cpp - A cache of recently computed steps -----------------===//

#include "StepCache.h"

#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon::seq::threads {

void StepCache::setState(Word next) {
  ++stateChangeCount;
  machine.store.cacheValuesOf(next);
  currentState = next;
  threads.resize(machine.places.maxThreadId() + 1);
}

/// Returns true if a cached entry is valid in the current state.
///
/// A step that scans all known locations may change when a new one is discovered. But the first run discovers some in
/// nearly every state, so an entry survives a discovery if it was valid in every state since. For example, a step may
/// have found that no thread sleeps with some mutex. A new thread must lock that mutex before it can sleep, which
/// invalidates the entry. Symmetry reduction may skip such states, so there any discovery invalidates the entry.
bool StepCache::isStillValid(Entry &entry) const {
  if (entry.discoveryCount != machine.knownLocationCount() &&
      (machine.isSymmetric || entry.lastUsedAt + 1 != stateChangeCount))
    return false;
  for (const Step &step : entry.steps())
    for (auto [place, given] : step.readValues)
      if (valueAt(place) != given)
        return false;
  return true;
}

void StepCache::fillEntry(ThreadId thread, Entry &entry) {
  Entry *&large = threads[thread].largeEntry;
  if (large && large != &entry)
    *large = {};
  entry.stepCount = 0;
  entry.discoveryCount = machine.knownLocationCount();
  entry.frames = valueAt(machine.places.callStackPlace(thread));
  size_t readValues = 0;
  do {
    Step &step = entry.stepCount < entry.pool.size() ? entry.pool[entry.stepCount] : entry.pool.emplace_back();
    entry.stepCount++ ? machine.runNextStep(step) : machine.runFirstStep(currentState, thread, step);
    readValues += step.readValues.size();
    if (step.readsWholeState)
      entry.frames = 0;
  } while (machine.hasNextStep());
  large = readValues > tuning::MaxReadsOfSmallCachedStep ? &entry : nullptr;
}

ArrayRef<Step> StepCache::stepsOf(ThreadId thread) {
  Word frames = valueAt(machine.places.callStackPlace(thread));
  if (machine.store.decode(frames).kind != Value::Kind::StateStoreRow)
    return {};
  auto set =
      MutableArrayRef(threads[thread].entries)
          .slice(size_t(frames * 0x9e3779b1U >> (32 - tuning::StepCacheSetBits)) * tuning::StepCacheAssociativity,
                 tuning::StepCacheAssociativity);
  Entry *oldest = set.begin();
  for (Entry &entry : set) {
    if (entry.frames == frames && isStillValid(entry)) {
      entry.lastUsedAt = stateChangeCount;
      for (Step &step : entry.steps()) {
        step.sourceState = currentState;
        step.isFromCache = true;
      }
      return entry.steps();
    }
    if (entry.lastUsedAt < oldest->lastUsedAt)
      oldest = &entry;
  }
  fillEntry(thread, *oldest);
  // The stubborn sets learn nothing from steps that `main` takes while it is the only thread. Do not reuse such a step,
  // since they assume that they have already learned from every cached step.
  if (thread == 1 && machine.isMainAlone(currentState))
    oldest->frames = 0;
  oldest->lastUsedAt = oldest->frames ? stateChangeCount : 0;
  return oldest->steps();
}

} // namespace tenon::seq::threads
