//===- RegressionChecker.cpp - What a repair makes worse ------------------===//

#include "RegressionChecker.h"

#include "InvariantCases.h"

#include "tenon/Check/Certify/Lasso.h"
#include "tenon/Core/Ltl/SafetyMonitor.h"
#include "tenon/Lower/Processes/Participants.h"
#include "tenon/Lower/ProgramLowering.h"

#include "llvm/ADT/SetOperations.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon {

/// Adds the actions that a formula forbids unconditionally, such as `a` in `[]!a` or `<>[]!a`.
static void collectForbiddenActions(const TemporalFormula &formula, bool isPositive, const Model &model,
                                    DenseSet<LabelId> &actions) {
  using Op = TemporalFormula::Op;
  for (LabelId label :
       formula.op == Op::Fluent ? ArrayRef(model.fluents[formula.fluent].initiatingLabels) : ArrayRef(formula.labels))
    if (!isPositive)
      actions.insert(label);
  for (const auto &part : {formula.lhs, formula.rhs})
    if (part && (!formula.rhs || formula.op == (isPositive ? Op::And : Op::Or)) &&
        !(formula.op == Op::Always && part->op == Op::Eventually))
      collectForbiddenActions(*part, isPositive != (formula.op == Op::Not), model, actions);
}

static void collectMentionedActions(const TemporalFormula &formula, const Model &model, DenseSet<LabelId> &actions) {
  actions.insert(formula.labels.begin(), formula.labels.end());
  if (formula.op == TemporalFormula::Op::Fluent)
    for (const Fluent &fluent = model.fluents[formula.fluent];
         LabelId label : concat<const LabelId>(fluent.initiatingLabels, fluent.terminatingLabels))
      actions.insert(label);
  for (const auto &part : {formula.lhs, formula.rhs})
    if (part)
      collectMentionedActions(*part, model, actions);
}

/// Returns the `clear` actions of a system's buffers. Every buffer has one, even if the model never uses it.
static DenseSet<LabelId> clearingActionsOf(StringRef system, const Model &model) {
  DenseSet<LabelId> actions;
  if (const SystemModel *data = model.findSystem(system))
    for (const SystemLeaf &leaf : data->leaves)
      if (leaf.component && leaf.component->isBuffer)
        for (LabelId action : labelsInSystem(leaf.component->alphabet.front(), leaf, *model.labels))
          actions.insert(action);
  return actions;
}

/// Returns the variables that a system assigns. Variables that are only received into are excluded, since the
/// assumptions may allow just one value for them.
static Behavior::Names assignedVariablesOf(StringRef system, Lowering &lowering) {
  const SystemModel *data = lowering.theModel().findSystem(system);
  Behavior::Names assignedVariables;
  if (Lowered<ProgramSystem> programs = data ? lowerSystem(*data, lowering) : notLowered())
    for (const Program &program : programs->components)
      for (const ProgramTransition &transition : program.transitions)
        for (const ProgramAction::Store &store : transition.action.stores)
          if (const ProgramVariable &variable = programs->variables[store.variable];
              !variable.isScratch && transition.action.inputs.empty())
            assignedVariables.insert(variable.name);
  return assignedVariables;
}

static double visibleTransitionCount(const Behavior &behavior) {
  double steps = 0;
  for (uint64_t count : make_second_range(behavior.possibleActions))
    steps += static_cast<double>(count);
  return steps;
}

StringRef RegressionChecker::nameWithoutValues(LabelId label) const {
  LabelTable &labels = *settings.sema.labels;
  LabelPath name = upToLastWord(labels.path(label));
  return name.empty() ? StringRef() : labels.text(labels.intern(name));
}

LtsRef RegressionChecker::propertyProcessOf(StringRef formula) const {
  auto [entry, isNew] = formulaMonitorCache.try_emplace(formula);
  const Model &model = faulty.theModel();
  const AssertionModel *assertion = isNew ? model.findAssertion(formula) : nullptr;
  if (assertion && assertion->formula &&
      none_of(fluentsOf(*assertion->formula),
              [&](uint32_t number) { return model.fluents[number].condition != nullptr; }) &&
      isSafety(model, *assertion->formula))
    if (std::optional<Lts> monitor = safetyMonitor(model, *assertion->formula, budget))
      entry->second = asProperty(*monitor);
  return entry->second;
}

std::unique_ptr<StateSpace> RegressionChecker::spaceFor(StringRef system, StringRef property, Lowering &lowering,
                                                        bool showsStores) const {
  return stateSpaceOf(system, lowering, optionsFor(property, showsStores));
}

SpaceOptions RegressionChecker::optionsFor(StringRef property, bool showsStores) const {
  return {property,          /*showsHiddenActions=*/true, settings.check.semantics.constraintSemantics,
          sampleInputValues, propertyProcessOf(property), showsStores};
}

void RegressionChecker::addAllowedLosses(const RepairQuestion &violated) {
  if (violated.kind == Goal::Kind::Simulates || violated.kind == Goal::Kind::Reaches)
    return;
  const Model &model = faulty.theModel();
  AllowedLosses &allowed = allowedLosses[violated.system];
  allowed.forbidsStuckThreads |= violated.kind == Goal::Kind::StuckFree;
  bool isWatched = model.findObserver(violated.property) || propertyProcessOf(violated.property) ||
                   (violated.kind == Goal::Kind::Satisfies && model.findDefinition(violated.property));
  if (auto watchedByGoals = isWatched ? spaceFor(violated.system, violated.property, faulty.lowering()) : nullptr) {
    if (model.findObserver(violated.property))
      allowed.forbiddenActions.insert(watchedByGoals->blockedActions.begin(), watchedByGoals->blockedActions.end());
    Behavior early = behaviorOf(*watchedByGoals, ThoroughComparisonWork / 100, budget);
    DenseSet<StringRef> names;
    for (LabelId action : make_first_range(early.possibleActions))
      names.insert(nameWithoutValues(action));
    for (LabelId action : make_first_range(watchedByGoals->participantCountOfAction))
      if (early.isComplete && !early.possibleActions.contains(action) && names.contains(nameWithoutValues(action)))
        allowed.valuesAfterViolation.insert(action);
    if (size_t cases = countInvariantCases(*watchedByGoals, watchedByGoals->work + ThoroughComparisonWork / 100).count)
      invariantCaseCounts[violated.system][violated.property] = cases;
  }
  if (const AssertionModel *assertion = model.findAssertion(violated.property)) {
    collectForbiddenActions(*assertion->formula, true, model, allowed.forbiddenActions);
    collectMentionedActions(*assertion->formula, model, allowed.actionsInGoals);
  }
  if (auto space =
          model.findDefinition(violated.property) ? spaceFor(violated.property, "", faulty.lowering()) : nullptr) {
    Behavior property = behaviorOf(*space, ThoroughComparisonWork, budget);
    for (LabelId label : make_first_range(space->participantCountOfAction)) {
      allowed.actionsInGoals.insert(label);
      if (!property.recurringActions.contains(label))
        (property.possibleActions.contains(label) ? allowed.finitelyAllowedActions : allowed.forbiddenActions)
            .insert(label);
    }
  }
}

void RegressionChecker::detectRace(const RepairQuestion &violated) {
  if (violated.kind == Goal::Kind::RaceFree) {
    failureNeedsPreemption = true;
    return;
  }
  std::unique_ptr<StateSpace> space = spaceFor(violated.system, violated.property, faulty.lowering());
  if (!space || space->threadNames.size() < 2)
    return;
  using ScheduledState = std::pair<StateId, uint64_t>; // A state, and the thread that must not be preempted in it.
  std::set<ScheduledState> seen{{0, 0}};
  for (std::vector<ScheduledState> pending{{0, 0}}; !pending.empty();) {
    ScheduledState turn = pending.back();
    pending.pop_back();
    if (turn.first == ErrorState || space->isSampled() || space->work > ThoroughComparisonWork / 20)
      return;
    ArrayRef<StateSpace::Edge> edges = space->edges(turn.first);
    bool goesOn = any_of(edges, [&](const StateSpace::Edge &edge) { return edge.threadMask & turn.second; });
    for (const StateSpace::Edge &edge : edges)
      if (ScheduledState next{edge.target, edge.threadMask == 0    ? turn.second
                                           : edge.isInternalOrCall ? edge.threadMask
                                                                   : 0};
          (!goesOn || edge.threadMask == 0 || (edge.threadMask & turn.second)) && seen.insert(next).second)
        pending.push_back(next);
  }
  failureNeedsPreemption = true;
}

StringSet<> RegressionChecker::forbiddenActionNames() const {
  StringSet<> words;
  auto add = [&](LabelId label) {
    if (!settings.sema.labels->isTagged(label) && !settings.sema.labels->path(label).back().isNumber())
      words.insert(baseNameOf(label));
  };
  for (const auto &[system, allowed] : allowedLosses) {
    if (allowed.forbiddenActions.empty())
      continue;
    for_each(allowed.forbiddenActions, add);
    for (const Participant &who : participantsOf(system, faulty.lowering()))
      for (const Participant::ParticipantAction &part : who.actions)
        if (who.leaf.component && allowed.forbiddenActions.contains(part.labelInSystem))
          add(part.labelInDefinition);
  }
  return words;
}

RegressionChecker::Baseline &RegressionChecker::baselineOf(const std::string &system) {
  auto [entry, isNew] = baselines.try_emplace(system);
  Baseline &baseline = entry->second;
  if (!isNew || !(baseline.space = spaceFor(system, "", faulty.lowering())))
    return baseline;
  // Also apply the allowed losses of other systems. Match them by action name, since systems use the same actions under
  // different prefixes.
  DenseSet<StringRef> jointActions, forbiddenActions, limitedActions;
  for (const auto &[other, allowed] : allowedLosses) {
    if (other == system)
      baseline.allowed = allowed;
    for (LabelId label : concat<const LabelId>(allowed.forbiddenActions, allowed.finitelyAllowedActions))
      if (other != system)
        (allowed.forbiddenActions.contains(label) ? forbiddenActions : limitedActions).insert(baseNameOf(label));
  }
  for (LabelId label : baseline.allowed.actionsInGoals)
    if (!baseline.allowed.forbiddenActions.contains(label))
      baseline.missingGoalActions.insert(nameWithoutValues(label).str());
  baseline.bufferClearActions = clearingActionsOf(system, faulty.theModel());
  if (faulty.theModel().isolated.contains(system)) {
    baseline.contract.emplace(*baseline.space, baseline.allowed.actionsInGoals);
    baseline.assignedVariables = assignedVariablesOf(system, faulty.lowering());
  }
  for (auto [action, partners] : baseline.space->participantCountOfAction)
    if (partners > 1 && !(baseline.contract && baseline.space->blockedActions.contains(action))) {
      jointActions.insert(baseNameOf(action));
      baseline.jointActionNames.insert(nameWithoutValues(action));
    }
  for (auto [action, partners] : baseline.space->participantCountOfAction) {
    baseline.missingGoalActions.erase(nameWithoutValues(action).str());
    if (partners == 1 && jointActions.contains(baseNameOf(action)) &&
        !baseline.space->operationLabels.contains(action) &&
        !(baseline.contract && baseline.contract->isGuaranteed(action)))
      baseline.unpartneredActions.insert(action);
    if (baseline.unpartneredActions.contains(action) && baseline.jointActionNames.contains(nameWithoutValues(action)))
      baseline.actionsUnpartneredByValue.insert(action);
    if (partners == 1 && baseline.contract && baseline.contract->hasUnguaranteedValue(action))
      baseline.allowed.valuesAfterViolation.insert(action);
    if (forbiddenActions.contains(baseNameOf(action)))
      baseline.allowed.forbiddenActions.insert(action);
    if (limitedActions.contains(baseNameOf(action)))
      baseline.allowed.finitelyAllowedActions.insert(action);
  }
  return baseline;
}

/// Returns the cached behavior of the faulty system without the `avoided` actions. The work is not counted, since each
/// worker may have to repeat it. A fresh space is used, so that the same effort always covers the same states.
const Behavior &RegressionChecker::faultyBehaviorAvoiding(const std::set<LabelId> &avoided, const std::string &system,
                                                          uint64_t effort) {
  auto [entry, isNew] = baselineOf(system).behaviorCache.try_emplace({effort, avoided});
  if (auto fresh = isNew ? spaceFor(system, "", faulty.lowering()) : nullptr)
    entry->second = behaviorOf(*fresh, effort, budget, {avoided.begin(), avoided.end()});
  return entry->second;
}

/// Returns true if the faulty system has this deadlock too. Uses a fresh space, so that the answer does not depend on
/// earlier queries in this process.
bool RegressionChecker::faultyModelHasDeadlock(const BadRun &run, const std::string &system) {
  auto [entry, isNew] = baselineOf(system).deadlockCache.try_emplace({run.visibleLabels, run.threadSchedule});
  if (auto fresh = isNew ? spaceFor(system, "", faulty.lowering()) : nullptr)
    entry->second = reproducesFailure(*fresh, run);
  return entry->second;
}

ActionFacts RegressionChecker::actionFactsOf(const std::string &system) {
  const Baseline &baseline = baselineOf(system);
  ActionFacts facts;
  facts.failureNeedsPreemption = failureNeedsPreemption;
  if (!baseline.space)
    return facts;
  for (auto [action, partners] : baseline.space->participantCountOfAction) {
    if (partners > 1)
      facts.jointActions.insert(baseNameOf(action));
    if (baseline.unpartneredActions.contains(action))
      facts.unpartneredActions.insert(baseNameOf(action));
    if (baseline.space->operationLabels.contains(action))
      facts.operationCalls.insert(baseNameOf(action));
  }
  return facts;
}

/// Returns the names of the faulty model's actions that cannot happen in the version. Actions that differ only in their
/// values count as one.
Behavior::Names RegressionChecker::deadActions(const Baseline &before, const Behavior &all, const Behavior &allowed,
                                               const Behavior &after) const {
  Behavior::Names dead;
  for (LabelId action : make_first_range(before.space->participantCountOfAction))
    if (!before.space->operationLabels.contains(action) && !before.space->blockedActions.contains(action) &&
        all.possibleActions.contains(action) == allowed.possibleActions.contains(action) &&
        !before.allowed.forbiddenActions.contains(action) && !before.bufferClearActions.contains(action) &&
        !settings.sema.labels->isTagged(action))
      dead.insert(nameWithoutValues(action).str());
  for (LabelId action : make_first_range(after.possibleActions))
    dead.erase(nameWithoutValues(action).str());
  return dead;
}

size_t RegressionChecker::countMissingGoalActions(const Baseline &before, const Behavior &after) const {
  Behavior::Names absentActions = before.missingGoalActions;
  for (LabelId action : make_first_range(after.possibleActions))
    absentActions.erase(nameWithoutValues(action).str());
  return absentActions.size();
}

bool RegressionChecker::exposesHiddenBehavior(const std::string &system, const Behavior &after, uint64_t effort) {
  const Baseline &before = baselineOf(system);
  const Behavior &all = faultyBehaviorAvoiding({}, system, effort);
  return any_of(make_first_range(after.possibleActions), [&](LabelId action) {
    if (before.unpartneredActions.contains(action) && after.participantCountOfAction.lookup(action) > 1)
      return true;
    if (!all.participantCountOfAction.contains(action))
      return before.missingGoalActions.contains(nameWithoutValues(action).str());
    return all.isComplete && !all.possibleActions.contains(action) && !before.space->operationLabels.contains(action);
  });
}

size_t RegressionChecker::countUnpartneredActions(const Baseline &before, const Behavior &after) const {
  DenseSet<StringRef> loneActions;
  for (LabelId action : before.unpartneredActions)
    if (unsigned partners = after.participantCountOfAction.lookup(action);
        (partners == 0 && !before.actionsUnpartneredByValue.contains(action)) ||
        (partners == 1 && after.possibleActions.contains(action)))
      loneActions.insert(nameWithoutValues(action));
  // Also count an action with a new value that no partner accepts. It would run unsynchronized, and so evade any
  // deadlock.
  for (LabelId action : make_first_range(after.possibleActions))
    if (after.participantCountOfAction.lookup(action) == 1 &&
        !before.space->participantCountOfAction.contains(action) &&
        before.jointActionNames.contains(nameWithoutValues(action)))
      loneActions.insert(nameWithoutValues(action));
  // A definition isolated under its contract has no partners, so treat the actions of its guarantees as synchronized.
  for (auto [action, partners] : before.space->participantCountOfAction)
    if (before.contract && after.participantCountOfAction.lookup(action) < partners &&
        before.contract->isGuaranteed(action))
      loneActions.insert(nameWithoutValues(action));
  for (LabelId action : make_first_range(after.participantCountOfAction))
    if (before.contract && !before.space->participantCountOfAction.contains(action) &&
        !settings.sema.labels->isTagged(action) && !before.contract->isGuaranteed(action))
      loneActions.insert(nameWithoutValues(action));
  return loneActions.size();
}

static bool isCallOrHiddenAction(LabelId action, const StateSpace &space) {
  return space.operationLabels.contains(action) || space.hiddenLabels.contains(action);
}

static size_t countJointActions(const Behavior &behavior) {
  return count_if(make_first_range(behavior.possibleActions),
                  [&](LabelId action) { return behavior.participantCountOfAction.lookup(action) > 1; });
}

/// Returns true if `name` is a shared channel. Its messages are stores rather than actions.
static bool isSharedChannel(StringRef name, const Model &model) {
  return any_of(model.source.definitions, [&](const ast::Definition *definition) {
    const auto *channel = dyn_cast<ast::ChannelDefinition>(definition);
    return channel && channel->isShared && any_of(channel->names, [&](const ast::LabelElement *one) {
             return one->parts.back().name == name || one->parts.front().name == name;
           });
  });
}

BehaviorChange RegressionChecker::changeOfActions(const Baseline &before, const Behavior &from, const Behavior &after,
                                                  const Model &version, bool renames) const {
  BehaviorChange change = compare(from, after);
  auto isRenamed = [&](LabelId action) {
    return after.participantCountOfAction.lookup(action) < from.participantCountOfAction.lookup(action) &&
           (renames || isSharedChannel(baseNameOf(action), version));
  };
  // Detect actions `c[v]` of a process that have become the single action `c`, because a component now uses that
  // channel.
  auto isMessageNow = [&](LabelId action) {
    LabelId channel = 0;
    return !after.participantCountOfAction.contains(action) &&
           settings.sema.labels->lookup(nameWithoutValues(action), channel) &&
           !from.participantCountOfAction.contains(channel) &&
           (from.recurringActions.contains(action) ? after.recurringActions : after.possibleActions).contains(channel);
  };
  erase_if(change.noLongerPossible, isMessageNow);
  for (std::vector<LabelId> *actions :
       {&change.noLongerPossible, &change.noLongerRecurring, &change.noLongerPersistent})
    erase_if(*actions,
             [&](LabelId action) { return isRenamed(action) || isCallOrHiddenAction(action, *before.space); });
  // Keep hidden actions in `actionsWithFewerPartners`. If one participant drops such an action, the others can perform
  // it unconstrained.
  erase_if(change.actionsWithFewerPartners,
           [&](LabelId action) { return isRenamed(action) || before.space->operationLabels.contains(action); });
  return change;
}

/// Returns the names of the actions that can no longer happen with most of their values.
Behavior::Names RegressionChecker::actionsWithFewValuesLeft(const Behavior &before, const Behavior &after) const {
  std::map<StringRef, int> surplus;
  for (LabelId action : make_first_range(before.possibleActions))
    --surplus[nameWithoutValues(action)];
  for (LabelId action : make_first_range(after.possibleActions))
    surplus[nameWithoutValues(action)] += 2;
  Behavior::Names names;
  for (auto [name, count] : surplus)
    if (count < 0 && !name.empty())
      names.insert(name.str());
  return names;
}

/// Returns the actions that lead to ERROR, which a Behavior omits. Returns none unless `behavior` is complete.
static DenseSet<LabelId> failingActionsOf(StateSpace &space, const Behavior &behavior) {
  DenseSet<LabelId> actions;
  if (!behavior.reachesError || !behavior.isComplete)
    return actions;
  SaveAndRestore work(
      space.work); // This search only chooses a report's wording, so restore the work counter afterwards.
  DenseSet<StateId> seen{0};
  for (SmallVector<StateId> pending{0}; !pending.empty();)
    for (const StateSpace::Edge &edge : space.edges(pending.pop_back_val()))
      if (edge.target == ErrorState)
        actions.insert(edge.action);
      else if (seen.insert(edge.target).second)
        pending.push_back(edge.target);
  return actions;
}

std::vector<std::string> RegressionChecker::describeDeadActions(const Baseline &before, const Behavior &all,
                                                                StateSpace &space, const Behavior &after,
                                                                Behavior::Names dead) const {
  for (LabelId action : make_first_range(all.possibleActions))
    dead.erase(nameWithoutValues(action).str());
  std::vector<LabelId> stillDead;
  copy_if(make_first_range(before.space->participantCountOfAction), std::back_inserter(stillDead), [&](LabelId action) {
    return dead.contains(nameWithoutValues(action).str()) && !before.space->hiddenLabels.contains(action);
  });
  if (stillDead.empty())
    return {};
  DenseSet<LabelId> failed = failingActionsOf(*before.space, all), fails = failingActionsOf(space, after);
  std::map<StringRef, std::vector<LabelId>> groups;
  for (LabelId action : stillDead)
    groups[fails.contains(action)    ? "this always leads to ERROR: "
           : failed.contains(action) ? "this led to ERROR, and now never happens: "
                                     : "this still cannot happen: "]
        .push_back(action);
  SmallVector<std::string> clauses;
  for (const auto &[words, actions] : groups)
    clauses.push_back(words.str() + describeActions(actions, *settings.sema.labels));
  return {join(clauses, "; ")};
}

void RegressionChecker::assessInvariantCases(Revision &revision, const std::string &system, Lowering &lowering,
                                             uint64_t effort, uint64_t &work) {
  for (const auto &[invariant, before] : invariantCaseCounts[system]) {
    std::unique_ptr<StateSpace> space = spaceFor(system, invariant, lowering);
    if (!space)
      continue;
    InvariantCases after = countInvariantCases(*space, effort, before);
    work += space->work;
    if (after.isComplete && after.count < before) {
      revision.penalties.lostBehaviorCount += before - after.count;
      revision.repair.drawbacks.push_back("a part of " + invariant +
                                          " no longer changes, so the goal says less than it did");
    }
  }
}

/// Returns true if `run` continues past a point where the faulty system `space` can only fail, or past an action that
/// is impossible in that system.
static bool runsPastOriginalFault(StateSpace &space, const Behavior &behavior, const BadRun &run) {
  ArrayRef<LabelId> passed = ArrayRef(run.visibleLabels).drop_back(!run.visibleLabels.empty());
  if (behavior.isComplete && any_of(passed, [&](LabelId step) {
        return space.participantCountOfAction.contains(step) && !space.operationLabels.contains(step) &&
               !behavior.possibleActions.contains(step);
      }))
    return true;
  std::vector<StateId> states{0};
  for (LabelId step : passed) {
    closeUnderSilentSteps(space, states);
    for (StateId state : std::exchange(states, {}))
      for (const StateSpace::Edge &edge : state == ErrorState ? ArrayRef<StateSpace::Edge>() : space.edges(state))
        if (edge.label == step || edge.action == step)
          states.push_back(edge.target);
    if (all_of(states, [](StateId state) { return state == ErrorState; }))
      return !states.empty();
  }
  return false;
}

/// The deadlock is not blamed on the edits if it lies beyond the original failure, or if the faulty model has it too
/// and an incomplete search missed it.
bool RegressionChecker::isNewDeadlock(const BadRun &run, const std::string &system, const Behavior &before) {
  return !runsPastOriginalFault(*baselineOf(system).space, before, run) &&
         (before.isComplete || !faultyModelHasDeadlock(run, system));
}

/// Returns the threads that can spin only after the edit. Returns none if the edit has made more code reachable, since
/// the fault may have hidden the loop.
static Behavior::Names newlySpinningThreads(const Behavior &before, const Behavior &after) {
  if (!before.isComplete || after.unreachedLocationCount < before.unreachedLocationCount)
    return {};
  // Instances of one definition share their code. If one could spin before, the loop is intended in all.
  Behavior::Names spinningThreads = after.spinningThreads;
  for (StringRef old : before.spinningThreads)
    std::erase_if(spinningThreads, [&](StringRef name) { return name.split('[').first == old.split('[').first; });
  return spinningThreads;
}

/// Returns the stuck threads that can terminate or have an action. Other threads, such as the nodes of a protocol, also
/// appear stuck when they have simply finished.
static Behavior::Names stuckThreadsWithActions(const Behavior &behavior, const StateSpace &space) {
  Behavior::Names stuckThreads = behavior.stuckThreads;
  for (auto [number, thread] : enumerate(space.threadNames))
    if (space.actionlessThreads >> number & 1)
      stuckThreads.erase(thread);
  return stuckThreads;
}

std::optional<Behavior> RegressionChecker::assessLosses(Revision &revision, const std::string &system,
                                                        Lowering &lowering, uint64_t effort, bool isAsked,
                                                        uint64_t &work) {
  Baseline &before = baselineOf(system);
  std::unique_ptr<StateSpace> space = before.space ? spaceFor(system, "", lowering) : nullptr;
  if (!space)
    return std::nullopt;
  std::set<LabelId> avoided(before.allowed.forbiddenActions.begin(), before.allowed.forbiddenActions.end());
  const Behavior &all = faultyBehaviorAvoiding({}, system, effort),
                 &allowed = faultyBehaviorAvoiding(avoided, system, effort);
  avoided.insert(before.allowed.valuesAfterViolation.begin(), before.allowed.valuesAfterViolation.end());
  // Performing an action without its partner was part of the bug, so a repair need not preserve that behavior.
  for (LabelId action : before.unpartneredActions)
    if (space->participantCountOfAction.lookup(action) > 1 || before.actionsUnpartneredByValue.contains(action))
      avoided.insert(action);
  const Behavior &owed = faultyBehaviorAvoiding(avoided, system, effort);
  Behavior after = behaviorOf(*space, effort, budget);

  // Allow actions to be renamed, unless that reduces the number of joint actions.
  bool renames = revision.hasEditOfKind({EditKind::ChangeRelabeling, EditKind::RespellAction, EditKind::ConnectPart}) &&
                 countJointActions(after) >= countJointActions(all);
  // Report all lost behavior (`told`), but count against the repair only what it had to preserve (`lost`).
  BehaviorChange told = changeOfActions(before, all, after, lowering.theModel(), renames),
                 lost = changeOfActions(before, owed, after, lowering.theModel(), renames);
  for (std::vector<LabelId> *actions :
       {&lost.noLongerRecurring, &lost.actionsWithFewerPartners, &lost.noLongerPersistent})
    erase_if(*actions, [&](LabelId action) { return before.allowed.finitelyAllowedActions.contains(action); });
  // A system other than the one under repair only has to keep passing its default checks. If it already failed the
  // progress check, lost actions do not count.
  auto canStop = [&](LabelId action) {
    return !isCallOrHiddenAction(action, *before.space) && !all.persistentActions.contains(action);
  };
  bool owesNothing = !isAsked && (any_of(make_first_range(all.possibleActions), canStop) ||
                                  exposesHiddenBehavior(system, after, effort));
  if (owesNothing || (!trustsSamples && !after.isComplete)) {
    lost = {};
    told.noLongerPossible = told.noLongerRecurring = told.actionsWithFewerPartners = told.noLongerPersistent = {};
  }
  // Outside the system under repair, a deadlock that replaces ERROR is not a new fault, since ERROR may have masked it.
  std::optional<BadRun> newDeadlock =
      !isAsked && all.reachesError && !after.reachesError ? std::nullopt : told.newDeadlock;
  bool isWhole = isAsked && after.isComplete && !after.isSampled;
  std::vector<std::string> costs = told.describe(*space->labels);
  revision.losesBehavior |=
      !lost.noLongerPossible.empty() || !lost.noLongerRecurring.empty() || !lost.actionsWithFewerPartners.empty();
  // If the faulty model can reach ERROR, its runs are cut short, so it does not show which actions always remain
  // possible.
  revision.addsFault |= (!all.reachesError && (after.reachesError || !lost.noLongerPersistent.empty())) ||
                        (newDeadlock && isNewDeadlock(*newDeadlock, system, all));
  auto addHarm = [&](StringRef what, const Behavior::Names &threads) {
    revision.addsFault |= !threads.empty();
    if (!threads.empty())
      costs.push_back(what.str() + join(threads, ", "));
  };
  addHarm("this can now spin for ever by itself: ", newlySpinningThreads(all, after));
  // If the faulty model can reach ERROR, its threads may never have got to their normal end. So ignore the threads
  // without actions, which appear stuck when they have merely finished.
  if (Behavior::Names stuckThreads = all.reachesError ? stuckThreadsWithActions(after, *space) : after.stuckThreads;
      all.isComplete)
    addHarm("this can get stuck while others go on: ",
            before.allowed.forbidsStuckThreads ? after.stuckThreads : set_difference(stuckThreads, all.stuckThreads));
  // Find variables that have become constant. Freezing a counter is a trivial way to satisfy a goal.
  Behavior::Names frozen = isWhole && revision.changesValues
                               ? set_difference(owed.varyingVariables, after.varyingVariables)
                               : Behavior::Names();
  if (!frozen.empty())
    costs.push_back("this no longer changes: " + join(frozen, ", "));
  // A process has no variables, so there the values of its actions show a frozen counter.
  if (isWhole && !space->programs() && revision.changesComputation() && !revision.losesBehavior)
    if (Behavior::Names names = actionsWithFewValuesLeft(owed, after); !names.empty()) {
      revision.losesBehavior = true;
      costs.push_back("this has lost most of its values: " + join(names, ", "));
    }
  Behavior::Names dead = deadActions(before, all, allowed, after);
  for (LabelId action : make_first_range(all.possibleActions))
    if (renames && !after.participantCountOfAction.contains(action))
      dead.erase(nameWithoutValues(action).str());
  if (isWhole)
    append_range(costs, describeDeadActions(before, all, *space, after, dead));
  for (const std::string &cost : costs)
    revision.repair.drawbacks.push_back(isAsked ? cost : join_items("", "in ", system, ", ", cost));
  revision.repair.isFullyCompared &= told.isExhaustive;
  if (isAsked && (countsRunsAfterLoss || !revision.losesBehavior)) {
    revision.penalties.missingActions =
        dead.size() + countUnpartneredActions(before, after) + countMissingGoalActions(before, after);
    revision.penalties.remainingFailureCount = unsigned(after.reachesError) + unsigned(after.deadlock.has_value()) +
                                               stuckThreadsWithActions(after, *space).size();
    revision.penalties.lostBehaviorCount =
        frozen.size() + size_t(after.isComplete && !after.isSampled &&
                               !std::ranges::includes(after.varyingVariables, before.assignedVariables));
    // Skip the invariant's subformula coverage for a synchronization edit, whose purpose is to remove the states that
    // preemption leads to.
    if (revision.repair.kind != RepairKind::Synchronization && after.isComplete && revision.isAcceptable())
      assessInvariantCases(revision, system, lowering, 2 * effort, work);
    RunCounts runs = compareRuns(*before.space, *space);
    revision.repair.runCounts = runs;
    // Between candidates that change equally many short runs, break ties by the relative change in the number of
    // transitions.
    double old = visibleTransitionCount(all), now = visibleTransitionCount(after);
    revision.penalties.changedRuns = runs.lostRunCount + runs.addedRunCount + std::abs(now - old) / (now + old + 1);
  }
  work += space->work;
  return after;
}

} // namespace tenon
