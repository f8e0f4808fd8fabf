//===- TermInterpreter.cpp - Values of terms with binders -----------------===//

#include "tenon/Core/Program/TermInterpreter.h"

using namespace llvm;

namespace tenon {

DataValue TermInterpreter::valueOf(Term term) {
  if (term->sort().kind != SortKind::Array)
    return {term->sort(), {numberOf(term)}};
  DataValue array{term->sort(), {}};
  for (uint64_t i = 0; i < term->sort().length; ++i)
    array.elements.push_back(elementOf(term, Integer(static_cast<int64_t>(i))));
  return array;
}

Rational TermInterpreter::numberOf(Term term) {
  if (isConstant(term))
    return term->constant();
  size_t level = scopes.size() - 1;
  while (level != 0 && !term->mentionsIndex(scopes[level].index))
    --level;
  if (auto found = scopes[level].known.find(term); found != scopes[level].known.end())
    return found->second;
  Rational value = compute(term);
  return scopes[level].known[term] = value;
}

void TermInterpreter::forEach(Term index, Integer low, Integer high, function_ref<bool()> visit) {
  low = std::max(low, index->range().least.value_or(low));
  high = std::min(high, index->range().most.value_or(high));
  scopes.push_back({index});
  for (bool goesOn = true; goesOn && low <= high && !isLost; ++low) {
    isLost = roundsLeft-- == 0;
    scopes.back().known.clear();
    scopes.back().known[index] = low;
    goesOn = visit();
  }
  scopes.pop_back();
}

Rational TermInterpreter::runBinder(Term binder) {
  BinderParts parts(binder);
  TermOp op = binder->op();
  std::optional<Rational> result;
  forEach(parts.index, numberOf(parts.low).numerator, numberOf(parts.high).numerator, [&] {
    if (!holds(parts.filter))
      return true;
    Rational value = numberOf(parts.body);
    if (!result)
      result = value;
    else if (op == TermOp::Sum)
      result = *result + value;
    else
      result = op == TermOp::Minimum ? std::min(*result, value) : std::max(*result, value);
    return op == TermOp::Exists ? !isTrue(value) : op != TermOp::First;
  });
  return result ? *result : parts.otherwise ? numberOf(parts.otherwise) : Rational();
}

Rational TermInterpreter::elementOf(Term array, const Integer &position) {
  if (position < 0 || position >= static_cast<int64_t>(array->sort().length))
    return {};
  while (needsInterpreter(array)) {
    if (array->op() == TermOp::Fill)
      return numberOf(array->operand(0));
    if (array->op() == TermOp::Tabulate) {
      scopes.push_back({array->operand(0)});
      scopes.back().known[array->operand(0)] = position;
      Rational element = numberOf(array->operand(1));
      scopes.pop_back();
      return element;
    }
    if (array->op() == TermOp::Store && numberOf(array->operand(1)).numerator == position)
      return numberOf(array->operand(2));
    array = array->operand(array->op() == TermOp::Store ? 0 : holds(array->operand(0)) ? 1 : 2);
  }
  auto [entry, isNew] = arrays.try_emplace(array);
  if (isNew)
    entry->second = evaluate(array, valueOfVariable);
  return entry->second.elements[static_cast<size_t>(static_cast<int64_t>(position))];
}

Rational TermInterpreter::compute(Term term) {
  auto isMet = [this](Term operand) { return holds(operand); };
  switch (term->op()) {
  case TermOp::Index:
    llvm_unreachable("a free index has no value");
  case TermOp::Variable:
    return valueOfVariable(term->variable()).scalar();
  case TermOp::And:
    return truth(all_of(term->operands(), isMet));
  case TermOp::Or:
    return truth(any_of(term->operands(), isMet));
  case TermOp::IfThenElse:
    return numberOf(term->operand(holds(term->operand(0)) ? 1 : 2));
  case TermOp::Select:
    return elementOf(term->operand(0), numberOf(term->operand(1)).numerator);
  default:
    break;
  }
  if (isBinder(term->op()))
    return runBinder(term);
  if (term->operand(0)->sort().kind == SortKind::Array)
    return truth(valueOf(term->operand(0)) == valueOf(term->operand(1)));
  SmallVector<Rational, 2> values;
  for (Term operand : term->operands())
    values.push_back(numberOf(operand));
  SmallVector<const Rational *, 2> operands(make_pointer_range(values));
  isLost |= !isComputable(term->op(), term->sort(), operands);
  return isLost ? Rational() : applyScalar(term->op(), term->sort(), operands);
}

} // namespace tenon
