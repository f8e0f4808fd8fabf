//===- TerminalSets.cpp - Progress among the reachable states -------------===//
//
// A set of states is *closed* if no step leaves it. A nonempty closed set contains a terminal set (a bottom SCC). The states of a closed set that cannot reach some target states form a closed set again, which contains exactly the terminal sets without a target state.
//
// Most systems have only one terminal set, so one is found first and all requirements are checked on it. Separate backward searches for each requirement and label are needed only for the states that cannot reach this first set.
//
//===----------------------------------------------------------------------===//

#include "Reachable.h"

#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon::diagram {

namespace {

class TerminalSearch {
public:
  TerminalSearch(const Reachable &reachable, ProgressSearch &result)
      : space(*reachable.space), forest(space.forest), all(reachable.states), result(result) {}

  /// Checks the requirements, and returns a state of some terminal set, if there is one.
  std::optional<Point> run(ArrayRef<ProgressRequirement> requirements);

private:
  struct Terminal {
    Point member;
    Node states = Empty;
    DenseSet<LabelId> actions = {};
    std::optional<uint32_t> number = {}; ///< The terminal set's index in `result.sets`, once it has been reported.
  };
  Node keep(Node set) { return space.gcRoots.emplace_back(set); }
  Node avoiding(Node closed, Node targets) {
    return keep(forest.subtract(closed, space.reachBackward(targets, closed)));
  }
  Node enabling(Node set, ArrayRef<LabelId> labels);
  Node deadAmong(Node set) {
    return space.withoutSteps(set, [](const Event &) { return true; });
  }
  Node violating(const ProgressRequirement &requirement, Node closed);
  Terminal terminalIn(Node closed);
  uint32_t list(const Terminal &terminal, const ProgressRequirement &requirement);

  StateSpace &space;
  Forest &forest;
  Node all;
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

Node TerminalSearch::enabling(Node set, ArrayRef<LabelId> labels) {
  DenseSet<LabelId> wanted(labels.begin(), labels.end());
  wanted.erase(LabelTable::Tau);
  auto isWanted = [&](const Event &event) { return wanted.contains(space.encoding->network.visible(event.rule)); };
  return set == Empty ? Empty : forest.subtract(set, space.withoutSteps(set, isWanted));
}

/// `closed` is a set of states that no step leaves. Returns such a subset of it whose terminal sets all violate the requirement. The result is empty only if no terminal set in `closed` violates it.
Node TerminalSearch::violating(const ProgressRequirement &requirement, Node closed) {
  if (requirement.mayStop)
    closed = avoiding(closed, deadAmong(closed));
  if (requirement.every) {
    for (LabelId label : requirement.labels)
      if (Node lacking = avoiding(closed, enabling(closed, label)); lacking != Empty)
        return lacking;
    return Empty;
  }
  closed = avoiding(closed, enabling(closed, requirement.labels));
  return requirement.conditional ? avoiding(closed, avoiding(closed, enabling(closed, requirement.condition))) : closed;
}

/// Finds a terminal set (a bottom SCC) within a set that no step leaves. Picks a state s. If all states reachable from s can return to s, they form a terminal set. Otherwise the search continues among those that cannot return.
TerminalSearch::Terminal TerminalSearch::terminalIn(Node closed) {
  Terminal terminal;
  if (Node dead = deadAmong(closed); dead != Empty)
    closed = dead;
  size_t keptBefore = space.gcRoots.size();
  while (closed != Empty && !space.meter.isStopped()) {
    terminal.member = forest.contains(closed, space.initial()) ? space.initial() : space.pickState(closed);
    terminal.states = keep(space.reach(terminal.member));
    closed = avoiding(terminal.states, forest.singleton(terminal.member));
    space.gcRoots.resize(keptBefore);
  }
  if (space.meter.isStopped())
    return {};
  std::vector<std::vector<Node>> layers = forest.layers(keep(terminal.states));
  for (const Event &event : space.encoding->events) {
    RelationId enabled = space.relationOf(space.relations.choiceOf(event.enabled), event.isLow);
    uint32_t level = space.relations.top(enabled);
    if (any_of(layers[level], [&](Node node) { return space.hasStepFrom(level, node, enabled); }))
      terminal.actions.insert(space.encoding->network.visible(event.rule));
  }
  return terminal;
}

uint32_t TerminalSearch::list(const Terminal &terminal, const ProgressRequirement &requirement) {
  TerminalSet &set = result.sets.emplace_back();
  set.actions = Alphabet(space.encoding->network.table, {terminal.actions.begin(), terminal.actions.end()}).labels();
  if (terminal.actions.contains(LabelTable::Tau))
    set.actions.insert(set.actions.begin(), LabelTable::Tau);
  if (APInt states = countStates(space, terminal.states); states.getActiveBits() < 64)
    set.states = states.getZExtValue();
  else
    copy_if(requirement.labels, std::back_inserter(set.missing),
            [&](LabelId label) { return !terminal.actions.contains(label); });
  set.run.prefix.steps = space.path(space.initial(), terminal.member);
  set.run.entry = space.configuration(terminal.member);
  if (!terminal.actions.empty() && !space.meter.isStopped()) {
    Point next = terminal.member;
    set.run.cycle = {space.anyStep(next)};
    append_range(set.run.cycle, space.path(next, terminal.member));
  }
  return result.sets.size() - 1;
}

std::optional<Point> TerminalSearch::run(ArrayRef<ProgressRequirement> requirements) {
  Node failing = forest.subtract(all, space.withoutFailures(all));
  result.reachesError = failing != Empty;
  Node closed = avoiding(all, failing);
  if (closed == Empty)
    return std::nullopt;
  Terminal first = terminalIn(closed);
  Node others = first.states == closed ? Empty : avoiding(closed, first.states);
  for (auto [requirement, violations] : zip(requirements, result.violations)) {
    if (space.meter.isStopped())
      break;
    size_t keptBefore = space.gcRoots.size();
    if (isViolated(requirement, first.actions)) {
      if (!first.number || result.sets[*first.number].states == 0)
        first.number = list(first, requirement);
      violations = {{*first.number}, 1};
    } else if (Node bad = violating(requirement, others); bad != Empty) {
      if (Terminal other = terminalIn(bad); !space.meter.isStopped())
        violations = {{list(other, requirement)}, 1};
    }
    space.gcRoots.resize(keptBefore);
  }
  return first.member;
}

} // namespace tenon::diagram

namespace tenon {

using namespace diagram;

ProgressSearch saturateProgress(const Network &network, ArrayRef<ProgressRequirement> requirements,
                                const Budget &budget, const SaturationOptions &options) {
  Meter meter(budget, workLimitOf(options));
  ProgressSearch search;
  search.violations.resize(requirements.size());
  if (Reachable reachable = explore(network, /*stopsAtError=*/false, options, meter); reachable.space) {
    std::optional<Point> terminalSetState = TerminalSearch(reachable, search).run(requirements);
    search.statistics = statisticsOf(reachable);
    if (options.evidence && terminalSetState && !meter.isStopped()) {
      *options.evidence = diagramOf(reachable);
      options.evidence->terminalSetState = reachable.space->configuration(*terminalSetState);
    }
  }
  meter.settle();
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
