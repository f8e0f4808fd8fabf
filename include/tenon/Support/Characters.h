//===- tenon/Support/Characters.h - Characters beyond ASCII ---------------===//
//
// Text is normalized by appearance, so that two names that look the same are the same name.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_SUPPORT_CHARACTERS_H
#define TENON_SUPPORT_CHARACTERS_H

#include "llvm/ADT/StringRef.h"

#include <string>

namespace tenon {

struct TextCharacter {
  enum Kind {
    Other,     ///< Any other character, including all of ASCII and bytes that are not UTF-8.
    Blank,     ///< Looks like a space, such as the no-break space.
    Invisible, ///< Has no width, such as the zero-width space and the soft hyphen.
  };
  Kind kind;
  llvm::StringRef bytes;
};

/// Returns the first character of a UTF-8 text. Its `bytes` are empty for an empty text.
TextCharacter firstCharacter(llvm::StringRef text);

/// Returns the name in Unicode's normalization form C, with invisible characters removed, blanks turned into spaces,
/// and the ends trimmed. Latin ligatures become their letters, and the micro sign becomes mu. A name that is ASCII, or
/// is not UTF-8, is unchanged.
std::string canonicalName(llvm::StringRef name);

/// Returns the ASCII spelling of a typographic character, such as `->` for an arrow, or an empty string.
std::string asciiSpelling(llvm::StringRef character);

} // namespace tenon

#endif // TENON_SUPPORT_CHARACTERS_H
