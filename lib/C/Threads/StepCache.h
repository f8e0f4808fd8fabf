//===- StepCache.h - A cache of recently computed steps -------------------===//
//
// A step depends only on the few values that it reads from its state. Most steps, such as those that take a lock or
// wait for it, read the same values in state after state. So each thread caches some of its recent steps.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_C_THREADS_STEPCACHE_H
#define TENON_LIB_C_THREADS_STEPCACHE_H

#include "StepMachine.h"

#include "tenon/Support/Tuning.h"

namespace tenon::seq::threads {

class StepCache {
public:
  explicit StepCache(StepMachine &machine) : machine(machine) {}

  /// Sets the current state. The time is proportional to the number of locations in which it differs from the previous
  /// one.
  void setState(Word next);
  Word state() const { return currentState; }
  /// Returns the steps of a thread in the current state, or none if the thread is not live. They are valid until the
  /// next setState().
  llvm::ArrayRef<Step> stepsOf(ThreadId thread);
  /// Clears the cache. Call it whenever the machine would run some step differently.
  void clear() { threads.clear(); }

private:
  /// The steps of a thread in one state. The elements of `pool` beyond `stepCount` are kept only to reuse their memory.
  struct Entry {
    std::vector<Step> pool;
    uint32_t stepCount = 0;
    Word frames =
        0; ///< The thread's encoded call stack and registers, or 0 if the steps cannot be reused in another state.
    size_t discoveryCount = 0; ///< StepMachine::knownLocationCount() before the steps ran.
    uint64_t lastUsedAt = 0;
    llvm::MutableArrayRef<Step> steps() { return {pool.data(), stepCount}; }
  };
  /// The cache is set-associative. A thread's call stack and registers select the set, in which the least recently used
  /// entry is replaced.
  struct ThreadCache {
    std::vector<Entry> entries = std::vector<Entry>(tuning::StepCacheAssociativity << tuning::StepCacheSetBits);
    Entry *largeEntry = nullptr; ///< The entry whose steps have read very many values, if any. To save memory, a thread
                                 ///< has at most one.
  };

  Word valueAt(PlaceId place) const { return machine.store.valueAt(currentState, place); }
  bool isStillValid(Entry &entry) const;
  void fillEntry(ThreadId thread, Entry &entry);

  StepMachine &machine;
  std::deque<ThreadCache> threads;
  Word currentState = 0;
  uint64_t stateChangeCount = 0;
};

} // namespace tenon::seq::threads

#endif // TENON_LIB_C_THREADS_STEPCACHE_H
