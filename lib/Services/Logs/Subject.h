//===- Subject.h - A system prepared for log validation -------------------===//

#ifndef TENON_LIB_SERVICES_LOGS_SUBJECT_H
#define TENON_LIB_SERVICES_LOGS_SUBJECT_H

#include "Events.h"
#include "GoalMonitors.h"
#include "Layer.h"
#include "LogProgress.h"

#include "tenon/Check/Goals/SourceRuns.h"

namespace tenon::logs {

/// A system lowered to programs. A system of plain processes also keeps its original network.
struct Translation {
  ProgramSystem programs;
  std::shared_ptr<const Network> network;
  std::vector<Watcher> watchers;
  std::vector<Rational> numbers;             ///< The numbers that the system computes with.
  std::vector<std::string> unmonitoredGoals; ///< A sentence on each goal that a log could violate unnoticed.
  bool watchesDeadlock = false;              ///< True if a goal forbids deadlocks, and no bound can cause one.
};
llvm::Expected<Translation> translate(llvm::StringRef system, Lowering &lowering, bool isOpen);

struct Follower::Subject : Translation {
  Subject(Translation translated, Lowering &source, FollowOptions wanted, bool open)
      : Translation(std::move(translated)), lowering(source), options(std::move(wanted)), isOpen(open) {}

  /// Returns the system in the form that the reference interpreter needs.
  std::optional<SystemModel> leaves() const;
  /// Includes these slots in the state keys from now on. Returns true if any of them is new.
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
