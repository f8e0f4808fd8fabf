//===- FieldTerms.cpp - Translates program terms to terms over fields -----===//

#include "FieldTerms.h"

#include "tenon/Core/Program/Clean.h"
#include "tenon/Core/Program/Expansion.h"
#include "tenon/Core/Program/LinearForm.h"
#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon {

Term FieldTerms::markUntranslatable(const Sort &sort, StringRef why) {
  if (whyUntranslatable.empty())
    whyUntranslatable = why;
  return terms.number(sort, {});
}

Term FieldTerms::translateScalar(Term term) {
  if (Term found = translations.lookup({term, nullptr}))
    return found;
  Term result = translateScalarUncached(term);
  return translations[{term, nullptr}] = result;
}

Term FieldTerms::fieldValueOf(Term value, const VariableFields &home, uint32_t element) {
  if (value->sort().kind != SortKind::Array)
    return translateScalar(value);
  Term start =
      home.isParametric ? terms.multiply(terms.integer(home.elementCount), system.elementIndex) : terms.integer(0);
  Term held = translateArrayElement(value, terms.add(start, terms.integer(element)));
  const Field &field = system.fields[home.firstField];
  if (!field.arrayLengthMinusN || !value->hasBinders())
    return held;
  // A per-thread array may have elements beyond the source array's length. Give these a default value, because no step
  // checks what a loop would store there.
  Term length = terms.add(system.scalar(FamilySystem::SizeField), terms.integer(*field.arrayLengthMinusN));
  Term exists =
      terms.andOf({terms.lessEqual(terms.integer(0), system.elementIndex), terms.less(system.elementIndex, length)});
  return terms.ifThenElse(exists, held, terms.number(field.sort, integral(field.low.value_or(0))));
}

Term FieldTerms::translateScalarUncached(Term term) {
  if (term == system.parametric->size)
    return system.scalar(FamilySystem::SizeField);
  if (term->sort().kind == SortKind::Real)
    return markUntranslatable(term->sort(), "a step computes with `real` numbers");
  if (term->op() == TermOp::Result)
    return translateScalar(unrollLoopResult(term));
  if (term->op() == TermOp::Variable)
    return fieldOf(term, 0);
  if (term->op() == TermOp::Select)
    return translateArrayElement(term->operand(0), translateScalar(term->operand(1)));
  if (term->op() == TermOp::Equal && term->operand(0)->sort().kind == SortKind::Array)
    return equalArrays(term->operand(0), term->operand(1));
  if (isBinder(term->op()))
    return translateBinder(term);
  SmallVector<Term, 4> operands;
  for (Term operand : term->operands())
    operands.push_back(translateScalar(operand));
  return operands.empty() ? term : terms.make(term->op(), operands, term->sort());
}

/// Returns a result of a loop by unrolling the loop. A loop over a list is unrolled only for the elements that the
/// state stores.
Term FieldTerms::unrollLoopResult(Term result) {
  constexpr int MaxUnrolledIterations = 128;
  Term loop = result->operand(0);
  if (!unrolledLoopResults.contains(loop)) {
    RangeSimplifier ranges(variables, terms);
    int iterations = 0;
    auto simplified = [&](Term term) { return term->sort() == Sort::boolean() ? ranges.simplified(term) : term; };
    unrolledLoopResults[loop] =
        unrollLoop(loop, terms, simplified, [&] { return ++iterations <= MaxUnrolledIterations; });
    if (iterations > MaxUnrolledIterations)
      markUntranslatable(Sort::boolean(),
                         "a loop within one step has more than " + std::to_string(MaxUnrolledIterations) + " rounds");
  }
  return unrolledLoopResults[loop][positionOfResult(result)];
}

Term FieldTerms::fieldOf(Term variable, uint32_t part) {
  if (variable->variable() >= FirstInput)
    return inputs[variable->variable() - FirstInput][part];
  const VariableFields &home = variableFields[variable->variable()];
  const Field &field = system.fields[home.firstField + part];
  if (!home.owner)
    return system.scalar(home.firstField + part);
  auto position = indexOfRepresentative.find(*home.owner);
  if (position == indexOfRepresentative.end())
    return markUntranslatable(field.sort, "a step reads a variable of one particular thread");
  return system.element(home.firstField + part, position->second);
}

Term FieldTerms::translateArrayElement(Term array, Term index) {
  if (Term found = translations.lookup({array, index}))
    return found;
  Term result = translateElementUncached(array, index);
  return translations[{array, index}] = result;
}

Term FieldTerms::translateElementUncached(Term array, Term index) {
  switch (array->op()) {
  case TermOp::Variable:
    if (isParametric(array))
      return parametricElement(variableFields[array->variable()], index);
    if (array->variable() >= FirstInput)
      return selectElement(index, array->sort().length, [&](uint32_t part) { return fieldOf(array, part); });
    return selectElement(index, variableFields[array->variable()], [&](uint32_t part) { return fieldOf(array, part); });
  case TermOp::Fill:
    return translateScalar(array->operand(0));
  case TermOp::Tabulate:
    return terms.instantiate(translateScalar(array->operand(1)), array->operand(0), index);
  case TermOp::Store:
    return terms.ifThenElse(terms.equal(index, translateScalar(array->operand(1))), translateScalar(array->operand(2)),
                            translateArrayElement(array->operand(0), index));
  case TermOp::IfThenElse:
    return terms.ifThenElse(translateScalar(array->operand(0)), translateArrayElement(array->operand(1), index),
                            translateArrayElement(array->operand(2), index));
  case TermOp::Copy: {
    CopyParts parts(array);
    Term begin = translateScalar(parts.at), end = terms.add(begin, translateScalar(parts.count));
    return terms.ifThenElse(terms.andOf({terms.lessEqual(begin, index), terms.less(index, end)}),
                            translateArrayElement(parts.source, terms.add(index, translateScalar(parts.shift))),
                            translateArrayElement(parts.array, index));
  }
  default:
    return translateArrayElement(unrollLoopResult(array), index);
  }
}

/// Selects `valueAt(index)` by a chain of conditionals. The last element is the default, because a step rules out an
/// index that is out of range.
Term FieldTerms::selectElement(Term index, uint32_t count, function_ref<Term(uint32_t)> valueAt) {
  std::optional<int64_t> fixed = isConstant(index) ? toInt64IfTracked(index->constant()) : std::nullopt;
  if (fixed && *fixed >= 0 && *fixed < count)
    return valueAt(*fixed);
  Term result = valueAt(count - 1);
  for (uint32_t part = count - 1; part-- > 0;)
    result = terms.ifThenElse(terms.equal(index, terms.integer(part)), valueAt(part), result);
  return result;
}

/// Selects the element of a variable at a symbolic index. `valueOfPart(i)` must return the value of the variable's i-th
/// field. An element that is not stored yields VariableFields::padding.
Term FieldTerms::selectElement(Term index, const VariableFields &home, function_ref<Term(uint32_t)> valueOfPart) {
  if (home.storedElements.size() == home.elementCount)
    return selectElement(index, home.elementCount, valueOfPart);
  Term result = home.padding;
  for (uint32_t part = home.storedElements.size(); part-- > 0;)
    result = terms.ifThenElse(terms.equal(index, terms.integer(home.storedElements[part])), valueOfPart(part), result);
  return result;
}

/// Reads an element of an array whose length depends on N. Multiples of the width are factored out of the index first,
/// so that the thread stays recognizable: with width 2, index `2 * p + 1` becomes field 1 of thread p.
Term FieldTerms::parametricElement(const VariableFields &home, Term index) {
  LinearForm whole = linearForm(index), row;
  Rational width = integral(home.elementCount);
  row.constant = floorOf(whole.constant / width);
  for (const auto &[id, part] : whole.parts)
    if (Rational multiple = part.second / width; multiple.denominator == 1)
      row.parts[id] = {part.first, multiple};
  whole.add(row, -width);

  auto byWidth = [&](TermOp op, Term number) {
    return terms.make(op, {number, terms.integer(home.elementCount)}, Sort::integer());
  };
  Term rest = termOf(terms, whole, Sort::integer());
  Term column =
      byWidth(TermOp::Remainder, terms.add(byWidth(TermOp::Remainder, rest), terms.integer(home.elementCount)));
  Term at = terms.add(termOf(terms, row, Sort::integer()), byWidth(TermOp::Divide, terms.subtract(rest, column)));
  return selectElement(column, home, [&](uint32_t part) { return system.element(home.firstField + part, at); });
}

bool FieldTerms::isParametric(Term array) {
  switch (array->op()) {
  case TermOp::Variable:
    return array->variable() < FirstInput && variableFields[array->variable()].isParametric;
  case TermOp::Store:
  case TermOp::Copy:
    return isParametric(array->operand(0));
  case TermOp::IfThenElse:
    return isParametric(array->operand(1)) || isParametric(array->operand(2));
  case TermOp::Result:
    return isParametric(unrollLoopResult(array));
  default:
    return false;
  }
}

Term FieldTerms::equalArrays(Term a, Term b) {
  if (isParametric(a) || isParametric(b))
    return markUntranslatable(Sort::boolean(), "a step compares whole arrays that have an element for each thread");
  std::vector<Term> parts;
  for (int64_t i = 0; i < static_cast<int64_t>(a->sort().length); ++i)
    parts.push_back(
        terms.equal(translateArrayElement(a, terms.integer(i)), translateArrayElement(b, terms.integer(i))));
  return terms.andOf(parts);
}

/// Unrolls a binder over the indices from `least` to `most`. Its filter must include the tests of its bounds.
static Term unrollBinder(TermOp op, const BinderParts &parts, int64_t least, int64_t most, TermContext &terms) {
  Term result = parts.otherwise ? parts.otherwise : terms.number(parts.body->sort(), {});
  Term hasValue = terms.boolean(false);
  for (int64_t i = most; i >= least; --i) {
    Term counts = terms.instantiate(parts.filter, parts.index, terms.integer(i));
    Term value = terms.instantiate(parts.body, parts.index, terms.integer(i));
    if (op == TermOp::Exists) {
      result = terms.orOf({terms.andOf({counts, value}), result});
    } else if (op == TermOp::Sum) {
      result = terms.add(terms.ifThenElse(counts, value, terms.integer(0)), result);
    } else if (op == TermOp::First) {
      result = terms.ifThenElse(counts, value, result);
    } else {
      Term isBetter = op == TermOp::Minimum ? terms.less(value, result) : terms.less(result, value);
      result = terms.ifThenElse(terms.andOf({counts, terms.implies(hasValue, isBetter)}), value, result);
      hasValue = terms.orOf({counts, hasValue});
    }
  }
  return result;
}

Term FieldTerms::translateBinder(Term term) {
  BinderParts parts(term);
  TermBounds own = boundsOf(parts.index, variables);
  std::optional<Rational> least = own.low ? own.low : boundsOf(parts.low, variables).low;
  std::optional<Rational> most = boundsOf(parts.high, variables).high;
  if (own.high && (!most || *own.high < *most))
    most = own.high;
  for (Term *part : {&parts.low, &parts.high, &parts.filter, &parts.body, &parts.otherwise})
    *part = *part ? translateScalar(*part) : nullptr;
  // The bounds may mention an outer index variable with the same ID. This binder would capture that variable once the
  // bounds move into its filter.
  if (parts.low->mentionsIndex(parts.index) || parts.high->mentionsIndex(parts.index))
    return markUntranslatable(term->sort(), "a quantifier stands within the bounds of itself");

  std::optional<int64_t> first = least ? toInt64IfTracked(*least) : std::nullopt;
  std::optional<int64_t> last = most ? toInt64IfTracked(*most) : std::nullopt;
  if (first && last && *last - *first < tuning::MaxFamilyBinderInstances) {
    parts.filter =
        terms.andOf({terms.lessEqual(parts.low, parts.index), terms.lessEqual(parts.index, parts.high), parts.filter});
    return unrollBinder(term->op(), parts, *first, *last, terms);
  }
  if (own.low && !isConstant(parts.low))
    parts.filter = terms.andOf({terms.lessEqual(terms.number(Sort::integer(), *own.low), parts.index), parts.filter});
  if (own.high && !isConstant(parts.high))
    parts.filter = terms.andOf({terms.lessEqual(parts.index, terms.number(Sort::integer(), *own.high)), parts.filter});
  return terms.bind(term->op(), parts.index, parts.low, parts.high, parts.filter, parts.body, parts.otherwise);
}

} // namespace tenon
