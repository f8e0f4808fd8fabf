//===- RefinementTest.cpp - Comparing on demand ---------------------------===//

#include "Lower/LoweredText.h"
#include "RandomModel.h"
#include "RandomSystems.h"

#include "tenon/Check/Goals/LargeSides.h"
#include "tenon/Check/Goals/SearchEngines.h"
#include "tenon/Check/Goals/Specification.h"
#include "tenon/Check/Review/Review.h"
#include "tenon/Core/Lts/Subsets.h"
#include "tenon/Core/Search/ComposedStates.h"
#include "tenon/Engines/Provers/SymbolicEngine.h"
#include "tenon/Lower/ProgramLowering.h"

#include <gtest/gtest.h>

using namespace tenon;
using namespace tenon::test;

TEST(Refinement, ThePartAlongAGuideComparesLikeTheWhole) {
  Budget budget;
  for (uint64_t seed = 0; seed < systemsToTry(3000); ++seed) {
    RandomSystems random(seed);
    Network network = random.network();
    Lts guide = random.lts(), whole = llvm::cantFail(compose(network, budget));
    Lts part = subgraphReachedByTraces(network, guide, budget).value();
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

namespace {

using Tally = std::map<std::string, unsigned>;

/// Heavy is S beside a component that is large by itself, but never moves. Some shared variables have no initializer.
std::string modelWithSides(uint64_t seed) {
  std::string source = randomModel(seed);
  llvm::StringRef variable = seed % 2 == 0 ? "shared bool flag" : "shared 0..1 cell[2]";
  size_t end = source.find(variable) + variable.size();
  source.erase(end, source.find(';', end) - end);
  return source + R"(
component Ballast { 0..1100 n = 0; idle wake; while (true) n = (n + 1) % 1100; }
Asleep = END + {wake}.
||Heavy = (S || Ballast || Asleep) \ {wake}.
Any = ({a, b, e, z, {c, d, jobs, jobs.out, put, get}[0..1], take, lock, jobs.clear, yes, c.undefined} -> Any).
)";
}

/// The transition system of S, unless it takes long to compare.
LtsRef smallSystemOf(LoweredText &text) {
  constexpr uint64_t MaxStates = 150;
  std::optional<Network> network = text.ok() ? text.network("S") : std::nullopt;
  EXPECT_TRUE(text.ok()) << text.diagnostics();
  if (!network || !llvm::expectedToStdOptional(composeUpTo(*network, MaxStates, text.budget)).value_or(std::nullopt))
    return nullptr;
  text.budget.onProgress = nullptr;
  return text.lts("S", true);
}

/// Asks with a lowering of its own, because one that has the parts already would not call them large.
Answer refinement(LoweredText &text, llvm::StringRef system, llvm::StringRef specification, uint64_t few) {
  auto table = std::make_shared<EngineTable>(Schedule{.smallSystemStates = few});
  table->add(directEngine());
  table->add(statesEngine({}));
  addEnginesForData(*table);
  table->makeReviewer = makeReview;
  CheckOptions options{table};
  Lowering lowering(text.model(), text.frontend.diagnosticEngine(), text.budget, {});
  return Checker(lowering, options).ask({options, system, Goal::Kind::Refines, specification}).at(0);
}

/// Whether the specification has a word of the system, once the labels that it does not watch are left out.
bool hasWord(LoweredText &text, const Answer &answer) {
  Lowering &lowering = *text.lowering;
  LtsRef specification =
      lowerSpecification(*text.model().findDefinition(answer.property), lowering.channelsOf(answer.system),
                         (*lowering.ltsNamed(answer.system))->alphabet(), lowering)
          .value_or(nullptr);
  Subsets sets(*specification, Subsets::OnError::Keep);
  Subsets::Id set = sets.initial();
  for (const std::string &label : answer.counterexample->visibleLabels.value())
    if (std::optional<Action> action = specification->alphabet().find(label))
      set = sets.successorSet(set, *action);
  return !sets[set].empty();
}

void compareAlgorithms(LoweredText &text, const std::string &system, const std::string &specification, uint64_t few,
                       Tally &tally) {
  SCOPED_TRACE(system + " refines " + specification + ", large beyond " + std::to_string(few));
  Answer small = refinement(text, system, specification, UINT32_MAX),
         large = refinement(text, system, specification, few);
  ASSERT_EQ(large.verdictText(), small.verdictText()) << large.reason << " / " << small.reason;
  ++tally[large.verdictText().str()];
  tally["by an engine"] += !large.engine.empty();
  if (large.engine.empty() || !large.counterexample ||
      large.counterexample->visibleLabels == small.counterexample->visibleLabels) {
    EXPECT_EQ(large.reason, small.reason);
    return;
  }
  // An engine may find another of several faults.
  EXPECT_EQ(llvm::StringRef(large.reason).contains("to ERROR, but not"), hasWord(text, large)) << large.reason;
}

} // namespace

/// `simulates` and `tenon compare` take either form, so the two must agree in END, idle states and initial choices.
TEST(Refinement, ThePartsAndTheStepsOfASideAreBisimilar) {
  Tally tally;
  // Few of the models can end, so a short run may have to go on until one does.
  auto isEnough = [&] { return tally["models"] >= (tally["end"] > 0 ? 1 : 10) * systemsToTry(200); };
  for (uint64_t seed = 0; !isEnough() && !HasFailure(); ++seed) {
    std::string source = modelWithSides(seed);
    SCOPED_TRACE("// model " + std::to_string(seed) + "\n" + source);
    LoweredText text(source);
    LtsRef parts = smallSystemOf(text);
    if (!parts || !text.model().hasData("S"))
      continue;
    Lts steps = llvm::cantFail(lowerToLts(*lowerSystem(*text.model().findSystem("S"), *text.lowering), text.budget));
    ComparisonResult comparison = llvm::cantFail(compareLts(*parts, steps, Equivalence::Strong, text.budget));
    EXPECT_TRUE(comparison.equivalent) << "only the parts satisfy " << comparison.formula;
    for (const Alphabet &own : {parts->alphabet(), steps.alphabet()}) {
      Alphabet watched = *specificationAlphabet("S", own, *text.lowering);
      for (Action action : own.actions())
        EXPECT_TRUE(watched.contains(own.label(action))) << own.text(action).str();
    }
    // The first side of a simulation is not composed. Open variables with many values leave the verdict unknown.
    EXPECT_NE(checkSimulation({*text.lowering, "S"}, {*text.lowering, "S"}, {}, /*certify=*/false)->verdict,
              Verdict::Violated);
    ++tally["models"];
    tally["end"] += steps.end().has_value();
    tally["idle"] += steps.hasIdle();
    tally["error"] += steps.hasError();
  }
  for (const char *kind : {"end", "idle", "error"})
    EXPECT_GT(tally[kind], 0U) << kind;
}

TEST(Refinement, TheSizeOfASideChangesNeitherVerdictNorReason) {
  Tally tally;
  for (uint64_t seed = 0; tally["models"] < systemsToTry(40) && !HasFailure(); ++seed) {
    std::string source = modelWithSides(seed);
    SCOPED_TRACE("// model " + std::to_string(seed) + "\n" + source);
    LoweredText text(source);
    if (!smallSystemOf(text))
      continue;
    for (const char *other : {"F", "Any", "Giver"})
      for (auto [side, few] : {std::pair("S", 3), {"Heavy", 100}}) {
        compareAlgorithms(text, side, other, few, tally);
        compareAlgorithms(text, other, side, few, tally);
      }
    ++tally["models"];
  }
  for (const char *kind : {"holds", "violated", "vacuous", "by an engine"})
    EXPECT_GT(tally[kind], 0U) << kind;
}
