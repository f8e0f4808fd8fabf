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

namespace {

/// The arguments of removeTraces(), and its two methods. Each parses the text again after every change.
struct TraceRemover {
  StringRef text, file;
  const RemovalQuestion &question;
  const RemovalOptions &options;
  const Budget &budget, &limits;

  Expected<RemovalResult> removeByEnumeration() const;
  Expected<RemovalResult> removeByLearning() const;
  Error write(const RepairWriter &writer, LearnedProof &proof) const;
};

} // namespace

Expected<RemovalResult> TraceRemover::removeByEnumeration() const {
  RemovalResult removal;
  RepairedText written{.text = text.str(), .changesBehavior = true};
  for (unsigned iteration = 0; iteration < tuning::MaxTraceRemovalIterations; ++iteration) {
    LoadedModel loaded(written.text, file, options.sema, budget);
    Expected<RepairTarget> target = targetOf(loaded, question, /*mayKeepChoices=*/true);
    if (!target)
      return target.takeError();
    RepairOutcome before = removal.outcome;
    if (removeByGuards(loaded, std::move(*target), file, question, options, limits, removal, written))
      continue;
    if (removal.outcome != RepairOutcome::Verified)
      return removal;
    removal.outcome = before;
    if (before == RepairOutcome::Trivial && !options.allowTrivial)
      return removal;
    break;
  }
  removal.repairedText = std::move(written);
  return removal;
}

/// Writes the loop's repair as local edits if the edited text is correct, and otherwise as an automaton.
Error TraceRemover::write(const RepairWriter &writer, LearnedProof &proof) const {
  // With several instances, error traces remain until the last iteration. So nothing could show that the runs are safe
  // which a changed loop adds.
  bool isFinal = writer.target.copies.size() == 1;
  ConditionStyle style = options.repairLoopOptions.place == Placement::End ? ConditionStyle::Constraint
                         : isFinal                                         ? ConditionStyle::LoopCondition
                                                                           : ConditionStyle::Guard;
  auto isCorrect = [&](StringRef edited) {
    LoadedModel loaded(edited, file, options.sema, budget);
    std::optional<RepairTarget> target = expectedToStdOptional(targetOf(loaded, question));
    return target && (!isFinal ||
                      checkProgram(target->system, options.repairLoopOptions.check, limits).verdict == Verdict::Holds);
  };
  std::optional<ConditionEdits> edits = writer.writeConditions(style, isCorrect);
  if (!edits)
    return writer.writeAutomaton();
  if (!edits->matchesAutomaton)
    proof.assumption.reset();
  return Error::success();
}

Expected<RemovalResult> TraceRemover::removeByLearning() const {
  using enum RepairOutcome;
  RemovalResult removal;
  RepairedText written{text.str()};
  for (unsigned iteration = 0; iteration < tuning::MaxTraceRemovalIterations; ++iteration) {
    LoadedModel loaded(written.text, file, options.sema, budget);
    Expected<RepairTarget> target = targetOf(loaded, question);
    if (!target)
      return target.takeError();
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
    if (Error error = write({loaded, *target, copy, *result.component, written}, removal.proof)) {
      removal.whyUnwritable = toString(std::move(error));
      return removal;
    }
    if (target->copies.size() == 1)
      break;
  }
  removal.repairedText = std::move(written);
  return removal;
}

/// Returns true if there is a repair, but no local edit of the text that prevents the error traces.
static bool lacksLocalEdit(const RemovalResult &removal) {
  const std::optional<RepairedText> &written = removal.repairedText;
  return written ? written->replacesDefinition || written->addsRejectingStates : !removal.whyUnwritable.empty();
}

Expected<RemovalResult> removeTraces(StringRef text, StringRef file, const RemovalQuestion &question,
                                     const RemovalOptions &options, const Budget &budget, const Budget &limits) {
  LoadedModel loaded(text, file, options.sema, budget);
  Expected<RepairTarget> target = targetOf(loaded, question, /*mayKeepChoices=*/true);
  if (!target)
    return target.takeError();
  TraceRemover remover{text, file, question, options, budget, limits};
  if (target->needsGuards())
    return remover.removeByEnumeration();
  Expected<RemovalResult> learned = remover.removeByLearning();
  if (!learned || !target->models.front() || !lacksLocalEdit(*learned))
    return learned;
  // Abduction needs a constraint on the error trace. Without one, the variables may still tell it from good traces.
  std::optional<RemovalResult> guarded = expectedToStdOptional(remover.removeByEnumeration());
  if (guarded && guarded->repairedText && guarded->outcome == RepairOutcome::Repaired)
    return std::move(*guarded);
  return learned;
}

} // namespace tenon
