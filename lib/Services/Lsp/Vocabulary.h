//===- Vocabulary.h - The members, tags and built-in words at a place -----===//
//
// Completion offers these and hover explains them. All of it works on a text with errors.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_SERVICES_LSP_VOCABULARY_H
#define TENON_LIB_SERVICES_LSP_VOCABULARY_H

#include "Declarations.h"
#include "Document.h"

#include "tenon/Front/Sema/BuiltinWords.h"

namespace tenon::lsp {

/// Something that can be written, with what it means.
struct Term {
  std::string name;
  std::string kind; ///< As people call it: `member of Packet`.
  int64_t completionKind = 0;
  std::string usage, meaning;
  /// It is set for what other languages write behind a dot, and models do not. It takes the place of the whole path.
  std::string rewritten = {};
  std::string filter = {}; ///< The word that the user may type for that.
  bool isEffect = false;   ///< It is a member or an operator that no condition can use.
};

Term termOf(const BuiltinWord &word);

/// A place is the position of a word among words(), and what is asked is about the words before it.
class Vocabulary {
public:
  /// `tokens` are those of the document. It takes linear time in them and in the included files.
  Vocabulary(const Document &document, const ParsedText &parsed, llvm::ArrayRef<TextToken> tokens);

  const Words &words() const { return all; }
  /// The first word of the path that ends with this one, such as `nodes[i].log`.
  size_t beginOfPath(size_t last) const;
  /// Whether a word is within the braces of a component or a function.
  bool isInCode(size_t at) const;

  /// What can follow the dot before a place. There is no answer if nothing is known of the path before that.
  std::optional<std::vector<Term>> membersAt(size_t at) const;
  /// The tags that fit behind `is`, `case`, a comparison, an assignment or a send, as far as the type is known there.
  std::vector<Term> expectedTagsAt(size_t at) const;
  /// The declarations of these kinds that are in scope, the innermost first.
  std::vector<Term> visibleAt(size_t at, llvm::ArrayRef<Declared::Kind> kinds) const;
  /// The types and channels that the library has only for itself. Those for its users have a comment.
  std::vector<llvm::StringRef> internalNames() const;
  /// Says what the word at a place is, if it is a name of data or built in. A part of a label is no tag or value.
  std::optional<Term> explain(size_t at, bool isInLabel) const;
  /// Lists in Markdown the members and operations of the value that this word names. It is empty if there are none.
  std::string describeMembers(size_t at) const;

private:
  const Declared *find(llvm::StringRef name, size_t at, llvm::ArrayRef<Declared::Kind> kinds) const;
  const Declared *findMember(const RoughType &whole, llvm::StringRef name) const;
  bool isMemberOf(const Declared &member, const RoughType &whole) const;
  RoughType withoutAliases(RoughType type) const;
  /// The type of the path that ends with this word.
  RoughType typeAt(size_t last, size_t depth = 0) const;
  RoughType typeOfName(size_t at, size_t depth) const;
  RoughType typeOfCall(size_t close, size_t depth) const;
  std::vector<Term> membersOf(size_t last) const;
  std::optional<size_t> subjectOfSwitch(size_t at) const;
  const BuiltinWord *builtinAt(size_t at) const;
  Term termOf(const Declared &declared) const;

  Words all;
  std::vector<Declared> declarations;
};

} // namespace tenon::lsp

#endif // TENON_LIB_SERVICES_LSP_VOCABULARY_H
