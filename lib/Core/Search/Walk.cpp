//===- Walk.cpp - Random walks through a network --------------------------===//
//
// A state has a slot for the local state of each component and of the observer. Each label is a rule (a transition
// group), and so are the silent steps of each component. For each rule, a counter says how many of its components
// currently refuse it. The counters are updated only for the components that have moved, and only when enabledRules()
// is called.
//
//===----------------------------------------------------------------------===//

#include "tenon/Core/Search/Walk.h"

#include "tenon/Core/Search/Walkable.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/STLExtras.h"

namespace tenon {

namespace {

class WalkedNetwork final : public Walkable {
public:
  /// Builds the table of rules. If the budget runs out meanwhile, isWithinBudget() returns false, and no other method
  /// may be called.
  WalkedNetwork(const Network &network, const Budget &budget);

  llvm::ArrayRef<uint32_t> enabledRules() override;
  uint64_t choiceCountOf(uint32_t rule) override;
  bool isDeadlock() override;
  llvm::ArrayRef<uint32_t> partsOf(uint32_t rule) const override { return rules[rule].parts; }
  uint32_t partOfSlot(uint32_t slot) const override { return slot; }
  LabelPath labelOf(uint32_t rule) const override { return network.table->path(rules[rule].label); }
  uint32_t distance(uint32_t slot, uint32_t from, uint32_t to) override;

  /// Selects the faults to look for. If `culprit` is given, only ERROR of that component or of the first one counts.
  void selectFaults(bool error, bool deadlock, std::optional<uint32_t> culprit = std::nullopt);
  bool hasError() const { return llvm::any_of(rules, std::mem_fn(&Rule::mayFail)); }
  /// Converts a path to a fault into a trace.
  SafetySearch::Finding findingOf(const Path &path);
  /// Converts a trace into a path. Returns nullopt if a step is impossible, or has more alternatives than a Move can
  /// encode.
  std::optional<Path> pathOf(const Trace &trace);

private:
  static constexpr uint32_t None = UINT32_MAX;
  struct Participant {
    uint32_t component;
    Action action;
  };
  struct Rule {
    LabelId label = LabelTable::Tau;
    bool isLowPriority = false, mayFail = false;
    bool keepsState = true; ///< True if the rule never changes the state, like a Petri net transition that only tests.
    llvm::SmallVector<Participant, 2> participants = {};
    /// The participants that can block the rule or change their state by it. This may include the observer.
    llvm::SmallVector<Participant, 2> activeParticipants = {};
    llvm::SmallVector<uint32_t, 2> parts = {};
  };
  struct Readiness {
    uint32_t refusingCount = 0; ///< The number of components that do not offer the rule.
    uint32_t position = 0;      ///< The rule's index in its list in `readyRules`, if `refusingCount` is 0.
  };
  struct ComponentInfo {
    const Lts *lts;
    std::vector<uint32_t> blockableRuleOfAction = {}; ///< For each action, the rule that this component can block by
                                                      ///< refusing it, or None if every state offers it.
    bool blocksAny = false;
    StateId lastCountedState = 0; ///< The component's state at the last update of Readiness::refusingCount.
    StateId goal = ErrorState;
    std::vector<uint32_t> distanceToGoal = {};
  };

  bool apply(Move move) override;
  void addComponent(uint32_t component);
  void addObserver();
  void updateReadyRules();
  void updateRefusingCounts(const ComponentInfo &part, StateId state, bool offers);
  void setReady(uint32_t rule, bool isReady);
  bool hasReady(bool isLow);
  bool isStuck() { return !hasReady(false) && !hasReady(true); }
  llvm::ArrayRef<Transition> transitionsOf(Participant holder) {
    llvm::ArrayRef<Transition> row = parts[holder.component].lts->successors(state()[holder.component]);
    countWork(8 + 3 * llvm::bit_width(row.size()));
    auto *first = llvm::partition_point(row, [&](const Transition &t) { return t.action < holder.action; });
    return {first, std::find_if(first, row.end(), [&](const Transition &t) { return t.action != holder.action; })};
  }
  uint32_t failingComponentOf(uint32_t rule);
  bool isSoughtError(uint32_t culprit) const {
    return wantsError && culprit != None &&
           (network.observer ? culprit == network.components.size()
                             : !soughtFailingComponent || culprit == soughtFailingComponent || culprit == 0);
  }

  const Network &network;
  RestRule restRule;
  std::vector<ComponentInfo> parts;
  std::vector<Rule> rules;
  llvm::DenseMap<LabelId, uint32_t> ruleOfLabel;
  std::vector<uint32_t> silentRule; ///< The rule for the silent steps of each component, or None.
  uint32_t stutterRule = None;      ///< The rule by which the observer stutters when the system cannot move.
  std::vector<Readiness> readiness;
  /// The rules that all their components offer, indexed by Rule::isLowPriority and Rule::keepsState.
  std::vector<uint32_t> readyRules[2][2];
  uint32_t failingRule = None;
  bool wantsError = false, wantsDeadlock = false;
  std::optional<uint32_t> soughtFailingComponent;
};

} // namespace

//===----------------------------------------------------------------------===//
// Setting up
//===----------------------------------------------------------------------===//

WalkedNetwork::WalkedNetwork(const Network &network, const Budget &budget)
    : Walkable(budget), network(network), restRule(network.restRule()) {
  for (uint32_t component = 0; component < network.components.size() && isWithinBudget(); ++component)
    addComponent(component);
  if (network.observer)
    addObserver();
  if (!isWithinBudget())
    return;
  addSlots(parts.size());
  for (auto [number, rule] : llvm::enumerate(rules)) {
    rule.isLowPriority = network.hasLowPriority(rule.label);
    for (Participant holder : rule.activeParticipants)
      rule.parts.push_back(holder.component);
    if (readiness[number].refusingCount == 0 && number != stutterRule)
      setReady(number, true);
  }
  countWork(2000 + 200 * rules.size());
}

void WalkedNetwork::addComponent(uint32_t component) {
  const Lts &lts = *network.components[component].lts;
  struct Use {
    StateId offeringStateCount = 0;
    bool moves = false, fails = false;
  };
  std::vector<Use> uses(lts.alphabet().size() + size_t(1));
  for (StateId s = 0; s < lts.stateCount() && isWithinBudget(); ++s) {
    Action last = None;
    for (const Transition &t : lts.successors(s)) {
      uses[t.action].offeringStateCount += std::exchange(last, t.action) != t.action;
      uses[t.action].moves |= t.target != s;
      uses[t.action].fails |= t.target == ErrorState;
    }
    countWork(5 + 3 * lts.successors(s).size());
  }
  ComponentInfo &part = parts.emplace_back(ComponentInfo{&lts, std::vector<uint32_t>(uses.size(), None)});
  silentRule.push_back(uses[TauAction].offeringStateCount == 0 ? None : rules.size());
  for (Action action = silentRule.back() == None; action < uses.size(); ++action) {
    LabelId label = lts.alphabet().label(action);
    uint32_t number =
        action == TauAction ? silentRule.back() : ruleOfLabel.try_emplace(label, rules.size()).first->second;
    if (number == rules.size()) {
      rules.push_back({label});
      readiness.emplace_back();
    }
    Rule &rule = rules[number];
    rule.participants.push_back({component, action});
    rule.mayFail |= uses[action].fails && !network.observer;
    rule.keepsState &= !uses[action].moves;
    bool blocks = uses[action].offeringStateCount != lts.stateCount();
    if (blocks || uses[action].moves)
      rule.activeParticipants.push_back({component, action});
    if (blocks) {
      part.blockableRuleOfAction[action] = number;
      part.blocksAny = true;
      readiness[number].refusingCount += lts.successors(Lts::initial(), action).empty();
    }
  }
  countWork(300 + 150 * uses.size());
}

void WalkedNetwork::addObserver() {
  const Lts &lts = *network.observer->lts;
  auto observer = static_cast<uint32_t>(parts.size());
  parts.push_back({&lts});
  if (network.observer->stutters) {
    stutterRule = rules.size();
    rules.emplace_back();
    readiness.emplace_back();
  }
  std::vector<bool> matters(lts.alphabet().size() + size_t(1)), fails(matters.size());
  for (StateId s = 0; s < lts.stateCount() && isWithinBudget(); ++s)
    for (Action action = 0; action < matters.size(); ++action) {
      llvm::ArrayRef<Transition> row = lts.successors(s, action);
      matters[action] = matters[action] || row.empty() || row.front().target != s;
      fails[action] = fails[action] || (!row.empty() && row.back().target == ErrorState);
      countWork(20);
    }
  for (Rule &rule : rules) {
    Action action = lts.alphabet().find(network.visibleLabelOf(rule.label)).value_or(TauAction);
    if (matters[action])
      rule.activeParticipants.push_back({observer, action});
    rule.keepsState &= !matters[action];
    rule.mayFail = fails[action];
  }
}

void WalkedNetwork::selectFaults(bool error, bool deadlock, std::optional<uint32_t> culprit) {
  wantsError = error && hasError();
  wantsDeadlock = deadlock && !network.observer;
  soughtFailingComponent = culprit;
}

//===----------------------------------------------------------------------===//
// What is enabled
//===----------------------------------------------------------------------===//

void WalkedNetwork::setReady(uint32_t rule, bool isReady) {
  std::vector<uint32_t> &list = readyRules[rules[rule].isLowPriority][rules[rule].keepsState];
  countWork(6);
  if (isReady) {
    readiness[rule].position = list.size();
    return list.push_back(rule);
  }
  readiness[list.back()].position = readiness[rule].position;
  list[readiness[rule].position] = list.back();
  list.pop_back();
}

void WalkedNetwork::updateRefusingCounts(const ComponentInfo &part, StateId state, bool offers) {
  Action last = None;
  llvm::ArrayRef<Transition> row = part.lts->successors(state);
  for (const Transition &t : row)
    if (uint32_t rule = part.blockableRuleOfAction[t.action]; std::exchange(last, t.action) != t.action && rule != None)
      if (offers ? --readiness[rule].refusingCount == 0 : readiness[rule].refusingCount++ == 0)
        setReady(rule, offers);
  countWork(8 + 2 * row.size());
}

void WalkedNetwork::updateReadyRules() {
  for (uint32_t slot : dirtySlots)
    if (ComponentInfo &part = parts[slot]; part.blocksAny && part.lastCountedState != state()[slot]) {
      updateRefusingCounts(part, part.lastCountedState, /*offers=*/false);
      updateRefusingCounts(part, part.lastCountedState = state()[slot], /*offers=*/true);
    }
  countWork(3 + 2 * dirtySlots.size());
  dirtySlots.clear();
}

/// Returns true if the components offer a rule of this priority, whether or not the observer allows it.
bool WalkedNetwork::hasReady(bool isLow) {
  updateReadyRules();
  return !readyRules[isLow][false].empty() || !readyRules[isLow][true].empty();
}

/// Returns the first component that a ready rule can take to ERROR, or None. With an observer, a component counts only
/// if ERROR is its only target.
uint32_t WalkedNetwork::failingComponentOf(uint32_t rule) {
  for (Participant holder : rules[rule].activeParticipants) {
    llvm::ArrayRef<Transition> row = transitionsOf(holder);
    if (!row.empty() && (network.observer ? row.front() : row.back()).target == ErrorState)
      return holder.component;
  }
  return None;
}

llvm::ArrayRef<uint32_t> WalkedNetwork::enabledRules() {
  if (stutterRule != None && isStuck())
    return stutterRule;
  llvm::ArrayRef<uint32_t> all = readyRules[!hasReady(false)][false];
  if (!wantsError)
    return all;
  countWork(all.size());
  for (uint32_t rule : all)
    if (rules[rule].mayFail && isSoughtError(failingComponentOf(rule)))
      return failingRule = rule;
  return all;
}

uint64_t WalkedNetwork::choiceCountOf(uint32_t rule) {
  uint64_t alternatives = 1;
  for (Participant holder : rules[rule].activeParticipants)
    alternatives = llvm::SaturatingMultiply<uint64_t>(alternatives, transitionsOf(holder).size());
  return alternatives;
}

bool WalkedNetwork::isDeadlock() {
  if (!wantsDeadlock || hasFailed() || !isStuck())
    return false;
  countWork(20 + 5 * parts.size());
  return !restRule.mayRest([&](size_t c) { return restRule.statusOf(c, *parts[c].lts, state()[c]); });
}

//===----------------------------------------------------------------------===//
// Steps
//===----------------------------------------------------------------------===//

bool WalkedNetwork::apply(Move move) {
  const Rule &rule = rules[move.rule];
  llvm::SmallVector<llvm::ArrayRef<Transition>, 4> rows;
  for (Participant holder : rule.activeParticipants)
    if (rows.emplace_back(transitionsOf(holder)).empty())
      return false;
  if (move.rule == stutterRule ? !isStuck() : rule.isLowPriority && hasReady(false))
    return false;
  auto canFail = [](llvm::ArrayRef<Transition> row) { return row.back().target == ErrorState; };
  uint32_t culprit = rule.mayFail && llvm::any_of(rows, canFail) ? failingComponentOf(move.rule) : None;
  bool fails = isSoughtError(culprit);
  for (auto [holder, row] : llvm::zip(rule.activeParticipants, rows)) {
    if (fails && holder.component == culprit)
      row = row.take_back();
    else if (canFail(row) && !(fails && row.size() == 1))
      row = row.drop_back();
    if (row.empty())
      return false;
  }
  for (auto [holder, row] : llvm::zip(rule.activeParticipants, rows))
    setSlot(holder.component, row[takeOption(move.choice, row.size())].target);
  if (fails)
    fail();
  return true;
}

/// Returns the length of a shortest path between two states of a component. For a large component, it only returns
/// whether they differ.
uint32_t WalkedNetwork::distance(uint32_t slot, uint32_t from, uint32_t to) {
  constexpr uint32_t Unreachable = 1 << 16;
  ComponentInfo &part = parts[slot];
  const Lts &lts = *part.lts;
  countWork(5);
  if (from == to || lts.transitionCount() > tuning::MaxTransitionsForDistanceTable)
    return from != to;
  if (std::exchange(part.goal, to) == to)
    return part.distanceToGoal[from];
  std::vector<llvm::SmallVector<StateId, 4>> sources(lts.stateCount());
  for (StateId s = 0; s < lts.stateCount(); ++s)
    for (const Transition &t : lts.successors(s))
      if (t.target != ErrorState && t.target != s)
        sources[t.target].push_back(s);
  part.distanceToGoal.assign(lts.stateCount(), Unreachable);
  part.distanceToGoal[to] = 0;
  std::vector<StateId> queue{to};
  for (size_t next = 0; next < queue.size(); ++next)
    for (StateId s : sources[queue[next]])
      if (part.distanceToGoal[s] == Unreachable) {
        part.distanceToGoal[s] = std::min(part.distanceToGoal[queue[next]] + 1, Unreachable - 1);
        queue.push_back(s);
      }
  countWork(200 + 20 * lts.stateCount() + 8 * lts.transitionCount());
  return part.distanceToGoal[from];
}

//===----------------------------------------------------------------------===//
// Traces
//===----------------------------------------------------------------------===//

SafetySearch::Finding WalkedNetwork::findingOf(const Path &path) {
  SafetySearch::Finding finding;
  restart();
  for (Move move : path) {
    tryMove(move);
    const Rule &rule = rules[move.rule];
    Step &step = finding.trace.steps.emplace_back(Step{network.visibleLabelOf(rule.label), rule.label, {}});
    for (Participant holder : rule.participants) {
      step.movers.push_back(holder.component);
      step.targets.push_back(state()[holder.component]);
    }
    countWork(80 + 5 * rule.participants.size());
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
              : step.movers.empty()      ? stutterRule
                                         : silentRule[step.movers[0]],
              0};
    if (move.rule == None || step.targets.size() < step.movers.size())
      return std::nullopt;
    uint64_t place = 1;
    for (Participant holder : rules[move.rule].activeParticipants) {
      llvm::ArrayRef<Transition> row =
          transitionsOf(holder).take_while([](Transition t) { return t.target != ErrorState; });
      const uint32_t *mover = llvm::lower_bound(step.movers, holder.component);
      if (row.size() < 2 || mover == step.movers.end())
        continue;
      Transition taken{holder.action, step.targets[mover - step.movers.begin()]};
      move.choice += place * ((llvm::find(row, taken) - row.begin()) % row.size());
      if ((place = llvm::SaturatingMultiply<uint64_t>(place, row.size())) >= RandomChoice)
        return std::nullopt;
    }
    if (!tryMove(path.emplace_back(move)))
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
  bool isOpen = !system.isWithinBudget() || awaitsError || awaitsDeadlock;
  for (Work until = options.maxWork; isOpen && system.isWithinBudget();) {
    system.selectFaults(awaitsError, awaitsDeadlock);
    if (!walker.run(until, options.stopsWhenStale))
      break;
    bool isError = system.hasFailed();
    (isError ? search.error : search.deadlock) = system.findingOf(walker.path());
    (isError ? awaitsError : awaitsDeadlock) = false;
    isOpen = !wanted.stopAtFirst && (awaitsError || awaitsDeadlock);
    if (!options.stopsWhenStale)
      until = std::min(until, 2 * system.work() + WorkPerMillisecond);
  }
  Budget::Limit limit = system.chargeBudget();
  search.limit = !isOpen ? Budget::Limit::None : limit == Budget::Limit::None ? Budget::Limit::States : limit;
  search.counts = walker.counts();
  search.statistics = search.counts.statistics();
  return search;
}

SafetySearch::Finding shortenTrace(const Network &network, const SafetySearch::Finding &finding, const Budget &budget,
                                   Work work) {
  WalkedNetwork system(network, budget);
  if (!system.isWithinBudget())
    return finding;
  system.selectFaults(finding.culprit.has_value(), !finding.culprit, finding.culprit);
  std::optional<Walkable::Path> path = system.pathOf(finding.trace);
  if (!path || !system.isFault())
    return finding;
  path = shortenPath(system, *path, work);
  return path->size() < finding.trace.size() ? system.findingOf(*path) : finding;
}

} // namespace tenon
