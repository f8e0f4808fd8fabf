//===- tenon/C/Read/FollowedDirective.h - A log of directives -------------===//
//
// The built-in reader defines different macros than a real compiler and its headers. It logs the directives that it
// processes, so that a compiler can replay them and tell whether it would take the same branches.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_C_READ_FOLLOWEDDIRECTIVE_H
#define TENON_C_READ_FOLLOWEDDIRECTIVE_H

#include "llvm/Support/SMLoc.h"

#include <optional>
#include <string>
#include <vector>

namespace tenon {

/// A name that a directive defines, or that a condition tests, directly or through a macro.
struct MacroName {
  enum class Origin {
    Program,  ///< The program or the command line defines it.
    Standard, ///< Tenon defines it in place of a compiler or a header of the system.
    Missing,
  };
  std::string name;
  llvm::SMRange place;
  Origin origin = Origin::Missing;
  bool isDefinedAtEnd = false;
};

/// A definition, an `#undef`, the inclusion of a standard header, or a condition that was evaluated.
struct FollowedDirective {
  std::string text;                 ///< The directive on one line, without the `#`, and with `if` for `elif`.
  std::optional<bool> outcome = {}; ///< The value of a condition. Other directives have none.
  /// The names that a condition tests, or the name that a `#define` in a file defines.
  std::vector<MacroName> names = {};

  bool isInclusion() const { return text.starts_with("include "); }
};

/// The directives of one file, in order. Those of its own headers appear where these are included.
using FollowedDirectives = std::vector<FollowedDirective>;

} // namespace tenon

#endif // TENON_C_READ_FOLLOWEDDIRECTIVE_H
