//===- Redefinitions.h - How -D overrides a #define -----------------------===//
//
// In a compiler, a `#define` overrides a `-D` option. In Tenon, the option wins. To get that behavior from Clang, Tenon
// has its preprocessor list the `#define`s that it reaches, and renames the overridden macros in a copy of the source.
// They are renamed one at a time, since each renaming can change which later `#if` branches are taken.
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
  /// True if this `#define` was already renamed, but is now reached after an `#undef` of the macro, where it should
  /// take effect.
  bool isReachedAfterUndef = false;
};

/// Scans the output of `clang -E -dD` for the first `#define` of one of `macros` that is in the wrong state: either it
/// is not renamed yet and no `#undef` precedes it, or it is renamed although an `#undef` precedes it.
std::optional<Redefinition> findDefinitionToOverride(llvm::StringRef preprocessed,
                                                     const std::map<std::string, std::string> &macros);

/// Renames the defined macro in `text` to an unused name. Returns false if that is impossible, as after a `#line`.
bool renameDefinition(const Redefinition &definition, std::string &text);

} // namespace tenon::seq::bitcode

#endif // TENON_LIB_C_CLANG_REDEFINITIONS_H
