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

/// Removes from the library the primitives, and their functions, whose names another definition uses.
void hideLibraryNames(std::deque<ast::SourceFile> &files);

/// Returns true if a library function takes a primitive as its first argument, or creates one.
bool isOfPrimitive(const ast::FunctionStatement &function, const Analyzer &analyzer);

/// Checks the places that a thread passes by reference to such a function.
bool checkReferenceArguments(const ast::FunctionStatement &function, llvm::ArrayRef<ir::ExprRef> places,
                             DiagnosticEngine &diagnostics);

/// Checks that an assigned value does not copy a primitive. In Go or Java, both names would refer to the same object.
bool checkCopiesNoPrimitive(const ir::Expr &value, DiagnosticEngine &diagnostics);

/// Redirects the diagnostics from number `mark` on that point into the library, so that they point at the call.
void moveDiagnosticsToCall(size_t mark, llvm::SMRange call, const Analyzer &analyzer, DiagnosticEngine &diagnostics);

/// Returns the code of a library function with all source ranges replaced by `call`, so that traces and messages show
/// the call. Its ast::PollFlag gets the value `isPoll`.
ir::FunctionRef relocatedToCall(const ir::Function &function, llvm::SMRange call, bool isPoll,
                                const Analyzer &analyzer);

} // namespace tenon

#endif // TENON_LIB_FRONT_SEMA_LIBRARYCALLS_H
