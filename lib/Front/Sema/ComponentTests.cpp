//===- ComponentTests.cpp - Conditions that take steps --------------------===//
//
// In a condition with several accesses, the operators that can stop early become control. So `a && b` is two steps, and
// keeps no value between them.
//
//===----------------------------------------------------------------------===//

#include "ComponentElaborator.h"
#include "DataValues.h"

#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon {

std::optional<bool> ComponentElaborator::outcomeOf(const Statement &test) {
  bool isKnown =
      test.kind == Statement::Kind::Test && !test.before && !test.action.body && test.condition->isConstant();
  return isKnown ? std::optional(test.condition->constant.numerator != 0) : std::nullopt;
}

bool ComponentElaborator::alwaysGives(bool outcome, const DataExprRef &condition) {
  if (!condition)
    return false;
  if (condition->op == DataOp::Not)
    return alwaysGives(!outcome, condition->operands.front());
  auto gives = [&](const DataExprRef &operand) { return alwaysGives(outcome, operand); };
  if (condition->op == DataOp::And || condition->op == DataOp::Or)
    return outcome == (condition->op == DataOp::And) ? all_of(condition->operands, gives)
                                                     : any_of(condition->operands, gives);
  return isSurely(outcome, condition);
}

bool ComponentElaborator::alwaysGives(bool outcome, const StatementRef &test) {
  if (!test)
    return false;
  auto gives = [&](const StatementRef &part) { return alwaysGives(outcome, part); };
  if (test->kind == Statement::Kind::All || test->kind == Statement::Kind::Any)
    return outcome == (test->kind == Statement::Kind::All) ? all_of(test->children, gives)
                                                           : any_of(test->children, gives);
  return test->kind == Statement::Kind::Test && alwaysGives(outcome, test->condition);
}

void ComponentElaborator::setTest(Statement &statement, const StatementRef &test) {
  const Statement *last = test.get();
  while (last->kind != Statement::Kind::Test)
    last = last->children.back().get();
  statement.condition = last->condition;
  if (last == test.get() && !test->before)
    statement.action = test->action;
  else
    statement.test = test;
}

/// The same steps with another condition, which the source has at `range`.
static StatementRef withCondition(const Statement &test, const DataExprRef &condition, SMRange range) {
  auto result = std::make_shared<Statement>(test);
  result->range = result->action.range = range;
  result->condition = DataTyper::placed(condition, range);
  return result;
}

static StatementRef constantTest(bool outcome, SMRange range) {
  return withCondition(*makeStatement(Statement::Kind::Test, range), DataTyper::constantBool(outcome, range), range);
}

/// onlyIf() puts such a statement in the place of an operand that a constant leaves out.
static bool doesNothing(const StatementRef &part) {
  const DataAction &action = part->action;
  return action.kind == DataAction::Kind::Assign && action.target.variable >= FirstTemporary &&
         action.target.type.kind == DataType::Kind::Bool && action.value->isConstant();
}

StatementRef ComponentElaborator::singleTest(const ast::Expr &e, const Twine &what) {
  std::shared_ptr<Statement> result = makeStatement(Statement::Kind::Test, e.range);
  Prelude made = preludeOf(e.range, &e, Use::Local, [&] { result->condition = typer.condition(e, what); });
  if (result->condition && result->condition->isConstant() && all_of(made.parts, doesNothing))
    made.parts.clear();
  if (!isAtomic && !made.parts.empty())
    result->before = makeStatement(Statement::Kind::Prelude, e.range, std::exchange(made.parts, {}));
  if (!made.parts.empty() || (made.usesShared && !isAtomic && result->condition && !result->condition->isConstant()))
    result->action = makeAtomic(e.range, made.parts);
  return result->condition ? result : nullptr;
}

StatementRef ComponentElaborator::junctionTest(const ast::BinaryExpr &e, const Twine &what) {
  bool needsAll = e.op == ast::BinaryOperator::And;
  StatementRef lhs = test(*e.lhs, what);
  std::optional<bool> known = lhs ? outcomeOf(*lhs) : std::nullopt;
  if (known == !needsAll && !typer.quantified.empty())
    return lhs;
  SaveAndRestore deferred(typer.defersFailures, typer.defersFailures || alwaysGives(!needsAll, lhs));
  StatementRef rhs = test(*e.rhs, what);
  if (!lhs || !rhs)
    return nullptr;
  if (known == needsAll)
    return rhs;
  return makeStatement(needsAll ? Statement::Kind::All : Statement::Kind::Any, e.range, {lhs, rhs});
}

StatementRef ComponentElaborator::quantifierTest(const ast::QuantifierExpr &e, const Twine &what) {
  std::vector<StatementRef> parts;
  bool good = typer.forEachInstance(e, e.indices, [&] {
    StatementRef part = test(*e.operand, what);
    if (part && outcomeOf(*part) == e.isUniversal())
      return true;
    parts.push_back(part);
    return part && !outcomeOf(*part);
  });
  if (!good || (!parts.empty() && !parts.back()))
    return nullptr;
  if (parts.empty() || (parts.size() == 1 && outcomeOf(*parts.front())))
    return constantTest(parts.empty() == e.isUniversal(), e.range);
  return makeStatement(e.isUniversal() ? Statement::Kind::All : Statement::Kind::Any, e.range, std::move(parts));
}

StatementRef ComponentElaborator::test(const ast::Expr &e, const Twine &what) {
  const ast::Expr *inner = &e;
  bool isNegated = false;
  while (isa<ast::ParenExpr>(inner) ||
         (isa<ast::UnaryExpr>(inner) && cast<ast::UnaryExpr>(inner)->op == ast::UnaryOperator::Not)) {
    isNegated ^= isa<ast::UnaryExpr>(inner);
    inner = operandsOf(*inner).front();
  }
  const auto *binary = dyn_cast<ast::BinaryExpr>(inner);
  bool isJunction = binary && (binary->op == ast::BinaryOperator::And || binary->op == ast::BinaryOperator::Or);
  const auto *quantifier = dyn_cast<ast::QuantifierExpr>(inner);
  bool isChain = quantifier && !quantifier->isAggregate() &&
                 none_of(quantifier->indices, std::mem_fn(&ast::IndexSpec::setVariable));
  if (isAtomic || (!isJunction && !isChain) || accessCount(inner) <= (followsAccess ? 0 : 1))
    return singleTest(e, what);
  SaveAndRestore several(followsAccess, true);
  StatementRef parts =
      isJunction ? junctionTest(*binary, what) : quantifierTest(*cast<ast::QuantifierExpr>(inner), what);
  if (!parts || inner == &e)
    return parts;
  if (parts->kind == Statement::Kind::Test)
    return withCondition(*parts, isNegated ? DataTyper::negation(parts->condition) : parts->condition, e.range);
  return makeStatement(isNegated ? Statement::Kind::Not : Statement::Kind::All, e.range, {parts});
}

} // namespace tenon
