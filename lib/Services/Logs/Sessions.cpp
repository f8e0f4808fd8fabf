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

#include "llvm/Support/xxhash.h"

using namespace llvm;

namespace tenon::logs {

namespace {

/// Remembers which sessions were dropped from memory after they ended or returned to their start, by hashes of their names.
class ClosedSessions {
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
  SessionFollower(Subject &system, LogReader &log, LogResult &outcome)
      : subject(system), reader(log), result(outcome), prospects(system) {}

  bool run();

private:
  struct Session {
    uint64_t number = 0;
    std::vector<NodeRef> states;
    std::vector<Event> waiting; ///< The events that follow `states` and have not been searched yet.
    const char *doubt = nullptr;
    uint64_t line = 0; ///< With `column` and `sourceIndex`, the position of the session's last event.
    uint32_t column = 0, source = 0;
    bool isOver = false; ///< True if the session has an answer that no later event can change.
    bool isQueued = false;
  };
  using Entry = StringMapEntry<Session>;
  struct Failure {
    std::optional<std::string> session; ///< The session's name, which is always set for a rejection.
    LogResult result;
  };

  static constexpr size_t FewFailures = 10, ShownRuns = 100, KeptDeadEnds = 10'000;
  static constexpr uint64_t StatesForEvent = 1000, StatesInFirstRound = 25'000;

  static bool hasBegunEarlier(const Entry *a, const Entry *b) {
    return std::pair(a->second.number, a->first()) < std::pair(b->second.number, b->first());
  }

  bool keepVariablesOf(const Event &event);
  void take(Event event);
  void begin(Entry &entry, const Event &event);
  bool lacksDroppedValues(const Event &event);
  LogResult resultAt(const Event &event, LogResult::Answer answer, std::string reason) const;
  void advance(Entry &entry);
  bool mayForgetNumbers(StringRef session);
  void dropIfKnown(Entry &entry);
  void postpone(Entry &entry);
  void seekFailure(Entry &entry, uint64_t mostStates);
  std::optional<Event> nextEvent();
  Judgement search(Session &session, LogSegment stretch, LogResult &own);
  void settle(Entry &entry, LogResult own);
  EndingClassifier &endings();
  void noteEnding(const Entry &entry, ArrayRef<NodeRef> states, const char *doubt);
  void noteEndingOfRun(Entry &entry, const NodeRef &end, uint64_t searched);
  void searchWaiting();
  void checkLastSteps(Entry &entry);
  void noteOpenEndings();
  LogResult resultAtLastEvent(const Session &session) const;
  std::string nameOf(StringRef session) const;
  void concludeUnfinished();
  void conclude();

  Subject &subject;
  LogReader &reader;
  LogResult &result;
  std::optional<NextEvents> prospects;
  StringMap<Session> open;
  std::deque<Entry *> queue; ///< The open sessions that have unsearched events from a pipe.
  ClosedSessions closed;
  LogResult::Sessions counts;
  std::vector<Failure> refused;
  std::optional<Failure> undecided;
  std::optional<EndingClassifier> knownEndings;
  /// The first few unfinished sessions, for the report. Stuck sessions sort first, and then by sequence number and name.
  std::map<std::tuple<bool, uint64_t, std::string>, Session> unfinished;
  uint64_t deadEnds = 0; ///< The number of sessions that were found stuck and unfinished while the log was being read.
  uint64_t unknownEndings = 0;
  bool hasDroppedAtStart = false;
  /// True if the log first gave a variable's value after some session had been dropped for being back at its start.
  bool hasDroppedVariables = false;
  bool mayHaveReturned = false; ///< True if a session that was dropped for being back at its start may have had another event since.
  std::map<NumberRange, bool> areIndicesAlike;
};

} // namespace

/// Makes the variables that the event logs part of the state keys. If a variable is new, earlier searches may have merged
/// states that differ only in it, so the reader is rewound and false is returned. If rewinding is impossible, the state
/// sets of the open sessions are marked as incomplete instead.
bool SessionFollower::keepVariablesOf(const Event &event) {
  if (event.state.empty())
    return true;
  BitVector named(subject.rules.width);
  for (auto [slot, value] : event.state)
    named.set(slot);
  if (!subject.keepSlots(named))
    return true;
  if (result.states != 0 && reader.rewind())
    return false;
  prospects.emplace(subject);
  hasDroppedVariables = hasDroppedAtStart;
  for (Entry &entry : open)
    if (!entry.second.states.empty())
      entry.second.doubt = VariableNamedLate;
  return true;
}

Judgement SessionFollower::search(Session &session, LogSegment stretch, LogResult &own) {
  EventOrder order(session.waiting, reader.timeline, subject.parser.skew.time);
  stretch.from = session.states;
  stretch.doubt = session.doubt;
  stretch.isLogOver = !stretch.isTentative && reader.isAtEnd() && !reader.hasFailed() && !subject.options.requiresEnd;
  stretch.needsExplanation = refused.size() < FewFailures;
  stretch.mayShowRun = result.runs.size() < ShownRuns;
  Judgement judgement = judge(subject, order, stretch, reader.sources, own);
  result.states += own.states;
  return judgement;
}

void SessionFollower::settle(Entry &entry, LogResult own) {
  result.events += own.events;
  if (own.certified)
    result.certified = result.certified.value_or(true) && *own.certified;
  result.trustsTranslation |= own.trustsTranslation;
  for (LoggedRun &shown : own.runs) {
    if (!subject.options.sessionFields.empty())
      shown.session = entry.first().str();
    append_range(shown.legend, subject.parser.numberingOf(entry.first()).legend());
    result.runs.push_back(std::move(shown));
  }
  if (own.lastSteps)
    append_range(own.notes, subject.parser.numberingOf(entry.first()).legend());
  if (own.answer == LogResult::Answer::Unknown) {
    if (counts.undecided++ == 0)
      undecided = {entry.first().str(), std::move(own)};
  } else if (own.answer != LogResult::Answer::Run && counts.refused++ < FewFailures) {
    refused.push_back({entry.first().str(), std::move(own)});
  }
  entry.second = {};
  entry.second.isOver = true;
}

void SessionFollower::advance(Entry &entry) {
  Session &session = entry.second;
  LogResult own;
  Judgement judgement = search(session, {.hasMoreEvents = true, .mostStates = StatesForEvent}, own);
  if (judgement.hitStateLimit)
    return postpone(entry);
  if (own.answer != LogResult::Answer::Run)
    return settle(entry, std::move(own));
  result.events += own.events;
  session.waiting = std::vector<Event>();
  session.states = std::move(judgement.states);
  session.doubt = judgement.doubt;
  if (!session.doubt && !subject.options.sessionFields.empty())
    dropIfKnown(entry);
}

/// Returns true if a session that is back at its start may forget which numbers `--number` gave to its strings. That
/// requires the model to be symmetric in those numbers.
bool SessionFollower::mayForgetNumbers(StringRef session) {
  return subject.options.numberedFields.empty() ||
         all_of(subject.parser.numberingOf(session).rangesInUse(), [&](const NumberRange &range) {
           auto [known, isNew] = areIndicesAlike.try_emplace(range);
           if (isNew)
             known->second = !range.family.empty() && isSymmetricIn(subject, range);
           return known->second && !subject.keptSlots.test(subject.rules.watchedSlots);
         });
}

/// Frees a session that has ended or is back at its start. A stuck session is kept, so that the report can say what
/// blocks it. After tuning::MaxStoredStuckSessions stuck sessions, further ones are only counted.
void SessionFollower::dropIfKnown(Entry &entry) {
  NextEvents::Kind prospect = prospects->of(entry.second.states);
  if (prospect == NextEvents::Unknown)
    return;
  Ending ending = endings().of(entry.second.states);
  if (prospect == NextEvents::SameAsInitial && (ending != Ending::Finished || !mayForgetNumbers(entry.first())))
    return;
  if (ending == Ending::Unknown || (ending == Ending::Unfinished && deadEnds < KeptDeadEnds)) {
    deadEnds += ending == Ending::Unfinished;
    return;
  }
  if (ending == Ending::Unfinished)
    checkLastSteps(entry);
  if (entry.second.isOver || !subject.parser.forgetSession(entry.first()))
    return;
  hasDroppedAtStart |= prospect == NextEvents::SameAsInitial;
  deadEnds += ending == Ending::Unfinished;
  closed.add(entry.first(), prospect == NextEvents::Ended);
  open.erase(entry.first());
}

LogResult SessionFollower::resultAt(const Event &event, LogResult::Answer answer, std::string reason) const {
  LogResult own;
  own.answer = answer;
  own.file = reader.sources[event.source].name;
  own.line = event.line;
  own.column = event.column;
  own.reason = std::move(reason);
  return own;
}

/// Returns true, and records an undecided result, if the event may depend on variable values that were lost. When a
/// session is dropped and later reopened, the variables that the log had not mentioned yet revert to their initial values.
/// That is unsound if an event then mentions such a variable and the log cannot be reread.
bool SessionFollower::lacksDroppedValues(const Event &event) {
  if (!hasDroppedVariables || !(mayHaveReturned || closed.contains(event.session, /*hasEnded=*/false)))
    return false;
  ++counts.undecided;
  undecided = {event.session, resultAt(event, LogResult::Answer::Unknown, VariableNamedLate)};
  return true;
}

/// Opens a session that is new or was dropped. Rejects the event if the session had already ended.
void SessionFollower::begin(Entry &entry, const Event &event) {
  if (closed.contains(event.session, /*hasEnded=*/true)) {
    LogResult own = resultAt(event, LogResult::Answer::NoRun, "no run explains " + event.text());
    own.refusal =
        deadEnds > KeptDeadEnds ? "the session has ended or got stuck before" : "the session has ended before";
    return settle(entry, std::move(own));
  }
  bool isBack = closed.contains(event.session, /*hasEnded=*/false);
  counts.all += !isBack;
  entry.second.number = counts.all;
  mayHaveReturned |= isBack;
}

void SessionFollower::take(Event event) {
  auto [entry, isNew] = open.try_emplace(event.session);
  Session &session = entry->second;
  if (isNew)
    begin(*entry, event);
  if (session.isOver)
    return;
  session.line = event.line;
  session.column = event.column;
  session.source = event.source;
  bool isInOrder = reader.sources.size() == 1 && !event.clock;
  session.waiting.push_back(std::move(event));
  if (!isInOrder)
    return;
  if (session.waiting.size() == 1 && !subject.options.needsWholeRun())
    return advance(*entry);
  postpone(*entry);
}

/// Defers the search of a session's unsearched events to the end of the log. A pipe may never end, so there the session
/// is also searched when the pipe next pauses, and whenever its number of unsearched events has doubled.
void SessionFollower::postpone(Entry &entry) {
  if (!reader.hasPipe())
    return;
  if (!std::exchange(entry.second.isQueued, true))
    queue.push_back(&entry);
  if (isPowerOf2_64(entry.second.waiting.size()))
    seekFailure(entry, StatesInFirstRound);
}

void SessionFollower::seekFailure(Entry &entry, uint64_t mostStates) {
  LogResult own;
  search(entry.second, {.mostStates = mostStates, .isTentative = true}, own);
  if (own.exitCode() == ExitCode::Failure)
    settle(entry, std::move(own));
}

/// Returns the next event. While a pipe has none ready, searches the postponed sessions. Returns nullopt at the end of
/// the log, or if such a search rejects a session.
std::optional<Event> SessionFollower::nextEvent() {
  for (; !queue.empty(); queue.pop_front()) {
    if (std::optional<Event> event = reader.next(/*mayWait=*/false); event || reader.isAtEnd())
      return event;
    Session &session = queue.front()->second;
    session.isQueued = false;
    seekFailure(*queue.front(), StatesInFirstRound + StatesForEvent * session.waiting.size());
    if (!refused.empty())
      return std::nullopt;
  }
  return reader.next();
}

EndingClassifier &SessionFollower::endings() {
  return knownEndings ? *knownEndings : knownEndings.emplace(subject);
}

/// Counts a session that is unfinished, or for which that is unknown. `states` are the states that fit its events, and
/// are empty if there were too many. A non-null `doubt` says why some may be missing.
void SessionFollower::noteEnding(const Entry &entry, ArrayRef<NodeRef> states, const char *doubt) {
  Ending ending = states.empty() ? Ending::Unknown : endings().of(states);
  if (ending == Ending::Finished)
    return;
  if (ending == Ending::Unknown || doubt) {
    ++unknownEndings;
    return;
  }
  ++counts.unfinished;
  const Session &session = entry.second;
  unfinished[{prospects->of(states) != NextEvents::Ended, session.number, entry.first().str()}] = {
      .states = states, .line = session.line, .column = session.column, .source = session.source};
  if (unfinished.size() > FewFailures)
    unfinished.erase(std::prev(unfinished.end()));
}

/// Decides whether a session is finished, given one run that matches it. If that run is unfinished, another may be
/// finished, so all runs are searched. Without `--require-end`, that search may visit only about twice `searched` states.
void SessionFollower::noteEndingOfRun(Entry &entry, const NodeRef &end, uint64_t searched) {
  if (reader.hasFailed() || !reader.isAtEnd() || endings().of(end) == Ending::Finished)
    return;
  LogResult own;
  uint64_t most = subject.options.requiresEnd ? UINT64_MAX : 2 * searched + StatesForEvent;
  Judgement all = search(entry.second, {.hasMoreEvents = true, .mostStates = most, .isTentative = true}, own);
  noteEnding(entry, all.states, all.doubt);
}

/// Checks that the silent steps after a session's last event do not fail. Skipped with `--require-end`, which rejects
/// such a session anyway.
void SessionFollower::checkLastSteps(Entry &entry) {
  const Session &session = entry.second;
  if (LogResult own = resultAtLastEvent(session);
      !subject.options.requiresEnd && !checkPendingSteps(subject, session.states, session.doubt, own))
    settle(entry, std::move(own));
}

/// At the end of the log, checks each open session whose events have all been searched: that the silent steps after its
/// last event do not fail, and whether it is finished.
void SessionFollower::noteOpenEndings() {
  const Budget &budget = subject.lowering.theBudget();
  constexpr size_t SessionsBetweenPolls = 64;
  counts.unfinished += deadEnds - std::min<uint64_t>(deadEnds, KeptDeadEnds);
  std::vector<Entry *> left;
  for (Entry &entry : open)
    if (!entry.second.isOver && entry.second.waiting.empty())
      left.push_back(&entry);
  llvm::sort(left, hasBegunEarlier);
  Budget::Limit limit = Budget::Limit::None;
  for (auto [number, entry] : enumerate(left)) {
    if (number % SessionsBetweenPolls == 0)
      limit = budget.exceeded();
    if (limit == Budget::Limit::None) {
      checkLastSteps(*entry);
    } else {
      LogResult own;
      own.reason = budget.describe(limit);
      settle(*entry, std::move(own));
    }
    if (!entry->second.isOver)
      noteEnding(*entry, entry->second.states, entry->second.doubt);
  }
}

/// Searches the sessions that have unsearched events. One rejection decides the whole log, so all sessions are tried with
/// a state limit that grows in each iteration. Thus a hard session does not delay the others.
void SessionFollower::searchWaiting() {
  constexpr uint64_t Growth = 8;
  std::vector<Entry *> left;
  for (Entry &entry : open)
    if (!entry.second.waiting.empty())
      left.push_back(&entry);
  llvm::sort(left, hasBegunEarlier);
  const Budget &budget = subject.lowering.theBudget();
  for (uint64_t most = StatesInFirstRound; !left.empty() && refused.empty(); most *= Growth) {
    for (Entry *entry : left) {
      LogResult own;
      Judgement judgement;
      if (Budget::Limit limit = budget.exceeded(); limit != Budget::Limit::None)
        own.reason = budget.describe(limit);
      else
        judgement = search(entry->second, {.mostStates = left.size() == 1 ? UINT64_MAX : most}, own);
      if (judgement.hitStateLimit)
        continue;
      if (judgement.end)
        noteEndingOfRun(*entry, judgement.end, own.states);
      settle(*entry, std::move(own));
    }
    llvm::erase_if(left, [](const Entry *entry) { return entry->second.isOver; });
  }
  counts.undecided += left.size();
}

LogResult SessionFollower::resultAtLastEvent(const Session &session) const {
  LogResult own;
  own.answer = LogResult::Answer::NoRun;
  own.file = reader.sources[session.source].name;
  own.line = session.line;
  own.column = session.column;
  own.reason = subject.options.sessionFields.empty() ? "the run is unfinished after this event"
                                                     : "the session is unfinished after this event";
  return own;
}

std::string SessionFollower::nameOf(StringRef session) const {
  return subject.options.sessionFields.empty()
             ? ""
             : "for " + subject.options.sessionFields + " '" + truncated(session) + "', ";
}

void SessionFollower::concludeUnfinished() {
  bool isRequired = subject.options.requiresEnd;
  if (unknownEndings != 0) {
    std::string doubt = "it is not known whether " + countOf(unknownEndings, "session") + " ended: ";
    Budget::Limit limit = subject.lowering.theBudget().exceeded();
    doubt += limit == Budget::Limit::None ? "too many states fit" : subject.lowering.theBudget().describe(limit);
    if (isRequired && !undecided)
      undecided.emplace().result.reason = doubt;
    else
      result.notes.push_back(doubt);
    counts.undecided += isRequired ? unknownEndings : 0;
  }
  for (const auto &[key, session] : unfinished) {
    const std::string &name = std::get<std::string>(key);
    LogResult own = resultAtLastEvent(session);
    explainDeadEnd(subject, session.states, own);
    if (!isRequired) {
      result.notes.push_back(own.place() + ": " + nameOf(name) + own.reason +
                             (own.refusal.empty() ? "" : "; " + own.refusal));
      if (refused.empty())
        result.notes.emplace_back("--require-end rejects a log with an unfinished session");
      return;
    }
    if (refused.empty()) {
      own.allowedEvents = prospects->nextActions(session.states);
      own.lastSteps =
          shownRunTo(**find_if(session.states, [](const NodeRef &node) { return !node->violationNode; }), subject);
      append_range(own.notes, subject.parser.numberingOf(name).legend());
    }
    if (refused.size() < FewFailures)
      refused.push_back({name, std::move(own)});
  }
}

void SessionFollower::conclude() {
  concludeUnfinished();
  if (!subject.options.sessionFields.empty())
    result.sessions = counts;
  if (refused.empty() && result.error) {
    result.runs.clear();
    return concludeFromError(result);
  }
  if (refused.empty() && !undecided) {
    result.answer = LogResult::Answer::Run;
    if (subject.options.explain && counts.all > ShownRuns)
      result.notes.push_back("only the runs of " + countOf(ShownRuns, "session") + " are shown");
    return;
  }
  Failure &first = refused.empty() ? *undecided : refused.front();
  LogResult whole = std::exchange(result, std::move(first.result));
  if (first.session)
    result.reason.insert(0, nameOf(*first.session));
  result.events = whole.events;
  result.ignored = whole.ignored;
  result.states = whole.states;
  result.sessions = whole.sessions;
  if (result.sessions)
    result.sessions->first = first.session;
  append_range(result.notes, whole.notes);
  for (const Failure &other : ArrayRef(refused).drop_front(refused.empty() ? 0 : 1))
    result.notes.push_back("also " + other.result.place() + ": " + nameOf(*other.session) + other.result.reason);
  if (whole.error)
    result.notes.push_back("the log was not read to its end: " + whole.error->message);
}

bool SessionFollower::run() {
  bool isInOrder = reader.sources.size() == 1;
  while (std::optional<Event> event = nextEvent()) {
    if (!keepVariablesOf(*event))
      return false;
    if (lacksDroppedValues(*event))
      break;
    isInOrder &= !event->clock;
    take(std::move(*event));
    if (!refused.empty() && reader.hasPipe())
      break;
  }
  if (reader.isAtEnd() && !reader.hasFailed())
    noteOpenEndings();
  if (!result.error || isInOrder) // In a partial order, an unread event may precede the read ones.
    searchWaiting();
  conclude();
  return true;
}

bool followSessions(Subject &subject, LogReader &reader, LogResult &result) {
  return SessionFollower(subject, reader, result).run();
}

} // namespace tenon::logs
