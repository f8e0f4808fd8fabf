//===- tenon/Support/Plural.h - A number with its noun --------------------===//

#ifndef TENON_SUPPORT_PLURAL_H
#define TENON_SUPPORT_PLURAL_H

#include "llvm/ADT/StringRef.h"

#include <cstdint>
#include <string>

namespace tenon {

/// Formats a count, as in `1 change` or `2 changes`. `many` is the plural of a noun that does not just take an s.
std::string countWithNoun(uint64_t count, llvm::StringRef noun, llvm::StringRef many = "");

} // namespace tenon

#endif // TENON_SUPPORT_PLURAL_H
