//===- Requests.cpp - Requests about names and texts ----------------------===//

#include "Session.h"

#include "tenon/Support/FileEncoding.h"

#include "llvm/ADT/StringSwitch.h"

using namespace llvm;

namespace tenon::lsp {

Session::Handler Session::handlerOf(StringRef method) {
  return StringSwitch<Handler>(method)
      .Case("textDocument/completion", &Session::completion)
      .Case("textDocument/hover", &Session::hover)
      .Case("textDocument/definition", &Session::definition)
      .Case("textDocument/references", &Session::references)
      .Case("textDocument/documentHighlight", &Session::highlight)
      .Case("textDocument/documentSymbol", &Session::outline)
      .Case("textDocument/formatting", &Session::formatting)
      .Case("textDocument/prepareRename", &Session::prepareRename)
      .Case("textDocument/rename", &Session::rename)
      .Case("textDocument/codeLens", &Session::codeLens)
      .Case("textDocument/codeAction", &Session::codeAction)
      .Default(nullptr);
}

bool Session::needsPosition(StringRef method) {
  return is_contained({"textDocument/completion", "textDocument/hover", "textDocument/definition",
                       "textDocument/references", "textDocument/documentHighlight", "textDocument/prepareRename",
                       "textDocument/rename"},
                      method);
}

std::optional<size_t> Session::offsetIn(OpenDocument &open, const Params &params) {
  std::optional<Position> position = positionFrom(params.getObject("position"));
  return position ? std::optional<size_t>(open.document->lines().offsetOf(*position)) : std::nullopt;
}

const Occurrence *Session::nameAt(OpenDocument &open, const Params &params) {
  std::optional<size_t> offset = offsetIn(open, params);
  if (!offset)
    return nullptr;
  ParsedText &text = parsed(open);
  return text.symbols.find(text.locationOf(*offset));
}

void Session::completion(OpenDocument &open, const Params &params, const Request &request) {
  const ParsedText &text = parsed(open); // First: it may renew the names that are known.
  if (text.isForeign())
    return reply(request, json::Array());
  constexpr int64_t TriggerCharacter = 2;
  const json::Object *context = params.getObject("context");
  bool isUnasked = context && context->getInteger("triggerKind") == TriggerCharacter;
  size_t offset = offsetIn(open, params).value_or(0);
  reply(request, client.adaptCompletions(completionsAt(*open.document, text, offset, open.known, isUnasked)));
}

void Session::hover(OpenDocument &open, const Params &params, const Request &request) {
  if (!parsed(open).model && !nameAt(open, params))
    return reply(request, nullptr);
  size_t offset = offsetIn(open, params).value_or(0);
  Job job = jobAbout(open, JobKind::Look, [offset](const Snapshot &snapshot) { return hoverTask(snapshot, offset); });
  job.request = request;
  job.done = [this, request](json::Value answer) { reply(request, client.adaptHover(std::move(answer))); };
  start(std::move(job));
}

void Session::definition(OpenDocument &open, const Params &params, const Request &request) {
  const Occurrence *name = nameAt(open, params);
  reply(request, name ? with(open, [&](const Snapshot &snapshot) { return definitionsOf(snapshot, name->symbol); })
                      : json::Value(nullptr));
}

void Session::searchName(OpenDocument &open, const Params &params, const Request &request, JobKind kind,
                         std::function<json::Value(NameSearch &)> task, std::function<void(json::Value)> done) {
  size_t offset = offsetIn(open, params).value_or(0);
  Job job = jobAbout(open, kind, [this, offset, task = std::move(task)](const Snapshot &snapshot) {
    EditorContext around{latestDocuments(), folders, client.encoding, options.workspace.sema};
    NameSearch search(snapshot.document, offset, around);
    return task(search);
  });
  job.request = request;
  job.done = done ? std::move(done) : [this, request](json::Value answer) { reply(request, std::move(answer)); };
  start(std::move(job));
}

void Session::references(OpenDocument &open, const Params &params, const Request &request) {
  const json::Object *context = params.getObject("context");
  bool withDefinitions = !context || context->getBoolean("includeDeclaration").value_or(true);
  searchName(open, params, request, JobKind::Search,
             [withDefinitions](NameSearch &search) { return referencesTask(search, withDefinitions); });
}

void Session::highlight(OpenDocument &open, const Params &params, const Request &request) {
  const Occurrence *name = nameAt(open, params);
  reply(request, name ? with(open, [&](const Snapshot &snapshot) { return highlightsOf(snapshot, name->symbol); })
                      : json::Value(json::Array()));
}

void Session::outline(OpenDocument &open, const Params &, const Request &request) {
  reply(request, client.adaptOutline(with(open, outlineOf), open.document->uri));
}

/// A text with errors, and a C program, stay as they are.
void Session::formatting(OpenDocument &open, const Params &, const Request &request) {
  reply(request, with(open, [this](const Snapshot &snapshot) -> json::Value {
          std::optional<std::string> text = formatted(snapshot.parsed);
          if (!text) {
            log(snapshot.parsed.model ? "not formatted: the text has syntax errors" : "only models are formatted");
            return nullptr;
          }
          return editsBetween(snapshot, *text);
        }));
}

void Session::prepareRename(OpenDocument &open, const Params &params, const Request &request) {
  if (const Occurrence *name = nameAt(open, params))
    return reply(request, with(open, [&](const Snapshot &snapshot) -> json::Value {
                   return json::Object{{"range", snapshot.locator.range(name->range)},
                                       {"placeholder", toValidUtf8(snapshot.parsed.symbols[name->symbol].name)}};
                 }));
  // A file that includes this one may know the name.
  size_t offset = offsetIn(open, params).value_or(0);
  searchName(open, params, request, JobKind::Search, [offset](NameSearch &search) -> json::Value {
    if (!search.symbol())
      return nullptr;
    NameSearch::FileOffset spot = std::prev(search.uses().upper_bound({0, offset}))->first;
    return json::Object{{"range", search.rangeOf(spot)}, {"placeholder", toValidUtf8(search.symbol()->name)}};
  });
}

void Session::rename(OpenDocument &open, const Params &params, const Request &request) {
  std::optional<StringRef> newName = params.getString("newName");
  if (!newName)
    return fail(request, ErrorCode::InvalidParams, "a new name is needed");
  searchName(
      open, params, request, JobKind::Rename,
      [this, wanted = newName->str()](NameSearch &search) { return renameTask(search, wanted, options); },
      [this, request](json::Value answer) {
        json::Object *object = answer.getAsObject();
        if (!object)
          fail(request, ErrorCode::InvalidParams, "there is no name here that could be changed");
        else if (std::optional<StringRef> refused = object->getString("refused"))
          fail(request, ErrorCode::RequestFailed, *refused);
        else
          reply(request, workspaceEdit(std::move(*object->getObject("changes"))));
      });
}

} // namespace tenon::lsp
