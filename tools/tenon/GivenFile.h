//===- GivenFile.h - Several automata in a file of their own --------------===//

#ifndef TENON_TOOLS_TENON_GIVENFILE_H
#define TENON_TOOLS_TENON_GIVENFILE_H

#include "Session.h"

namespace tenon::driver {

/// This is loadGiven() for a file that is asked several times. It is read only once, since it may be a pipe, and stays
/// in `workspace`.
LtsRef loadGiven(Session &session, llvm::StringRef file, llvm::StringRef wanted, ExitCode &problem,
                 std::unique_ptr<Workspace> &workspace);

} // namespace tenon::driver

#endif // TENON_TOOLS_TENON_GIVENFILE_H
