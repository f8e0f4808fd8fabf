//===- Documents.cpp - The life of documents ------------------------------===//

#include "FileNames.h"
#include "Session.h"

#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon::lsp {

/// After the last edit: then diagnostics of the analysis, and those of lowering.
static constexpr std::chrono::milliseconds AnalysisDelay(15), LoweringDelay(400);

/// The server looks at included files itself, because not every editor reports changes, and none outside its workspace.
static constexpr std::chrono::milliseconds DiskInterval(500);

Session::OpenDocument *Session::findUri(StringRef uri) {
  auto document = documents.find(uri.str());
  if (document != documents.end())
    return &document->second;
  const Document *same = documentAt(pathOfUri(uri));
  return same ? &documents.at(same->uri) : nullptr;
}

Session::OpenDocument *Session::find(const Params &params) {
  const json::Object *document = params.getObject("textDocument");
  std::optional<StringRef> uri = document ? document->getString("uri") : std::nullopt;
  return uri ? findUri(*uri) : nullptr;
}

std::vector<const Document *> Session::latestDocuments() const {
  std::map<int64_t, const Document *, std::greater<>> byChange;
  for (const auto &[uri, open] : documents)
    byChange[open.lastChange] = open.document.get();
  auto latest = make_second_range(byChange);
  return {latest.begin(), latest.end()};
}

/// An editor can have one file open under two URIs, and then sends the changes of each. The later text counts.
const Document *Session::documentAt(StringRef path) const {
  std::string identity = canonicalPathOf(path);
  for (const Document *document : latestDocuments())
    if (document->identity == identity)
      return document;
  return nullptr;
}

Overlay Session::overlay() const {
  return [this](StringRef path) {
    const Document *document = documentAt(path);
    return document ? std::optional(document->text()) : std::nullopt;
  };
}

std::string Session::uriOf(StringRef path) const {
  const Document *document = documentAt(path);
  return document ? document->uri : uriOfPath(path);
}

json::Object Session::workspaceEdit(json::Object changes) {
  if (!client.supportsVersionedEdits)
    return json::Object{{"changes", std::move(changes)}};
  json::Array list;
  for (const auto *change : json::sortedElements(changes)) {
    std::string uri = change->first.str();
    const OpenDocument *open = findUri(uri);
    json::Value version = open ? json::Value(open->document->version) : json::Value(nullptr);
    list.push_back(json::Object{{"textDocument", json::Object{{"uri", uri}, {"version", std::move(version)}}},
                                {"edits", change->second}});
  }
  return json::Object{{"documentChanges", std::move(list)}};
}

ParsedText &Session::parsed(OpenDocument &open) {
  bool isNew = !open.document->isParsed();
  ParsedText &text = open.document->parsed(overlay());
  if (isNew && !text.diagnostics().hasErrors())
    open.known = namesOf(text);
  return text;
}

//===----------------------------------------------------------------------===//
// Notifications
//===----------------------------------------------------------------------===//

void Session::didOpen(const Params &params) {
  const json::Object *item = params.getObject("textDocument");
  std::optional<StringRef> uri = item ? item->getString("uri") : std::nullopt;
  std::optional<StringRef> text = item ? item->getString("text") : std::nullopt;
  if (!uri || !text)
    return log("didOpen without a text");
  std::string path = pathOfUri(*uri);
  bool isC =
      is_contained({"c", "cpp"}, item->getString("languageId").value_or("")) || isCFile(path) || path.ends_with(".h");
  auto document = std::make_unique<Document>(uri->str(), text->str(), isC, options.workspace.sema.overrides,
                                             item->getInteger("version").value_or(0), client.encoding);
  // Who follows a mark into an included file has changed nothing, and keeps the verdicts.
  bool isAsSaved = !documentAt(path) && readTextFromDisk(path) == *text;
  documents.erase(uri->str());
  OpenDocument &open = documents.try_emplace(uri->str(), std::move(document)).first->second;
  open.lastChange = ++lastRevision;
  touch(open);
  if (!isAsSaved)
    touchIncluders(open.document->identity);
}

void Session::didChange(const Params &params) {
  OpenDocument *open = find(params);
  const json::Array *changes = params.getArray("contentChanges");
  if (!open || !changes)
    return log("didChange of a document that is not open");
  for (const json::Value &change : *changes)
    if (!change.getAsObject() || !open->document->change(*change.getAsObject()))
      log("a change of " + open->document->uri + " makes no sense");
  open->document->version =
      params.getObject("textDocument")->getInteger("version").value_or(open->document->version + 1);
  open->lastChange = ++lastRevision;
  touch(*open);
  touchIncluders(open->document->identity);
}

void Session::didClose(const Params &params) {
  OpenDocument *open = find(params);
  if (!open)
    return;
  std::string uri = open->document->uri, identity = open->document->identity;
  abandonAll([&](const Job &job) { return job.uri == uri; }, ErrorCode::RequestCancelled, "the document was closed");
  bool wasAsSaved = readTextFromDisk(open->document->path) == open->document->text();
  documents.erase(uri);
  if (wasAsSaved && !documentAt(identity)) {
    for (OpenDocument &other : make_second_range(documents))
      other.document->watchOnDisk(identity);
    for (Job &job : jobs)
      if (job.worker)
        job.closedFiles.insert(identity);
  } else {
    touchIncluders(identity);
  }
  publish(uri);
  publishMarks();
}

void Session::changeFolders(const json::Array *added, const json::Array *removed) {
  auto pathOf = [](const json::Value &folder) {
    const json::Object *object = folder.getAsObject();
    return pathOfUri(object ? object->getString("uri").value_or("") : "");
  };
  if (removed)
    for (const json::Value &folder : *removed)
      erase_if(folders,
               [gone = canonicalPathOf(pathOf(folder))](StringRef path) { return canonicalPathOf(path) == gone; });
  if (added)
    append_range(folders, map_range(*added, pathOf));
}

/// What was found out about the text before does not hold for this one.
void Session::touch(OpenDocument &open) {
  open.needsAnalysis = true;
  open.needsLowering = false;
  open.edited = Clock::now();
  open.revision = ++lastRevision;
  open.goals.clear();
  open.diagnostics.clear();
  publishMarks();
  const std::string &uri = open.document->uri;
  abandonAll([&](const Job &job) { return job.uri == uri; }, ErrorCode::ContentModified, "the text has changed");
}

void Session::touchIncluders(const std::string &identity) {
  // A renaming may have edits for any document.
  abandonAll([](const Job &job) { return job.kind == JobKind::Rename; }, ErrorCode::ContentModified,
             "a text has changed");
  for (auto &[uri, open] : documents)
    if (open.document->identity != identity && open.document->dependencies().contains(identity))
      reread(open);
  // Which other files a worker reads is known only when it answers.
  for (Job &job : jobs)
    if (job.worker)
      job.changedFiles.insert(identity);
}

bool Session::adoptFiles(const Job &job, const json::Array &files) {
  OpenDocument *open = findUri(job.uri);
  if (!open)
    return true;
  Dependencies &dependencies = parsed(*open).dependencies;
  dependencies.addFromJson(files);
  for (const std::string &identity : job.closedFiles)
    dependencies.watchOnDisk(identity);
  bool isOutdated = dependencies.haveChanged() || any_of(job.changedFiles, [&](const std::string &identity) {
                      return identity != open->document->identity && dependencies.contains(identity);
                    });
  if (isOutdated)
    reread(*open);
  return !isOutdated;
}

void Session::noticeChangesOnDisk() {
  for (auto &[uri, open] : documents)
    if (!isShutDown && open.document->dependencies().haveChanged())
      reread(open);
}

/// The editor has seen no edit of this text, so it has to be told that the verdicts in its lenses are gone.
void Session::reread(OpenDocument &open) {
  bool hasVerdicts = !open.goals.empty();
  open.document->forgetParse();
  touch(open);
  if (hasVerdicts)
    refreshLenses();
}

//===----------------------------------------------------------------------===//
// Diagnostics
//===----------------------------------------------------------------------===//

int Session::schedule() {
  Clock::time_point now = Clock::now(), next = Clock::time_point::max();
  for (auto &[uri, open] : documents) {
    if (!open.document->dependencies().empty())
      next = std::min(next, now + DiskInterval);
    if (!open.needsAnalysis && !open.needsLowering)
      continue;
    Clock::time_point due = open.edited + (open.needsAnalysis ? AnalysisDelay : LoweringDelay);
    if (due > now) {
      next = std::min(next, due);
      continue;
    }
    bool lower = !open.needsAnalysis;
    open.needsAnalysis = open.needsLowering = false;
    analyze(open, lower);
  }
  if (next == Clock::time_point::max())
    return -1;
  return static_cast<int>(std::chrono::duration_cast<std::chrono::milliseconds>(next - now).count()) + 1;
}

void Session::analyze(OpenDocument &open, bool lower) {
  parsed(open); // Here, so that the worker has it and other requests, too.
  Job job = jobAbout(open, lower ? JobKind::Lowering : JobKind::Analysis,
                     [lower](const Snapshot &snapshot) { return analyzeTask(snapshot, lower); });
  job.done = [this, uri = job.uri, lower](json::Value diagnostics) {
    OpenDocument *document = findUri(uri);
    if (!document || any_of(document->goals, [](const auto &goal) { return !goal.second.checkTitle.empty(); }))
      return; // A check has said more in the meantime.
    bool hasErrors = any_of(*diagnostics.getAsArray(), [](const json::Value &diagnostic) {
      return diagnostic.getAsObject()->getInteger("severity") == 1;
    });
    document->needsLowering = !lower && !hasErrors && !document->document->isC;
    document->diagnostics = std::move(*diagnostics.getAsArray());
    publish(document->document->uri);
  };
  start(std::move(job));
}

} // namespace tenon::lsp
