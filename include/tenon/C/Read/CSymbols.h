//===- tenon/C/Read/CSymbols.h - The symbol table of a C program ----------===//

#ifndef TENON_C_READ_CSYMBOLS_H
#define TENON_C_READ_CSYMBOLS_H

#include "tenon/C/Read/AstC.h"
#include "tenon/Front/Sema/Symbols.h"

#include <deque>

namespace tenon {

/// Collects the symbols of a C program from its syntax alone.
SymbolTable collectSymbols(const std::deque<ast::CFile> &files);

} // namespace tenon

#endif // TENON_C_READ_CSYMBOLS_H
