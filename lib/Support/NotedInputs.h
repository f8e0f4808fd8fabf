//===- NotedInputs.h - Which files a run has read -------------------------===//

#ifndef TENON_LIB_SUPPORT_NOTEDINPUTS_H
#define TENON_LIB_SUPPORT_NOTEDINPUTS_H

#include "llvm/ADT/StringRef.h"

namespace tenon {

/// Says whether `path` is or was a noted input that has been written, replaced or removed since it was first noted.
bool hasChangedSinceNoted(llvm::StringRef path);

} // namespace tenon

#endif // TENON_LIB_SUPPORT_NOTEDINPUTS_H
