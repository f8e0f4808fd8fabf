//===- tenon/Support/Host/Files.h - Descriptors and changes on disk -------===//

#ifndef TENON_SUPPORT_HOST_FILES_H
#define TENON_SUPPORT_HOST_FILES_H

#include "llvm/ADT/ArrayRef.h"

#include <array>
#include <string>

namespace tenon {

/// Waits until one of the descriptors has input or is at end of file, and returns whether one is. A negative
/// `milliseconds` means no timeout. A host that cannot poll returns true at once, so that the read blocks.
bool waitForInput(llvm::ArrayRef<int> descriptors, int milliseconds);

/// A fingerprint that changes when a file is written, replaced, created or removed. Computing it reads no contents.
using FileStamp = std::array<int64_t, 4>;
FileStamp fileStamp(const std::string &path);

} // namespace tenon

#endif // TENON_SUPPORT_HOST_FILES_H
