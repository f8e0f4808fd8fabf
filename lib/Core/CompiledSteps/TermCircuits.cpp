//===- TermCircuits.cpp - Translating terms to circuits -------------------===//

#include "TermCircuits.h"
#include "tenon/Core/Program/DecisionNumbers.h"
#include "tenon/Core/Program/OrderMarks.h"

#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon {

/// Returns the inputs that a term mentions, as a bit mask.
uint64_t TermCircuits::inputMaskOf(Term term) {
  if (!term->hasVariables())
    return 0;
  if (term->op() == TermOp::Variable)
    return term->variable() < FirstInput ? 0 : uint64_t(1) << (term->variable() - FirstInput);
  if (auto found = inputMasks.find(term); found != inputMasks.end())
    return found->second;
  uint64_t bits = 0;
  for (Term operand : term->operands())
    bits |= inputMaskOf(operand);
  return inputMasks[term] = bits;
}

Circuit::Number TermCircuits::circuitOf(Term term, int64_t element) {
  if (term->sort().kind == SortKind::Real)
    circuit.giveUp();
  if (circuit.hasGivenUp())
    return 0;
  if (term->op() == TermOp::Index)
    return term->sort().kind == SortKind::Array ? loopValueTables[valueOfIndex.at(term)][element]
                                                : valueOfIndex.at(term);
  if (term->op() == TermOp::Variable)
    return term->variable() < FirstInput ? state[slots.slotOf(term->variable()) + element]
                                         : inputs[term->variable() - FirstInput];
  circuit.spendOperations(2);
  uint32_t row = 0;
  auto append = [&](Number value) {
    row = valuationTrie.try_emplace({row, value}, valuationTrie.size() + 1).first->second;
  };
  for (uint64_t bits = inputs.empty() ? 0 : inputMaskOf(term); bits != 0; bits &= bits - 1)
    append(inputs[countr_zero(bits)]);
  for (Term index : term->freeIndices())
    append(valueOfIndex.at(index));
  if (element != 0)
    append(element);
  if (auto found = translationCache.find({term, row}); found != translationCache.end())
    return found->second;
  Number result = translate(term, element);
  return translationCache[{term, row}] = result;
}

/// Returns an upper bound on the input that follows if the condition has this truth value, or INT64_MAX if none does.
int64_t TermCircuits::upperBoundOf(Term input, Term condition, bool truth, UpperBoundCache &done) {
  constexpr int64_t None = INT64_MAX;
  if (inputMaskOf(condition) == 0)
    return None;
  TermOp op = condition->op();
  if (op == TermOp::Not)
    return upperBoundOf(input, condition->operand(0), !truth, done);
  if (op == TermOp::Less || op == TermOp::LessEqual) {
    Term lower = condition->operand(truth ? 0 : 1), upper = condition->operand(truth ? 1 : 0);
    if (lower != input || inputMaskOf(upper) != 0)
      return None;
    int64_t greatest = circuit.maxValueOf(circuitOf(upper));
    return Circuit::isOpaque(greatest) ? None : greatest;
  }
  if (op != TermOp::And && op != TermOp::Or)
    return None;
  if (auto found = done.find({condition, truth}); found != done.end())
    return found->second;
  SmallVector<int64_t, 8> ceilings;
  for (Term part : condition->operands())
    ceilings.push_back(upperBoundOf(input, part, truth, done));
  bool needsAll = (op == TermOp::And) == truth;
  return done[{condition, truth}] = needsAll ? *min_element(ceilings) : *max_element(ceilings);
}

StepInput TermCircuits::tightenUpperBound(StepInput input, Term guard) {
  if (input.name->sort() != Sort::integer() || !input.high)
    return input;
  UpperBoundCache done;
  Rational ceiling{DynamicAPInt(upperBoundOf(input.name, guard, /*truth=*/true, done))};
  if (ceiling < *input.high)
    input.high = std::max(ceiling, *input.low);
  return input;
}

Circuit::Number TermCircuits::withIndexValue(Term index, int64_t value, function_ref<Number()> compute) {
  Number outer = std::exchange(valueOfIndex[index], circuit.constant(value)), result = compute();
  valueOfIndex[index] = outer;
  return result;
}

Circuit::Number TermCircuits::select(Term array, Number index) {
  auto length = static_cast<int64_t>(array->sort().length);
  auto elementAt = [&](int64_t position) {
    return position < 0 || position >= length ? 0 : circuitOf(array, position);
  };
  Circuit::ValueCases positions = circuit.casesOf(index), cases;
  if (Circuit::isOpaque(positions.back().first)) {
    // Skip trailing elements that are 0, such as the unused ones of a list, since an index outside the array gives 0
    // too.
    int64_t end = length;
    while (end > 0 && circuitOf(array, end - 1) == 0)
      --end;
    Number result = 0;
    for (int64_t position = 0; position < end; ++position) {
      Number there = circuitOf(array, position);
      result = circuit.ifThenElse(circuit.equal(index, circuit.constant(position)), there, result);
    }
    return result;
  }
  if (positions.size() == 1)
    return elementAt(positions.front().first);
  for (auto [position, wire] : positions)
    circuit.addCases(cases, wire, elementAt(position));
  return circuit.numberFromCases(std::move(cases));
}

Circuit::Number TermCircuits::sum(MutableArrayRef<Number> parts, const Sort &sort) {
  llvm::sort(parts);
  Number total = 0;
  for (Number part : parts)
    total = total == 0 ? part : circuit.apply(TermOp::Add, sort, total, part);
  return total;
}

/// Returns the minimum or maximum of the values in `offered` whose wires are true, or 0 if no wire is true.
Circuit::Number TermCircuits::minOrMax(Circuit::ValueCases offered, bool isMaximum) {
  std::sort(offered.begin(), offered.end());
  if (!offered.empty() && Circuit::isOpaque(offered.back().first))
    circuit.giveUp();
  if (isMaximum)
    std::reverse(offered.begin(), offered.end());
  Circuit::ValueCases cases;
  Circuit::Wire isOpen = 1;
  for (auto [value, wire] : offered) {
    cases.emplace_back(value, circuit.andOf({isOpen, wire}));
    isOpen = circuit.andOf({isOpen, Circuit::negated(wire)});
  }
  cases.emplace_back(0, isOpen);
  return circuit.numberFromCases(std::move(cases));
}

Circuit::Number TermCircuits::translateBinder(Term binder) {
  if (isMark(binder, OrderMark::SortsMembers))
    return memberOrder == SetMemberOrder::Sorted;
  if (Term number = numberOfSuccessorMark(binder))
    return circuitOf(number);
  BinderParts parts(binder);
  TermOp op = binder->op();
  // A Boolean TermOp::First states that a quantifier gets its result before an iteration fails. In the worst order of a
  // set's members, that requires all iterations to succeed.
  bool needsAll = memberOrder == SetMemberOrder::WorstCase && op == TermOp::First &&
                  binder->sort() == Sort::boolean() &&
                  (!isConstant(parts.high) || hasMark(binder, OrderMark::SortsMembers));
  Number low = circuitOf(parts.low), high = circuitOf(parts.high);
  int64_t first = circuit.casesOf(low).front().first, last = circuit.maxValueOf(high);
  if (Circuit::isOpaque(circuit.maxValueOf(low)) || Circuit::isOpaque(last))
    circuit.giveUp();
  const auto &[least, most] = parts.index->range();
  SmallVector<Number, 16> values;
  Circuit::ValueCases cases;
  Circuit::Wire isOpen = 1;
  for (int64_t value = first; value <= last && isOpen != 0 && !circuit.hasGivenUp(); ++value) {
    Number at = circuit.constant(value);
    if ((least && *least > value) || (most && *most < value))
      continue;
    Circuit::Wire counts =
        circuit.andOf({Circuit::negated(circuit.less(at, low)), Circuit::negated(circuit.less(high, at)),
                       withIndexValue(parts.index, value, [&] { return circuitOf(parts.filter); })});
    if (counts == 0)
      continue;
    Number body = withIndexValue(parts.index, value, [&] { return circuitOf(parts.body); });
    if (op == TermOp::Exists || op == TermOp::Sum || needsAll)
      values.push_back(circuit.ifThenElse(counts, body, needsAll));
    else
      circuit.addCases(cases, circuit.andOf({isOpen, counts}), body);
    if (op == TermOp::Exists && values.back() == 1)
      return 1;
    if (op == TermOp::First)
      isOpen = circuit.andOf({isOpen, Circuit::negated(counts)});
  }
  if (op == TermOp::Exists || op == TermOp::Sum)
    return op == TermOp::Sum ? sum(values, binder->sort()) : circuit.orOf(values);
  if (needsAll)
    return circuit.andOf(values);
  if (op != TermOp::First)
    return minOrMax(std::move(cases), op == TermOp::Maximum);
  circuit.addCases(cases, isOpen, circuitOf(parts.otherwise));
  return circuit.numberFromCases(std::move(cases));
}

/// Returns the end position `at + count` of a Copy term. The count usually has the form `end - at`, so this cancels
/// `at` symbolically. Otherwise the solver would have to show on the gates that the copy stays within its array.
Circuit::Number TermCircuits::endOfCopyRange(const CopyParts &copy) {
  auto summandsOf = [](const Term &term) { return term->op() == TermOp::Add ? term->operands() : ArrayRef(term); };
  SmallVector<Term, 4> summands(summandsOf(copy.count));
  for (Term part : summandsOf(copy.at)) {
    auto *opposite =
        find_if(summands, [&](Term other) { return other->op() == TermOp::Negate && other->operand(0) == part; });
    if (opposite == summands.end())
      summands.push_back(part);
    else
      summands.erase(opposite);
  }
  SmallVector<Number, 4> numbers;
  for (Term summand : summands)
    numbers.push_back(circuitOf(summand));
  return sum(numbers, Sort::integer());
}

Circuit::Number TermCircuits::copiedElement(const CopyParts &copy, int64_t element) {
  auto add = [&](Number a, Number b) { return circuit.apply(TermOp::Add, Sort::integer(), a, b); };
  Number position = circuit.constant(element), at = circuitOf(copy.at);
  Circuit::Wire isCopied =
      circuit.andOf({Circuit::negated(circuit.less(position, at)), circuit.less(position, endOfCopyRange(copy))});
  Number fresh = isCopied == 0 ? 0 : select(copy.source, add(position, circuitOf(copy.shift)));
  return circuit.ifThenElse(isCopied, fresh, isCopied == 1 ? 0 : circuitOf(copy.array, element));
}

/// Recomputes those of the `elements` of an array that may lie in the range of `count` positions from `at` on.
void TermCircuits::recomputeElementRange(Term array, Number at, Number count, MutableArrayRef<Number> elements) {
  int64_t length = std::ssize(elements), most = circuit.maxValueOf(count), position = 0;
  Circuit::ValueCases starts = circuit.casesOf(at);
  if (Circuit::isOpaque(starts.back().first) || most > length) {
    starts = {{0, 1}};
    most = length;
  }
  for (int64_t start : make_first_range(starts))
    for (position = std::max(position, start); position < length && position - most < start; ++position)
      elements[position] = circuitOf(array, position);
}

std::vector<Circuit::Number> TermCircuits::elementsOf(Term array, ArrayCache &done) {
  if (auto found = done.find(array); found != done.end())
    return found->second;
  ArrayRef<Term> parts = array->operands();
  std::vector<Number> all(array->sort().length);
  circuit.spendOperations(1 + all.size() / 64);
  switch (array->op()) {
  case TermOp::Fill:
    all.assign(all.size(), circuitOf(parts[0]));
    break;
  case TermOp::Store:
  case TermOp::Copy: {
    all = elementsOf(parts[0], done);
    Number at = circuitOf(parts[1]);
    recomputeElementRange(array, at, array->op() == TermOp::Store ? circuit.constant(1) : circuitOf(parts[2]), all);
    break;
  }
  case TermOp::IfThenElse: {
    Circuit::Wire condition = circuitOf(parts[0]);
    all = elementsOf(parts[condition == 0 ? 2 : 1], done);
    if (condition > 1)
      for (std::vector<Number> others = elementsOf(parts[2], done); auto [element, other] : zip(all, others))
        element = circuit.ifThenElse(condition, element, other);
    break;
  }
  case TermOp::Result:
    if (Number first = circuitOf(parts[0]); !circuit.hasGivenUp())
      all = loopValueTables[first + positionOfResult(array)];
    break;
  default:
    recomputeElementRange(array, circuit.constant(0), circuit.constant(std::ssize(all)), all);
  }
  return done[array] = all;
}

std::vector<Circuit::Number> TermCircuits::elementsOf(Term term) {
  ArrayCache done;
  return term->sort().kind == SortKind::Array ? elementsOf(term, done) : std::vector{circuitOf(term)};
}

/// Unrolls a loop, appends its results to `loopValueTables`, and returns the index of the first result. As in
/// unrollLoop(), each iteration is computed as if the loop's test had held, and the tests only select the results.
Circuit::Number TermCircuits::translateLoop(Term loop) {
  LoopParts parts(loop);
  std::vector<std::vector<Number>> running;
  for (const CarriedValue &value : parts.values)
    running.push_back(elementsOf(value.first));
  std::vector<std::vector<Number>> results = running;
  SaveAndRestore outer(valueOfIndex);
  Circuit::Wire continues = 1;
  for (int64_t iteration = 0; iteration < parts.rounds && !circuit.hasGivenUp(); ++iteration) {
    for (auto [value, elements] : zip(parts.values, running)) {
      bool isArray = value.index->sort().kind == SortKind::Array;
      valueOfIndex[value.index] = isArray ? loopValueTables.size() : elements.front();
      if (isArray)
        loopValueTables.push_back(elements);
    }
    continues = circuit.andOf({continues, circuitOf(parts.test)});
    if (continues == 0)
      break;
    for (auto [value, elements, result] : zip(parts.values, running, results)) {
      elements = elementsOf(value.next);
      for (auto [element, kept] : zip(elements, result))
        kept = circuit.ifThenElse(continues, element, kept);
    }
  }
  append_range(loopValueTables, results);
  return loopValueTables.size() - results.size();
}

Circuit::Number TermCircuits::translate(Term term, int64_t element) {
  ArrayRef<Term> parts = term->operands();
  SmallVector<Number, 8> operands;
  auto branch = [&](Circuit::Wire condition, Term a, int64_t elementOfA, Term b) {
    Number first = condition == 0 ? 0 : circuitOf(a, elementOfA);
    return circuit.ifThenElse(condition, first, condition == 1 ? 0 : circuitOf(b, element));
  };
  switch (TermOp op = term->op()) {
  case TermOp::Constant:
    return circuit.constant(term->constant());
  case TermOp::Not:
    return Circuit::negated(circuitOf(parts[0]));
  case TermOp::And:
  case TermOp::Or:
    for (Term part : parts)
      if (operands.emplace_back(circuitOf(part)) == Number(op == TermOp::Or))
        break;
    return op == TermOp::And ? circuit.andOf(operands) : circuit.orOf(operands);
  case TermOp::Equal:
    for (int64_t i = 0; i < std::max<int64_t>(int64_t(parts[0]->sort().length), 1); ++i) {
      Number left = circuitOf(parts[0], i);
      operands.push_back(circuit.equal(left, circuitOf(parts[1], i)));
    }
    return circuit.andOf(operands);
  case TermOp::Fill:
    return circuitOf(parts[0]);
  case TermOp::IfThenElse:
    return branch(circuitOf(parts[0]), parts[1], element, parts[2]);
  case TermOp::Store: {
    Number index = circuitOf(parts[1]);
    return branch(circuit.equal(index, circuit.constant(element)), parts[2], 0, parts[0]);
  }
  case TermOp::Select:
    return select(parts[0], circuitOf(parts[1]));
  case TermOp::Copy:
    return copiedElement(CopyParts(term), element);
  case TermOp::Loop:
    return translateLoop(term);
  case TermOp::Result: {
    Number first = circuitOf(parts[0]);
    return circuit.hasGivenUp() ? 0 : loopValueTables[first + positionOfResult(term)][element];
  }
  case TermOp::Tabulate:
    return withIndexValue(parts[0], element, [&] { return circuitOf(parts[1]); });
  default:
    if (isBinder(op))
      return translateBinder(term);
    for (Term part : parts)
      operands.push_back(circuitOf(part));
    if (op == TermOp::Less)
      return circuit.less(operands[0], operands[1]);
    if (op == TermOp::LessEqual)
      return Circuit::negated(circuit.less(operands[1], operands[0]));
    if (op == TermOp::Add)
      return sum(operands, term->sort());
    return circuit.apply(op, term->sort(), operands[0], parts.size() > 1 ? std::optional(operands[1]) : std::nullopt);
  }
}

} // namespace tenon
