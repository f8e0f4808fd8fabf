//===- tenon/Services/Report/ReportParts.h - Parts shared by several reports -===//

#ifndef TENON_SERVICES_REPORT_REPORTPARTS_H
#define TENON_SERVICES_REPORT_REPORTPARTS_H

#include "tenon/Services/Report/Report.h"

namespace tenon {

/// Returns a short description of the question: `no deadlock`, `safety MUTEX`.
std::string describeQuestion(const Answer &result);

/// Writes a line for each of these steps of a run. If `margins` is not empty, `margins[i]` is printed in place of the
/// number of step i.
void writeSteps(const Run &run, llvm::ArrayRef<Run::Step> steps, const ReportOptions &options, llvm::raw_ostream &os,
                llvm::ArrayRef<std::string> margins = {});

/// A step that is still shown when a trace is abbreviated.
struct ShownStep {
  size_t position = 0;
  std::string loopCountersText; ///< If the step begins a loop iteration, the loop counters that omitted steps have
                                ///< changed, as in ` (with i = 1)`.
};

/// Abbreviates a run's trace or cycle by dropping bookkeeping steps, such as thread starts and loop counter updates.
/// The last step is kept if it is the fault. An empty result means that all steps should be shown. The time is
/// proportional to the number of steps times `run.waits.size()`.
std::vector<ShownStep> stepsOfAbbreviatedTrace(const Run &run, llvm::ArrayRef<Run::Step> steps);

/// Returns the initial values that someone needs to follow the printed trace, as texts like `x = 3`. These are the
/// nondeterministic or non-default values that the run reads, and those that it uses without showing them.
std::vector<std::string> neededInitialValues(const Run &run);

/// Writes the JSON members that describe a counterexample, such as `trace` and `cycle` (docs/schema.json).
void writeCounterexample(llvm::json::OStream &json, const Run &counterexample, bool withFluents);

void writeCoverage(const Coverage &coverage, llvm::raw_ostream &os);
/// Writes the members of the object `coverage` of docs/schema.json.
void writeCoverage(const Coverage &coverage, llvm::StringRef file, llvm::json::OStream &json);

} // namespace tenon

#endif // TENON_SERVICES_REPORT_REPORTPARTS_H
