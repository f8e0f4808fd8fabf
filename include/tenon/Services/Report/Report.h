//===- tenon/Services/Report/Report.h - Results as text and JSON ----------===//

#ifndef TENON_SERVICES_REPORT_REPORT_H
#define TENON_SERVICES_REPORT_REPORT_H

#include "tenon/Check/Goals/Answer.h"
#include "tenon/Check/Goals/Coverage.h"
#include "tenon/Check/Runs/Stepping.h"
#include "tenon/Support/PlacedDiagnostic.h"
#include "tenon/Support/Plural.h"

#include "llvm/ADT/ArrayRef.h"
#include "llvm/Support/JSON.h"
#include "llvm/Support/raw_ostream.h"

#include <string>
#include <vector>

namespace tenon {

/// The results for one input file.
struct FileReport {
  std::string file;
  std::vector<Answer> results;
  std::optional<Coverage> coverage = {};
  /// If not empty, the text report computes its column widths from these instead of `results`. This keeps columns
  /// aligned when results are printed one by one.
  std::vector<Answer> answersForColumnWidths = {};
};

/// One row of `tenon lts --stats`.
struct DefinitionStatistics {
  std::string name;
  std::string kind;        ///< One of "process", "import", "constraint" and "composite".
  bool isComputed = false; ///< False if the budget ran out before the LTS was built.
  std::string failureReason;
  size_t alphabetSize = 0;
  /// The counts as decimal strings, since they can exceed 64 bits.
  std::string states, transitions, deadlockStates, errorTransitions;
};

struct ReportOptions {
  bool quiet = false;   ///< Show only the results whose verdict is not the expected one.
  bool verbose = false; ///< Also show times, memory and search depth.
  /// Write the report as a comment followed by the computed interfaces and controllers, so that the output is valid
  /// FSP. With `quiet`, the comment is omitted.
  bool writesFspSource = false;
  size_t warningCount = 0;     ///< The number of warnings, for the summary line.
  bool hasSummary = true;      ///< Write the summary line at the end.
  bool showsFileNames = false; ///< Begin even a single report with the name of its file.
  /// The width of the terminal. With 0, sentences are not wrapped, and traces are laid out for 80 columns.
  size_t width = 0;
};

/// Returns the end of a summary line, such as `; 2 warnings`, or an empty string if there were no warnings.
std::string warningSuffix(const ReportOptions &options);

/// Writes the text report. Each goal gets a line with its system, kind, verdict and state counts, followed by a
/// description of the fault and the counterexample, if any. A summary line comes last. The output is deterministic
/// unless it is verbose.
void writeText(llvm::ArrayRef<FileReport> reports, const ReportOptions &options, double seconds, llvm::raw_ostream &os);

/// Returns the summary of writeText(), such as `3 goals: 2 hold, 1 violated`, without the end of the line.
std::string summaryLine(llvm::ArrayRef<FileReport> reports, const ReportOptions &options);

/// Writes the JSON object of docs/schema.json. Times and memory use appear only in its member `run`.
void writeJson(llvm::ArrayRef<FileReport> reports, llvm::ArrayRef<PlacedDiagnostic> diagnostics, double seconds,
               llvm::raw_ostream &os);

/// Writes one element of the array `results` of docs/schema.json, for embedding in other JSON.
void writeJson(const Answer &result, llvm::json::OStream &json);
/// Writes a JSON object that maps each variable's name to its value.
void writeJson(llvm::ArrayRef<Valuation> values, llvm::json::OStream &json);

/// Writes a complete JSON document: an object with the tool's name and version, followed by these members.
void writeDocument(llvm::raw_ostream &os, llvm::function_ref<void(llvm::json::OStream &)> members);

/// Writes the JSON member `key` as an array of strings. Invalid UTF-8 in the texts is repaired.
void writeStringArray(llvm::json::OStream &json, llvm::StringRef key, llvm::ArrayRef<std::string> texts);

/// Writes the JSON member `key` as an array with one object per item. `members(item)` writes each object's members.
template <typename Range, typename Write>
void writeObjects(llvm::json::OStream &json, llvm::StringRef key, Range &&items, Write members) {
  json.attributeArray(key, [&] {
    for (const auto &item : items)
      json.object([&] { members(item); });
  });
}

/// Writes the member `diagnostics` of the object that is being written.
void writeDiagnostics(llvm::ArrayRef<PlacedDiagnostic> diagnostics, llvm::json::OStream &json);
/// Writes `object`, the text of a nonempty JSON object, with the member `diagnostics` appended.
void writeWithDiagnostics(llvm::StringRef object, llvm::ArrayRef<PlacedDiagnostic> diagnostics, llvm::raw_ostream &os);

void writeStatisticsText(llvm::ArrayRef<DefinitionStatistics> rows, llvm::raw_ostream &os);
void writeStatisticsJson(llvm::StringRef file, llvm::ArrayRef<DefinitionStatistics> rows,
                         llvm::ArrayRef<PlacedDiagnostic> diagnostics, llvm::raw_ostream &os);

} // namespace tenon

#endif // TENON_SERVICES_REPORT_REPORT_H
