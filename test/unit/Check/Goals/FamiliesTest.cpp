//===- FamiliesTest.cpp - Symmetry of families that share an index --------===//

#include "Lower/LoweredText.h"
#include "TextGrammar.h"

#include "tenon/Check/Goals/SourceSteps.h"
#include "tenon/Core/CompiledSteps/CompiledSteps.h"
#include "tenon/Lower/ProgramLowering.h"

#include <gtest/gtest.h>

using namespace tenon;
using namespace tenon::test;

/// A few of the choices tell one index from the others.
static const TextGrammar Families = {
    {'i', {"I", "I", "I", "I", "I", "I", "turn", "turn", "$x"}},
    {'x', {"0", "(I+1)%3", "I/2"}},
    {'b', {"a[$i]", "!a[$i]", "turn == I", "!m[I][$i]", "exists [k:Id] (m[k][I])", "turn != I"}},
    {'s',
     {"a[$i] = true;", "a[I] = !a[I];", "turn = I;", "m[I][$i] = true;", "assert($b || $b);",
      "for (int k = 0; k < 3; k++) m[I][k] = a[k];"}},
    {'p',
     {"when (a[I] && turn == J) m[I][J] = true;", "when (m[I][J]) turn = J;",
      "when (m[I][J] && m[J][I]) atomic { assert(a[I]); }", "when (m[I][J] && I < J) a[J] = false;"}},
};

static bool failsInReference(Lowering &lowering, const SystemModel &source) {
  auto system = llvm::cantFail(createInterpreter(source, lowering));
  for (reference::State state = 0; state < system->size(); ++state)
    if (llvm::any_of(system->expand(state).steps,
                     [](const reference::Step &step) { return step.target == ErrorState; }))
      return true;
  return false;
}

/// The length of the run to ERROR, which is replayed, or 0; and the number of states.
static std::pair<size_t, uint64_t> searchError(const ProgramSystem &system, StepPasses passes) {
  Budget budget;
  CompiledSteps steps(system, planSteps(system, passes), true);
  StateSearch search(steps, {.wantDeadlock = false}, budget);
  if (search.advance(UINT32_MAX) != StateSearch::Status::Found)
    return {0, search.statistics().states};
  std::optional<ProgramRun> run = steps.runToFault(*search.path(), budget);
  EXPECT_TRUE(run && run->replay.isViolation);
  return {run ? run->steps.size() : 0, search.statistics().states};
}

TEST(Families, SymmetryKeepsTheVerdicts) {
  unsigned runs = systemsToTry(80), smaller = 0, failing = 0;
  for (uint64_t seed = 0; seed < runs && !HasFailure(); ++seed) {
    RandomSystems random(seed);
    std::string source = derived(Families, R"(range Id = 0..2
      shared bool a[3] = false, m[3][3] = false;
      shared Id turn = 0;
      component A(I=0) { while (true) select { atomic { $s } or when ($b) atomic { $s } } }
      component B(I=0) { when ($b) atomic { $s } }
      component Pair(I=0, J=1) { while (true) $p }
      ||S = (forall [i:Id] (x[i]:A(i) || y[i]:B(i) || forall [j:Id] if (i != j) then p[i][j]:Pair(i, j))).)",
                                 random);
    SCOPED_TRACE(source);
    LoweredText text(source);
    ASSERT_TRUE(text.ok()) << text.diagnostics();
    const SystemModel &model = *text.model().findSystem("S");
    Lowered<ProgramSystem> system = lowerSystem(model, *text.lowering);
    auto [length, states] = searchError(*system, {});
    auto [reducedLength, reducedStates] = searchError(*system, {.symmetry = true});
    EXPECT_EQ(reducedLength, length);
    EXPECT_EQ(searchError(*system, StepPasses::all()).first != 0, length != 0);
    if (states < 300) {
      EXPECT_EQ(failsInReference(*text.lowering, model), reducedLength != 0);
    }
    smaller += reducedStates < states;
    failing += length != 0;
  }
  EXPECT_GT(std::min({smaller, runs - smaller, failing}), runs / 10);
}
