//===- CompositionalGroup.h - Composed and minimized groups of components -===//
//
// All LTSs here are over one alphabet: the labels of the network, and two marks. The *end mark* is a self-loop on a
// component's END and idle states. It synchronizes like a label that all components with such states share, so a group
// offers it when all of these rest. The *divergence mark* is a self-loop on states that move silently forever, and
// silently to nowhere else. It never synchronizes.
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
  /// If not empty: the actions that are never hidden. Infinite runs are then preserved, so every silent cycle is
  /// marked.
  llvm::BitVector seen = {};

  bool keepsInfiniteRuns() const { return !seen.empty(); }
};

/// The labels and components of a network as the reduction sees them.
class CommonAlphabet {
public:
  /// With a cover (RestRule.h), the end mark does not synchronize, so a group offers it when one of its members has the
  /// status that the cover asks for.
  explicit CommonAlphabet(const Network &source, RestRule::Cover cover = {});

  const Network &network() const { return net; }
  const Alphabet &alphabet() const { return actions; }
  Action endMark() const { return labelCount + 1; }
  Action divergenceMark() const { return labelCount + 2; }
  Action actionCount() const { return labelCount + 3; } ///< The number of all actions, including tau.
  /// Returns the network's label for an action that is not a mark.
  LabelId label(Action action) const { return names.label(action); }
  std::optional<Action> action(LabelId label) const { return names.find(label); }
  /// Returns a component over this alphabet, not minimized.
  Lts component(uint32_t index) const;
  /// Returns the actions of a component, including the end mark if it shares that.
  std::vector<Action> labelsOf(uint32_t index) const;

private:
  bool sharesEndMark(uint32_t index) const { return cover.empty() && rule.isPossible() && rule.constrains(index); }

  const Network &net;
  Alphabet names;   ///< The network's alphabet.
  Alphabet actions; ///< The same actions with numbers as names, and the marks.
  Action labelCount;
  RestRule rule;
  RestRule::Cover cover;
};

/// Returns true if a state with these transitions has neither a silent step nor the divergence mark.
inline bool isStable(llvm::ArrayRef<Transition> row, const CommonAlphabet &common) {
  return row.empty() || (row.front().action != TauAction && row.back().action != common.divergenceMark());
}

inline uint64_t pairOf(StateId left, StateId right) {
  return uint64_t(left) << 32 | right;
}

/// Hashes a value, so that a sum of hashes can serve as the hash of a set.
inline uint64_t hashForSums(uint64_t value) {
  value = (value + 1) * 0x9e3779b97f4a7c15u;
  value = (value ^ value >> 32) * 0xff51afd7ed558ccdu;
  return value ^ value >> 32;
}

/// The replacement for a label that can no longer happen.
constexpr Action Blocked = ~Action(0);

/// How a composition relabels one label of its parts.
struct LabelMapping {
  Action label;
  Action newLabel; ///< The label itself, tau, Blocked, or a label that no other group can distinguish from it.
  bool isShared;   ///< True if both parts have the label.
  friend bool operator==(const LabelMapping &, const LabelMapping &) = default;
};

/// A component as it is, or one or two groups that have been composed, relabelled and minimized.
struct Group {
  struct Label {
    Action action;
    Action equivalentLabel = Blocked; ///< The least label with exactly the same transitions, or Blocked if it has none.
    size_t transitions = 0;
  };

  std::optional<uint32_t> component;
  std::shared_ptr<const Group> left, right;
  std::vector<LabelMapping> labelMappings;
  std::vector<Label> labels; ///< Sorted. Includes the end mark if that is shared.
  Lts lts;
  bool hasError = false;
  bool hasStableState = false;
  bool isRestrained = false; ///< True if it lacks steps of its parts that the other groups never allow.
  /// Where infinite runs are preserved: the state of `lts` for each pairOf() states of the parts.
  llvm::DenseMap<uint64_t, StateId> stateOf;

  size_t size() const { return lts.stateCount() + lts.transitionCount(); }
  /// Returns the entry of an action, which the group must have.
  const Label &label(Action action) const;
};
using GroupRef = std::shared_ptr<const Group>;

/// Generates the product steps of the two parts of one group at a time. A missing right part stays in state 0.
class PairSteps {
public:
  explicit PairSteps(const CommonAlphabet &common);
  /// Switches to a group, in time proportional to its labels.
  void selectGroup(const Group &group);

  Action newLabel(Action action) const { return labelMappings[action].newLabel; }
  /// Calls `emit(action, leftMoves, rightMoves, leftTarget, rightTarget)` with the actions as the parts call them.
  /// ErrorState as one target means that the pair goes to ERROR. Returns how many transitions it has looked at.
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
  const llvm::BitVector *blocked = nullptr; ///< The actions whose transitions in these groups do not count.
};

/// Builds groups by composing and minimizing.
class GroupBuilder {
public:
  GroupBuilder(const CommonAlphabet &alphabet, ReductionGoals goals, const Budget &budget);

  GroupRef leaf(uint32_t component);
  /// Returns null if the budget runs out, or if the product has more than `cap` states and transitions. `right` may be
  /// null. The `neighbors` restrain the product.
  GroupRef combine(GroupRef left, GroupRef right, std::vector<LabelMapping> labelMappings, const Neighbors &neighbors,
                   size_t cap);

  const CommonAlphabet &common;
  ReductionGoals activeGoals; ///< The goals that are still undecided. A goal may be dropped at any time.
  WorkMeter meter;
  CompositionalStatistics statistics;
  SearchStatistics totalCounts;
  bool exceededStateLimit =
      false; ///< True if a product had more states than the budget allows. Another order may still work.

private:
  /// These three set the group's LTS, and return false at a limit.
  bool compose(Group &group, const Neighbors &neighbors, size_t cap);
  bool minimize(Group &group);
  bool applyQuotient(Group &group, llvm::Expected<Partition> classes);
  void summarizeGroup(Group &group);

  Budget meteredBudget; ///< A budget that spends from `meter`. Polling it costs almost nothing, so it suits many small
                        ///< runs.
  PairSteps steps;
  std::vector<uint32_t> positionOf; ///< Scratch space, indexed by action.
};

} // namespace tenon::detail

#endif // TENON_LIB_CORE_SEARCH_COMPOSITIONALGROUP_H
