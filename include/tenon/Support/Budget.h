//===- tenon/Support/Budget.h - Limits on time and memory -----------------===//
//
// A Budget reaches every loop that can be long. The loop asks `exceeded()` every
// thousand steps or so and ends cleanly, with what it knows, when the answer is a limit. The loops of an engine call
// `spend()` instead, which also counts their work, so that engines can take turns.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_SUPPORT_BUDGET_H
#define TENON_SUPPORT_BUDGET_H

#include <atomic>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>

namespace tenon {

/// How far a long search has got; given to the progress callback.
struct SearchProgress {
  uint64_t states = 0;
  uint64_t transitions = 0;
  uint64_t depth = 0;
  double reachable = 0;  ///< The system is known to have at least so many states, which were not visited one by one.
  std::string text = {}; ///< It is said in place of the counts if they do not fit, as in "5 of 9 components composed".
  uint64_t queued = 0;   ///< So many of the states have yet to be expanded. It is 0 if the search has no queue.
};

/// An amount of computing that does not depend on the machine, on its load or on the number of jobs. Each loop weighs
/// its steps so that a unit takes about a nanosecond on a present-day processor.
using Work = uint64_t;
constexpr Work WorkPerMillisecond = 1'000'000;

/// How far the search for an assumption has got.
struct ProofProgress {
  uint64_t assumptionStates = 0; ///< The number of states of the current conjecture.
  uint64_t actions = 0;          ///< The number of actions in its alphabet.
  uint64_t conjectures = 0;
  uint64_t queries = 0; ///< Membership queries; 0 where there are none.
};

/// Deadline, memory limit and cancellation of one run.
class Budget {
public:
  enum class Limit {
    None,
    Time,
    Memory,
    Cancelled,
    States, ///< A search has reached its own limit on states, or `onWork` has ended it.
  };
  using Clock = std::chrono::steady_clock;

  /// Without arguments there is no limit.
  Budget() = default;
  Budget(const Budget &) = delete;
  Budget &operator=(const Budget &) = delete;

  /// The run ends `seconds` after this call. This replaces any inherited limit on time.
  void setTimeout(double seconds);
  /// The process may use `gib` GiB of resident memory, beside `foreignBytes` that are not Tenon's.
  void setMaxMemory(double gib, size_t foreignBytes = 0);
  /// Each search or composition may store this many states. To need more is to reach Limit::Memory, as it is when a
  /// table cannot grow: that search ends, and the next one starts afresh.
  void setMaxStates(std::optional<uint64_t> states) { maxStates = states; }
  uint64_t stateLimit() const { return maxStates.value_or(UINT64_MAX); }
  /// Takes the limits of another budget over, with this share of its memory, and is cancelled whenever that one is.
  /// `outer` must outlive this budget. The progress callbacks are not inherited.
  void inherit(const Budget &outer, double memoryShare = 1);
  void inherit(const Budget &&outer, double memoryShare = 1) = delete;
  /// Keeps the inherited limits, but no longer asks or tells the outer budget. A worker process has only a copy of
  /// that.
  void detach() { parent = nullptr; }
  /// Limits an attempt that cannot count its work. It ends with Limit::Time once `seconds` have passed, and this
  /// process and its workers have also computed for that long. So a busy or suspended machine does not shorten it. An
  /// earlier limit still holds.
  void limitTo(double seconds);
  /// Counts processor time that a worker has used for this process. Any thread may call it.
  static void addWorkerSeconds(double seconds);
  /// Ends this budget with Limit::States once more than `work` has been spent. It replaces `onWork`.
  void limitWork(Work work);
  /// Ends this budget and all that inherit from it. Any thread may call it.
  void cancel() { cancelled.store(true, std::memory_order_relaxed); }

  /// The limit that has been reached, if any. Costs a clock read and, where a memory limit is set, a read of the
  /// process's resident size: call it every thousand steps, not at each.
  Limit exceeded() const;
  /// Counts work for this budget and those that it inherits from, and returns exceeded(). Other engines may take their
  /// turns before it returns. Call it about once in a millisecond, from one thread at a time.
  Limit spend(Work work) const;
  /// Returns exceeded() for a search that has stored this many states.
  Limit exceededWith(uint64_t states) const { return allowsStates(states) ? exceeded() : Limit::Memory; }
  /// Why an algorithm failed just now: exceeded(), or else Memory, because a table that would not fit was not
  /// allocated.
  Limit causeOfFailure() const;
  /// Whether `bytes` more may be allocated (asked before a table grows).
  bool allows(size_t bytes) const;
  /// Says whether one search may store this many states. It is cheap enough to ask at each state.
  bool allowsStates(uint64_t states) const;

  /// A sentence for the user: which limit, and which option raises it.
  std::string describe(Limit limit) const;

  /// Called by spend(); may be empty. If it returns false, the budget has ended with Limit::States.
  std::function<bool(Work)> onWork;
  /// Its work is done in a thread beside others. So no Interludes of outer budgets take place within its spend().
  bool isConcurrent = false;
  /// Tells the Interludes of work that concurrent budgets have counted already, once their threads wait.
  void pauseAfter(Work work) const;

  /// While it lives, spend() of a budget and of its heirs calls a function that may do unrelated work. That function is
  /// not called again before it has returned. A budget has at most one at a time.
  class Interludes {
  public:
    Interludes(const Budget &host, std::function<void(Work)> interlude);
    ~Interludes();
    Interludes(const Interludes &) = delete;
    Interludes &operator=(const Interludes &) = delete;

  private:
    const Budget &budget;
  };

  /// Called from long loops at the places where they ask `exceeded()`; may be empty.
  std::function<void(const SearchProgress &)> onProgress;
  /// The same for the loops around such searches.
  std::function<void(const ProofProgress &)> onProofProgress;
  void progress(const SearchProgress &p) const {
    if (onProgress)
      onProgress(p);
  }
  void proofProgress(const ProofProgress &p) const {
    if (onProofProgress)
      onProofProgress(p);
  }

  /// Resident memory of this process in bytes (0 where it cannot be read).
  static size_t residentBytes();
  /// The most that residentBytes() has been so far.
  static size_t peakResidentBytes();

private:
  /// The readings that both clocks must reach to end an attempt.
  struct AttemptEnd {
    Clock::time_point time;
    double processorSeconds;
  };

  std::optional<Clock::time_point> deadline;
  std::optional<AttemptEnd> attemptEnd;
  double timeoutSeconds = 0;
  std::optional<size_t> maxBytes;
  size_t uncountedBytes = 0;
  std::optional<uint64_t> maxStates;
  std::atomic<bool> cancelled{false};
  mutable std::atomic<bool> spent{false};
  mutable std::function<void(Work)> onPause;
  const Budget *parent = nullptr;
};

} // namespace tenon

#endif // TENON_SUPPORT_BUDGET_H
