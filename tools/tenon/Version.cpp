//===- Version.cpp - The output of `tenon --version` ----------------------===//

#include "Version.h"

#include "tenon/Config/Build.h"
#include "tenon/Config/Revision.h"
#include "tenon/Config/Version.h"

namespace tenon::driver {

void printVersion(llvm::raw_ostream &os) {
  os << "tenon " << TENON_VERSION_STRING << "\n  commit     " << TENON_BUILD_REVISION << "\n  libraries  "
     << TENON_BUILD_LIBRARIES << "\n  compiler   " << TENON_BUILD_COMPILER << '\n';
}

} // namespace tenon::driver
