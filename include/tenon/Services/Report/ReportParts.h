//===- tenon/Services/Report/ReportParts.h - What several reports have ----===//

#ifndef TENON_SERVICES_REPORT_REPORTPARTS_H
#define TENON_SERVICES_REPORT_REPORTPARTS_H

#include "tenon/Services/Report/Report.h"

namespace tenon {

/// What was asked, in a few words: `no deadlock`, `safety MUTEX`.
std::string describeQuestion(const Answer &result);

/// Writes a line for each of these steps of a run. If there are `margins`, they stand in the place of the numbers.
void writeSteps(const Run &run, llvm::ArrayRef<Run::Step> steps, const ReportOptions &options, llvm::raw_ostream &os,
                llvm::ArrayRef<std::string> margins = {});

/// A step that a short trace shows.
struct KeptStep {
  size_t position = 0;
  std::string counters; ///< If it begins a round of a loop, this tells the folded counters, as in ` (with i = 1)`.
};

/// What remains of the trace or the cycle of a run without its bookkeeping. If the fault is in the last step of the
/// trace, that one stays. The result is empty if the steps are to be shown as they are. The time is that of comparing
/// each step with each wait of the run.
std::vector<KeptStep> keptSteps(const Run &run, llvm::ArrayRef<Run::Step> steps);

/// The initial values that a reader of the trace needs: arbitrary ones that the run reads, and others that it uses
/// without showing them.
std::vector<std::string> neededInitialValues(const Run &run);

/// Writes the members that a result of docs/schema.json has for its run.
void writeCounterexample(llvm::json::OStream &json, const Run &counterexample, bool withFluents);

void writeCoverage(const Coverage &coverage, llvm::raw_ostream &os);
/// Writes the members of the object `coverage` of docs/schema.json.
void writeCoverage(const Coverage &coverage, llvm::StringRef file, llvm::json::OStream &json);

} // namespace tenon

#endif // TENON_SERVICES_REPORT_REPORTPARTS_H
