//===- CellSpace.cpp - Saturation of guarded commands ---------------------===//

#include "CellRelations.h"
#include "Reachable.h"

#include "tenon/Support/Numbers.h"

#include "llvm/ADT/STLExtras.h"

#include <set>

using namespace llvm;

namespace tenon {

using namespace diagram;

namespace {

/// The symbolic state space of a system of guarded commands, with a diagram level for each control location and scalar variable.
class CellSpace final : public Saturator {
public:
  CellSpace(CommandSystem &system, Order given, bool &hasOverflowed, Meter &meter, size_t firstCollectionBytes);

  Node reachAll() override;
  /// Returns the states of a set that violate the property, or have a step to ERROR.
  Node failingAmong(Node set) { return forest.subtract(set, withoutStepIn(height(), set, relations.unite(failures))); }
  Node deadAmong(Node set);
  /// Returns a run to one of the reachable states `targets`, or nullopt if the meter stops.
  std::optional<ProgramRun> runTo(Node targets, bool fails);
  /// Returns true if each reachable state has a path of `usable` commands to each target.
  bool leadToAll(Node reachable, const BitVector &usable, ArrayRef<std::vector<Command>> targets);
  SearchStatistics statistics(Node set);
  StateDiagram evidence(Node set);

private:
  Node initial();

  CommandSystem &system;
  CellRelations relations;
  std::vector<CellRelations::Residue> failures;
};

} // namespace

CellSpace::CellSpace(CommandSystem &system, Order given, bool &hasOverflowed, Meter &meter, size_t firstCollectionBytes)
    : Saturator(std::move(given), relations, meter, firstCollectionBytes), system(system),
      relations(system, levelOf, hasOverflowed, meter), failures{relations.residueOf({system.violation}, false)} {
  std::vector<std::vector<CellRelations::Residue>> moving(frames.size()), failing(frames.size());
  for (const Command &command : system.commands) {
    if (!meter.spend(100))
      return;
    if (command.fails)
      failures.push_back(relations.residueOf(command, false));
    if (command.writes.empty())
      continue;
    CellRelations::Residue residue = relations.residueOf(command, true);
    moving[relations.topOfResidue(residue)].push_back(residue);
  }
  for (CellRelations::Residue failure : failures)
    failing[relations.topOfResidue(failure)].push_back(failure);
  for (uint32_t level = 1; level <= height(); ++level) {
    if (!moving[level].empty())
      frames[level].forward.push_back(relations.unite(moving[level]));
    if (!failing[level].empty())
      frames[level].failing.push_back(relations.unite(failing[level]));
    meter.spend(1000);
  }
}

Node CellSpace::initial() {
  Node node = Unit;
  for (uint32_t level = 1; level <= height(); ++level) {
    size_t start = forest.begin();
    for (Term value : system.cells[order[level - 1]].initial)
      forest.push(relations.numberOf(level, value), node);
    node = forest.finish(start);
  }
  return node;
}

/// If saturation has stopped early at ERROR, repeats it until no level gets a new value. That is needed because the counterexample is found by replaying the saturation, which must then see the same moves.
Node CellSpace::reachAll() {
  for (;;) {
    size_t known = relations.notedCount;
    Node states = closure(initial());
    if (!hasSeenError || relations.notedCount == known || meter.isStopped())
      return states;
  }
}

Node CellSpace::deadAmong(Node set) {
  std::vector<CellRelations::Residue> excuses{relations.residueOf({system.rest}, false)};
  for (const Command &command : system.commands)
    excuses.push_back(relations.residueOf(command, false));
  return withoutStepIn(height(), set, relations.unite(std::move(excuses)));
}

bool CellSpace::leadToAll(Node reachable, const BitVector &usable, ArrayRef<std::vector<Command>> targets) {
  std::vector<std::vector<CellRelations::Residue>> moving(frames.size());
  for (unsigned number : usable.set_bits())
    if (const Command &command = system.commands[number]; !command.writes.empty()) {
      CellRelations::Residue residue = relations.residueOf(command, true);
      moving[relations.topOfResidue(residue)].push_back(residue);
    }
  for (uint32_t level = 1; level <= height(); ++level)
    if (!moving[level].empty())
      frames[level].backward.push_back(relations.inverseOf(relations.unite(moving[level])));

  return all_of(targets, [&](ArrayRef<Command> conditions) {
    std::vector<CellRelations::Residue> residues;
    for (const Command &condition : conditions)
      residues.push_back(relations.residueOf(condition, false));
    Node there = forest.subtract(reachable, withoutStepIn(height(), reachable, relations.unite(std::move(residues))));
    return there != Empty && closure(there, reachable) == reachable && !meter.isStopped();
  });
}

std::optional<ProgramRun> CellSpace::runTo(Node targets, bool fails) {
  // Pick the lowest-numbered values, which were found first and so are nearest to the initial state.
  Point point(height());
  for (uint32_t &value : reverse(point)) {
    value = forest.edges(targets).front().value;
    targets = forest.edges(targets).front().child;
  }
  Node from = initial();
  std::vector<Change> changes = meter.isStopped() ? std::vector<Change>() : pathTo(point, from);
  if (meter.isStopped())
    return std::nullopt;
  std::vector<Term> start;
  start.reserve(height());
  for (uint32_t level : levelOf)
    start.push_back(relations.constantAt(level, point[level - 1]));
  std::vector<CellWrites> writes(changes.size());
  for (auto [change, written] : zip(changes, writes))
    for (auto [level, value] : change)
      written.emplace_back(order[level - 1], relations.constantAt(level, value));
  return system.runAlong(std::move(start), writes, fails, [&](Work work) { return meter.spend(work); });
}

SearchStatistics CellSpace::statistics(Node set) {
  std::vector<RelationId> conditions;
  conditions.reserve(system.commands.size());
  for (const Command &command : system.commands)
    conditions.push_back(relations.unite({relations.residueOf(command, false)}));
  return statisticsOf(*this, set, conditions);
}

StateDiagram CellSpace::evidence(Node set) {
  StateDiagram diagram = diagramOf(*this, set);
  for (auto [depth, copy] : enumerate(diagram.levels)) {
    uint32_t level = height() - depth;
    copy.components = {order[level - 1]};
    for (uint32_t value = 0; value < valueCount(level); ++value) {
      const Integer &number = relations.constantAt(level, value)->constant().numerator;
      copy.values.push_back(
          {number < INT32_MIN || number > INT32_MAX ? 0 : static_cast<StateId>(static_cast<int64_t>(number))});
    }
  }
  return diagram;
}

/// Returns the groups of state variables that depend on each other, for choosing a variable order. An assigned variable depends on those that its value is computed from. With `ofComponents`, each variable is replaced by its component.
static std::vector<EventVariables> eventsOf(const CommandSystem &system, bool ofComponents, Meter &meter) {
  std::vector<EventVariables> events;
  auto add = [&](EventVariables event) {
    for (std::vector<uint32_t> *cells : {&event.touched, &event.changed}) {
      for (uint32_t &cell : *cells)
        cell = ofComponents ? system.cells[cell].component : cell;
      sort(*cells);
      cells->erase(unique(*cells), cells->end());
    }
    meter.spend(500 + 300 * event.touched.size());
    events.push_back(std::move(event));
  };
  for (const Command &command : system.commands) {
    if (command.writes.empty() || meter.isStopped())
      continue;
    EventVariables event{variablesOf(command.guard), {}};
    for (auto [cell, value] : command.writes) {
      std::vector<uint32_t> flow = variablesOf(value);
      flow.push_back(cell);
      append_range(event.touched, flow);
      event.changed.push_back(cell);
      add({flow, flow});
    }
    add(std::move(event));
  }
  return events;
}

static ReachableIn<CellSpace> exploreCells(CommandSystem &system, bool stopsAtError, bool &hasOverflowed,
                                           const SaturationOptions &options, Meter &meter) {
  std::vector<EventVariables> events[2];
  std::set<Order> made;
  auto make = [&](OrderRecipe recipe, bool isMerged) -> std::unique_ptr<Saturator> {
    if (events[isMerged].empty())
      events[isMerged] = eventsOf(system, isMerged, meter);
    size_t count = isMerged ? system.cells.back().component + 1 : system.cells.size();
    Order order = orderOf(events[isMerged], count, recipe, meter);
    if (isMerged) {
      // Put each component's location above its variables, because it determines which of them are live.
      std::vector<Order> rows(count);
      for (const Cell &cell : reverse(system.cells))
        rows[cell.component].push_back(cell.name->variable());
      for (uint32_t component : std::exchange(order, {}))
        append_range(order, rows[component]);
    }
    if (meter.isStopped() || !made.insert(order).second)
      return nullptr;
    return std::make_unique<CellSpace>(system, std::move(order), hasOverflowed, meter, options.firstCollectionBytes);
  };
  return explore<CellSpace>(make, stopsAtError, options, meter);
}

std::optional<SearchStatistics> proveAlwaysReachable(CommandSystem &system, const BitVector &usable,
                                                     ArrayRef<std::vector<Command>> targets, Meter &meter) {
  bool hasOverflowed = false;
  auto [space, states] = exploreCells(system, /*stopsAtError=*/true, hasOverflowed, {}, meter);
  if (!space || space->failingAmong(states) != Empty || meter.isStopped() || !space->leadToAll(states, usable, targets))
    return std::nullopt;
  SearchStatistics counts = space->statistics(states);
  return meter.isStopped() ? std::nullopt : std::optional(std::move(counts));
}

CommandSearch saturateCommands(CommandSystem &system, bool wantsDeadlock, Meter &meter,
                               const SaturationOptions &options) {
  CommandSearch search;
  auto [space, states] = exploreCells(system, !wantsDeadlock, search.hasOverflowed, options, meter);
  Node faults = !space ? Empty : wantsDeadlock ? space->deadAmong(states) : space->failingAmong(states);
  if (faults != Empty && !meter.isStopped()) {
    meter.progressText = "a fault is reachable, but the long trace there is not complete";
    search.run = space->runTo(faults, !wantsDeadlock);
    meter.progressText = search.run ? nullptr : meter.progressText;
  } else if (!meter.isStopped()) {
    search.reachesError = wantsDeadlock && space->failingAmong(states) != Empty;
    if (options.evidence)
      *options.evidence = space->evidence(states);
  }
  if (!meter.isStopped())
    search.statistics = space->statistics(states);
  meter.settle();
  if (meter.isStopped()) {
    search.statistics = statisticsOf(meter);
    search.limit = search.run ? Budget::Limit::None : meter.limit();
  } else if (search.run && !wantsDeadlock && options.countingWork != 0) {
    space.reset();
    Meter counter(meter.budget, options.countingWork);
    ReachableIn<CellSpace> whole = exploreCells(system, /*stopsAtError=*/false, search.hasOverflowed, options, counter);
    if (!counter.isStopped())
      search.statistics = whole.space->statistics(whole.states);
    if (counter.isStopped())
      search.statistics = {};
  }
  return search;
}

} // namespace tenon
