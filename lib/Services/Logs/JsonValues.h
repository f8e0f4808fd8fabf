//===- JsonValues.h - Values of the model in JSON -------------------------===//

#ifndef TENON_LIB_SERVICES_LOGS_JSONVALUES_H
#define TENON_LIB_SERVICES_LOGS_JSONVALUES_H

#include "Numbering.h"
#include "Stepper.h"

#include "tenon/Check/Runs/DeclaredVariables.h"
#include "llvm/ADT/SmallPtrSet.h"
#include "llvm/Support/JSON.h"

namespace tenon::logs {

/// The logged values of variables, as pairs of a position in the state vector and its value.
using SlotValues = std::vector<std::pair<unsigned, int64_t>>;

/// The deepest nesting that the recursive parsers accept.
constexpr int MaxNesting = 500;

/// Parses one JSON value without losing digits (see escapeLossyValues()). On failure, sets `column` to the error's
/// position.
llvm::Expected<llvm::json::Value> parseJsonValue(llvm::StringRef line, size_t &column);
std::string jsonText(const llvm::json::Value &value);
/// Returns a string without its quotes, and any other value as JSON.
std::string plainText(const llvm::json::Value &value);
/// Returns the value as an integer, which may be quoted.
std::optional<int64_t> integerIn(const llvm::json::Value &value);
/// Fails if the value is a number so large that parsing may have rounded it, which makes it unusable as an identifier.
llvm::Error checkNoDigitsLost(const llvm::json::Value &value);
/// Returns the elements of an array, or else the value itself as one element.
llvm::ArrayRef<llvm::json::Value> elementsOf(const llvm::json::Value &value);
/// Returns the values of a map with the keys 0, 1, 2 and so on, in that order, or nullopt for anything else.
std::optional<std::vector<const llvm::json::Value *>> elementsByKey(const llvm::json::Value &value);
/// Truncates a text from a log to fit into a message.
std::string truncatedForMessage(llvm::StringRef text);
/// Returns a name in lower case and without separators, so that `LOCK_HELD`, `lock held` and `lockHeld` are equal.
std::string normalizedName(llvm::StringRef name);

/// Returns `nil` or `null` if `isName` says that the model uses that word as a name, or else an empty string.
/// Text and EDN logs cannot distinguish such a name from a null value. Fails if the model has both names.
llvm::Expected<llvm::StringRef> modelNameForNull(llvm::function_ref<bool(llvm::StringRef)> isName);

struct LoggedValue {
  const llvm::json::Value *value = nullptr; ///< Null if the log omits the value.
  bool isInNumberedField =
      false; ///< True if the value's field is listed in `--number`, so that its strings are replaced by numbers.

  bool isNonNull() const { return value && !value->getAsNull(); }
};

/// Converts a logged value to the model's scalars, and appends them to `numbers`. A value of the wrong type is an
/// error, but one outside its range is not.
class ValueReader {
public:
  llvm::Error read(const DataType &type, LoggedValue logged, ScalarValues &numbers);
  llvm::Error readMessage(const MessageType &type, llvm::ArrayRef<LoggedValue> values, LoggedValue result,
                          ScalarValues &numbers);
  /// Reads a logged value as one index of a label, such as `2` in `put[2]`. `part` stays empty if the value matches any
  /// index. `isIndex` says whether the model has a given index at this position.
  llvm::Error readIndex(LoggedValue logged, const std::optional<NumberRange> &range,
                        llvm::function_ref<bool(llvm::StringRef)> isIndex, std::optional<std::string> &part);

  /// The value that `--null` substitutes for a logged null. With `--null=null`, a null matches any value. Without the
  /// option, it means `none` or an enumerator `nil` or `null` where the type has one, and otherwise matches any
  /// value.
  std::optional<llvm::json::Value> nullMeaning;
  llvm::SmallPtrSet<const llvm::json::Value *, 4>
      nonWildcardNulls;            ///< The logged nulls that were read as a specific value, not as a wildcard.
  bool sawMissingOptional = false; ///< True if a value was missing where the model has an option type.
  Numbering *numbering = nullptr;  ///< Assigns numbers to strings. Null without `--number`.

private:
  llvm::Error readScalar(DataType type, const llvm::json::Value &value, ScalarValues &numbers);
  llvm::Error readSet(DataType set, const llvm::json::Value &value, ScalarValues &numbers);
  llvm::Error readVariableSizeValue(const DataType &type, const llvm::json::Value &value, ScalarValues &numbers);
  llvm::Error readArrayFromObject(const DataType &array, const llvm::json::Object &map, ScalarValues &numbers);
  llvm::Error readNull(const DataType &type, const llvm::json::Value &value, ScalarValues &numbers);
  llvm::Error readValue(const DataType &type, const llvm::json::Value &value, ScalarValues &numbers);
  llvm::Error readFlattened(const DataType &type, bool isSpread, llvm::ArrayRef<LoggedValue> &values,
                            ScalarValues &numbers);

  bool isInNumberedField = false, isReadingNullMeaning = false;
};

/// Removes one value of this type from the front of `numbers`, and returns it as JSON. No number may be `Unspecified`.
llvm::json::Value consumeValueAsJson(const DataType &type, llvm::ArrayRef<int64_t> &numbers);
/// Formats a call, such as `c[3].swap(0, _) = true`, where `_` is a value that the log omits (`Unspecified`).
std::string describeCall(const NamedAction &action, llvm::ArrayRef<int64_t> numbers);

/// Reads the values of model variables from the field `state` of an event.
class StateReader {
public:
  explicit StateReader(const Rules &table) : rules(table), declaredVariables(table.system) {}
  /// Reads logged variables into `values`. An unqualified name is looked up first among the variables of `component`.
  /// If it matches variables of several other components, those whose names begin with `eventPrefix` are preferred. If
  /// `variable` is empty, `state` is an object that maps variable names to values.
  llvm::Error read(LoggedValue state, llvm::StringRef variable, llvm::StringRef component, llvm::StringRef eventPrefix,
                   ValueReader &scalars, SlotValues &values);

private:
  /// Reads `value` into the variable `name`. Within nested arrays, `value` is element `index` of `count` in flattened
  /// order.
  llvm::Error readNestedValue(const llvm::json::Value &value, const std::string &name, uint64_t index, uint64_t count,
                              SlotValues &values);
  llvm::Error readWholeVariable(const llvm::json::Value &value, const std::string &name, VariableId first,
                                SlotValues &values);
  llvm::ArrayRef<VariableId> findVariables(const std::string &name);
  const DeclaredVariable *findDeclared(const std::string &name);

  const Rules &rules;
  DeclaredVariables declaredVariables;
  std::string lookupComponent, labelPrefix;
  ValueReader *reader = nullptr;
  bool isInNumberedField = false;
  llvm::StringMap<std::vector<VariableId>> variablesByName;
};

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_JSONVALUES_H
