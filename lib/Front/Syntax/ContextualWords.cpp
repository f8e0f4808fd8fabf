//===- ContextualWords.cpp - Words that are keywords in components only ---===//

#include "ContextualWords.h"
#include "TokenScanner.h"

#include "SyntaxErrors.h"

#include "tenon/Front/Syntax/Parser.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringSwitch.h"

namespace tenon {

namespace {

using T = TokenType;

class ContextualKeywordMarker : TokenScanner {
public:
  explicit ContextualKeywordMarker(TokenBuffer &buffer) : TokenScanner(buffer) {}

  void run(const llvm::StringSet<> &includedTypes) {
    markTypedefs(tokens);
    markWordsOfData(tokens, includedTypes);
    markWordsOfC(tokens, includedTypes);
    markDefinitions();
    markOperationLabels();
    for (size_t i = 0; i < tokens.eofIndex(); ++i)
      if (size_t own = type(i);
          hasStatements(own) || ((own == T::Property || own == T::Observer) && type(i + 1) != T::BarBar))
        i = markExpressionTokens(i + 1) - 1;
      else if (own == T::With)
        i = markExpressionTokens(i + 1, /*isValue=*/true, /*isOneBracket=*/true) - 1;
      else if (own == T::TypedConst)
        markTypedConstants(i);
      else if (isFollowedByExpressions(i))
        i = markExpressionTokens(i + 1, /*isValue=*/true) - 1;
      else if (own == T::Assert || own == T::Constraint || own == T::LtlProperty)
        i = markConditions(i + 2) - 1;
      else if (text(i) == "contract" && isGoalStart(tokens, i))
        i = markContractClauses(i);
  }

private:
  /// Whether a definition may start at token `i`. It cannot where a label is still expected: in `menu M = observer P =
  /// …`, the word `observer` is the label.
  bool mayStartDefinition(size_t i) const {
    if (i == 0)
      return true;
    if (type(i - 1) == T::Dot)
      return !touchesPrevious(i);
    return !hasTypeAmong(i - 1, {T::Equal, T::Then, T::Arrow, T::Comma, T::LeftParen, T::LeftBrace, T::Bar});
  }

  /// Whether token `i` is an FSP keyword that an operation may use as its name.
  bool isKeywordUsableAsName(size_t i) const {
    return isReservedWord(type(i)) && !hasTypeAmong(i, {T::If, T::Then, T::Else, T::When, T::Assert});
  }

  /// Whether token `i` is followed by expressions, as opposed to actions, up to the end of its definition. That holds
  /// for `shared`, `invariant`, `initially`, `bound`, a fluent with a condition, and `reaches [condition]`.
  bool isFollowedByExpressions(size_t i) const {
    return (hasTypeAmong(i, {T::Shared, T::Invariant, T::RestrictionWord}) && type(i + 1) != T::Channel) ||
           (type(i) == T::Fluent && type(skipIndices(i + 2) + 1) == T::LeftBracket) ||
           (i >= 2 && type(i + 1) == T::LeftBracket && text(i) == "reaches" && isGoalStart(tokens, i - 2));
  }

  /// Marks the contextual keywords in the conditions of the contract at token `i`. Returns the index of its end.
  size_t markContractClauses(size_t i) {
    while (i < tokens.eofIndex() && type(i) != T::Semicolon) {
      i = tokens.behindParentheses(i + 1);
      if (type(i) == T::LeftBracket)
        i = markExpressionTokens(i, /*isValue=*/true, /*isOneBracket=*/true) - 1;
    }
    return i;
  }

  /// If `type name(` begins at token `i`, returns the index of the name. Otherwise returns 0.
  size_t findFunctionName(size_t i) const {
    size_t name = nameAfterType(i);
    return name && type(name + 1) == T::LeftParen ? name : 0;
  }

  /// If `type name` begins at token `i`, returns the index of the name. Otherwise returns 0.
  size_t nameAfterType(size_t i) const {
    size_t name = skipIndices(i + 1);
    if (type(i) == T::SetType) {
      name = skipIndices(afterClosingBracket(i));
    } else if (type(i) == T::Lower && !hasTypeAmong(i + 1, {T::LeftParen, T::DotDot})) {
      if (typeKeywordOf(text(i)) == T::Lower)
        return 0;
    } else if (!isUpperCaseName(i) || (type(name) != T::Lower && !isReservedWord(type(name)))) {
      name = findRangeTypeEnd(i);
    }
    return name && (type(name) == T::Lower || isKeywordUsableAsName(name)) ? name : 0;
  }

  /// Returns the index after the type `low..high` that begins at token `i`, or 0 if there is none.
  size_t findRangeTypeEnd(size_t i) const {
    // Limit the lookahead, so that a long sum is not rescanned from each of its operators.
    size_t limit = i + MaxNesting;
    for (bool hasDots = false; i < limit; hasDots |= type(i++) == T::DotDot) {
      while (i < limit && hasTypeAmong(i, {T::Minus, T::Hash, T::Tilde}))
        ++i;
      i += (isUpperCaseName(i) || type(i) == T::Lower) && type(i + 1) == T::LeftParen;
      if (!isUpperCaseName(i) && !hasTypeAmong(i, {T::Integer, T::LeftParen, T::Lower}))
        return 0;
      i = type(i) == T::LeftParen ? afterClosingBracket(i) : i + 1;
      if (!hasTypeAmong(i, {T::DotDot, T::Plus, T::Minus, T::Star, T::StarStar, T::Slash, T::Percent, T::ShiftLeft,
                            T::ShiftRight, T::Ampersand, T::Bar, T::Caret}))
        return hasDots ? skipIndices(i) : 0;
    }
    return 0;
  }

  bool isOperationKeyword(size_t i) const {
    return text(i) == "operation" && (isUpperCaseName(i + 1) || isKeywordUsableAsName(i + 1) ||
                                      hasTypeAmong(i + 1, {T::Lower, T::Integer}) || findFunctionName(i + 1));
  }

  /// A quick test for a token inside brackets: returns false if token `i` cannot be a contextual keyword. A lower-case
  /// name there can be a keyword only before another word or a `{`.
  bool mayBeKeyword(size_t i) const {
    if (size_t own = type(i); own != T::Lower)
      return isReservedWord(own) || (own == T::Upper && type(i + 1) == T::Equal);
    size_t next = type(i + 1);
    return next <= T::Lower || next == T::LeftBrace;
  }

  void markDefinitions() {
    size_t depth = 0;
    size_t kind = 0; // The type of the first token of the current definition.
    size_t operand =
        SIZE_MAX; // The token index of the operand of the last quantifier or temporal `X`. No definition starts there.
    for (size_t i = 0; i < tokens.eofIndex(); ++i) {
      if (depth > 0 && !mayBeKeyword(i)) {
        depth = depth + isOpeningBracket(i) - isClosingBracket(i);
        continue;
      }
      if (type(i - 1) == T::Dot && touchesPrevious(i))
        markAsName(i);
      if (depth == 0 && i != operand && beginsInitiallyOrBound(i, kind))
        tokens.retype(i, T::RestrictionWord);
      if (depth == 0 && i != operand && type(i) == T::Lower && mayBeSynthesisKeyword(i, kind))
        markControlWord(tokens, i);
      if (type(i) != T::Lower && !isReservedWord(type(i - 1)) && !hasTypeAmong(i - 1, {T::LtlProperty, T::Invariant}) &&
          isDefinitionStart(tokens, i)) {
        depth = 0;
        kind = type(i);
      }
      if (hasTypeAmong(i, {T::Forall, T::Exists}) || (type(i) == T::Next && beginsFormulaDefinition(kind)))
        operand = depth == 0 ? skipIndices(i + 1) : operand;
      if (depth == 0 && i != operand && followsDefinition(i))
        markDefinitionKeyword(i);
      if (type(i) == T::Lower)
        markKeywordOutsideCode(i);
      if (hasStatements(type(i))) {
        i = markBody(hasTypeAmong(i, {T::Component, T::Struct}) ? i + 2 : markSignature(i + 1));
        depth = 0;
      } else if (isOpeningBracket(i)) {
        ++depth;
      } else if (isClosingBracket(i) && depth > 0) {
        --depth;
      }
    }
  }

  /// Whether the token before `i`, which is outside of brackets, can be the last of a definition.
  bool followsDefinition(size_t i) const {
    return i == 0 ||
           (mayStartDefinition(i) && (isUpperCaseName(i - 1) || isClosingBracket(i - 1) ||
                                      hasTypeAmong(i - 1, {T::Dot, T::Semicolon, T::Lower, T::Integer, T::String,
                                                           T::Greater, T::Crash, T::Restart, T::Given, T::Typedef})));
  }

  bool beginsLine(size_t i) const {
    return i == 0 || tokens.source().slice(tokens.at(i - 1).end, tokens.at(i).begin).contains('\n');
  }

  /// Whether the definition `initially e;` or `bound e;` begins at token `i`. `kind` is the type of the previous
  /// definition's first token. Returns false for the `initially` of a fluent, and for `bound` used as an ordinary name.
  bool beginsInitiallyOrBound(size_t i, size_t kind) const {
    if (type(i) == T::Initially)
      return followsDefinition(i) &&
             (kind != T::Fluent || type(i - 1) == T::Semicolon || (type(i - 1) != T::Greater && beginsLine(i)));
    if (type(i) != T::Lower || text(i) != "bound" || !followsDefinition(i) ||
        !(isUpperCaseName(i + 1) ||
          hasTypeAmong(i + 1, {T::Lower, T::Forall, T::Exists, T::Hash, T::Bang, T::LeftParen, T::Integer, T::Minus})))
      return false;
    return i == 0 || hasTypeAmong(i - 1, {T::Semicolon, T::RightBrace, T::Dot, T::Given}) ||
           (beginsLine(i) && !llvm::is_contained({"reaches", "in", "buffer"}, text(i - 1)) &&
            (type(i - 1) != T::RightBracket || kind == T::Fluent || beginsFormulaDefinition(kind) ||
             kind == T::Progress));
  }

  void markRefinementMapping(size_t i) {
    tokens.retype(i, T::With);
    for (size_t at = i + 2, end = afterClosingBracket(i + 1); at < end; ++at)
      if (text(at) == "for" && beginsBindingIndex(at + 1))
        tokens.retype(at, T::For);
  }

  static bool beginsFormulaDefinition(size_t kind) {
    return kind == T::Assert || kind == T::Constraint || kind == T::LtlProperty;
  }

  /// Whether token `i` may be a keyword of controller synthesis, such as `controller`. `kind` is the type of the
  /// previous definition's first token. A word that touches a `.` can be a keyword, unless that definition can end in a
  /// label `a.b`.
  bool mayBeSynthesisKeyword(size_t i, size_t kind) const {
    bool mayEndInLabel = beginsFormulaDefinition(kind) || kind == T::Menu || kind == T::Progress || kind == T::Const;
    return followsDefinition(i) || hasTypeAmong(i - 1, {T::Deterministic, T::Minimal, T::Compose, T::Property}) ||
           (type(i - 1) == T::Dot && !mayEndInLabel);
  }

  bool beginsLocalProcess(size_t i) const {
    return isUpperCaseName(i) && hasTypeAmong(i + 1, {T::Equal, T::LeftBracket, T::LeftParen, T::At, T::Dot});
  }

  void markDefinitionKeyword(size_t i) {
    if (text(i) == "given" &&
        (isUpperCaseName(i + 1) || isReservedWord(type(i + 1)) ||
         hasTypeAmong(i + 1, {T::Lower, T::BarBar, T::TypedConst, T::Typedef}) || findFunctionName(i + 1)))
      tokens.retype(i, T::Given);
    else if ((text(i) == "struct" || (text(i) == "union" && type(i + 2) == T::LeftBrace)) &&
             (isUpperCaseName(i + 1) || type(i + 1) == T::Lower) && hasTypeAmong(i + 2, {T::LeftBrace, T::Equal}))
      tokens.retype(i, T::Struct);
    else if (text(i) == "invariant" && (isUpperCaseName(i + 1) || type(i + 1) == T::Lower) && type(i + 2) == T::Equal)
      tokens.retype(i, T::Invariant);
    else if (text(i) == "shared" && (nameAfterType(i + 1) || typeKeywordOf(text(i + 1)) != T::Lower ||
                                     isMutexType(i + 1) || type(i + 1) == T::SetType || text(i + 1) == "channel"))
      markShared(i);
    else if (text(i) == "idle" && beginsLocalProcess(i + 1))
      tokens.retype(i, T::Idle);
    else if (size_t name = i > 0 && text(i - 1) == "check" && text(i + 1) == "reaches" ? 0 : findFunctionName(i);
             isOperationKeyword(i) ||
             (name && hasTypeAmong(afterClosingBracket(name + 1), {T::LeftBrace, T::Semicolon, T::When})))
      tokens.insertMark(i, T::FunctionMark);
  }

  /// Marks token `i` if it is a contextual keyword outside the braces of a component.
  void markKeywordOutsideCode(size_t i) {
    llvm::StringRef word = text(i);
    auto isVerdict = [&](size_t at) { return text(at) == "accept" || text(at) == "reject"; };
    if (word == "component" && isUpperCaseName(i + 1) && hasTypeAmong(i + 2, {T::LeftBrace, T::LeftParen}) &&
        mayStartDefinition(i)) {
      tokens.retype(i, T::Component);
    } else if (word == "observer" && mayStartDefinition(i)) {
      size_t name = i + 1 + (text(i + 1) == "idle");
      if (isUpperCaseName(name) && hasTypeAmong(name + 1, {T::Equal, T::LeftParen}))
        tokens.retype(i, T::Observer);
    } else if (word == "channel" && mayStartDefinition(i) && hasTypeAmong(i + 1, {T::Lower, T::LeftBrace}) &&
               hasTypeAmong(i + 2, {T::Comma, T::Colon, T::LeftBracket, T::Dot, T::Semicolon, T::Lower})) {
      markChannel(i);
    } else if (hasTypeAmong(i - 1, {T::Comma, T::Idle}) && isVerdict(i) &&
               beginsLocalProcess(i + 1 + (text(i + 1) == "idle"))) {
      tokens.retype(i, word == "accept" ? T::Accept : T::Reject);
    } else if (word == "with" && type(i + 1) == T::LeftBrace && i >= 4 && isGoalStart(tokens, i - 4)) {
      markRefinementMapping(i);
    } else if (word == "idle") {
      bool isLocal = hasTypeAmong(i - 1, {T::Comma, T::Accept, T::Reject, T::Deterministic, T::Minimal, T::Compose,
                                          T::Property, T::Observer}) &&
                     beginsLocalProcess(i + 1 + isVerdict(i + 1));
      if (isLocal || (type(i - 1) == T::Equal && hasTypeAmong(i - 2, {T::RightBrace, T::Crash, T::Restart}) &&
                      type(i + 1) == T::LeftParen))
        tokens.retype(i, T::Idle);
    } else if (word == "or" && (text(i + 1) == "crash" || (text(i + 1) == "restart" && type(i + 2) != T::Arrow))) {
      tokens.retype(i, T::Or);
      tokens.retype(i + 1, text(i + 1) == "crash" ? T::Crash : T::Restart);
    } else if (word == "atomic" && type(i + 1) == T::LeftBrace &&
               (isUpperCaseName(i - 1) ||
                hasTypeAmong(i - 1, {T::LeftParen, T::Bar, T::Arrow, T::RightParen, T::Integer, T::Lower}))) {
      tokens.retype(i, T::Atomic);
      markBody(i + 1);
    }
  }

  void markAsName(size_t i) {
    if (!isKeywordUsableAsName(i) || isDefinitionStart(tokens, i) || text(i + 1) == "observer")
      return;
    if (!hasTypeAmong(i, {T::Forall, T::Exists}))
      keywordsUsedAsNames.insert(text(i));
    tokens.retype(i, T::Lower);
  }

  /// Retypes an FSP keyword, such as `set`, as a name where it occurs in a label, if the file has an operation of that
  /// name.
  void markOperationLabels() {
    for (size_t i = 0; !keywordsUsedAsNames.empty() && i < tokens.eofIndex(); ++i)
      if (isKeywordUsableAsName(i) && keywordsUsedAsNames.contains(text(i)) &&
          hasTypeAmong(i + 1, {T::Arrow, T::LeftBracket, T::Dot, T::Comma, T::Slash, T::RightBrace, T::RightParen,
                               T::Greater, T::AmpAmp, T::BarBar}))
        markAsName(i);
  }

  bool isMutexType(size_t i) const { return text(i) == "mutex" && type(i + 1) != T::Equal; }

  void markShared(size_t i) {
    tokens.retype(i, T::Shared);
    if (type(i + 1) == T::Lower)
      tokens.retype(i + 1, isMutexType(i + 1) ? size_t(T::Mutex) : typeKeywordOf(text(i + 1)));
  }

  void markChannel(size_t i) {
    tokens.retype(i, T::Channel);
    size_t depth = 0;
    bool inType = false;
    for (++i; i < tokens.eofIndex() && type(i) != T::Semicolon && !isDefinitionStart(tokens, i); ++i) {
      depth = depth + isOpeningBracket(i) - isClosingBracket(i);
      inType |= depth == 0 && type(i) == T::Colon;
      if (type(i) != T::Lower || !inType)
        continue;
      if (type(i - 1) == T::Colon && text(i) != "void")
        tokens.retype(i, typeKeywordOf(text(i)));
      else if (depth == 0)
        tokens.retype(i, llvm::StringSwitch<size_t>(text(i))
                             .Case("buffer", T::Buffer)
                             .Case("lossy", T::Lossy)
                             .Case("duplicating", T::Duplicating)
                             .Case("reordering", T::Reordering)
                             .Default(T::Lower));
    }
  }

  /// Marks the keywords in the signature of the function or operation that begins at token `i`. Returns the index after
  /// its parameters.
  size_t markSignature(size_t i) {
    if (isOperationKeyword(i))
      tokens.retype(i++, T::Operation);
    size_t name = findFunctionName(i);
    if (!name)
      return i;
    markAsName(name);
    size_t end = afterClosingBracket(name + 1);
    for (size_t at = i; at < end; ++at)
      if (type(at) == T::Lower && (at == i || hasTypeAmong(at - 1, {T::LeftParen, T::Comma})) &&
          type(at + 1) != T::LeftParen)
        tokens.retype(at, typeKeywordOf(text(at)));
    return end;
  }

  /// The kind of content directly inside a pair of brackets.
  enum class BracketContent { Other, Values, Actions, ValueOfAction };

  /// Whether the braces at token `i`, in an index `[x:{…}]`, contain data values as opposed to action labels. Labels
  /// win if both are possible.
  bool bracesContainValues(size_t i) const {
    size_t word = i - 4;
    for (size_t depth = 0; word > 0 && word + MaxNesting > i && (depth > 0 || type(word) == T::RightBracket); --word)
      depth = depth + isClosingBracket(word) - isOpeningBracket(word);
    bool isStatement = llvm::is_contained({"choose", "for"}, text(word)) &&
                       !hasTypeAmong(skipIndices(i - 3), {T::Arrow, T::Semicolon, T::Dot, T::Comma, T::RightBrace,
                                                          T::Bang, T::Question, T::Slash});
    if (hasTypeAmong(i + 1, {T::Integer, T::Minus}))
      return isStatement || text(word) == "first" ||
             hasTypeAmong(skipIndices(i - 3), {T::LeftParen, T::Forall, T::Exists});
    if (!isStatement || type(i + 1) == T::LeftBracket)
      return false;
    for (size_t at = 0; isUpperCaseName(i + 1) && at < i; ++at)
      if ((type(at) == T::Set && text(at + 1) == text(i + 1)) || (type(at) == T::Include && type(at + 1) == T::String))
        return false;
    return true;
  }

  bool opensListLiteral(size_t i, BracketContent around) const {
    if (type(i - 1) == T::Else) // The `else` of an `if` statement follows `;` or `}`, and starts a block.
      return around != BracketContent::Actions && !hasTypeAmong(i - 2, {T::Semicolon, T::RightBrace});
    if (type(i - 1) == T::Tag) // A tag directly in a union's braces declares a record.
      return around != BracketContent::Other ||
             !hasTypeAmong(i - 2, {T::LeftBrace, T::RightBrace, T::Semicolon, T::Comma});
    if (hasTypeAmong(i - 1, {T::LeftParen, T::LeftBrace, T::Comma}))
      return around == BracketContent::Values;
    if (hasTypeAmong(i - 1, {T::LeftBracket, T::If, T::AmpAmp, T::BarBar, T::Implies, T::RestrictionWord}))
      return hasTypeAmong(afterClosingBracket(i), {T::EqualEqual, T::NotEqual, T::LessEqual, T::Less, T::Greater,
                                                   T::GreaterEqual, T::Minus, T::Bar, T::Ampersand}) ||
             text(afterClosingBracket(i)) == "in";
    if (hasTypeAmong(i - 1, {T::In, T::Plus, T::Bar, T::Ampersand, T::Minus, T::LessEqual, T::Less, T::Greater,
                             T::GreaterEqual}))
      return around != BracketContent::Actions;
    if (type(i - 1) == T::Colon)
      return type(i - 3) != T::LeftBracket ||
             hasTypeAmong(afterClosingBracket(i), {T::Plus, T::Bar, T::Ampersand, T::Minus}) || bracesContainValues(i);
    return hasTypeAmong(i - 1, {T::Equal, T::ColonEqual, T::EqualEqual, T::NotEqual, T::Bang, T::Question, T::Return});
  }

  /// Whether an expression must begin at token `i`, so that `first[i:R]` there is the operator and not an action label.
  bool mustBeginExpression(size_t i, BracketContent around) const {
    if (around != BracketContent::Other)
      return around != BracketContent::Actions;
    return !isClosingBracket(i - 1) &&
           !hasTypeAmong(i - 1, {T::LeftBrace, T::Semicolon, T::Comma, T::Else, T::Do, T::Or, T::Idle, T::Unfair,
                                 T::FairnessWord, T::CaseColon, T::Lower, T::Slash});
  }

  /// Marks token `i` if it is an operator, as in `#s`, `x in s` or `sum [i:R] e`, and cannot be a name or a label
  /// there.
  void markOperator(size_t i, BracketContent around) {
    if (type(i) == T::Hash && (hasTypeAmong(i + 1, {T::Lower, T::LeftParen, T::Collect}) ||
                               (isUpperCaseName(i + 1) && type(i + 2) == T::Dot && touchesPrevious(i + 3) &&
                                around != BracketContent::Actions)))
      tokens.retype(i, T::SizeOf);
    if (type(i) != T::Lower || type(i - 1) == T::Dot)
      return;
    if (text(i) == "in" && around != BracketContent::Actions &&
        (isUpperCaseName(i - 1) || isClosingBracket(i - 1) || hasTypeAmong(i - 1, {T::Lower, T::Integer})) &&
        (isUpperCaseName(i + 1) || hasTypeAmong(i + 1, {T::Lower, T::LeftBrace, T::Collect}) ||
         (type(i + 1) == T::LeftParen &&
          (around == BracketContent::Values || type(i - 1) == T::Lower ||
           hasTypeAmong(afterClosingBracket(i + 1), {T::RightBracket, T::AmpAmp, T::BarBar, T::Implies})))))
      tokens.retype(i, T::In);
    else if (text(i) == "first" && beginsBindingIndex(i + 1) && mustBeginExpression(i, around))
      tokens.retype(i, T::First);
    else if (beginsBindingIndex(i + 1) &&
             hasTypeAmong(skipIndices(i + 1), {T::LeftParen, T::Lower, T::Integer, T::Hash, T::Forall, T::Exists}))
      tokens.retype(i, llvm::StringSwitch<size_t>(text(i))
                           .Case("count", T::Count)
                           .Case("sum", T::Sum)
                           .Case("min", T::Min)
                           .Case("max", T::Max)
                           .Default(T::Lower));
  }

  /// Marks the operators in a definition such as `const int A = 1, B = 2` at token `i`. Its `;` is optional, so it also
  /// ends at an `=` that does not follow a lower-case name.
  void markTypedConstants(size_t i) {
    for (++i; i < tokens.eofIndex() && type(i) != T::Semicolon && !isDefinitionStart(tokens, i) &&
              (type(i) != T::Equal || type(i - 1) == T::Lower);
         ++i)
      markOperator(i, BracketContent::Values);
  }

  /// Marks the bracketed conditions in the rest of a formula from token `i`, and returns where the formula ends.
  size_t markConditions(size_t i) {
    while (i < tokens.eofIndex() && !isDefinitionStart(tokens, i))
      i = type(i) == T::LeftBracket ? markExpressionTokens(i, /*isValue=*/true, /*isOneBracket=*/true) : i + 1;
    return i;
  }

  /// Marks the operators, list literals and calls from token `i`, the second of a definition, to the definition's end,
  /// whose index it returns. `isValue` means that there are no actions. `isOneBracket` stops after one bracketed group.
  size_t markExpressionTokens(size_t i, bool isValue = false, bool isOneBracket = false) {
    llvm::SmallVector<BracketContent, 16> levels{isValue ? BracketContent::Values : BracketContent::Actions};
    for (size_t name = i; i < tokens.eofIndex() && levels.size() <= MaxNesting; ++i) {
      BracketContent &around = levels.back();
      if (levels.size() == 1 && i != name && (isOneBracket || isDefinitionStart(tokens, i)))
        break;
      markOperator(i, around);
      if (type(i) == T::LeftBrace && (isValue || levels.size() > 1) && opensListLiteral(i, around)) {
        tokens.insertMark(i++, T::ListMark);
        levels.push_back(BracketContent::Values);
      } else if (type(i) == T::LeftParen && !hasTypeAmong(i - 1, {T::At, T::For})) {
        markAsName(i - 1);
        bool inProcess = around == BracketContent::Actions;
        if (inProcess && hasTypeAmong(i - 1, {T::Lower, T::RightBracket}) && type(afterClosingBracket(i)) == T::Arrow)
          tokens.insertMark(i++, T::CallMark);
        bool isChoice = inProcess && hasTypeAmong(i - 1, {T::Equal, T::Arrow, T::Then, T::Else, T::Idle});
        levels.push_back(isChoice ? BracketContent::Actions : BracketContent::Values);
      } else if (isOpeningBracket(i)) {
        levels.push_back(BracketContent::Other);
      } else if (isClosingBracket(i) && levels.size() > 1) {
        levels.pop_back();
      } else if (around == BracketContent::Actions && hasTypeAmong(i, {T::Bang, T::ColonEqual}) &&
                 (type(i - 1) == T::Lower || isUpperCaseName(i - 1) || isClosingBracket(i - 1))) {
        around = BracketContent::ValueOfAction;
      } else if (around == BracketContent::ValueOfAction && type(i) == T::Arrow) {
        around = BracketContent::Actions;
      } else if (hasTypeAmong(i, {T::Component, T::FunctionMark}) ||
                 (isReservedWord(type(i)) && isDefinitionStart(tokens, i))) {
        break; // A new definition begins, so a closing bracket is missing.
      }
    }
    return i;
  }

  /// Marks the keywords in the body of a component, a struct or a function. Token `i` begins its parameters, guard or
  /// braces. Returns the index of the body's last token.
  size_t markBody(size_t i) {
    i += type(i) == T::When;
    if (type(i) == T::LeftParen)
      i = afterClosingBracket(i);
    if (type(i) != T::LeftBrace)
      return i - 1;
    size_t depth = 0;
    for (; i < tokens.eofIndex(); ++i) {
      if (type(i) == T::LeftBrace) {
        ++depth;
      } else if (type(i) == T::RightBrace) {
        if (--depth == 0)
          return i;
      } else if (type(i) == T::Lower) {
        markKeywordInCode(i);
      } else if (!isUpperCaseName(i) && type(i) != T::Assert && isDefinitionStart(tokens, i)) {
        return i - 1;
      } else if (type(i - 1) == T::Dot || type(i + 1) == T::LeftParen) {
        markAsName(i);
      }
    }
    return i;
  }

  /// Whether the file has a channel named `return`, so that `return !x;` is a send.
  bool hasReturnChannel() const {
    for (size_t i = 0; i < tokens.eofIndex(); ++i)
      if (hasTypeAmong(i + 1, {T::Question, T::Colon, T::Comma, T::RightBrace}) && text(i) == "return")
        return true;
    return false;
  }

  /// Whether token `i` is used like `synchronized`: followed by a block, or by `(lock)` and a statement. Returns false
  /// for a call or a definition of a function with that name.
  bool isUsedLikeSynchronized(size_t i) const {
    if (type(i + 1) != T::LeftParen)
      return type(i + 1) == T::LeftBrace;
    bool mayFollowType =
        i != lastBodyStart && !hasTypeAmong(i - 1, {T::LeftBrace, T::RightBrace, T::Semicolon, T::Else, T::Do, T::Or,
                                                    T::Idle, T::Unfair, T::FairnessWord, T::Durable, T::CaseColon});
    if (mayFollowType && (type(i + 2) != T::Lower || typeKeywordOf(text(i + 2)) != T::Lower))
      return false;
    size_t next = afterClosingBracket(i + 1);
    return isUpperCaseName(next) || isReservedWord(type(next)) ||
           hasTypeAmong(next, {T::Lower, T::Integer, T::LeftBrace, T::LeftBracket});
  }

  bool beginsStatement(size_t i) const {
    return isUpperCaseName(i) || isReservedWord(type(i)) ||
           hasTypeAmong(i, {T::Lower, T::LeftBrace, T::Spawn, T::Switch}) ||
           (beginsIncrementOrDecrement(i) && type(i + 2) == T::Lower);
  }

  /// Whether token `i` is the left operand of an `in` within an expression, and so no keyword even if it begins a line.
  bool isLeftOperandOfIn(size_t i) const {
    return text(i + 1) == "in" &&
           !hasTypeAmong(i - 1, {T::LeftBrace, T::RightBrace, T::Semicolon, T::RightParen, T::Or});
  }

  void markKeywordInCode(size_t i) {
    llvm::StringRef word = tokens.spelling(tokens.at(i));
    // The start of a line counts as the start of a statement, in case the `;` before it is missing.
    bool starts = (beginsLine(i) && type(i - 1) != T::StepWord) || i == lastBodyStart ||
                  hasTypeAmong(i - 1, {T::LeftBrace, T::RightBrace, T::Semicolon, T::RightParen, T::Else, T::Do, T::Or,
                                       T::Idle, T::Unfair, T::FairnessWord, T::Durable, T::CaseColon});
    if (size_t marked = typeKeywordOf(word); marked != T::Lower) {
      size_t next = skipIndices(i + 1);
      if ((starts || hasTypeAmong(i - 1, {T::LeftParen, T::Comma})) &&
          (type(next) == T::Lower || isReservedWord(type(next))))
        tokens.retype(i, marked);
      return;
    }
    if (starts && word == "return" && type(i + 1) == T::Bang && !touchesPrevious(i + 1) && !hasReturnChannel())
      return tokens.retype(i, T::Return);
    if (starts && word == "for" && type(i + 1) == T::LeftBracket && beginsStatement(skipIndices(i + 1))) {
      lastBodyStart = skipIndices(i + 1);
      return tokens.retype(i, T::For);
    }
    if (starts && word == "choose" && type(i + 1) == T::LeftBracket &&
        (beginsBindingIndex(i + 1) || beginsStatement(skipIndices(i + 1)))) {
      lastBodyStart = skipIndices(i + 1);
      return tokens.retype(i, T::Choose);
    }
    if (!starts ||
        hasTypeAmong(i + 1, {T::Postfix, T::Question, T::Bang, T::Dot, T::ColonEqual, T::Equal, T::LeftBracket}))
      return;
    if (isOperationKeyword(i)) {
      markSignature(i);
      return;
    }
    if (type(i + 1) == T::LeftParen && (word == "accept" || word == "select" || word == "break" || word == "continue"))
      return;
    if (word == "synchronized" && isUsedLikeSynchronized(i))
      return tokens.retype(i, T::Synchronized);
    if (word == "step" && (type(i + 1) == T::Lower || isKeywordUsableAsName(i + 1)) && !isLeftOperandOfIn(i)) {
      markAsName(i + 1);
      lastBodyStart = type(i + 2) == T::LeftParen ? afterClosingBracket(i + 2) : i + 2;
      return tokens.retype(i, T::StepWord);
    }
    if ((word == "weak" || word == "strong") && beginsStatement(i + 1) && !isLeftOperandOfIn(i))
      return tokens.retype(i, T::FairnessWord);
    bool beforeStatement = beginsStatement(i + 1);
    tokens.retype(i, llvm::StringSwitch<size_t>(word)
                         .Case("idle", beforeStatement ? T::Idle : T::Lower)
                         .Case("unfair", beforeStatement ? T::Unfair : T::Lower)
                         .Case("durable", nameAfterType(i + 1) ? T::Durable : T::Lower)
                         .Case("atomic", type(i + 1) == T::LeftBrace ? T::Atomic : T::Lower)
                         .Case("while", T::While)
                         .Case("for", T::For)
                         .Case("do", T::Do)
                         .Case("select", T::Select)
                         .Case("or", T::Or)
                         .Case("break", T::Break)
                         .Case("continue", T::Continue)
                         .Case("accept", T::Accept)
                         .Case("return", T::Return)
                         .Case("assume", T::Assume)
                         .Default(T::Lower));
  }

  llvm::StringSet<> keywordsUsedAsNames;
  size_t lastBodyStart = 0; ///< The token index at which the body of the last `for`, `choose` or `step` begins.
};

} // namespace

static bool includesFile(const TokenBuffer &tokens) {
  for (size_t i = 0; i < tokens.eofIndex(); ++i)
    if (tokens.at(i).type == TokenType::Include && tokens.at(i + 1).type == TokenType::String)
      return true;
  return false;
}

static void restoreTokens(TokenBuffer &tokens, llvm::ArrayRef<SourceToken> unmarked) {
  if (tokens.eofIndex() > unmarked.size())
    tokens.erase(unmarked.size(), tokens.eofIndex() - unmarked.size());
  while (tokens.eofIndex() < unmarked.size())
    tokens.insertMark(tokens.eofIndex(), TokenType::Lower);
  for (size_t i = 0; i < unmarked.size(); ++i)
    tokens.replace(i, unmarked[i]);
}

void markComponentWords(TokenBuffer &tokens) {
  llvm::StringSet<> includedTypes;
  if (includesFile(tokens)) {
    std::vector<SourceToken> unmarked;
    for (size_t i = 0; i < tokens.eofIndex(); ++i)
      unmarked.push_back(tokens.at(i));
    // Find the names of included types twice. The first iteration finds the return types of functions. Only then are
    // those functions recognized, so that the second iteration can search their bodies.
    for (int trial = 0; trial < 2; ++trial) {
      size_t known = includedTypes.size();
      ContextualKeywordMarker(tokens).run(includedTypes);
      findIncludedTypes(tokens, includedTypes);
      if (includedTypes.size() == known)
        return;
      restoreTokens(tokens, unmarked);
    }
  }
  ContextualKeywordMarker(tokens).run(includedTypes);
}

} // namespace tenon
