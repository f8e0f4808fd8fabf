//===- RepairReport.cpp - Reports on repairs of C programs ----------------===//

#include "tenon/C/Repair/RepairReport.h"

#include "tenon/Core/Solver/Smt.h"
#include "tenon/Repair/Edits/FileDiff.h"
#include "tenon/Support/Plural.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

using seq::MutationRepairResult;
using RepairVerdict = MutationRepairResult::Verdict;

/// Describes the changes of a refuted candidate in one line.
static std::string describeChanges(const seq::Program &program, ArrayRef<seq::Mutation> mutations,
                                   const seq::Patch &patch, ArrayRef<seq::SourceFile> files) {
  std::vector<std::string> changes;
  for (size_t mutation : patch) {
    std::string &change = changes.emplace_back("?");
    auto line = seq::lineOf(program.expr(mutations[mutation].site).source.range.Start, files);
    if (!line)
      continue;
    std::string after = applyRepair(program, mutations, {{mutation}, std::vector(mutations.size(), seq::Number(0))},
                                    files)[line->first];
    StringRef rest = after;
    for (unsigned i = 1; i < line->second; ++i)
      rest = rest.split('\n').second;
    change = std::to_string(line->second) + ": " + rest.split('\n').first.trim().str();
    if (mutations[mutation].kind == seq::Mutation::Kind::Unknown)
      change += " (or any other number)";
  }
  return patch.empty() ? "the program" : join(changes, "; ");
}

std::string diffOfProgram(ArrayRef<seq::SourceFile> files, ArrayRef<std::string> texts) {
  std::vector<FileChange> changes;
  for (auto [file, text] : zip(files, texts))
    changes.push_back({file.name, file.text, text});
  return diffOfFiles(changes);
}

MutationReport reportOf(const seq::Program &program, const MutationRepairResult &result,
                        ArrayRef<seq::SourceFile> files, const seq::MutationRepairOptions &options,
                        const Budget &budget) {
  MutationReport report;
  report.files = files;
  report.system = program.functions[program.entry].name;
  bool failsBeyondBound = result.verdict == RepairVerdict::Correct && result.failure.isError();
  if (result.verdict != RepairVerdict::Unknown && !failsBeyondBound)
    report.verdict = result.verdict == RepairVerdict::None ? Verdict::Violated : Verdict::Holds;
  report.isComplete = result.isComplete;
  report.maxFullySearchedSize = result.exhaustedSize;
  report.statistics = result.statistics;
  auto placesOf = [&](const auto &units) {
    std::vector<std::string> places;
    for (seq::UnitId unit : units)
      if (auto line = seq::lineOf(program.repairUnits[unit].range.Start, files))
        addPlace(places, files[line->first].name, line->second);
    return places;
  };
  for (const seq::ProgramRepair &repair : result.repairs) {
    std::vector<std::string> texts =
        repair.written.texts.empty() ? applyRepair(program, result.mutations, repair, files) : repair.written.texts;
    std::string diff = diffOfProgram(files, texts);
    auto places = placesOf(map_range(repair.patch, [&](size_t mutation) { return result.mutations[mutation].unit; }));
    report.repairs.push_back(
        {repair.patch.size(), repair.keptRunCount, repair.runs, repair.written.cut, texts.front(), diff, places, {}});
  }
  for (const seq::Refutation &one : result.refutations)
    report.refutedCandidates.push_back(
        {describeChanges(program, result.mutations, one.patch, files), placesOf(one.locations)});
  report.referenceFunctions = result.references;
  if (!result.references.empty() && result.verdict != RepairVerdict::Correct)
    report.notes.push_back("left alone as the reference: " + join(result.references, ", ") +
                           " (--mutate lets a function change)");
  if (result.verdict == RepairVerdict::None && result.failure.isUndefined() && options.checkUndefined)
    report.notes.push_back("the program has undefined behavior: " + result.failure.what +
                           " (--undefined=ignore looks at assertions only)");
  if (result.verdict == RepairVerdict::None && result.hasCuts)
    report.notes.push_back("a repair that enters a loop more than " + countWithNoun(options.bound, "time") +
                           " may need a higher --unwind");
  if (result.hasCuts && report.verdict == Verdict::Holds)
    report.summary = " where loops are entered at most " + std::to_string(options.bound) + " times";
  if (failsBeyondBound)
    report.summary = "no repair found: the program fails, but only where a loop or recursion is entered more than " +
                     countWithNoun(options.bound, "time") + "; --unwind raises the bound";
  else if (result.verdict == RepairVerdict::Correct)
    report.summary = "no assertion fails" + report.summary + ": nothing to repair";
  else if (program.firstFloatingPointUse.isValid())
    report.summary = "a program with floating point numbers is only repaired with --tests";
  else if (result.lacksFormula)
    report.summary = "no formula expresses what this program does with pointers, jumps or its library, so it is only "
                     "repaired with --tests";
  else if (!hasSolver() && result.verdict == RepairVerdict::Unknown)
    report.summary = needsSolver();
  else
    report.summary +=
        describeOtherRepairs(report, options, result.limit == Budget::Limit::None ? "" : budget.describe(result.limit));
  return report;
}

MutationReport reportOf(const seq::Program &program, const seq::TestRepairResult &result,
                        ArrayRef<seq::SourceFile> files, const Budget &budget) {
  MutationReport report;
  report.files = files;
  report.system = program.functions[program.entry].name;
  report.statistics = result.statistics;
  report.testCount = result.givenTestCount;
  report.failingTestCount = result.failingTestCount;
  for (const seq::TestRepairResult::Repair &repair : result.repairs) {
    MutationReport::Repair &shown = report.repairs.emplace_back();
    shown.changeCount = repair.editedLines.size();
    shown.keptRunCount = shown.passingRunCount = result.givenTestCount - result.failingTestCount;
    shown.source = repair.fileTexts.front();
    shown.diff = diffOfProgram(files, repair.fileTexts);
    for (auto [file, line] : repair.editedLines)
      addPlace(shown.changedLocations, files[file].name, line);
  }
  report.notes = result.remarks;
  bool isLate = result.exceededLimit != Budget::Limit::None;
  report.isComplete = !result.failingTestCount && !result.differingInputCount && !isLate;
  if (report.isComplete || !result.repairs.empty())
    report.verdict = Verdict::Holds;
  else if (!isLate && result.failingTestCount + result.differingInputCount > result.unfinishedRunCount)
    report.verdict = Verdict::Violated;
  std::string agreement = "agrees with the reference on " + countWithNoun(result.generatedInputCount, "varied input");
  report.summary =
      report.isComplete ? "the program passes " + countWithNoun(result.givenTestCount, "test") +
                              (result.generatedInputCount ? " and " + agreement : "") + ": nothing to repair"
      : result.repairs.empty()
          ? "no repair found"
          : (result.generatedInputCount ? (result.repairs.size() > 1 ? ", each of which " : ", which ") + agreement
                                        : "") +
                "; there may be others";
  if (isLate)
    report.summary += "; " + budget.describe(result.exceededLimit);
  return report;
}

} // namespace tenon
