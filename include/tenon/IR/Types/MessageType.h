//===- tenon/IR/Types/MessageType.h - What channels and calls carry -------===//

#ifndef TENON_IR_TYPES_MESSAGETYPE_H
#define TENON_IR_TYPES_MESSAGETYPE_H

#include "tenon/IR/Types/DataType.h"

namespace tenon {

/// The parameters and result of an operation, or the type of a channel that carries more than numbers. Such a message
/// passes as a row of single values: those of the parameters, then those of the result.
struct MessageType {
  bool isOperation = false;
  std::vector<DataType> parameters; ///< A channel has one.
  std::optional<DataType> result;
  std::vector<DataType> scalars;
  size_t argumentScalars = 0; ///< How many of them belong to the parameters.

  MessageType(bool isOperation, std::vector<DataType> parameters, std::optional<DataType> result);
  friend bool operator==(const MessageType &, const MessageType &) = default;
};

/// Tells whether a message was computed in full, or where that failed.
enum class Delivery : uint8_t {
  Whole,
  Undefined, ///< The writer or caller fails before it has its values.
  Failed,    ///< The operation fails before it has its result.
};

/// What a label has in place of the values that were not computed: `undefined` or `failed`. If an enumeration has such
/// a member at that place of the message, the name gets underscores in front. `message` is null for numbers.
std::string failureName(const MessageType *message, Delivery delivery);

} // namespace tenon

#endif // TENON_IR_TYPES_MESSAGETYPE_H
