//===- FieldTerms.cpp - Translates program terms to terms over fields -----===//

#include "FieldTerms.h"

#include "tenon/Core/Program/Clean.h"
#include "tenon/Core/Program/Expansion.h"
#include "tenon/Core/Program/LinearForm.h"

using namespace llvm;

namespace tenon {

Term FieldTerms::refuse(const Sort &sort, StringRef why) {
  if (whyUntranslatable.empty())
    whyUntranslatable = why;
  return terms.number(sort, {});
}

Term FieldTerms::scalarOf(Term term) {
  if (Term found = translations.lookup({term, nullptr}))
    return found;
  Term result = translate(term);
  return translations[{term, nullptr}] = result;
}

Term FieldTerms::fieldValueOf(Term value, const VariableFields &home, uint32_t element) {
  if (value->sort().kind != SortKind::Array)
    return scalarOf(value);
  Term start = home.isParametric ? terms.multiply(terms.integer(home.width), system.elementIndex) : terms.integer(0);
  Term held = elementOf(value, terms.add(start, terms.integer(element)));
  const Field &field = system.fields[home.first];
  if (!field.arraySurplus || !value->hasBinders())
    return held;
  // A per-thread array may have elements beyond the source array's length. Give these a default value, because no step checks what a loop would store there.
  Term length = terms.add(system.scalar(FamilySystem::SizeField), terms.integer(*field.arraySurplus));
  Term exists =
      terms.andOf({terms.lessEqual(terms.integer(0), system.elementIndex), terms.less(system.elementIndex, length)});
  return terms.ifThenElse(exists, held, terms.number(field.sort, integral(field.low.value_or(0))));
}

Term FieldTerms::translate(Term term) {
  if (term == system.parametric->size)
    return system.scalar(FamilySystem::SizeField);
  if (term->sort().kind == SortKind::Real)
    return refuse(term->sort(), "a step computes with `real` numbers");
  if (term->op() == TermOp::Result)
    return scalarOf(unrollResult(term));
  if (term->op() == TermOp::Variable)
    return fieldOf(term, 0);
  if (term->op() == TermOp::Select)
    return elementOf(term->operand(0), scalarOf(term->operand(1)));
  if (term->op() == TermOp::Equal && term->operand(0)->sort().kind == SortKind::Array)
    return equalArrays(term->operand(0), term->operand(1));
  if (isBinder(term->op()))
    return binder(term);
  SmallVector<Term, 4> operands;
  for (Term operand : term->operands())
    operands.push_back(scalarOf(operand));
  return operands.empty() ? term : terms.make(term->op(), operands, term->sort());
}

/// Returns a result of a loop by unrolling the loop. A loop over a list is unrolled only for the elements that the state stores.
Term FieldTerms::unrollResult(Term result) {
  constexpr int MaxRounds = 128;
  Term loop = result->operand(0);
  if (!loops.contains(loop)) {
    RangeSimplifier ranges(variables, terms);
    int rounds = 0;
    auto simplified = [&](Term term) { return term->sort() == Sort::boolean() ? ranges.simplified(term) : term; };
    loops[loop] = unrollLoop(loop, terms, simplified, [&] { return ++rounds <= MaxRounds; });
    if (rounds > MaxRounds)
      refuse(Sort::boolean(), "a loop within one step has more than " + std::to_string(MaxRounds) + " rounds");
  }
  return loops[loop][positionOfResult(result)];
}

Term FieldTerms::fieldOf(Term variable, uint32_t part) {
  if (variable->variable() >= FirstInput)
    return inputs[variable->variable() - FirstInput][part];
  const VariableFields &home = variableFields[variable->variable()];
  const Field &field = system.fields[home.first + part];
  if (!home.owner)
    return system.scalar(home.first + part);
  auto position = positions.find(*home.owner);
  if (position == positions.end())
    return refuse(field.sort, "a step reads a variable of one particular thread");
  return system.element(home.first + part, position->second);
}

Term FieldTerms::elementOf(Term array, Term index) {
  if (Term found = translations.lookup({array, index}))
    return found;
  Term result = translateElement(array, index);
  return translations[{array, index}] = result;
}

Term FieldTerms::translateElement(Term array, Term index) {
  switch (array->op()) {
  case TermOp::Variable:
    if (isParametric(array))
      return parametricElement(variableFields[array->variable()], index);
    if (array->variable() >= FirstInput)
      return selectElement(index, array->sort().length, [&](uint32_t part) { return fieldOf(array, part); });
    return selectElement(index, variableFields[array->variable()], [&](uint32_t part) { return fieldOf(array, part); });
  case TermOp::Fill:
    return scalarOf(array->operand(0));
  case TermOp::Tabulate:
    return terms.instantiate(scalarOf(array->operand(1)), array->operand(0), index);
  case TermOp::Store:
    return terms.ifThenElse(terms.equal(index, scalarOf(array->operand(1))), scalarOf(array->operand(2)),
                            elementOf(array->operand(0), index));
  case TermOp::IfThenElse:
    return terms.ifThenElse(scalarOf(array->operand(0)), elementOf(array->operand(1), index),
                            elementOf(array->operand(2), index));
  case TermOp::Copy: {
    CopyParts parts(array);
    Term begin = scalarOf(parts.at), end = terms.add(begin, scalarOf(parts.count));
    return terms.ifThenElse(terms.andOf({terms.lessEqual(begin, index), terms.less(index, end)}),
                            elementOf(parts.source, terms.add(index, scalarOf(parts.shift))),
                            elementOf(parts.array, index));
  }
  default:
    return elementOf(unrollResult(array), index);
  }
}

/// Selects `valueAt(index)` by a chain of conditionals. The last element is the default, because a step rules out an
/// index that is out of range.
Term FieldTerms::selectElement(Term index, uint32_t count, function_ref<Term(uint32_t)> valueAt) {
  std::optional<int64_t> fixed = isConstant(index) ? trackedNumber(index->constant()) : std::nullopt;
  if (fixed && *fixed >= 0 && *fixed < count)
    return valueAt(*fixed);
  Term result = valueAt(count - 1);
  for (uint32_t part = count - 1; part-- > 0;)
    result = terms.ifThenElse(terms.equal(index, terms.integer(part)), valueAt(part), result);
  return result;
}

/// Selects the element of a variable at a symbolic index. `valueOfPart(i)` must return the value of the variable's i-th field. An element that is not stored yields VariableFields::padding.
Term FieldTerms::selectElement(Term index, const VariableFields &home, function_ref<Term(uint32_t)> valueOfPart) {
  if (home.kept.size() == home.width)
    return selectElement(index, home.width, valueOfPart);
  Term result = home.padding;
  for (uint32_t part = home.kept.size(); part-- > 0;)
    result = terms.ifThenElse(terms.equal(index, terms.integer(home.kept[part])), valueOfPart(part), result);
  return result;
}

/// Reads an element of an array whose length depends on N. Multiples of the width are factored out of the index first, so that the thread stays recognizable: with width 2, index `2 * p + 1` becomes field 1 of thread p.
Term FieldTerms::parametricElement(const VariableFields &home, Term index) {
  LinearForm whole = linearForm(index), row;
  Rational width = integral(home.width);
  row.constant = floorOf(whole.constant / width);
  for (const auto &[id, part] : whole.parts)
    if (Rational multiple = part.second / width; multiple.denominator == 1)
      row.parts[id] = {part.first, multiple};
  whole.add(row, -width);

  auto byWidth = [&](TermOp op, Term number) {
    return terms.make(op, {number, terms.integer(home.width)}, Sort::integer());
  };
  Term rest = termOf(terms, whole, Sort::integer());
  Term column = byWidth(TermOp::Remainder, terms.add(byWidth(TermOp::Remainder, rest), terms.integer(home.width)));
  Term at = terms.add(termOf(terms, row, Sort::integer()), byWidth(TermOp::Divide, terms.subtract(rest, column)));
  return selectElement(column, home, [&](uint32_t part) { return system.element(home.first + part, at); });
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
    return isParametric(unrollResult(array));
  default:
    return false;
  }
}

Term FieldTerms::equalArrays(Term a, Term b) {
  if (isParametric(a) || isParametric(b))
    return refuse(Sort::boolean(), "a step compares whole arrays that have an element for each thread");
  std::vector<Term> parts;
  for (int64_t i = 0; i < static_cast<int64_t>(a->sort().length); ++i)
    parts.push_back(terms.equal(elementOf(a, terms.integer(i)), elementOf(b, terms.integer(i))));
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

Term FieldTerms::binder(Term term) {
  constexpr int64_t MaxInstances = 1024;
  BinderParts parts(term);
  TermBounds own = boundsOf(parts.index, variables);
  std::optional<Rational> least = own.low ? own.low : boundsOf(parts.low, variables).low;
  std::optional<Rational> most = boundsOf(parts.high, variables).high;
  if (own.high && (!most || *own.high < *most))
    most = own.high;
  for (Term *part : {&parts.low, &parts.high, &parts.filter, &parts.body, &parts.otherwise})
    *part = *part ? scalarOf(*part) : nullptr;
  // The bounds may mention an outer index variable with the same ID. This binder would capture that variable once the bounds move into its filter.
  if (parts.low->mentionsIndex(parts.index) || parts.high->mentionsIndex(parts.index))
    return refuse(term->sort(), "a quantifier stands within the bounds of itself");

  std::optional<int64_t> first = least ? trackedNumber(*least) : std::nullopt;
  std::optional<int64_t> last = most ? trackedNumber(*most) : std::nullopt;
  if (first && last && *last - *first < MaxInstances) {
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
