//===- StateSpace.cpp - A network under one order of variables ------------===//

#include "StateSpace.h"

#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon::diagram {

static std::vector<uint32_t> valueCountsByLevel(const Encoding &encoding, const VariableOrder &order) {
  std::vector<uint32_t> sizes{0};
  for (uint32_t variable : order)
    sizes.push_back(encoding.variables[variable].lts->stateCount());
  return sizes;
}

StateSpace::StateSpace(std::shared_ptr<const Encoding> source, VariableOrder given, Meter &meter,
                       size_t firstCollectionBytes)
    : Saturator(std::move(given), relations, meter, firstCollectionBytes), encoding(std::move(source)),
      relations(levelOf, valueCountsByLevel(*encoding, order), meter) {
  for (uint32_t level = 1; level <= levelCount(); ++level) {
    frames[level].slots.resize(variableAt(level).lts->stateCount());
    meter.spend(500 + 4 * frames[level].slots.size());
  }
  if (any_of(encoding->events, [](const Event &event) { return event.isLowPriority; })) {
    std::vector<Relations::Disjunction> high;
    for (const Event &event : encoding->events)
      if (!event.isLowPriority)
        high.push_back(relations.disjunctionOf(event.enablingCondition));
    highPriorityEnabled = relations.unite(high);
  }
  addEventRelations(Relations::Mode::Forward);
}

RelationId StateSpace::relationOf(ArrayRef<Relations::Disjunction> singles, bool isLow, Relations::Mode mode) {
  return relations.relation(relations.unite(singles), isLow ? highPriorityEnabled : EmptyRelation, mode);
}

void StateSpace::addEventRelations(Relations::Mode mode) {
  bool isForward = mode == Relations::Mode::Forward;
  for (bool isLow : {false, true}) {
    std::vector<std::vector<Relations::Disjunction>> moves(frames.size()), failures(frames.size());
    auto file = [&](auto &byLevel, const Conjunction &conjunction) {
      Relations::Disjunction choice = relations.disjunctionOf(conjunction);
      byLevel[std::max(relations.topLevelOfDisjunction(choice),
                       relations.topLevelOfDisjunction(isLow ? highPriorityEnabled : EmptyRelation))]
          .push_back(choice);
    };
    for (const Event &event : encoding->events) {
      if (event.isLowPriority == isLow && event.changesState)
        file(moves, *event.nonErrorEffects);
      if (event.isLowPriority == isLow && isForward)
        for (const Conjunction &failure : event.failureConditions)
          file(failures, failure);
    }
    for (auto [level, frame] : enumerate(frames)) {
      if (RelationId relation = relationOf(moves[level], isLow, mode); relation != EmptyRelation)
        (isForward ? frame.forwardRelations : frame.backwardRelations).push_back(relation);
      if (RelationId relation = relationOf(failures[level], isLow); relation != EmptyRelation)
        frame.failureRelations.push_back(relation);
    }
  }
}

Node StateSpace::reachBackward(Node targets, Node within) {
  if (targets == Empty || within == Empty)
    return Empty;
  if (!std::exchange(hasBackwardRelations, true))
    addEventRelations(Relations::Mode::Backward);
  return closure(targets, within);
}

Node StateSpace::statesDisablingEvents(Node set, function_ref<bool(const Event &)> isMeant) {
  // Priority can be ignored if all high-priority events are selected, since a low one is only blocked where a high one
  // is enabled.
  bool isGuarded =
      any_of(encoding->events, [&](const Event &event) { return !event.isLowPriority && !isMeant(event); });
  std::array<std::vector<Relations::Disjunction>, 2> enabled;
  for (const Event &event : encoding->events)
    if (meter.spend(20) && isMeant(event))
      enabled[event.isLowPriority && isGuarded].push_back(relations.disjunctionOf(event.enablingCondition));
  for (bool isLow : {false, true})
    set = statesWithoutStep(levelCount(), set, relationOf(enabled[isLow], isLow));
  return set;
}

Node StateSpace::statesWithoutErrorStep(Node set) {
  std::array<std::vector<Relations::Disjunction>, 2> failures;
  for (const Event &event : encoding->events)
    for (const Conjunction &failure : event.failureConditions)
      failures[event.isLowPriority].push_back(relations.disjunctionOf(failure));
  for (bool isLow : {false, true})
    set = statesWithoutStep(levelCount(), set, relationOf(failures[isLow], isLow));
  return set;
}

Node StateSpace::statesSatisfyingNone(Node set, ArrayRef<Conjunction> conditions) {
  std::vector<Relations::Disjunction> singles;
  for (const Conjunction &condition : conditions)
    singles.push_back(relations.disjunctionOf(condition));
  return statesWithoutStep(levelCount(), set, relationOf(singles, false));
}

} // namespace tenon::diagram
