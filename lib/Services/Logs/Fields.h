//===- Fields.h - Mapping the fields of a record to the parts of an event -===//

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
class NameSample {
public:
  void add(llvm::StringRef name);
  /// Returns the names as `'a', 'b', ...`.
  std::string text() const;

  std::set<std::string, std::less<>> names;

private:
  bool hasMore = false;
};

/// A field of a record that was never read.
struct UnreadField {
  std::string path;
  const llvm::json::Value &value;
  bool isInIndexedElement; ///< True if the field is in an array element that a path names by index.
};

/// An array of which the paths name only some elements.
struct PartlyReadArray {
  std::string path;         ///< Empty if the record itself is the array.
  std::string firstUnread;  ///< The path of the first unread element, such as `spans.1`.
  std::string wildcardPath; ///< The path that would read the actions of all elements, if the array holds the action.
};

/// Finds the parts of an event in a record, as `--field` says, and remembers which fields it has read.
///
/// If paths have stars, each event is an array element within the record. A starless path from an option is then looked
/// up first in the record, and a default field name first in the element.
class Fields {
public:
  enum Name { Who, Action, Values, Result, State, Clock, Time, Session, NameCount };

  /// Applies the options. Fails for a field that is malformed, or that names neither a part of an event nor one of the
  /// `parameters`, and for stars in arrays that are not nested in each other.
  llvm::Error configure(const FollowOptions &options, const std::set<std::string> &parameters);
  void beginLog();
  /// Returns the path steps up to the last star of any path. Empty if there are no stars.
  const NameParts &pathToElements() const { return elementPath; }
  /// Must be called before the elements of each record.
  void beginRecord() { visitedForKind.clear(); }
  /// Selects the record and the element that the calls below refer to.
  void begin(const llvm::json::Value &next, const Element &element);

  /// Returns true if the action would be in an element of an empty array, so that there is no event.
  bool lacksEvent();
  /// Marks the fields Who, Clock, Time and Session as read.
  void markContextFieldsRead();
  /// Marks a field as unread again, unless markContextFieldsRead() covers it.
  void leaveUnread(const llvm::json::Value *value);
  /// Returns true if the record is an operation of a Jepsen history, whose fields have other names.
  bool isHistory() const { return hasHistoryForm; }
  /// Sets the synthetic field `slot` of a Jepsen record.
  void setSlot(int64_t number) { slot = number; }
  /// Returns one entry for each field that makes up this part, even if the record lacks the field.
  llvm::SmallVector<LoggedValue, 4> all(Name name);
  LoggedValue one(Name name);
  /// Returns the part's non-null fields, joined with dots.
  std::optional<std::string> text(Name name);
  /// Returns the field for a parameter, unless it has been read as something else.
  LoggedValue parameter(llvm::StringRef name);
  /// Returns the variables of `--field state.NAME=PATH` that the record has.
  std::vector<std::pair<llvm::StringRef, LoggedValue>> variables();
  /// Visits the fields that no call has returned. Fields outside the element are visited only for the first event of
  /// each kind that they enclose, unless `kind` is null.
  void visitUnread(const EventKind *kind, llvm::function_ref<void(const UnreadField &)> visit);
  /// Returns the partly read arrays of this log so far.
  llvm::ArrayRef<PartlyReadArray> partlyReadArrays() const { return partlyRead; }

  /// Returns the actions in those array elements of this record that the action's path skips.
  llvm::ArrayRef<const llvm::json::Value *> skippedActions() const { return actionsSkipped; }
  /// Returns true if a field of this name, at any depth of the record, may have been read.
  bool mayHaveRead(llvm::StringRef key);
  /// Returns the keys that precede an action in the text of a record.
  std::vector<std::string> actionKeys() const;

  /// Returns true if `--field` names this parameter, or this variable as `state.NAME`.
  bool isGiven(llvm::StringRef name) const { return namedFields.contains(std::string_view(name)); }
  bool isGiven(Name name) const { return parts[name].isGiven; }
  bool isDisabled(Name name) const { return parts[name].paths.empty(); }
  bool isNumbered(llvm::StringRef name) const { return llvm::is_contained(numberedFields, name); }
  /// Returns the columns that these paths require of a CSV header.
  CsvColumns columns();
  /// Returns true if the path to the action begins with an index.
  bool readsArrays() const;
  std::string pathsOf(Name name) const;
  const std::string &pathOf(Name name, size_t position) const { return parts[name].paths[position].text; }
  /// Records that an event lacked this part, although the model has it.
  void noteMissing(Name name) { parts[name].wasMissing = true; }
  /// Returns the paths of `--field` that an event of this log needed, and that none of its lines has.
  std::vector<std::string> pathsMissingInLog() const;
  /// Returns the paths of `--field`, other than those from the model, that no line of any log has had.
  std::vector<std::string> pathsMissingInAllLogs() const;

private:
  struct Path {
    std::string text;
    NameParts steps;
    bool isNumbered = false, isDefault = false, isInLog = false, isInSomeLog = false;
    size_t stars = 0, stepAfterStars = 0; ///< The number of stars, and the index of the step after the last one.
    /// The least array index that no path names, for each step. An array that has this index is only partly read.
    std::vector<size_t> firstUnnamedIndex = {};
  };
  struct Field {
    std::vector<Path> paths;
    bool isGiven = false, isFromModel = false, wasMissing = false;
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
  void visitUnreadIn(const llvm::json::Value &outer, const std::string &prefix, bool isInIndexedElement,
                     llvm::function_ref<void(const UnreadField &)> visit) const;

  std::array<Field, NameCount> parts, defaultFields, historyFields;
  std::map<std::string, Field, std::less<>> namedFields; ///< The fields for parameters and variables.
  std::vector<Field *> givenFields;
  std::vector<std::string> numberedFields;
  NameParts elementPath;
  std::vector<Path> arrayPaths; ///< The path to the array of each star.
  std::vector<PartlyReadArray> partlyRead;

  const llvm::json::Value *record = nullptr;
  llvm::ArrayRef<const llvm::json::Value *> elements; ///< See Element::values.
  /// What visitUnread() has visited in this record.
  llvm::DenseSet<std::pair<const llvm::json::Value *, const EventKind *>> visitedForKind;
  bool hasHistoryForm = false, isEmptyArray = false;
  llvm::json::Value slot = nullptr;
  llvm::SmallPtrSet<const llvm::json::Value *, 16> consumedValues;
  llvm::SmallVector<const llvm::json::Value *, 8> traversedValues; ///< The values that a path has led through.
  llvm::SmallVector<const llvm::json::Value *, 0> actionsSkipped;
  llvm::SmallVector<const llvm::json::Value *, 2> enclosingArrays; ///< The arrays that contain `elements`.
};

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_FIELDS_H
