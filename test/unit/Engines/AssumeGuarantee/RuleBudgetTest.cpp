//===- RuleBudgetTest.cpp - Proofs that are cut short ---------------------===//

#include "tenon/Engines/AssumeGuarantee/Verifier.h"
#include "tenon/Front/Sema/Frontend.h"
#include "tenon/Lower/Lower.h"

#include "llvm/ADT/StringExtras.h"

#include <gtest/gtest.h>

using namespace tenon;

namespace {

/// Clients that ask a server for the only resource. Clients know what to return, the server whom to grant. The careless
/// server grants twice.
struct ClientServer {
  ClientServer(unsigned clients, bool isCareless) {
    std::string text = "const N = " + std::to_string(clients) + R"(
range C = 1..N
CLIENT  = (request -> WAITING),
WAITING = (grant -> USING | deny -> CLIENT),
USING   = (cancel -> CLIENT).
||Clients = (c[C]:CLIENT).
Server = S[0][0],
S[h:0..N][p:0..N] =
  ( when (p==0)         c[i:C].request -> S[h][i]
  | when (p!=0 && h==0) c[p].grant     -> S[p][0]
  | when (p!=0 && h!=0) c[p].)" +
                       (isCareless ? "grant" : "deny") + R"( -> S[h][0]
  | c[i:C].cancel -> if (i==h) then S[0][p] else S[h][p]).
property Exclusion = (c[i:C].grant -> c[i].cancel -> Exclusion).
||System = (Clients || Server).
)";
    frontend.parseText(text, "model");
    const Model *model = frontend.analyze({});
    lowering.emplace(*model, frontend.diagnosticEngine(), unlimited, LanguageOptions());
    network = lowering->network(*model->findDefinition("System"));
    operands = lowering->operands(*model->findDefinition("System"));
    property = lowering->lts(*model->findDefinition("Exclusion")).value_or(nullptr);
  }

  AssumeGuaranteeEvidence verify(const VerifyOptions &options, const Budget &budget) const {
    return llvm::cantFail(tenon::verify(*network, *operands, "Exclusion", property, options, budget));
  }

  Frontend frontend;
  Budget unlimited;
  std::optional<Lowering> lowering;
  Lowered<Network> network = notLowered();
  Lowered<std::vector<Operand>> operands = notLowered();
  LtsRef property;
};

/// By number: two ways to learn, by SAT, and with a side for each component.
constexpr unsigned RuleWays = 6;
VerifyOptions ruleOptions(unsigned way) {
  VerifyOptions options;
  options.rule = way == 4 ? Rule::AsymSat : Rule::AsymLearn;
  options.learning = {way & 1 ? LearnerKind::DiscriminationTree : LearnerKind::ObservationTable, (way & 2) == 0};
  options.split.leaves = way == 5;
  options.assume = way == 4 ? "Clients" : "";
  options.certify = true;
  return options;
}

/// The right verdict, or unknown for this reason.
void expectRightOrUnknown(const AssumeGuaranteeEvidence &result, Verdict right, llvm::StringRef reason) {
  if (result.verdict == right)
    return;
  ASSERT_EQ(result.verdict, Verdict::Unknown);
  EXPECT_TRUE(llvm::StringRef(result.reason).contains(reason)) << result.reason;
  EXPECT_FALSE(result.certified);
  EXPECT_FALSE(result.counterexample);
}

} // namespace

TEST(RuleBudget, EndsAtAnyConjecture) {
  for (bool isCareless : {false, true}) {
    ClientServer system(3, isCareless);
    for (unsigned way = 0; way < RuleWays; ++way) {
      SCOPED_TRACE(way);
      uint64_t shown = 0, most = 0;
      Budget whole;
      whole.onProofProgress = [&](const ProofProgress &p) {
        ++shown;
        most = std::max(most, p.assumptionStates);
      };
      Verdict right = isCareless ? Verdict::Violated : Verdict::Holds;
      ASSERT_EQ(system.verify(ruleOptions(way), whole).verdict, right);
      EXPECT_TRUE(isCareless || shown > 1);
      EXPECT_TRUE(isCareless || most > 1);
      unsigned unknown = 0;
      uint64_t step = std::max<uint64_t>(1, shown / 20);
      for (uint64_t end = 1; end <= shown; end += step) {
        Budget budget;
        uint64_t count = 0;
        budget.onProofProgress = [&](const ProofProgress &) {
          if (++count == end)
            budget.cancel();
        };
        AssumeGuaranteeEvidence result = system.verify(ruleOptions(way), budget);
        expectRightOrUnknown(result, right, "interrupted");
        unknown += result.verdict == Verdict::Unknown;
      }
      EXPECT_TRUE(unknown > 0 || shown == 0);
    }
  }
}

TEST(RuleBudget, EndsBeforeItBegins) {
  ClientServer system(4, false);
  for (unsigned way = 0; way < RuleWays; ++way) {
    SCOPED_TRACE(way);
    Budget budget;
    budget.cancel();
    expectRightOrUnknown(system.verify(ruleOptions(way), budget), Verdict::Holds, "interrupted");
  }
}

/// The limit grows from one that nothing can meet until it is enough, however fast the machine is.
TEST(RuleBudget, EndsAtAnyMoment) {
  ClientServer system(4, false);
  for (unsigned way = 0; way < RuleWays; ++way) {
    SCOPED_TRACE(way);
    unsigned unknown = 0;
    for (double seconds = 1e-9;; seconds *= 1.5, ++unknown) {
      ASSERT_LT(seconds, 3600);
      Budget budget;
      budget.setTimeout(seconds);
      AssumeGuaranteeEvidence result = system.verify(ruleOptions(way), budget);
      expectRightOrUnknown(result, Verdict::Holds, "time limit");
      if (result.verdict != Verdict::Unknown)
        break;
    }
    EXPECT_GT(unknown, 0U);
  }
}

/// A table that does not fit is a limit, too, even if the process itself is still within it.
TEST(RuleBudget, EndsWithoutMemory) {
  ClientServer system(4, false);
  for (unsigned way = 0; way < RuleWays; ++way) {
    SCOPED_TRACE(way);
    Budget budget;
    budget.setMaxMemory(1e-6);
    expectRightOrUnknown(system.verify(ruleOptions(way), budget), Verdict::Holds, "memory limit");
  }
}
