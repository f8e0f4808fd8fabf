//===- Words.h - The tokens of a text that is being typed -----------------===//

#ifndef TENON_LIB_SERVICES_LSP_WORDS_H
#define TENON_LIB_SERVICES_LSP_WORDS_H

#include "tenon/Front/Syntax/Tokens.h"

#include <algorithm>
#include <optional>

namespace tenon::lsp {

/// The name of the function that the tokens begin with, or nothing. Only a type stands in front of it, on its line.
llvm::StringRef functionNameAt(llvm::ArrayRef<TextToken> tokens);
/// The positions of the tokens at which definitions seem to begin, in order and with 0 as the first.
std::vector<size_t> definitionStartsIn(llvm::StringRef text, llvm::ArrayRef<TextToken> tokens);

/// The tokens of some files without their comments, with brackets paired as far as they match. A position may be out of
/// range, and then has an empty word. A `;` that is in no text stands between two files.
class Words {
public:
  struct Word : TextToken {
    bool beginsLine = false, isAtMargin = false, isInLibrary = false;
    /// Of a bracket, the other one. A brace that is never closed lasts until the next definition.
    std::optional<size_t> partner = {};
    std::optional<size_t> block = {}; ///< The innermost open brace.
    size_t nextDefinition = 0;        ///< The first word of the next definition, or the end of the file.
    std::string comment = {};         ///< It stands directly above the line that the word begins, or at its end.
  };

  /// Takes linear time. The text has to outlive this.
  void append(llvm::StringRef text, llvm::ArrayRef<TextToken> tokens, bool isLibrary);

  size_t size() const { return words.size(); }
  const Word &operator[](size_t at) const;
  llvm::StringRef text(size_t at) const { return (*this)[at].text; }
  /// The position behind a word, or behind all that it opens.
  size_t behind(size_t at) const { return std::max(at, (*this)[at].partner.value_or(at)) + 1; }
  /// A name or a keyword.
  bool isName(size_t at) const;
  /// A name or a closing bracket, which a dot or an index can continue.
  bool endsPath(size_t at) const { return isName(at) || text(at) == "]" || text(at) == ")"; }
  /// The position of the word at a cursor in the last file: the name that ends there, or else the first word that ends
  /// behind it.
  size_t positionOf(const char *place) const;
  /// The words from `begin` up to `end` as they are written, on one line.
  std::string spelling(size_t begin, size_t end) const;
  /// The comment of the line that has this word.
  llvm::StringRef commentAt(size_t at) const;
  /// The end of the innermost block, or of all words.
  size_t endOfBlock(size_t at) const;
  bool isBetweenFiles(size_t at) const;
  /// Whether a definition begins here, whatever has been left open before it.
  bool beginsDefinition(size_t at) const;

private:
  void pairBrackets();
  void findDefinitions(llvm::StringRef text, llvm::ArrayRef<TextToken> tokens);

  std::vector<Word> words;
  size_t lastFile = 0;
};

} // namespace tenon::lsp

#endif // TENON_LIB_SERVICES_LSP_WORDS_H
