//===- Words.h - The tokens of a text that is being typed -----------------===//

#ifndef TENON_LIB_SERVICES_LSP_WORDS_H
#define TENON_LIB_SERVICES_LSP_WORDS_H

#include "tenon/Front/Syntax/Tokens.h"

#include <optional>

namespace tenon::lsp {

/// The tokens of some files without their comments, with brackets paired as far as they match. A position may be out of
/// range, and then has an empty word.
class Words {
public:
  struct Word : TextToken {
    bool beginsLine = false, isAtMargin = false, isInLibrary = false;
    /// Of a bracket, the other one. A brace that is never closed lasts until the next definition.
    std::optional<size_t> partner = {};
    std::optional<size_t> block = {}; ///< The innermost open brace.
    std::string comment = {};         ///< It stands directly above the line that the word begins, or at its end.
  };

  /// Takes linear time. The text has to outlive this.
  void append(llvm::StringRef text, llvm::ArrayRef<TextToken> tokens, bool isLibrary);

  size_t size() const { return words.size(); }
  const Word &operator[](size_t at) const;
  llvm::StringRef text(size_t at) const { return (*this)[at].text; }
  /// A name or a keyword.
  bool isName(size_t at) const;
  /// The position of the first word of the last file that ends at this place or behind it.
  size_t positionOf(const char *place) const;
  /// The words from `begin` up to `end` as they are written, on one line.
  std::string spelling(size_t begin, size_t end) const;
  /// The comment of the line that has this word.
  llvm::StringRef commentAt(size_t at) const;
  /// The end of the innermost block, or of all words.
  size_t endOfBlock(size_t at) const;
  /// Whether a definition begins here, whatever has been left open before it.
  bool beginsDefinition(size_t at) const;

private:
  void pairBrackets();

  std::vector<Word> words;
  size_t lastFile = 0;
};

} // namespace tenon::lsp

#endif // TENON_LIB_SERVICES_LSP_WORDS_H
