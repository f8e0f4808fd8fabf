//===- Regret.cpp - What a repair makes worse -----------------------------===//

#include "Regret.h"

#include "tenon/Check/Certify/Lasso.h"
#include "tenon/Core/Ltl/SafetyMonitor.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

/// Adds the actions that a formula is against whatever else happens, as `[]!a` and `<>[]!a` are.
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

static double stepsOf(const Behavior &behavior) {
  double steps = 0;
  for (uint64_t count : make_second_range(behavior.possible))
    steps += static_cast<double>(count);
  return steps;
}

StringRef Regret::nameOf(LabelId label) const {
  StringRef text = settings.sema.labels->text(label);
  return text.take_front(static_cast<size_t>(wordOfLabel(text).end() - text.begin()));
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
  return spaceOf(
      system, lowering,
      {property, /*showsHidden=*/true, settings.check.meaning.reading, numbers, processOf(property), showsStores});
}

void Regret::allowFor(const RepairQuestion &violated) {
  if (violated.kind == Goal::Kind::Simulates || violated.kind == Goal::Kind::Reaches)
    return;
  const Model &model = faulty.theModel();
  Allowed &allowed = allowances[violated.system];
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
  }
  if (const AssertionModel *assertion = model.findAssertion(violated.property))
    addForbidden(*assertion->formula, true, model, allowed.forbidden);
  if (auto space =
          model.findDefinition(violated.property) ? spaceFor(violated.property, "", faulty.lowering()) : nullptr) {
    Behavior property = behaviorOf(*space, ThoroughWork, budget);
    for (LabelId label : make_first_range(space->partners))
      if (!property.recurring.contains(label))
        (property.possible.contains(label) ? allowed.limited : allowed.forbidden).insert(label);
  }
}

bool Regret::findRace(const RepairQuestion &violated) {
  std::unique_ptr<StateSpace> space = spaceFor(violated.system, violated.property, faulty.lowering());
  if (!space || space->threads.size() < 2)
    return false;
  using Turn = std::pair<StateId, uint64_t>; // It has a state, and the thread that is in the middle of its work.
  std::set<Turn> seen{{0, 0}};
  for (std::vector<Turn> pending{{0, 0}}; !pending.empty();) {
    Turn turn = pending.back();
    pending.pop_back();
    if (turn.first == ErrorState || space->isSampled() || space->work > ThoroughWork / 20)
      return false;
    ArrayRef<StateSpace::Edge> edges = space->edges(turn.first);
    bool goesOn = any_of(edges, [&](const StateSpace::Edge &edge) { return edge.movers & turn.second; });
    for (const StateSpace::Edge &edge : edges)
      if (Turn next{edge.target, edge.movers == 0 ? turn.second
                                 : edge.isQuiet   ? edge.movers
                                                  : 0};
          (!goesOn || edge.movers == 0 || (edge.movers & turn.second)) && seen.insert(next).second)
        pending.push_back(next);
  }
  return isRace = true;
}

StringSet<> Regret::forbiddenWords() const {
  StringSet<> words;
  for (const Allowed &allowed : make_second_range(allowances))
    for (LabelId label : allowed.forbidden)
      if (StringRef word = wordOf(label); settings.sema.labels->text(label).ends_with(word))
        words.insert(word);
  return words;
}

Regret::Baseline &Regret::baselineOf(const std::string &system) {
  auto [entry, isNew] = baselines.try_emplace(system);
  Baseline &baseline = entry->second;
  if (!isNew || !(baseline.space = spaceFor(system, "", faulty.lowering())))
    return baseline;
  // Another composition has the same actions under other prefixes.
  DenseSet<StringRef> joint, forbidden, limited;
  for (const auto &[other, allowed] : allowances) {
    if (other == system)
      baseline.allowed = allowed;
    for (LabelId label : concat<const LabelId>(allowed.forbidden, allowed.limited))
      if (other != system)
        (allowed.forbidden.contains(label) ? forbidden : limited).insert(wordOf(label));
  }
  for (auto [action, partners] : baseline.space->partners)
    if (partners > 1)
      joint.insert(wordOf(action));
  for (auto [action, partners] : baseline.space->partners) {
    if (partners == 1 && joint.contains(wordOf(action)) && !baseline.space->calls.contains(action))
      baseline.lone.insert(action);
    if (forbidden.contains(wordOf(action)))
      baseline.allowed.forbidden.insert(action);
    if (limited.contains(wordOf(action)))
      baseline.allowed.limited.insert(action);
  }
  return baseline;
}

/// The work is not counted, since each worker may have to repeat it. A fresh space makes the same work reach equally
/// far.
const Behavior &Regret::behaviorWithout(const std::set<LabelId> &avoided, const std::string &system, uint64_t effort) {
  auto [entry, isNew] = baselineOf(system).behaviors.try_emplace({effort, avoided});
  if (auto fresh = isNew ? spaceFor(system, "", faulty.lowering()) : nullptr)
    entry->second = behaviorOf(*fresh, effort, budget, {avoided.begin(), avoided.end()});
  return entry->second;
}

StringSet<> Regret::loneWords(const std::string &system) {
  StringSet<> words;
  for (LabelId action : baselineOf(system).lone)
    words.insert(wordOf(action));
  return words;
}

/// The actions of the faulty model that cannot happen. Values do not tell actions apart.
Behavior::Names Regret::deadActions(const Baseline &before, const Behavior &all, const Behavior &allowed,
                                    const Behavior &after) const {
  Behavior::Names dead;
  for (LabelId action : make_first_range(before.space->partners))
    if (!before.space->calls.contains(action) && !before.space->blocked.contains(action) &&
        all.possible.contains(action) == allowed.possible.contains(action) &&
        !before.allowed.forbidden.contains(action) && !settings.sema.labels->text(action).contains('#'))
      dead.insert(nameOf(action).str());
  for (LabelId action : make_first_range(after.possible))
    dead.erase(nameOf(action).str());
  return dead;
}

size_t Regret::countLone(const Baseline &before, const Behavior &after) const {
  DenseSet<StringRef> lone;
  for (LabelId action : before.lone)
    if (unsigned partners = after.partners.lookup(action);
        partners == 0 || (partners == 1 && after.possible.contains(action)))
      lone.insert(nameOf(action));
  return lone.size();
}

/// Whether a run goes on after a step with which the space can do nothing but fail.
static bool passesFailure(StateSpace &space, const BadRun &run) {
  std::vector<StateId> states{0};
  for (LabelId step : ArrayRef(run.steps).drop_back(!run.steps.empty())) {
    closeSilently(space, states);
    for (StateId state : std::exchange(states, {}))
      for (const StateSpace::Edge &edge : state == ErrorState ? ArrayRef<StateSpace::Edge>() : space.edges(state))
        if (edge.label == step || edge.action == step)
          states.push_back(edge.target);
    if (all_of(states, [](StateId state) { return state == ErrorState; }))
      return !states.empty();
  }
  return false;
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
  // To do an action without its partner was part of the fault.
  for (LabelId action : before.lone)
    if (space->partners.lookup(action) > 1)
      avoided.insert(action);
  const Behavior &owed = behaviorWithout(avoided, system, effort);
  Behavior after = behaviorOf(*space, effort, budget);

  // The user is told all that has gone, but only what was owed is held against the repair.
  BehaviorChange told = compare(all, after), lost = compare(owed, after);
  auto isMeans = [&](LabelId action) {
    return before.space->calls.contains(action) || before.space->hidden.contains(action);
  };
  // Another relabelling gives actions other names, but it must not part those who did them together.
  auto countJoint = [](const Behavior &behavior) {
    return count_if(make_first_range(behavior.possible),
                    [&](LabelId action) { return behavior.partners.lookup(action) > 1; });
  };
  bool mayRename = revision.has({EditKind::Sibling, EditKind::Relabel}) && countJoint(after) >= countJoint(all);
  for (BehaviorChange *change : {&told, &lost})
    for (auto *actions : {&change->impossible, &change->ceasing, &change->abandoned, &change->endangered})
      erase_if(*actions, [&](LabelId action) {
        bool mayCease = change == &lost && actions != &lost.impossible && before.allowed.limited.contains(action);
        bool isRenamed = mayRename && after.partners.lookup(action) < all.partners.lookup(action);
        // Whoever leaves a hidden action lets the others do it as they please.
        return mayCease || isRenamed ||
               (actions == &change->abandoned ? before.space->calls.contains(action) : isMeans(action));
      });
  // Another composition has only its default checks to keep, of which progress is one.
  if (!isAsked && any_of(make_first_range(all.possible),
                         [&](LabelId action) { return !isMeans(action) && !all.lasting.contains(action); })) {
    lost = {};
    told.impossible = told.ceasing = told.abandoned = told.endangered = {};
  }
  std::vector<std::string> costs = told.describe(*space->labels);
  revision.loses |= !lost.impossible.empty() || !lost.ceasing.empty() || !lost.abandoned.empty();
  // The failure may have hidden a part of the model. If all of that works now, a deadlock in it is not the repair's
  // doing.
  Behavior::Names dead = deadActions(before, all, allowed, after);
  bool addsDeadlock = told.deadlock && !(dead.empty() && !deadActions(before, all, allowed, all).empty() &&
                                         passesFailure(*before.space, *told.deadlock));
  revision.harms |= addsDeadlock || told.reachesError || (!all.reachesError && !lost.endangered.empty());
  auto blame = [&](bool &flag, const Behavior::Names &names, auto isBad, StringRef what) {
    std::vector<StringRef> found;
    copy_if(names, std::back_inserter(found), isBad);
    if (!found.empty())
      costs.push_back(join_items("", what, join(found, ", ")));
    flag |= !found.empty();
  };
  auto isNot = [](const Behavior::Names &names) {
    return [&names](const std::string &name) { return !names.contains(name); };
  };
  if (all.isComplete) {
    blame(revision.harms, after.spinning, isNot(all.spinning), "this can now spin for ever by itself: ");
    blame(
        revision.harms, after.stuck,
        [&](const std::string &name) { return before.allowed.wantsNoneStuck || !all.stuck.contains(name); },
        "this can get stuck while others go on: ");
    // Atomic steps are other calls of the shared variables, so these cannot be compared.
    if (!revision.has({EditKind::Reshape, EditKind::AtomicStore, EditKind::Mirror}) || revision.kinds.size() > 1)
      blame(revision.harms, after.displaced, std::not_fn(isNot(all.restored)),
            "this is no longer back in its first state when its users are done: ");
  }
  if (isAsked && after.isComplete && !after.isSampled) {
    // What is to happen only once is not to happen less often than that.
    auto isSkipped = [&](const std::string &word) {
      return after.canEnd && !after.inevitable.contains(word) &&
             any_of(before.allowed.limited, [&](LabelId label) { return wordOf(label) == word; });
    };
    blame(revision.loses, owed.inevitable, isSkipped, "a run can now end without this: ");
    // A call may give way to another, but a wait or a lock that is simply gone had a purpose that no goal tells.
    auto operationsOf = [&](const Behavior &behavior, const StateSpace &own) {
      Behavior::Names words;
      for (LabelId action : make_first_range(behavior.possible))
        if (own.calls.contains(action))
          words.insert(wordOf(action).str());
      return words;
    };
    Behavior::Names old = operationsOf(owed, *before.space), called = operationsOf(after, *space);
    bool mayReplace = revision.kinds.empty() || revision.has({EditKind::Replace, EditKind::Remove});
    if (!revision.has(EditKind::Sibling) && (called.size() < old.size() || !mayReplace))
      blame(revision.loses, old, isNot(called), "this is no longer called: ");
    // The same goes for a wait that the thread now ends by itself.
    std::vector<LabelId> early;
    copy_if(after.unaided, std::back_inserter(early), [&](LabelId action) {
      return all.possible.contains(action) && !all.unaided.contains(action) && !isMeans(action);
    });
    if (all.isComplete && !early.empty() &&
        (isRace ||
         (!old.empty() && revision.has({EditKind::Insert, EditKind::Invent, EditKind::Remove, EditKind::Replace})))) {
      revision.loses = true;
      costs.push_back("this no longer waits for another thread: " + describeActions(early, *space->labels));
    }
    // Only what leads to a failure is meant to be out of reach.
    if (all.isComplete && !all.reachesError && before.allowed.forbidden.empty() && after.unvisited > all.unvisited) {
      revision.loses = true;
      costs.emplace_back("some statements are never reached any more");
    }
    // A counter that does not count can no longer go wrong.
    if (revision.changesValues)
      blame(revision.loses, owed.varying, isNot(after.varying), "this no longer changes: ");
  }

  size_t idle = dead.size() + countLone(before, after);
  // The fault may have kept an action from happening, and a repair that leaves it so may have missed the point.
  for (LabelId action : make_first_range(all.possible))
    dead.erase(nameOf(action).str());
  std::vector<LabelId> stillDead;
  copy_if(make_first_range(before.space->partners), std::back_inserter(stillDead), [&](LabelId action) {
    // Every buffer has a `clear`, whether or not the model uses it.
    return dead.contains(nameOf(action).str()) && !before.space->hidden.contains(action) && wordOf(action) != "clear";
  });
  if (isAsked && after.isComplete && !after.isSampled && !stillDead.empty())
    costs.push_back("this still cannot happen: " + describeActions(stillDead, *space->labels));
  for (const std::string &cost : costs)
    revision.repair.costs.push_back(isAsked ? cost : join_items("", "in ", system, ", ", cost));
  revision.repair.isCompared &= told.isCertain;
  if (isAsked) {
    revision.flaws = idle + unsigned(after.reachesError) + unsigned(after.deadlock.has_value()) + after.stuck.size();
    RunCounts runs = compareRuns(*before.space, *space);
    revision.repair.runs = runs;
    // Where the first runs are the same, the number of steps tells how much has changed further on.
    double old = stepsOf(all), now = stepsOf(after);
    revision.distance = runs.lost + runs.added + std::abs(now - old) / (now + old + 1);
  }
  work += space->work;
  return after;
}

} // namespace tenon
