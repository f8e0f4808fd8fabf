//===- DefinedNames.h - What a file seems to define -----------------------===//

#ifndef TENON_LIB_C_PROJECT_DEFINEDNAMES_H
#define TENON_LIB_C_PROJECT_DEFINEDNAMES_H

#include "llvm/ADT/StringRef.h"

#include <vector>

namespace tenon::seq {

/// Guesses the functions and global variables that a C or C++ text defines, in linear time. It errs toward listing too
/// many, since Clang has the last word and this only avoids compiling a whole project. Any operator is listed as
/// `operator`.
std::vector<llvm::StringRef> namesDefinedIn(llvm::StringRef text);

} // namespace tenon::seq

#endif // TENON_LIB_C_PROJECT_DEFINEDNAMES_H
