//===- GuardRemoval.cpp - Removing error traces with guards ---------------===//
//
// A step becomes `when (c) ...`, and a receive `atomic { ch?x; assume(c); }`. A `synchronized` block waits before it
// acquires the lock. The guards are computed from an enumeration of the system's states. If a value is unbounded, they
// are guessed from the first states, and then proved.
//
//===----------------------------------------------------------------------===//

#include "GuardRemoval.h"

#include "GuardedRuns.h"

#include "tenon/Core/CompiledSteps/GrowingValues.h"
#include "tenon/Engines/Provers/ProgramChecker.h"
#include "tenon/Lower/BinderExpansion.h"
#include "tenon/Lower/Processes/StateNames.h"
#include "tenon/Support/Advice.h"
#include "tenon/Support/Problem.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

namespace {

struct GuardChange {
  std::vector<SourceEdit> edits;
  std::string condition; ///< The text of the new guard. Empty if the statement is only made atomic.
};

struct GuardIteration {
  bool run(RepairedText &written);
  Error enumerateStates();
  std::optional<RemainingBehavior> chooseBlockedValuations(BitVector usable) const;
  std::vector<GuardValuation> valuationsAt(uint32_t site, const BitVector &among) const;
  std::optional<GuardChange> changeAt(uint32_t site, const RemainingBehavior &rest);
  void report(uint32_t site, const GuardChange &change, const RemainingBehavior &rest, RepairedText &written);

  LoadedModel &loaded;
  ArrayRef<GuardSite> sourceSites; ///< The guard sites in the text of `loaded`.
  LoadedModel &searchedModel; ///< The model that `target` was lowered from. It is `loaded`, possibly instrumented to
                              ///< keep the values of `choose` indices and parameters.
  const RepairTarget &target;
  StringRef file;
  const RemovalQuestion &question;
  const RemovalOptions &options;
  const Budget &budget;
  RemovalResult &removal;
  FiniteStates states{target.system};
  GuardValuations guards{searchedModel, target, *searchedModel.theModel().findSystem(question.system), states};
  GuardedRuns runs{target.system, guards};
  std::string firstRejectionReason = {}; ///< Why the first rejected site cannot get its guard.
};

} // namespace

std::vector<GuardValuation> GuardIteration::valuationsAt(uint32_t site, const BitVector &among) const {
  std::vector<GuardValuation> found;
  for (unsigned valuation : among.set_bits())
    if (guards.valuations[valuation].site == site)
      found.push_back(guards.valuations[valuation].values);
  return found;
}

/// Chooses the valuations that the guards block. With Placement::Early, avoids guards that are always false or block a
/// component forever, unless avoiding them makes more code unreachable.
std::optional<RemainingBehavior> GuardIteration::chooseBlockedValuations(BitVector usable) const {
  std::optional<RemainingBehavior> best;
  while (std::optional<RemainingBehavior> rest = runs.removeErrorTraces(usable, /*avoidsStalls=*/false, budget)) {
    if (options.repairLoopOptions.place == Placement::End)
      return rest;
    if (auto early = runs.removeErrorTraces(usable, /*avoidsStalls=*/true, budget);
        early && early->takenTransitionCount >= rest->takenTransitionCount)
      rest = std::move(early);
    if (!best || rest->takenTransitionCount > best->takenTransitionCount)
      best = rest;
    auto closed = find_if(rest->blockedTraceBySite, [&](const auto &entry) {
      return valuationsAt(entry.first, rest->allowedValuations).empty();
    });
    if (closed == rest->blockedTraceBySite.end())
      break;
    usable.reset(closed->first);
  }
  return best;
}

std::optional<GuardChange> GuardIteration::changeAt(uint32_t number, const RemainingBehavior &rest) {
  const GuardValuations::Site &site = guards.sites[number];
  auto refuse = [&](const std::string &why) {
    if (firstRejectionReason.empty())
      firstRejectionReason =
          "the traces cannot be removed at " + site.name() + " in '" + target.definition + "': " + why;
    return std::nullopt;
  };
  GuardChange change{sourceSites[site.position].editsMakingAtomic(loaded.text()), ""};
  if (!site.hasSeveralSteps) {
    if (options.repairLoopOptions.method == SyntacticMethod::Exact &&
        !valuationsAt(number, rest.valuationsBlockingSafeSteps).empty())
      return refuse("no variable there tells them from good ones, which " + methodAdvice("approximate") +
                    " would give up");
    std::optional<GuardText> guard = separatingGuard(site.operands, valuationsAt(number, rest.allowedValuations),
                                                     valuationsAt(number, rest.blockedValuations), budget);
    if (!guard)
      return refuse("no short condition tells them from the others");
    change = {sourceSites[site.position].editsAddingGuard(guard->text, guard->isDisjunction, loaded.text()),
              guard->text};
  }
  LoadedModel changed(applyEdits(loaded.text(), change.edits), file, options.sema, budget);
  if (errorToBool(targetOf(changed, question, /*mayKeepChoices=*/true).takeError()))
    return refuse(site.hasSeveralSteps ? "it cannot be one step"
                                       : "it cannot have the guard `" + change.condition + "`");
  return change;
}

void GuardIteration::report(uint32_t site, const GuardChange &change, const RemainingBehavior &rest,
                            RepairedText &written) {
  std::vector<std::string> trace;
  for (GuardedMove move : rest.blockedTraceBySite.at(site))
    if (SMRange range = transitionAt(target.system, move).range; range.isValid())
      trace.push_back(StringRef(shortSourceText(range)).rtrim(';').str());
  std::string name = guards.sites[site].name();
  written.changes.push_back(
      name + (change.condition.empty() ? " becomes one step" : " gets the guard `" + change.condition + "`"));
  removal.steps.push_back({"check", join(trace, ", "), change.condition, StringRef(name).trim('`').str()});
  removal.details.push_back(written.changes.back() + ", because of " + removal.steps.back().trace);
}

/// Enumerates the states. If a value grows without bound, only the first states are listed, and the guards are a guess
/// from those. The engines for unbounded data then check in the next iteration whether an error trace remains.
Error GuardIteration::enumerateStates() {
  uint64_t most = stateLimitOfGuards(budget), horizon = std::min(tuning::FirstGuardSearchStates, most);
  if (Error error = runs.explore(states, horizon, budget); error || runs.isComplete())
    return error;
  bool isEndless = findInfiniteVariable(target.system.variables) && findGrowingVariable(target.system, budget);
  if (isEndless && !runs.hasViolation()) {
    ProgramSystem system = target.system;
    if (Lowered<void> copied = expandBindersWithinBudget(system, searchedModel.lowering()); !copied)
      return searchedModel.describeFailure(copied.error());
    ProgramAnswer answer = checkProgram(system, options.repairLoopOptions.check, budget);
    if (answer.verdict != Verdict::Violated)
      return answer.verdict == Verdict::Holds ? Error::success() : problem(answer.reason);
  }
  while (!runs.isComplete() && !(isEndless && runs.hasViolation())) {
    if (horizon == most)
      return tooLargeForGuards(budget);
    horizon = std::min(4 * horizon, most);
    if (Error error = runs.explore(states, horizon, budget))
      return error;
  }
  return Error::success();
}

bool GuardIteration::run(RepairedText &written) {
  if (Error error = enumerateStates()) {
    removal.reason = toString(std::move(error));
    return false;
  }
  if (!runs.hasViolation()) {
    removal.outcome = RepairOutcome::Verified;
    return false;
  }
  BitVector usable(guards.sites.size(), true);
  while (std::optional<RemainingBehavior> rest = chooseBlockedValuations(usable)) {
    // If some statements must become atomic, do only that in this iteration, since it changes what the other guards
    // must prevent.
    auto isJoined = [&](const auto &entry) { return guards.sites[entry.first].hasSeveralSteps; };
    bool joins = any_of(rest->blockedTraceBySite, isJoined);
    std::erase_if(rest->blockedTraceBySite, [&](const auto &entry) { return joins && !isJoined(entry); });
    std::map<uint32_t, GuardChange> changes;
    for (uint32_t site : make_first_range(rest->blockedTraceBySite))
      if (std::optional<GuardChange> change = changeAt(site, *rest))
        changes[site] = std::move(*change);
      else
        usable.reset(site);
    if (changes.size() < rest->blockedTraceBySite.size())
      continue;
    std::vector<SourceEdit> edits;
    for (const auto &[site, change] : changes) {
      append_range(edits, change.edits);
      report(site, change, *rest, written);
    }
    written.text = applyEdits(loaded.text(), std::move(edits));
    removal.outcome = !joins && rest->allowedValuations.none() ? RepairOutcome::Trivial : RepairOutcome::Repaired;
    return true;
  }
  if (Budget::Limit limit = budget.exceeded(); limit != Budget::Limit::None) {
    removal.reason = budget.describe(limit);
  } else if (!firstRejectionReason.empty()) {
    removal.whyUnwritable = firstRejectionReason;
  } else {
    removal.outcome = RepairOutcome::Unrepairable;
    removal.reason = "an error trace passes no step of " + target.definition + " that could wait for a condition";
  }
  return false;
}

/// Marks the variables that a new guard could read as observed. The search would otherwise drop those that no step
/// reads.
static void keepReadableVariables(RepairTarget &target, const SystemModel &source) {
  for (VariableId id = 0; const SystemLeaf &leaf : source.leaves)
    for (const VariableModel &variable :
         leaf.component ? ArrayRef(leaf.component->variables) : ArrayRef<VariableModel>()) {
      bool isInScope =
          leaf.component->isShared || (leaf.component->declaredName == target.definition && !variable.isLocal);
      if (isInScope && !variable.isScratch && variable.initial)
        target.system.observed.push_back(id);
      ++id;
    }
}

bool removeByGuards(LoadedModel &loaded, RepairTarget target, StringRef file, const RemovalQuestion &question,
                    const RemovalOptions &options, const Budget &budget, RemovalResult &removal,
                    RepairedText &written) {
  std::vector<GuardSite> places = guardSitesOf(loaded.frontend().files().back(), target.definition);
  LoadedModel marked(textPreservingIndexValues(places, loaded.text()), file, options.sema, budget);
  // `weak` is not allowed in some functions. In that case, use the original text, and the guards cannot use indices.
  bool isMarked = !errorToBool(targetOf(marked, question, /*mayKeepChoices=*/true).moveInto(target));
  LoadedModel &searched = isMarked ? marked : loaded;
  const SystemModel &source = *searched.theModel().findSystem(question.system);
  removal.outcome = RepairOutcome::Unknown;
  removal.proof.component = target.definition;
  removal.proof.componentStateCount = target.system.components[target.copies.front()].locations.size();
  if (!FiniteStates::canEnumerate(target.system)) {
    removal.reason = "traces of this system are removed state by state, but " + whyInfinite(source);
    return false;
  }
  keepReadableVariables(target, source);
  return GuardIteration{loaded, places, searched, target, file, question, options, budget, removal}.run(written);
}

} // namespace tenon
