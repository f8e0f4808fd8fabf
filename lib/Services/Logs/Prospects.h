//===- Prospects.h - Whether a session is still open ----------------------===//

#ifndef TENON_LIB_SERVICES_LOGS_PROSPECTS_H
#define TENON_LIB_SERVICES_LOGS_PROSPECTS_H

#include "Subject.h"

#include <set>

namespace tenon::logs {

/// Tells which sets of states need not be stored, because the events that can follow them are known without them.
/// Whether a session is finished is for Endings to say.
class Prospects {
public:
  enum Kind {
    Unknown,
    AsAtStart, ///< The same logs can follow as in the initial states.
    Ended      ///< No event can follow, be it at a proper end or at a dead one.
  };
  explicit Prospects(Subject &system);

  /// It looks only at a few dozen states.
  Kind of(llvm::ArrayRef<NodeRef> states);
  /// The names of the actions that can be the next event, as far as a few dozen states show them.
  std::vector<std::string> nextActions(llvm::ArrayRef<NodeRef> states);

private:
  using Keys = std::set<std::string>;

  std::string keyOf(const Row &row);
  /// The states that unseen steps lead to and in which an event may happen, unless they are hard to find.
  std::optional<Keys> readyStatesFrom(std::vector<Row> rows);

  Subject &subject;
  std::optional<Keys> atStart;
  std::map<Keys, Kind> known;
};

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_PROSPECTS_H
