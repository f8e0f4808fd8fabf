//===- tenon/C/Read/RoughTokens.h - The words of any C or C++ -------------===//

#ifndef TENON_C_READ_ROUGHTOKENS_H
#define TENON_C_READ_ROUGHTOKENS_H

#include "llvm/ADT/StringRef.h"

#include <vector>

namespace tenon::seq {

/// The names, numbers, literals and single other characters of a text, without its comments and directives. This
/// accepts any text, and takes linear time. It is for looking around in files that only Clang can parse.
std::vector<llvm::StringRef> roughTokensOf(llvm::StringRef text);

} // namespace tenon::seq

#endif // TENON_C_READ_ROUGHTOKENS_H
