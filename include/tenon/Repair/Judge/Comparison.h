//===- tenon/Repair/Judge/Comparison.h - How a fix differs from the faulty program -===//

#ifndef TENON_REPAIR_JUDGE_COMPARISON_H
#define TENON_REPAIR_JUDGE_COMPARISON_H

#include "llvm/ADT/ArrayRef.h"
#include "llvm/ADT/StringRef.h"

#include <optional>
#include <string>
#include <vector>

namespace tenon {

/// One way in which the behavior of a fix deviates from the passing runs of the faulty program. FixJudge.h lists what
/// must be preserved.
struct Difference {
  /// Reports list the differences in this order.
  enum class Kind : uint8_t {
    GhostRead,             ///< The program now reads a ghost variable: one that only goals and assertions read.
    GhostStoresChanged,    ///< The stores to a ghost variable (one that only goals and assertions read) have changed.
    GhostConditionChanged, ///< A condition that guards only an assertion or a store to a ghost (specification-only)
                           ///< variable has changed.
    FailsAtLargerSize,     ///< A goal fails if a constant is increased by one.
    SpecificationChanged, ///< The fix changes the goals or the environment, although it would work without that change.
    LostThread,           ///< A thread no longer performs any action, store or assertion.
    LostConcurrency,      ///< Two threads can no longer work concurrently.
    DeadCode,             ///< A statement or an assertion of the passing runs is still there, but never runs.
    LostAction,           ///< A thread no longer does an action, or no longer with some value.
    LostWork,             ///< A thread no longer stores to a variable, checks an assertion or uses some lock.
    LostSynchronization,  ///< A thread no longer acquires a lock or waits, and no new synchronization replaces that.
    LostRead,
    LostCase,   ///< Code or a choice that only failing runs reached is now unreachable, or newly added code never runs.
    NewSignal,  ///< A thread signals at more places. How many signals suffice may depend on the number of threads.
    NewRace,    ///< A variable that had no data race now has one.
    NewOverlap, ///< Two actions or accesses that used to be mutually exclusive can now be enabled together.
    LostRun,    ///< A passing run without preemption is lost.
    LostOutcome, ///< The events of one thread in a passing run, or a variable's final value, are no longer possible.
    NewRun,
    NoPassingRun,
    Undecided, ///< There are too many states or values to compare.
  };
  Kind kind = Kind::Undecided;
  std::string description;
};

/// Suggests a goal that would show whether a difference matters.
struct MissingGoal {
  enum class Kind : uint8_t {
    Reaches,    ///< The event happened in a passing run, and is now impossible.
    Never,      ///< The event happened in no passing run, and is now possible.
    Eventually, ///< A run can now avoid the event.
    Order,      ///< The event is still possible, but now occurs in different runs or in a different order.
  };
  Kind kind = Kind::Order;
  std::string eventText;     ///< The event, as a run prints it.
  std::string reachesTarget; ///< The event written as the target of a `reaches` goal, such as `[n == 2]`. May be empty.
};

struct Comparison {
  std::vector<Difference> differences;
  std::optional<MissingGoal> missingGoal = {};

  /// Adds a difference, and keeps the list sorted by kind.
  void addDifference(Difference::Kind kind, std::string sentence);
  bool hasDifferenceOfKind(llvm::ArrayRef<Difference::Kind> kinds) const;
  /// Returns true if no difference was found, so the fix provably preserves the passing runs (see FixJudge.h).
  bool isVerified() const { return differences.empty(); }
  std::vector<std::string> descriptions() const;
};

/// The sentence with which a report states what was proved about a verified fix.
constexpr llvm::StringLiteral ClaimOfVerifiedFix =
    "each run does the work of a passing run, and all that the threads did in those is kept";

} // namespace tenon

#endif // TENON_REPAIR_JUDGE_COMPARISON_H
