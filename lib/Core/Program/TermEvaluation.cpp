//===- TermEvaluation.cpp - Values of terms -------------------------------===//

#include "tenon/Core/Program/Term.h"
#include "tenon/Core/Program/TermInterpreter.h"
#include "tenon/Core/Program/TermRows.h"
#include "tenon/Support/Numbers.h"

#include "llvm/ADT/DenseMap.h"
#include "llvm/ADT/DenseSet.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/SmallPtrSet.h"
#include "llvm/Support/ErrorHandling.h"

#include "SeenTerms.h"

using namespace tenon;

size_t tenon::countSubterms(llvm::ArrayRef<Term> terms) {
  size_t count = 0;
  SeenTerms seen;
  for (llvm::SmallVector<Term, 16> pending(terms); !pending.empty();)
    if (Term term = pending.pop_back_val(); seen.insert(term)) {
      llvm::append_range(pending, term->operands());
      ++count;
    }
  return count;
}

std::vector<Term> tenon::subtermsOf(Term term) {
  std::vector<Term> found{term};
  SeenTerms seen;
  seen.insert(term);
  for (size_t next = 0; next < found.size(); ++next)
    for (Term operand : found[next]->operands())
      if (seen.insert(operand))
        found.push_back(operand);
  llvm::sort(found, [](Term a, Term b) { return a->id() < b->id(); }); // Operands are older.
  return found;
}

namespace {

/// The position that a number selects, if it is inside.
std::optional<size_t> positionIn(const DataValue &array, const Rational &index) {
  if (index.numerator < 0 || index.numerator >= static_cast<int64_t>(array.elements.size()))
    return std::nullopt;
  return static_cast<size_t>(static_cast<int64_t>(index.numerator));
}

DataValue withElement(DataValue array, const DataValue &index, const DataValue &element) {
  if (std::optional<size_t> position = positionIn(array, index.scalar()))
    array.elements.edit()[*position] = element.scalar();
  return array;
}

DataValue applyToArrays(Term term, llvm::ArrayRef<const DataValue *> operands) {
  switch (term->op()) {
  case TermOp::IfThenElse:
    return isTrue(operands[0]->scalar()) ? *operands[1] : *operands[2];
  case TermOp::Equal:
    return {term->sort(), {truth(operands[0]->elements == operands[1]->elements)}};
  case TermOp::Select: {
    std::optional<size_t> position = positionIn(*operands[0], operands[1]->scalar());
    return {term->sort(), {position ? operands[0]->elements[*position] : Rational()}};
  }
  case TermOp::Store:
    return withElement(*operands[0], *operands[1], *operands[2]);
  case TermOp::Fill:
    return {term->sort(), std::vector<Rational>(term->sort().length, operands[0]->scalar())};
  default:
    llvm_unreachable("no operator on arrays");
  }
}

DataValue evaluateNode(Term term, llvm::ArrayRef<const DataValue *> operands) {
  bool onNumbers = term->op() != TermOp::IfThenElse && term->sort().kind != SortKind::Array &&
                   llvm::none_of(operands, [](const DataValue *v) { return v->sort.kind == SortKind::Array; });
  if (!onNumbers)
    return applyToArrays(term, operands);
  llvm::SmallVector<const Rational *, 4> numbers;
  for (const DataValue *operand : operands)
    numbers.push_back(&operand->scalar());
  return {term->sort(), {applyScalar(term->op(), term->sort(), numbers)}};
}

} // namespace

DataValue tenon::evaluate(Term term, llvm::function_ref<DataValue(VariableId)> valueOf) {
  if (term->op() == TermOp::Constant)
    return {term->sort(), {term->constant()}};
  if (term->op() == TermOp::Variable)
    return valueOf(term->variable());
  if (needsInterpreter(term)) {
    TermInterpreter interpreter(valueOf);
    DataValue value = interpreter.valueOf(term);
    if (interpreter.hasGivenUp())
      llvm::report_bad_alloc_error("no room for the result of a shift or a power");
    return value;
  }
  std::vector<Term> subterms = subtermsOf(term);
  std::vector<DataValue> values(subterms.size());
  llvm::SmallDenseMap<Term, DataValue *, 16> valueOfTerm;
  // The last user of an array changes it in place, so that a list of initial values takes linear time.
  llvm::SmallDenseMap<Term, Term, 4> lastUser;
  for (Term node : subterms)
    for (Term operand : node->operands())
      if (operand->sort().kind == SortKind::Array)
        lastUser[operand] = node;
  llvm::SmallVector<const DataValue *, 4> operands;
  for (size_t i = 0; i < subterms.size(); ++i) {
    Term node = subterms[i];
    operands.clear();
    for (Term operand : node->operands())
      operands.push_back(valueOfTerm.lookup(operand));
    if (node->op() == TermOp::Store && lastUser.lookup(node->operand(0)) == node)
      values[i] = withElement(std::move(*valueOfTerm[node->operand(0)]), *operands[1], *operands[2]);
    else
      values[i] = node->op() == TermOp::Constant   ? DataValue{node->sort(), {node->constant()}}
                  : node->op() == TermOp::Variable ? valueOf(node->variable())
                                                   : evaluateNode(node, operands);
    valueOfTerm[node] = &values[i];
  }
  return std::move(values.back());
}

std::vector<DataValue> tenon::evaluateAll(llvm::ArrayRef<Term> row, llvm::function_ref<DataValue(VariableId)> valueOf) {
  llvm::SmallDenseMap<Term, DataValue, 4> arrays;
  std::vector<DataValue> values;
  for (Term term : row) {
    if (term->op() != TermOp::Select || term->hasWideArithmetic()) {
      values.push_back(evaluate(term, valueOf));
      continue;
    }
    auto [array, isNew] = arrays.try_emplace(term->operand(0));
    if (isNew)
      array->second = evaluate(term->operand(0), valueOf);
    DataValue index = evaluate(term->operand(1), valueOf);
    values.push_back(applyToArrays(term, {&array->second, &index}));
  }
  return values;
}

std::vector<VariableId> tenon::variablesOf(Term term) {
  std::vector<VariableId> variables;
  for (Term variable : variableTermsOf(term))
    variables.push_back(variable->variable());
  llvm::sort(variables);
  variables.erase(llvm::unique(variables), variables.end());
  return variables;
}

std::vector<Term> tenon::variableTermsOf(Term term) {
  std::vector<Term> variables;
  SeenTerms seen;
  for (llvm::SmallVector<Term, 16> pending{term}; !pending.empty();)
    if (Term part = pending.pop_back_val(); part->hasVariables() && seen.insert(part)) {
      llvm::append_range(pending, part->operands());
      if (part->op() == TermOp::Variable)
        variables.push_back(part);
    }
  llvm::sort(variables, [](Term a, Term b) { return a->id() < b->id(); });
  return variables;
}
