//===- RowEvaluator.cpp - Compiled evaluation of single terms -------------===//

#include "tenon/Core/CompiledSteps/RowEvaluator.h"

#include "PackedMachine.h"

using namespace llvm;

namespace tenon {

struct RowEvaluator::EvaluatorState {
  explicit EvaluatorState(ArrayRef<ProgramVariable> variables) : layout(variables), code(layout), machine(layout) {}

  PackedLayout layout;
  PackedCode code;
  PackedMachine machine;
  DenseMap<std::pair<VariableId, Term>, PackedCode::CompiledTerm> assignments;
};

RowEvaluator::RowEvaluator(ArrayRef<ProgramVariable> variables)
    : evaluatorState(std::make_unique<EvaluatorState>(variables)) {}
RowEvaluator::~RowEvaluator() = default;

void RowEvaluator::setInputs(ArrayRef<DataValue> values) {
  inputs = values;
  inputNumbers.clear();
  inputsFitInt64 = true;
  // Fractions and arrays get a meaningless number here. The machine never reads it, because it leaves terms of these
  // sorts to exact evaluation.
  for (const DataValue &value : values) {
    const DynamicAPInt &number = value.elements.front().numerator;
    inputsFitInt64 &= number >= INT64_MIN && number <= INT64_MAX;
    inputNumbers.push_back(inputsFitInt64 ? static_cast<int64_t>(number) : 0);
  }
}

std::optional<int64_t> RowEvaluator::evaluateFast(Term term, ValueRow row) {
  if (!inputsFitInt64)
    return std::nullopt;
  PackedCode::CompiledTerm root = evaluatorState->code.compileTerm(term);
  evaluatorState->machine.load(evaluatorState->code, reinterpret_cast<const uint64_t *>(row.data()),
                               inputNumbers.data());
  return evaluatorState->machine.evaluateFast(root);
}

DataValue RowEvaluator::evaluateExactly(Term term, ValueRow row) const {
  return tenon::evaluate(term, [&](VariableId id) {
    return id < FirstInput ? evaluatorState->layout.rowLayout.valueOf(id, row) : inputs[id - FirstInput];
  });
}

DataValue RowEvaluator::evaluate(Term term, ValueRow row) {
  if (term->sort().kind == SortKind::Array)
    return evaluateExactly(term, row);
  return {term->sort(), {evaluateScalar(term, row)}};
}

Rational RowEvaluator::evaluateScalar(Term term, ValueRow row) {
  if (std::optional<int64_t> number = evaluateFast(term, row))
    return DynamicAPInt(*number);
  return evaluateExactly(term, row).scalar();
}

bool RowEvaluator::assign(VariableId variable, Term value, ValueRow row, MutableArrayRef<int64_t> after) {
  auto [entry, isNew] = evaluatorState->assignments.try_emplace({variable, value});
  if (isNew)
    entry->second = evaluatorState->code.compileAssignment(variable, value);
  evaluatorState->machine.load(evaluatorState->code, reinterpret_cast<const uint64_t *>(row.data()),
                               inputNumbers.data());
  if (inputsFitInt64 && evaluatorState->machine.assignFast(entry->second, reinterpret_cast<uint64_t *>(after.data())))
    return true;

  size_t place = evaluatorState->layout.rowLayout.offset(variable);
  for (DataValue exact = evaluate(value, row); const Rational &number : exact.elements) {
    if (number.numerator < INT64_MIN || number.numerator > INT64_MAX)
      return false;
    after[place++] = static_cast<int64_t>(number.numerator);
  }
  return true;
}

bool RowEvaluator::holds(Term condition, ValueRow row) {
  if (!condition)
    return true;
  std::optional<int64_t> number = evaluateFast(condition, row);
  return number ? *number != 0 : evaluateExactly(condition, row).scalar().numerator != 0;
}

} // namespace tenon
