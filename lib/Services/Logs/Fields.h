//===- Fields.h - Which field of a record says what -----------------------===//

#ifndef TENON_LIB_SERVICES_LOGS_FIELDS_H
#define TENON_LIB_SERVICES_LOGS_FIELDS_H

#include "JsonValues.h"

#include "tenon/Services/Logs/Follow.h"

#include "llvm/ADT/SmallPtrSet.h"

namespace tenon::logs {

/// Keeps the first few of any number of names.
class FewNames {
public:
  void add(llvm::StringRef name);
  /// As in `'a', 'b', ...`.
  std::string text() const;

  std::set<std::string, std::less<>> names;

private:
  bool hasMore = false;
};

/// Finds the parts of an event in a record, as `--field` says, and remembers which members it has looked at.
class Fields {
public:
  enum Name { Who, Action, Values, Result, State, Clock, Time, Session, NameCount };

  /// It fails for a field that is malformed, or that names neither a part of an event nor one of the parameters.
  llvm::Error configure(const FollowOptions &options, const std::set<std::string> &parameters);
  void beginLog();
  /// The calls below are about this record.
  void begin(const llvm::json::Value &next);

  /// Whether the record is an operation in a history of Jepsen. Its parts have other names there.
  bool isHistory() const { return hasHistoryForm; }
  /// Gives such a record the member `slot`.
  void setSlot(int64_t number) { slot = number; }
  /// There is an entry for each member that the part is made of, also if the record lacks it.
  llvm::SmallVector<LoggedValue, 4> all(Name name);
  LoggedValue one(Name name);
  /// The members that are not null, joined with dots.
  std::optional<std::string> text(Name name);
  /// The member for a parameter, unless it has been read as something else.
  LoggedValue parameter(llvm::StringRef name);
  /// The variables of `--field state.NAME=PATH` that the record has.
  std::vector<std::pair<llvm::StringRef, LoggedValue>> variables();
  /// Visits the members that no call has returned, with their paths.
  void visitUnread(llvm::function_ref<void(llvm::StringRef, const llvm::json::Value &)> visit) const;

  bool isGiven(Name name) const { return parts[name].isGiven; }
  bool isOff(Name name) const { return parts[name].paths.empty(); }
  bool isNumbered(llvm::StringRef member) const { return llvm::is_contained(numbered, member); }
  /// Whether the path to the action begins with an index.
  bool readsArrays() const;
  std::string pathsOf(Name name) const;
  const std::string &pathOf(Name name, size_t position) const { return parts[name].paths[position].text; }
  /// Notes that an event has lacked this part, although the model has it.
  void noteLack(Name name) { parts[name].wasLacking = true; }
  /// The members of `--field` that an event of this log has lacked, and that none of its lines has.
  std::vector<std::string> missedInLog() const;
  /// The members of `--field` in the call itself that no line of any log has had.
  std::vector<std::string> missedInAllLogs() const;

private:
  struct Path {
    std::string text;
    NameParts steps;
    bool isNumbered = false, isInLog = false, isInSomeLog = false;
  };
  struct Field {
    std::vector<Path> paths;
    bool isGiven = false, isOfModel = false, wasLacking = false;
  };

  Field fieldOf(llvm::StringRef name, llvm::StringRef paths) const;
  const llvm::json::Value *lookUp(const Path &path);
  LoggedValue read(Path &path);
  void visitUnreadIn(const llvm::json::Value &outer, llvm::StringRef prefix,
                     llvm::function_ref<void(llvm::StringRef, const llvm::json::Value &)> visit) const;

  std::array<Field, NameCount> parts, usual, ofHistories;
  std::map<std::string, Field, std::less<>> others; ///< Those for parameters and variables.
  std::vector<Field *> given;
  std::vector<std::string> numbered;

  const llvm::json::Value *record = nullptr;
  bool hasHistoryForm = false;
  llvm::json::Value slot = nullptr;
  llvm::SmallPtrSet<const llvm::json::Value *, 16> taken;
  llvm::SmallVector<const llvm::json::Value *, 8> entered; ///< A path has led through these.
};

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_FIELDS_H
