//===- tenon/Syntax/ByteStream.h - A text as ANTLR's lexers read it -------===//

#ifndef TENON_SYNTAX_BYTESTREAM_H
#define TENON_SYNTAX_BYTESTREAM_H

#include "antlr4-runtime.h"

#include "llvm/ADT/StringRef.h"

#include <algorithm>

namespace tenon {

/// The bytes of a buffer as characters, so that the lexer's positions are byte offsets.
///
/// ANTLR remembers its decisions for ASCII only and is thirty times slower on the rest, so all bytes beyond ASCII
/// arrive as one character.
class ByteStream final : public antlr4::CharStream {
public:
  static constexpr unsigned char BeyondAscii = 0x7f;
  /// The lexer does not see this byte, even within a token. Sources have none of their own.
  static constexpr char Hidden = '\0';

  explicit ByteStream(llvm::StringRef bytes) : bytes(bytes) { skipHidden(); }

  /// Where the last token ends, without the hidden bytes behind it.
  size_t tokenEnd() const { return bytes.take_front(position).rtrim(Hidden).size(); }

  void consume() override {
    ++position;
    skipHidden();
  }
  size_t LA(ssize_t k) override {
    size_t at = position + static_cast<size_t>(k) - (k > 0 ? 1 : 0);
    return at < bytes.size() ? std::min(static_cast<unsigned char>(bytes[at]), BeyondAscii) : EOF;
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
  void skipHidden() {
    while (position < bytes.size() && bytes[position] == Hidden)
      ++position;
  }

  llvm::StringRef bytes;
  size_t position = 0;
};

/// Leaves it to the caller to make tokens.
template <typename Lexer> class ByteLexer final : public Lexer {
public:
  using Lexer::Lexer;
  antlr4::Token *emit() override { return nullptr; }
};

} // namespace tenon

#endif // TENON_SYNTAX_BYTESTREAM_H
