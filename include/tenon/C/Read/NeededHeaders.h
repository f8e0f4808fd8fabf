//===- tenon/C/Read/NeededHeaders.h - Calls that need their header --------===//
//
// GCC knows the types of most functions of the library by itself. For the others it takes the result of a call without
// a declaration for an `int`. Both readers follow GCC in this, since that fault would otherwise pass.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_C_READ_NEEDEDHEADERS_H
#define TENON_C_READ_NEEDEDHEADERS_H

#include "llvm/ADT/StringRef.h"

namespace tenon::seq {

struct NeededHeader {
  llvm::StringLiteral function, header;
};

/// The modelled functions whose result is no `int`, and whose type GCC 12 does not know under each standard.
inline constexpr NeededHeader NeededHeaders[] = {
    {"aligned_alloc", "stdlib.h"}, {"atof", "stdlib.h"},     {"atol", "stdlib.h"},     {"atoll", "stdlib.h"},
    {"difftime", "time.h"},        {"memalign", "malloc.h"}, {"strerror", "string.h"}, {"strtod", "stdlib.h"},
    {"strtof", "stdlib.h"},        {"strtok", "string.h"},   {"strtol", "stdlib.h"},   {"strtold", "stdlib.h"},
    {"strtoll", "stdlib.h"},       {"strtoul", "stdlib.h"},  {"strtoull", "stdlib.h"}};

} // namespace tenon::seq

#endif // TENON_C_READ_NEEDEDHEADERS_H
