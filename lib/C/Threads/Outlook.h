//===- Outlook.h - All that can happen next in a state --------------------===//

#ifndef TENON_LIB_C_THREADS_OUTLOOK_H
#define TENON_LIB_C_THREADS_OUTLOOK_H

#include "Machine.h"

namespace tenon::seq::threads {

class Outlook {
public:
  struct Race {
    PlaceId place;
    const Step *first, *second;
  };

  explicit Outlook(Machine &machine) : machine(machine) {}

  /// Runs all steps of all threads, in turn from the thread `first` on.
  void look(Word state, ThreadId first);
  llvm::ArrayRef<Step> steps() const { return {pool.data(), ends.empty() ? 0 : ends.back()}; }
  size_t threadCount() const { return ends.size(); }
  /// The steps of the thread at a position in that order. There is at least one.
  llvm::ArrayRef<Step> stepsOf(size_t position) const {
    return steps().take_front(ends[position]).drop_front(position ? ends[position - 1] : 0);
  }

  /// Marks each place for which two steps race, and returns whether one of them is new. If none is, `race` gets a race
  /// that the program is to blame for. Without races, the time is linear in the uses.
  bool markRaces(std::optional<Race> &race);
  /// Threads of which each waits for the next, and the last for the first. It is empty if there are none.
  std::vector<ThreadId> waitCycle() const;
  /// Whether all threads block, or some in a cycle.
  bool isDeadlock();

private:
  std::optional<Race> raceWithEarlier(const Step &later, const Use &used);

  Machine &machine;
  std::vector<Step> pool;
  std::vector<size_t> ends;
  std::vector<uint8_t> modesSoFar; ///< By place. It is all zeros between calls.
};

} // namespace tenon::seq::threads

#endif // TENON_LIB_C_THREADS_OUTLOOK_H
