//===- StepCases.cpp - Evaluating terms by case splitting -----------------===//

#include "StepCases.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon {

std::optional<SmallDomain> StepCases::domainOf(unsigned slot) const {
  if (slot >= slots.size())
    return smallDomainOf(step.step.inputs[slot - slots.size()].type());
  for (const StaticStep::Bounds &known : step.bounds)
    if (slots.slotOf(known.variable) == slot)
      return known.values;
  return domains[slot];
}

uint64_t StepCases::variablesIn(Term term) {
  if (!term->hasVariables())
    return 0;
  if (term->op() == TermOp::Variable)
    return uint64_t(1) << term->variable() % 64;
  if (auto found = variableMasks.find(term); found != variableMasks.end())
    return found->second;
  uint64_t bits = 0;
  for (Term operand : term->operands())
    bits |= variablesIn(operand);
  return variableMasks[term] = bits;
}

StepCases::Value StepCases::of(Term term, int64_t element) {
  ++work;
  if (term->operands().empty())
    return compute(term, element);
  Values &known = path.empty() || (variablesIn(term) & splitVariables) == 0 ? globalCache : caseCache;
  if (auto found = known.find({term, element}); found != known.end())
    return found->second;
  Value value = compute(term, element);
  return known[{term, element}] = value;
}

static std::optional<int64_t> smallNumberOf(const Rational &value) {
  constexpr int64_t Greatest = int64_t(1) << 62;
  return SmallDomain{-Greatest, Greatest - 1}.contains(value) ? std::optional(int64_t(value.numerator)) : std::nullopt;
}

StepCases::Value StepCases::compute(Term term, int64_t element) {
  if (term->sort().kind == SortKind::Real)
    return {};
  ArrayRef<Term> parts = term->operands();
  switch (term->op()) {
  case TermOp::Constant:
    return {smallNumberOf(term->constant())};
  case TermOp::Variable: {
    VariableId id = term->variable();
    unsigned slot = id < FirstInput ? slots.slotOf(id) + element : slots.size() + id - FirstInput;
    if (const Case *known = find_if(path, [&](Case one) { return one.first == slot; }); known != path.end())
      return {known->second};
    std::optional<SmallDomain> domain = domainOf(slot);
    if (!domain || domain->size() > MaxCases)
      return {};
    return domain->size() == 1 ? Value{domain->low} : Value{std::nullopt, slot};
  }
  case TermOp::Fill:
    return of(parts[0]);
  case TermOp::IfThenElse: {
    Value condition = of(parts[0]);
    return condition.number ? of(parts[*condition.number != 0 ? 1 : 2], element) : condition;
  }
  case TermOp::Store: {
    Value index = of(parts[1]);
    return !index.number ? index : index.number == element ? of(parts[2]) : of(parts[0], element);
  }
  case TermOp::Select: {
    Value index = of(parts[1]);
    return !index.number                                       ? index
           : uint64_t(*index.number) < parts[0]->sort().length ? of(parts[0], *index.number)
                                                               : Value{0};
  }
  default:
    return parts.empty() || parts.front()->sort().kind == SortKind::Array ? Value() : apply(term);
  }
}

/// Evaluates an operator whose operands are scalars. If an operand is unknown and matters, returns the slot to split
/// on.
StepCases::Value StepCases::apply(Term term) {
  TermOp op = term->op();
  bool isJunction = op == TermOp::And || op == TermOp::Or;
  SmallVector<Rational, 2> numbers;
  std::optional<Value> open;
  for (Term operand : term->operands()) {
    Value value = of(operand);
    if (isJunction && value.number == int64_t(op == TermOp::Or))
      return value;
    if (value.number)
      numbers.emplace_back(DynamicAPInt(*value.number));
    else if (!open || !value.splitSlot)
      open = value;
  }
  if (open || isJunction)
    return open.value_or(Value{op == TermOp::And});
  if (op == TermOp::Equal || op == TermOp::Not)
    return {numbers.front().numerator == (op == TermOp::Not ? DynamicAPInt(0) : numbers.back().numerator)};
  SmallVector<const Rational *, 2> operands(make_pointer_range(numbers));
  return isComputable(op, term->sort(), operands) ? Value{smallNumberOf(applyScalar(op, term->sort(), operands))}
                                                  : Value();
}

void StepCases::split(unsigned slot, function_ref<void()> visit) {
  constexpr uint64_t MaxWork = 1'000'000;
  SmallDomain domain = *domainOf(slot);
  for (int64_t value = domain.low; value <= domain.high && work < MaxWork; ++value) {
    path.emplace_back(slot, value);
    caseCache.clear();
    visit();
    path.pop_back();
  }
  caseCache.clear();
}

void StepCases::forEachCase(Term term, ArrayRef<Condition> conditions, Visitor visit) {
  SaveAndRestore variables(splitVariables, variablesIn(term));
  if (any_of(conditions, [&](Condition one) { return of(one.first).number == int64_t(!one.second); }))
    return;
  Value value = of(term);
  if (value.number)
    visit(*value.number, path);
  else if (value.splitSlot)
    split(*value.splitSlot, [&] { forEachCase(term, conditions, visit); });
}

SmallVector<int64_t, 4> StepCases::valuesOf(Term term) {
  Value value = of(term);
  if (!value.splitSlot)
    return value.number ? SmallVector<int64_t, 4>{*value.number} : SmallVector<int64_t, 4>();
  SaveAndRestore variables(splitVariables, variablesIn(term));
  SmallVector<int64_t, 4> values;
  bool isComplete = true;
  split(*value.splitSlot, [&] {
    std::optional<int64_t> number = isComplete ? of(term).number : std::nullopt;
    isComplete = number.has_value();
    if (number && !is_contained(values, *number))
      values.push_back(*number);
  });
  return isComplete ? values : SmallVector<int64_t, 4>();
}

} // namespace tenon
