//===- tenon/C/Clang/TranslationUnit.h - A source with its flags ----------===//

#ifndef TENON_C_CLANG_TRANSLATIONUNIT_H
#define TENON_C_CLANG_TRANSLATIONUNIT_H

#include "tenon/Support/InputFormat.h"

#include "llvm/ADT/STLExtras.h"

#include <string>
#include <vector>

namespace tenon::seq {

/// Returns the standard that a `-std=` or `--std=` flag selects, such as `gnu11`, or an empty string for other flags.
inline llvm::StringRef standardNamedBy(llvm::StringRef flag) {
  return flag.consume_front("-std=") || flag.consume_front("--std=") ? flag : "";
}

/// The flag that Tenon adds to cancel a `-DNDEBUG` from a compilation database. Tenon omits it when it compiles the
/// release build of the program.
constexpr llvm::StringLiteral UndefineNdebugFlag = "--undefine-macro=NDEBUG";

struct TranslationUnit {
  std::string path;
  /// The flags, which Clang gets unchanged. They must be among those that C/Project/CompilerFlags.h keeps.
  std::vector<std::string> flags = {};
  /// Flags of the user's build that Clang does not get, but that may matter.
  std::vector<std::string> droppedFlags = {};
  std::string compiler = {};      ///< The compiler, as the compilation database names it.
  std::string crossCompiler = {}; ///< A compiler or target that suggests cross-compilation, if any.
  /// Where the language standard comes from: a flag of the user (Given), the default of the user's compiler (Default),
  /// or a guess (Guessed). In the last two cases, Tenon has added a `-std=` as the first flag.
  enum class StandardOrigin : uint8_t { Given, Default, Guessed } standardOrigin = StandardOrigin::Given;

  /// Returns true if the unit is C++, according to the last `-x` flag or else the file name.
  bool isCxx() const {
    auto last = llvm::find_if(llvm::reverse(flags), [](llvm::StringRef flag) { return flag.starts_with("-x"); });
    return last == flags.rend() || *last == "-xnone" ? isCxxFile(path) : *last == "-xc++";
  }

  /// Returns the last standard that the flags select, or an empty string if they select none.
  llvm::StringRef standard() const {
    for (llvm::StringRef flag : llvm::reverse(flags)) {
      if (flag == "-ansi")
        return isCxx() ? "c++98" : "c89";
      if (llvm::StringRef named = standardNamedBy(flag); !named.empty())
        return named;
    }
    return "";
  }
};

} // namespace tenon::seq

#endif // TENON_C_CLANG_TRANSLATIONUNIT_H
