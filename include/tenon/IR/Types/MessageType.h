//===- tenon/IR/Types/MessageType.h - What channels and calls carry -------===//

#ifndef TENON_IR_TYPES_MESSAGETYPE_H
#define TENON_IR_TYPES_MESSAGETYPE_H

#include "tenon/IR/Types/DataType.h"

namespace tenon {

/// The signature of an operation, or the type of a channel that carries more than numbers. Such a message is passed as
/// a sequence of scalars: those of the parameters, then those of the result.
struct MessageType {
  bool isOperation = false;
  std::vector<DataType>
      parameters; ///< The types of an operation's parameters. A channel has exactly one, the type of its messages.
  std::optional<DataType> result;
  std::vector<DataType> scalarTypes;
  size_t argumentScalarCount = 0; ///< The number of `scalarTypes` that belong to the parameters.

  MessageType(bool isOperation, std::vector<DataType> parameters, std::optional<DataType> result);
  friend bool operator==(const MessageType &, const MessageType &) = default;
};

/// Whether all values of a message or a call were computed, or at which stage a runtime error prevented that.
enum class Delivery : uint8_t {
  Complete,
  ArgumentsFailed, ///< The sender or caller fails while it computes the message or the arguments.
  ResultFailed,    ///< The operation fails before it has its result.
};

/// Returns the word that a label shows in place of values that were not computed: `undefined` or `failed`. The word
/// gets leading underscores if an enumeration at that position has a member of the same name. `message` is null for a
/// channel of numbers.
std::string failedValuePlaceholder(const MessageType *message, Delivery delivery);

} // namespace tenon

#endif // TENON_IR_TYPES_MESSAGETYPE_H
