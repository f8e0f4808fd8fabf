//===- ParametricContainers.cpp - Checking parametric arrays and sets -----===//
//
// For an array or a set whose size depends on a symbolic N, DataType::size() is only a placeholder. This pass reports
// each use for which the `layout` pass would rely on that size.
//
//===----------------------------------------------------------------------===//

#include "Layout.h"
#include "ParametricPassList.h"

#include "tenon/IR/Code/LongMessages.h"
#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon::ir {

static bool containsParametricContainer(DataType type) {
  if (!type.isParametric() || type.isScalar())
    return false;
  return isParametricContainer(type) || (type.isArray() ? containsParametricContainer(type.element())
                                                        : any_of(type.parts(), containsParametricContainer));
}

static bool isLayoutSupported(DataType type) {
  if (!isParametricContainer(type))
    return !containsParametricContainer(type);
  DataType element = type.element();
  return !containsParametricContainer(element) && !containsSequence(element) &&
         all_of(element.columns(),
                [](const Column &column) { return column.length() <= tuning::MaxElementwiseColumnLength; });
}

static bool isSupportedParametricUse(const Expr &e) {
  if (e.op == Op::Constant)
    return e.type.isArray() || *e.constant == e.type.valueNearestZero();
  if (e.op == Op::Element)
    return e.operand(0).op == Op::Variable || e.operand(0).type.isSet();
  if (e.op == Op::Variable || e.op == Op::Fill || e.op == Op::Tabulate)
    return true;
  if (e.type.isArray() || any_of(e.operands, [](const ExprRef &operand) { return operand->type.isArray(); }))
    return false;
  return isComparison(e.op) || isBinder(e.op) ||
         is_contained({Op::In, Op::Size, Op::SetOf, Op::Union, Op::Intersection, Op::Difference, Op::Conditional,
                       Op::AfterEvaluating, Op::CannotFail},
                      e.op);
}

static bool isSupportedParametricUse(const Stmt &s) {
  if (s.kind != Kind::Assign && s.kind != Kind::Store)
    return is_contained({Kind::Declare, Kind::Reset, Kind::Insert, Kind::Remove, Kind::Pick, Kind::Evaluate}, s.kind);
  const Expr &value = *s.value();
  DataType type = storedType(*s.target);
  if (value.constant)
    return *value.constant == type.valueNearestZero();
  return value.op != Op::Variable || value.variable->type == type;
}

void checkParametricContainers(const Unit &unit, ParametricContext &open) {
  SMRange latest;
  auto refuse = [&](SMRange range) {
    open.reportUnsupported(range.isValid() ? range : latest,
                           "this uses the whole of an array or a set whose size depends on " + open.sizeConstantName);
  };
  auto checkType = [&](const Variable &variable) {
    if (!isLayoutSupported(variable.type))
      open.reportUnsupported(variable.range,
                             "'" + variable.name +
                                 "' has one container within another, and one of their sizes depends on " +
                                 open.sizeConstantName);
  };
  auto checkStatement = [&](const Stmt &s) {
    latest = s.range.isValid() ? s.range : latest;
    if (any_of(expressionsOf(s), [](const ExprRef &e) { return isParametricContainer(e->type); }) &&
        !isSupportedParametricUse(s))
      refuse(s.range);
  };
  auto checkExpression = [&](const Expr &e) {
    if (e.variable)
      checkType(*e.variable);
    if (!isLayoutSupported(e.type) || (usesParametricContainer(e) && !isSupportedParametricUse(e)))
      refuse(e.range);
  };
  for_each(make_pointee_range(unit.sharedVariables), checkType);
  walk(unit, {checkStatement, checkExpression});
  for (const VariableRef &variable : unit.restartStep ? stateVariablesOf(unit) : std::vector<VariableRef>())
    if (variable->storage == Storage::Own && variable->type.isParametric() && !variable->type.hasVariants() &&
        !variable->initial && !variable->isDurable)
      open.reportUnsupported(variable->range, "'" + variable->name +
                                                  "' restarts with any of a number of values that depends on " +
                                                  open.sizeConstantName);
}

} // namespace tenon::ir
