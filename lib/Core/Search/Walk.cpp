//===- Walk.cpp - Random walks through a network --------------------------===//
//
// A state has a slot for the local state of each component and of the observer. Each label is a rule (a transition group), and so are the silent steps of each component. For each rule, a counter says how many of its components currently refuse it. The counters are updated only for the components that have moved, and only when enabledRules() is called.
//
//===----------------------------------------------------------------------===//

#include "tenon/Core/Search/Walk.h"

#include "tenon/Core/Search/Walkable.h"

#include "llvm/ADT/STLExtras.h"

namespace tenon {

namespace {

class WalkedNetwork final : public Walkable {
public:
  /// Builds the table of rules. If the budget runs out meanwhile, isWithinBudget() returns false, and no other method may be called.
  WalkedNetwork(const Network &network, const Budget &budget);

  llvm::ArrayRef<uint32_t> enabled() override;
  uint64_t choices(uint32_t rule) override;
  bool isDeadlock() override;
  llvm::ArrayRef<uint32_t> partsOf(uint32_t rule) const override { return rules[rule].parts; }
  uint32_t ownerOf(uint32_t cell) const override { return cell; }
  LabelPath labelOf(uint32_t rule) const override { return network.table->path(rules[rule].label); }
  uint32_t distance(uint32_t cell, uint32_t from, uint32_t to) override;

  /// Selects the faults to look for. If `culprit` is given, only ERROR of that component or of the first one counts.
  void lookFor(bool error, bool deadlock, std::optional<uint32_t> culprit = std::nullopt);
  bool hasError() const { return llvm::any_of(rules, std::mem_fn(&Rule::mayFail)); }
  /// Converts a path to a fault into a trace.
  SafetySearch::Finding findingOf(const Path &path);
  /// Converts a trace into a path. Returns nullopt if a step is impossible, or has more alternatives than a Move can
  /// encode.
  std::optional<Path> pathOf(const Trace &trace);

private:
  static constexpr uint32_t None = UINT32_MAX;
  struct Holder {
    uint32_t component;
    Action action;
  };
  struct Rule {
    LabelId label = LabelTable::Tau;
    bool isLow = false, mayFail = false;
    bool isInert = true; ///< True if the rule never changes the state, like a Petri net transition that only tests.
    llvm::SmallVector<Holder, 2> holders = {};
    /// The participants that can block the rule or change their state by it. This may include the observer.
    llvm::SmallVector<Holder, 2> active = {};
    llvm::SmallVector<uint32_t, 2> parts = {};
  };
  struct Readiness {
    uint32_t missing = 0;  ///< The number of components that do not offer the rule.
    uint32_t position = 0; ///< The rule's index in its list in `readyRules`, if `refusingCount` is 0.
  };
  struct Part {
    const Lts *lts;
    std::vector<uint32_t> blocks = {}; ///< For each action, the rule that this component can block by refusing it, or None if every state offers it.
    bool blocksAny = false;
    StateId counted = 0; ///< The component's state at the last update of Readiness::refusingCount.
    StateId goal = ErrorState;
    std::vector<uint32_t> toGoal = {};
  };

  bool apply(Move move) override;
  void addComponent(uint32_t component);
  void addObserver();
  void update();
  void recount(const Part &part, StateId state, bool offers);
  void setReady(uint32_t rule, bool isReady);
  bool hasReady(bool isLow);
  bool isStuck() { return !hasReady(false) && !hasReady(true); }
  llvm::ArrayRef<Transition> rowOf(Holder holder) {
    llvm::ArrayRef<Transition> row = parts[holder.component].lts->successors(state()[holder.component]);
    count(8 + 3 * llvm::bit_width(row.size()));
    auto *first = llvm::partition_point(row, [&](const Transition &t) { return t.action < holder.action; });
    return {first, std::find_if(first, row.end(), [&](const Transition &t) { return t.action != holder.action; })};
  }
  uint32_t culpritOf(uint32_t rule);
  bool isWanted(uint32_t culprit) const {
    return wantsError && culprit != None &&
           (network.observer ? culprit == network.components.size() : !blamed || culprit == blamed || culprit == 0);
  }

  const Network &network;
  RestRule rest;
  std::vector<Part> parts;
  std::vector<Rule> rules;
  llvm::DenseMap<LabelId, uint32_t> ruleOfLabel;
  std::vector<uint32_t> silentRule; ///< The rule for the silent steps of each component, or None.
  uint32_t stutter = None;          ///< The rule by which the observer stutters when the system cannot move.
  std::vector<Readiness> readiness;
  /// The rules that all their components offer, indexed by Rule::isLowPriority and Rule::keepsState.
  std::vector<uint32_t> ready[2][2];
  uint32_t failing = None;
  bool wantsError = false, wantsDeadlock = false;
  std::optional<uint32_t> blamed;
};

} // namespace

//===----------------------------------------------------------------------===//
// Setting up
//===----------------------------------------------------------------------===//

WalkedNetwork::WalkedNetwork(const Network &network, const Budget &budget)
    : Walkable(budget), network(network), rest(network.restRule()) {
  for (uint32_t component = 0; component < network.components.size() && goesOn(); ++component)
    addComponent(component);
  if (network.observer)
    addObserver();
  if (!goesOn())
    return;
  addCells(parts.size());
  for (auto [number, rule] : llvm::enumerate(rules)) {
    rule.isLow = network.isLow(rule.label);
    for (Holder holder : rule.active)
      rule.parts.push_back(holder.component);
    if (readiness[number].missing == 0 && number != stutter)
      setReady(number, true);
  }
  count(2000 + 200 * rules.size());
}

void WalkedNetwork::addComponent(uint32_t component) {
  const Lts &lts = *network.components[component].lts;
  struct Use {
    StateId offers = 0;
    bool moves = false, fails = false;
  };
  std::vector<Use> uses(lts.alphabet().size() + size_t(1));
  for (StateId s = 0; s < lts.stateCount() && goesOn(); ++s) {
    Action last = None;
    for (const Transition &t : lts.successors(s)) {
      uses[t.action].offers += std::exchange(last, t.action) != t.action;
      uses[t.action].moves |= t.target != s;
      uses[t.action].fails |= t.target == ErrorState;
    }
    count(5 + 3 * lts.successors(s).size());
  }
  Part &part = parts.emplace_back(Part{&lts, std::vector<uint32_t>(uses.size(), None)});
  silentRule.push_back(uses[TauAction].offers == 0 ? None : rules.size());
  for (Action action = silentRule.back() == None; action < uses.size(); ++action) {
    LabelId label = lts.alphabet().label(action);
    uint32_t number =
        action == TauAction ? silentRule.back() : ruleOfLabel.try_emplace(label, rules.size()).first->second;
    if (number == rules.size()) {
      rules.push_back({label});
      readiness.emplace_back();
    }
    Rule &rule = rules[number];
    rule.holders.push_back({component, action});
    rule.mayFail |= uses[action].fails && !network.observer;
    rule.isInert &= !uses[action].moves;
    bool blocks = uses[action].offers != lts.stateCount();
    if (blocks || uses[action].moves)
      rule.active.push_back({component, action});
    if (blocks) {
      part.blocks[action] = number;
      part.blocksAny = true;
      readiness[number].missing += lts.successors(Lts::initial(), action).empty();
    }
  }
  count(300 + 150 * uses.size());
}

void WalkedNetwork::addObserver() {
  const Lts &lts = *network.observer->lts;
  auto observer = static_cast<uint32_t>(parts.size());
  parts.push_back({&lts});
  if (network.observer->stutters) {
    stutter = rules.size();
    rules.emplace_back();
    readiness.emplace_back();
  }
  std::vector<bool> matters(lts.alphabet().size() + size_t(1)), fails(matters.size());
  for (StateId s = 0; s < lts.stateCount() && goesOn(); ++s)
    for (Action action = 0; action < matters.size(); ++action) {
      llvm::ArrayRef<Transition> row = lts.successors(s, action);
      matters[action] = matters[action] || row.empty() || row.front().target != s;
      fails[action] = fails[action] || (!row.empty() && row.back().target == ErrorState);
      count(20);
    }
  for (Rule &rule : rules) {
    Action action = lts.alphabet().find(network.visible(rule.label)).value_or(TauAction);
    if (matters[action])
      rule.active.push_back({observer, action});
    rule.isInert &= !matters[action];
    rule.mayFail = fails[action];
  }
}

void WalkedNetwork::lookFor(bool error, bool deadlock, std::optional<uint32_t> culprit) {
  wantsError = error && hasError();
  wantsDeadlock = deadlock && !network.observer;
  blamed = culprit;
}

//===----------------------------------------------------------------------===//
// What is enabled
//===----------------------------------------------------------------------===//

void WalkedNetwork::setReady(uint32_t rule, bool isReady) {
  std::vector<uint32_t> &list = ready[rules[rule].isLow][rules[rule].isInert];
  count(6);
  if (isReady) {
    readiness[rule].position = list.size();
    return list.push_back(rule);
  }
  readiness[list.back()].position = readiness[rule].position;
  list[readiness[rule].position] = list.back();
  list.pop_back();
}

void WalkedNetwork::recount(const Part &part, StateId state, bool offers) {
  Action last = None;
  llvm::ArrayRef<Transition> row = part.lts->successors(state);
  for (const Transition &t : row)
    if (uint32_t rule = part.blocks[t.action]; std::exchange(last, t.action) != t.action && rule != None)
      if (offers ? --readiness[rule].missing == 0 : readiness[rule].missing++ == 0)
        setReady(rule, offers);
  count(8 + 2 * row.size());
}

void WalkedNetwork::update() {
  for (uint32_t cell : changedCells)
    if (Part &part = parts[cell]; part.blocksAny && part.counted != state()[cell]) {
      recount(part, part.counted, /*offers=*/false);
      recount(part, part.counted = state()[cell], /*offers=*/true);
    }
  count(3 + 2 * changedCells.size());
  changedCells.clear();
}

/// Returns true if the components offer a rule of this priority, whether or not the observer allows it.
bool WalkedNetwork::hasReady(bool isLow) {
  update();
  return !ready[isLow][false].empty() || !ready[isLow][true].empty();
}

/// Returns the first component that a ready rule can take to ERROR, or None. With an observer, a component counts only
/// if ERROR is its only target.
uint32_t WalkedNetwork::culpritOf(uint32_t rule) {
  for (Holder holder : rules[rule].active) {
    llvm::ArrayRef<Transition> row = rowOf(holder);
    if (!row.empty() && (network.observer ? row.front() : row.back()).target == ErrorState)
      return holder.component;
  }
  return None;
}

llvm::ArrayRef<uint32_t> WalkedNetwork::enabled() {
  if (stutter != None && isStuck())
    return stutter;
  llvm::ArrayRef<uint32_t> all = ready[!hasReady(false)][false];
  if (!wantsError)
    return all;
  count(all.size());
  for (uint32_t rule : all)
    if (rules[rule].mayFail && isWanted(culpritOf(rule)))
      return failing = rule;
  return all;
}

uint64_t WalkedNetwork::choices(uint32_t rule) {
  uint64_t ways = 1;
  for (Holder holder : rules[rule].active)
    ways = llvm::SaturatingMultiply<uint64_t>(ways, rowOf(holder).size());
  return ways;
}

bool WalkedNetwork::isDeadlock() {
  if (!wantsDeadlock || hasFailed() || !isStuck())
    return false;
  count(20 + 5 * parts.size());
  return !rest.mayRest([&](size_t c) { return rest.standing(c, *parts[c].lts, state()[c]); });
}

//===----------------------------------------------------------------------===//
// Steps
//===----------------------------------------------------------------------===//

bool WalkedNetwork::apply(Move move) {
  const Rule &rule = rules[move.rule];
  llvm::SmallVector<llvm::ArrayRef<Transition>, 4> rows;
  for (Holder holder : rule.active)
    if (rows.emplace_back(rowOf(holder)).empty())
      return false;
  if (move.rule == stutter ? !isStuck() : rule.isLow && hasReady(false))
    return false;
  auto canFail = [](llvm::ArrayRef<Transition> row) { return row.back().target == ErrorState; };
  uint32_t culprit = rule.mayFail && llvm::any_of(rows, canFail) ? culpritOf(move.rule) : None;
  bool fails = isWanted(culprit);
  for (auto [holder, row] : llvm::zip(rule.active, rows)) {
    if (fails && holder.component == culprit)
      row = row.take_back();
    else if (canFail(row) && !(fails && row.size() == 1))
      row = row.drop_back();
    if (row.empty())
      return false;
  }
  for (auto [holder, row] : llvm::zip(rule.active, rows))
    set(holder.component, row[pick(move.choice, row.size())].target);
  if (fails)
    fail();
  return true;
}

/// Returns the length of a shortest path between two states of a component. For a large component, it only returns
/// whether they differ.
uint32_t WalkedNetwork::distance(uint32_t cell, uint32_t from, uint32_t to) {
  constexpr size_t MaxTransitions = size_t(1) << 16;
  constexpr uint32_t Unreachable = 1 << 16;
  Part &part = parts[cell];
  const Lts &lts = *part.lts;
  count(5);
  if (from == to || lts.transitionCount() > MaxTransitions)
    return from != to;
  if (std::exchange(part.goal, to) == to)
    return part.toGoal[from];
  std::vector<llvm::SmallVector<StateId, 4>> sources(lts.stateCount());
  for (StateId s = 0; s < lts.stateCount(); ++s)
    for (const Transition &t : lts.successors(s))
      if (t.target != ErrorState && t.target != s)
        sources[t.target].push_back(s);
  part.toGoal.assign(lts.stateCount(), Unreachable);
  part.toGoal[to] = 0;
  std::vector<StateId> queue{to};
  for (size_t next = 0; next < queue.size(); ++next)
    for (StateId s : sources[queue[next]])
      if (part.toGoal[s] == Unreachable) {
        part.toGoal[s] = std::min(part.toGoal[queue[next]] + 1, Unreachable - 1);
        queue.push_back(s);
      }
  count(200 + 20 * lts.stateCount() + 8 * lts.transitionCount());
  return part.toGoal[from];
}

//===----------------------------------------------------------------------===//
// Traces
//===----------------------------------------------------------------------===//

SafetySearch::Finding WalkedNetwork::findingOf(const Path &path) {
  SafetySearch::Finding finding;
  restart();
  for (Move move : path) {
    take(move);
    const Rule &rule = rules[move.rule];
    Step &step = finding.trace.steps.emplace_back(Step{network.visible(rule.label), rule.label, {}});
    for (Holder holder : rule.holders) {
      step.movers.push_back(holder.component);
      step.targets.push_back(state()[holder.component]);
    }
    count(80 + 5 * rule.holders.size());
  }
  if (hasFailed())
    finding.culprit = llvm::find(state(), ErrorState) - state().begin();
  return finding;
}

std::optional<Walkable::Path> WalkedNetwork::pathOf(const Trace &trace) {
  Path path;
  restart();
  for (const Step &step : trace.steps) {
    auto named = ruleOfLabel.find(step.visibleLabel);
    Move move{named != ruleOfLabel.end() ? named->second
              : step.movers.empty()      ? stutter
                                         : silentRule[step.movers[0]],
              0};
    if (move.rule == None || step.targets.size() < step.movers.size())
      return std::nullopt;
    uint64_t place = 1;
    for (Holder holder : rules[move.rule].active) {
      llvm::ArrayRef<Transition> row = rowOf(holder).take_while([](Transition t) { return t.target != ErrorState; });
      const uint32_t *mover = llvm::lower_bound(step.movers, holder.component);
      if (row.size() < 2 || mover == step.movers.end())
        continue;
      Transition taken{holder.action, step.targets[mover - step.movers.begin()]};
      move.choice += place * ((llvm::find(row, taken) - row.begin()) % row.size());
      if ((place = llvm::SaturatingMultiply<uint64_t>(place, row.size())) >= RandomChoice)
        return std::nullopt;
    }
    if (!take(path.emplace_back(move)))
      return std::nullopt;
    if (hasFailed()) // The path takes the first wanted ERROR, which may come before the end of the trace.
      break;
  }
  return path;
}

//===----------------------------------------------------------------------===//
// Searching and shortening
//===----------------------------------------------------------------------===//

WalkSearch searchByWalks(const Network &network, const SafetyOptions &wanted, const WalkOptions &options,
                         const Budget &budget) {
  WalkSearch search;
  WalkedNetwork system(network, budget);
  Walker walker(system, options.seed);
  bool awaitsError = wanted.wantError && system.hasError(), awaitsDeadlock = wanted.wantDeadlock;
  bool isOpen = !system.goesOn() || awaitsError || awaitsDeadlock;
  for (Work until = options.maxWork; isOpen && system.goesOn();) {
    system.lookFor(awaitsError, awaitsDeadlock);
    if (!walker.run(until, options.stopsWhenStale))
      break;
    bool isError = system.hasFailed();
    (isError ? search.error : search.deadlock) = system.findingOf(walker.path());
    (isError ? awaitsError : awaitsDeadlock) = false;
    isOpen = !wanted.stopAtFirst && (awaitsError || awaitsDeadlock);
    if (!options.stopsWhenStale)
      until = std::min(until, 2 * system.work() + WorkPerMillisecond);
  }
  Budget::Limit limit = system.report();
  search.limit = !isOpen ? Budget::Limit::None : limit == Budget::Limit::None ? Budget::Limit::States : limit;
  search.counts = walker.counts();
  search.statistics = search.counts.statistics();
  return search;
}

SafetySearch::Finding shortenTrace(const Network &network, const SafetySearch::Finding &finding, const Budget &budget,
                                   Work work) {
  WalkedNetwork system(network, budget);
  if (!system.goesOn())
    return finding;
  system.lookFor(finding.culprit.has_value(), !finding.culprit, finding.culprit);
  std::optional<Walkable::Path> path = system.pathOf(finding.trace);
  if (!path || !system.isFault())
    return finding;
  path = shortenPath(system, *path, work);
  return path->size() < finding.trace.size() ? system.findingOf(*path) : finding;
}

} // namespace tenon
