//===- FixedConditions.cpp - Conditions that need no search ---------------===//

#include "FixedConditions.h"

#include "tenon/Core/Program/FiniteValues.h"
#include "tenon/Support/Tuning.h"

#include <map>
#include <set>

using namespace llvm;

namespace tenon {

/// Returns an upper bound on the number of subterms that one evaluation visits.
static uint64_t evaluationCost(Term term) {
  if (term->hasWideArithmetic()) // The result of a power can be arbitrarily large.
    return UINT64_MAX;
  std::vector<Term> parts = subtermsOf(term);
  uint64_t cost = parts.size();
  for (Term part : parts) {
    cost = SaturatingAdd(cost, part->sort().length);
    if (part->op() == TermOp::Loop)
      cost = SaturatingMultiply<uint64_t>(cost, LoopParts(part).rounds + 1);
    if (!isBinder(part->op()))
      continue;
    const auto &[least, most] = part->operand(0)->range();
    if (!least || !most || *most - *least > int64_t(tuning::MaxSubtermsForTrivialCondition))
      return UINT64_MAX;
    if (*most > *least)
      cost = SaturatingMultiply<uint64_t>(cost, int64_t(*most - *least) + 1);
  }
  return cost;
}

/// If an integer variable is only compared with constants, returns c - 1, c and c + 1 for each such constant c. These
/// cover all outcomes of the comparisons. Otherwise returns an empty set.
static std::set<Rational> comparisonBoundaryValues(Term variable, Term condition) {
  std::set<Rational> values;
  for (Term part : subtermsOf(condition)) {
    if (!is_contained(part->operands(), variable))
      continue;
    if (!is_contained({TermOp::Equal, TermOp::Less, TermOp::LessEqual}, part->op()))
      return {};
    Term other = part->operand(part->operand(0) == variable ? 1 : 0);
    if (!isConstant(other))
      return {};
    for (int64_t step : {-1, 0, 1})
      values.insert(other->constant() + Rational(DynamicAPInt(step)));
  }
  return values;
}

/// Returns the values to try for a variable, or for each element of an array. Empty if there would be too many.
static std::vector<Rational> valuesToTry(Term variable, const ProgramVariable &type, Term condition) {
  std::vector<Rational> values;
  if (type.sort.kind == SortKind::Int)
    for (const Rational &value : comparisonBoundaryValues(variable, condition))
      values.push_back(type.low ? std::clamp(value, *type.low, *type.high) : value);
  values.erase(std::unique(values.begin(), values.end()), values.end());
  if (std::optional<SmallDomain> domain = smallDomainOf(type);
      values.empty() && domain && domain->size() < tuning::MaxSubtermsForTrivialCondition)
    for (int64_t value = domain->low; value <= domain->high; ++value)
      values.emplace_back(DynamicAPInt(value));
  return values;
}

static bool hasFixedValueWithinAllowance(uint64_t &allowance, bool value, Term condition, const ProgramSystem &system) {
  if (condition->op() == TermOp::Not)
    return hasFixedValueWithinAllowance(allowance, !value, condition->operand(0), system);
  if (condition->op() == (value ? TermOp::And : TermOp::Or))
    return all_of(condition->operands(),
                  [&](Term part) { return hasFixedValueWithinAllowance(allowance, value, part, system); });
  uint64_t cost = evaluationCost(condition), rows = 1;
  if (cost > allowance)
    return false;
  std::map<VariableId, std::vector<Rational>> tried;
  std::map<VariableId, DataValue> state;
  for (Term variable : variableTermsOf(condition)) {
    VariableId id = variable->variable();
    tried[id] = valuesToTry(variable, system.variables[id], condition);
    state[id] = {variable->sort(), std::vector<Rational>(std::max<uint64_t>(variable->sort().length, 1))};
    for (size_t i = 0; i < state[id].elements.size(); ++i)
      if (rows *= tried[id].size(); rows == 0 || rows * cost > allowance)
        return false;
  }
  allowance -= rows * cost;
  for (uint64_t row = 0; row < rows; ++row) {
    uint64_t digits = row;
    for (const auto &[id, values] : tried)
      for (Rational &element : state[id].elements.edit()) {
        element = values[digits % values.size()];
        digits /= values.size();
      }
    if ((evaluate(condition, [&](VariableId id) { return state[id]; }).scalar().numerator != 0) != value)
      return false;
  }
  return true;
}

bool hasFixedValue(bool value, Term condition, const ProgramSystem &system) {
  uint64_t allowance = tuning::MaxSubtermsForTrivialCondition;
  return hasFixedValueWithinAllowance(allowance, value, condition, system);
}

bool hasInitialValue(bool value, Term condition, const ProgramSystem &system) {
  return evaluationCost(condition) <= tuning::MaxSubtermsForTrivialCondition &&
         hasFixedValue(value,
                       system.terms->substitute(condition, [&](VariableId id) { return system.variables[id].initial; }),
                       system);
}

} // namespace tenon
