//===- MutationOutput.cpp - Output of repairs by mutation -----------------===//

#include "tenon/Services/Report/MutationOutput.h"

#include "tenon/Repair/Edits/FileDiff.h"
#include "tenon/Support/FileEncoding.h"

#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FormatVariadic.h"
#include "llvm/Support/JSON.h"

using namespace llvm;

namespace tenon {

/// Returns the summary line. `isFirst` means that only the first repair is shown.
static std::string summary(const MutationReport &report, bool isFirst = false) {
  size_t repairs = report.repairs.size();
  return (repairs ? countWithNoun(repairs, "repair") : "") + (isFirst && repairs > 1 ? ", the first as a diff" : "") +
         report.summary;
}

/// Writes which component is repaired for which property, the notes, and any refuted candidates that the report lists.
static void writeHeading(const MutationReport &report, bool isQuiet, raw_ostream &os) {
  if (report.isComponentRepair() && !isQuiet)
    os << report.system << "  repair " << report.component << " for " << report.property << "  "
       << (report.isVacuous ? "vacuous" : verdictName(report.verdict)) << '\n';
  if (!isQuiet)
    for (const std::string &note : report.notes)
      os << note << '\n';
  for (const MutationReport::RefutedCandidate &refuted : report.refutedCandidates)
    os << "refuted: " << refuted.changes << "\n  "
       << (refuted.suspectLocations.empty() ? "no place that may change affects the failure"
                                            : "must change one of " + join(refuted.suspectLocations, ", "))
       << '\n';
}

/// Writes a title such as `repair 1: 2 changes, 68 of 68 passing runs as before`, and the repair's changes and costs.
static void writeTitle(size_t number, const MutationReport &report, raw_ostream &os) {
  const MutationReport::Repair &repair = report.repairs[number - 1];
  os << "repair " << number << ": " << countWithNoun(repair.changeCount, "change");
  if (report.isSynchronizationRepair)
    os << '\n';
  else if (report.testCount)
    os << ", passes all tests\n";
  else
    os << ", " << repair.keptRunCount << " of " << countWithNoun(repair.passingRunCount, "passing run") << " as before"
       << (repair.loopBoundNote.empty() ? "" : "; " + repair.loopBoundNote) << '\n';
  for (const std::string &change : repair.changes)
    os << "  " << change << '\n';
  for (const std::string &ground : repair.justification)
    os << "  checked: " << ground << '\n';
  for (const std::string &cost : repair.drawbacks)
    os << "  but: " << cost << '\n';
}

static void writeStatistics(const MutationReport &report, raw_ostream &os) {
  const MutationStatistics &statistics = report.statistics;
  if (report.isSynchronizationRepair) {
    os << formatv("{0} edits proposed, {1} candidates checked; {2:F2} s\n", statistics.mutations, statistics.candidates,
                  statistics.seconds);
    return;
  }
  if (report.isComponentRepair() || report.testCount) {
    os << formatv("{0} candidates, {1} refuted by known runs, {2} checks; {3:F2} s\n", statistics.candidates,
                  statistics.refutedByRuns, statistics.solverCalls, statistics.seconds);
    return;
  }
  os << formatv("{0} units, {1} mutations, {2} constraints; {3} candidates, {4} refuted by known inputs, {5} calls of "
                "Z3, {6} for constants; {7:F2} s to the first, {8:F2} s in all\n",
                statistics.mutableUnitCount, statistics.mutations, statistics.constraintCount, statistics.candidates,
                statistics.refutedByRuns, statistics.solverCalls, statistics.constantSynthesisCalls,
                statistics.secondsToFirstRepair, statistics.seconds);
}

void writeText(const MutationReport &report, const ReportOptions &options, raw_ostream &os) {
  writeHeading(report, options.quiet, os);
  for (auto [i, repair] : enumerate(report.repairs)) {
    writeTitle(i + 1, report, os);
    os << repair.diff;
  }
  if (!options.quiet || report.repairs.empty())
    os << summary(report) << warningSuffix(options) << '\n';
  if (options.verbose)
    writeStatistics(report, os);
}

void writeFirstRepairWithoutDiff(const MutationReport &report, const ReportOptions &options, raw_ostream &os) {
  const std::vector<MutationReport::Repair> &repairs = report.repairs;
  writeHeading(report, options.quiet, os);
  if (!options.quiet && !repairs.empty())
    writeTitle(1, report, os);
  if (!options.quiet || repairs.empty())
    os << summary(report, /*isFirst=*/true) << warningSuffix(options) << '\n';
  if (options.verbose)
    writeStatistics(report, os);
}

static void writeResult(json::OStream &json, const MutationReport &report) {
  json.attribute("kind", "repair");
  json.attribute("system", report.system);
  json.attribute("property", report.isComponentRepair() ? json::Value(report.property) : nullptr);
  json.attribute("method", report.isSynchronizationRepair ? "synchronization" : "mutation");
  if (report.isComponentRepair()) {
    json.attribute("component", report.component);
    json.attribute("trivial_candidates", static_cast<int64_t>(report.unacceptableCount));
  }
  json.attribute("verdict", verdictName(report.verdict));
  json.attribute("as_wanted", report.verdict == Verdict::Holds && !report.isVacuous);
  if (report.isVacuous)
    json.attribute("vacuous", true);
  json.attribute("reason", summary(report));
  if (report.testCount) {
    json.attribute("tests", static_cast<int64_t>(report.testCount));
    json.attribute("failing_tests", static_cast<int64_t>(report.failingTestCount));
  }
  if (!report.notes.empty())
    writeStringArray(json, "remarks", report.notes);
  if (!report.referenceFunctions.empty())
    writeStringArray(json, "references", report.referenceFunctions);
  json.attribute("complete", report.isComplete);
  json.attribute("finished_size", static_cast<int64_t>(report.maxFullySearchedSize));
  writeObjects(json, "repairs", report.repairs, [&](const MutationReport::Repair &repair) {
    json.attribute("size", static_cast<int64_t>(repair.changeCount));
    json.attribute("same_runs", static_cast<int64_t>(repair.keptRunCount));
    json.attribute("runs", static_cast<int64_t>(repair.passingRunCount));
    if (!repair.loopBoundNote.empty())
      json.attribute("cut", toValidUtf8(repair.loopBoundNote));
    writeStringArray(json, "places", repair.changedLocations);
    if (report.isSynchronizationRepair) {
      writeStringArray(json, "changes", repair.changes);
      writeStringArray(json, "grounds", repair.justification);
    }
    if (report.isComponentRepair() || report.isSynchronizationRepair)
      writeStringArray(json, "costs", repair.drawbacks);
    json.attribute("diff", toValidUtf8(repair.diff));
  });
  if (report.refutedCandidates.empty())
    return;
  writeObjects(json, "refuted", report.refutedCandidates, [&](const MutationReport::RefutedCandidate &refuted) {
    json.attribute("changes", toValidUtf8(refuted.changes));
    writeStringArray(json, "must_change_one_of", refuted.suspectLocations);
  });
}

void writeJson(const MutationReport &report, json::OStream &json) {
  json.object([&] { writeResult(json, report); });
}

static void writeStatistics(json::OStream &json, const MutationStatistics &statistics) {
  auto number = [&](StringRef key, size_t value) { json.attribute(key, static_cast<int64_t>(value)); };
  json.attribute("seconds", statistics.seconds);
  json.attribute("seconds_to_first", statistics.secondsToFirstRepair);
  number("units", statistics.mutableUnitCount);
  number("mutations", statistics.mutations);
  number("candidates", statistics.candidates);
  number("refuted_by_runs", statistics.refutedByRuns);
  number("solver_calls", statistics.solverCalls);
}

void writeJson(ArrayRef<MutationReport> reports, ArrayRef<PlacedDiagnostic> diagnostics, double seconds,
               raw_ostream &os) {
  writeDocument(os, [&](json::OStream &json) {
    std::vector<std::string> names;
    for (const MutatedFile &file : reports.front().files)
      names.push_back(file.name);
    json.attribute("file", toValidUtf8(join(names, " ")));
    writeObjects(json, "results", reports, [&](const MutationReport &report) { writeResult(json, report); });
    writeDiagnostics(diagnostics, json);
    json.attributeObject("run", [&] {
      json.attribute("seconds", seconds);
      json.attribute("memory_bytes", static_cast<int64_t>(Budget::peakResidentBytes()));
      writeObjects(json, "results", reports,
                   [&](const MutationReport &report) { writeStatistics(json, report.statistics); });
    });
  });
}

} // namespace tenon
