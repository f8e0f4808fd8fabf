//===- ViewFixpointTest.cpp - Views against the search of all states ------===//

#include "tenon/Engines/Views/ViewFixpoint.h"

#include "RandomSystems.h"

#include "tenon/Engines/Provers/ProgramChecker.h"
#include "tenon/Lower/LoadedModel.h"
#include "tenon/Lower/ProgramLowering.h"

#include <gtest/gtest.h>

#include <random>
#include <set>

using namespace tenon;

/// Three threads that share a number, a mutex and a channel.
static std::string threeRandomThreads(uint64_t seed) {
  static constexpr const char *Statements[] = {
      "x = me;",
      "own = x;",
      "atomic { x = (x + 1) % 3; }",
      "synchronized (m) { x = me; assert(x == me); }",
      "synchronized (m) x = own;",
      "assume(x == me);",
      "if (own != 0) assert(x != 0);",
      "select { c!me; or c?own; }",
      "atomic { n++; }",
      "own = any(0..1);",
  };
  std::mt19937 random(seed);
  std::string body;
  for (int i = 0; i < 2; ++i)
    body += Statements[random() % std::size(Statements)];
  return "shared 0..2 x = 0; shared 0..3 n = 0; shared mutex m; channel c : 0..2;"
         "component T(int me) { 0..2 own = 0; " +
         body + " } component Main { spawn T(0); spawn T(1); spawn T(2); }";
}

/// The values of a view, with only the threads whose bits are set. It is empty if the view lacks one of them.
static std::vector<StateRow> valuesOfView(const ViewGraph &graph, const ViewGraph::View &view, unsigned threads) {
  std::vector<StateRow> values{{threads}, graph.localStates.back()[view.back()]};
  for (size_t thread = 0; thread < graph.threads.size(); ++thread) {
    if ((threads >> thread & 1) == 0)
      continue;
    if (view[thread] == ViewGraph::Absent)
      return {};
    values.push_back(graph.localStates[thread][view[thread]]);
  }
  return values;
}

static std::set<std::vector<StateRow>> viewsOfSize(const ViewGraph &graph, int size) {
  std::set<std::vector<StateRow>> all{{}};
  for (const ViewGraph::View &view : graph.views)
    for (unsigned threads = 0; threads < 1U << graph.threads.size(); ++threads)
      if (llvm::popcount(threads) == size)
        all.insert(valuesOfView(graph, view, threads));
  return all;
}

TEST(ViewFixpoint, CoversAllReachableStates) {
  Budget budget;
  unsigned proved = 0, tooCoarse = 0, failing = 0;
  for (uint64_t seed = 0; seed < 40 + test::systemsToTry(100); ++seed) {
    std::string text = threeRandomThreads(seed);
    SCOPED_TRACE(text);
    LoadedModel loaded(text, "random.fsp", {}, budget);
    ASSERT_TRUE(loaded.isLoaded());
    ProgramSystem system = *lowerSystem(*loaded.theModel().findSystem("Main"), loaded.lowering());
    bool fails = checkProgram(system, {.maxStates = 1'000'000}, budget).verdict == Verdict::Violated;
    ViewGraph exact = computeViewFixpoint(system, {1, 2, 3}, 3, budget);
    ASSERT_EQ(exact.outcome, fails ? ViewGraph::Outcome::MayReachError : ViewGraph::Outcome::FixpointReached);
    failing += fails;
    for (int size : {1, 2}) {
      ViewGraph graph = computeViewFixpoint(system, {1, 2, 3}, size, budget);
      if (graph.outcome != ViewGraph::Outcome::FixpointReached) {
        tooCoarse += !fails;
        continue;
      }
      ++proved;
      ASSERT_FALSE(fails);
      ASSERT_TRUE(std::ranges::includes(viewsOfSize(graph, size), viewsOfSize(exact, size)));
    }
  }
  EXPECT_GT(proved, 0U);
  EXPECT_GT(tooCoarse, 0U);
  EXPECT_GT(failing, 0U);
}
