//===- StateSpace.h - A network under one order of variables --------------===//

#ifndef TENON_LIB_ENGINES_SATURATION_STATESPACE_H
#define TENON_LIB_ENGINES_SATURATION_STATESPACE_H

#include "Saturator.h"

#include "tenon/Core/Search/Compose.h"

namespace tenon::diagram {

/// The sets of states of a network, and the operations that know its events.
class StateSpace final : public Saturator {
public:
  StateSpace(std::shared_ptr<const Encoding> encoding, Order order, Meter &meter, size_t firstCollection);

  const Variable &variableAt(uint32_t level) const { return encoding->variables[order[level - 1]]; }
  Point initial() const { return Point(height()); }
  /// The state of each component.
  std::vector<StateId> configuration(const Point &point) const;

  Node reachAll() override { return reach(initial()); }
  /// The states that can be reached from a state.
  Node reach(const Point &from) { return closure(forest.singleton(from)); }
  /// The states of `within` that have a path inside of it to one of `targets`.
  Node reachBack(Node targets, Node within);
  /// Some path to a state of reach(from).
  std::vector<Step> path(const Point &from, Point to);

  /// The steps, or the condition, of some events as far as priority allows them.
  RelationId relationOf(llvm::ArrayRef<Relations::Choice> singles, bool isLow,
                        Relations::Mode mode = Relations::Mode::Forward);
  /// The states of a set in which none of the events is possible.
  Node withoutSteps(Node set, llvm::function_ref<bool(const Event &)> isMeant);
  Node withoutFailures(Node set);
  Node without(Node set, llvm::ArrayRef<Conjunction> conditions);

  /// Takes some step from a state that has one: to ERROR, or else to a state, which `point` then is.
  Step failingStep(const Point &point) const;
  Step anyStep(Point &point) const;

  const std::shared_ptr<const Encoding> encoding;
  Relations relations;

private:
  void addEvents(Relations::Mode mode);
  bool holds(const Conjunction &condition, const Point &point) const;
  Step stepOf(const Event &event, const Point &target) const;

  Relations::Choice someHighEvent = Never;
  bool hasBackward = false;
};

} // namespace tenon::diagram

#endif // TENON_LIB_ENGINES_SATURATION_STATESPACE_H
