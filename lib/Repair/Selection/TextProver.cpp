//===- TextProver.cpp - Whether a whole text meets the goals --------------===//

#include "TextProver.h"

#include "QuestionJudge.h"
#include "RepairAnswers.h"
#include "RepairLog.h"

#include "tenon/Repair/Selection/BriefAnswers.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/SetVector.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

static void reportNewlyViolatedGoal(Revision &revision, StringRef statement) {
  if (std::string cost = join_items("", "it held that ", statement, ", and it does not any more");
      !is_contained(revision.repair.drawbacks, cost))
    revision.repair.drawbacks.push_back(cost);
}

void TextProver::proveWithin(Revision &revision, const Budget &allowance) {
  FoundRepair &repair = revision.repair;
  LoadedModel loaded(repair.text, faulty.file, faulty.settings.sema, allowance);
  // First replay the known counterexamples, since other proofs may have added some after the quick check.
  revision.outcome = Outcome::Fails;
  revision.logNotes.clear();
  if (!loaded.isLoaded())
    return noteForLog(revision, [] { return "it does not compile"; });
  if (std::optional<Refutation> refuted =
          faulty.isRefutableByRun(faulty.question)
              ? faulty.findCounterexample(faulty.trackedGoals.front(), loaded.lowering())
              : std::nullopt)
    return noteForLog(revision, [&] { return refuted->logText; });
  repair.drawbacks.clear();
  repair.isFullyCompared = true;
  revision.losesBehavior = revision.addsFault = revision.changesSpecification = false;
  QuestionJudge(faulty, loaded).judgeChanges(revision);
  faulty.claimProver().checkGhostStores(revision, loaded);
  if (!revision.isAcceptable())
    return;
  checkGoals(revision, loaded);
  if (revision.outcome != Outcome::Proved)
    return;
  compareSystems(revision);
  if (revision.isAcceptable())
    faulty.claimProver().assessLosses(revision);
  // If the budget ran out, the comparison was incomplete and proves nothing.
  if (faulty.budget.exceeded() != Budget::Limit::None)
    revision.outcome = Outcome::Undecided;
}

static bool isChangedBy(const Revision &revision, StringRef name) {
  return revision.affectedDefinitions.empty() || revision.affectedDefinitions.contains(name);
}

/// Returns true if a system of FSP processes can reach ERROR. Its other goals then stay undecided however long they are
/// checked, so the text fails.
static bool processesReachError(const std::string &system, LoadedModel &loaded, const RepairSettings &settings) {
  if (loaded.theModel().findSystem(system))
    return false;
  std::optional<Answer> answer =
      worstResultOf({system, "", ""}, loaded.lowering(), settings, /*reviews=*/false, /*certifies=*/false);
  return answer && answer->verdict == Verdict::Violated;
}

void TextProver::checkGoals(Revision &revision, LoadedModel &loaded) {
  FoundRepair &repair = revision.repair;
  revision.outcome = Outcome::Fails;
  revision.violatedGoalCount = 0;
  auto isChanged = [&](StringRef name) { return isChangedBy(revision, name); };
  std::vector<SourceEdit> expectations;
  for (TrackedGoal &aim : faulty.trackedGoals) {
    bool isAsked = &aim == &faulty.trackedGoals.front();
    if (faulty.isGoalDropped(aim.question, loaded.theModel()))
      continue;
    if (!isAsked && !isChanged(aim.question.system) && !isChanged(aim.question.property)) {
      revision.violatedGoalCount += aim.originalVerdict == Verdict::Violated;
      if (aim.originalVerdict == Verdict::Violated)
        noteForLog(revision, [&] { return aim.describeStillViolated(); });
      continue;
    }
    if (!isAsked && aim.originalVerdict == Verdict::Unknown &&
        getsQuickCheck(aim.question, loaded.lowering(), faulty.settings)) {
      repair.drawbacks.push_back("it was not checked again whether " + aim.question.statement());
      continue;
    }
    std::optional<Answer> answer =
        worstResultOf(aim.question, loaded.lowering(), faulty.settings, /*reviews=*/true, /*certifies=*/false);
    if (!answer)
      return noteForLog(revision, [] { return "it does not compile"; });
    if (answer->verdict != Verdict::Holds)
      noteForLog(revision, [&] { return describeFailure(aim.question, *answer); });
    // Cap the work charged, since a symbolic search reports transitions that it never enumerates.
    faulty.work +=
        tuning::RepairQuickCheckWork + std::min(answer->statistics.transitions / 2, 2 * tuning::RepairComparisonWork);
    faulty.recordCounterexample(aim, *answer, /*takesValues=*/false);
    if (answer->verdict == Verdict::Unknown && isAsked &&
        processesReachError(aim.question.system, loaded, faulty.settings))
      return;
    if (answer->verdict == Verdict::Unknown && (isAsked || aim.originalVerdict == Verdict::Holds))
      revision.outcome = Outcome::Undecided;
    if (revision.outcome == Outcome::Undecided || (isAsked && answer->verdict == Verdict::Violated))
      return;
    revision.violatedGoalCount += answer->verdict == Verdict::Violated;
    if (answer->vacuous && (isAsked || !aim.wasVacuous)) {
      revision.losesBehavior = true;
      bool wantsNothing = expectsVacuous(loaded.theModel(), aim.question.system, aim.question.property);
      repair.drawbacks.push_back(join_items("", wantsNothing ? "something" : "nothing", " happens that ",
                                            aim.question.goalText(), " speaks of"));
    } else if (answer->verdict == Verdict::Violated && aim.originalVerdict == Verdict::Holds) {
      revision.addsFault = true;
      reportNewlyViolatedGoal(revision, aim.question.statement());
    } else if (answer->verdict == Verdict::Violated && aim.originalVerdict == Verdict::Unknown) {
      repair.drawbacks.push_back("it was unknown whether " + aim.question.statement() + ", and now that is violated");
    } else if (answer->verdict == Verdict::Holds) {
      addExpectHoldsEdits(aim.question, loaded, expectations);
    }
  }
  revision.outcome =
      faulty.checkForbiddenTargets(revision, loaded.lowering(), faulty.settings) ? Outcome::Proved : Outcome::Undecided;
  if (revision.outcome != Outcome::Proved)
    return;
  repair.textWithOldExpectations = repair.text;
  repair.text = withLineEndsOf(faulty.original.text(), applyEdits(repair.text, expectations));
}

void TextProver::compareSystems(Revision &revision) {
  SetVector<StringRef> systems;
  systems.insert(faulty.question.system);
  for (const TrackedGoal &aim : drop_begin(faulty.trackedGoals))
    if (isChangedBy(revision, aim.question.system) || isChangedBy(revision, aim.question.property))
      systems.insert(aim.question.system);
  for (const CompositeModel &composite : faulty.original.theModel().composites)
    if (!composite.modifiers.property && composite.control == ControlKind::None && composite.deferredErrors.empty() &&
        isChangedBy(revision, composite.name.text))
      systems.insert(composite.name.text);
  for (StringRef system : systems)
    if (system == faulty.question.system || revision.isAcceptable())
      compareSystem(revision, system.str());
}

/// Compares one system with its faulty version, and then runs the default checks that the comparison has not settled.
/// The user did not ask for these, so they get little work.
void TextProver::compareSystem(Revision &revision, const std::string &system) {
  bool isAsked = system == faulty.question.system, isSampled = faulty.isUnbounded(system);
  SubBudget allowance(faulty.budget, isAsked ? 4 * tuning::RepairProofSeconds : tuning::RepairProofSeconds / 4,
                      faulty.mayNeedSolver(system));
  LoadedModel loaded(revision.repair.textWithOldExpectations, faulty.file, faulty.settings.sema, allowance);
  uint64_t effort = isSampled || !isAsked ? 8 * tuning::RepairQuickCheckWork : tuning::RepairComparisonWork;
  std::optional<Behavior> behavior =
      faulty.regressionChecker.assessLosses(revision, system, loaded.lowering(), effort, isAsked, faulty.work);
  if (!behavior) {
    revision.repair.isFullyCompared = false;
    return;
  }

  const Model &model = loaded.theModel();
  auto isUnasked = [&](const ObserverModel &observer) {
    return observer.isInvariant && none_of(faulty.trackedGoals, [&](const TrackedGoal &aim) {
             return aim.question.hasSameGoal({system, "", observer.name});
           });
  };
  bool hasMore = !model.progressTests.empty() || !model.assertions.empty() || any_of(model.observers, isUnasked);
  if (isSampled || !revision.isAcceptable() || (behavior->isComplete && !hasMore))
    return;
  auto verdictsIn = [&](StringRef text) {
    SubBudget brief(faulty.budget, tuning::RepairProofSeconds / 4, /*isTimed=*/false);
    LoadedModel version(text, faulty.file, faulty.settings.sema, brief);
    // Skip compiling the components to LTSs, which takes longer than searching the system directly.
    version.lowering().setMaxStates(1);
    faulty.work += tuning::RepairQuickCheckWork;
    return defaultVerdictsOf(system, version.lowering(), faulty.settings);
  };
  for (const auto &[statement, verdict] : verdictsIn(revision.repair.textWithOldExpectations)) {
    if (verdict != Verdict::Violated)
      continue;
    auto [before, isNew] = defaultVerdicts.try_emplace(system);
    if (isNew)
      before->second = verdictsIn(faulty.original.text());
    if (auto old = before->second.find(statement); old != before->second.end() && old->second == Verdict::Holds) {
      revision.addsFault |= !faulty.regressionChecker.exposesHiddenBehavior(system, *behavior, effort);
      reportNewlyViolatedGoal(revision, statement);
    }
  }
}

TextProver::Certification TextProver::certificationOf(StringRef text, const Budget &budget) const {
  LoadedModel loaded(text, faulty.file, faulty.settings.sema, budget);
  if (!loaded.isLoaded())
    return {.isDecided = true, .isValid = false};
  // Certify the system that had the fault.
  Lowering unwatched = loaded.lowering().withoutProperties(loaded.lowering().theDiagnostics(), budget);
  std::optional<Answer> answer =
      worstResultOf(faulty.goal, faulty.trackedGoals.front().isMaskedByProperties ? unwatched : loaded.lowering(),
                    faulty.settings, /*reviews=*/false, /*certifies=*/true);
  if (!answer)
    return {.isDecided = true, .isValid = false};
  return {answer->certified.has_value(), answer->certified == true, answer->trustsTranslation};
}

void TextProver::startCertification(const FoundRepair &repair) {
  if (faulty.settings.check.jobs == 1 || std::exchange(textBeingCertified, repair.text) == repair.text)
    return;
  certifier.abandonAll();
  certifier.start(0, [&] {
    Budget silent; // A budget without progress reports, which only the search emits.
    silent.inherit(faulty.budget);
    return packParcel(certificationOf(repair.text, silent));
  });
}

void TextProver::cancelCertification() {
  certifier.abandonAll();
  textBeingCertified.clear();
}

/// Waits for the worker that certifies `text`. Returns nothing if there is none, if it crashed, or if the budget ends.
std::optional<TextProver::Certification> TextProver::awaitCertification(StringRef text) {
  std::optional<EndedJob> ended;
  if (text == textBeingCertified)
    ended = certifier.wait([&] { return faulty.budget.exceeded() != Budget::Limit::None; });
  cancelCertification();
  return ended ? unpackParcel<Certification>(ended->answer) : std::nullopt;
}

bool TextProver::certify(FoundRepair &repair) {
  std::optional<Certification> found = awaitCertification(repair.text);
  if (!found)
    found = certificationOf(repair.text, faulty.budget);
  repair.certified = found->isDecided ? std::optional(found->isValid) : std::nullopt;
  repair.trustsTranslation = found->trustsTranslation;
  if (repair.certified == false)
    logRepair([&] {
      auto descriptions = map_range(repair.changes, std::mem_fn(&FoundRepair::Change::description));
      return "dropped, since its certificate fails: " + join(descriptions, " + ");
    });
  return repair.certified.value_or(true);
}

} // namespace tenon
