//===- tenon/Core/Program/MessageText.h - The values of a message, as text -===//

#ifndef TENON_CORE_PROGRAM_MESSAGETEXT_H
#define TENON_CORE_PROGRAM_MESSAGETEXT_H

#include "tenon/Core/Program/Program.h"

namespace tenon {

/// The contents of a communication, in source syntax.
struct MessageText {
  std::string values; ///< The value of a channel, `{3, ack}`, or the arguments of a call, `0, 3`.
  std::string result; ///< The result of an operation, or empty if there is none.
};

/// Formats the message of a SystemStep, given as scalars. `action` is the step's first action. The message must have
/// been computed, so SystemStep::delivery must not be Undefined.
MessageText messageTextOf(const ProgramAction &action, llvm::ArrayRef<DataValue> message, ValueWriter write = textOf);

} // namespace tenon

#endif // TENON_CORE_PROGRAM_MESSAGETEXT_H
