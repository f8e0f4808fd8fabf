//===- CoverageReport.cpp - Coverage reports in text and JSON -------------===//

#include "tenon/Services/Report/ReportParts.h"

#include "tenon/Support/FileEncoding.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

void writeCoverage(const Coverage &coverage, raw_ostream &os) {
  bool isComplete = coverage.incompleteSearchNotes.empty();
  os << "coverage: ";
  if (coverage.gaps.empty())
    os << "everything runs\n";
  else
    os << countWithNoun(coverage.gaps.size(), "part") << " of the model "
       << (isComplete ? "cannot be reached" : "did not run so far") << '\n';
  for (const Coverage::Gap &gap : coverage.gaps)
    os << "  " << gap.source.text() << ": the " << gapKindName(gap.kind) << " `" << gap.text << "` of "
       << gap.definition << (isComplete ? " never runs\n" : " did not run\n");
  for (const std::string &obstacle : coverage.incompleteSearchNotes)
    os << "  " << obstacle << '\n';
  if (!coverage.skippedProcesses.empty())
    os << "  not looked into: " << join(coverage.skippedProcesses, ", ") << '\n';
}

void writeCoverage(const Coverage &coverage, StringRef file, json::OStream &json) {
  json.attribute("file", toValidUtf8(file));
  json.attribute("complete", coverage.incompleteSearchNotes.empty());
  writeObjects(json, "unreached", coverage.gaps, [&](const Coverage::Gap &gap) {
    json.attribute("kind", gapKindName(gap.kind));
    json.attribute("definition", gap.definition);
    json.attribute("text", toValidUtf8(gap.text));
    json.attribute("file", toValidUtf8(gap.source.file));
    json.attribute("line", static_cast<int64_t>(gap.source.line));
  });
  writeStringArray(json, "reasons", coverage.incompleteSearchNotes);
  writeStringArray(json, "skipped", coverage.skippedProcesses);
}

} // namespace tenon
