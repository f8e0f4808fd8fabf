//===- ReachableStates.h - Where a log may begin --------------------------===//

#ifndef TENON_LIB_SERVICES_LOGS_REACHABLESTATES_H
#define TENON_LIB_SERVICES_LOGS_REACHABLESTATES_H

#include "ValidationContext.h"

#include "llvm/ADT/StringSet.h"

#include <deque>

namespace tenon::logs {

/// Enumerates the reachable states of a system lazily, breadth first. There may be infinitely many.
class ReachableStates {
public:
  explicit ReachableStates(ValidationContext &system);

  bool isDone() const { return worklist.empty(); }
  /// Returns the next state, with a run to it from an initial state.
  NodeRef next();
  size_t size() const { return seenKeys.size(); }

private:
  void add(const Row &state, Node *parent, const Move *move = nullptr);
  void expand(Node &node);

  ValidationContext &context;
  std::deque<NodeRef> worklist;
  llvm::StringSet<> seenKeys;
  StateKey scratchKey;
};

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_REACHABLESTATES_H
