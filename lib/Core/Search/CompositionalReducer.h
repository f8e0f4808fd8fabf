//===- CompositionalReducer.h - Which groups to compose ---------*- C++ -*-===//

#ifndef TENON_LIB_CORE_SEARCH_COMPOSITIONALREDUCER_H
#define TENON_LIB_CORE_SEARCH_COMPOSITIONALREDUCER_H

#include "CompositionalGroup.h"

#include <set>

namespace tenon::detail {

/// A heuristic for choosing and composing the next pair of groups in compositional minimization.
struct Strategy {
  enum class Order {
    FewestLabels, ///< Prefer the pair whose product has few visible labels and few transitions. This keeps groups
                  ///< compact.
    FewestStates, ///< Prefer the pair whose product has few states and few visible labels. This keeps groups similar in
                  ///< size.
    /// Prefer the pair in which one group shares most of its labels with the other. A central component then absorbs
    /// its neighbors one by one.
    MostSharedLabels,
  };
  Order order;
  bool prunesByNeighbors;
  size_t maxProductSize = 8192; ///< The initial limit on the states and transitions of a product.
};

/// The default strategies, which take turns. Only one drops the steps that neighbors never allow, because dropping a
/// step from one of two equivalent states keeps minimization from merging them.
constexpr Strategy StandardStrategies[] = {{Strategy::Order::FewestLabels, true},
                                           {Strategy::Order::MostSharedLabels, false},
                                           {Strategy::Order::FewestStates, false}};

/// Reduces a network to fewer and smaller groups of components, by composing and minimizing one pair at a time. A copy
/// of the reducer continues independently, but shares a cache of compositions with the original.
class CompositionalReducer {
public:
  /// Minimizes each component by itself, unless the budget runs out.
  explicit CompositionalReducer(GroupBuilder &groupBuilder);

  /// Composes and minimizes the most promising pair of groups. Returns false if the best pairs all exceed
  /// Strategy::maxProductSize, or the budget runs out.
  bool composeTwo();
  void raiseMaxProductSize();

  size_t groupCount() const { return liveGroupCount; }
  std::vector<const Group *> groups() const;
  /// Returns all groups that have been built from other groups and have replaced them, oldest first.
  llvm::ArrayRef<GroupRef> history() const { return composedGroups; }
  /// Returns true if the label was found to be impossible, or was merged into an equivalent label. Groups may still
  /// have transitions for it.
  bool isBlocked(Action action) const { return blockedActions[action]; }

  Strategy strategy = StandardStrategies[0];

private:
  static constexpr uint32_t NoSlot = ~uint32_t(0);
  /// A position that holds one current group. A composed group takes the position of its first part, so that components
  /// which were declared side by side stay adjacent.
  struct Slot {
    GroupRef group;                   ///< Null after a merge into another slot.
    size_t historySizeWhenFilled = 0; ///< The size of history() when the group was put into this slot.
    size_t liveLabelCount = 0;        ///< The number of the group's labels that are not blocked.
    size_t blockedLabelCount = 0;     ///< The number of blocked labels for which the group still has transitions.
  };
  struct Candidate {
    double score;
    uint32_t left, right;
    size_t historySizeWhenScored;
    friend auto operator<=>(const Candidate &, const Candidate &) = default;
  };
  struct Link;

  std::vector<LabelMapping> labelMappingsOf(uint32_t left, uint32_t right);
  bool areEquivalentOutside(Action a, Action b, uint32_t left, uint32_t right) const;
  void addGroup(uint32_t slot, GroupRef group);
  void removeGroup(uint32_t slot);
  void block(Action action);
  void replaceGroups(uint32_t left, uint32_t right, GroupRef group);
  void reminimizeStaleGroups();
  bool canHide(Action a) const;

  double scoreOf(uint32_t left, uint32_t right, const Link &link) const;
  void addCandidatesWith(uint32_t slot, bool onlyEarlier);
  void findCandidates();
  Neighbors neighborsOf(uint32_t left, uint32_t right, llvm::ArrayRef<LabelMapping> labelMappings);
  GroupRef tryCompose(uint32_t left, uint32_t right);

  GroupBuilder &builder;
  std::vector<Slot> slots;
  size_t liveGroupCount = 0, errorGroupCount = 0; ///< The numbers of groups, and of those with ERROR.
  std::vector<GroupRef> composedGroups;
  std::vector<std::vector<uint32_t>>
      slotsByAction; ///< For each action, the slots whose groups have it in their alphabet, in ascending order.
  /// For each action, a hash of the slots that have it and of its Group::Label::equivalentLabel in each. Labels that
  /// have the same effect on all groups get the same hash.
  std::vector<uint64_t> effectHashes;
  llvm::BitVector blockedActions;
  std::set<uint32_t> staleSlots; ///< Slots whose groups are to be minimized again, because they have lost many labels.

  std::set<Candidate> candidates;
  llvm::DenseMap<uint64_t, uint32_t> lastSlotOfEffectHash; ///< Maps the hash of a label's effect on the other groups to
                                                           ///< the last slot seen with such a label.
  Work workUntilRerating = 0; ///< The work that compositions may still take before all candidates are rated again.
  std::set<std::pair<uint32_t, uint32_t>> oversizedPairs; ///< The pairs of slots whose products exceed the cap.
  /// The compositions that any copy of this reducer has made, keyed by the two composed groups.
  std::shared_ptr<llvm::DenseMap<std::pair<const Group *, const Group *>, std::weak_ptr<const Group>>> compositionCache;
};

/// Like the public searchCompositional(), with custom goals and strategies. The network must have components, and
/// neither priority nor an observer.
SafetySearch searchCompositional(const Network &network, const SafetyOptions &options, ReductionGoals goals,
                                 llvm::ArrayRef<Strategy> strategies, const Budget &budget,
                                 CompositionalStatistics *statistics);

/// Like the public project(), with custom strategies.
ProjectedNetwork project(const Network &network, llvm::ArrayRef<LabelId> seen, uint64_t maxStates,
                         llvm::ArrayRef<Strategy> strategies, const Budget &budget);

} // namespace tenon::detail

#endif // TENON_LIB_CORE_SEARCH_COMPOSITIONALREDUCER_H
