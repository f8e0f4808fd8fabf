//===- Subject.h - A system prepared for log validation -------------------===//

#ifndef TENON_LIB_SERVICES_LOGS_SUBJECT_H
#define TENON_LIB_SERVICES_LOGS_SUBJECT_H

#include "Events.h"
#include "GoalMonitors.h"
#include "Layer.h"
#include "LogProgress.h"

#include "tenon/Check/Goals/SourceRuns.h"

namespace tenon::logs {

/// A system lowered to programs, with the monitors of its goals. A system of FSP processes also keeps its network of LTSs.
struct Translation {
  ProgramSystem programs;
  std::shared_ptr<const Network> network;
  std::vector<Watcher> watchers;
  std::vector<Rational> numbers; ///< The constants in the system's terms, around which input values are sampled.
  std::vector<std::string> unmonitoredGoals; ///< A message for each goal that has no effective monitor, so that a log could violate it unnoticed.
  bool watchesDeadlock = false; ///< True if a goal forbids deadlocks, and the system has no `bound` that could cause a spurious one.
};
llvm::Expected<Translation> translate(llvm::StringRef system, Lowering &lowering, bool isOpen);

/// The lowered system, with the parser, stepper and monitors that all searches of its logs share.
struct Follower::Subject : Translation {
  Subject(Translation translated, Lowering &source, FollowOptions wanted, bool open)
      : Translation(std::move(translated)), lowering(source), options(std::move(wanted)), isOpen(open) {}

  /// Returns the system in the form that the reference interpreter needs.
  std::optional<SystemModel> leaves() const;
  /// Includes these state slots in the state keys from now on, even where they are dead. Returns true if any is new.
  bool keepSlots(const llvm::BitVector &slots);

  static constexpr uint64_t MaxUnspecifiedValues = 1 << 16;

  Lowering &lowering;
  const FollowOptions options;
  const bool isOpen;
  Rules rules{programs, watchers, options.unlogged};
  Stepper stepper{rules, numbers, MaxUnspecifiedValues};
  GoalMonitors goalMonitors{stepper, watchers};
  EventParser parser{rules, lowering.theModel()};
  llvm::BitVector keptSlots = rules.watchedSlots;
  StateKeyBuilder keys{rules, keptSlots, options.requiresEnd};
  LogProgress progress{lowering.theBudget()};
  bool hasSubsumedStates =
      false; ///< True if a search may have dropped a state because another one in its Layer subsumed it.
  std::vector<RawRun> acceptedRuns; ///< The runs of the accepted logs, kept for coverage.
};
using Subject = Follower::Subject;

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_SUBJECT_H
