//===- SizeProver.cpp - Proofs for every N --------------------------------===//

#include "tenon/Engines/Parameterized/SizeProver.h"

#include "AlarmCauses.h"
#include "ClosureCertificate.h"
#include "CoverCertificate.h"
#include "Differences.h"
#include "LocalSteps.h"
#include "ProofExplanation.h"
#include "Shares.h"

#include "tenon/Core/CompiledSteps/ListRoom.h"

using namespace llvm;

namespace tenon {

using Classification = std::variant<std::shared_ptr<const ClassifiedSystem>, SizeObstacle>;

static Classification classifiedRulesOf(const std::shared_ptr<const ParametricSystem> &parametric, StringRef constant,
                                        StringRef name, ListRoom &room, const Budget &budget) {
  std::variant<FamilySystem, SizeObstacle> made = familySystemOf(parametric, room, budget);
  if (const auto *obstacle = std::get_if<SizeObstacle>(&made))
    return *obstacle;
  FamilySystem &rules = std::get<FamilySystem>(made);
  rules.constant = constant;
  rules.name = name;
  std::optional<NumberUses> uses = numberUsesOf(rules, budget);
  if (!uses)
    return SizeObstacle{{}, budget.describe(budget.causeOfFailure())};
  return std::make_shared<const ClassifiedSystem>(classify(std::move(rules), std::move(*uses)));
}

std::variant<SizeProver, SizeObstacle> SizeProver::make(const Model &model, const SourceMgr &sources,
                                                        StringRef constant, StringRef system, StringRef property,
                                                        const Budget &budget) {
  std::variant<ParametricSystem, SizeObstacle> parametric =
      lowerParametricSystem(model, sources, constant, system, property, budget);
  if (const auto *obstacle = std::get_if<SizeObstacle>(&parametric))
    return *obstacle;
  ListRoom room;
  Classification made =
      classifiedRulesOf(std::make_shared<const ParametricSystem>(std::get<ParametricSystem>(std::move(parametric))),
                        constant, system, room, budget);
  if (const auto *obstacle = std::get_if<SizeObstacle>(&made))
    return *obstacle;
  return SizeProver(model, sources, std::get<0>(std::move(made)), room.stateRoom().items);
}

static bool overflowsList(const ViewOutcome &outcome, const FamilySystem &system) {
  if (outcome.failingRule)
    return outcome.failingRule->overflowsList;
  const Field &field = system.fields[outcome.unboundedField];
  return field.role == Field::Role::Data && field.high &&
         *field.high < capacityOfColumn(system.parametric->programs.variables[field.variable]);
}

/// Runs the search for views and fills in `result`. Returns true if the proof has failed only because a list may get longer than the state has room for.
static bool searchForProof(const ClassifiedSystem &system, unsigned members, SizeAttempt &result,
                           const Budget &budget) {
  for (const MemberFamily &family : system.system.families)
    result.leastSize = std::max(result.leastSize, members - family.sizeOffset);
  std::vector<FieldId> counters;
  for (auto [number, field, use] : enumerate(system.system.fields, system.uses))
    if (use.isCounter && field.initial)
      counters.push_back(number);

  // If the threads' shares of a counter keep growing, they prove nothing, so restart the search without decomposing that counter.
  for (;;) {
    auto proof = std::make_shared<ViewProof>(
        ViewProof{mergeLocalSteps(withLedgers(system, counters)), {}, members, result.leastSize});
    proof->shape = viewShapeFor(proof->system, system, members);
    ViewOutcome outcome = searchViews(*proof, budget);
    result.views = outcome.views;
    result.steps += outcome.steps;
    if (outcome.isClosed) {
      result.outcome = SizeAttempt::Outcome::Proved;
      result.proof = proof;
    } else if (outcome.failingRule || outcome.unboundedField != NoField) {
      result.outcome = SizeAttempt::Outcome::Alarm;
      result.alarmCause = explainAlarm(outcome, system);
      return overflowsList(outcome, proof->system);
    } else if (outcome.unboundedCounter != NoField) {
      llvm::erase(counters, outcome.unboundedCounter);
      continue;
    }
    return false;
  }
}

/// Each attempt starts again from the initial list capacity, since views with more threads may bound the lists more tightly.
SizeAttempt SizeProver::attempt(unsigned members, int64_t leastSize, const Budget &budget) const {
  assert(members > 0 && "a view has a member");
  const FamilySystem &first = system->system;
  SizeAttempt result{.leastSize = std::max(leastSize, first.parametric->leastSize)};
  ListRoom room(initialListRoom);
  for (Classification made = system; searchForProof(*std::get<0>(made), members, result, budget);) {
    room.growTowards(greatestCapacityOf(first.parametric->programs));
    made = classifiedRulesOf(first.parametric, first.constant, first.name, room, budget);
    const auto *obstacle = std::get_if<SizeObstacle>(&made);
    if (obstacle && budget.exceeded() == Budget::Limit::None) {
      result.alarmCause = *obstacle;
      break;
    }
    result.outcome = SizeAttempt::Outcome::Stopped;
    if (obstacle)
      break;
  }
  return result;
}

std::vector<std::string> SizeProver::explain(const ViewProof &proof) const {
  return explainProof(proof, *sources);
}

std::optional<bool> SizeProver::certify(const ViewProof &proof, const Budget &budget) const {
  ViewInvariant invariant(proof);
  std::optional<bool> verdict = certifyClosure(invariant, budget);
  for (int64_t size = proof.leastSize; size <= proof.leastSize + 1 && verdict != false; ++size)
    if (std::optional<bool> isCovered = certifyCover(invariant, *model, *sources, size, budget); isCovered != true)
      verdict = isCovered;
  return verdict;
}

} // namespace tenon
