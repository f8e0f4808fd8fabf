//===- RandomClaimsTest.cpp - What a report says about any edit is true ---===//
//
// Random models get random edits, which are judged as `--try` does it. The reference interpreter then confirms the
// verdict and the sentences of the report. TENON_RUNS sets the number of models.
//
//===----------------------------------------------------------------------===//

#include "Methods.h"
#include "ReferenceRuns.h"

#include "tenon/Repair/Selection/TriedRepair.h"

#include "llvm/ADT/Sequence.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/Regex.h"

#include <gtest/gtest.h>

using namespace llvm;

namespace tenon::test {

namespace {

using Event = ReferenceRuns::Event;
using Word = ReferenceRuns::Word;

Word listOf(StringRef text) {
  Word items;
  for (StringRef item : split(text, ", "))
    items.push_back(item.str());
  return items;
}

/// Confirms the sentences about one edit.
struct Witness {
  const EditableModel &faulty, &edited;
  const ReferenceRuns &before, &after;
  std::map<std::string, unsigned> &tally;

  /// Independent events may change places, so each group of dependent ones is compared by itself.
  void confirmSynchronization(bool hasHalted) const {
    for (StringRef variable : {"", "x", "y", "A.t", "A.d", "B.t", "B.d", "Cell.v"}) {
      auto isInGroup = [&](const Event &event) {
        return event.kind == Event::End || (event.kind == Event::Action && variable.empty()) ||
               (event.kind == Event::Store && event.variable == variable);
      };
      EXPECT_EQ(before.lostIn(after, {isInGroup, /*onlyGood=*/true, /*onlyUninterrupted=*/true}), std::nullopt);
      for (unsigned thread : {1, 2}) {
        auto isOwn = [&](const Event &event) {
          bool isFence = event.kind == Event::Link || is_contained({"start", "finish", "restart"}, event.text);
          return (event.threads & thread) && (isInGroup(event) || isFence);
        };
        EXPECT_EQ(before.lostIn(after, {isOwn, /*onlyGood=*/true, /*onlyUninterrupted=*/true}), std::nullopt);
        if (!hasHalted && faulty.threads[thread - 1] != edited.threads[thread - 1]) {
          EXPECT_EQ(after.lostIn(before, {isOwn}), std::nullopt);
        }
      }
    }
  }

  void confirmLoss(StringRef run, const std::function<bool(const Event &)> &counts) const {
    std::optional<Word> shortest = before.lostIn(after, {counts, /*onlyGood=*/true});
    ASSERT_TRUE(shortest);
    if (run.contains("..."))
      return;
    EXPECT_EQ(listOf(run).size(), shortest->size());
    EXPECT_TRUE(before.has(listOf(run), {counts, /*onlyGood=*/true}));
    EXPECT_FALSE(after.has(listOf(run), {.counts = counts, .inAnyOrder = true}));
  }

  /// A report leaves out all events of some variables and actions. The run must be lost for some choice of these.
  void confirmCoreOfLoss(StringRef text, const std::function<bool(const Event &)> &counts) const {
    auto topicOf = [](const Event &event) { return event.kind == Event::Store ? event.variable : event.text; };
    Word run = listOf(text), topics;
    auto noteTopic = [&](const Event &event) {
      if (counts(event) && !is_contained(topics, topicOf(event)))
        topics.push_back(topicOf(event));
      return counts(event);
    };
    std::optional<Word> shortest = before.lostIn(after, {noteTopic, /*onlyGood=*/true});
    ASSERT_TRUE(shortest);
    if (text.contains("..."))
      return;
    EXPECT_LE(run.size(), shortest->size());
    auto isLostWithout = [&](uint64_t hidden) {
      auto isShown = [&](const Event &event) {
        return counts(event) && (hidden >> (find(topics, topicOf(event)) - topics.begin()) & 1) == 0;
      };
      return before.has(run, {isShown, /*onlyGood=*/true}) && !after.has(run, {.counts = isShown, .inAnyOrder = true});
    };
    EXPECT_TRUE(any_of(llvm::seq<uint64_t>(uint64_t(1) << topics.size()), isLostWithout));
  }

  /// A variable or an action that the faulty model does not use is not compared.
  bool isOld(const Event &event) const {
    std::string code = join(faulty.threads[0], " ") + " " + join(faulty.threads[1], " ") + " restart";
    if (event.kind == Event::Action)
      return StringRef(code).contains(StringRef(event.text).substr(event.text.find('.') + 1));
    return event.variable.size() != 1 || Regex("[^a-z]" + event.variable + "[^a-z]").match(" " + code);
  }

  void confirm(StringRef sentence) const {
    SCOPED_TRACE(sentence.str());
    auto says = [&](const char *words) { return sentence.consume_front(words) && ++tally[words]; };
    auto inFull = [&](const Event &event) { return event.kind != Event::Store || isOld(event); };
    // What is said about a guess leaves out when threads start and end.
    auto isWork = [&](const Event &event) { return event.kind != Event::Link && inFull(event); };
    if (says("synchronization: each thread computes what it did")) {
      confirmSynchronization(sentence.starts_with(" as far as it came"));
    } else if (says("condition: all good runs are kept")) {
      EXPECT_TRUE(before.hasGoodRun());
      EXPECT_EQ(before.lostIn(after, {inFull, /*onlyGood=*/true}), std::nullopt);
    } else if (says("guess: it keeps the good runs")) {
      EXPECT_TRUE(before.hasGoodRun());
      EXPECT_EQ(before.lostIn(after, {isWork, /*onlyGood=*/true}), std::nullopt);
    } else if (says("slip: ")) {
      EXPECT_TRUE(any_of(Word{"up", "down", "left", "right", "start", "finish"}, [&](const std::string &action) {
        return !before.lostIn(after,
                              {[&](const Event &event) { return !event.text.ends_with(action); }, /*onlyGood=*/true});
      }));
    } else if (says("guess: no run of the faulty model is good")) {
      EXPECT_FALSE(before.hasGoodRun());
    } else if (says("guess: it loses the good run ")) {
      confirmLoss(sentence, [&](const Event &event) {
        return event.kind == Event::End || (event.kind == Event::Action && isOld(event));
      });
    } else if (says("guess: comparing calls and new actions too, it loses the good run ")) {
      confirmCoreOfLoss(sentence,
                        [](const Event &event) { return event.kind != Event::Store && event.kind != Event::Link; });
    } else if (says("guess: comparing stores too, it loses the good run ")) {
      confirmCoreOfLoss(sentence, isWork);
    } else {
      confirmCost(sentence);
    }
  }

  void confirmCost(StringRef sentence) const {
    auto says = [&](const char *words) { return sentence.consume_front(words) && ++tally[words]; };
    if (bool repeatedly = says("this can no longer happen again and again: ");
        repeatedly || says("this can no longer happen: ") || says("this is no longer called: ")) {
      for (const std::string &action : actionsOf(sentence))
        EXPECT_TRUE(before.does(action, repeatedly) && !after.does(action, repeatedly));
    } else if (says("this still cannot happen: ")) {
      for (const std::string &action : actionsOf(sentence))
        EXPECT_FALSE(before.does(action, false) || after.does(action, false));
    } else if (says("this can get stuck while others go on: ")) {
      for (const std::string &thread : listOf(sentence))
        EXPECT_TRUE(after.canGetStuck(thread == "A" ? 1 : 2));
    } else if (says("it changes or drops `")) {
      EXPECT_FALSE(StringRef(edited.text()).contains(sentence.split('`').first));
    } else if (says("it held that S has no deadlock") || says("the system can deadlock, as it could not before")) {
      EXPECT_TRUE(!before.deadlocks && after.deadlocks);
    } else if (says("it held that S never comes to ERROR") || says("the system can reach ERROR, as it could not")) {
      EXPECT_TRUE(!before.reachesError && after.reachesError);
    } else if (says("the system can deadlock, which was not seen before")) {
      EXPECT_TRUE(after.deadlocks);
    } else if (says("the system can reach ERROR, which was not seen before")) {
      EXPECT_TRUE(after.reachesError);
    } else if (says("this can no longer run: ")) {
      for (StringRef statement : split(sentence, "`, `"))
        EXPECT_TRUE(statement.contains("atomic") || is_contained(after.deadStatements, statement.trim('`')));
    } else if (says("this no longer waits for another thread: ")) {
      for (const std::string &action : actionsOf(sentence))
        EXPECT_TRUE(!before.doesAlone(action) && after.doesAlone(action));
    } else if (says("after some runs this can never happen again, as it always could: ")) {
      for (const std::string &action : actionsOf(sentence))
        EXPECT_TRUE(before.does(action, /*repeatedly=*/true) && after.canLose(action));
    } else if (says("fewer take part in this than before: ")) {
      for (const std::string &action : actionsOf(sentence))
        EXPECT_LT(StringRef(edited.text()).count(action), StringRef(faulty.text()).count(action));
    } else if (says("this is no longer back in its first state when its users are done: ")) {
      // The reference does not know when threads are between two rounds, so this confirms only that it changes.
      for (const std::string &name : listOf(sentence))
        EXPECT_TRUE(after.does(name + " = 1 by A", false) || after.does(name + " = 1 by B", false) ||
                    (name == "Cell" && after.does("put", false)) ||
                    StringRef(edited.text()).contains("synchronized (" + name));
    } else if (says("this can now spin for ever by itself: ")) {
      for (const std::string &thread : listOf(sentence))
        EXPECT_TRUE(after.canSpin(thread == "A" ? 1 : 2));
    } else {
      confirmChangeOfQuestion(sentence);
    }
  }

  void confirmChangeOfQuestion(StringRef sentence) const {
    auto says = [&](const char *words) { return sentence.consume_front(words) && ++tally[words]; };
    StringRef code = sentence.split('`').second.split('`').first;
    bool isDead = is_contained(after.deadStatements, code);
    bool isDropped = StringRef(edited.text()).count(code) < StringRef(faulty.text()).count(code);
    if (sentence.ends_with("` no longer runs, so the goals see less than they did")) {
      EXPECT_TRUE(isDead);
    } else if (says("nobody waits at `")) {
      EXPECT_TRUE(isDead || isDropped);
    } else if (says("without `") || says("it only leaves out `")) {
      EXPECT_TRUE(isDropped);
    } else if (says("it only does `") || sentence.ends_with("` only forces a value that the program used to compute")) {
      EXPECT_GT(StringRef(edited.text()).count(code), StringRef(faulty.text()).count(code));
    } else if (says("a run can now skip `") || says("a run can now give up on `") || says("it only skips `") ||
               says("no run does `") || says("it only keeps a thread away from one of the cases of `") ||
               sentence.ends_with("` no longer changes anything")) {
      // The reference does not count statements, so this confirms only that both versions have the one that is named.
      EXPECT_TRUE(StringRef(faulty.text()).contains(code) && StringRef(edited.text()).contains(code));
    } else if (sentence.starts_with("no thread of ")) {
      for (StringRef part : split(sentence, "; "))
        for (StringRef thread = part.drop_front(strlen("no thread of ")).take_front();
             const char *variable : {"x", "y"})
          for (const char *value : {"0", "1"})
            EXPECT_FALSE(after.does(join_items("", variable, " = ", value, " by ", thread), false));
    } else if (says("it marks `")) {
      EXPECT_GT(StringRef(edited.text()).count("idle"), StringRef(faulty.text()).count("idle"));
    } else if (says("it adds a data race on ")) {
      // The reference has no events for reads, so this confirms only that one thread stores what the other one uses.
      for (const std::string &name : listOf(sentence)) {
        auto stores = [&](StringRef thread) {
          return after.does(join_items("", name, " = 0 by ", thread), false) ||
                 after.does(join_items("", name, " = 1 by ", thread), false);
        };
        auto uses = [&](size_t thread) {
          return Regex("[^a-z]" + name + "[^a-z]").match(" " + join(edited.threads[thread], " "));
        };
        EXPECT_TRUE((stores("A") && uses(1)) || (stores("B") && uses(0)));
      }
    } else if (bool isInA = says("in A, it "); isInA || says("in B, it ")) {
      EXPECT_NE(edited.threads[isInA ? 0 : 1], faulty.threads[isInA ? 0 : 1]);
    } else {
      EXPECT_TRUE(sentence.contains("(line ")) << "nothing confirms this sentence";
    }
  }

  /// Writes out `B.{left, right}`.
  static Word actionsOf(StringRef text) {
    Word actions;
    std::string prefix;
    for (StringRef item : split(text, ", ")) {
      if (item.contains('{')) {
        prefix = item.rsplit('{').first.ltrim('{');
        item = item.rsplit('{').second;
      }
      actions.push_back(prefix + item.rtrim('}').str());
      if (item.ends_with("}"))
        prefix.clear();
    }
    return actions;
  }
};

} // namespace

TEST(RandomClaims, TheReferenceConfirmsEachSentence) {
  constexpr unsigned EditsOfModel = 30;
  std::map<std::string, unsigned> tally;
  RepairSettings settings;
  settings.check = optionsFor();
  settings.allowTrivial = true;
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
      ++tally["edits"];
      EXPECT_EQ(answer->verdict, fails ? Verdict::Violated : Verdict::Holds) << answer->reason;
      for (const std::string &sentence : answer->notes)
        Witness{faulty, edited, *before, *after, tally}.confirm(sentence);
    }
  }
  for (const auto &[words, count] : isSoakRun() ? tally : decltype(tally)())
    outs() << count << ' ' << words << '\n';
  EXPECT_GT(tally["synchronization: each thread computes what it did"], 0U);
  EXPECT_GT(tally["condition: all good runs are kept"], 0U);
  EXPECT_GT(tally["guess: comparing stores too, it loses the good run "], 0U);
}

} // namespace tenon::test
