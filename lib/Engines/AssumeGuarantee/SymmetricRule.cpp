//===- SymmetricRule.cpp - Rule SYM applied to a system -------------------===//

#include "RuleReport.h"
#include "SharedLetters.h"
#include "SymmetricLearning.h"

#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon {

namespace {

/// Brings a system into the shape that the learning needs, and turns the outcome into a result.
class SymmetricRule : RuleApplication {
public:
  using RuleApplication::RuleApplication;
  Expected<RuleEvidence> run();

private:
  Error composeSides();
  void certifyProof();

  std::vector<LtsRef> sides; ///< Composed, without ERROR.
  SymmetricProblem problem;
};

} // namespace

Error SymmetricRule::composeSides() {
  if (Error error = composeAllSides(sides).moveInto(problem.property))
    return error;
  for (const LtsRef &side : sides)
    if (Error error = composeAll("checked", {problem.property, side}, budget).moveInto(problem.checked.emplace_back()))
      return error;
  problem.interface = sharedLabels(sides, *problem.property);
  problem.done = unusedLabel("done", 1);
  return Error::success();
}

/// Premise by premise, with the interpreter that knows nothing of learners and searches.
void SymmetricRule::certifyProof() {
  std::vector<std::vector<LtsRef>> premises;
  std::vector<LtsRef> last{std::make_shared<const Lts>(complement(*problem.property, problem.done))};
  for (size_t i = 0; i < sides.size(); ++i) {
    const LtsRef &assumption = result.assumptions[i].lts;
    premises.push_back({problem.property, sides[i], assumption});
    last.push_back(std::make_shared<const Lts>(complement(*assumption, problem.done)));
  }
  premises.push_back(std::move(last));
  certifyPremises(std::move(premises));
}

Expected<RuleEvidence> SymmetricRule::run() {
  if (Error error = composeSides())
    return outOfBudget(std::move(error));
  SymmetricResult found = learnSymmetricAssumptions(problem, options.learning, budget);
  result.iterations = found.iterations;
  result.membershipQueries = found.membershipQueries;
  result.equivalenceQueries = found.equivalenceQueries;
  if (found.violation) {
    reportViolation(problem.interface, *found.violation);
    return result;
  }
  if (found.assumptions.empty()) {
    result.reason = budget.describe(found.limit);
    return result;
  }
  result.verdict = Verdict::Holds;
  for (auto [i, assumption] : enumerate(found.assumptions))
    result.assumptions.push_back(describe(assumption.renamed("Assumption" + std::to_string(i + 1)),
                                          "the environment of " + decomposition.sides[i].name));
  if (options.certify)
    certifyProof();
  return result;
}

Expected<RuleEvidence> applySymmetricRule(const Decomposition &system, const VerifyOptions &options,
                                          const Budget &budget) {
  return SymmetricRule(system, options, budget).run();
}

} // namespace tenon
