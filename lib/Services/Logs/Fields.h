//===- Fields.h - Which field of a record says what -----------------------===//

#ifndef TENON_LIB_SERVICES_LOGS_FIELDS_H
#define TENON_LIB_SERVICES_LOGS_FIELDS_H

#include "Csv.h"
#include "Elements.h"
#include "JsonValues.h"

#include "tenon/Services/Logs/Follow.h"

#include "llvm/ADT/DenseSet.h"
#include "llvm/ADT/SmallPtrSet.h"

namespace tenon::logs {

struct EventKind;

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

/// A field of a record that nothing has looked at.
struct UnreadField {
  std::string path;
  const llvm::json::Value &value;
  bool isBehindIndex; ///< It lies in an element that a path names by its number.
};

/// An array of which the paths name only some elements.
struct PartlyReadArray {
  std::string path;        ///< It is empty if the record itself is the array.
  std::string firstUnread; ///< As in `spans.1`.
  std::string wholePath;   ///< If the action lies in it, this path would read the actions of all elements.
};

/// Finds the parts of an event in a record, as `--field` says, and remembers which fields it has looked at.
///
/// If paths have stars, an event is an element of the record. A path without a star that an option gives is then tried
/// first in the record, and a usual name first in the element.
class Fields {
public:
  enum Name { Who, Action, Values, Result, State, Clock, Time, Session, NameCount };

  /// It fails for a field that is malformed, or that names neither a part of an event nor one of the parameters, and
  /// for stars in arrays that do not lie within each other.
  llvm::Error configure(const FollowOptions &options, const std::set<std::string> &parameters);
  void beginLog();
  /// The steps up to the last star of any path. There are none without stars.
  const NameParts &pathToElements() const { return toElements; }
  /// Has to be called before the elements of each record.
  void beginRecord() { walked.clear(); }
  /// The calls below are about this record, and about this element of it.
  void begin(const llvm::json::Value &next, const Element &element);

  /// Whether the action would lie in an element of an array that is empty, so that there is no event.
  bool lacksEvent();
  /// Counts the fields as read that only say whose an event is, and when it happens.
  void readWhoAndWhen();
  /// Takes back that a field was read, unless it is one of those.
  void leaveUnread(const llvm::json::Value *value);
  /// Whether the record is an operation in a history of Jepsen. Its parts have other names there.
  bool isHistory() const { return hasHistoryForm; }
  /// Gives such a record the field `slot`.
  void setSlot(int64_t number) { slot = number; }
  /// There is an entry for each field that the part is made of, also if the record lacks it.
  llvm::SmallVector<LoggedValue, 4> all(Name name);
  LoggedValue one(Name name);
  /// The fields that are not null, joined with dots.
  std::optional<std::string> text(Name name);
  /// The field for a parameter, unless it has been read as something else.
  LoggedValue parameter(llvm::StringRef name);
  /// The variables of `--field state.NAME=PATH` that the record has.
  std::vector<std::pair<llvm::StringRef, LoggedValue>> variables();
  /// Visits the fields that no call has returned. Those around the element are visited only for the first event of each
  /// kind within them, unless the kind is null.
  void visitUnread(const EventKind *kind, llvm::function_ref<void(const UnreadField &)> visit);
  /// Those that this log has had so far.
  llvm::ArrayRef<PartlyReadArray> partlyReadArrays() const { return partlyRead; }

  /// The actions in the elements of this record's arrays that the path to the action passes over.
  llvm::ArrayRef<const llvm::json::Value *> passedActions() const { return actionsPassed; }
  /// Whether a field of this name, at any depth of the record, may have been read.
  bool mayHaveRead(llvm::StringRef key);
  /// The names behind which an action stands in the text of a record.
  std::vector<std::string> actionKeys() const;

  /// Whether `--field` names this parameter, or this variable as `state.NAME`.
  bool isGiven(llvm::StringRef name) const { return others.contains(std::string_view(name)); }
  bool isGiven(Name name) const { return parts[name].isGiven; }
  bool isOff(Name name) const { return parts[name].paths.empty(); }
  bool isNumbered(llvm::StringRef name) const { return llvm::is_contained(numbered, name); }
  /// The names that these paths ask of the header of a table.
  CsvColumns columns();
  /// Whether the path to the action begins with an index.
  bool readsArrays() const;
  std::string pathsOf(Name name) const;
  const std::string &pathOf(Name name, size_t position) const { return parts[name].paths[position].text; }
  /// Notes that an event has lacked this part, although the model has it.
  void noteLack(Name name) { parts[name].wasLacking = true; }
  /// The paths of `--field` that an event of this log has lacked, and that none of its lines has.
  std::vector<std::string> missedInLog() const;
  /// The paths of `--field` in the call itself that no line of any log has had.
  std::vector<std::string> missedInAllLogs() const;

private:
  struct Path {
    std::string text;
    NameParts steps;
    bool isNumbered = false, isUsual = false, isInLog = false, isInSomeLog = false;
    size_t stars = 0, behindStars = 0; ///< How many it has, and the position of the step behind the last.
    /// For each step, the least index that no path has in its place. An array with that index is read in part.
    std::vector<size_t> firstUnnamed = {};
  };
  struct Field {
    std::vector<Path> paths;
    bool isGiven = false, isOfModel = false, wasLacking = false;
  };

  static Path pathAlong(llvm::StringRef text, NameParts steps);
  Field fieldOf(llvm::StringRef name, llvm::StringRef paths) const;
  std::vector<Path *> allPaths();
  llvm::Error findElements();
  void findUnnamedIndices();
  void notePartlyRead(const Path &path, size_t step, const llvm::json::Value &whole);
  const llvm::json::Value *lookUpFrom(const llvm::json::Value &start, const Path &path, size_t firstStep);
  const llvm::json::Value *lookUp(const Path &path);
  LoggedValue read(Path &path);
  void visitUnreadIn(const llvm::json::Value &outer, const std::string &prefix, bool isBehindIndex,
                     llvm::function_ref<void(const UnreadField &)> visit) const;

  std::array<Field, NameCount> parts, usual, ofHistories;
  std::map<std::string, Field, std::less<>> others; ///< Those for parameters and variables.
  std::vector<Field *> given;
  std::vector<std::string> numbered;
  NameParts toElements;
  std::vector<Path> toArrays; ///< For each star, the path to its array.
  std::vector<PartlyReadArray> partlyRead;

  const llvm::json::Value *record = nullptr;
  llvm::ArrayRef<const llvm::json::Value *> elements;                             ///< As Element::values.
  llvm::DenseSet<std::pair<const llvm::json::Value *, const EventKind *>> walked; ///< By visitUnread(), in this record.
  bool hasHistoryForm = false, isEmptyArray = false;
  llvm::json::Value slot = nullptr;
  llvm::SmallPtrSet<const llvm::json::Value *, 16> taken;
  llvm::SmallVector<const llvm::json::Value *, 8> entered; ///< A path has led through these.
  llvm::SmallVector<const llvm::json::Value *, 0> actionsPassed;
  llvm::SmallVector<const llvm::json::Value *, 2> passed; ///< The arrays that the elements lie in.
};

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_FIELDS_H
