//===- DataSyntax.h - Recognizing data in the syntax tree -----------------===//

#ifndef TENON_LIB_FRONT_SEMA_DATASYNTAX_H
#define TENON_LIB_FRONT_SEMA_DATASYNTAX_H

#include "tenon/Front/Syntax/Walk.h"
#include "tenon/Support/Diagnostics.h"

#include "llvm/ADT/STLFunctionalExtras.h"

namespace tenon {

/// Returns true if the outermost operator of an expression does not exist in plain FSP.
bool hasNonFspOperator(const ast::Expr &e);

/// Reports an error and returns true if an expression that must be a compile-time value depends on data. `what`
/// describes the expression in the message.
bool refuseDataIn(const ast::Expr &e, llvm::function_ref<bool(const ast::Expr &)> isData, llvm::StringRef what,
                  llvm::StringRef note, DiagnosticEngine &diagnostics);

/// Returns true if a process has a condition on variables, such as `[Client.x > 0]`, or a marked state. Plain FSP has
/// neither.
bool usesNonFspFeatures(const ast::ProcessDefinition &process, llvm::function_ref<bool(llvm::StringRef)> isShared);

} // namespace tenon

#endif // TENON_LIB_FRONT_SEMA_DATASYNTAX_H
