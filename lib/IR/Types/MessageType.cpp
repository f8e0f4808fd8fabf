//===- MessageType.cpp - What channels and calls carry --------------------===//

#include "tenon/IR/Types/MessageType.h"

#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon {

MessageType::MessageType(bool isOperation, std::vector<DataType> parameterTypes, std::optional<DataType> resultType)
    : isOperation(isOperation), parameters(std::move(parameterTypes)), result(resultType) {
  for (DataType parameter : parameters)
    append_range(scalarTypes, parameter.scalarTypes());
  argumentScalarCount = scalarTypes.size();
  if (result)
    append_range(scalarTypes, result->scalarTypes());
}

std::string failedValuePlaceholder(const MessageType *message, Delivery delivery) {
  assert(delivery != Delivery::Complete);
  std::string name = delivery == Delivery::ArgumentsFailed ? "undefined" : "failed";
  size_t place = message && delivery == Delivery::ResultFailed ? message->argumentScalarCount : 0;
  while (message && place < message->scalarTypes.size() && message->scalarTypes[place].findMember(name))
    name.insert(0, "_");
  return name;
}

} // namespace tenon
