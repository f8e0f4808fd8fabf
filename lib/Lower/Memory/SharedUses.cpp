//===- SharedUses.cpp - Whether code uses shared variables ----------------===//

#include "SharedUses.h"

#include "tenon/IR/Code/Walk.h"
#include "tenon/IR/Passes/AccessSites.h"
#include "tenon/Lower/Components/ControlGraph.h"
#include "tenon/Lower/Lower.h"

#include "llvm/ADT/DenseSet.h"
#include "llvm/ADT/SetVector.h"

using namespace llvm;

namespace tenon {

namespace {

class SharedUseFinder {
public:
  bool hasSharedAccess(const ir::Stmt &whole) {
    return contains(whole, [&](const ir::Stmt &s) {
      return any_of(expressionsOf(s), [&](const ir::ExprRef &e) { return hasSharedAccess(*e); });
    });
  }

  bool hasSharedAccess(const ir::Expr &e) {
    bool readsShared = e.effects.has(ir::Effects::ReadsShared);
    if (e.op == ir::Op::RecordAccess || (e.op == ir::Op::Variable && readsShared))
      return true;
    if (!(readsShared || e.mayFail) || !visited.insert(&e).second)
      return false;
    if ((e.op == ir::Op::And || e.op == ir::Op::Or) && e.operand(0).isConstantBool(e.op == ir::Op::Or))
      return false;
    return (e.body && hasSharedAccess(*e.body)) ||
           any_of(e.operands, [&](const ir::ExprRef &operand) { return hasSharedAccess(*operand); });
  }

private:
  DenseSet<const ir::Expr *> visited; ///< Avoids revisiting shared subexpressions.
};

} // namespace

ComponentModel withAccessSites(ComponentModel component, Lowering &lowering) {
  DiagnosticEngine unheard(lowering.theDiagnostics().sourceManager());
  ir::Unit unit = *component.checked;
  [[maybe_unused]] bool isGood =
      runPassesWithSites(unit, {unheard, lowering.theModel().labels.get(), component.ports.get()});
  assert(isGood && unit.columns.shared.size() == component.shared.size() && "the passes have taken this code before");
  component.variables = std::move(unit.columns.own);
  component.temporaries = std::move(unit.columns.temporaries);
  component.code = std::make_shared<const ir::Unit>(std::move(unit));
  return component;
}

static bool mentionsSharedInReachableCode(const ComponentModel &component) {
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
      if ((edge.action && finder.hasSharedAccess(*edge.action)) ||
          (edge.test && finder.hasSharedAccess(*edge.test->value())))
        return true;
      if (!edge.test || !edge.test->value()->isConstantBool(edge.isNegated))
        reach(edge.to);
      if (edge.isAtomic() && !component.isAutomaton)
        for (Point to : {edge.breakTo, edge.continueTo, edge.returnTo})
          reach(to);
    }
  }
  return false;
}

bool usesSharedVariables(const ComponentModel &component, Lowering &lowering) {
  // Check again with the accesses marked, because otherwise the passes drop a read whose value is unused.
  return mentionsSharedInReachableCode(component) ||
         (component.ports && mentionsSharedInReachableCode(withAccessSites(component, lowering)));
}

} // namespace tenon
