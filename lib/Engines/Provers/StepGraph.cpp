//===- StepGraph.cpp - Places of a system and steps between them ----------===//

#include "StepGraph.h"

#include "tenon/Core/Program/TraceFormula.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon {

StepGraph::StepGraph(const ProgramSystem &programSystem, ReachabilityGoal asked)
    : system(programSystem), goal(asked), cells(programSystem) {
  for (auto [position, variable] : enumerate(cells.variables()))
    positions[variable.term->variable()] = position;
  setInitialStep();
}

uint32_t StepGraph::numberOf(const Place &place) {
  StringRef key(reinterpret_cast<const char *>(place.data()), place.size() * sizeof(Location));
  auto [entry, isNew] = numbers.try_emplace(key, static_cast<uint32_t>(nodes.size()));
  if (isNew) {
    GraphNode &node = nodes.emplace_back();
    node.place = place;
    node.live.resize(static_cast<unsigned>(cells.variables().size()), true);
    if (goal == ReachabilityGoal::Violation && isViolation(system, place))
      node.violation = terms().boolean(true);
  }
  return entry->second;
}

//===----------------------------------------------------------------------===//
// Steps
//===----------------------------------------------------------------------===//

/// Steps share inputs, but only of the same sort.
Term StepGraph::freshInput(GraphStep &step, const Sort &sort) {
  for (Term input : inputs)
    if (input->sort() == sort && !is_contained(step.inputs, input))
      return step.inputs.emplace_back(input);
  assert(inputs.size() < MaxInputs && "more inputs than names");
  inputs.push_back(terms().variable(cells.firstFree() + static_cast<VariableId>(inputs.size()), sort));
  return step.inputs.emplace_back(inputs.back());
}

/// A variable, or all its cells, get a value.
void StepGraph::addValue(GraphStep &step, VariableId variable, Term value) {
  const Sort &sort = system.variables[variable].sort;
  if (sort.kind != SortKind::Array || !cells.isCut(sort)) {
    step.updates.emplace_back(variable, cells.view(value));
    return;
  }
  Term array = terms().variable(variable, sort);
  for (uint64_t k = 0; k < sort.length; ++k) {
    Term cell = cells.cell(array, k), cellValue = cells.cell(value, k);
    if (cellValue != cell)
      step.updates.emplace_back(cell->variable(), cellValue);
  }
}

/// Any value that the input admits, made of fresh inputs of the step: one for each cell of an array that is cut.
Term StepGraph::addArbitrary(GraphStep &step, const StepInput &input) {
  auto choose = [&](const Sort &sort) {
    Term chosen = freshInput(step, sort);
    step.guard = terms().andOf({step.guard, input.boundsCondition(terms(), chosen)});
    return chosen;
  };
  const Sort &sort = input.name->sort();
  if (sort.kind != SortKind::Array || !cells.isCut(sort))
    return choose(sort);
  Term array = terms().fill(choose(sort.elementSort()), sort.length);
  for (uint64_t k = 1; k < sort.length; ++k)
    array = terms().store(array, terms().integer(static_cast<int64_t>(k)), choose(sort.elementSort()));
  return array;
}

void StepGraph::setInitialStep() {
  initial.guard = terms().boolean(true);
  DenseMap<VariableId, Term> known;
  for (auto [number, variable] : enumerate(system.variables)) {
    auto id = static_cast<VariableId>(number);
    if (!variable.initial)
      addValue(initial, id, addArbitrary(initial, {terms().variable(id, variable.sort), variable.low, variable.high}));
  }
  for (auto [variable, value] : initial.updates)
    known[variable] = value;
  size_t arbitraryCount = initial.updates.size();
  for (auto [number, variable] : enumerate(system.variables))
    if (variable.initial)
      addValue(initial, static_cast<VariableId>(number), variable.initial);
  for (size_t i = arbitraryCount; i < initial.updates.size(); ++i)
    initial.updates[i].second =
        terms().substitute(initial.updates[i].second, [&](VariableId id) { return known.lookup(id); });
  if (system.initially)
    initial.guard = terms().andOf({initial.guard, terms().substitute(cells.view(system.initially),
                                                                     [&](VariableId id) { return known.lookup(id); })});
  initial.target = numberOf(initialPlace(system));
}

/// The steps of many places have the same terms. To go through these again would make no term, and count as no work.
Term StepGraph::withValues(Term term, ArrayRef<Term> values) {
  if (values.empty())
    return term;
  Term &instance = instances[{term, values.vec()}];
  if (!instance)
    instance = withInputs(terms(), term, values);
  return instance;
}

/// Nullopt if the step is impossible, or if `goesOn` says no.
std::optional<GraphStep> StepGraph::graphStep(const SystemStep &step, function_ref<bool()> goesOn) {
  GraphStep result;
  SmallVector<Term, 1> values;
  if (step.inputs.empty()) {
    result.guard = cells.view(step.guard);
  } else {
    result.guard = terms().boolean(true);
    for (const StepInput &input : step.inputs)
      values.push_back(addArbitrary(result, input));
    result.guard = terms().andOf({cells.view(withValues(step.guard, values)), result.guard});
  }
  for (const SystemStep::Update &update : step.updates) {
    if (!goesOn())
      return std::nullopt;
    addValue(result, update.variable, withValues(update.value, values));
  }
  if (result.guard == terms().boolean(false))
    return std::nullopt;
  return result;
}

Term StepGraph::violationAt(const Place &place, ArrayRef<Term> enabled) const {
  if (rest.contains(place))
    return nullptr;
  Term dead = terms().notOf(terms().orOf(enabled));
  return dead == terms().boolean(false) ? nullptr : dead;
}

/// A choice from a long list has a step for each place, and each of these changes all places. So one node can take
/// seconds, and pays as it goes.
bool StepGraph::expand(uint32_t number, WorkMeter &meter) {
  GraphNode &node = nodes[number];
  bool isEnd = any_of(ArrayRef<Location>(node.place).take_front(system.components.size()),
                      [](Location location) { return location == ErrorLocation; });
  // Nothing behind a violation can be a shorter one.
  if (node.isExpanded || isEnd || node.violation)
    return true;
  size_t termsPaid = terms().size();
  auto goesOn = [&] {
    size_t before = std::exchange(termsPaid, terms().size());
    return meter.spend(tuning::WorkPerStepGraphTerm * (termsPaid - before));
  };
  std::vector<GraphStep> steps;
  std::vector<Term> enabled;
  for (auto [position, step] : enumerate(stepsFrom(system, node.place))) {
    std::optional<GraphStep> made = graphStep(step, goesOn);
    if (!goesOn())
      return false;
    if (!made)
      continue;
    // Leaving out a step adds deadlocks, so proofs stay right, and canonicalRun() does not confirm such a run.
    if (Term condition = goal == ReachabilityGoal::Deadlock ? enabling.conditionOf(step) : nullptr)
      enabled.push_back(cells.view(condition));
    made->position = static_cast<uint32_t>(position);
    made->target = numberOf(step.target);
    meter.count(tuning::WorkPerStepGraphStep + tuning::WorkPerStepGraphUpdate * made->updates.size());
    steps.push_back(std::move(*made));
  }
  node.steps = std::move(steps);
  node.isExpanded = true;
  if (goal == ReachabilityGoal::Deadlock)
    node.violation = violationAt(node.place, enabled);
  return true;
}

//===----------------------------------------------------------------------===//
// The whole graph
//===----------------------------------------------------------------------===//

bool StepGraph::complete(size_t maxNodes, const Budget &budget) {
  WorkMeter meter(budget);
  for (uint32_t number = 0; number < nodes.size(); ++number)
    if (nodes.size() > maxNodes || !expand(number, meter))
      return false;
  completed = true;
  findRelevant();
  findLive();
  return true;
}

void StepGraph::findRelevant() {
  std::vector<std::vector<uint32_t>> predecessors(nodes.size());
  std::vector<uint32_t> pending;
  for (auto [number, node] : enumerate(nodes)) {
    node.isRelevant = node.violation != nullptr;
    if (node.isRelevant)
      pending.push_back(static_cast<uint32_t>(number));
    for (const GraphStep &step : node.steps)
      predecessors[step.target].push_back(static_cast<uint32_t>(number));
  }
  while (!pending.empty()) {
    uint32_t number = pending.back();
    pending.pop_back();
    for (uint32_t predecessor : predecessors[number])
      if (!nodes[predecessor].isRelevant) {
        nodes[predecessor].isRelevant = true;
        pending.push_back(predecessor);
      }
  }
}

/// Adds what a node needs, given what its successors need, to `live`.
void StepGraph::addUses(const GraphNode &node, BitVector &live) {
  auto use = [&](Term term) {
    auto [used, isNew] = usedBy.try_emplace(term);
    if (isNew)
      used->second = variablesOf(term);
    for (VariableId id : used->second)
      if (auto position = positions.find(id); position != positions.end())
        live.set(static_cast<unsigned>(position->second));
  };
  if (node.violation)
    use(node.violation);
  for (const GraphStep &step : node.steps) {
    const GraphNode &target = nodes[step.target];
    if (!target.isRelevant)
      continue;
    use(step.guard);
    BitVector needed = target.live;
    for (const auto &[variable, value] : step.updates) {
      auto position = static_cast<unsigned>(positions.lookup(variable));
      if (target.live.test(position))
        use(value);
      needed.reset(position);
    }
    live |= needed;
  }
}

/// Backwards, until nothing changes. Later nodes first: most steps lead to later ones.
void StepGraph::findLive() {
  for (GraphNode &node : nodes)
    node.live.reset();
  std::vector<std::vector<uint32_t>> predecessors(nodes.size());
  for (auto [number, node] : enumerate(nodes))
    for (const GraphStep &step : node.steps)
      predecessors[step.target].push_back(static_cast<uint32_t>(number));
  std::vector<bool> isPending(nodes.size(), false);
  std::vector<uint32_t> pending;
  for (auto [number, node] : enumerate(nodes))
    if (node.isRelevant) {
      pending.push_back(static_cast<uint32_t>(number));
      isPending[number] = true;
    }
  while (!pending.empty()) {
    uint32_t number = pending.back();
    pending.pop_back();
    isPending[number] = false;
    BitVector live = nodes[number].live;
    addUses(nodes[number], live);
    if (live == nodes[number].live)
      continue;
    nodes[number].live = live;
    for (uint32_t predecessor : predecessors[number])
      if (nodes[predecessor].isRelevant && !isPending[predecessor]) {
        isPending[predecessor] = true;
        pending.push_back(predecessor);
      }
  }
}

} // namespace tenon
