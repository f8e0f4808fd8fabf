//===- FamilyState.cpp - A symbolic state of any size, for a solver -------===//

#include "FamilyState.h"

#include "tenon/Core/Program/LinearForm.h"

using namespace llvm;

namespace tenon {

static constexpr uint64_t EffortOfClosureCheck = 200 * DefaultSmtEffort;

FamilyState::FamilyState(const FamilySystem &system, SmtContext &context, int64_t leastSize, FieldValues fixed)
    : system(system), terms(context.terms()), solver(context, EffortOfClosureCheck), scalars(std::move(fixed)) {
  for (auto [number, field] : enumerate(system.fields))
    if (!field.isPerThread)
      addSymbolForField(scalars, number);
  assume(isWithin(scalar(FamilySystem::SizeField), leastSize, std::nullopt));
}

void FamilyState::addSymbolForField(FieldValues &values, FieldId field) {
  const Field &type = system.fields[field];
  Term value = values.try_emplace(field, freshSymbol(type.sort)).first->second;
  assumeWithin(value, type.low, type.high);
}

void FamilyState::assumeWithin(Term value, std::optional<int64_t> low, std::optional<int64_t> high) {
  assume(isWithin(value, low, high));
  if (low && high && value->sort().kind == SortKind::Int)
    intervals.assume(value, {integral(*low), integral(*high)});
}

Term FamilyState::boundedSymbolFor(Term number) {
  auto [low, high] = intervals.bounds(number);
  Term value = freshSymbol(number->sort());
  assumeWithin(value, low ? toInt64IfTracked(*low) : std::nullopt, high ? toInt64IfTracked(*high) : std::nullopt);
  return value;
}

const SymbolicThread &FamilyState::addThread(SymbolicThread point) {
  point.fieldValues[system.families[point.family].threadIndexField] = point.position;
  for (auto [number, field] : enumerate(system.fields))
    if (field.isPerThread && field.family == point.family && field.isRelevant)
      addSymbolForField(point.fieldValues, number);
  for (const SymbolicThread &other : symbolicThreads) {
    if (other.family != point.family)
      continue;
    if (other.isOrderedMember && point.isOrderedMember) {
      assume(terms.less(other.position, point.position));
      continue;
    }
    Term coincide = equalityOf(other.position, point.position);
    for (auto [field, value] : point.fieldValues)
      assume(terms.implies(coincide, terms.equal(other.fieldValues.at(field), value)));
  }
  return symbolicThreads.emplace_back(std::move(point));
}

const SymbolicThread &FamilyState::addOrderedMember(FamilyId family, FieldValues fixed) {
  SymbolicThread point{family, freshSymbol(), std::move(fixed)};
  assume(isIndexInFamily(point));
  point.isOrderedMember = true;
  return addThread(std::move(point));
}

const SymbolicThread &FamilyState::threadAt(FamilyId family, Term position) {
  position = normalized(position);
  for (const SymbolicThread &point : symbolicThreads)
    if (point.family == family && point.position == position)
      return point;
  return addThread({family, position});
}

Term FamilyState::threadCountOf(FamilyId family) const {
  return terms.add(scalar(FamilySystem::SizeField), terms.integer(system.families[family].threadCountMinusN));
}

Term FamilyState::isIndexInFamily(const SymbolicThread &point) const {
  if (point.isOrderedMember)
    return terms.boolean(true);
  return terms.andOf(
      {isWithin(point.position, 0, std::nullopt), terms.less(point.position, threadCountOf(point.family))});
}

Term FamilyState::normalized(Term number) const {
  return termOf(terms, linearForm(number), Sort::integer());
}

Term FamilyState::equalityOf(Term a, Term b) const {
  Term distance = normalized(terms.subtract(a, b));
  if (isConstant(distance))
    return terms.equal(distance, terms.integer(0));
  auto ordered = make_filter_range(symbolicThreads, std::mem_fn(&SymbolicThread::isOrderedMember));
  for (const SymbolicThread &one : ordered)
    for (const SymbolicThread &other : ordered)
      if (one.family == other.family && distance == normalized(terms.subtract(one.position, other.position)))
        return terms.boolean(false);
  return terms.equal(a, b);
}

Term FamilyState::toInteger(Term value) const {
  if (value->sort().kind == SortKind::Bool)
    return terms.ifThenElse(value, terms.integer(1), terms.integer(0));
  return value->sort().kind == SortKind::Bits ? terms.make(TermOp::BitsToInt, value, Sort::integer()) : value;
}

/// Returns `number <= bound`. Booleans and bit vectors are compared in their own sort, which spares the solver the
/// conversion to integers.
Term FamilyState::isAtMost(Term number, int64_t bound) const {
  if (number->op() == TermOp::IfThenElse && any_of(number->operands(), isConstant)) {
    Term whenTrue = isAtMost(number->operand(1), bound);
    return terms.ifThenElse(number->operand(0), whenTrue, isAtMost(number->operand(2), bound));
  }
  if (number->op() != TermOp::BitsToInt)
    return terms.lessEqual(number, terms.integer(bound));
  Term word = number->operand(0), limit = terms.number(word->sort(), integral(bound));
  return limit->constant() == integral(bound) ? terms.lessEqual(word, limit) : terms.boolean(bound > 0);
}

Term FamilyState::isWithin(Term value, std::optional<int64_t> low, std::optional<int64_t> high) const {
  Term number = toInteger(value);
  return terms.andOf({low ? terms.notOf(isAtMost(number, *low - 1)) : terms.boolean(true),
                      high ? isAtMost(number, *high) : terms.boolean(true)});
}

SmtAnswer FamilyState::check(const Budget &budget) {
  Term all = terms.andOf(std::exchange(newFacts, {}));
  if (all == terms.boolean(false))
    return SmtAnswer::Unsatisfiable;
  solver.add(all);
  return solver.check(budget);
}

Rational FamilyState::valueInSolution(Term term) const {
  std::optional<DataValue> value = solver.value(term);
  return value ? value->scalar() : Rational();
}

SymbolicThreads FamilyState::threadsInSolution() const {
  std::map<std::pair<FamilyId, DynamicAPInt>, const SymbolicThread *> sorted;
  for (const SymbolicThread &point : symbolicThreads)
    if (isTrueInSolution(isIndexInFamily(point)))
      sorted.try_emplace({point.family, valueInSolution(point.position).numerator}, &point);
  SymbolicThreads members;
  append_range(members, make_second_range(sorted));
  return members;
}

Term DistinctSum::differsFromAll(Term index) const {
  SmallVector<Term> differences;
  for (Term earlier : indices)
    differences.push_back(state.terms.notOf(state.equalityOf(earlier, index)));
  return state.terms.andOf(differences);
}

Term DistinctSum::add(Term index, Term exists, Term summand) {
  TermContext &terms = state.terms;
  Term counts = terms.andOf({exists, differsFromAll(index)});
  indices.push_back(index);
  total = terms.add(total, terms.ifThenElse(counts, summand, terms.integer(0)));
  count = terms.add(count, state.toInteger(counts));
  return counts;
}

Term DistinctSum::isPossibleRemainder(Term rest, Term others, std::optional<int64_t> low,
                                      std::optional<int64_t> high) const {
  TermContext &terms = state.terms;
  return terms.andOf(
      {low ? terms.lessEqual(terms.multiply(terms.integer(*low), others), rest) : terms.boolean(true),
       high ? terms.lessEqual(rest, terms.multiply(terms.integer(*high), others)) : terms.boolean(true)});
}

} // namespace tenon
