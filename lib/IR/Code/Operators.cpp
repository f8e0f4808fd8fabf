//===- Operators.cpp - Operators on constants -----------------------------===//

#include "Operators.h"

#include "tenon/IR/Code/Build.h"
#include "tenon/IR/Code/Containers.h"
#include "tenon/IR/Code/Interpreter.h"
#include "tenon/IR/Code/Zeros.h"
#include "tenon/Support/Numbers.h"

using namespace llvm;

namespace tenon::ir {

std::optional<TermOp> termOpOf(Op op) {
  static constexpr std::pair<Op, TermOp> Same[] = {{Op::ToReal, TermOp::IntToReal},
                                                   {Op::ToBits, TermOp::IntToBits},
                                                   {Op::Negate, TermOp::Negate},
                                                   {Op::Not, TermOp::Not},
                                                   {Op::Complement, TermOp::BitNot},
                                                   {Op::Or, TermOp::Or},
                                                   {Op::And, TermOp::And},
                                                   {Op::BitOr, TermOp::BitOr},
                                                   {Op::BitXor, TermOp::BitXor},
                                                   {Op::BitAnd, TermOp::BitAnd},
                                                   {Op::Equal, TermOp::Equal},
                                                   {Op::Less, TermOp::Less},
                                                   {Op::LessEqual, TermOp::LessEqual},
                                                   {Op::ShiftLeft, TermOp::ShiftLeft},
                                                   {Op::ShiftRight, TermOp::ShiftRight},
                                                   {Op::Add, TermOp::Add},
                                                   {Op::Multiply, TermOp::Multiply},
                                                   {Op::Divide, TermOp::Divide},
                                                   {Op::Remainder, TermOp::Remainder},
                                                   {Op::Power, TermOp::Power}};
  const auto *found = find_if(Same, [&](const auto &pair) { return pair.first == op; });
  return found == std::end(Same) ? std::nullopt : std::optional(found->second);
}

static ConstantRef constantFrom(ArrayRef<Rational> scalars) {
  return std::make_shared<const std::vector<Rational>>(scalars.vec());
}

static ConstantRef integerConstant(int64_t value) {
  return constantFrom(Rational(DynamicAPInt(value)));
}

/// Compares two constants scalar by scalar. That orders scalars by value, and sets of flags by inclusion.
static bool compareConstants(Op op, ArrayRef<Rational> a, ArrayRef<Rational> b) {
  if (op == Op::Equal || op == Op::NotEqual)
    return (a == b) == (op == Op::Equal);
  if (op == Op::Greater || op == Op::GreaterEqual)
    std::swap(a, b);
  return equal(a, b, [](const Rational &x, const Rational &y) { return !(y < x); }) &&
         (op == Op::LessEqual || op == Op::GreaterEqual || a != b);
}

/// Computes a power without the size limit that applyScalar() imposes at run time.
static Rational constantPower(Rational base, int64_t exponent) {
  Rational result(DynamicAPInt(1));
  for (; exponent != 0; exponent /= 2) {
    if (exponent % 2 != 0)
      result = result * base;
    if (exponent > 1)
      base = base * base;
  }
  return result;
}

static ConstantRef applyToNumbers(const Expr &e, const Rational &a, Rational b) {
  bool counts = e.op == Op::ShiftLeft || e.op == Op::ShiftRight || e.op == Op::Power;
  if (counts ? b.numerator < 0 : (e.op == Op::Divide || e.op == Op::Remainder) && b.numerator == 0)
    return nullptr;
  if (counts && b.numerator > MaxConstantExponent) {
    bool staysSmall = e.op == Op::Power ? abs(a.numerator) <= 1 && a.denominator == 1 : e.type.is(DataType::Kind::Bits);
    if (!staysSmall)
      return nullptr;
    b = b.numerator % 2 + (MaxConstantExponent - 2);
  }
  if (counts && e.op != Op::ShiftRight && !e.type.is(DataType::Kind::Bits))
    return constantFrom(e.op == Op::Power ? constantPower(a, int64_t(b.numerator))
                                          : a * powerOfTwo(int64_t(b.numerator)));
  if (e.op == Op::Subtract)
    b = -b;
  return constantFrom(applyScalar(termOpOf(e.op).value_or(TermOp::Add), sortOf(e.type), {&a, &b}));
}

static ConstantRef buildCompoundConstant(const Expr &e, ArrayRef<ConstantRef> operands) {
  std::vector<Rational> scalars(e.op == Op::SetOf ? e.type.size() : 0);
  for (uint32_t copy = 0; copy < (e.op == Op::Fill ? e.type.size() : 1); ++copy)
    for (const ConstantRef &operand : operands)
      if (e.op != Op::SetOf)
        append_range(scalars, *operand);
      else if (std::optional<DynamicAPInt> position = e.type.element().positionOf(*operand))
        scalars[static_cast<int64_t>(*position)] = DynamicAPInt(1);
      else
        return nullptr;
  return constantFrom(scalars);
}

static ConstantRef applyExpansion(Expr e, ArrayRef<ConstantRef> operands) {
  for (auto [operand, value] : zip(e.operands, operands))
    operand = make(Expr{.type = operand->type, .constant = value});
  Expansion expansion = expansionOf(e);
  return !expansion.precondition || expansion.precondition->isConstantBool(true) ? computeConstant(*expansion.value)
                                                                                 : nullptr;
}

/// Evaluates a Copy. Returns null if a range is out of bounds, which happens only in the expansion of a failing
/// operator.
static ConstantRef applyCopy(const Expr &e, ArrayRef<ConstantRef> operands) {
  const DynamicAPInt &at = operands[1]->front().numerator, &count = operands[2]->front().numerator,
                     from = at + operands[4]->front().numerator;
  if (count <= 0)
    return operands.front();
  if (at < 0 || at + count > int64_t(e.type.size()) || from < 0 || from + count > int64_t(e.operand(3).type.size()))
    return nullptr;
  auto width = static_cast<int64_t>(e.type.element().scalarCount());
  std::vector<Rational> scalars = *operands.front();
  std::copy_n(operands[3]->begin() + int64_t(from) * width, int64_t(count) * width,
              scalars.begin() + int64_t(at) * width);
  return constantFrom(scalars);
}

ConstantRef applyOperator(const Expr &e, ArrayRef<ConstantRef> operands) {
  if (needsExpansion(e))
    return applyExpansion(e, operands);
  if (e.op == Op::Aggregate || e.op == Op::Fill || e.op == Op::SetOf)
    return buildCompoundConstant(e, operands);
  ArrayRef<Rational> a = *operands.front(), b = *operands.back();
  if (isComparison(e.op))
    return integerConstant(compareConstants(e.op, a, b));
  switch (e.op) {
  case Op::Element:
    if (b.front().numerator < 0 || b.front().numerator >= int64_t(e.operand(0).type.size()))
      return nullptr;
    return constantFrom(a.slice(e.operand(0).type.offsetOf(int64_t(b.front().numerator)), e.type.scalarCount()));
  case Op::Member:
    if (!e.type.isScalar() && isAllZero(operands.front()))
      return zeros(e.type.scalarCount());
    return constantFrom(a.slice(e.operand(0).type.offsetOf(e.field), e.type.scalarCount()));
  case Op::Copy:
    return applyCopy(e, operands);
  case Op::ToInt:
  case Op::ToEnum:
  case Op::AfterEvaluating:
  case Op::CannotFail:
    return operands.back();
  case Op::Succeeds:
    return integerConstant(true);
  case Op::HasValue:
    return integerConstant(!a.empty());
  case Op::RequireValue:
    return a.empty() ? nullptr : operands.front();
  case Op::MinOfTwo:
  case Op::MaxOfTwo:
    return b.empty() || (!a.empty() && (a.front() < b.front()) == (e.op == Op::MinOfTwo)) ? operands.front()
                                                                                          : operands.back();
  case Op::In: {
    std::optional<DynamicAPInt> position = e.operand(1).type.element().positionOf(a);
    return integerConstant(position && isTrue(b[static_cast<int64_t>(*position)]));
  }
  case Op::Size:
    return integerConstant(count_if(a, isTrue));
  case Op::Union:
  case Op::Intersection:
  case Op::Difference: {
    std::vector<Rational> flags;
    for (auto [x, y] : zip(a, b))
      flags.emplace_back(DynamicAPInt(e.op == Op::Union ? isTrue(x) || isTrue(y)
                                                        : isTrue(x) && isTrue(y) == (e.op == Op::Intersection)));
    return constantFrom(flags);
  }
  default:
    return applyToNumbers(e, a.front(), b.front());
  }
}

} // namespace tenon::ir
