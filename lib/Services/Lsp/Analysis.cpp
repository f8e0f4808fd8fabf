//===- Analysis.cpp - Diagnostics of a document ---------------------------===//

#include "Tasks.h"

#include "tenon/Core/Formats/Formats.h"
#include "tenon/Front/Syntax/Benchmark.h"
#include "tenon/Support/FileEncoding.h"

#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon::lsp {

std::unique_ptr<Workspace> Snapshot::open(const Budget &budget) const {
  auto workspace = parsed.model ? std::make_unique<Workspace>(options.workspace, budget, parsed.model.get()) : nullptr;
  return workspace && workspace->analyze() ? std::move(workspace) : nullptr;
}

const Model *Snapshot::model(NamedValues *values) const {
  if (!parsed.model)
    return nullptr;
  SemaOptions sema = options.workspace.sema;
  sema.values = values;
  return parsed.model->analyze(sema);
}

//===----------------------------------------------------------------------===//
// Diagnostics
//===----------------------------------------------------------------------===//

static int64_t severityOf(Severity severity) {
  return severity == Severity::Error ? 1 : severity == Severity::Warning ? 2 : 3;
}

static json::Object diagnosticJson(const Snapshot &snapshot, const Diagnostic &diagnostic) {
  const ParsedText &parsed = snapshot.parsed;
  SMRange range = diagnostic.range;
  std::string message = diagnostic.message;
  json::Array related;
  if (range.isValid() && !parsed.isMain(range.Start)) {
    related.push_back(json::Object{{"location", snapshot.locator.location(range)}, {"message", toValidUtf8(message)}});
    message = parsed.describe(range.Start) + ": " + message;
    const ast::IncludeDefinition *include = parsed.includeOf(range.Start);
    range = include ? include->file.range : SMRange();
  }
  for (const Diagnostic &note : diagnostic.notes)
    if (note.range.isValid())
      related.push_back(
          json::Object{{"location", snapshot.locator.location(note.range)}, {"message", toValidUtf8(note.message)}});
    else
      message += "\nnote: " + note.message;
  json::Object result{{"range", snapshot.locator.range(range)},
                      {"severity", severityOf(diagnostic.severity)},
                      {"source", "tenon"},
                      {"message", toValidUtf8(message)}};
  if (!diagnostic.name.empty())
    result["code"] = diagnostic.name;
  if (!related.empty())
    result["relatedInformation"] = std::move(related);
  return result;
}

json::Array diagnosticsOf(const Snapshot &snapshot) {
  std::vector<Diagnostic> sorted = snapshot.parsed.diagnostics().reported();
  auto place = [&](const Diagnostic &diagnostic) -> size_t {
    return diagnostic.range.isValid() && snapshot.parsed.isMain(diagnostic.range.Start)
               ? 1 + snapshot.parsed.offsetOf(diagnostic.range.Start)
               : 0;
  };
  stable_sort(sorted, [&](const Diagnostic &a, const Diagnostic &b) { return place(a) < place(b); });
  json::Array result;
  for (const Diagnostic &diagnostic : sorted)
    result.push_back(diagnosticJson(snapshot, diagnostic));
  return result;
}

static void readForeign(ForeignText &text) {
  unsigned id = text.sources.getMainFileID();
  if (isAutomaton(text.format))
    readAutomaton(text.format, text.sources.getMemoryBuffer(id)->getBuffer(), "P", std::make_shared<LabelTable>(),
                  text.diagnostics);
  else
    translateBenchmark(text.sources, id, text.diagnostics);
}

json::Value analyzeTask(const Snapshot &snapshot, bool lower) {
  if (snapshot.parsed.isC()) {
    Budget budget;
    budget.setTimeout(snapshot.options.checkTimeoutSeconds);
    snapshot.parsed.readProgram(budget);
    // Most files of a project have no `main`.
    if (DiagnosticEngine &all = snapshot.parsed.diagnostics(); !snapshot.parsed.reader->builtInFrontendIfChosen())
      for (const Diagnostic &diagnostic : all.takeSince(0))
        if (diagnostic.cause != ErrorCause::NoEntry)
          all.add(diagnostic);
    return diagnosticsOf(snapshot);
  }
  if (ForeignText *foreign = snapshot.parsed.foreign.get()) {
    readForeign(*foreign);
    return diagnosticsOf(snapshot);
  }
  Budget budget;
  if (std::unique_ptr<Workspace> workspace = snapshot.open(budget);
      workspace && lower && !workspace->lowering().language().ltsa) {
    budget.setTimeout(snapshot.options.backgroundTimeoutSeconds);
    budget.setMaxMemory(snapshot.options.maxMemory);
    workspace->diagnose();
  }
  return diagnosticsOf(snapshot);
}

} // namespace tenon::lsp
