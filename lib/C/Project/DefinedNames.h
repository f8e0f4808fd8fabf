//===- DefinedNames.h - What a file seems to define -----------------------===//

#ifndef TENON_LIB_C_PROJECT_DEFINEDNAMES_H
#define TENON_LIB_C_PROJECT_DEFINEDNAMES_H

#include "llvm/ADT/StringRef.h"

#include <vector>

namespace tenon::seq {

/// Guesses the functions and global variables that a C or C++ text defines, in linear time. The guess only selects
/// files for Clang to compile, so it errs toward listing too many names. Any operator is listed as `operator`.
std::vector<llvm::StringRef> namesDefinedIn(llvm::StringRef text);

} // namespace tenon::seq

#endif // TENON_LIB_C_PROJECT_DEFINEDNAMES_H
