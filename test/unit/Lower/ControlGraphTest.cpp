//===- ControlGraphTest.cpp - The verifier of the flow of control ---------===//

#include "LoweredText.h"

#include "tenon/Lower/Components/ControlGraph.h"

#include <gtest/gtest.h>

using namespace tenon;
using namespace tenon::test;

namespace {

/// The fault that the verifier finds after a change to a valid graph. The change also gets the point with the test.
std::string faultAfter(llvm::function_ref<void(ControlGraph &, ControlPoint &)> change) {
  LoweredText text("component C { bool b; if (b) go; }");
  ControlGraph graph = controlGraphOf(text.model().components.front());
  change(graph, *llvm::find_if(graph.points, [](const ControlPoint &point) { return point.edges.size() == 2; }));
  std::string fault = findInvariantViolation(graph);
  return llvm::StringRef(fault).starts_with("at point") ? llvm::StringRef(fault).split(", ").second.str() : fault;
}

TEST(ControlGraph, VerifierFindsEachKindOfFault) {
  using Graph = ControlGraph &;
  using Branch = ControlPoint &;
  EXPECT_EQ(faultAfter([](Graph, Branch) {}), "");
  EXPECT_EQ(faultAfter([](Graph graph, Branch) { graph.stepBoundaryPoints.push_back(99); }),
            "the graph begins, ends or rests at a point that it lacks");
  EXPECT_EQ(faultAfter([](Graph, Branch at) { at.edges[0].to = 99; }), "an edge leads to no point");
  EXPECT_EQ(faultAfter([](Graph, Branch at) { at.edges[0].breakTo = 99; }), "a jump leads to no point");
  EXPECT_EQ(faultAfter([](Graph, Branch at) {
              at.edges = {{ControlEdge::Kind::Pass, ErrorPoint}};
            }),
            "an edge leads to ERROR within a step");
  EXPECT_EQ(faultAfter([](Graph, Branch at) { at.edges[0].test = nullptr; }),
            "a Work edge has not exactly one of an action and a test");
  EXPECT_EQ(faultAfter([](Graph, Branch at) { std::swap(at.edges[0].test, at.edges[0].action); }),
            "an action is more than one piece of work");
  EXPECT_EQ(faultAfter([](Graph, Branch at) { at.edges[0].kind = ControlEdge::Kind::Choice; }),
            "an edge that does no work has a statement");
  EXPECT_EQ(faultAfter([](Graph, Branch at) {
              at.edges.push_back({ControlEdge::Kind::Pass, 0});
            }),
            "an edge that is neither a Choice nor Work has others beside it");
  EXPECT_EQ(faultAfter([](Graph, Branch at) { at.edges.pop_back(); }), "a branch lacks its other outcome");
  EXPECT_EQ(faultAfter([](Graph graph, Branch at) { graph.points[*graph.end].edges = at.edges; }),
            "the end has an edge");
  EXPECT_EQ(faultAfter([](Graph, Branch at) { at.stepRegion.emplace(98, 99); }), "it lies outside of its confinement");
  EXPECT_EQ(faultAfter([](Graph, Branch at) { at.assumeRetestEdge.emplace(); }), "its retest does no work");
}

} // namespace
