//===- tenon/Repair/Judge/Comparison.h - The facts about a fix ------------===//

#ifndef TENON_REPAIR_JUDGE_COMPARISON_H
#define TENON_REPAIR_JUDGE_COMPARISON_H

#include "llvm/ADT/ArrayRef.h"
#include "llvm/ADT/StringRef.h"

#include <optional>
#include <string>
#include <vector>

namespace tenon {

/// One way in which a fix departs from the claim of FixJudge.h.
struct Difference {
  /// A report has them in this order.
  enum class Kind : uint8_t {
    GhostRead,           ///< The program now reads a variable that only goals and assertions read.
    GhostStore,          ///< It stores to such a variable in other ways.
    GhostTest,           ///< A condition that concerns only an assertion or such a store has changed.
    LargerSize,          ///< A goal fails if a constant is larger by one.
    OtherQuestion,       ///< The goals or the environment have changed, although the fix works without that.
    LostThread,          ///< A thread does no work any more.
    LostConcurrency,     ///< Two threads can no longer be at work together.
    DeadCode,            ///< A statement or an assertion of the passing runs is still there, but never runs.
    LostAction,          ///< A thread no longer does an action, or no longer with some value.
    LostWork,            ///< It no longer stores to a variable, checks an assertion or uses some lock.
    LostSynchronization, ///< It no longer takes a lock, or no longer waits, and does so in no new way.
    LostRead,
    LostCase,    ///< A thread is kept from a case that only failing runs had, or new code never runs.
    NewSignal,   ///< A thread signals at more places. How many signals are enough may depend on the number of threads.
    NewRace,     ///< Accesses to a variable can overlap, and it had no data race before.
    NewOverlap,  ///< Other work can overlap that could not before.
    LostRun,     ///< A passing run without preemption is lost.
    LostOutcome, ///< So is what one thread did in a passing run, or a final value.
    NewRun,
    NoPassingRun,
    Undecided, ///< There are too many states or values to compare.
  };
  Kind kind = Kind::Undecided;
  std::string sentence;
};

/// Says which goal would show whether a difference matters.
struct MissingGoal {
  enum class Kind : uint8_t {
    Reaches,    ///< The event happened in a passing run, and is now impossible.
    Never,      ///< It happened in none, and is now possible.
    Eventually, ///< A run can now do without it.
    Order,      ///< It now comes in other runs or at other times.
  };
  Kind kind = Kind::Order;
  std::string event;  ///< It is as a run shows it.
  std::string target; ///< It is as in RunEvent.
};

struct Comparison {
  std::vector<Difference> differences;
  std::optional<MissingGoal> missingGoal = {};

  /// Keeps the differences in the order of their kinds.
  void add(Difference::Kind kind, std::string sentence);
  bool has(llvm::ArrayRef<Difference::Kind> kinds) const;
  /// Whether the claim is proved.
  bool isVerified() const { return differences.empty(); }
  std::vector<std::string> sentences() const;
};

/// The claim, as a report states it.
constexpr llvm::StringLiteral ClaimOfVerifiedFix =
    "each run does the work of a passing run, and all that the threads did in those is kept";

} // namespace tenon

#endif // TENON_REPAIR_JUDGE_COMPARISON_H
