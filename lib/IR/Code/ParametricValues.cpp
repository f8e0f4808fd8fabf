//===- ParametricValues.cpp - Values that depend on a symbolic N ----------===//

#include "tenon/IR/Code/ParametricValues.h"

#include "tenon/IR/Code/Rewriter.h"
#include "tenon/IR/Code/Walk.h"

#include "llvm/ADT/DenseSet.h"

using namespace llvm;

namespace tenon::ir {

/// Creates the variable for N or a thread's position. The IDs of these symbols are far apart, because a renamed bound
/// variable takes the next ID after the free ones in its term, and must not collide with another symbol.
static VariableRef newSymbol(StringRef name, uint32_t rank) {
  constexpr uint32_t First = 1 << 29, Distance = 1 << 24;
  std::shared_ptr<Variable> symbol = newVariable(name, DataType(), Storage::Bound);
  symbol->firstColumnId = First + rank * Distance;
  return symbol;
}

static ArrayRef<VariableRef> allSymbols() {
  // The symbols are never destroyed, because other threads may still use them when the process ends.
  static const auto &all =
      *new std::array{newSymbol("N", 0), newSymbol("position", 1), newSymbol("first", 2), newSymbol("second", 3)};
  return all;
}

const VariableRef &sizeSymbol() {
  return allSymbols()[0];
}

const VariableRef &positionSymbol() {
  return allSymbols()[1];
}

const VariableRef &partnerPositionSymbol(unsigned side) {
  return allSymbols()[2 + side];
}

bool isSymbol(const Variable &variable) {
  return any_of(allSymbols(), [&](const VariableRef &symbol) { return symbol.get() == &variable; });
}

bool usesParametricContainer(const Expr &e) {
  return isParametricContainer(e.type) ||
         any_of(e.operands, [](const ExprRef &operand) { return isParametricContainer(operand->type); });
}

int64_t sizeOffsetOf(DataType type) {
  DataType range = type.isSet() ? type.element() : type.isArray() ? type.index() : type;
  return range.parametricOffset().value_or(0) - int64_t(range.low()) + 1;
}

DataType parametricPositionsOf(DataType type) {
  return DataType::parametricRange(0, sizeOffsetOf(type) - 1);
}

ExprRef plusConstant(const ExprRef &e, int64_t offset) {
  return offset == 0 ? e : foldIfConstant(binary(Op::Add, e, number(offset), e->range));
}

ExprRef lastValueOf(DataType range) {
  std::optional<int64_t> offset = range.parametricOffset();
  return offset ? plusConstant(variableExpr(sizeSymbol()), *offset) : number(range.high());
}

ExprRef spanOf(DataType range) {
  return binary(Op::Span, number(range.low()), lastValueOf(range));
}

static std::optional<int64_t> smallConstantOf(const Expr &e) {
  constexpr int64_t Limit = 1 << 16;
  bool isSmall = e.type == DataType() && e.constant && !e.constant->empty() && abs(e.constantInteger()) <= Limit;
  return isSmall ? std::optional(int64_t(e.constantInteger())) : std::nullopt;
}

std::optional<int64_t> constantOffsetFrom(const ExprRef &e, const Variable &variable) {
  if (e->op == Op::Variable)
    return e->variable.get() == &variable ? std::optional<int64_t>(0) : std::nullopt;
  if (e->op == Op::Let && !e->mayFail)
    return constantOffsetFrom(substitute(e->operands[1], {{e->variable.get(), e->operands[0]}}), variable);
  if (e->op != Op::Add && e->op != Op::Subtract)
    return std::nullopt;
  bool isReversed = e->op == Op::Add && e->operand(0).constant;
  std::optional<int64_t> inner = constantOffsetFrom(e->operands[isReversed], variable),
                         more = smallConstantOf(e->operand(!isReversed));
  if (!inner || !more)
    return std::nullopt;
  return e->op == Op::Add ? *inner + *more : *inner - *more;
}

std::optional<DataType> parametricRangeOf(const ExprRef &low, const ExprRef &high) {
  std::optional<int64_t> first = smallConstantOf(*low), offset = constantOffsetFrom(high, *sizeSymbol());
  return first && offset ? std::optional(DataType::parametricRange(*first, *offset)) : std::nullopt;
}

std::vector<VariableRef> freeVariablesOf(const Expr &e) {
  std::vector<VariableRef> all;
  DenseSet<const Variable *> seen;
  auto note = [&](const Expr &part) { // The walk visits a binder before the uses of its variable.
    if (part.variable && seen.insert(part.variable.get()).second && part.op == Op::Variable &&
        !isSymbol(*part.variable))
      all.push_back(part.variable);
    for (const VariableRef &parameter : part.function ? ArrayRef(part.function->parameters) : ArrayRef<VariableRef>())
      seen.insert(parameter.get());
  };
  auto noteDeclaration = [&](const Stmt &s) {
    if (s.kind == Stmt::Kind::Declare || s.kind == Stmt::Kind::Choose)
      seen.insert(s.target->variable.get());
  };
  walk(e, {noteDeclaration, note, /*entersCalls=*/true});
  return all;
}

bool dependsOnSymbols(const Expr &e) {
  bool found = false;
  auto note = [&](const Expr &part) {
    found |= storedType(part).isParametric() || (part.variable && isSymbol(*part.variable));
  };
  walk(e, {.expression = note, .entersCalls = true});
  return found;
}

bool foldingKeepsAllOperands(const Expr &e) {
  return (e.op >= Op::Or && e.op <= Op::Power && !e.foldsShortCircuit) ||
         is_contained({Op::Element,    Op::Member,  Op::Aggregate,  Op::Fill,   Op::SetOf,
                       Op::ToInt,      Op::ToBits,  Op::ToEnum,     Op::Negate, Op::Not,
                       Op::Complement, Op::In,      Op::Size,       Op::Union,  Op::Intersection,
                       Op::Difference, Op::Convert, Op::CannotFail, Op::Let,    Op::AfterEvaluating,
                       Op::Call,       Op::Invoke},
                      e.op);
}

/// Returns true if, for a concrete N, this node is folded to a constant when its operands are, unless it fails.
static bool foldsForConcreteN(const Expr &e) {
  if (e.op == Op::And || e.op == Op::Or) // Folding needs the second operand even if the first decides.
    return !e.operand(1).mayFail;
  return e.constant || is_contained({Op::Variable, Op::Conditional, Op::Fail}, e.op) || foldingKeepsAllOperands(e);
}

/// Returns true for the set of all values of a parametric range, which is a constant for each concrete N.
static bool isSetOfWholeRange(const Expr &e) {
  return e.op == Op::UnionOver && !e.domain().effects.has(Effects::HasBinders) && !e.domain().mayFail &&
         e.variable->type.isParametric() && e.binderBody().op == Op::SetOf && e.binderBody().operands.size() == 1 &&
         e.binderBody().operand(0).variable == e.variable;
}

bool dependsOnlyOnSymbols(const Expr &e) {
  if (e.constant || (e.effects.kinds & ~(Effects::HasCalls | Effects::HasBinders)) != 0 || !freeVariablesOf(e).empty())
    return false;
  bool isFolded = true;
  walk(e, {.expression = [&](const Expr &part) { isFolded &= foldsForConcreteN(part); }, .entersCalls = true});
  return (isFolded || isSetOfWholeRange(e)) && dependsOnSymbols(e);
}

bool staysIn32Bits(const ExprRef &e) {
  const DynamicAPInt million(1'000'000);
  DataType ofSymbols = DataType::range(-million, million),
           ofIndices =
               DataType::range(DynamicAPInt(INT32_MIN / IndexHeadroom), DynamicAPInt(INT32_MAX / IndexHeadroom));
  std::vector<VariableRef> variables = freeVariablesOf(*e);
  append_range(variables, allSymbols());
  Bindings bounded;
  for (const VariableRef &variable : variables)
    bounded[variable.get()] =
        variableExpr(newVariable({}, isSymbol(*variable) ? ofSymbols : ofIndices, Storage::Bound));
  return isKnownToFit(*substitute(e, bounded), DataType::range(DynamicAPInt(INT32_MIN), DynamicAPInt(INT32_MAX)));
}

} // namespace tenon::ir
