//===- tenon/IR/Types/MessageType.h - What channels and calls carry -------===//

#ifndef TENON_IR_TYPES_MESSAGETYPE_H
#define TENON_IR_TYPES_MESSAGETYPE_H

#include "tenon/IR/Types/DataType.h"

namespace tenon {

/// The signature of an operation, or the type of a channel that carries more than numbers. Such a message is passed as
/// a sequence of scalars: those of the parameters, then those of the result.
struct MessageType {
  bool isOperation = false;
  std::vector<DataType> parameters; ///< A channel has exactly one.
  std::optional<DataType> result;
  std::vector<DataType> scalars;
  size_t argumentScalars = 0; ///< The number of `scalars` that belong to the parameters.

  MessageType(bool isOperation, std::vector<DataType> parameters, std::optional<DataType> result);
  friend bool operator==(const MessageType &, const MessageType &) = default;
};

/// Whether a message was computed completely, or where that failed.
enum class Delivery : uint8_t {
  Whole,
  Undefined, ///< The writer or caller fails before it has its values.
  Failed,    ///< The operation fails before it has its result.
};

/// Returns what a label shows in place of values that were not computed: `undefined` or `failed`. If an enumeration at
/// that position of the message has such a member, the name gets leading underscores. `message` is null for numbers.
std::string failureName(const MessageType *message, Delivery delivery);

} // namespace tenon

#endif // TENON_IR_TYPES_MESSAGETYPE_H
