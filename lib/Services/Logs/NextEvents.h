//===- NextEvents.h - Which events can still follow in a session ----------===//

#ifndef TENON_LIB_SERVICES_LOGS_NEXTEVENTS_H
#define TENON_LIB_SERVICES_LOGS_NEXTEVENTS_H

#include "Subject.h"

#include <set>

namespace tenon::logs {

/// Detects the sets of states that need not be stored, because the events that can follow them are known anyway.
/// `EndingClassifier` decides whether a session is finished.
class NextEvents {
public:
  enum Kind {
    Unknown,
    SameAsInitial, ///< The same logs can follow as in the initial states.
    Ended          ///< No event can follow, after either termination or deadlock.
  };
  explicit NextEvents(Subject &system);

  /// Classifies a set of states. Explores only a few dozen states.
  Kind of(llvm::ArrayRef<NodeRef> states);
  /// Returns the names of the actions that can be the next event, as far as a few dozen states show.
  std::vector<std::string> nextActions(llvm::ArrayRef<NodeRef> states);

private:
  using Keys = std::set<std::string>;

  std::string keyOf(const Row &row);
  /// Returns the states that unlogged steps lead to and in which an event may happen, or nullopt if they are hard to
  /// find.
  std::optional<Keys> readyStatesFrom(std::vector<Row> rows);

  Subject &subject;
  std::optional<Keys> initialReadyStates;
  std::map<Keys, Kind> cache;
};

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_NEXTEVENTS_H
