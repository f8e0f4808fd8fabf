//===- Events.h - Parsing log records into events of the model ------------===//

#ifndef TENON_LIB_SERVICES_LOGS_EVENTS_H
#define TENON_LIB_SERVICES_LOGS_EVENTS_H

#include "EventKinds.h"
#include "Fields.h"
#include "LogTime.h"
#include "Records.h"
#include "StrayFields.h"

namespace tenon::logs {

struct Event {
  const EventKind *kind = nullptr;
  struct ActionMatch {
    const ActionCandidate *candidate;
    ScalarValues message;
  };
  llvm::SmallVector<ActionMatch, 1> matches;
  std::string unmatchedValues; ///< The event's values as text, if no action matches them.
  std::string
      numberLegend; ///< Explains the numbers that `--number` gave to this event's strings, as in `2 is "Task-9"`.
  std::string session;
  SlotValues loggedState;
  std::optional<ParsedTime> time;
  std::optional<std::vector<uint64_t>> vectorClock;
  uint32_t sourceIndex = 0;
  uint32_t column = 0; ///< 0 unless the event is an array element within its record.
  uint64_t line = 0;
  uint64_t rank = 0;                       ///< The event's position in one linearization of the partial order.
  std::vector<uint32_t> predecessorCounts; ///< For each chain of the EventOrder, how many of its events must precede
                                           ///< this one. Set only with clocks or times.

  std::string text() const;
};

/// Statistics on how much of a log was actually checked.
struct LogStatistics {
  uint64_t comparedValueCount = 0,
           wildcardNullCount =
               0; ///< The numbers of scalar values that were compared, and of nulls that matched any value.
  uint64_t incompleteEventCount = 0; ///< The number of events that lack a value or a result that the model has.
  uint64_t missingOptionalCount = 0; ///< The number of events that omit a value whose type in the model is an option.
  uint64_t unmatchedTextCount = 0;   ///< The number of events whose lines have text that the pattern did not match.
  std::string firstUnmatchedText;
  NameSample unreadFields, unknownActions;
  StrayFields strayFields;

  /// The first place in the log that may have been misread. It turns the answer "accepted" into "unknown".
  struct Misreading {
    std::string reason;
    std::optional<std::string> file = {}; ///< The file and line, which the LogReader fills in.
    uint64_t line = 0;
  };
  std::optional<Misreading> possibleMisreading;
  void reportPossibleMisreading(const llvm::Twine &reason) {
    if (!possibleMisreading)
      possibleMisreading = Misreading{reason.str()};
  }
};

class EventParser {
public:
  EventParser(const Rules &table, const Model &source)
      : rules(table), model(source), kinds(table, source), stateReader(table) {
    ignoredKind.isIgnored = true;
  }

  /// Applies the options. Fails for a malformed option, and for an unlogged action that the model does not have.
  llvm::Error configure(const FollowOptions &options);
  /// Resets the statistics and the sessions. With `isAgain`, the same log is being reread, and the numbers that
  /// `--number` has assigned are kept unless the log has sessions.
  void beginLog(bool isAgain = false);
  /// Parses an event, filling in the members of Event up to `vectorClock`. For an ignored event, sets only the kind. If
  /// the action's path leads into an empty array, there is no event, and the kind stays null.
  llvm::Error parse(const llvm::json::Value &record, const Element &element, Event &event);
  /// Returns true if text that was not parsed as a record seems to contain an event. That is, apart from color codes, a
  /// model action follows the action field's name (as in `action=open`), or a `--pattern` matches up to its action
  /// group.
  bool seemsToContainEvent(llvm::StringRef text);
  /// Returns the numbers that `--number` has given to a session's strings. A log without sessions is the session "".
  Numbering &numberingOf(llvm::StringRef session) { return sessionDataOf(session).numbering; }
  /// Discards the data of a session. Returns false instead if the session is a Jepsen history with a pending call.
  bool forgetSession(llvm::StringRef session);

  Fields fields;
  LogStatistics statistics;
  RecordFormats formats;
  ParsedTime clockSkew;

private:
  struct SessionData {
    Numbering numbering;
    /// For a Jepsen history, the process that occupies each slot (an index for concurrent calls). A call with an
    /// unknown outcome occupies its slot forever.
    std::vector<std::optional<int64_t>> processOfJepsenSlot = {};
  };
  using LoggedValues = llvm::SmallVector<LoggedValue, 4>;

  SessionData &sessionDataOf(llvm::StringRef session);
  bool isIgnored(llvm::StringRef who, llvm::StringRef action) const;
  llvm::Expected<std::string> readAction(const llvm::json::Value &record);
  bool isEventName(llvm::StringRef name);
  bool beginsLikeEvent(llvm::StringRef text);
  bool hasActionAfterKey(llvm::StringRef text);
  llvm::Error readSession(Event &event);
  llvm::Error assignJepsenSlot(const llvm::json::Object &operation, SessionData &memory);
  llvm::Error readKind(llvm::StringRef action, Event &event);
  LoggedValues readArgumentsByName(const EventKind &kind, LoggedValue object);
  LoggedValues readArguments(const EventKind &kind, LoggedValue &result);
  llvm::Error findActionMatches(llvm::ArrayRef<LoggedValue> values, LoggedValue result, Event &event);
  void countComparedValues(const llvm::json::Value *value);
  llvm::Error readValues(Event &event);
  llvm::Error readState(Event &event);
  llvm::Error readTimestamp(Event &event);
  llvm::Error readClock(Event &event);
  bool fitsAsValues(const llvm::json::Value &value, const EventKind &kind);
  StrayFields::Fit fitOfUnreadField(const UnreadField &field, StrayFields::Part part, const EventKind &kind);
  void recordNestedUnreadFields(const UnreadField &outer, StrayFields::MissingParts lacks, const EventKind &kind);
  void recordUnreadFields(const EventKind &kind);

  const Rules &rules;
  const Model &model;
  EventKinds kinds;
  EventKind ignoredKind;
  ValueReader valueReader;
  StateReader stateReader;
  std::vector<NameParts> ignoredNames;
  std::vector<std::string> rawIgnoreOptions;
  std::vector<std::string> actionKeys;
  std::vector<LinePattern> prefixPatterns; ///< The regular expressions of `--pattern`, each cut off after the group
                                           ///< that captures the action.
  /// True if the event that was read last lacks some values, or its result.
  bool lacksValues = false, lacksResult = false;
  bool numbersNames = false;
  ValuesByRange specialValues;
  llvm::StringMap<SessionData> sessions;
  llvm::StringMap<size_t> clockIndexByNode;
  std::optional<ParsedTime::Form> formOfTimes;
};

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_EVENTS_H
