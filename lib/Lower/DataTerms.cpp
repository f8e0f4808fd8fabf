//===- DataTerms.cpp ------------------------------------------------------===//

#include "DataTerms.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"

using namespace tenon;

ProgramVariable tenon::variableOf(std::string name, const DataType &type) {
  ProgramVariable variable;
  variable.name = std::move(name);
  variable.sort = sortOf(type);
  variable.enumeration = type.named;
  if (type.hasBounds()) {
    variable.low = Rational(type.low);
    variable.high = Rational(type.high);
  }
  return variable;
}

/// An operator's range goes from its first operand to its last, and theirs leave out the parentheses around them.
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

DefinedTerm DataTerms::lower(const DataExpr &expression) {
  auto known = done.find(&expression);
  if (known != done.end())
    return known->second;
  DefinedTerm result;
  switch (expression.op) {
  case DataOp::Constant:
    result = {terms.number(sortOf(expression.type), expression.constant), terms.boolean(true)};
    break;
  case DataOp::Variable:
  case DataOp::Element:
    result = lowerVariable(expression);
    break;
  case DataOp::And:
  case DataOp::Or:
  case DataOp::Conditional:
    result = lowerLazily(expression);
    break;
  default:
    result = lowerOperator(expression);
    break;
  }
  done[&expression] = result;
  return result;
}

std::vector<FailureCauses::Cause> DataTerms::namedFailures(const DataExpr &expression) {
  std::vector<FailureCauses::Cause> causes;
  Term defined = lower(expression).defined;
  if (defined == terms.boolean(true))
    return causes;
  for (llvm::StringRef failure : failures) {
    DataTerms lenient(terms, variables, idOf);
    lenient.ignoredFailure = failure;
    if (Term otherwise = lenient.lower(expression).defined; otherwise != defined) {
      causes.emplace_back().condition = terms.andOf({otherwise, terms.notOf(defined)});
      causes.back().detail = failure;
    }
  }
  return causes;
}

Term DataTerms::isInside(Term index, const Sort &array) {
  Term length = terms.number(Sort::integer(), llvm::DynamicAPInt(static_cast<int64_t>(array.length)));
  return terms.andOf({terms.lessEqual(terms.integer(0), index), terms.less(index, length)});
}

DefinedTerm DataTerms::lowerVariable(const DataExpr &expression) {
  VariableId id = idOf(expression.variable);
  Term variable = terms.variable(id, variables[id].sort);
  if (expression.op == DataOp::Variable)
    return {variable, terms.boolean(true)};
  DefinedTerm index = lower(expression.operand(0));
  return {terms.select(variable, index.value), terms.andOf({index.defined, isInside(index.value, variable->sort())})};
}

DefinedTerm DataTerms::lowerLazily(const DataExpr &expression) {
  DefinedTerm first = lower(expression.operand(0)), second = lower(expression.operand(1));
  auto after = [&](Term condition, Term defined) { return terms.orOf({terms.notOf(condition), defined}); };
  if (expression.op == DataOp::And)
    return {terms.andOf({first.value, second.value}), terms.andOf({first.defined, after(first.value, second.defined)})};
  if (expression.op == DataOp::Or)
    return {terms.orOf({first.value, second.value}),
            terms.andOf({first.defined, after(terms.notOf(first.value), second.defined)})};
  DefinedTerm third = lower(expression.operand(2));
  return {
      terms.ifThenElse(first.value, second.value, third.value),
      terms.andOf({first.defined, after(first.value, second.defined), after(terms.notOf(first.value), third.defined)})};
}

DefinedTerm DataTerms::lowerOperator(const DataExpr &expression) {
  llvm::SmallVector<Term, 2> values, conditions;
  for (const DataExprRef &operand : expression.operands) {
    DefinedTerm lowered = lower(*operand);
    values.push_back(lowered.value);
    conditions.push_back(lowered.defined);
  }
  bool isNamed = !expression.failure.empty();
  if (isNamed && !llvm::is_contained(failures, expression.failure))
    failures.push_back(expression.failure);
  if (isNamed ? expression.failure != ignoredFailure
              : expression.op == DataOp::Divide || expression.op == DataOp::Remainder)
    conditions.push_back(terms.notEqual(values[1], terms.number(values[1]->sort(), {})));
  return {apply(expression, values), terms.andOf(conditions)};
}

Term DataTerms::apply(const DataExpr &expression, llvm::ArrayRef<Term> operands) {
  Term a = operands[0], b = operands.back();
  Sort sort = sortOf(expression.type);
  switch (expression.op) {
  case DataOp::Aggregate: {
    Term array = terms.fill(a, operands.size());
    for (size_t i = 1; i < operands.size(); ++i)
      if (operands[i] != a)
        array = terms.store(array, terms.integer(static_cast<int64_t>(i)), operands[i]);
    return array;
  }
  case DataOp::NotEqual:
    return terms.notEqual(a, b);
  case DataOp::Greater:
    return terms.less(b, a);
  case DataOp::GreaterEqual:
    return terms.lessEqual(b, a);
  case DataOp::Subtract:
    return terms.subtract(a, b);
  case DataOp::BitOr:
  case DataOp::BitAnd:
  case DataOp::BitXor:
    if (sort.kind == SortKind::Bool)
      return expression.op == DataOp::BitXor
                 ? terms.notEqual(a, b)
                 : terms.make(expression.op == DataOp::BitOr ? TermOp::Or : TermOp::And, operands, sort);
    [[fallthrough]];
  default:
    return terms.make(*termOpOf(expression.op), operands, sort);
  }
}
