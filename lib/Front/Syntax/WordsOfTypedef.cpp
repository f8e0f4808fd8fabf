//===- WordsOfTypedef.cpp - `typedef`, and the names that it defines ------===//
//
// Typedefs are marked before all other contextual keywords, whose passes need to know the names of types.
//
//===----------------------------------------------------------------------===//

#include "ContextualWords.h"
#include "SyntaxErrors.h"
#include "TokenScanner.h"

using namespace llvm;

namespace tenon {

namespace {

class TypedefMarker : TokenScanner {
public:
  explicit TypedefMarker(TokenBuffer &buffer) : TokenScanner(buffer) {}

  void run() {
    for (size_t i = 0; i < tokens.eofIndex(); i = afterTokenOrBrackets(i))
      if (beginsTypedef(i))
        markTypedef(i);
  }

private:
  bool isName(size_t i) const { return isUpperCaseName(i) || type(i) == T::Lower; }
  size_t afterTokenOrBrackets(size_t i) const { return isOpeningBracket(i) ? afterClosingBracket(i) : i + 1; }

  /// Whether token `i`, which is outside brackets, is the keyword `typedef` and not an action of that name. The keyword
  /// follows the end of a definition, and a type follows it.
  bool beginsTypedef(size_t i) const {
    if (type(i) != T::Lower || text(i) != "typedef" || (type(i - 1) == T::RightBracket && type(i + 2) == T::Equal) ||
        !(isName(i + 1) || hasTypeAmong(i + 1, {T::Integer, T::Minus, T::Set})))
      return false;
    if (i == 0 || hasTypeAmong(i - 1, {T::Upper, T::NewType, T::Integer, T::String, T::Semicolon, T::Greater}) ||
        isClosingBracket(i - 1))
      return true;
    return type(i - 1) == T::Dot ? !touchesPrevious(i) : type(i - 1) == T::Lower && text(i - 1) != "reaches";
  }

  /// Whether another definition begins at token `at`, although the `typedef` at token `i` has not ended with `;`.
  bool lacksSemicolon(size_t i, size_t at) const {
    bool beginsLine = tokens.source().slice(tokens.at(at - 1).end, tokens.at(at).begin).contains('\n');
    return beginsTypedef(at) ||
           (beginsLine && at > i + 2 && (isName(at - 1) || type(at - 1) == T::RightBracket) &&
            type(at) != T::LeftBrace && !hasTypeAmong(skipIndices(at + 1), {T::Semicolon, T::Comma}));
  }

  /// Marks the `typedef` at token `i` and the names that it declares. Searches for the names backward from the `;`,
  /// since earlier commas can belong to a `list<T, N>`.
  void markTypedef(size_t i) {
    tokens.retype(i, T::Typedef);
    SmallVector<size_t, 8> outer;
    for (size_t at = i + 1;
         at < tokens.eofIndex() && !hasTypeAmong(at, {T::Semicolon, T::Equal}) && !lacksSemicolon(i, at);
         at = afterTokenOrBrackets(at))
      if (type(at) != T::LeftBracket)
        outer.push_back(at);
    for (size_t count = outer.size(); count > 1 && isName(outer[count - 1]); count -= 2) {
      tokens.retype(outer[count - 1], T::NewType);
      if (type(outer[count - 2]) != T::Comma)
        break;
    }
    if (is_contained({"struct", "union", "enum"}, text(i + 1)) && type(i + 2) == T::LeftBrace)
      insertNameBeforeBraces(i + 2);
  }

  /// Inserts an implied name before the braces, so that `typedef struct { … } Node;` is parsed like `typedef struct
  /// Node { … } Node;`.
  void insertNameBeforeBraces(size_t braces) {
    StringRef name = type(afterClosingBracket(braces)) == T::NewType ? text(afterClosingBracket(braces)) : StringRef();
    tokens.insertMark(braces, T::Upper);
    SourceToken mark = tokens.at(braces);
    mark.isImplied = true;
    mark.canonical = name;
    tokens.replace(braces, mark);
  }
};

} // namespace

void markTypedefs(TokenBuffer &tokens) {
  TypedefMarker(tokens).run();
}

} // namespace tenon
