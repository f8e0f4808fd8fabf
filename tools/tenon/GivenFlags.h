//===- GivenFlags.h - A compiler's flags on the command line --------------===//

#ifndef TENON_TOOLS_TENON_GIVENFLAGS_H
#define TENON_TOOLS_TENON_GIVENFLAGS_H

#include "Options.h"

#include "llvm/Support/CommandLine.h"

namespace tenon::driver {

/// Returns the command line without the flags of a compiler, and notes these in the options. Only a command that may
/// read C has any, and Tenon's own options come first.
std::vector<const char *> withoutCompilerFlags(llvm::ArrayRef<char *> words,
                                               llvm::ArrayRef<llvm::cl::SubCommand *> commands, Options &options);

} // namespace tenon::driver

#endif // TENON_TOOLS_TENON_GIVENFLAGS_H
