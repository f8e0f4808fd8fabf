//===- PartialEvaluator.cpp - Evaluates terms in a partial state ----------===//

#include "PartialEvaluator.h"

#include "Arithmetic.h"

using namespace llvm;

namespace tenon {

PartialEvaluator::PartialEvaluator(const FamilySystem &system, PartialState &state)
    : system(system), state(state), cases(state.cases), valueCache(system.terms().size()) {
  findSumsComparedWithN();
}

LinearValue PartialEvaluator::valueOf(Term term) {
  assert(term->id() < valueCache.size() && "all terms are made before their evaluator");
  CachedValue &memo = valueCache[term->id()];
  if (memo.caseNumber >= caseNumber)
    return memo.value;
  if (cases.isCaseDropped())
    return {};
  ++evaluationCount;
  LinearValue value = evaluateUncached(term);
  // Do not cache a value that was computed while requests for extra threads are disabled, or a later evaluation would
  // skip its requests.
  if (mayRequestExtraThread && term->freeIndices().empty()) {
    memo.caseNumber = isConstant(term) && value.isConstant() ? UINT64_MAX : caseNumber;
    memo.value = value;
  }
  return value;
}

LinearValue PartialEvaluator::valueAt(Term term, Term index, const LinearValue &value) {
  boundIndexValues.emplace_back(index, value);
  LinearValue result = valueOf(term);
  boundIndexValues.pop_back();
  return result;
}

LinearValue PartialEvaluator::evaluateUncached(Term term) {
  switch (term->op()) {
  case TermOp::Constant:
    return linearValueOf(term->constant(), cases);
  case TermOp::Variable:
    return term->variable() >= FirstInput ? inputs[term->variable() - FirstInput] : state.valueOf(term->variable(), 0);
  case TermOp::Index: {
    auto bound = find_if(reverse(boundIndexValues), [&](const auto &one) { return one.first == term; });
    assert(bound != boundIndexValues.rend() && "a rule has no free index");
    return bound->second;
  }
  case TermOp::Select:
    return state.elementOf(term->operand(0)->variable(), valueOf(term->operand(1)), mayRequestExtraThread);
  case TermOp::Not:
    return {!holds(term->operand(0))};
  case TermOp::And:
    return {all_of(term->operands(), [&](Term part) { return holds(part); })};
  case TermOp::Or:
    return {any_of(term->operands(), [&](Term part) { return holds(part); })};
  case TermOp::Equal:
  case TermOp::Less:
  case TermOp::LessEqual:
    return {evaluateComparison(term)};
  case TermOp::IfThenElse:
    return valueOf(term->operand(holds(term->operand(0)) ? 1 : 2));
  default:
    break;
  }
  if (isBinder(term->op()))
    return evaluateBinder(term);
  SmallVector<LinearValue, 3> operands;
  for (Term operand : term->operands())
    operands.push_back(valueOf(operand));
  return applyToLinearValues(term->op(), term->sort(), operands, cases);
}

bool PartialEvaluator::evaluateComparison(Term comparison) {
  LinearValue a = valueOf(comparison->operand(0));
  LinearValue b = valueOf(comparison->operand(1));
  uint64_t splitCount = cases.splitCount;
  bool outcome = comparison->op() == TermOp::Equal ? cases.isEqual(a, b)
                                                   : cases.isAtMost(a.plus(comparison->op() == TermOp::Less), b);
  if (cases.splitCount != splitCount && !state.approximatesMissingThreads &&
      !std::exchange(valueCache[comparison->id()].isUndecided, true))
    undecidedComparisons.push_back(comparison);
  return outcome;
}

void PartialEvaluator::assume(Term condition, bool outcome) {
  TermOp op = condition->op();
  if (cases.isCaseDropped())
    return;
  if (op == TermOp::Not) {
    assume(condition->operand(0), !outcome);
  } else if (op == (outcome ? TermOp::And : TermOp::Or)) {
    for (Term part : condition->operands())
      assume(part, outcome);
  } else if ((op == TermOp::And || op == TermOp::Or) && condition->hasBinders() && mayRequestExtraThread) {
    // Choose one operand directly. Evaluating the earlier operands first could use up the limit on extra threads.
    assume(condition->operand(cases.chooseBranch(std::ssize(condition->operands()))), outcome);
  } else if (op == TermOp::Exists) {
    assumeExists(condition, outcome);
  } else if (holds(condition) != outcome) {
    cases.dropCase();
  }
}

} // namespace tenon
