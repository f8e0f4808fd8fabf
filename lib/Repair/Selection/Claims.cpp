//===- Claims.cpp - What Tenon can prove about a repair -------------------===//

#include "Claims.h"

#include "RepairLog.h"

#include "tenon/Core/Lts/Minimize.h"

#include "llvm/Support/FormatVariadic.h"
#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon {

/// All claims about one goal get the work of so many whole systems.
static constexpr uint64_t WorkOfClaims = 8 * WholeSystemWork;

std::optional<EventGraph> ClaimProver::explore(StringRef property, Lowering &lowering) {
  return EventGraph::explore(terms.system, lowering, regret.optionsFor(property), events, work);
}

bool ClaimProver::isExplored() {
  if (!events.isOfFaulty)
    return !watched.empty();
  for (const std::string &property : terms.properties) {
    std::optional<EventGraph> one = explore(property, faulty.lowering());
    if (!one) {
      watched.clear();
      break;
    }
    watched.emplace_back(std::move(*one)).findGoodStates(terms.ending);
  }
  events.isOfFaulty = false;
  return !watched.empty();
}

const EventGraph &ClaimProver::wholeFaulty() {
  if (!unwatched) {
    SaveAndRestore recording(events.isOfFaulty, true);
    unwatched.emplace(terms.properties.front().empty() ? std::nullopt : explore("", faulty.lowering()));
  }
  return *unwatched ? **unwatched : watched.front();
}

bool ClaimProver::canProve() {
  return work < WorkOfClaims && isExplored();
}

std::optional<FaultyScenario> ClaimProver::scenario() {
  if (!isExplored())
    return std::nullopt;
  auto scenarioOfRuns = [&](RunChoice choice) {
    return watched.front().scenarioOf(choice, terms.system, faulty.theModel());
  };
  return FaultyScenario{scenarioOfRuns({}), scenarioOfRuns({.onlyGood = true}),
                        scenarioOfRuns({.onlyGood = true, .onlyUninterrupted = true, .yields = true}),
                        watched.front().recurringActions(), hasGoodRuns()};
}

bool ClaimProver::hasGoodRuns() const {
  return !terms.isVacuous && all_of(watched, std::mem_fn(&EventGraph::hasGoodRuns));
}

//===----------------------------------------------------------------------===//
// Comparisons
//===----------------------------------------------------------------------===//

RunInclusion ClaimProver::follow(ArrayRef<Lts> leaders, const Lts &follower, Leeway leeway) {
  work += (leaders.size() * leaders.front().transitionCount() + follower.transitionCount()) / 2;
  RunInclusion result = findLostRun(leaders, follower, events, leeway, work, work + WholeSystemWork);
  if (!result.holds())
    logRepair([&] {
      return result.lost ? "only one version has " + events.describe(*result.lost) : "the runs are too many to compare";
    });
  return result;
}

std::vector<Lts> ClaimProver::faultyRuns(EventView view, RunChoice choice) const {
  std::vector<Lts> runs;
  for (const EventGraph &one : watched)
    runs.push_back(one.runs(view, choice));
  return runs;
}

RunInclusion ClaimProver::keeps(const EventGraph &repaired, EventView view, RunChoice choice, Leeway leeway) {
  return follow(faultyRuns(view, choice), repaired.runs(view), leeway);
}

bool ClaimProver::isAbout(EventId event, ArrayRef<std::string> words) const {
  return events[event].kind <= RunEvent::Kind::Receipt &&
         is_contained(words, lastWordOf(faulty.theModel().labels->path(events[event].action)));
}

EventId ClaimProver::inFull(EventId event, ArrayRef<std::string> exempt) {
  using enum RunEvent::Kind;
  RunEvent::Kind kind = events[event].kind;
  if (kind == ThreadEnd || kind == Failure || kind == Assertion || (kind == Store && events[event].isNew) ||
      isAbout(event, exempt))
    return LabelTable::Tau;
  return kind <= Call ? events.byAnyone(event) : event;
}

/// A thread whose code is as it was computes what it did. An edit of anything else may concern them all.
uint64_t ClaimProver::editedThreads(const Revision &revision, const EventGraph &repaired) const {
  EventRecorder &before = *watched.front().recorder;
  uint64_t all = before.allThreads() | repaired.recorder->allThreads(), edited = 0;
  const SystemModel *system = faulty.theModel().findSystem(terms.system);
  for (auto [position, leaf] : enumerate(system ? ArrayRef(system->leaves) : ArrayRef<SystemLeaf>()))
    if (revision.changed.contains(leaf.component ? leaf.component->declaredName : StringRef(leaf.definition)))
      edited |= before.threadAt(position) != 0 ? before.threadAt(position) : all;
  return edited != 0 ? edited : all;
}

//===----------------------------------------------------------------------===//
// Claims
//===----------------------------------------------------------------------===//

std::string ClaimProver::proveSynchronization(const Revision &revision, const EventGraph &repaired) {
  using enum RunEvent::Kind;
  bool moves = revision.has({EditKind::Exchange, EditKind::Move, EditKind::Mirror}), hasHalted = false;
  auto isWork = [&](EventId id) {
    const RunEvent &event = events[id];
    return !event.isMeans && !(event.kind == Store && event.isNew) && !isAbout(id, revision.exempt);
  };
  auto ofAll = [&](EventId id) { return isWork(id) ? id : LabelTable::Tau; };
  if (!events.tellsThreadsApart() ||
      !keeps(repaired, ofAll, {.onlyGood = true, .onlyUninterrupted = true}, {moves}).holds())
    return "";
  for (uint64_t rest = editedThreads(revision, repaired); rest != 0; rest &= rest - 1) {
    uint64_t thread = uint64_t(1) << countr_zero(rest);
    auto partOf = [&](const EventGraph &graph, RunChoice choice, bool showsFailure) {
      auto view = [&](EventId id) {
        bool counts = isWork(id) && (events[id].threads & thread) && (showsFailure || events[id].kind != Failure);
        return counts ? id : LabelTable::Tau;
      };
      // Most steps of the others make no difference to one thread.
      Lts part = graph.runs(view, choice);
      work += part.transitionCount();
      return cantFail(minimized(part, Equivalence::Branching, Budget()));
    };
    // The thread does nothing new. A missing release or wakeup may have kept it from some of its code in all runs.
    Lts after = partOf(repaired, {}, /*showsFailure=*/false);
    RunInclusion old = follow(after, partOf(wholeFaulty(), {}, /*showsFailure=*/true), {moves, /*excusesHalt=*/!moves});
    if (!old.holds())
      return "";
    hasHalted |= old.hasHalted;
    // A statement that moves must not lead the thread another way, even if the old way was a wrong one.
    if (moves &&
        !follow(partOf(wholeFaulty(), {.onlyUninterrupted = true}, /*showsFailure=*/false), after, {moves}).holds())
      return "";
  }
  return formatv("each thread computes what it did{0}, and the good runs in which none is interrupted are kept",
                 hasHalted ? " as far as it came" : "");
}

std::string ClaimProver::proveCondition(const Revision &revision, const EventGraph &repaired) {
  // A call whose only effect is to assert something must not be skipped where it has been harmless. If the test has
  // become a part of the same step, the runs do not show that, and the step counts as another one.
  bool skips = revision.has(EditKind::Skip);
  auto view = [&](EventId event) {
    return skips && events[event].kind == RunEvent::Kind::Assertion ? event : inFull(event);
  };
  // To keep all good runs says nothing if they are not known, if there are none, or if the edit only lets a step go
  // without waiting.
  if (!terms.hasAskedGoal || !hasGoodRuns() || !keeps(repaired, view, {.onlyGood = true}).holds() ||
      (!terms.failsByStep && !keeps(repaired, view, {}).lost))
    return "";
  // A new way could skip the very stores that the goal judges.
  auto withoutEnd = [&](EventId id) { return events[id].kind == RunEvent::Kind::End ? LabelTable::Tau : inFull(id); };
  if (terms.looksAtValues && !follow(repaired.runs(withoutEnd), wholeFaulty().runs(withoutEnd)).holds())
    return "";
  return "all good runs are kept";
}

std::string ClaimProver::proveSlip(const Revision &revision, const EventGraph &repaired) {
  auto isKeptWithout = [&](ArrayRef<std::string> words) {
    return keeps(repaired, [&](EventId event) { return inFull(event, words); }, {.onlyGood = true}).holds();
  };
  // Of two steps that change places, one was misplaced.
  if (revision.has(EditKind::Exchange) ? none_of(revision.exempt, isKeptWithout) : !isKeptWithout(revision.exempt))
    return "";
  return revision.evidence + ", and the good runs are kept apart from this";
}

void ClaimProver::vouch(Revision &revision, Lowering &version) {
  std::optional<EventGraph> repaired = canProve() ? explore("", version) : std::nullopt;
  RepairKind &kind = revision.repair.kind;
  std::string claim;
  if (repaired && kind == RepairKind::Synchronization)
    claim = proveSynchronization(revision, *repaired);
  else if (repaired && kind == RepairKind::Condition)
    claim = proveCondition(revision, *repaired);
  else if (repaired && kind == RepairKind::Slip)
    claim = proveSlip(revision, *repaired);
  if (claim.empty())
    kind = RepairKind::Guess;
  else
    revision.repair.grounds = {claim};
}

//===----------------------------------------------------------------------===//
// Doubts
//===----------------------------------------------------------------------===//

namespace {
/// A lost run is shown with as little as it takes.
enum class RunDetail { OldActions, ActionsAndCalls, SharedStores, Stores };
} // namespace

/// Locks and the starts and ends of threads are bookkeeping, and are never shown.
static bool isShownWith(const RunEvent &event, RunDetail detail) {
  using enum RunEvent::Kind;
  if (event.text.empty() || event.kind == Lock || event.kind == Link)
    return false;
  if (event.kind == Store)
    return detail >= (event.isLocal ? RunDetail::Stores : RunDetail::SharedStores);
  return detail != RunDetail::OldActions || (event.kind != Call && !event.isNew);
}

std::string ClaimProver::describeDoubt(Lowering &version) {
  constexpr const char *TooLarge = "there are too many states or values to show that it keeps the good runs";
  std::optional<EventGraph> repaired = isExplored() ? explore("", version) : std::nullopt;
  if (!repaired)
    return TooLarge;
  if (!hasGoodRuns())
    return "no run of the faulty model is good, so none shows what was meant";
  // A run that can go on to meet each of two properties may not be able to meet both.
  const char *good = terms.hasAllGoals && watched.size() == 1 ? "good " : "";
  RunInclusion kept;
  for (RunDetail detail :
       {RunDetail::OldActions, RunDetail::ActionsAndCalls, RunDetail::SharedStores, RunDetail::Stores}) {
    auto view = [&](EventId event) { return isShownWith(events[event], detail) ? inFull(event) : LabelTable::Tau; };
    std::vector<Lts> before = faultyRuns(view, {.onlyGood = true});
    Lts after = repaired->runs(view, {.inAnyOrder = detail >= RunDetail::SharedStores});
    kept = follow(before, after);
    if (!kept.lost)
      continue;
    const char *counted = detail >= RunDetail::SharedStores      ? "comparing stores too, "
                          : detail == RunDetail::ActionsAndCalls ? "comparing calls and new actions too, "
                                                                 : "";
    // The actions of a run are its story, so they all stay.
    std::vector<EventId> run = detail == RunDetail::OldActions ? *kept.lost : coreOfLostRun(*kept.lost, after, events);
    return formatv("{0}it loses the {1}run {2}", counted, good, events.describe(run));
  }
  return kept.isDecided ? "it keeps the good runs, but nothing shows that it is the change that was meant" : TooLarge;
}

std::vector<std::string> ClaimProver::doubtsAbout(const FoundRepair &guess, Lowering &version,
                                                  const RepairSettings &settings) {
  std::vector<std::string> doubts{describeDoubt(version)};
  if (!guess.changes.empty())
    doubts.push_back(formatv("to choose the place yourself, write `??` in {0} or wherever you suspect the fault",
                             settings.nameOfLine(guess.changes.front().line, faulty.text())));
  return doubts;
}

} // namespace tenon
