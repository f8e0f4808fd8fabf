//===- Redefinitions.h - How -D overrides a #define -----------------------===//
//
// In a compiler, a `#define` overrides a `-D` option. In Tenon, the option wins. To get that from Clang, its
// preprocessor lists the definitions that it reaches, and the overridden ones are renamed. This happens one at a time,
// since each can change which later `#if` branches are taken.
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
  unsigned line = 0; ///< The line of the macro's name, counted from 1.
  /// True if it was renamed, but is reached again after an `#undef`, where it would have to take effect.
  bool isReachedAfterUndef = false;
};

/// Returns the first definition of one of these macros in the output of `-E -dD` that needs attention. It either must
/// be renamed, since no `#undef` precedes it, or was renamed although one does.
std::optional<Redefinition> firstRedefinition(llvm::StringRef preprocessed,
                                              const std::map<std::string, std::string> &macros);

/// Renames the defined macro in `text` to an unused name. Returns false if that is impossible, as after a `#line`.
bool renameDefinition(const Redefinition &definition, std::string &text);

} // namespace tenon::seq::bitcode

#endif // TENON_LIB_C_CLANG_REDEFINITIONS_H
