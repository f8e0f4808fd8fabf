//===- Positions.cpp - Numbers that decide many writes of a command -------===//

#include "Positions.h"

#include "llvm/ADT/MapVector.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/SetVector.h"

#include <set>

using namespace llvm;

namespace tenon::diagram {

using TermSet = SmallSetVector<Term, 8>;

/// Returns the operands that contribute to a term's value. That excludes the condition of an IfThenElse, which only
/// selects among them.
static ArrayRef<Term> valueOperandsOf(Term term) {
  return term->operands().drop_front(term->op() == TermOp::IfThenElse);
}

/// Returns a term and the transitive closure of its valueOperandsOf(), in breadth-first order.
static TermSet valueSubtermsOf(Term term) {
  TermSet all;
  all.insert(term);
  for (size_t next = 0; next < all.size(); ++next)
    for (Term ingredient : valueOperandsOf(all[next]))
      all.insert(ingredient);
  return all;
}

/// Returns the numbers that a condition or one of its conjuncts compares with a constant by `<` or `<=`.
static TermSet numbersComparedWithConstant(Term condition) {
  TermSet numbers;
  for (Term test : condition->op() == TermOp::And ? condition->operands() : ArrayRef(condition))
    if ((test->op() == TermOp::Less || test->op() == TermOp::LessEqual) && any_of(test->operands(), isConstant))
      numbers.insert(test->operand(isConstant(test->operand(0)) ? 1 : 0));
  return numbers;
}

std::vector<GuessedNumber> numbersToGuess(const Command &command, ArrayRef<uint32_t> levelOf, Meter &meter) {
  struct Uses {
    TermSet conditions;
    uint32_t level = 0;
  };
  // Start with the assignment to the highest level, so that a conditional which several assignments share needs only
  // one visit.
  CellWrites writes = command.writes;
  sort(writes, [&](const auto &a, const auto &b) { return levelOf[a.first] > levelOf[b.first]; });
  SmallMapVector<Term, Uses, 4> uses;
  TermSet seen;
  for (auto [cell, value] : writes) {
    size_t next = seen.size();
    for (seen.insert(value); next < seen.size(); ++next) {
      Term choice = seen[next];
      meter.spend(30);
      if (choice->op() != TermOp::IfThenElse)
        continue;
      seen.insert(choice->operand(1));
      seen.insert(choice->operand(2));
      for (Term number : numbersComparedWithConstant(choice->operand(0))) {
        Uses &own = uses[number];
        own.conditions.insert(choice->operand(0));
        own.level = std::max(own.level, levelOf[cell]);
      }
    }
  }

  std::vector<GuessedNumber> positions;
  for (const auto &[number, own] : uses) {
    auto cells = valueSubtermsOf(number).takeVector();
    meter.spend(30 * cells.size());
    erase_if(cells, [](Term part) { return part->op() != TermOp::Variable; });
    // Guessing a number takes one guess for each variable in it, and one for the conditions within it. Skip the number
    // unless that is fewer guesses than one for each comparison with it.
    if (cells.size() + 1 >= own.conditions.size())
      continue;
    // Guess the number's variables first. If one of them is the length of a list, no position beyond that length has to
    // be guessed.
    for (Term cell : cells)
      positions.push_back({cell, own.level});
    positions.push_back({number, own.level});
  }
  auto keyOf = [](const GuessedNumber &position) { return std::pair(position.number->id(), ~position.level); };
  sort(positions, [&](const GuessedNumber &a, const GuessedNumber &b) { return keyOf(a) < keyOf(b); });
  positions.erase(
      unique(positions, [](const GuessedNumber &a, const GuessedNumber &b) { return a.number == b.number; }),
      positions.end());
  return positions;
}

static bool isBuiltFromConstants(Term term) {
  return all_of(valueSubtermsOf(term), [](Term part) {
    return isConstant(part) || part->op() == TermOp::IfThenElse || part->op() == TermOp::Add;
  });
}

Term countingSummandsOf(Term sum, TermContext &terms) {
  if (sum->op() != TermOp::Add || sum->sort() != Sort::integer())
    return nullptr;
  SmallVector<Term, 8> counts;
  copy_if(sum->operands(), std::back_inserter(counts),
          [](Term part) { return !isConstant(part) && isBuiltFromConstants(part); });
  return counts.size() > 1 ? terms.make(TermOp::Add, counts, sum->sort()) : nullptr;
}

using NumberSet = std::set<DynamicAPInt>;

static NumberSet pairwiseSums(const NumberSet &left, const NumberSet &right, Meter &meter) {
  NumberSet sums;
  for (const DynamicAPInt &a : left)
    if (meter.spend(60 * right.size()))
      for (const DynamicAPInt &b : right)
        sums.insert(a + b);
  return sums;
}

std::vector<Term> possibleValuesOfCount(Term count, TermContext &terms, Meter &meter) {
  // Sorting by ID puts operands before their users.
  auto parts = valueSubtermsOf(count).takeVector();
  sort(parts, [](Term a, Term b) { return a->id() < b->id(); });
  DenseMap<Term, NumberSet> known;
  for (Term part : parts) {
    NumberSet values;
    if (part->op() == TermOp::IfThenElse) {
      for (Term branch : valueOperandsOf(part))
        values.insert(known.at(branch).begin(), known.at(branch).end());
    } else {
      values.insert(isConstant(part) ? part->constant().numerator : DynamicAPInt(0));
      for (Term summand : part->operands())
        values = pairwiseSums(values, known.at(summand), meter);
    }
    meter.spend(100 + 60 * values.size());
    known[part] = std::move(values);
  }
  std::vector<Term> constants;
  for (const DynamicAPInt &value : known.at(count))
    constants.push_back(terms.number(count->sort(), Rational(value)));
  return constants;
}

} // namespace tenon::diagram
