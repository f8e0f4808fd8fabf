//===- tenon/Support/BracketSplit.h - Lists of names with brackets --------===//

#ifndef TENON_SUPPORT_BRACKETSPLIT_H
#define TENON_SUPPORT_BRACKETSPLIT_H

#include "llvm/ADT/SmallVector.h"
#include "llvm/ADT/StringRef.h"

#include <optional>

namespace tenon {

/// Splits a text at the separators outside of `()`, `[]` and `{}`, and trims the parts: `{a,b}::P, Q` has two. Returns
/// nullopt if the brackets do not match.
std::optional<llvm::SmallVector<llvm::StringRef, 8>> splitOutsideBrackets(llvm::StringRef text, char separator);

} // namespace tenon

#endif // TENON_SUPPORT_BRACKETSPLIT_H
