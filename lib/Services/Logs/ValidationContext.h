//===- ValidationContext.h - A system prepared for log validation ---------===//

#ifndef TENON_LIB_SERVICES_LOGS_VALIDATIONCONTEXT_H
#define TENON_LIB_SERVICES_LOGS_VALIDATIONCONTEXT_H

#include "Events.h"
#include "GoalMonitors.h"
#include "Layer.h"
#include "LogProgress.h"

#include "tenon/Check/Goals/SourceRuns.h"
#include "tenon/Support/Tuning.h"

namespace tenon::logs {

/// A system lowered to programs, with the monitors of its goals. A system of FSP processes also keeps its network of
/// LTSs.
struct LoweredLogSystem {
  ProgramSystem programs;
  std::shared_ptr<const Network> network;
  std::vector<Watcher> watchers;
  std::vector<Rational>
      numericConstants; ///< The constants in the system's terms, around which input values are sampled.
  std::vector<std::string> unmonitoredGoalNotes; ///< A message for each goal that has no effective monitor, so that a
                                                 ///< log could violate it unnoticed.
  bool forbidsDeadlock =
      false; ///< True if a goal forbids deadlocks, and the system has no `bound` that could cause a spurious one.
};
llvm::Expected<LoweredLogSystem> lowerWithMonitors(llvm::StringRef system, Lowering &lowering, bool isOpen);

/// The lowered system, with the parser, stepper and monitors that all searches of its logs share.
struct Follower::ValidationContext : LoweredLogSystem {
  ValidationContext(LoweredLogSystem translated, Lowering &source, FollowOptions wanted, bool open)
      : LoweredLogSystem(std::move(translated)), lowering(source), options(std::move(wanted)), isOpenSystem(open) {}

  /// Returns the system in the form that the reference interpreter needs.
  std::optional<SystemModel> sourceSystem() const;
  /// Includes these state slots in the state keys from now on, even where they are dead. Returns true if any is new.
  bool addSlotsToKeys(const llvm::BitVector &slots);

  Lowering &lowering;
  const FollowOptions options;
  const bool isOpenSystem;
  Rules rules{programs, watchers, options.unloggedActions};
  Stepper stepper{rules, numericConstants, tuning::MaxEnumeratedUnloggedValues};
  GoalMonitors goalMonitors{stepper, watchers};
  EventParser parser{rules, lowering.theModel()};
  llvm::BitVector slotsAlwaysInKey = rules.monitoredSlots;
  StateKeyBuilder keyBuilder{rules, slotsAlwaysInKey, options.requiresEnd};
  LogProgress progress{lowering.theBudget()};
  bool hasSubsumedStates =
      false; ///< True if a search may have dropped a state because another one in its Layer subsumed it.
  std::vector<RawRun> acceptedRuns; ///< The runs of the accepted logs, kept for coverage.
};
using ValidationContext = Follower::ValidationContext;

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_VALIDATIONCONTEXT_H
