//===- CompositionalRuns.h - Expanding a run of groups to components ------===//

#ifndef TENON_LIB_CORE_SEARCH_COMPOSITIONALRUNS_H
#define TENON_LIB_CORE_SEARCH_COMPOSITIONALRUNS_H

#include "CompositionalGroup.h"

#include <list>

namespace tenon::detail {

/// Expands a run of minimized groups to a run of the original components. It undoes the compositions, the latest first.
/// For each group, the current run says which labels the group must perform and how it must end, and a search of the
/// product of its two parts finds matching steps.
class RunRefiner {
public:
  enum class Ending {
    Error,         ///< The run ends in ERROR, so each group in ERROR must have a part in ERROR.
    Deadlock,      ///< The run ends in a state where no step is possible.
    ValidEndState, ///< The run ends in a valid end state, where only the end mark is possible.
    SameState      ///< Each group ends in exactly the state that the given run ends in. This needs Group::stateOfPair.
  };

  /// `made` has all composed groups, in the order in which they replaced their parts.
  RunRefiner(const CommonAlphabet &alphabet, llvm::ArrayRef<GroupRef> made, WorkMeter &workMeter);

  /// Begins a run of these groups, which together have all components.
  void begin(llvm::ArrayRef<const Group *> groups);
  /// Appends a step to the run, in which the groups with the indices `movers` go to `targets`. The action
  /// CommonAlphabet::divergenceMark() means at least one hidden step.
  void appendStep(Action action, llvm::ArrayRef<uint32_t> movers, llvm::ArrayRef<StateId> targets);
  /// Returns the run of the components up to the first ERROR, or nullopt if the budget runs out.
  std::optional<SafetySearch::Finding> refine(Ending ending);

  /// The state of each component. A run starts from these states, and updates them.
  std::vector<StateId> states;

private:
  struct Event {
    Action action;
    /// The components that are known so far to move in this event, each with its target state.
    llvm::SmallVector<std::pair<uint32_t, StateId>, 2> targets = {};
  };
  using EventRef = std::list<Event>::iterator;
  /// What a group does in the run.
  struct GroupTrace {
    StateId first = Lts::initial(), last = Lts::initial();
    std::vector<EventRef> events;
  };
  /// A search node: the states of a group's two parts after `completedEventCount` events of the group, and the step
  /// that led there.
  struct Node {
    StateId left, right;
    uint32_t completedEventCount = 0;
    size_t parent = 0;
    Action action = TauAction;
    bool leftMoves = false, rightMoves = false;
  };

  GroupTrace &traceOf(const Group *group) { return groupTraces.find(group)->second; }
  void countRefusals(const Group &group, int change);
  bool satisfiesEnding(const Group &group, const Node &node, Ending ending);
  std::optional<std::vector<Node>> pathOfParts(const Group &group, Ending ending);
  void distributeToParts(const Group &group, llvm::ArrayRef<Node> path);

  const CommonAlphabet &commonAlphabet;
  llvm::ArrayRef<GroupRef> history;
  WorkMeter &meter;
  PairSteps steps;
  std::vector<const Group *> topLevelGroups;
  std::list<Event> events;
  /// The events and the first and last state of each group in the run. The null key is used for any missing right part.
  llvm::DenseMap<const Group *, GroupTrace> groupTraces;
  std::vector<int>
      refusalCountOfAction; ///< For each action, the number of groups that refuse it at the end of the run.
};

} // namespace tenon::detail

#endif // TENON_LIB_CORE_SEARCH_COMPOSITIONALRUNS_H
