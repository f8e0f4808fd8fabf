//===- CompositionalReducer.h - Which groups to compose ---------*- C++ -*-===//

#ifndef TENON_LIB_CORE_SEARCH_COMPOSITIONALREDUCER_H
#define TENON_LIB_CORE_SEARCH_COMPOSITIONALREDUCER_H

#include "CompositionalGroup.h"

#include <set>

namespace tenon::detail {

/// A way to choose and make the next composition.
struct Strategy {
  enum class Order {
    FewLabels, ///< The pair whose product has few visible labels and few transitions. This keeps groups compact.
    FewStates, ///< The pair whose product has few states and few visible labels. This keeps groups similar in size.
    /// The pair in which one group shares most of its labels with the other. This lets a hub absorb the rest.
    CloseLink,
  };
  Order order;
  bool usesNeighbors;
  size_t cap = 8192; ///< The initial limit on the states and transitions of a product.
};

/// The strategies that take turns. Only one restrains, because cutting a step from one of two equivalent states keeps
/// them from being merged.
constexpr Strategy StandardStrategies[] = {
    {Strategy::Order::FewLabels, true}, {Strategy::Order::CloseLink, false}, {Strategy::Order::FewStates, false}};

/// Reduces a network to fewer and smaller groups, one composition at a time. A copy continues independently, but both
/// reuse the compositions that the other has made.
class CompositionalReducer {
public:
  /// Minimizes each component by itself, unless the budget runs out.
  explicit CompositionalReducer(GroupBuilder &groupBuilder);

  /// Replaces two groups by one. Returns false if the promising pairs are all larger than the cap, or the budget runs
  /// out.
  bool composeTwo();
  void raiseCap();

  size_t groupCount() const { return liveGroupCount; }
  std::vector<const Group *> groups() const;
  /// Returns all groups that have replaced their parts, in that order.
  llvm::ArrayRef<GroupRef> history() const { return composedGroups; }
  /// Returns true if the label was found to be impossible, or was replaced. Groups may still have transitions for it.
  bool isBlocked(Action action) const { return blocked[action]; }

  Strategy strategy = StandardStrategies[0];

private:
  static constexpr uint32_t NoSlot = ~uint32_t(0);
  /// A group takes the slot of its first part, so that groups which were declared side by side stay adjacent.
  struct Slot {
    GroupRef group;               ///< Null after a merge into another slot.
    size_t enteredAt = 0;         ///< The length of the history when the group was entered.
    size_t liveLabelCount = 0;    ///< How many of its labels are not blocked.
    size_t blockedLabelCount = 0; ///< How many blocked labels it still has transitions for.
  };
  struct Candidate {
    double score;
    uint32_t left, right;
    size_t enteredAt;
    friend auto operator<=>(const Candidate &, const Candidate &) = default;
  };
  struct Link;

  std::vector<LabelMapping> labelMappingsOf(uint32_t left, uint32_t right);
  bool areEquivalentOutside(Action a, Action b, uint32_t left, uint32_t right) const;
  void addGroup(uint32_t slot, GroupRef group);
  void removeGroup(uint32_t slot);
  void block(Action action);
  void replace(uint32_t left, uint32_t right, GroupRef group);
  void refreshStale();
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
  std::vector<std::vector<uint32_t>> slotsByAction; ///< For each action, the slots that have it, in ascending order.
  /// For each action, a hash of the slots that have it and of its Group::Label::twin in each. Labels with the same hash
  /// have the same effect on all groups.
  std::vector<uint64_t> effectHashes;
  llvm::BitVector blocked;
  std::set<uint32_t> staleSlots; ///< Slots whose groups are to be minimized again, because they have lost many labels.

  std::set<Candidate> candidates;
  llvm::DenseMap<uint64_t, uint32_t> lastWithEffect; ///< A slot that has a label with this effect on the other groups.
  Work workUntilRerating = 0; ///< The work that compositions may still take before all candidates are rated again.
  std::set<std::pair<uint32_t, uint32_t>> oversizedPairs; ///< The pairs of slots whose products exceed the cap.
  /// The compositions that any copy of this reducer has made, by their parts.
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
