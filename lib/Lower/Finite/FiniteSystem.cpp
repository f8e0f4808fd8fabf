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

  Budget::Limit limit() const {
    return graph.limit == Budget::Limit::None && steps->isIncomplete() ? Budget::Limit::States : graph.limit;
  }
  Lts takeLts(std::vector<LabelId> labels, ArrayRef<LabelId> labelOfAction, bool keepsStart);
  void dropCutSteps();
  Lts withEnd(const Lts &whole) const;
  const uint64_t *vector(StateId s) const { return graph.vector(s + skipped); }
  bool isStart(StateId s) const { return s + skipped == 0; }
  /// Returns true for a real state of the system, as opposed to the artificial start or the state beyond the bound.
  bool isReal(StateId s) const { return !isStart(s) && s + skipped != beyond; }
  StateMeaning meaningOf(StateId s) const;

  const ProgramSystem &system;
  std::shared_ptr<const CompiledSteps> steps;
  StateGraph graph;
  DenseSet<StateId> atBound; ///< The states from which dropStepsCutByBound() has removed a step.
  std::optional<StateId> beyond; ///< The artificial state that represents all states outside the `bound`.
  StateId skipped = 0; ///< 1 if the LTS omits the artificial start state because there is only one initial state.
};

} // namespace

void ExploredSystem::dropCutSteps() {
  std::vector<Transition> old = std::exchange(graph.transitions, {});
  for (size_t s = 0, begin = 0; s < graph.size(); ++s) {
    for (const Transition &t : ArrayRef(old).slice(begin, graph.rowStart[s + 1] - begin))
      if (steps->namedSteps()[t.action].step->isCut)
        atBound.insert(s);
      else
        graph.transitions.push_back(t);
    begin = std::exchange(graph.rowStart[s + 1], graph.transitions.size());
  }
}

/// Moves the graph's transitions into an LTS, whose alphabet also has `labels`. States in which the system may stop without a deadlock are marked idle.
Lts ExploredSystem::takeLts(std::vector<LabelId> labels, ArrayRef<LabelId> labelOfAction, bool keepsStart) {
  append_range(labels, labelOfAction);
  Alphabet alphabet(system.labels, std::move(labels));
  std::vector<Action> actions;
  actions.reserve(labelOfAction.size());
  for (LabelId label : labelOfAction)
    actions.push_back(*alphabet.find(label));
  skipped = !keepsStart && graph.rowStart[1] == 1 && graph.transitions.front().target != ErrorState ? 1 : 0;
  graph.rowStart.erase(graph.rowStart.begin(), graph.rowStart.begin() + skipped);
  graph.transitions.erase(graph.transitions.begin(), graph.transitions.begin() + skipped);
  for (size_t &start : graph.rowStart)
    start -= skipped;
  for (Transition &t : graph.transitions)
    t = {actions[t.action], t.target == ErrorState ? ErrorState : t.target - skipped};
  std::vector<bool> idle(graph.size());
  for (StateId s = 0; s < idle.size(); ++s)
    idle[s] = isReal(s) && steps->mayRest(vector(s));
  return LtsBuilder::fromRows("system", alphabet, std::move(graph.rowStart), std::move(graph.transitions), std::nullopt,
                              LtsBuilder::Keep::All, Lts::initial(), std::move(idle));
}

StateMeaning ExploredSystem::meaningOf(StateId s) const {
  StateMeaning meaning{{}, {}, /*choosesInitialValues=*/isStart(s)};
  for (uint32_t component = 0; isReal(s) && component < system.components.size(); ++component)
    meaning.locations.push_back(steps->locationIn(vector(s), component));
  for (VariableId id = 0; isReal(s) && id < system.variables.size(); ++id)
    meaning.values.push_back(steps->valueIn(vector(s), id));
  return meaning;
}

/// Marks END and idle states as the product of a network would. An LTS has only one END, so all end states are merged.
Lts ExploredSystem::withEnd(const Lts &whole) const {
  std::vector<RestProfile> profiles;
  for (uint32_t component = 0; component < system.components.size(); ++component)
    profiles.push_back(restProfileOf(system, component));
  RestRule rule(profiles);
  LtsBuilder builder(whole.alphabet());
  builder.reserveStates(whole.stateCount());
  BitVector isEnd(whole.stateCount());
  for (StateId s = 0; s < whole.stateCount(); ++s) {
    auto standingOf = [&](size_t component) {
      Location location = steps->locationIn(vector(s), component);
      const ProgramLocation &at = system.components[component].locations[location];
      return rule.standing(component, location, at.end, at.idle);
    };
    if (whole.isIdle(s) && whole.successors(s).empty() && rule.isEnd(standingOf))
      isEnd.set(s);
    else if ((whole.isIdle(s) && rule.hasIdle()) || (atBound.contains(s + skipped) && whole.successors(s).empty()))
      builder.setIdle(s);
  }
  auto end = static_cast<StateId>(isEnd.find_first());
  builder.copy(
      whole, [&](StateId, const Transition &t) { return t.target != ErrorState && isEnd[t.target] ? end : t.target; });
  if (isEnd.any())
    builder.setEnd(end);
  return builder.build("system", LtsBuilder::Keep::All);
}

static std::shared_ptr<ExploredSystem> exploreWhole(const ProgramSystem &system, const Budget &budget) {
  StepPlan plan = planSteps(system, {});
  plan.namesSteps = true;
  for (ListRoom room;;) {
    plan.room = room.stateRoom();
    auto steps = std::make_shared<const CompiledSteps>(system, plan, /*stopsAtViolation=*/true);
    StateGraph states = exploreAll(*steps, UINT64_MAX, 1, budget);
    if (!room.growIfOutgrown(*steps))
      return std::make_shared<ExploredSystem>(system, steps, std::move(states));
  }
}

Expected<Lts> lowerToLts(const ProgramSystem &system, const Budget &budget, StateMeanings *meanings) {
  assert(FiniteStates::canEnumerate(system));
  std::shared_ptr<ExploredSystem> explored = exploreWhole(system, budget);
  if (explored->steps->isIncomplete())
    return createStringError("the system has too many initial states, or too many steps in one state");
  if (Budget::Limit limit = explored->limit(); limit != Budget::Limit::None)
    return createStringError("states of the system: " + budget.describe(limit));
  std::vector<LabelId> labels;
  for (const NamedStep &named : explored->steps->namedSteps())
    labels.push_back(seenAs(system, named).label);
  if (system.bound)
    explored->dropCutSteps();
  Lts whole = explored->withEnd(explored->takeLts(visibleEvents(system), labels, /*keepsStart=*/false));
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
      : programs(std::move(given)), system(*programs), viewed(steps), view(wanted), beyondBound(std::move(analysis)) {}
  SystemGraph run(StateGraph found, const std::string &name);

private:
  void numberRules();
  Action ruleOf(const NamedStep &named, uint32_t from, uint32_t to);
  void addRests();
  void addStateBeyond();
  void addAbsentLabels();

  std::shared_ptr<const ProgramSystem> programs;
  const ProgramSystem &system;
  LivenessSteps &viewed;
  const GraphOptions &view;
  std::shared_ptr<BeyondBound> beyondBound;
  DenseSet<LabelId> usedChannels; ///< The channels on which some step passes a value.
  ArrayRef<ir::ExprRef> conditions = view.conditions;
  std::shared_ptr<ExploredSystem> explored;
  std::shared_ptr<ComponentOrigin> origin = std::make_shared<ComponentOrigin>();
  SystemGraph result;
  const std::vector<BitVector> &valuations = viewed.valuations;
  std::vector<LabelId> rules, plainLabels;
  std::map<std::vector<uint32_t>, Action> ruleNumbers;
  std::map<std::vector<uint32_t>, LabelId> changeLabels;
};

} // namespace

/// Returns the index in `rules` for a step during which the observed conditions change from valuation `from` to `to`. Steps share a rule if their labels, participating components and thread roles agree.
Action GraphBuilder::ruleOf(const NamedStep &named, uint32_t from, uint32_t to) {
  LabelId own = ruleWithValues(system, named);
  VisibleStepLabel step = seenAs(system, named, own);
  if (step.label != step.channel)
    usedChannels.insert(step.channel);
  LabelId seen = plainLabels.emplace_back(step.label);
  if (named.step->isCut)
    seen = result.threads.beyond.emplace(system.labels->variant(LabelTable::Tau, 0, "beyond"));
  if (from != to) {
    SystemGraph::Change change{seen, seen, valuations[to], valuations[from]};
    change.started.reset(valuations[from]);
    change.ended.reset(valuations[to]);
    std::vector<uint32_t> key{seen};
    for (uint32_t i = 0; i < conditions.size(); ++i)
      key.push_back(change.started[i] ? 1 : change.ended[i] ? 2 : 0);
    auto [entry, isNew] = changeLabels.try_emplace(key, system.labels->variant(seen, changeLabels.size(), "change"));
    seen = change.label = entry->second;
    if (isNew)
      result.changes.push_back(std::move(change));
  }
  ThreadRoles::Role role = viewed.roleOf(named);
  role.isSpurious |= role.isCrash && view.crashesAreSpurious;
  SmallVector<uint32_t, 2> movers(make_first_range(named.step->movers));
  std::vector<uint32_t> key{
      own, seen, role.isCrash, role.isSpurious, named.isEager, static_cast<uint32_t>(role.acts.count())};
  append_range(key, movers);
  for (auto mover : named.step->movers)
    key.push_back(role.isUnfair && transitionAt(system, mover).isUnfair);
  if (any_of(named.step->movers, [&](auto mover) { return transitionAt(system, mover).hasOwnFairness; }))
    for (const BitVector *threads : {&role.moves, &role.due}) {
      key.push_back(UINT32_MAX);
      for (unsigned thread : threads->set_bits())
        key.push_back(thread);
    }
  auto [entry, isNew] = ruleNumbers.try_emplace(std::move(key), rules.size());
  if (isNew) {
    LabelId rule = rules.emplace_back(system.labels->variant(own, rules.size() + 1));
    result.network.seenAs[rule] = seen;
    result.threads.byRule[rule] = std::move(role);
    origin->moversOf[rule] = std::move(movers);
  }
  return entry->second;
}

/// Adds a silent self-loop to each state that has only crashes and unfair steps, since a run may stay there forever.
void GraphBuilder::addRests() {
  StateGraph &graph = explored->graph;
  BitVector isOptional;
  for (LabelId rule : rules)
    isOptional.push_back(result.threads.byRule[rule].isCrash || result.threads.byRule[rule].isUnfair);
  if (isOptional.none())
    return;
  result.rest = rules.emplace_back(system.labels->variant(LabelTable::Tau, rules.size() + 1));
  result.network.seenAs[*result.rest] = LabelTable::Tau;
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
void GraphBuilder::addStateBeyond() {
  StateGraph &graph = explored->graph;
  StateId beyond = explored->beyond.emplace(graph.size());
  BitVector isCut;
  for (LabelId rule : rules)
    isCut.push_back(result.threads.byRule.lookup(rule).isCut);
  for (Transition &t : graph.transitions)
    if (isCut[t.action])
      t.target = beyond;
  graph.transitions.push_back({isCut.size(), beyond});
  graph.rowStart.push_back(graph.transitions.size());
  LabelId loop = rules.emplace_back(system.labels->variant(LabelTable::Tau, rules.size() + 1));
  result.network.seenAs[loop] = *result.threads.beyond;
  result.threads.byRule[loop].isCut = true;
  result.threads.freedBeyond = [all = explored, analysis = beyondBound](StateId s, const BitVector &waiting,
                                                                        const Budget &budget) {
    return analysis->unblockedThreads(all->meaningOf(s), waiting, budget);
  };
}

/// Extends the alphabet by the condition changes and channel messages that never occur. A formula treats a label outside the alphabet as a constant, and could then wrongly hold on finite runs.
void GraphBuilder::addAbsentLabels() {
  for (unsigned i = 0; i < 2 * conditions.size(); ++i) {
    BitVector nothing(conditions.size());
    LabelId label = plainLabels.emplace_back(system.labels->variant(LabelTable::Tau, i, "absent"));
    SystemGraph::Change &change =
        result.changes.emplace_back(SystemGraph::Change{label, LabelTable::Tau, nothing, nothing});
    (i % 2 == 0 ? change.started : change.ended).set(i / 2);
  }
  for (const Program &component : system.components)
    for (LabelId channel : component.channels)
      if (LabelId seen = system.visible(channel); seen != LabelTable::Tau)
        for (LabelId label : view.labels)
          // Skip a label that is itself a channel, such as `c.out`. Once in the alphabet, it would no longer match its messages.
          if (system.labels->covers(seen, label) && !usedChannels.contains(label))
            plainLabels.push_back(label);
}

/// Replaces each transition's action by a rule. Rules are numbered in order of first occurrence, which is independent
/// of the number of jobs. No condition holds in the artificial start state.
void GraphBuilder::numberRules() {
  StateGraph &graph = explored->graph;
  const std::deque<NamedStep> &named = explored->steps->namedSteps();
  std::vector<uint32_t> valuationOf(graph.size());
  for (StateId s = 1; s < graph.size() && !conditions.empty(); ++s)
    valuationOf[s] = viewed.valuationOf(graph.vector(s));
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
  result.isReduced = viewed.compiled->reduces();
  result.isPart = found.isPart;
  result.expandedStates = found.size();
  explored = std::make_shared<ExploredSystem>(system, viewed.compiled, std::move(found));
  if ((result.limit = explored->limit()) != Budget::Limit::None)
    return std::move(result);
  numberRules();
  if (view.threads == GraphOptions::Threads::Fair || view.crashesAreSpurious)
    addRests();
  if (result.threads.beyond)
    addStateBeyond();
  addAbsentLabels();
  append_range(plainLabels, visibleEvents(system));
  auto lts = std::make_shared<const Lts>(explored->takeLts(plainLabels, rules, /*keepsStart=*/!conditions.empty()));
  origin->system = programs;
  origin->meaningOf = [all = explored](StateId s) { return all->meaningOf(s); };
  result.network.table = system.labels;
  result.network.name = name;
  result.network.components.push_back({name, lts, {}, origin});
  for (const Program &program : system.components)
    result.threads.names.push_back(program.name);
  result.threads.strong = viewed.strong;
  result.threads.names.resize(viewed.strong.size());
  result.threads.mayRest = [all = explored, owner = programs, exempt = viewed.isPassive](uint32_t thread,
                                                                                         ArrayRef<StateId> states) {
    const Program &program = owner->components[thread];
    if (exempt[thread] || !all->isReal(states.front()))
      return true;
    const ProgramLocation &at = program.locations[all->steps->locationIn(all->vector(states.front()), thread)];
    return at.end || at.idle;
  };
  return std::move(result);
}

static SystemGraph graphOf(LivenessSteps &steps, const std::shared_ptr<const ProgramSystem> &programs,
                           const SystemModel &system, const GraphOptions &view, Lowering &lowering) {
  const Budget &budget = lowering.theBudget();
  auto beyondBound = std::make_shared<BeyondBound>(programs, system, steps.isPassive, lowering);
  auto build = [&](StateGraph states) {
    return GraphBuilder(programs, steps, view, beyondBound).run(std::move(states), system.name);
  };
  if (view.exploreSubgraph)
    return build(view.exploreSubgraph(steps));
  if (steps.compiled->initialCount() > view.maxStates) {
    SystemGraph none;
    none.limit = Budget::Limit::States;
    return none;
  }
  std::optional<SystemGraph> part;
  StateGraph whole =
      exploreAll(*steps.compiled, view.maxStates, view.jobs, budget, view.firstSubgraphSize, [&](StateGraph states) {
        part = build(std::move(states));
        if (part->limit == Budget::Limit::None && !view.acceptsSubgraph(*part))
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
    LivenessSteps steps(*programs, system, lowering.theModel(), view, room.stateRoom());
    SystemGraph graph = graphOf(steps, programs, system, view, lowering);
    if (!room.growIfOutgrown(*steps.compiled))
      return graph;
  }
}

} // namespace tenon
