//===- RefinementTest.cpp - Comparing on demand ---------------------------===//

#include "RandomSystems.h"

#include "tenon/Check/Goals/LargeSides.h"

#include <gtest/gtest.h>

using namespace tenon;
using namespace tenon::test;

TEST(Refinement, ThePartAlongAGuideComparesLikeTheWhole) {
  Budget budget;
  for (uint64_t seed = 0; seed < systemsToTry(3000); ++seed) {
    RandomSystems random(seed);
    Network network = random.network();
    Lts guide = random.lts(), whole = llvm::cantFail(compose(network, budget));
    Lts part = partAlong(network, guide, budget).value();
    ComparisonResult expected = llvm::cantFail(refinesTraces(guide, whole, budget));
    ComparisonResult found = llvm::cantFail(refinesTraces(guide, part, budget));
    ASSERT_EQ(found.equivalent, expected.equivalent) << seed;
    ASSERT_EQ(found.trace, expected.trace) << seed;
    expected = llvm::cantFail(compareLts(guide, whole, Equivalence::Trace, budget));
    found = llvm::cantFail(compareLts(guide, part, Equivalence::Trace, budget));
    ASSERT_EQ(found.equivalent, expected.equivalent) << seed;
    ASSERT_EQ(found.trace, expected.trace) << seed;
  }
}
