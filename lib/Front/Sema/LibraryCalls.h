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

/// Takes those primitives and their functions out of the library whose names another definition has.
void hideLibraryNames(std::deque<ast::SourceFile> &files);

/// Whether a function of the library takes a primitive first, or makes one.
bool isOfPrimitive(const ast::FunctionStatement &function, const Analyzer &analyzer);

/// Checks the places that a thread passes by reference to such a function.
bool checkLentPlaces(const ast::FunctionStatement &function, llvm::ArrayRef<ir::ExprRef> places,
                     DiagnosticEngine &diagnostics);

/// Checks that a value which is assigned is no copy of a primitive. In Go or Java, both names would then mean one.
bool checkCopiesNoPrimitive(const ir::Expr &value, DiagnosticEngine &diagnostics);

/// Lets those diagnostics from the number `mark` on that point into the library point at the call instead.
void moveDiagnosticsToCall(size_t mark, llvm::SMRange call, const Analyzer &analyzer, DiagnosticEngine &diagnostics);

/// Returns the code of such a function as if all of it were written at `call`, where traces and messages then show it.
/// Its ast::PollFlag gets the value `isPoll`.
ir::FunctionRef shownAtCall(const ir::Function &function, llvm::SMRange call, bool isPoll, const Analyzer &analyzer);

} // namespace tenon

#endif // TENON_LIB_FRONT_SEMA_LIBRARYCALLS_H
