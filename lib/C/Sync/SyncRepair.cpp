//===- SyncRepair.cpp - Patches for threads -------------------------------===//

#include "PatchSearch.h"

#include "tenon/C/Repair/RepairReport.h"
#include "tenon/Support/Advice.h"
#include "tenon/Support/Plural.h"
#include "tenon/Support/Stopwatch.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon::seq {

static constexpr Work WorkForAllSymptoms = 500 * WorkPerMillisecond;

static void searchPatches(const sync::CodeOutline &outline, const ThreadSurvey &survey, const SyncOptions &options,
                          const Budget &budget, MutationReport &report) {
  sync::PatchSearch search(outline, survey, options, budget);
  std::vector<sync::PatchSearch::Found> patches = search.run();
  report.statistics = search.statistics;
  for (const sync::PatchSearch::Found &patch : patches)
    report.repairs.push_back(describePatch(patch.draft, patch.judgement, outline.files));
  bool isLate = budget.exceeded() != Budget::Limit::None;
  std::string tried = countOf(search.statistics.candidates, "candidate");
  if (!search.refusal.empty())
    tried += "; one meets the goals, but " + search.refusal + optionAdvice(" (--allow-trivial takes it)");
  if (patches.empty()) {
    report.verdict = isLate ? Verdict::Unknown : Verdict::Violated;
    report.summary = "no repair of the synchronization found among " + tried;
    if (search.hasGivenUp && !isLate)
      report.summary += optionAdvice("; with --timeout the search goes on");
  } else if (patches.front().judgement.standing == sync::Judgement::Standing::Partial) {
    report.verdict = Verdict::Violated;
    report.summary = ", only in part; no patch for the rest was found among " + tried;
  } else if (patches.front().judgement.standing == sync::Judgement::Standing::Unproved) {
    report.summary = ", not proved; 'tenon check' on the new text says what is in the way";
  } else {
    report.verdict = Verdict::Holds;
    report.summary = "; there may be others";
  }
}

static void judgeGivenText(StringRef text, const sync::CodeOutline &outline, const ThreadSurvey &survey,
                           const SyncOptions &options, const Budget &budget, MutationReport &report) {
  using Standing = sync::Judgement::Standing;
  sync::Draft draft{{}, {"take the given text"}};
  bool isChanged = false;
  for (const SourceFile &file : outline.files) {
    draft.texts.emplace_back(file.name == options.changedFile ? text : file.text);
    isChanged |= draft.texts.back() != file.text;
  }
  sync::PatchJudge judge(outline, survey, options);
  std::unique_ptr<CFrontend> read = judge.reread(draft);
  sync::Judgement judgement;
  if (isChanged && is_contained(options.testFiles, options.changedFile))
    judgement.costs = {"the new text changes " + options.changedFile + ", which is a test"};
  else if (!read || !read->program().hasThreads)
    judgement.costs = {"in the place of the old text, the new one is no program with threads"};
  else
    judgement = judge.judge(sync::CodeOutline(*read), WorkForAllSymptoms, budget);
  if (judgement.isTrivial && !options.allowsTrivial) {
    report.verdict = Verdict::Violated;
    report.summary = "no repair: " + join(judgement.costs, "; ");
    if (judgement.standing == Standing::Repaired)
      report.summary += optionAdvice(" (--allow-trivial takes it)");
  } else if (judgement.standing == Standing::Repaired) {
    report.repairs = {describePatch(draft, judgement, outline.files)};
    report.verdict = Verdict::Holds;
  } else if (judgement.standing == Standing::Unproved) {
    report.summary = join(judgement.costs, "; ");
  } else {
    report.verdict = Verdict::Violated;
    report.summary = "no repair: " + join(judgement.costs, "; ");
  }
}

MutationReport repairSynchronization(const CFrontend &frontend, const SyncOptions &options, const Budget &budget) {
  Stopwatch watch;
  sync::CodeOutline outline(frontend);
  MutationReport report;
  report.isSynchronization = true;
  report.files = outline.files;
  report.system = outline.program.functions[outline.program.entry].name;
  ThreadOptions check = options.check;
  check.workAfterFinding = WorkForAllSymptoms;
  ThreadSurvey survey = surveyThreads(outline.program, frontend.sourceManager(), check, budget);
  report.notes = sync::describeSymptoms(survey, frontend.sourceManager());
  if (options.tried) {
    judgeGivenText(*options.tried, outline, survey, options, budget, report);
  } else if (!survey.symptoms.empty()) {
    searchPatches(outline, survey, options, budget, report);
  } else {
    sync::describeSoundProgram(survey, report);
  }
  if (Budget::Limit limit = budget.exceeded(); limit != Budget::Limit::None && !report.isComplete)
    report.summary += "; " + budget.describe(limit);
  report.statistics.seconds = watch.seconds();
  return report;
}

} // namespace tenon::seq
