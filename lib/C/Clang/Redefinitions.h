//===- Redefinitions.h - How -D overrides a #define -----------------------===//
//
// For a compiler, a `#define` replaces a macro of the command line, and for Tenon it is the other way round. Clang's
// preprocessor lists the definitions that it reaches. Those that are overridden get another name, one at a time, since
// each can change which branches are taken behind it.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_C_CLANG_REDEFINITIONS_H
#define TENON_LIB_C_CLANG_REDEFINITIONS_H

#include "llvm/ADT/StringRef.h"

#include <map>
#include <optional>
#include <string>

namespace tenon::seq::bitcode {

struct Redefinition {
  std::string path, name;
  unsigned line = 0; ///< That of the name, counted from 1.
  /// It has got another name, but is reached once more behind an `#undef`, where it would have to count.
  bool isNeeded = false;
};

/// The first definition in the output of `-E -dD` that is not yet as it has to be: it defines one of these macros, and
/// no `#undef` of that has come before.
std::optional<Redefinition> firstRedefinition(llvm::StringRef preprocessed,
                                              const std::map<std::string, std::string> &macros);

/// Makes it define a name that nothing uses. The result is false if that cannot be done, as after a `#line`.
bool renameDefinition(const Redefinition &definition, std::string &text);

} // namespace tenon::seq::bitcode

#endif // TENON_LIB_C_CLANG_REDEFINITIONS_H
