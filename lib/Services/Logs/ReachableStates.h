//===- ReachableStates.h - Where a log may begin --------------------------===//

#ifndef TENON_LIB_SERVICES_LOGS_REACHABLESTATES_H
#define TENON_LIB_SERVICES_LOGS_REACHABLESTATES_H

#include "Subject.h"

#include "llvm/ADT/StringSet.h"

#include <deque>

namespace tenon::logs {

/// Enumerates the reachable states of a system lazily, breadth first. There may be infinitely many.
class ReachableStates {
public:
  explicit ReachableStates(Subject &system);

  bool isDone() const { return pending.empty(); }
  /// Returns the next state, with a run to it from an initial state.
  NodeRef next();
  size_t size() const { return seen.size(); }

private:
  void add(const Row &state, Node *parent, const Move *move = nullptr);
  void expand(Node &node);

  Subject &subject;
  std::deque<NodeRef> pending;
  llvm::StringSet<> seen;
  StateKey key;
};

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_REACHABLESTATES_H
