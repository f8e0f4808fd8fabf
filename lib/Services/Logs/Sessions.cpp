//===- Sessions.cpp - One run for each value of a field -------------------===//

#include "Sessions.h"

#include "Endings.h"
#include "IndexSymmetry.h"
#include "Judge.h"
#include "NextEvents.h"
#include "PendingSteps.h"
#include "Refusal.h"
#include "Witness.h"

#include "tenon/Support/Plural.h"
#include "tenon/Support/Tuning.h"

#include "llvm/Support/xxhash.h"

using namespace llvm;

namespace tenon::logs {

namespace {

/// Remembers which sessions were dropped from memory after they ended or returned to their start, by hashes of their
/// names.
class DroppedSessions {
public:
  void add(StringRef name, bool hasEnded) { entries.insert(entryOf(name, hasEnded)); }
  bool contains(StringRef name, bool hasEnded) const { return entries.contains(entryOf(name, hasEnded)); }

private:
  /// Packs the name's hash and the flag into a key. The top bit stays clear, because DenseSet reserves its greatest
  /// keys.
  static uint64_t entryOf(StringRef name, bool hasEnded) { return xxh3_64bits(name) / 4 * 2 + hasEnded; }

  DenseSet<uint64_t> entries;
};

class SessionFollower {
public:
  SessionFollower(ValidationContext &system, LogReader &log, LogResult &outcome)
      : context(system), reader(log), result(outcome), nextEvents(system) {}

  bool run();

private:
  struct Session {
    uint64_t sequenceNumber = 0;
    std::vector<NodeRef> states;
    std::vector<Event> unsearchedEvents; ///< The events that follow `states` and have not been searched yet.
    const char *incompletenessReason = nullptr;
    uint64_t line = 0; ///< With `column` and `sourceIndex`, the position of the session's last event.
    uint32_t column = 0, sourceIndex = 0;
    bool isDecided = false; ///< True if the session has an answer that no later event can change.
    bool isQueued = false;
  };
  using SessionEntry = StringMapEntry<Session>;
  struct Failure {
    std::optional<std::string> session; ///< The session's name, which is always set for a rejection.
    LogResult result;
  };

  static constexpr size_t MaxReportedSessions = 10, MaxShownRuns = 100;

  static bool hasBegunEarlier(const SessionEntry *a, const SessionEntry *b) {
    return std::pair(a->second.sequenceNumber, a->first()) < std::pair(b->second.sequenceNumber, b->first());
  }

  bool addLoggedVariablesToKeys(const Event &event);
  void processEvent(Event event);
  void openSession(SessionEntry &entry, const Event &event);
  bool reportIfValuesWereLost(const Event &event);
  LogResult resultAt(const Event &event, LogResult::Answer answer, std::string reason) const;
  void advanceSession(SessionEntry &entry);
  bool mayForgetNumbers(StringRef session);
  void dropIfEndedOrAtStart(SessionEntry &entry);
  void postponeSearch(SessionEntry &entry);
  void searchForRejection(SessionEntry &entry, uint64_t mostStates);
  std::optional<Event> nextEvent();
  Judgement search(Session &session, LogSegment segment, LogResult &own);
  void recordFinalResult(SessionEntry &entry, LogResult own);
  EndingClassifier &endingClassifier();
  void countIfUnfinished(const SessionEntry &entry, ArrayRef<NodeRef> states, const char *doubt);
  void classifyEndingAfterRun(SessionEntry &entry, const NodeRef &end, uint64_t searched);
  void searchPostponedSessions();
  void checkStepsAfterLastEvent(SessionEntry &entry);
  void classifyOpenSessions();
  LogResult resultAtLastEvent(const Session &session) const;
  std::string messagePrefixFor(StringRef session) const;
  void reportUnfinishedSessions();
  void setOverallResult();

  ValidationContext &context;
  LogReader &reader;
  LogResult &result;
  std::optional<NextEvents> nextEvents;
  StringMap<Session> openSessions;
  std::deque<SessionEntry *> postponedPipeSessions; ///< The open sessions that have unsearched events from a pipe.
  DroppedSessions droppedSessions;
  LogResult::SessionCounts sessionCounts;
  std::vector<Failure> rejectedSessions;
  std::optional<Failure> undecidedSession;
  std::optional<EndingClassifier> cachedEndingClassifier;
  /// The first few unfinished sessions, for the report. Stuck sessions sort first, and then by sequence number and
  /// name.
  std::map<std::tuple<bool, uint64_t, std::string>, Session> unfinishedSessions;
  uint64_t stuckSessionCount =
      0; ///< The number of sessions that were found stuck and unfinished while the log was being read.
  uint64_t unknownEndingCount = 0;
  bool wasSessionDroppedAtStart = false;
  /// True if the log first gave a variable's value after some session had been dropped for being back at its start.
  bool mayHaveLostValues = false;
  bool mayHaveReopenedSession =
      false; ///< True if a session that was dropped for being back at its start may have had another event since.
  std::map<NumberRange, bool> isSymmetricByRange;
};

} // namespace

/// Makes the variables that the event logs part of the state keys. If a variable is new, earlier searches may have
/// merged states that differ only in it, so the reader is rewound and false is returned. If rewinding is impossible,
/// the state sets of the open sessions are marked as incomplete instead.
bool SessionFollower::addLoggedVariablesToKeys(const Event &event) {
  if (event.loggedState.empty())
    return true;
  BitVector named(context.rules.slotCount);
  for (auto [slot, value] : event.loggedState)
    named.set(slot);
  if (!context.addSlotsToKeys(named))
    return true;
  if (result.searchedStateCount != 0 && reader.rewind())
    return false;
  nextEvents.emplace(context);
  mayHaveLostValues = wasSessionDroppedAtStart;
  for (SessionEntry &entry : openSessions)
    if (!entry.second.states.empty())
      entry.second.incompletenessReason = LateVariableMessage;
  return true;
}

Judgement SessionFollower::search(Session &session, LogSegment segment, LogResult &own) {
  EventOrder order(session.unsearchedEvents, reader.timeline, context.parser.clockSkew.time);
  segment.startStates = session.states;
  segment.incompletenessReason = session.incompletenessReason;
  segment.isLogOver = !segment.isTentative && reader.isAtEnd() && !reader.hasFailed() && !context.options.requiresEnd;
  segment.needsExplanation = rejectedSessions.size() < MaxReportedSessions;
  segment.mayShowRun = result.explainingRuns.size() < MaxShownRuns;
  Judgement judgement = validateSegment(context, order, segment, reader.sources, own);
  result.searchedStateCount += own.searchedStateCount;
  return judgement;
}

void SessionFollower::recordFinalResult(SessionEntry &entry, LogResult own) {
  result.explainedEventCount += own.explainedEventCount;
  if (own.certified)
    result.certified = result.certified.value_or(true) && *own.certified;
  result.certifiesOnlyLoweredModel |= own.certifiesOnlyLoweredModel;
  for (LoggedRun &shown : own.explainingRuns) {
    if (!context.options.sessionFields.empty())
      shown.session = entry.first().str();
    append_range(shown.numberLegend, context.parser.numberingOf(entry.first()).legend());
    result.explainingRuns.push_back(std::move(shown));
  }
  if (own.lastSteps)
    append_range(own.notes, context.parser.numberingOf(entry.first()).legend());
  if (own.answer == LogResult::Answer::Unknown) {
    if (sessionCounts.undecided++ == 0)
      undecidedSession = {entry.first().str(), std::move(own)};
  } else if (own.answer != LogResult::Answer::Accepted && sessionCounts.rejected++ < MaxReportedSessions) {
    rejectedSessions.push_back({entry.first().str(), std::move(own)});
  }
  entry.second = {};
  entry.second.isDecided = true;
}

void SessionFollower::advanceSession(SessionEntry &entry) {
  Session &session = entry.second;
  LogResult own;
  Judgement judgement = search(session, {.hasMoreEvents = true, .maxStates = tuning::MaxStatesPerSessionEvent}, own);
  if (judgement.hitStateLimit)
    return postponeSearch(entry);
  if (own.answer != LogResult::Answer::Accepted)
    return recordFinalResult(entry, std::move(own));
  result.explainedEventCount += own.explainedEventCount;
  session.unsearchedEvents = std::vector<Event>();
  session.states = std::move(judgement.finalStates);
  session.incompletenessReason = judgement.incompletenessReason;
  if (!session.incompletenessReason && !context.options.sessionFields.empty())
    dropIfEndedOrAtStart(entry);
}

/// Returns true if a session that is back at its start may forget which numbers `--number` gave to its strings. That
/// requires the model to be symmetric in those numbers.
bool SessionFollower::mayForgetNumbers(StringRef session) {
  return context.options.numberedFields.empty() ||
         all_of(context.parser.numberingOf(session).rangesInUse(), [&](const NumberRange &range) {
           auto [known, isNew] = isSymmetricByRange.try_emplace(range);
           if (isNew)
             known->second = !range.familyName.empty() && isSymmetricIn(context, range);
           return known->second && !context.slotsAlwaysInKey.test(context.rules.monitoredSlots);
         });
}

/// Frees a session that has ended or is back at its start. A stuck session is kept, so that the report can say what
/// blocks it. After tuning::MaxStoredStuckSessions stuck sessions, further ones are only counted.
void SessionFollower::dropIfEndedOrAtStart(SessionEntry &entry) {
  NextEvents::Kind prospect = nextEvents->classify(entry.second.states);
  if (prospect == NextEvents::Unknown)
    return;
  SessionEnding ending = endingClassifier().classify(entry.second.states);
  if (prospect == NextEvents::SameAsInitial && (ending != SessionEnding::Finished || !mayForgetNumbers(entry.first())))
    return;
  if (ending == SessionEnding::Unknown ||
      (ending == SessionEnding::Unfinished && stuckSessionCount < tuning::MaxStoredStuckSessions)) {
    stuckSessionCount += ending == SessionEnding::Unfinished;
    return;
  }
  if (ending == SessionEnding::Unfinished)
    checkStepsAfterLastEvent(entry);
  if (entry.second.isDecided || !context.parser.forgetSession(entry.first()))
    return;
  wasSessionDroppedAtStart |= prospect == NextEvents::SameAsInitial;
  stuckSessionCount += ending == SessionEnding::Unfinished;
  droppedSessions.add(entry.first(), prospect == NextEvents::NoEventPossible);
  openSessions.erase(entry.first());
}

LogResult SessionFollower::resultAt(const Event &event, LogResult::Answer answer, std::string reason) const {
  LogResult own;
  own.answer = answer;
  own.file = reader.sources[event.sourceIndex].name;
  own.line = event.line;
  own.column = event.column;
  own.reason = std::move(reason);
  return own;
}

/// Returns true, and records an undecided result, if the event may depend on variable values that were lost. When a
/// session is dropped and later reopened, the variables that the log had not mentioned yet revert to their initial
/// values. That is unsound if an event then mentions such a variable and the log cannot be reread.
bool SessionFollower::reportIfValuesWereLost(const Event &event) {
  if (!mayHaveLostValues || !(mayHaveReopenedSession || droppedSessions.contains(event.session, /*hasEnded=*/false)))
    return false;
  ++sessionCounts.undecided;
  undecidedSession = {event.session, resultAt(event, LogResult::Answer::Unknown, LateVariableMessage)};
  return true;
}

/// Opens a session that is new or was dropped. Rejects the event if the session had already ended.
void SessionFollower::openSession(SessionEntry &entry, const Event &event) {
  if (droppedSessions.contains(event.session, /*hasEnded=*/true)) {
    LogResult own = resultAt(event, LogResult::Answer::Rejected, "no run explains " + event.text());
    own.blockingReason = stuckSessionCount > tuning::MaxStoredStuckSessions
                             ? "the session has ended or got stuck before"
                             : "the session has ended before";
    return recordFinalResult(entry, std::move(own));
  }
  bool isBack = droppedSessions.contains(event.session, /*hasEnded=*/false);
  sessionCounts.total += !isBack;
  entry.second.sequenceNumber = sessionCounts.total;
  mayHaveReopenedSession |= isBack;
}

void SessionFollower::processEvent(Event event) {
  auto [entry, isNew] = openSessions.try_emplace(event.session);
  Session &session = entry->second;
  if (isNew)
    openSession(*entry, event);
  if (session.isDecided)
    return;
  session.line = event.line;
  session.column = event.column;
  session.sourceIndex = event.sourceIndex;
  bool isInOrder = reader.sources.size() == 1 && !event.vectorClock;
  session.unsearchedEvents.push_back(std::move(event));
  if (!isInOrder)
    return;
  if (session.unsearchedEvents.size() == 1 && !context.options.needsWholeRun())
    return advanceSession(*entry);
  postponeSearch(*entry);
}

/// Defers the search of a session's unsearched events to the end of the log. A pipe may never end, so there the session
/// is also searched when the pipe next pauses, and whenever its number of unsearched events has doubled.
void SessionFollower::postponeSearch(SessionEntry &entry) {
  if (!reader.hasPipe())
    return;
  if (!std::exchange(entry.second.isQueued, true))
    postponedPipeSessions.push_back(&entry);
  if (isPowerOf2_64(entry.second.unsearchedEvents.size()))
    searchForRejection(entry, tuning::InitialSessionStateLimit);
}

void SessionFollower::searchForRejection(SessionEntry &entry, uint64_t mostStates) {
  LogResult own;
  search(entry.second, {.maxStates = mostStates, .isTentative = true}, own);
  if (own.exitCode() == ExitCode::Failure)
    recordFinalResult(entry, std::move(own));
}

/// Returns the next event. While a pipe has none ready, searches the postponed sessions. Returns nullopt at the end of
/// the log, or if such a search rejects a session.
std::optional<Event> SessionFollower::nextEvent() {
  for (; !postponedPipeSessions.empty(); postponedPipeSessions.pop_front()) {
    if (std::optional<Event> event = reader.next(/*mayWait=*/false); event || reader.isAtEnd())
      return event;
    Session &session = postponedPipeSessions.front()->second;
    session.isQueued = false;
    searchForRejection(*postponedPipeSessions.front(),
                       tuning::InitialSessionStateLimit +
                           tuning::MaxStatesPerSessionEvent * session.unsearchedEvents.size());
    if (!rejectedSessions.empty())
      return std::nullopt;
  }
  return reader.next();
}

EndingClassifier &SessionFollower::endingClassifier() {
  return cachedEndingClassifier ? *cachedEndingClassifier : cachedEndingClassifier.emplace(context);
}

/// Counts a session that is unfinished, or for which that is unknown. `states` are the states that fit its events, and
/// are empty if there were too many. A non-null `doubt` says why some may be missing.
void SessionFollower::countIfUnfinished(const SessionEntry &entry, ArrayRef<NodeRef> states, const char *doubt) {
  SessionEnding ending = states.empty() ? SessionEnding::Unknown : endingClassifier().classify(states);
  if (ending == SessionEnding::Finished)
    return;
  if (ending == SessionEnding::Unknown || doubt) {
    ++unknownEndingCount;
    return;
  }
  ++sessionCounts.unfinished;
  const Session &session = entry.second;
  unfinishedSessions[{nextEvents->classify(states) != NextEvents::NoEventPossible, session.sequenceNumber,
                      entry.first().str()}] = {
      .states = states, .line = session.line, .column = session.column, .sourceIndex = session.sourceIndex};
  if (unfinishedSessions.size() > MaxReportedSessions)
    unfinishedSessions.erase(std::prev(unfinishedSessions.end()));
}

/// Decides whether a session is finished, given one run that matches it. If that run is unfinished, another may be
/// finished, so all runs are searched. Without `--require-end`, that search may visit only about twice `searched`
/// states.
void SessionFollower::classifyEndingAfterRun(SessionEntry &entry, const NodeRef &end, uint64_t searched) {
  if (reader.hasFailed() || !reader.isAtEnd() || endingClassifier().classify(end) == SessionEnding::Finished)
    return;
  LogResult own;
  uint64_t most = context.options.requiresEnd ? UINT64_MAX : 2 * searched + tuning::MaxStatesPerSessionEvent;
  Judgement all = search(entry.second, {.hasMoreEvents = true, .maxStates = most, .isTentative = true}, own);
  countIfUnfinished(entry, all.finalStates, all.incompletenessReason);
}

/// Checks that the silent steps after a session's last event do not fail. Skipped with `--require-end`, which rejects
/// such a session anyway.
void SessionFollower::checkStepsAfterLastEvent(SessionEntry &entry) {
  const Session &session = entry.second;
  if (LogResult own = resultAtLastEvent(session);
      !context.options.requiresEnd && !checkPendingSteps(context, session.states, session.incompletenessReason, own))
    recordFinalResult(entry, std::move(own));
}

/// At the end of the log, checks each open session whose events have all been searched: that the silent steps after its
/// last event do not fail, and whether it is finished.
void SessionFollower::classifyOpenSessions() {
  const Budget &budget = context.lowering.theBudget();
  sessionCounts.unfinished += stuckSessionCount - std::min<uint64_t>(stuckSessionCount, tuning::MaxStoredStuckSessions);
  std::vector<SessionEntry *> left;
  for (SessionEntry &entry : openSessions)
    if (!entry.second.isDecided && entry.second.unsearchedEvents.empty())
      left.push_back(&entry);
  llvm::sort(left, hasBegunEarlier);
  Budget::Limit limit = Budget::Limit::None;
  for (auto [number, entry] : enumerate(left)) {
    if (number % tuning::SessionsBetweenBudgetChecks == 0)
      limit = budget.exceeded();
    if (limit == Budget::Limit::None) {
      checkStepsAfterLastEvent(*entry);
    } else {
      LogResult own;
      own.reason = budget.describe(limit);
      recordFinalResult(*entry, std::move(own));
    }
    if (!entry->second.isDecided)
      countIfUnfinished(*entry, entry->second.states, entry->second.incompletenessReason);
  }
}

/// Searches the sessions that have unsearched events. One rejection decides the whole log, so all sessions are tried
/// with a state limit that grows in each iteration. Thus a hard session does not delay the others.
void SessionFollower::searchPostponedSessions() {
  std::vector<SessionEntry *> left;
  for (SessionEntry &entry : openSessions)
    if (!entry.second.unsearchedEvents.empty())
      left.push_back(&entry);
  llvm::sort(left, hasBegunEarlier);
  const Budget &budget = context.lowering.theBudget();
  for (uint64_t most = tuning::InitialSessionStateLimit; !left.empty() && rejectedSessions.empty();
       most *= tuning::SessionStateLimitGrowth) {
    for (SessionEntry *entry : left) {
      LogResult own;
      Judgement judgement;
      if (Budget::Limit limit = budget.exceeded(); limit != Budget::Limit::None)
        own.reason = budget.describe(limit);
      else
        judgement = search(entry->second, {.maxStates = left.size() == 1 ? UINT64_MAX : most}, own);
      if (judgement.hitStateLimit)
        continue;
      if (judgement.runEndNode)
        classifyEndingAfterRun(*entry, judgement.runEndNode, own.searchedStateCount);
      recordFinalResult(*entry, std::move(own));
    }
    llvm::erase_if(left, [](const SessionEntry *entry) { return entry->second.isDecided; });
  }
  sessionCounts.undecided += left.size();
}

LogResult SessionFollower::resultAtLastEvent(const Session &session) const {
  LogResult own;
  own.answer = LogResult::Answer::Rejected;
  own.file = reader.sources[session.sourceIndex].name;
  own.line = session.line;
  own.column = session.column;
  own.reason = context.options.sessionFields.empty() ? "the run is unfinished after this event"
                                                     : "the session is unfinished after this event";
  return own;
}

std::string SessionFollower::messagePrefixFor(StringRef session) const {
  return context.options.sessionFields.empty()
             ? ""
             : "for " + context.options.sessionFields + " '" + truncatedForMessage(session) + "', ";
}

void SessionFollower::reportUnfinishedSessions() {
  bool isRequired = context.options.requiresEnd;
  if (unknownEndingCount != 0) {
    std::string doubt = "it is not known whether " + countWithNoun(unknownEndingCount, "session") + " ended: ";
    Budget::Limit limit = context.lowering.theBudget().exceeded();
    doubt += limit == Budget::Limit::None ? "too many states fit" : context.lowering.theBudget().describe(limit);
    if (isRequired && !undecidedSession)
      undecidedSession.emplace().result.reason = doubt;
    else
      result.notes.push_back(doubt);
    sessionCounts.undecided += isRequired ? unknownEndingCount : 0;
  }
  for (const auto &[key, session] : unfinishedSessions) {
    const std::string &name = std::get<std::string>(key);
    LogResult own = resultAtLastEvent(session);
    explainDeadEnd(context, session.states, own);
    if (!isRequired) {
      result.notes.push_back(own.eventLocationText() + ": " + messagePrefixFor(name) + own.reason +
                             (own.blockingReason.empty() ? "" : "; " + own.blockingReason));
      if (rejectedSessions.empty())
        result.notes.emplace_back("--require-end rejects a log with an unfinished session");
      return;
    }
    if (rejectedSessions.empty()) {
      own.allowedEvents = nextEvents->nextActions(session.states);
      own.lastSteps =
          displayRunTo(**find_if(session.states, [](const NodeRef &node) { return !node->violationNode; }), context);
      append_range(own.notes, context.parser.numberingOf(name).legend());
    }
    if (rejectedSessions.size() < MaxReportedSessions)
      rejectedSessions.push_back({name, std::move(own)});
  }
}

void SessionFollower::setOverallResult() {
  reportUnfinishedSessions();
  if (!context.options.sessionFields.empty())
    result.sessionCounts = sessionCounts;
  if (rejectedSessions.empty() && result.error) {
    result.explainingRuns.clear();
    return setAnswerFromError(result);
  }
  if (rejectedSessions.empty() && !undecidedSession) {
    result.answer = LogResult::Answer::Accepted;
    if (context.options.showsExplainingRun && sessionCounts.total > MaxShownRuns)
      result.notes.push_back("only the runs of " + countWithNoun(MaxShownRuns, "session") + " are shown");
    return;
  }
  Failure &first = rejectedSessions.empty() ? *undecidedSession : rejectedSessions.front();
  LogResult whole = std::exchange(result, std::move(first.result));
  if (first.session)
    result.reason.insert(0, messagePrefixFor(*first.session));
  result.explainedEventCount = whole.explainedEventCount;
  result.ignoredEventCount = whole.ignoredEventCount;
  result.searchedStateCount = whole.searchedStateCount;
  result.sessionCounts = whole.sessionCounts;
  if (result.sessionCounts)
    result.sessionCounts->reportedSession = first.session;
  append_range(result.notes, whole.notes);
  for (const Failure &other : ArrayRef(rejectedSessions).drop_front(rejectedSessions.empty() ? 0 : 1))
    result.notes.push_back("also " + other.result.eventLocationText() + ": " + messagePrefixFor(*other.session) +
                           other.result.reason);
  if (whole.error)
    result.notes.push_back("the log was not read to its end: " + whole.error->message);
}

bool SessionFollower::run() {
  bool isInOrder = reader.sources.size() == 1;
  while (std::optional<Event> event = nextEvent()) {
    if (!addLoggedVariablesToKeys(*event))
      return false;
    if (reportIfValuesWereLost(*event))
      break;
    isInOrder &= !event->vectorClock;
    processEvent(std::move(*event));
    if (!rejectedSessions.empty() && reader.hasPipe())
      break;
  }
  if (reader.isAtEnd() && !reader.hasFailed())
    classifyOpenSessions();
  if (!result.error || isInOrder) // In a partial order, an unread event may precede the read ones.
    searchPostponedSessions();
  setOverallResult();
  return true;
}

bool followSessions(ValidationContext &context, LogReader &reader, LogResult &result) {
  return SessionFollower(context, reader, result).run();
}

} // namespace tenon::logs
