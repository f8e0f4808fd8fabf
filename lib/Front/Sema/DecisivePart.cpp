//===- DecisivePart.cpp - Why a condition fails ---------------------------===//

#include "ConditionChecker.h"

#include "tenon/Front/Sema/DecisivePart.h"
#include "tenon/IR/Code/Build.h"
#include "tenon/IR/Code/Interpreter.h"
#include "tenon/IR/Code/Rewriter.h"
#include "tenon/IR/Types/ValueText.h"
#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon {

using ir::ExprRef;
using ir::Op;

static void prependIndex(DecisivePart &part, const ir::Variable &variable, const ir::Expr &value) {
  if (!value.constant || variable.name.empty())
    return;
  if (std::string text = variable.name + " = " + textOf(value.type, *value.constant);
      !is_contained(part.indexValueTexts, text))
    part.indexValueTexts.insert(part.indexValueTexts.begin(), text);
}

namespace {

/// Finds the smallest subexpression that explains a condition's value. The `narrow` functions return nothing if no
/// proper subexpression does.
class DecisivePartFinder {
public:
  using OptionalPart = std::optional<DecisivePart>;

  DecisivePartFinder(ConditionEvaluator evaluateCondition, DiagnosticEngine &discardedDiagnostics)
      : conditionEvaluator(evaluateCondition), ignoredDiagnostics(discardedDiagnostics) {}

  DecisivePart evaluateAsOnePart(const ExprRef &e) {
    ExprRef compiled = compileCondition(e, ignoredDiagnostics);
    return {e->range, conditionEvaluator(compiled), compiled};
  }

  DecisivePart find(const ExprRef &e) {
    DecisivePart all = evaluateAsOnePart(e);
    return narrow(*e, all).value_or(all);
  }

private:
  OptionalPart narrow(const ir::Expr &e, const DecisivePart &all) {
    switch (e.op) {
    case Op::Not:
      return narrow(e.operand(0), evaluateAsOnePart(e.operands[0]));
    case Op::And:
    case Op::Or:
      return narrowAndOr(e, all);
    case Op::Forall:
    case Op::Exists:
      return all.value == (e.op == Op::Forall) ? std::nullopt : narrowQuantifier(e);
    case Op::Let:
      return isQuantifierInstance(e)     ? OptionalPart(findInQuantifierInstance(e, e.operands[0]))
             : isBinder(e.operand(1).op) ? narrow(*substitute(e.operands[1], {{e.variable.get(), e.operands[0]}}), all)
                                         : std::nullopt;
    case Op::Call:
      return narrowCall(e, all);
    case Op::Conditional: {
      std::optional<bool> outcome = evaluateAsOnePart(e.operands[0]).value;
      OptionalPart part = outcome ? OptionalPart(find(e.operands[*outcome ? 1 : 2])) : std::nullopt;
      if (part)
        part->explainingCondition = all.explainingCondition;
      return part;
    }
    default:
      return std::nullopt;
    }
  }

  /// Whether an expression is one instance of an expanded quantifier, or a conjunction or disjunction of such
  /// instances.
  static bool isQuantifierInstance(const ir::Expr &e) {
    if (e.op == Op::Let)
      return e.variable->range.isValid();
    return (e.op == Op::And || e.op == Op::Or) && (e.operand(1).op == Op::Let || !e.operand(1).range.isValid()) &&
           isQuantifierInstance(e.operand(1));
  }

  DecisivePart findInQuantifierInstance(const ir::Expr &binder, const ExprRef &value) {
    DecisivePart part = find(substitute(binder.operands[1], {{binder.variable.get(), value}}));
    prependIndex(part, *binder.variable, *evaluateToConstant(value, binder.variable->type));
    return part;
  }

  /// Evaluates an expression to a constant, by binary search over the range of each scalar. An unbounded or undefined
  /// expression is returned unchanged.
  ExprRef evaluateToConstant(const ExprRef &value, DataType type) {
    if (value->constant || !type.isFinite() || type.scalarCount() > tuning::MaxScalarsInExplainedIndex ||
        !evaluateAsOnePart(afterEvaluating(value, ir::boolLiteral(true))).value)
      return value;
    std::vector<Rational> scalars;
    appendScalarValues(value, type, scalars);
    return ir::literal(type, std::move(scalars));
  }

  void appendScalarValues(const ExprRef &value, DataType type, std::vector<Rational> &scalars) {
    if (!type.isScalar()) {
      for (uint32_t part : seq(type.partCount()))
        appendScalarValues(partOf(value, part), type.part(part), scalars);
      return;
    }
    DynamicAPInt low = type.low(), high = type.high();
    while (low < high)
      if (DynamicAPInt middle = low + (high - low) / 2;
          evaluateAsOnePart(binary(Op::LessEqual, ordinalOf(value), ir::number(middle))).value == true)
        high = middle;
      else
        low = middle + 1;
    scalars.emplace_back(low);
  }

  OptionalPart narrowAndOr(const ir::Expr &e, const DecisivePart &all) {
    bool goesOnIf = e.op == Op::And;
    if (all.value == goesOnIf && isQuantifierInstance(e))
      return std::nullopt;
    DecisivePart left = evaluateAsOnePart(e.operands[0]);
    if (all.value != goesOnIf)
      return left.value == goesOnIf ? find(e.operands[1]) : narrow(e.operand(0), left).value_or(left);
    // Both operands were needed for the result. If only one has a decisive subexpression, report that, and treat the
    // other operand as a premise, like `a` in `a ==> b`.
    OptionalPart first = narrow(e.operand(0), left), second = narrow(e.operand(1), evaluateAsOnePart(e.operands[1]));
    if (first && first->indexValueTexts.empty() && (!second || !second->indexValueTexts.empty()))
      first.reset();
    OptionalPart part = first && second ? std::nullopt : first ? first : second;
    if (part)
      part->explainingCondition = all.explainingCondition;
    return part;
  }

  /// Finds the first value of the index that decides a quantifier, by binary search.
  OptionalPart narrowQuantifier(const ir::Expr &e) {
    constexpr int64_t UnboundedIndexSearchRadius = int64_t(1) << 62;
    const ExprRef &domain = e.operands[0];
    auto decides = [&](const ExprRef &values) {
      return evaluateAsOnePart(ir::make({e.op, e.type, {values, e.operands[1]}, e.range, e.variable})).value !=
             (e.op == Op::Forall);
    };
    DataType type = memberType(*domain);
    auto valueAt = [&](const DynamicAPInt &position) {
      return type.isFinite() ? ir::literal(type, type.valueAt(position))
                             : ir::number(position - UnboundedIndexSearchRadius);
    };
    auto upTo = [&](const DynamicAPInt &last) {
      if (domain->op == Op::Span)
        return withOperands(domain, {domain->operands[0], binary(Op::MinOfTwo, domain->operands[1], valueAt(last))});
      std::vector<Rational> flags(DataType::set(type).size());
      std::fill_n(flags.begin(), int64_t(last) + 1, Rational(DynamicAPInt(1)));
      ExprRef first = ir::literal(DataType::set(type), std::move(flags));
      return domain->op == Op::AllValues ? first : binary(Op::Intersection, domain, first);
    };
    if (!evaluateAsOnePart(isInDomain(valueAt(DynamicAPInt(0)), domain)).value)
      return std::nullopt;
    DynamicAPInt low(0), high = type.isFinite() ? type.valueCount() - 1 : DynamicAPInt(UnboundedIndexSearchRadius) * 2;
    while (low < high)
      if (DynamicAPInt middle = (low + high) / 2; decides(upTo(middle)))
        high = middle;
      else
        low = middle + 1;
    return findInQuantifierInstance(e, valueAt(low));
  }

  OptionalPart narrowCall(const ir::Expr &call, const DecisivePart &all) {
    const ir::Stmt &body = *call.function->body;
    if (!all.value || body.children.empty() || body.child(0).kind != ir::Stmt::Kind::Return)
      return std::nullopt;
    ir::Bindings arguments;
    for (auto [parameter, argument] : zip(call.function->parameters, call.operands))
      arguments[parameter.get()] = argument;
    OptionalPart part = narrow(*substitute(body.child(0).value(), arguments), all);
    for (size_t i = call.operands.size(); part && i-- > 0;)
      prependIndex(*part, *call.function->parameters[i], call.operand(i));
    return part;
  }

  ConditionEvaluator conditionEvaluator;
  DiagnosticEngine &ignoredDiagnostics;
};

} // namespace

std::optional<DecisivePart> decisivePartOf(const ObserverModel &observer, SMLoc where, const SystemModel &system,
                                           ConditionEvaluator evaluateCondition) {
  SourceMgr noSources;
  DiagnosticEngine discardedDiagnostics(noSources);
  DecisivePartFinder finder(evaluateCondition, discardedDiagnostics);
  // The instances of an indexed fluent have the same source location, so pick one that holds.
  for (const auto &condition : observer.conditions) {
    ExprRef checked = condition->expression->range.Start == where
                          ? checkCondition(*condition, system, discardedDiagnostics).value
                          : nullptr;
    if (checked && (observer.isInvariant || finder.evaluateAsOnePart(checked).value == true))
      return finder.find(checked);
  }
  return std::nullopt;
}

} // namespace tenon
