//===- Events.h - What a record of a log asks of the model ----------------===//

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
  struct Way {
    const Reading *reading;
    Numbers message;
  };
  llvm::SmallVector<Way, 1> ways;
  std::string unmatched; ///< If there is no way, these are its values.
  std::string originals; ///< What its numbers stand for.
  std::string session;
  SlotValues state;
  std::optional<WrittenTime> time;
  std::optional<std::vector<uint64_t>> clock;
  uint32_t source = 0;
  uint32_t column = 0; ///< It is 0 unless the event is an element of its record.
  uint64_t line = 0;
  uint64_t rank = 0;           ///< Its position in one sequence of all events that keeps their order.
  std::vector<uint32_t> needs; ///< With clocks or times, so many events of each chain come before it.

  std::string text() const;
};

/// How much of a log has been looked at.
struct LogTally {
  uint64_t compared = 0, nulls = 0; ///< These count the single values of the log.
  uint64_t incomplete = 0;          ///< So many events lack a value or a result that the model has.
  uint64_t lackedOptions = 0;       ///< So many lack one that could be `none`.
  uint64_t uncovered = 0;           ///< So many have text in their lines that their pattern has not matched.
  std::string firstUncovered;
  FewNames unread, otherActions;
  StrayFields strays;

  /// The first place that keeps the log from being accepted, because it may not have been read as it was meant.
  struct Doubt {
    std::string reason;
    std::optional<std::string> file = {}; ///< The LogReader fills in the place.
    uint64_t line = 0;
  };
  std::optional<Doubt> doubt;
  void addDoubt(const llvm::Twine &reason) {
    if (!doubt)
      doubt = Doubt{reason.str()};
  }
};

class EventParser {
public:
  EventParser(const Rules &table, const Model &source)
      : rules(table), model(source), kinds(table, source), states(table) {
    ignoredKind.isIgnored = true;
  }

  /// It fails for a malformed option, and for an unlogged action that the model does not have.
  llvm::Error configure(const FollowOptions &options);
  /// Starts the tally and the sessions anew. The numbers of a log without sessions stay if it `isAgain` the same.
  void beginLog(bool isAgain = false);
  /// Fills in the members up to the clock. Of an event that is ignored, it reads only the kind. An empty array that
  /// would hold the action gives no event, and leaves the kind null.
  llvm::Error parse(const llvm::json::Value &record, const Element &element, Event &event);
  /// Whether text that is no record holds an event all the same. Apart from its colors, it has an action of the model
  /// behind the name of that field, or matches a pattern as far as its action.
  bool holdsEvent(llvm::StringRef text);
  /// A log without sessions has one with an empty name.
  Numbering &numberingOf(llvm::StringRef session) { return memoryOf(session).numbering; }
  /// Forgets the numbers of a session, and returns false instead if a call of its history is open.
  bool forget(llvm::StringRef session);

  Fields fields;
  LogTally tally;
  RecordForms forms;
  WrittenTime skew;

private:
  struct SessionMemory {
    Numbering numbering;
    /// The process that holds each slot of a history. A call without an outcome holds its slot for ever.
    std::vector<std::optional<int64_t>> slots = {};
  };
  using LoggedValues = llvm::SmallVector<LoggedValue, 4>;

  SessionMemory &memoryOf(llvm::StringRef session);
  bool isIgnored(llvm::StringRef who, llvm::StringRef action) const;
  llvm::Expected<std::string> readAction(const llvm::json::Value &record);
  bool isEventName(llvm::StringRef name);
  bool beginsLikeEvent(llvm::StringRef text);
  bool hasKeyedAction(llvm::StringRef text);
  llvm::Error readSession(Event &event);
  llvm::Error assignSlot(const llvm::json::Object &operation, SessionMemory &memory);
  llvm::Error readKind(llvm::StringRef action, Event &event);
  LoggedValues valuesByName(const EventKind &kind, LoggedValue object);
  LoggedValues valuesOf(const EventKind &kind, LoggedValue &result);
  llvm::Error findWays(llvm::ArrayRef<LoggedValue> values, LoggedValue result, Event &event);
  void count(const llvm::json::Value *value);
  llvm::Error readValues(Event &event);
  llvm::Error readState(Event &event);
  llvm::Error readTimeOf(Event &event);
  llvm::Error readClock(Event &event);
  bool fitsAsValues(const llvm::json::Value &value, const EventKind &kind);
  StrayFields::Fit fitOf(const UnreadField &field, StrayFields::Part part, const EventKind &kind);
  void noteMembers(const UnreadField &outer, StrayFields::Lacks lacks, const EventKind &kind);
  void noteUnread(const EventKind &kind);

  const Rules &rules;
  const Model &model;
  EventKinds kinds;
  EventKind ignoredKind;
  ValueReader reader;
  StateReader states;
  std::vector<NameParts> ignored;
  std::vector<std::string> ignoredLists;
  std::vector<std::string> actionKeys;
  std::vector<LinePattern> beginnings;           ///< The patterns as far as their actions.
  bool lacksValues = false, lacksResult = false; ///< These are about the event that was read last.
  bool isNumbering = false;
  ValuesByRange special;
  llvm::StringMap<SessionMemory> sessions;
  llvm::StringMap<size_t> nodes;
  std::optional<WrittenTime::Form> formOfTimes;
};

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_EVENTS_H
