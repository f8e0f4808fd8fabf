//===- StateSpace.h - A network under one order of variables --------------===//

#ifndef TENON_LIB_ENGINES_SATURATION_STATESPACE_H
#define TENON_LIB_ENGINES_SATURATION_STATESPACE_H

#include "Saturator.h"

#include "tenon/Core/Search/Compose.h"

namespace tenon::diagram {

/// The symbolic state space of a network of LTSs: a Saturator with the operations that need the network's events.
class StateSpace final : public Saturator {
public:
  StateSpace(std::shared_ptr<const Encoding> encoding, VariableOrder order, Meter &meter, size_t firstCollectionBytes);

  const Variable &variableAt(uint32_t level) const { return encoding->variables[order[level - 1]]; }
  StateVector initial() const { return StateVector(levelCount()); }
  /// Returns the state of each component.
  std::vector<StateId> componentStatesOf(const StateVector &point) const;

  Node computeReachableStates() override { return reachableFrom(initial()); }
  /// Returns the states that are reachable from a state.
  Node reachableFrom(const StateVector &from) { return closure(forest.singleton(from)); }
  /// Returns the states of `within` that have a path inside it to one of `targets`.
  Node reachBackward(Node targets, Node within);
  /// Returns some path from `from` to `to`, which must be in reachableFrom(from).
  std::vector<Step> path(const StateVector &from, StateVector to);

  /// Returns the union of `singles` as a relation. They describe the steps or the enabling conditions of some events.
  /// If `isLow` says that these have low priority, the relation excludes the states in which a high-priority event is
  /// enabled.
  RelationId relationOf(llvm::ArrayRef<Relations::Disjunction> singles, bool isLow,
                        Relations::Mode mode = Relations::Mode::Forward);
  /// Returns the states of a set in which none of the events selected by `isMeant` is enabled.
  Node statesDisablingEvents(Node set, llvm::function_ref<bool(const Event &)> isMeant);
  Node statesWithoutErrorStep(Node set);
  Node statesSatisfyingNone(Node set, llvm::ArrayRef<Conjunction> conditions);

  /// failingStep() returns a step from `point` to ERROR. takeAnyStep() returns a step to an ordinary state, and stores
  /// that state in `point`. Such a step must exist.
  Step failingStep(const StateVector &point) const;
  Step takeAnyStep(StateVector &point) const;

  const std::shared_ptr<const Encoding> encoding;
  Relations relations;

private:
  void addEventRelations(Relations::Mode mode);
  bool holds(const Conjunction &condition, const StateVector &point) const;
  Step stepOf(const Event &event, const StateVector &target) const;

  Relations::Disjunction highPriorityEnabled = EmptyRelation;
  bool hasBackwardRelations = false;
};

} // namespace tenon::diagram

#endif // TENON_LIB_ENGINES_SATURATION_STATESPACE_H
