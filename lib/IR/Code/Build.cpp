//===- Build.cpp - Building IR nodes --------------------------------------===//

#include "Attributes.h"

#include "tenon/IR/Code/Build.h"
#include "tenon/IR/Code/Containers.h"
#include "tenon/IR/Code/Interpreter.h"
#include "tenon/IR/Code/ParametricValues.h"
#include "tenon/IR/Code/Walk.h"
#include "tenon/IR/Code/Zeros.h"

using namespace llvm;

namespace tenon::ir {

ExprRef make(Expr e) {
  e.type = e.type.valueType();
  if (e.op != Op::Constant)
    e.constant = constantOf(e);
  e.bounds = boundsOf(e);
  e.effects = effectsOf(e);
  e.mayFail = !e.constant && e.op != Op::CannotFail && e.op != Op::Succeeds &&
              (operatorMayFail(e) || any_of(e.operands, std::mem_fn(&Expr::mayFail)));
  return std::make_shared<const Expr>(std::move(e));
}

StmtRef make(Stmt s) {
  llvm::erase(s.children, nullptr);
  s.effects = effectsOf(s);
  return std::make_shared<const Stmt>(std::move(s));
}

FunctionRef make(Function function) {
  function.effects.add(effectsOf(function));
  return std::make_shared<const Function>(std::move(function));
}

std::shared_ptr<Variable> newVariable(StringRef name, DataType type, Storage storage, SMRange range) {
  return std::make_shared<Variable>(Variable{
      name.str(), type, storage, range, storage == Storage::Scratch ? literalNearestZero(type)->constant : nullptr});
}

ExprRef literal(DataType type, std::vector<Rational> value, SMRange range) {
  return make(Expr{.type = type, .range = range, .constant = constantWith(std::move(value))});
}

ExprRef number(const DynamicAPInt &value, SMRange range) {
  return literal({}, {Rational(value)}, range);
}

ExprRef number(int64_t value) {
  return number(DynamicAPInt(value));
}

ExprRef boolLiteral(bool value, SMRange range) {
  return literal(DataType::boolean(), {Rational(DynamicAPInt(value))}, range);
}

ExprRef literalNearestZero(DataType type) {
  if (allowsAllZeroValue(type))
    return make(Expr{.type = type, .constant = zeros(type.scalarCount())});
  return literal(type, type.valueNearestZero());
}

ExprRef variableExpr(const VariableRef &variable, SMRange range) {
  return make({Op::Variable, variable->type, {}, range, variable});
}

ExprRef newTemporaryExpr(StringRef name, DataType type, SMRange range) {
  return variableExpr(newVariable(name, type, Storage::Temporary, range), range);
}

ExprRef newScratchExpr(DataType type, SMRange range) {
  return variableExpr(newVariable("_value", type, Storage::Scratch, range), range);
}

ExprRef elementOf(const ExprRef &array, const ExprRef &index) {
  return make({Op::Element, array->type.element(), {array, index}, array->range});
}

ExprRef memberOf(const ExprRef &record, uint32_t field) {
  return make({Op::Member, record->type.part(field), {record}, record->range, nullptr, field});
}

ExprRef partOf(const ExprRef &whole, uint32_t part) {
  if (whole->type.hasFields())
    return memberOf(whole, part);
  return make({Op::Element, whole->type.part(part), {whole, number(part)}, whole->range});
}

ExprRef binary(Op op, const ExprRef &a, const ExprRef &b, SMRange range) {
  return make({op, isComparison(op) || op == Op::In ? DataType::boolean() : a->type, {a, b}, range});
}

ExprRef let(const VariableRef &variable, const ExprRef &value, const ExprRef &body) {
  return make({Op::Let, body->type, {value, body}, body->range, variable});
}

ExprRef failingExpr(DataType type, StringRef why) {
  return make(Expr{.op = Op::Fail, .type = type, .failureMessage = why});
}

ExprRef withSourceRange(const ExprRef &e, SMRange range) {
  if (e->range.Start == range.Start && e->range.End == range.End)
    return e;
  auto copy = std::make_shared<Expr>(*e);
  copy->range = range;
  return copy;
}

ExprRef withOperands(const ExprRef &e, std::vector<ExprRef> operands) {
  if (operands == e->operands)
    return e;
  Expr copy = *e;
  copy.operands = std::move(operands);
  return make(std::move(copy));
}

ExprRef ordinalOf(const ExprRef &scalar) {
  return scalar->type == DataType() ? scalar : make({Op::ToInt, {}, {scalar}, scalar->range});
}

/// Converts an int to bits, or returns null if that is not allowed. The conversion descends into the arms of `?:` and
/// the operand of `~` or `<<`.
static ExprRef numberAsBits(const ExprRef &e, DataType type) {
  if (e->constant && type.containsValue(*e->constant))
    return make({Op::ToBits, type, {e}, e->range});
  if (e->op == Op::Conditional || e->op == Op::Complement || (e->op == Op::ShiftLeft && !e->constant)) {
    Expr copy = *e;
    copy.type = type;
    MutableArrayRef<ExprRef> operands = copy.operands;
    for (ExprRef &operand : e->op == Op::Conditional ? operands.drop_front() : operands.take_front())
      operand = numberAsBits(operand, type);
    if (!is_contained(operands, nullptr))
      return make(std::move(copy));
  }
  // An expression that uses only the variables of quantifiers converts like a constant. Its range is checked at run
  // time, since a guard may exclude the values that do not fit.
  if (e->constant || e->effects.accessCount != 0 || e->effects.has(Effects::ReadsOwnVariable) ||
      mentionsVariable(*e, [](const Variable &variable) { return variable.storage != Storage::Bound; }))
    return nullptr;
  return conditionalOf(isWithin(e, DataType::range(type.low(), type.high())), make({Op::ToBits, type, {e}, e->range}),
                       failingExpr(type));
}

ExprRef converted(const ExprRef &e, DataType type) {
  if (e->type == type.valueType())
    return e;
  if (!e->type.isScalar() || !type.isScalar())
    return convertedContainer(e, type);
  if (e->type != DataType())
    return nullptr;
  if (type.is(DataType::Kind::Real))
    return make({Op::ToReal, type, {e}, e->range});
  return type.is(DataType::Kind::Bits) ? numberAsBits(e, type) : nullptr;
}

ExprRef negation(const ExprRef &condition) {
  static constexpr std::pair<Op, Op> Opposites[] = {
      {Op::Equal, Op::NotEqual}, {Op::Less, Op::GreaterEqual}, {Op::Greater, Op::LessEqual}};
  if (condition->op == Op::Not)
    return condition->operands.front();
  for (auto [one, other] : Opposites)
    if ((condition->op == one || condition->op == other) && !condition->operand(0).type.isContainer())
      return make({condition->op == one ? other : one, condition->type, condition->operands, condition->range});
  return make({Op::Not, condition->type, {condition}, condition->range});
}

ExprRef foldIfConstant(const ExprRef &e) {
  return e->constant && e->op != Op::Constant ? make(Expr{.type = e->type, .range = e->range, .constant = e->constant})
                                              : e;
}

ExprRef bothOf(const ExprRef &a, const ExprRef &b) {
  return a->isConstantBool(false) || b->isConstantBool(true) ? a : a->isConstantBool(true) ? b : binary(Op::And, a, b);
}

ExprRef eitherOf(const ExprRef &a, const ExprRef &b) {
  return a->isConstantBool(true) || b->isConstantBool(false) ? a : a->isConstantBool(false) ? b : binary(Op::Or, a, b);
}

ExprRef conditionalOf(const ExprRef &condition, const ExprRef &a, const ExprRef &b) {
  if (condition->constant)
    return condition->isConstantBool(true) ? a : b;
  return make({Op::Conditional, a->type, {condition, a, b}, a->range});
}

ExprRef afterEvaluating(const ExprRef &earlier, const ExprRef &value) {
  return earlier->constant ? value : make({Op::AfterEvaluating, value->type, {earlier, value}, value->range});
}

ExprRef isWithin(const ExprRef &value, DataType range) {
  if (isKnownToFit(*value, range))
    return boolLiteral(true);
  return bothOf(binary(Op::LessEqual, number(range.low()), value), binary(Op::LessEqual, value, lastValueOf(range)));
}

ExprRef joinAsBalancedTree(ArrayRef<ExprRef> parts, function_ref<ExprRef(const ExprRef &, const ExprRef &)> join) {
  size_t half = parts.size() / 2;
  return half == 0
             ? parts.front()
             : join(joinAsBalancedTree(parts.take_front(half), join), joinAsBalancedTree(parts.drop_front(half), join));
}

ExprRef neutralValueOf(Op binder, DataType type) {
  if (binder == Op::UnionOver)
    return literalNearestZero(type);
  return binder == Op::Sum ? number(0) : binder > Op::Sum ? literal({}, {}) : boolLiteral(binder == Op::Forall);
}

bool shortCircuits(Op binder, const Expr &instance) {
  return binder < Op::Sum && instance.isConstantBool(binder == Op::Exists);
}

ExprRef joinUnrolledBinder(Op binder, ArrayRef<ExprRef> instances, SMRange range, DataType type) {
  if (binder == Op::UnionOver)
    return withSourceRange(
        instances.empty() ? literalNearestZero(type) : converted(joinAsBalancedTree(instances, unionOf), type), range);
  ExprRef neutral = neutralValueOf(binder);
  std::vector<ExprRef> parts;
  copy_if(instances, std::back_inserter(parts),
          [&](const ExprRef &part) { return !part->constant || *part->constant != *neutral->constant; });
  // With fewer than two parts, add the neutral value. The result is then a new node, so that setting its source range
  // leaves that of the only part unchanged.
  parts.insert(parts.begin(), parts.size() < 2 ? 1 : 0, neutral);
  return withSourceRange(joinAsBalancedTree(parts,
                                            [&](const ExprRef &a, const ExprRef &b) {
                                              return make(Expr{.op = combiningOpOf(binder),
                                                               .type = a->type,
                                                               .operands = {a, b},
                                                               .foldsShortCircuit = binder < Op::Sum});
                                            }),
                         range);
}

StmtRef compoundStmt(Stmt::Kind kind, SMRange range, std::vector<StmtRef> children) {
  return make({kind, range, std::move(children)});
}

StmtRef block(SMRange range, std::vector<StmtRef> children) {
  return compoundStmt(Stmt::Kind::Block, range, std::move(children));
}

StmtRef atomic(SMRange range, std::vector<StmtRef> children, StringRef remark) {
  return make(Stmt{.kind = Stmt::Kind::Atomic, .range = range, .children = std::move(children), .traceRemark = remark});
}

StmtRef simpleStmt(Stmt::Kind kind, SMRange range, const ExprRef &target, const ExprRef &value) {
  return make({kind, range, {}, std::vector(value ? 1 : 0, value), target});
}

StmtRef assign(const ExprRef &target, const ExprRef &value, SMRange range) {
  return simpleStmt(Stmt::Kind::Assign, range, target, value);
}

StmtRef assume(const ExprRef &condition) {
  return simpleStmt(Stmt::Kind::Assume, condition->range, nullptr, condition);
}

StmtRef ifElse(SMRange range, const ExprRef &condition, const StmtRef &whenTrue, const StmtRef &whenFalse) {
  return compoundStmt(Stmt::Kind::If, range,
                      {simpleStmt(Stmt::Kind::Test, range, nullptr, condition), whenTrue, whenFalse});
}

StmtRef withHeadInFirstStep(SMRange range, const StmtRef &head, const StmtRef &body, bool isWithinStep) {
  if (isWithinStep)
    return block(range, {head, body});
  StmtRef first = compoundStmt(Stmt::Kind::Prelude, range, {atomic(range, {head})});
  return compoundStmt(Stmt::Kind::ConfinedSelect, range, {block(range, {first, body})});
}

StmtRef withChildren(const StmtRef &s, std::vector<StmtRef> children) {
  Stmt copy = *s;
  copy.children = std::move(children);
  return make(std::move(copy));
}

} // namespace tenon::ir
