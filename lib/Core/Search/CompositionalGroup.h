//===- CompositionalGroup.h - Composed and minimized subsystems -----------===//
//
// All LTSs here are over one alphabet: the labels of the network, and two artificial actions called marks. The *end
// mark* is a self-loop on a component's END and idle states. All components with such states synchronize on it, so a
// group offers it when all of them are in such a state. The *divergence mark* is a self-loop on states that are on a
// silent cycle which no silent step leaves. It never synchronizes.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CORE_SEARCH_COMPOSITIONALGROUP_H
#define TENON_LIB_CORE_SEARCH_COMPOSITIONALGROUP_H

#include "tenon/Core/Lts/Minimize.h"
#include "tenon/Core/Lts/Network.h"
#include "tenon/Core/Search/Compositional.h"
#include "tenon/Support/WorkMeter.h"

#include "llvm/ADT/BitVector.h"
#include "llvm/ADT/DenseMap.h"

#include <memory>
#include <optional>
#include <utility>
#include <vector>

namespace tenon::detail {

/// The properties that the reduction must preserve.
struct ReductionGoals {
  bool deadlock = true;
  bool error = true;
  /// The actions that must never be hidden. If there are any, minimization also preserves infinite runs, by putting the
  /// divergence mark on every silent cycle.
  llvm::BitVector neverHiddenActions = {};

  bool keepsInfiniteRuns() const { return !neverHiddenActions.empty(); }
};

/// One alphabet for all components of a network during compositional minimization. It has the network's labels and two
/// artificial actions, which mark valid end states and divergence.
class CommonAlphabet {
public:
  /// If `clause` is given (see RestRule.h), the end mark does not synchronize. A group then offers it when one of its
  /// components has the status that the clause lists.
  explicit CommonAlphabet(const Network &source, RestRule::StatusClause clause = {});

  const Network &network() const { return net; }
  const Alphabet &alphabet() const { return numberedAlphabet; }
  Action endMark() const { return labelCount + 1; }
  Action divergenceMark() const { return labelCount + 2; }
  Action actionCount() const { return labelCount + 3; } ///< The number of all actions, including tau.
  /// Returns the network's label for an action other than endMark() and divergenceMark().
  LabelId label(Action action) const { return networkAlphabet.label(action); }
  std::optional<Action> action(LabelId label) const { return networkAlphabet.find(label); }
  /// Returns a component over this alphabet, not minimized.
  Lts component(uint32_t index) const;
  /// Returns the alphabet of a component, including endMark() if the component synchronizes on it.
  std::vector<Action> labelsOf(uint32_t index) const;

private:
  bool sharesEndMark(uint32_t index) const {
    return statusClause.empty() && restRule.isSatisfiable() && restRule.restrictsStatusOf(index);
  }

  const Network &net;
  Alphabet networkAlphabet;  ///< The network's alphabet.
  Alphabet numberedAlphabet; ///< The actions of `networkAlphabet`, named by their numbers, followed by the two marks.
  Action labelCount;
  RestRule restRule;
  RestRule::StatusClause statusClause;
};

/// Returns true if a state with these transitions has neither a silent step nor the divergence mark.
inline bool isStable(llvm::ArrayRef<Transition> row, const CommonAlphabet &common) {
  return row.empty() || (row.front().action != TauAction && row.back().action != common.divergenceMark());
}

inline uint64_t packStatePair(StateId left, StateId right) {
  return uint64_t(left) << 32 | right;
}

/// Hashes a value, so that a sum of hashes can serve as the hash of a set.
inline uint64_t hashForSums(uint64_t value) {
  value = (value + 1) * 0x9e3779b97f4a7c15u;
  value = (value ^ value >> 32) * 0xff51afd7ed558ccdu;
  return value ^ value >> 32;
}

/// The pseudo-action to which a label is mapped once it is known to be impossible.
constexpr Action Blocked = ~Action(0);

/// How one label is renamed when two groups of components are composed.
struct LabelMapping {
  Action label;
  Action
      newLabel;  ///< The label itself, tau, Blocked, or another label that has the same effect on all remaining groups.
  bool isShared; ///< True if both composed groups have the label, and so synchronize on it.
  friend bool operator==(const LabelMapping &, const LabelMapping &) = default;
};

/// A node of the composition tree: either one original component, or the result of composing, relabelling and
/// minimizing one or two groups (its *parts*).
struct Group {
  struct Label {
    Action action;
    Action equivalentLabel = Blocked; ///< The least label with exactly the same transitions, or Blocked if it has none.
    size_t transitionCount = 0;
  };

  std::optional<uint32_t> component;
  std::shared_ptr<const Group> left, right;
  std::vector<LabelMapping> labelMappings;
  std::vector<Label> labels; ///< The group's alphabet, sorted. Includes the end mark if the group synchronizes on it.
  Lts lts;
  bool hasError = false;
  bool hasStableState = false;
  bool isPrunedByNeighbors =
      false; ///< True if steps were dropped from the product because neighboring groups never allow them.
  /// Maps each pair of states of `left` and `right` (see packStatePair()) to its state in `lts`. Filled only if
  /// infinite runs are preserved.
  llvm::DenseMap<uint64_t, StateId> stateOfPair;

  size_t size() const { return lts.stateCount() + lts.transitionCount(); }
  /// Returns the entry of an action, which the group must have.
  const Label &label(Action action) const;
};
using GroupRef = std::shared_ptr<const Group>;

/// Generates the steps of the product of a group's `left` and `right` parts, for the group given to selectGroup(). A
/// missing right part stays in state 0.
class PairSteps {
public:
  explicit PairSteps(const CommonAlphabet &common);
  /// Switches to a group, in time proportional to its labels.
  void selectGroup(const Group &group);

  Action newLabel(Action action) const { return labelMappings[action].newLabel; }
  /// Calls `emit(action, leftMoves, rightMoves, leftTarget, rightTarget)` for each step from the state pair (l, r),
  /// with the action before relabelling. If either target is ErrorState, the pair goes to ERROR. Returns the number of
  /// transitions examined.
  template <typename Emit> size_t expand(StateId l, StateId r, Emit emit) const {
    llvm::ArrayRef<Transition> leftRow = left->successors(l), rightRow;
    if (right)
      rightRow = right->successors(r);
    const Transition *other = rightRow.begin();
    auto rightAloneBelow = [&](Action bound) {
      for (; other != rightRow.end() && other->action < bound; ++other)
        if (const LabelMapping &fate = labelMappings[other->action]; !fate.isShared && fate.newLabel != Blocked)
          emit(other->action, false, true, l, other->target);
    };
    for (const Transition &t : leftRow) {
      const LabelMapping &fate = labelMappings[t.action];
      if (fate.newLabel == Blocked)
        continue;
      rightAloneBelow(t.action);
      if (!fate.isShared)
        emit(t.action, true, false, t.target, r);
      else
        for (const Transition *u = other; u != rightRow.end() && u->action == t.action; ++u)
          emit(t.action, true, true, t.target, u->target);
    }
    rightAloneBelow(Blocked);
    return leftRow.size() + rightRow.size();
  }

private:
  const Lts *left = nullptr, *right = nullptr;
  std::vector<LabelMapping> labelMappings; ///< The mapping of each action.
};

/// The other groups that share labels with a group under construction.
struct Neighbors {
  std::vector<const Group *> groups;
  const llvm::BitVector *blockedActions =
      nullptr; ///< The actions known to be impossible, whose transitions in these groups are ignored.
};

/// Builds groups by composing and minimizing.
class GroupBuilder {
public:
  GroupBuilder(const CommonAlphabet &alphabet, ReductionGoals goals, const Budget &budget);

  GroupRef groupOfComponent(uint32_t component);
  /// Composes, relabels and minimizes two groups, or only `left` if `right` is null. Steps that the `neighbors` never
  /// allow are dropped. Returns null if the budget runs out, or if the product has more than `cap` states and
  /// transitions.
  GroupRef combine(GroupRef left, GroupRef right, std::vector<LabelMapping> labelMappings, const Neighbors &neighbors,
                   size_t cap);

  const CommonAlphabet &commonAlphabet;
  ReductionGoals activeGoals; ///< The goals that are still undecided. A goal may be dropped at any time.
  WorkMeter meter;
  CompositionalStatistics statistics;
  SearchStatistics totalCounts;
  bool exceededStateLimit =
      false; ///< True if a product had more states than the budget allows. Another order may still work.

private:
  /// compose(), minimize() and applyQuotient() set the group's LTS, and return false if a limit is reached.
  bool compose(Group &group, const Neighbors &neighbors, size_t cap);
  bool minimize(Group &group);
  bool applyQuotient(Group &group, llvm::Expected<Partition> classes);
  void summarizeGroup(Group &group);

  Budget meteredBudget; ///< A budget that spends from `meter`. Polling it costs almost nothing, so it suits many small
                        ///< runs.
  PairSteps steps;
  std::vector<uint32_t> labelPositionOfAction; ///< Scratch space, indexed by action.
};

} // namespace tenon::detail

#endif // TENON_LIB_CORE_SEARCH_COMPOSITIONALGROUP_H
