//===- FixJudge.cpp - What a fix has changed in the runs ------------------===//

#include "tenon/Repair/Judge/FixJudge.h"

#include "DoomedReads.h"
#include "LostCases.h"
#include "RunInclusion.h"

#include "llvm/ADT/StringExtras.h"
#include "llvm/ADT/bit.h"

using namespace llvm;

namespace tenon {

/// Selects the events for one comparison: those of one thread, the stores to one variable, or by default all events
/// whose order across threads matters.
struct EventFocus {
  ThreadSet thread = 0;
  std::string_view variable = {};
  bool withEnds = false; ///< True if the ends of threads are included among the ordered events.
  auto operator<=>(const EventFocus &) const = default;
};

/// A cache of the projected passing runs. Each entry has one LTS per violated property.
using Projections = std::map<std::pair<EventFocus, Schedule>, std::vector<Lts>>;

static RunSet allRunsOf(const EventGraph &graph) {
  return {graph, BitVector(graph.states.size(), true)};
}

struct FixJudge::Faulty {
  Faulty(std::vector<EventGraph> given, PassingCriteria end, RunEvents &events)
      : graphs(std::move(given)), events(events) {
    for (const EventGraph &graph : graphs) {
      Occurrences own(passing.emplace_back(graph, passingStatesOf(graph, end)), events);
      if (ofPassing)
        ofPassing->intersect(own);
      else
        ofPassing = std::move(own);
    }
  }

  const std::vector<EventGraph> graphs;
  RunEvents &events;
  std::vector<RunSet> passing;
  std::optional<Occurrences> ofPassing;
  const Occurrences ofAll{allRunsOf(graphs.front()), events};
  const BitVector survived = survivedStatementsOf(graphs.front());
  const FreeChoices choices{graphs.front(), events};
  Projections projections;
  std::optional<DoomedReads> doomedReads;
};

namespace {

/// Compares the order of observable events in an edited version with their order in the faulty program's passing runs.
class RunComparison {
public:
  RunComparison(ArrayRef<RunSet> passing, const Occurrences &before, Projections &projections, const RunSet &version,
                const Occurrences &after, RunEvents &events, const FixJudge::Scope &scope, uint64_t &work)
      : passing(passing), before(before), projections(projections), version(version), after(after), events(events),
        scope(scope), work(work) {}

  void addTo(Comparison &comparison);

private:
  using Kind = RunEvent::Kind;
  /// A run that only one of the two versions has. `alternativeEvents` has the other version's alternatives to its last
  /// event.
  struct Witness {
    EventFocus focus;
    std::vector<EventId> run, alternativeEvents;
  };

  Lts project(const RunSet &runs, EventFocus focus, Schedule schedule);
  const std::vector<Lts> &passingRuns(EventFocus focus, Schedule schedule);
  std::optional<Witness> follow(EventFocus focus, ArrayRef<Lts> leaders, const Lts &follower, ThreadSet leeway);
  std::optional<Witness> findAddedRun(EventFocus focus, const Lts &now, ThreadSet leeway);
  void compareThread(ThreadSet thread);
  void compareFinalValues(Comparison &comparison);
  void addLostValues(const Lts &nonPreemptive, Comparison &comparison) const;
  std::string describe(const Witness &witness, StringRef otherSide) const;
  std::string originOf(const Witness &added);
  std::optional<MissingGoal> missingGoal(const Lts &nonPreemptive, const std::optional<Witness> &lost,
                                         const std::optional<Witness> &added) const;

  ArrayRef<RunSet> passing;
  const Occurrences &before;
  Projections &projections;
  const RunSet &version;
  const Occurrences &after;
  RunEvents &events;
  const FixJudge::Scope &scope;
  uint64_t &work;
  std::optional<Witness> lostPart, addedPart; ///< The shortest lost and added runs of any single thread.
  ThreadSet reordering = 0; ///< The threads whose own event sequences have changed. Only their events may be reordered when whole runs are matched.
  bool isDecided = true;
};

} // namespace

Lts RunComparison::project(const RunSet &runs, EventFocus focus, Schedule schedule) {
  auto view = [&](EventId id) -> EventId {
    const RunEvent &event = events[id];
    if (!event.isWork() || (scope.isIgnored && scope.isIgnored(event)))
      return LabelTable::Tau;
    if (focus.thread)
      return event.threads & focus.thread ? id : LabelTable::Tau;
    if (focus.variable.empty())
      return event.isOrdered || (focus.withEnds && event.kind == Kind::End) ? id : LabelTable::Tau;
    if (event.kind != Kind::Store || event.place != focus.variable)
      return LabelTable::Tau;
    RunEvent byAnyone = event;
    byAnyone.threads = 0;
    return events.add(std::move(byAnyone));
  };
  EventId silence = events.add({.kind = Kind::Silence, .name = "", .threads = focus.thread, .text = "nothing more"});
  return runs.project(view, schedule, silence, events, work);
}

const std::vector<Lts> &RunComparison::passingRuns(EventFocus focus, Schedule schedule) {
  if (schedule == Schedule::RaceFree && none_of(passing.front().graph.steps, std::mem_fn(&EventGraph::Step::isRacy)))
    schedule = Schedule::Any;
  auto [entry, isNew] = projections.try_emplace({focus, schedule});
  for (const RunSet &runs : isNew ? passing : ArrayRef<RunSet>())
    entry->second.push_back(project(runs, focus, schedule));
  return entry->second;
}

std::optional<RunComparison::Witness> RunComparison::follow(EventFocus focus, ArrayRef<Lts> leaders,
                                                            const Lts &follower, ThreadSet leeway) {
  RunInclusion result =
      findLostRun(to_vector(make_pointer_range(leaders)), follower, events, leeway, work, work + scope.maxWork);
  isDecided &= result.isDecided;
  if (!result.lost)
    return std::nullopt;
  return Witness{focus, simplifyLostRun(*result.lost, follower, events), std::move(result.alternativeEvents)};
}

std::optional<RunComparison::Witness> RunComparison::findAddedRun(EventFocus focus, const Lts &now, ThreadSet leeway) {
  for (const Lts &old : passingRuns(focus, Schedule::Any))
    if (std::optional<Witness> added = follow(focus, now, old, leeway))
      return added;
  return std::nullopt;
}

/// Compares the runs projected onto one thread, and adds the thread to `reorderableThreads` if they differ. Other threads may not reorder events in the whole-program comparison, or a removed wait would be mistaken for a moved store.
void RunComparison::compareThread(ThreadSet thread) {
  EventFocus focus{thread};
  Lts now = project(version, focus, Schedule::Any);
  const std::vector<Lts> &old = passingRuns(focus, Schedule::RaceFree);
  if (!follow(focus, old, now, 0) && !findAddedRun(focus, now, 0))
    return;
  reordering |= thread;
  auto keepShorter = [](std::optional<Witness> &best, std::optional<Witness> found) {
    if (found && (!best || found->run.size() < best->run.size()))
      best = std::move(found);
  };
  keepShorter(lostPart, follow(focus, old, now, thread));
  keepShorter(addedPart, findAddedRun(focus, now, thread));
}

/// Returns the events that can be the last of a run, that is, those that a NoFurtherWork event can follow.
static std::set<EventId> lastEventsOf(const Lts &lts, const RunEvents &events) {
  auto eventOf = [&](const Transition &step) { return lts.alphabet().label(step.action); };
  BitVector mayEnd(lts.stateCount());
  auto leadsToEnd = [&](const Transition &step) {
    return step.action == TauAction ? mayEnd[step.target] : events[eventOf(step)].kind == RunEvent::Kind::Silence;
  };
  for (size_t known = SIZE_MAX; std::exchange(known, mayEnd.count()) != mayEnd.count();)
    for (StateId state = lts.stateCount(); state-- > 0;)
      mayEnd[state] = any_of(lts.successors(state), leadsToEnd);
  std::set<EventId> last;
  for (StateId state = 0; state < lts.stateCount(); ++state)
    for (const Transition &step : lts.successors(state))
      if (step.action != TauAction && mayEnd[step.target])
        last.insert(eventOf(step));
  return last;
}

/// Compares the possible final values of the variables that several threads store to. compareThread() covers the other
/// variables.
void RunComparison::compareFinalValues(Comparison &comparison) {
  std::map<StringRef, ThreadSet> writers;
  for (EventId id : before.events)
    if (!events[id].place.empty())
      writers[events[id].place] |= events[id].threads;
  for (auto [variable, threads] : writers) {
    if (has_single_bit(threads))
      continue;
    EventFocus focus{0, variable};
    std::set<EventId> now = lastEventsOf(project(version, focus, Schedule::Any), events);
    std::vector<std::set<EventId>> old;
    for (const Lts &runs : passingRuns(focus, Schedule::RaceFree))
      old.push_back(lastEventsOf(runs, events));
    auto wasFinal = [&](EventId id) {
      return all_of(old, [&](const std::set<EventId> &own) { return own.contains(id); });
    };
    auto textOf = [&](EventId id) { return "`" + (events[id].text.empty() ? variable.str() : events[id].text) + "`"; };
    if (auto added = find_if_not(now, wasFinal); added != now.end())
      return comparison.add(Difference::Kind::NewRun,
                            "a run can now end with " + textOf(*added) + ", as no passing run without a data race did");
    if (auto lost = find_if(old.front(), [&](EventId id) { return wasFinal(id) && !now.contains(id); });
        lost != old.front().end())
      return comparison.add(Difference::Kind::LostOutcome, "no run ends with " + textOf(*lost) + " any more");
  }
}

/// Adds a difference if a thread stored or sent some value in a non-preemptive passing run, can no longer do so, and now has fewer distinct values for that variable or action.
void RunComparison::addLostValues(const Lts &nonPreemptive, Comparison &comparison) const {
  auto isAlike = [&](EventId one, EventId other) {
    return events[one].threads == events[other].threads && events[one].kind == events[other].kind &&
           events[one].topic == events[other].topic;
  };
  for (EventId id : nonPreemptive.alphabet().labels()) {
    if (events[id].kind > Kind::Store || events[id].text.empty() || after.events.contains(id) ||
        !before.events.contains(id))
      continue;
    auto countAlike = [&](const Occurrences &side) {
      return count_if(side.events, [&](EventId other) { return isAlike(id, other); });
    };
    if (auto left = countAlike(after); left > 0 && left < countAlike(before))
      return comparison.add(events[id].kind == Kind::Store ? Difference::Kind::LostWork : Difference::Kind::LostAction,
                            events.nameOf(events[id].threads) + " can no longer do `" + events[id].text + "`");
  }
}

std::string RunComparison::describe(const Witness &witness, StringRef otherSide) const {
  constexpr size_t ShownAlternatives = 2;
  const RunEvent &last = events[witness.run.back()];
  auto textOf = [](const RunEvent &event) {
    return event.text.empty() ? StringRef(event.name).ltrim('?').str() : event.text;
  };
  std::string text = events.describe(witness.run);
  if (witness.run.size() == 1 && last.kind == Kind::Silence)
    return last.threads ? events.nameOf(last.threads) + " does nothing" : "no thread does anything";
  if (last.text.empty())
    text += (text.empty() ? "" : "; ") + events.nameOf(last.threads) + ": " + textOf(last);
  std::vector<std::string> alternativeEvents;
  for (EventId id : witness.alternativeEvents)
    if (const RunEvent &other = events[id]; ((other.threads & last.threads) || last.kind == Kind::Silence) &&
                                            textOf(other) != textOf(last) &&
                                            !is_contained(alternativeEvents, textOf(other)))
      alternativeEvents.push_back(textOf(other));
  if (alternativeEvents.empty())
    return text;
  return join_items(
      "", text, " (", otherSide, " `", join(ArrayRef(alternativeEvents).take_front(ShownAlternatives), "` or `"),
      alternativeEvents.size() > ShownAlternatives ? "` or the like" : "`", " in place of `", textOf(last), "`)");
}

/// Returns the opening words of the message about an added run: either that the run is new, or that it used to fail (so the fix handles or hides the failure).
std::string RunComparison::originOf(const Witness &added) {
  auto isShown = [&](EventId id) {
    return events[id].kind != Kind::Store ||
           any_of(added.run, [&](EventId shown) { return events[shown].topic == events[id].topic; });
  };
  bool wasPossible =
      canDoRun(project(allRunsOf(passing.front().graph), added.focus, Schedule::Any), added.run, isShown);
  return wasPossible ? "this run could only fail before, and now passes: " : "this run is new: ";
}

std::optional<MissingGoal> RunComparison::missingGoal(const Lts &nonPreemptive, const std::optional<Witness> &lost,
                                                      const std::optional<Witness> &added) const {
  using enum MissingGoal::Kind;
  auto goalOn = [&](MissingGoal::Kind kind, EventId id) {
    return MissingGoal{kind, events[id].text, events[id].target};
  };
  auto isNameable = [&](EventId id) { return events[id].kind <= Kind::Store && !events[id].target.empty(); };
  // Compare events by their `reachesTarget` and ignore the thread, since another thread may now perform the event.
  auto findOnlyIn = [&](const auto &some, const Occurrences &other) -> std::optional<EventId> {
    std::set<StringRef> targets;
    for (EventId id : other.events)
      targets.insert(events[id].target);
    auto found = find_if(some, [&](EventId id) { return isNameable(id) && !targets.contains(events[id].target); });
    return found == some.end() ? std::nullopt : std::optional(*found);
  };
  // Consider only the lost events of non-preemptive runs, since the others may result from a race.
  if (std::optional<EventId> impossible = findOnlyIn(nonPreemptive.alphabet().labels(), after))
    return goalOn(Reaches, *impossible);
  if (std::optional<EventId> novel = findOnlyIn(after.events, before))
    return goalOn(Never, *novel);
  if (added && events[added->run.back()].kind >= Kind::End)
    for (EventId skipped : make_filter_range(added->alternativeEvents, isNameable))
      if (none_of(added->run, [&](EventId done) { return events[done].target == events[skipped].target; }))
        return goalOn(Eventually, skipped);
  for (const std::optional<Witness> *witness : {&added, &lost})
    for (EventId id : reverse(*witness ? ArrayRef((*witness)->run) : ArrayRef<EventId>()))
      if (events[id].kind < Kind::End && !events[id].text.empty())
        return goalOn(Order, id);
  return std::nullopt;
}

void RunComparison::addTo(Comparison &comparison) {
  using enum Difference::Kind;
  ThreadSet threads = 0;
  for (EventId id : concat<const EventId>(before.events, after.events))
    threads |= events[id].threads;
  for (ThreadSet rest = threads; rest != 0; rest &= rest - 1)
    compareThread(ThreadSet(1) << countr_zero(rest));
  // Include the ends of threads, which show when a thread was scheduled even if it did no work.
  EventFocus all, withEnds{.withEnds = true};
  std::optional<Witness> lost = follow(withEnds, passingRuns(withEnds, Schedule::NonPreemptive),
                                       project(version, withEnds, Schedule::Any), reordering);
  std::optional<Witness> added =
      addedPart ? addedPart : findAddedRun(all, project(version, all, Schedule::Any), reordering);
  if (lost)
    addLostValues(passingRuns(withEnds, Schedule::NonPreemptive).front(), comparison);
  if (lost)
    comparison.add(LostRun, "this passing run is lost: " + describe(*lost, "the fix has"));
  else if (lostPart)
    comparison.add(LostOutcome, "this part of a passing run is lost: " + describe(*lostPart, "the fix has"));
  if (added)
    comparison.add(NewRun, originOf(*added) + describe(*added, "passing runs have"));
  if (!lost && !lostPart && !added)
    compareFinalValues(comparison);
  // Report reordered events if the fix also takes a new lock, since a store could have moved out of its critical section.
  if (auto isNewLock = [&](const Occurrences::Use &use) { return use.acquires && !before.uses.contains(use); };
      reordering && comparison.isVerified() && any_of(after.uses, isNewLock))
    comparison.add(NewOverlap,
                   "the order of the work has changed in " + events.nameOf(reordering) + ", and so has the locking");
  if (!isDecided)
    comparison.add(Undecided, "there are too many runs to compare them all");
  if (!comparison.isVerified())
    comparison.missingGoal =
        missingGoal(passingRuns(withEnds, Schedule::NonPreemptive).front(), lost ? lost : lostPart, added);
}

FixJudge::FixJudge(std::vector<EventGraph> graphs, PassingCriteria end, RunEvents &events)
    : faulty(std::make_unique<Faulty>(std::move(graphs), end, events)) {}

FixJudge::~FixJudge() = default;

bool FixJudge::hasPassingRuns() const {
  return all_of(faulty->passing, [](const RunSet &runs) { return runs.states[0]; });
}

Comparison FixJudge::compare(const EventGraph &version, const Scope &scope, uint64_t &work) {
  RunEvents &events = faulty->events;
  Comparison comparison;
  if (!events.hasBitForEachThread()) {
    comparison.add(Difference::Kind::Undecided, "there are too many threads to compare their runs");
    return comparison;
  }
  RunSet runs = allRunsOf(version);
  Occurrences after(runs, events);
  work += version.edges.size() / 2;
  compareOccurrences(*faulty->ofPassing, faulty->ofAll, after, events, comparison);
  if (!hasPassingRuns()) {
    if (ThreadSet idle = faulty->ofAll.workingThreads & ~after.activeThreads)
      comparison.add(Difference::Kind::LostThread, "no work is done any more by " + events.nameOf(idle));
    comparison.add(Difference::Kind::NoPassingRun, "no run of the faulty text passes, so none shows what was meant");
    return comparison;
  }
  addLostCases(faulty->graphs.front(), faulty->survived, *faulty->ofPassing, after, comparison);
  Projections withoutIgnored;
  RunComparison(faulty->passing, *faulty->ofPassing, scope.isIgnored ? withoutIgnored : faulty->projections, runs,
                after, events, scope, work)
      .addTo(comparison);
  if (comparison.isVerified())
    addUntestedCode(faulty->ofAll, after, comparison);
  if (comparison.isVerified())
    faulty->choices.compareWith(FreeChoices(version, events), after, events, comparison);
  if (scope.isIgnored || comparison.has({Difference::Kind::NewRun, Difference::Kind::Undecided}))
    return comparison;
  if (!faulty->doomedReads)
    faulty->doomedReads.emplace(faulty->graphs.front(), faulty->passing.front().states, events);
  faulty->doomedReads->compare(version, comparison);
  return comparison;
}

} // namespace tenon
