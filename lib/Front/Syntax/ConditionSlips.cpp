//===- ConditionSlips.cpp - Common mistakes in conditions and goals -------===//

#include "SyntaxErrors.h"

#include "tenon/Support/Advice.h"
#include "tenon/Support/NameSuggestion.h"

#include "llvm/ADT/STLExtras.h"

namespace tenon {

bool SyntaxErrorReporter::diagnoseConditionMistakes() {
  if (text(first) == "shared" && text(first + 1) == "durable" && !is(first + 2, {T::Equal, T::Semicolon})) {
    error(first + 1, "a shared variable needs no `durable`, because a restart does not change it");
    return true;
  }
  return diagnoseUnrecognizedDefinition() || diagnoseOperatorInCondition() || diagnoseConditionEnd() ||
         diagnoseGoalKeywords() || diagnoseReachesTarget();
}

size_t SyntaxErrorReporter::findConditionEnd(size_t i) const {
  while (!atEnd(i) && type(i) != T::Semicolon && !endsDefinition(i) && !isDefinitionStart(tokens, i))
    i = afterTokenOrBrackets(i);
  return i;
}

/// Adds a note that shows the definition at token `keyword` rewritten as an invariant.
Diagnostic &SyntaxErrorReporter::adviseInvariant(Diagnostic &found, size_t keyword) {
  bool isNamed = is(keyword + 2, {T::Equal, T::Colon});
  size_t body = keyword + (isNamed ? 3 : 1);
  body += type(body) == T::Always || text(body) == "always";
  std::string head = "invariant " + (isNamed ? text(keyword + 1).str() : "Safe") + " = ";
  advise(found, head + text(body, findConditionEnd(body)) + ";", "invariant Safe = x <= 1;",
         " for a condition that holds in every state");
  if (isNamed && type(keyword) == T::Assert)
    found.note("within a formula, a condition stands in brackets: `[]([x == 1] -> <>[x == 0])`");
  return found;
}

/// Diagnoses a condition written as a property or formula: `property P = x == 0;`, `assert A = x == 0;`, `assert(x ==
/// 0);`.
bool SyntaxErrorReporter::diagnoseConditionAsProperty() {
  auto compares = [&](size_t i) {
    return is(i, {T::EqualEqual, T::NotEqual, T::Less, T::LessEqual, T::Greater, T::GreaterEqual});
  };
  size_t keyword = first;
  if (at == first && previous == T::Assert && compares(at)) {
    while (keyword > 0 && type(keyword) != T::Assert)
      --keyword;
    adviseInvariant(error(at, "values cannot be compared in a formula"), keyword);
  } else if (type(first) == T::Assert && at == first + 1 && is(at, {T::LeftParen, T::Lower, T::Bang}) &&
             type(at + 1) != T::Equal) {
    adviseInvariant(error(first, "outside of components, `assert` defines a formula with a name"), first);
  } else if (type(first) == T::Property) {
    bool isCondition = type(first + 3) == T::Bang;
    for (size_t i = first + 2, end = findConditionEnd(i); i < end; ++i) {
      if (is(i, {T::Arrow, T::If, T::When}) && !is(first + 3, {T::Always, T::Eventually}))
        return false;
      isCondition |= compares(i) || is(i, {T::AmpAmp, T::Always, T::Eventually}) ||
                     (type(i) == T::Lower && type(i + 1) == T::Semicolon);
    }
    if (!isCondition || type(first + 1) == T::BarBar)
      return false;
    adviseInvariant(error(first, "a `property` is a process that gives the allowed orders of actions"), first)
        .note("a formula about runs is `assert Served = [](ask -> <>enter)`");
  } else {
    return false;
  }
  resumeAt = findConditionEnd(first + 1 + (type(first) == T::Property));
  resumeAt += is(resumeAt, {T::Semicolon, T::Dot});
  return true;
}

/// Diagnoses a definition whose first word was not recognized as a keyword, because of a mistake in what follows.
bool SyntaxErrorReporter::diagnoseUnrecognizedDefinition() {
  if (inside(P::RuleStatement) && type(at - 1) == T::Lower &&
      (text(at - 1) == "invariant" || text(at - 1) == "shared") && !beginsLine(at) &&
      is(at - 2, {T::LeftBrace, T::RightBrace, T::Semicolon})) {
    Diagnostic &found = error(at - 1, quoted(at - 1) + " begins a definition outside of components");
    if (text(at - 1) == "invariant")
      found.note("there it names variables with their component: `invariant Safe = " + definitionName() +
                 ".x > 0;`; here, `assert(x > 0);` is tested where it stands");
    return true;
  }
  // Look for an upper-case variable name right after the type, as in `shared int X;`.
  for (size_t i = first + 2; text(first) == "shared" && !atEnd(i) && !is(i - 1, {T::Semicolon, T::Equal}); ++i)
    if (isUpper(i) && is(i + 1, {T::Equal, T::Semicolon, T::Comma, T::LeftBracket}) && !beginsLine(i) &&
        (isUpper(i - 1) || is(i - 1, {T::Integer, T::IntType, T::RealType, T::BoolType, T::Mutex, T::RightBracket,
                                      T::RightParen, T::Comma}))) {
      correct(i, i + 1, text(i).take_front().lower() + text(i).drop_front().str(),
              "the name of a variable must begin with a lower-case letter");
      retype(first, T::Shared);
      return true;
    }
  if (at != first || type(at) != T::Lower)
    return false;
  if (text(at) == "invariant" && isUpper(at + 1) && is(at + 2, {T::LeftBracket, T::LeftParen})) {
    error(at + 2, "an invariant has no indices or parameters")
        .note("write `invariant " + text(at + 1) + " = forall [i:0..1] (…);`");
  } else if (text(at) == "invariant" && isUpper(at + 1) && type(at + 2) != T::Dot) {
    error(at + 2, "expected `=` and a condition after " + quoted(at + 1) + ", found " + quoted(at + 2));
  } else if (text(at) == "invariant" && type(at + 1) != T::Equal) {
    adviseInvariant(error(at + 1, "an invariant has a name"), at);
  } else if (text(at) == "shared" && type(at + 1) == T::Lower && type(at + 2) == T::Lower) {
    unknownType(at + 1);
    retype(at, T::Shared);
  } else if (text(at) == "shared" && type(at + 1) == T::Lower) {
    error(at + 1, "expected a type before " + quoted(at + 1)).note("write `shared 0..3 " + text(at + 1) + " = 0;`");
  } else if (text(at) == "check" && type(at + 1) == T::Lower) {
    reportWrongGoalKeyword(at + 1);
  } else {
    return false;
  }
  return true;
}

bool SyntaxErrorReporter::isInCondition() const {
  if (inside(P::RuleReachTarget))
    return type(first + 3) == T::LeftBracket && at > first + 3;
  return inside(P::RuleInvariantDefinition) ||
         (inside(P::RuleFluentDefinition) && !inside(P::RuleIndexSpec) &&
          (inside(P::RuleDataExpr) || (wants(T::RightBracket) && within({P::RuleFluentDefinition}))));
}

/// Diagnoses operators of temporal formulas, Promela and TLA+ in a condition.
bool SyntaxErrorReporter::diagnoseOperatorInCondition() {
  if (!isInCondition())
    return false;
  auto isPair = [&](size_t i, size_t left, size_t right) {
    return type(i) == left && type(i + 1) == right && adjacent(i);
  };
  auto replaces = [&](size_t i, size_t count, llvm::StringRef meant) {
    correct(i, i + count, meant);
    return true;
  };
  if (is(at, {T::Always, T::Eventually}) || (is(at, {T::Until, T::WeakUntil}) && !beginsLine(at)) ||
      (type(at - 1) == T::Next && type(at) == T::Lower)) {
    size_t wrong = type(at) == T::Lower ? at - 1 : at;
    Diagnostic &found = error(wrong, "a condition is about one state, and cannot have the operator " + quoted(wrong));
    if (type(at) == T::Always && type(first) == T::Invariant && type(at - 1) == T::Equal)
      found.note("an invariant holds in every state anyway, so leave it out");
    else
      found.note("name the parts, as in `fluent F = [t.x == 1]`, and write a formula: `assert A = [](F -> <>G)`");
    return true;
  }
  if (type(at) == T::Arrow || isPair(at, T::Equal, T::Greater)) {
    error(at, "a condition has another operator for implication").note("write `a ==> b` for \"if a, then b\"");
    return true;
  }
  if (type(at) == T::Iff || (type(at) == T::Equal && !isHeader(tokens, at - 1)))
    return replaces(at, 1, "==");
  if (isPair(at - 1, T::Slash, T::Backslash))
    return replaces(at - 1, 2, "&&");
  if (isPair(at, T::Backslash, T::Slash))
    return replaces(at, 2, "||");
  if (type(at) == T::Hash && !wants(T::Lower))
    return replaces(at, 1, "!=");
  if (type(at) == T::Backslash && (text(at + 1) == "A" || text(at + 1) == "E")) {
    error({place(at).Start, place(at + 1).End}, llvm::Twine("write `") + (text(at + 1) == "A" ? "forall" : "exists") +
                                                    " [i:0..1] (…)` instead of `" + text(at, at + 2) + "`");
    return true;
  }
  if ((text(at) == "and" || text(at) == "or") && !wants(T::Lower))
    return replaces(at, 1, text(at) == "and" ? "&&" : "||");
  if (text(at - 1) == "not" && (type(at) == T::Lower || isUpper(at)))
    return replaces(at - 1, 1, "!");
  if (type(at) == T::At && type(at + 1) == T::Lower) {
    error(at, "a condition sees the variables of a component, but not where it is")
        .note("declare `bool " + text(at + 1) + " = false;` at its top, set it there, and write `." + text(at + 1) +
              "`");
    return true;
  }
  return type(at) == T::Colon && type(at + 1) == T::Lower && adjacent(at - 1) && adjacent(at) && replaces(at, 1, ".");
}

bool SyntaxErrorReporter::diagnoseConditionEnd() {
  if (within({P::RuleFluentDefinition}) && type(at - 1) == T::Equal && !atEnd(at)) {
    error(at, "expected `<` or `[` after `=`, found " + quoted(at))
        .note("a fluent is defined by actions, as in `<enter, leave>`, or by a condition in brackets, as in `[t.x == "
              "1]`");
    return true;
  }
  if (at == first && previous == T::Fluent && type(at) == T::Initially && type(at - 1) == T::RightBracket) {
    error(at, "a fluent in brackets has no `initially`").note("it is true in the first state if its condition is");
    return true;
  }
  bool isTarget = type(first) == T::Check && type(first + 2) == T::Reaches;
  if (!isTarget && !is(first, {T::Invariant, T::Shared}))
    return false;
  llvm::StringRef what = isTarget ? "a goal" : type(first) == T::Invariant ? "an invariant" : "a declaration";
  // If a `.` wrongly ends the condition, the parser reads the next definition's name as a member access. So the dot
  // may be up to two tokens before the error.
  for (size_t dot : {at, at - 1, at - 2})
    if (dot > first && type(dot) == T::Dot && (atEnd(dot + 1) || beginsLine(dot + 1))) {
      error(dot, what + " ends with `;`, not with `.`");
      retype(dot, T::Semicolon);
      return true;
    }
  // If the `;` is missing, the parser reads the `||Name` that begins the next composite as part of the condition.
  size_t end = type(at) == T::Equal && isDefinitionStart(tokens, at - 2) && type(at - 2) == T::BarBar ? at - 2 : at;
  if ((end == at && !wants(T::Semicolon)) || !(atEnd(end) || isDefinitionStart(tokens, end) || beginsLine(end)))
    return false;
  error(placeAfter(end - 1), "expected `;` at the end of " + what);
  insert(end, T::Semicolon);
  return true;
}

/// Reports that token `i` is not the expected keyword of a `check`, such as `deadlockfree` or `satisfies`.
void SyntaxErrorReporter::reportWrongGoalKeyword(size_t i) {
  static constexpr llvm::StringRef Before[] = {"deadlockfree", "errorfree", "stuckfree", "racefree"};
  static constexpr llvm::StringRef Between[] = {"satisfies", "reaches", "refines", "simulates"};
  bool isFirst = i == first + 1;
  if (isFirst && llvm::is_contained(Between, text(i))) {
    error(i, "expected the name of a system before " + quoted(i)).note("write `check S " + text(i) + " …;`");
    return;
  }
  if (!isFirst && llvm::is_contained(Before, text(i))) {
    error(i, quoted(i) + " comes before the system").note("write `check " + text(i) + " " + text(i - 1) + ";`");
    return;
  }
  std::string meant = isFirst ? suggestion(text(i), Before) : suggestion(text(i), Between);
  std::replace(meant.begin(), meant.end(), '\'', '`');
  error(i, (isFirst ? "expected the name of a system, `deadlockfree`, `errorfree`, `stuckfree` or `racefree`, found "
                    : "expected `satisfies`, `reaches`, `refines` or `simulates`, found ") +
               quoted(i) + meant)
      .note("a check is written `check S;`, `check S satisfies P;`, `check S reaches a;`, `check P refines Q;`, `check "
            "Q simulates "
            "P;`, `check errorfree S;` or `check deadlockfree S;`");
}

bool SyntaxErrorReporter::diagnoseGoalKeywords() {
  if (!within({P::RuleGoalDefinition, P::RuleMethod}) && !(within({P::RuleReachTarget}) && wants(T::Semicolon)))
    return false;
  auto has = [&](size_t word) {
    for (size_t i = first; i < at; ++i)
      if (type(i) == word)
        return true;
    return false;
  };
  if ((type(at) == T::Every && (at <= first + 2 || has(T::Expect))) ||
      (has(T::Every) && is(at, {T::Fair, T::Using, T::Satisfies, T::Reaches, T::Refines, T::Simulates}))) {
    error(at, "`every` stands at the end of a goal, where only `expect` can follow")
        .note("write `check S satisfies P using direct every N expect holds;`");
  } else if (type(at - 1) == T::Every) {
    error(at, "expected the name of a constant after `every`, found " + quoted(at));
  } else if (has(T::Every) && !has(T::Expect) && !(wants(T::Semicolon) && (atEnd(at) || beginsLine(at)))) {
    error(at, "`every` takes one constant, and possibly its values")
        .note("write `every N`, `every N=2..` or `every N=1..8`");
  } else if (is(at, {T::Fair, T::Using}) && (at <= first + 2 || has(T::Expect) || type(at - 1) == T::Satisfies)) {
    error(at, quoted(at) + " stands between the property and `expect`")
        .note("write `check S satisfies P fair weak using direct expect holds;`");
  } else if (type(first) == T::Check && at <= first + 2 && !isUpper(first + 1) &&
             !is(first + 1, {T::DeadlockFree, T::ErrorFree, T::StuckFree, T::RaceFree})) {
    if (!is(first + 1, {T::Satisfies, T::Reaches, T::Refines, T::Simulates}))
      return false;
    reportWrongGoalKeyword(first + 1);
  } else if (type(first) == T::Check && at == first + 2 && isUpper(first + 1) &&
             (atEnd(at) || type(at) == T::Dot || isDefinitionStart(tokens, at))) {
    error(placeAfter(at - 1), "expected `;` at the end of the goal");
  } else if (type(first) == T::Check && at == first + 2 && isUpper(first + 1)) {
    reportWrongGoalKeyword(at);
  } else if (type(at - 1) == T::Fair) {
    error(at, "expected `weak`, `on` or `off` after `fair`, found " + quoted(at));
  } else if (type(at) == T::Lower && type(at + 1) == T::Fair && has(T::Satisfies)) {
    error(at, "`fair` comes first").note("write `fair weak`, `fair on` or `fair off`");
  } else if (text(at) == "weak" && isUpper(at - 1) && has(T::Satisfies)) {
    error(at, "expected `fair` before `weak`");
    insert(at, T::Fair);
  } else if (is(at, {T::Fair, T::Using}) && has(type(at))) {
    error(at, quoted(at) + " is written twice");
  } else if (type(at) == T::Fair && !has(T::Satisfies)) {
    error(at, "`fair` is only for `check S satisfies FORMULA`")
        .note(type(first) == T::Repair ? "write that goal, and `tenon repair` works for it under its fairness"
                                       : "this goal does not depend on fairness, so leave it out");
  } else if (is(at - 1, {T::For, T::Satisfies}) && is(at, {T::DeadlockFree, T::ErrorFree, T::StuckFree, T::RaceFree})) {
    error(at, quoted(at) + " is a goal, and no property")
        .note("write `check " + text(at) + " " + text(at - 2) + ";`, which `tenon repair` also works for");
  } else if (type(at - 1) == T::Satisfies && type(at) == T::LeftBracket) {
    error(at, "a condition gets a name first").note("write `invariant NAME = …;`, and then `satisfies NAME;`");
  } else {
    return false;
  }
  return true;
}

bool SyntaxErrorReporter::diagnoseReachesTarget() {
  if (type(first) != T::Check || type(first + 2) != T::Reaches || isInCondition() ||
      !within({P::RuleGoalDefinition, P::RuleReachTarget, P::RuleActionLabel}))
    return false;
  for (size_t i = first + 3; i < at; ++i)
    if (is(i, {T::Using, T::Every, T::Expect}))
      return false;
  if (at == first + 3 && (atEnd(at) || is(at, {T::Semicolon, T::Using, T::Expect}))) {
    error(at, "expected an action, a fluent or `[condition]` after `reaches`, found " + quoted(at));
  } else if (at != first + 3 && is(at, {T::LeftParen, T::Bang, T::Question}) && adjacent(at - 1)) {
    error(at, "the values of a message or call are written as indices here")
        .note("write `" + text(first + 3, at) + "[1]`, or `" + text(first + 3, at) + "` for any values");
  } else if (at == first + 3 || (type(at) == T::Dot && type(at + 1) == T::Lower && adjacent(at)) ||
             is(at, {T::EqualEqual, T::Equal, T::NotEqual, T::Less, T::LessEqual, T::Greater, T::GreaterEqual, T::Plus,
                     T::Minus, T::AmpAmp, T::BarBar})) {
    error(at, "`reaches` takes one action, set or fluent, or a condition on variables in brackets")
        .note("write `reaches [t.x == 1 && !t.done]` for variables, or `reaches {a, b}` for one of several actions");
  } else {
    return false;
  }
  return true;
}

} // namespace tenon
