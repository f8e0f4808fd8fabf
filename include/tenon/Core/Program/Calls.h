//===- tenon/Core/Program/Calls.h - The two sides of a call ---------------===//
//
// A step with a call runs in the order of a plain function call: the caller up to the call, the whole operation, and
// the rest of the caller. A failure ends the step, so no later guard of either side can block it:
//
//   - If the caller's `defined` is false, the provider only has to be at a location where it answers the call. Its
//     `guard` is ignored.
//   - If the provider fails, the caller's `guardAfter` is ignored. So all conditions that follow a call are in
//     `guardAfter`, even if they do not depend on a result.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CORE_PROGRAM_CALLS_H
#define TENON_CORE_PROGRAM_CALLS_H

#include "tenon/Core/Program/Program.h"

namespace tenon {

/// Returns true if the action calls an operation.
inline bool isCall(const ProgramAction &action) {
  return action.kind == ActionKind::Write && action.isOperation();
}

/// Returns true if the action executes an operation for a caller.
inline bool isAnswerToCall(const ProgramAction &action) {
  return action.kind == ActionKind::Read && action.isOperation();
}

} // namespace tenon

#endif // TENON_CORE_PROGRAM_CALLS_H
