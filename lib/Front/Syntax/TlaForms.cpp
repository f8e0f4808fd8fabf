//===- TlaForms.cpp - Diagnosing the syntax of TLA+ -----------------------===//

#include "SyntaxErrors.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

namespace {

/// A construct of TLA+: its spellings, separated by spaces, and the advice for it.
struct TlaForm {
  llvm::StringRef spellings, advice;
};

} // namespace

/// The constructs of TLA+ that get advice. If several entries match, the first applies.
static constexpr TlaForm TlaForms[] = {
    {"\\in \\notin", "write `x in s` or `!(x in s)` for a test, and `[x:s]` for an index"},
    {"\\A \\E", "write `forall [x:s] (c)` or `exists [x:s] (c)`; to take a step for some x, write `choose [x:s] …`"},
    {"\\cup \\union \\cap \\intersect \\subseteq", "sets have `|`, `&`, `-` and `<=`"},
    {"\\o", "`l + m` joins two lists"},
    {"\\* (*", "a comment begins with `//`, or stands between `/*` and `*/`"},
    {"<=>", "compare two conditions as in `(a) == (b)`"},
    {"|->", "a record is `{1, 2}`, in the order of its members; `for [k:K] f[k] = e;` fills an array"},
    {"EXCEPT", "assign the element or the member, as in `f[k] = e;`"},
    {"THEN", "write `c ? a : b` for a value, and `if (c) … else …` for a statement"},
    {"LET", "declare a variable in the step, or write a function"},
    {"CHOOSE", "`first [x:s if c]` is the least such value"},
    {"SUBSET", "`[q:subsets(s)]` is an index over the subsets, and `set<T>` is their type"},
    {"ENABLED", "write the condition of the step as a function, and call that in both places"},
};

/// Returns the spelling of `form` that `text` begins with, or an empty string. Only whole words match: `\in` does not
/// match `\intersect`.
static llvm::StringRef spellingAt(llvm::StringRef text, const TlaForm &form) {
  for (llvm::StringRef spelling : llvm::split(form.spellings, " "))
    if (text.starts_with(spelling) &&
        !(llvm::isAlpha(spelling.back()) && text.size() > spelling.size() && llvm::isAlnum(text[spelling.size()])))
      return spelling;
  return {};
}

bool SyntaxErrorReporter::diagnoseTlaSyntax(StatementSpan phrase) {
  for (size_t i = at > phrase.begin + 1 ? at - 2 : phrase.begin; i < std::max(phrase.end, at + 1); ++i)
    for (const TlaForm &form : TlaForms)
      if (llvm::StringRef spelling = spellingAt(text(i, std::min(i + 3, tokens.eofIndex())), form);
          !spelling.empty() && (spelling != "(*" || i == phrase.begin))
        return reportUnsupported(i, "`" + spelling + "`", form.advice);
  if (at == first || (!hasStatements(type(first)) && type(first) != T::Invariant && type(first) != T::Shared))
    return false;
  if (text(at) == "'" && adjacent(at - 1) && is(at - 1, {T::Lower, T::RightBracket}))
    return reportUnsupported(at, "primed variables",
                             "a step assigns, as in `x = x + 1;`, and an invariant compares `x` with `old(x)`");
  if (type(at) == T::ShiftLeft)
    return reportUnsupported(at, "`<<…>>`", "a list is written as `{1, 2}`, and so is a record");
  if (type(at) == T::Backslash && type(at - 1) == T::Lower && type(at + 1) != T::Slash)
    return reportUnsupported(at, "`\\` on data", "the difference of two sets is `s - t`");
  if (text(at) == "not" && text(at + 1) == "in")
    return reportUnsupported(at, "`not in`", "write `!(x in s)`");
  if (text(at) == "in" && type(at + 2) == T::DotDot && text(phrase.begin) != "for")
    return reportUnsupported(at, "`in` with two bounds", "give the range a name, or write `a <= x && x <= b`");
  return false;
}

} // namespace tenon
