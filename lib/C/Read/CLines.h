//===- CLines.h - Preparing C source for the lexer ------------------------===//
//
// The lexer is unaware of lines. These functions replace single bytes, so that each token keeps its position.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_C_READ_CLINES_H
#define TENON_LIB_C_READ_CLINES_H

#include "llvm/ADT/StringRef.h"

#include <string>

namespace tenon {

/// Hides each backslash that ends a line, with the end of the line (C11 5.1.1.2). GCC and Clang allow blanks between
/// the two.
std::string withLinesJoined(llvm::StringRef text);

/// Leaves a `#` only where it begins a directive, and a `/*` only where it begins a comment. Any other `#` becomes a
/// character that is a token by itself. As in compilers, a quote that is not closed reaches to the end of its line,
/// which matters in the prose of an `#if 0`. The lines have to be joined.
std::string maskInertDelimiters(std::string text, bool isInDirective);

} // namespace tenon

#endif // TENON_LIB_C_READ_CLINES_H
