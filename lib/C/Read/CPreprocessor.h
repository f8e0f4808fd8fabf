//===- CPreprocessor.h - Directives and macros of C -----------------------===//
//
// The preprocessor of C11, section 6.10. A token keeps where it stands in the text and, out of a macro, where it is
// spelled.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_C_READ_CPREPROCESSOR_H
#define TENON_LIB_C_READ_CPREPROCESSOR_H

#include "CTokenBuffer.h"

#include "llvm/ADT/StringSet.h"

namespace tenon {

/// Appends the tokens of a file and its headers. False if some are missing because of an error, which is reported.
/// `headers` gets the names of the standard headers that are included.
bool preprocess(llvm::StringRef text, const CSurroundings &surroundings, ast::AstContext &context,
                DiagnosticEngine &diagnostics, std::deque<CToken> &tokens, llvm::StringSet<> &headers);

/// Whether the expression of an `#if` is true, whose macros are in place. Errors are reported, at `where` if it ends
/// early.
bool isTrueCondition(llvm::ArrayRef<CToken> tokens, llvm::SMRange where, DiagnosticEngine &diagnostics);

/// The macros of a standard header, each as it would stand behind `#define`; null if it is none. Those of the header
/// with the empty name are always defined.
const std::vector<std::string> *standardMacros(llvm::StringRef header);

} // namespace tenon

#endif // TENON_LIB_C_READ_CPREPROCESSOR_H
