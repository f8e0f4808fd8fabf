//===- Vocabulary.h - Words for completion and hover ----------------------===//
//
// Finds the members, union tags and built-in words that completion offers and hover explains. It works on tokens, so
// the text may have syntax errors.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_SERVICES_LSP_VOCABULARY_H
#define TENON_LIB_SERVICES_LSP_VOCABULARY_H

#include "Declarations.h"
#include "Document.h"

#include "tenon/Front/Sema/BuiltinWords.h"

namespace tenon::lsp {

/// A completion or hover entry: a word that can be written, with its meaning.
struct VocabularyEntry {
  std::string name;
  std::string kind; ///< The user-visible kind, such as `member of Packet`.
  int64_t completionKind = 0;
  std::string usage, meaning;
  /// The text that replaces the whole path, for a function that other languages write as a method: `f(x)` for `x.f`.
  std::string replacementText = {};
  std::string filterText =
      {}; ///< The word by which the editor matches this entry while the user types, if it has a `replacementText`.
  bool hasSideEffect = false; ///< True for a member or an operator with side effects, which no condition can use.
};

VocabularyEntry entryOf(const BuiltinWord &word);

/// Finds what can be written at a position of the text, for completion and hover. A position is a token index into
/// words(), and the result depends on the tokens before it.
class Vocabulary {
public:
  /// `tokens` are the tokens of `document`. Takes time linear in the size of the document and its included files.
  Vocabulary(const Document &document, const ParsedText &parsed, llvm::ArrayRef<TextToken> tokens);

  const Words &words() const { return scannedWords; }
  /// Returns the first token of the path, such as `nodes[i].log`, that ends at `last`.
  size_t firstTokenOfPath(size_t last) const;
  /// Returns true if the token is within the braces of a component or a function.
  bool isInComponentOrFunction(size_t at) const;

  /// Returns what can follow the dot before `at`, or nullopt if nothing is known about the path before the dot.
  std::optional<std::vector<VocabularyEntry>> membersAt(size_t at) const;
  /// Returns the tags that fit after `is`, `case`, a comparison, an assignment or a send, as far as the type is known.
  std::vector<VocabularyEntry> expectedTagsAt(size_t at) const;
  /// Returns the declarations of these kinds that are in scope, the innermost first.
  std::vector<VocabularyEntry> declarationsVisibleAt(size_t at, llvm::ArrayRef<ScannedDeclaration::Kind> kinds) const;
  /// Returns the library's internal types and channels, which are those without a comment.
  std::vector<llvm::StringRef> libraryInternalNames() const;
  /// Returns the hover entry for the token at `at`, if it is a declared name or a built-in word. `isInLabel` says that
  /// the token is part of an action label, and so is not a union tag or an enumerator.
  std::optional<VocabularyEntry> describeToken(size_t at, bool isInLabel) const;
  /// Returns a Markdown list of the members and operations of the value that this token names, or an empty string.
  std::string describeMembers(size_t at) const;

private:
  const ScannedDeclaration *findDeclaration(llvm::StringRef name, size_t at,
                                            llvm::ArrayRef<ScannedDeclaration::Kind> kinds) const;
  const ScannedDeclaration *findMember(const ApproximateType &whole, llvm::StringRef name) const;
  bool isMemberOf(const ScannedDeclaration &member, const ApproximateType &whole) const;
  ApproximateType withoutAliases(ApproximateType type) const;
  /// Returns the type of the expression, such as `nodes[i].log`, that ends at the token `last`.
  ApproximateType typeAt(size_t last, size_t depth = 0) const;
  ApproximateType typeOfName(size_t at, size_t depth) const;
  ApproximateType typeOfCall(size_t close, size_t depth) const;
  std::vector<VocabularyEntry> membersOf(size_t last) const;
  std::optional<size_t> endOfSwitchCondition(size_t at) const;
  const BuiltinWord *builtinAt(size_t at) const;
  VocabularyEntry entryOf(const ScannedDeclaration &declared) const;

  Words scannedWords;
  std::vector<ScannedDeclaration> declarations;
};

} // namespace tenon::lsp

#endif // TENON_LIB_SERVICES_LSP_VOCABULARY_H
