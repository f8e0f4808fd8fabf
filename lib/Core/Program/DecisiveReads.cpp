//===- DecisiveReads.cpp - What a value rests on --------------------------===//

#include "tenon/Core/Program/DecisiveReads.h"

#include "tenon/Support/Numbers.h"

#include "llvm/ADT/DenseMap.h"
#include "llvm/ADT/SetVector.h"

using namespace llvm;

namespace tenon {

static bool readsOneElement(Term term) {
  return term->op() == TermOp::Select && term->operand(0)->op() == TermOp::Variable;
}

static std::optional<VariableElement> elementReadBy(Term select, const DenseMap<Term, Rational> &known) {
  const DynamicAPInt &index = known.at(select->operand(1)).numerator;
  if (index < 0 || index >= static_cast<int64_t>(select->operand(0)->sort().length))
    return std::nullopt;
  return VariableElement(select->operand(0)->variable(), static_cast<size_t>(static_cast<int64_t>(index)));
}

/// The values of all subterms that are no arrays.
static DenseMap<Term, Rational> scalarsWithin(Term whole, ArrayRef<DataValue> values) {
  DenseMap<Term, Rational> known;
  for (Term term : subtermsOf(whole)) {
    if (term->sort().kind == SortKind::Array)
      continue;
    SmallVector<const Rational *, 4> operands;
    for (Term operand : term->operands())
      operands.push_back(known.contains(operand) ? &known.at(operand) : nullptr);
    Rational value;
    if (readsOneElement(term)) {
      if (std::optional<VariableElement> element = elementReadBy(term, known))
        value = values[element->first].elements[element->second];
    } else if (operands.empty() || is_contained(operands, nullptr)) {
      value = evaluate(term, [&](VariableId id) { return values[id]; }).scalar();
    } else if (term->op() == TermOp::IfThenElse) {
      value = *operands[isTrue(*operands[0]) ? 1 : 2];
    } else {
      value = applyScalar(term->op(), term->sort(), operands);
    }
    known[term] = value;
  }
  return known;
}

std::set<VariableElement> decisiveReadsOf(Term term, ArrayRef<DataValue> values) {
  DenseMap<Term, Rational> known = scalarsWithin(term, values);
  std::set<VariableElement> reads;
  SetVector<Term> needed;
  needed.insert(term);
  for (size_t next = 0; next < needed.size(); ++next) {
    Term part = needed[next];
    TermOp op = part->op();
    if (op == TermOp::Variable) {
      for (size_t i = 0; i < values[part->variable()].elements.size(); ++i)
        reads.emplace(part->variable(), i);
    } else if (readsOneElement(part)) {
      needed.insert(part->operand(1));
      if (std::optional<VariableElement> element = elementReadBy(part, known))
        reads.insert(*element);
    } else if (op == TermOp::IfThenElse) {
      needed.insert(part->operand(0));
      needed.insert(part->operand(isTrue(known.at(part->operand(0))) ? 1 : 2));
    } else if ((op == TermOp::And || op == TermOp::Or) && isTrue(known.at(part)) == (op == TermOp::Or)) {
      needed.insert(*find_if(part->operands(), [&](Term operand) { return known.at(operand) == known.at(part); }));
    } else {
      needed.insert(part->operands().begin(), part->operands().end());
    }
  }
  return reads;
}

} // namespace tenon
