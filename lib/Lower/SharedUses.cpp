//===- SharedUses.cpp - Whether code uses shared variables ----------------===//

#include "SharedUses.h"

#include "ControlGraph.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/SetVector.h"

using namespace llvm;

namespace tenon {
namespace {

class SharedUseFinder {
public:
  bool finds(const DataAction &action) {
    return finds(action.target) || finds(action.value.get()) || finds(action.body.get());
  }

  bool finds(const DataExpr *e) {
    if (!e || !visited.insert(e).second)
      return false;
    if ((e->op == DataOp::Variable || e->op == DataOp::Element) && isShared(e->variable.variable))
      return true;
    if (e->op == DataOp::And || e->op == DataOp::Or)
      if (outcomeOf(&e->operand(0)) == (e->op == DataOp::Or))
        return false;
    return any_of(e->operands, [&](const DataExprRef &operand) { return finds(operand.get()); });
  }

  static std::optional<bool> outcomeOf(const DataExpr *condition) {
    return condition && condition->isConstant() ? std::optional(condition->constant.numerator != 0) : std::nullopt;
  }

private:
  static bool isShared(uint32_t variable) { return variable >= FirstShared && variable < FirstTemporary; }

  bool finds(const DataTarget &target) {
    return isShared(target.variable) || finds(target.index.get()) ||
           any_of(target.parts, [&](const DataTarget &part) { return finds(part); });
  }

  bool finds(const Statement *statement) {
    return statement && (finds(statement->action) || finds(statement->condition.get()) ||
                         any_of(statement->children, [&](const StatementRef &child) { return finds(child.get()); }));
  }

  DenseSet<const DataExpr *> visited; ///< Expressions share their parts.
};

} // namespace

bool usesSharedVariables(const ComponentModel &component) {
  ControlGraph graph = controlGraphOf(component);
  SharedUseFinder finder;
  SetVector<Point> reached;
  auto reach = [&](Point point) {
    if (point != ErrorPoint)
      reached.insert(point);
  };
  reach(graph.initial);
  for (size_t next = 0; next < reached.size();) {
    for (const ControlEdge &edge : graph.points[reached[next++]].edges) {
      const DataExpr *condition = edge.test ? edge.test->condition.get() : nullptr;
      if ((edge.action && finder.finds(*edge.action)) || finder.finds(condition))
        return true;
      if (SharedUseFinder::outcomeOf(condition) != edge.isNegated)
        reach(edge.to);
      if (edge.action && edge.action->body && !component.isAutomaton)
        for (Point to : {edge.breakTo, edge.continueTo, edge.returnTo})
          reach(to);
    }
  }
  return false;
}

} // namespace tenon
