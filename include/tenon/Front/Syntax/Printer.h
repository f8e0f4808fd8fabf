//===- tenon/Front/Syntax/Printer.h - AST to source text ------------------===//

#ifndef TENON_FRONT_SYNTAX_PRINTER_H
#define TENON_FRONT_SYNTAX_PRINTER_H

#include "tenon/Front/Syntax/Ast.h"

#include "llvm/Support/SourceMgr.h"
#include "llvm/Support/raw_ostream.h"

namespace tenon {

/// Prints a file in the standard layout, with its comments where they stood (before the same token, on a line of
/// their own or at the end of a line as before). Printing what was printed gives the same text.
void printSource(const ast::SourceFile &file, const llvm::SourceMgr &sources, llvm::raw_ostream &os);

} // namespace tenon

#endif // TENON_FRONT_SYNTAX_PRINTER_H
