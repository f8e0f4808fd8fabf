//===- SharedUses.cpp - Whether code uses shared variables ----------------===//

#include "SharedUses.h"

#include "tenon/IR/Code/Walk.h"
#include "tenon/Lower/ControlGraph.h"

#include "llvm/ADT/DenseSet.h"
#include "llvm/ADT/SetVector.h"

using namespace llvm;

namespace tenon {

namespace {

class SharedUseFinder {
public:
  bool finds(const ir::Stmt &whole) {
    return contains(whole, [&](const ir::Stmt &s) {
      return any_of(expressionsOf(s), [&](const ir::ExprRef &e) { return finds(*e); });
    });
  }

  bool finds(const ir::Expr &e) {
    if (!e.effects.has(ir::Effects::ReadsShared) || !visited.insert(&e).second)
      return false;
    if ((e.op == ir::Op::And || e.op == ir::Op::Or) && e.operand(0).isSurely(e.op == ir::Op::Or))
      return false;
    return e.op == ir::Op::Variable || (e.body && finds(*e.body)) ||
           any_of(e.operands, [&](const ir::ExprRef &operand) { return finds(*operand); });
  }

private:
  DenseSet<const ir::Expr *> visited; ///< Expressions share their parts.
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
      if ((edge.action && finder.finds(*edge.action)) || (edge.test && finder.finds(*edge.test->value())))
        return true;
      if (!edge.test || !edge.test->value()->isSurely(edge.isNegated))
        reach(edge.to);
      if (edge.isAtomic() && !component.isAutomaton)
        for (Point to : {edge.breakTo, edge.continueTo, edge.returnTo})
          reach(to);
    }
  }
  return false;
}

} // namespace tenon
