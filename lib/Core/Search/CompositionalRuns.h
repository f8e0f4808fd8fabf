//===- CompositionalRuns.h - From groups back to components -----*- C++ -*-===//

#ifndef TENON_LIB_CORE_SEARCH_COMPOSITIONALRUNS_H
#define TENON_LIB_CORE_SEARCH_COMPOSITIONALRUNS_H

#include "CompositionalGroup.h"

#include <list>

namespace tenon::detail {

/// Turns a run of groups into a run of the components. It takes the groups apart, the latest first, so that at each
/// moment it has a run of a network that the reduction has passed through. The run says which labels a group has to do
/// and how it has to end, and a search of the two parts finds how they do that.
class RunRefiner {
public:
  enum class Ending {
    Error,    ///< A group that is in ERROR has a part that is.
    Deadlock, ///< Nothing can move.
    Rest,     ///< Nothing but the end mark can.
    SameState ///< Each group is in the state that the run says. This needs Group::stateOf.
  };

  /// `made` has all groups that are no components, in the order in which they took the place of their parts.
  RunRefiner(const CommonAlphabet &alphabet, llvm::ArrayRef<GroupRef> made, WorkMeter &workMeter);

  /// Begins a run of these groups, which together have all components.
  void begin(llvm::ArrayRef<const Group *> groups);
  /// Adds a step of some of them, by their indices. The divergence mark stands for at least one hidden step.
  void add(Action action, llvm::ArrayRef<uint32_t> movers, llvm::ArrayRef<StateId> targets);
  /// Returns the run of the components up to the first ERROR, or nullopt if the budget runs out.
  std::optional<SafetySearch::Finding> refine(Ending ending);

  /// Of the components. A run begins here, and moves them on.
  std::vector<StateId> states;

private:
  struct Event {
    Action action;
    llvm::SmallVector<std::pair<uint32_t, StateId>, 2> targets = {}; ///< Of the components known so far to move.
  };
  using EventRef = std::list<Event>::iterator;
  /// What a group does in the run.
  struct Role {
    StateId first = Lts::initial(), last = Lts::initial();
    std::vector<EventRef> events;
  };
  /// A state of two parts after so many events of their group, and the step into it.
  struct Node {
    StateId left, right;
    uint32_t position = 0;
    size_t parent = 0;
    Action action = TauAction;
    bool leftMoves = false, rightMoves = false;
  };

  Role &roleOf(const Group *group) { return roles.find(group)->second; }
  void countRefusals(const Group &group, int change);
  bool isEnd(const Group &group, const Node &node, Ending ending);
  std::optional<std::vector<Node>> pathOfParts(const Group &group, Ending ending);
  void handToParts(const Group &group, llvm::ArrayRef<Node> path);

  const CommonAlphabet &common;
  llvm::ArrayRef<GroupRef> history;
  WorkMeter &meter;
  PairSteps steps;
  std::vector<const Group *> outermost;
  std::list<Event> events;
  llvm::DenseMap<const Group *, Role> roles; ///< Null stands for each missing right part.
  std::vector<int> refusals;                 ///< By action: how many groups refuse it at the end of the run.
};

} // namespace tenon::detail

#endif // TENON_LIB_CORE_SEARCH_COMPOSITIONALRUNS_H
