//===- TerminalSets.cpp - Progress among the reachable states -------------===//
//
// A set of states is *closed* if no step leaves it. A nonempty closed set contains a terminal set (a bottom SCC). The
// states of a closed set that cannot reach some target states form a closed set again, which contains exactly the
// terminal sets without a target state.
//
// Most systems have only one terminal set, so one is found first and all requirements are checked on it. Separate
// backward searches for each requirement and label are needed only for the states that cannot reach this first set.
//
//===----------------------------------------------------------------------===//

#include "Reachable.h"

#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon::diagram {

namespace {

class TerminalSetSearch {
public:
  TerminalSetSearch(const NetworkReachableSet &reachable, ProgressSearch &result)
      : space(*reachable.space), forest(space.forest), reachableStates(reachable.states), result(result) {}

  /// Checks the requirements, and returns a state of some terminal set, if there is one.
  std::optional<StateVector> run(ArrayRef<ProgressRequirement> requirements);

private:
  struct BottomScc {
    StateVector sampleState;
    Node states = Empty;
    DenseSet<LabelId> actions = {};
    std::optional<uint32_t> indexInResult =
        {}; ///< The terminal set's index in `result.sets`, once it has been reported.
  };
  Node protectFromGc(Node set) { return space.gcRoots.emplace_back(set); }
  Node statesNotReaching(Node closed, Node targets) {
    return protectFromGc(forest.subtract(closed, space.reachBackward(targets, closed)));
  }
  Node statesEnabling(Node set, ArrayRef<LabelId> labels);
  Node statesWithoutSuccessor(Node set) {
    return space.statesDisablingEvents(set, [](const Event &) { return true; });
  }
  Node violatingClosedSubset(const ProgressRequirement &requirement, Node closed);
  BottomScc findBottomScc(Node closed);
  uint32_t reportTerminalSet(const BottomScc &terminal, const ProgressRequirement &requirement);

  StateSpace &space;
  Forest &forest;
  Node reachableStates;
  ProgressSearch &result;
};

} // namespace

static bool isViolated(const ProgressRequirement &requirement, const DenseSet<LabelId> &actions) {
  auto occurs = [&](LabelId label) { return label != LabelTable::Tau && actions.contains(label); };
  if (requirement.mayStop && actions.empty())
    return false;
  return requirement.every ? !all_of(requirement.labels, occurs)
                           : none_of(requirement.labels, occurs) &&
                                 (!requirement.conditional || any_of(requirement.condition, occurs));
}

Node TerminalSetSearch::statesEnabling(Node set, ArrayRef<LabelId> labels) {
  DenseSet<LabelId> wanted(labels.begin(), labels.end());
  wanted.erase(LabelTable::Tau);
  auto isWanted = [&](const Event &event) {
    return wanted.contains(space.encoding->network.visibleLabelOf(event.rule));
  };
  return set == Empty ? Empty : forest.subtract(set, space.statesDisablingEvents(set, isWanted));
}

/// `closed` is a set of states that no step leaves. Returns such a subset of it whose terminal sets all violate the
/// requirement. The result is empty only if no terminal set in `closed` violates it.
Node TerminalSetSearch::violatingClosedSubset(const ProgressRequirement &requirement, Node closed) {
  if (requirement.mayStop)
    closed = statesNotReaching(closed, statesWithoutSuccessor(closed));
  if (requirement.every) {
    for (LabelId label : requirement.labels)
      if (Node lacking = statesNotReaching(closed, statesEnabling(closed, label)); lacking != Empty)
        return lacking;
    return Empty;
  }
  closed = statesNotReaching(closed, statesEnabling(closed, requirement.labels));
  return requirement.conditional
             ? statesNotReaching(closed, statesNotReaching(closed, statesEnabling(closed, requirement.condition)))
             : closed;
}

/// Finds a terminal set (a bottom SCC) within a set that no step leaves. Picks a state s. If all states reachable from
/// s can return to s, they form a terminal set. Otherwise the search continues among those that cannot return.
TerminalSetSearch::BottomScc TerminalSetSearch::findBottomScc(Node closed) {
  BottomScc terminal;
  if (Node dead = statesWithoutSuccessor(closed); dead != Empty)
    closed = dead;
  size_t keptBefore = space.gcRoots.size();
  while (closed != Empty && !space.meter.isStopped()) {
    terminal.sampleState = forest.contains(closed, space.initial()) ? space.initial() : space.pickState(closed);
    terminal.states = protectFromGc(space.reachableFrom(terminal.sampleState));
    closed = statesNotReaching(terminal.states, forest.singleton(terminal.sampleState));
    space.gcRoots.resize(keptBefore);
  }
  if (space.meter.isStopped())
    return {};
  std::vector<std::vector<Node>> layers = forest.nodesByLevel(protectFromGc(terminal.states));
  for (const Event &event : space.encoding->events) {
    RelationId enabled = space.relationOf(space.relations.disjunctionOf(event.enablingCondition), event.isLowPriority);
    uint32_t level = space.relations.topLevel(enabled);
    if (any_of(layers[level], [&](Node node) { return space.hasStepFrom(level, node, enabled); }))
      terminal.actions.insert(space.encoding->network.visibleLabelOf(event.rule));
  }
  return terminal;
}

uint32_t TerminalSetSearch::reportTerminalSet(const BottomScc &terminal, const ProgressRequirement &requirement) {
  TerminalSet &set = result.sets.emplace_back();
  set.actions = Alphabet(space.encoding->network.table, {terminal.actions.begin(), terminal.actions.end()}).labels();
  if (terminal.actions.contains(LabelTable::Tau))
    set.actions.insert(set.actions.begin(), LabelTable::Tau);
  if (APInt states = countStates(space, terminal.states); states.getActiveBits() < 64)
    set.states = states.getZExtValue();
  else
    copy_if(requirement.labels, std::back_inserter(set.missing),
            [&](LabelId label) { return !terminal.actions.contains(label); });
  set.run.prefix.steps = space.path(space.initial(), terminal.sampleState);
  set.run.entry = space.componentStatesOf(terminal.sampleState);
  if (!terminal.actions.empty() && !space.meter.isStopped()) {
    StateVector next = terminal.sampleState;
    set.run.cycle = {space.takeAnyStep(next)};
    append_range(set.run.cycle, space.path(next, terminal.sampleState));
  }
  return result.sets.size() - 1;
}

std::optional<StateVector> TerminalSetSearch::run(ArrayRef<ProgressRequirement> requirements) {
  Node failing = forest.subtract(reachableStates, space.statesWithoutErrorStep(reachableStates));
  result.reachesError = failing != Empty;
  Node closed = statesNotReaching(reachableStates, failing);
  if (closed == Empty)
    return std::nullopt;
  BottomScc first = findBottomScc(closed);
  Node others = first.states == closed ? Empty : statesNotReaching(closed, first.states);
  for (auto [requirement, violations] : zip(requirements, result.violations)) {
    if (space.meter.isStopped())
      break;
    size_t keptBefore = space.gcRoots.size();
    if (isViolated(requirement, first.actions)) {
      if (!first.indexInResult || result.sets[*first.indexInResult].states == 0)
        first.indexInResult = reportTerminalSet(first, requirement);
      violations = {{*first.indexInResult}, 1};
    } else if (Node bad = violatingClosedSubset(requirement, others); bad != Empty) {
      if (BottomScc other = findBottomScc(bad); !space.meter.isStopped())
        violations = {{reportTerminalSet(other, requirement)}, 1};
    }
    space.gcRoots.resize(keptBefore);
  }
  return first.sampleState;
}

} // namespace tenon::diagram

namespace tenon {

using namespace diagram;

ProgressSearch saturateProgress(const Network &network, ArrayRef<ProgressRequirement> requirements,
                                const Budget &budget, const SaturationOptions &options) {
  Meter meter(budget, workLimitOf(options));
  ProgressSearch search;
  search.violations.resize(requirements.size());
  if (NetworkReachableSet reachable = explore(network, /*stopsAtError=*/false, options, meter); reachable.space) {
    std::optional<StateVector> terminalSetState = TerminalSetSearch(reachable, search).run(requirements);
    search.statistics = statisticsOf(reachable);
    if (options.reachableSetOutput && terminalSetState && !meter.isStopped()) {
      *options.reachableSetOutput = diagramOf(reachable);
      options.reachableSetOutput->terminalSetState = reachable.space->componentStatesOf(*terminalSetState);
    }
  }
  meter.chargeRemainder();
  if (meter.isStopped())
    return {{},
            std::vector<ProgressSearch::Violations>(requirements.size()),
            /*reachesError=*/false,
            /*alwaysPassesBound=*/false,
            meter.limit(),
            statisticsOf(meter)};
  return search;
}

} // namespace tenon
