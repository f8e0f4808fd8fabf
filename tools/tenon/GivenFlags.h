//===- GivenFlags.h - Compiler flags on the command line ------------------===//

#ifndef TENON_TOOLS_TENON_GIVENFLAGS_H
#define TENON_TOOLS_TENON_GIVENFLAGS_H

#include "Options.h"

namespace tenon::driver {

/// Returns the command line without compiler flags such as `-std=c11`, and stores these in `options`. Only a command
/// that may read C accepts them. A word that is also an option of `options.command` counts as that option.
std::vector<const char *> withoutCompilerFlags(llvm::ArrayRef<char *> words, Options &options);

} // namespace tenon::driver

#endif // TENON_TOOLS_TENON_GIVENFLAGS_H
