//===- ComponentSlips.cpp - Slips in channels and components --------------===//

#include "SyntaxErrors.h"

#include "tenon/Front/Syntax/ForeignWords.h"

#include "llvm/ADT/STLExtras.h"

namespace tenon {

bool SyntaxErrorReporter::typedefSlips() {
  size_t word = statementAtError().begin;
  if (type(word) == T::Lower && text(word) == "typedef" && word != first) {
    error(word, "a `typedef` stands outside of components and functions").note("move it to the top of the file");
    skipStatement(statementAtError());
    return true;
  }
  if (type(first) != T::Typedef || inside(P::RuleEnumDefinition))
    return false;
  llvm::StringRef advice =
      at == first + 1 || at == first + 2 ? adviceForForeignWord(WordUse::Type, text(first + 1)) : "";
  if (at > first + 2 && wants(T::Semicolon))
    error(placeAfter(at - 1), "expected `;` at the end of the `typedef`");
  else if (type(first + 1) == T::Lower && !advice.empty())
    error(first + 1, "unknown type " + quoted(first + 1)).note(advice);
  else
    error(at, "a `typedef` has a type and then its new name")
        .note("write `typedef list<int, 4> Log;` or `typedef struct { int id; } Packet;`; numbers are `int`, `real`, "
              "`bits[8]` or a range such as `0..3`");
  return true;
}

bool SyntaxErrorReporter::component() {
  if (inside(P::RuleChannelDefinition))
    return channelDefinition();
  if (within({P::RuleEnumDefinition, P::RuleEnumerator})) {
    error(at, "unexpected " + quoted(at) + " in an enumeration").note("write `enum Kind { DATA, ACK }`");
    return true;
  }
  if (bareGuard() || protocolWord() || misplacedConstruct())
    return true;
  if (type(at - 1) == T::Question && inside(P::RuleOperation)) {
    error(at, "expected a variable after `?`, found " + quoted(at));
    return true;
  }
  if (!hasStatements(type(first)))
    return false;
  open.clear();
  for (size_t i = first; i < at; ++i)
    track(i);
  if (type(first) != T::Component || inside(P::RuleStatement) ||
      (within({P::RuleComponentDefinition, P::RuleBlock}) && wants(T::RightBrace)))
    return reservedVariable() || unclosedBraces() || missingSemicolon() || noStatement() || statement();
  return false;
}

bool SyntaxErrorReporter::protocolWord() {
  bool isInStatement = inside(P::RuleStatement);
  if (isInStatement && text(at - 1) == "choose" && type(at) == T::LeftBracket)
    error(at - 1, "`choose` is a statement, and has no value")
        .note("write `choose [i:R if …] x = i;` for any such value, or `first [i:R if …]` for the least");
  else if (isInStatement && type(at) == T::Colon && type(at - 2) == T::LeftParen &&
           llvm::is_contained({"choose", "count", "sum", "min", "max"}, text(at - 3)))
    error(at - 2, "the index of " + quoted(at - 3) + " stands in brackets")
        .note("write `" + text(at - 3) + " [i:R] …`");
  else if (isInStatement && type(at) == T::DotDot && type(at - 3) == T::ListMark)
    error(at, "values in braces are listed one by one").note("write `{0, 1, 2}`, or `set [i:0..n] (i)`");
  else if (type(at) == T::Or && is(at - 1, {T::Crash, T::Restart}) && is(at + 1, {T::Crash, T::Restart}))
    error(at, "a component can have only one of `or crash` and `or restart`");
  else if (type(first) == T::Component && !isInStatement && text(at - 1) == "unfair" && type(at) == T::Lower)
    error(at - 1, "`unfair` begins a statement, and the automaton form has none")
        .note("write the component with statements");
  else if (text(at) == "unfair" && type(at + 1) == T::Component)
    error(at, "`unfair` begins a statement, and not a component").note("write `component C { unfair { … } }`");
  else if (isInStatement && text(at - 1) == "step" && is(at, {T::LeftBrace, T::Upper}))
    error(at, "a step needs a name in lower case").note("write `step name { … }`, or `atomic { … }` without a name");
  else if (isInStatement && type(at) == T::LeftBrace && type(at - 3) == T::LeftBracket && text(at - 5) == "step")
    error(at - 3, "the arguments of a step stand in parentheses")
        .note("write `step " + text(at - 4) + "(" + text(at - 2) + ") …`");
  else if (type(first) == T::Component && text(at) == "initially" && inside(P::RuleComponentDefinition))
    error(at, "`initially` stands outside of components").note("write `initially C.x == 0;` behind the component C");
  else if (type(at) == T::Implies && type(first) == T::Assert)
    error(at, "`==>` joins conditions, and not formulas").note("write `a -> b`");
  else if (text(at) == "~" && text(at + 1) == ">")
    error(at, "a formula has no operator `~>`").note("write `[](a -> <>b)`");
  else if (at == first && llvm::is_contained({"count", "sum", "min", "max"}, text(at - 1)) &&
           type(at) == T::LeftBracket)
    error(at, "only a constant with a type can have an aggregate")
        .note("write a function: `int total() { return …; }`");
  else if (isInStatement && text(at) == "set" && type(at - 1) == T::Colon)
    error(at, "an index cannot range over a type of sets")
        .note("write `[q:subsets(Id)]`, where Id is a range, an enumeration or a set");
  else if (isInStatement && type(at) == T::Colon && text(at - 2) == "in" && type(at - 4) == T::LeftBrace)
    error(at, "braces cannot build a set from a condition").note("write `set [i:s if …] (i)`");
  else if (isInStatement && type(at) == T::Colon && text(at - 4) == "for")
    error(at, "the index of a `for` over a set or a list stands in brackets").note("write `for [i:s] …`");
  else
    return false;
  return true;
}

bool SyntaxErrorReporter::misplacedConstruct() {
  if (inside(P::RuleStatement) && text(at - 1) == "synchronized" && (isUpper(at) || is(at, {T::Lower, T::Integer})) &&
      !beginsLine(at)) {
    error(at, "expected `(` or `{` after `synchronized`, found " + quoted(at))
        .note("it begins a statement: `synchronized (m) { … }`");
  } else if (type(at) == T::Or && is(at + 1, {T::Crash, T::Restart}) && type(first) != T::Component) {
    error(at, std::string(type(at + 1) == T::Crash ? "`or crash`" : "`or restart`") +
                  " can stand only at the end of a `component`");
  } else if (inside(P::RuleStatement) && text(at - 1) == "struct" && isUpper(at)) {
    error(at - 1, "a `struct` is defined outside of components");
  } else if (inside(P::RuleStatement) && text(at - 1) == "atomic" && type(at) == T::Lower && !beginsLine(at)) {
    error(at, "expected `{` after `atomic`, found " + quoted(at));
  } else {
    size_t i = at;
    while (i > first && type(i) != T::Operation)
      --i;
    if (type(i) != T::Operation || type(i + 1) != T::Lower || type(i + 2) != T::LeftParen)
      return false;
    error(i + 1, "expected the type of the result before " + quoted(i + 1))
        .note("write `operation void " + text(i + 1) + "(…)` if there is none");
    insert(i + 1, T::Void);
  }
  return true;
}

/// `int then;`, `set = 1;`, `select++;`
bool SyntaxErrorReporter::reservedVariable() {
  auto isStatementWord = [&](size_t i) {
    return is(i, {T::If, T::When, T::Assert, T::While, T::For, T::Do, T::Select, T::Or, T::Break, T::Continue,
                  T::Return, T::Accept, T::Assume});
  };
  size_t i = isStatementWord(at - 1) && is(at, {T::Equal, T::Plus, T::Minus, T::Semicolon}) ? at - 1 : at;
  if (!isReservedWord(type(i)) && !isStatementWord(i))
    return false;
  bool isDeclared = is(i - 1, {T::IntType, T::RealType, T::BoolType, T::Void, T::Dot});
  bool beginsMore = isUpper(i + 1) || isStatementWord(i + 1) || is(i + 1, {T::Lower, T::LeftParen, T::LeftBrace}) ||
                    (i == at && isStatementWord(i) && !isReservedWord(type(i))) || isDefinitionStart(tokens, i);
  if (beginsMore && !isDeclared)
    return false;
  error(i, quoted(i) + " is a keyword and cannot be used as a name")
      .note("choose another name, for example `" + text(i) + "_`");
  // Its other uses are the same mistake.
  bool isClosed;
  for (size_t use = i + 1, end = componentEnd(first, isClosed); use < end; ++use)
    if (type(use) == type(i) && !isStatementWord(use) && type(use) != T::Else)
      retype(use, T::Lower);
  retype(i, T::Lower);
  return true;
}

/// `when p.id > 0 a -> P`: the guard of FSP ends at the first name, and the rest is no action.
bool SyntaxErrorReporter::bareGuard() {
  if (!is(first, {T::Component, T::Property, T::Observer}) || !inside(P::RuleAlternative) || inside(P::RuleBlock))
    return false;
  size_t when = at;
  while (when > first && !is(when, {T::When, T::Arrow}))
    --when;
  if (type(when) != T::When)
    return false;
  for (size_t i = when + 1; i <= at; i += 2) {
    i += is(i, {T::Bang, T::Minus});
    if (type(i) == T::LeftParen) {
      i = bracketEnd(i);
    } else if (type(i) == T::Decimal || (adjacent(i) && is(i + 1, {T::Dot, T::LeftBracket, T::LeftParen}))) {
      error(when + 1, "a guard over data must stand in parentheses").note("write `when (…) action`");
      return true;
    }
    if (isUpper(i + 1) || is(i + 1, {T::Lower, T::LeftBrace, T::LeftBracket}))
      break;
  }
  return false;
}

void SyntaxErrorReporter::unknownType(size_t i) {
  llvm::StringRef advice = adviceForForeignWord(WordUse::Type, text(i));
  error(i, "unknown type " + quoted(i))
      .note(advice.empty() ? "the types are `int`, `real`, `bool`, `bits[N]`, ranges such as `0..3`, sets and records"
                           : advice);
  retype(i, T::IntType);
}

bool SyntaxErrorReporter::channelDefinition() {
  for (size_t i = first; i < at; ++i)
    if (type(i) == T::Colon && type(i + 1) == T::Lower) {
      unknownType(i + 1);
      return true;
    }
  if (within({P::RuleChannelDefinition}) && wants(T::Colon)) {
    error(at, "expected `:` and the type of the channel's values, found " + quoted(at))
        .note("a channel is declared like this: `channel " + text(first + 1) + " : int;`");
    return true;
  }
  if (type(at - 1) == T::Buffer) {
    error(at, "expected the size of the buffer, found " + quoted(at)).note("write `buffer 3`");
    return true;
  }
  if (type(at) == T::Lower && wants(T::Semicolon) && !beginsLine(at)) {
    error(at, "expected `buffer`, `lossy`, `duplicating`, `reordering` or `;`, found " + quoted(at));
    return true;
  }
  if (within({P::RuleChannelDefinition, P::RuleDataType}) && wants(T::Semicolon)) {
    error(placeAfter(at - 1), "expected `;` at the end of the channel declaration");
    insert(at, T::Semicolon);
    return true;
  }
  if (type(at - 1) == T::Colon) {
    error(at, "expected a type after `:`, found " + quoted(at))
        .note("the types are `int`, `real`, `bool`, `bits[N]`, ranges such as `0..3`, sets and records");
    return true;
  }
  return false;
}

/// Where the braces of the component that begins at `begin` end: behind the last of them, or where the next definition
/// or the end of the file shows that one is missing.
size_t SyntaxErrorReporter::componentEnd(size_t begin, bool &isClosed) const {
  size_t depth = 0;
  isClosed = false;
  for (size_t i = begin + 1; !atEnd(i); ++i) {
    if (type(i) == T::LeftBrace) {
      ++depth;
    } else if (type(i) == T::RightBrace && depth > 0 && --depth == 0) {
      isClosed = true;
      return i + 1;
    } else if (isDefinitionStart(tokens, i) && (!isUpper(i) || beginsDefinition(i))) {
      return i;
    }
  }
  return tokens.eofIndex();
}

/// Of what looks like the header of a process: whether it is one, and no assignment within a component.
bool SyntaxErrorReporter::beginsDefinition(size_t i) const {
  if (!beginsLine(i))
    return false;
  size_t body = i + 1;
  while (!atEnd(body) && type(body) != T::Equal && body < i + 20)
    ++body;
  return is(body + 1, {T::LeftParen, T::Upper, T::If}) && type(body + 2) != T::Semicolon;
}

/// The end of the file, or the next definition, in the middle of a component.
bool SyntaxErrorReporter::unclosedBraces() {
  bool isClosed;
  size_t end = componentEnd(first, isClosed);
  if (isClosed || at < end || open.empty())
    return false;
  size_t brace = first;
  while (brace < end && type(brace) != T::LeftBrace)
    ++brace;
  std::string what =
      type(first) == T::FunctionMark ? "the function" : (text(first) + " `" + definitionName() + "`").str();
  error(end, "expected `}` before " + quoted(end) + ": " + what + " has not ended")
      .note(place(brace), "its braces begin here");
  return true;
}

/// A statement that goes on where another should begin: the place is behind its last token.
bool SyntaxErrorReporter::missingSemicolon() {
  if (at == first || !(inside(P::RuleStatement) || inside(P::RuleStructDefinition)) ||
      (!open.empty() && type(open.back()) == T::LeftParen))
    return false;
  // Before the name that begins the next line, `++` is read as a sum and a sign.
  for (size_t i = at, begin = statementAtError().begin; i > begin + 2; --i)
    if (beginsLine(i) && is(i - 1, {T::Plus, T::Minus}) && type(i - 2) == type(i - 1) && adjacent(i - 2)) {
      error(placeAfter(i - 1), "expected `;` at the end of the statement");
      insert(i, T::Semicolon);
      return true;
    }
  bool starts = is(at, {T::Lower,        T::While,    T::For,    T::If,     T::Do,      T::Select,  T::Break,
                        T::Continue,     T::Return,   T::Accept, T::Assume, T::Assert,  T::IntType, T::RealType,
                        T::BoolType,     T::BitsType, T::Upper,  T::When,   T::Atomic,  T::Idle,    T::Operation,
                        T::Synchronized, T::Spawn,    T::Switch, T::Case,   T::Default, T::ReadOnly});
  bool ends = is(at - 1, {T::Lower, T::Upper, T::Integer, T::Decimal, T::RightParen, T::RightBracket, T::Break,
                          T::Continue, T::Return, T::Accept, T::Postfix});
  bool isName = isUpper(at) || type(at) == T::Lower;
  bool isNext = (starts && beginsLine(at)) || type(at) == T::RightBrace || (starts && !isName);
  if (!ends || !isNext)
    return false;
  error(placeAfter(at - 1), "expected `;` at the end of the statement");
  insert(at, T::Semicolon);
  return true;
}

/// What stands where a statement is expected is a value, up to its semicolon.
bool SyntaxErrorReporter::noStatement() {
  bool endsValue = is(at - 1, {T::Lower, T::Upper, T::Integer, T::Decimal, T::RightParen, T::RightBracket});
  bool inParentheses = !open.empty() && type(open.back()) == T::LeftParen;
  if (type(at) != T::Semicolon || !inside(P::RuleStatement) || !endsValue || inParentheses)
    return false;
  size_t begin = at, question = at;
  bool hasColon = false, isAssigned = false;
  while (begin > first && !is(begin - 1, {T::Semicolon, T::LeftBrace, T::RightBrace, T::RightParen})) {
    --begin;
    hasColon |= type(begin) == T::Colon;
    isAssigned |= is(begin, {T::Equal, T::ColonEqual});
    if (type(begin) == T::Question)
      question = begin;
  }
  if (question == begin + 1 && type(begin) == T::Lower && !hasColon) {
    size_t wrong = type(begin + 2) == T::Lower ? begin + 3 : begin + 2;
    error(wrong, wrong == begin + 2 ? "expected a variable after `?`, found " + quoted(wrong)
                                    : "expected `;` after the variable, found " + quoted(wrong))
        .note("what comes from a channel goes into a variable or an element of an array: `" + text(begin) + "?x;`");
    return true;
  }
  if (question != at && !hasColon) {
    error(at, "expected `:` and the value for the other case, found " + quoted(at));
    return true;
  }
  if (isAssigned || !is(begin, {T::Lower, T::Upper, T::Integer, T::Decimal, T::LeftParen}))
    return false;
  error(begin, "a value alone is no statement").note("assign it, `x = …;`, or wait until it is true, `assume(…);`");
  return true;
}

bool SyntaxErrorReporter::statement() {
  bool inParentheses = !open.empty() && type(open.back()) == T::LeftParen;
  if (type(at) == T::Equal && (inside(P::RuleDataExpr) || inParentheses) && type(at + 1) != T::Greater) {
    corrections.propose(place(at), "", "values are compared with `==`, not with `=`");
    retype(at, T::EqualEqual);
    return true;
  }
  if (within({P::RuleStatement, P::RuleFunctionTail}) && wants(T::LeftParen) &&
      is(at - 1, {T::If, T::When, T::While, T::Assume, T::Assert})) {
    error(at, "expected `(` after " + quoted(at - 1) + ", found " + quoted(at))
        .note("a condition stands in parentheses: `" + text(at - 1) +
              (is(at - 1, {T::Assume, T::Assert}) ? "(x > 0);`" : " (x > 0)`"));
    return true;
  }
  if (type(at) == T::Else && within({P::RuleStatement, P::RuleComponentDefinition})) {
    error(at, "this `else` has no `if`")
        .note("only one statement, or a block `{ … }`, stands between `if (…)` and `else`");
    return true;
  }
  if (within({P::RuleFunctionTail}) && wants(T::LeftBrace)) {
    error(placeAfter(at - 1), "expected the body in braces, or `;` after the signature of an operation");
    return true;
  }
  if (type(at) == T::ColonColon) {
    error(at, "`::` begins no alternative here")
        .note("write `select { when (x > 0) a; or b; }`, within `while (true)` to repeat it");
    return true;
  }
  if (type(at) == T::Comma && is(at - 2, {T::Bang, T::Question}) && !inParentheses) {
    error(at, "a channel carries one value at a time")
        .note("give it a `struct` as its type: write with `c!{1, 2}`, and read into a variable of that type");
    return true;
  }
  if (type(at) == T::Arrow && type(at - 1) == T::RightParen) {
    error(at, "there is no `->` between statements").note("a step with a guard is written `when (x > 0) step;`");
    return true;
  }
  if (type(at) == T::Arrow) {
    error(at, "`->` belongs to the automaton form: between braces, statements end with `;`")
        .note("write `component " + definitionName() + " { int x; } = (a -> …).`");
    return true;
  }
  bool begins = is(at - 1, {T::LeftBrace, T::RightBrace, T::Semicolon});
  if (begins && is(at, {T::Upper, T::Next, T::Until, T::WeakUntil}) && type(at + 1) == T::Equal) {
    correct(at, at + 1, uncapitalized(text(at)), "the name of a variable must begin with a lower-case letter");
    return true;
  }
  if (type(at) == T::Lower && type(at - 1) == T::Lower) {
    unknownType(at - 1);
    return true;
  }
  if (type(at - 1) == T::Question) {
    error(at, "expected a variable after `?`, found " + quoted(at));
    insert(at, T::Lower);
    return true;
  }
  bool afterType = is(at - 1, {T::IntType, T::RealType, T::BoolType, T::BitsType}) ||
                   llvm::is_contained({"int", "real", "bool", "bits"}, text(at - 1));
  if (isUpper(at) && (afterType || (within({P::RuleDeclarator}) && wants(T::Lower)))) {
    if (afterType && type(at - 1) == T::Lower) // The word is a type only before a name in lower case.
      retype(at - 1, T::IntType);
    correct(at, at + 1, uncapitalized(text(at)), "the name of a variable must begin with a lower-case letter");
    return true;
  }
  return false;
}

} // namespace tenon
