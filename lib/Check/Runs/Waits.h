//===- Waits.h - Who holds what a thread waits for ------------------------===//
//
// A model does not declare its locks, so they are inferred from the run. A thread is blocked by a *resource*: a
// variable, or the state of a partner, that would have let it pass earlier. A step that leads away from that value
// acquires some of the resource, and one that leads back releases some. A thread that has acquired more than was
// released holds the resource, provided that the threads that acquire it are also those that release it. This
// distinguishes a lock from a signal, a buffer or a turn variable.
//
// The result is the resource graph of Holt, "Some deadlock properties of computer systems", 1972.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CHECK_RUNS_WAITS_H
#define TENON_LIB_CHECK_RUNS_WAITS_H

#include "tenon/Check/Runs/Run.h"

namespace tenon {

class Model;

/// Sets Run::waits and Run::waitCycle for the leaves of a run. For each thread and each resource that blocks it, this
/// takes one pass over the run, and one over the code of the resource and its users. No state of the system is
/// searched.
void findWaits(Run &run, const Model &model);

/// The participants of a run, with the steps that each has taken. These are its programs, or else the components of its
/// network.
struct Parties {
  struct Party {
    std::string name;
    bool canHoldResources =
        true; ///< False for properties, buffers and providers of shared variables, which hold nothing.
    bool waits = false;
    uint32_t first = 0, last = 0; ///< The party's state before and after the trace.
    std::vector<std::pair<size_t, uint32_t>> moves =
        {};                    ///< The trace steps that the party takes part in, with its state after each.
    bool movesInCycle = false; ///< True if the party changes its state in the cycle.
  };

  Parties(const Run &run, const Model &model);
  /// Returns the actors of a trace step, other than this party.
  llvm::SmallVector<uint32_t, 2> partnersIn(size_t step, uint32_t party) const;

  const Run &run;
  std::vector<Party> all;
};

/// Tracks how much of one resource each party has acquired.
class ResourceLedger {
public:
  struct Entry {
    std::optional<uint32_t> party; ///< Unset if the resource changed by itself.
    size_t step = 0;
    Rational amount;
  };

  /// Records an acquisition, or a release if the amount is negative. A release cancels the party's own latest entries
  /// first, and then the oldest ones of other parties.
  void recordChange(Entry entry);
  /// Forgets who holds what has been acquired so far, because omitted steps have changed the resource.
  void forgetHolders();
  /// Returns the parties that still hold something and satisfy `accepts`, each with the first such acquiring step.
  std::vector<Run::Wait::Holder> holders(const Parties &parties,
                                         llvm::function_ref<bool(uint32_t party, size_t step)> accepts) const;

private:
  std::vector<Entry> outstanding;
  std::vector<std::optional<uint32_t>>
      unmatchedReleasers; ///< The parties that released the resource while nobody held it.
  bool isSignal = false;  ///< True if such a party acquired the resource later, as at a barrier. It is then no lock.
};

/// Finds the waits for variables, such as a mutex, a provider's variable or a flag (HeldValues.cpp).
std::vector<Run::Wait> waitsForValues(const Parties &parties);
/// Finds the waits for a partner that is in the wrong state to synchronize, such as a philosopher's fork
/// (HeldStates.cpp).
std::vector<Run::Wait> waitsForStates(const Parties &parties);

} // namespace tenon

#endif // TENON_LIB_CHECK_RUNS_WAITS_H
