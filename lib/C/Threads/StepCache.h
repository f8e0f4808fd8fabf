//===- StepCache.h - Steps that need not run again ------------------------===//
//
// A step depends only on the few values that it takes from its state. Most steps, such as those that take a lock or
// wait for it, get the same values in state after state. So each thread keeps some of its recent steps.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_C_THREADS_STEPCACHE_H
#define TENON_LIB_C_THREADS_STEPCACHE_H

#include "StepMachine.h"

namespace tenon::seq::threads {

class StepCache {
public:
  explicit StepCache(StepMachine &machine) : machine(machine) {}

  /// Takes time for the places in which the state differs from the last one.
  void moveTo(Word next);
  Word state() const { return current; }
  /// All steps of a thread in that state, which are none unless it lives. They last until the next call of moveTo().
  llvm::ArrayRef<Step> stepsOf(ThreadId thread);
  /// This has to be called when the machine would run some step differently.
  void clear() { threads.clear(); }

private:
  /// The steps of a thread in one state. Those beyond the count only keep their memory for later ones.
  struct Entry {
    std::vector<Step> pool;
    uint32_t count = 0;
    Word frames = 0;        ///< It is 0 if the steps are of no use in another state.
    size_t discoveries = 0; ///< Of the machine, before they have run.
    uint64_t lastMove = 0;
    llvm::MutableArrayRef<Step> steps() { return {pool.data(), count}; }
  };
  /// The frames of a thread choose a set, and new steps replace those in it that have lain unused for longest.
  static constexpr unsigned SetBits = 4, Ways = 4;
  struct Thread {
    std::vector<Entry> entries = std::vector<Entry>(Ways << SetBits);
    Entry *large = nullptr; ///< Only one may take much memory.
  };

  Word valueAt(PlaceId place) const { return machine.store.at(current, place); }
  bool fits(Entry &entry) const;
  void run(ThreadId thread, Entry &entry);

  StepMachine &machine;
  std::deque<Thread> threads;
  Word current = 0;
  uint64_t moves = 0;
};

} // namespace tenon::seq::threads

#endif // TENON_LIB_C_THREADS_STEPCACHE_H
