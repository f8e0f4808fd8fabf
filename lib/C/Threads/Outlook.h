//===- Outlook.h - All that can happen next in a state --------------------===//

#ifndef TENON_LIB_C_THREADS_OUTLOOK_H
#define TENON_LIB_C_THREADS_OUTLOOK_H

#include "StepCache.h"

namespace tenon::seq::threads {

class Outlook {
public:
  struct Race {
    const Step *first, *second;
    RacyAccess firstAccess, secondAccess;
    PlaceId place() const { return firstAccess.place; }
  };

  explicit Outlook(StepMachine &machine) : machine(machine), cache(machine) {}

  /// Runs all steps of all threads, in turn from the thread `first` on.
  /// Of threads that are `twins`, only the first two are looked at, since all others do as the second does.
  void look(Word state, ThreadId first, llvm::ArrayRef<uint32_t> twins = {});
  /// This has to be called when the machine would run some step differently.
  void forget() { cache.clear(); }
  auto steps() const { return llvm::make_pointee_range(all); }
  Word state() const { return cache.state(); }
  bool isMainAlone() const { return threadCount() == 1 && machine.isMainAlone(cache.state()); }
  size_t stepsRun() const { return freshCount; }
  size_t threadCount() const { return byThread.size(); }
  /// The steps of the thread at a position in that order. There is at least one.
  llvm::ArrayRef<Step> stepsOf(size_t position) const { return byThread[position]; }

  /// Marks each place for which two steps race, and returns whether one of them is new. Without races, the time is
  /// linear in the uses.
  bool markRaces();
  /// After markRaces() has found no new place, these are the races that the program is to blame for.
  llvm::SmallVector<Race> races() const;
  /// Threads of which each waits for the next, and the last for the first. It is empty if there are none.
  std::vector<ThreadId> waitCycle() const;
  /// Whether all threads block, or some in a cycle.
  bool isDeadlock();

private:
  StepMachine &machine;
  StepCache cache;
  std::vector<llvm::ArrayRef<Step>> byThread;
  std::vector<const Step *> all;
  size_t freshCount = 0;
  bool hasRaces = false;
  std::vector<uint8_t> modesSoFar; ///< By place. It is all zeros between calls.
};

} // namespace tenon::seq::threads

#endif // TENON_LIB_C_THREADS_OUTLOOK_H
