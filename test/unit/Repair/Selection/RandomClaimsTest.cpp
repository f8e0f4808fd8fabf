//===- RandomClaimsTest.cpp - What a report says about any edit is true ---===//
//
// Random models get random edits, which are judged as `--try` does it. The reference interpreter then confirms the
// outcome, the claim and the facts of the report. TENON_RUNS sets the number of models.
//
//===----------------------------------------------------------------------===//

#include "Methods.h"
#include "ReferenceRuns.h"

#include "tenon/Repair/Judge/Comparison.h"
#include "tenon/Repair/Selection/TriedRepair.h"

#include "llvm/ADT/StringExtras.h"

#include <gtest/gtest.h>

using namespace llvm;

namespace tenon::test {

namespace {

using Event = ReferenceRuns::Event;
using Word = ReferenceRuns::Word;

/// Confirms what a report says about one edit.
struct Witness {
  const ReferenceRuns &before, &after;
  std::map<std::string, unsigned> &tally;

  /// Independent events may change places, so each group of dependent ones is compared by itself. A handshake
  /// may move.
  void confirmClaim() const {
    EXPECT_TRUE(before.hasGoodRun());
    for (StringRef variable : {"", "x", "y"}) {
      SCOPED_TRACE("the events of '" + variable.str() + "'");
      auto isInGroup = [&](const Event &event) {
        bool isHandshake = event.text == "start" || event.text == "finish";
        return variable.empty() ? event.kind == Event::Action && !isHandshake : event.variable == variable;
      };
      EXPECT_EQ(before.lostIn(after, {isInGroup, /*onlyGood=*/true, /*onlyUninterrupted=*/true}), std::nullopt);
      EXPECT_EQ(after.lostIn(before, {isInGroup}, /*amongGood=*/true), std::nullopt);
    }
  }

  void confirm(StringRef sentence) const {
    SCOPED_TRACE(sentence.str());
    auto says = [&](StringRef words) { return sentence.consume_front(words) && ++tally[words.str()]; };
    if (says(ClaimOfVerifiedFix)) {
      confirmClaim();
    } else if (says("no run of the faulty text passes")) {
      EXPECT_FALSE(before.hasGoodRun());
    } else if (says("this passing run is lost: ") || says("this part of a passing run is lost: ")) {
      EXPECT_TRUE(before.hasGoodRun());
    } else if (says("this can no longer run: `")) {
      for (StringRef item : split(sentence, "), `"))
        if (StringRef statement = item.split('`').first; statement.contains(" = ") && !statement.contains('(')) {
          EXPECT_TRUE(is_contained(after.deadStatements, statement)) << statement.str();
        }
    } else if (says("A can no longer do `") || says("B can no longer do `")) {
      if (std::string action = sentence.split('`').first.str();
          is_contained(Word{"up", "down", "left", "right"}, action)) {
        EXPECT_TRUE(before.does(action) && !after.does(action));
      }
    } else if (says("it held that S has no deadlock")) {
      EXPECT_TRUE(!before.deadlocks && after.deadlocks);
    } else if (says("it held that S never comes to ERROR")) {
      EXPECT_TRUE(!before.reachesError && after.reachesError);
    }
  }
};

} // namespace

TEST(RandomClaims, TheReferenceConfirmsTheOutcomeAndTheClaim) {
  constexpr unsigned EditsOfModel = 30;
  std::map<std::string, unsigned> tally;
  RepairSettings settings;
  settings.check = optionsFor();
  for (uint64_t seed = 0, models = 0; models < systemsToTry(80) && !HasFailure(); ++seed) {
    RandomSystems random(seed);
    EditableModel faulty = EditableModel::draw(random);
    std::optional<ReferenceRuns> before = ReferenceRuns::of(faulty);
    // Little is said about a model without good runs, so few of those are needed.
    if (!before || (!before->reachesError && !before->deadlocks) || (!before->hasGoodRun() && random.chance(0.8)))
      continue;
    ++models;
    std::set<std::string> seen{faulty.text()};
    RepairQuestion question{"S", "", "", before->reachesError ? Goal::Kind::ErrorFree : Goal::Kind::DeadlockFree};
    for (unsigned round = 0; round < EditsOfModel && !HasFailure(); ++round) {
      EditableModel edited = faulty.edited(random);
      SCOPED_TRACE("seed " + std::to_string(seed) + "\n" + faulty.text() + "becomes\n" + edited.text());
      std::optional<ReferenceRuns> after = seen.insert(edited.text()).second ? ReferenceRuns::of(edited) : std::nullopt;
      bool fails = after && (before->reachesError ? after->reachesError : after->deadlocks);
      if (!after || (fails && random.chance(0.9)))
        continue;
      Expected<Answer> answer =
          tryRepair(faulty.text(), "old.fsp", {edited.text(), "new.fsp"}, question, settings, Budget());
      ASSERT_TRUE(bool(answer)) << toString(answer.takeError());
      // A new ERROR can leave it open whether there is a deadlock.
      if (answer->verdict == Verdict::Unknown && after->reachesError && !before->reachesError)
        continue;
      ++tally[answer->reason];
      bool breaksOtherGoal = (after->reachesError && !before->reachesError) || (after->deadlocks && !before->deadlocks);
      bool changesQuestion = answer->repair()->outcome == RepairOutcome::Trivial;
      EXPECT_EQ(answer->verdict == Verdict::Violated, fails || breaksOtherGoal || changesQuestion) << answer->reason;
      EXPECT_EQ(answer->verdict == Verdict::Holds, is_contained(answer->notes, ClaimOfVerifiedFix));
      for (const std::string &sentence : answer->notes)
        Witness{*before, *after, tally}.confirm(sentence);
    }
  }
  for (const auto &[words, count] : isSoakRun() ? tally : decltype(tally)())
    outs() << count << ' ' << words << '\n';
  EXPECT_GT(tally[ClaimOfVerifiedFix.str()], 0U);
  EXPECT_GT(tally["this passing run is lost: "], 0U);
  EXPECT_GT(tally["this can no longer run: `"], 0U);
}

} // namespace tenon::test
