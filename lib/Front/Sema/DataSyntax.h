//===- DataSyntax.h - What an AST tells about data, before any name is known ===//

#ifndef TENON_LIB_FRONT_SEMA_DATASYNTAX_H
#define TENON_LIB_FRONT_SEMA_DATASYNTAX_H

#include "tenon/Front/Syntax/Walk.h"
#include "tenon/Support/Diagnostics.h"

#include "llvm/ADT/STLFunctionalExtras.h"

namespace tenon {

/// Whether the outermost part of an expression is one that FSP's own expressions do not have.
bool isDataOnly(const ast::Expr &e);

/// Whether something that has to be known during compilation depends on data, which is then reported. `what` names it.
bool refuseDataIn(const ast::Expr &e, llvm::function_ref<bool(const ast::Expr &)> isData, llvm::StringRef what,
                  llvm::StringRef note, DiagnosticEngine &diagnostics);

/// Whether a process has constraints (with qualified names or shared variables) or marked states, which FSP's own do
/// not have.
bool hasData(const ast::ProcessDefinition &process, llvm::function_ref<bool(llvm::StringRef)> isShared);

} // namespace tenon

#endif // TENON_LIB_FRONT_SEMA_DATASYNTAX_H
