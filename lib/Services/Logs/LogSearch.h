//===- LogSearch.h - The search over positions and states -----------------===//

#ifndef TENON_LIB_SERVICES_LOGS_LOGSEARCH_H
#define TENON_LIB_SERVICES_LOGS_LOGSEARCH_H

#include "NeededSteps.h"

namespace tenon::logs {

/// A state belongs to the layer of its first unexplained event. The search takes turns between the last layer that has
/// work, which finds a run soon, and the first, which lets it forget the past and finds the states that cover others.
class LogSearch {
public:
  enum class Aim {
    LastSteps, ///< It stops at a run, and remembers only its end.
    WholeRun,
    AllStates ///< It finds states after the last event from which unseen steps lead to all others.
  };
  LogSearch(Subject &system, EventOrder &events, Aim wanted)
      : steps(system, events), subject(system), order(events), aim(wanted) {}

  void run(llvm::ArrayRef<Row> starts);
  /// The states that have got furthest.
  llvm::ArrayRef<NodeRef> furthest() const { return layers.back().nodes; }
  uint64_t explainedIn(const Row &state) const;

  /// So many events of a run are remembered at least.
  static constexpr uint64_t Remembered = 128;

  NeededSteps steps;
  NodeRef end; ///< The last state of a run that explains the log and violates nothing.
  NodeRef violatingEnd;
  NodeRef best; ///< The first of the furthest states with the most events.
  Budget::Limit limit = Budget::Limit::None;
  uint64_t states = 0;
  /// The log has named a variable late, so that states may have been merged which differ in it.
  bool isBlurred = false;

private:
  void add(const NeededSteps::Successor &successor, Node *parent);
  void expand(Node &node, bool mayPutOff);
  void expandIn(size_t layer);
  void forgetPast();

  Subject &subject;
  EventOrder &order;
  Aim aim;
  std::deque<Layer> layers{1};
  uint64_t firstRank = 0;
  std::deque<uint64_t> busy; ///< The ranks of layers that may have work, in ascending order.
  std::pair<uint64_t, uint64_t> bestProgress;
  llvm::SmallVector<NodeRef, 4> oldest; ///< The runs to these will be cut off next.
  unsigned observedCount = 0;
  bool hasMerged = false, hasNamedLate = false;
  Row row;
  StateKey key;
};

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_LOGSEARCH_H
