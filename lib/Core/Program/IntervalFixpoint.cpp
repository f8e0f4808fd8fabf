//===- IntervalFixpoint.cpp - Interval analysis ---------------------------===//

#include "tenon/Core/Program/IntervalFixpoint.h"

#include "IntervalEvaluator.h"

#include "tenon/Support/Tuning.h"

#include "llvm/ADT/SmallVectorExtras.h"

using namespace llvm;

namespace tenon {

IntervalEdge IntervalEdge::fromStep(const SystemStep &step, size_t target) {
  IntervalEdge edge{.target = target, .guards = {step.guard}, .updates = step.updates};
  for (const StepInput &input : step.inputs)
    edge.assumedBounds.push_back({input.name, {input.low, input.high}});
  return edge;
}

/// Widens an interval that has grown `growths` times. The first few times it stays exact, since many variables have few
/// values. After that, a bound jumps to the next threshold, later to the outermost threshold, and finally to the
/// variable's limit. Before that last stage, a bound with no threshold beyond it stays exact.
static ValueInterval widened(ValueInterval values, unsigned growths,
                             const IntervalFixpoint::TrackedVariable &variable) {
  ArrayRef<int64_t> thresholds = variable.thresholds;
  if (growths <= tuning::MaxIntervalGrowthsUnwidened)
    return values;
  if (growths > tuning::MaxIntervalGrowths)
    return variable.limits;
  bool isLate = growths > tuning::MaxGrowthsToNextThreshold;
  if (const int64_t *above = lower_bound(thresholds, values.high); above != thresholds.end())
    values.high = std::min(isLate ? thresholds.back() : *above, variable.limits.high);
  if (const int64_t *above = upper_bound(thresholds, values.low); above != thresholds.begin())
    values.low = std::max(isLate ? thresholds.front() : *std::prev(above), variable.limits.low);
  return values;
}

static ElementIntervals clampedTo(ValueInterval limits, ElementIntervals values) {
  values.updateElementwise(ElementIntervals(limits, values.length()),
                           [](ElementIntervals::Element &element, ValueInterval to) {
                             element.values = {std::clamp(element.values.low, to.low, to.high),
                                               std::clamp(element.values.high, to.low, to.high)};
                           });
  return values;
}

/// Returns true if the interval of each element includes these values.
static bool covers(ElementIntervals elements, ValueInterval values) {
  return !elements.join(ElementIntervals(values, elements.length()));
}

void IntervalFixpoint::track(TrackedVariable variable) {
  variable.initial = clampedTo(variable.limits, std::move(variable.initial));
  slotOfVariable[variable.id] = tracked.size();
  allValues.push_back(variable.initial);
  tracked.push_back(std::move(variable));
}

/// Joins `values` into one tracked variable at a node that has been reached, and puts the node on the worklist if an
/// interval grows.
void IntervalFixpoint::joinIntoVariable(size_t node, unsigned slot, const ElementIntervals &values, bool widens) {
  Node &state = nodes.at(node);
  bool hasGrown = state.values[slot].updateElementwise(values, [&](ElementIntervals::Element &known,
                                                                   ValueInterval more) {
    ValueInterval both = known.values.joined(more);
    if (widens && both != known.values) {
      // Several edges may extend the interval before the node's next visit, which counts as one growth.
      known.growthCount += !state.grownSlots[slot];
      ValueInterval wide = widened(both, known.growthCount, tracked[slot]);
      both = {both.low < known.values.low ? wide.low : both.low, both.high > known.values.high ? wide.high : both.high};
    }
    known.values = both;
  });
  if (hasGrown) {
    state.grownSlots.set(slot);
    worklist.insert(node);
  }
}

void IntervalFixpoint::joinIntoNode(size_t node, const VariableIntervals &values, bool widens) {
  auto [entry, isNew] = nodes.try_emplace(node);
  if (isNew) {
    for (const ElementIntervals &variable : values)
      entry->second.values.emplace_back(ValueInterval::none(), variable.length());
    entry->second.grownSlots.resize(values.size());
    worklist.insert(node);
  }
  for (auto [slot, variable] : enumerate(values))
    joinIntoVariable(node, slot, variable, widens && !isNew);
}

/// Evaluates an edge on the current intervals of its source, and adds the results to its target.
void IntervalFixpoint::propagateAlongEdge(size_t node, size_t position, const IntervalEdge &edge,
                                          EdgeObserver observe) {
  Node &source = nodes.at(node);
  SmallVector<unsigned, 4> &used = source.usedSlotsOfEdge[position];
  used.clear();
  // On a self-loop, skip the updates of variables whose intervals already span their limits, unless an observer needs
  // to see them.
  bool onlyAddsValues = edge.target == node && !observe;
  auto updates = filter_to_vector<4>(edge.updates, [&](SystemStep::Update update) {
    auto slot = slotOfVariable.find(update.variable);
    return slot != slotOfVariable.end() &&
           !(onlyAddsValues && covers(allValues[slot->second], tracked[slot->second].limits) &&
             covers(source.values[slot->second], tracked[slot->second].limits));
  });
  if (onlyAddsValues && updates.empty())
    return;

  auto read = [&](VariableId id) -> const ElementIntervals * {
    auto slot = slotOfVariable.find(id);
    return slot == slotOfVariable.end() ? nullptr : &source.values[used.emplace_back(slot->second)];
  };
  IntervalEvaluator evaluator(variables, read, terms, unrolling);
  if (!all_of(edge.assumedBounds, [&](const auto &bound) { return evaluator.assume(bound.first, bound.second); }) ||
      !all_of(edge.guards, [&](Term guard) { return evaluator.assume(guard); }))
    return;
  const SmallVector<unsigned, 4> tested = used;

  SmallVector<Store, 2> stores;
  for (auto [id, value] : updates) {
    unsigned slot = slotOfVariable.at(id);
    stores.push_back({id, clampedTo(tracked[slot].limits, evaluator.valuesOf(value).resized(read(id)->length()))});
    allValues[slot].join(stores.back().values);
  }
  if (observe)
    observe(node, position, stores);

  if (edge.target == node) {
    for (const Store &store : stores)
      joinIntoVariable(node, slotOfVariable.at(store.variable), store.values, /*widens=*/true);
    return;
  }
  VariableIntervals after = source.values;
  for (unsigned slot : tested)
    if (VariableId id = tracked[slot].id; variables[id].sort.kind == SortKind::Int)
      after[slot] = evaluator.valuesOf(terms.variable(id, variables[id].sort));
  for (Store &store : stores)
    after[slotOfVariable.at(store.variable)] = std::move(store.values);
  joinIntoNode(edge.target, after, /*widens=*/edge.target < node);
}

/// Follows the edges of a node. A self-loop can add something new only if a variable that it uses has grown.
void IntervalFixpoint::visit(size_t node, ArrayRef<IntervalEdge> edges, EdgeObserver observe) {
  Node &state = nodes.at(node);
  BitVector grown = std::exchange(state.grownSlots, BitVector(tracked.size()));
  bool isFirstVisit = state.usedSlotsOfEdge.empty();
  state.usedSlotsOfEdge.resize(edges.size());
  for (auto [position, edge] : enumerate(edges))
    if (isFirstVisit || edge.target != node ||
        any_of(state.usedSlotsOfEdge[position], [&](unsigned slot) { return grown.test(slot); }))
      propagateAlongEdge(node, position, edge, observe);
}

void IntervalFixpoint::run(size_t start, EdgesFrom edgesFrom, EdgeObserver observe) {
  joinIntoNode(start, allValues, /*widens=*/false);
  // Each iteration visits the pending nodes in ascending order, so only a back edge leaves work for the next one.
  for (size_t next = start; !worklist.empty();) {
    auto found = worklist.lower_bound(next);
    size_t node = worklist.extract(found == worklist.end() ? worklist.begin() : found).value();
    visit(node, edgesFrom(node), observe);
    next = node + 1;
  }
}

void IntervalFixpoint::run(ArrayRef<IntervalEdge> edges) {
  run(0, [&](size_t) { return edges; });
}

} // namespace tenon
