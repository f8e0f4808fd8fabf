//===- FixJudge.cpp - What a fix has changed in the runs ------------------===//

#include "tenon/Repair/Judge/FixJudge.h"

#include "FailureProneReads.h"
#include "LostCases.h"
#include "RunInclusion.h"

#include "llvm/ADT/StringExtras.h"
#include "llvm/ADT/bit.h"

using namespace llvm;

namespace tenon {

/// Selects the events for one comparison: those of one thread, the stores to one variable, or by default all events
/// whose order across threads matters.
struct EventSelection {
  ThreadSet thread = 0;
  std::string_view variable = {};
  bool includesThreadEnds = false; ///< True if the ends of threads are included among the ordered events.
  auto operator<=>(const EventSelection &) const = default;
};

/// A cache of the projected passing runs. Each entry has one LTS per violated property.
using ProjectedRunsCache = std::map<std::pair<EventSelection, Schedule>, std::vector<Lts>>;

static RunSet allRunsOf(const EventGraph &graph) {
  return {graph, BitVector(graph.states.size(), true)};
}

struct FixJudge::FaultyProgramFacts {
  FaultyProgramFacts(std::vector<EventGraph> given, PassingCriteria end, RunEvents &events)
      : graphs(std::move(given)), events(events) {
    for (const EventGraph &graph : graphs) {
      Occurrences own(passingRunSets.emplace_back(graph, passingStatesOf(graph, end)), events);
      if (passingOccurrences)
        passingOccurrences->intersect(own);
      else
        passingOccurrences = std::move(own);
    }
  }

  const std::vector<EventGraph> graphs;
  RunEvents &events;
  std::vector<RunSet> passingRunSets;
  std::optional<Occurrences> passingOccurrences;
  const Occurrences allOccurrences{allRunsOf(graphs.front()), events};
  const BitVector survivableStatements = survivableStatementsOf(graphs.front());
  const FreeChoices choices{graphs.front(), events};
  ProjectedRunsCache projections;
  std::optional<FailureProneReads> failureProneReads;
};

namespace {

/// Compares the order of observable events in an edited version with their order in the faulty program's passing runs.
class RunComparison {
public:
  RunComparison(ArrayRef<RunSet> passing, const Occurrences &before, ProjectedRunsCache &projections,
                const RunSet &version, const Occurrences &after, RunEvents &events,
                const FixJudge::ComparisonOptions &scope, uint64_t &work)
      : passingRunSets(passing), passingOccurrences(before), projections(projections), versionRuns(version),
        versionOccurrences(after), events(events), options(scope), work(work) {}

  void addDifferencesTo(Comparison &comparison);

private:
  using Kind = RunEvent::Kind;
  /// A run that only one of the two versions has. `alternativeEvents` has the other version's alternatives to its last
  /// event.
  struct Witness {
    EventSelection selection;
    std::vector<EventId> run, alternativeEvents;
  };

  Lts project(const RunSet &runs, EventSelection focus, Schedule schedule);
  const std::vector<Lts> &projectedPassingRuns(EventSelection focus, Schedule schedule);
  std::optional<Witness> findUnmatchedRun(EventSelection focus, ArrayRef<Lts> leaders, const Lts &follower,
                                          ThreadSet leeway);
  std::optional<Witness> findAddedRun(EventSelection focus, const Lts &now, ThreadSet leeway);
  void compareThread(ThreadSet thread);
  void compareFinalValues(Comparison &comparison);
  void reportLostValues(const Lts &nonPreemptive, Comparison &comparison) const;
  std::string describe(const Witness &witness, StringRef otherSide) const;
  std::string describeAddedRunOrigin(const Witness &added);
  std::optional<MissingGoal> suggestMissingGoal(const Lts &nonPreemptive, const std::optional<Witness> &lost,
                                                const std::optional<Witness> &added) const;

  ArrayRef<RunSet> passingRunSets;
  const Occurrences &passingOccurrences;
  ProjectedRunsCache &projections;
  const RunSet &versionRuns;
  const Occurrences &versionOccurrences;
  RunEvents &events;
  const FixJudge::ComparisonOptions &options;
  uint64_t &work;
  std::optional<Witness> shortestLostThreadRun,
      shortestAddedThreadRun;       ///< The shortest lost and added runs of any single thread.
  ThreadSet reorderableThreads = 0; ///< The threads whose own event sequences have changed. Only their events may be
                                    ///< reordered when whole runs are matched.
  bool isDecided = true;
};

} // namespace

Lts RunComparison::project(const RunSet &runs, EventSelection focus, Schedule schedule) {
  auto view = [&](EventId id) -> EventId {
    const RunEvent &event = events[id];
    if (!event.isObservableWork() || (options.isEventIgnored && options.isEventIgnored(event)))
      return LabelTable::Tau;
    if (focus.thread)
      return event.threads & focus.thread ? id : LabelTable::Tau;
    if (focus.variable.empty())
      return event.isOrderedAcrossThreads || (focus.includesThreadEnds && event.kind == Kind::ThreadEnd)
                 ? id
                 : LabelTable::Tau;
    if (event.kind != Kind::Store || event.storedLocation != focus.variable)
      return LabelTable::Tau;
    RunEvent byAnyone = event;
    byAnyone.threads = 0;
    return events.add(std::move(byAnyone));
  };
  EventId silence =
      events.add({.kind = Kind::NoFurtherWork, .name = "", .threads = focus.thread, .displayText = "nothing more"});
  return runs.project(view, schedule, silence, events, work);
}

const std::vector<Lts> &RunComparison::projectedPassingRuns(EventSelection focus, Schedule schedule) {
  if (schedule == Schedule::RaceFree &&
      none_of(passingRunSets.front().graph.steps, std::mem_fn(&EventGraph::Step::endsInRacyAccess)))
    schedule = Schedule::Any;
  auto [entry, isNew] = projections.try_emplace({focus, schedule});
  for (const RunSet &runs : isNew ? passingRunSets : ArrayRef<RunSet>())
    entry->second.push_back(project(runs, focus, schedule));
  return entry->second;
}

std::optional<RunComparison::Witness> RunComparison::findUnmatchedRun(EventSelection focus, ArrayRef<Lts> leaders,
                                                                      const Lts &follower, ThreadSet leeway) {
  auto search = [&](ThreadSet reordering) {
    return findLostRun(to_vector(make_pointer_range(leaders)), follower, events, reordering, work,
                       work + options.maxWork);
  };
  // The ways to reorder events are exponentially many, so consider them only if the exact order loses a run.
  RunInclusion result = search({});
  if (result.lostRun && leeway)
    result = search(leeway);
  isDecided &= result.isDecided;
  if (!result.lostRun)
    return std::nullopt;
  return Witness{focus, simplifyLostRun(*result.lostRun, follower, events), std::move(result.alternativeEvents)};
}

std::optional<RunComparison::Witness> RunComparison::findAddedRun(EventSelection focus, const Lts &now,
                                                                  ThreadSet leeway) {
  for (const Lts &old : projectedPassingRuns(focus, Schedule::Any))
    if (std::optional<Witness> added = findUnmatchedRun(focus, now, old, leeway))
      return added;
  return std::nullopt;
}

/// Compares the runs projected onto one thread, and adds the thread to `reorderableThreads` if they differ. Other
/// threads may not reorder events in the whole-program comparison, or a removed wait would be mistaken for a moved
/// store.
void RunComparison::compareThread(ThreadSet thread) {
  EventSelection focus{thread};
  Lts now = project(versionRuns, focus, Schedule::Any);
  const std::vector<Lts> &old = projectedPassingRuns(focus, Schedule::RaceFree);
  if (!findUnmatchedRun(focus, old, now, 0) && !findAddedRun(focus, now, 0))
    return;
  reorderableThreads |= thread;
  auto keepShorter = [](std::optional<Witness> &best, std::optional<Witness> found) {
    if (found && (!best || found->run.size() < best->run.size()))
      best = std::move(found);
  };
  keepShorter(shortestLostThreadRun, findUnmatchedRun(focus, old, now, thread));
  keepShorter(shortestAddedThreadRun, findAddedRun(focus, now, thread));
}

/// Returns the events that can be the last of a run, that is, those that a NoFurtherWork event can follow.
static std::set<EventId> lastEventsOf(const Lts &lts, const RunEvents &events) {
  auto eventOf = [&](const Transition &step) { return lts.alphabet().label(step.action); };
  BitVector mayEnd(lts.stateCount());
  auto leadsToEnd = [&](const Transition &step) {
    return step.action == TauAction ? mayEnd[step.target] : events[eventOf(step)].kind == RunEvent::Kind::NoFurtherWork;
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
  for (EventId id : passingOccurrences.events)
    if (!events[id].storedLocation.empty())
      writers[events[id].storedLocation] |= events[id].threads;
  for (auto [variable, threads] : writers) {
    if (has_single_bit(threads))
      continue;
    EventSelection focus{0, variable};
    std::set<EventId> now = lastEventsOf(project(versionRuns, focus, Schedule::Any), events);
    std::vector<std::set<EventId>> old;
    for (const Lts &runs : projectedPassingRuns(focus, Schedule::RaceFree))
      old.push_back(lastEventsOf(runs, events));
    auto wasFinal = [&](EventId id) {
      return all_of(old, [&](const std::set<EventId> &own) { return own.contains(id); });
    };
    auto textOf = [&](EventId id) {
      return "`" + (events[id].displayText.empty() ? variable.str() : events[id].displayText) + "`";
    };
    if (auto added = find_if_not(now, wasFinal); added != now.end())
      return comparison.addDifference(Difference::Kind::NewRun, "a run can now end with " + textOf(*added) +
                                                                    ", as no passing run without a data race did");
    if (auto lost = find_if(old.front(), [&](EventId id) { return wasFinal(id) && !now.contains(id); });
        lost != old.front().end())
      return comparison.addDifference(Difference::Kind::LostOutcome, "no run ends with " + textOf(*lost) + " any more");
  }
}

/// Adds a difference if a thread stored or sent some value in a non-preemptive passing run, can no longer do so, and
/// now has fewer distinct values for that variable or action.
void RunComparison::reportLostValues(const Lts &nonPreemptive, Comparison &comparison) const {
  auto isAlike = [&](EventId one, EventId other) {
    return events[one].threads == events[other].threads && events[one].kind == events[other].kind &&
           events[one].objectName == events[other].objectName;
  };
  for (EventId id : nonPreemptive.alphabet().labels()) {
    if (events[id].kind > Kind::Store || events[id].displayText.empty() || versionOccurrences.events.contains(id) ||
        !passingOccurrences.events.contains(id))
      continue;
    auto countAlike = [&](const Occurrences &side) {
      return count_if(side.events, [&](EventId other) { return isAlike(id, other); });
    };
    if (auto left = countAlike(versionOccurrences); left > 0 && left < countAlike(passingOccurrences))
      return comparison.addDifference(
          events[id].kind == Kind::Store ? Difference::Kind::LostWork : Difference::Kind::LostAction,
          events.describeThreads(events[id].threads) + " can no longer do `" + events[id].displayText + "`");
  }
}

std::string RunComparison::describe(const Witness &witness, StringRef otherSide) const {
  constexpr size_t ShownAlternatives = 2;
  const RunEvent &last = events[witness.run.back()];
  auto textOf = [](const RunEvent &event) {
    return event.displayText.empty() ? StringRef(event.name).ltrim('?').str() : event.displayText;
  };
  std::string text = events.describe(witness.run);
  if (witness.run.size() == 1 && last.kind == Kind::NoFurtherWork)
    return last.threads ? events.describeThreads(last.threads) + " does nothing" : "no thread does anything";
  if (last.displayText.empty())
    text += (text.empty() ? "" : "; ") + events.describeThreads(last.threads) + ": " + textOf(last);
  std::vector<std::string> alternativeEvents;
  for (EventId id : witness.alternativeEvents)
    if (const RunEvent &other = events[id]; ((other.threads & last.threads) || last.kind == Kind::NoFurtherWork) &&
                                            textOf(other) != textOf(last) &&
                                            !is_contained(alternativeEvents, textOf(other)))
      alternativeEvents.push_back(textOf(other));
  if (alternativeEvents.empty())
    return text;
  return join_items(
      "", text, " (", otherSide, " `", join(ArrayRef(alternativeEvents).take_front(ShownAlternatives), "` or `"),
      alternativeEvents.size() > ShownAlternatives ? "` or the like" : "`", " in place of `", textOf(last), "`)");
}

/// Returns the opening words of the message about an added run: either that the run is new, or that it used to fail (so
/// the fix handles or hides the failure).
std::string RunComparison::describeAddedRunOrigin(const Witness &added) {
  auto isShown = [&](EventId id) {
    return events[id].kind != Kind::Store ||
           any_of(added.run, [&](EventId shown) { return events[shown].objectName == events[id].objectName; });
  };
  bool wasPossible =
      canDoRun(project(allRunsOf(passingRunSets.front().graph), added.selection, Schedule::Any), added.run, isShown);
  return wasPossible ? "this run could only fail before, and now passes: " : "this run is new: ";
}

std::optional<MissingGoal> RunComparison::suggestMissingGoal(const Lts &nonPreemptive,
                                                             const std::optional<Witness> &lost,
                                                             const std::optional<Witness> &added) const {
  using enum MissingGoal::Kind;
  auto goalOn = [&](MissingGoal::Kind kind, EventId id) {
    return MissingGoal{kind, events[id].displayText, events[id].reachesTarget};
  };
  auto isNameable = [&](EventId id) { return events[id].kind <= Kind::Store && !events[id].reachesTarget.empty(); };
  // Compare events by their `reachesTarget` and ignore the thread, since another thread may now perform the event.
  auto findOnlyIn = [&](const auto &some, const Occurrences &other) -> std::optional<EventId> {
    std::set<StringRef> targets;
    for (EventId id : other.events)
      targets.insert(events[id].reachesTarget);
    auto found =
        find_if(some, [&](EventId id) { return isNameable(id) && !targets.contains(events[id].reachesTarget); });
    return found == some.end() ? std::nullopt : std::optional(*found);
  };
  // Consider only the lost events of non-preemptive runs, since the others may result from a race.
  if (std::optional<EventId> impossible = findOnlyIn(nonPreemptive.alphabet().labels(), versionOccurrences))
    return goalOn(Reaches, *impossible);
  if (std::optional<EventId> novel = findOnlyIn(versionOccurrences.events, passingOccurrences))
    return goalOn(Never, *novel);
  if (added && events[added->run.back()].kind >= Kind::ThreadEnd)
    for (EventId skipped : make_filter_range(added->alternativeEvents, isNameable))
      if (none_of(added->run,
                  [&](EventId done) { return events[done].reachesTarget == events[skipped].reachesTarget; }))
        return goalOn(Eventually, skipped);
  for (const std::optional<Witness> *witness : {&added, &lost})
    for (EventId id : reverse(*witness ? ArrayRef((*witness)->run) : ArrayRef<EventId>()))
      if (events[id].kind < Kind::ThreadEnd && !events[id].displayText.empty())
        return goalOn(Order, id);
  return std::nullopt;
}

void RunComparison::addDifferencesTo(Comparison &comparison) {
  using enum Difference::Kind;
  ThreadSet threads = 0;
  for (EventId id : concat<const EventId>(passingOccurrences.events, versionOccurrences.events))
    threads |= events[id].threads;
  for (ThreadSet rest = threads; rest != 0; rest &= rest - 1)
    compareThread(ThreadSet(1) << countr_zero(rest));
  // Include the ends of threads, which show when a thread was scheduled even if it did no work.
  EventSelection all, withEnds{.includesThreadEnds = true};
  std::optional<Witness> lost = findUnmatchedRun(withEnds, projectedPassingRuns(withEnds, Schedule::NonPreemptive),
                                                 project(versionRuns, withEnds, Schedule::Any), reorderableThreads);
  std::optional<Witness> added = shortestAddedThreadRun
                                     ? shortestAddedThreadRun
                                     : findAddedRun(all, project(versionRuns, all, Schedule::Any), reorderableThreads);
  if (lost)
    reportLostValues(projectedPassingRuns(withEnds, Schedule::NonPreemptive).front(), comparison);
  if (lost)
    comparison.addDifference(LostRun, "this passing run is lost: " + describe(*lost, "the fix has"));
  else if (shortestLostThreadRun)
    comparison.addDifference(LostOutcome,
                             "this part of a passing run is lost: " + describe(*shortestLostThreadRun, "the fix has"));
  if (added)
    comparison.addDifference(NewRun, describeAddedRunOrigin(*added) + describe(*added, "passing runs have"));
  if (!lost && !shortestLostThreadRun && !added)
    compareFinalValues(comparison);
  // Report reordered events if the fix also takes a new lock, since a store could have moved out of its critical
  // section.
  if (auto isNewLock =
          [&](const Occurrences::Use &use) { return use.acquiresOrWaits && !passingOccurrences.uses.contains(use); };
      reorderableThreads && comparison.isVerified() && any_of(versionOccurrences.uses, isNewLock))
    comparison.addDifference(NewOverlap, "the order of the work has changed in " +
                                             events.describeThreads(reorderableThreads) + ", and so has the locking");
  if (!isDecided)
    comparison.addDifference(Undecided, "there are too many runs to compare them all");
  if (!comparison.isVerified())
    comparison.missingGoal = suggestMissingGoal(projectedPassingRuns(withEnds, Schedule::NonPreemptive).front(),
                                                lost ? lost : shortestLostThreadRun, added);
}

FixJudge::FixJudge(std::vector<EventGraph> graphs, PassingCriteria end, RunEvents &events)
    : faultyFacts(std::make_unique<FaultyProgramFacts>(std::move(graphs), end, events)) {}

FixJudge::~FixJudge() = default;

bool FixJudge::hasPassingRuns() const {
  return all_of(faultyFacts->passingRunSets, [](const RunSet &runs) { return runs.states[0]; });
}

Comparison FixJudge::compare(const EventGraph &version, const ComparisonOptions &scope, uint64_t &work) {
  RunEvents &events = faultyFacts->events;
  Comparison comparison;
  if (!events.hasBitForEachThread()) {
    comparison.addDifference(Difference::Kind::Undecided, "there are too many threads to compare their runs");
    return comparison;
  }
  RunSet runs = allRunsOf(version);
  Occurrences after(runs, events);
  work += version.edges.size() / 2;
  compareOccurrences(*faultyFacts->passingOccurrences, faultyFacts->allOccurrences, after, events, comparison);
  if (!hasPassingRuns()) {
    if (ThreadSet idle = faultyFacts->allOccurrences.threadsWithOwnWork & ~after.threadsInAnyWork)
      comparison.addDifference(Difference::Kind::LostThread,
                               "no work is done any more by " + events.describeThreads(idle));
    comparison.addDifference(Difference::Kind::NoPassingRun,
                             "no run of the faulty text passes, so none shows what was meant");
    return comparison;
  }
  reportLostFailingRunCode(faultyFacts->graphs.front(), faultyFacts->survivableStatements,
                           *faultyFacts->passingOccurrences, after, comparison);
  ProjectedRunsCache withoutIgnored;
  RunComparison(faultyFacts->passingRunSets, *faultyFacts->passingOccurrences,
                scope.isEventIgnored ? withoutIgnored : faultyFacts->projections, runs, after, events, scope, work)
      .addDifferencesTo(comparison);
  if (comparison.isVerified())
    reportUnreachedNewCode(faultyFacts->allOccurrences, after, comparison);
  if (comparison.isVerified())
    faultyFacts->choices.compareWith(FreeChoices(version, events), after, events, comparison);
  if (scope.isEventIgnored || comparison.hasDifferenceOfKind({Difference::Kind::NewRun, Difference::Kind::Undecided}))
    return comparison;
  if (!faultyFacts->failureProneReads)
    faultyFacts->failureProneReads.emplace(faultyFacts->graphs.front(), faultyFacts->passingRunSets.front().states,
                                           events);
  faultyFacts->failureProneReads->checkVersion(version, comparison);
  return comparison;
}

} // namespace tenon
