//===- tenon/Core/Program/MessageText.h - The values of a message, as text -===//

#ifndef TENON_CORE_PROGRAM_MESSAGETEXT_H
#define TENON_CORE_PROGRAM_MESSAGETEXT_H

#include "tenon/Core/Program/Program.h"

namespace tenon {

/// What passes in a communication, as the source would write it.
struct MessageText {
  std::string values; ///< The value of a channel, `{3, ack}`, or the arguments of a call, `0, 3`.
  std::string result; ///< It is empty unless an operation has returned something.
};

/// `message` has the single values of a SystemStep that `action` leads, and whose delivery is not Undefined.
MessageText messageTextOf(const ProgramAction &action, llvm::ArrayRef<DataValue> message, ValueWriter write = textOf);

} // namespace tenon

#endif // TENON_CORE_PROGRAM_MESSAGETEXT_H
