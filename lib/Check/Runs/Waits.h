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

/// Finds who holds the resources that a run's blocked components wait for, and sets Run::resourceWaits and
/// Run::waitCycle. For each thread and each resource that blocks it, this takes one pass over the run, and one over the
/// code of the resource and its users. No state of the system is searched.
void findResourceWaits(Run &run, const Model &model);

/// The participants of a run, with the steps that each has taken. They are the run's programs if it has any, and
/// otherwise the components of its network.
struct RunParticipants {
  struct RunParticipant {
    std::string name;
    bool canHoldResources = true; ///< False for properties, buffers and the component that holds the shared variables.
    bool isWaiting = false;
    uint32_t initialState = 0, finalState = 0; ///< The participant's state before and after the trace.
    std::vector<std::pair<size_t, uint32_t>> moves =
        {};                    ///< The trace steps that the participant takes part in, with its state after each.
    bool movesInCycle = false; ///< True if the participant changes its state in the run's cycle.
  };

  RunParticipants(const Run &run, const Model &model);
  /// Returns the participants of a trace step, other than `party`, that can hold resources.
  llvm::SmallVector<uint32_t, 2> partnersIn(size_t step, uint32_t party) const;

  const Run &run;
  std::vector<RunParticipant> all;
};

/// Tracks how much of one resource, such as a lock or a semaphore, each participant of a run has acquired.
class ResourceLedger {
public:
  struct Entry {
    std::optional<uint32_t> participant; ///< The participant that acquired or released the resource. Unset if the
                                         ///< resource changed by itself.
    size_t step = 0;
    Rational amount;
  };

  /// Records an acquisition, or a release if the amount is negative. A release cancels the participant's own latest
  /// acquisitions first, and then the oldest ones of other participants.
  void recordChange(Entry entry);
  /// Forgets who holds what has been acquired so far, because omitted steps have changed the resource.
  void forgetHolders();
  /// Returns the participants that still hold some of the resource and satisfy `accepts`, each with the step of its
  /// oldest unreleased acquisition.
  std::vector<Run::ResourceWait::Holder> holders(const RunParticipants &parties,
                                                 llvm::function_ref<bool(uint32_t party, size_t step)> accepts) const;

private:
  std::vector<Entry> unreleasedAcquisitions;
  std::vector<std::optional<uint32_t>>
      unmatchedReleasers; ///< The participants that released the resource while nobody held it.
  bool isSignal = false;  ///< True if one of `unmatchedReleasers` acquired the resource later, as at a barrier. The
                          ///< resource is then a signal, not a lock.
};

/// Finds the threads that wait for a variable which another thread holds, such as a mutex, a flag, or a variable of a
/// component with operations (HeldValues.cpp).
std::vector<Run::ResourceWait> findWaitsForVariables(const RunParticipants &parties);
/// Finds the waits for a partner that is in the wrong state to synchronize, such as a philosopher's fork
/// (ProcessLockAnalysis.cpp).
std::vector<Run::ResourceWait> findWaitsForProcesses(const RunParticipants &parties);

} // namespace tenon

#endif // TENON_LIB_CHECK_RUNS_WAITS_H
