//===- Interpreter.cpp - Evaluating constant expressions ------------------===//

#include "Attributes.h"
#include "Operators.h"

#include "tenon/IR/Code/Build.h"
#include "tenon/IR/Code/Containers.h"
#include "tenon/IR/Code/Interpreter.h"
#include "tenon/IR/Code/ParametricValues.h"
#include "tenon/Support/Numbers.h"

#include "llvm/ADT/DenseMap.h"

using namespace llvm;

namespace tenon::ir {

namespace {

/// Evaluates expressions and statements at compile time. If the code fails or needs an unknown value, an expression
/// gives null, and a statement gives Kind::Fail.
class Interpreter {
public:
  explicit Interpreter(bool runsAll) : runsAllPureFunctions(runsAll) {}

  ConstantRef compute(const Expr &e) {
    if (e.op == Op::Variable)
      return variableValues.lookup(e.variable.get());
    if (usesParametricContainer(e))
      return nullptr;
    if (isBinder(e.op))
      return e.operand(0).op == Op::Span && e.operand(0).operands.size() == 3 ? nullptr : runBinder(e);
    if (e.op == Op::Do && runsAllPureFunctions)
      return run(*e.body) == Kind::Block ? valueOf(e.operand(0)) : nullptr;
    if (e.name || e.body || e.accessSite ||
        is_contained({Op::Fail, Op::Span, Op::AllValues, Op::Tuple, Op::KeepsSorted, Op::NeedsOrder}, e.op))
      return nullptr;
    SmallVector<ConstantRef, 3> operands;
    for (const ExprRef &operand : e.operands) {
      ConstantRef value = operands.emplace_back(valueOf(*operand));
      if (!value)
        return nullptr;
      if (e.op == Op::Conditional)
        return valueOf(e.operand(isTrue(value->front()) ? 1 : 2));
      if (e.op == Op::Let)
        return evaluateWithBinding(e.variable, value, e.operand(1));
      if ((e.op == Op::And || e.op == Op::Or) && (e.foldsShortCircuit || runsAllPureFunctions) &&
          isTrue(value->front()) == (e.op == Op::Or))
        return value;
    }
    return e.function ? call(*e.function, operands) : applyOperator(e, operands);
  }

  ConstantRef valueOf(const Expr &e) {
    constexpr size_t MaxNodes = 1 << 23; // Subexpressions are shared, so evaluation can take exponential time.
    if (e.constant || (variableValues.empty() && !runsAllPureFunctions))
      return e.constant;
    return ++evaluatedNodeCount > MaxNodes ? nullptr : compute(e);
  }

private:
  using Kind = Stmt::Kind;

  bool exceedsStepLimit() {
    constexpr size_t MaxSteps = 1 << 18;
    return ++stepCount > MaxSteps;
  }

  ConstantRef evaluateWithBinding(const VariableRef &variable, const ConstantRef &value, const Expr &e) {
    ConstantRef outer = std::exchange(variableValues[variable.get()], value), result = valueOf(e);
    variableValues[variable.get()] = outer;
    return result;
  }

  /// Evaluates a binder's domain to a constant one. Returns null if it depends on an unknown value.
  ExprRef evaluateDomain(const ExprRef &domain) {
    auto known = [&](const ExprRef &e) {
      ConstantRef value = valueOf(*e);
      return value ? literal(e->type, *value) : nullptr;
    };
    if (domain->op != Op::Span)
      return domain->op == Op::AllValues ? domain : known(domain);
    ExprRef low = known(domain->operands[0]), high = known(domain->operands[1]);
    return low && high ? binary(Op::Span, low, high) : nullptr;
  }

  ConstantRef runBinder(const Expr &e) {
    ExprRef domain = evaluateDomain(e.operands.front());
    if (!domain)
      return nullptr;
    ExprRef neutral = neutralValueOf(e.op, e.type);
    Expr join{combiningOpOf(e.op), e.type, {neutral, e.operands[1]}};
    ConstantRef whole = neutral->constant;
    forEachPossibleValue(*domain, [&](const ExprRef &value) {
      ConstantRef part = exceedsStepLimit() ? nullptr : evaluateWithBinding(e.variable, value->constant, e.operand(1));
      if (part && e.op == Op::First)
        return (whole = isTrue(part->front()) ? value->constant : whole)->empty();
      whole = part ? applyOperator(join, {whole, part}) : nullptr;
      return whole && (e.op >= Op::Sum || *whole == *neutral->constant);
    });
    return whole;
  }

  ConstantRef call(const Function &function, ArrayRef<ConstantRef> arguments) {
    if (runsAllPureFunctions ? !function.effects.isPure() : function.form() != Function::Form::Formula)
      return nullptr;
    for (auto [parameter, argument] : zip(function.parameters, arguments))
      if (!store(*variableExpr(parameter), argument))
        return nullptr;
    Kind exit = run(*function.body);
    if (!function.resultType)
      return exit == Kind::Fail ? nullptr : number(0)->constant;
    return exit == Kind::Return && function.resultType->containsValue(*returnValue) ? returnValue : nullptr;
  }

  bool store(const Expr &place, const ConstantRef &value, bool isChecked = true) {
    if (!value || (isChecked && !storedType(place).containsValue(*value)))
      return false;
    if (place.op == Op::Variable) {
      variableValues[place.variable.get()] = value;
      return true;
    }
    if (!valueOf(place))
      return false;
    if (needsExpansion(place))
      return store(*expansionOf(place).value, value);
    uint32_t part = place.op == Op::Member ? place.field : int64_t(valueOf(place.operand(1))->front().numerator);
    std::vector<Rational> whole = *valueOf(place.operand(0));
    llvm::copy(*value, whole.begin() + place.operand(0).type.offsetOf(part));
    return store(place.operand(0), literal(place.operand(0).type, std::move(whole))->constant);
  }

  /// Returns the value that a statement assigns to its target.
  ConstantRef assignedValueOf(const Stmt &s) {
    if (s.operands.empty())
      return literalNearestZero(storedType(*s.target))->constant;
    if (s.kind != Kind::Insert && s.kind != Kind::Remove)
      return valueOf(*(s.kind == Kind::Update ? binary(s.op, s.target, s.value()) : s.value()));
    if (s.target->type.isSequence())
      return valueOf(*withMemberChanged(s.target, s.value(), s.kind == Kind::Insert));
    ExprRef changed = binary(s.kind == Kind::Insert ? Op::Union : Op::Difference, s.target,
                             make({Op::SetOf, s.target->type, s.operands}));
    return valueOf(
        *(s.kind == Kind::Insert ? changed : conditionalOf(binary(Op::In, s.value(), s.target), changed, s.target)));
  }

  Kind runLoop(const Stmt &loop) {
    for (bool tests = loop.kind == Kind::While;; tests = true) {
      ConstantRef continues = valueOf(*(tests ? loop.child(0).value() : boolLiteral(true)));
      if (!continues || !isTrue(continues->front()))
        return continues ? Kind::Block : Kind::Fail;
      Kind exit = run(loop.child(1));
      if (exit == Kind::Block || exit == Kind::Continue)
        exit = run(loop.child(2));
      if (exit != Kind::Block)
        return exit == Kind::Break ? Kind::Block : exit;
    }
  }

  Kind runSwitch(const Stmt &s) {
    if (!store(*s.target, valueOf(*s.value())))
      return Kind::Fail;
    for (const StmtRef &one : s.children)
      if (ConstantRef holds = valueOf(*one->value()); holds && isTrue(holds->front())) {
        Kind exit = run(one->child(0));
        return exit == Kind::Break ? Kind::Block : exit;
      }
    return Kind::Fail;
  }

  /// Runs a statement. Returns the kind of jump that leaves it, or Block if it completes normally.
  Kind run(const Stmt &s) {
    switch (exceedsStepLimit() ? Kind::Fail : s.kind) {
    case Kind::Block:
    case Kind::Atomic:
      for (const StmtRef &child : s.children)
        if (Kind exit = run(*child); exit != Kind::Block)
          return exit;
      return Kind::Block;
    case Kind::Declare:
    case Kind::Assign:
    case Kind::Store:
    case Kind::Update:
    case Kind::Insert:
    case Kind::Remove:
      return store(*s.target, assignedValueOf(s), /*isChecked=*/s.kind != Kind::Store) ? Kind::Block : Kind::Fail;
    case Kind::Evaluate:
    case Kind::Assert: {
      ConstantRef value = valueOf(*s.value());
      return value && (s.kind == Kind::Evaluate || isTrue(value->front())) ? Kind::Block : Kind::Fail;
    }
    case Kind::If: {
      ConstantRef outcome = valueOf(*s.child(0).value());
      return outcome ? run(s.child(isTrue(outcome->front()) ? 1 : 2)) : Kind::Fail;
    }
    case Kind::While:
    case Kind::DoWhile:
      return runLoop(s);
    case Kind::Switch:
      return runSwitch(s);
    case Kind::Return:
      returnValue = s.operands.empty() ? nullptr : valueOf(*s.value());
      return returnValue || s.operands.empty() ? Kind::Return : Kind::Fail;
    default:
      return s.kind == Kind::Break || s.kind == Kind::Continue ? s.kind : Kind::Fail;
    }
  }

  bool runsAllPureFunctions;
  DenseMap<const Variable *, ConstantRef> variableValues;
  ConstantRef returnValue;
  size_t stepCount = 0, evaluatedNodeCount = 0;
};

} // namespace

ConstantRef constantOf(const Expr &e) {
  return Interpreter(/*runsAll=*/false).compute(e);
}

ConstantRef computeConstant(const Expr &e) {
  return Interpreter(/*runsAll=*/true).valueOf(e);
}

void forEachPossibleValue(const Expr &domain, function_ref<bool(const ExprRef &)> visit) {
  DataType type = memberType(domain);
  for (DynamicAPInt position(0), count = capacityOf(domain).value_or(position); position < count; ++position)
    if (!domain.constant || isTrue((*domain.constant)[static_cast<int64_t>(position)]))
      if (!visit(literal(type, type.valueAt(position))))
        return;
}

ExprRef isInDomain(const ExprRef &value, const ExprRef &domain) {
  if (domain->op != Op::Span)
    return domain->op == Op::AllValues ? boolLiteral(true) : binary(Op::In, value, domain);
  return binary(Op::BitAnd, binary(Op::LessEqual, domain->operands[0], value),
                binary(Op::LessEqual, value, domain->operands[1]));
}

} // namespace tenon::ir
