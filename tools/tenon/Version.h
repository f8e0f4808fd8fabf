//===- Version.h - The output of `tenon --version` ------------------------===//

#ifndef TENON_TOOLS_TENON_VERSION_H
#define TENON_TOOLS_TENON_VERSION_H

#include "llvm/Support/raw_ostream.h"

namespace tenon::driver {

/// Prints the version, the commit, and what this program was built with.
void printVersion(llvm::raw_ostream &os);

} // namespace tenon::driver

#endif // TENON_TOOLS_TENON_VERSION_H
