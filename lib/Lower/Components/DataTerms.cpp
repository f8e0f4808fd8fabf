//===- DataTerms.cpp ------------------------------------------------------===//

#include "DataTerms.h"

#include "../Steps/AtomicSteps.h"

#include "tenon/Core/Program/ArrayTerms.h"
#include "tenon/Core/Program/OrderMarks.h"
#include "tenon/IR/Code/Interpreter.h"
#include "tenon/IR/Code/ParametricValues.h"
#include "tenon/IR/Code/Walk.h"
#include "tenon/IR/Code/Zeros.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"

using namespace tenon;

ProgramVariable tenon::programVariableOfType(std::string name, const DataType &type) {
  ProgramVariable variable;
  variable.name = std::move(name);
  variable.sort = sortOf(type);
  variable.elementType = type.innermostElement();
  if (variable.elementType.isRangeOrEnum()) {
    variable.low = Rational(variable.elementType.low());
    variable.high = Rational(variable.elementType.high());
  }
  return variable;
}

bool tenon::checkLoopsAreBounded(const ir::Expr &condition, DiagnosticEngine &diagnostics) {
  if (!condition.effects.has(ir::Effects::HasLoops))
    return true;
  std::vector<ProgramVariable> variables;
  llvm::DenseMap<const ir::Variable *, VariableId> ids;
  walk(condition, {.expression = [&](const ir::Expr &e) {
         if (e.variable && ids.try_emplace(e.variable.get(), variables.size()).second)
           variables.push_back(programVariableOfType({}, e.variable->type));
       }});
  TermContext terms;
  ExprToTermTranslator expressions(terms, variables,
                                   [&](const ir::Variable &variable) { return ids.lookup(&variable); });
  if (condition.op == ir::Op::Tuple)
    for (const ir::ExprRef &part : condition.operands)
      expressions.lower(*part);
  else
    expressions.lower(condition);
  if (expressions.unboundedLoopError)
    diagnostics.add(*expressions.unboundedLoopError);
  return !expressions.unboundedLoopError;
}

/// Adds missing parentheses at both ends. The source range of `(a + b) * c` starts at `a`, and so omits the first one.
static std::string withBalancedParentheses(const std::string &text) {
  size_t open = 0, unopened = 0;
  for (llvm::StringRef rest = text; !rest.empty();
       rest = rest.starts_with("/*") ? rest.drop_front(2).split("*/").second : rest.drop_front())
    if (rest.front() == '(')
      ++open;
    else if (rest.front() == ')' && open > 0)
      --open;
    else if (rest.front() == ')')
      ++unopened;
  return std::string(unopened, '(') + text + std::string(open, ')');
}

std::string tenon::sourceText(llvm::SMRange range) {
  if (!range.isValid())
    return {};
  llvm::StringRef text(range.Start.getPointer(),
                       static_cast<size_t>(range.End.getPointer() - range.Start.getPointer()));
  llvm::SmallVector<llvm::StringRef, 8> words;
  for (llvm::StringRef line : llvm::split(text, '\n'))
    llvm::SplitString(line.split("//").first, words);
  return withBalancedParentheses(llvm::join(words, " "));
}

DefinedTerm ExprToTermTranslator::lower(const ir::Expr &e) {
  if (strictTranslator && !e.mayFail)
    return {strictTranslator->lower(e).value, terms.boolean(true)};
  if (auto known = loweredTermCache.find(&e); known != loweredTermCache.end())
    return known->second;
  DefinedTerm result = lowerUncached(e);
  if (omitsRedundantBoundsChecks ? !e.mayFail : e.op == ir::Op::CannotFail || !result.defined)
    result.defined = terms.boolean(true);
  loweredTermCache[&e] = result;
  return result;
}

DefinedTerm ExprToTermTranslator::lowerUncached(const ir::Expr &e) {
  if (e.constant && e.type.isArray() && ir::isAllZero(e.constant))
    return {terms.fill(terms.number(sortOf(e.type.element()), {}), e.type.size())};
  if (e.constant)
    return {constantOf(terms, {sortOf(e.type), *e.constant})};
  if (isBinder(e.op))
    return lowerBinder(e);
  switch (e.op) {
  case ir::Op::Variable:
    return {termOf(*e.variable)};
  case ir::Op::And:
  case ir::Op::Or:
  case ir::Op::Conditional:
    return lowerShortCircuit(e);
  case ir::Op::Succeeds:
    return {lower(e.operand(0)).defined};
  case ir::Op::KeepsSorted:
    return {termOfMark(OrderMark::SortsMembers, terms)};
  case ir::Op::NeedsOrder:
    return {termOfMark(OrderMark::NeedsSortedMembers, terms)};
  case ir::Op::Fail:
    return {terms.number(sortOf(e.type), {}), registerFailure(e.failureMessage, terms.boolean(false))};
  case ir::Op::RecordAccess: {
    SharedAccess access{e.accessSite, e.isWrite(), terms.boolean(true), lower(e.offset()).value};
    accessCache[&e] = {access};
    return {terms.boolean(true), terms.boolean(true)};
  }
  case ir::Op::Do:
    return lowerStatementExpression(e);
  default:
    return lowerOperator(e);
  }
}

DefinedTerm ExprToTermTranslator::lowerStatementExpression(const ir::Expr &e) {
  assert(e.operand(0).op == ir::Op::Variable && "the layout asks for whole columns of the result");
  const ir::Variable *column = e.operand(0).variable.get();
  BodyEvaluation &body = (strictTranslator ? strictTranslator->evaluatedBodyCache : evaluatedBodyCache)[e.body.get()];
  if (!body.finalValueOfVariable.contains(column))
    body = evaluateStatementExpression(e, *this);
  DefinedTerm result{body.finalValueOfVariable.lookup(column), body.defined};
  if (!body.sharedReads.empty())
    accessCache[&e] = body.sharedReads;
  for (const FailureCauses::Cause &cause : body.failureCauses.causes) {
    llvm::StringRef why = cause.kind == FailureCauses::Kind::OutOfRange  ? "a value in a function is out of range"
                          : cause.kind == FailureCauses::Kind::Assertion ? "an assertion in a function fails"
                                                                         : cause.detail;
    result.defined =
        terms.orOf({result.defined, terms.andOf({registerFailure(why, terms.boolean(false)), cause.condition})});
  }
  return result;
}

Term ExprToTermTranslator::registerFailure(llvm::StringRef failure, Term defined) {
  if (failure.empty())
    return defined;
  if (!llvm::is_contained(failureMessages, failure))
    failureMessages.push_back(failure);
  return failure == ignoredFailure ? terms.boolean(true) : defined;
}

std::vector<FailureCauses::Cause> ExprToTermTranslator::failureCausesOf(const ir::Expr &expression) {
  std::vector<FailureCauses::Cause> causes;
  Term defined = lower(expression).defined;
  if (defined == terms.boolean(true))
    return causes;
  for (llvm::StringRef failure : failureMessages) {
    ExprToTermTranslator lenient(terms, variables, idOf);
    lenient.ignoredFailure = failure;
    lenient.strictTranslator = this;
    if (Term otherwise = lenient.lower(expression).defined; otherwise != defined) {
      causes.emplace_back().condition = terms.andOf({otherwise, terms.notOf(defined)});
      causes.back().detail = failure;
    }
  }
  return causes;
}

Term ExprToTermTranslator::indexInBoundsCondition(Term index, const Sort &array) {
  Term length = terms.number(Sort::integer(), llvm::DynamicAPInt(static_cast<int64_t>(array.length)));
  return terms.andOf({terms.lessEqual(terms.integer(0), index), terms.less(index, length)});
}

Term ExprToTermTranslator::indexInBoundsCondition(Term index, DataType array) {
  return ir::isParametricContainer(array) ? terms.boolean(true) : indexInBoundsCondition(index, sortOf(array));
}

Term ExprToTermTranslator::inParametricRangeCondition(Term value, DataType range) {
  Term last = terms.add(termOf(*ir::sizeSymbol()), terms.integer(range.parametricOffset().value_or(0)));
  return terms.andOf(
      {terms.lessEqual(terms.number(Sort::integer(), range.low()), value), terms.lessEqual(value, last)});
}

Term ExprToTermTranslator::termOf(const ir::Variable &variable) {
  DataType type = variable.type;
  if (variable.storage != ir::Storage::Bound)
    return terms.variable(idOf(variable), sortOf(type));
  return type.isRangeOrEnum() ? terms.index(variable.firstColumnId, type.low(), type.high())
                              : terms.index(variable.firstColumnId, std::nullopt, std::nullopt);
}

DefinedTerm ExprToTermTranslator::lowerBinder(const ir::Expr &e) {
  const ir::Expr &span = e.domain();
  DefinedTerm low = lower(span.low()), high = lower(span.high()), counts = lower(span.filter()),
              body = lower(e.binderBody());
  Term index = termOf(*e.variable), always = terms.boolean(true);
  auto over = [&](TermOp op, Term filter, Term value, Term otherwise = nullptr) {
    return terms.bind(op, index, low.value, high.value, filter, value, otherwise);
  };
  if (e.op == ir::Op::Tabulate) // The layout pass adds the failure checks of a Tabulate separately.
    return {terms.tabulate(index, e.type.size(), body.value), always};
  Term value = nullptr, stops = terms.boolean(false);
  if (e.op >= ir::Op::Sum) {
    value = over(e.op == ir::Op::Sum   ? TermOp::Sum
                 : e.op == ir::Op::Min ? TermOp::Minimum
                                       : TermOp::Maximum,
                 counts.value, body.value);
  } else {
    stops = e.op == ir::Op::Exists ? body.value : terms.notOf(body.value);
    value = over(TermOp::Exists, counts.value, stops);
    value = e.op == ir::Op::Exists ? value : terms.notOf(value);
  }
  Term fails = terms.notOf(body.defined);
  Term isBodyDefined =
      body.defined == always ? always
      : e.op >= ir::Op::Sum
          ? terms.notOf(over(TermOp::Exists, counts.value, fails))
          : over(TermOp::First, terms.andOf({counts.value, terms.orOf({fails, stops})}), body.defined, always);
  // If the binder ranges over a set, a failure of that set is already in `low.defined`. Only the filter of a Min or Max
  // can fail on its own.
  Term isFilterDefined =
      e.op > ir::Op::Sum ? terms.notOf(over(TermOp::Exists, always, terms.notOf(counts.defined))) : always;
  return {value, terms.andOf({low.defined, high.defined, isFilterDefined, isBodyDefined})};
}

DefinedTerm ExprToTermTranslator::lowerShortCircuit(const ir::Expr &expression) {
  DefinedTerm first = lower(expression.operand(0)), second = lower(expression.operand(1));
  auto after = [&](Term condition, Term defined) { return terms.orOf({terms.notOf(condition), defined}); };
  if (expression.op == ir::Op::And)
    return {terms.andOf({first.value, second.value}), terms.andOf({first.defined, after(first.value, second.defined)})};
  if (expression.op == ir::Op::Or)
    return {terms.orOf({first.value, second.value}),
            terms.andOf({first.defined, after(terms.notOf(first.value), second.defined)})};
  DefinedTerm third = lower(expression.operand(2));
  return {
      terms.ifThenElse(first.value, second.value, third.value),
      terms.andOf({first.defined, after(first.value, second.defined), after(terms.notOf(first.value), third.defined)})};
}

DefinedTerm ExprToTermTranslator::lowerOperator(const ir::Expr &expression) {
  llvm::SmallVector<Term, 2> values, conditions;
  for (const ir::ExprRef &operand : expression.operands) {
    DefinedTerm lowered = lower(*operand);
    values.push_back(lowered.value);
    conditions.push_back(lowered.defined);
  }
  if (expression.op == ir::Op::Element)
    conditions.push_back(indexInBoundsCondition(values[1], expression.operand(0).type));
  else if (expression.op == ir::Op::Divide || expression.op == ir::Op::Remainder)
    conditions.push_back(terms.notEqual(values[1], terms.number(values[1]->sort(), {})));
  else if (operatorMayFail(expression)) // A shift or a power needs a nonnegative count.
    conditions.push_back(terms.lessEqual(terms.integer(0), values[1]));
  return {applyOperator(expression, values), terms.andOf(conditions)};
}

/// Lowers a shift or a power. With a constant count, uses a form that all engines support, such as a product.
Term ExprToTermTranslator::applyShiftOrPower(const ir::Expr &e, Term base, Term count) {
  const Sort &sort = base->sort();
  llvm::DynamicAPInt known = isConstant(count) ? count->constant().numerator : llvm::DynamicAPInt(-1);
  if (e.op == ir::Op::Power && known >= 0 && known <= tuning::MaxExponentLoweredToProduct) {
    Term product = known == 0 ? terms.number(sort, llvm::DynamicAPInt(1)) : base;
    for (int64_t i = 1; known > i; ++i)
      product = terms.multiply(product, base);
    return product;
  }
  if (e.op != ir::Op::Power && known >= 0 && sort.kind == SortKind::Bits)
    count = terms.number(sort, std::min(known, e.type.high()));
  else if (e.op == ir::Op::ShiftLeft && known >= 0 && known <= ir::MaxConstantExponent)
    return terms.multiply(base, terms.number(sort, powerOfTwo(static_cast<int64_t>(known))));
  return terms.make(*termOpOf(e.op), {base, count}, sort);
}

Term ExprToTermTranslator::applyOperator(const ir::Expr &expression, llvm::ArrayRef<Term> operands) {
  Term a = operands[0], b = operands.back();
  Sort sort = sortOf(expression.type);
  switch (expression.op) {
  case ir::Op::Aggregate:
    return arrayOfElements(operands, terms);
  case ir::Op::Fill:
    return terms.fill(a, sort.length);
  case ir::Op::Copy:
    return terms.make(TermOp::Copy, operands, sort);
  case ir::Op::Element:
    return terms.select(a, b);
  case ir::Op::AfterEvaluating:
  case ir::Op::CannotFail:
  case ir::Op::ToEnum:
    return b;
  case ir::Op::ToInt:
    return a->sort().kind == SortKind::Bool   ? terms.ifThenElse(a, terms.integer(1), terms.integer(0))
           : a->sort().kind == SortKind::Bits ? terms.make(TermOp::BitsToInt, a, sort)
                                              : a;
  case ir::Op::ShiftLeft:
  case ir::Op::ShiftRight:
  case ir::Op::Power:
    return applyShiftOrPower(expression, a, b);
  case ir::Op::NotEqual:
    return terms.notEqual(a, b);
  case ir::Op::Greater:
    return terms.less(b, a);
  case ir::Op::GreaterEqual:
    return terms.lessEqual(b, a);
  case ir::Op::Subtract:
    return terms.subtract(a, b);
  case ir::Op::BitOr:
  case ir::Op::BitAnd:
  case ir::Op::BitXor:
    if (sort.kind == SortKind::Bool)
      return expression.op == ir::Op::BitXor
                 ? terms.notEqual(a, b)
                 : terms.make(expression.op == ir::Op::BitOr ? TermOp::Or : TermOp::And, operands, sort);
    [[fallthrough]];
  default:
    return terms.make(*termOpOf(expression.op), operands, sort);
  }
}
