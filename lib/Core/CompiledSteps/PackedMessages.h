//===- PackedMessages.h - Reading the message of a packed step ------------===//

#ifndef TENON_LIB_CORE_COMPILEDSTEPS_PACKEDMESSAGES_H
#define TENON_LIB_CORE_COMPILEDSTEPS_PACKEDMESSAGES_H

#include "PackedMachine.h"
#include "StepTable.h"

#include "tenon/Core/Program/MessageColumns.h"

namespace tenon {

/// Evaluates the message of the step that a machine has loaded. If the message passes a long list as arrays (columns),
/// only the used elements are computed, since the unused ones have their least values.
class MessageReader {
public:
  MessageReader(const PackedStep &step, PackedMachine &loaded)
      : messageTerms(step.message), partTypes(step.columnMessageTypes), machine(loaded) {}

  /// Appends a key that is equal only for equal messages.
  void appendKey(llvm::SmallVectorImpl<char> &bytes);
  /// Returns the message's values for valueLabel(). An array is cut short where the rest would repeat its last element.
  std::vector<DataValue> values();

private:
  using ScalarVisitor = llvm::function_ref<void(size_t value, uint64_t position, int64_t number)>;

  bool forEachUsedScalar(ScalarVisitor visit);
  bool forEachUsedScalar(DataType type, size_t column, uint64_t position, ScalarVisitor visit);
  std::optional<int64_t> readScalar(size_t value, uint64_t position, ScalarVisitor visit);

  llvm::ArrayRef<PackedCode::CompiledTerm> messageTerms;
  llvm::ArrayRef<DataType> partTypes;
  PackedMachine &machine;
};

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_PACKEDMESSAGES_H
