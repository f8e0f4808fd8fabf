//===- SyncRepair.cpp - Repairing synchronization in C --------------------===//

#include "PatchSearch.h"

#include "tenon/C/Repair/RepairedText.h"
#include "tenon/Support/Advice.h"
#include "tenon/Support/Plural.h"
#include "tenon/Support/Stopwatch.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon::seq {

static void searchPatches(const sync::CodeOutline &outline, const ThreadSurvey &survey,
                          const SyncRepairOptions &options, const Budget &budget, MutationReport &report) {
  sync::PatchSearch search(outline, survey, options, budget);
  std::vector<sync::PatchSearch::FoundPatch> patches = search.run();
  report.statistics = search.statistics;
  for (const sync::PatchSearch::FoundPatch &patch : patches)
    report.repairs.push_back(describePatch(patch.patch, patch.judgement, outline.files));
  bool isLate = budget.exceeded() != Budget::Limit::None;
  std::string tried = countWithNoun(search.statistics.candidates, "candidate");
  if (!search.rejectionReason.empty())
    tried += "; one meets the goals, but " + search.rejectionReason + optionAdvice(" (--allow-trivial takes it)");
  if (patches.empty()) {
    report.verdict = isLate ? Verdict::Unknown : Verdict::Violated;
    report.summary = "no repair of the synchronization found among " + tried;
    if (search.hasGivenUp && !isLate)
      report.summary += optionAdvice("; with --timeout the search goes on");
  } else if (patches.front().judgement.patchStatus == sync::Judgement::PatchStatus::PartlyRepaired) {
    report.verdict = Verdict::Violated;
    report.summary = ", only in part; no patch for the rest was found among " + tried;
  } else if (patches.front().judgement.patchStatus == sync::Judgement::PatchStatus::Unproved) {
    report.summary = ", not proved; 'tenon check' on the new text says what is in the way";
  } else {
    report.verdict = Verdict::Holds;
    report.summary = "; there may be others";
  }
}

static void reportNoFaultFound(const ThreadSurvey &survey, MutationReport &report) {
  report.isComplete = survey.provesAllGoals();
  report.verdict = survey.provesAllGoals() ? Verdict::Holds : Verdict::Unknown;
  report.summary = survey.provesAllGoals() ? "all three goals hold: nothing to repair"
                                           : "no violation was found, but not all runs could be followed";
  if (!survey.stuckLocations.empty())
    report.notes.push_back("a thread can get stuck, for which no patch is searched" +
                           std::string(optionAdvice("; `tenon check` shows the run")));
}

MutationReport repairSynchronization(const Program &program, const SourceMgr &sources, const CFrontend *trees,
                                     const SyncRepairOptions &options, const Budget &budget) {
  Stopwatch watch;
  MutationReport report;
  report.isSynchronizationRepair = true;
  report.files = trees ? sourceFilesOf(*trees) : sourceFilesIn(sources);
  report.system = program.functions[program.entry].name;
  ThreadSurvey survey = sync::surveyVersion(program, sources, options.checkOptions, budget);
  report.notes = sync::describeSymptoms(survey, sources);
  if (survey.symptoms.empty()) {
    reportNoFaultFound(survey, report);
  } else if (trees) {
    searchPatches(sync::CodeOutline(*trees), survey, options, budget, report);
  } else {
    report.verdict = Verdict::Violated;
    report.summary =
        "no patch was searched, since patches need the built-in reader" +
        std::string(optionAdvice(", which takes files of C with -I and -D but no database; --try judges your own fix"));
  }
  if (Budget::Limit limit = budget.exceeded(); limit != Budget::Limit::None && !report.isComplete)
    report.summary += "; " + budget.describe(limit);
  report.statistics.seconds = watch.seconds();
  return report;
}

MutationReport repairSynchronization(const CFrontend &frontend, const SyncRepairOptions &options,
                                     const Budget &budget) {
  return repairSynchronization(frontend.program(), frontend.sourceManager(), &frontend, options, budget);
}

std::vector<MutatedFile> sourceFilesIn(const SourceMgr &sources) {
  std::vector<MutatedFile> files;
  for (unsigned id = 1; id <= sources.getNumBuffers(); ++id)
    if (const MemoryBuffer &buffer = *sources.getMemoryBuffer(id);
        !is_contained(map_range(files, std::mem_fn(&MutatedFile::name)), buffer.getBufferIdentifier()))
      files.push_back({buffer.getBufferIdentifier().str(), buffer.getBuffer()});
  return files;
}

} // namespace tenon::seq
