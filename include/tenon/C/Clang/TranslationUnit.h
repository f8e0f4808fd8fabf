//===- tenon/C/Clang/TranslationUnit.h - A source with its flags ----------===//

#ifndef TENON_C_CLANG_TRANSLATIONUNIT_H
#define TENON_C_CLANG_TRANSLATIONUNIT_H

#include "tenon/Support/InputFormat.h"

#include "llvm/ADT/STLExtras.h"

#include <string>
#include <vector>

namespace tenon::seq {

/// The standard that a flag selects, such as `gnu11`. It is empty for any flag other than `-std=` and `--std=`.
inline llvm::StringRef standardNamedBy(llvm::StringRef flag) {
  return flag.consume_front("-std=") || flag.consume_front("--std=") ? flag : "";
}

/// This flag of Tenon's own cancels the NDEBUG of a database. It is left out when the program is read as it is built.
constexpr llvm::StringLiteral CancelsNdebug = "--undefine-macro=NDEBUG";

struct TranslationUnit {
  std::string path;
  /// They are passed on as they are, so they have to be among those that C/Project/CompilerFlags.h keeps.
  std::vector<std::string> flags = {};
  std::vector<std::string> droppedFlags = {}; ///< The user's build has these too, and they may matter.
  std::string compiler = {};                  ///< As a database names it.
  std::string foreignTool = {};               ///< A compiler or target that may not be for this machine.
  /// Where the standard comes from. The user has Given it, the first flag is the Default of the user's compiler, or it
  /// is only Guessed.
  enum class Standard : uint8_t { Given, Default, Guessed } origin = Standard::Given;

  /// The last flag `-x` says so, or else the name of the file.
  bool isCxx() const {
    auto last = llvm::find_if(llvm::reverse(flags), [](llvm::StringRef flag) { return flag.starts_with("-x"); });
    return last == flags.rend() || *last == "-xnone" ? isCxxFile(path) : *last == "-xc++";
  }

  /// The standard that the flags select last, or an empty text if they select none.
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
