//===- WordsOfIncludedTypes.cpp - Types that another file defines ---------===//
//
// A file is parsed without the files that it includes. So a lower-case type from one of them is recognized only by its
// position: a word that no pass has classified, in a place where only a type is allowed.
//
//===----------------------------------------------------------------------===//

#include "ContextualWords.h"
#include "SyntaxErrors.h"
#include "TokenScanner.h"

using namespace llvm;

namespace tenon {

namespace {

class IncludedTypeFinder : TokenScanner {
public:
  explicit IncludedTypeFinder(TokenBuffer &buffer) : TokenScanner(buffer) {}

  void run(StringSet<> &types) {
    size_t depth = 0;
    bool isInCode = false, isInChannel = false;
    for (size_t i = 0; i < tokens.eofIndex(); ++i) {
      isInCode |= depth == 0 && hasStatements(type(i));
      isInChannel = type(i) == T::Channel || (isInChannel && !isDefinitionStart(tokens, i));
      if (type(i) == T::Lower && (isContainerElementType(i) ||
                                  (isInCode ? beginsLocalDeclaration(i) : depth == 0 && beginsTopLevelDeclaration(i)) ||
                                  (isInChannel && depth == 0 && isMessageType(i))))
        types.insert(text(i));
      depth = depth + isOpeningBracket(i) - (isClosingBracket(i) && depth > 0);
      if (depth == 0 && hasTypeAmong(i, {T::RightBrace, T::Semicolon}))
        isInCode = isInChannel = false;
    }
  }

private:
  /// Returns the index after the name that follows a one-word type at token `i`, or 0 if no name follows.
  size_t afterDeclaredName(size_t i) const {
    size_t name = skipIndices(i + 1);
    // Read `a? b` as a declaration with an optional type only if `=` or a function body follows. Otherwise it is a
    // receive or part of a `?:`.
    if (type(name) == T::Question && type(skipIndices(name + 2)) != T::Equal &&
        (type(name + 2) != T::LeftParen || type(afterClosingBracket(name + 2)) != T::LeftBrace))
      return 0;
    name += hasTypeAmong(name, {T::Question, T::ByReference});
    bool isName = hasTypeAmong(name, {T::Lower, T::NewType}) || (isUpperCaseName(name) && type(i - 1) == T::Const);
    return isName && text(name) != "in" ? name + 1 : 0;
  }

  bool endsDeclaredName(size_t i) const {
    return i > 0 && hasTypeAmong(i, {T::Equal, T::Semicolon, T::Comma, T::LeftBracket, T::LeftParen, T::RightParen});
  }

  bool beginsLocalDeclaration(size_t i) const {
    return hasTypeAmong(i - 1, {T::LeftBrace, T::RightBrace, T::Semicolon, T::LeftParen, T::Comma, T::Const,
                                T::ReadOnly, T::Durable, T::Operation}) &&
           endsDeclaredName(afterDeclaredName(i));
  }

  bool beginsTopLevelDeclaration(size_t i) const {
    size_t next = afterDeclaredName(i);
    if (!endsDeclaredName(next))
      return false;
    if (hasTypeAmong(i - 1, {T::Const, T::Typedef}) || is_contained({"shared", "operation"}, text(i - 1)))
      return true;
    return type(next) == T::LeftParen && hasTypeAmong(afterClosingBracket(next), {T::LeftBrace, T::When});
  }

  /// Whether token `i` is the T of `set<T>` or `list<T, N>`.
  bool isContainerElementType(size_t i) const {
    return type(i - 2) == T::SetType && hasTypeAmong(i + 1, {T::SetEnd, T::Comma, T::Question, T::Optional});
  }

  bool isMessageType(size_t i) const {
    return type(i - 1) == T::Colon && text(i) != "void" &&
           hasTypeAmong(skipIndices(i + 1), {T::Semicolon, T::Buffer, T::Question});
  }
};

} // namespace

void findIncludedTypes(TokenBuffer &tokens, StringSet<> &types) {
  IncludedTypeFinder(tokens).run(types);
}

} // namespace tenon
