//===- Sessions.cpp - One run for each value of a member ------------------===//

#include "Sessions.h"

#include "Judge.h"
#include "Prospects.h"

#include "tenon/Support/Plural.h"

#include "llvm/Support/xxhash.h"

using namespace llvm;

namespace tenon::logs {

namespace {

/// Remembers the hashes of the last sessions that were dropped, in bounded memory.
class ClosedSessions {
public:
  static constexpr size_t Generation = 180'000;

  void add(StringRef name, bool hasEnded) {
    if (recent.size() == Generation) {
      hasLostEnds |= any_of(older, [](uint64_t entry) { return entry % 2 != 0; });
      older.clear();
      std::swap(older, recent);
    }
    recent.insert(entryOf(name, hasEnded));
  }
  bool contains(StringRef name, bool hasEnded) const {
    uint64_t entry = entryOf(name, hasEnded);
    return recent.contains(entry) || older.contains(entry);
  }

  bool hasLostEnds = false;

private:
  /// The highest bit stays clear, because a DenseSet reserves its greatest keys.
  static uint64_t entryOf(StringRef name, bool hasEnded) { return xxh3_64bits(name) / 4 * 2 + hasEnded; }

  DenseSet<uint64_t> recent, older;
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
    std::vector<Event> waiting; ///< These events come behind the states, and have not been searched.
    const char *doubt = nullptr;
    bool isOver = false; ///< It has an answer that no later event changes.
    bool isQueued = false;
  };
  using Entry = StringMapEntry<Session>;
  struct Failure {
    std::string session;
    LogResult result;
  };

  static constexpr size_t FewFailures = 10, ShownRuns = 100;
  static constexpr uint64_t StatesForEvent = 1000, StatesInFirstRound = 25'000;

  bool keepVariablesOf(const Event &event);
  void take(Event event);
  void advance(Entry &entry);
  void postpone(Entry &entry);
  void seekFailure(Entry &entry, uint64_t mostStates);
  std::optional<Event> nextEvent();
  Judgement search(Session &session, Stretch stretch, LogResult &own);
  void settle(Entry &entry, LogResult own);
  void searchWaiting();
  void conclude();

  Subject &subject;
  LogReader &reader;
  LogResult &result;
  std::optional<Prospects> prospects;
  StringMap<Session> open;
  std::deque<Entry *> queue; ///< These have waiting events from a pipe that no search has seen. They stay in `open`.
  ClosedSessions closed;
  LogResult::Sessions counts;
  std::vector<Failure> refused;
  std::optional<Failure> undecided;
};

} // namespace

/// States that differ in a variable have been merged as long as no event had named it.
bool SessionFollower::keepVariablesOf(const Event &event) {
  if (event.state.empty())
    return true;
  BitVector named(subject.rules.width);
  for (auto [slot, value] : event.state)
    named.set(slot);
  if (!subject.keep(named))
    return true;
  if (result.states != 0 && reader.rewind())
    return false;
  prospects.emplace(subject);
  for (Entry &entry : open)
    if (!entry.second.states.empty())
      entry.second.doubt = NamedLate;
  return true;
}

Judgement SessionFollower::search(Session &session, Stretch stretch, LogResult &own) {
  EventOrder order(session.waiting, subject.parser.skew.time);
  stretch.from = session.states;
  stretch.doubt = session.doubt;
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
  result.isAfterTranslation |= own.isAfterTranslation;
  for (LoggedRun &shown : own.runs) {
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
  Judgement judgement = search(session, {.goesOn = true, .mostStates = StatesForEvent}, own);
  if (judgement.isTooLarge)
    return postpone(entry);
  if (own.answer != LogResult::Answer::Run)
    return settle(entry, std::move(own));
  result.events += own.events;
  session.waiting = std::vector<Event>();
  session.states = std::move(judgement.states);
  session.doubt = judgement.doubt;
  Prospects::Kind prospect = session.doubt ? Prospects::Unknown : prospects->of(session.states);
  if (prospect != Prospects::Unknown && subject.parser.forget(entry.first())) {
    closed.add(entry.first(), prospect == Prospects::Ended);
    open.erase(entry.first());
  }
}

void SessionFollower::take(Event event) {
  auto [entry, isNew] = open.try_emplace(event.session);
  Session &session = entry->second;
  if (isNew && closed.contains(event.session, /*hasEnded=*/true)) {
    LogResult own;
    own.answer = LogResult::Answer::NoRun;
    own.file = reader.sources[event.source].name;
    own.line = event.line;
    own.column = event.column;
    own.reason = "no run explains " + event.text();
    own.refusal = "the session has ended before";
    return settle(*entry, std::move(own));
  }
  if (isNew) {
    counts.all += !closed.contains(event.session, /*hasEnded=*/false);
    session.number = counts.all;
  }
  if (session.isOver)
    return;
  bool isInOrder = reader.sources.size() == 1 && !event.clock;
  session.waiting.push_back(std::move(event));
  if (!isInOrder)
    return;
  if (session.waiting.size() == 1 && !subject.options.needsWholeRun())
    return advance(*entry);
  postpone(*entry);
}

/// Waiting events are searched at the end of the log. But a pipe may never end, and not even pause.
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

/// The pauses of a pipe go to the waiting events. There is no next event if one of these is refused.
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

/// One refusal decides the log. So the sessions get more and more states in rounds, and a hard one holds up no other.
void SessionFollower::searchWaiting() {
  constexpr uint64_t Growth = 8;
  std::vector<Entry *> left;
  for (Entry &entry : open)
    if (!entry.second.waiting.empty())
      left.push_back(&entry);
  llvm::sort(left, [](const Entry *a, const Entry *b) {
    return std::pair(a->second.number, a->first()) < std::pair(b->second.number, b->first());
  });
  const Budget &budget = subject.lowering.theBudget();
  for (uint64_t most = StatesInFirstRound; !left.empty() && refused.empty(); most *= Growth) {
    for (Entry *entry : left) {
      LogResult own;
      if (Budget::Limit limit = budget.exceeded(); limit != Budget::Limit::None)
        own.reason = budget.describe(limit);
      else if (search(entry->second, {.mostStates = left.size() == 1 ? UINT64_MAX : most}, own).isTooLarge)
        continue;
      settle(*entry, std::move(own));
    }
    llvm::erase_if(left, [](const Entry *entry) { return entry->second.isOver; });
  }
  counts.undecided += left.size();
}

void SessionFollower::conclude() {
  result.sessions = counts;
  if (refused.empty() && result.error) {
    result.runs.clear();
    return concludeFromError(result);
  }
  if (refused.empty() && !undecided) {
    result.answer = LogResult::Answer::Run;
    if (subject.options.explain && counts.all > ShownRuns)
      result.notes.push_back("only the runs of " + countOf(ShownRuns, "session") + " are shown");
    if (closed.hasLostEnds)
      result.notes.push_back("the name of a session that had ended counted as new after " +
                             std::to_string(ClosedSessions::Generation) + " other sessions or more");
    return;
  }
  auto nameOf = [&](const Failure &one) { return "for " + subject.options.by + " '" + shortened(one.session) + "', "; };
  Failure &first = refused.empty() ? *undecided : refused.front();
  LogResult whole = std::exchange(result, std::move(first.result));
  result.reason.insert(0, nameOf(first));
  result.events = whole.events;
  result.ignored = whole.ignored;
  result.states = whole.states;
  result.sessions = counts;
  result.sessions->first = first.session;
  append_range(result.notes, whole.notes);
  for (const Failure &other : ArrayRef(refused).drop_front(refused.empty() ? 0 : 1))
    result.notes.push_back("also " + other.result.place() + ": " +
                           nameOf(other) + other.result.reason);
  if (whole.error)
    result.notes.push_back("the log was not read to its end: " + whole.error->message);
}

bool SessionFollower::run() {
  bool isInOrder = reader.sources.size() == 1;
  while (std::optional<Event> event = nextEvent()) {
    if (!keepVariablesOf(*event))
      return false;
    isInOrder &= !event->clock;
    take(std::move(*event));
    if (!refused.empty() && reader.hasPipe())
      break;
  }
  if (!result.error || isInOrder) // Otherwise an event that was not read may come before those that were.
    searchWaiting();
  conclude();
  return true;
}

bool followSessions(Subject &subject, LogReader &reader, LogResult &result) {
  return SessionFollower(subject, reader, result).run();
}

} // namespace tenon::logs
