//===- UnknownKeywords.cpp - Misspelt keywords, and those of MTSA ---------===//
//
// The parser reads an unknown keyword as a continuation of the previous definition, and has no rule for what follows.
// So definitions with unknown keywords are found by scanning the tokens, and are removed as a whole.
//
//===----------------------------------------------------------------------===//

#include "SyntaxErrors.h"

#include "tenon/Front/Syntax/Parser.h"
#include "tenon/Support/NameSuggestion.h"

#include "llvm/ADT/StringSwitch.h"

namespace tenon {

static constexpr llvm::StringRef DefinitionKeywords[] = {
    "const",          "range",      "set",       "property",      "progress", "fluent",   "assert",    "constraint",
    "menu",           "animation",  "minimal",   "deterministic", "compose",  "import",   "include",   "check",
    "interface",      "repair",     "channel",   "component",     "observer", "struct",   "operation", "given",
    "controllerSpec", "controller", "heuristic", "ltl_property",  "shared",   "invariant"};

/// Returns the purpose of an unsupported MTSA keyword with advice on what to write, or an empty string for any other
/// word.
static llvm::StringRef purposeInMtsa(llvm::StringRef word) {
  return llvm::StringSwitch<llvm::StringRef>(word)
      .Cases({"syncGR", "rtc"},
             "controllers that take turns; write `controller`, and the turns as a process of the plant")
      .Cases({"compositional", "partialOrderReduction"}, "other solvers; write `controller` or `heuristic`")
      .Case("starenv", "star environments; write the environment as a process")
      .Case("controlstack", "stacks of controllers; write a `controller` for each tier")
      .Cases({"updatingController", "graphUpdate"}, "updates of controllers; write a `controller` for each spec")
      .Case("exploration", "exploration of unknown plants; write the plant as a process")
      .Cases({"optimistic", "pessimistic", "abstract", "clousure", "distribution"},
             "modal transition systems; write one implementation as a process")
      .Cases({"eTS", "uTS", "condition"}, "scenarios; write a `property` or an `assert`")
      .Cases({"probabilistic", "mdp"}, "probabilistic models; write a choice without probabilities")
      .Default("");
}

bool SyntaxErrorReporter::followsModifier(size_t i) const {
  return i > 0 && is(i - 1, {T::Deterministic, T::Minimal, T::Compose, T::Property});
}

/// Whether token `i`, which is outside of brackets, is a name in a position where a definition's keyword is expected.
bool SyntaxErrorReporter::isUnknownKeyword(size_t i) const {
  if (!is(i, {T::Lower, T::Upper}) ||
      (llvm::is_contained(DefinitionKeywords, text(i)) && text(i) != "controller" && text(i) != "heuristic") ||
      text(i) == "spawn" || isVariableDeclaration(i))
    return false;
  bool afterEnd = i == 0 || followsModifier(i) || is(i - 1, {T::Dot, T::Semicolon, T::RightBrace});
  bool afterValue =
      isUpper(i - 1) || is(i - 1, {T::Lower, T::Integer, T::String, T::RightParen, T::RightBracket, T::Greater});
  if (!afterEnd && !(afterValue && beginsLine(i)))
    return false;
  // A word that touches the dot before it is the last part of a label, even if the next definition follows.
  if (type(i - 1) == T::Dot && adjacent(i - 1))
    return false;
  bool isHeader = headerEnd(i + 1 + (type(i + 1) == T::BarBar)) != 0;
  if (!isHeader && !isUpper(i + 1) && !is(i + 1, {T::Lower, T::ControlWord, T::String}) && !followsModifier(i + 2))
    return false;
  // Keywords of other languages are diagnosed by other rules.
  for (WordUse use : {WordUse::Definition, WordUse::Statement, WordUse::Qualifier, WordUse::Type})
    if (!adviceForForeignWord(use, text(i)).empty() &&
        (purposeInMtsa(text(i)).empty() || type(i + 2) == T::Semicolon) && text(i) != "Channel")
      return false;
  if (!purposeInMtsa(text(i)).empty())
    return true;
  return !beginsLine(i + 1) && ((isHeader && type(i) == T::Lower) || !nearestName(text(i), DefinitionKeywords).empty());
}

void SyntaxErrorReporter::reportUnknownKeyword(size_t i) {
  std::string message = "unknown keyword " + quoted(i), meant = suggestion(text(i), DefinitionKeywords);
  std::replace(meant.begin(), meant.end(), '\'', '`');
  if (llvm::StringRef purpose = purposeInMtsa(text(i)); !purpose.empty()) {
    error(i, message + ": Tenon does not have MTSA's " + purpose);
  } else if (text(i) == "controller" || text(i) == "heuristic") {
    error(i, quoted(i) + " stands right before a composite: `" + text(i) + " ||C = (PLANT)~{GOAL}.`");
  } else if (text(i) == "def" && type(i + 2) == T::Equal) {
    error(i + 2, "a `def` needs parentheses for its parameters")
        .note("for a value that depends on variables, write a function: `int total() { return …; }`");
  } else if (llvm::is_contained({"void", "int", "bool", "real"}, text(i)) && isUpper(i + 1) &&
             type(i + 2) == T::LeftParen) {
    error(i + 1, "the name of a function begins with a lower-case letter")
        .note("if this is the code of a thread, write `component` in place of " + quoted(i));
  } else if (!meant.empty()) {
    error(i, message + meant);
  } else {
    error(i, message)
        .note("a goal begins with `check`, `interface` or `repair`, a definition with a name or with one of "
              "`component shared channel invariant const range set progress fluent assert property …`");
  }
}

/// Returns the index after the definition that begins with the unknown keyword at token `i`.
size_t SyntaxErrorReporter::unknownDefinitionEnd(size_t i) const {
  ++i;
  while (is(i, {T::Lower, T::ControlWord, T::BarBar}) || followsModifier(i + 1))
    ++i;
  do {
    i = (is(i, {T::LeftParen, T::LeftBrace, T::LeftBracket}) ? bracketEnd(i) : i) + 1;
  } while (!atEnd(i) && !isDefinitionStart(tokens, i) && !isUnknownKeyword(i));
  return i;
}

bool SyntaxErrorReporter::dropUnknownConstructs(size_t begin) {
  llvm::StringSet<> reported;
  auto isNew = [&](size_t i) { return reported.insert(text(i)).second; };
  bool hasData = false;
  for (size_t i = 0; !atEnd(i); ++i)
    hasData |= is(i, {T::Channel, T::Component});
  unsigned mostErrors = diagnostics.errorCount() + MaxSyntaxErrors;
  open.clear();
  for (size_t i = begin; !atEnd(i) && diagnostics.errorCount() < mostErrors;) {
    if (open.empty() && isUnknownKeyword(i)) {
      // Report each unsupported MTSA keyword only once. Report every misspelt keyword, since each needs its own fix.
      if (isNew(i) || purposeInMtsa(text(i)).empty())
        reportUnknownKeyword(i);
      size_t end = unknownDefinitionEnd(i);
      while (i > begin && followsModifier(i))
        --i;
      erase(i, end - i);
    } else if (!hasData && type(i) == T::Question &&
               is(i + 1, {T::Arrow, T::Dot, T::LeftBracket, T::Comma, T::RightBrace})) {
      if (isNew(i))
        error(i, "`?` after an action: Tenon does not have MTSA's maybe transitions")
            .note("partial models are not supported: leave out the `?`, or the transition");
      erase(i);
    } else if (size_t end = foreachEnd(i)) {
      if (isNew(i))
        error(i, "unknown keyword `foreach`: Tenon does not have MTSA's repeated alternatives")
            .note("an index of an action makes a choice, too: `a[i:0..3] -> P[i]`");
      erase(i, end - i);
    } else {
      if (type(i) == T::Dot && beginsLine(i + 1))
        open.clear();
      track(i++);
    }
  }
  return !reported.empty();
}

/// Returns the token index after MTSA's `foreach [i:R]` at token `i`. Returns 0 if no such construct begins there, as
/// when `foreach[i:R]` is an action label.
size_t SyntaxErrorReporter::foreachEnd(size_t i) const {
  if (text(i) != "foreach" || type(i + 1) != T::LeftBracket)
    return 0;
  ++i;
  while (type(i) == T::LeftBracket)
    i = bracketEnd(i) + 1;
  return is(i, {T::Lower, T::When, T::LeftBrace}) ? i : 0;
}

} // namespace tenon
