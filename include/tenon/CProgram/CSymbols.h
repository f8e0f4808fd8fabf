//===- tenon/CProgram/CSymbols.h - What the names of C stand for ----------===//

#ifndef TENON_CPROGRAM_CSYMBOLS_H
#define TENON_CPROGRAM_CSYMBOLS_H

#include "tenon/CProgram/AstC.h"
#include "tenon/Edit/Symbols.h"

namespace tenon::lsp {

/// Collects the symbols of a C program from its syntax alone.
SymbolTable collectSymbols(const std::deque<ast::CFile> &files);

} // namespace tenon::lsp

#endif // TENON_CPROGRAM_CSYMBOLS_H
