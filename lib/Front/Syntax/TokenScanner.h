//===- TokenScanner.h - Looking at tokens by their positions --------------===//

#ifndef TENON_LIB_FRONT_SYNTAX_TOKENSCANNER_H
#define TENON_LIB_FRONT_SYNTAX_TOKENSCANNER_H

#include "TokenBuffer.h"

#include "llvm/ADT/StringSwitch.h"

namespace tenon {

/// The base of the passes that assign token types to contextual keywords.
class TokenScanner {
protected:
  using T = TokenType;

  explicit TokenScanner(TokenBuffer &buffer) : tokens(buffer) {}

  llvm::StringRef text(size_t i) const { return tokens.spelling(tokens.at(i)); }
  size_t type(size_t i) const { return tokens.at(i).type; }
  bool hasTypeAmong(size_t i, std::initializer_list<size_t> types) const { return llvm::is_contained(types, type(i)); }
  bool isUpperCaseName(size_t i) const { return hasTypeAmong(i, {T::Upper, T::Next, T::Until, T::WeakUntil}); }
  bool touchesPrevious(size_t i) const { return tokens.at(i - 1).end == tokens.at(i).begin; }
  /// Returns true if `++` or `--` begins at token `i`.
  bool beginsIncrementOrDecrement(size_t i) const {
    return hasTypeAmong(i, {T::Plus, T::Minus}) && type(i + 1) == type(i) && touchesPrevious(i + 1);
  }

  bool isOpeningBracket(size_t i) const {
    size_t own = type(i);
    return own == T::LeftBracket || own == T::LeftParen || own == T::LeftBrace || own == T::SetType;
  }

  bool isClosingBracket(size_t i) const {
    size_t own = type(i);
    return own == T::RightBracket || own == T::RightParen || own == T::RightBrace || own == T::SetEnd;
  }

  /// Returns the index of the token after the bracket that closes the one at `i`.
  size_t afterClosingBracket(size_t i) const {
    size_t depth = 0;
    for (; i < tokens.eofIndex(); ++i) {
      if (isOpeningBracket(i))
        ++depth;
      else if (isClosingBracket(i) && --depth == 0)
        return i + 1;
    }
    return i;
  }

  size_t skipIndices(size_t i) const {
    while (hasTypeAmong(i, {T::LeftBracket, T::Optional}))
      i = type(i) == T::Optional ? i + 1 : afterClosingBracket(i);
    return i;
  }

  /// Returns true if an index that binds a variable, such as `[i:`, begins at token `i`. A tag may precede the
  /// variable.
  bool beginsBindingIndex(size_t i) const {
    size_t name =
        i + 1 + (type(i + 2) == T::Lower && (isUpperCaseName(i + 1) || hasTypeAmong(i + 1, {T::Lower, T::Tag})));
    return type(i) == T::LeftBracket && type(name) == T::Lower && type(name + 1) == T::Colon;
  }

  static size_t typeKeywordOf(llvm::StringRef word) {
    return llvm::StringSwitch<size_t>(word)
        .Case("int", T::IntType)
        .Case("real", T::RealType)
        .Case("bool", T::BoolType)
        .Case("bits", T::BitsType)
        .Case("void", T::Void)
        .Default(T::Lower);
  }

  TokenBuffer &tokens;
};

} // namespace tenon

#endif // TENON_LIB_FRONT_SYNTAX_TOKENSCANNER_H
