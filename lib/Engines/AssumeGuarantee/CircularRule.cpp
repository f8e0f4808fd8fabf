//===- CircularRule.cpp - Circular rules applied to a system --------------===//

#include "PlainPremises.h"
#include "RuleReport.h"

#include "tenon/Support/Advice.h"
#include "tenon/Support/Plural.h"

#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon {

namespace {

/// Makes a problem of the sides of a system, and a result of what is found.
class CircularRule : RuleApplication {
public:
  using RuleApplication::RuleApplication;
  Expected<RuleEvidence> run();

private:
  void reportProof(const CircularResult &found);

  std::vector<LtsRef> sides; ///< Without ERROR.
  LtsRef property;           ///< With what watches for ERROR of the sides.
};

} // namespace

void CircularRule::reportProof(const CircularResult &found) {
  const std::vector<std::optional<Lts>> &assumptions = *found.assumptions;
  result.verdict = Verdict::Holds;
  if (none_of(assumptions, [](const auto &assumption) { return assumption.has_value(); }))
    result.reason = "no assumption is needed";
  for (size_t i = 0; i < assumptions.size(); ++i)
    if (assumptions[i]) {
      std::string name = "Assumption" + std::to_string(i + 1);
      result.assumptions.push_back(describe(assumptions[i]->renamed(name), decomposition.sides[i].name));
    }
  if (!options.certify)
    return;
  if (std::optional<std::vector<std::vector<LtsRef>>> premises =
          plainPremises(sides, property, assumptions, found.reliesOn, budget))
    certifyPremises(std::move(*premises));
  else
    reportUncertified();
}

/// A violated system has no assumptions, and the solver may try ever larger ones before a premise shows that.
static std::optional<SafetySearch::Finding> findNearViolation(const Network &whole, const VerifyOptions &options,
                                                              const Budget &budget) {
  constexpr uint64_t FewStates = uint64_t(1) << 17;
  uint64_t most = std::clamp<uint64_t>(options.shortestTraceStates, 1, FewStates);
  return searchSafety(whole, {.wantDeadlock = false, .maxStates = most}, budget).error;
}

Expected<RuleEvidence> CircularRule::run() {
  if (options.rule == Rule::Circular && decomposition.sides.size() > 2)
    return createStringError("circular is for a system of two sides; this one has " +
                             Twine(decomposition.sides.size()) +
                             optionAdvice(" (--split divides it, nway takes them all)"));
  if (std::optional<SafetySearch::Finding> finding = findNearViolation(decomposition.whole, options, budget)) {
    result.iterations = result.satVariables = result.satClauses = 0;
    reportTrace(*finding);
    return result;
  }
  if (Error error = composeAllSides(sides).moveInto(property)) {
    if (budget.exceeded() == Budget::Limit::None)
      return error;
    return outOfBudget(std::move(error));
  }
  bool isNWay = options.rule == Rule::NWay;
  CircularOptions circular{options.encoding, !isNWay, isNWay && options.learning.refineAlphabet, options.jobs};
  CircularResult found = findCircularAssumptions({sides, *property}, circular, budget);
  result.iterations = found.iterations;
  result.satVariables = found.satVariables;
  result.satClauses = found.satClauses;
  if (found.assumptions) {
    result.notes.push_back("largest premise: " + countOf(found.largestPremise, "state"));
    auto taking = static_cast<size_t>(count_if(*found.assumptions, [](const auto &a) { return a.has_value(); }));
    if (taking < sides.size())
      result.notes.push_back(std::to_string(taking) + " of " + std::to_string(sides.size()) +
                             " sides take part in the proof");
    reportProof(found);
  } else if (found.violation) {
    reportViolation(found.interface, *found.violation);
  } else {
    result.reason = budget.describe(found.limit);
  }
  return result;
}

Expected<RuleEvidence> applyCircularRule(const Decomposition &system, const VerifyOptions &options,
                                         const Budget &budget) {
  return CircularRule(system, options, budget).run();
}

} // namespace tenon
