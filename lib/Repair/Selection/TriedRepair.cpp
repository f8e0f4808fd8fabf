//===- TriedRepair.cpp - Judging a fix that the user supplies -------------===//

#include "tenon/Repair/Selection/TriedRepair.h"

#include "BrokenContract.h"
#include "GoalAdvice.h"
#include "QuestionJudge.h"
#include "QuestionNames.h"
#include "RepairAnswers.h"
#include "RepairLog.h"
#include "SmallInstance.h"
#include "TextProver.h"
#include "ThreadJudge.h"
#include "TriedChanges.h"

#include "tenon/Check/Goals/ImpliedGoals.h"
#include "tenon/Repair/Edits/FileDiff.h"
#include "tenon/Repair/Edits/GivenEdits.h"
#include "tenon/Repair/Selection/ForbiddenTargets.h"
#include "tenon/Repair/Selection/HoleRepair.h"
#include "tenon/Support/Advice.h"
#include "tenon/Support/Input.h"
#include "tenon/Support/Problem.h"
#include "tenon/Support/Tuning.h"

#include "llvm/Support/FileSystem.h"
#include "llvm/Support/Path.h"

using namespace llvm;

namespace tenon {

namespace {

class UserFixJudge {
public:
  UserFixJudge(StringRef text, StringRef file, const TriedText &tried, const RepairQuestion &question,
               const RepairSettings &settings, const Budget &budget)
      : userFix(tried), question(question), settings(settings), budget(budget),
        faulty(text, file, question, settings, budget, work), newModel(faulty.load(tried.text)) {
    result.kind = CheckKind::Repair;
    result.system = report.component = question.system;
    result.property = question.goalText();
    report.method = repairMethodName(RepairMethod::Best);
  }

  Expected<Answer> run(const Answer *earlier) {
    LoadedModel &original = faulty.original;
    if (Error error = original.isLoaded() ? checkNames(question, original.theModel()) : original.describeFailure())
      return error;
    if (!newModel.isLoaded())
      return errorsOfNewText();
    if (Error error = checkIncludes())
      return error;
    if (faulty.isGoalDropped(question, newModel.theModel()) &&
        (newModel.definitionOf(question.system) || !original.definitionOf(question.system)))
      return reject(RepairOutcome::Unrepairable, "the new text drops the goal that " + question.statement());
    if (Error error = checkNames(question, newModel.theModel()))
      return problem("'" + userFix.fileName + "' has to be a whole new version of the model, but " +
                     toString(std::move(error)));
    std::optional<Answer> before = answerOf(question, original.lowering(), settings);
    if (!before)
      return original.describeFailure();
    std::optional<Answer> after = answerOf(question, newModel.lowering(), settings, /*isFinal=*/earlier != nullptr);
    if (!after)
      return errorsOfNewText();
    bool isTarget = before->verdict == Verdict::Holds && hasForbiddenTarget(question, original.theModel());
    if (after->verdict != (isTarget ? Verdict::Violated : Verdict::Holds))
      return answerForUnmetGoal(question, *after);
    if (earlier && !isTarget)
      return reuseEarlierAnswer(*earlier, *after);
    for (const Goal *goal : addedGoals()) {
      RepairQuestion added = RepairQuestion::of(*goal);
      std::optional<Answer> answer = answerOf(added, newModel.lowering(), settings);
      if (!answer)
        return errorsOfNewText();
      if (goal->expectation != Goal::Expectation::Violated && answer->verdict != Verdict::Holds)
        return answerForUnmetGoal(added, *answer);
      if (goal->expectation == Goal::Expectation::Violated && answer->verdict == Verdict::Holds)
        return reject(RepairOutcome::Unrepairable, "the new text expects a violation, but " + added.statement());
    }
    revision.repair.text = userFix.text;
    revision.repair.changes = describeTriedChanges(original, newModel);
    if (isTarget)
      return judgeForbiddenTargetFix();
    if (std::optional<ThreadInstance> thread = brokenThread(question, *before, original.lowering(), settings);
        thread && canJudgeThreadAlone(*thread))
      return judgeThread(*thread);
    before->verdict = Verdict::Violated; // Treat a goal that held or was undecided like a violated one.
    if (Error error = faulty.checkOriginalGoals(&*before))
      return error;
    return judgeSystem();
  }

private:
  /// Returns the errors in the user's new text. Parses it again so that the errors show its own file name, while
  /// includes are still resolved relative to the original model.
  Error errorsOfNewText() {
    if (hasHoles(newModel.frontend()))
      return problem("'" + userFix.fileName + "' has a hole `??`, so it is no fix yet; a repair of that text fills it");
    auto besideModel = [&](StringRef path) -> std::optional<std::string> {
      SmallString<128> moved = sys::path::parent_path(faulty.file);
      path.consume_front(sys::path::parent_path(userFix.fileName));
      sys::path::append(moved, sys::path::relative_path(path));
      ErrorOr<std::unique_ptr<MemoryBuffer>> buffer = readInput(moved);
      return buffer ? std::optional((*buffer)->getBuffer().str()) : std::nullopt;
    };
    LoadedModel named(userFix.text, userFix.fileName, settings.sema, budget, besideModel);
    if (named.isLoaded() && newModel.isLoaded())
      answerOf(question, named.lowering(), settings);
    return (named.frontend().diagnosticEngine().hasErrors() ? named : newModel).describeFailure();
  }

  std::vector<const Goal *> addedGoals() {
    std::vector<const Goal *> added;
    for (const Goal &goal : newModel.theModel().goals)
      if (goalApplies(goal, newModel.lowering()) && !hasGoal(RepairQuestion::of(goal), faulty.original.theModel()))
        added.push_back(&goal);
    return added;
  }

  /// Fails if the folder of the new text has a different copy of a file that the model includes. Includes are resolved
  /// relative to the original model, so that copy would be silently ignored.
  Error checkIncludes() const {
    const SourceMgr &sources = newModel.frontend().sourceManager();
    for (const ast::SourceFile &file : drop_end(newModel.frontend().files())) {
      const MemoryBuffer &included = *sources.getMemoryBuffer(file.bufferId);
      StringRef path = included.getBufferIdentifier();
      if (file.isLibrary || !sys::fs::exists(userFix.fileName) ||
          !path.consume_front(sys::path::parent_path(faulty.file)))
        continue;
      SmallString<128> beside = sys::path::parent_path(userFix.fileName);
      sys::path::append(beside, sys::path::relative_path(path));
      if (auto other = readInput(beside);
          other && codeWithoutLayout((*other)->getBuffer()) != codeWithoutLayout(included.getBuffer()))
        return problem("'" + beside + "' differs from '" + included.getBufferIdentifier() +
                       "', but only the main file of a model can be judged");
    }
    return Error::success();
  }

  Answer finalAnswer(Verdict verdict, RepairOutcome outcome, std::string reason) {
    report.outcome = outcome;
    result.verdict = verdict;
    result.reason = std::move(reason);
    result.evidence = std::move(report);
    return std::move(result);
  }

  Answer reject(RepairOutcome outcome, const Twine &reason) {
    return finalAnswer(Verdict::Violated, outcome, ("rejected: " + reason).str());
  }

  Answer answerForUnmetGoal(const RepairQuestion &asked, const Answer &after) {
    if (codeWithoutLayout(userFix.text) == codeWithoutLayout(faulty.original.text()))
      result.notes.emplace_back("the two texts have the same code");
    for (QuestionJudge judge(faulty, newModel); const QuestionChange &change : judge.changes())
      result.notes.push_back(change.description);
    if (after.verdict == Verdict::Unknown)
      return finalAnswer(Verdict::Unknown, RepairOutcome::Unknown, after.reason);
    if (after.verdict == Verdict::Holds)
      return reject(RepairOutcome::Unrepairable, "the forbidden target is still reached");
    StringRef goal = &asked == &question ? "the goal" : "a goal that it adds";
    if (after.vacuous && !after.counterexample)
      return reject(RepairOutcome::Unrepairable, "the new text makes " + goal + " vacuous");
    report.diagnosis.push_back(describeFailure(asked, after));
    return reject(RepairOutcome::Unrepairable, "the new text does not meet " + goal);
  }

  /// Reuses the answer for an earlier goal of the same system, since the comparison would be the same.
  Answer reuseEarlierAnswer(const Answer &earlier, const Answer &after) {
    report = *earlier.repair();
    result.certified = report.source.empty() ? std::nullopt : after.certified;
    result.trustsTranslation = after.trustsTranslation;
    return finalAnswer(earlier.verdict, report.outcome, earlier.reason);
  }

  /// Judges a fix for a `reaches … expect violated` goal, whose target must become unreachable. No single run violates
  /// such a goal, so there are no passing runs to compare with.
  Answer judgeForbiddenTargetFix() {
    QuestionJudge judge(faulty, newModel);
    revision.outcome = Assessment::Outcome::Proved;
    for (const QuestionChange &change : judge.changes()) {
      revision.repair.drawbacks.push_back(change.description);
      revision.changesSpecification |= change.effect == QuestionChange::Effect::DifferentQuestion;
    }
    return concludeWithComparison([](Comparison &facts) {
      facts.addDifference(Difference::Kind::Undecided,
                          "the forbidden target is no longer reached, but no runs were compared");
    });
  }

  /// Returns true if the fix can be judged on the thread alone, under its assumptions: the goal is the thread's
  /// contract, only the thread has changed, or the fix changes a goal anyway.
  bool canJudgeThreadAlone(const ThreadInstance &thread) {
    StringSet<> own = DefinitionGraph(newModel).dependenciesOf(thread.definition);
    auto asksOther = [](const QuestionChange &change) {
      return change.effect == QuestionChange::Effect::DifferentQuestion;
    };
    return question.kind == Goal::Kind::Contract || any_of(QuestionJudge(faulty, newModel).changes(), asksOther) ||
           all_of(revision.repair.changes,
                  [&](const FoundRepair::Change &one) { return own.contains(one.definition); });
  }

  Answer judgeThread(const ThreadInstance &thread) {
    if (ThreadJudge alone(faulty.original, faulty.file, question, thread, settings, budget);
        alone.reproducesFaultAlone())
      alone.assess(revision);
    QuestionJudge(faulty, newModel).judgeChanges(revision);
    return concludeWithComparison([&](Comparison &facts) {
      facts.addDifference(Difference::Kind::Undecided, revision.repair.justification.front());
    });
  }

  Answer judgeSystem() {
    QuestionJudge(faulty, newModel).judgeChanges(revision);
    bool keepsQuestion = revision.repair.drawbacks.empty();
    TextProver prover(faulty);
    prover.checkGoals(revision, newModel);
    if (revision.outcome == Assessment::Outcome::Proved && !prover.certify(revision.repair))
      revision.outcome = Assessment::Outcome::Undecided;
    // Here `losesBehavior` means that a goal has become vacuous, which `tenon check` counts as a failure.
    revision.addsFault |= revision.losesBehavior;
    return concludeWithComparison([&](Comparison &facts) {
      facts = compareAtFeasibleSize();
      if (facts.isVerified())
        compareOtherSystems(facts);
      if (facts.isVerified())
        compareAtLargerSizes(facts);
      if (any_of(addedGoals(), [&](const Goal *goal) { return goal->every || settings.check.defaultSizes; }))
        facts.addDifference(Difference::Kind::Undecided, "the goals that it adds were checked only at one size");
      if (!keepsQuestion)
        facts.addDifference(Difference::Kind::SpecificationChanged,
                            "so the two versions do not answer the same question");
    });
  }

  /// Compares the runs of the two versions. A large system is compared with smaller constants, which can show
  /// differences but proves nothing.
  Comparison compareAtFeasibleSize() {
    if (auto small = findSmallInstance(faulty.original, faulty.file, question, faulty.settings, budget)) {
      FaultyModel inner(faulty.original.text(), faulty.file, question, small->settings, budget, work);
      if (!errorToBool(inner.checkOriginalGoals())) {
        Comparison facts = inner.claimProver().compare(userFix.text, ThoroughComparisonWork);
        facts.addDifference(Difference::Kind::Undecided, "the runs were compared only with " + small->overridesText +
                                                             ", and the goals proved at the real size");
        return facts;
      }
    }
    return faulty.claimProver().compare(userFix.text, faulty.isUnbounded(question.system) ? FullExplorationWork
                                                                                          : ThoroughComparisonWork);
  }

  /// Compares the runs with each constant increased by one. A fix may meet the goals with an extra thread, and yet
  /// leave that thread without work.
  void compareAtLargerSizes(Comparison &facts) {
    using enum Difference::Kind;
    for (const SmallInstance &larger : nextLargerInstances(faulty.original, question.system, faulty.settings)) {
      SubBudget allowance(budget, tuning::RepairProofSeconds, faulty.mayNeedSolver(question.system));
      FaultyModel inner(faulty.original.text(), faulty.file, question, larger.settings, allowance, work);
      if (errorToBool(inner.checkOriginalGoals()))
        continue;
      for (const Difference &difference : inner.claimProver().compare(userFix.text, FullExplorationWork).differences)
        if (is_contained({LostThread, LostAction, LostWork}, difference.kind))
          return facts.addDifference(FailsAtLargerSize, "with " + larger.overridesText + ", " + difference.description);
    }
  }

  /// Compares the runs of the other systems that use a changed definition. Those with a violated goal are skipped,
  /// since they are judged separately.
  void compareOtherSystems(Comparison &facts) {
    StringSet<> done{question.system};
    for (const TrackedGoal &aim : faulty.trackedGoals)
      if (aim.originalVerdict == Verdict::Violated)
        done.insert(aim.question.system);
    for (const TrackedGoal &aim : faulty.trackedGoals) {
      StringSet<> parts = DefinitionGraph(newModel).dependenciesOf(aim.question.system);
      auto isOfSystem = [&](const FoundRepair::Change &one) {
        return one.definition.empty() || parts.contains(one.definition);
      };
      if (!done.insert(aim.question.system).second || none_of(revision.repair.changes, isOfSystem))
        continue;
      FaultyModel other(faulty.original.text(), faulty.file, aim.question, settings, budget, work);
      if (errorToBool(other.checkOriginalGoals()))
        continue;
      for (const Difference &difference : other.claimProver().compare(userFix.text, ThoroughComparisonWork).differences)
        facts.addDifference(difference.kind, "in " + aim.question.system + ", " + difference.description);
    }
  }

  RepairReport::Alternative describe() const {
    const FoundRepair &repair = revision.repair;
    RepairReport::Alternative alternative{
        repair.text, diffOfFiles(FileChange{faulty.file, faulty.original.text(), repair.text}), {}, repair.drawbacks};
    for (const FoundRepair::Change &change : repair.changes) {
      alternative.changes.push_back((change.definition.empty() ? "" : "in " + change.definition + ", ") +
                                    change.description + " (" + settings.nameOfLine(change.line, "") + ")");
      alternative.changedLines.push_back(change.line);
    }
    return alternative;
  }

  /// Returns the final answer. Calls `compare` to compare the runs only if the goals do not already decide it.
  Answer concludeWithComparison(function_ref<void(Comparison &)> compare) {
    RepairReport::Alternative alternative = describe();
    append_range(result.notes, concat<const std::string>(alternative.changes, alternative.sideEffects));
    if (revision.changesSpecification && !settings.allowTrivial)
      return reject(RepairOutcome::Trivial,
                    "the new text changes what is asked" + std::string(optionAdvice(" (--allow-trivial takes it)")));
    if (revision.addsFault)
      return reject(RepairOutcome::Unrepairable, "the new text meets the goal, but breaks another");
    if (revision.outcome != Assessment::Outcome::Proved) {
      Budget::Limit limit = budget.exceeded();
      return finalAnswer(Verdict::Unknown, RepairOutcome::Unknown,
                         limit != Budget::Limit::None
                             ? budget.describe(limit)
                             : "the new text meets this goal, but not all of its checks could be completed");
    }
    Comparison facts;
    compare(facts);
    alternative.kind = facts.isVerified() ? RepairKind::Synchronization : RepairKind::Guess;
    alternative.justification = facts.isVerified() ? std::vector{ClaimOfVerifiedFix.str()} : facts.descriptions();
    if (facts.missingGoal)
      alternative.justification.push_back(adviceOn(*facts.missingGoal, faulty, userFix.text));
    append_range(result.notes, alternative.justification);
    if (!facts.isVerified() && !settings.allowsGuess && !settings.allowTrivial)
      return reject(RepairOutcome::Unrepairable, "the goals hold, but the new text needs review");
    report.source = alternative.source;
    report.diff = alternative.diff;
    report.remarks = alternative.changes;
    report.sideEffects = alternative.sideEffects;
    report.alternatives = {alternative};
    result.certified = revision.repair.certified;
    result.trustsTranslation = revision.repair.trustsTranslation;
    if (facts.isVerified())
      return finalAnswer(Verdict::Holds, RepairOutcome::Repaired, "verified");
    if (settings.allowTrivial)
      return finalAnswer(Verdict::Holds, RepairOutcome::Trivial,
                         "the goals hold, so the new text is taken without review");
    return finalAnswer(Verdict::Unknown, RepairOutcome::Repaired,
                       "needs review: the goals hold, but the behavior may differ");
  }

  const TriedText &userFix;
  const RepairQuestion &question;
  const RepairSettings &settings;
  const Budget &budget;
  uint64_t work = 0;
  FaultyModel faulty;
  LoadedModel newModel;
  Revision revision;
  Answer result;
  RepairReport report;
};

} // namespace

Expected<Answer> tryRepair(StringRef text, StringRef file, const TriedText &tried, const RepairQuestion &question,
                           const RepairSettings &settings, const Budget &budget, const Answer *earlier) {
  return UserFixJudge(text, file, tried, question, settings, budget).run(earlier);
}

} // namespace tenon
