//===- tenon/Support/Host/Files.h - Descriptors and changes on disk -------===//

#ifndef TENON_SUPPORT_HOST_FILES_H
#define TENON_SUPPORT_HOST_FILES_H

#include "llvm/ADT/ArrayRef.h"

#include <array>
#include <string>

namespace tenon {

/// Waits up to `milliseconds`, or without limit if that is negative, until one of the descriptors has input or has
/// ended, and says whether one has. A host that cannot tell returns true at once, and reading then waits.
bool waitForInput(llvm::ArrayRef<int> descriptors, int milliseconds);

/// Changes when a file is written, replaced, created or removed. Computing it reads no contents.
using FileStamp = std::array<int64_t, 4>;
FileStamp fileStamp(const std::string &path);

} // namespace tenon

#endif // TENON_SUPPORT_HOST_FILES_H
