//===- CPreprocessor.h - Directives and macros of C -----------------------===//
//
// The preprocessor of C11, section 6.10. A token keeps its location in the text and, if it comes from a macro, its
// spelling location.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_C_READ_CPREPROCESSOR_H
#define TENON_LIB_C_READ_CPREPROCESSOR_H

#include "CTokenBuffer.h"

#include "llvm/ADT/StringSet.h"

namespace tenon {

/// Preprocesses a file, and appends its tokens and those of its headers. Returns false if tokens are missing because of
/// a reported error. `headers` receives the names of the included standard headers.
bool preprocess(llvm::StringRef text, const CSurroundings &surroundings, ast::AstContext &context,
                DiagnosticEngine &diagnostics, std::deque<CToken> &tokens, llvm::StringSet<> &headers);

/// Evaluates the macro-expanded expression of an `#if`. Reports errors, at `where` if the expression ends early.
bool isTrueCondition(llvm::ArrayRef<CToken> tokens, llvm::SMRange where, DiagnosticEngine &diagnostics);

/// Returns the macros of a standard header, each as the text after `#define`, or null for an unknown header. The empty
/// name gives the predefined macros.
const std::vector<std::string> *standardMacros(llvm::StringRef header);

} // namespace tenon

#endif // TENON_LIB_C_READ_CPREPROCESSOR_H
