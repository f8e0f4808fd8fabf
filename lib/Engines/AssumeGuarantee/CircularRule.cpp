//===- CircularRule.cpp - Circular rules applied to a system --------------===//

#include "CircularPremises.h"
#include "PlainPremises.h"
#include "Projection.h"
#include "RuleReport.h"

#include "tenon/Support/Advice.h"
#include "tenon/Support/Plural.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon {

namespace {

/// Applies a circular assume-guarantee rule to the sides of a system, and reports the result.
class CircularRule : RuleApplication {
public:
  using RuleApplication::RuleApplication;
  Expected<AssumeGuaranteeEvidence> run();

private:
  void reportProof(const CircularResult &found);
  Expected<AssumeGuaranteeEvidence> checkGivenAssumptions();

  std::vector<LtsRef> sides; ///< The composition of each side, with an action in place of its ERROR state.
  LtsRef property;           ///< The property, composed with a monitor for the ERROR of the sides.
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

/// Converts a user's assumption to a conjecture over the letters of its side. Letters outside the assumption's alphabet
/// are always allowed.
static Conjecture conjectureOf(const std::optional<Lts> &given, const Alphabet &letters) {
  Conjecture conjecture{given ? given->stateCount() : 1, static_cast<Action>(letters.size()), {}};
  for (StateId s = 0; s < conjecture.stateCount; ++s)
    for (Action letter : letters.actions()) {
      std::optional<Action> action = given ? given->alphabet().find(letters.label(letter)) : std::nullopt;
      if (!action)
        conjecture.next.push_back(s);
      else if (ArrayRef<Transition> moves = given->successors(s, *action); moves.empty())
        conjecture.next.push_back(Conjecture::Refused);
      else
        conjecture.next.push_back(moves.front().target);
    }
  return conjecture;
}

Expected<AssumeGuaranteeEvidence> CircularRule::checkGivenAssumptions() {
  if (Error error = validateGivenAssumptions([&](size_t side) -> const Alphabet & { return sides[side]->alphabet(); }))
    return error;
  CircularResult proof;
  std::vector<std::optional<Lts>> &given = proof.assumptions.emplace(sides.size());
  std::vector<LabelId> labels = property->alphabet().labels();
  for (const auto &[number, assumption] : options.assumptionsOfSides) {
    given[number - 1] = *assumption;
    append_range(labels, assumption->alphabet().labels());
  }
  Alphabet letters(decomposition.whole.table, std::move(labels));
  std::vector<Conjecture> conjectures;
  for (auto [side, assumption] : zip(sides, given))
    conjectures.push_back(conjectureOf(assumption, lettersOf(*side, letters)));

  CircularPremises premises(sides, *property, letters, budget, /*countsWork=*/true);
  for (uint32_t i = 0; i < premises.count(); ++i) {
    CircularPremises::Outcome outcome = premises.check(i, conjectures, /*most=*/1, CircularEffort().premiseStates);
    if (!outcome.words.empty()) {
      std::string word = textOfWord(letters, outcome.words.front());
      result.reason =
          "premise " + std::to_string(i + 1) + " fails: " +
          (i < sides.size() ? decomposition.sides[i].name + " can do " + word + ", which its assumption does not allow"
                            : "the assumptions allow a violation " + (word.empty() ? "at once" : "after " + word));
      return result;
    }
    if (outcome.limit != Budget::Limit::None)
      return outOfBudgetEvidence(Error::success());
    std::vector<uint32_t> &used = proof.reliesOn.emplace_back();
    for (uint32_t side = 0; side < sides.size(); ++side)
      if (outcome.taking[side])
        used.push_back(side);
  }
  reportProof(proof);
  return result;
}

/// Runs a short search of the whole system for ERROR. A system with a violation has no valid assumptions, and the
/// solver might try ever larger ones before a premise reveals that.
static std::optional<SafetySearch::Finding> findShallowViolation(const Network &whole, const VerifyOptions &options,
                                                                 const Budget &budget) {
  uint64_t most = std::clamp<uint64_t>(options.shortestTraceStates, 1, tuning::MaxStatesBeforeCircularRule);
  return searchSafety(whole, {.wantDeadlock = false, .maxStates = most}, budget).error;
}

Expected<AssumeGuaranteeEvidence> CircularRule::run() {
  if (options.rule == Rule::Circular && decomposition.sides.size() > 2)
    return createStringError("circular is for a system of two sides; this one has " +
                             Twine(decomposition.sides.size()) +
                             optionAdvice(" (--split divides it, nway takes them all)"));
  if (std::optional<SafetySearch::Finding> finding = findShallowViolation(decomposition.whole, options, budget)) {
    result.iterations = result.satVariables = result.satClauses = 0;
    reportTrace(*finding);
    return result;
  }
  if (Error error = composeAllSides(sides).moveInto(property)) {
    if (budget.exceeded() == Budget::Limit::None)
      return error;
    return outOfBudgetEvidence(std::move(error));
  }
  if (!options.assumptionsOfSides.empty())
    return checkGivenAssumptions();
  bool isNWay = options.rule == Rule::NWay;
  CircularOptions circular{options.encoding, !isNWay, isNWay && options.learning.refineAlphabet, options.jobs};
  CircularResult found = findCircularAssumptions({sides, *property}, circular, budget);
  result.iterations = found.iterations;
  result.satVariables = found.satVariables;
  result.satClauses = found.satClauses;
  if (found.assumptions) {
    result.notes.push_back("largest premise: " + countWithNoun(found.largestPremise, "state"));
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

Expected<AssumeGuaranteeEvidence> applyCircularRule(const Decomposition &system, const VerifyOptions &options,
                                                    const Budget &budget) {
  return CircularRule(system, options, budget).run();
}

} // namespace tenon
