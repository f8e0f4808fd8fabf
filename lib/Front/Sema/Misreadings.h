//===- Misreadings.h - Text that does not mean what it seems to -----------===//
//
// If a model means something other than its author thinks, a verdict says nothing about the intended design. These
// functions reject such text, unless a comment allows it. They expect definitions that are free of other errors.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_FRONT_SEMA_MISREADINGS_H
#define TENON_LIB_FRONT_SEMA_MISREADINGS_H

#include "tenon/Front/Syntax/Ast.h"
#include "tenon/Support/Diagnostics.h"

namespace tenon {

class Analyzer;

/// Rejects the first use of each `#define` that C's textual substitution would treat differently from Tenon, where a
/// `#define` is a constant or a function. Either operators would group differently, or an argument with effects would
/// not be evaluated exactly once (MacroText.cpp).
void refuseMacrosThatDifferFromC(llvm::ArrayRef<const ast::Definition *> definitions, DiagnosticEngine &diagnostics);

/// Refuses a `select` that has several statements, and no `or` between them (SingleBranches.cpp).
void refuseSingleBranchSelects(llvm::ArrayRef<const ast::Definition *> definitions, DiagnosticEngine &diagnostics);

/// Refuses a store into an array parameter, which is a copy here and a reference in C (CopiedArrays.cpp).
void refuseStoresToCopiedArrays(llvm::ArrayRef<const ast::Definition *> definitions, DiagnosticEngine &diagnostics);

/// Refuses the overflows of FSP's arithmetic on which a component or a condition depends (WrappedNumbers.cpp).
void refuseFspOverflows(llvm::ArrayRef<const ast::Definition *> definitions, Analyzer &analyzer);

/// Turns the parser's warnings about lost or possibly misread text into errors, and rejects a comment that runs into
/// the next one. The parser only warns, because the formatter and LTSA accept such text (LostText.cpp).
void refuseSkippedOrMisreadText(llvm::ArrayRef<const ast::SourceFile *> files, bool imitatesLtsa,
                                DiagnosticEngine &diagnostics);

} // namespace tenon

#endif // TENON_LIB_FRONT_SEMA_MISREADINGS_H
