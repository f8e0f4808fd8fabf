//===- MeaningsTest.cpp - What Sema publishes -----------------------------===//

#include "Check/Reference/RandomSource.h"

#include "tenon/Front/Sema/Effects.h"
#include "tenon/Front/Sema/Frontend.h"

#include <gtest/gtest.h>

using namespace llvm;
using namespace tenon;

namespace {

struct CheckedText {
  explicit CheckedText(StringRef text) : isParsed(frontend.parseText(text, "test")), meanings(frontend.files()) {
    meanings.check(frontend.sourceManager(), {});
  }

  std::string typesOfHoles() const {
    std::string all;
    for (const HoleSite &hole : meanings.holes())
      all += (hole.isStatementOrAction() ? "step" : hole.type ? hole.type->name() : "any") + " ";
    return all;
  }

  Frontend frontend;
  bool isParsed;
  Meanings meanings;
};

TEST(Meanings, HolesHaveTheTypesThatAreExpected) {
  CheckedText text("set K = {ask, ack}\nstruct M { K kind; 0..3 n; }\nchannel c[0..1] : M;\n"
                   "M make(K k) { ??; return {??, ??}; }\n"
                   "component A { set<K> s; if (?? == make( ?? ).kind && ?? ) c[??]! ??; s += ??; assert( ?? ); }\n"
                   "component B { make(ask); }\n"
                   "P = Q[??], Q[k:K] = (when (k != ?? ) go -> P).\n");
  EXPECT_EQ(text.typesOfHoles(), "step K 0..3 K K bool any M K K K ");
}

TEST(Meanings, ScopesHaveTypesInCodeThatNeverRuns) {
  CheckedText text("shared bool x, y;\nshared mutex m;\n"
                   "void unused(0..2 x) { { int gone; } real r[2]; choose [i:0..x][b:bool] ??; int later; }\n");
  ASSERT_EQ(text.meanings.holes().size(), 1U);
  const HoleSite &hole = text.meanings.holes().front();
  std::string all;
  for (const Symbol *variable : text.meanings.variablesAt(hole.range.Start, *hole.definition))
    all += variable->name.str() + ":" + text.meanings.typeOf(*variable).type.name() + " ";
  EXPECT_EQ(all, "y:bool x:0..2 r:real[2] i:0..2 b:bool ");
}

TEST(Meanings, EffectsFollowDeclarationsAndOperations) {
  CheckedText text("shared 0..3 hidden = 0, bound = 0, served = 0;\n"
                   "component Server { operation void serve() { served++; } }\n"
                   "component A { 0..3 hidden = 0; hidden = sum [i:0..bound] (i); serve(); }\n");
  Effects effects =
      EffectFinder(text.meanings, text.meanings.definitions()).effectsOf(text.meanings.definitions().back());
  EXPECT_EQ(effects.sharedVariables, (std::set<StringRef>{"bound", "served"}));
  EXPECT_EQ(effects.writes, (std::set<StringRef>{"hidden", "served"}));
}

/// The checkers may only add names, or choose a member or an operation in the place of its namesake.
TEST(Meanings, ScopesAgreeWithTheCheckers) {
  size_t compared = 0;
  for (auto generate : {test::randomSource, test::randomProtocol, test::randomWaiting, test::randomMeeting})
    for (uint64_t seed = 0; seed < 50; ++seed) {
      CheckedText text(generate(seed));
      for (SymbolTable table = text.meanings.symbolTable(), byScope = Meanings(text.frontend.files()).symbolTable();
           const Occurrence &use : byScope.occurrences()) {
        SymbolId checked = table.find(use.range.Start)->symbol;
        ASSERT_TRUE(checked == use.symbol ||
                    is_contained({SymbolKind::Action, SymbolKind::Operation}, table[checked].kind))
            << StringRef(use.range.Start.getPointer()).take_front(60).str() << "\nin\n"
            << generate(seed);
        ++compared;
      }
    }
  EXPECT_GT(compared, 10'000U);
}

} // namespace
