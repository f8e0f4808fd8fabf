//===- TokenBuffer.h - The tokens of a file, as ANTLR's stream ------------===//
//
// All tokens are read before parsing starts: the nesting check looks at them, and
// error recovery edits them.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_FRONT_SYNTAX_TOKENBUFFER_H
#define TENON_LIB_FRONT_SYNTAX_TOKENBUFFER_H

#include "TenonLexer.h"

#include "tenon/Front/Syntax/Ast.h"
#include "tenon/Front/Syntax/ByteStream.h"
#include "tenon/Support/Diagnostics.h"

#include "llvm/ADT/StringRef.h"

#include <deque>
#include <vector>

namespace tenon {

using TokenType = grammar::TenonLexer;

/// A token is a type and a range of bytes; ANTLR's own carries its text, its line and more.
class SourceToken final : public antlr4::Token {
public:
  SourceToken(size_t type, size_t begin, size_t end) : type(type), begin(begin), end(end) {}

  size_t type;
  size_t begin; ///< Byte offsets, half open.
  size_t end;
  size_t index = 0;          ///< In the buffer, as of when it was last handed out.
  llvm::StringRef canonical; ///< What the bytes are read as, if they are not all ASCII, or are `enum Kind`.
  bool isImplied = false;    ///< The text lacks it, and it has the place of the next one.

  bool isMark() const {
    return isImplied || type == TokenType::FunctionMark || type == TokenType::ListMark || type == TokenType::CallMark;
  }

  std::string getText() const override { return {}; }
  size_t getType() const override { return type; }
  size_t getLine() const override { return 0; }
  size_t getCharPositionInLine() const override { return begin; }
  size_t getChannel() const override { return DEFAULT_CHANNEL; }
  size_t getTokenIndex() const override { return index; }
  size_t getStartIndex() const override { return begin; }
  size_t getStopIndex() const override { return end - 1; }
  antlr4::TokenSource *getTokenSource() const override { return nullptr; }
  antlr4::CharStream *getInputStream() const override { return nullptr; }
  std::string toString() const override { return {}; }
};

class TokenBuffer final : public TokenList<SourceToken> {
public:
  /// Reads all tokens of `text`. Unexpected characters and open strings are reported and left out, comments go to
  /// `comments`. Spellings that differ from the text are kept in `context`.
  TokenBuffer(llvm::StringRef text, std::vector<ast::Comment> &comments, ast::AstContext &context,
              DiagnosticEngine &diagnostics);

  llvm::StringRef source() const { return text; }
  const SourceToken &current() const { return *tokens[position]; }
  llvm::StringRef spelling(const SourceToken &token) const {
    return token.canonical.empty() ? text.slice(token.begin, token.end) : token.canonical;
  }
  llvm::SMRange range(const SourceToken &token) const { return range(token.begin, token.end); }
  llvm::SMRange range(size_t begin, size_t end) const {
    return {llvm::SMLoc::getFromPointer(text.data() + begin), llvm::SMLoc::getFromPointer(text.data() + end)};
  }
  /// Whether a token that could not be read was left out between the tokens `first` and `last`.
  bool hasLexicalError(size_t first, size_t last) const;
  bool gaveUp() const { return tooManyErrors; }
  /// Reports the typeset signs that have become part of a name, as in `a→b`, up to byte `end`. They are errors if
  /// their definition cannot be read, and warnings otherwise.
  void reportSigns(size_t end, bool asErrors, DiagnosticEngine &diagnostics);

  /// Gives the words of a goal that starts at the current token their types, up to its semicolon.
  void markGoalWords();
  /// The token behind the parentheses that open at token `i`, or `i` if none do. They end at a semicolon at the latest.
  size_t behindParentheses(size_t i) const;

  /// Puts a mark of the grammar before token `i`. It has the place of that token, so that messages can name it.
  void insertMark(size_t i, size_t type);
  /// Makes two tokens of this type of the one at `i`, which has two characters.
  void split(size_t i, size_t type);

  /// Edits for error recovery. `insert` puts a token that has no text before token `i`.
  void insert(size_t i, size_t type);
  void erase(size_t i, size_t count);
  void replace(size_t i, const SourceToken &token) { tokens[i] = &storage.emplace_back(token); }
  void retype(size_t i, size_t type) { tokens[i]->type = type; }

private:
  /// The token behind the label, fluent or condition that begins at token `i`. Its names are no keywords.
  size_t behindTarget(size_t i) const;
  void read(std::vector<ast::Comment> &comments, DiagnosticEngine &diagnostics);
  void reportUnexpected(size_t begin, size_t end, DiagnosticEngine &diagnostics);
  /// A name whose bytes are no UTF-8: whether there was something to report.
  bool reportWrongBytes(size_t begin, size_t end, DiagnosticEngine &diagnostics);
  void findSigns(size_t begin, size_t end);

  llvm::StringRef text;
  std::vector<size_t> badOffsets;    ///< Where something was left out, ascending.
  std::deque<llvm::StringRef> signs; ///< Those that reportSigns() has not come to yet.
  llvm::StringSet<> warnedSigns;
  bool tooManyErrors = false;
};

/// Whether the tokens nest deeper than MaxNesting (reported then): the parser is recursive.
bool nestsTooDeep(const TokenBuffer &tokens, DiagnosticEngine &diagnostics);

} // namespace tenon

#endif // TENON_LIB_FRONT_SYNTAX_TOKENBUFFER_H
