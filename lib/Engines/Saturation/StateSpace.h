//===- StateSpace.h - A network under one order of variables --------------===//

#ifndef TENON_LIB_ENGINES_SATURATION_STATESPACE_H
#define TENON_LIB_ENGINES_SATURATION_STATESPACE_H

#include "Saturator.h"

#include "tenon/Core/Search/Compose.h"

namespace tenon::diagram {

/// The symbolic state space of a network of LTSs: a Saturator with the operations that need the network's events.
class StateSpace final : public Saturator {
public:
  StateSpace(std::shared_ptr<const Encoding> encoding, Order order, Meter &meter, size_t firstCollectionBytes);

  const Variable &variableAt(uint32_t level) const { return encoding->variables[order[level - 1]]; }
  Point initial() const { return Point(height()); }
  /// Returns the state of each component.
  std::vector<StateId> configuration(const Point &point) const;

  Node reachAll() override { return reach(initial()); }
  /// Returns the states that are reachable from a state.
  Node reach(const Point &from) { return closure(forest.singleton(from)); }
  /// Returns the states of `within` that have a path inside it to one of `targets`.
  Node reachBackward(Node targets, Node within);
  /// Returns some path from `from` to `to`, which must be in reachableFrom(from).
  std::vector<Step> path(const Point &from, Point to);

  /// Returns the union of `singles` as a relation. They describe the steps or the enabling conditions of some events. If `isLow` says that these have low priority, the relation excludes the states in which a high-priority event is enabled.
  RelationId relationOf(llvm::ArrayRef<Relations::Choice> singles, bool isLow,
                        Relations::Mode mode = Relations::Mode::Forward);
  /// Returns the states of a set in which none of the events selected by `isMeant` is enabled.
  Node withoutSteps(Node set, llvm::function_ref<bool(const Event &)> isMeant);
  Node withoutFailures(Node set);
  Node withoutConditions(Node set, llvm::ArrayRef<Conjunction> conditions);

  /// failingStep() returns a step from `point` to ERROR. takeAnyStep() returns a step to an ordinary state, and stores that state in `point`. Such a step must exist.
  Step failingStep(const Point &point) const;
  Step anyStep(Point &point) const;

  const std::shared_ptr<const Encoding> encoding;
  Relations relations;

private:
  void addEvents(Relations::Mode mode);
  bool holds(const Conjunction &condition, const Point &point) const;
  Step stepOf(const Event &event, const Point &target) const;

  Relations::Choice highPriorityEnabled = Never;
  bool hasBackwardRelations = false;
};

} // namespace tenon::diagram

#endif // TENON_LIB_ENGINES_SATURATION_STATESPACE_H
