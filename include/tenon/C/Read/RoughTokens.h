//===- tenon/C/Read/RoughTokens.h - A tolerant tokenizer for C and C++ ----===//

#ifndef TENON_C_READ_ROUGHTOKENS_H
#define TENON_C_READ_ROUGHTOKENS_H

#include "llvm/ADT/StringRef.h"

#include <vector>

namespace tenon::seq {

/// Splits a text into names, numbers, literals and single characters, and drops comments and directives. Accepts any
/// text, in linear time. Heuristics use it on files that only Clang can parse.
std::vector<llvm::StringRef> roughTokensOf(llvm::StringRef text);

} // namespace tenon::seq

#endif // TENON_C_READ_ROUGHTOKENS_H
