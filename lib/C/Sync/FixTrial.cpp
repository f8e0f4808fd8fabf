//===- FixTrial.cpp - Judging a fix that the user provides ----------------===//

#include "tenon/C/Sync/FixTrial.h"

#include "PatchJudge.h"
#include "QuestionTokens.h"

#include "tenon/C/Repair/RepairedText.h"
#include "tenon/C/Run/BoundedChecker.h"
#include "tenon/Repair/Edits/GivenEdits.h"
#include "tenon/Support/Advice.h"
#include "tenon/Support/Input.h"
#include "tenon/Support/Stopwatch.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FormatVariadic.h"

using namespace llvm;

namespace tenon::seq {

std::vector<MutatedFile> sourceFilesOf(ProgramReader &reader) {
  return reader.builtInFrontendIfChosen() ? sourceFilesOf(*reader.builtInFrontendIfChosen())
                                          : sourceFilesIn(reader.diagnostics().sourceManager());
}

ReaderOptions withFileOverlay(ReaderOptions options, const MutatedFile &file) {
  options.overlaidFiles.push_back(file.name);
  options.overlay = [name = file.name, text = file.text.str(),
                     others = std::move(options.overlay)](StringRef path) -> std::optional<std::string> {
    if (fileIdentity(path) == fileIdentity(name))
      return text;
    return others ? others(path) : std::nullopt;
  };
  return options;
}

namespace sync {

static const SourceMgr &sourcesOf(ProgramReader &reader) {
  return reader.diagnostics().sourceManager();
}

namespace {

/// The worst verdict of a check, and a description of the goals that have it.
struct CheckResult {
  Verdict verdict = Verdict::Holds;
  std::string description = {};
  bool violatesOnlyRaceFreedom = false;
};

class FixTrial {
public:
  FixTrial(ProgramReader &faulty, ProgramReader &fixed, const FixTrialOptions &options, const Budget &budget)
      : faultyVersion(faulty), fixedVersion(fixed), options(options), budget(budget) {}

  MutationReport run();

private:
  std::unique_ptr<ProgramReader> readWithOptions(ReaderOptions reading) const;
  std::unique_ptr<ProgramReader> readEdited(ProgramReader &version, ArrayRef<Replacement> replacements) const;
  CheckResult check(ProgramReader &version, const Budget &share) const;
  std::optional<std::string> findWeakenedSpecification(Comparison &facts) const;
  Comparison compareRuns();
  bool hasPassingRunsWith(const NamedConstant &raised) const;
  void checkLargerSizes(Comparison &facts) const;
  MutationReport::Repair describeFix(const Comparison &facts) const;
  void judge();
  void setVerdict(Verdict verdict, const Twine &summary) {
    report.verdict = verdict;
    report.summary = summary.str();
  }

  ProgramReader &faultyVersion, &fixedVersion;
  const FixTrialOptions &options;
  const Budget &budget;
  ThreadSurvey faultySurvey;
  MutationReport report;
};

} // namespace

/// Reads the program with these options. Returns null if that fails.
std::unique_ptr<ProgramReader> FixTrial::readWithOptions(ReaderOptions reading) const {
  auto reader = std::make_unique<ProgramReader>(std::move(reading));
  return reader->read(options.files, budget) ? std::move(reader) : nullptr;
}

std::unique_ptr<ProgramReader> FixTrial::readEdited(ProgramReader &version, ArrayRef<Replacement> replacements) const {
  ReaderOptions reading = version.options;
  for (const SourceFile &file : sourceFilesIn(sourcesOf(version))) {
    std::vector<SourceEdit> edits;
    for (const Replacement &one : replacements)
      if (encloses(file.text, one.oldText))
        edits.push_back(
            {static_cast<size_t>(one.oldText.begin() - file.text.begin()), one.oldText.size(), one.newText});
    if (!edits.empty())
      reading = withFileOverlay(std::move(reading), {file.name, applyEdits(file.text, std::move(edits))});
  }
  return readWithOptions(std::move(reading));
}

CheckResult FixTrial::check(ProgramReader &version, const Budget &share) const {
  std::vector<std::string> violated, unknown;
  bool isOnlyRace = true;
  for (const Answer &answer : checkGoals(version.program(), sourcesOf(version), options.checkOptions, share).answers) {
    isOnlyRace &= answer.kind == CheckKind::Race || answer.verdict != Verdict::Violated;
    if (bool isUnknown = answer.verdict == Verdict::Unknown; isUnknown || !answer.meetsExpectation())
      (isUnknown ? unknown : violated)
          .push_back(formatv("`{0}` is {1}{2}", checkKindName(answer.kind),
                             answer.vacuous ? StringRef("vacuous") : verdictName(answer.verdict),
                             answer.reason.empty() ? "" : ": " + answer.reason));
  }
  if (!violated.empty())
    return {Verdict::Violated, join(violated, "; "), isOnlyRace};
  return unknown.empty() ? CheckResult() : CheckResult{Verdict::Unknown, unknown.front()};
}

/// Returns the reason to reject a fix that weakens the specification, if there is one. Other changes of the
/// specification are added to `facts`.
std::optional<std::string> FixTrial::findWeakenedSpecification(Comparison &facts) const {
  for (const SourceFile &file : report.files)
    if (file.name == options.changedFile.name && file.text != options.changedFile.text &&
        is_contained(options.testFiles, file.name))
      return "the new text changes " + file.name + ", which is a test";
  if (StringRef lost =
          findLostAssertion(sourceFilesIn(sourcesOf(faultyVersion)), sourceFilesIn(sourcesOf(fixedVersion)));
      !lost.empty())
    return "the new text changes or drops `" + textOf(SourceSpan::of(lost).range) + "`";
  // Check whether the goals still hold without the changes to the specification. Undo all changes together, since any
  // one of them may be enough to make the goals hold.
  std::vector<Replacement> undoEdits;
  std::vector<std::string> sentences;
  bool changesOnlyAssertions = true;
  for (const SpecificationChange &change :
       findSpecificationChanges(sourcesOf(faultyVersion), sourcesOf(fixedVersion))) {
    facts.addDifference(Difference::Kind::SpecificationChanged, change.description);
    if (change.increasesConstant || change.undoEdits.empty())
      continue;
    append_range(undoEdits, change.undoEdits);
    sentences.push_back(change.description);
    changesOnlyAssertions &= change.changesAssertion;
  }
  std::unique_ptr<ProgramReader> undone = undoEdits.empty() ? nullptr : readEdited(fixedVersion, undoEdits);
  // If only assertions were restored, ignore a race, since the old assertion may itself be the racing access.
  if (CheckResult result = undone ? check(*undone, budget) : CheckResult();
      result.verdict == Verdict::Violated && !(result.violatesOnlyRaceFreedom && changesOnlyAssertions))
    return join(sentences, "; ") + ", and without that " + result.description;
  return std::nullopt;
}

/// Compares the runs of the faulty and the fixed version. If Clang read only one of them, the other is read again with
/// Clang, since the built-in reader may see different code.
Comparison FixTrial::compareRuns() {
  ProgramReader *old = &faultyVersion, *now = &fixedVersion;
  std::unique_ptr<ProgramReader> again;
  std::optional<ThreadSurvey> surveyOfAgain;
  if (!faultyVersion.builtInFrontendIfChosen() != !fixedVersion.builtInFrontendIfChosen()) {
    ProgramReader *&other = faultyVersion.builtInFrontendIfChosen() ? old : now;
    ReaderOptions reading = other->options;
    reading.reader = Reader::Clang;
    again = readWithOptions(std::move(reading));
    if (!(other = again.get()))
      return {{{Difference::Kind::Undecided, "no reader accepts both versions, so their runs were not compared"}}};
  }
  const ThreadOptions &threads = options.checkOptions.threads;
  if (old != &faultyVersion)
    surveyOfAgain = surveyVersion(old->program(), sourcesOf(*old), threads, budget);
  ThreadSurvey after = surveyVersion(now->program(), sourcesOf(*now), threads, budget);
  VersionJudge versions({old->program(), sourcesOf(*old), surveyOfAgain ? *surveyOfAgain : faultySurvey}, threads,
                        tuning::WorkPerGraphOfUserFix, budget);
  return versions.compare({now->program(), sourcesOf(*now), after}, budget);
}

/// Returns true if the faulty program has a passing run with this constant incremented. If not, the constant is
/// probably an expected result and not a size.
bool FixTrial::hasPassingRunsWith(const NamedConstant &raised) const {
  std::unique_ptr<ProgramReader> larger = readEdited(faultyVersion, raised.incrementEdit());
  Budget share;
  share.inherit(budget);
  share.limitWork(tuning::WorkPerLargerSizeCheck);
  ProgramEvents events;
  std::optional<ProgramGraph> graph =
      larger ? exploreProgram(larger->program(), sourcesOf(*larger), options.checkOptions.threads, events, share)
             : std::nullopt;
  return !graph || passingStatesOf(graph->runs, ProgramPassingCriteria)[0];
}

/// Checks the fix again with each size constant incremented, such as `#define THREADS 2` to 3. Only a violation counts
/// against the fix, not a compile error or an undecided check.
void FixTrial::checkLargerSizes(Comparison &facts) const {
  std::vector<NamedConstant> old = namedConstantsIn(sourceFilesIn(sourcesOf(faultyVersion)));
  size_t tried = 0;
  for (const NamedConstant &constant : namedConstantsIn(sourceFilesIn(sourcesOf(fixedVersion)))) {
    auto original = std::ranges::find(old, constant.name, &NamedConstant::name);
    if (original == old.end() || ++tried > tuning::MaxIncrementedSizeConstants)
      continue;
    std::unique_ptr<ProgramReader> larger = readEdited(fixedVersion, constant.incrementEdit());
    Budget share;
    share.inherit(budget);
    share.limitWork(tuning::WorkPerLargerSizeCheck);
    if (CheckResult result = larger ? check(*larger, share) : CheckResult();
        result.verdict == Verdict::Violated && hasPassingRunsWith(*original))
      return facts.addDifference(Difference::Kind::FailsAtLargerSize,
                                 formatv("with {0} = {1}, {2}", constant.name, constant.value + 1, result.description));
  }
}

static std::string adviceOn(const MissingGoal &goal) {
  switch (goal.kind) {
  case MissingGoal::Kind::Reaches:
    return formatv("if `{0}` has to happen, record that it has, and assert that at the end of a test", goal.eventText);
  case MissingGoal::Kind::Never:
    return formatv("if `{0}` must not happen, add `assert(!({1}))` behind that store", goal.eventText,
                   goal.reachesTarget);
  case MissingGoal::Kind::Eventually:
    return formatv("if `{0}` must not be skipped, assert its effect at the end of `main`", goal.eventText);
  case MissingGoal::Kind::Order:
    return formatv("if it matters when `{0}` happens, assert there what has to come before it", goal.eventText);
  }
  llvm_unreachable("all kinds are listed");
}

MutationReport::Repair FixTrial::describeFix(const Comparison &facts) const {
  CandidatePatch draft;
  for (const SourceFile &file : report.files) {
    StringRef text =
        draft.fileTexts.emplace_back(file.name == options.changedFile.name ? options.changedFile.text : file.text);
    for (const ChangedLines &lines : text == file.text ? std::vector<ChangedLines>() : changedLinesOf(file.text, text))
      draft.changeDescriptions.push_back(
          formatv("{0} (line {1})", lines.description, std::count(file.text.begin(), lines.before.begin(), '\n') + 1));
  }
  Judgement judgement;
  judgement.supportingFacts = {"the goals hold for the new text"};
  if (facts.isVerified())
    judgement.supportingFacts.emplace_back(ClaimOfVerifiedFix);
  judgement.drawbacks = facts.descriptions();
  if (facts.missingGoal)
    judgement.drawbacks.push_back(adviceOn(*facts.missingGoal));
  return describePatch(draft, judgement, report.files);
}

void FixTrial::judge() {
  CheckResult result = check(fixedVersion, budget);
  if (result.verdict == Verdict::Violated)
    return setVerdict(Verdict::Violated, "rejected: in the new text, " + result.description);
  Comparison question;
  if (std::optional<std::string> reason = findWeakenedSpecification(question)) {
    if (!options.allowsTrivialFix)
      return setVerdict(Verdict::Violated, "rejected: " + *reason + optionAdvice(" (--allow-trivial takes it)"));
    question.addDifference(Difference::Kind::SpecificationChanged, *reason);
  }
  if (result.verdict == Verdict::Unknown)
    return setVerdict(Verdict::Unknown, "undecided: in the new text, " + result.description);
  Comparison facts = compareRuns();
  for (Difference &difference : question.differences)
    facts.addDifference(difference.kind, std::move(difference.description));
  if (facts.isVerified())
    checkLargerSizes(facts);
  // Report an exhausted budget, since an interrupted comparison would otherwise look like one without differences.
  if (Budget::Limit limit = budget.exceeded(); limit != Budget::Limit::None)
    facts.addDifference(Difference::Kind::Undecided, "the comparison is not complete: " + budget.describe(limit));
  MutationReport::Repair repair = describeFix(facts);
  if (!facts.isVerified() && !options.allowsUnverifiedFix && !options.allowsTrivialFix) {
    append_range(report.notes, repair.drawbacks);
    return setVerdict(Verdict::Violated, "rejected: the goals hold, but the new text needs review");
  }
  report.repairs = {std::move(repair)};
  if (facts.isVerified())
    setVerdict(Verdict::Holds, ", verified");
  else if (options.allowsTrivialFix)
    setVerdict(Verdict::Holds, ": the goals hold, so the new text is taken without review");
  else
    setVerdict(Verdict::Unknown, " needs review: the goals hold, but the behavior may differ");
}

MutationReport FixTrial::run() {
  Stopwatch watch;
  const Program &program = faultyVersion.program();
  report.isSynchronizationRepair = true;
  report.files = sourceFilesOf(faultyVersion);
  report.system = program.functions[program.entry].name;
  faultySurvey = surveyVersion(program, sourcesOf(faultyVersion), options.checkOptions.threads, budget);
  report.notes = describeSymptoms(faultySurvey, sourcesOf(faultyVersion));
  if (!faultyVersion.builtInFrontendIfChosen())
    report.notes.insert(report.notes.begin(), faultyVersion.readerChoiceNote());
  // Tell the user if the fixed version was read differently, as when a compilation database adds other files for it.
  if (!fixedVersion.builtInFrontendIfChosen() && !fixedVersion.isClangByDefault() &&
      fixedVersion.readerChoiceNote() != faultyVersion.readerChoiceNote())
    report.notes.push_back("the new text is " + fixedVersion.readerChoiceNote());
  judge();
  report.statistics.seconds = watch.seconds();
  return std::move(report);
}

} // namespace sync

MutationReport tryFix(ProgramReader &faulty, ProgramReader &fixed, const FixTrialOptions &options,
                      const Budget &budget) {
  return sync::FixTrial(faulty, fixed, options, budget).run();
}

} // namespace tenon::seq
