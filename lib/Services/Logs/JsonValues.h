//===- JsonValues.h - Values of the model in JSON -------------------------===//

#ifndef TENON_LIB_SERVICES_LOGS_JSONVALUES_H
#define TENON_LIB_SERVICES_LOGS_JSONVALUES_H

#include "Stepper.h"

#include "tenon/Check/Runs/DeclaredVariables.h"
#include "llvm/Support/JSON.h"

namespace tenon::logs {

/// Slots with the values that a log gives them.
using SlotValues = std::vector<std::pair<unsigned, int64_t>>;

/// Parses one line. After an error, `column` says where it is.
llvm::Expected<llvm::json::Value> parseLine(llvm::StringRef line, size_t &column);
std::string jsonText(const llvm::json::Value &value);
/// A string without its quotes, and anything else as JSON.
std::string plainText(const llvm::json::Value &value);

/// Reads the single values of a message. `result` may be null. A value of another type is an error, but one outside of
/// its range is not.
llvm::Error readMessage(const MessageType &type, llvm::ArrayRef<llvm::json::Value> values,
                        const llvm::json::Value *result, Numbers &numbers);
/// Takes a value off the front of the numbers, none of which is Open.
llvm::json::Value takeJson(const DataType &type, llvm::ArrayRef<int64_t> &numbers);
/// As in `c[3].swap(0, _) = true`, where `_` is Open.
std::string describeCall(const NamedAction &action, llvm::ArrayRef<int64_t> numbers);

/// Reads the member `state` of events.
class StateReader {
public:
  explicit StateReader(const Rules &table) : rules(table), declared(table.system) {}
  /// A name without a prefix is first sought among the variables of `component`. Of several others, those under
  /// `eventPrefix` are meant.
  llvm::Error read(const llvm::json::Value &state, llvm::StringRef component, llvm::StringRef eventPrefix,
                   SlotValues &values);

private:
  /// The value is number `index` of `count` in the arrays around it.
  llvm::Error readPart(const llvm::json::Value &value, const std::string &name, uint64_t index, uint64_t count,
                       SlotValues &values);
  llvm::Error readWhole(const llvm::json::Value &value, const std::string &name, VariableId first, SlotValues &values);
  llvm::ArrayRef<VariableId> find(const std::string &name);

  const Rules &rules;
  DeclaredVariables declared;
  std::string owner, prefix;
  llvm::StringMap<std::vector<VariableId>> found;
};

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_JSONVALUES_H
