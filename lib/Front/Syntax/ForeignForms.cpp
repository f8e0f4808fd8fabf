//===- ForeignForms.cpp - Diagnosing the syntax of C, Go and Java ---------===//
//
// The parser may stop anywhere within a construct of another language. So these rules look at the whole enclosing
// statement, or the head of the definition, which gets one message, and parsing resumes after it.
//
//===----------------------------------------------------------------------===//

#include "SyntaxErrors.h"

namespace tenon {

bool SyntaxErrorReporter::diagnoseForeignSyntax() {
  bool isDeclaration = is(first, {T::Shared, T::Channel, T::Const, T::TypedConst, T::Import, T::Include, T::Invariant});
  bool isCode = hasStatements(type(first)) && (!inside(P::RuleBody) || inside(P::RuleBlock));
  if (at != first && !isDeclaration && !isCode && !isVariableDeclaration(first))
    return false;
  StatementSpan phrase = statementAtError();
  bool isOuter = phrase.begin == first;
  if (!isOuter && diagnoseForeignControlFlow(phrase))
    return true;
  if (!(isOuter && (diagnoseForeignImport() || diagnoseForeignConstant(phrase))) && !diagnoseTlaSyntax(phrase) &&
      !diagnoseForeignKeyword(phrase) && !diagnoseForeignToken(phrase) && !diagnoseForeignType(phrase) &&
      !(isOuter ? diagnoseMisplacedAtTopLevel(phrase) : diagnoseMisplacedInBody(phrase)))
    return false;
  skipStatement(phrase);
  return true;
}

//===----------------------------------------------------------------------===//
// Phrases
//===----------------------------------------------------------------------===//

size_t SyntaxErrorReporter::afterTokenOrBrackets(size_t i) const {
  return std::min((is(i, {T::LeftParen, T::LeftBrace, T::LeftBracket}) ? bracketEnd(i) : i) + 1, tokens.eofIndex());
}

bool SyntaxErrorReporter::opensBlock(size_t i) const {
  return type(i) == T::LeftBrace && !is(i - 1, {T::ListMark, T::Equal, T::Dot, T::Channel});
}

SyntaxErrorReporter::StatementSpan SyntaxErrorReporter::statementAtError() const {
  size_t begin = first;
  for (size_t i = first; i < at && hasStatements(type(first));) {
    size_t next = opensBlock(i) ? i + 1 : afterTokenOrBrackets(i);
    bool isCondition = type(i) == T::LeftParen && is(i - 1, {T::If, T::While, T::When, T::For, T::Synchronized});
    if (next <= at &&
        (isCondition || opensBlock(i) || is(i, {T::Semicolon, T::RightBrace, T::Else, T::Do, T::Or, T::CaseColon})))
      begin = next;
    i = next;
  }
  size_t end = begin;
  while (!atEnd(end) && !opensBlock(end) && !is(end, {T::Semicolon, T::RightBrace}) &&
         (end <= at || !beginsLine(end) || is(end - 1, {T::Comma, T::Equal})))
    end = afterTokenOrBrackets(end);
  return {begin, end};
}

void SyntaxErrorReporter::skipStatement(StatementSpan phrase) {
  size_t end = phrase.end;
  while (opensBlock(end)) {
    end = afterTokenOrBrackets(end);
    if (text(end) == "catch" || text(end) == "finally")
      ++end;
    if (type(end) == T::LeftParen)
      end = afterTokenOrBrackets(end);
  }
  end += type(end) == T::Semicolon;
  if (phrase.begin == first) {
    resumeAt = hasStatements(type(first)) ? 0 : end;
  } else if (end > phrase.begin && !atEnd(end) && type(first) != T::Struct && !is(phrase.begin, {T::If, T::While})) {
    corrections.discardPendingFrom(tokens.at(phrase.begin).begin);
    retype(end - 1, T::Semicolon);
    erase(phrase.begin, end - 1 - phrase.begin);
  }
}

bool SyntaxErrorReporter::reportUnsupported(size_t i, const llvm::Twine &what, const llvm::Twine &advice) {
  error(i, "Tenon has no " + what).note(advice);
  return true;
}

//===----------------------------------------------------------------------===//
// Words and signs
//===----------------------------------------------------------------------===//

/// Diagnoses a leading keyword of another language, as in `thread A {`, `go f()` and `static int x`.
bool SyntaxErrorReporter::diagnoseForeignKeyword(StatementSpan phrase) {
  bool isOuter = phrase.begin == first;
  size_t i = phrase.begin + (text(phrase.begin) == "shared");
  if (!is(i, {T::Lower, T::Upper}))
    return false;
  bool beforeWord = (isWord(i + 1) || type(i + 1) == T::Integer) && !beginsLine(i + 1);
  bool beforeBlock =
      type(is(i + 1, {T::LeftParen, T::Equal}) && (isOuter || type(i + 1) != T::Equal) ? afterTokenOrBrackets(i + 1)
                                                                                       : i + 1) == T::LeftBrace;
  if (!beforeWord && !beforeBlock && !(text(i) == "active" && type(i + 1) == T::LeftBracket && isOuter))
    return false;
  if (text(i) == "thread" && !opensBlock(phrase.end))
    return false;
  if (llvm::StringRef advice = adviceForForeignWord(WordUse::Definition, text(i)); !advice.empty())
    return reportUnsupported(i, text(i) == "thread" ? "definition that begins with `thread`" : quoted(i), advice);
  if (llvm::StringRef advice = adviceForForeignWord(WordUse::Qualifier, text(i));
      !advice.empty() && beforeWord && (isOuter || isWord(i + 2) || type(i + 2) == T::DotDot))
    return reportUnsupported(i, quoted(i) + " in a declaration", advice);
  llvm::StringRef advice = adviceForForeignWord(WordUse::Statement, text(i));
  return !advice.empty() && (!isOuter || adviceForForeignWord(WordUse::Type, text(i)).empty()) &&
         reportUnsupported(i, quoted(i), advice);
}

bool SyntaxErrorReporter::isPointerOperator(size_t i, StatementSpan phrase) const {
  if (type(i) == T::Ampersand)
    return i == at && is(i - 1, {T::Equal, T::EqualEqual, T::NotEqual, T::Return});
  if (type(i) == T::Arrow) // With spaces around it, or before a process, `->` is the arrow of FSP.
    return i == at && i > phrase.begin && adjacent(i - 1) && adjacent(i) && type(i - 1) == T::Lower &&
           type(i + 1) == T::Lower && (i > phrase.begin + 1 || !is(i + 2, {T::Arrow, T::Semicolon, T::RightBrace}));
  if (!is(i, {T::Star, T::StarStar}))
    return false;
  if (i == phrase.begin || is(i - 1, {T::Equal, T::LeftParen, T::Comma, T::Return, T::EqualEqual, T::NotEqual}))
    return i == at && i != first && type(i + 1) == T::Lower;
  if (llvm::is_contained({"int", "bool", "void", "char"}, text(i - 1)))
    return true;
  bool isTypePlace = i - 1 == phrase.begin || text(i - 2) == "struct" || text(i - 2) == "shared" ||
                     (phrase.begin == first && hasStatements(type(first)) && is(i - 2, {T::LeftParen, T::Comma}));
  return isTypePlace && type(i + 1) == T::Lower &&
         (isUpper(i - 1) || text(i - 2) == "struct" || !adviceForForeignWord(WordUse::Type, text(i - 1)).empty());
}

/// Diagnoses tokens of other languages, such as `<-`, `chan`, `new` and pointer operators, anywhere in a statement or
/// the head of a definition.
bool SyntaxErrorReporter::diagnoseForeignToken(StatementSpan phrase) {
  llvm::StringRef channels = adviceForForeignWord(WordUse::Type, "chan");
  bool isCode = phrase.begin != first;
  for (size_t i = phrase.begin; i < phrase.end; ++i) {
    // Report Go's `<-` only at the error, or after a label that begins the statement. Elsewhere `x<-1` means `x < -1`.
    if (isCode && type(i) == T::Less && type(i + 1) == T::Minus && adjacent(i) &&
        (i == at || (type(phrase.begin) == T::Lower && labelListEnd(phrase.begin) == i)))
      return reportUnsupported(i, "`<-`", channels);
    if (text(i) == "chan" && isWord(i + 1) && !beginsLine(i + 1))
      return reportUnsupported(i, "`chan`", channels);
    if (text(i) == "new" && isWord(i + 1) && !beginsLine(i + 1) && i + 1 == at)
      return reportUnsupported(i, "`new`", adviceForForeignWord(WordUse::Call, "new"));
    if (isPointerOperator(i, phrase))
      return reportUnsupported(i, "pointers",
                               text(i - 1) == "void"
                                   ? adviceForForeignWord(WordUse::Definition, "thread")
                                   : "a function takes a variable by reference, as in `void f(int &x)`; linked "
                                     "data uses indices into an array, as in `pool[i].next`");
  }
  if (type(at) == T::Always && at != first && type(first) != T::Invariant &&
      (!isCode || inside(P::RuleDeclaration) || isWord(at + 1)))
    return reportUnsupported(at, "arrays without a length", "write it behind the name: `int a[2] = {1, 2};`");
  if (!isCode)
    return false;
  if (type(phrase.begin) == T::Assert && type(at + (type(at) == T::Comma)) == T::String)
    return reportUnsupported(at, "messages in assertions",
                             "write `assert(x > 0);`: a report shows its line and the values");
  if (type(at) == T::String) {
    llvm::StringRef advice = adviceForForeignWord(WordUse::Call, text(at - 2));
    return reportUnsupported(at, "strings", advice.empty() ? adviceForForeignWord(WordUse::Type, "string") : advice);
  }
  if (type(at - 1) == T::RightParen && type(at - 3) == T::LeftParen && !isWord(at - 4) &&
      !adviceForForeignWord(WordUse::Type, text(at - 2)).empty())
    return reportUnsupported(at - 3, "casts", "`int(x)` and `bits[8](x)` convert");
  return false;
}

/// Diagnoses a type of another language, as in `unsigned int x`, `sync.Mutex m`, `atomic<int> x` and `channel int c`.
bool SyntaxErrorReporter::diagnoseForeignType(StatementSpan phrase) {
  size_t i = phrase.begin + (text(phrase.begin) == "shared" || text(phrase.begin) == "const");
  bool isQualified = (text(i) == "sync" || text(i) == "std") && is(i + 1, {T::Dot, T::ColonColon});
  size_t name = isQualified ? i + 2 : i;
  if (beginsLine(name + 1) || !(isWord(name + 1) || (type(name + 1) == T::Less && type(name + 3) == T::Greater)))
    return false;
  llvm::StringRef advice = adviceForForeignWord(WordUse::Type, text(name));
  if (text(name) == "channel") {
    if (phrase.begin == first && type(name + 1) != T::Less && text(name + 1) != "int" && text(name + 1) != "bool" &&
        !isUpper(name + 1))
      return false;
    error(name, phrase.begin == first ? "a channel has a name in lower case, and then its type"
                                      : "a channel cannot be declared here")
        .note(advice);
    return true;
  }
  if (text(name) == "atomic" && type(name + 1) != T::Less) // This is an `atomic` statement without braces.
    return false;
  // A name in upper case may be a type of the model.
  if (advice.empty() ||
      (!isQualified && (isBuiltinTypeName(name) || (type(name) != T::Lower && type(name + 1) != T::Less))))
    return false;
  error(i, "unknown type `" + text(i, name + 1) + "`").note(advice);
  return true;
}

//===----------------------------------------------------------------------===//
// Definitions
//===----------------------------------------------------------------------===//

bool SyntaxErrorReporter::diagnoseForeignImport() {
  size_t word = first + (type(first) == T::Hash);
  bool isImport = type(first) == T::Import && (is(first + 1, {T::String, T::LeftParen}) || type(first + 2) == T::Dot);
  if (!isImport && (word == first || !isWord(word) || !beginsLine(first) || text(word) == "define"))
    return false;
  return reportUnsupported(
      first, isImport ? "packages to import" : "`" + text(first, word + 1) + "`",
      isImport || type(word) == T::Include
          ? "threads, mutexes, channels and `assert` are built in; `include <semaphore>` reads a part of the "
            "library, and `include \"more.fsp\"` a file"
          : "the only directive is `#define N 2`; an `if` can test that constant");
}

bool SyntaxErrorReporter::diagnoseForeignConstant(StatementSpan phrase) {
  if (at == first && type(at) == T::Comma && previous == T::Const)
    error(at, "only constants with a type can share a definition").note("write `const int A = 1, B = 2;`");
  else if (type(first) == T::TypedConst && is(at - 1, {T::Comma}) && isWord(at) && is(at + 1, {T::Semicolon, T::Comma}))
    error(at, "the constant " + quoted(at) + " needs a value").note("write `const int A = 1, B = 2;`");
  else if (type(first) == T::TypedConst && (is(at, {T::LeftBracket, T::LeftBrace}) || type(at + 1) == T::LeftBracket))
    error(at, "a constant outside of components is a single value")
        .note("write `const int a[2] = {1, 2};` in the component that uses it, or `shared int a[2] = {1, 2};` outside");
  else if (text(first) == "shared" && text(first + 1) == "const")
    advise(error(first, "a constant needs no `shared`"), text(first + 1, phrase.end) + ";", "const int N = 2;");
  else
    return false;
  return true;
}

bool SyntaxErrorReporter::isBuiltinTypeName(size_t i) const {
  return llvm::is_contained({"int", "bool", "real", "bits", "mutex", "cond", "thread"}, text(i));
}

bool SyntaxErrorReporter::isVariableDeclaration(size_t i) const {
  if (type(i + 1) == T::DotDot)
    return beginsLine(i) || type(i - 1) == T::Semicolon;
  size_t name = type(i + 1) == T::LeftBracket ? afterTokenOrBrackets(i + 1) : i + 1;
  return (isBuiltinTypeName(i) ? isWord(name) : isUpper(i) && type(name) == T::Lower) && !beginsLine(name) &&
         is(name + 1, {T::Equal, T::Semicolon, T::Comma, T::LeftBracket});
}

bool SyntaxErrorReporter::diagnoseMisplacedAtTopLevel(StatementSpan phrase) {
  if ((text(first) == "spawn" && isWord(first + 1)) || (text(first) == "thread" && text(first + 3) == "spawn")) {
    error(first, "`spawn` is a statement, and stands in a component")
        .note(adviceForForeignWord(WordUse::Definition, "main"));
  } else if (isVariableDeclaration(first)) {
    bool isLock = text(first) == "mutex" || text(first) == "cond";
    Diagnostic &found = error(first, isLock ? ("a " + text(first) + " must be `shared`").str()
                                            : "a variable must be declared in a component, or as `shared`");
    if (llvm::StringRef advice = adviceForForeignWord(WordUse::Type, text(first));
        !isBuiltinTypeName(first) && !advice.empty())
      found.note(advice);
    else
      advise(found, "shared " + text(first, phrase.end) + ";", "shared int x = 0;", " for one that all components use");
  } else if (hasStatements(type(first)) && inside(P::RuleFormal) && type(at - 1) == T::Lower &&
             is(at - 2, {T::LeftParen, T::Comma}) &&
             (is(at, {T::RightParen, T::Comma, T::Colon}) || (isBuiltinTypeName(at) && !isWord(at + 1)))) {
    error(at - 1, "a parameter has its type before its name").note("write `(int id, bool last)`");
  } else {
    return false;
  }
  return true;
}

//===----------------------------------------------------------------------===//
// Statements
//===----------------------------------------------------------------------===//

bool SyntaxErrorReporter::diagnoseMisplacedInBody(StatementSpan phrase) {
  size_t i = phrase.begin;
  if ((text(i) == "enum" || text(i) == "component") && opensBlock(phrase.end))
    error(i, quoted(i) + " begins a definition outside of components");
  else if (text(i) == "spawn" && opensBlock(i + 1))
    error(i, "`spawn` starts a component by its name").note(adviceForForeignWord(WordUse::Call, "spawn"));
  else if ((type(at - 2) == T::Question && isBuiltinTypeName(at - 1) && isWord(at)) ||
           (type(at - 1) == T::Question && type(at) == T::Semicolon && is(at - 3, {T::Equal, T::ColonEqual})))
    error(at - 1, "a channel is read into a variable that is declared before").note("write `int v = 0; c?v;`");
  else if (at == i + 1 && type(i) == T::Lower && type(at) == T::Colon && !isBuiltinTypeName(at + 1))
    reportUnsupported(i, "labels of statements", adviceForForeignWord(WordUse::Statement, "goto"));
  else
    return false;
  return true;
}

/// Diagnoses a misplaced `case`, or a `for` or `switch` in Go's syntax. Such a construct spans several statements, so
/// the rest of the definition is skipped.
bool SyntaxErrorReporter::diagnoseForeignControlFlow(StatementSpan phrase) {
  size_t i = phrase.begin;
  if (type(i) == T::Lower &&
      ((text(i) == "case" && !beginsLine(i + 1)) || (text(i) == "default" && type(i + 1) == T::Colon)))
    error(i, quoted(i) + " stands only directly within a `switch`")
        .note("the branches of a `select` are separated by `or`: `select { c?v; a; or d!1; b; or timeout; }`; one that "
              "begins with a plain action can always be taken");
  else if (type(i) == T::For && (at == i + 1 || text(i + 3) == "in"))
    error(i, "a `for` has three parts in parentheses")
        .note("write `for (int i = 0; i < N; i++) { … }`, or `while (true) { … }`");
  else if (text(i) == "switch" && at == i + 1 && opensBlock(phrase.end))
    error(at, "expected `(` after `switch`, found " + quoted(at))
        .note("write `switch (x) { case 1: a; break; default: b; }`");
  else
    return false;
  return true;
}

} // namespace tenon
