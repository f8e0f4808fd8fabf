//===- CompositionalRuns.h - Expanding a run of groups to components ------===//

#ifndef TENON_LIB_CORE_SEARCH_COMPOSITIONALRUNS_H
#define TENON_LIB_CORE_SEARCH_COMPOSITIONALRUNS_H

#include "CompositionalGroup.h"

#include <list>

namespace tenon::detail {

/// Turns a run of groups into a run of the components. It splits the groups, the latest first, so that it always has a
/// run of some intermediate network of the reduction. The run says which labels a group must do and how it must end,
/// and a search of the group's two parts finds how they do that.
class RunRefiner {
public:
  enum class Ending {
    Error,    ///< A group that is in ERROR has a part in ERROR.
    Deadlock, ///< Nothing can move.
    Rest,     ///< Only the end mark is possible.
    SameState ///< Each group is in the state that the run says. This needs Group::stateOf.
  };

  /// `made` has all composed groups, in the order in which they replaced their parts.
  RunRefiner(const CommonAlphabet &alphabet, llvm::ArrayRef<GroupRef> made, WorkMeter &workMeter);

  /// Begins a run of these groups, which together have all components.
  void begin(llvm::ArrayRef<const Group *> groups);
  /// Adds a step of some of these groups, given by index. The divergence mark stands for at least one hidden step.
  void add(Action action, llvm::ArrayRef<uint32_t> movers, llvm::ArrayRef<StateId> targets);
  /// Returns the run of the components up to the first ERROR, or nullopt if the budget runs out.
  std::optional<SafetySearch::Finding> refine(Ending ending);

  /// The state of each component. A run starts from these states, and updates them.
  std::vector<StateId> states;

private:
  struct Event {
    Action action;
    /// The targets of the components known so far to move.
    llvm::SmallVector<std::pair<uint32_t, StateId>, 2> targets = {};
  };
  using EventRef = std::list<Event>::iterator;
  /// What a group does in the run.
  struct GroupTrace {
    StateId first = Lts::initial(), last = Lts::initial();
    std::vector<EventRef> events;
  };
  /// A state of two parts after `position` events of their group, and the step into it.
  struct Node {
    StateId left, right;
    uint32_t position = 0;
    size_t parent = 0;
    Action action = TauAction;
    bool leftMoves = false, rightMoves = false;
  };

  GroupTrace &traceOf(const Group *group) { return groupTraces.find(group)->second; }
  void countRefusals(const Group &group, int change);
  bool isEnd(const Group &group, const Node &node, Ending ending);
  std::optional<std::vector<Node>> pathOfParts(const Group &group, Ending ending);
  void distributeToParts(const Group &group, llvm::ArrayRef<Node> path);

  const CommonAlphabet &common;
  llvm::ArrayRef<GroupRef> history;
  WorkMeter &meter;
  PairSteps steps;
  std::vector<const Group *> topLevelGroups;
  std::list<Event> events;
  /// The role of each group. The null key stands for any missing right part.
  llvm::DenseMap<const Group *, GroupTrace> groupTraces;
  std::vector<int> refusals; ///< For each action, the number of groups that refuse it at the end of the run.
};

} // namespace tenon::detail

#endif // TENON_LIB_CORE_SEARCH_COMPOSITIONALRUNS_H
