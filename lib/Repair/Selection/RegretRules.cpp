//===- RegretRules.cpp - What no repair may make worse --------------------===//

#include "RegretRules.h"

#include "RepairLog.h"

#include "llvm/ADT/SetOperations.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

namespace {

/// A rule that is broken has a sentence, which is empty if a BehaviorChange says it already.
using Breach = std::optional<std::string>;

Breach breachIf(bool isBroken, StringRef sentence = "") {
  return isBroken ? Breach(sentence) : std::nullopt;
}

Breach breachBy(const Behavior::Names &names, StringRef what) {
  return breachIf(!names.empty(), join_items("", what, join(names, ", ")));
}

Breach lostAction(const BeforeAndAfter &change) {
  return breachIf(!change.lost.impossible.empty() || !change.lost.ceasing.empty());
}

Breach lostPartner(const BeforeAndAfter &change) {
  return breachIf(!change.lost.abandoned.empty());
}

/// Where ERROR cuts runs short, the faulty model does not show what stays possible for ever.
Breach lostProgress(const BeforeAndAfter &change) {
  return breachIf(!change.before.reachesError && !change.lost.endangered.empty());
}

/// Whether a run goes on from where the space can do nothing but fail, or from an action that the fault has kept dead.
bool passesFault(StateSpace &space, const Behavior &behavior, const BadRun &run) {
  ArrayRef<LabelId> passed = ArrayRef(run.steps).drop_back(!run.steps.empty());
  if (behavior.isComplete && any_of(passed, [&](LabelId step) {
        return space.partners.contains(step) && !space.calls.contains(step) && !behavior.possible.contains(step);
      }))
    return true;
  std::vector<StateId> states{0};
  for (LabelId step : passed) {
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

/// A deadlock in a part of the model that the fault has hidden is not the repair's doing.
Breach newDeadlock(const BeforeAndAfter &change) {
  if (!change.newDeadlock || passesFault(change.faulty, change.before, *change.newDeadlock))
    return std::nullopt;
  // A look at only some states of the faulty model may have missed the same deadlock.
  return breachIf(change.before.isComplete || !change.isOldDeadlock(*change.newDeadlock));
}

Breach newError(const BeforeAndAfter &change) {
  return breachIf(change.after.reachesError && !change.before.reachesError);
}

Breach newSpin(const BeforeAndAfter &change) {
  return breachBy(change.newlySpinning(), "this can now spin for ever by itself: ");
}

Breach stuckThread(const BeforeAndAfter &change) {
  if (!change.before.isComplete)
    return std::nullopt;
  // ERROR may have kept the faulty model from getting its work done.
  Behavior::Names stuck = change.before.reachesError ? change.stuckAtWork() : change.after.stuck;
  return breachBy(change.concessions.wantsNoneStuck ? change.after.stuck : set_difference(stuck, change.before.stuck),
                  "this can get stuck while others go on: ");
}

Breach keptLock(const BeforeAndAfter &change) {
  // Atomic steps are other calls of the shared variables, so these cannot be compared.
  if (change.revision.kinds.size() == 1 && change.revision.has({EditKind::Reshape, EditKind::AtomicStore}))
    return std::nullopt;
  return breachBy(set_intersection(change.after.displaced, change.before.restored),
                  "this is no longer back in its first state when its users are done: ");
}

/// What is to happen only once is not to happen less often than that.
Breach skippedWork(const BeforeAndAfter &change) {
  Behavior::Names skipped;
  for (LabelId label : change.concessions.limited)
    if (std::string word = lastWordOf(change.faulty.labels->path(label)).str();
        change.owed.inevitable.contains(word) && !change.after.inevitable.contains(word))
      skipped.insert(word);
  return change.isWhole && change.after.canEnd ? breachBy(skipped, "a run can now end without this: ") : std::nullopt;
}

/// A wait or a lock that is simply gone had a purpose that no goal tells.
Breach droppedWait(const BeforeAndAfter &change) {
  return breachIf(any_of(change.droppedOperations(), [&](StringRef name) { return change.lockWords.contains(name); }));
}

/// The same goes for a wait that the thread now ends by itself.
Breach ownWakeup(const BeforeAndAfter &change) {
  bool changesCalls = !change.faulty.calls.empty() &&
                      change.revision.has({EditKind::Insert, EditKind::Invent, EditKind::Remove, EditKind::Replace});
  if (!change.isWhole || !change.before.isComplete || !(change.isRace || changesCalls))
    return std::nullopt;
  std::vector<LabelId> early;
  copy_if(change.after.unaided, std::back_inserter(early), [&](LabelId action) {
    return change.before.possible.contains(action) && !change.before.unaided.contains(action) &&
           !change.faulty.calls.contains(action) && !change.faulty.hidden.contains(action);
  });
  if (early.empty())
    return std::nullopt;
  return "this no longer waits for another thread: " + describeActions(early, *change.faulty.labels);
}

Breach breachBySentences(ArrayRef<std::string> sentences) {
  return breachIf(!sentences.empty(), join(sentences, "; "));
}

Breach lostThread(const BeforeAndAfter &change) {
  return breachBySentences(change.scenario.lostThreads);
}

Breach lostOverlap(const BeforeAndAfter &change) {
  return breachBySentences(change.scenario.lostOverlaps);
}

Breach earlierJoin(const BeforeAndAfter &change) {
  return breachBySentences(change.scenario.handovers);
}

/// Only what leads to a failure is meant to be out of reach.
Breach deadCode(const BeforeAndAfter &change) {
  return breachBy(change.scenario.deadCode, "this can no longer run: ");
}

Breach rarerWork(const BeforeAndAfter &change) {
  return breachBy(change.scenario.rarer, "no run does this as often as a good one did: ");
}

/// A counter that does not count can no longer go wrong.
Breach frozenVariable(const BeforeAndAfter &change) {
  Behavior::Names frozen = change.frozenVariables();
  // What is only received may have changed only because the wrong value came.
  std::erase_if(frozen, [&](StringRef name) { return change.receiving.contains(name.substr(name.rfind('.') + 1)); });
  return breachBy(frozen, "this no longer changes: ");
}

struct RegretRule {
  StringLiteral name;
  bool Assessment::*mark;
  Breach (*find)(const BeforeAndAfter &);
  bool mayBeMeant = false; ///< In a fix by hand it is only a cost, since a person may want just that.
};

constexpr RegretRule AllRegretRules[] = {
    {"lost-thread", &Assessment::changesQuestion, lostThread},
    {"lost-overlap", &Assessment::changesQuestion, lostOverlap},
    {"earlier-join", &Assessment::needsClaim, earlierJoin, /*mayBeMeant=*/true},
    {"lost-action", &Assessment::loses, lostAction},
    {"lost-partner", &Assessment::loses, lostPartner},
    {"lost-progress", &Assessment::harms, lostProgress},
    {"new-deadlock", &Assessment::harms, newDeadlock},
    {"new-error", &Assessment::harms, newError},
    {"new-spin", &Assessment::harms, newSpin, /*mayBeMeant=*/true},
    {"stuck-thread", &Assessment::harms, stuckThread},
    {"kept-lock", &Assessment::harms, keptLock},
    {"skipped-work", &Assessment::loses, skippedWork},
    {"own-wakeup", &Assessment::loses, ownWakeup},
    {"frozen-variable", &Assessment::loses, frozenVariable},
    {"dropped-wait", &Assessment::needsClaim, droppedWait, /*mayBeMeant=*/true},
    {"rarer-work", &Assessment::needsClaim, rarerWork, /*mayBeMeant=*/true},
    {"dead-code", &Assessment::loses, deadCode, /*mayBeMeant=*/true},
};

Behavior::Names operationsCalledIn(const Behavior &behavior, const StateSpace &space) {
  Behavior::Names words;
  for (LabelId action : make_first_range(behavior.possible))
    if (space.calls.contains(action))
      words.insert(lastWordOf(space.labels->path(action)).str());
  return words;
}

} // namespace

Behavior::Names BeforeAndAfter::droppedOperations() const {
  Behavior::Names old = operationsCalledIn(owed, faulty), called = operationsCalledIn(after, repaired);
  if (!isWhole || called.size() >= old.size() || revision.has(EditKind::Sibling))
    return {};
  return set_difference(old, called);
}

Behavior::Names BeforeAndAfter::frozenVariables() const {
  return isWhole && revision.changesValues ? set_difference(owed.varying, after.varying) : Behavior::Names();
}

/// A loop that the fault has kept out of reach is not the repair's doing.
Behavior::Names BeforeAndAfter::newlySpinning() const {
  if (!before.isComplete || after.unvisited < before.unvisited)
    return {};
  // The copies in a family share their code, so that one which spins shows the loop to be meant.
  Behavior::Names spinning = after.spinning;
  for (StringRef old : before.spinning)
    std::erase_if(spinning, [&](StringRef name) { return name.split('[').first == old.split('[').first; });
  return spinning;
}

Behavior::Names BeforeAndAfter::stuckAtWork() const {
  Behavior::Names stuck = after.stuck;
  for (auto [number, thread] : enumerate(repaired.threads))
    if (repaired.quietThreads >> number & 1)
      stuck.erase(thread);
  return stuck;
}

std::vector<std::string> applyRegretRules(const BeforeAndAfter &change, Assessment &assessment) {
  std::vector<std::string> sentences;
  for (const RegretRule &rule : AllRegretRules)
    if (Breach breach = rule.find(change)) {
      assessment.*rule.mark |= !(rule.mayBeMeant && change.revision.isByHand);
      noteForLog(assessment, [&] { return ("it breaks the rule " + rule.name).str(); });
      if (!breach->empty())
        sentences.push_back(std::move(*breach));
    }
  return sentences;
}

} // namespace tenon
