//===- RacesTest.cpp - The engines find the races of the source -----------===//

#include "Lower/LoweredText.h"
#include "Methods.h"
#include "RandomSource.h"
#include "RandomSystems.h"

#include "tenon/Check/Goals/Checker.h"
#include "tenon/Check/Goals/SourceSteps.h"
#include "tenon/Lower/ProgramLowering.h"

#include <gtest/gtest.h>

using namespace tenon;
using namespace tenon::test;

namespace {

/// There is no verdict if the system is too large.
std::optional<Verdict> verdictOfInterpreter(LoweredText &text) {
  constexpr size_t MaxStates = 500;
  std::unique_ptr<reference::System> source;
  if (errorToBool(
          createInterpreter(*text.model().findSystem("S"), *text.lowering, {.findsRaces = true}).moveInto(source)))
    return std::nullopt;
  auto goesOn = [](reference::State, const reference::Expansion &state) { return !state.hasRace; };
  reference::ExploreResult explored = reference::explore(*source, MaxStates, Budget(), goesOn);
  if (explored == reference::ExploreResult::Incomplete)
    return std::nullopt;
  return explored == reference::ExploreResult::Complete ? Verdict::Holds : Verdict::Violated;
}

void expectVerdict(LoweredText &text, llvm::StringRef method, Verdict wanted) {
  CheckOptions options = optionsFor(method);
  options.certify = wanted == Verdict::Violated;
  options.reviewsResults = false;
  for (const Answer &answer : Checker(*text.lowering, options).ask({options, "S", Goal::Kind::RaceFree})) {
    ASSERT_EQ(verdictName(answer.verdict).str(), verdictName(wanted).str()) << method.str() << ": " << answer.reason;
    ASSERT_NE(answer.certified, false) << method.str();
    if (!answer.counterexample)
      continue;
    ASSERT_EQ(answer.counterexample->race.size(), 2U);
    const Run::RacingAccess &one = answer.counterexample->race.front(), &other = answer.counterexample->race.back();
    EXPECT_NE(one.thread, other.thread);
    EXPECT_TRUE((one.isWrite || other.isWrite) && !(one.isAtomic && other.isAtomic));
    EXPECT_TRUE(one.accessedName.starts_with(other.accessedName) || other.accessedName.starts_with(one.accessedName));
  }
}

/// Returns how many models have had each verdict.
std::map<Verdict, uint64_t> compareRaces(std::string (*write)(uint64_t), uint64_t count) {
  static constexpr llvm::StringRef Methods[] = {"auto", "reduced", "saturation", "reduced", "direct"};
  std::map<Verdict, uint64_t> verdicts;
  for (uint64_t seed = 0; seed < count; ++seed) {
    std::string source = write(seed);
    SCOPED_TRACE("seed " + std::to_string(seed) + ":\n" + source);
    LoweredText text(source);
    if (!text.ok() || !lowerSystem(*text.model().findSystem("S"), *text.lowering, {.keepsChoices = true}))
      continue;
    if (std::optional<Verdict> wanted = verdictOfInterpreter(text)) {
      ++verdicts[*wanted];
      expectVerdict(text, Methods[seed % std::size(Methods)], *wanted);
      EXPECT_TRUE(text.ok()) << text.diagnostics();
    }
  }
  if (isSoakRun())
    llvm::outs() << verdicts[Verdict::Violated] << " models have a race, and " << verdicts[Verdict::Holds]
                 << " have none\n";
  return verdicts;
}

TEST(Races, AreThoseOfTheInterpreter) {
  uint64_t count = systemsToTry(400);
  std::map<Verdict, uint64_t> verdicts = compareRaces(randomAccesses, count);
  EXPECT_GT(verdicts[Verdict::Holds], count / 5);
  EXPECT_GT(verdicts[Verdict::Violated], count / 5);
}

TEST(Races, AreFoundInTheWholeLanguage) {
  for (auto *write :
       {randomSource, randomProtocol, randomWaiting, randomMeeting, randomSteps, randomContainers, randomThreads})
    EXPECT_FALSE(compareRaces(write, systemsToTry(400) / 10).empty());
}

} // namespace
