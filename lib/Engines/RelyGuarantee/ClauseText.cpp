//===- ClauseText.cpp - Prints inferred clauses as source text ------------===//

#include "ClauseText.h"

#include "tenon/Front/Syntax/Tokens.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon::rely {

/// Returns the tokens of a text that are outside all brackets.
static std::vector<StringRef> outerTokensOf(StringRef text) {
  std::vector<StringRef> outer;
  int depth = 0;
  for (const TextToken &token : tokenize(text)) {
    if (is_contained({"(", "[", "{"}, token.text))
      ++depth;
    else if (is_contained({")", "]", "}"}, token.text))
      --depth;
    else if (depth == 0)
      outer.push_back(token.text);
  }
  return outer;
}

/// Returns the negation of an atom as text. Only `==` and `!=` are flipped, because `<` is not the opposite of `>=` for
/// sets.
static std::string negationOf(StringRef atom) {
  std::vector<StringRef> outer = outerTokensOf(atom);
  auto isEquation = [](StringRef token) { return token == "==" || token == "!="; };
  if (count_if(outer, isEquation) != 1)
    return outer.size() == 1 ? "!" + atom.str() : "!(" + atom.str() + ")";
  StringRef sign = *find_if(outer, isEquation);
  return atom.str().replace(sign.data() - atom.data(), sign.size(), sign == "==" ? "!=" : "==");
}

static std::string textOfLiteral(Literal literal, ArrayRef<Atom> atoms) {
  std::string text = literal.isPositive ? atoms[literal.atom].text : negationOf(atoms[literal.atom].text);
  return literal.time == Literal::Time::Old ? "old(" + text + ")" : text;
}

std::string textOfClauses(ArrayRef<DraftClause> clauses, ArrayRef<Atom> atoms) {
  struct Implication {
    std::string antecedent, consequent;
    bool hasOld;
  };
  std::vector<std::string> texts;
  std::vector<Implication> implications;
  for (DraftClause clause : clauses) {
    if (const Atom &first = atoms[clause.front().atom]; first.isInvariantName) {
      texts.push_back(first.text);
      continue;
    }
    // Put the literals about the old state first, and those about the step last, so that the implication reads in time
    // order.
    std::ranges::stable_sort(clause, {}, [](Literal literal) { return std::pair(literal.time, literal.isPositive); });
    auto negated = [&](Literal literal) {
      return textOfLiteral({literal.atom, literal.time, !literal.isPositive}, atoms);
    };
    Implication own{join(map_range(drop_end(clause), negated), " && "), textOfLiteral(clause.back(), atoms),
                    !isStatePredicate(clause)};
    auto same = find_if(implications, [&](const Implication &other) {
      return other.antecedent == own.antecedent && other.hasOld == own.hasOld;
    });
    if (same == implications.end())
      implications.push_back(std::move(own));
    else
      same->consequent += " && " + own.consequent;
  }
  for (const Implication &one : implications)
    texts.push_back("[" + one.antecedent + (one.antecedent.empty() ? "" : " ==> ") + one.consequent + "]");
  return join(texts, ", ");
}

} // namespace tenon::rely
