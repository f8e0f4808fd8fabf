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

struct TranslationUnit {
  std::string path;
  /// They are passed on as they are, so they have to be among those that C/Project/CompilerFlags.h keeps.
  std::vector<std::string> flags = {};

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
