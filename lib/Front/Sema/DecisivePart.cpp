//===- DecisivePart.cpp - Why a condition fails ---------------------------===//

#include "ConditionChecker.h"

#include "tenon/Front/Sema/DecisivePart.h"
#include "tenon/IR/Code/Build.h"
#include "tenon/IR/Code/Interpreter.h"
#include "tenon/IR/Code/Rewriter.h"
#include "tenon/IR/Types/ValueText.h"

using namespace llvm;

namespace tenon {

using ir::ExprRef;
using ir::Op;

static void prependIndex(DecisivePart &part, const ir::Variable &variable, const ir::Expr &value) {
  if (!value.constant || variable.name.empty())
    return;
  if (std::string text = variable.name + " = " + textOf(value.type, *value.constant); !is_contained(part.indices, text))
    part.indices.insert(part.indices.begin(), text);
}

namespace {

/// Finds the smallest subexpression that explains a condition's value. The `narrow` functions return nothing if no proper subexpression does.
class PartFinder {
public:
  using Part = std::optional<DecisivePart>;

  PartFinder(ConditionEvaluator judge, DiagnosticEngine &unheard) : judge(judge), unheard(unheard) {}

  DecisivePart whole(const ExprRef &e) {
    ExprRef compiled = compileCondition(e, unheard);
    return {e->range, judge(compiled), compiled};
  }

  DecisivePart find(const ExprRef &e) {
    DecisivePart all = whole(e);
    return narrow(*e, all).value_or(all);
  }

private:
  Part narrow(const ir::Expr &e, const DecisivePart &all) {
    switch (e.op) {
    case Op::Not:
      return narrow(e.operand(0), whole(e.operands[0]));
    case Op::And:
    case Op::Or:
      return narrowJunction(e, all);
    case Op::Forall:
    case Op::Exists:
      return all.value == (e.op == Op::Forall) ? std::nullopt : narrowQuantifier(e);
    case Op::Let:
      return isInstance(e)               ? Part(instanceOf(e, e.operands[0]))
             : isBinder(e.operand(1).op) ? narrow(*substitute(e.operands[1], {{e.variable.get(), e.operands[0]}}), all)
                                         : std::nullopt;
    case Op::Call:
      return narrowCall(e, all);
    case Op::Conditional: {
      std::optional<bool> outcome = whole(e.operands[0]).value;
      Part part = outcome ? Part(find(e.operands[*outcome ? 1 : 2])) : std::nullopt;
      if (part)
        part->context = all.context;
      return part;
    }
    default:
      return std::nullopt;
    }
  }

  /// Whether an expression is one instance of an expanded quantifier, or a conjunction or disjunction of such
  /// instances.
  static bool isInstance(const ir::Expr &e) {
    if (e.op == Op::Let)
      return e.variable->range.isValid();
    return (e.op == Op::And || e.op == Op::Or) && (e.operand(1).op == Op::Let || !e.operand(1).range.isValid()) &&
           isInstance(e.operand(1));
  }

  DecisivePart instanceOf(const ir::Expr &binder, const ExprRef &value) {
    DecisivePart part = find(substitute(binder.operands[1], {{binder.variable.get(), value}}));
    prependIndex(part, *binder.variable, *asConstant(value, binder.variable->type));
    return part;
  }

  /// Evaluates an expression to a constant, by binary search over the range of each scalar. An unbounded or undefined
  /// expression is returned unchanged.
  ExprRef asConstant(const ExprRef &value, DataType type) {
    constexpr uint64_t FewScalars = 64;
    if (value->constant || !type.isFinite() || type.scalarCount() > FewScalars ||
        !whole(after(value, ir::truth(true))).value)
      return value;
    std::vector<Rational> scalars;
    addScalars(value, type, scalars);
    return ir::literal(type, std::move(scalars));
  }

  void addScalars(const ExprRef &value, DataType type, std::vector<Rational> &scalars) {
    if (!type.isScalar()) {
      for (uint32_t part : seq(type.partCount()))
        addScalars(partOf(value, part), type.part(part), scalars);
      return;
    }
    DynamicAPInt low = type.low(), high = type.high();
    while (low < high)
      if (DynamicAPInt middle = low + (high - low) / 2;
          whole(binary(Op::LessEqual, ordinalOf(value), ir::number(middle))).value == true)
        high = middle;
      else
        low = middle + 1;
    scalars.emplace_back(low);
  }

  Part narrowJunction(const ir::Expr &e, const DecisivePart &all) {
    bool goesOnIf = e.op == Op::And;
    if (all.value == goesOnIf && isInstance(e))
      return std::nullopt;
    DecisivePart left = whole(e.operands[0]);
    if (all.value != goesOnIf)
      return left.value == goesOnIf ? find(e.operands[1]) : narrow(e.operand(0), left).value_or(left);
    // Both operands were needed for the result. If only one has a decisive subexpression, report that, and treat the other operand as a premise, like `a` in `a ==> b`.
    Part first = narrow(e.operand(0), left), second = narrow(e.operand(1), whole(e.operands[1]));
    if (first && first->indices.empty() && (!second || !second->indices.empty()))
      first.reset();
    Part part = first && second ? std::nullopt : first ? first : second;
    if (part)
      part->context = all.context;
    return part;
  }

  /// Finds the first value of the index that decides a quantifier, by binary search.
  Part narrowQuantifier(const ir::Expr &e) {
    constexpr int64_t Far = int64_t(1) << 62;
    const ExprRef &domain = e.operands[0];
    auto decides = [&](const ExprRef &values) {
      return whole(ir::make({e.op, e.type, {values, e.operands[1]}, e.range, e.variable})).value !=
             (e.op == Op::Forall);
    };
    DataType type = memberType(*domain);
    auto valueAt = [&](const DynamicAPInt &position) {
      return type.isFinite() ? ir::literal(type, type.valueAt(position)) : ir::number(position - Far);
    };
    auto upTo = [&](const DynamicAPInt &last) {
      if (domain->op == Op::Span)
        return withOperands(domain, {domain->operands[0], binary(Op::Lesser, domain->operands[1], valueAt(last))});
      std::vector<Rational> flags(DataType::set(type).size());
      std::fill_n(flags.begin(), int64_t(last) + 1, Rational(DynamicAPInt(1)));
      ExprRef first = ir::literal(DataType::set(type), std::move(flags));
      return domain->op == Op::Every ? first : binary(Op::Intersection, domain, first);
    };
    if (!whole(isInDomain(valueAt(DynamicAPInt(0)), domain)).value)
      return std::nullopt;
    DynamicAPInt low(0), high = type.isFinite() ? type.valueCount() - 1 : DynamicAPInt(Far) * 2;
    while (low < high)
      if (DynamicAPInt middle = (low + high) / 2; decides(upTo(middle)))
        high = middle;
      else
        low = middle + 1;
    return instanceOf(e, valueAt(low));
  }

  Part narrowCall(const ir::Expr &call, const DecisivePart &all) {
    const ir::Stmt &body = *call.function->body;
    if (!all.value || body.children.empty() || body.child(0).kind != ir::Stmt::Kind::Return)
      return std::nullopt;
    ir::Bindings arguments;
    for (auto [parameter, argument] : zip(call.function->parameters, call.operands))
      arguments[parameter.get()] = argument;
    Part part = narrow(*substitute(body.child(0).value(), arguments), all);
    for (size_t i = call.operands.size(); part && i-- > 0;)
      prependIndex(*part, *call.function->parameters[i], call.operand(i));
    return part;
  }

  ConditionEvaluator judge;
  DiagnosticEngine &unheard;
};

} // namespace

std::optional<DecisivePart> decisivePartOf(const ObserverModel &observer, SMLoc where, const SystemModel &system,
                                           ConditionEvaluator judge) {
  SourceMgr noSources;
  DiagnosticEngine unheard(noSources);
  PartFinder finder(judge, unheard);
  // The instances of an indexed fluent have the same source location, so pick one that holds.
  for (const auto &condition : observer.conditions) {
    ExprRef checked =
        condition->expression->range.Start == where ? checkCondition(*condition, system, unheard).value : nullptr;
    if (checked && (observer.isInvariant || finder.whole(checked).value == true))
      return finder.find(checked);
  }
  return std::nullopt;
}

} // namespace tenon
