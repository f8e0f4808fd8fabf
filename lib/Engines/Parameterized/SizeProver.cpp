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

using ClassifiedOrUnsupported = std::variant<std::shared_ptr<const ClassifiedSystem>, ParametricObstacle>;

static ClassifiedOrUnsupported buildClassifiedSystem(const std::shared_ptr<const ParametricSystem> &parametric,
                                                     StringRef constant, StringRef name, ListRoom &room,
                                                     const Budget &budget) {
  std::variant<FamilySystem, ParametricObstacle> made = familySystemOf(parametric, room, budget);
  if (const auto *obstacle = std::get_if<ParametricObstacle>(&made))
    return *obstacle;
  FamilySystem &rules = std::get<FamilySystem>(made);
  rules.parameterName = constant;
  rules.name = name;
  std::optional<NumberUses> uses = numberUsesOf(rules, budget);
  if (!uses)
    return ParametricObstacle{{}, budget.describe(budget.causeOfFailure())};
  return std::make_shared<const ClassifiedSystem>(classifyIntegers(std::move(rules), std::move(*uses)));
}

std::variant<SizeProver, ParametricObstacle> SizeProver::make(const Model &model, const SourceMgr &sources,
                                                              StringRef constant, StringRef system, StringRef property,
                                                              const Budget &budget) {
  std::variant<ParametricSystem, ParametricObstacle> parametric =
      lowerParametricSystem(model, sources, constant, system, property, budget);
  if (const auto *obstacle = std::get_if<ParametricObstacle>(&parametric))
    return *obstacle;
  ListRoom room;
  ClassifiedOrUnsupported made =
      buildClassifiedSystem(std::make_shared<const ParametricSystem>(std::get<ParametricSystem>(std::move(parametric))),
                            constant, system, room, budget);
  if (const auto *obstacle = std::get_if<ParametricObstacle>(&made))
    return *obstacle;
  return SizeProver(model, sources, std::get<0>(std::move(made)), room.reservedCapacity().listItems);
}

static bool overflowsList(const ViewSearchResult &outcome, const FamilySystem &system) {
  if (outcome.failingRule)
    return outcome.failingRule->overflowsList;
  const Field &field = system.fields[outcome.outOfBoundsField];
  return field.role == Field::Role::Data && field.high &&
         *field.high < capacityOfLengthVariable(system.parametric->programs.variables[field.variable]);
}

/// Runs the search for views and fills in `result`. Returns true if the proof has failed only because a list may get
/// longer than the state has room for.
static bool searchForProof(const ClassifiedSystem &system, unsigned members, ViewProofAttempt &result,
                           const Budget &budget) {
  for (const ReplicatedThreadFamily &family : system.system.families)
    result.leastSize = std::max(result.leastSize, members - family.threadCountMinusN);
  std::vector<FieldId> counters;
  for (auto [number, field, use] : enumerate(system.system.fields, system.fieldUses))
    if (use.isCounter && field.initial)
      counters.push_back(number);

  // If the threads' shares of a counter keep growing, they prove nothing, so restart the search without decomposing
  // that counter.
  for (;;) {
    auto proof = std::make_shared<ViewProof>(
        ViewProof{mergeLocalSteps(withCounterShares(system, counters)), {}, members, result.leastSize});
    proof->shape = viewShapeFor(proof->system, system, members);
    ViewSearchResult outcome = searchViews(*proof, budget);
    result.viewCount = outcome.viewCount;
    result.stepCount += outcome.stepCount;
    if (outcome.reachedFixpoint) {
      result.outcome = ViewProofAttempt::Outcome::Proved;
      result.proof = proof;
    } else if (outcome.failingRule || outcome.outOfBoundsField != NoField) {
      result.outcome = ViewProofAttempt::Outcome::PossibleFailure;
      result.failureCause = explainFailedProof(outcome, system);
      return overflowsList(outcome, proof->system);
    } else if (outcome.unboundedCounter != NoField) {
      llvm::erase(counters, outcome.unboundedCounter);
      continue;
    }
    return false;
  }
}

/// Each attempt starts again from the initial list capacity, since views with more threads may bound the lists more
/// tightly.
ViewProofAttempt SizeProver::tryProof(unsigned members, int64_t leastSize, const Budget &budget) const {
  assert(members > 0 && "a view has a member");
  const FamilySystem &first = system->system;
  ViewProofAttempt result{.leastSize = std::max(leastSize, first.parametric->minimumSize)};
  ListRoom room(initialListCapacity);
  for (ClassifiedOrUnsupported made = system; searchForProof(*std::get<0>(made), members, result, budget);) {
    room.growForNextProof(maxListCapacityOf(first.parametric->programs));
    made = buildClassifiedSystem(first.parametric, first.parameterName, first.name, room, budget);
    const auto *obstacle = std::get_if<ParametricObstacle>(&made);
    if (obstacle && budget.exceeded() == Budget::Limit::None) {
      result.failureCause = *obstacle;
      break;
    }
    result.outcome = ViewProofAttempt::Outcome::OutOfBudget;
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
    if (std::optional<bool> isCovered = certifyViewsCoverStates(invariant, *model, *sources, size, budget);
        isCovered != true)
      verdict = isCovered;
  return verdict;
}

} // namespace tenon
