//===- Events.h - What a line of a log asks of the model ------------------===//

#ifndef TENON_LIB_SERVICES_LOGS_EVENTS_H
#define TENON_LIB_SERVICES_LOGS_EVENTS_H

#include "JsonValues.h"

#include "tenon/Services/Logs/Follow.h"

namespace tenon::logs {

/// An action that the names in an event can stand for.
struct Reading {
  const NamedAction *action = nullptr;
  llvm::ArrayRef<std::string> indices; ///< The end of its label, which the first values have to match.
  std::vector<uint32_t> rules;
  size_t fewestValues = 0; ///< With fewer, the event means a shorter label.
};

/// What all events with the same `who` and `action` have in common.
struct EventKind {
  std::string who, action;
  std::vector<Reading> readings;
  std::string prefix; ///< What stands before the action in its labels, if that is the same in all.
  std::string owner;  ///< The component whose variables a short name in `state` means first.
  bool isIgnored = false;
  std::vector<uint32_t> leaders; ///< Those of its rules.
  /// If it has one leader, these are the locations of its rules, and those from which unseen steps lead there.
  llvm::BitVector sources, approaches;
};

struct Event {
  const EventKind *kind = nullptr;
  struct Way {
    const Reading *reading;
    Numbers message;
  };
  llvm::SmallVector<Way, 1> ways;
  std::string unmatched; ///< If there is no way, these are its values.
  SlotValues state;
  std::optional<std::vector<uint64_t>> clock;
  uint32_t source = 0;
  uint64_t line = 0;
  uint64_t rank = 0;           ///< Its position in one sequence of all events that keeps their order.
  std::vector<uint32_t> needs; ///< With clocks, so many events of each chain come before it.

  std::string text() const;
};

class EventParser {
public:
  explicit EventParser(const Rules &table) : rules(table), states(table) {}

  /// It fails for a malformed field, and for an unlogged action that the model does not have.
  llvm::Error configure(const FollowOptions &options);
  /// Fills in the members up to the clock. Of an event that is ignored, it reads only the kind.
  llvm::Error parse(const llvm::json::Value &line, Event &event);
  /// The paths of `--field` at which no line has had a value so far.
  std::vector<std::string> missedPaths() const;

private:
  enum Field { Who, Name, Values, Result, State, Clock, FieldCount };

  /// It is null if the member is missing or null.
  const llvm::json::Value *member(const llvm::json::Value &line, Field field);
  llvm::Error resolve(EventKind &kind) const;
  void complete(EventKind &kind) const;
  llvm::Error unknownAction(llvm::StringRef name, llvm::StringRef advice) const;
  llvm::Error readClock(const llvm::json::Value &clock, std::vector<uint64_t> &counts);

  const Rules &rules;
  StateReader states;
  std::array<NameParts, FieldCount> paths;
  std::array<bool, FieldCount> isAwaited{};
  std::vector<NameParts> ignored;
  llvm::StringMap<EventKind> kinds;
  llvm::StringMap<size_t> nodes;
};

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_EVENTS_H
