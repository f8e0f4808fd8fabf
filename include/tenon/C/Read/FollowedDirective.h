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
    Program,  ///< The program or the command line defines the macro.
    Standard, ///< Tenon defines the macro in place of a compiler or a system header.
    Undefined,
  };
  std::string name;
  llvm::SMRange range;
  Origin origin = Origin::Undefined;
  bool isDefinedAtEnd = false;
};

/// A directive that the preprocessor has executed: a `#define`, an `#undef`, the `#include` of a standard header, or an
/// evaluated condition.
struct FollowedDirective {
  std::string text;                        ///< The directive on one line, without the `#`, and with `if` for `elif`.
  std::optional<bool> conditionValue = {}; ///< The value of a condition. Other directives have none.
  /// The names that a condition tests, or the name that a `#define` in a file defines.
  std::vector<MacroName> names = {};

  bool isInclusion() const { return text.starts_with("include "); }
};

/// The directives of one file, in order. The directives of a non-standard header appear in place of its `#include`.
using FollowedDirectives = std::vector<FollowedDirective>;

} // namespace tenon

#endif // TENON_C_READ_FOLLOWEDDIRECTIVE_H
