//===- CompositionalGroup.h - Components that have become one ---*- C++ -*-===//
//
// All LTSs here are over one alphabet: the labels of the network, and two marks. The end mark is a loop of a
// component's END and idle states and takes part in composition like a label that all components with such states
// share, so that a group offers it when all of these rest. The divergence mark is a loop of states that move silently
// for ever and silently nowhere else; it belongs to each component alone.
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

/// What has to be preserved.
struct ReductionGoals {
  bool deadlock = true;
  bool error = true;
  /// If not empty: the actions that are never hidden. Infinite runs are then preserved, so every silent cycle is
  /// marked.
  llvm::BitVector seen = {};

  bool keepsRuns() const { return !seen.empty(); }
};

/// The labels and components of a network as the reduction sees them.
class CommonAlphabet {
public:
  /// With a cover, the end mark is a loop that nobody shares, so that a group offers it when one of the members stands
  /// as the cover asks.
  explicit CommonAlphabet(const Network &source, RestRule::Cover cover = {});

  const Network &network() const { return net; }
  const Alphabet &alphabet() const { return actions; }
  Action endMark() const { return labelCount + 1; }
  Action divergenceMark() const { return labelCount + 2; }
  Action markCount() const { return labelCount + 3; } ///< Actions in all, tau included.
  /// The network's label of an action that is no mark.
  LabelId label(Action action) const { return names.label(action); }
  std::optional<Action> action(LabelId label) const { return names.find(label); }
  /// A component over this alphabet, not minimized.
  Lts component(uint32_t index) const;
  /// Its labels and, if it counts, the end mark.
  std::vector<Action> labelsOf(uint32_t index) const;

private:
  bool sharesEndMark(uint32_t index) const { return cover.empty() && rule.isPossible() && rule.constrains(index); }

  const Network &net;
  Alphabet names;   ///< Of the network.
  Alphabet actions; ///< Numbers instead of names, and the marks.
  Action labelCount;
  RestRule rule;
  RestRule::Cover cover;
};

/// Whether a state with these transitions has neither a silent step nor the divergence mark.
inline bool isStable(llvm::ArrayRef<Transition> row, const CommonAlphabet &common) {
  return row.empty() || (row.front().action != TauAction && row.back().action != common.divergenceMark());
}

inline uint64_t pairOf(StateId left, StateId right) {
  return uint64_t(left) << 32 | right;
}

/// A hash, of which sums can stand for sets.
inline uint64_t scattered(uint64_t value) {
  value = (value + 1) * 0x9e3779b97f4a7c15u;
  value = (value ^ value >> 32) * 0xff51afd7ed558ccdu;
  return value ^ value >> 32;
}

/// What becomes of a label that cannot happen any more.
constexpr Action Blocked = ~Action(0);

/// What a composition does with a label of its parts.
struct LabelFate {
  Action label;
  Action becomes; ///< Itself, tau, Blocked, or a label that no other group can tell from it.
  bool isShared;  ///< Both parts have it.
  friend bool operator==(const LabelFate &, const LabelFate &) = default;
};

/// A component as it is, or one or two groups that have been composed, relabelled and minimized.
struct Group {
  struct Label {
    Action action;
    Action twin = Blocked; ///< The least label with the very same transitions, or Blocked if it has none.
    size_t transitions = 0;
  };

  std::optional<uint32_t> component;
  std::shared_ptr<const Group> left, right;
  std::vector<LabelFate> fates;
  std::vector<Label> labels; ///< They ascend, and the end mark is among them if it is shared.
  Lts lts;
  bool hasError = false;
  bool hasStableState = false;
  bool isRestrained = false; ///< It lacks steps of its parts that the other groups never allow.
  /// Where infinite runs are preserved: the state of `lts` for each pairOf() states of the parts.
  llvm::DenseMap<uint64_t, StateId> stateOf;

  size_t size() const { return lts.stateCount() + lts.transitionCount(); }
  /// It must have the action.
  const Label &label(Action action) const;
};
using GroupRef = std::shared_ptr<const Group>;

/// The steps of the parts of one group at a time. A missing right part stays in state 0.
class PairSteps {
public:
  explicit PairSteps(const CommonAlphabet &common);
  /// This takes time for the group's labels only.
  void turnTo(const Group &group);

  Action becomes(Action action) const { return fates[action].becomes; }
  /// Calls `emit(action, leftMoves, rightMoves, leftTarget, rightTarget)` with the actions as the parts call them.
  /// ErrorState as one target means that the pair goes to ERROR. Returns how many transitions it has looked at.
  template <typename Emit> size_t expand(StateId l, StateId r, Emit emit) const {
    llvm::ArrayRef<Transition> leftRow = left->successors(l), rightRow;
    if (right)
      rightRow = right->successors(r);
    const Transition *other = rightRow.begin();
    auto rightAloneBelow = [&](Action bound) {
      for (; other != rightRow.end() && other->action < bound; ++other)
        if (const LabelFate &fate = fates[other->action]; !fate.isShared && fate.becomes != Blocked)
          emit(other->action, false, true, l, other->target);
    };
    for (const Transition &t : leftRow) {
      const LabelFate &fate = fates[t.action];
      if (fate.becomes == Blocked)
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
  std::vector<LabelFate> fates; ///< By action.
};

/// Other groups that share labels with one that is being made.
struct Neighbors {
  std::vector<const Group *> groups;
  const llvm::BitVector *blocked = nullptr; ///< By action: their transitions that do not count.
};

/// Makes groups.
class GroupBuilder {
public:
  GroupBuilder(const CommonAlphabet &alphabet, ReductionGoals goals, const Budget &budget);

  GroupRef leaf(uint32_t component);
  /// Returns null if the budget runs out, or if the product has more than `cap` states and transitions. `right` may be
  /// null. The `neighbors` restrain the product.
  GroupRef combine(GroupRef left, GroupRef right, std::vector<LabelFate> fates, const Neighbors &neighbors, size_t cap);

  const CommonAlphabet &common;
  ReductionGoals wants; ///< A goal may be dropped at any time.
  WorkMeter meter;
  CompositionalStatistics statistics;
  SearchStatistics totals;
  bool lacksRoom = false; ///< A product has had more states than the budget allows. Another order may still do.

private:
  /// These set the group's LTS, and return false at a limit.
  bool compose(Group &group, const Neighbors &neighbors, size_t cap);
  bool minimize(Group &group);
  bool divide(Group &group, llvm::Expected<Partition> classes);
  void describe(Group &group);

  Budget cheap; ///< It spends from `meter`. Asking it costs next to nothing, so it suits many small runs.
  PairSteps steps;
  std::vector<uint32_t> positionOf; ///< By action: working space.
};

} // namespace tenon::detail

#endif // TENON_LIB_CORE_SEARCH_COMPOSITIONALGROUP_H
