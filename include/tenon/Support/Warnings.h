//===- tenon/Support/Warnings.h - The names of warnings -------------------===//

#ifndef TENON_SUPPORT_WARNINGS_H
#define TENON_SUPPORT_WARNINGS_H

#include "llvm/ADT/StringRef.h"

namespace tenon {

enum class Warning {
#define WARNING(Kind, Name) Kind,
#include "tenon/Support/Warnings.def"
};

/// The names that users see, in the order of the enumeration.
inline constexpr llvm::StringRef WarningNames[] = {
#define WARNING(Kind, Name) Name,
#include "tenon/Support/Warnings.def"
};

constexpr llvm::StringRef warningName(Warning kind) {
  return WarningNames[static_cast<size_t>(kind)];
}

} // namespace tenon

#endif // TENON_SUPPORT_WARNINGS_H
