//===- ArrayTerms.cpp - Converting between arrays and elements ------------===//

#include "tenon/Core/Program/ArrayTerms.h"
#include "tenon/Core/Program/TermRows.h"

#include "llvm/ADT/MapVector.h"

using namespace llvm;

namespace tenon {

Term arrayOfElements(ArrayRef<Term> elements, TermContext &terms) {
  Term base = terms.fill(elements.front(), elements.size());
  if (all_equal(elements))
    return base;
  std::vector<Term> holders; // For each position, an array that already has the right element there, or null.
  MapVector<Term, size_t> votes;
  for (Term element : elements) {
    bool stays = element->op() == TermOp::Select && element->operand(0)->sort() == base->sort() &&
                 element->operand(1) == terms.integer(std::ssize(holders));
    if (holders.emplace_back(stays                 ? element->operand(0)
                             : isConstant(element) ? terms.fill(element, elements.size())
                                                   : nullptr))
      ++votes[holders.back()];
  }
  auto rankOf = [](const std::pair<Term, size_t> &vote) {
    bool isFilled = vote.first->op() == TermOp::Fill;
    return std::tuple(vote.second, !isFilled, isFilled ? -vote.first->operand(0)->constant() : Rational());
  };
  if (!votes.empty())
    base = llvm::max_element(votes, [&](const auto &a, const auto &b) { return rankOf(a) < rankOf(b); })->first;
  Term array = base;
  for (auto [position, element] : enumerate(elements))
    if (holders[position] != base)
      array = terms.store(array, terms.integer(static_cast<int64_t>(position)), element);
  return array;
}

std::vector<Term> substituteAll(ArrayRef<Term> row, function_ref<Term(Term)> substitution, TermContext &terms) {
  SmallDenseMap<Term, Term, 4> arrays;
  std::vector<Term> results;
  for (Term term : row) {
    if (term->op() != TermOp::Select || !isConstant(term->operand(1))) {
      results.push_back(substitution(term));
      continue;
    }
    Term &array = arrays[term->operand(0)];
    if (!array)
      array = substitution(term->operand(0));
    results.push_back(terms.select(array, term->operand(1)));
  }
  return results;
}

Term ArrayElements::elementAt(Term array, Term index) {
  if (Term found = elementCache.lookup({array, index}))
    return found;
  Term element = terms.select(array, index);
  // Do not rewrite `array[index]` if the index is not constant and the array term has binders (quantifiers or loops).
  // An engine that supports binders can evaluate the select itself, with one copy of the array's code for all indices.
  if (element->op() == TermOp::Select && (isConstant(index) || !array->hasBinders())) {
    Term rest = element->operand(0), at = element->operand(1);
    if (rest->op() == TermOp::Fill)
      element = rest->operand(0);
    else if (rest->op() == TermOp::Store)
      element = terms.ifThenElse(terms.equal(at, rest->operand(1)), rest->operand(2), elementAt(rest->operand(0), at));
    else if (rest->op() == TermOp::IfThenElse)
      element = terms.ifThenElse(rest->operand(0), elementAt(rest->operand(1), at), elementAt(rest->operand(2), at));
  }
  return elementCache[{array, index}] = element;
}

} // namespace tenon
