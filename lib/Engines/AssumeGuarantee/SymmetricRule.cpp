//===- SymmetricRule.cpp - Rule SYM applied to a system -------------------===//

#include "MonitoredSystem.h"
#include "RuleReport.h"
#include "SharedLetters.h"
#include "SymmetricLearning.h"
#include "WordAutomaton.h"

#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon {

namespace {

/// Applies the symmetric rule: prepares the sides for learning, and reports the result.
class SymmetricRule : RuleApplication {
public:
  using RuleApplication::RuleApplication;
  Expected<AssumeGuaranteeEvidence> run();

private:
  Error composeSides();
  std::vector<std::vector<LtsRef>> premisesOf(ArrayRef<Lts> assumptions) const;
  void reportProof(ArrayRef<Lts> assumptions);
  Expected<AssumeGuaranteeEvidence> checkGivenAssumptions();

  std::vector<LtsRef> sides; ///< The composition of each side, with an action in place of its ERROR state.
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

/// Returns the premises of the rule, each as a list of automata whose composition must not reach ERROR.
std::vector<std::vector<LtsRef>> SymmetricRule::premisesOf(ArrayRef<Lts> assumptions) const {
  std::vector<std::vector<LtsRef>> premises;
  std::vector<LtsRef> last{std::make_shared<const Lts>(complement(*problem.property, problem.done))};
  for (size_t i = 0; i < sides.size(); ++i) {
    auto assumption = std::make_shared<const Lts>(assumptions[i]);
    premises.push_back({problem.property, sides[i], assumption});
    last.push_back(std::make_shared<const Lts>(complement(*assumption, problem.done)));
  }
  premises.push_back(std::move(last));
  return premises;
}

void SymmetricRule::reportProof(ArrayRef<Lts> assumptions) {
  result.verdict = Verdict::Holds;
  for (auto [i, assumption] : enumerate(assumptions))
    result.assumptions.push_back(describe(assumption.renamed((AssumptionName + Twine(i + 1)).str()),
                                          "the environment of " + decomposition.sides[i].name));
  if (options.certify)
    certifyPremises(premisesOf(assumptions));
}

Expected<AssumeGuaranteeEvidence> SymmetricRule::checkGivenAssumptions() {
  if (Error error = validateGivenAssumptions([&](size_t) -> const Alphabet & { return problem.interface; }))
    return error;
  std::vector<Lts> given(sides.size(), *emptyProperty(problem.interface.table()));
  for (const auto &[number, assumption] : options.assumptionsOfSides)
    given[number - 1] = *assumption;
  for (auto [i, premise] : enumerate(premisesOf(given))) {
    SafetySearch found = searchForError(premise, budget, options.jobs);
    if (!found.error && found.limit == Budget::Limit::None)
      continue;
    if (!found.error)
      return outOfBudgetEvidence(Error::success());
    std::string word = textOfWord(problem.interface, projection(found.error->trace, problem.interface));
    result.reason = "premise " + std::to_string(i + 1) + " fails: " +
                    (i < sides.size() ? "under its assumption, " + decomposition.sides[i].name + " allows a violation"
                                      : "no assumption covers the violation") +
                    (word.empty() ? " at once" : " after " + word);
    return result;
  }
  reportProof(given);
  return result;
}

Expected<AssumeGuaranteeEvidence> SymmetricRule::run() {
  if (Error error = composeSides())
    return outOfBudgetEvidence(std::move(error));
  if (!options.assumptionsOfSides.empty())
    return checkGivenAssumptions();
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
  reportProof(found.assumptions);
  return result;
}

Expected<AssumeGuaranteeEvidence> applySymmetricRule(const Decomposition &system, const VerifyOptions &options,
                                                     const Budget &budget) {
  return SymmetricRule(system, options, budget).run();
}

} // namespace tenon
