//===- TermEncoder.cpp - Encodes terms as vectors of BDDs -----------------===//

#include "TermEncoder.h"

#include "tenon/Core/Program/DecisionNumbers.h"
#include "tenon/Core/Program/Expansion.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/Sequence.h"

#include <set>

using namespace llvm;

namespace tenon::rely {

const SymbolicValue &TermEncoder::encode(Term term) {
  if (auto found = encodedTermCache.find(term); found != encodedTermCache.end())
    return found->second;
  const Sort &sort = term->sort();
  if (sort.kind == SortKind::Real || sort.element == SortKind::Real)
    context.decline("it computes with real numbers");
  SymbolicValue value;
  if (!context.bddTable.spend(tuning::WorkPerBddEncodedTerm))
    return encodedTermCache[term];
  if (term->op() == TermOp::Variable)
    value = encodeVariable(term->variable());
  else if (term->op() == TermOp::Copy)
    value = encodeArrayCopy(term);
  else if (term->op() == TermOp::Result)
    value = encodeUnrolledLoop(term);
  else if (sort.kind == SortKind::Array)
    value = encodeArray(term);
  else
    value = {sort.kind == SortKind::Bits ? encodeScalar(term).lowBits(sort.width) : encodeScalar(term)};
  context.bddTable.spend(tuning::WorkPerBddEncodedTerm * value.listedElements.size());
  return encodedTermCache[term] = std::move(value);
}

SymbolicValue TermEncoder::encodeUnrolledLoop(Term term) {
  Term plain = term;
  std::optional<ExpansionFailure> failure = expandBinders(plain, variableRanges, terms, context.lowering.theBudget());
  if (!failure)
    return encode(plain);
  if (failure->kind == ExpansionFailure::Kind::OutOfBudget)
    context.bddTable.stop(failure->limit);
  else
    context.decline("a loop is too long to be written out");
  return {};
}

/// Returns the array's indices from the least value of `first` to the greatest value of `last`.
static auto positionsBetween(const Word &first, const Word &last, Term array) {
  DynamicAPInt zero(0), length(int64_t(array->sort().length));
  DynamicAPInt begin = std::clamp(first.minValue(), zero, length);
  return seq(int64_t(begin), int64_t(std::clamp(last.maxValue() + 1, begin, length)));
}

static std::set<int64_t> listedInEither(const SymbolicValue &a, const SymbolicValue &b) {
  std::set<int64_t> positions;
  for (const SymbolicValue *array : {&a, &b})
    for (int64_t position : make_first_range(array->listedElements))
      positions.insert(position);
  return positions;
}

SymbolicValue TermEncoder::encodeArray(Term term) {
  SymbolicValue elements;
  switch (term->op()) {
  case TermOp::Fill:
    return {encodeOperand(term, 0)};
  case TermOp::Store: {
    const Word &index = encodeOperand(term, 1);
    elements = encode(term->operand(0));
    for (int64_t i : positionsBetween(index, index, term))
      elements.listedElements.insert_or_assign(i, encodeOperand(term, 2).selectIf(index.equals(Word(i)), elements[i]));
    return elements;
  }
  case TermOp::IfThenElse: {
    Bdd condition = encodeCondition(term->operand(0));
    const SymbolicValue &a = encode(term->operand(1)), &b = encode(term->operand(2));
    elements.defaultValue = a.defaultValue.selectIf(condition, b.defaultValue);
    for (int64_t i : listedInEither(a, b))
      elements.listedElements[i] = a[i].selectIf(condition, b[i]);
    return elements;
  }
  default:
    assert(term->op() == TermOp::Tabulate);
    for (int64_t i : seq(int64_t(term->sort().length)))
      elements.listedElements[i] =
          encode(terms.instantiate(term->operand(1), term->operand(0), terms.integer(i))).front();
    return elements;
  }
}

/// Returns the element of an array at a symbolic index, or 0 if the index is out of range.
Word TermEncoder::elementAt(Term array, const Word &index) {
  const SymbolicValue &elements = encode(array);
  auto positions = positionsBetween(index, index, array);
  Word element = elements.defaultValue.selectIf(index.isWithin(Word(), Word(int64_t(array->sort().length) - 1)));
  auto end = elements.listedElements.lower_bound(*positions.begin() + int64_t(positions.size()));
  for (const auto &[i, value] : make_range(elements.listedElements.lower_bound(*positions.begin()), end))
    element = value.selectIf(index.equals(Word(i)), element);
  return element;
}

SymbolicValue TermEncoder::encodeArrayCopy(Term term) {
  CopyParts parts(term);
  SymbolicValue elements = encode(parts.array);
  const Word &first = encode(parts.at).front(), &shift = encode(parts.shift).front();
  Word last = first + encode(parts.count).front() - Word(1), lastOfSource(int64_t(parts.source->sort().length) - 1);
  for (int64_t i : positionsBetween(first, last, term)) {
    if (context.hasStopped())
      break;
    Word from = Word(i) + shift;
    Bdd isCopied = Word(i).isWithin(first, last) & from.isWithin(Word(), lastOfSource);
    if (!isCopied.isFalse())
      elements.listedElements.insert_or_assign(
          i, elementAt(parts.source, from.selectIf(isCopied)).selectIf(isCopied, elements[i]));
  }
  return elements;
}

Bdd TermEncoder::encodeEquality(Term term) {
  const SymbolicValue &left = encode(term->operand(0)), &right = encode(term->operand(1));
  std::vector<Bdd> parts;
  for (int64_t i : listedInEither(left, right))
    parts.push_back(left[i].equals(right[i]));
  if (parts.size() < std::max<uint64_t>(term->operand(0)->sort().length, 1))
    parts.push_back(left.defaultValue.equals(right.defaultValue));
  return conjunctionOf(std::move(parts));
}

Bdd TermEncoder::encodeAndOr(Term term) {
  std::vector<Bdd> parts;
  for (Term part : term->operands())
    parts.push_back(term->op() == TermOp::Or ? ~encodeCondition(part) : encodeCondition(part));
  Bdd all = conjunctionOf(std::move(parts));
  return term->op() == TermOp::Or ? ~all : all;
}

Word TermEncoder::encodeScalar(Term term) {
  switch (term->op()) {
  case TermOp::Constant:
    context.requireBitsFor(term->constant().numerator);
    return Word(term->constant().numerator);
  case TermOp::Not:
    return Word::fromBoolean(~encodeCondition(term->operand(0)));
  case TermOp::And:
  case TermOp::Or:
    return Word::fromBoolean(encodeAndOr(term));
  case TermOp::Equal:
    return Word::fromBoolean(encodeEquality(term));
  case TermOp::Less:
    return Word::fromBoolean(encodeOperand(term, 0).isLess(encodeOperand(term, 1)));
  case TermOp::LessEqual:
    return Word::fromBoolean(~encodeOperand(term, 1).isLess(encodeOperand(term, 0)));
  case TermOp::Add: {
    Word sum;
    for (Term part : reverse(term->operands()))
      sum = sum + encode(part).front();
    return sum;
  }
  case TermOp::Multiply:
    return encodeOperand(term, 0) * encodeOperand(term, 1);
  case TermOp::Negate:
    return -encodeOperand(term, 0);
  case TermOp::Divide:
    return encodeOperand(term, 0).dividedBy(encodeOperand(term, 1)).first;
  case TermOp::Remainder:
    return encodeOperand(term, 0).dividedBy(encodeOperand(term, 1)).second;
  case TermOp::BitAnd:
    return encodeOperand(term, 0).bitwise(encodeOperand(term, 1), std::bit_and());
  case TermOp::BitOr:
    return encodeOperand(term, 0).bitwise(encodeOperand(term, 1), std::bit_or());
  case TermOp::BitXor:
    return encodeOperand(term, 0).bitwise(encodeOperand(term, 1), std::bit_xor());
  case TermOp::BitNot:
    return ~encodeOperand(term, 0);
  case TermOp::ShiftLeft:
  case TermOp::ShiftRight:
  case TermOp::Power:
    return encodePowerOrShift(term);
  case TermOp::IfThenElse:
    return encodeOperand(term, 1).selectIf(encodeCondition(term->operand(0)), encodeOperand(term, 2));
  case TermOp::Select:
    return elementAt(term->operand(0), encodeOperand(term, 1));
  case TermOp::BitsToInt:
  case TermOp::IntToBits:
    return encodeOperand(term, 0);
  default:
    assert(isBinder(term->op()));
    return encodeQuantifier(term);
  }
}

Word TermEncoder::encodePowerOrShift(Term term) {
  const Word &base = encodeOperand(term, 0), &exponent = encodeOperand(term, 1);
  if (exponent.maxValue() > MaxComputedBits) {
    context.decline("the exponent of a power or the distance of a shift has no small range");
    return {};
  }
  Word result, value = term->op() == TermOp::Power ? Word(1) : base;
  for (DynamicAPInt i(0), last = exponent.maxValue(); i <= last && !context.hasStopped(); ++i) {
    if (i > 0)
      value = term->op() == TermOp::Power ? value * base : value.shifted(term->op() == TermOp::ShiftLeft ? 1 : -1);
    result = value.selectIf(exponent.equals(Word(i)), result);
  }
  return result;
}

Word TermEncoder::encodeQuantifier(Term term) {
  if (Term number = numberOfSuccessorMark(term))
    return encode(number).front();
  BinderParts parts(term);
  const Word &low = encode(parts.low).front(), &high = encode(parts.high).front();
  const IndexRange &range = parts.index->range();
  DynamicAPInt first = std::max(low.minValue(), range.least.value_or(low.minValue()));
  DynamicAPInt last = std::min(high.maxValue(), range.most.value_or(high.maxValue()));
  if (last - first >= DataType::MaxEnumeratedValues)
    context.decline("an index has no small range");
  Word result = parts.otherwise ? encode(parts.otherwise).front() : Word();
  Bdd hasAny;
  for (DynamicAPInt i = last; i >= first && !context.hasStopped(); --i) {
    Term index = terms.number(Sort::integer(), i);
    Bdd counts = Word(i).isWithin(low, high) & encodeCondition(terms.instantiate(parts.filter, parts.index, index));
    if (counts.isFalse())
      continue;
    Word value = encode(terms.instantiate(parts.body, parts.index, index)).front();
    if (term->op() == TermOp::Exists)
      value = Word::fromBoolean(value[0] | result[0]);
    else if (term->op() == TermOp::Sum)
      value = value + result;
    else if (term->op() != TermOp::First)
      value = result.selectIf(hasAny & (term->op() == TermOp::Minimum ? result.isLess(value) : value.isLess(result)),
                              value);
    result = value.selectIf(counts, result);
    hasAny |= counts;
  }
  return result;
}

} // namespace tenon::rely
