//===- MutationReport.cpp - Repairs by mutation ---------------------------===//

#include "tenon/Repair/Selection/MutationReport.h"

#include "ReportedRuns.h"

#include "tenon/Repair/Edits/FileDiff.h"
#include "tenon/Repair/Selection/ComponentMutation.h"
#include "tenon/Support/Advice.h"
#include "tenon/Support/Plural.h"
#include "tenon/Support/Stopwatch.h"

#include "llvm/Support/FormatVariadic.h"

using namespace llvm;

namespace tenon {

void addPlace(std::vector<std::string> &places, StringRef file, unsigned line) {
  if (std::string place = (file + ":" + Twine(line)).str(); !is_contained(places, place))
    places.push_back(place);
}

std::string describeOtherRepairs(const MutationReport &report, const MutationSearchOptions &options,
                                 const std::string &limit) {
  bool isNone = report.repairs.empty();
  if (report.isComplete)
    return isNone ? "no repair: there is none of any size" : "; there are no others of any size";
  if (!isNone && report.repairs.size() == options.maxRepairs)
    return "; there may be others";
  std::string text = isNone ? "no repair found" : "; others are possible";
  if (report.maxFullySearchedSize)
    text = formatv(isNone ? "no repair with at most {0}" : "; there are no others with at most {0}",
                   countWithNoun(report.maxFullySearchedSize, "change"));
  if (!limit.empty())
    text += "; " + limit;
  if (report.statistics.undecidedCount)
    text += "; " + countWithNoun(report.statistics.undecidedCount, "candidate") + " undecided";
  if (report.statistics.inexpressibleRepairs)
    text += "; " + countWithNoun(report.statistics.inexpressibleRepairs, "other") +
            " cannot be written where it would have to stand";
  if (report.statistics.failingBeyondBoundCount)
    text += "; " + countWithNoun(report.statistics.failingBeyondBoundCount, "candidate") +
            " would fail or not end beyond the bound";
  if (report.statistics.assertionSkippingCount)
    text += "; " + countWithNoun(report.statistics.assertionSkippingCount, "candidate") +
            " would make an assertion unreachable";
  if (report.unacceptableCount && isNone)
    text += "; " + countWithNoun(report.unacceptableCount, "candidate") + " would cost too much" +
            optionAdvice(" (--allow-trivial takes the best)");
  return text;
}

Expected<MutationReport> reportMutations(StringRef text, StringRef file, const RepairQuestion &question,
                                         const RepairSettings &settings, const MutationSearchOptions &options,
                                         const Budget &budget) {
  Stopwatch watch;
  Expected<RepairSearchResult> found = searchMutations(text, file, question, settings, options, budget);
  if (!found)
    return found.takeError();
  countPassingRuns(found->repairs, text, file, question, settings, budget);
  MutationReport report;
  report.files = {{file.str(), text}};
  report.system = question.system;
  report.property = question.goalText();
  report.component = !found->repairs.empty()                  ? found->repairs.front().changes.front().definition
                     : found->editableDefinitions.size() == 1 ? found->editableDefinitions.front()
                                                              : question.system;
  report.unacceptableCount = found->unacceptableCount;
  report.maxFullySearchedSize =
      found->hasTriedAllSingleEdits && (!options.maxRepairs || found->repairs.size() < options.maxRepairs) ? 1 : 0;
  if (options.explainsRefutations && found->hasTriedAllSingleEdits && !found->suspectLines.empty()) {
    report.refutedCandidates.push_back({report.component, {}});
    for (unsigned line : found->suspectLines)
      addPlace(report.refutedCandidates.back().suspectLocations, file, line);
  }
  for (const FoundRepair &repair : found->repairs) {
    auto whole = [](double runs) { return static_cast<size_t>(std::min(runs, 1e18)); };
    report.repairs.push_back({repair.changes.size(),
                              whole(repair.runCounts.keptRunCount),
                              whole(repair.runCounts.keptRunCount + repair.runCounts.lostRunCount),
                              "",
                              repair.text,
                              diffOfFiles(FileChange{file, text, repair.text}),
                              {},
                              repair.drawbacks});
    for (const FoundRepair::Change &change : repair.changes)
      addPlace(report.repairs.back().changedLocations, file, change.line);
  }
  MutationStatistics &statistics = report.statistics;
  statistics.mutableUnitCount = found->editableDefinitions.size();
  statistics.mutations = statistics.candidates = found->candidateCount;
  statistics.refutedByRuns = found->refutedCount;
  statistics.solverCalls = found->proofAttemptCount;
  statistics.undecidedCount = found->undecidedCount;
  statistics.seconds = statistics.secondsToFirstRepair = watch.seconds();
  std::string limit = found->originalAnswer.verdict == Verdict::Unknown ? found->originalAnswer.reason : "";
  if (budget.exceeded() != Budget::Limit::None)
    limit = budget.describe(budget.exceeded());
  report.isComplete = found->originalAnswer.verdict == Verdict::Holds;
  if (report.isComplete || !report.repairs.empty())
    report.verdict = Verdict::Holds;
  else if (limit.empty() && !found->undecidedCount)
    report.verdict = found->originalAnswer.verdict;
  report.summary =
      report.isComplete ? question.statement() + ": nothing to repair" : describeOtherRepairs(report, options, limit);
  return report;
}

} // namespace tenon
