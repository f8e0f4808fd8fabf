//===- Phrases.h - The simple statements and conditions of a text ---------===//
//
// Debug information has only the point at which an instruction stands, and a trace quotes whole statements. So a text
// of C or C++ is cut at its semicolons, braces and keywords, without parsing it. A mistake here changes only a quote.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_C_CLANG_PHRASES_H
#define TENON_LIB_C_CLANG_PHRASES_H

#include "llvm/ADT/StringRef.h"

#include <vector>

namespace tenon::seq::bitcode {

struct Phrase {
  llvm::StringRef text;
  bool isInHead = false; ///< It stands in the parentheses of an `if`, a loop or a `switch`.
};

class Phrases {
public:
  /// The text has to outlive it. The time is linear, times the depth of initializers.
  explicit Phrases(llvm::StringRef text);

  /// The phrase that has this point of the text, or else the next one. A closing brace is a phrase, since destructors
  /// run there.
  Phrase around(const char *point) const;

private:
  std::vector<Phrase> all;
};

} // namespace tenon::seq::bitcode

#endif // TENON_LIB_C_CLANG_PHRASES_H
