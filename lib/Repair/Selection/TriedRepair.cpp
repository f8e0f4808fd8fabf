//===- TriedRepair.cpp - Judging a fix that a person has made -------------===//
//
// A person may mean what the search would not offer, so some losses are only costs. Among them are a failure branch
// that the fix leaves as it was but no longer reaches, and an endless repetition that only violations have or that no
// thread needs. A text gets no claim if it leaves dead code, adds a data race, or makes the question easier without
// resting on that. What only the runs show, such as the threads, cannot be undone to see whether the fix rests on it.
//
//===----------------------------------------------------------------------===//

#include "tenon/Repair/Selection/TriedRepair.h"

#include "BrokenContract.h"
#include "GivenRevision.h"
#include "QuestionJudge.h"
#include "QuestionNames.h"
#include "RepairLog.h"
#include "SmallInstance.h"
#include "TextProver.h"
#include "ThreadJudge.h"
#include "Vouching.h"

#include "tenon/Repair/Edits/FileDiff.h"
#include "tenon/Repair/Edits/GivenEdits.h"
#include "tenon/Repair/Selection/ForbiddenTargets.h"
#include "tenon/Repair/Selection/HoleRepair.h"
#include "tenon/Support/Advice.h"
#include "tenon/Support/Input.h"
#include "tenon/Support/Problem.h"

#include "llvm/Support/Path.h"

using namespace llvm;

namespace tenon {

namespace {

class RepairTrial {
public:
  RepairTrial(StringRef text, StringRef file, const TriedText &tried, const RepairQuestion &question,
              const RepairSettings &settings, const Budget &budget)
      : tried(tried), question(question), settings(settings), budget(budget),
        faulty(text, file, question, settings, budget, work), given(faulty.load(tried.text)) {
    result.kind = CheckKind::Repair;
    result.system = report.component = question.system;
    result.property = question.aim();
    report.method = repairMethodName(RepairMethod::Best);
  }

  Expected<Answer> run() {
    LoadedModel &original = faulty.original;
    if (Error error = original.isGood() ? checkNames(question, original.theModel()) : original.failure())
      return error;
    if (!given.isGood())
      return errorsOfGiven();
    if (Error error = checkNames(question, given.theModel()))
      return problem("'" + tried.name + "' has to be a whole new version of the model, but " +
                     toString(std::move(error)));
    std::optional<Answer> before = answerOf(question, original.lowering(), settings);
    if (!before)
      return original.failure();
    std::optional<Answer> after = answerOf(question, given.lowering(), settings);
    if (!after)
      return errorsOfGiven();
    if (before->verdict == Verdict::Holds && hasForbiddenTarget(question, original.theModel()))
      return judgeTarget(*after);
    if (after->verdict != Verdict::Holds)
      return refuse(*after);
    if (before->verdict == Verdict::Holds) {
      noteChanges();
      return !asksOtherQuestion() || settings.allowTrivial
                 ? conclude(RepairOutcome::Verified, "it held before, and still does")
                 : conclude(RepairOutcome::Trivial, "the new text changes what is asked");
    }
    if (std::optional<ThreadCase> thread = brokenThread(question, *before, original.lowering(), settings))
      if (std::optional<Revision> revision = assessThread(*thread))
        return judge(*revision);
    before->verdict = Verdict::Violated; // A goal that was undecided is mended like one that failed.
    if (Error error = faulty.prepare(&*before))
      return error;
    Revision revision = assessAtSomeSize();
    if (revision.outcome == Assessment::Outcome::Proved && !TextProver(faulty).certify(revision.repair))
      revision.outcome = Assessment::Outcome::Undecided;
    return judge(revision);
  }

private:
  /// Reads the new text once more under its own name, with the files that lie beside the model.
  Error errorsOfGiven() {
    if (hasHoles(given.frontend()))
      return problem("'" + tried.name + "' has a hole `??`, so it is no fix yet; a repair of that text fills it");
    auto besideModel = [&](StringRef path) -> std::optional<std::string> {
      SmallString<128> moved = sys::path::parent_path(faulty.file);
      path.consume_front(sys::path::parent_path(tried.name));
      sys::path::append(moved, sys::path::relative_path(path));
      ErrorOr<std::unique_ptr<MemoryBuffer>> buffer = readInput(moved);
      return buffer ? std::optional((*buffer)->getBuffer().str()) : std::nullopt;
    };
    LoadedModel named(tried.text, tried.name, settings.sema, budget, besideModel);
    if (named.isGood() && given.isGood())
      answerOf(question, named.lowering(), settings);
    return (named.frontend().diagnosticEngine().hasErrors() ? named : given).failure();
  }

  Answer conclude(RepairOutcome outcome, std::string reason) {
    report.outcome = outcome;
    result.reason = std::move(reason);
    result.verdict = outcome == RepairOutcome::Unknown                              ? Verdict::Unknown
                     : outcome == RepairOutcome::Verified || !report.source.empty() ? Verdict::Holds
                                                                                    : Verdict::Violated;
    result.evidence = std::move(report);
    return std::move(result);
  }

  void noteChanges() {
    for (QuestionJudge judge(faulty, given); const QuestionChange &change : judge.changes())
      result.notes.push_back(change.sentence);
  }

  bool asksOtherQuestion() {
    QuestionJudge judge(faulty, given);
    return any_of(judge.changes(),
                  [](const QuestionChange &change) { return change.effect == QuestionChange::Effect::Other; });
  }

  Answer judgeTarget(const Answer &after) {
    if (after.verdict == Verdict::Unknown)
      return refuse(after);
    noteChanges();
    return after.verdict == Verdict::Holds
               ? conclude(RepairOutcome::Unrepairable, "the forbidden target is still reached")
               : conclude(RepairOutcome::Verified, "the forbidden target is no longer reached");
  }

  Answer refuse(const Answer &after) {
    if (codeOf(tried.text) == codeOf(faulty.original.text()))
      result.notes.emplace_back("the two texts have the same code");
    noteChanges();
    if (after.verdict == Verdict::Unknown)
      return conclude(RepairOutcome::Unknown, after.reason);
    if (after.vacuous && !after.counterexample)
      return conclude(RepairOutcome::Unrepairable, "the goal is vacuous in the new text");
    report.diagnosis.push_back(describeFailure(question, after));
    return conclude(RepairOutcome::Unrepairable, "the new text does not meet the goal");
  }

  /// Proves the goals, compares the systems, and gives the text its claim or its doubts.
  Revision assess(FaultyModel &model) {
    LoadedModel version = model.load(tried.text);
    Revision revision = version.isGood() ? revisionOf(version, model) : Revision();
    TextProver(model).proveWithin(revision, budget);
    if (revision.outcome != Assessment::Outcome::Proved)
      return revision;
    Vouching vouching(model);
    if (!revision.isGuess())
      vouching.vouch(revision);
    revision.repair.counts = revision.counts();
    vouching.explain(revision.repair);
    revision.repair.grounds.resize(1); // The rest is advice on searching.
    return revision;
  }

  /// A large system is compared with smaller constants.
  Revision assessAtSomeSize() {
    if (auto small = findSmallInstance(faulty.original, faulty.file, question, faulty.settings, budget)) {
      FaultyModel inner(faulty.original.text(), faulty.file, question, small->settings, budget, work);
      Revision revision = errorToBool(inner.prepare()) ? Revision() : assess(inner);
      if (revision.outcome == Assessment::Outcome::Proved && revision.repair.counts && !revision.isGuess()) {
        faulty.regret.trustsSamples = false;
        TextProver(faulty).proveWithin(revision, budget);
        revision.repair.grounds.front() +=
            " (compared with " + small->values + "; the goals are proved at the real size)";
        if (revision.outcome == Assessment::Outcome::Proved && revision.counts())
          return revision;
        faulty.regret.trustsSamples = true;
      }
    }
    return assess(faulty);
  }

  /// Judges a thread under its assumptions. That is not enough for a system in which something else has changed, too.
  std::optional<Revision> assessThread(const ThreadCase &thread) {
    Revision revision;
    revision.isByHand = true;
    revision.repair.text = tried.text;
    LoadedModel edited = faulty.load(withGoalsOf(faulty.original, given));
    revision.repair.changes = changesByLines(faulty.original, edited.isGood() ? edited : given);
    StringSet<> own = Mentions(given).partsOf(thread.definition);
    if (question.kind != Goal::Kind::Contract && !asksOtherQuestion() &&
        any_of(revision.repair.changes,
               [&](const FoundRepair::Change &change) { return !own.contains(change.definition); }))
      return std::nullopt;
    if (ThreadJudge alone(faulty.original, faulty.file, question, thread, settings, budget); alone.isReady())
      alone.prove(revision, /*isPatient=*/true);
    if (revision.outcome == Assessment::Outcome::Proved) {
      QuestionJudge(faulty, given).judgeChanges(revision);
      revision.repair.counts = revision.counts();
    }
    return revision;
  }

  RepairReport::Alternative describe(const FoundRepair &repair) const {
    RepairReport::Alternative alternative{
        repair.text, diffOfFiles(FileChange{faulty.file, faulty.original.text(), repair.text}), {}, repair.costs};
    alternative.kind = repair.kind;
    alternative.grounds = repair.grounds;
    for (const FoundRepair::Change &change : repair.changes) {
      alternative.changes.push_back((change.definition.empty() ? "" : "in " + change.definition + ", ") +
                                    change.description + " (" + settings.nameOfLine(change.line, "") + ")");
      alternative.lines.push_back(change.line);
    }
    return alternative;
  }

  Answer judge(const Revision &revision) {
    const FoundRepair &repair = revision.repair;
    if (revision.outcome != Assessment::Outcome::Proved) {
      noteChanges();
      if (asksOtherQuestion() && !settings.allowTrivial)
        return conclude(RepairOutcome::Trivial, "the new text changes what is asked");
      Budget::Limit limit = budget.exceeded();
      return conclude(RepairOutcome::Unknown,
                      limit != Budget::Limit::None
                          ? budget.describe(limit)
                          : "the new text meets this goal, but not all of its checks could be completed");
    }
    RepairReport::Alternative alternative = describe(repair);
    append_range(result.notes, concat<const std::string>(alternative.changes, alternative.costs));
    if (!repair.isCompared)
      result.notes.emplace_back("what this costs was compared on some states and values, not on all");
    result.notes.push_back(repairKindName(repair.kind).str() + ": " + repair.grounds.front());
    bool isTrivial = !repair.counts;
    std::string flaw = revision.changesQuestion ? "the new text changes what is asked"
                                                : "the new text meets the goal, but makes something worse";
    if (isTrivial && !settings.allowTrivial)
      return conclude(RepairOutcome::Trivial, flaw + optionAdvice(" (--allow-trivial takes it)"));
    if (revision.isGuess() && !settings.allowsGuess)
      return conclude(RepairOutcome::Unrepairable, "the new text meets the goal, but Tenon cannot vouch for it");
    report.source = alternative.source;
    report.diff = alternative.diff;
    report.remarks = alternative.changes;
    report.costs = alternative.costs;
    report.alternatives = {alternative};
    result.certified = repair.certified;
    result.isAfterTranslation = repair.isAfterTranslation;
    if (isTrivial)
      return conclude(RepairOutcome::Trivial, flaw);
    return conclude(RepairOutcome::Repaired,
                    revision.isGuess() ? "the new text is taken, without a claim" : "the new text is taken");
  }

  const TriedText &tried;
  const RepairQuestion &question;
  const RepairSettings &settings;
  const Budget &budget;
  uint64_t work = 0;
  FaultyModel faulty;
  LoadedModel given;
  Answer result;
  RepairReport report;
};

} // namespace

Expected<Answer> tryRepair(StringRef text, StringRef file, const TriedText &tried, const RepairQuestion &question,
                           const RepairSettings &settings, const Budget &budget) {
  return RepairTrial(text, file, tried, question, settings, budget).run();
}

} // namespace tenon
