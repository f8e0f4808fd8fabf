//===- TraceRemoval.cpp - Assume-guarantee repair of a source text --------===//

#include "tenon/Repair/TraceRemoval/TraceRemoval.h"

#include "AssumptionText.h"
#include "ErrorSearch.h"
#include "GuardRemoval.h"
#include "RepairText.h"

#include "tenon/Repair/TraceRemoval/SourceRepair.h"
#include "tenon/Support/Advice.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

Expected<RemovalScope> scopeOfRemoval(LoadedModel &loaded, const RemovalQuestion &question) {
  Expected<RepairTarget> target = targetOf(loaded, question, /*mayKeepChoices=*/true);
  if (!target)
    return target.takeError();
  return RemovalScope{target->editable, !target->isExtended && !target->hasPriority};
}

/// Copies the statistics and the assumption of `learned` to `proof`. Keeps an earlier iteration's assumption if this
/// one has none.
static void copyProofInto(LearnedProof &proof, const RepairTarget &target, size_t copy, const AgrResult &learned) {
  proof.component = target.definition;
  proof.componentStateCount = learned.component ? learned.component->fullSize() : 0;
  proof.membershipQueries = learned.statistics.membershipQueries;
  proof.equivalenceQueries = learned.statistics.equivalenceQueries;
  if (std::optional<AssumptionReport> assumption = reportAssumption(target, copy, learned);
      assumption && !target.hasPriority)
    proof.assumption = std::move(assumption);
}

std::optional<LearnedProof> learnProof(LoadedModel &loaded, const RemovalQuestion &question, AgrOptions options,
                                       const Budget &budget) {
  std::optional<RepairTarget> target = expectedToStdOptional(targetOf(loaded, question));
  if (!target || target->hasPriority)
    return std::nullopt;
  options.maxRepairs = 0;
  LearnedProof proof;
  copyProofInto(proof, *target, 0, repairComponent(target->system, target->copies.front(), options, budget));
  return proof;
}

/// Runs the repair loop once. All instances of a definition change together, so if there are several, it removes only
/// one error trace, from the instance that moves last in it.
static AgrResult runRepairLoopOnce(LoadedModel &loaded, const RepairTarget &target, size_t &copy, AgrOptions options,
                                   const Budget &limits) {
  SearchAnswer answer;
  if (target.copies.size() > 1)
    answer = ErrorSearch(target.system, 0, {}, limits, options.maxWork).check(target.system.components.front());
  for (const SystemStep &step : answer.run)
    for (auto [mover, transition] : step.movers)
      if (auto found = find(target.copies, mover); found != target.copies.end())
        copy = static_cast<size_t>(found - target.copies.begin());
  uint32_t position = target.copies[copy];
  if (const ComponentModel *model = target.models[copy]) {
    ComponentText source(target.system.components[position], *model, loaded.text());
    options.hasPlaceFor = [=](Location location) { return source.canInsertAt(location); };
    options.hasPlaceBefore = [=](ArrayRef<ProgramTransition> actions) { return source.canInsertBefore(actions); };
  }
  return answer.verdict == Verdict::Violated ? repairRun(target.system, position, answer.run, options, limits)
                                             : repairComponent(target.system, position, options, limits);
}

static void copyRepairSteps(RemovalResult &removal, const AgrResult &result) {
  removal.outcome = result.outcome;
  removal.reason = result.reason;
  if (!result.cycle.empty()) {
    removal.repeatedSteps = result.cycle;
    removal.reason = "exact removal does not end, as error traces repeat " + join(result.cycle, ", ") + " (" +
                     methodAdvice("approximate") + " or aggressive may)";
  }
  for (const RepairStep &step : result.repairs) {
    const char *trigger = step.inEquivalenceQuery ? "equivalence query" : "membership query";
    removal.steps.push_back({trigger, step.trace, step.constraint, step.location});
    removal.details.push_back((step.constraint.empty() ? "a trace removed" : "[" + step.constraint + "]") + " at " +
                              step.shownLocation + ", because of " + step.trace + " (" + trigger + ")");
  }
}

Expected<RemovalResult> removeTraces(StringRef text, StringRef file, const RemovalQuestion &question,
                                     const RemovalOptions &options, const Budget &budget, const Budget &limits) {
  using enum RepairOutcome;
  RemovalResult removal;
  RepairedText written{text.str()};
  for (unsigned iteration = 0; iteration < tuning::MaxTraceRemovalIterations; ++iteration) {
    LoadedModel loaded(written.text, file, options.sema, budget);
    Expected<RepairTarget> target = targetOf(loaded, question, /*mayKeepChoices=*/true);
    if (!target)
      return target.takeError();
    if (target->needsGuards()) {
      RepairOutcome before = removal.outcome;
      if (removeByGuards(loaded, std::move(*target), file, question, options, limits, removal, written))
        continue;
      if (removal.outcome != Verified)
        return removal;
      removal.outcome = before;
      if (before == Trivial && !options.allowTrivial)
        return removal;
      break;
    }
    size_t copy = 0;
    AgrResult result = runRepairLoopOnce(loaded, *target, copy, options.repairLoopOptions, limits);
    copyProofInto(removal.proof, *target, copy, result);
    copyRepairSteps(removal, result);
    if (result.outcome == Verified) {
      bool isEmpty = isTrivial(target->system, target->system.components[target->copies.front()], {}, limits);
      removal.outcome = isEmpty ? Trivial : Repaired;
      break;
    }
    if (!result.component || (result.outcome != Repaired && (result.outcome != Trivial || !options.allowTrivial)))
      return removal;
    if (Error error = writeRepair(loaded, *target, copy, *result.component, written)) {
      removal.whyUnwritable = toString(std::move(error));
      return removal;
    }
    if (target->copies.size() == 1)
      break;
  }
  removal.repairedText = std::move(written);
  return removal;
}

} // namespace tenon
