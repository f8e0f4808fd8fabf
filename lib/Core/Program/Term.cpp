//===- Term.cpp - Making terms --------------------------------------------===//

#include "tenon/Core/Program/Term.h"

#include "TermStorage.h"

#include "tenon/Core/Program/ArrayTerms.h"
#include "tenon/Core/Program/Program.h"
#include "tenon/Support/Numbers.h"

#include "llvm/ADT/DenseMap.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/SmallPtrSet.h"

using namespace tenon;
using namespace tenon::uniquing;

static bool isNumber(Term term, int64_t number) {
  return isConstant(term) && term->constant() == Rational(Integer(number));
}

static bool isWideArithmetic(Term term) {
  bool isOnBits = term->op() >= TermOp::BitAnd && term->op() <= TermOp::ShiftRight;
  return term->op() == TermOp::Power ||
         (isOnBits && (term->sort().kind == SortKind::Int || term->operands().back()->sort() != term->sort()));
}

Term TermContext::Storage::unique(const TermKey &shape) {
  HashedTermKey wanted(shape);
  auto found = terms.find_as(wanted);
  if (found != terms.end())
    return found->term;
  TermNode *node = new (allocator.Allocate<TermNode>()) TermNode();
  node->operation = shape.op;
  node->resultSort = shape.sort;
  llvm::ArrayRef<Term> operands = llvm::ArrayRef<Term>(shape.operands).copy(allocator);
  node->children = operands.data();
  node->childCount = static_cast<uint32_t>(operands.size());
  node->variableId = shape.variable;
  if (shape.constant)
    node->constantValue = &constants.emplace_back(*shape.constant);
  if (shape.range)
    node->indexRange = &ranges.emplace_front(*shape.range);
  summarize(*node);
  node->number = static_cast<uint32_t>(terms.size());
  terms.insert({node, wanted.hash, node->number});
  return node;
}

void TermContext::Storage::adopt(std::shared_ptr<const TermContext> from, size_t count) {
  adoptedFrom = std::move(from);
  if (count == adoptedFrom->size()) {
    terms = adoptedFrom->storage->terms;
    return;
  }
  terms.reserve(count);
  for (const TableEntry &entry : adoptedFrom->storage->terms)
    if (entry.id < count)
      terms.insert(entry);
}

/// Notes in a new node what its subterms have.
void TermContext::Storage::summarize(TermNode &node) {
  node.holdsVariables = node.op() == TermOp::Variable;
  node.holdsBinders = isBinder(node.op()) || node.op() == TermOp::Loop || node.op() == TermOp::Copy;
  node.holdsWideArithmetic = isWideArithmetic(&node);
  llvm::SmallVector<Term, 4> unbound;
  if (node.op() == TermOp::Index)
    unbound.push_back(&node);
  for (auto [position, operand] : llvm::enumerate(node.operands())) {
    node.holdsVariables |= operand->holdsVariables;
    node.holdsBinders |= operand->holdsBinders;
    node.holdsWideArithmetic |= operand->holdsWideArithmetic;
    for (Term index : operand->freeIndices())
      if (!bindsIndex(&node, position, index) && !llvm::is_contained(unbound, index))
        unbound.push_back(index);
  }
  node.indexCount = static_cast<uint32_t>(unbound.size());
  if (!unbound.empty())
    node.indices = llvm::ArrayRef<Term>(unbound).copy(allocator).data();
}

TermContext::TermContext() : storage(std::make_unique<Storage>()) {}
TermContext::TermContext(std::shared_ptr<const TermContext> origin, size_t count) : TermContext() {
  storage->adopt(std::move(origin), count);
}
TermContext::~TermContext() = default;

size_t TermContext::size() const {
  return storage->size();
}

//===----------------------------------------------------------------------===//
// Leaves
//===----------------------------------------------------------------------===//

Term TermContext::boolean(bool value) {
  Term &known = storage->booleanConstants[value];
  if (!known)
    known = number(Sort::boolean(), truth(value));
  return known;
}

Term TermContext::number(const Sort &sort, Rational value) {
  assert(sort.kind != SortKind::Array);
  if (sort.kind == SortKind::Bits)
    value = Rational(moduloPowerOfTwo(value.numerator, sort.width));
  return storage->unique({TermOp::Constant, sort, {}, 0, &value});
}

Term TermContext::integer(int64_t value) {
  return number(Sort::integer(), Rational(Integer(value)));
}

Term TermContext::variable(VariableId id, const Sort &sort) {
  return storage->unique({TermOp::Variable, sort, {}, id, nullptr});
}

Term TermContext::index(uint32_t id, std::optional<Integer> least, std::optional<Integer> most) {
  return index(id, Sort::integer(), {std::move(least), std::move(most)});
}

Term TermContext::index(uint32_t id, const Sort &sort, const IndexRange &range) {
  return storage->unique({TermOp::Index, sort, {}, id, nullptr, &range});
}

Term TermContext::unfolded(TermOp op, llvm::ArrayRef<Term> operands, const Sort &result) {
  return storage->unique({op, result, operands, 0, nullptr});
}

//===----------------------------------------------------------------------===//
// Boolean operators
//===----------------------------------------------------------------------===//

Term TermContext::notOf(Term a) {
  if (isConstant(a))
    return boolean(!isTrue(a->constant()));
  if (a->op() == TermOp::Not)
    return a->operand(0);
  // Numbers are totally ordered: there is one way only to say that a bound does not hold.
  if (a->op() == TermOp::Less)
    return lessEqual(a->operand(1), a->operand(0));
  if (a->op() == TermOp::LessEqual)
    return less(a->operand(1), a->operand(0));
  return storage->unique({TermOp::Not, Sort::boolean(), a, 0, nullptr});
}

Term TermContext::junction(TermOp op, llvm::ArrayRef<Term> terms) {
  bool neutral = op == TermOp::And;
  llvm::SmallVector<Term, 8> parts;
  llvm::SmallPtrSet<Term, 8> seen;
  bool decided = false;
  auto add = [&](Term part) {
    if (isConstant(part))
      decided |= isTrue(part->constant()) != neutral;
    else if (seen.insert(part).second)
      parts.push_back(part);
  };
  for (Term term : terms)
    if (term->op() == op)
      llvm::for_each(term->operands(), add);
    else
      add(term);
  if (decided || llvm::any_of(parts, [&](Term part) { return seen.contains(notOf(part)); }))
    return boolean(!neutral);
  if (parts.size() < 2)
    return parts.empty() ? boolean(neutral) : parts.front();
  return storage->unique({op, Sort::boolean(), parts, 0, nullptr});
}

Term TermContext::andOf(llvm::ArrayRef<Term> terms) {
  return junction(TermOp::And, terms);
}
Term TermContext::orOf(llvm::ArrayRef<Term> terms) {
  return junction(TermOp::Or, terms);
}
Term TermContext::implies(Term a, Term b) {
  return orOf({notOf(a), b});
}

Term TermContext::equal(Term a, Term b) {
  assert(a->sort() == b->sort());
  if (a == b)
    return boolean(true);
  if (isConstant(a) && isConstant(b))
    return boolean(a->constant() == b->constant());
  if (a->sort().kind == SortKind::Bool && isConstant(b))
    return isTrue(b->constant()) ? a : notOf(a);
  if (a->sort().kind == SortKind::Bool && isConstant(a))
    return isTrue(a->constant()) ? b : notOf(b);
  return storage->unique({TermOp::Equal, Sort::boolean(), {a, b}, 0, nullptr});
}

Term TermContext::less(Term a, Term b) {
  assert(a->sort() == b->sort() && a->sort().isNumeric());
  if (a == b)
    return boolean(false);
  if (isConstant(a) && isConstant(b))
    return boolean(a->constant() < b->constant());
  return storage->unique({TermOp::Less, Sort::boolean(), {a, b}, 0, nullptr});
}

Term TermContext::lessEqual(Term a, Term b) {
  assert(a->sort() == b->sort() && a->sort().isNumeric());
  if (a == b)
    return boolean(true);
  if (isConstant(a) && isConstant(b))
    return boolean(!(b->constant() < a->constant()));
  return storage->unique({TermOp::LessEqual, Sort::boolean(), {a, b}, 0, nullptr});
}

Term TermContext::ifThenElse(Term condition, Term a, Term b) {
  assert(a->sort() == b->sort());
  if (isConstant(condition))
    return isTrue(condition->constant()) ? a : b;
  if (a == b)
    return a;
  if (a->sort().kind == SortKind::Bool && isConstant(a) && isConstant(b))
    return isTrue(a->constant()) ? condition : notOf(condition);
  return storage->unique({TermOp::IfThenElse, a->sort(), {condition, a, b}, 0, nullptr});
}

//===----------------------------------------------------------------------===//
// Arithmetic
//===----------------------------------------------------------------------===//

/// A sum has its constants as one, at the place of the first.
Term TermContext::sumOf(llvm::ArrayRef<Term> terms, const Sort &sort) {
  llvm::SmallVector<Term, 8> parts;
  std::optional<size_t> place;
  auto add = [&](Term part) {
    if (!isConstant(part)) {
      parts.push_back(part);
    } else if (place) {
      const Rational *both[] = {&parts[*place]->constant(), &part->constant()};
      parts[*place] = number(sort, applyScalar(TermOp::Add, sort, both));
    } else {
      place = parts.size();
      parts.push_back(part);
    }
  };
  for (Term term : terms) {
    assert(term->sort() == sort);
    if (term->op() == TermOp::Add)
      llvm::for_each(term->operands(), add);
    else
      add(term);
  }
  if (place && parts.size() > 1 && isNumber(parts[*place], 0))
    parts.erase(parts.begin() + static_cast<ptrdiff_t>(*place));
  if (parts.size() == 1)
    return parts.front();
  return storage->unique({TermOp::Add, sort, parts, 0, nullptr});
}

Term TermContext::add(Term a, Term b) {
  return sumOf({a, b}, a->sort());
}
Term TermContext::subtract(Term a, Term b) {
  return add(a, make(TermOp::Negate, b, b->sort()));
}
Term TermContext::multiply(Term a, Term b) {
  return make(TermOp::Multiply, {a, b}, a->sort());
}

/// What an operator on numbers is equal to for all values of its operands, if there is something simpler.
Term TermContext::simplerArithmetic(TermOp op, llvm::ArrayRef<Term> operands, const Sort &result) {
  Term a = operands[0], b = operands.back();
  switch (op) {
  case TermOp::Multiply:
    if (isNumber(a, 0) || isNumber(b, 1))
      return a;
    if (isNumber(b, 0) || isNumber(a, 1))
      return b;
    // A constant factor of a constant multiple.
    if (isConstant(a) && b->op() == TermOp::Multiply && isConstant(b->operand(0)))
      return multiply(multiply(a, b->operand(0)), b->operand(1));
    return nullptr;
  case TermOp::Negate:
  case TermOp::BitNot:
    return a->op() == op ? a->operand(0) : nullptr;
  case TermOp::Divide:
  case TermOp::ShiftLeft:
  case TermOp::ShiftRight:
    return isNumber(b, op == TermOp::Divide ? 1 : 0) ? a : nullptr;
  case TermOp::Power:
    return isNumber(b, 1) ? a : isNumber(b, 0) ? number(result, Integer(1)) : nullptr;
  case TermOp::Remainder:
    return isNumber(b, 1) ? number(result, {}) : nullptr;
  case TermOp::BitAnd:
    return isNumber(a, 0) || a == b ? a : isNumber(b, 0) ? b : nullptr;
  case TermOp::BitOr:
    return isNumber(b, 0) || a == b ? a : isNumber(a, 0) ? b : nullptr;
  case TermOp::BitXor:
    return isNumber(b, 0) ? a : isNumber(a, 0) ? b : a == b ? number(result, {}) : nullptr;
  default:
    return nullptr;
  }
}

Term TermContext::make(TermOp op, llvm::ArrayRef<Term> operands, const Sort &result) {
  switch (op) {
  case TermOp::Not:
    return notOf(operands[0]);
  case TermOp::And:
  case TermOp::Or:
    return junction(op, operands);
  case TermOp::Equal:
    return equal(operands[0], operands[1]);
  case TermOp::Less:
    return less(operands[0], operands[1]);
  case TermOp::LessEqual:
    return lessEqual(operands[0], operands[1]);
  case TermOp::IfThenElse:
    return ifThenElse(operands[0], operands[1], operands[2]);
  case TermOp::Select:
    return select(operands[0], operands[1]);
  case TermOp::Store:
    return store(operands[0], operands[1], operands[2]);
  case TermOp::Copy:
    return copy(operands[0], operands[1], operands[2], operands[3], operands[4]);
  case TermOp::Loop:
    return unfolded(op, operands, result);
  case TermOp::Result:
    return resultOf(operands[0], operands[1]);
  case TermOp::Add:
    return sumOf(operands, result);
  case TermOp::Tabulate:
    return tabulate(operands[0], result.length, operands[1]);
  default:
    break;
  }
  if (isBinder(op))
    return bind(op, operands[0], operands[1], operands[2], operands[3], operands[4],
                op == TermOp::First ? operands[5] : nullptr);
  assert(op != TermOp::Constant && op != TermOp::Variable && !operands.empty());
  if (op != TermOp::Fill && llvm::all_of(operands, isConstant)) {
    llvm::SmallVector<const Rational *, 2> values;
    for (Term operand : operands)
      values.push_back(&operand->constant());
    if (isComputable(op, result, values))
      return number(result, applyScalar(op, result, values));
  }
  if (Term simpler = simplerArithmetic(op, operands, result))
    return simpler;
  return unfolded(op, operands, result);
}

//===----------------------------------------------------------------------===//
// Arrays
//===----------------------------------------------------------------------===//

Term TermContext::select(Term array, Term index) {
  assert(array->sort().kind == SortKind::Array && index->sort().kind == SortKind::Int);
  if (array->op() == TermOp::Fill && isConstant(index))
    return array->operand(0);
  if (array->op() == TermOp::Tabulate)
    return instantiate(array->operand(1), array->operand(0), index);
  if (array->op() == TermOp::Store) {
    if (array->operand(1) == index)
      return array->operand(2);
    if (isConstant(array->operand(1)) && isConstant(index))
      return select(array->operand(0), index);
  }
  if (array->op() == TermOp::Copy && isConstant(index)) {
    CopyParts parts(array);
    Term isCopied = andOf({lessEqual(parts.at, index), less(index, add(parts.at, parts.count))});
    if (isConstant(isCopied))
      return isTrue(isCopied->constant()) ? select(parts.source, add(index, parts.shift)) : select(parts.array, index);
  }
  return storage->unique({TermOp::Select, array->sort().elementSort(), {array, index}, 0, nullptr});
}

Term TermContext::store(Term array, Term index, Term value) {
  assert(array->sort().kind == SortKind::Array && index->sort().kind == SortKind::Int);
  assert(value->sort() == array->sort().elementSort());
  if (array->op() == TermOp::Store && array->operand(1) == index)
    array = array->operand(0);
  return storage->unique({TermOp::Store, array->sort(), {array, index, value}, 0, nullptr});
}

/// The elements of an array that has a store for each position, in ascending order. Any other array gives none.
static std::vector<Term> storedElementsOf(Term array) {
  std::vector<Term> elements;
  for (auto position = static_cast<int64_t>(array->sort().length); position-- > 0; array = array->operand(0)) {
    if (array->op() != TermOp::Store || !isNumber(array->operand(1), position))
      return {};
    elements.push_back(array->operand(2));
  }
  std::ranges::reverse(elements);
  return elements;
}

Term TermContext::copy(Term array, Term at, Term count, Term source, Term shift) {
  assert(array->sort().kind == SortKind::Array && array->sort().elementSort() == source->sort().elementSort());
  if (less(integer(0), count) == boolean(false) || (array == source && isNumber(shift, 0)) ||
      (array->op() == TermOp::Fill && source->op() == TermOp::Fill && array->operand(0) == source->operand(0)))
    return array;
  if (isNumber(count, 1))
    return store(array, at, source->op() == TermOp::Fill ? source->operand(0) : select(source, add(at, shift)));
  // A reader copies a column or its scalars out of a message. With those of a writer, it is the writer's array again.
  if (array->sort() == source->sort() && isNumber(count, static_cast<int64_t>(array->sort().length)) &&
      isNumber(at, 0) && isNumber(shift, 0)) {
    std::vector<Term> elements = storedElementsOf(source);
    if (elements.empty() && (source->op() != TermOp::Variable || source->variable() < FirstInput))
      return source;
    if (Term shorter = elements.empty() ? source : arrayOfElements(elements, *this); shorter != source)
      return shorter;
  }
  return unfolded(TermOp::Copy, {array, at, count, source, shift}, array->sort());
}

Term TermContext::fill(Term element, uint64_t length) {
  return make(TermOp::Fill, element, Sort::array(element->sort(), length));
}

//===----------------------------------------------------------------------===//
// Substitution
//===----------------------------------------------------------------------===//

Term TermContext::substitute(Term term, llvm::function_ref<Term(VariableId)> replacement) {
  llvm::DenseMap<Term, Term> results;
  llvm::SmallVector<Term, 8> operands;
  llvm::SmallVector<Term, 2> brought; // These indices are free in the replacements.
  for (Term node : subtermsOf(term)) {
    Term result = node;
    if (node->op() == TermOp::Variable) {
      if (Term replaced = replacement(node->variable())) {
        assert(replaced->sort() == node->sort());
        result = replaced;
        llvm::append_range(brought, replaced->freeIndices());
      }
    } else if (Term renamed = withIndicesOtherThan(node, brought); renamed != node) {
      result = substitute(renamed, replacement);
    } else if (!node->operands().empty()) {
      operands.clear();
      for (Term operand : node->operands())
        operands.push_back(results.lookup(operand));
      if (node->operands() != llvm::ArrayRef<Term>(operands))
        result = make(node->op(), operands, node->sort());
    }
    results[node] = result;
  }
  return results.lookup(term);
}
