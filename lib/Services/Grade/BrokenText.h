//===- BrokenText.h - The pieces of a text that cannot be parsed ----------===//

#ifndef TENON_LIB_SERVICES_GRADE_BROKENTEXT_H
#define TENON_LIB_SERVICES_GRADE_BROKENTEXT_H

#include "llvm/ADT/StringRef.h"

#include <string>
#include <vector>

namespace tenon {

/// A definition with a syntax error, or stray text between definitions. Positions are offsets in the whole text.
struct BrokenPiece {
  size_t begin = 0, end = 0;
  size_t errorOffset = 0; ///< The offset of the piece's first syntax error.
  std::string message;
  std::string definedName; ///< The name that the piece was meant to define, if any.
};

/// Returns the pieces that must be removed for a text to parse, in order, and at most MaxSyntaxErrors of them. A
/// definition that parses on its own is kept, even after unfinished text. The rest of the text is parsed again after
/// each piece.
std::vector<BrokenPiece> findBrokenPieces(llvm::StringRef text);

} // namespace tenon

#endif // TENON_LIB_SERVICES_GRADE_BROKENTEXT_H
