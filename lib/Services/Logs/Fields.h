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

/// A bounded sample of names for a message, which keeps the alphabetically first ones.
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
  bool isInIndexedElement; ///< True if the field is inside an array element that a `--field` path selects by index, as
                           ///< in `spans.0`.
};

/// An array in a log record, of which the `--field` paths select only some elements.
struct PartlyReadArray {
  std::string path;            ///< Empty if the record itself is the array.
  std::string firstUnreadPath; ///< The path of the first unread element, such as `spans.1`.
  std::string wildcardPath; ///< If the array holds the action, a path such as `spans.*.name` that would read the action
                            ///< of every element.
};

/// Extracts the parts of an event (action, values and so on) from a log record, along the paths that `--field` gives,
/// and remembers which fields it has read.
///
/// If a path has a wildcard, as in `spans.*.name`, each matching array element is an event. A path without a wildcard
/// is then looked up in the record before the element if an option gave it, and in the opposite order if it is a
/// default.
class Fields {
public:
  enum EventPart { Who, Action, Values, Result, State, Clock, Time, Session, EventPartCount };

  /// Applies the `--field` options. Fails if one is malformed, if it names neither a part of an event nor one of the
  /// `parameters`, or if wildcards refer to arrays that are not nested in each other.
  llvm::Error configure(const FollowOptions &options, const std::set<std::string> &parameters);
  void beginLog();
  /// Returns the longest path prefix that ends in a wildcard, such as `spans.*`. Empty if no path has a wildcard.
  const NameParts &pathToElements() const { return elementPath; }
  /// Starts a new record. Must be called before selectElement() for its elements.
  void beginRecord() { visitedValueKindPairs.clear(); }
  /// Selects the record, and the array element within it, from which the following calls read fields.
  void selectElement(const llvm::json::Value &next, const Element &element);

  /// Returns true if the action would be in an element of an empty array, so that there is no event.
  bool isActionInEmptyArray();
  /// Marks the fields Who, Clock, Time and Session as read.
  void markContextFieldsRead();
  /// Marks a field as unread again, unless it also holds the event's `who`, clock, time or session.
  void markUnread(const llvm::json::Value *value);
  /// Returns true if the record is an operation of a Jepsen history, whose fields have other names.
  bool isJepsenRecord() const { return hasJepsenForm; }
  /// Sets the synthetic field `slot` of a Jepsen record, which numbers the concurrent calls.
  void setJepsenSlot(int64_t number) { jepsenSlot = number; }
  /// Reads a part of the event. Returns one entry for each of the part's paths, even if the record lacks that field.
  llvm::SmallVector<LoggedValue, 4> readAll(EventPart name);
  LoggedValue readFirst(EventPart name);
  /// Reads a part of the event as text, by joining its non-null fields with dots.
  std::optional<std::string> readAsText(EventPart name);
  /// Returns the field with an operation's parameter, unless that field holds another part of the event.
  LoggedValue readParameter(llvm::StringRef name);
  /// Returns the variables of `--field state.NAME=PATH` that the record has.
  std::vector<std::pair<llvm::StringRef, LoggedValue>> readStateVariables();
  /// Visits the fields of the record that have not been read. A field outside the current array element is shared by
  /// several events, and is visited only once for each event kind, unless `kind` is null.
  void visitUnread(const EventKind *kind, llvm::function_ref<void(const UnreadField &)> visit);
  /// Returns the arrays in this log so far of which some elements were not read.
  llvm::ArrayRef<PartlyReadArray> partlyReadArrays() const { return partlyReadArrayList; }

  /// Returns the action fields of the array elements that were skipped, such as `spans.1.name` if the path is
  /// `spans.0.name`.
  llvm::ArrayRef<const llvm::json::Value *> skippedActions() const { return actionsSkipped; }
  /// Returns true if a field of this name, at any depth of the record, may have been read.
  bool mayHaveRead(llvm::StringRef key);
  /// Returns the keys under which a record holds its action, such as `name` for the path `event.name`.
  std::vector<std::string> actionKeys() const;

  /// Returns true if `--field` names this parameter, or this variable as `state.NAME`.
  bool hasFieldOption(llvm::StringRef name) const { return namedFields.contains(std::string_view(name)); }
  bool hasFieldOption(EventPart name) const { return fieldOfPart[name].isSetByOption; }
  bool isDisabled(EventPart name) const { return fieldOfPart[name].paths.empty(); }
  bool isNumbered(llvm::StringRef name) const { return llvm::is_contained(numberedFields, name); }
  /// Returns the CSV columns that the field paths refer to.
  CsvColumnOptions csvColumnOptions();
  /// Returns true if the path to the action begins with an index.
  bool recordsAreArrays() const;
  std::string pathListText(EventPart name) const;
  const std::string &pathOf(EventPart name, size_t position) const { return fieldOfPart[name].paths[position].text; }
  /// Records that an event lacked a part, such as its result, that the model's action has.
  void markMissing(EventPart name) { fieldOfPart[name].wasMissing = true; }
  /// Returns the `--field` paths that some event of this log needed, but that occur in none of its records.
  std::vector<std::string> pathsMissingInLog() const;
  /// Returns the `--field` paths that have occurred in no log so far, except those from the model's comments.
  std::vector<std::string> pathsMissingInAllLogs() const;

private:
  struct Path {
    std::string text;
    NameParts steps;
    bool isNumbered = false, isDefault = false, occursInCurrentLog = false, occursInAnyLog = false;
    size_t wildcardCount = 0,
           stepAfterWildcards = 0; ///< The number of `*` steps, and the index of the step after the last one.
    /// For each step, the least array index that no path selects. An array with an element at that index is only partly
    /// read.
    std::vector<size_t> firstUnnamedIndex = {};
  };
  struct Field {
    std::vector<Path> paths;
    bool isSetByOption = false, isFromModelComment = false, wasMissing = false;
  };

  static Path makePath(llvm::StringRef text, NameParts steps);
  Field makeField(llvm::StringRef name, llvm::StringRef paths) const;
  std::vector<Path *> allPaths();
  llvm::Error computeElementPath();
  void findUnnamedIndices();
  void recordPartlyReadArray(const Path &path, size_t step, const llvm::json::Value &whole);
  const llvm::json::Value *lookUpFrom(const llvm::json::Value &start, const Path &path, size_t firstStep);
  const llvm::json::Value *lookUp(const Path &path);
  LoggedValue read(Path &path);
  void visitUnreadIn(const llvm::json::Value &outer, const std::string &prefix, bool isInIndexedElement,
                     llvm::function_ref<void(const UnreadField &)> visit) const;

  std::array<Field, EventPartCount> fieldOfPart, defaultFields, jepsenFields;
  std::map<std::string, Field, std::less<>> namedFields; ///< The fields for parameters and variables.
  std::vector<Field *> fieldsFromOptions;
  std::vector<std::string> numberedFields;
  NameParts elementPath;
  std::vector<Path> arrayPaths; ///< For each wildcard, the path to the array that it ranges over.
  std::vector<PartlyReadArray> partlyReadArrayList;

  const llvm::json::Value *record = nullptr;
  llvm::ArrayRef<const llvm::json::Value *>
      wildcardValues; ///< The array element that each wildcard currently matches, outermost first.
  /// The values of this record that visitUnread() has visited, each with the event kind for which it did so.
  llvm::DenseSet<std::pair<const llvm::json::Value *, const EventKind *>> visitedValueKindPairs;
  bool hasJepsenForm = false, isEmptyArray = false;
  llvm::json::Value jepsenSlot = nullptr;
  llvm::SmallPtrSet<const llvm::json::Value *, 16> consumedValues;
  llvm::SmallVector<const llvm::json::Value *, 8>
      traversedValues; ///< The objects and arrays that a path lookup has descended into.
  llvm::SmallVector<const llvm::json::Value *, 0> actionsSkipped;
  llvm::SmallVector<const llvm::json::Value *, 2> enclosingArrays; ///< The arrays that contain the `wildcardValues`.
};

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_FIELDS_H
