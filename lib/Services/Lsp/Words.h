//===- Words.h - The tokens of a text that is being typed -----------------===//

#ifndef TENON_LIB_SERVICES_LSP_WORDS_H
#define TENON_LIB_SERVICES_LSP_WORDS_H

#include "tenon/Front/Syntax/Tokens.h"

#include <algorithm>
#include <optional>

namespace tenon::lsp {

/// If the tokens begin with a function definition, returns the function's name, and otherwise an empty string. Only a
/// type may precede the name, on the same line.
llvm::StringRef functionNameAt(llvm::ArrayRef<TextToken> tokens);
/// Returns the indices of the tokens at which definitions seem to begin, in order and starting with 0.
std::vector<size_t> definitionStartsIn(llvm::StringRef text, llvm::ArrayRef<TextToken> tokens);

/// The tokens ("words") of some files without their comments, with brackets paired as far as they match. An index that
/// is out of range gives an empty word. A synthetic `;` separates two files.
class Words {
public:
  struct Word : TextToken {
    bool beginsLine = false, isInFirstColumn = false, isInLibrary = false;
    /// The matching bracket. A brace that is never closed extends to the next definition.
    std::optional<size_t> matchingBracket = {};
    std::optional<size_t> enclosingBrace = {}; ///< The innermost open brace.
    size_t nextDefinition = 0;                 ///< The first word of the next definition, or the end of the file.
    std::string comment = {}; ///< The comment directly above the line that this word begins, or at that line's end.
  };

  /// Appends the tokens of a file, in linear time. `text` must outlive this object.
  void append(llvm::StringRef text, llvm::ArrayRef<TextToken> tokens, bool isLibrary);

  size_t size() const { return words.size(); }
  const Word &operator[](size_t at) const;
  llvm::StringRef text(size_t at) const { return (*this)[at].text; }
  /// Returns the index after a word, or after its closing bracket if it opens one.
  size_t indexAfter(size_t at) const { return std::max(at, (*this)[at].matchingBracket.value_or(at)) + 1; }
  /// Returns true for a name or a keyword.
  bool isName(size_t at) const;
  /// Returns true for a name, `]` or `)`: a token that `.member` or `[index]` can follow.
  bool canEndAccessPath(size_t at) const { return isName(at) || text(at) == "]" || text(at) == ")"; }
  /// Returns the index of the word at a cursor in the last file: the name that ends there, or else the first word that
  /// ends after it.
  size_t indexAtCursor(const char *place) const;
  /// Returns the source text of the words in [begin, end), on one line.
  std::string spelling(size_t begin, size_t end) const;
  /// Returns the comment of the line that contains this word.
  llvm::StringRef commentAt(size_t at) const;
  /// Returns the index of the closing brace of the innermost block around `at`, or size() if there is none.
  size_t endOfBlock(size_t at) const;
  bool isFileSeparator(size_t at) const;
  /// Returns true if a definition begins here, even if brackets before it are unclosed.
  bool beginsDefinition(size_t at) const;

private:
  void pairBrackets();
  void findDefinitions(llvm::StringRef text, llvm::ArrayRef<TextToken> tokens);

  std::vector<Word> words;
  size_t lastFileStart = 0;
};

} // namespace tenon::lsp

#endif // TENON_LIB_SERVICES_LSP_WORDS_H
