//===- SizeProver.cpp - Proofs for every N --------------------------------===//

#include "tenon/Engines/Parameterized/SizeProver.h"

#include "ClosureCertificate.h"
#include "CoverCertificate.h"
#include "Differences.h"
#include "Doubts.h"
#include "Grounds.h"
#include "LocalSteps.h"
#include "Shares.h"

using namespace llvm;

namespace tenon {

std::variant<SizeProver, SizeObstacle> SizeProver::make(const Model &model, const SourceMgr &sources,
                                                        StringRef constant, StringRef system, StringRef property,
                                                        const Budget &budget) {
  std::variant<OpenSystem, SizeObstacle> open = lowerOpenSystem(model, sources, constant, system, property, budget);
  if (const auto *obstacle = std::get_if<SizeObstacle>(&open))
    return *obstacle;
  std::variant<FamilySystem, SizeObstacle> made = familySystemOf(std::get<OpenSystem>(std::move(open)), budget);
  if (const auto *obstacle = std::get_if<SizeObstacle>(&made))
    return *obstacle;
  FamilySystem &rules = std::get<FamilySystem>(made);
  rules.constant = constant;
  rules.name = system;
  std::optional<NumberUses> uses = numberUsesOf(rules, budget);
  if (!uses)
    return SizeObstacle{{}, budget.describe(budget.causeOfFailure())};
  return SizeProver(model, sources,
                    std::make_shared<const ClassifiedSystem>(classify(std::move(rules), std::move(*uses))));
}

SizeAttempt SizeProver::attempt(unsigned members, int64_t leastSize, const Budget &budget) const {
  assert(members > 0 && "a view has a member");
  SizeAttempt result{.leastSize = std::max(leastSize, system->system.open->leastSize)};
  for (const MemberFamily &family : system->system.families)
    result.leastSize = std::max(result.leastSize, members - family.surplus);
  std::vector<FieldId> counters;
  for (auto [number, field, use] : enumerate(system->system.fields, system->uses))
    if (use.isCounter && field.initial)
      counters.push_back(number);

  // Shares that keep growing say nothing of their counter, so the search begins again without them.
  for (;;) {
    auto proof = std::make_shared<ViewProof>(
        ViewProof{withLocalStepsJoined(withLedgers(*system, counters)), {}, members, result.leastSize});
    proof->shape = shapeFor(proof->system, *system, members);
    ViewOutcome outcome = searchViews(*proof, budget);
    result.views = outcome.views;
    result.steps += outcome.steps;
    if (outcome.isClosed) {
      result.outcome = SizeAttempt::Outcome::Proved;
      result.proof = proof;
    } else if (outcome.alarm || outcome.unboundedField != NoField) {
      result.outcome = SizeAttempt::Outcome::Alarm;
      result.doubt = doubtAbout(outcome, *system);
    } else if (outcome.strayCounter != NoField) {
      llvm::erase(counters, outcome.strayCounter);
      continue;
    }
    return result;
  }
}

std::vector<std::string> SizeProver::explain(const ViewProof &proof) const {
  return groundsOf(proof, *sources);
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
