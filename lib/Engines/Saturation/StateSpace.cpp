//===- StateSpace.cpp - A network under one order of variables ------------===//

#include "StateSpace.h"

#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon::diagram {

static std::vector<uint32_t> sizesOf(const Encoding &encoding, const Order &order) {
  std::vector<uint32_t> sizes{0};
  for (uint32_t variable : order)
    sizes.push_back(encoding.variables[variable].lts->stateCount());
  return sizes;
}

StateSpace::StateSpace(std::shared_ptr<const Encoding> source, Order given, Meter &meter, size_t firstCollectionBytes)
    : Saturator(std::move(given), relations, meter, firstCollectionBytes), encoding(std::move(source)),
      relations(levelOf, sizesOf(*encoding, order), meter) {
  for (uint32_t level = 1; level <= height(); ++level) {
    frames[level].slots.resize(variableAt(level).lts->stateCount());
    meter.spend(500 + 4 * frames[level].slots.size());
  }
  if (any_of(encoding->events, [](const Event &event) { return event.isLow; })) {
    std::vector<Relations::Choice> high;
    for (const Event &event : encoding->events)
      if (!event.isLow)
        high.push_back(relations.choiceOf(event.enabled));
    highPriorityEnabled = relations.unite(high);
  }
  addEvents(Relations::Mode::Forward);
}

RelationId StateSpace::relationOf(ArrayRef<Relations::Choice> singles, bool isLow, Relations::Mode mode) {
  return relations.relation(relations.unite(singles), isLow ? highPriorityEnabled : Never, mode);
}

void StateSpace::addEvents(Relations::Mode mode) {
  bool isForward = mode == Relations::Mode::Forward;
  for (bool isLow : {false, true}) {
    std::vector<std::vector<Relations::Choice>> moves(frames.size()), failures(frames.size());
    auto file = [&](auto &byLevel, const Conjunction &conjunction) {
      Relations::Choice choice = relations.choiceOf(conjunction);
      byLevel[std::max(relations.topOfChoice(choice), relations.topOfChoice(isLow ? highPriorityEnabled : Never))]
          .push_back(choice);
    };
    for (const Event &event : encoding->events) {
      if (event.isLow == isLow && event.changesState)
        file(moves, *event.moves);
      if (event.isLow == isLow && isForward)
        for (const Conjunction &failure : event.failures)
          file(failures, failure);
    }
    for (auto [level, frame] : enumerate(frames)) {
      if (RelationId relation = relationOf(moves[level], isLow, mode); relation != Never)
        (isForward ? frame.forward : frame.backward).push_back(relation);
      if (RelationId relation = relationOf(failures[level], isLow); relation != Never)
        frame.failing.push_back(relation);
    }
  }
}

Node StateSpace::reachBackward(Node targets, Node within) {
  if (targets == Empty || within == Empty)
    return Empty;
  if (!std::exchange(hasBackwardRelations, true))
    addEvents(Relations::Mode::Backward);
  return closure(targets, within);
}

Node StateSpace::withoutSteps(Node set, function_ref<bool(const Event &)> isMeant) {
  // Priority can be ignored if all high-priority events are selected, since a low one is only blocked where a high one
  // is enabled.
  bool isGuarded = any_of(encoding->events, [&](const Event &event) { return !event.isLow && !isMeant(event); });
  std::array<std::vector<Relations::Choice>, 2> enabled;
  for (const Event &event : encoding->events)
    if (meter.spend(20) && isMeant(event))
      enabled[event.isLow && isGuarded].push_back(relations.choiceOf(event.enabled));
  for (bool isLow : {false, true})
    set = withoutStepIn(height(), set, relationOf(enabled[isLow], isLow));
  return set;
}

Node StateSpace::withoutFailures(Node set) {
  std::array<std::vector<Relations::Choice>, 2> failures;
  for (const Event &event : encoding->events)
    for (const Conjunction &failure : event.failures)
      failures[event.isLow].push_back(relations.choiceOf(failure));
  for (bool isLow : {false, true})
    set = withoutStepIn(height(), set, relationOf(failures[isLow], isLow));
  return set;
}

Node StateSpace::withoutConditions(Node set, ArrayRef<Conjunction> conditions) {
  std::vector<Relations::Choice> singles;
  for (const Conjunction &condition : conditions)
    singles.push_back(relations.choiceOf(condition));
  return withoutStepIn(height(), set, relationOf(singles, false));
}

} // namespace tenon::diagram
