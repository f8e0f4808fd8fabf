//===- TermBinders.cpp - Creating and instantiating binders ---------------===//

#include "TermStorage.h"

#include "tenon/Core/Program/OrderMarks.h"
#include "tenon/Core/Program/Program.h"
#include "tenon/Core/Program/Term.h"
#include "tenon/Core/Program/TermInterpreter.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/DenseMap.h"

using namespace llvm;

namespace tenon {

static constexpr size_t FirstLoopCarriedOperand = 2, OperandsPerCarriedValue = 3;

LoopParts::LoopParts(Term loop)
    : rounds(static_cast<int64_t>(loop->operand(0)->constant().numerator)), test(loop->operand(1)) {
  for (ArrayRef<Term> rest = loop->operands().drop_front(FirstLoopCarriedOperand); !rest.empty();
       rest = rest.drop_front(OperandsPerCarriedValue))
    values.push_back({rest[0], rest[1], rest[2]});
}

size_t positionOfResult(Term result) {
  return static_cast<size_t>(static_cast<int64_t>(result->operand(1)->constant().numerator));
}

CarriedValue carriedBy(Term result) {
  return LoopParts(result->operand(0)).values[positionOfResult(result)];
}

/// Returns the index variables that a binder (such as a quantifier) or a loop binds. Returns none for any other term.
static SmallVector<Term, 8> indicesOf(Term term) {
  SmallVector<Term, 8> indices;
  if (isBinder(term->op()))
    indices.push_back(term->operand(0));
  for (size_t i = FirstLoopCarriedOperand; term->op() == TermOp::Loop && i < term->operands().size();
       i += OperandsPerCarriedValue)
    indices.push_back(term->operand(i));
  return indices;
}

/// Returns true if the operand at `position` of a binder or a loop is in the scope of the bound variables: it is one of
/// these variables, or is evaluated in each iteration.
static bool isInBinderScope(TermOp op, size_t position) {
  if (op == TermOp::Loop)
    return position < FirstLoopCarriedOperand || (position - FirstLoopCarriedOperand) % OperandsPerCarriedValue != 1;
  return op == TermOp::Tabulate || position == 0 || position == 3 || position == 4;
}

bool bindsIndex(Term term, size_t position, Term index) {
  return is_contained(indicesOf(term), index) && isInBinderScope(term->op(), position);
}

/// Evaluates a closed binder or loop result (one without free variables) to a constant, if that takes few iterations.
/// Otherwise returns the term unchanged.
static Term foldedBinder(Term binder, TermContext &terms) {
  if (binder->hasVariables() || !binder->freeIndices().empty() || hasMark(binder, OrderMark::SortsMembers) ||
      hasMark(binder, OrderMark::NeedsSortedMembers))
    return binder;
  TermInterpreter interpreter(nullptr, tuning::MaxConstantFoldingIterations);
  DataValue value = interpreter.valueOf(binder);
  return interpreter.hasGivenUp() ? binder : constantOf(terms, value);
}

Term TermContext::bind(TermOp op, Term index, Term low, Term high, Term filter, Term body, Term otherwise) {
  assert(isBinder(op) && op != TermOp::Tabulate && index->op() == TermOp::Index);
  assert(low->sort() == Sort::integer() && high->sort() == Sort::integer() && filter->sort() == Sort::boolean());
  assert((op == TermOp::First) == (otherwise != nullptr));
  Term withoutValue = otherwise ? otherwise : op == TermOp::Exists ? boolean(false) : integer(0);
  assert(body->sort() == withoutValue->sort());
  const auto &[least, most] = index->range();
  if (least && isConstant(low) && low->constant().numerator < *least)
    low = number(Sort::integer(), *least);
  if (most && isConstant(high) && high->constant().numerator > *most)
    high = number(Sort::integer(), *most);
  bool isFixed = isConstant(low) && isConstant(high);
  if (filter == boolean(false) || (body == withoutValue && !body->mentionsIndex(index)) ||
      (isFixed && high->constant() < low->constant()))
    return withoutValue;
  if (isFixed && (low == high || (op != TermOp::Sum && !filter->mentionsIndex(index) && !body->mentionsIndex(index)))) {
    Term counts = instantiate(filter, index, low), value = instantiate(body, index, low);
    return op == TermOp::Exists ? andOf({counts, value}) : ifThenElse(counts, value, withoutValue);
  }
  if (op == TermOp::Minimum && body == index)
    return bind(TermOp::First, index, low, high, filter, body, withoutValue);
  SmallVector<Term, 6> operands{index, low, high, filter, body};
  if (otherwise)
    operands.push_back(otherwise);
  return foldedBinder(unfolded(op, operands, body->sort()), *this);
}

Term TermContext::tabulate(Term index, uint64_t length, Term element) {
  assert(index->op() == TermOp::Index && element->sort().kind != SortKind::Array);
  if (!element->mentionsIndex(index))
    return fill(element, length);
  Sort sort = Sort::array(element->sort(), length);
  if (element->op() == TermOp::Select && element->operand(1) == index && element->operand(0)->sort() == sort &&
      !element->operand(0)->mentionsIndex(index))
    return element->operand(0);
  return unfolded(TermOp::Tabulate, {index, element}, sort);
}

std::vector<Term> TermContext::loop(int64_t iterations, Term test, ArrayRef<CarriedValue> values) {
  SmallVector<Term, 32> operands{integer(iterations), test};
  for (const CarriedValue &value : values) {
    assert(value.index->op() == TermOp::Index &&
           all_equal({value.index->sort(), value.first->sort(), value.next->sort()}));
    operands.append({value.index, value.first, value.next});
  }
  Term whole = unfolded(TermOp::Loop, operands, Sort::integer());
  std::vector<Term> results;
  while (results.size() < values.size())
    results.push_back(resultOf(whole, integer(std::ssize(results))));
  return results;
}

Term TermContext::resultOf(Term loop, Term position) {
  LoopParts parts(loop);
  const CarriedValue &value = parts.values[static_cast<int64_t>(position->constant().numerator)];
  if (parts.rounds == 0 || parts.test == boolean(false) || value.next == value.index)
    return value.first;
  return foldedBinder(unfolded(TermOp::Result, {loop, position}, value.index->sort()), *this);
}

/// Alpha-renames those bound variables of a binder that occur in `taken`, to avoid capture. Returns the same term if
/// none does.
Term TermContext::withIndicesOtherThan(Term binder, ArrayRef<Term> taken) {
  SmallVector<Term, 8> own = indicesOf(binder), old, fresh;
  copy_if(own, std::back_inserter(old), [&](Term index) { return is_contained(taken, index); });
  if (old.empty())
    return binder;
  uint32_t id = 0;
  for (ArrayRef<Term> others : {taken, binder->freeIndices(), ArrayRef<Term>(own)})
    for (Term other : others)
      id = std::max(id, other->variable() + 1);
  for (Term one : old)
    fresh.push_back(index(id++, one->sort(), one->range()));
  SmallVector<Term, 6> operands(binder->operands());
  for (auto [position, operand] : enumerate(operands))
    if (isInBinderScope(binder->op(), position))
      instantiate(operand, old, fresh);
  return unfolded(binder->op(), operands, binder->sort());
}

class TermContext::Instantiation {
public:
  /// `earlier`, if given, is a cache shared with other instantiations of the same indices and values.
  Instantiation(TermContext &terms, ArrayRef<Term> indices, ArrayRef<Term> values, TermInstances *earlier = nullptr)
      : terms(terms), indices(indices), values(values), results(earlier ? *earlier : localCache) {
    for (auto [index, value] : zip_equal(indices, values)) {
      assert(index->op() == TermOp::Index && value->sort() == index->sort());
      results[index] = value;
      append_range(freeIndicesOfValues, value->freeIndices());
    }
  }

  Term of(Term term) {
    if (none_of(term->freeIndices(), [&](Term index) { return is_contained(indices, index); }))
      return term;
    if (Term known = results.lookup(term))
      return known;
    Term result = rebuilt(term);
    return results[term] = result;
  }

private:
  /// Instantiates an operand of a binder, except for the index variables in `hidden`, which the binder shadows.
  Term instantiateUnshadowed(Term operand, ArrayRef<Term> hidden) {
    SmallVector<Term, 8> visible, theirValues;
    for (auto [index, value] : zip(indices, values))
      if (!is_contained(hidden, index)) {
        visible.push_back(index);
        theirValues.push_back(value);
      }
    terms.instantiate(operand, visible, theirValues);
    return operand;
  }

  Term rebuilt(Term term) {
    TermOp op = term->op();
    if (op == TermOp::IfThenElse && isConstant(of(term->operand(0))))
      return of(term->operand(isTrue(of(term->operand(0))->constant()) ? 1 : 2));
    term = terms.withIndicesOtherThan(term, freeIndicesOfValues);
    SmallVector<Term, 8> bound = indicesOf(term);
    bool hidesSome = any_of(bound, [&](Term index) { return is_contained(indices, index); });
    SmallVector<Term, 6> operands;
    for (auto [position, operand] : enumerate(term->operands()))
      operands.push_back(hidesSome && isInBinderScope(op, position) ? instantiateUnshadowed(operand, bound)
                                                                    : of(operand));
    // Drop a store that, after the substitution, writes back the element that the array already has.
    if (op == TermOp::Store && operands[2]->op() == TermOp::Select && operands[2]->operand(1) == operands[1] &&
        operands[2] == terms.select(operands[0], operands[1]))
      return operands[0];
    return terms.make(op, operands, term->sort());
  }

  TermContext &terms;
  ArrayRef<Term> indices, values;
  SmallVector<Term, 4> freeIndicesOfValues; ///< The indices that are free in `values`, which no binder may capture.
  TermInstances localCache, &results;
};

Term TermContext::instantiate(Term term, Term index, Term value) {
  return index == value || !term->mentionsIndex(index) ? term : Instantiation(*this, index, value).of(term);
}

void TermContext::instantiate(MutableArrayRef<Term> terms, ArrayRef<Term> indices, ArrayRef<Term> values) {
  // Cache renamings of an index variable across calls. All paths through a `choose` rename its index in the same way,
  // and their terms share most subterms.
  bool renames = values.size() == 1 && is_contained({TermOp::Variable, TermOp::Index}, values.front()->op());
  Instantiation instantiation(*this, indices, values,
                              renames ? &storage->renamingCache[{indices.front(), values.front()}] : nullptr);
  for (Term &term : terms)
    term = instantiation.of(term);
}

} // namespace tenon
