//===- Occurrences.cpp - The statements and events that occur in some runs -===//

#include "Occurrences.h"

#include "llvm/ADT/DenseSet.h"
#include "llvm/ADT/SetVector.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/ADT/bit.h"

using namespace llvm;

namespace tenon {

using Use = Occurrences::Use;
using EventKind = RunEvent::Kind;

static Use useOf(const RunEvent &event) {
  return {event.threads,
          event.kind,
          event.objectName,
          event.kind == EventKind::Synchronization ? std::string_view(event.name) : std::string_view(),
          event.kind == EventKind::Synchronization && event.syncRole == RunEvent::SyncRole::AcquiresOrWaits,
          event.isAtomic};
}

/// Returns true if the event is an action or a shared access, whose concurrency with other threads' events is compared.
/// Assertions are covered by their reads.
static bool isRelevantForOverlap(const RunEvent &event) {
  return !event.isThreadLocal && (event.kind <= EventKind::Store || event.kind == EventKind::Read);
}

/// Returns the pairs of step classes (steps that differ only in values) that are enabled together in some state of the
/// runs.
static DenseSet<std::pair<uint32_t, uint32_t>> coEnabledStepClasses(const RunSet &runs,
                                                                    ArrayRef<uint32_t> classOfStep) {
  DenseSet<std::pair<uint32_t, uint32_t>> pairs;
  for (StateId state : runs.states.set_bits()) {
    SmallSetVector<uint32_t, 8> offered;
    for (const EventGraph::Edge &edge : runs.graph.edgesOf(state))
      offered.insert(classOfStep[edge.step]);
    for (uint32_t one : offered)
      for (uint32_t other : offered)
        if (one < other)
          pairs.insert({one, other});
  }
  return pairs;
}

static bool areConflicting(const Use &one, const Use &other) {
  return one.objectName == other.objectName && (one.kind == EventKind::Store || other.kind == EventKind::Store);
}

static bool isRace(const Use &one, const Use &other) {
  return areConflicting(one, other) && !one.isAtomic && !other.isAtomic;
}

/// Fills in `signalingStatements`. Releasing an object that the thread never acquires, such as a semaphore, counts as a
/// signal too.
void Occurrences::findSignals(const RunSet &runs, const RunEvents &table) {
  using enum RunEvent::SyncRole;
  std::set<std::pair<ThreadSet, std::string_view>> taken;
  for (EventId id : events)
    if (table[id].syncRole == AcquiresOrWaits)
      taken.emplace(table[id].threads, table[id].objectName);
  for (BitVector steps = runs.takenSteps(); unsigned step : steps.set_bits())
    for (EventId id : runs.graph.steps[step].events)
      if (const RunEvent &event = table[id];
          event.kind == EventKind::Synchronization &&
          (event.syncRole == Signals || !taken.contains({event.threads, event.objectName})))
        signalingStatements[{event.threads, event.objectName}].insert_range(runs.graph.steps[step].statements);
}

Occurrences::Occurrences(const RunSet &runs, const RunEvents &table) {
  const EventGraph &graph = runs.graph;
  BitVector executed(graph.statements.size());
  ThreadSet parents = 0;
  for (BitVector taken = runs.takenSteps(); unsigned step : taken.set_bits()) {
    for (uint32_t statement : graph.steps[step].statements)
      executed.set(statement);
    parents |= graph.steps[step].spawnsThread ? graph.steps[step].threads : 0;
    for (EventId id : graph.steps[step].events) {
      events.insert(id);
      if (table[id].isThreadLocal || table[id].kind == EventKind::ThreadEnd)
        continue;
      uses.insert(useOf(table[id]));
      ThreadSet threads = table[id].kind == EventKind::Synchronization ? 0 : table[id].threads;
      threadsInAnyWork |= has_single_bit(table[id].threads) ? threads : table[id].threads;
      threadsWithOwnWork |= has_single_bit(threads) ? threads : 0;
    }
  }
  for (StateId state : runs.states.set_bits())
    runningThreadSets.insert(~graph.states[state].endedOrIdleThreads);
  findSignals(runs, table);
  for (auto [number, statement] : enumerate(graph.statements))
    if (SameCodeLocations &places = locationsByCode[statement.codeKey]; executed[number])
      ++places.executedCount;
    else if (statement.isListedInSteps)
      places.unexecutedTexts.emplace_back(statement.displayText);

  // Group the steps into classes that differ only in their values.
  using StepClass = std::pair<ThreadSet, std::set<Use>>;
  std::map<StepClass, uint32_t> numbers;
  std::vector<const StepClass *> classes;
  std::vector<uint32_t> classOfStep;
  for (const EventGraph::Step &step : graph.steps) {
    StepClass own{step.threads, {}};
    for (EventId id : step.events)
      if (isRelevantForOverlap(table[id]))
        own.second.insert(useOf(table[id]));
    auto [entry, isNew] = numbers.try_emplace(std::move(own), classes.size());
    if (isNew)
      classes.push_back(&entry->first);
    classOfStep.push_back(entry->second);
  }
  for (auto [first, second] : coEnabledStepClasses(runs, classOfStep)) {
    const auto &[oneThreads, oneUses] = *classes[first];
    const auto &[otherThreads, otherUses] = *classes[second];
    if (oneThreads & otherThreads)
      continue;
    if (has_single_bit(oneThreads) && has_single_bit(otherThreads) && !((oneThreads | otherThreads) & parents))
      concurrentThreadPairs.insert(oneThreads | otherThreads);
    for (const Use &one : oneUses)
      for (const Use &other : otherUses)
        if ((one.kind != EventKind::Read && other.kind != EventKind::Read) || areConflicting(one, other))
          coEnabledUses.insert(std::minmax(one, other));
  }
}

void Occurrences::intersect(const Occurrences &other) {
  for (auto &[code, places] : locationsByCode)
    places.executedCount = std::min(places.executedCount, other.locationsByCode.at(code).executedCount);
  std::erase_if(events, [&](EventId id) { return !other.events.contains(id); });
  std::erase_if(uses, [&](const Use &use) { return !other.uses.contains(use); });
  threadsWithOwnWork &= other.threadsWithOwnWork;
}

std::string joinFirstFew(ArrayRef<std::string> phrases) {
  constexpr size_t MaxShownPhrases = 6;
  std::string text = join(phrases.take_front(MaxShownPhrases), ", ");
  return phrases.size() > MaxShownPhrases ? text + " and " + std::to_string(phrases.size() - MaxShownPhrases) + " more"
                                          : text;
}

static std::string describeUse(const Use &use) {
  StringRef verb = use.kind == EventKind::Store             ? "change"
                   : use.kind == EventKind::Assertion       ? "check"
                   : use.kind == EventKind::Read            ? "read"
                   : use.kind == EventKind::Synchronization ? "use"
                                                            : "do";
  return join_items("", verb, " `", StringRef(use.operation.empty() ? use.objectName : use.operation), "`");
}

static void reportDeadCode(const Occurrences &passing, const Occurrences &version, Comparison &comparison) {
  std::vector<std::string> dead;
  for (const auto &[code, now] : version.locationsByCode)
    if (auto old = passing.locationsByCode.find(code); old != passing.locationsByCode.end() &&
                                                       now.executedCount < old->second.executedCount &&
                                                       now.unexecutedTexts.size() > old->second.unexecutedTexts.size())
      append_range(dead, map_range(now.unexecutedTexts, std::mem_fn(&StringRef::str)));
  if (!dead.empty())
    comparison.addDifference(Difference::Kind::DeadCode, "this can no longer run: " + joinFirstFew(dead));
}

/// Returns true if the thread now uses a new operation of the same lock or condition variable instead of `lost`, such
/// as `notifyAll` for `notify`.
static bool isSyncOperationReplaced(const Use &lost, const Occurrences &passing, const Occurrences &version) {
  return lost.kind == EventKind::Synchronization && any_of(version.uses, [&](const Use &use) {
           return use.threads == lost.threads && use.kind == lost.kind && use.objectName == lost.objectName &&
                  !passing.uses.contains(use);
         });
}

static void reportLostUses(const Occurrences &passing, const Occurrences &version, const RunEvents &events,
                           Comparison &comparison) {
  using enum Difference::Kind;
  ThreadSet idle = passing.threadsWithOwnWork & ~version.threadsInAnyWork;
  if (idle)
    comparison.addDifference(LostThread, "no work is done any more by " + events.describeThreads(idle));
  ThreadSet withNewWait = 0;
  for (const Use &use : version.uses)
    withNewWait |= use.acquiresOrWaits && !passing.uses.contains(use) ? use.threads : 0;
  std::map<std::pair<Difference::Kind, std::string>, ThreadSet> threadsOfPhrase;
  for (const Use &use : passing.uses) {
    if (version.uses.contains(use) || !(use.threads & ~idle) || isSyncOperationReplaced(use, passing, version))
      continue;
    Difference::Kind kind = use.kind == EventKind::Read                           ? LostRead
                            : use.acquiresOrWaits && !(use.threads & withNewWait) ? LostSynchronization
                            : use.kind < EventKind::Store                         ? LostAction
                                                                                  : LostWork;
    threadsOfPhrase[{kind, describeUse(use)}] |= use.threads;
  }
  std::map<std::pair<Difference::Kind, ThreadSet>, std::vector<std::string>> phrasesOfThreads;
  for (const auto &[lost, threads] : threadsOfPhrase)
    phrasesOfThreads[{lost.first, threads}].push_back(lost.second);
  for (const auto &[group, phrases] : phrasesOfThreads)
    comparison.addDifference(group.first,
                             events.describeThreads(group.second) + " can no longer " + joinFirstFew(phrases));
}

/// Adds a difference if two accesses or actions that were mutually exclusive in the faulty program can now be enabled
/// together. Ignores those that the fix has added.
static void reportNewOverlap(const Occurrences &faulty, const Occurrences &version, const RunEvents &events,
                             Comparison &comparison) {
  std::set<std::string_view> racy;
  for (const auto &[one, other] : faulty.coEnabledUses)
    if (isRace(one, other))
      racy.insert(one.objectName);
  auto isNewRace = [&](const std::pair<Use, Use> &pair) {
    return isRace(pair.first, pair.second) && !racy.contains(pair.first.objectName);
  };
  const std::pair<Use, Use> *shown = nullptr;
  for (const std::pair<Use, Use> &pair : version.coEnabledUses)
    if (!faulty.coEnabledUses.contains(pair) && faulty.uses.contains(pair.first) && faulty.uses.contains(pair.second) &&
        (!shown || (isNewRace(pair) && !isNewRace(*shown))))
      shown = &pair;
  if (shown)
    comparison.addDifference(isNewRace(*shown) ? Difference::Kind::NewRace : Difference::Kind::NewOverlap,
                             events.describeThreads(shown->first.threads) + " can now " + describeUse(shown->first) +
                                 " just when " + events.describeThreads(shown->second.threads) + " can " +
                                 describeUse(shown->second));
}

static void reportNewSignals(const Occurrences &faulty, const Occurrences &version, const RunEvents &events,
                             Comparison &comparison) {
  std::map<std::string_view, ThreadSet> signalling;
  for (const auto &[signal, places] : version.signalingStatements)
    if (auto old = faulty.signalingStatements.find(signal);
        places.size() > (old == faulty.signalingStatements.end() ? 0 : old->second.size()))
      signalling[signal.second] |= signal.first;
  for (auto [object, threads] : signalling)
    comparison.addDifference(Difference::Kind::NewSignal,
                             join_items("", "there is a further operation on `", StringRef(object), "` in ",
                                        events.describeThreads(threads),
                                        ", which may be enough only for these threads"));
}

void compareOccurrences(const Occurrences &passing, const Occurrences &faulty, const Occurrences &version,
                        const RunEvents &events, Comparison &comparison) {
  reportDeadCode(passing, version, comparison);
  reportLostUses(passing, version, events, comparison);
  reportNewSignals(faulty, version, events, comparison);
  reportNewOverlap(faulty, version, events, comparison);
  // Report two threads that are no longer concurrent. One may now wait for the other, but must not start only after the
  // other has ended.
  for (ThreadSet pair : passing.concurrentThreadPairs) {
    auto hasBoth = [&](ThreadSet threads) { return (threads & pair) == pair; };
    if (hasBoth(version.threadsWithOwnWork) && !version.concurrentThreadPairs.contains(pair) &&
        none_of(version.runningThreadSets, hasBoth))
      return comparison.addDifference(Difference::Kind::LostConcurrency,
                                      events.describeThreads(pair) + " can no longer run at the same time");
  }
}

} // namespace tenon
