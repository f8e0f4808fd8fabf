//===- TranslationTest.cpp - The translation keeps the meaning ------------===//

#include "Behavior.h"
#include "Lower/LoweredText.h"
#include "Methods.h"
#include "RandomSource.h"
#include "RandomSystems.h"

#include "tenon/Check/Goals/Checker.h"

#include <gtest/gtest.h>

using namespace tenon;
using namespace tenon::test;

namespace {

constexpr size_t MaxStates = 200;

/// Compares the system alone, and what each goal asks about. There is no result if the text is refused.
std::optional<BehaviorComparison> compareAll(LoweredText &text) {
  if (!text.ok())
    return std::nullopt;
  const SystemModel &system = *text.model().findSystem("S");
  BehaviorComparison all = compareBehavior(system, "", *text.lowering, MaxStates);
  for (const Goal &goal : text.model().goals) {
    if (!all.difference.empty() || !text.ok())
      break;
    BehaviorComparison watched =
        compareBehavior(*text.model().findSystem(goal.subject.text), goal.property.text, *text.lowering, MaxStates);
    all.isComplete &= watched.isComplete;
    if (!watched.difference.empty())
      all.difference = (goal.subject.text + " " + goal.property.text + ":\n").str() + watched.difference;
  }
  return text.ok() ? std::optional(all) : std::nullopt;
}

void compareRuns(std::string (*write)(uint64_t), uint64_t wanted, uint64_t maxDeclined = 0) {
  uint64_t complete = 0, partial = 0, refused = 0, declined = 0;
  // With this variable, several processes can share a soak run.
  const char *firstSeed = std::getenv("TENON_FIRST_SEED");
  for (uint64_t seed = firstSeed ? std::stoull(firstSeed) : 0; complete < wanted; ++seed) {
    // What is refused by default has a meaning, too.
    std::string source = write(seed) + "\n// tenon: allow channel-action, shared-crash, unmatched-label, unset-local\n";
    LoweredText text(source);
    std::optional<BehaviorComparison> comparison = compareAll(text);
    if (comparison && comparison->isDeclined && ++declined <= maxDeclined)
      continue;
    if (!comparison && isSoakRun())
      llvm::errs() << "seed " << seed << " is refused:\n" << text.diagnostics();
    ++(!comparison ? refused : comparison->isComplete ? complete : partial);
    EXPECT_EQ(comparison ? comparison->difference : "", "") << "seed " << seed << ":\n" << source;
    ASSERT_LT(partial + refused, wanted) << "most models are to be compared in full";
  }
  if (isSoakRun())
    llvm::outs() << complete << " models agree in all runs, " << partial << " in their short runs; " << refused
                 << " were refused, and " << declined << " declined\n";
}

TEST(Translation, HasTheRunsOfTheInterpreter) {
  compareRuns(randomSource, systemsToTry(400));
}

/// Only soak runs come to such models.
TEST(Translation, HasTheRunsOfRareCombinations) {
  for (std::string components : {
           "component A { choose [k:0..1] if (forall [q:1..0] (k == q)) a; } component B { b; }",
           "component A { 0..2 i = 2, m[2][2] = 0; i = (g == 0 ? m : m)[i][g]; } component B { g = 1; }",
           "component A { 0..1 x = 0; atomic { c?x; assume(x == 0); assume(false); } } component B { c!0; } or crash;",
           "component A(N=1) { operation bool f() { return forall [q:-N..0] (g == q); } }"
           " component B { if (f() && f()) b; }",
       }) {
    LoweredText text("shared 0..1 g = 0;\nchannel c : 0..1;\n" + components + "\n||S = (A || B).");
    std::optional<BehaviorComparison> comparison = compareAll(text);
    EXPECT_EQ(comparison ? comparison->difference : text.diagnostics(), "") << components;
  }
}

TEST(Translation, HasTheRunsOfProtocols) {
  compareRuns(randomProtocol, systemsToTry(200));
}

TEST(Translation, HasTheRunsOfWaitingThreads) {
  compareRuns(randomWaiting, systemsToTry(200));
}

TEST(Translation, HasTheRunsOfMeetings) {
  compareRuns(randomMeeting, systemsToTry(200));
}

TEST(Translation, HasTheRunsOfListsOptionsAndUnions) {
  compareRuns(randomContainers, systemsToTry(150));
}

TEST(Translation, HasTheRunsOfSpawnedThreads) {
  compareRuns(randomThreads, systemsToTry(200));
}

/// The reductions treat starts and joins in a way of their own.
TEST(Translation, HasCertifiedVerdictsOnSpawnedThreads) {
  CheckOptions options = optionsFor();
  options.certify = true;
  options.reviewsResults = false;
  uint64_t wanted = systemsToTry(400) / 10, fromSource = 0;
  for (uint64_t seed = 0; seed < wanted; ++seed) {
    LoweredText small(randomThreads(seed));
    if (std::optional<BehaviorComparison> comparison = compareAll(small); !comparison || !comparison->isComplete)
      continue;
    std::string source = randomThreads(seed) + "check S using reduced;\n";
    LoweredText text(source);
    for (const Answer &answer : text.ok() ? Checker(*text.lowering, options).run() : std::vector<Answer>()) {
      EXPECT_NE(answer.certified, false) << checkKindName(answer.kind).str() << " of seed " << seed << ":\n" << source;
      fromSource += answer.certified == true && !answer.trustsTranslation;
    }
  }
  EXPECT_GT(fromSource, wanted);
}

TEST(Translation, HasTheRunsOfNamedSteps) {
  compareRuns(randomSteps, systemsToTry(200));
}

TEST(Translation, HasCertifiedVerdictsOnNamedSteps) {
  CheckOptions options = optionsFor();
  options.certify = true;
  options.reviewsResults = false;
  uint64_t wanted = systemsToTry(400) / 10, fromSource = 0;
  for (uint64_t seed = 0; seed < wanted; ++seed) {
    std::string source = randomSteps(seed) + "check S using reduced;\ncheck S satisfies Live fair weak;\n"
                                             "check S refines Spec with { Spec.n = g; };\n";
    LoweredText text(source);
    for (const Answer &answer : text.ok() ? Checker(*text.lowering, options).run() : std::vector<Answer>()) {
      EXPECT_NE(answer.certified, false) << checkKindName(answer.kind).str() << " of seed " << seed << ":\n" << source;
      fromSource += answer.certified == true && !answer.trustsTranslation;
    }
  }
  EXPECT_GT(fromSource, 2 * wanted);
}

TEST(Translation, HasTheRunsOfWideData) {
  compareRuns(randomWideData, systemsToTry(400) / 8);
}

TEST(Translation, HasTheRunsOfCompositions) {
  compareRuns(randomComposition, systemsToTry(400), /*maxDeclined=*/llvm::divideCeil(systemsToTry(400), 50));
}

TEST(Translation, HasCertifiedLivenessOfProtocols) {
  CheckOptions options = optionsFor();
  options.certify = true;
  options.reviewsResults = false;
  uint64_t wanted = systemsToTry(300) / 5, fromSource = 0;
  for (uint64_t seed = 0; seed < wanted; ++seed) {
    LoweredText small(randomProtocol(seed));
    if (std::optional<BehaviorComparison> comparison = compareAll(small); !comparison || !comparison->isComplete)
      continue;
    std::string source = randomProtocol(seed) + "check S satisfies Live fair weak;\n";
    LoweredText text(source);
    for (const Answer &answer : text.ok() ? Checker(*text.lowering, options).run() : std::vector<Answer>()) {
      EXPECT_NE(answer.certified, false) << answer.property << " of seed " << seed << ":\n" << source;
      fromSource += answer.certified == true && !answer.trustsTranslation;
    }
  }
  EXPECT_GT(fromSource, wanted);
}

TEST(Translation, HasVerdictsThatTheInterpreterCertifies) {
  CheckOptions options = optionsFor();
  options.certify = true;
  options.reviewsResults = false;
  uint64_t wanted = systemsToTry(1000) / 20, fromSource = 0, answers = 0;
  for (uint64_t seed = 0, models = 0; models < wanted; ++seed) {
    std::string source = randomSource(seed);
    SCOPED_TRACE("seed " + std::to_string(seed) + ":\n" + source);
    LoweredText text(source);
    if (std::optional<BehaviorComparison> comparison = compareAll(text); !comparison || !comparison->isComplete)
      continue;
    ++models;
    Checker checker(*text.lowering, options);
    std::vector<Answer> all = checker.run();
    llvm::append_range(all, checker.run("S"));
    llvm::append_range(all, checker.ask({options, "S", Goal::Kind::StuckFree}));
    for (const Answer &answer : all) {
      EXPECT_NE(answer.certified, false) << checkKindName(answer.kind).str() << " " << answer.property;
      answers += answer.verdict != Verdict::Unknown;
      fromSource += answer.certified == true && !answer.trustsTranslation;
    }
  }
  EXPECT_GT(10 * fromSource, 9 * answers);
}

} // namespace
