//===- ParametricEvaluator.cpp - Evaluating FSP with a symbolic N ---------===//

#include "tenon/Front/Sema/ParametricEvaluator.h"

#include "tenon/IR/Code/Rewriter.h"
#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon {

using ir::ExprRef;

static ExprRef isNotZero(const ExprRef &number) {
  return number->op == ir::Op::ToInt && number->operand(0).type == DataType::boolean()
             ? number->operands[0]
             : ir::binary(ir::Op::NotEqual, number, ir::number(0));
}

ExprRef ParametricEvaluator::evaluateNumber(const Expression &e, const ParametricEnvironment &env) {
  ParametricValue value = evaluate(e, env);
  if (!value.symbolic && value.concreteValue.isLabel())
    parametric.passContext.reportUnsupported(e.range, "a label meets a number that depends on " +
                                                          parametric.passContext.sizeConstantName);
  return value.asIntExpression();
}

ExprRef ParametricEvaluator::evaluateCondition(const Expression &e, const ParametricEnvironment &env) {
  return isNotZero(evaluateNumber(e, env));
}

ParametricValue ParametricEvaluator::evaluate(const Expression &e, const ParametricEnvironment &env) {
  switch (e.op) {
  case ExprOp::Constant:
    if (e.typed && !e.typed->constant)
      return {.symbolic = ordinalOf(ir::make(*e.typed))};
    return {concreteEvaluator.evaluate(e, {}).value_or(0)};
  case ExprOp::Variable:
    return env[e.slot];
  case ExprOp::Label:
  case ExprOp::SetSize:
  case ExprOp::SetElement:
    return evaluateLabelOperator(e, env);
  case ExprOp::Conditional: {
    ExprRef test = evaluateCondition(*e.arguments.front(), env);
    if (test->constant)
      return evaluate(test->isConstantBool(true) ? *e.lhs : *e.rhs, env);
    return {.symbolic = conditionalOf(test, evaluateNumber(*e.lhs, env), evaluateNumber(*e.rhs, env))};
  }
  case ExprOp::Call: {
    ParametricEnvironment inner(e.slot);
    for (auto [argument, value] : zip(e.arguments, inner))
      value = evaluate(*argument, env);
    return evaluate(*e.lhs, inner);
  }
  default:
    return evaluateOperator(e, env);
  }
}

ParametricValue ParametricEvaluator::evaluateLabelOperator(const Expression &e, const ParametricEnvironment &env) {
  std::vector<GuardedLabel> all = e.label ? expand(*e.label, env) : expand(*e.set, env);
  ExprRef position = e.op == ExprOp::SetElement ? evaluateNumber(*e.lhs, env) : ir::number(0);
  bool isFixed = none_of(
      all, [&](const GuardedLabel &one) { return parametric.memberIndexIn(labels.path(one.label)).has_value(); });
  if (isFixed && e.op == ExprOp::SetSize)
    return {static_cast<int32_t>(all.size())};
  if (isFixed && position->constant && position->constantInteger() >= 0 &&
      position->constantInteger() < std::ssize(all))
    return {Value::ofLabel(all[int64_t(position->constantInteger())].label, labels)};
  parametric.passContext.reportUnsupported(e.range, "this computes with labels that depend on " +
                                                        parametric.passContext.sizeConstantName);
  return {};
}

static ExprRef symbolicResultOf(ExprOp op, const ExprRef &a, const ExprRef &b, bool isLtsa) {
  static_assert(int(ExprOp::Remainder) - int(ExprOp::Or) == int(ir::Op::Remainder) - int(ir::Op::Or));
  switch (op) {
  case ExprOp::Plus:
    return a;
  case ExprOp::Minus:
    return ir::make({ir::Op::Negate, {}, {a}});
  case ExprOp::Not:
    return isLtsa ? ir::binary(ir::Op::LessEqual, a, ir::number(0)) : negation(isNotZero(a));
  case ExprOp::Or:
  case ExprOp::And:
    return ir::binary(op == ExprOp::Or ? ir::Op::BitOr : ir::Op::BitAnd, isNotZero(a), isNotZero(b));
  default:
    return ir::binary(static_cast<ir::Op>(int(ir::Op::Or) + int(op) - int(ExprOp::Or)), a, b);
  }
}

ParametricValue ParametricEvaluator::evaluateOperator(const Expression &e, const ParametricEnvironment &env) {
  ParametricValue a = evaluate(*e.lhs, env), b = e.rhs ? evaluate(*e.rhs, env) : ParametricValue();
  if (!a.symbolic && !b.symbolic) {
    Expression left, right, whole = e;
    left.constant = a.concreteValue;
    right.constant = b.concreteValue;
    whole.lhs = &left;
    whole.rhs = &right;
    return {concreteEvaluator.evaluate(whole, {}).value_or(0)};
  }
  ExprRef result = ordinalOf(symbolicResultOf(e.op, a.symbolic ? a.symbolic : evaluateNumber(*e.lhs, env),
                                              b.symbolic || !e.rhs ? b.asIntExpression() : evaluateNumber(*e.rhs, env),
                                              concreteEvaluator.languageOptions().ltsa));
  bool shifts = e.op == ExprOp::ShiftLeft || e.op == ExprOp::ShiftRight;
  if (!staysIn32Bits(result) || (shifts && !isKnownToFit(*b.asIntExpression(), DataType::zeroBasedRange(32))))
    parametric.passContext.reportUnsupported(e.range, "FSP computes this with 32 bits, which a large " +
                                                          parametric.passContext.sizeConstantName + " may exceed");
  const DynamicAPInt most(INT32_MAX);
  ExprRef anySize = variableExpr(ir::newVariable({}, DataType::range(DynamicAPInt(0), most), ir::Storage::Bound));
  if (!isKnownToFit(*substitute(result, {{ir::sizeSymbol().get(), anySize}}), DataType::range(-most - 1, most)))
    parametric.passContext.overflowProneRange = e.range;
  return {.symbolic = withSourceRange(result, e.range)};
}

ExprRef ParametricEvaluator::symbolicBoundsOf(const IndexPattern &index, const ParametricEnvironment &env) {
  if (index.kind != IndexPattern::Kind::Range)
    return nullptr;
  ExprRef span =
      ir::binary(ir::Op::Span, evaluateNumber(*index.low, env), evaluateNumber(*index.high, env), index.range);
  return hasFixedValues(*span) ? nullptr : span;
}

ParametricValue ParametricEvaluator::numberOfRepresentative(MemberIndex partner) {
  return {.symbolic = ir::plusConstant(variableExpr(ir::partnerPositionSymbol(partner.representativeNumber)),
                                       int64_t(partner.range.low())),
          .range = partner.range};
}

std::optional<MemberIndex> ParametricEvaluator::representativeOf(const ParametricValue &value) {
  for (unsigned side : {0, 1})
    if (value.range && constantOffsetFrom(value.symbolic, *ir::partnerPositionSymbol(side)))
      return MemberIndex{*value.range, side};
  return std::nullopt;
}

std::vector<ParametricValue> ParametricEvaluator::valuesOf(const IndexPattern &index,
                                                           const ParametricEnvironment &env) {
  if (index.kind == IndexPattern::Kind::Expression)
    return {evaluate(*index.low, env)};
  std::vector<ParametricValue> all;
  if (index.kind == IndexPattern::Kind::Set) {
    for (LabelId label : labelsOf(*index.set, env)) {
      if (parametric.memberIndexIn(labels.path(label)))
        parametric.passContext.reportUnsupported(index.range, "this index ranges over labels that depend on " +
                                                                  parametric.passContext.sizeConstantName);
      all.push_back({Value::ofLabel(label, labels)});
    }
    return all;
  }
  ExprRef low = evaluateNumber(*index.low, env), high = evaluateNumber(*index.high, env);
  if (std::optional<DataType> range = parametricRangeOf(low, high); range && !currentRepresentative)
    return {numberOfRepresentative({parametric.passContext.raiseMinSizeFor(*range, 2), 0}),
            numberOfRepresentative({*range, 1})};
  if (!low->constant || !high->constant)
    parametric.passContext.reportUnsupported(
        index.range, currentRepresentative ? "each copy has this range, whose size is not fixed"
                                           : "this range does not go from a number to " +
                                                 parametric.passContext.sizeConstantName + " plus a number");
  else if (high->constantInteger() - low->constantInteger() >= tuning::MaxParametricLabelExpansion)
    parametric.passContext.reportUnsupported(index.range, "this range has too many values");
  else
    for (int64_t value = int64_t(low->constantInteger()); value <= high->constantInteger(); ++value)
      all.push_back({static_cast<int32_t>(value)});
  return all;
}

std::vector<ParametricEnvironment> ParametricEvaluator::indexCombinationsOf(ArrayRef<IndexPattern> indices,
                                                                            const ParametricEnvironment &env) {
  std::vector<ParametricEnvironment> all{env};
  for (const IndexPattern &index : indices) {
    std::vector<ParametricValue> values = valuesOf(index, env);
    if (index.slot == NoSlot && any_of(values, [](const ParametricValue &value) { return value.symbolic != nullptr; }))
      parametric.passContext.reportUnsupported(
          index.range, "this range depends on " + parametric.passContext.sizeConstantName + " and has no variable");
    for (ParametricEnvironment &earlier : std::exchange(all, {}))
      for (const ParametricValue &value : values) {
        if (index.slot != NoSlot)
          earlier[index.slot] = value;
        all.push_back(earlier);
      }
  }
  return all;
}

std::vector<GuardedLabel> ParametricEvaluator::expandAsIndex(const ParametricValue &value, SMRange range,
                                                             const ParametricEnvironment &env) {
  auto named = [&](MemberIndex index, const ExprRef &test = ir::boolLiteral(true)) {
    return GuardedLabel{labels.intern(LabelPath(parametric.pathPartOf(index))), test, env};
  };
  if (!value.symbolic)
    return {{value.concreteValue.isLabel() ? value.concreteValue.label()
                                           : labels.intern(std::to_string(value.concreteValue.number())),
             ir::boolLiteral(true), env}};
  if (std::optional<int64_t> first = constantOffsetFrom(value.symbolic, *ir::positionSymbol());
      first && currentRepresentative)
    return {named({DataType::parametricRange(*first, *first + ir::sizeOffsetOf(currentRepresentative->range) - 1),
                   currentRepresentative->representativeNumber})};
  if (std::optional<MemberIndex> partner = representativeOf(value))
    return {named(*partner)};
  if (!value.range || currentRepresentative) {
    parametric.passContext.reportUnsupported(range, "this index picks one of the copies by a computed number");
    return {};
  }
  std::vector<GuardedLabel> both;
  for (MemberIndex partner :
       {MemberIndex{parametric.passContext.raiseMinSizeFor(*value.range, 2), 0}, {*value.range, 1}})
    both.push_back(named(partner, ir::binary(ir::Op::Equal, value.symbolic, numberOfRepresentative(partner).symbolic)));
  return both;
}

std::vector<GuardedLabel> ParametricEvaluator::expand(const LabelPattern::Part &part,
                                                      const ParametricEnvironment &env) {
  if (part.kind == LabelPattern::Part::Kind::Text)
    return {{labels.intern(LabelPath(PathPart(part.text))), ir::boolLiteral(true), env}};
  if (part.kind == LabelPattern::Part::Kind::Set || (part.index.set && part.index.slot == NoSlot))
    return expand(part.set ? *part.set : *part.index.set, env);
  std::vector<GuardedLabel> all;
  ParametricEnvironment bound = env;
  for (const ParametricValue &value : valuesOf(part.index, env)) {
    if (part.index.slot != NoSlot)
      bound[part.index.slot] = value;
    append_range(all, expandAsIndex(value, part.index.range, bound));
  }
  return all;
}

std::vector<GuardedLabel> ParametricEvaluator::expand(const LabelPattern &pattern, const ParametricEnvironment &env) {
  std::vector<GuardedLabel> all = expand(pattern.parts.front(), env);
  for (const LabelPattern::Part &part : pattern.parts.drop_front())
    for (const GuardedLabel &front : std::exchange(all, {})) {
      for (GuardedLabel &rest : expand(part, front.environment))
        all.push_back({labels.extended(front.label, labels.path(rest.label)), bothOf(front.condition, rest.condition),
                       std::move(rest.environment)});
      if (std::ssize(all) > tuning::MaxParametricLabelExpansion) {
        parametric.passContext.reportUnsupported(pattern.range, "this stands for too many labels");
        return {};
      }
    }
  for (const GuardedLabel &one : all)
    parametric.expandedLabels.try_emplace(one.label, pattern.range);
  return all;
}

std::vector<GuardedLabel> ParametricEvaluator::expand(const SetPattern &set, const ParametricEnvironment &env) {
  std::vector<GuardedLabel> listed, all;
  std::vector<LabelId> excluded;
  for (LabelId label : set.constant)
    listed.push_back({label, ir::boolLiteral(true), env});
  for (const LabelPattern *element : set.elements)
    append_range(listed, expand(*element, env));
  if (set.kind == SetPattern::Kind::Difference) {
    listed = expand(*set.left, env);
    excluded = labelsOf(*set.right, env);
    // A difference such as `{a[0..N-1]} \ {a[i], a[j]}` can remove both representatives, which would mean all members,
    // although other members remain. Decline such a set.
    auto isOfMember = [&](LabelId label) { return parametric.memberIndexIn(labels.path(label)).has_value(); };
    auto isMember = [](const ParametricValue &value) { return value.range.has_value(); };
    if (any_of(excluded, isOfMember) && any_of(env, isMember))
      parametric.passContext.reportUnsupported(set.range, "this set may leave out single copies");
  }
  for (const GuardedLabel &one : listed) {
    parametric.expandedLabels.try_emplace(one.label, set.range);
    if (is_contained(excluded, one.label))
      continue;
    all.push_back({one.label, one.condition, env});
    if (one.condition->constant)
      excluded.push_back(one.label);
  }
  return all;
}

std::vector<LabelId> ParametricEvaluator::labelsOf(const SetPattern &set, const ParametricEnvironment &env) {
  std::vector<LabelId> all;
  for (const GuardedLabel &one : expand(set, env)) {
    if (!one.condition->constant)
      parametric.passContext.reportUnsupported(set.range, "this set singles out one of the copies");
    all.push_back(one.label);
  }
  return all;
}

std::vector<std::pair<LabelId, LabelId>> ParametricEvaluator::relabelPairsOf(ArrayRef<const RelabelPattern *> clauses,
                                                                             const ParametricEnvironment &env) {
  std::vector<std::pair<LabelId, LabelId>> pairs;
  for (const RelabelPattern *clause : clauses) {
    if (!clause->newLabel) {
      for (const ParametricEnvironment &inner : indexCombinationsOf(clause->indices, env))
        append_range(pairs, relabelPairsOf(clause->clauses, inner));
      continue;
    }
    for (const GuardedLabel &fresh : expand(*clause->newLabel, env))
      for (const GuardedLabel &old : expand(*clause->oldLabel, fresh.environment)) {
        std::optional<MemberIndex> from = parametric.memberIndexIn(labels.path(old.label)),
                                   to = parametric.memberIndexIn(labels.path(fresh.label));
        if (from && to && from->representativeNumber != to->representativeNumber)
          parametric.passContext.reportUnsupported(clause->range, "this gives the actions of one copy to another");
        pairs.emplace_back(old.label, fresh.label);
      }
  }
  return pairs;
}

} // namespace tenon
