//===- MessageType.cpp - What channels and calls carry --------------------===//

#include "tenon/IR/Types/MessageType.h"

#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon {

MessageType::MessageType(bool isOperation, std::vector<DataType> parameterTypes, std::optional<DataType> resultType)
    : isOperation(isOperation), parameters(std::move(parameterTypes)), result(resultType) {
  for (DataType parameter : parameters)
    append_range(scalars, parameter.scalars());
  argumentScalars = scalars.size();
  if (result)
    append_range(scalars, result->scalars());
}

std::string failureName(const MessageType *message, Delivery delivery) {
  assert(delivery != Delivery::Whole);
  std::string name = delivery == Delivery::Undefined ? "undefined" : "failed";
  size_t place = message && delivery == Delivery::Failed ? message->argumentScalars : 0;
  while (message && place < message->scalars.size() && message->scalars[place].find(name))
    name.insert(0, "_");
  return name;
}

} // namespace tenon
