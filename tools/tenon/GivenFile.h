//===- GivenFile.h - Several automata in a file of their own --------------===//

#ifndef TENON_TOOLS_TENON_GIVENFILE_H
#define TENON_TOOLS_TENON_GIVENFILE_H

#include "Session.h"

namespace tenon::driver {

/// Loads such a file. It is null, with the diagnostics printed, if that fails.
std::unique_ptr<Workspace> openGiven(Session &session, llvm::StringRef file);

/// An automaton of the file, with labels of its own: a transition system, or FSP with one definition, one property, or
/// one definition that is named as wanted (`M1Interface`, also spelled `M1_INTERFACE`). Null, with what is wrong
/// printed and the exit code in `problem`. The file is read only once, since it may be a pipe, and stays in
/// `workspace`.
LtsRef loadGiven(Session &session, llvm::StringRef file, llvm::StringRef wanted, ExitCode &problem,
                 std::unique_ptr<Workspace> &workspace);

} // namespace tenon::driver

#endif // TENON_TOOLS_TENON_GIVENFILE_H
