//===- TermInterpreter.cpp - Values of terms with binders -----------------===//

#include "tenon/Core/Program/TermInterpreter.h"

#include "tenon/Core/Program/DecisionNumbers.h"

using namespace llvm;

namespace tenon {

DataValue TermInterpreter::valueOf(Term term) {
  if (term->sort().kind != SortKind::Array)
    return {term->sort(), {numberOf(term)}};
  if (!needsInterpreter(term))
    return evaluate(term, valueOfVariable);
  auto length = static_cast<int64_t>(term->sort().length);
  auto withRun = [&](DataValue array, const Integer &at, const Integer &count) {
    for (Integer position = std::max(at, Integer(0)); position < length && position < at + count; ++position)
      array.elements.edit()[static_cast<size_t>(static_cast<int64_t>(position))] = elementOf(term, position);
    return array;
  };
  // Most array terms change a few elements of a base array. Evaluate the base as a whole, and then only the changed
  // ranges.
  SmallVector<std::pair<Integer, Integer>, 4> changes;
  Term base = term;
  while (needsInterpreter(base) && is_contained({TermOp::Store, TermOp::Copy, TermOp::IfThenElse}, base->op())) {
    if (base->op() == TermOp::Store)
      changes.emplace_back(numberOf(base->operand(1)).numerator, 1);
    else if (base->op() == TermOp::Copy)
      changes.emplace_back(numberOf(CopyParts(base).at).numerator, numberOf(CopyParts(base).count).numerator);
    base = base->operand(base->op() != TermOp::IfThenElse ? 0 : holds(base->operand(0)) ? 1 : 2);
  }
  if (needsInterpreter(base) && base->op() != TermOp::Index && base->op() != TermOp::Result)
    return withRun({term->sort(), std::vector<Rational>(term->sort().length)}, Integer(0), Integer(length));
  DataValue array = base->op() == TermOp::Index    ? scopeOf(base).indexArrayValue
                    : base->op() == TermOp::Result ? resultOf(base)
                                                   : valueOf(base);
  for (const auto &[at, count] : changes)
    array = withRun(std::move(array), at, count);
  return array;
}

/// Returns the innermost scope whose index the term mentions. The reference is valid until another scope is opened.
TermInterpreter::Scope &TermInterpreter::scopeOf(Term term) {
  size_t level = scopes.size() - 1;
  while (level != 0 && !term->mentionsIndex(scopes[level].index))
    --level;
  return scopes[level];
}

Rational TermInterpreter::numberOf(Term term) {
  if (isConstant(term))
    return term->constant();
  if (const auto &known = scopeOf(term).cachedValues; known.contains(term))
    return known.at(term);
  Rational value = compute(term);
  return scopeOf(term).cachedValues[term] = value;
}

void TermInterpreter::forEach(Term index, Integer low, Integer high, function_ref<bool()> visit) {
  low = std::max(low, index->range().least.value_or(low));
  high = std::min(high, index->range().most.value_or(high));
  scopes.push_back({index});
  for (bool goesOn = true; goesOn && low <= high && !gaveUp; ++low) {
    gaveUp = iterationsLeft-- == 0;
    scopes.back().cachedValues.clear();
    scopes.back().cachedLoopResults.clear();
    scopes.back().cachedValues[index] = low;
    goesOn = visit();
  }
  scopes.pop_back();
}

void TermInterpreter::forEachIndexOf(Term binder, function_ref<bool()> visit) {
  BinderParts parts(binder);
  Term successor = findSuccessorOfIndex(binder);
  if (!successor)
    return forEach(parts.index, numberOf(parts.low).numerator, numberOf(parts.high).numerator, visit);
  Integer next(0);
  do {
    Integer number = std::exchange(next, Integer(0));
    forEach(parts.index, number, number, [&] {
      if (visit())
        next = numberOf(successor).numerator;
      return false;
    });
  } while (next != 0 && !gaveUp);
}

Rational TermInterpreter::runBinder(Term binder) {
  BinderParts parts(binder);
  TermOp op = binder->op();
  std::optional<Rational> result;
  forEachIndexOf(binder, [&] {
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

std::vector<DataValue> TermInterpreter::runLoop(Term loop) {
  LoopParts parts(loop);
  std::vector<DataValue> values;
  for (const CarriedValue &carried : parts.values)
    values.push_back(valueOf(carried.first));
  size_t outer = scopes.size();
  for (int64_t round = 0; round < parts.rounds && !gaveUp; ++round) {
    gaveUp = iterationsLeft-- == 0;
    scopes.resize(outer);
    for (auto [carried, value] : zip(parts.values, values))
      if (Scope &scope = scopes.emplace_back(Scope{carried.index}); value.sort.kind == SortKind::Array)
        scope.indexArrayValue = value;
      else
        scope.cachedValues[carried.index] = value.scalar();
    if (!holds(parts.test))
      break;
    for (auto [carried, value] : zip(parts.values, values))
      value = valueOf(carried.next);
  }
  scopes.resize(outer);
  return values;
}

const DataValue &TermInterpreter::resultOf(Term result) {
  Term loop = result->operand(0);
  if (!scopeOf(loop).cachedLoopResults.contains(loop)) {
    std::vector<DataValue> values = runLoop(loop);
    scopeOf(loop).cachedLoopResults[loop] = std::move(values);
  }
  return scopeOf(loop).cachedLoopResults[loop][positionOfResult(result)];
}

Rational TermInterpreter::elementOf(Term array, const Integer &position) {
  if (position < 0 || position >= static_cast<int64_t>(array->sort().length))
    return {};
  while (needsInterpreter(array)) {
    if (array->op() == TermOp::Fill)
      return numberOf(array->operand(0));
    if (array->op() == TermOp::Tabulate) {
      scopes.push_back({array->operand(0)});
      scopes.back().cachedValues[array->operand(0)] = position;
      Rational element = numberOf(array->operand(1));
      scopes.pop_back();
      return element;
    }
    if (array->op() == TermOp::Index || array->op() == TermOp::Result) {
      const DataValue &value = array->op() == TermOp::Index ? scopeOf(array).indexArrayValue : resultOf(array);
      return value.elements[static_cast<size_t>(static_cast<int64_t>(position))];
    }
    if (array->op() == TermOp::Copy) {
      CopyParts parts(array);
      if (Integer offset = position - numberOf(parts.at).numerator;
          offset >= 0 && offset < numberOf(parts.count).numerator)
        return elementOf(parts.source, position + numberOf(parts.shift).numerator);
      array = parts.array;
      continue;
    }
    if (array->op() == TermOp::Store && numberOf(array->operand(1)).numerator == position)
      return numberOf(array->operand(2));
    array = array->operand(array->op() == TermOp::Store ? 0 : holds(array->operand(0)) ? 1 : 2);
  }
  auto [entry, isNew] = arrayValueCache.try_emplace(array);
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
  case TermOp::Result:
    return resultOf(term).scalar();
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
  gaveUp |= !isComputable(term->op(), term->sort(), operands);
  return gaveUp ? Rational() : applyScalar(term->op(), term->sort(), operands);
}

} // namespace tenon
