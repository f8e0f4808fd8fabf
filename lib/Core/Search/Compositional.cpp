//===- Compositional.cpp - Verdicts by compositional minimization ---------===//
//
// No order of composition suits all systems, so several strategies take turns. Whenever one cannot continue within its
// size cap, the product of its remaining groups (minimized subsystems) is searched directly for about as long. In that
// product all groups constrain each other, so the search often finishes even where the product of any two is too large.
//
//===----------------------------------------------------------------------===//

#include "CompositionalReducer.h"
#include "CompositionalRuns.h"

#include "tenon/Support/Tuning.h"

#include "llvm/ADT/DenseSet.h"
#include "llvm/ADT/STLExtras.h"

#include <algorithm>
#include <map>

namespace tenon {

using namespace detail;

namespace {

/// Lets the strategies take turns until `step` returns true for one, and returns its reducer. The next turn goes to the
/// strategy that has worked least. Returns null if a limit is reached, or if each strategy has composed more than
/// `maxStates` states.
std::unique_ptr<CompositionalReducer> runStrategiesInTurn(GroupBuilder &builder, llvm::ArrayRef<Strategy> strategies,
                                                          uint64_t maxStates,
                                                          llvm::function_ref<bool(CompositionalReducer &)> step) {
  struct Runner {
    Strategy strategy;
    Work work;
    uint64_t states = 0;
    std::unique_ptr<CompositionalReducer> reducer = nullptr;
  };
  std::vector<Runner> runners;
  for (const Strategy &strategy : strategies)
    runners.push_back({strategy, runners.empty() ? 0 : tuning::FirstStrategyHeadStart});
  const CompositionalReducer start(builder);
  size_t components = builder.commonAlphabet.network().components.size(), fewest = SIZE_MAX;
  while (!builder.meter.isStopped()) {
    auto runner = std::ranges::min_element(runners, {}, &Runner::work);
    if (!runner->reducer) {
      runner->reducer = std::make_unique<CompositionalReducer>(start);
      runner->reducer->strategy = runner->strategy;
    }
    size_t left = runner->reducer->groupCount();
    if (left < fewest) {
      fewest = left;
      builder.meter.budget.progress({builder.totalCounts.states, builder.totalCounts.transitions, 0, 0,
                                     std::to_string(components - left + (left < components)) + " of " +
                                         std::to_string(components) + " components composed"});
    }
    Work work = builder.meter.spent();
    SearchStatistics before = builder.totalCounts;
    if (step(*runner->reducer))
      return std::move(runner->reducer);
    runner->work += builder.meter.spent() - work;
    runner->states += std::max(builder.totalCounts.states - before.states,
                               (builder.totalCounts.transitions - before.transitions) / 8);
    bool isStuck = std::exchange(builder.exceededStateLimit, false) && runner->reducer->groupCount() == left;
    if (isStuck || (maxStates != 0 && runner->states > maxStates))
      runners.erase(runner);
    if (runners.empty())
      builder.meter.stop(isStuck ? Budget::Limit::Memory : Budget::Limit::States);
  }
  return nullptr;
}

/// Returns a network whose components are the reducer's current groups. The artificial actions for termination and
/// divergence (see CommonAlphabet) become silent self-loops where they do not synchronize, so that they still rule out
/// a deadlock.
Network networkOf(const CompositionalReducer &reducer, GroupBuilder &builder) {
  const Alphabet &numbers = builder.commonAlphabet.alphabet();
  Network network;
  network.table = numbers.table();
  std::vector<Action> own(builder.commonAlphabet.actionCount());
  for (const Group *group : reducer.groups()) {
    std::vector<LabelId> labels;
    own[builder.commonAlphabet.endMark()] = TauAction;
    for (const Group::Label &label : group->labels)
      if (!reducer.isBlocked(label.action)) {
        labels.push_back(numbers.label(label.action));
        own[label.action] = labels.size();
      }
    std::vector<size_t> rowStart{0};
    std::vector<Transition> transitions;
    for (StateId s = 0; s < group->lts.stateCount(); ++s) {
      for (const Transition &t : group->lts.successors(s))
        if (!reducer.isBlocked(t.action))
          transitions.push_back({own[t.action], t.target});
      rowStart.push_back(transitions.size());
    }
    builder.meter.spend(2000 + 20 * group->size() + 500 * labels.size());
    network.components.push_back({"", std::make_shared<const Lts>(LtsBuilder::fromRows(
                                          "", Alphabet(network.table, std::move(labels)), std::move(rowStart),
                                          std::move(transitions), std::nullopt, LtsBuilder::Keep::All))});
  }
  return network;
}

/// Searches the product of the reducer's groups without further minimization, with a state limit derived from
/// Strategy::maxProductSize. Each goal that the search decides is removed from `builder.activeGoals`.
void searchGroups(const CompositionalReducer &reducer, GroupBuilder &builder, const SafetyOptions &options,
                  SafetySearch &result) {
  ReductionGoals &activeGoals = builder.activeGoals;
  // Allow fewer states if there are more groups, since each state costs more. The last two groups get the full limit,
  // because no other composition is left to try.
  size_t groups = reducer.groupCount();
  uint64_t maxStates = 8 * reducer.strategy.maxProductSize / (groups <= 2 ? 1 : groups) + 1;
  Work work = 0;
  Budget counted;
  counted.inherit(builder.meter.budget);
  counted.onWork = [&](Work more) {
    work += more;
    return true;
  };
  SafetySearch found = searchSafety(
      networkOf(reducer, builder),
      {activeGoals.error, activeGoals.deadlock, options.stopAtFirst, maxStates, 1, options.compress}, counted);
  builder.meter.countAlreadyCharged(work);
  builder.totalCounts.states += found.statistics.states;
  builder.totalCounts.transitions += found.statistics.transitions;
  builder.exceededStateLimit |= found.limit == Budget::Limit::Memory && groups <= 2;

  auto refine = [&](const std::optional<SafetySearch::Finding> &rough, RunRefiner::Ending ending,
                    std::optional<SafetySearch::Finding> &finding, bool &isWanted) {
    if (rough) {
      RunRefiner refiner(builder.commonAlphabet, reducer.history(), builder.meter);
      refiner.begin(reducer.groups());
      for (const Step &step : rough->trace.steps)
        refiner.appendStep(*builder.commonAlphabet.alphabet().find(step.visibleLabel), step.movers, step.targets);
      finding = refiner.refine(ending);
    }
    isWanted &= rough ? !finding : found.limit != Budget::Limit::None;
  };
  refine(found.error, RunRefiner::Ending::Error, result.error, activeGoals.error);
  refine(found.deadlock, RunRefiner::Ending::Deadlock, result.deadlock, activeGoals.deadlock);
  if (options.stopAtFirst && (result.error || result.deadlock))
    activeGoals.error = activeGoals.deadlock = false;
}

SafetySearch reduceAndSearch(const CommonAlphabet &common, const SafetyOptions &options, const ReductionGoals &goals,
                             llvm::ArrayRef<Strategy> strategies, const Budget &budget,
                             CompositionalStatistics *statistics) {
  GroupBuilder builder(common, goals, budget);
  SafetySearch result;
  auto isDecided = [&] { return !builder.activeGoals.error && !builder.activeGoals.deadlock; };
  auto step = [&](CompositionalReducer &reducer) {
    if (!isDecided() && (reducer.groupCount() <= 2 || !reducer.composeTwo()) && !builder.meter.isStopped()) {
      searchGroups(reducer, builder, options, result);
      reducer.raiseMaxProductSize();
    }
    return isDecided();
  };
  if (!runStrategiesInTurn(builder, strategies, options.maxStates, step))
    result.limit = builder.meter.limit();
  result.statistics = builder.totalCounts;
  if (statistics)
    *statistics = builder.statistics;
  return result;
}

void keepShorterFinding(SafetySearch &result) {
  if (!result.error || !result.deadlock)
    return;
  if (result.deadlock->trace.size() < result.error->trace.size())
    result.error.reset();
  else
    result.deadlock.reset();
}

/// Expands a lasso of the fully composed and minimized system (the last group in `history`) to a lasso of the original
/// components. The cycle is repeated until the components return to an earlier state.
std::optional<Lasso> liftLasso(const CommonAlphabet &common, llvm::ArrayRef<GroupRef> history, const Lasso &run,
                               const Budget &budget) {
  WorkMeter meter(budget);
  meter.stop(budget.exceeded());
  RunRefiner refiner(common, history, meter);
  Lasso result;
  std::vector<Step> &steps = result.prefix.steps;
  auto follow = [&](llvm::ArrayRef<Action> actions, RunRefiner::Ending ending) {
    refiner.begin(history.back().get());
    for (Action action : actions)
      refiner.appendStep(action, 0, run.entry.front());
    refiner.appendStep(TauAction, 0, run.entry.front());
    std::optional<SafetySearch::Finding> found = refiner.refine(ending);
    if (found)
      llvm::append_range(steps, found->trace.steps);
    result.entry = refiner.states;
    return found.has_value();
  };
  auto actionsOf = [&](llvm::ArrayRef<Step> seen) {
    std::vector<Action> actions;
    for (const Step &step : seen)
      if (step.label != LabelTable::Tau)
        actions.push_back(*common.action(step.visibleLabel));
    return actions;
  };
  if (!follow(actionsOf(run.prefix.steps), RunRefiner::Ending::SameState))
    return std::nullopt;
  if (run.cycle.empty() || run.cycle.front().movers.empty()) {
    result.cycle = run.cycle;
    return follow({}, RunRefiner::Ending::ValidEndState) ? std::optional(result) : std::nullopt;
  }
  std::vector<Action> round = actionsOf(run.cycle);
  if (round.empty())
    round.push_back(common.divergenceMark());
  std::map<std::vector<StateId>, size_t> reachedAfter;
  while (reachedAfter.try_emplace(result.entry, steps.size()).second)
    if (!follow(round, RunRefiner::Ending::SameState))
      return std::nullopt;
  result.cycle = llvm::ArrayRef(steps).drop_front(reachedAfter[result.entry]);
  steps.resize(reachedAfter[result.entry]);
  return result;
}

/// Converts the LTS of the fully composed system back to the network's labels. The artificial actions for divergence
/// and termination become silent steps, idle states or END.
Lts projectionOf(const CommonAlphabet &common, const Lts &whole) {
  const Network &network = common.network();
  LtsBuilder builder(network.table);
  builder.reserveStates(whole.stateCount());
  RestRule rule = network.restRule();
  for (StateId s = 0; s < whole.stateCount(); ++s)
    for (const Transition &t : whole.successors(s))
      if (t.action != common.endMark())
        builder.add(s, t.action == common.divergenceMark() ? LabelTable::Tau : common.label(t.action), t.target);
      else if (rule.hasIdle())
        builder.setIdle(s);
      else if (rule.canEnd() && whole.successors(s).size() == 1)
        builder.setEnd(s);
  return builder.build(network.name, LtsBuilder::Keep::All);
}

} // namespace

namespace detail {

ProjectedNetwork project(const Network &network, llvm::ArrayRef<LabelId> seen, uint64_t maxStates,
                         llvm::ArrayRef<Strategy> strategies, const Budget &budget) {
  auto common = std::make_shared<const CommonAlphabet>(network);
  ReductionGoals goals;
  goals.neverHiddenActions.resize(common->actionCount());
  llvm::DenseSet<LabelId> wanted(seen.begin(), seen.end());
  for (Action action = 1; action < common->endMark(); ++action)
    goals.neverHiddenActions[action] = wanted.contains(network.visibleLabelOf(common->label(action)));
  GroupBuilder builder(*common, goals, budget);
  std::unique_ptr<CompositionalReducer> winner = runStrategiesInTurn(builder, strategies, maxStates, [](auto &reducer) {
    if (reducer.groupCount() > 1 && !reducer.composeTwo())
      reducer.raiseMaxProductSize();
    return reducer.groupCount() == 1;
  });
  ProjectedNetwork result{{}, {}, winner ? Budget::Limit::None : builder.meter.limit(), builder.totalCounts};
  if (!winner)
    return result;
  std::vector<GroupRef> history = winner->history();
  builder.meter.spend(40 * history.back()->size());
  result.network.table = network.table;
  result.network.labelOfRenamedRule = network.labelOfRenamedRule;
  result.network.components.push_back(
      {network.name, std::make_shared<const Lts>(projectionOf(*common, history.back()->lts))});
  result.lift = [common, history, &budget](const Lasso &run) { return liftLasso(*common, history, run, budget); };
  return result;
}

SafetySearch searchCompositional(const Network &network, const SafetyOptions &options, ReductionGoals goals,
                                 llvm::ArrayRef<Strategy> strategies, const Budget &budget,
                                 CompositionalStatistics *statistics) {
  SafetySearch result = reduceAndSearch(CommonAlphabet(network), options, goals, strategies, budget, statistics);
  // The end mark (CommonAlphabet::endMark()) can encode only one clause of the condition for valid end states. So
  // search for deadlocks again for each further clause.
  RestRule rule = network.restRule();
  goals.error = false;
  for (const RestRule::StatusClause &cover : rule.clauses()) {
    if (!goals.deadlock || !rule.isSatisfiable() || result.deadlock || result.limit != Budget::Limit::None)
      break;
    SafetySearch more = reduceAndSearch(CommonAlphabet(network, cover), options, goals, strategies, budget, nullptr);
    result.deadlock = std::move(more.deadlock);
    result.limit = more.limit;
    result.statistics.states += more.statistics.states;
    result.statistics.transitions += more.statistics.transitions;
  }
  if (options.stopAtFirst)
    keepShorterFinding(result);
  return result;
}

} // namespace detail

ProjectedNetwork project(const Network &network, llvm::ArrayRef<LabelId> seen, uint64_t maxStates,
                         const Budget &budget) {
  return detail::project(network, seen, maxStates, StandardStrategies, budget);
}

llvm::Expected<SafetySearch> searchCompositional(const Network &network, const SafetyOptions &options,
                                                 const Budget &budget, CompositionalStatistics *statistics) {
  if (network.priority)
    return llvm::createStringError("compositional minimization does not apply to a system with action priority");
  if (network.observer)
    return llvm::createStringError("compositional minimization does not apply to a system that is observed");
  if (network.components.empty()) {
    SafetySearch result;
    if (options.wantDeadlock)
      result.deadlock.emplace();
    return result;
  }
  return detail::searchCompositional(network, options, {options.wantDeadlock, options.wantError}, StandardStrategies,
                                     budget, statistics);
}

} // namespace tenon
