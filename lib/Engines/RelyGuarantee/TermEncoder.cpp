//===- TermEncoder.cpp - Encodes terms as vectors of BDDs -----------------===//

#include "TermEncoder.h"

#include "tenon/Core/Program/Expansion.h"

#include "llvm/ADT/Sequence.h"

#include <set>

using namespace llvm;

namespace tenon::rely {

static constexpr Work WorkOfWord = 200;

const Words &TermEncoder::of(Term term) {
  if (auto found = known.find(term); found != known.end())
    return found->second;
  const Sort &sort = term->sort();
  if (sort.kind == SortKind::Real || sort.element == SortKind::Real)
    context.decline("it computes with real numbers");
  Words value;
  if (!context.table.spend(WorkOfWord))
    return known[term];
  if (term->op() == TermOp::Variable)
    value = ofVariable(term->variable());
  else if (term->op() == TermOp::Copy)
    value = computeCopy(term);
  else if (term->op() == TermOp::Result)
    value = computeUnrolled(term);
  else if (sort.kind == SortKind::Array)
    value = computeArray(term);
  else
    value = {sort.kind == SortKind::Bits ? computeScalar(term).lowBits(sort.width) : computeScalar(term)};
  context.table.spend(WorkOfWord * value.listedElements.size());
  return known[term] = std::move(value);
}

Words TermEncoder::computeUnrolled(Term term) {
  Term plain = term;
  std::optional<ExpansionFailure> failure = expandBinders(plain, ranged, terms, context.lowering.theBudget());
  if (!failure)
    return of(plain);
  if (failure->kind == ExpansionFailure::Kind::OutOfBudget)
    context.table.stop(failure->limit);
  else
    context.decline("a loop is too long to be written out");
  return {};
}

/// Returns the array's indices from the least value of `first` to the greatest value of `last`.
static auto positionsBetween(const Word &first, const Word &last, Term array) {
  DynamicAPInt zero(0), length(int64_t(array->sort().length));
  DynamicAPInt begin = std::clamp(first.least(), zero, length);
  return seq(int64_t(begin), int64_t(std::clamp(last.greatest() + 1, begin, length)));
}

static std::set<int64_t> listedInEither(const Words &a, const Words &b) {
  std::set<int64_t> positions;
  for (const Words *array : {&a, &b})
    for (int64_t position : make_first_range(array->listedElements))
      positions.insert(position);
  return positions;
}

Words TermEncoder::computeArray(Term term) {
  Words elements;
  switch (term->op()) {
  case TermOp::Fill:
    return {operand(term, 0)};
  case TermOp::Store: {
    const Word &index = operand(term, 1);
    elements = of(term->operand(0));
    for (int64_t i : positionsBetween(index, index, term))
      elements.listedElements.insert_or_assign(i, operand(term, 2).selectIf(index.equals(Word(i)), elements[i]));
    return elements;
  }
  case TermOp::IfThenElse: {
    Bdd condition = truthOf(term->operand(0));
    const Words &a = of(term->operand(1)), &b = of(term->operand(2));
    elements.defaultValue = a.defaultValue.selectIf(condition, b.defaultValue);
    for (int64_t i : listedInEither(a, b))
      elements.listedElements[i] = a[i].selectIf(condition, b[i]);
    return elements;
  }
  default:
    assert(term->op() == TermOp::Tabulate);
    for (int64_t i : seq(int64_t(term->sort().length)))
      elements.listedElements[i] = of(terms.instantiate(term->operand(1), term->operand(0), terms.integer(i))).front();
    return elements;
  }
}

/// Returns the element of an array at a symbolic index, or 0 if the index is out of range.
Word TermEncoder::elementAt(Term array, const Word &index) {
  const Words &elements = of(array);
  auto positions = positionsBetween(index, index, array);
  Word element = elements.defaultValue.selectIf(index.isWithin(Word(), Word(int64_t(array->sort().length) - 1)));
  auto end = elements.listedElements.lower_bound(*positions.begin() + int64_t(positions.size()));
  for (const auto &[i, value] : make_range(elements.listedElements.lower_bound(*positions.begin()), end))
    element = value.selectIf(index.equals(Word(i)), element);
  return element;
}

Words TermEncoder::computeCopy(Term term) {
  CopyParts parts(term);
  Words elements = of(parts.array);
  const Word &first = of(parts.at).front(), &shift = of(parts.shift).front();
  Word last = first + of(parts.count).front() - Word(1), lastOfSource(int64_t(parts.source->sort().length) - 1);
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

Bdd TermEncoder::computeEquality(Term term) {
  const Words &left = of(term->operand(0)), &right = of(term->operand(1));
  std::vector<Bdd> parts;
  for (int64_t i : listedInEither(left, right))
    parts.push_back(left[i].equals(right[i]));
  if (parts.size() < std::max<uint64_t>(term->operand(0)->sort().length, 1))
    parts.push_back(left.defaultValue.equals(right.defaultValue));
  return allOf(std::move(parts));
}

Bdd TermEncoder::computeJunction(Term term) {
  std::vector<Bdd> parts;
  for (Term part : term->operands())
    parts.push_back(term->op() == TermOp::Or ? ~truthOf(part) : truthOf(part));
  Bdd all = allOf(std::move(parts));
  return term->op() == TermOp::Or ? ~all : all;
}

Word TermEncoder::computeScalar(Term term) {
  switch (term->op()) {
  case TermOp::Constant:
    context.requireBitsFor(term->constant().numerator);
    return Word(term->constant().numerator);
  case TermOp::Not:
    return Word::ofTruth(~truthOf(term->operand(0)));
  case TermOp::And:
  case TermOp::Or:
    return Word::ofTruth(computeJunction(term));
  case TermOp::Equal:
    return Word::ofTruth(computeEquality(term));
  case TermOp::Less:
    return Word::ofTruth(operand(term, 0).isLess(operand(term, 1)));
  case TermOp::LessEqual:
    return Word::ofTruth(~operand(term, 1).isLess(operand(term, 0)));
  case TermOp::Add: {
    Word sum;
    for (Term part : reverse(term->operands()))
      sum = sum + of(part).front();
    return sum;
  }
  case TermOp::Multiply:
    return operand(term, 0) * operand(term, 1);
  case TermOp::Negate:
    return -operand(term, 0);
  case TermOp::Divide:
    return operand(term, 0).dividedBy(operand(term, 1)).first;
  case TermOp::Remainder:
    return operand(term, 0).dividedBy(operand(term, 1)).second;
  case TermOp::BitAnd:
    return operand(term, 0).bitwise(operand(term, 1), std::bit_and());
  case TermOp::BitOr:
    return operand(term, 0).bitwise(operand(term, 1), std::bit_or());
  case TermOp::BitXor:
    return operand(term, 0).bitwise(operand(term, 1), std::bit_xor());
  case TermOp::BitNot:
    return ~operand(term, 0);
  case TermOp::ShiftLeft:
  case TermOp::ShiftRight:
  case TermOp::Power:
    return computeByExponent(term);
  case TermOp::IfThenElse:
    return operand(term, 1).selectIf(truthOf(term->operand(0)), operand(term, 2));
  case TermOp::Select:
    return elementAt(term->operand(0), operand(term, 1));
  case TermOp::BitsToInt:
  case TermOp::IntToBits:
    return operand(term, 0);
  default:
    assert(isBinder(term->op()));
    return computeBinder(term);
  }
}

Word TermEncoder::computeByExponent(Term term) {
  const Word &base = operand(term, 0), &exponent = operand(term, 1);
  if (exponent.greatest() > MaxComputedBits) {
    context.decline("the exponent of a power or the distance of a shift has no small range");
    return {};
  }
  Word result, value = term->op() == TermOp::Power ? Word(1) : base;
  for (DynamicAPInt i(0), last = exponent.greatest(); i <= last && !context.hasStopped(); ++i) {
    if (i > 0)
      value = term->op() == TermOp::Power ? value * base : value.shifted(term->op() == TermOp::ShiftLeft ? 1 : -1);
    result = value.selectIf(exponent.equals(Word(i)), result);
  }
  return result;
}

Word TermEncoder::computeBinder(Term term) {
  BinderParts parts(term);
  const Word &low = of(parts.low).front(), &high = of(parts.high).front();
  const IndexRange &range = parts.index->range();
  DynamicAPInt first = std::max(low.least(), range.least.value_or(low.least()));
  DynamicAPInt last = std::min(high.greatest(), range.most.value_or(high.greatest()));
  if (last - first >= DataType::MaxEnumerated)
    context.decline("an index has no small range");
  Word result = parts.otherwise ? of(parts.otherwise).front() : Word();
  Bdd hasAny;
  for (DynamicAPInt i = last; i >= first && !context.hasStopped(); --i) {
    Term index = terms.number(Sort::integer(), i);
    Bdd counts = Word(i).isWithin(low, high) & truthOf(terms.instantiate(parts.filter, parts.index, index));
    if (counts.isFalse())
      continue;
    Word value = of(terms.instantiate(parts.body, parts.index, index)).front();
    if (term->op() == TermOp::Exists)
      value = Word::ofTruth(value[0] | result[0]);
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
