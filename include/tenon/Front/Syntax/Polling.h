//===- tenon/Front/Syntax/Polling.h - Recognizing locks and polling by name -===//
//
// Sema and the reference interpreter both read these conventions of the library from the syntax tree.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_FRONT_SYNTAX_POLLING_H
#define TENON_FRONT_SYNTAX_POLLING_H

#include "tenon/Front/Syntax/Ast.h"

#include "llvm/ADT/STLFunctionalExtras.h"

#include <vector>

namespace tenon::ast {

/// Returns true if an operation of this name only takes or releases a lock, like those that `synchronized` calls. The
/// two operations of a semaphore count if the caller uses both. `isCalled` tells whether the caller calls another name
/// with the same prefix.
bool isLockOperation(llvm::StringRef name, llvm::function_ref<bool(llvm::StringRef)> isCalled);

/// The name of a variable that a library function can declare to learn whether it must not block. The variable is true
/// if nonblockingCallsOf() lists the call.
constexpr llvm::StringLiteral PollFlag = "isPoll";

/// Returns the callees of the sends and receives that begin the branches of a `select` with a Go-style `default`, and
/// so never wait. A `default` is a branch whose guard only says that some of these calls would wait, as `!canSend(c)`
/// does. The time is linear in the first statements of the branches, times their number.
std::vector<const LabelElement *> nonblockingCallsOf(const SelectStatement &select);

} // namespace tenon::ast

#endif // TENON_FRONT_SYNTAX_POLLING_H
