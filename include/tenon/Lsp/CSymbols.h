//===- tenon/Lsp/CSymbols.h - What the names of C stand for ---------------===//

#ifndef TENON_LSP_CSYMBOLS_H
#define TENON_LSP_CSYMBOLS_H

#include "tenon/Edit/Symbols.h"
#include "tenon/Syntax/AstC.h"

namespace tenon::lsp {

/// Collects the symbols of a C program from its syntax alone.
SymbolTable collectSymbols(const std::deque<ast::CFile> &files);

} // namespace tenon::lsp

#endif // TENON_LSP_CSYMBOLS_H
