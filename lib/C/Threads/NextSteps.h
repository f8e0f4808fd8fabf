//===- NextSteps.h - The next steps of all threads in one state -----------===//

#ifndef TENON_LIB_C_THREADS_NEXTSTEPS_H
#define TENON_LIB_C_THREADS_NEXTSTEPS_H

#include "StepCache.h"

namespace tenon::seq::threads {

class NextSteps {
public:
  struct Race {
    const Step *first, *second;
    RacyAccess firstAccess, secondAccess;
    PlaceId place() const { return firstAccess.place; }
  };

  explicit NextSteps(StepMachine &machine) : machine(machine), cache(machine) {}

  /// Computes the steps of all threads, starting with the thread `first`. `twins` has the number of identical threads
  /// directly before each thread. Only the first two of such a group are run, since the rest behave like the second.
  void compute(Word state, ThreadId first, llvm::ArrayRef<uint32_t> twins = {});
  /// Clears the cached steps. Call it whenever the machine would run some step differently.
  void clearCache() { cache.clear(); }
  auto steps() const { return llvm::make_pointee_range(allSteps); }
  Word state() const { return cache.state(); }
  bool isMainAlone() const { return threadCount() == 1 && machine.isMainAlone(cache.state()); }
  size_t uncachedStepCount() const { return executedStepCount; }
  size_t threadCount() const { return stepsByThread.size(); }
  /// Returns the steps, at least one, of a thread. `position` counts the threads in the order in which compute() ran
  /// them.
  llvm::ArrayRef<Step> stepsOf(size_t position) const { return stepsByThread[position]; }

  /// Sets Place::isRacy for each memory location on which two steps race, and returns true if one was not racy before.
  /// Without races, the time is linear in the accesses.
  bool markRacyPlaces();
  /// Returns the data races among the steps. Requires that markRacyPlaces() has found no new racy location.
  llvm::SmallVector<Race> races() const;
  /// Returns a cycle of threads that each wait for the next, or an empty list.
  std::vector<ThreadId> waitCycle() const;
  /// Returns true if all threads block, or some block in a cycle.
  bool isDeadlock();

private:
  StepMachine &machine;
  StepCache cache;
  std::vector<llvm::ArrayRef<Step>> stepsByThread;
  std::vector<const Step *> allSteps;
  size_t executedStepCount = 0;
  bool hasRaces = false;
  std::vector<uint8_t> modesByPlace; ///< Scratch space, indexed by place, which is all zeros between calls.
};

} // namespace tenon::seq::threads

#endif // TENON_LIB_C_THREADS_NEXTSTEPS_H
