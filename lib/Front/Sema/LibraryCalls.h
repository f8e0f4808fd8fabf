//===- LibraryCalls.h - The primitives of the library within a model ------===//

#ifndef TENON_LIB_FRONT_SEMA_LIBRARYCALLS_H
#define TENON_LIB_FRONT_SEMA_LIBRARYCALLS_H

#include "tenon/Front/Syntax/Ast.h"
#include "tenon/Front/Syntax/AstComponent.h"
#include "tenon/IR/Code/Stmt.h"

#include <deque>

namespace tenon {

class Analyzer;
class DiagnosticEngine;

/// Removes a synchronization primitive from the library if the model defines a type with its name. Also removes each
/// function of a primitive whose name is taken by another function, macro, component or operation.
void removeShadowedPrimitives(std::deque<ast::SourceFile> &files);

/// Returns true for a library function that takes a synchronization primitive as its first argument, or creates one.
bool isPrimitiveFunction(const ast::FunctionStatement &function, const Analyzer &analyzer);

/// Checks the reference arguments of a call on a library primitive. The primitive must be a shared variable, and the
/// other references must not be. Returns false after an error.
bool checkReferenceArguments(const ast::FunctionStatement &function, llvm::ArrayRef<ir::ExprRef> places,
                             DiagnosticEngine &diagnostics);

/// Reports an error and returns false if an assigned value copies a synchronization primitive. In Go or Java, the copy
/// would refer to the same object, but here it would not.
bool checkCopiesNoPrimitive(const ir::Expr &value, DiagnosticEngine &diagnostics);

/// Moves the diagnostics that lie in the library's source to the user's `call`, starting with diagnostic number `mark`.
void moveDiagnosticsToCall(size_t mark, llvm::SMRange call, const Analyzer &analyzer, DiagnosticEngine &diagnostics);

/// Returns the code of a library function with all source ranges replaced by `call`, so that traces and messages show
/// the call. The function's ast::PollVariableName variable is set to `isPoll`, which says whether the call is
/// nonblocking.
ir::FunctionRef relocatedToCall(const ir::Function &function, llvm::SMRange call, bool isPoll,
                                const Analyzer &analyzer);

} // namespace tenon

#endif // TENON_LIB_FRONT_SEMA_LIBRARYCALLS_H
