//===- tenon/Front/Syntax/ByteStream.h - ANTLR support shared by all parsers -===//
//
// Only code that links a generated parser can include this header.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_FRONT_SYNTAX_BYTESTREAM_H
#define TENON_FRONT_SYNTAX_BYTESTREAM_H

#include "antlr4-runtime.h"

#include "llvm/ADT/StringRef.h"

#include <algorithm>
#include <deque>
#include <vector>

namespace tenon {

/// The bytes of a buffer as characters, so that the lexer's positions are byte offsets.
///
/// ANTLR caches its decisions only for ASCII, and is thirty times slower on other characters. So all non-ASCII bytes
/// are mapped to one character.
class ByteStream final : public antlr4::CharStream {
public:
  static constexpr unsigned char NonAsciiByte = 0x7f;
  /// A byte that the lexer skips, even within a token. Source files never contain it.
  static constexpr char HiddenByte = '\0';

  explicit ByteStream(llvm::StringRef bytes) : bytes(bytes) { skipHiddenBytes(); }

  /// Returns where the last token ends, excluding the hidden bytes after it.
  size_t tokenEnd() const { return bytes.take_front(position).rtrim(HiddenByte).size(); }

  void consume() override {
    ++position;
    skipHiddenBytes();
  }
  size_t LA(ssize_t k) override {
    size_t at = position + static_cast<size_t>(k) - (k > 0 ? 1 : 0);
    return at < bytes.size() ? std::min(static_cast<unsigned char>(bytes[at]), NonAsciiByte) : EOF;
  }
  ssize_t mark() override { return 0; }
  void release(ssize_t) override {}
  size_t index() override { return position; }
  void seek(size_t to) override { position = std::min(to, bytes.size()); }
  size_t size() override { return bytes.size(); }
  std::string getSourceName() const override { return {}; }
  std::string getText(const antlr4::misc::Interval &) override { return {}; }
  std::string toString() const override { return {}; }

private:
  void skipHiddenBytes() {
    while (position < bytes.size() && bytes[position] == HiddenByte)
      ++position;
  }

  llvm::StringRef bytes;
  size_t position = 0;
};

/// An ANTLR lexer that only recognizes tokens. Its caller creates the token objects.
template <typename Lexer> class ByteLexer final : public Lexer {
public:
  using Lexer::Lexer;
  antlr4::Token *emit() override { return nullptr; }
};

/// An ANTLR token stream over tokens that have all been read before parsing starts.
template <typename StoredToken> class TokenList : public antlr4::TokenStream {
public:
  const StoredToken &at(size_t i) const { return *tokens[std::min(i, eofIndex())]; }
  /// Returns the index of the EOF token.
  size_t eofIndex() const { return tokens.size() - 1; }

  /// Returns token `i`, and sets the token's stored index to `i`, since insertions and deletions shift tokens.
  antlr4::Token *get(size_t i) const final {
    tokens[i]->index = i;
    return tokens[i];
  }
  antlr4::Token *LT(ssize_t k) final {
    if (k < 0)
      return position < static_cast<size_t>(-k) ? nullptr : get(position - static_cast<size_t>(-k));
    return get(std::min(position + static_cast<size_t>(k) - 1, eofIndex()));
  }
  size_t LA(ssize_t k) final {
    if (k == 1)
      return tokens[position]->type;
    antlr4::Token *token = LT(k);
    return token ? token->getType() : antlr4::Token::INVALID_TYPE;
  }
  antlr4::TokenSource *getTokenSource() const final { return nullptr; }
  std::string getText(const antlr4::misc::Interval &) final { return {}; }
  std::string getText() final { return {}; }
  std::string getText(antlr4::RuleContext *) final { return {}; }
  std::string getText(antlr4::Token *, antlr4::Token *) final { return {}; }
  void consume() final { seek(position + 1); }
  ssize_t mark() final { return 0; }
  void release(ssize_t) final {}
  size_t index() final { return position; }
  void seek(size_t to) final { position = std::min(to, eofIndex()); }
  size_t size() final { return tokens.size(); }
  std::string getSourceName() const final { return {}; }

protected:
  std::deque<StoredToken> storage;
  std::vector<StoredToken *> tokens; ///< The tokens in order. The last has the type EOF.
  size_t position = 0;
};

/// Returns the lexer's keywords in alphabetical order, without the temporal operators `X`, `U` and `W`.
std::vector<std::string> keywordsOf(const antlr4::dfa::Vocabulary &vocabulary);

/// The exception that aborts parsing at a syntax error, for the parser's caller to catch. It is not a
/// RecognitionException, so the parser's rules do not catch it.
struct SyntaxErrorFound {
  size_t tokenIndex;             ///< The index of the unexpected token.
  std::vector<size_t> ruleStack; ///< The rules that were being read, innermost first.
  antlr4::misc::IntervalSet
      expectedTypes; ///< The token types that the parser would have accepted. May be incomplete or empty.
};

/// Ends the parse at the first error: recovery edits the tokens and parses the definition again.
class StopAtError final : public antlr4::ANTLRErrorStrategy {
public:
  void reset(antlr4::Parser *) override {}
  antlr4::Token *recoverInline(antlr4::Parser *parser) override;
  void recover(antlr4::Parser *, std::exception_ptr) override {}
  void sync(antlr4::Parser *) override {}
  bool inErrorRecoveryMode(antlr4::Parser *) override { return false; }
  void reportMatch(antlr4::Parser *) override {}
  void reportError(antlr4::Parser *parser, const antlr4::RecognitionException &e) override;
};

} // namespace tenon

#endif // TENON_FRONT_SYNTAX_BYTESTREAM_H
