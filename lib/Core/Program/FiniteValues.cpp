//===- FiniteValues.cpp ---------------------------------------------------===//

#include "tenon/Core/Program/FiniteValues.h"

#include "llvm/ADT/DenseSet.h"
#include "llvm/ADT/STLExtras.h"

#include "llvm/Support/MathExtras.h"
#include <limits>

using namespace tenon;

static constexpr int64_t MaxDomainSize = 1 << 16;

//===----------------------------------------------------------------------===//
// Rows
//===----------------------------------------------------------------------===//

RowLayout::RowLayout(llvm::ArrayRef<ProgramVariable> variables) : offsets{0} {
  for (const ProgramVariable &variable : variables) {
    sorts.push_back(variable.sort);
    offsets.push_back(offsets.back() + (variable.sort.kind == SortKind::Array ? variable.sort.length : 1));
  }
}

DataValue RowLayout::valueOf(VariableId id, ValueRow row) const {
  DataValue value{sorts[id], {}};
  for (int64_t number : row.slice(offset(id), size(id)))
    value.elements.emplace_back(llvm::DynamicAPInt(number));
  return value;
}

std::optional<SmallDomain> tenon::smallDomainOf(const ProgramVariable &variable) {
  SortKind kind = variable.sort.kind == SortKind::Array ? variable.sort.element : variable.sort.kind;
  SmallDomain domain;
  if (kind == SortKind::Bool) {
    domain.high = 1;
  } else if (kind == SortKind::Bits && variable.sort.width <= 16) {
    domain.high = (int64_t(1) << variable.sort.width) - 1;
  } else if (kind == SortKind::Int && variable.low) {
    const llvm::DynamicAPInt &low = variable.low->numerator, &high = variable.high->numerator;
    if (low < std::numeric_limits<int32_t>::min() || high > std::numeric_limits<int32_t>::max() ||
        high - low >= MaxDomainSize)
      return std::nullopt;
    domain = {static_cast<int64_t>(low), static_cast<int64_t>(high)};
  } else {
    return std::nullopt;
  }
  return domain;
}

static std::optional<SmallDomain> domainOfInput(const StepInput &input) {
  SmallDomain word{INT32_MIN, INT32_MAX};
  if (input.low && *input.high < *input.low)
    return SmallDomain{1, 0};
  if (input.low && word.contains(*input.low) && word.contains(*input.high))
    return SmallDomain{static_cast<int64_t>(input.low->numerator), static_cast<int64_t>(input.high->numerator)};
  return smallDomainOf(input.type());
}

uint64_t tenon::countValues(llvm::ArrayRef<StepInput> inputs) {
  uint64_t count = 1;
  for (const StepInput &input : inputs) {
    std::optional<SmallDomain> domain = domainOfInput(input);
    for (uint64_t i = 0; i < std::max<uint64_t>(input.name->sort().length, 1); ++i)
      count = llvm::SaturatingMultiply(count, domain ? domain->size() : UINT64_MAX);
  }
  return count;
}

void tenon::forEachValue(llvm::ArrayRef<StepInput> inputs, llvm::function_ref<void(llvm::ArrayRef<DataValue>)> visit) {
  if (countValues(inputs) == 0)
    return;
  llvm::SmallVector<DataValue, 1> values(inputs.size());
  llvm::SmallVector<std::pair<llvm::DynamicAPInt *, SmallDomain>, 2> digits;
  for (auto [input, value] : llvm::zip(inputs, values)) {
    SmallDomain domain = *domainOfInput(input);
    value.sort = input.name->sort();
    value.elements.resize(std::max<uint64_t>(value.sort.length, 1));
    for (Rational &number : value.elements)
      digits.emplace_back(&(number.numerator = domain.low), domain);
  }
  while (true) {
    visit(values);
    auto digit = digits.rbegin();
    for (; digit != digits.rend() && *digit->first == digit->second.high; ++digit)
      *digit->first = digit->second.low;
    if (digit == digits.rend())
      return;
    ++*digit->first;
  }
}

std::optional<std::vector<DataValue>> tenon::chooseValues(llvm::ArrayRef<StepInput> inputs,
                                                          llvm::function_ref<int64_t(SmallDomain)> choose) {
  std::vector<DataValue> values;
  for (const StepInput &input : inputs) {
    std::optional<SmallDomain> domain = domainOfInput(input);
    if (!domain && input.low)
      return std::nullopt;
    DataValue &value = values.emplace_back(DataValue{input.name->sort(), {}});
    value.elements.resize(std::max<uint64_t>(value.sort.length, 1));
    for (Rational &number : value.elements)
      number.numerator = choose(domain.value_or(SmallDomain{0, UINT8_MAX}));
  }
  return values;
}

LabelId tenon::valueLabel(LabelTable &labels, const ProgramAction &action, llvm::ArrayRef<DataValue> message,
                          Delivery delivery) {
  std::string text = labels.text(action.label).str();
  for (auto [i, value] : llvm::enumerate(message)) {
    Sort sort = value.sort.kind == SortKind::Array ? value.sort.elementSort() : value.sort;
    for (const Rational &number : value.elements)
      text += "." + printValue({sort, {number}}, action.message ? action.message->scalars[i].named.get() : nullptr);
  }
  return labels.intern(text + (delivery == Delivery::Undefined ? ".undefined"
                               : delivery == Delivery::Failed  ? ".failed"
                                                               : ""));
}

std::vector<llvm::BitVector> tenon::liveVariables(const Program &program, size_t variableCount) {
  std::vector<llvm::BitVector> live(program.locations.size(), llvm::BitVector(static_cast<unsigned>(variableCount)));
  std::vector<llvm::BitVector> used;
  for (const ProgramTransition &transition : program.transitions) {
    llvm::BitVector &uses = used.emplace_back(static_cast<unsigned>(variableCount));
    const ProgramAction &action = transition.action;
    for (VariableId id : action.variablesRead())
      uses.set(id);
    for (const ProgramAction::Store &store : action.stores)
      if (store.index) // The other elements stay.
        uses.set(store.variable);
  }
  for (bool changed = true; changed;) {
    changed = false;
    for (size_t i = program.transitions.size(); i-- > 0;) {
      const ProgramTransition &transition = program.transitions[i];
      const ProgramAction &action = transition.action;
      llvm::BitVector before = used[i];
      if (transition.to != ErrorLocation) {
        llvm::BitVector after = live[transition.to];
        for (const ProgramAction::Store &store : action.stores)
          after.reset(store.variable);
        before |= after;
      }
      if (before.test(live[transition.from])) {
        live[transition.from] |= before;
        changed = true;
      }
    }
  }
  return live;
}

//===----------------------------------------------------------------------===//
// Evaluation
//===----------------------------------------------------------------------===//

DataValue RowEvaluator::slowly(Term term, ValueRow row) {
  return tenon::evaluate(
      term, [&](VariableId id) { return id < FirstInput ? layout.valueOf(id, row) : inputs[id - FirstInput]; });
}

DataValue RowEvaluator::evaluate(Term term, ValueRow row) {
  if (term->sort().kind == SortKind::Array)
    return slowly(term, row);
  return {term->sort(), {scalar(term, row)}};
}

Rational RowEvaluator::scalar(Term term, ValueRow row) {
  const Compiled &compiled = compile(term);
  std::optional<int64_t> number = compiled.fits ? run(compiled, row) : std::nullopt;
  if (number)
    return llvm::DynamicAPInt(*number);
  return slowly(term, row).scalar();
}

bool RowEvaluator::holds(Term condition, ValueRow row) {
  if (!condition)
    return true;
  const Compiled &compiled = compile(condition);
  std::optional<int64_t> number = compiled.fits ? run(compiled, row) : std::nullopt;
  return number ? *number != 0 : scalar(condition, row).numerator != 0;
}

const RowEvaluator::Compiled &RowEvaluator::compile(Term term) {
  auto [entry, isNew] = compiledTerms.try_emplace(term);
  Compiled &compiled = entry->second;
  if (!isNew)
    return compiled;
  llvm::DenseMap<Term, uint32_t> numberOf;
  for (Term node : subtermsOf(term)) {
    bool isArray = node->sort().kind == SortKind::Array;
    if (isArray && node->op() == TermOp::Variable)
      continue; // Only elements of it are computed with.
    Instruction instruction{node->op(), node->sort(), 0, 0, {}};
    if (isArray || !compileNode(node, numberOf, instruction)) {
      compiled.fits = false;
      return compiled;
    }
    numberOf[node] = static_cast<uint32_t>(compiled.instructions.size());
    compiled.instructions.push_back(std::move(instruction));
  }
  return compiled;
}

/// False if the operator is left to evaluate().
bool RowEvaluator::compileNode(Term node, const llvm::DenseMap<Term, uint32_t> &numberOf, Instruction &instruction) {
  SortKind kind = node->sort().kind;
  if (kind == SortKind::Real || (kind == SortKind::Bits && node->sort().width > 16))
    return false;
  if (node->op() == TermOp::Constant) {
    const llvm::DynamicAPInt &number = node->constant().numerator;
    if (number < std::numeric_limits<int32_t>::min() || number > std::numeric_limits<int32_t>::max())
      return false;
    instruction.constant = static_cast<int64_t>(number);
  }
  if (node->op() == TermOp::Variable)
    instruction.place = node->variable() < FirstInput ? layout.offset(node->variable()) : node->variable();
  llvm::ArrayRef<Term> operands = node->operands();
  if (node->op() == TermOp::Select) {
    if (operands[0]->op() != TermOp::Variable || operands[0]->variable() >= FirstInput)
      return false;
    instruction.place = layout.offset(operands[0]->variable());
    instruction.constant = static_cast<int64_t>(operands[0]->sort().length);
    operands = operands.drop_front();
  }
  for (Term operand : operands) {
    auto number = numberOf.find(operand);
    if (number == numberOf.end())
      return false;
    instruction.operands.push_back(number->second);
  }
  return true;
}

std::optional<int64_t> RowEvaluator::run(const Compiled &compiled, ValueRow row) {
  registers.clear();
  for (const Instruction &instruction : compiled.instructions) {
    std::optional<int64_t> result = step(instruction, row);
    if (!result)
      return std::nullopt;
    bool wraps = instruction.sort.kind == SortKind::Bits;
    registers.push_back(wraps ? *result & ((int64_t(1) << instruction.sort.width) - 1) : *result);
  }
  return registers.back();
}

/// Nothing where the result does not fit.
std::optional<int64_t> RowEvaluator::step(const Instruction &instruction, ValueRow row) {
  auto operand = [&](size_t i) { return registers[instruction.operands[i]]; };
  int64_t result = 0;
  switch (instruction.op) {
  case TermOp::Constant:
    return instruction.constant;
  case TermOp::Variable:
    return instruction.place < FirstInput
               ? row[instruction.place]
               : static_cast<int64_t>(inputs[instruction.place - FirstInput].scalar().numerator);
  case TermOp::Select: {
    int64_t index = operand(0);
    return index < 0 || index >= instruction.constant ? 0 : row[instruction.place + static_cast<size_t>(index)];
  }
  case TermOp::Not:
    return operand(0) == 0;
  case TermOp::And:
    return llvm::all_of(instruction.operands, [&](uint32_t i) { return registers[i] != 0; });
  case TermOp::Or:
    return llvm::any_of(instruction.operands, [&](uint32_t i) { return registers[i] != 0; });
  case TermOp::Equal:
    return operand(0) == operand(1);
  case TermOp::Less:
    return operand(0) < operand(1);
  case TermOp::LessEqual:
    return operand(0) <= operand(1);
  case TermOp::Add: {
    for (uint32_t i : instruction.operands)
      if (__builtin_add_overflow(result, registers[i], &result))
        return std::nullopt;
    return result;
  }
  case TermOp::Multiply:
    return __builtin_mul_overflow(operand(0), operand(1), &result) ? std::nullopt : std::optional(result);
  case TermOp::Negate:
    return __builtin_sub_overflow(int64_t(0), operand(0), &result) ? std::nullopt : std::optional(result);
  case TermOp::Divide:
    return operand(1) == 0 ? 0 : operand(1) == -1 ? std::nullopt : std::optional(operand(0) / operand(1));
  case TermOp::Remainder:
    return operand(1) == 0 ? operand(0) : operand(1) == -1 ? 0 : operand(0) % operand(1);
  case TermOp::BitAnd:
    return operand(0) & operand(1);
  case TermOp::BitOr:
    return operand(0) | operand(1);
  case TermOp::BitXor:
    return operand(0) ^ operand(1);
  case TermOp::BitNot:
    return ~operand(0);
  case TermOp::ShiftLeft:
    return operand(1) >= instruction.sort.width ? 0 : operand(0) << operand(1);
  case TermOp::ShiftRight:
    return operand(1) >= instruction.sort.width ? 0 : operand(0) >> operand(1);
  case TermOp::IfThenElse:
    return operand(0) != 0 ? operand(1) : operand(2);
  case TermOp::BitsToInt:
  case TermOp::IntToBits:
    return operand(0);
  default:
    return std::nullopt;
  }
}
