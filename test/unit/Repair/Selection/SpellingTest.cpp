//===- SpellingTest.cpp - Repairs do not depend on layout or names --------===//

#include "Methods.h"

#include "tenon/Front/Syntax/Tokens.h"
#include "tenon/Repair/Selection/RepairSearch.h"
#include "tenon/Repair/Selection/Versions.h"

#include "llvm/ADT/StringExtras.h"

#include <gtest/gtest.h>

#include <random>

using namespace llvm;

namespace tenon {

namespace {

struct FaultyModel {
  const char *names; ///< These are its variables, actions, channels and operations.
  const char *text;
};

const FaultyModel FaultyModels[] = {
    {"cars arrive depart", R"(
      const Bays = 3
      Yard = Has[0], Has[cars:0..Bays] = (arrive -> Has[cars+1] | when (cars > 0) depart -> Has[cars-1]).
      check errorfree Yard;)"},
    {"borrow drill giveBack ann bob", R"(
      Neat = (borrow -> drill -> giveBack -> Neat).
      Sloppy = (borrow -> drill -> Sloppy) + {giveBack}.
      Tool = (borrow -> giveBack -> Tool).
      ||Shed = (ann:Neat || bob:Sloppy || {ann, bob}::Tool).
      check stuckfree Shed;)"},
    {"ask grant refuse", R"(
      Clerk = (ask -> grant -> Clerk | ask -> refuse -> Clerk).
      Caller = (ask -> grant -> Caller) + {refuse}.
      ||Office = (Clerk || Caller).
      check deadlockfree Office;)"},
    {"total finish gate", R"(
      shared 0..2 total = 0;
      component Gate { total++; finish; }
      component Tally { gate[1].finish; gate[2].finish; if (total != 2) assert(false); }
      ||Park = (gate[1..2]:Gate || Tally).
      check errorfree Park;)"},
    {"busy seize drop pen ink", R"(
      given component Item {
        bool busy = false;
        operation void seize() when (!busy) { busy = true; }
        operation void drop() { busy = false; }
      }
      component Poet { pen.seize(); ink.seize(); ink.drop(); pen.drop(); }
      component Critic { ink.seize(); pen.seize(); pen.drop(); ink.drop(); }
      ||Desk = (Poet || Critic || pen:Item || ink:Item).
      check deadlockfree Desk;)"},
    {"pipe level amount drain", R"(
      channel pipe : 0..1;
      given component Pump { while (true) pipe!1; }
      component Tank {
        0..2 level = 0;
        0..1 amount = 0;
        while (true) select { pipe?amount; level += amount; or when (level > 0) drain; level--; }
      }
      ||Plant = (Pump || Tank).
      check errorfree Plant;)"},
};

/// Gives a model other names, and other gaps between its tokens.
class Disguise {
public:
  Disguise(const FaultyModel &model, unsigned seed) : random(seed) {
    // Each name repeats a letter of its own, so that none is a near spelling of another.
    std::string letters = "abcdefghijklmnopqrstuvwxyz";
    llvm::shuffle(letters.begin(), letters.end(), random);
    StringMap<std::string> renamed;
    for (StringRef name : split(model.names, ' ')) {
      std::string other(1 + random() % 12, letters[renamed.size()]);
      renamed[name] = other;
      originals[other] = name;
    }
    StringRef previous;
    for (const TextToken &token : tokenize(model.text)) {
      if (!previous.empty())
        text += gapBetween(previous, token.text);
      text += renamed.contains(token.text) ? renamed[token.text] : token.text.str();
      previous = token.text;
    }
  }

  std::string text;
  StringMap<StringRef> originals;

private:
  StringRef gapBetween(StringRef left, StringRef right) {
    static constexpr StringLiteral Gaps[] = {
        "", "", "", " ", "\t ", "\n", "\n\n   ", "/* if (a || b) f(); x = 1? */", " // assert(false); else c!2 }\n"};
    // The signs of `++` and `+=` are tokens by themselves.
    if (is_contained({"+", "-"}, left) && (right == left || right == "="))
      return "";
    StringRef gap = Gaps[random() % std::size(Gaps)];
    return gap.empty() && isAlnum(left.back()) && isAlnum(right.front()) ? " " : gap;
  }

  std::mt19937 random;
};

class Spelling : public testing::Test {
protected:
  Spelling() { settings.check = test::optionsFor(); }

  static std::string undisguised(StringRef text, const StringMap<StringRef> &originals) {
    std::vector<StringRef> words;
    for (const TextToken &token : tokenize(text))
      if (token.kind != TextToken::Kind::Comment)
        words.push_back(originals.contains(token.text) ? originals.lookup(token.text) : token.text);
    return join(words, " ");
  }

  std::string repairOf(StringRef text, const StringMap<StringRef> &originals = {}) {
    LoadedModel model(text, "model.fsp", settings.sema, budget);
    if (!model.isLoaded())
      return "";
    RepairQuestion question = questionsOf(model.lowering(), settings).front();
    RepairSearchResult result = cantFail(searchRepairs(text, "model.fsp", question, settings, {}, budget));
    return result.repairs.empty() ? "" : undisguised(result.repairs.front().text, originals);
  }

  std::vector<ModelEdit> editsFor(LoadedModel &model) {
    if (!model.isLoaded())
      return {};
    return editsOf(
        cantFail(editContextFor(model, DefinitionGraph(model), questionsOf(model.lowering(), settings).front(), {})));
  }

  /// Returns the kind, weight, misplaced steps and result of each edit.
  std::vector<std::tuple<EditKind, unsigned, int, std::string>>
  candidatesOf(StringRef text, const StringMap<StringRef> &originals = {}) {
    LoadedModel model(text, "model.fsp", settings.sema, budget);
    std::vector<std::tuple<EditKind, unsigned, int, std::string>> all;
    for (const ModelEdit &edit : editsFor(model))
      all.emplace_back(edit.kind, edit.weight(), edit.misplacedStepCount,
                       undisguised(applyEdits(text, edit.changes), originals));
    return all;
  }

  static constexpr unsigned Seeds = 3;
  RepairSettings settings;
  Budget budget;
};

TEST_F(Spelling, DoesNotChangeTheRepair) {
  for (const FaultyModel &model : FaultyModels) {
    std::string expected = repairOf(model.text);
    ASSERT_NE(expected, "") << model.text;
    for (unsigned seed = 0; seed < Seeds; ++seed) {
      Disguise disguise(model, seed);
      EXPECT_EQ(repairOf(disguise.text, disguise.originals), expected) << disguise.text;
    }
  }
}

TEST_F(Spelling, DoesNotChangeTheEditsOrTheirOrder) {
  for (const FaultyModel &model : FaultyModels) {
    auto expected = candidatesOf(model.text);
    ASSERT_FALSE(expected.empty()) << model.text;
    for (unsigned seed = Seeds; seed < 2 * Seeds; ++seed) {
      Disguise disguise(model, seed);
      auto found = candidatesOf(disguise.text, disguise.originals);
      for (auto [one, other] : zip(found, expected))
        ASSERT_EQ(one, other) << disguise.text;
      EXPECT_EQ(found.size(), expected.size()) << disguise.text;
    }
  }
}

TEST_F(Spelling, DoesNotHideATest) {
  for (StringRef check : {"if (k > 1) assert (false);", "if (k > 1) { /* never */ assert(0 == 1); }",
                          "if (k > 0) if (k > 1) assert(k == 0);", "for (0..2 i = 0; i < k; i++) assert(i < 1);"}) {
    std::string text =
        join_items("", "component C { 0..2 k = 0; select { tick; k = 2; ", check, " or rest; } } check errorfree C;");
    auto candidates = candidatesOf(text);
    ASSERT_FALSE(candidates.empty()) << text;
    for (const auto &[kind, weight, misplacedSteps, edited] : candidates)
      ASSERT_TRUE(StringRef(edited).contains(undisguised(check, {}))) << edited;
  }
}

TEST_F(Spelling, OfAPartnerIsEvidenceForASlip) {
  LoadedModel model("Guest = (order -> recieve -> Guest | sample -> recieve -> Guest). given Bar = (order -> receive "
                    "-> Bar). ||Pub = (Guest || Bar). check deadlockfree Pub;",
                    "model.fsp", settings.sema, budget);
  std::vector<ModelEdit> edits = editsFor(model);
  erase_if(edits, [](const ModelEdit &edit) { return edit.kind != EditKind::RespellAction; });
  ASSERT_EQ(edits.size(), 1U);
  EXPECT_EQ(edits.front().changes.size(), 2U);
  EXPECT_EQ(edits.front().actionNames, (std::vector<std::string>{"recieve", "receive"}));
  EXPECT_EQ(edits.front().claimedKind, RepairKind::Slip);
  EXPECT_EQ(edits.front().typoEvidence, "Bar has `receive`");
}

} // namespace

} // namespace tenon
