//===- ControlGraphVerifier.cpp - Verifying a control-flow graph ----------===//

#include "tenon/Lower/Components/ControlGraph.h"

#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon {

static StringRef verifyWorkEdge(const ControlEdge &edge, const ControlGraph &graph) {
  auto exists = [&](Point point) { return point < graph.points.size(); };
  if ((edge.action != nullptr) == (edge.test != nullptr))
    return "a Work edge has not exactly one of an action and a test";
  if (edge.action && !canBeWorkEdgeAction(*edge.action))
    return "an action is more than one piece of work";
  if (edge.test && edge.test->kind != ir::Stmt::Kind::Test && edge.test->kind != ir::Stmt::Kind::Assert)
    return "a test is neither a Test nor an Assert";
  if (!exists(edge.breakTo) || !exists(edge.continueTo) || !exists(edge.returnTo) ||
      !exists(edge.falsifiedAssume.value_or(0)))
    return "a jump leads to no point";
  return {};
}

static StringRef verifyEdge(const ControlEdge &edge, const ControlGraph &graph) {
  bool doesWork = edge.kind == ControlEdge::Kind::Work;
  if (edge.to == ErrorPoint && edge.kind != ControlEdge::Kind::Finish && !(doesWork && edge.endsStep))
    return "an edge leads to ERROR within a step";
  if (edge.to != ErrorPoint && edge.to >= graph.points.size())
    return "an edge leads to no point";
  if (doesWork)
    return verifyWorkEdge(edge, graph);
  return edge.action || edge.test ? "an edge that does no work has a statement" : "";
}

/// Returns true if a branch edge is not adjacent to the edge for the opposite outcome of its test.
static bool lacksOppositeBranchEdge(ArrayRef<ControlEdge> edges, size_t position) {
  const ControlEdge &edge = edges[position];
  size_t other = edge.isNegated ? position - 1 : position + 1;
  return edge.hasOppositeEdge &&
         (other >= edges.size() || edges[other].test != edge.test || edges[other].isNegated == edge.isNegated);
}

static StringRef verifyPoint(Point number, const ControlGraph &graph) {
  const ControlPoint &point = graph.points[number];
  for (auto [position, edge] : enumerate(point.edges)) {
    if (StringRef fault = verifyEdge(edge, graph); !fault.empty())
      return fault;
    if (point.edges.size() > 1 && edge.kind != ControlEdge::Kind::Choice && edge.kind != ControlEdge::Kind::Work)
      return "an edge that is neither a Choice nor Work has others beside it";
    if (lacksOppositeBranchEdge(point.edges, position))
      return "a branch lacks its other outcome";
  }
  if (number == graph.end && !point.edges.empty())
    return "the end has an edge";
  if (point.stepRegion && (number < point.stepRegion->first || number > point.stepRegion->second))
    return "it lies outside of its confinement";
  if (point.assumeRetestEdge && point.assumeRetestEdge->kind != ControlEdge::Kind::Work)
    return "its retest does no work";
  return point.assumeRetestEdge ? verifyEdge(*point.assumeRetestEdge, graph) : "";
}

std::string findInvariantViolation(const ControlGraph &graph) {
  auto exists = [&](Point point) { return point < graph.points.size(); };
  if ((graph.initial != ErrorPoint && !exists(graph.initial)) || (graph.end && !exists(*graph.end)) ||
      !all_of(graph.stepBoundaryPoints, exists))
    return "the graph begins, ends or rests at a point that it lacks";
  for (Point number = 0; exists(number); ++number)
    if (StringRef fault = verifyPoint(number, graph); !fault.empty())
      return ("at point " + Twine(number) + ", " + fault).str();
  return {};
}

} // namespace tenon
