//===- DataSyntax.h - What an AST tells about data, before any name is known ===//

#ifndef TENON_LIB_FRONT_SEMA_DATASYNTAX_H
#define TENON_LIB_FRONT_SEMA_DATASYNTAX_H

#include "tenon/Front/Syntax/Walk.h"

#include "llvm/ADT/STLFunctionalExtras.h"

namespace tenon {

/// Whether the outermost part of an expression is one that FSP's own expressions do not have.
bool isDataOnly(const ast::Expr &e);

/// Whether a process has constraints (with qualified names or shared variables) or marked states, which FSP's own do
/// not have.
bool hasData(const ast::ProcessDefinition &process, llvm::function_ref<bool(llvm::StringRef)> isShared);

} // namespace tenon

#endif // TENON_LIB_FRONT_SEMA_DATASYNTAX_H
