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

#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FormatVariadic.h"

using namespace llvm;

namespace tenon::seq {

std::vector<MutatedFile> sourceFilesOf(ProgramReader &reader) {
  return reader.builtIn() ? sourceFilesOf(*reader.builtIn()) : sourceFilesIn(reader.diagnostics().sourceManager());
}

ReaderOptions withText(ReaderOptions options, const MutatedFile &file) {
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

static constexpr Work WorkOfTriedGraph = 2000 * WorkPerMillisecond, WorkOfLargerSize = 500 * WorkPerMillisecond;
static constexpr size_t MostLargerSizes = 16;

static const SourceMgr &sourcesOf(ProgramReader &reader) {
  return reader.diagnostics().sourceManager();
}

namespace {

/// The worst verdict of a check, and a description of the goals that have it.
struct CheckResult {
  Verdict verdict = Verdict::Holds;
  std::string sentence = {};
  bool isOnlyRace = false;
};

class FixTrial {
public:
  FixTrial(ProgramReader &faulty, ProgramReader &fixed, const TrialOptions &options, const Budget &budget)
      : faulty(faulty), fixed(fixed), options(options), budget(budget) {}

  MutationReport run();

private:
  std::unique_ptr<ProgramReader> read(ReaderOptions reading) const;
  std::unique_ptr<ProgramReader> readEdited(ProgramReader &version, ArrayRef<Replacement> replacements) const;
  CheckResult check(ProgramReader &version, const Budget &share) const;
  std::optional<std::string> findEasierQuestion(Comparison &facts) const;
  Comparison compareRuns();
  bool hasPassingRunsWith(const NamedConstant &raised) const;
  void checkLargerSizes(Comparison &facts) const;
  MutationReport::Repair describe(const Comparison &facts) const;
  void judge();
  void conclude(Verdict verdict, const Twine &summary) {
    report.verdict = verdict;
    report.summary = summary.str();
  }

  ProgramReader &faulty, &fixed;
  const TrialOptions &options;
  const Budget &budget;
  ThreadSurvey before;
  MutationReport report;
};

} // namespace

/// Reads the program with these options. Returns null if that fails.
std::unique_ptr<ProgramReader> FixTrial::read(ReaderOptions reading) const {
  auto reader = std::make_unique<ProgramReader>(std::move(reading));
  return reader->read(options.files, budget) ? std::move(reader) : nullptr;
}

std::unique_ptr<ProgramReader> FixTrial::readEdited(ProgramReader &version, ArrayRef<Replacement> replacements) const {
  ReaderOptions reading = version.options;
  for (const SourceFile &file : sourceFilesIn(sourcesOf(version))) {
    std::vector<SourceEdit> edits;
    for (const Replacement &one : replacements)
      if (encloses(file.text, one.part))
        edits.push_back({static_cast<size_t>(one.part.begin() - file.text.begin()), one.part.size(), one.text});
    if (!edits.empty())
      reading = withText(std::move(reading), {file.name, applyEdits(file.text, std::move(edits))});
  }
  return read(std::move(reading));
}

CheckResult FixTrial::check(ProgramReader &version, const Budget &share) const {
  std::vector<std::string> violated, unknown;
  bool isOnlyRace = true;
  for (const Answer &answer : checkGoals(version.program(), sourcesOf(version), options.check, share).answers) {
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
std::optional<std::string> FixTrial::findEasierQuestion(Comparison &facts) const {
  for (const SourceFile &file : report.files)
    if (file.name == options.changed.name && file.text != options.changed.text &&
        is_contained(options.testFiles, file.name))
      return "the new text changes " + file.name + ", which is a test";
  if (StringRef lost = findLostAssertion(sourceFilesIn(sourcesOf(faulty)), sourceFilesIn(sourcesOf(fixed)));
      !lost.empty())
    return "the new text changes or drops `" + textOf(SourceSpan::of(lost).range) + "`";
  // Check whether the goals still hold without the changes to the specification. Undo all changes together, since any one of them may be enough to make the goals hold.
  std::vector<Replacement> undoEdits;
  std::vector<std::string> sentences;
  bool changesOnlyAssertions = true;
  for (const SpecificationChange &change : findSpecificationChanges(sourcesOf(faulty), sourcesOf(fixed))) {
    facts.add(Difference::Kind::OtherQuestion, change.sentence);
    if (change.increasesConstant || change.undoEdits.empty())
      continue;
    append_range(undoEdits, change.undoEdits);
    sentences.push_back(change.sentence);
    changesOnlyAssertions &= change.changesAssertion;
  }
  std::unique_ptr<ProgramReader> undone = undoEdits.empty() ? nullptr : readEdited(fixed, undoEdits);
  // If only assertions were restored, ignore a race, since the old assertion may itself be the racing access.
  if (CheckResult result = undone ? check(*undone, budget) : CheckResult();
      result.verdict == Verdict::Violated && !(result.isOnlyRace && changesOnlyAssertions))
    return join(sentences, "; ") + ", and without that " + result.sentence;
  return std::nullopt;
}

/// Compares the runs of the faulty and the fixed version. If Clang read only one of them, the other is read again with Clang, since the built-in reader may see different code.
Comparison FixTrial::compareRuns() {
  ProgramReader *old = &faulty, *now = &fixed;
  std::unique_ptr<ProgramReader> again;
  std::optional<ThreadSurvey> surveyOfAgain;
  if (!faulty.builtIn() != !fixed.builtIn()) {
    ProgramReader *&other = faulty.builtIn() ? old : now;
    ReaderOptions reading = other->options;
    reading.reader = Reader::Clang;
    again = read(std::move(reading));
    if (!(other = again.get()))
      return {{{Difference::Kind::Undecided, "no reader accepts both versions, so their runs were not compared"}}};
  }
  const ThreadOptions &threads = options.check.threads;
  if (old != &faulty)
    surveyOfAgain = surveyVersion(old->program(), sourcesOf(*old), threads, budget);
  ThreadSurvey after = surveyVersion(now->program(), sourcesOf(*now), threads, budget);
  VersionJudge versions({old->program(), sourcesOf(*old), surveyOfAgain ? *surveyOfAgain : before}, threads,
                        WorkOfTriedGraph, budget);
  return versions.compare({now->program(), sourcesOf(*now), after}, budget);
}

/// Returns true if the faulty program has a passing run with this constant incremented. If not, the constant is
/// probably an expected result and not a size.
bool FixTrial::hasPassingRunsWith(const NamedConstant &raised) const {
  std::unique_ptr<ProgramReader> larger = readEdited(faulty, raised.raised());
  Budget share;
  share.inherit(budget);
  share.limitWork(WorkOfLargerSize);
  ProgramEvents events;
  std::optional<ProgramGraph> graph =
      larger ? exploreProgram(larger->program(), sourcesOf(*larger), options.check.threads, events, share)
             : std::nullopt;
  return !graph || passingStatesOf(graph->runs, EndOfPassingProgram)[0];
}

/// Checks the fix again with each size constant incremented, such as `#define THREADS 2` to 3. Only a violation counts against the fix, not a compile error or an undecided check.
void FixTrial::checkLargerSizes(Comparison &facts) const {
  std::vector<NamedConstant> old = namedConstantsIn(sourceFilesIn(sourcesOf(faulty)));
  size_t tried = 0;
  for (const NamedConstant &constant : namedConstantsIn(sourceFilesIn(sourcesOf(fixed)))) {
    auto original = std::ranges::find(old, constant.name, &NamedConstant::name);
    if (original == old.end() || ++tried > MostLargerSizes)
      continue;
    std::unique_ptr<ProgramReader> larger = readEdited(fixed, constant.raised());
    Budget share;
    share.inherit(budget);
    share.limitWork(WorkOfLargerSize);
    if (CheckResult result = larger ? check(*larger, share) : CheckResult();
        result.verdict == Verdict::Violated && hasPassingRunsWith(*original))
      return facts.add(Difference::Kind::LargerSize,
                       formatv("with {0} = {1}, {2}", constant.name, constant.value + 1, result.sentence));
  }
}

static std::string adviceOn(const MissingGoal &goal) {
  switch (goal.kind) {
  case MissingGoal::Kind::Reaches:
    return formatv("if `{0}` has to happen, record that it has, and assert that at the end of a test", goal.event);
  case MissingGoal::Kind::Never:
    return formatv("if `{0}` must not happen, add `assert(!({1}))` behind that store", goal.event, goal.target);
  case MissingGoal::Kind::Eventually:
    return formatv("if `{0}` must not be skipped, assert its effect at the end of `main`", goal.event);
  case MissingGoal::Kind::Order:
    return formatv("if it matters when `{0}` happens, assert there what has to come before it", goal.event);
  }
  llvm_unreachable("all kinds are listed");
}

MutationReport::Repair FixTrial::describe(const Comparison &facts) const {
  Draft draft;
  for (const SourceFile &file : report.files) {
    StringRef text = draft.texts.emplace_back(file.name == options.changed.name ? options.changed.text : file.text);
    for (const ChangedLines &lines : text == file.text ? std::vector<ChangedLines>() : changedLinesOf(file.text, text))
      draft.changes.push_back(
          formatv("{0} (line {1})", lines.description, std::count(file.text.begin(), lines.before.begin(), '\n') + 1));
  }
  Judgement judgement;
  judgement.grounds = {"the goals hold for the new text"};
  if (facts.isVerified())
    judgement.grounds.emplace_back(ClaimOfVerifiedFix);
  judgement.costs = facts.sentences();
  if (facts.missingGoal)
    judgement.costs.push_back(adviceOn(*facts.missingGoal));
  return describePatch(draft, judgement, report.files);
}

void FixTrial::judge() {
  CheckResult result = check(fixed, budget);
  if (result.verdict == Verdict::Violated)
    return conclude(Verdict::Violated, "rejected: in the new text, " + result.sentence);
  Comparison question;
  if (std::optional<std::string> reason = findEasierQuestion(question)) {
    if (!options.allowsTrivial)
      return conclude(Verdict::Violated, "rejected: " + *reason + optionAdvice(" (--allow-trivial takes it)"));
    question.add(Difference::Kind::OtherQuestion, *reason);
  }
  if (result.verdict == Verdict::Unknown)
    return conclude(Verdict::Unknown, "undecided: in the new text, " + result.sentence);
  Comparison facts = compareRuns();
  for (Difference &difference : question.differences)
    facts.add(difference.kind, std::move(difference.sentence));
  if (facts.isVerified())
    checkLargerSizes(facts);
  // Report an exhausted budget, since an interrupted comparison would otherwise look like one without differences.
  if (Budget::Limit limit = budget.exceeded(); limit != Budget::Limit::None)
    facts.add(Difference::Kind::Undecided, "the comparison is not complete: " + budget.describe(limit));
  MutationReport::Repair repair = describe(facts);
  if (!facts.isVerified() && !options.allowsGuess && !options.allowsTrivial) {
    append_range(report.notes, repair.costs);
    return conclude(Verdict::Violated, "rejected: the goals hold, but the new text needs review");
  }
  report.repairs = {std::move(repair)};
  if (facts.isVerified())
    conclude(Verdict::Holds, ", verified");
  else if (options.allowsTrivial)
    conclude(Verdict::Holds, ": the goals hold, so the new text is taken without review");
  else
    conclude(Verdict::Unknown, " needs review: the goals hold, but the behavior may differ");
}

MutationReport FixTrial::run() {
  Stopwatch watch;
  const Program &program = faulty.program();
  report.isSynchronization = true;
  report.files = sourceFilesOf(faulty);
  report.system = program.functions[program.entry].name;
  before = surveyVersion(program, sourcesOf(faulty), options.check.threads, budget);
  report.notes = describeSymptoms(before, sourcesOf(faulty));
  if (!faulty.builtIn())
    report.notes.insert(report.notes.begin(), faulty.note());
  // Tell the user if the fixed version was read differently, as when a compilation database adds other files for it.
  if (!fixed.builtIn() && !fixed.isClangByDefault() && fixed.note() != faulty.note())
    report.notes.push_back("the new text is " + fixed.note());
  judge();
  report.statistics.seconds = watch.seconds();
  return std::move(report);
}

} // namespace sync

MutationReport tryFix(ProgramReader &faulty, ProgramReader &fixed, const TrialOptions &options, const Budget &budget) {
  return sync::FixTrial(faulty, fixed, options, budget).run();
}

} // namespace tenon::seq
