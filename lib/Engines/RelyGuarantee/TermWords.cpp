//===- TermWords.cpp - Terms as diagrams ----------------------------------===//

#include "TermWords.h"

#include "tenon/Core/Program/Expansion.h"

using namespace llvm;

namespace tenon::rely {

const Words &TermWords::of(Term term) {
  constexpr Work WorkOfWord = 200;
  if (auto found = known.find(term); found != known.end())
    return found->second;
  const Sort &sort = term->sort();
  if (sort.kind == SortKind::Real || sort.element == SortKind::Real)
    context.decline("it computes with real numbers");
  size_t length = std::max<uint64_t>(sort.length, 1);
  Words value;
  if (!context.table.spend(WorkOfWord * length))
    value.resize(length);
  else if (term->op() == TermOp::Variable)
    value = ofVariable(term->variable());
  else if (term->op() == TermOp::Copy)
    value = computeCopy(term);
  else if (term->op() == TermOp::Result)
    value = computeWrittenOut(term);
  else if (sort.kind == SortKind::Array)
    value = computeArray(term);
  else
    value = {sort.kind == SortKind::Bits ? computeScalar(term).lowDigits(sort.width) : computeScalar(term)};
  return known[term] = std::move(value);
}

Words TermWords::computeWrittenOut(Term term) {
  Term plain = term;
  std::optional<ExpansionFailure> failure = expandBinders(plain, ranged, terms, context.lowering.theBudget());
  if (!failure)
    return of(plain);
  if (failure->kind == ExpansionFailure::Kind::OutOfBudget)
    context.table.stop(failure->limit);
  else
    context.decline("a loop is too long to be written out");
  return Words(std::max<uint64_t>(term->sort().length, 1));
}

Words TermWords::computeArray(Term term) {
  Words elements(term->sort().length);
  for (int64_t i = 0; i < std::ssize(elements); ++i)
    switch (term->op()) {
    case TermOp::Fill:
      elements[i] = operand(term, 0);
      break;
    case TermOp::Store:
      elements[i] = operand(term, 2).onlyIf(operand(term, 1).equals(Word(i)), of(term->operand(0))[i]);
      break;
    case TermOp::IfThenElse:
      elements[i] = of(term->operand(1))[i].onlyIf(truthOf(term->operand(0)), of(term->operand(2))[i]);
      break;
    default:
      assert(term->op() == TermOp::Tabulate);
      elements[i] = of(terms.instantiate(term->operand(1), term->operand(0), terms.integer(i))).front();
    }
  return elements;
}

static Word elementAt(const Words &array, const Word &index) {
  Word element;
  DynamicAPInt last = std::min(index.greatest(), DynamicAPInt(std::ssize(array) - 1));
  for (DynamicAPInt i = std::max(index.least(), DynamicAPInt(0)); i <= last; ++i)
    element = array[static_cast<int64_t>(i)].onlyIf(index.equals(Word(i)), element);
  return element;
}

Words TermWords::computeCopy(Term term) {
  CopyParts parts(term);
  Words elements = of(parts.array);
  const Words &source = of(parts.source);
  const Word &first = of(parts.at).front(), &shift = of(parts.shift).front();
  Word last = first + of(parts.count).front() - Word(1);
  DynamicAPInt greatest = std::min(last.greatest(), DynamicAPInt(std::ssize(elements) - 1));
  for (DynamicAPInt i = std::max(first.least(), DynamicAPInt(0)); i <= greatest && !context.hasStopped(); ++i) {
    Word from = Word(i) + shift, &element = elements[static_cast<int64_t>(i)];
    Bdd isCopied = Word(i).isWithin(first, last) & from.isWithin(Word(), Word(std::ssize(source) - 1));
    if (!isCopied.isFalse())
      element = elementAt(source, from.onlyIf(isCopied)).onlyIf(isCopied, element);
  }
  return elements;
}

Bdd TermWords::computeJunction(Term term) {
  std::vector<Bdd> parts;
  if (term->op() == TermOp::Equal)
    for (auto [left, right] : zip(of(term->operand(0)), of(term->operand(1))))
      parts.push_back(left.equals(right));
  else
    for (Term part : term->operands())
      parts.push_back(term->op() == TermOp::Or ? ~truthOf(part) : truthOf(part));
  Bdd all = allOf(std::move(parts));
  return term->op() == TermOp::Or ? ~all : all;
}

Word TermWords::computeScalar(Term term) {
  switch (term->op()) {
  case TermOp::Constant:
    context.noteSize(term->constant().numerator);
    return Word(term->constant().numerator);
  case TermOp::Not:
    return Word::ofTruth(~truthOf(term->operand(0)));
  case TermOp::And:
  case TermOp::Or:
  case TermOp::Equal:
    return Word::ofTruth(computeJunction(term));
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
    return operand(term, 0).digitwise(operand(term, 1), std::bit_and());
  case TermOp::BitOr:
    return operand(term, 0).digitwise(operand(term, 1), std::bit_or());
  case TermOp::BitXor:
    return operand(term, 0).digitwise(operand(term, 1), std::bit_xor());
  case TermOp::BitNot:
    return ~operand(term, 0);
  case TermOp::ShiftLeft:
  case TermOp::ShiftRight:
  case TermOp::Power:
    return computeByExponent(term);
  case TermOp::IfThenElse:
    return operand(term, 1).onlyIf(truthOf(term->operand(0)), operand(term, 2));
  case TermOp::Select:
    return elementAt(of(term->operand(0)), operand(term, 1));
  case TermOp::BitsToInt:
  case TermOp::IntToBits:
    return operand(term, 0);
  default:
    assert(isBinder(term->op()));
    return computeBinder(term);
  }
}

Word TermWords::computeByExponent(Term term) {
  const Word &base = operand(term, 0), &exponent = operand(term, 1);
  if (exponent.greatest() > MaxComputedDigits) {
    context.decline("the exponent of a power or the distance of a shift has no small range");
    return {};
  }
  Word result, value = term->op() == TermOp::Power ? Word(1) : base;
  for (DynamicAPInt i(0), last = exponent.greatest(); i <= last && !context.hasStopped(); ++i) {
    if (i > 0)
      value = term->op() == TermOp::Power ? value * base : value.shifted(term->op() == TermOp::ShiftLeft ? 1 : -1);
    result = value.onlyIf(exponent.equals(Word(i)), result);
  }
  return result;
}

Word TermWords::computeBinder(Term term) {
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
      value =
          result.onlyIf(hasAny & (term->op() == TermOp::Minimum ? result.isLess(value) : value.isLess(result)), value);
    result = value.onlyIf(counts, result);
    hasAny |= counts;
  }
  return result;
}

} // namespace tenon::rely
