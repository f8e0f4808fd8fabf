//===- tenon/Services/Report/ReportParts.h - Parts shared by several reports -===//

#ifndef TENON_SERVICES_REPORT_REPORTPARTS_H
#define TENON_SERVICES_REPORT_REPORTPARTS_H

#include "tenon/Services/Report/Report.h"

namespace tenon {

/// Returns a short description of the question: `no deadlock`, `safety MUTEX`.
std::string describeQuestion(const Answer &result);

/// Writes a line for each of these steps of a run. If `margins` are given, they replace the step numbers.
void writeSteps(const Run &run, llvm::ArrayRef<Run::Step> steps, const ReportOptions &options, llvm::raw_ostream &os,
                llvm::ArrayRef<std::string> margins = {});

/// A step that a short trace shows.
struct KeptStep {
  size_t position = 0;
  std::string counters; ///< If the step begins a loop iteration, the folded loop counters, as in ` (with i = 1)`.
};

/// Returns the steps of a run's trace or cycle that remain without the bookkeeping steps. If the fault is in the last
/// step of the trace, that step stays. An empty result means that all steps are to be shown as they are. Takes O(steps
/// * waits of the run) time.
std::vector<KeptStep> keptSteps(const Run &run, llvm::ArrayRef<Run::Step> steps);

/// Returns the initial values that a reader of the trace needs: arbitrary ones that the run reads, and others that it
/// uses without showing them.
std::vector<std::string> neededInitialValues(const Run &run);

/// Writes the members that describe the run in a result of docs/schema.json.
void writeCounterexample(llvm::json::OStream &json, const Run &counterexample, bool withFluents);

void writeCoverage(const Coverage &coverage, llvm::raw_ostream &os);
/// Writes the members of the object `coverage` of docs/schema.json.
void writeCoverage(const Coverage &coverage, llvm::StringRef file, llvm::json::OStream &json);

} // namespace tenon

#endif // TENON_SERVICES_REPORT_REPORTPARTS_H
