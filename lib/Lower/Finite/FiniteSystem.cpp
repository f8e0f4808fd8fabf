//===- FiniteSystem.cpp - The states of a system with finite data ---------===//

#include "tenon/Lower/Finite/SystemGraph.h"

#include "../Ranges/BeyondBound.h"

#include "tenon/Core/CompiledSteps/FiniteStates.h"
#include "tenon/Core/CompiledSteps/ListRoom.h"
#include "tenon/Lower/Finite/LivenessSteps.h"
#include "tenon/Lower/Finite/WholeSystem.h"
#include "tenon/Lower/Lower.h"

#include "llvm/ADT/STLExtras.h"

#include <map>

using namespace llvm;

namespace tenon {

namespace {

/// A system's compiled steps and explored state graph. It is kept to map LTS states back to locations and values.
struct ExploredSystem {
  ExploredSystem(const ProgramSystem &source, std::shared_ptr<const CompiledSteps> compiled, StateGraph states)
      : system(source), steps(std::move(compiled)), graph(std::move(states)) {}

  Budget::Limit reachedLimit() const {
    return graph.limit == Budget::Limit::None && steps->isIncomplete() ? Budget::Limit::States : graph.limit;
  }
  Lts takeLts(std::vector<LabelId> labels, ArrayRef<LabelId> labelOfAction, bool keepsStart);
  void dropStepsCutByBound();
  Lts withEndAndIdleMarks(const Lts &whole) const;
  const uint64_t *stateVector(StateId s) const { return graph.vector(s + omittedStartStateCount); }
  bool isArtificialStart(StateId s) const { return s + omittedStartStateCount == 0; }
  /// Returns true for a real state of the system, as opposed to the artificial start or the state beyond the bound.
  bool isSystemState(StateId s) const {
    return !isArtificialStart(s) && s + omittedStartStateCount != beyondBoundState;
  }
  StateMeaning meaningOf(StateId s) const;

  const ProgramSystem &system;
  std::shared_ptr<const CompiledSteps> steps;
  StateGraph graph;
  DenseSet<StateId> statesWithCutSteps;    ///< The states from which dropStepsCutByBound() has removed a step.
  std::optional<StateId> beyondBoundState; ///< The artificial state that represents all states outside the `bound`.
  StateId omittedStartStateCount =
      0; ///< 1 if the LTS omits the artificial start state because there is only one initial state.
};

} // namespace

void ExploredSystem::dropStepsCutByBound() {
  std::vector<Transition> old = std::exchange(graph.transitions, {});
  for (size_t s = 0, begin = 0; s < graph.size(); ++s) {
    for (const Transition &t : ArrayRef(old).slice(begin, graph.rowStart[s + 1] - begin))
      if (steps->namedSteps()[t.action].step->isCut)
        statesWithCutSteps.insert(s);
      else
        graph.transitions.push_back(t);
    begin = std::exchange(graph.rowStart[s + 1], graph.transitions.size());
  }
}

/// Moves the graph's transitions into an LTS, whose alphabet also has `labels`. States in which the system may stop
/// without a deadlock are marked idle.
Lts ExploredSystem::takeLts(std::vector<LabelId> labels, ArrayRef<LabelId> labelOfAction, bool keepsStart) {
  append_range(labels, labelOfAction);
  Alphabet alphabet(system.labels, std::move(labels));
  std::vector<Action> actions;
  actions.reserve(labelOfAction.size());
  for (LabelId label : labelOfAction)
    actions.push_back(*alphabet.find(label));
  omittedStartStateCount =
      !keepsStart && graph.rowStart[1] == 1 && graph.transitions.front().target != ErrorState ? 1 : 0;
  graph.rowStart.erase(graph.rowStart.begin(), graph.rowStart.begin() + omittedStartStateCount);
  graph.transitions.erase(graph.transitions.begin(), graph.transitions.begin() + omittedStartStateCount);
  for (size_t &start : graph.rowStart)
    start -= omittedStartStateCount;
  for (Transition &t : graph.transitions)
    t = {actions[t.action], t.target == ErrorState ? ErrorState : t.target - omittedStartStateCount};
  std::vector<bool> idle(graph.size());
  for (StateId s = 0; s < idle.size(); ++s)
    idle[s] = isSystemState(s) && steps->mayRest(stateVector(s));
  return LtsBuilder::fromRows("system", alphabet, std::move(graph.rowStart), std::move(graph.transitions), std::nullopt,
                              LtsBuilder::Keep::All, Lts::initial(), std::move(idle));
}

StateMeaning ExploredSystem::meaningOf(StateId s) const {
  StateMeaning meaning{{}, {}, /*choosesInitialValues=*/isArtificialStart(s)};
  for (uint32_t component = 0; isSystemState(s) && component < system.components.size(); ++component)
    meaning.locations.push_back(steps->locationIn(stateVector(s), component));
  for (VariableId id = 0; isSystemState(s) && id < system.variables.size(); ++id)
    meaning.values.push_back(steps->valueIn(stateVector(s), id));
  return meaning;
}

/// Marks END and idle states as the product of a network would. An LTS has only one END, so all end states are merged.
Lts ExploredSystem::withEndAndIdleMarks(const Lts &whole) const {
  std::vector<RestProfile> profiles;
  for (uint32_t component = 0; component < system.components.size(); ++component)
    profiles.push_back(restProfileOf(system, component));
  RestRule rule(profiles);
  LtsBuilder builder(whole.alphabet());
  builder.reserveStates(whole.stateCount());
  BitVector isEnd(whole.stateCount());
  for (StateId s = 0; s < whole.stateCount(); ++s) {
    auto standingOf = [&](size_t component) {
      Location location = steps->locationIn(stateVector(s), component);
      const ProgramLocation &at = system.components[component].locations[location];
      return rule.statusOf(component, location, at.end, at.idle);
    };
    if (whole.isIdle(s) && whole.successors(s).empty() && rule.isEnd(standingOf))
      isEnd.set(s);
    else if ((whole.isIdle(s) && rule.hasIdle()) ||
             (statesWithCutSteps.contains(s + omittedStartStateCount) && whole.successors(s).empty()))
      builder.setIdle(s);
  }
  auto end = static_cast<StateId>(isEnd.find_first());
  builder.copy(
      whole, [&](StateId, const Transition &t) { return t.target != ErrorState && isEnd[t.target] ? end : t.target; });
  if (isEnd.any())
    builder.setEnd(end);
  return builder.build("system", LtsBuilder::Keep::All);
}

static std::shared_ptr<ExploredSystem> exploreWholeSystem(const ProgramSystem &system, const Budget &budget) {
  StepPlan plan = planSteps(system, {});
  plan.namesSteps = true;
  for (ListRoom room;;) {
    plan.reservedCapacity = room.reservedCapacity();
    auto steps = std::make_shared<const CompiledSteps>(system, plan, /*stopsAtViolation=*/true);
    StateGraph states = exploreAll(*steps, UINT64_MAX, 1, budget);
    if (!room.growIfOutgrown(*steps))
      return std::make_shared<ExploredSystem>(system, steps, std::move(states));
  }
}

Expected<Lts> lowerToLts(const ProgramSystem &system, const Budget &budget, StateMeanings *meanings) {
  assert(FiniteStates::canEnumerate(system));
  std::shared_ptr<ExploredSystem> explored = exploreWholeSystem(system, budget);
  if (explored->steps->isIncomplete())
    return createStringError("the system has too many initial states, or too many steps in one state");
  if (Budget::Limit limit = explored->reachedLimit(); limit != Budget::Limit::None)
    return createStringError("states of the system: " + budget.describe(limit));
  std::vector<LabelId> labels;
  for (const NamedStep &named : explored->steps->namedSteps())
    labels.push_back(visibleLabelOfStep(system, named).label);
  if (system.bound)
    explored->dropStepsCutByBound();
  Lts whole = explored->withEndAndIdleMarks(explored->takeLts(visibleEvents(system), labels, /*keepsStart=*/false));
  std::optional<StateId> end = whole.end();
  std::vector<StateId> order;
  Lts lts = std::move(whole).reachableFrom(Lts::initial(), order);
  if (meanings)
    *meanings = [explored, order = std::move(order), end](StateId s) {
      return order[s] == end ? StateMeaning() : explored->meaningOf(order[s]);
    };
  return lts;
}

//===----------------------------------------------------------------------===//
// Graphs
//===----------------------------------------------------------------------===//

namespace {

class GraphBuilder {
public:
  GraphBuilder(std::shared_ptr<const ProgramSystem> given, LivenessSteps &steps, const GraphOptions &wanted,
               std::shared_ptr<BeyondBound> analysis)
      : programs(std::move(given)), system(*programs), livenessSteps(steps), graphOptions(wanted),
        beyondBoundAnalysis(std::move(analysis)) {}
  SystemGraph run(StateGraph found, const std::string &name);

private:
  void replaceActionsByRules();
  Action ruleOf(const NamedStep &named, uint32_t from, uint32_t to);
  void addStutterLoops();
  void addBeyondBoundState();
  void addAbsentLabels();

  std::shared_ptr<const ProgramSystem> programs;
  const ProgramSystem &system;
  LivenessSteps &livenessSteps;
  const GraphOptions &graphOptions;
  std::shared_ptr<BeyondBound> beyondBoundAnalysis;
  DenseSet<LabelId> usedChannels; ///< The channels on which some step passes a value.
  ArrayRef<ir::ExprRef> conditions = graphOptions.observedConditions;
  std::shared_ptr<ExploredSystem> exploredSystem;
  std::shared_ptr<ComponentOrigin> origin = std::make_shared<ComponentOrigin>();
  SystemGraph result;
  const std::vector<BitVector> &valuations = livenessSteps.conditionValuations;
  std::vector<LabelId> rules, nonRuleLabels;
  std::map<std::vector<uint32_t>, Action> ruleIndexByKey;
  std::map<std::vector<uint32_t>, LabelId> labelOfConditionChange;
};

} // namespace

/// Returns the index in `rules` for a step during which the observed conditions change from valuation `from` to `to`.
/// Steps share a rule if their labels, participating components and thread roles agree.
Action GraphBuilder::ruleOf(const NamedStep &named, uint32_t from, uint32_t to) {
  LabelId own = ruleLabelWithMessage(system, named);
  VisibleStepLabel step = visibleLabelOfStep(system, named, own);
  if (step.label != step.channel)
    usedChannels.insert(step.channel);
  LabelId seen = nonRuleLabels.emplace_back(step.label);
  if (named.step->isCut)
    seen = result.threadRoles.beyondBoundLabel.emplace(system.labels->variant(LabelTable::Tau, 0, "beyond"));
  if (from != to) {
    SystemGraph::ConditionChange change{seen, seen, valuations[to], valuations[from]};
    change.becameTrue.reset(valuations[from]);
    change.becameFalse.reset(valuations[to]);
    std::vector<uint32_t> key{seen};
    for (uint32_t i = 0; i < conditions.size(); ++i)
      key.push_back(change.becameTrue[i] ? 1 : change.becameFalse[i] ? 2 : 0);
    auto [entry, isNew] =
        labelOfConditionChange.try_emplace(key, system.labels->variant(seen, labelOfConditionChange.size(), "change"));
    seen = change.label = entry->second;
    if (isNew)
      result.conditionChanges.push_back(std::move(change));
  }
  ThreadRoles::Role role = livenessSteps.threadRolesOf(named);
  role.isSpurious |= role.isCrash && graphOptions.crashesAreSpurious;
  SmallVector<uint32_t, 2> movers(make_first_range(named.step->movers));
  std::vector<uint32_t> key{
      own, seen, role.isCrash, role.isSpurious, named.isEager, static_cast<uint32_t>(role.progressingThreads.count())};
  append_range(key, movers);
  for (auto mover : named.step->movers)
    key.push_back(role.isUnfair && transitionAt(system, mover).isUnfair);
  if (any_of(named.step->movers, [&](auto mover) { return transitionAt(system, mover).hasOwnFairness; }))
    for (const BitVector *threads : {&role.movingThreads, &role.enabledThreads}) {
      key.push_back(UINT32_MAX);
      for (unsigned thread : threads->set_bits())
        key.push_back(thread);
    }
  auto [entry, isNew] = ruleIndexByKey.try_emplace(std::move(key), rules.size());
  if (isNew) {
    LabelId rule = rules.emplace_back(system.labels->variant(own, rules.size() + 1));
    result.network.labelOfRenamedRule[rule] = seen;
    result.threadRoles.roleOfRule[rule] = std::move(role);
    origin->participantsOfRule[rule] = std::move(movers);
  }
  return entry->second;
}

/// Adds a silent self-loop to each state that has only crashes and unfair steps, since a run may stay there forever.
void GraphBuilder::addStutterLoops() {
  StateGraph &graph = exploredSystem->graph;
  BitVector isOptional;
  for (LabelId rule : rules)
    isOptional.push_back(result.threadRoles.roleOfRule[rule].isCrash || result.threadRoles.roleOfRule[rule].isUnfair);
  if (isOptional.none())
    return;
  result.stutterRule = rules.emplace_back(system.labels->variant(LabelTable::Tau, rules.size() + 1));
  result.network.labelOfRenamedRule[*result.stutterRule] = LabelTable::Tau;
  std::vector<Transition> old = std::exchange(graph.transitions, {});
  for (size_t s = 0, begin = 0; s < graph.size(); ++s) {
    ArrayRef<Transition> row = ArrayRef(old).slice(begin, graph.rowStart[s + 1] - begin);
    append_range(graph.transitions, row);
    if (!row.empty() && all_of(row, [&](const Transition &t) { return isOptional[t.action]; }))
      graph.transitions.push_back({isOptional.size(), static_cast<StateId>(s)});
    begin = std::exchange(graph.rowStart[s + 1], graph.transitions.size());
  }
}

/// Redirects the steps that the bound cuts, which are self-loops so far, to a new state that stands for all states
/// beyond it.
void GraphBuilder::addBeyondBoundState() {
  StateGraph &graph = exploredSystem->graph;
  StateId beyond = exploredSystem->beyondBoundState.emplace(graph.size());
  BitVector isCut;
  for (LabelId rule : rules)
    isCut.push_back(result.threadRoles.roleOfRule.lookup(rule).isPrunedByBound);
  for (Transition &t : graph.transitions)
    if (isCut[t.action])
      t.target = beyond;
  graph.transitions.push_back({isCut.size(), beyond});
  graph.rowStart.push_back(graph.transitions.size());
  LabelId loop = rules.emplace_back(system.labels->variant(LabelTable::Tau, rules.size() + 1));
  result.network.labelOfRenamedRule[loop] = *result.threadRoles.beyondBoundLabel;
  result.threadRoles.roleOfRule[loop].isPrunedByBound = true;
  result.threadRoles.unblockedBeyondBound = [all = exploredSystem, analysis = beyondBoundAnalysis](
                                                StateId s, const BitVector &waiting, const Budget &budget) {
    return analysis->unblockedThreads(all->meaningOf(s), waiting, budget);
  };
}

/// Extends the alphabet by the condition changes and channel messages that never occur. A formula treats a label
/// outside the alphabet as a constant, and could then wrongly hold on finite runs.
void GraphBuilder::addAbsentLabels() {
  for (unsigned i = 0; i < 2 * conditions.size(); ++i) {
    BitVector nothing(conditions.size());
    LabelId label = nonRuleLabels.emplace_back(system.labels->variant(LabelTable::Tau, i, "absent"));
    SystemGraph::ConditionChange &change =
        result.conditionChanges.emplace_back(SystemGraph::ConditionChange{label, LabelTable::Tau, nothing, nothing});
    (i % 2 == 0 ? change.becameTrue : change.becameFalse).set(i / 2);
  }
  for (const Program &component : system.components)
    for (LabelId channel : component.channels)
      if (LabelId seen = system.visible(channel); seen != LabelTable::Tau)
        for (LabelId label : graphOptions.observedLabels)
          // Skip a label that is itself a channel, such as `c.out`. Once in the alphabet, it would no longer match its
          // messages.
          if (system.labels->covers(seen, label) && !usedChannels.contains(label))
            nonRuleLabels.push_back(label);
}

/// Replaces each transition's action by a rule. Rules are numbered in order of first occurrence, which is independent
/// of the number of jobs. No condition holds in the artificial start state.
void GraphBuilder::replaceActionsByRules() {
  StateGraph &graph = exploredSystem->graph;
  const std::deque<NamedStep> &named = exploredSystem->steps->namedSteps();
  std::vector<uint32_t> valuationOf(graph.size());
  for (StateId s = 1; s < graph.size() && !conditions.empty(); ++s)
    valuationOf[s] = livenessSteps.valuationOf(graph.vector(s));
  std::vector<std::optional<Action>> unchanging(named.size());
  DenseMap<std::tuple<Action, uint32_t, uint32_t>, std::optional<Action>> changing;
  for (StateId s = 0; s < graph.size(); ++s)
    for (size_t i = graph.rowStart[s]; i < graph.rowStart[s + 1]; ++i) {
      Transition &t = graph.transitions[i];
      uint32_t from = valuationOf[s], to = t.target == ErrorState || conditions.empty() ? from : valuationOf[t.target];
      std::optional<Action> &rule = from == to ? unchanging[t.action] : changing[{t.action, from, to}];
      if (!rule)
        rule = ruleOf(named[t.action], from, to);
      t.action = *rule;
    }
}

SystemGraph GraphBuilder::run(StateGraph found, const std::string &name) {
  result.isReduced = livenessSteps.compiledSteps->appliesReduction();
  result.isPartial = found.isPartial;
  result.expandedStateCount = found.size();
  exploredSystem = std::make_shared<ExploredSystem>(system, livenessSteps.compiledSteps, std::move(found));
  if ((result.reachedLimit = exploredSystem->reachedLimit()) != Budget::Limit::None)
    return std::move(result);
  replaceActionsByRules();
  if (graphOptions.threadObservation == GraphOptions::ThreadObservation::ForFairness || graphOptions.crashesAreSpurious)
    addStutterLoops();
  if (result.threadRoles.beyondBoundLabel)
    addBeyondBoundState();
  addAbsentLabels();
  append_range(nonRuleLabels, visibleEvents(system));
  auto lts =
      std::make_shared<const Lts>(exploredSystem->takeLts(nonRuleLabels, rules, /*keepsStart=*/!conditions.empty()));
  origin->system = programs;
  origin->meaningOfState = [all = exploredSystem](StateId s) { return all->meaningOf(s); };
  result.network.table = system.labels;
  result.network.name = name;
  result.network.components.push_back({name, lts, {}, origin});
  for (const Program &program : system.components)
    result.threadRoles.names.push_back(program.name);
  result.threadRoles.stronglyFairThreads = livenessSteps.hasStrongFairness;
  result.threadRoles.names.resize(livenessSteps.hasStrongFairness.size());
  result.threadRoles.mayRest = [all = exploredSystem, owner = programs,
                                exempt = livenessSteps.isPassiveComponent](uint32_t thread, ArrayRef<StateId> states) {
    const Program &program = owner->components[thread];
    if (exempt[thread] || !all->isSystemState(states.front()))
      return true;
    const ProgramLocation &at = program.locations[all->steps->locationIn(all->stateVector(states.front()), thread)];
    return at.end || at.idle;
  };
  return std::move(result);
}

static SystemGraph graphOf(LivenessSteps &steps, const std::shared_ptr<const ProgramSystem> &programs,
                           const SystemModel &system, const GraphOptions &view, Lowering &lowering) {
  const Budget &budget = lowering.theBudget();
  auto beyondBound = std::make_shared<BeyondBound>(programs, system, steps.isPassiveComponent, lowering);
  auto build = [&](StateGraph states) {
    return GraphBuilder(programs, steps, view, beyondBound).run(std::move(states), system.name);
  };
  if (view.exploreSubgraph)
    return build(view.exploreSubgraph(steps));
  if (steps.compiledSteps->initialValuationCount() > view.maxStates) {
    SystemGraph none;
    none.reachedLimit = Budget::Limit::States;
    return none;
  }
  std::optional<SystemGraph> part;
  StateGraph whole = exploreAll(*steps.compiledSteps, view.maxStates, view.jobs, budget, view.firstSubgraphSize,
                                [&](StateGraph states) {
                                  part = build(std::move(states));
                                  if (part->reachedLimit == Budget::Limit::None && !view.acceptsSubgraph(*part))
                                    part.reset();
                                  return part.has_value();
                                });
  return part ? std::move(*part) : build(std::move(whole));
}

// NOLINTNEXTLINE(performance-unnecessary-value-param): one copy for a whole graph costs nothing.
SystemGraph lowerToGraph(std::shared_ptr<const ProgramSystem> programs, const SystemModel &system,
                         const GraphOptions &view, Lowering &lowering) {
  assert(FiniteStates::canEnumerate(*programs) && !programs->monitor && programs->cuts == CutSteps::Stay);
  for (ListRoom room;;) {
    LivenessSteps steps(*programs, system, lowering.theModel(), view, room.reservedCapacity());
    SystemGraph graph = graphOf(steps, programs, system, view, lowering);
    if (!room.growIfOutgrown(*steps.compiledSteps))
      return graph;
  }
}

} // namespace tenon
