//===- Phrases.h - The simple statements and conditions of a text ---------===//
//
// Debug information gives only a point for each instruction, but a trace quotes whole statements. So the source is
// split into *phrases* (simple statements and conditions) at its semicolons, braces and keywords, without parsing it. A
// mistake here affects only the quoted text.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_C_CLANG_PHRASES_H
#define TENON_LIB_C_CLANG_PHRASES_H

#include "llvm/ADT/StringRef.h"

#include <vector>

namespace tenon::seq::bitcode {

struct SourcePhrase {
  llvm::StringRef text;
  bool isInControlHeader = false; ///< True inside the parentheses of an `if`, a loop or a `switch`.
};

class Phrases {
public:
  /// Splits a text into simple statements and conditions. The text must outlive this object. Takes time proportional to
  /// its length times the nesting depth of initializers.
  explicit Phrases(llvm::StringRef text);

  /// Returns the statement or condition that contains `point`, or else the next one. A closing brace counts as a
  /// statement, since destructors run there.
  SourcePhrase phraseAtOrAfter(const char *point) const;

private:
  std::vector<SourcePhrase> sortedPhrases;
};

} // namespace tenon::seq::bitcode

#endif // TENON_LIB_C_CLANG_PHRASES_H
