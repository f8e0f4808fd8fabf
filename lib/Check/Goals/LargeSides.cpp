//===- LargeSides.cpp - Comparing on demand -------------------------------===//

#include "tenon/Check/Goals/LargeSides.h"

#include "tenon/Check/Goals/Engine.h"
#include "tenon/Check/Goals/Specification.h"
#include "tenon/Check/Runs/StateSpace.h"
#include "tenon/Core/Search/LazyProduct.h"
#include "tenon/Lower/Finite/ComparedSystems.h"
#include "tenon/Lower/ProgramLowering.h"
#include "tenon/Support/Tuning.h"
#include "tenon/Support/WorkMeter.h"

#include "llvm/ADT/SetVector.h"

using namespace llvm;

namespace tenon {

bool isLargeComparedSystem(const ComparedSystem &side, uint64_t maxSmallSize) {
  Lowering &lowering = side.lowering;
  const SystemModel *data = lowering.theModel().findSystem(side.name);
  if (!isPlainProduct(side.name, lowering.theModel()) || (data && !whyNotExplicit(*data).empty()))
    return false;
  if (data && !lowering.hasSmallParts(*data, maxSmallSize))
    return true;
  Lowered<Network> network = lowering.networkNamed(side.name);
  if (!network)
    return false;
  uint64_t combinations = 1;
  for (const Component &component : network->components)
    combinations = SaturatingMultiply<uint64_t>(combinations, component.lts->stateCount());
  if (combinations <= maxSmallSize)
    return false;
  Budget glance;
  glance.inherit(lowering.theBudget());
  glance.onProgress = [&](const SearchProgress &progress) {
    if (progress.states > maxSmallSize)
      glance.cancel();
  };
  std::optional<Lts> whole = expectedToStdOptional(compose(*network, glance));
  return !whole || whole->stateCount() > maxSmallSize;
}

bool allowsSomeAction(const ComparedSystem &side) {
  std::unique_ptr<StateSpace> space = stateSpaceOf(side.name, side.lowering, {});
  if (!space)
    return true;
  space->maxWork = tuning::MaxWorkToFindVisibleAction;
  DenseSet<StateId> seen{Lts::initial()};
  for (SmallVector<StateId> open{Lts::initial()}; !open.empty();)
    for (const StateSpace::Edge &edge : space->edges(open.pop_back_val())) {
      if (edge.target != ErrorState && edge.label != LabelTable::Tau)
        return true;
      if (edge.target != ErrorState && seen.insert(edge.target).second)
        open.push_back(edge.target);
    }
  return !space->isExact();
}

namespace {

/// Explores the states of a large network that the traces of a small LTS (the *guide*) reach, by a breadth-first search
/// of pairs of their states.
class GuidedSearch {
public:
  /// Computes the transitions of a network state, as actions of the search's alphabet. Returns false on failure.
  using Expander = function_ref<bool(StateId, std::vector<Transition> &)>;

  GuidedSearch(const Alphabet &alphabet, Expander expander, const Lts &leader, const Budget &budget)
      : guide(leader), computeTransitions(expander), reachedSubgraph(alphabet), meter(budget) {
    for (Action action = 0; action <= guide.alphabet().size(); ++action)
      actionOfGuideAction.push_back(alphabet.find(guide.alphabet().label(action)).value_or(TauAction));
  }

  std::optional<Lts> run(const std::string &name) {
    reachedSubgraph.addState();
    visit(Lts::initial(), Lts::initial());
    for (size_t next = 0; next != pairs.size();) {
      auto [lead, state] = pairs[next++];
      if (!expand(state) || !meter.spend(tuning::WorkPerGuidedStep) ||
          pairs.size() > tuning::MaxGuidedPairsPerState * (uint64_t(guide.stateCount()) + reachedSubgraph.stateCount()))
        return std::nullopt;
      visitSuccessors(lead, state);
    }
    return reachedSubgraph.build(name);
  }

private:
  /// Adds a pair of states to the worklist, unless the network is in ERROR. Skipping ERROR also avoids DenseSet's
  /// reserved keys.
  void visit(StateId lead, StateId state) {
    meter.count(tuning::WorkPerGuidedStep);
    if (state != ErrorState)
      pairs.insert({lead, state});
  }

  bool expand(StateId state) {
    auto [entry, isNew] = transitionCache.try_emplace(state);
    if (!isNew)
      return true;
    std::vector<Transition> &row = entry->second;
    if (!computeTransitions(state, row))
      return false;
    for (Transition &step : row) {
      if (step.target != ErrorState)
        reachedSubgraph.reserveStates(step.target + 1);
      reachedSubgraph.addAction(state, step.action, step.target);
    }
    meter.count(tuning::WorkPerGuidedStep * row.size());
    llvm::sort(row);
    return true;
  }

  /// Visits the successors of a pair. The network's silent steps continue after an ERROR of the guide, because they may
  /// lead to a matching ERROR.
  void visitSuccessors(StateId lead, StateId state) {
    const std::vector<Transition> &row = transitionCache[state];
    auto take = [&](Action action, StateId nextLead) {
      for (auto step = lower_bound(row, Transition{action, 0}); step != row.end() && step->action == action; ++step)
        visit(nextLead, step->target);
    };
    take(TauAction, lead);
    if (lead == ErrorState)
      return;
    for (const Transition &step : guide.successors(lead))
      if (actionOfGuideAction[step.action] == TauAction)
        visit(step.target, state);
      else
        take(actionOfGuideAction[step.action], step.target);
  }

  const Lts &guide;
  Expander computeTransitions;
  LtsBuilder reachedSubgraph;
  WorkMeter meter;
  /// Maps each action of the guide to the network's action with the same label, or to tau if there is none.
  std::vector<Action> actionOfGuideAction;
  DenseMap<StateId, std::vector<Transition>> transitionCache;
  SetVector<std::pair<StateId, StateId>> pairs;
};

} // namespace

std::optional<Lts> subgraphReachedByTraces(const Network &network, const Lts &guide, const Budget &budget) {
  LazyProduct product(network, budget);
  Alphabet alphabet = network.visibleAlphabet();
  std::vector<Action> visible{TauAction};
  for (LabelId rule : product.alphabet().labels())
    visible.push_back(alphabet.find(network.visibleLabelOf(rule)).value_or(TauAction));
  auto expand = [&](StateId state, std::vector<Transition> &row) {
    if (!product.expand(state, row))
      return false;
    for (Transition &step : row)
      step.action = visible[step.action];
    return true;
  };
  return GuidedSearch(alphabet, expand, guide, budget).run(network.name);
}

/// Like subgraphReachedByTraces(), but computes successors from programs. Returns nullopt if a step has too many
/// values.
static std::optional<Lts> programSubgraphReachedBy(const ComparedSystem &side, const Alphabet &alphabet,
                                                   const Lts &guide) {
  std::unique_ptr<StateSpace> space = stateSpaceOf(side.name, side.lowering, {});
  if (!space)
    return std::nullopt;
  auto expand = [&](StateId state, std::vector<Transition> &row) {
    for (const StateSpace::Edge &edge : space->edges(state))
      if (std::optional<Action> action = alphabet.find(edge.label))
        row.push_back({*action, edge.target});
    return space->isExact();
  };
  return GuidedSearch(alphabet, expand, guide, side.lowering.theBudget()).run(side.name.str());
}

std::optional<Lts> specificationReachedBy(const ComparedSystem &specification, const Lts &system,
                                          const ChannelNames &channels, uint64_t maxSmallSize) {
  Lowering &lowering = specification.lowering;
  Lowered<Alphabet> watched = specificationAlphabet(specification.name, system.alphabet(), lowering);
  // Give up if the specification names a channel without a value, like `c` for all of `c.0`, `c.1`, …. Such labels are
  // expanded only when the specification is composed.
  if (!watched || channels.expandChannels(watched->labels(), system.alphabet()) != watched->labels())
    return std::nullopt;
  if (const SystemModel *data = lowering.theModel().findSystem(specification.name);
      data && !lowering.hasSmallParts(*data, maxSmallSize))
    if (std::optional<Lts> part = programSubgraphReachedBy(specification, *watched, system))
      return part;
  Lowered<Network> network = lowering.networkNamed(specification.name);
  std::optional<Lts> part = network ? subgraphReachedByTraces(*network, system, lowering.theBudget()) : std::nullopt;
  return part ? std::optional(withBlockedLabels(*part, watched->labels())) : std::nullopt;
}

std::optional<ComparisonResult> findDifferenceOnTheFly(const ComparedSystem &left, const ComparedSystem &right) {
  // Keep the search for a difference short, since equivalent systems have to be composed anyway.
  const Schedule schedule;
  bool isLeftLarge = isLargeComparedSystem(left, schedule.smallSystemStates);
  if (isLeftLarge == isLargeComparedSystem(right, schedule.smallSystemStates))
    return std::nullopt;
  const ComparedSystem &large = isLeftLarge ? left : right, &small = isLeftLarge ? right : left;
  const SystemModel *data = large.lowering.theModel().findSystem(large.name);
  if (data && !large.lowering.hasSmallParts(*data, schedule.smallSystemStates))
    return std::nullopt;
  LtsRef guide = small.lowering.ltsNamed(small.name).value_or(nullptr);
  Lowered<Network> network = large.lowering.networkNamed(large.name);
  if (!guide || !network || network->table != guide->alphabet().table())
    return std::nullopt;
  Budget glance;
  glance.inherit(large.lowering.theBudget());
  glance.limitWork(schedule.headStartWork);
  std::optional<Lts> part = subgraphReachedByTraces(*network, *guide, glance);
  if (!part)
    return std::nullopt;
  std::optional<ComparisonResult> comparison = expectedToStdOptional(
      compareLts(isLeftLarge ? *part : *guide, isLeftLarge ? *guide : *part, Equivalence::Trace, glance));
  return comparison && !comparison->equivalent ? comparison : std::nullopt;
}

} // namespace tenon
