//===- tenon/Repair/Judge/Comparison.h - How a fix differs from the faulty program -===//

#ifndef TENON_REPAIR_JUDGE_COMPARISON_H
#define TENON_REPAIR_JUDGE_COMPARISON_H

#include "llvm/ADT/ArrayRef.h"
#include "llvm/ADT/StringRef.h"

#include <optional>
#include <string>
#include <vector>

namespace tenon {

/// One way in which a fix violates the claim stated in FixJudge.h.
struct Difference {
  /// Reports list the differences in this order.
  enum class Kind : uint8_t {
    GhostRead,           ///< The program now reads a ghost variable: one that only goals and assertions read.
    GhostStore,          ///< The stores to a ghost variable have changed.
    GhostTest,           ///< A condition that guards only an assertion or a ghost store has changed.
    LargerSize,          ///< A goal fails if a constant is increased by one.
    OtherQuestion,       ///< The goals or the environment have changed, although the fix works without that.
    LostThread,          ///< A thread no longer does any work.
    LostConcurrency,     ///< Two threads can no longer work concurrently.
    DeadCode,            ///< A statement or an assertion of the passing runs is still there, but never runs.
    LostAction,          ///< A thread no longer does an action, or no longer with some value.
    LostWork,            ///< A thread no longer stores to a variable, checks an assertion or uses some lock.
    LostSynchronization, ///< A thread no longer acquires a lock or waits, and no new synchronization replaces that.
    LostRead,
    LostCase,    ///< A case that only failing runs had is no longer reached, or new code never runs.
    NewSignal,   ///< A thread signals at more places. How many signals suffice may depend on the number of threads.
    NewRace,     ///< A variable that had no data race now has one.
    NewOverlap,  ///< Two pieces of work that used to exclude each other can now overlap.
    LostRun,     ///< A passing run without preemption is lost.
    LostOutcome, ///< One thread's part of a passing run is lost, or a final value.
    NewRun,
    NoPassingRun,
    Undecided, ///< There are too many states or values to compare.
  };
  Kind kind = Kind::Undecided;
  std::string sentence;
};

/// Suggests a goal that would show whether a difference matters.
struct MissingGoal {
  enum class Kind : uint8_t {
    Reaches,    ///< The event happened in a passing run, and is now impossible.
    Never,      ///< The event happened in no passing run, and is now possible.
    Eventually, ///< A run can now avoid the event.
    Order,      ///< The event now occurs in other runs or at other times.
  };
  Kind kind = Kind::Order;
  std::string event;  ///< The event, as a run prints it.
  std::string target; ///< See RunEvent::target.
};

struct Comparison {
  std::vector<Difference> differences;
  std::optional<MissingGoal> missingGoal = {};

  /// Adds a difference, and keeps the list sorted by kind.
  void add(Difference::Kind kind, std::string sentence);
  bool has(llvm::ArrayRef<Difference::Kind> kinds) const;
  /// Returns true if the claim of FixJudge.h is proved.
  bool isVerified() const { return differences.empty(); }
  std::vector<std::string> sentences() const;
};

/// The claim of FixJudge.h, in the words of a report.
constexpr llvm::StringLiteral ClaimOfVerifiedFix =
    "each run does the work of a passing run, and all that the threads did in those is kept";

} // namespace tenon

#endif // TENON_REPAIR_JUDGE_COMPARISON_H
