//===- SizeCertificateTest.cpp - Right and wrong proofs for every N -------===//

#include "../../../../lib/Engines/Parameterized/ClosureCertificate.h"

#include "tenon/Engines/Parameterized/SizeProver.h"
#include "tenon/Lower/LoadedModel.h"

#include <gtest/gtest.h>

using namespace tenon;

namespace {

/// A model with the system `Main`, and perhaps with a property `Goal`.
struct SizedExample {
  explicit SizedExample(const std::string &text)
      : loaded("const N = 3 " + text, "sized.fsp", {}, budget),
        prover(std::get<SizeProver>(SizeProver::make(loaded.theModel(), loaded.frontend().sourceManager(), "N", "Main",
                                                     llvm::StringRef(text).contains("Goal") ? "Goal" : "", budget))) {}

  std::shared_ptr<const ViewProof> prove() const { return prover.tryProof(2, 1, budget).proof; }
  std::optional<bool> certify(const ViewProof &proof) const { return prover.certify(proof, budget); }
  std::optional<bool> isClosed(const ViewProof &proof) const { return certifyClosure(ViewInvariant(proof), budget); }

  Budget budget;
  LoadedModel loaded;
  SizeProver prover;
};

} // namespace

static constexpr const char *SizedLock = R"(
  shared bool held = false;
  component Worker {
    bool inside = false;
    while (true) { when (!held) atomic { held = true; inside = true; } atomic { inside = false; held = false; } }
  }
  component Main { for (int i = 0; i < N; i++) spawn Worker; }
  invariant Goal = count [i:0..N-1] (Worker[i].inside) <= 1;)";

static constexpr const char *SizedCounter = R"(
  shared int refs = N;
  shared bool freed = false;
  component Worker { assert(!freed); if (fetchAdd(refs, -1) == 1) freed = true; }
  component Main { for (int i = 0; i < N; i++) spawn Worker; })";

static constexpr const char *SizedMarks = R"(
  shared 0..3 common = 0;
  shared 0..3 mark[N] = 0;
  component Worker(int me) { 0..3 own = 0; atomic { common = 1; mark[me] = 1; own = 1; } }
  component Main { for (int i = 0; i < N; i++) spawn Worker(i); }
  invariant Goal = common < 3 && forall [i:0..N-1] (mark[i] < 3 && Worker[i].own < 3);)";

static constexpr const char *SizedBuffer = R"(
  channel ask : int buffer 1;
  shared bool pending[N + 1] = false;
  component Worker(int me) { atomic { pending[me] = true; ask!me; } }
  component Server { int client = -1; while (true) { ask?client; assert(pending[client]); } }
  component Main { for [i:1..N] spawn Worker(i); spawn Server; })";

static constexpr const char *SizedHandles = R"(
  shared bool done = false;
  component Worker { done = true; }
  component Main { thread t[N]; for (int i = 0; i < N; i++) t[i] = spawn Worker; t[0].join(); assert(done); })";

static constexpr const char *SizedArithmetic = R"(
  shared 0..7 even = 0;
  component Worker { atomic { even = (even + 2) & 7; } assert(even * even != 9); }
  component Main { for (int i = 0; i < N; i++) spawn Worker; })";

static constexpr const char *SizedProcesses = R"(
  USER = (get -> enter -> leave -> put -> USER).
  LOCK = (get -> put -> LOCK).
  property Goal = (u[i:1..N].enter -> u[i].leave -> Goal).
  ||Main = (u[1..N]:USER || u[1..N]::LOCK).)";

TEST(SizeCertificate, ConfirmsWhatTheSearchProves) {
  for (const char *text :
       {SizedLock, SizedCounter, SizedMarks, SizedBuffer, SizedHandles, SizedArithmetic, SizedProcesses}) {
    SizedExample example(text);
    auto proof = example.prove();
    ASSERT_TRUE(proof) << text;
    EXPECT_EQ(example.certify(*proof), true) << text;
  }
}

TEST(SizeCertificate, RejectsAProofThatLacksAView) {
  constexpr size_t Samples = 12;
  for (const char *text : {SizedLock, SizedMarks, SizedProcesses}) {
    SizedExample example(text);
    auto proof = example.prove();
    ASSERT_TRUE(proof) << text;
    for (size_t view = 0; view < proof->views.size(); view += 1 + proof->views.size() / Samples) {
      ViewProof smaller = *proof;
      smaller.views.erase(smaller.views.begin() + view);
      EXPECT_EQ(example.certify(smaller), false) << "view " << view << text;
    }
    ViewProof empty = *proof;
    empty.views.clear();
    EXPECT_EQ(example.isClosed(empty), false) << text;
  }
}

/// Makes a proof refer to another text of the same layout, as if that had been translated wrongly.
static ViewProof withPlacesOf(const SizedExample &changed, ViewProof proof, const SizedExample &original) {
  auto relocate = [&](llvm::SMLoc &place) {
    llvm::StringRef text = original.loaded.text();
    if (text.begin() <= place.getPointer() && place.getPointer() < text.end())
      place = llvm::SMLoc::getFromPointer(changed.loaded.text().begin() + (place.getPointer() - text.begin()));
  };
  auto parametric = std::make_shared<ParametricSystem>(*proof.system.parametric);
  relocate(parametric->violationRange.Start);
  for (ProgramVariable &variable : parametric->programs.variables)
    relocate(variable.range.Start);
  proof.system.parametric = parametric;
  return proof;
}

TEST(SizeCertificate, RejectsTheProofOfAnotherModel) {
  struct Change {
    const char *text;
    llvm::StringRef from, to;
  };
  for (const Change &change : {Change{SizedLock, "<= 1", "<= 0"},
                               {SizedLock, "held = true", "held = held"},
                               {SizedCounter, "== 1", "== 2"},
                               {SizedMarks, "common = 1", "common = 2"},
                               {SizedMarks, "mark[me] = 1", "mark[me] = 2"},
                               {SizedMarks, "own = 1", "own = 2"},
                               {SizedProcesses, "leave -> put", "put -> leave"}}) {
    std::string text = change.text;
    SizedExample original(text);
    SizedExample changed(text.replace(text.find(change.from), change.from.size(), change.to));
    auto proof = original.prove();
    ASSERT_TRUE(proof) << text;
    EXPECT_EQ(changed.certify(withPlacesOf(changed, *proof, original)), false) << text;
  }
}

TEST(SizeCertificate, FindsAFailureThatNeedsManyMembers) {
  SizedExample example(SizedCounter);
  auto proof = example.prove();
  ASSERT_TRUE(proof);
  ViewProof wrong = *proof;
  FamilySystem &system = wrong.system;
  ASSERT_EQ(system.counterDecompositions.size(), 1U);
  Term counter = system.scalar(system.counterDecompositions.front().counter);
  system.rules.push_back({.guard = system.terms().equal(counter, system.terms().integer(1000)), .fails = true});
  EXPECT_EQ(example.certify(wrong), false);
}

TEST(SizeCertificate, RejectsAStoreThatNoShareRecords) {
  SizedExample example(SizedCounter);
  auto proof = example.prove();
  ASSERT_TRUE(proof);
  ViewProof wrong = *proof;
  FamilySystem &system = wrong.system;
  ASSERT_EQ(system.counterDecompositions.size(), 1U);
  TermContext &terms = system.terms();
  FieldId counter = system.counterDecompositions.front().counter;
  // No view tells these two values apart.
  Term isHalfway = terms.andOf({terms.equal(system.scalar(FamilySystem::SizeField), terms.integer(1000)),
                                terms.equal(system.scalar(counter), terms.integer(500))});
  system.rules.push_back({.guard = isHalfway, .updates = {{counter, terms.integer(499)}}});
  EXPECT_EQ(example.certify(wrong), false);
}

TEST(SizeCertificate, RejectsBoundsThatAFieldLeaves) {
  SizedExample example(SizedCounter);
  auto proof = example.prove();
  ASSERT_TRUE(proof);
  ViewProof wrong = *proof;
  ASSERT_EQ(wrong.system.counterDecompositions.size(), 1U);
  Field &counter = wrong.system.fields[wrong.system.counterDecompositions.front().counter];
  counter.low = 0;
  counter.high = 1000;
  EXPECT_EQ(example.certify(wrong), false);
}

TEST(SizeCertificate, DoesNotTakeAPossibleBinderForImpossible) {
  SizedExample example(SizedMarks);
  auto proof = example.prove();
  ASSERT_TRUE(proof);
  const FamilySystem &system = proof->system;
  TermContext &terms = system.terms();
  auto marks =
      llvm::find_if(system.fields, [](const Field &field) { return field.arrayLengthMinusN && field.high == 3; });
  Term mark = system.element(marks - system.fields.begin(), system.elementIndex);
  auto excludes = [&](TermOp op, int64_t value) {
    Term binder = terms.bind(op, system.elementIndex, terms.integer(0), system.lastThreadIndex(marks->family),
                             terms.boolean(true), mark, op == TermOp::First ? terms.integer(0) : nullptr);
    ViewProof asked = *proof;
    asked.system.rules = {{.guard = terms.equal(binder, terms.integer(value)), .fails = true}};
    return example.isClosed(asked);
  };
  for (TermOp op : {TermOp::Minimum, TermOp::Maximum, TermOp::First})
    for (int64_t value : {0, 1, 2})
      EXPECT_EQ(excludes(op, value), value == 2);
  for (int64_t value : {-1, 0, 1, 2, 100})
    EXPECT_EQ(excludes(TermOp::Sum, value), value < 0);
}

TEST(SizeCertificate, HasNoResultWithoutABudget) {
  SizedExample example(SizedLock);
  auto proof = example.prove();
  ASSERT_TRUE(proof);
  example.budget.cancel();
  EXPECT_EQ(example.certify(*proof), std::nullopt);
}
