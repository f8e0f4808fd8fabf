//===- FiniteSystem.cpp - The states of a system with finite data ---------===//

#include "tenon/Lower/SystemGraph.h"

#include "DataTerms.h"
#include "FairQueues.h"

#include "tenon/Core/CompiledSteps/CompiledSteps.h"
#include "tenon/Core/Program/FiniteValues.h"
#include "tenon/Core/Search/StateGraph.h"
#include "tenon/Lower/Lower.h"

#include "llvm/ADT/STLExtras.h"

#include <map>

using namespace llvm;

namespace tenon {

namespace {

/// The compiled steps of a system, and all its states. What the states mean is read from here.
struct ExploredSystem {
  ExploredSystem(const ProgramSystem &source, StepPlan plan)
      : system(source), steps(source, naming(std::move(plan)), true) {}

  static StepPlan naming(StepPlan plan) {
    plan.namesSteps = true;
    return plan;
  }
  Budget::Limit explore(uint64_t maxStates, unsigned jobs, const Budget &budget) {
    graph = exploreAll(steps, maxStates, jobs, budget);
    return graph.limit == Budget::Limit::None && steps.isIncomplete() ? Budget::Limit::States : graph.limit;
  }
  LabelId labelOf(const NamedStep &named) const;
  Lts takeLts(std::vector<LabelId> labels, ArrayRef<LabelId> labelOfAction, bool keepsStart);
  const uint64_t *vector(StateId s) const { return graph.vector(s + skipped); }
  bool isStart(StateId s) const { return s + skipped == 0; }
  StateMeaning meaningOf(StateId s) const;

  const ProgramSystem &system;
  CompiledSteps steps;
  StateGraph graph;
  StateId skipped = 0; ///< It is 1 if the LTS begins with the only initial state, and not with the zero vector.
};

} // namespace

/// The rule of a step with the values of its message.
LabelId ExploredSystem::labelOf(const NamedStep &named) const {
  if (named.step->movers.empty())
    return LabelTable::Tau;
  const ProgramAction &action = transitionAt(system, named.step->movers.front()).action;
  return action.communicates() ? valueLabel(*system.labels, action, named.message, named.step->delivery) : action.label;
}

/// Moves the rows into an LTS whose alphabet also has `labels`. States in which the system may rest are idle.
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
    idle[s] = !isStart(s) && steps.mayRest(vector(s));
  return LtsBuilder::fromRows("system", alphabet, std::move(graph.rowStart), std::move(graph.transitions), std::nullopt,
                              LtsBuilder::Keep::All, Lts::initial(), std::move(idle));
}

StateMeaning ExploredSystem::meaningOf(StateId s) const {
  StateMeaning meaning{{}, {}, /*isChoosing=*/isStart(s)};
  for (uint32_t component = 0; !isStart(s) && component < system.components.size(); ++component)
    meaning.locations.push_back(steps.locationIn(vector(s), component));
  for (VariableId id = 0; !isStart(s) && id < system.variables.size(); ++id)
    meaning.values.push_back(steps.valueIn(vector(s), id));
  return meaning;
}

/// The plain actions that the world may see, whether or not they happen.
static std::vector<LabelId> visibleEvents(const ProgramSystem &system) {
  std::vector<LabelId> labels;
  for (const Program &component : system.components)
    for (LabelId event : component.events)
      if (none_of(system.components, [&](const Program &other) { return binary_search(other.channels, event); }))
        labels.push_back(system.visible(event));
  return labels;
}

/// The label that the world sees of a step with this `rule`. It joins the `values` of its channel.
static LabelId seenLabel(const ProgramSystem &system, const NamedStep &named, LabelId rule, ChannelValues &values) {
  LabelId name = named.step->movers.empty() ? rule : transitionAt(system, named.step->movers.front()).action.label;
  LabelId seen = system.visible(name);
  if (seen == LabelTable::Tau || rule == name)
    return seen;
  LabelId label = seen == name ? rule : system.labels->intern(nameOfRule(system.labels->text(rule)));
  values[seen].push_back(label);
  return label;
}

static void removeRepeats(ChannelValues &values) {
  for (std::vector<LabelId> &labels : make_second_range(values)) {
    DenseSet<LabelId> known;
    erase_if(labels, [&](LabelId label) { return !known.insert(label).second; });
  }
}

Expected<Lts> lowerToLts(const ProgramSystem &system, const Budget &budget, ChannelValues *values,
                         StateMeanings *meanings) {
  assert(!findInfiniteVariable(system.variables));
  auto explored = std::make_shared<ExploredSystem>(system, planSteps(system, {}));
  if (Budget::Limit limit = explored->explore(UINT64_MAX, 1, budget); limit != Budget::Limit::None)
    return createStringError("states of the system: " + budget.describe(limit));
  ChannelValues unwanted;
  std::vector<LabelId> labels;
  for (const NamedStep &named : explored->steps.namedSteps())
    labels.push_back(seenLabel(system, named, explored->labelOf(named), values ? *values : unwanted));
  removeRepeats(values ? *values : unwanted);
  Lts whole = explored->takeLts(visibleEvents(system), labels, /*keepsStart=*/false);

  // An LTS has one END, which stands for all states of rest without steps.
  auto isEnd = [&](StateId s) { return s != ErrorState && whole.isIdle(s) && whole.successors(s).empty(); };
  StateId end = 0;
  while (end < whole.stateCount() && !isEnd(end))
    ++end;
  LtsBuilder builder(whole.alphabet());
  builder.copy(whole, [&](StateId, const Transition &t) { return isEnd(t.target) ? end : t.target; });
  builder.copyMarks(whole);
  if (end < whole.stateCount())
    builder.setEnd(end);
  std::vector<StateId> order;
  Lts lts = builder.build("system", LtsBuilder::Keep::All).reachableFrom(Lts::initial(), order);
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
  GraphBuilder(std::shared_ptr<const ProgramSystem> given, const SystemModel &source, const Model &model,
               const GraphView &wanted, ChannelValues &channelValues);
  SystemGraph run(const Budget &budget);

private:
  bool isCrash(uint32_t component, const ProgramTransition &transition) const {
    const ComponentModel *source = leaves[component].component;
    return source && source->crash && transition.range.Start == source->crash->range.Start;
  }
  bool isAwaited(uint32_t component) const;
  StepPlan plan() const;
  ThreadRoles::Role roleOf(const NamedStep &named) const;
  std::vector<uint32_t> evaluateConditions();
  Action ruleOf(const NamedStep &named, uint32_t from, uint32_t to);
  void addRests();
  void addAbsentLabels();

  std::shared_ptr<const ProgramSystem> programs;
  const ProgramSystem &system;
  ArrayRef<SystemLeaf> leaves;
  const GraphView &view;
  ChannelValues &values;
  std::vector<Term> conditions;
  BitVector passive; ///< These are buffers, properties and the providers of shared variables.
  std::shared_ptr<ExploredSystem> explored;
  std::shared_ptr<ComponentOrigin> origin = std::make_shared<ComponentOrigin>();
  SystemGraph result;
  std::vector<BitVector> valuations; ///< Each has the conditions that hold in some state.
  std::vector<LabelId> rules, plainLabels;
  std::map<std::vector<uint32_t>, Action> ruleNumbers;
  std::map<std::vector<uint32_t>, LabelId> changeLabels;
};

} // namespace

GraphBuilder::GraphBuilder(std::shared_ptr<const ProgramSystem> given, const SystemModel &source, const Model &model,
                           const GraphView &wanted, ChannelValues &channelValues)
    : programs(std::move(given)), system(*programs), leaves(source.leaves), view(wanted), values(channelValues) {
  DataTerms expressions(*system.terms, system.variables, variablesOfLeaves(source));
  for (const DataExprRef &condition : view.conditions) {
    DefinedTerm term = expressions.lower(*condition);
    conditions.push_back(system.terms->andOf({term.defined, term.value}));
  }
  for (auto [leaf, program] : zip(leaves, system.components)) {
    passive.push_back(program.isBuffer || program.isShared || isWatcher(leaf, model));
    result.threads.names.push_back(program.name);
  }
}

/// Whether it can depend on the location or the variables of this component that another thread is able to move.
bool GraphBuilder::isAwaited(uint32_t component) const {
  return any_of(system.components[component].transitions, [&](const ProgramTransition &transition) {
    const ProgramAction &action = transition.action;
    return any_of(system.components, [&](const Program &other) {
      bool isServed =
          system.buffered.contains(action.label) || (action.isOperation() && action.kind == ActionKind::Write);
      return &other != &system.components[component] &&
             (binary_search(other.events, action.label) || (binary_search(other.channels, action.label) && !isServed));
    });
  });
}

/// The passes keep whatever a monitor sees, so they are shown one that sees what the view does.
StepPlan GraphBuilder::plan() const {
  ProgramSystem watched = system;
  if (!conditions.empty() || !view.labels.empty()) {
    Program &monitor = watched.monitor.emplace().program;
    monitor.locations.emplace_back();
    for (Term condition : conditions)
      monitor.transitions.push_back({0, ProgramAction::constraint(condition), 0, {}, {}});
    for (const Program &component : system.components)
      for (LabelId rule : concat<const LabelId>(component.events, component.channels))
        if (StringRef name = system.labels->text(system.visible(rule));
            any_of(view.labels, [&](LabelId label) { return isLabelPrefix(name, system.labels->text(label)); }))
          monitor.events.push_back(system.visible(rule));
    llvm::sort(monitor.events);
  }
  bool isFair = view.threads == GraphView::Threads::Fair;
  // Whether a call has changed its provider shows only in the variables that are kept.
  StepPlan steps =
      planSteps(watched, {.resetDead = view.passes.resetDead,
                          .dropUnused = view.passes.dropUnused && view.threads != GraphView::Threads::Stuck,
                          .mergeLocal = view.passes.mergeLocal,
                          .orderBuffers = view.passes.orderBuffers && (!isFair || hasExclusiveQueue(system)),
                          .mergePrivate = view.passes.mergePrivate});
  if (isFair)
    keepOrderAtContestedQueues(system, steps);
  // An eager component has to move, but it never has to crash.
  for (uint32_t component = 0; view.threads != GraphView::Threads::Ignored && component < leaves.size(); ++component)
    if (const ComponentModel *source = leaves[component].component;
        (source && source->crash) || (isFair && isAwaited(component)))
      for (StepPlan::AtLocation &at : steps.components[component])
        at.safe.clear();
  return steps;
}

ThreadRoles::Role GraphBuilder::roleOf(const NamedStep &named) const {
  BitVector nobody(leaves.size());
  ThreadRoles::Role role{nobody, nobody, nobody};
  ArrayRef<std::pair<uint32_t, uint32_t>> movers = named.step->movers;
  role.isCrash = any_of(movers, [&](auto mover) { return isCrash(mover.first, transitionAt(system, mover)); });
  if (movers.empty() || role.isCrash)
    return role;
  bool acts = transitionAt(system, movers.front()).action.label != LabelTable::Tau, onlyReads = false;
  for (auto mover : movers) {
    const ProgramTransition &transition = transitionAt(system, mover);
    const ProgramAction &action = transition.action;
    if (action.kind == ActionKind::Read && action.isOperation())
      onlyReads = mover != movers.front() && (action.stores.empty() || (!action.sent.empty() && !named.changesReader));
    else if (!transition.isBystander && !passive[mover.first])
      role.moves.set(mover.first);
  }
  // The environment is as fair as a thread.
  if (role.moves.none())
    role.moves.set(movers.front().first);
  role.due = named.isEager ? BitVector(leaves.size(), true) : role.moves;
  role.acts = acts ? role.moves : nobody;
  if (onlyReads)
    role.acts.reset(movers.front().first);
  return role;
}

/// Returns the number in `valuations` for each state. Nothing holds in the zero vector.
std::vector<uint32_t> GraphBuilder::evaluateConditions() {
  const StateGraph &graph = explored->graph;
  std::vector<std::function<bool(const uint64_t *)>> tests;
  tests.reserve(conditions.size());
  for (Term condition : conditions)
    tests.push_back(explored->steps.testOf(condition));
  BitVector holding(tests.size());
  valuations = {holding};
  std::vector<uint32_t> valuationOf(graph.size());
  if (tests.empty())
    return valuationOf;
  DenseMap<BitVector, uint32_t> numbers{{holding, 0}};
  for (StateId s = 1; s < graph.size(); ++s) {
    for (size_t i = 0; i < tests.size(); ++i)
      holding[i] = tests[i](graph.vector(s));
    auto [entry, isNew] = numbers.try_emplace(holding, valuations.size());
    if (isNew)
      valuations.push_back(holding);
    valuationOf[s] = entry->second;
  }
  return valuationOf;
}

/// The position in `rules` for a step between two valuations. Steps share a rule unless something tells them apart.
Action GraphBuilder::ruleOf(const NamedStep &named, uint32_t from, uint32_t to) {
  auto numbered = [&](LabelId label, StringRef kind, size_t number) {
    return system.labels->intern((system.labels->text(label) + kind + Twine(number)).str());
  };
  LabelId own = explored->labelOf(named), seen = plainLabels.emplace_back(seenLabel(system, named, own, values));
  if (from != to) {
    SystemGraph::Change change{seen, seen, valuations[to], valuations[from]};
    change.started.reset(valuations[from]);
    change.ended.reset(valuations[to]);
    std::vector<uint32_t> key{seen};
    for (uint32_t i = 0; i < conditions.size(); ++i)
      key.push_back(change.started[i] ? 1 : change.ended[i] ? 2 : 0);
    // No rule has a number that begins with 0.
    auto [entry, isNew] = changeLabels.try_emplace(key, numbered(seen, ".#0", changeLabels.size()));
    seen = change.label = entry->second;
    if (isNew)
      result.changes.push_back(std::move(change));
  }
  ThreadRoles::Role role = roleOf(named);
  SmallVector<uint32_t, 2> movers(make_first_range(named.step->movers));
  std::vector<uint32_t> key{own, seen, role.isCrash, named.isEager, static_cast<uint32_t>(role.acts.count())};
  append_range(key, movers);
  auto [entry, isNew] = ruleNumbers.try_emplace(std::move(key), rules.size());
  if (isNew) {
    LabelId rule = rules.emplace_back(numbered(own, ".#", rules.size() + 1));
    result.network.seenAs[rule] = seen;
    result.threads.byRule[rule] = std::move(role);
    origin->moversOf[rule] = std::move(movers);
  }
  return entry->second;
}

/// A run may stay for ever where nothing but crashes can happen.
void GraphBuilder::addRests() {
  StateGraph &graph = explored->graph;
  BitVector crashes;
  for (LabelId rule : rules)
    crashes.push_back(result.threads.byRule[rule].isCrash);
  if (crashes.none())
    return;
  result.rest = rules.emplace_back(system.labels->intern("tau.#" + std::to_string(rules.size() + 1)));
  result.network.seenAs[*result.rest] = LabelTable::Tau;
  std::vector<Transition> old = std::exchange(graph.transitions, {});
  for (size_t s = 0, begin = 0; s < graph.size(); ++s) {
    ArrayRef<Transition> row = ArrayRef(old).slice(begin, graph.rowStart[s + 1] - begin);
    append_range(graph.transitions, row);
    if (!row.empty() && all_of(row, [&](const Transition &t) { return crashes[t.action]; }))
      graph.transitions.push_back({crashes.size(), static_cast<StateId>(s)});
    begin = std::exchange(graph.rowStart[s + 1], graph.transitions.size());
  }
}

/// A formula takes what is outside of the alphabet for a constant, and would then hold of runs that end without it. So
/// the alphabet also has the changes of conditions and the values of channels that never occur.
void GraphBuilder::addAbsentLabels() {
  for (unsigned i = 0; i < 2 * conditions.size(); ++i) {
    BitVector nothing(conditions.size());
    LabelId label = plainLabels.emplace_back(system.labels->intern("tau.#00" + std::to_string(i)));
    SystemGraph::Change &change =
        result.changes.emplace_back(SystemGraph::Change{label, LabelTable::Tau, nothing, nothing});
    (i % 2 == 0 ? change.started : change.ended).set(i / 2);
  }
  for (const Program &component : system.components)
    for (LabelId channel : component.channels)
      if (LabelId seen = system.visible(channel); seen != LabelTable::Tau)
        for (LabelId label : view.labels)
          if (isLabelPrefix(system.labels->text(seen), system.labels->text(label)) &&
              (label != seen || !values.contains(seen)))
            plainLabels.push_back(label);
}

SystemGraph GraphBuilder::run(const Budget &budget) {
  StepPlan steps = plan();
  result.isReduced = steps.reduces;
  explored = std::make_shared<ExploredSystem>(system, std::move(steps));
  if ((result.limit = explored->explore(view.maxStates, view.jobs, budget)) != Budget::Limit::None)
    return std::move(result);

  // Rules are numbered as they first occur, which does not depend on the jobs.
  StateGraph &graph = explored->graph;
  const std::deque<NamedStep> &named = explored->steps.namedSteps();
  std::vector<uint32_t> valuationOf = evaluateConditions();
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
  removeRepeats(values);
  if (view.threads == GraphView::Threads::Fair)
    addRests();
  addAbsentLabels();
  append_range(plainLabels, visibleEvents(system));
  auto lts = std::make_shared<const Lts>(explored->takeLts(plainLabels, rules, /*keepsStart=*/!conditions.empty()));
  origin->system = programs;
  origin->meaningOf = [all = explored](StateId s) { return all->meaningOf(s); };
  result.network.table = system.labels;
  result.network.components.push_back({"", lts, {}, origin});
  result.threads.mayRest = [all = explored, owner = programs, exempt = passive](uint32_t thread,
                                                                                ArrayRef<StateId> states) {
    const Program &program = owner->components[thread];
    if (exempt[thread] || all->isStart(states.front()))
      return true;
    const ProgramLocation &at = program.locations[all->steps.locationIn(all->vector(states.front()), thread)];
    return at.end || at.idle;
  };
  return std::move(result);
}

SystemGraph lowerToGraph(std::shared_ptr<const ProgramSystem> programs, const SystemModel &system, const Model &model,
                         const GraphView &view, ChannelValues &values, const Budget &budget) {
  assert(!findInfiniteVariable(programs->variables) && !programs->monitor);
  SystemGraph graph = GraphBuilder(std::move(programs), system, model, view, values).run(budget);
  graph.network.name = system.name;
  for (Component &component : graph.network.components)
    component.name = system.name;
  return graph;
}

} // namespace tenon
