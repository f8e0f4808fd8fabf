//===- DefinedNames.h - What a file seems to define -----------------------===//

#ifndef TENON_LIB_C_PROJECT_DEFINEDNAMES_H
#define TENON_LIB_C_PROJECT_DEFINEDNAMES_H

#include "llvm/ADT/StringRef.h"

#include <vector>

namespace tenon::seq {

/// Guesses the functions and global variables that a text of C or C++ defines, in linear time. It rather lists too
/// many, since only Clang's result counts, and this merely saves compiling a whole project. An operator is `operator`.
std::vector<llvm::StringRef> namesDefinedIn(llvm::StringRef text);

} // namespace tenon::seq

#endif // TENON_LIB_C_PROJECT_DEFINEDNAMES_H
