//===- Redefinitions.h - How -D overrides a #define -----------------------===//
//
// For a compiler, a `#define` replaces a macro of the command line, and for Tenon it is the other way round. Clang
// warns of exactly those definitions that it reaches while the macro is still there. Each gets another name.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_C_CLANG_REDEFINITIONS_H
#define TENON_LIB_C_CLANG_REDEFINITIONS_H

#include "llvm/ADT/StringRef.h"

#include <map>
#include <optional>
#include <string>

namespace tenon::seq::bitcode {

/// The name in a `#define`. The line and the column count from 1, the latter in bytes.
struct Redefinition {
  std::string path, name;
  unsigned line = 0, column = 0;
};

/// The first in a file of which Clang has warned, among those of these macros. Later ones may depend on it.
std::optional<Redefinition> firstRedefinition(llvm::StringRef warnings,
                                              const std::map<std::string, std::string> &macros);

/// Makes it define a name that nothing uses. The result is false if the text does not have it at that place.
bool renameDefinition(const Redefinition &definition, std::string &text);

} // namespace tenon::seq::bitcode

#endif // TENON_LIB_C_CLANG_REDEFINITIONS_H
