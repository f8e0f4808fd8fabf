//===- WordsOfData.cpp - Contextual keywords for containers and unions ----===//
//
// Words such as `list` and `is` become keywords only where the grammar allows no name or label.
//
//===----------------------------------------------------------------------===//

#include "ContextualWords.h"
#include "SyntaxErrors.h"
#include "TokenScanner.h"

#include "tenon/Front/Syntax/Parser.h"

#include "llvm/ADT/SmallVector.h"
#include "llvm/ADT/StringSet.h"

using namespace llvm;

namespace tenon {

namespace {

class DataKeywordMarker : TokenScanner {
public:
  DataKeywordMarker(TokenBuffer &buffer, const StringSet<> &includedTypes)
      : TokenScanner(buffer), typeNames(includedTypes) {}

  void run() {
    for (size_t i = 0; i < tokens.eofIndex(); ++i)
      if (hasTypeAmong(i, {T::Lower, T::Include}))
        recordDeclaredNames(i);
      else if (type(i) == T::NewType)
        typeNames.insert(text(i));
    markContainerTypes();
    for (size_t i = 1; i < tokens.eofIndex(); ++i)
      if (type(i) == T::Question && isOptionalTypeSuffix(i))
        tokens.retype(i, T::Optional);
      else if (type(i) == T::Set && beginsBindingIndex(i + 1) && type(i - 1) != T::Dot &&
               beginsOperand(skipIndices(i + 1)))
        tokens.retype(i, T::Collect);
      else if (mayHaveTags && isName(i) && type(i - 1) != T::Dot)
        markTag(i);
  }

private:
  bool isName(size_t i) const { return isUpperCaseName(i) || type(i) == T::Lower; }
  bool beginsOperand(size_t i) const { return hasTypeAmong(i, {T::LeftParen, T::Lower, T::Integer, T::Hash}); }

  /// Records the names declared by `channel a, b.c : T`, whose list begins at token `i`. Takes only the first word of
  /// each
  /// (`a` and `b`), and skips indices, which may name types. Without the colon, `channel` is just a variable or an
  /// action.
  void recordChannelNames(size_t i) {
    SmallVector<StringRef> names;
    size_t at = i;
    for (; at < i + MaxNesting && (isName(at) || hasTypeAmong(at, {T::Comma, T::Dot, T::LeftBrace, T::RightBrace}));
         at = skipIndices(at + 1))
      if (isName(at) && type(at - 1) != T::Dot)
        names.push_back(text(at));
    if (type(at) == T::Colon)
      channelNames.insert(names.begin(), names.end());
  }

  void recordDeclaredNames(size_t i) {
    mayHaveTags |= type(i) == T::Include && type(i + 1) == T::String;
    StringRef word = text(i);
    hasVariableNamedList |=
        word == "list" && hasTypeAmong(i + 1, {T::Equal, T::Colon, T::Semicolon, T::Comma, T::RightParen}) &&
        (isName(i - 1) || hasTypeAmong(i - 1, {T::Integer, T::Greater, T::LeftBracket, T::RightBracket}));
    if (word == "channel")
      recordChannelNames(i + 1);
    if (type(i + 2) != T::LeftBrace || !isName(i + 1) || !is_contained({"struct", "enum", "union"}, word))
      return;
    typeNames.insert(text(i + 1));
    if (word != "union")
      return;
    mayHaveTags = true;
    for (size_t at = i + 3; (isName(at) || isReservedWord(type(at))) && type(at + 1) == T::LeftBrace;) {
      unionTagNames.insert(text(at));
      tokens.retype(at, T::Tag);
      at = afterClosingBracket(at + 1);
      at += hasTypeAmong(at, {T::Semicolon, T::Comma});
    }
  }

  /// Whether `list<` at token `i` begins a type. In `f(list < a, b > c)`, that depends on whether a variable named
  /// `list` is declared.
  bool isListType(size_t i) const {
    if (type(i) != T::Lower || text(i) != "list")
      return false;
    bool isClosed = false, hasRange = false;
    for (size_t at = i + 2; at < i + MaxNesting && !isClosed && !isClosingBracket(at) &&
                            !hasTypeAmong(at, {T::Semicolon, T::Equal, T::AmpAmp, T::BarBar, T::Arrow, T::Colon});
         at = isOpeningBracket(at) ? afterClosingBracket(at) : at + 1) {
      hasRange |= type(at) == T::DotDot;
      isClosed = hasTypeAmong(at, {T::Greater, T::ShiftRight});
    }
    return isClosed && (!hasVariableNamedList || hasRange || text(i - 1) == "shared" ||
                        hasTypeAmong(i - 1, {T::Semicolon, T::LeftBrace, T::RightBrace}));
  }

  /// Marks `set` and `list` in `set<T>` and `list<T, N>` as opening brackets, and the `>` as the closing one.
  void markContainerTypes() {
    size_t open = 0;
    for (size_t i = 0; i < tokens.eofIndex(); ++i)
      if (type(i + 1) == T::Less && (type(i) == T::Set || isListType(i)) &&
          (type(i - 1) != T::Dot || !touchesPrevious(i))) {
        tokens.retype(i, T::SetType);
        if (type(i + 2) == T::Lower)
          tokens.retype(i + 2, typeKeywordOf(text(i + 2)));
        ++open;
      } else if (open > 0 && isOpeningBracket(i)) {
        i = afterClosingBracket(i) - 1;
      } else if (open > 0 && type(i) == T::Greater) {
        tokens.retype(i, T::SetEnd);
        --open;
      } else if (open > 1 && type(i) == T::ShiftRight) {
        tokens.split(i++, T::SetEnd);
        open -= 2;
      } else if (hasTypeAmong(i, {T::Semicolon, T::Equal})) {
        open = 0;
      }
  }

  /// Whether token `i` is the last token of a type. That tells the optional type `T? x` from the receive `c?x`.
  bool endsType(size_t i) const {
    if (type(i) == T::SetEnd ||
        (type(i - 1) != T::Dot && !channelNames.contains(text(i)) &&
         (isUpperCaseName(i) || typeNames.contains(text(i)) || typeKeywordOf(text(i)) != T::Lower)))
      return true;
    for (size_t depth = 0, at = i; at > 0 && at + MaxNesting > i; --at) {
      if (depth == 0 &&
          (isOpeningBracket(at) || hasTypeAmong(at, {T::Semicolon, T::Equal, T::Arrow, T::Comma, T::RightBrace})))
        return false;
      if (depth == 0 && (type(at) == T::DotDot ||
                         (text(at) == "bits" && at < i && type(at - 1) != T::Dot && !channelNames.contains("bits"))))
        return true;
      depth = depth + isClosingBracket(at) - isOpeningBracket(at);
    }
    return false;
  }

  /// Whether the `?` at token `i` makes the preceding type optional, as opposed to a receive or the operator `?:`.
  bool isOptionalTypeSuffix(size_t i) const {
    size_t next = skipIndices(i + 1);
    next += type(next) == T::Ampersand;
    if (type(next) == T::NewType)
      return true;
    if (isName(next) && text(next) != "buffer")
      next = type(next + 1) == T::LeftParen ? afterClosingBracket(next + 1) : skipIndices(next + 1);
    bool endsDeclarator = hasTypeAmong(next, {T::Equal, T::Semicolon, T::Comma, T::RightParen, T::SetEnd, T::When}) ||
                          text(next) == "buffer" || (type(next) == T::LeftBrace && type(next - 1) == T::RightParen);
    return endsDeclarator && !hasTypeAmong(i - 2, {T::Equal, T::EqualEqual, T::NotEqual}) && endsType(i - 1);
  }

  /// Whether a union value `tag {…}` begins at token `i`. The tags of included files are unknown, so any word before
  /// `{` counts as a tag where no block can follow a word.
  bool beginsTaggedValue(size_t i) const {
    if (type(i + 1) != T::LeftBrace)
      return false;
    if (unionTagNames.contains(text(i)) && hasTypeAmong(i - 1, {T::ColonEqual, T::Bang, T::EqualEqual, T::NotEqual,
                                                                T::Less, T::LessEqual, T::Greater, T::GreaterEqual}))
      return true;
    if (hasTypeAmong(afterClosingBracket(i + 1), {T::Arrow, T::Dot, T::LeftBracket}))
      return type(i - 1) == T::ColonEqual;
    if (hasTypeAmong(i - 1, {T::Equal, T::EqualEqual, T::NotEqual, T::Comma, T::Bang, T::Question, T::ColonEqual,
                             T::LeftParen, T::AmpAmp, T::BarBar, T::Implies, T::If, T::LeftBracket}) ||
        text(i - 1) == "return")
      return true;
    bool beginsStatement = is_contained(
        {"atomic", "do", "select", "synchronized", "idle", "unfair", "or", "weak", "strong", "return"}, text(i));
    return hasTypeAmong(i - 1, {T::LeftBrace, T::Colon, T::Else}) && !beginsStatement;
  }

  void markTag(size_t i) {
    if (beginsTaggedValue(i) || (type(i - 1) == T::LeftBracket && type(i + 1) == T::Lower && type(i + 2) == T::Colon)) {
      tokens.retype(i, T::Tag);
    } else if (text(i) == "is" && hasTypeAmong(i - 1, {T::Lower, T::RightBracket, T::RightParen}) &&
               (isName(i + 1) || unionTagNames.contains(text(i + 1))) && text(i + 1) != "in" &&
               !hasTypeAmong(i + 2, {T::Equal, T::LeftParen, T::LeftBrace})) {
      tokens.retype(i, T::Is);
      tokens.retype(i + 1, T::Lower);
    }
  }

  StringSet<> typeNames, unionTagNames, channelNames;
  bool mayHaveTags = false, hasVariableNamedList = false;
};

} // namespace

void markWordsOfData(TokenBuffer &tokens, const StringSet<> &includedTypes) {
  DataKeywordMarker(tokens, includedTypes).run();
}

} // namespace tenon
