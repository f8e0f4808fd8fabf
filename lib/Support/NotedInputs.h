//===- NotedInputs.h - Which files a run has read -------------------------===//

#ifndef TENON_LIB_SUPPORT_NOTEDINPUTS_H
#define TENON_LIB_SUPPORT_NOTEDINPUTS_H

#include "llvm/ADT/StringRef.h"

namespace tenon {

/// Whether `path` is a recorded input file that has been written or replaced since recordInputFile() first saw it.
bool hasChangedSinceRead(llvm::StringRef path);

} // namespace tenon

#endif // TENON_LIB_SUPPORT_NOTEDINPUTS_H
