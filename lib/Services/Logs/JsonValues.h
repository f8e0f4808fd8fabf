//===- JsonValues.h - Values of the model in JSON -------------------------===//

#ifndef TENON_LIB_SERVICES_LOGS_JSONVALUES_H
#define TENON_LIB_SERVICES_LOGS_JSONVALUES_H

#include "Numbering.h"
#include "Stepper.h"

#include "tenon/Check/Runs/DeclaredVariables.h"
#include "llvm/ADT/SmallPtrSet.h"
#include "llvm/Support/JSON.h"

namespace tenon::logs {

/// Slots with the values that a log gives them.
using SlotValues = std::vector<std::pair<unsigned, int64_t>>;

/// The parsers recurse, so they refuse values that are nested more deeply.
constexpr int MaxNesting = 500;

/// Parses one value, as withExactValues() spells it. After an error, `column` says where it is.
llvm::Expected<llvm::json::Value> parseLine(llvm::StringRef line, size_t &column);
std::string jsonText(const llvm::json::Value &value);
/// A string without its quotes, and anything else as JSON.
std::string plainText(const llvm::json::Value &value);
/// An integer may stand in quotes.
std::optional<int64_t> integerIn(const llvm::json::Value &value);
/// Fails for a number whose digits the parser could not keep, and which therefore cannot serve as a name.
llvm::Error checkDigits(const llvm::json::Value &value);
/// The elements of an array, or else the value itself.
llvm::ArrayRef<llvm::json::Value> elementsOf(const llvm::json::Value &value);
/// The values of a map whose keys are 0, 1, 2 and so on, in that order. Anything else has none.
std::optional<std::vector<const llvm::json::Value *>> elementsByKey(const llvm::json::Value &value);
/// As much of a text from a log as a message has room for.
std::string shortened(llvm::StringRef text);
/// A name in lower case and without separators, so that `LOCK_HELD`, `lock held` and `lockHeld` are equal.
std::string looseName(llvm::StringRef name);

/// Text and EDN write null as a word, which may also be a name of the model. This returns that name, or nothing if the
/// model has none here. It fails if the model has both `nil` and `null`.
llvm::Expected<llvm::StringRef> nameForNull(llvm::function_ref<bool(llvm::StringRef)> isName);

struct LoggedValue {
  const llvm::json::Value *value = nullptr; ///< There is none if the log leaves it out.
  bool isNumbered = false;                  ///< `--number` names its member.

  bool isKnown() const { return value && !value->getAsNull(); }
};

/// Appends the single values of the model that a value of a log stands for. A value of another type is an error, but
/// one outside of its range is not.
class ValueReader {
public:
  llvm::Error read(const DataType &type, LoggedValue logged, Numbers &numbers);
  llvm::Error readMessage(const MessageType &type, llvm::ArrayRef<LoggedValue> values, LoggedValue result,
                          Numbers &numbers);
  /// Reads a part of a label, which stays none if any part fits. `isIndex` says which parts the model has there.
  llvm::Error readIndex(LoggedValue logged, const std::optional<NumberRange> &range,
                        llvm::function_ref<bool(llvm::StringRef)> isIndex, std::optional<std::string> &part);

  /// What `--null` says that null means. If that is null again, it matches any value. Without the option, null is
  /// `none` or a name where the model has these, and matches any value elsewhere.
  std::optional<llvm::json::Value> null;
  llvm::SmallPtrSet<const llvm::json::Value *, 4> definiteNulls; ///< These have been read as a value.
  bool lacksOption = false;                                      ///< A value was missing where the model has an option.
  Numbering *numbering = nullptr;                                ///< There is none without `--number`.

private:
  llvm::Error readScalar(DataType type, const llvm::json::Value &value, Numbers &numbers);
  llvm::Error readSet(DataType set, const llvm::json::Value &value, Numbers &numbers);
  llvm::Error readVariant(const DataType &type, const llvm::json::Value &value, Numbers &numbers);
  llvm::Error readIndexMap(const DataType &array, const llvm::json::Object &map, Numbers &numbers);
  llvm::Error readNull(const DataType &type, const llvm::json::Value &value, Numbers &numbers);
  llvm::Error readValue(const DataType &type, const llvm::json::Value &value, Numbers &numbers);
  llvm::Error readSpread(const DataType &type, bool isSpread, llvm::ArrayRef<LoggedValue> &values, Numbers &numbers);

  bool isNumbered = false, isWithinNull = false;
};

/// Takes a value off the front of the numbers, none of which is Open.
llvm::json::Value takeJson(const DataType &type, llvm::ArrayRef<int64_t> &numbers);
/// As in `c[3].swap(0, _) = true`, where `_` is Open.
std::string describeCall(const NamedAction &action, llvm::ArrayRef<int64_t> numbers);

/// Reads the member `state` of events.
class StateReader {
public:
  explicit StateReader(const Rules &table) : rules(table), declared(table.system) {}
  /// A name without a prefix is first sought among the variables of `component`. Of several others, those under
  /// `eventPrefix` are meant. If `variable` is empty, the state is an object with variables.
  llvm::Error read(LoggedValue state, llvm::StringRef variable, llvm::StringRef component, llvm::StringRef eventPrefix,
                   ValueReader &scalars, SlotValues &values);

private:
  /// The value is number `index` of `count` in the arrays around it.
  llvm::Error readPart(const llvm::json::Value &value, const std::string &name, uint64_t index, uint64_t count,
                       SlotValues &values);
  llvm::Error readWhole(const llvm::json::Value &value, const std::string &name, VariableId first, SlotValues &values);
  llvm::ArrayRef<VariableId> find(const std::string &name);
  const DeclaredVariable *findDeclared(const std::string &name);

  const Rules &rules;
  DeclaredVariables declared;
  std::string owner, prefix;
  ValueReader *reader = nullptr;
  bool isNumbered = false;
  llvm::StringMap<std::vector<VariableId>> found;
};

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_JSONVALUES_H
