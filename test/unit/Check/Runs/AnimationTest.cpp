//===- AnimationTest.cpp - Counterexamples done by hand -------------------===//

#include "Methods.h"
#include "RandomSystems.h"

#include "tenon/Check/Goals/Checker.h"
#include "tenon/Check/Runs/Animation.h"
#include "tenon/Lower/ProgramLowering.h"

#include "Lower/LoweredText.h"
#include "RandomPrograms.h"

#include "llvm/ADT/STLExtras.h"

#include <gtest/gtest.h>

using namespace tenon;
using namespace llvm;
using namespace tenon::test;

namespace {

struct Tally {
  unsigned followed = 0, withValues = 0;
};

/// Every counterexample that is about `System` can be followed, to an end of the kind that it shows, and the choices on
/// the way do the same again.
void followAll(StringRef source, StringRef method, Tally &tally, const std::string &context) {
  LoweredText text(source);
  ASSERT_TRUE(text.ok()) << context << text.diagnostics();

  for (const Answer &result : Checker(*text.lowering, optionsFor(method)).run("System")) {
    if (!result.counterexample || result.isDefaultProperty)
      continue;
    const SystemModel *data = text.model().findSystem("System");
    // Progress is checked on transition systems, and stuck threads on the states of programs.
    bool isProgram = result.kind == CheckKind::Stuck || (method == "auto" && result.kind != CheckKind::Progress);
    std::unique_ptr<Animation> animation =
        isProgram ? animate(*lowerSystem(*data, *text.lowering)) : animate(*text.network("System"));
    if (Error problem = animation->follow(*result.counterexample).takeError())
      FAIL() << context << toString(std::move(problem));
    Run::Ending outcome = animation->ending();
    ASSERT_TRUE(result.kind != CheckKind::Deadlock || outcome == Run::Ending::Deadlock) << context;
    ASSERT_TRUE(
        result.kind != CheckKind::Safety ||
        (outcome == Run::Ending::Error && animation->run().failingComponent == result.counterexample->failingComponent))
        << context;
    std::vector<Animation::Choice> choices = animation->choices();
    animation->goBack(0);
    for (const Animation::Choice &choice : choices) {
      ASSERT_FALSE(animation->take(choice.move, choice.value)) << context;
      tally.withValues += !choice.value.empty();
    }
    ASSERT_EQ(animation->ending(), outcome) << context;
    ++tally.followed;
  }
}

} // namespace

TEST(Animation, FollowsEveryCounterexample) {
  Tally data, explicitly;
  for (uint64_t seed = 0; seed < systemsToTry(300); ++seed) {
    RandomSystems random(seed);
    RandomProgramOptions shape;
    shape.followers = shape.rejecting = false;
    shape.observerShare = shape.constraintShare = 0;
    RandomProgramSystem example = randomProgramSystem(random, shape);
    if (!explore(example.system, 500, false).complete)
      continue;
    std::string source = example.source(), context = "seed " + std::to_string(seed) + "\n" + source;
    followAll(source, "auto", data, context);
    followAll(source, "direct", explicitly, context);
    if (HasFatalFailure())
      return;
  }
  EXPECT_GT(data.followed, casesToSee(30));
  EXPECT_GT(data.withValues, casesToSee(10));
  EXPECT_GT(explicitly.followed, casesToSee(30));
}
