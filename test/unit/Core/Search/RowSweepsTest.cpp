//===- RowSweepsTest.cpp - Sweeps agree with the depth-first search -------===//

#include "../../../../lib/Core/Search/ComponentSearch.h"
#include "RandomSystems.h"

#include <gtest/gtest.h>

using namespace tenon;
using namespace tenon::detail;
using namespace tenon::test;

namespace {

TEST(RowSweeps, ProveWhatHoldsAndNothingElse) {
  Budget budget;
  unsigned holding = 0, proved = 0;
  for (uint64_t seed = 0; seed < systemsToTry(150); ++seed) {
    RandomSystems random(seed);
    RandomNetworkOptions shape;
    shape.property = false;
    shape.component.error = shape.component.stop = shape.component.end = seed % 3 == 0;
    Network network = random.network(shape);
    shape.component.density = 4;
    network.observer = {"O", std::make_shared<const Lts>(random.lts(shape.component)), random.chance(0.5)};
    std::vector<bool> accepting(network.observer->lts->stateCount());
    accepting[random.below(accepting.size())] = true;
    LivenessOptions options{.jobs = 2, .partialOrder = !network.priority && seed % 2 == 1};
    Product product(network);
    NumberedProduct<0> states(product, budget, options);
    ASSERT_EQ(states.storeRows(UINT64_MAX, UINT64_MAX), Budget::Limit::None);
    options.jobs = 1;
    auto compare = [&](Choice choice, bool isProved) {
      AcceptanceSearch search = searchAcceptance(network, accepting, choice, budget, options);
      holding += !search.found;
      proved += isProved;
      if (!isProved)
        return;
      EXPECT_FALSE(search.found) << seed;
      EXPECT_EQ(search.statistics.transitions, states.rows().transitions()) << seed;
      EXPECT_EQ(search.reachesError, states.rows().reachesError()) << seed;
    };
    auto accepts = [&](StateId s) -> bool { return accepting[states.observerState(s)]; };
    auto isHarmless = [&](llvm::ArrayRef<StateId> set, bool isWhole) { return isWhole && llvm::none_of(set, accepts); };
    compare(Choice::Arbitrary, RowSweeps(states.rows(), budget).excludeAcceptingCycles(accepts));
    compare(Choice::Fair, RowSweeps(states.rows(), budget).excludeAcceptingSets(accepts));
    compare(Choice::Fair, RowSweeps(states.rows(), budget).proveTerminalSetsHarmless(true, isHarmless));
  }
  EXPECT_GT(proved, holding * 0.95);
}

} // namespace
