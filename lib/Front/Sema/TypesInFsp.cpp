//===- TypesInFsp.cpp - Typed constants in the expressions of FSP ---------===//
//
// FSP's evaluator has no types: `/` rounds a real, bits do not wrap around, and a member of an `enum` equals no number.
// It also evaluates some expressions in components, and its result must not silently differ from that of typed code.
// Where it would, a guard is evaluated as typed code instead, and an index or an argument is rejected.
//
//===----------------------------------------------------------------------===//

#include "ExprChecker.h"

using namespace llvm;

namespace tenon {

namespace {

/// Finds an operator whose result depends on types, which FSP's evaluator ignores.
class TypedOperandFinder {
public:
  enum class Kind { Unknown, Number, EnumMember, Bits, Real };

  explicit TypedOperandFinder(const Analyzer &analyzer) : analyzer(analyzer) {}

  const Expression *find(const Expression &e, size_t known) {
    std::vector<Kind> variables;
    for (auto [slot, variable] : enumerate(analyzer.scope.all())) {
      bool hasValue = slot < std::min(known, analyzer.environment.size());
      variables.push_back(kindOf(hasValue ? analyzer.environment[slot] : variable.example));
    }
    kindOf(e, variables);
    return firstTypeDependentOperator;
  }

private:
  Kind kindOf(const std::optional<Value> &value) const {
    if (!value || value->isNumber())
      return value ? Kind::Number : Kind::Unknown;
    // Each member of an `enum` is a constant that has its own name as its value.
    const Analyzer::Entry *member =
        analyzer.lookupVisible(analyzer.constants, analyzer.model->labels->text(value->label()));
    return member && member->fspValue == *value ? Kind::EnumMember : Kind::Unknown;
  }

  Kind kindOf(const Expression &e, ArrayRef<Kind> variables) {
    switch (e.op) {
    case ExprOp::Constant:
      return e.typed && e.typed->type == DataType::real()                                        ? Kind::Real
             : e.typed && e.typed->type.is(DataType::Kind::Bits) && !analyzer.readsBitsAsNumbers ? Kind::Bits
                                                                                                 : kindOf(e.constant);
    case ExprOp::Variable:
      return e.slot < variables.size() ? variables[e.slot] : Kind::Unknown;
    case ExprOp::Label:
      return Kind::Unknown;
    case ExprOp::SetSize:
      return Kind::Number;
    case ExprOp::SetElement:
      kindOf(*e.lhs, variables);
      return Kind::Unknown;
    case ExprOp::Call:
      return kindOf(*e.lhs,
                    to_vector(map_range(e.arguments, [&](const Expression *one) { return kindOf(*one, variables); })));
    case ExprOp::Conditional:
      kindOf(*e.arguments.front(), variables);
      return std::max(kindOf(*e.lhs, variables), kindOf(*e.rhs, variables));
    default:
      return kindOfResult(e, variables);
    }
  }

  Kind kindOfResult(const Expression &e, ArrayRef<Kind> variables) {
    Kind a = kindOf(*e.lhs, variables), b = e.rhs ? kindOf(*e.rhs, variables) : a;
    auto has = [&](Kind kind) { return a == kind || b == kind; };
    bool isEquality = e.op == ExprOp::Equal || e.op == ExprOp::NotEqual;
    bool mayWrap =
        is_contained({ExprOp::Minus, ExprOp::Add, ExprOp::Subtract, ExprOp::Multiply, ExprOp::ShiftLeft}, e.op);
    if (!firstTypeDependentOperator && ((isEquality && has(Kind::EnumMember) && a != b && !has(Kind::Unknown)) ||
                                        (e.op == ExprOp::Divide && has(Kind::Real)) || (mayWrap && has(Kind::Bits))))
      firstTypeDependentOperator = &e;
    bool isTruth = isEquality || is_contained({ExprOp::Not, ExprOp::Or, ExprOp::And, ExprOp::Less, ExprOp::LessEqual,
                                               ExprOp::Greater, ExprOp::GreaterEqual},
                                              e.op);
    return isTruth ? Kind::Number : std::max({a, b, Kind::Number});
  }

  const Analyzer &analyzer;
  const Expression *firstTypeDependentOperator = nullptr;
};

} // namespace

static bool usesVariableFromSlot(size_t first, const ast::Expr &e, const Scope &scope) {
  return anySubexpression(e, [&](const ast::Expr &part) {
    const auto *name = dyn_cast<ast::NameExpr>(&part);
    Slot slot;
    return name && scope.find(name->name, slot) && slot >= first;
  });
}

static bool namesTypedConstant(const ast::Expr &e, const Analyzer &analyzer) {
  return anySubexpression(e, [&](const ast::Expr &part) {
    const auto *name = dyn_cast<ast::NameExpr>(&part);
    const Analyzer::Entry *constant = name ? analyzer.lookupVisible(analyzer.constants, name->name) : nullptr;
    return constant && constant->hasExactArithmetic;
  });
}

bool Analyzer::refusesTypedOperand(const Expression &e, size_t known) {
  const Expression *found = TypedOperandFinder(*this).find(e, known);
  if (found)
    diagnostics
        .error(e.range, Twine("this is computed as in FSP, where ") +
                            (found->op == ExprOp::Divide ? "`/` rounds a real"
                             : found->op == ExprOp::Equal || found->op == ExprOp::NotEqual
                                 ? "a member of an `enum` equals no number"
                                 : "bits do not wrap around"))
        .note("compute it in the code of a component, or in a constant of its own with a type");
  return found != nullptr;
}

bool Analyzer::refusesIfFspValueDiffers(const ast::Expr &e, const Expression &resolved, size_t known) {
  bool hasTypedOperand = TypedOperandFinder(*this).find(resolved, known) != nullptr;
  if (!hasTypedOperand && !namesTypedConstant(e, *this))
    return false;
  if (usesVariableFromSlot(known, e, scope))
    return refusesTypedOperand(resolved, known);
  Environment values = environment;
  values.resize(std::max<size_t>(values.size(), scope.slotCount()));
  size_t mark = diagnostics.all().size();
  std::optional<int32_t> plain = evaluator.evaluateNumber(resolved, values);
  diagnostics.takeSince(mark);
  if (!hasTypedOperand)
    return plain && !evaluator.evaluateExactly(resolved, values);
  ir::ExprRef data = plain ? evaluateAsComponentCode(e, DataType()) : nullptr;
  return !(data && data->constant->front() == Rational(DynamicAPInt(*plain))) && refusesTypedOperand(resolved, known);
}

bool Analyzer::refusesIfFspLabelDiffers(const ast::LabelElement &label, const LabelPattern &pattern, size_t known) {
  for (auto [written, part] : zip(label.parts, pattern.parts))
    if (isSingleIndex(written) && part.index.kind == IndexPattern::Kind::Expression &&
        refusesIfFspValueDiffers(*written.index.low, *part.index.low, known))
      return true;
  return false;
}

std::optional<Rational> Analyzer::evaluateExactNumber(const ast::Expr &e) {
  auto asInFsp = [&]() -> std::optional<int32_t> {
    unsigned errors = diagnostics.errorCount();
    const Expression *resolved = resolve(e);
    if (diagnostics.errorCount() != errors || refusesTypedOperand(*resolved, scope.size()))
      return std::nullopt;
    std::optional<Value> value = evaluator.evaluateExactly(*resolved, environment);
    // For a label, evaluateNumber() reports that it is not a number.
    return !value              ? std::nullopt
           : value->isNumber() ? value->number()
                               : evaluator.evaluateNumber(*resolved, environment);
  };
  // Try FSP's evaluator first, since it is faster. It also reports the errors if neither evaluator finds a value.
  size_t mark = diagnostics.all().size();
  std::optional<int32_t> number = asInFsp();
  if (!number) {
    diagnostics.takeSince(mark);
    if (ir::ExprRef data = evaluateAsComponentCode(e, DataType()))
      return data->constant->front();
    number = asInFsp();
  }
  return number ? std::optional(Rational(DynamicAPInt(*number))) : std::nullopt;
}

} // namespace tenon
