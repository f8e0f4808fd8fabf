//===- tenon/C/Read/NeededHeaders.h - Calls that need their header --------===//
//
// GCC has built-in prototypes for most library functions. It assumes that any other undeclared function returns `int`.
// Both readers do the same, since they would otherwise miss the resulting bug.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_C_READ_NEEDEDHEADERS_H
#define TENON_C_READ_NEEDEDHEADERS_H

#include "llvm/ADT/StringRef.h"

namespace tenon::seq {

struct NeededHeader {
  llvm::StringLiteral function, header;
};

/// The modelled functions that do not return `int`, and that GCC 12 does not know as built-ins under every standard.
inline constexpr NeededHeader NeededHeaders[] = {
    {"aligned_alloc", "stdlib.h"}, {"atof", "stdlib.h"},     {"atol", "stdlib.h"},     {"atoll", "stdlib.h"},
    {"difftime", "time.h"},        {"memalign", "malloc.h"}, {"strerror", "string.h"}, {"strtod", "stdlib.h"},
    {"strtof", "stdlib.h"},        {"strtok", "string.h"},   {"strtol", "stdlib.h"},   {"strtold", "stdlib.h"},
    {"strtoll", "stdlib.h"},       {"strtoul", "stdlib.h"},  {"strtoull", "stdlib.h"}};

} // namespace tenon::seq

#endif // TENON_C_READ_NEEDEDHEADERS_H
