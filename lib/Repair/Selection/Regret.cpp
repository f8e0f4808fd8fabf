//===- Regret.cpp - What a repair makes worse -----------------------------===//

#include "Regret.h"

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
static void addForbidden(const TemporalFormula &formula, bool isPositive, const Model &model,
                         DenseSet<LabelId> &actions) {
  using Op = TemporalFormula::Op;
  for (LabelId label :
       formula.op == Op::Fluent ? ArrayRef(model.fluents[formula.fluent].starting) : ArrayRef(formula.labels))
    if (!isPositive)
      actions.insert(label);
  for (const auto &part : {formula.lhs, formula.rhs})
    if (part && (!formula.rhs || formula.op == (isPositive ? Op::And : Op::Or)) &&
        !(formula.op == Op::Always && part->op == Op::Eventually))
      addForbidden(*part, isPositive != (formula.op == Op::Not), model, actions);
}

static void addWatched(const TemporalFormula &formula, const Model &model, DenseSet<LabelId> &actions) {
  actions.insert(formula.labels.begin(), formula.labels.end());
  if (formula.op == TemporalFormula::Op::Fluent)
    for (const Fluent &fluent = model.fluents[formula.fluent];
         LabelId label : concat<const LabelId>(fluent.starting, fluent.ending))
      actions.insert(label);
  for (const auto &part : {formula.lhs, formula.rhs})
    if (part)
      addWatched(*part, model, actions);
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
  Behavior::Names assigned;
  if (std::optional<ProgramSystem> programs = data ? lowerSystem(*data, lowering) : std::nullopt)
    for (const Program &program : programs->components)
      for (const ProgramTransition &transition : program.transitions)
        for (const ProgramAction::Store &store : transition.action.stores)
          if (const ProgramVariable &variable = programs->variables[store.variable];
              !variable.isScratch && transition.action.inputs.empty())
            assigned.insert(variable.name);
  return assigned;
}

static double stepsOf(const Behavior &behavior) {
  double steps = 0;
  for (uint64_t count : make_second_range(behavior.possible))
    steps += static_cast<double>(count);
  return steps;
}

StringRef Regret::nameOf(LabelId label) const {
  LabelTable &labels = *settings.sema.labels;
  LabelPath name = upToLastWord(labels.path(label));
  return name.empty() ? StringRef() : labels.text(labels.intern(name));
}

LtsRef Regret::processOf(StringRef formula) const {
  auto [entry, isNew] = formulas.try_emplace(formula);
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

std::unique_ptr<StateSpace> Regret::spaceFor(StringRef system, StringRef property, Lowering &lowering,
                                             bool showsStores) const {
  return spaceOf(system, lowering, optionsFor(property, showsStores));
}

SpaceOptions Regret::optionsFor(StringRef property, bool showsStores) const {
  return {property, /*showsHidden=*/true, settings.check.meaning.reading, numbers, processOf(property), showsStores};
}

void Regret::allowFor(const RepairQuestion &violated) {
  if (violated.kind == Goal::Kind::Simulates || violated.kind == Goal::Kind::Reaches)
    return;
  const Model &model = faulty.theModel();
  AllowedLosses &allowed = allowances[violated.system];
  allowed.wantsNoneStuck |= violated.kind == Goal::Kind::StuckFree;
  bool isWatched = model.findObserver(violated.property) || processOf(violated.property) ||
                   (violated.kind == Goal::Kind::Satisfies && model.findDefinition(violated.property));
  if (auto watched = isWatched ? spaceFor(violated.system, violated.property, faulty.lowering()) : nullptr) {
    if (model.findObserver(violated.property))
      allowed.forbidden.insert(watched->blocked.begin(), watched->blocked.end());
    Behavior early = behaviorOf(*watched, ThoroughWork / 100, budget);
    DenseSet<StringRef> names;
    for (LabelId action : make_first_range(early.possible))
      names.insert(nameOf(action));
    for (LabelId action : make_first_range(watched->partners))
      if (early.isComplete && !early.possible.contains(action) && names.contains(nameOf(action)))
        allowed.late.insert(action);
    if (size_t cases = countInvariantCases(*watched, watched->work + ThoroughWork / 100).count)
      invariants[violated.system][violated.property] = cases;
  }
  if (const AssertionModel *assertion = model.findAssertion(violated.property)) {
    addForbidden(*assertion->formula, true, model, allowed.forbidden);
    addWatched(*assertion->formula, model, allowed.watched);
  }
  if (auto space =
          model.findDefinition(violated.property) ? spaceFor(violated.property, "", faulty.lowering()) : nullptr) {
    Behavior property = behaviorOf(*space, ThoroughWork, budget);
    for (LabelId label : make_first_range(space->partners)) {
      allowed.watched.insert(label);
      if (!property.recurring.contains(label))
        (property.possible.contains(label) ? allowed.limited : allowed.forbidden).insert(label);
    }
  }
}

void Regret::findRace(const RepairQuestion &violated) {
  if (violated.kind == Goal::Kind::RaceFree) {
    isRace = true;
    return;
  }
  std::unique_ptr<StateSpace> space = spaceFor(violated.system, violated.property, faulty.lowering());
  if (!space || space->threads.size() < 2)
    return;
  using Turn = std::pair<StateId, uint64_t>; // A state, and the thread that must not be preempted in it.
  std::set<Turn> seen{{0, 0}};
  for (std::vector<Turn> pending{{0, 0}}; !pending.empty();) {
    Turn turn = pending.back();
    pending.pop_back();
    if (turn.first == ErrorState || space->isSampled() || space->work > ThoroughWork / 20)
      return;
    ArrayRef<StateSpace::Edge> edges = space->edges(turn.first);
    bool goesOn = any_of(edges, [&](const StateSpace::Edge &edge) { return edge.movers & turn.second; });
    for (const StateSpace::Edge &edge : edges)
      if (Turn next{edge.target, edge.movers == 0 ? turn.second
                                 : edge.isQuiet   ? edge.movers
                                                  : 0};
          (!goesOn || edge.movers == 0 || (edge.movers & turn.second)) && seen.insert(next).second)
        pending.push_back(next);
  }
  isRace = true;
}

StringSet<> Regret::forbiddenWords() const {
  StringSet<> words;
  auto add = [&](LabelId label) {
    if (!settings.sema.labels->isTagged(label) && !settings.sema.labels->path(label).back().isNumber())
      words.insert(wordOf(label));
  };
  for (const auto &[system, allowed] : allowances) {
    if (allowed.forbidden.empty())
      continue;
    for_each(allowed.forbidden, add);
    for (const Participant &who : participantsOf(system, faulty.lowering()))
      for (const Participant::Part &part : who.parts)
        if (who.leaf.component && allowed.forbidden.contains(part.label))
          add(part.written);
  }
  return words;
}

Regret::Baseline &Regret::baselineOf(const std::string &system) {
  auto [entry, isNew] = baselines.try_emplace(system);
  Baseline &baseline = entry->second;
  if (!isNew || !(baseline.space = spaceFor(system, "", faulty.lowering())))
    return baseline;
  // Match the allowances of other systems by action name, since they use the same actions under other prefixes.
  DenseSet<StringRef> joint, forbidden, limited;
  for (const auto &[other, allowed] : allowances) {
    if (other == system)
      baseline.allowed = allowed;
    for (LabelId label : concat<const LabelId>(allowed.forbidden, allowed.limited))
      if (other != system)
        (allowed.forbidden.contains(label) ? forbidden : limited).insert(wordOf(label));
  }
  for (LabelId label : baseline.allowed.watched)
    if (!baseline.allowed.forbidden.contains(label))
      baseline.absent.insert(nameOf(label).str());
  baseline.clearing = clearingActionsOf(system, faulty.theModel());
  if (faulty.theModel().isolated.contains(system)) {
    baseline.contract.emplace(*baseline.space, baseline.allowed.watched);
    baseline.assigned = assignedVariablesOf(system, faulty.lowering());
  }
  for (auto [action, partners] : baseline.space->partners)
    if (partners > 1 && !(baseline.contract && baseline.space->blocked.contains(action))) {
      joint.insert(wordOf(action));
      baseline.jointNames.insert(nameOf(action));
    }
  for (auto [action, partners] : baseline.space->partners) {
    baseline.absent.erase(nameOf(action).str());
    if (partners == 1 && joint.contains(wordOf(action)) && !baseline.space->calls.contains(action) &&
        !(baseline.contract && baseline.contract->isGuaranteed(action)))
      baseline.lone.insert(action);
    if (baseline.lone.contains(action) && baseline.jointNames.contains(nameOf(action)))
      baseline.stray.insert(action);
    if (partners == 1 && baseline.contract && baseline.contract->isOutOfRange(action))
      baseline.allowed.late.insert(action);
    if (forbidden.contains(wordOf(action)))
      baseline.allowed.forbidden.insert(action);
    if (limited.contains(wordOf(action)))
      baseline.allowed.limited.insert(action);
  }
  return baseline;
}

/// Returns the cached behavior of the faulty system without the `avoided` actions. The work is not counted, since each
/// worker may have to repeat it. A fresh space is used, so that the same effort always covers the same states.
const Behavior &Regret::behaviorWithout(const std::set<LabelId> &avoided, const std::string &system, uint64_t effort) {
  auto [entry, isNew] = baselineOf(system).behaviors.try_emplace({effort, avoided});
  if (auto fresh = isNew ? spaceFor(system, "", faulty.lowering()) : nullptr)
    entry->second = behaviorOf(*fresh, effort, budget, {avoided.begin(), avoided.end()});
  return entry->second;
}

/// Returns true if the faulty system has this deadlock too. Uses a fresh space, so that the answer does not depend on
/// earlier queries in this process.
bool Regret::hasDeadlock(const BadRun &run, const std::string &system) {
  auto [entry, isNew] = baselineOf(system).deadlocks.try_emplace({run.steps, run.turns});
  if (auto fresh = isNew ? spaceFor(system, "", faulty.lowering()) : nullptr)
    entry->second = reproducesFailure(*fresh, run);
  return entry->second;
}

ActionFacts Regret::factsAbout(const std::string &system) {
  const Baseline &baseline = baselineOf(system);
  ActionFacts facts;
  facts.isRace = isRace;
  if (!baseline.space)
    return facts;
  for (auto [action, partners] : baseline.space->partners) {
    if (partners > 1)
      facts.joint.insert(wordOf(action));
    if (baseline.lone.contains(action))
      facts.lone.insert(wordOf(action));
    if (baseline.space->calls.contains(action))
      facts.calls.insert(wordOf(action));
  }
  return facts;
}

/// Returns the names of the faulty model's actions that cannot happen in the version. Actions that differ only in their
/// values count as one.
Behavior::Names Regret::deadActions(const Baseline &before, const Behavior &all, const Behavior &allowed,
                                    const Behavior &after) const {
  Behavior::Names dead;
  for (LabelId action : make_first_range(before.space->partners))
    if (!before.space->calls.contains(action) && !before.space->blocked.contains(action) &&
        all.possible.contains(action) == allowed.possible.contains(action) &&
        !before.allowed.forbidden.contains(action) && !before.clearing.contains(action) &&
        !settings.sema.labels->isTagged(action))
      dead.insert(nameOf(action).str());
  for (LabelId action : make_first_range(after.possible))
    dead.erase(nameOf(action).str());
  return dead;
}

size_t Regret::countAbsent(const Baseline &before, const Behavior &after) const {
  Behavior::Names absent = before.absent;
  for (LabelId action : make_first_range(after.possible))
    absent.erase(nameOf(action).str());
  return absent.size();
}

bool Regret::uncovers(const std::string &system, const Behavior &after, uint64_t effort) {
  const Baseline &before = baselineOf(system);
  const Behavior &all = behaviorWithout({}, system, effort);
  return any_of(make_first_range(after.possible), [&](LabelId action) {
    if (before.lone.contains(action) && after.partners.lookup(action) > 1)
      return true;
    if (!all.partners.contains(action))
      return before.absent.contains(nameOf(action).str());
    return all.isComplete && !all.possible.contains(action) && !before.space->calls.contains(action);
  });
}

size_t Regret::countLone(const Baseline &before, const Behavior &after) const {
  DenseSet<StringRef> lone;
  for (LabelId action : before.lone)
    if (unsigned partners = after.partners.lookup(action);
        (partners == 0 && !before.stray.contains(action)) || (partners == 1 && after.possible.contains(action)))
      lone.insert(nameOf(action));
  // Count a new value that the partners lack. It would bypass them, and so evade any deadlock.
  for (LabelId action : make_first_range(after.possible))
    if (after.partners.lookup(action) == 1 && !before.space->partners.contains(action) &&
        before.jointNames.contains(nameOf(action)))
      lone.insert(nameOf(action));
  // Under a contract, the guarantees stand in for the partners.
  for (auto [action, partners] : before.space->partners)
    if (before.contract && after.partners.lookup(action) < partners && before.contract->isGuaranteed(action))
      lone.insert(nameOf(action));
  for (LabelId action : make_first_range(after.partners))
    if (before.contract && !before.space->partners.contains(action) && !settings.sema.labels->isTagged(action) &&
        !before.contract->isGuaranteed(action))
      lone.insert(nameOf(action));
  return lone.size();
}

static bool isMeans(LabelId action, const StateSpace &space) {
  return space.calls.contains(action) || space.hidden.contains(action);
}

static size_t countJoint(const Behavior &behavior) {
  return count_if(make_first_range(behavior.possible),
                  [&](LabelId action) { return behavior.partners.lookup(action) > 1; });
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

BehaviorChange Regret::changeOfActions(const Baseline &before, const Behavior &from, const Behavior &after,
                                       const Model &version, bool renames) const {
  BehaviorChange change = compare(from, after);
  auto isRenamed = [&](LabelId action) {
    return after.partners.lookup(action) < from.partners.lookup(action) &&
           (renames || isSharedChannel(wordOf(action), version));
  };
  // Detect actions `c[v]` of a process that have become the single action `c`, because a component now uses that
  // channel.
  auto isMessageNow = [&](LabelId action) {
    LabelId channel = 0;
    return !after.partners.contains(action) && settings.sema.labels->lookup(nameOf(action), channel) &&
           !from.partners.contains(channel) &&
           (from.recurring.contains(action) ? after.recurring : after.possible).contains(channel);
  };
  erase_if(change.impossible, isMessageNow);
  for (std::vector<LabelId> *actions : {&change.impossible, &change.ceasing, &change.endangered})
    erase_if(*actions, [&](LabelId action) { return isRenamed(action) || isMeans(action, *before.space); });
  // Keep hidden actions in this list. If one partner drops such an action, the others can do it unconstrained.
  erase_if(change.abandoned, [&](LabelId action) { return isRenamed(action) || before.space->calls.contains(action); });
  return change;
}

/// Returns the actions that lead to ERROR, which a Behavior omits. Returns none unless `behavior` is complete.
static DenseSet<LabelId> failingActionsOf(StateSpace &space, const Behavior &behavior) {
  DenseSet<LabelId> actions;
  if (!behavior.reachesError || !behavior.isComplete)
    return actions;
  SaveAndRestore work(space.work); // This only words a report, so do not charge it to the search.
  DenseSet<StateId> seen{0};
  for (SmallVector<StateId> pending{0}; !pending.empty();)
    for (const StateSpace::Edge &edge : space.edges(pending.pop_back_val()))
      if (edge.target == ErrorState)
        actions.insert(edge.action);
      else if (seen.insert(edge.target).second)
        pending.push_back(edge.target);
  return actions;
}

std::vector<std::string> Regret::describeDead(const Baseline &before, const Behavior &all, StateSpace &space,
                                              const Behavior &after, Behavior::Names dead) const {
  for (LabelId action : make_first_range(all.possible))
    dead.erase(nameOf(action).str());
  std::vector<LabelId> stillDead;
  copy_if(make_first_range(before.space->partners), std::back_inserter(stillDead), [&](LabelId action) {
    return dead.contains(nameOf(action).str()) && !before.space->hidden.contains(action);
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

void Regret::weighInvariants(Revision &revision, const std::string &system, Lowering &lowering, uint64_t effort,
                             uint64_t &work) {
  for (const auto &[invariant, before] : invariants[system]) {
    std::unique_ptr<StateSpace> space = spaceFor(system, invariant, lowering);
    if (!space)
      continue;
    InvariantCases after = countInvariantCases(*space, effort, before);
    work += space->work;
    if (after.isComplete && after.count < before) {
      revision.against.lostWork += before - after.count;
      revision.repair.costs.push_back("a part of " + invariant +
                                      " no longer changes, so the goal says less than it did");
    }
  }
}

/// Returns true if a run continues past a point where the faulty `space` can only fail, or past an action that the
/// fault made impossible.
static bool passesFault(StateSpace &space, const Behavior &behavior, const BadRun &run) {
  ArrayRef<LabelId> passed = ArrayRef(run.steps).drop_back(!run.steps.empty());
  if (behavior.isComplete && any_of(passed, [&](LabelId step) {
        return space.partners.contains(step) && !space.calls.contains(step) && !behavior.possible.contains(step);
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

/// The deadlock is not blamed on the edits if it lies in a part that the fault had hidden, or if an incomplete search
/// missed it in the faulty model.
bool Regret::isNewDeadlock(const BadRun &run, const std::string &system, const Behavior &before) {
  return !passesFault(*baselineOf(system).space, before, run) && (before.isComplete || !hasDeadlock(run, system));
}

/// Returns the threads that can spin only after the edit. Returns none if the edit has made more code reachable, since
/// the fault may have hidden the loop.
static Behavior::Names newlySpinning(const Behavior &before, const Behavior &after) {
  if (!before.isComplete || after.unvisited < before.unvisited)
    return {};
  // Instances of one definition share their code. If one could spin before, the loop is intended in all.
  Behavior::Names spinning = after.spinning;
  for (StringRef old : before.spinning)
    std::erase_if(spinning, [&](StringRef name) { return name.split('[').first == old.split('[').first; });
  return spinning;
}

/// Returns the stuck threads that can terminate or have an action. Other threads, such as the nodes of a protocol, also
/// appear stuck when they have simply finished.
static Behavior::Names stuckAtWork(const Behavior &behavior, const StateSpace &space) {
  Behavior::Names stuck = behavior.stuck;
  for (auto [number, thread] : enumerate(space.threads))
    if (space.quietThreads >> number & 1)
      stuck.erase(thread);
  return stuck;
}

std::optional<Behavior> Regret::weigh(Revision &revision, const std::string &system, Lowering &lowering,
                                      uint64_t effort, bool isAsked, uint64_t &work) {
  Baseline &before = baselineOf(system);
  std::unique_ptr<StateSpace> space = before.space ? spaceFor(system, "", lowering) : nullptr;
  if (!space)
    return std::nullopt;
  std::set<LabelId> avoided(before.allowed.forbidden.begin(), before.allowed.forbidden.end());
  const Behavior &all = behaviorWithout({}, system, effort), &allowed = behaviorWithout(avoided, system, effort);
  avoided.insert(before.allowed.late.begin(), before.allowed.late.end());
  // Doing an action without its partner was part of the fault, so that need not be preserved.
  for (LabelId action : before.lone)
    if (space->partners.lookup(action) > 1 || before.stray.contains(action))
      avoided.insert(action);
  const Behavior &owed = behaviorWithout(avoided, system, effort);
  Behavior after = behaviorOf(*space, effort, budget);

  // Allow actions to be renamed, unless that reduces the number of joint actions.
  bool renames = revision.has({EditKind::Relabel, EditKind::Respell}) && countJoint(after) >= countJoint(all);
  // Report all lost behavior (`told`), but count against the repair only what it had to preserve (`lost`).
  BehaviorChange told = changeOfActions(before, all, after, lowering.theModel(), renames),
                 lost = changeOfActions(before, owed, after, lowering.theModel(), renames);
  for (std::vector<LabelId> *actions : {&lost.ceasing, &lost.abandoned, &lost.endangered})
    erase_if(*actions, [&](LabelId action) { return before.allowed.limited.contains(action); });
  // Another system only has to keep passing its default checks. If it already failed the progress check, lost actions
  // do not count.
  auto canStop = [&](LabelId action) { return !isMeans(action, *before.space) && !all.lasting.contains(action); };
  bool owesNothing = !isAsked && (any_of(make_first_range(all.possible), canStop) || uncovers(system, after, effort));
  if (owesNothing || (!trustsSamples && !after.isComplete)) {
    lost = {};
    told.impossible = told.ceasing = told.abandoned = told.endangered = {};
  }
  // In another system, a deadlock that replaces ERROR is no new fault, since ERROR may have hidden it.
  std::optional<BadRun> newDeadlock =
      !isAsked && all.reachesError && !after.reachesError ? std::nullopt : told.deadlock;
  bool isWhole = isAsked && after.isComplete && !after.isSampled;
  std::vector<std::string> costs = told.describe(*space->labels);
  revision.loses |= !lost.impossible.empty() || !lost.ceasing.empty() || !lost.abandoned.empty();
  // If the faulty model can reach ERROR, its runs are cut short, so it does not show which actions always remain
  // possible.
  revision.harms |= (!all.reachesError && (after.reachesError || !lost.endangered.empty())) ||
                    (newDeadlock && isNewDeadlock(*newDeadlock, system, all));
  auto addHarm = [&](StringRef what, const Behavior::Names &threads) {
    revision.harms |= !threads.empty();
    if (!threads.empty())
      costs.push_back(what.str() + join(threads, ", "));
  };
  addHarm("this can now spin for ever by itself: ", newlySpinning(all, after));
  // If the faulty model can reach ERROR, its threads may never have finished their work. So ignore threads that only
  // appear stuck.
  if (Behavior::Names stuck = all.reachesError ? stuckAtWork(after, *space) : after.stuck; all.isComplete)
    addHarm("this can get stuck while others go on: ",
            before.allowed.wantsNoneStuck ? after.stuck : set_difference(stuck, all.stuck));
  // Find variables that have become constant. Freezing a counter is a trivial way to satisfy a goal.
  Behavior::Names frozen =
      isWhole && revision.changesValues ? set_difference(owed.varying, after.varying) : Behavior::Names();
  if (!frozen.empty())
    costs.push_back("this no longer changes: " + join(frozen, ", "));
  Behavior::Names dead = deadActions(before, all, allowed, after);
  for (LabelId action : make_first_range(all.possible))
    if (renames && !after.partners.contains(action))
      dead.erase(nameOf(action).str());
  if (isWhole)
    append_range(costs, describeDead(before, all, *space, after, dead));
  for (const std::string &cost : costs)
    revision.repair.costs.push_back(isAsked ? cost : join_items("", "in ", system, ", ", cost));
  revision.repair.isCompared &= told.isCertain;
  if (isAsked && (countsRunsAfterLoss || !revision.loses)) {
    revision.against.missingActions = dead.size() + countLone(before, after) + countAbsent(before, after);
    revision.against.failures =
        unsigned(after.reachesError) + unsigned(after.deadlock.has_value()) + stuckAtWork(after, *space).size();
    revision.against.lostWork = frozen.size() + size_t(after.isComplete && !after.isSampled &&
                                                       !std::ranges::includes(after.varying, before.assigned));
    // A synchronization may lose cases of an invariant, since its purpose is to remove the states that preemption leads
    // to.
    if (revision.repair.kind != RepairKind::Synchronization && after.isComplete && revision.counts())
      weighInvariants(revision, system, lowering, 2 * effort, work);
    RunCounts runs = compareRuns(*before.space, *space);
    revision.repair.runs = runs;
    // Break ties between equal short runs by the relative change in the number of transitions.
    double old = stepsOf(all), now = stepsOf(after);
    revision.against.changedRuns = runs.lost + runs.added + std::abs(now - old) / (now + old + 1);
  }
  work += space->work;
  return after;
}

} // namespace tenon
