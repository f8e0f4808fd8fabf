//===- CommandStateSpace.cpp - Saturation of guarded commands -------------===//

#include "CommandRelations.h"
#include "Reachable.h"

#include "tenon/Support/Numbers.h"

#include "llvm/ADT/STLExtras.h"

#include <set>

using namespace llvm;

namespace tenon {

using namespace diagram;

namespace {

/// The symbolic state space of a system of guarded commands, with a diagram level for each control location and scalar
/// variable.
class CommandStateSpace final : public Saturator {
public:
  CommandStateSpace(CommandSystem &system, VariableOrder given, bool &hasOverflowed, Meter &meter,
                    size_t firstCollectionBytes);

  Node computeReachableStates() override;
  /// Returns the states of a set that violate the property, or have a step to ERROR.
  Node failingStatesIn(Node set) {
    return forest.subtract(set, statesWithoutStep(levelCount(), set, relations.unite(failureConditions)));
  }
  Node deadlockedStatesIn(Node set);
  /// Returns a run to one of the reachable states `targets`, or nullopt if the meter stops.
  std::optional<ProgramRun> runTo(Node targets, bool fails);
  /// Returns true if each reachable state has a path of `usable` commands to each target.
  bool canAlwaysReachTargets(Node reachable, const BitVector &usable, ArrayRef<std::vector<Command>> targets);
  SearchStatistics statistics(Node set);
  StateDiagram exportDiagram(Node set);

private:
  Node initialStates();

  CommandSystem &system;
  CommandRelations relations;
  std::vector<CommandRelations::ResidualCommandId> failureConditions;
};

} // namespace

CommandStateSpace::CommandStateSpace(CommandSystem &system, VariableOrder given, bool &hasOverflowed, Meter &meter,
                                     size_t firstCollectionBytes)
    : Saturator(std::move(given), relations, meter, firstCollectionBytes), system(system),
      relations(system, levelOf, hasOverflowed, meter), failureConditions{relations.residualCommandOf(
                                                            {system.violationCondition}, false)} {
  std::vector<std::vector<CommandRelations::ResidualCommandId>> moving(frames.size()), failing(frames.size());
  for (const Command &command : system.commands) {
    if (!meter.spend(100))
      return;
    if (command.leadsToError)
      failureConditions.push_back(relations.residualCommandOf(command, false));
    if (command.writes.empty())
      continue;
    CommandRelations::ResidualCommandId residue = relations.residualCommandOf(command, true);
    moving[relations.topLevelOfCommand(residue)].push_back(residue);
  }
  for (CommandRelations::ResidualCommandId failure : failureConditions)
    failing[relations.topLevelOfCommand(failure)].push_back(failure);
  for (uint32_t level = 1; level <= levelCount(); ++level) {
    if (!moving[level].empty())
      frames[level].forwardRelations.push_back(relations.unite(moving[level]));
    if (!failing[level].empty())
      frames[level].failureRelations.push_back(relations.unite(failing[level]));
    meter.spend(1000);
  }
}

Node CommandStateSpace::initialStates() {
  Node node = TrueTerminal;
  for (uint32_t level = 1; level <= levelCount(); ++level) {
    size_t start = forest.beginNode();
    for (Term value : system.cells[order[level - 1]].initialValues)
      forest.pushEdge(relations.internValue(level, value), node);
    node = forest.finishNode(start);
  }
  return node;
}

/// If saturation has stopped early at ERROR, repeats it until no level gets a new value. That is needed because the
/// counterexample is found by replaying the saturation, which must then see the same moves.
Node CommandStateSpace::computeReachableStates() {
  for (;;) {
    size_t known = relations.registeredValueCount;
    Node states = closure(initialStates());
    if (!hasSeenError || relations.registeredValueCount == known || meter.isStopped())
      return states;
  }
}

Node CommandStateSpace::deadlockedStatesIn(Node set) {
  std::vector<CommandRelations::ResidualCommandId> excuses{
      relations.residualCommandOf({system.validEndCondition}, false)};
  for (const Command &command : system.commands)
    excuses.push_back(relations.residualCommandOf(command, false));
  return statesWithoutStep(levelCount(), set, relations.unite(std::move(excuses)));
}

bool CommandStateSpace::canAlwaysReachTargets(Node reachable, const BitVector &usable,
                                              ArrayRef<std::vector<Command>> targets) {
  std::vector<std::vector<CommandRelations::ResidualCommandId>> moving(frames.size());
  for (unsigned number : usable.set_bits())
    if (const Command &command = system.commands[number]; !command.writes.empty()) {
      CommandRelations::ResidualCommandId residue = relations.residualCommandOf(command, true);
      moving[relations.topLevelOfCommand(residue)].push_back(residue);
    }
  for (uint32_t level = 1; level <= levelCount(); ++level)
    if (!moving[level].empty())
      frames[level].backwardRelations.push_back(relations.inverseOf(relations.unite(moving[level])));

  return all_of(targets, [&](ArrayRef<Command> conditions) {
    std::vector<CommandRelations::ResidualCommandId> residues;
    for (const Command &condition : conditions)
      residues.push_back(relations.residualCommandOf(condition, false));
    Node there =
        forest.subtract(reachable, statesWithoutStep(levelCount(), reachable, relations.unite(std::move(residues))));
    return there != Empty && closure(there, reachable) == reachable && !meter.isStopped();
  });
}

std::optional<ProgramRun> CommandStateSpace::runTo(Node targets, bool fails) {
  // Pick the lowest-numbered values, which were found first and so are nearest to the initial state.
  StateVector point(levelCount());
  for (uint32_t &value : reverse(point)) {
    value = forest.edges(targets).front().value;
    targets = forest.edges(targets).front().child;
  }
  Node from = initialStates();
  std::vector<LevelChanges> changes = meter.isStopped() ? std::vector<LevelChanges>() : pathTo(point, from);
  if (meter.isStopped())
    return std::nullopt;
  std::vector<Term> start;
  start.reserve(levelCount());
  for (uint32_t level : levelOf)
    start.push_back(relations.constantAt(level, point[level - 1]));
  std::vector<CellWrites> writes(changes.size());
  for (auto [change, written] : zip(changes, writes))
    for (auto [level, value] : change)
      written.emplace_back(order[level - 1], relations.constantAt(level, value));
  return system.reconstructRun(std::move(start), writes, fails, [&](Work work) { return meter.spend(work); });
}

SearchStatistics CommandStateSpace::statistics(Node set) {
  std::vector<RelationId> conditions;
  conditions.reserve(system.commands.size());
  for (const Command &command : system.commands)
    conditions.push_back(relations.unite({relations.residualCommandOf(command, false)}));
  return statisticsOf(*this, set, conditions);
}

StateDiagram CommandStateSpace::exportDiagram(Node set) {
  StateDiagram diagram = diagramOf(*this, set);
  for (auto [depth, copy] : enumerate(diagram.levels)) {
    uint32_t level = levelCount() - depth;
    copy.components = {order[level - 1]};
    for (uint32_t value = 0; value < valueCount(level); ++value) {
      const Integer &number = relations.constantAt(level, value)->constant().numerator;
      copy.values.push_back(
          {number < INT32_MIN || number > INT32_MAX ? 0 : static_cast<StateId>(static_cast<int64_t>(number))});
    }
  }
  return diagram;
}

/// Returns the groups of state variables that depend on each other, for choosing a variable order. An assigned variable
/// depends on those that its value is computed from. With `ofComponents`, each variable is replaced by its component.
static std::vector<EventVariables> variableDependenciesOf(const CommandSystem &system, bool ofComponents,
                                                          Meter &meter) {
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

static ReachableSet<CommandStateSpace> exploreCommandSystem(CommandSystem &system, bool stopsAtError,
                                                            bool &hasOverflowed, const SaturationOptions &options,
                                                            Meter &meter) {
  std::vector<EventVariables> events[2];
  std::set<VariableOrder> made;
  auto make = [&](OrderHeuristic recipe, bool isMerged) -> std::unique_ptr<Saturator> {
    if (events[isMerged].empty())
      events[isMerged] = variableDependenciesOf(system, isMerged, meter);
    size_t count = isMerged ? system.cells.back().component + 1 : system.cells.size();
    VariableOrder order = orderOf(events[isMerged], count, recipe, meter);
    if (isMerged) {
      // Put each component's location above its variables, because it determines which of them are live.
      std::vector<VariableOrder> rows(count);
      for (const ScalarCell &cell : reverse(system.cells))
        rows[cell.component].push_back(cell.variableTerm->variable());
      for (uint32_t component : std::exchange(order, {}))
        append_range(order, rows[component]);
    }
    if (meter.isStopped() || !made.insert(order).second)
      return nullptr;
    return std::make_unique<CommandStateSpace>(system, std::move(order), hasOverflowed, meter,
                                               options.firstCollectionBytes);
  };
  return explore<CommandStateSpace>(make, stopsAtError, options, meter);
}

std::optional<SearchStatistics> proveAlwaysReachable(CommandSystem &system, const BitVector &usable,
                                                     ArrayRef<std::vector<Command>> targets, Meter &meter) {
  bool hasOverflowed = false;
  auto [space, states] = exploreCommandSystem(system, /*stopsAtError=*/true, hasOverflowed, {}, meter);
  if (!space || space->failingStatesIn(states) != Empty || meter.isStopped() ||
      !space->canAlwaysReachTargets(states, usable, targets))
    return std::nullopt;
  SearchStatistics counts = space->statistics(states);
  return meter.isStopped() ? std::nullopt : std::optional(std::move(counts));
}

CommandSearchResult saturateCommands(CommandSystem &system, bool wantsDeadlock, Meter &meter,
                                     const SaturationOptions &options) {
  CommandSearchResult search;
  auto [space, states] = exploreCommandSystem(system, !wantsDeadlock, search.hasUnboundedVariable, options, meter);
  Node faults = !space ? Empty : wantsDeadlock ? space->deadlockedStatesIn(states) : space->failingStatesIn(states);
  if (faults != Empty && !meter.isStopped()) {
    meter.progressText = "a fault is reachable, but the long trace there is not complete";
    search.run = space->runTo(faults, !wantsDeadlock);
    meter.progressText = search.run ? nullptr : meter.progressText;
  } else if (!meter.isStopped()) {
    search.reachesError = wantsDeadlock && space->failingStatesIn(states) != Empty;
    if (options.reachableSetOutput)
      *options.reachableSetOutput = space->exportDiagram(states);
  }
  if (!meter.isStopped())
    search.statistics = space->statistics(states);
  meter.chargeRemainder();
  if (meter.isStopped()) {
    search.statistics = statisticsOf(meter);
    search.limit = search.run ? Budget::Limit::None : meter.limit();
  } else if (search.run && !wantsDeadlock && options.maxWorkForCounting != 0) {
    space.reset();
    Meter counter(meter.budget, options.maxWorkForCounting);
    ReachableSet<CommandStateSpace> whole =
        exploreCommandSystem(system, /*stopsAtError=*/false, search.hasUnboundedVariable, options, counter);
    if (!counter.isStopped())
      search.statistics = whole.space->statistics(whole.states);
    if (counter.isStopped())
      search.statistics = {};
  }
  return search;
}

} // namespace tenon
