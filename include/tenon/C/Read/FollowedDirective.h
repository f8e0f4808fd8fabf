//===- tenon/C/Read/FollowedDirective.h - What the preprocessor has done --===//
//
// The built-in reader has other macros than a compiler and its headers. The directives that it has followed are all
// that a compiler needs to tell whether it would take the same branches.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_C_READ_FOLLOWEDDIRECTIVE_H
#define TENON_C_READ_FOLLOWEDDIRECTIVE_H

#include "llvm/Support/SMLoc.h"

#include <optional>
#include <string>
#include <vector>

namespace tenon {

/// A name that a directive defines, or that a condition tests, also by way of a macro.
struct MacroName {
  enum class Origin {
    Program,  ///< The program or the command line defines it.
    Standard, ///< Tenon defines it in place of a compiler or a header of the system.
    Missing,
  };
  std::string name;
  llvm::SMRange place;
  Origin origin = Origin::Missing;
  bool isDefinedInTheEnd = false;
};

/// A definition, an `#undef`, the inclusion of a standard header, or a condition that was evaluated.
struct FollowedDirective {
  std::string text;                  ///< It is one line without the `#`, in which `elif` has become `if`.
  std::optional<bool> outcome = {};  ///< Only a condition has one.
  std::vector<MacroName> names = {}; ///< Those that a condition tests, or that which a `#define` of a file defines.

  bool isInclusion() const { return text.starts_with("include "); }
};

/// Those of one file in their order. The directives of its own headers stand where these are included.
using FollowedDirectives = std::vector<FollowedDirective>;

} // namespace tenon

#endif // TENON_C_READ_FOLLOWEDDIRECTIVE_H
