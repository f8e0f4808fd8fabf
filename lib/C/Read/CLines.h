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

/// Removes line continuations (C11 5.1.1.2) by overwriting each backslash and its line break with bytes that the lexer
/// skips. As in GCC and Clang, blanks may follow the backslash.
std::string withLinesJoined(llvm::StringRef text);

/// Overwrites each `#` that does not begin a directive, and each `/*` that does not begin a comment. Such a `#` in code
/// becomes a character that is a token by itself. As in compilers, an unclosed quote extends to the end of its line,
/// which matters for prose within `#if 0`. `text` must come from withLinesJoined().
std::string maskInertDelimiters(std::string text, bool isInDirective);

} // namespace tenon

#endif // TENON_LIB_C_READ_CLINES_H
