//===- GivenFile.h - Loading automata from a separate file ----------------===//

#ifndef TENON_TOOLS_TENON_GIVENFILE_H
#define TENON_TOOLS_TENON_GIVENFILE_H

#include "Session.h"

namespace tenon::driver {

/// Loads a file of assumptions or interfaces, to which -D does not apply. On failure, it prints the diagnostics and
/// returns null.
std::unique_ptr<Workspace> openAutomataFile(Session &session, llvm::StringRef file);

/// Returns one automaton of the file, with its own label table. This is the only definition, the one named `wanted`
/// (`M1Interface` also matches `M1_INTERFACE`), or the only property. On failure, it prints the error, stores the exit
/// code in `problem` and returns null. The file may be a pipe, so it is read only once and then kept in `workspace`.
LtsRef loadAutomaton(Session &session, llvm::StringRef file, llvm::StringRef wanted, ExitCode &problem,
                     std::unique_ptr<Workspace> &workspace);

} // namespace tenon::driver

#endif // TENON_TOOLS_TENON_GIVENFILE_H
