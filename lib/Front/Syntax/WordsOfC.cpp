//===- WordsOfC.cpp - Contextual keywords from C and for threads ----------===//
//
// A word becomes a keyword only where a name is not allowed, so `spawn;` and `switch;` stay actions. The grammar tells
// kinds of names apart by their case. So, as in C's "lexer hack", a declared name is retyped where its case does not
// fit: after `struct node {…}`, the type `node` gets the token type of an upper-case name.
//
//===----------------------------------------------------------------------===//

#include "ContextualWords.h"
#include "SyntaxErrors.h"
#include "TokenScanner.h"

#include "tenon/Front/Syntax/Parser.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

namespace {

class CKeywordMarker : TokenScanner {
public:
  CKeywordMarker(TokenBuffer &buffer, const StringSet<> &includedTypes)
      : TokenScanner(buffer), typeNames(includedTypes) {}

  void run() {
    scan([&](size_t i) { openBrackets.empty() ? markDefinition(i) : markSpawn(i); });
    if (mayHaveCode)
      scan([&](size_t i) { markTokenInContext(i); });
  }

private:
  enum class DefinitionKind { Other, Composition, Formula };

  /// Calls `visit` for each token, and keeps `openBrackets` up to date. Stops if the brackets nest deeper than the
  /// parser allows.
  template <typename Visitor> void scan(Visitor visit) {
    openBrackets.clear();
    braceDepth = 0;
    for (size_t i = 0; i < tokens.eofIndex() && openBrackets.size() <= MaxNesting; ++i) {
      visit(i);
      if (isOpeningBracket(i)) {
        openBrackets.push_back(i);
        braceDepth += type(i) == T::LeftBrace;
      } else if (isClosingBracket(i) && !openBrackets.empty()) {
        braceDepth -= type(openBrackets.pop_back_val()) == T::LeftBrace;
      }
    }
  }

  bool isName(size_t i) const { return isUpperCaseName(i) || type(i) == T::Lower; }
  bool isWordAmong(size_t i, std::initializer_list<StringRef> words) const {
    return type(i) == T::Lower && is_contained(words, text(i));
  }
  /// Returns the index after token `i`, or after its closing bracket if it opens one.
  size_t afterTokenOrBrackets(size_t i) const { return isOpeningBracket(i) ? afterClosingBracket(i) : i + 1; }

  void insertImpliedToken(size_t i, size_t implied) {
    tokens.insertMark(i, implied);
    SourceToken mark = tokens.at(i);
    mark.isImplied = true;
    tokens.replace(i, mark);
  }

  /// Merges tokens `i` and `i + 1` into one token of the type `merged`.
  void mergeWithNextToken(size_t i, size_t merged, StringRef spelling = {}) {
    SourceToken both(merged, tokens.at(i).begin, tokens.at(i + 1).end);
    both.canonical = spelling;
    tokens.replace(i, both);
    tokens.erase(i + 1, 1);
  }

  void markTypeWord(size_t i) {
    if (type(i) == T::Lower)
      tokens.retype(i, typeKeywordOf(text(i)));
  }

  void declareAsUpperCaseName(size_t name, StringSet<> &names) {
    if (type(name) == T::Lower)
      names.insert(text(name));
    tokens.retype(name, T::Upper);
  }

  //===--------------------------------------------------------------------===//
  // Definitions
  //===--------------------------------------------------------------------===//

  void markDefinition(size_t i) {
    if (type(i) == T::Hash && isWordAmong(i + 1, {"define"}) && isName(i + 2))
      return markDefineDirective(i);
    if (type(i) == T::Const && isName(i + 1) && type(i + 2) == T::Equal)
      return tokens.retype(i + 1, T::Upper);
    if (type(i) == T::Const)
      return markConst(i, T::TypedConst);
    if (type(i) == T::Typedef)
      markTypeWord(i + 1);
    if (type(i) == T::NewType && !llvm::isUpper(text(i).front()))
      typeNames.insert(text(i));
    includesFile |= type(i) == T::Include && type(i + 1) == T::String;
    mayHaveCode |= hasTypeAmong(i, {T::Lower, T::Include, T::Typedef});
    if (type(i) != T::Lower || hasTypeAmong(i - 1, {T::Equal, T::Arrow, T::Then}))
      return;
    if (text(i) == "enum" && type(i + 1 + isName(i + 1)) == T::LeftBrace) {
      markEnum(i);
    } else if (isWordAmong(i, {"struct", "union"}) && isName(i + 1) && type(i + 2) == T::LeftBrace) {
      declareAsUpperCaseName(i + 1, typeNames);
      for (size_t at = i + 3, end = afterClosingBracket(i + 2); at < end; at = afterTokenOrBrackets(at))
        if (isUpperCaseName(at) && hasTypeAmong(skipIndices(at + 1), {T::Semicolon, T::Comma}) &&
            !hasTypeAmong(at - 1, {T::LeftBrace, T::Semicolon, T::DotDot}))
          tokens.retype(at, T::Lower);
    } else if ((text(i) == "component" && isName(i + 1) && hasTypeAmong(i + 2, {T::LeftBrace, T::LeftParen})) ||
               (text(i) == "invariant" && isName(i + 1) && type(i + 2) == T::Equal)) {
      declareAsUpperCaseName(i + 1, componentAndInvariantNames);
    }
  }

  /// `#define N 2` is read as `const N = 2`, and `#define F(x) x` as `def F(x) = x`.
  void markDefineDirective(size_t i) {
    bool isMacro = type(i + 3) == T::LeftParen && touchesPrevious(i + 3);
    mergeWithNextToken(i, isMacro ? T::Def : T::Const);
    if (!isMacro)
      tokens.retype(i + 1, T::Upper);
    insertImpliedToken(isMacro ? afterClosingBracket(i + 2) : i + 2, T::Equal);
  }

  /// If the `const` at token `i` is followed by a type and a name, gives it the token type `word`, and marks the
  /// declared names as variables.
  void markConst(size_t i, size_t word) {
    size_t name = 0, at = i + 1;
    for (; at < tokens.eofIndex() && !isClosingBracket(at) &&
           !hasTypeAmong(at, {T::Equal, T::Semicolon, T::Comma, T::Const});
         at = afterTokenOrBrackets(at))
      name = isName(at) ? at : name;
    if (name <= i + 1 || skipIndices(name + 1) != at || !endsType(name - 1))
      return;
    tokens.retype(i, word);
    markTypeWord(i + 1);
    tokens.retype(name, T::Lower);
    // The `;` after a top-level definition is optional. So stop at an `=` that does not follow a declared name, since
    // it belongs to the next definition.
    for (; at < tokens.eofIndex() && !isClosingBracket(at) && type(at) != T::Semicolon; at = afterTokenOrBrackets(at))
      if (type(at) == T::Comma && isName(at + 1) && (word == T::ReadOnly || type(at + 2) == T::Equal))
        tokens.retype(name = at + 1, T::Lower);
      else if (word == T::TypedConst && type(at) == T::Equal && skipIndices(name + 1) != at)
        return;
  }

  void markEnum(size_t i) {
    tokens.retype(i++, T::Enum);
    if (isName(i))
      declareAsUpperCaseName(i++, typeNames);
    for (size_t at = i + 1, end = afterClosingBracket(i); at < end; at = afterTokenOrBrackets(at))
      if (isUpperCaseName(at) && hasTypeAmong(at - 1, {T::LeftBrace, T::Comma}))
        tokens.retype(at, T::Lower);
  }

  void markSpawn(size_t i) {
    if (braceDepth == 0 || !isWordAmong(i, {"spawn"}) || type(i - 1) == T::Dot || !isName(i + 1) ||
        isWordAmong(i + 1, {"in"}))
      return;
    tokens.retype(i, T::Spawn);
    tokens.retype(i + 1, T::Upper);
    spawnedComponentNames.insert(text(i + 1));
  }

  //===--------------------------------------------------------------------===//
  // Names
  //===--------------------------------------------------------------------===//

  /// Whether token `i` can be the last of a type.
  bool endsType(size_t i) const {
    if (type(i) == T::Lower)
      return typeKeywordOf(text(i)) != T::Lower || isTypeName(i) ||
             hasTypeAmong(i - 1, {T::DotDot, T::Plus, T::Minus, T::Star});
    return isUpperCaseName(i) || hasTypeAmong(i, {T::Integer, T::RightBracket, T::RightParen, T::SetEnd, T::Optional});
  }

  bool isTypeName(size_t i) const {
    return typeNames.contains(text(i)) || isWordAmong(i, {ast::ThreadWord, ast::CondWord}) ||
           (text(i) == ast::MutexWord && !isWordAmong(i - 1, {"shared"}));
  }

  bool isInTypePosition(size_t i) const {
    if (type(i - 1) == T::Colon && typeNames.contains(text(i)))
      return openBrackets.empty() || (type(i - 3) == T::LeftBracket && hasTypeAmong(i + 1, {T::RightBracket, T::If}));
    if (type(i - 2) == T::SetType || type(i + 1) == T::Optional || type(i - 1) == T::Typedef)
      return true;
    size_t next = skipIndices(i + 1);
    if (type(next) == T::ByReference)
      return true;
    // Outside of code, `a b` need not declare `b`: `a` may be a label that ends one definition, and `b` begin the next.
    bool mayDeclare = braceDepth > 0 || isWordAmong(i - 1, {"shared"}) ||
                      hasTypeAmong(i - 1, {T::TypedConst, T::ReadOnly, T::Comma}) ||
                      (openBrackets.empty() ? type(next + 1) == T::LeftParen : type(i - 1) == T::LeftParen);
    return mayDeclare && type(next) == T::Lower && text(next) != "in";
  }

  /// Whether the name at token `i` is in a position where a goal or a composition expects the name of a definition.
  bool isDefinitionReference(size_t i) const {
    if (definitionKind == DefinitionKind::Composition)
      return componentAndInvariantNames.contains(text(i)) && braceDepth == 0 &&
             hasTypeAmong(i - 1, {T::LeftParen, T::BarBar, T::Colon, T::ColonColon, T::Equal, T::RightBracket, T::Then,
                                  T::Else}) &&
             !hasTypeAmong(i + 1, {T::Colon, T::ColonColon, T::LeftBracket}) &&
             (type(i + 1) != T::Dot || i + 2 >= tokens.eofIndex() || !touchesPrevious(i + 2));
    return openBrackets.empty() &&
           (componentAndInvariantNames.contains(text(i)) || (includesFile && type(i + 1) == T::Semicolon)) &&
           isWordAmong(i - 1, {"check", "deadlockfree", "errorfree", "stuckfree", "racefree", "satisfies", "refines",
                               "simulates", "interface", "repair", "in", "for", "contract"}) &&
           (text(i - 1) != "in" || isWordAmong(i - 3, {"repair"}));
  }

  /// Whether, in a formula, token `i` begins the action of a thread, such as `Worker[0].pay`. Outside formulas,
  /// `Worker` is parsed as the name of a set, and Sema resolves it.
  bool beginsActionInFormula(size_t i) const {
    if (definitionKind != DefinitionKind::Formula || braceDepth > 0 || type(i - 1) == T::Dot ||
        (!includesFile && !spawnedComponentNames.contains(text(i))))
      return false;
    size_t dot = skipIndices(i + 1);
    return type(dot) == T::Dot && hasTypeAmong(dot + 1, {T::Lower, T::LeftBrace}) &&
           (touchesPrevious(dot + 1) || spawnedComponentNames.contains(text(i))) && type(i) == T::Upper;
  }

  void markTokenInContext(size_t i) {
    if (openBrackets.empty())
      updateDefinitionKind(i);
    if (isWordAmong(i, {"struct", "enum", "union"}) && isName(i + 1) &&
        hasTypeAmong(skipIndices(i + 2), {T::Lower, T::ByReference, T::NewType}) &&
        !isWordAmong(i + 1, {"in", "check"}))
      mergeWithNextToken(i, T::Upper, text(i + 1));
    else if (type(i) == T::Lower && ((isTypeName(i) && isInTypePosition(i)) || isDefinitionReference(i)))
      tokens.retype(i, T::Upper);
    else if (beginsActionInFormula(i))
      tokens.retype(i, T::Lower);
    else if (type(i) == T::LeftParen)
      markParentheses(i);
    else if (braceDepth > 0 && type(i) == T::Const && type(i - 1) != T::Dot)
      markConst(i, T::ReadOnly);
    else if (type(i) == T::Ampersand && hasTypeAmong(i - 1, {T::LeftParen, T::Comma}) && isName(i + 1))
      tokens.retype(i, T::ByReference);
    else if (braceDepth > 0 && isPostfix(i))
      mergeWithNextToken(i, T::Postfix);
    // `check S;` abbreviates several goals. Parse it as the first of them, `check errorfree S;`.
    if (openBrackets.empty() && isUpperCaseName(i) && isWordAmong(i - 1, {"check"}) &&
        (type(i + 1) == T::Semicolon || isWordAmong(i + 1, {"expect", "using", "every"}))) {
      tokens.retype(i - 1, T::Check);
      insertImpliedToken(i, T::ErrorFree);
    }
  }

  void updateDefinitionKind(size_t i) {
    if (hasTypeAmong(i, {T::Assert, T::Constraint}) || isWordAmong(i, {"reaches", "ltl_property"}))
      definitionKind = DefinitionKind::Formula;
    else if (type(i) == T::BarBar && isDefinitionStart(tokens, i))
      definitionKind = DefinitionKind::Composition;
    else if (type(i) == T::Semicolon || (type(i) == T::Dot && !touchesPrevious(i + 1)) ||
             (isReservedWord(type(i)) && isDefinitionStart(tokens, i)))
      definitionKind = DefinitionKind::Other;
  }

  //===--------------------------------------------------------------------===//
  // Code
  //===--------------------------------------------------------------------===//

  /// Whether a postfix `++` or `--` begins at token `i`. That is not so before an operand: `a++b` means `a + (+b)`.
  bool isPostfix(size_t i) const {
    return beginsIncrementOrDecrement(i) && (isName(i - 1) || type(i - 1) == T::RightBracket) && !isName(i + 2) &&
           !isReservedWord(type(i + 2)) &&
           !hasTypeAmong(i + 2, {T::Integer, T::Decimal, T::LeftParen, T::Bang, T::Tilde, T::Hash, T::Quote, T::At});
  }

  /// Whether the parentheses at token `i` hold the parameters of a function, an operation or a component.
  bool opensFormals(size_t i) const {
    if (isWordAmong(i - 2, {"component"}))
      return true;
    bool isNamed = (type(i - 1) == T::Lower || isReservedWord(type(i - 1))) &&
                   !hasTypeAmong(i - 1, {T::If, T::When, T::Assert}) &&
                   !isWordAmong(i - 1, {"while", "for", "synchronized"});
    if (!isNamed || !endsType(i - 2))
      return false;
    if (isWordAmong(i - 1, {"switch"}) && hasTypeAmong(i - 2, {T::RightParen, T::RightBracket}))
      return false;
    return hasTypeAmong(afterClosingBracket(i), {T::LeftBrace, T::When}) ||
           (openBrackets.empty() && type(afterClosingBracket(i)) == T::Semicolon &&
            (isWordAmong(i - 3, {"operation"}) || !hasTypeAmong(i - 2, {T::RightBracket, T::RightParen})));
  }

  void markParentheses(size_t i) {
    if (opensFormals(i))
      markFormals(i);
    else if (braceDepth > 0 && isWordAmong(i - 1, {"switch"}) && type(afterClosingBracket(i)) == T::LeftBrace)
      markSwitch(i - 1);
    else if (isWordAmong(i - 1, {"any"}) && parenthesesContainType(i)) {
      tokens.retype(i - 1, T::Any);
      markTypeWord(i + 1);
    }
  }

  void markFormals(size_t open) {
    for (size_t at = open + 1, end = afterClosingBracket(open); at < end; at = afterTokenOrBrackets(at))
      if (type(at) == T::Const)
        tokens.retype(at, T::ReadOnly);
      else if (hasTypeAmong(at - 1, {T::LeftParen, T::Comma, T::ReadOnly}) && type(at + 1) != T::LeftParen)
        markTypeWord(at);
      else if (type(at) == T::Ampersand && type(at + 1) == T::Lower &&
               hasTypeAmong(skipIndices(at + 2), {T::Comma, T::RightParen}))
        tokens.retype(at, T::ByReference);
  }

  bool parenthesesContainType(size_t open) const {
    if (type(open + 1) == T::SetType || type(open + 2) == T::Optional ||
        (typeKeywordOf(text(open + 1)) != T::Lower && type(skipIndices(open + 2)) == T::RightParen))
      return true;
    for (size_t at = open + 1, end = afterClosingBracket(open); at < end; at = afterTokenOrBrackets(at))
      if (type(at) == T::DotDot)
        return true;
    return false;
  }

  void markSwitch(size_t i) {
    tokens.retype(i, T::Switch);
    size_t open = afterClosingBracket(i + 1), colonsDue = 0;
    for (size_t at = open + 1, end = afterClosingBracket(open); at < end; at = afterTokenOrBrackets(at))
      if (isWordAmong(at, {"case"}) || (isWordAmong(at, {"default"}) && type(at + 1) == T::Colon)) {
        tokens.retype(at, text(at) == "case" ? T::Case : T::Default);
        colonsDue = 1;
      } else if (colonsDue > 0 && type(at) == T::Question) {
        ++colonsDue;
      } else if (colonsDue > 0 && type(at) == T::Colon && --colonsDue == 0) {
        tokens.retype(at, T::CaseColon);
      }
  }

  SmallVector<size_t, 16> openBrackets; ///< The indices of the open brackets.
  size_t braceDepth = 0;                ///< The number of open brackets that are braces.
  DefinitionKind definitionKind = DefinitionKind::Other;
  StringSet<> typeNames, componentAndInvariantNames; ///< The lower-case names that the file declares: of types, and of
                                                     ///< components and invariants.
  StringSet<> spawnedComponentNames;
  bool includesFile = false; ///< True if the file includes another, which may declare more names.
  bool mayHaveCode = false;
};

} // namespace

void markWordsOfC(TokenBuffer &tokens, const StringSet<> &includedTypes) {
  CKeywordMarker(tokens, includedTypes).run();
}

} // namespace tenon
