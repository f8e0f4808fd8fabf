//===- Tasks.h - What workers do ------------------------------------------===//
//
// Each runs in a process of its own (Support/Host/Worker.h), on a copy of the document, and answers with JSON. A model
// is analyzed at most once there: its diagnostics are added to those of the parse. Ahead of its answer, a worker may
// report `{"message"}` with its progress, `{"result"}` with a verdict, or `{"failure"}` before it breaks down.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_SERVICES_LSP_TASKS_H
#define TENON_LIB_SERVICES_LSP_TASKS_H

#include "Document.h"
#include "NameSearch.h"

#include "tenon/Services/Lsp/Server.h"

namespace tenon::lsp {

/// A document at one time.
struct Snapshot {
  const Document &document;
  ParsedText &parsed;
  const Locator &locator;
  const ServerOptions &options;

  /// A workspace of the model, analyzed; null if it has errors, and for C.
  std::unique_ptr<Workspace> open(const Budget &budget) const;
  /// The model, analyzed; null if it has errors, and for C.
  const Model *model(NamedValues *values = nullptr) const;
};

/// Whether the text is a model with a `??`, which can be repaired but not checked.
bool hasHoles(const Snapshot &snapshot);

/// The diagnostics so far, in the order of their places. Those of included files stand at the `include`.
llvm::json::Array diagnosticsOf(const Snapshot &snapshot);

/// `[diagnostic, …]`: those of the analysis; with `lower`, of the definitions lowered too.
llvm::json::Value analyzeTask(const Snapshot &snapshot, bool lower);

/// A hover for the word at a byte of the text, or null.
llvm::json::Value hoverTask(const Snapshot &snapshot, size_t offset);

/// `[location, …]`: the places that renameTask() would change.
llvm::json::Value referencesTask(NameSearch &search, bool withDefinitions);

/// `{"changes": {URI: [TextEdit, …], …}}` or `{"refused": a sentence}`, and null if the search has found no name.
llvm::json::Value renameTask(NameSearch &search, llvm::StringRef newName, const ServerOptions &options);

/// What a goal is called in the commands of code lenses: the number of its definition among the text's.
using GoalNumber = size_t;
inline llvm::json::Value goalJson(std::optional<GoalNumber> goal) {
  return goal ? llvm::json::Value(static_cast<int64_t>(*goal)) : llvm::json::Value(nullptr);
}

/// `{"results": [{"goal", "range", "kind", "system", "property", "verdict", "wanted", "title", "text"}, …],
/// "diagnostics": [diagnostic, …]}`: of one goal, or as `tenon check` answers for the file. A result that is not as
/// wanted has `marks` (FaultMarks.h), and the `diagnostic` of the first; violated by a run, its `trace`. The
/// diagnostics are those of the text. `withPage` adds `page`, the data of `tenon view` as a string or else null, and
/// reports each result when it is known. The diagnostics then end with hints at what never runs.
llvm::json::Value checkTask(const Snapshot &snapshot, std::optional<GoalNumber> goal, bool withPage);

/// `{"title", "verdict", "text", "fixes": [{"title", "edits": [TextEdit, …], "diff", "changes", "costs"}, …]}` for a
/// goal, for the default checks of a definition or of the file, or for a C program. A fix of a model may also have
/// `kind` and `grounds`.
llvm::json::Value repairTask(const Snapshot &snapshot, std::optional<GoalNumber> goal);

/// `{"title", "verdict", "text", "results": [{"system", "property", "verdict", "reason", "notes"}, …], "diff"}` for the
/// text as a fix of an older one.
llvm::json::Value trialTask(const Snapshot &snapshot, const std::string &faulty);

/// Edits that make the text another, line by line.
llvm::json::Array editsBetween(const Snapshot &snapshot, llvm::StringRef after);

} // namespace tenon::lsp

#endif // TENON_LIB_SERVICES_LSP_TASKS_H
