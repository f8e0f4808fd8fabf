//===- ControlGraphPrinter.cpp - Printing a control-flow graph ------------===//

#include "tenon/IR/Code/Build.h"
#include "tenon/IR/Code/Walk.h"
#include "tenon/Lower/Components/ControlGraph.h"

#include "llvm/ADT/StringExtras.h"

#include <set>

using namespace llvm;

namespace tenon {

static std::string textOfPoint(Point point) {
  return point == ErrorPoint ? "ERROR" : std::to_string(point);
}

static std::string annotationIf(bool isSet, const Twine &word) {
  return isSet ? (" @" + word).str() : "";
}

/// Returns the text of an edge without its statement, including the targets of any jumps in its action.
static std::string edgeHeaderText(const ControlEdge &edge) {
  using Kind = ir::Stmt::Kind;
  static constexpr const char *Words[] = {"pass", "gate",  "choice", "accept", "access", "entry",
                                          "exit", "round", "repeat", "finish", "work"};
  auto has = [&](Kind jump) {
    return edge.action && contains(*edge.action, [&](const ir::Stmt &s) { return s.kind == jump; });
  };
  std::string head = Words[static_cast<size_t>(edge.kind)] + (" -> " + textOfPoint(edge.to));
  for (auto [jump, word] : {std::pair(Kind::Break, "break"), {Kind::Continue, "continue"}, {Kind::Return, "return"}})
    head += annotationIf(has(jump), word + ("(" + textOfPoint(edge.targetOfJump(jump)) + ")"));
  return head + annotationIf(!edge.endsStep, "goes-on") +
         annotationIf(has(Kind::Return) && !edge.returnEndsStep, "return-goes-on") + annotationIf(edge.isIdle, "idle") +
         annotationIf(edge.isUnfair, "unfair") + annotationIf(edge.test && !edge.hasOppositeEdge, "waits") +
         annotationIf(edge.falsifiedAssume.has_value(),
                      "fails-assume(" + textOfPoint(edge.falsifiedAssume.value_or(0)) + ")") +
         annotationIf(!edge.chosenValuesText.empty(), "with(" + edge.chosenValuesText + ")");
}

static std::string pointHeaderText(const ControlGraph &graph, Point number, bool isRest) {
  const ControlPoint &point = graph.points[number];
  std::string head = "point " + textOfPoint(number) + (point.name.empty() ? "" : " " + point.name) +
                     annotationIf(number == graph.initial, "initial") + annotationIf(number == graph.end, "end") +
                     annotationIf(isRest, "rest") + annotationIf(!point.isAccepting, "reject") +
                     annotationIf(point.endsUnfair, "ends-unfair");
  if (!point.stepRegion)
    return head;
  auto [first, last] = *point.stepRegion;
  return head + annotationIf(last != ErrorPoint, "confined(" + textOfPoint(first) + ".." + textOfPoint(last) + ")");
}

/// Returns the edges of a point, followed by its ControlPoint::assumeRetestEdge if it has one.
static std::vector<const ControlEdge *> printedEdgesOf(const ControlPoint &point) {
  std::vector<const ControlEdge *> all;
  append_range(all, make_pointer_range(point.edges));
  if (point.assumeRetestEdge)
    all.push_back(&*point.assumeRetestEdge);
  return all;
}

/// Returns the text of each edge's statement. A test is printed without the code that computes its operands, which has
/// separate edges.
static DenseMap<const ControlEdge *, std::string> statementTextsOf(const ControlGraph &graph,
                                                                   const ir::PrintNames &names) {
  std::vector<const ControlEdge *> edges;
  std::vector<const ir::Stmt *> statements;
  std::vector<ir::StmtRef> tests;
  for (const ControlPoint &point : graph.points)
    for (const ControlEdge *edge : printedEdgesOf(point)) {
      if (!edge->test && !edge->action)
        continue;
      if (const ir::Stmt *test = edge->test)
        tests.push_back(
            ir::simpleStmt(test->kind, {}, nullptr, edge->isNegated ? negation(test->value()) : test->value()));
      edges.push_back(edge);
      statements.push_back(edge->test ? tests.back().get() : edge->action);
    }
  DenseMap<const ControlEdge *, std::string> texts;
  for (auto [edge, text] : zip_equal(edges, ir::print(statements, names)))
    texts[edge] = join(split(StringRef(text).trim(), '\n'), "\n  ");
  return texts;
}

std::string print(const ControlGraph &graph, const ir::PrintNames &names) {
  DenseMap<const ControlEdge *, std::string> texts = statementTextsOf(graph, names);
  std::set<Point> rests(graph.stepBoundaryPoints.begin(), graph.stepBoundaryPoints.end());
  std::string all;
  for (auto [number, point] : enumerate(graph.points)) {
    all += "  " + pointHeaderText(graph, number, rests.contains(number)) + "\n";
    for (auto [position, edge] : enumerate(printedEdgesOf(point)))
      all += (position < point.edges.size() ? "    " : "    retest ") + edgeHeaderText(*edge) +
             (texts.contains(edge) ? ": " + texts[edge] : "") + "\n";
  }
  return all;
}

} // namespace tenon
