//===- Restart.cpp - The values after a restart ---------------------------===//
//
// A restart gives each variable that is not durable its initial value again. Without an initializer, a component-level
// variable gets any value, and a local the value nearest to zero. Lists, sorted sets, options and unions become `{}` in
// either case, as at the start.
//
// This pass comes late because earlier passes add variables.
//
//===----------------------------------------------------------------------===//

#include "PassList.h"

#include "tenon/IR/Code/Build.h"
#include "tenon/IR/Code/Containers.h"

using namespace llvm;

namespace tenon::ir {

static void pickAnyValue(const ExprRef &place, std::vector<StmtRef> &parts) {
  DataType type = storedType(*place);
  if (type.hasVariants())
    return parts.push_back(simpleStmt(Kind::Reset, {}, place));
  for (uint32_t part = 0; part < type.partCount(); ++part)
    pickAnyValue(partOf(place, part), parts);
  if (type.isScalar())
    parts.push_back(simpleStmt(Kind::Pick, {}, place,
                               place->type == DataType() ? binary(Op::Span, number(type.low()), number(type.high()))
                                                         : make({Op::AllValues, type})));
}

static bool hasFinitelyManyInitialValues(DataType type) {
  return all_of(type.columns(),
                [](const Column &column) { return column.isInVariant || column.sourceType.isFinite(); });
}

bool completeRestart(Unit &unit, const PassContext &context) {
  if (!unit.restartStep)
    return true;
  std::vector<StmtRef> parts = unit.restartStep->children;
  for (const VariableRef &variable : stateVariablesOf(unit)) {
    if (variable->isDurable)
      continue;
    if (variable->initial) {
      parts.push_back(simpleStmt(Kind::Store, {}, variableExpr(variable), literal(variable->type, *variable->initial)));
    } else if (variable->storage != Storage::Own) {
      parts.push_back(simpleStmt(Kind::Reset, {}, variableExpr(variable)));
    } else if (hasFinitelyManyInitialValues(variable->type)) {
      pickAnyValue(variableExpr(variable), parts);
      if (variable->type.hasGaps())
        parts.push_back(assume(hasOnlyEnumerators(variableExpr(variable), variable->type)));
    } else {
      context.diagnostics
          .error(variable->range, "'" + variable->name + "' has no initializer, so '" + unit.name +
                                      "' could restart in infinitely many ways")
          .note("give it an initializer or a range, or declare it `durable`");
      return false;
    }
  }
  unit.restartStep = withChildren(unit.restartStep, std::move(parts));
  return true;
}

} // namespace tenon::ir
