//===- tenon/Front/Syntax/Polling.h - Recognizing locks and polling -------===//
//
// The standard library marks lock operations and nonblocking channel calls by naming conventions. Sema and the
// reference interpreter both use these functions to recognize them in the syntax tree.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_FRONT_SYNTAX_POLLING_H
#define TENON_FRONT_SYNTAX_POLLING_H

#include "tenon/Front/Syntax/Ast.h"

#include "llvm/ADT/STLFunctionalExtras.h"

#include <vector>

namespace tenon::ast {

/// Returns true if an operation of this name only takes or releases a lock, as `lock` and `unlockRead` do. `down` and
/// `up`, or `acquire` and `release`, count only as a pair: `isCalled` tells whether the caller uses a name on the same
/// object.
bool isLockOperation(llvm::StringRef name, llvm::function_ref<bool(llvm::StringRef)> isCalled);

/// The name of a variable that a library function can declare to learn whether it must not block. The variable is true
/// if nonblockingCallsOf() lists the call.
constexpr llvm::StringLiteral PollVariableName = "isPoll";

/// Returns the callees of the `send` and `recv` calls that begin the branches of a `select`, if it also has a Go-style
/// default branch, so that they never block. The guard of a default branch only says that such calls would block, as
/// `!canSend(c)` does. Takes time linear in the size of the branches' first statements, times the number of branches.
std::vector<const LabelElement *> nonblockingCallsOf(const SelectStatement &select);

} // namespace tenon::ast

#endif // TENON_FRONT_SYNTAX_POLLING_H
