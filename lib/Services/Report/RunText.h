//===- RunText.h - Counterexamples as text --------------------------------===//

#ifndef TENON_LIB_SERVICES_REPORT_RUNTEXT_H
#define TENON_LIB_SERVICES_REPORT_RUNTEXT_H

#include "tenon/Services/Report/Report.h"

#include <set>

namespace tenon {

/// Writes the counterexamples of one file, each as a description of the fault followed by the trace. If an earlier
/// counterexample has shown the same fault, only a reference to it is written, unless the report is verbose.
class RunWriter {
public:
  RunWriter(const ReportOptions &options, llvm::raw_ostream &os) : options(options), os(os) {}

  /// Writes a result's counterexample, which must exist. The result must outlive this writer.
  void writeCounterexample(const Answer &result);
  /// Writes a run other than the goal's own counterexample, such as one that violates a premise of a proof by
  /// contracts.
  void writeOtherRun(const Run &run, llvm::StringRef title) { writeRun(run, title, /*isAboutEnd=*/false); }

private:
  /// A fault that has been shown: a failed statement, or the places at which threads are stuck.
  struct ShownFault {
    const Answer *result;
    std::set<std::string> faultKeys;
  };

  void writeTerminalSets(const Answer &result);
  void writeRunOrBackReference(const Run &run, const Answer &result, llvm::StringRef title, bool isAboutEnd);
  const Answer *findResultWithSameFault(const Run &run, const Answer &result, bool isAboutEnd);
  void writeRun(const Run &run, llvm::StringRef title, bool isAboutEnd);
  void writeTrace(const Run &run, llvm::StringRef title);
  void writeFault(const Run &run, bool isAboutEnd);
  void writeSentences(llvm::ArrayRef<std::string> lines);

  const ReportOptions &options;
  llvm::raw_ostream &os;
  std::vector<ShownFault> shownFaults;
  llvm::StringMap<const Answer *> firstResultOfRunKey;
};

} // namespace tenon

#endif // TENON_LIB_SERVICES_REPORT_RUNTEXT_H
