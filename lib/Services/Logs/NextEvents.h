//===- NextEvents.h - Which events can still follow in a session ----------===//

#ifndef TENON_LIB_SERVICES_LOGS_NEXTEVENTS_H
#define TENON_LIB_SERVICES_LOGS_NEXTEVENTS_H

#include "ValidationContext.h"

#include <set>

namespace tenon::logs {

/// Detects that a session's states need not be stored, because either no event can follow them, or exactly the same
/// events as at the start of the model. Whether the session counts as finished is decided by `EndingClassifier`.
class NextEvents {
public:
  enum Kind {
    Unknown,
    SameAsInitial,  ///< The same event sequences can follow as from the model's initial states.
    NoEventPossible ///< No event can follow, after either termination or deadlock.
  };
  explicit NextEvents(ValidationContext &system);

  /// Classifies a set of states. Explores only a few dozen states.
  Kind classify(llvm::ArrayRef<NodeRef> states);
  /// Returns the names of the actions that can be the next event. Explores only a few dozen states, so it may miss
  /// some.
  std::vector<std::string> nextActions(llvm::ArrayRef<NodeRef> states);

private:
  using StateKeySet = std::set<std::string>;

  std::string keyOf(const Row &row);
  /// Returns the keys of the states that unlogged steps reach from `rows` and in which an event may be enabled. Returns
  /// nullopt if there are too many states to explore, or if a step reads an unspecified value or was skipped.
  std::optional<StateKeySet> eventEnablingStatesFrom(std::vector<Row> rows);

  ValidationContext &context;
  std::optional<StateKeySet> initialEventEnablingStates;
  std::map<StateKeySet, Kind> kindCache;
};

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_NEXTEVENTS_H
