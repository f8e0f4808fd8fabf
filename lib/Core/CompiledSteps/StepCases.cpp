//===- StepCases.cpp - Evaluating terms by case splitting -----------------===//

#include "StepCases.h"

#include "tenon/Support/Tuning.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon {

std::optional<SmallDomain> StepCases::domainOf(unsigned slot) const {
  if (slot >= slots.size())
    return smallDomainOf(step.step.inputs[slot - slots.size()].asVariable());
  for (const StaticStep::Bounds &known : step.variableBounds)
    if (slots.slotOf(known.variable) == slot)
      return known.values;
  return domains[slot];
}

uint64_t StepCases::variableMaskOf(Term term) {
  if (!term->hasVariables())
    return 0;
  if (term->op() == TermOp::Variable)
    return uint64_t(1) << term->variable() % 64;
  if (auto found = variableMasks.find(term); found != variableMasks.end())
    return found->second;
  uint64_t bits = 0;
  for (Term operand : term->operands())
    bits |= variableMaskOf(operand);
  return variableMasks[term] = bits;
}

StepCases::ValueOrSplit StepCases::evaluateCached(Term term, int64_t element) {
  ++visitedTermCount;
  if (term->operands().empty())
    return evaluateUncached(term, element);
  ValueCache &known =
      assumedSlotValues.empty() || (variableMaskOf(term) & splitVariableMask) == 0 ? caseIndependentCache : caseCache;
  if (auto found = known.find({term, element}); found != known.end())
    return found->second;
  ValueOrSplit value = evaluateUncached(term, element);
  return known[{term, element}] = value;
}

static std::optional<int64_t> smallNumberOf(const Rational &value) {
  constexpr int64_t Greatest = int64_t(1) << 62;
  return SmallDomain{-Greatest, Greatest - 1}.contains(value) ? std::optional(int64_t(value.numerator)) : std::nullopt;
}

StepCases::ValueOrSplit StepCases::evaluateUncached(Term term, int64_t element) {
  if (term->sort().kind == SortKind::Real)
    return {};
  ArrayRef<Term> parts = term->operands();
  switch (term->op()) {
  case TermOp::Constant:
    return {smallNumberOf(term->constant())};
  case TermOp::Variable: {
    VariableId id = term->variable();
    unsigned slot = id < FirstInput ? slots.slotOf(id) + element : slots.size() + id - FirstInput;
    if (const SlotValue *known = find_if(assumedSlotValues, [&](SlotValue one) { return one.first == slot; });
        known != assumedSlotValues.end())
      return {known->second};
    std::optional<SmallDomain> domain = domainOf(slot);
    if (!domain || domain->size() > tuning::MaxSlotValuesToSplit)
      return {};
    return domain->size() == 1 ? ValueOrSplit{domain->low} : ValueOrSplit{std::nullopt, slot};
  }
  case TermOp::Fill:
    return evaluateCached(parts[0]);
  case TermOp::IfThenElse: {
    ValueOrSplit condition = evaluateCached(parts[0]);
    return condition.number ? evaluateCached(parts[*condition.number != 0 ? 1 : 2], element) : condition;
  }
  case TermOp::Store: {
    ValueOrSplit index = evaluateCached(parts[1]);
    return !index.number             ? index
           : index.number == element ? evaluateCached(parts[2])
                                     : evaluateCached(parts[0], element);
  }
  case TermOp::Select: {
    ValueOrSplit index = evaluateCached(parts[1]);
    return !index.number                                       ? index
           : uint64_t(*index.number) < parts[0]->sort().length ? evaluateCached(parts[0], *index.number)
                                                               : ValueOrSplit{0};
  }
  default:
    return parts.empty() || parts.front()->sort().kind == SortKind::Array ? ValueOrSplit() : evaluateOperator(term);
  }
}

/// Evaluates an operator whose operands are scalars. If an operand is unknown and matters, returns the slot to split
/// on.
StepCases::ValueOrSplit StepCases::evaluateOperator(Term term) {
  TermOp op = term->op();
  bool isJunction = op == TermOp::And || op == TermOp::Or;
  SmallVector<Rational, 2> numbers;
  std::optional<ValueOrSplit> open;
  for (Term operand : term->operands()) {
    ValueOrSplit value = evaluateCached(operand);
    if (isJunction && value.number == int64_t(op == TermOp::Or))
      return value;
    if (value.number)
      numbers.emplace_back(DynamicAPInt(*value.number));
    else if (!open || !value.splitSlot)
      open = value;
  }
  if (open || isJunction)
    return open.value_or(ValueOrSplit{op == TermOp::And});
  if (op == TermOp::Equal || op == TermOp::Not)
    return {numbers.front().numerator == (op == TermOp::Not ? DynamicAPInt(0) : numbers.back().numerator)};
  SmallVector<const Rational *, 2> operands(make_pointer_range(numbers));
  return isComputable(op, term->sort(), operands) ? ValueOrSplit{smallNumberOf(applyScalar(op, term->sort(), operands))}
                                                  : ValueOrSplit();
}

void StepCases::forEachValueOfSlot(unsigned slot, function_ref<void()> visit) {
  SmallDomain domain = *domainOf(slot);
  for (int64_t value = domain.low; value <= domain.high && visitedTermCount < tuning::MaxCaseSplitTermVisits; ++value) {
    assumedSlotValues.emplace_back(slot, value);
    caseCache.clear();
    visit();
    assumedSlotValues.pop_back();
  }
  caseCache.clear();
}

void StepCases::forEachCase(Term term, ArrayRef<Condition> conditions, Visitor visit) {
  SaveAndRestore variables(splitVariableMask, variableMaskOf(term));
  if (any_of(conditions, [&](Condition one) { return evaluateCached(one.first).number == int64_t(!one.second); }))
    return;
  ValueOrSplit value = evaluateCached(term);
  if (value.number)
    visit(*value.number, assumedSlotValues);
  else if (value.splitSlot)
    forEachValueOfSlot(*value.splitSlot, [&] { forEachCase(term, conditions, visit); });
}

SmallVector<int64_t, 4> StepCases::valuesOf(Term term) {
  ValueOrSplit value = evaluateCached(term);
  if (!value.splitSlot)
    return value.number ? SmallVector<int64_t, 4>{*value.number} : SmallVector<int64_t, 4>();
  SaveAndRestore variables(splitVariableMask, variableMaskOf(term));
  SmallVector<int64_t, 4> values;
  bool isComplete = true;
  forEachValueOfSlot(*value.splitSlot, [&] {
    std::optional<int64_t> number = isComplete ? evaluateCached(term).number : std::nullopt;
    isComplete = number.has_value();
    if (number && !is_contained(values, *number))
      values.push_back(*number);
  });
  return isComplete ? values : SmallVector<int64_t, 4>();
}

} // namespace tenon
