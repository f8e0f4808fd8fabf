//===- Publishing.cpp - The diagnostics that an editor is sent ------------===//
//
// Each `publishDiagnostics` message replaces all diagnostics of a file. So the file's own errors and warnings are sent
// together with the faults (FaultMarks.h) that the checks of any open document have found in that file.
//
//===----------------------------------------------------------------------===//

#include "FileNames.h"
#include "Session.h"

#include "tenon/Support/FileEncoding.h"

#include "llvm/ADT/STLExtras.h"

#include <set>

using namespace llvm;

namespace tenon::lsp {

std::map<std::string, json::Array> Session::marksByFile() const {
  std::vector<FaultMark> marks;
  for (const auto &[uri, open] : documents)
    for (const auto &[goal, state] : open.goals)
      for (FaultMark mark : state.marks) {
        if (mark.uri == uri) {
          setGoal(mark, goal);
        } else {
          // The diagnostic is in another file than its goal. Use the URI under which the editor may have opened that
          // file since, and drop the goal number, which is not valid there.
          mark.uri = uriOf(pathOfUri(mark.uri));
          mark.diagnostic["data"] = json::Object();
        }
        marks.push_back(std::move(mark));
      }
  std::map<std::string, json::Array> files;
  for (FaultMark &mark : mergeByFault(std::move(marks)))
    files[mark.uri].push_back(std::move(mark.diagnostic));
  return files;
}

void Session::publish(const std::string &uri) {
  json::Object params{{"uri", toValidUtf8(uri)}};
  json::Array diagnostics, marks = marksByFile()[uri];
  if (auto open = documents.find(uri); open != documents.end()) {
    params["version"] = open->second.document->version;
    diagnostics = open->second.diagnostics;
  }
  append_range(diagnostics, marks);
  params["diagnostics"] = std::move(diagnostics);
  notify("textDocument/publishDiagnostics", std::move(params));
  if (marks.empty())
    publishedMarks.erase(uri);
  else
    publishedMarks[uri] = std::move(marks);
}

void Session::publishMarks() {
  std::map<std::string, json::Array> files = marksByFile();
  std::set<std::string> changed;
  for (const auto &[uri, marks] : files)
    if (auto old = publishedMarks.find(uri); old == publishedMarks.end() || !(old->second == marks))
      changed.insert(uri);
  for (const std::string &uri : make_first_range(publishedMarks))
    if (!files.contains(uri))
      changed.insert(uri);
  // Skip a document that awaits analysis. It is published afterwards, so that its errors do not flicker.
  for (const std::string &uri : changed)
    if (auto open = documents.find(uri); open == documents.end() || !open->second.needsAnalysis)
      publish(uri);
}

} // namespace tenon::lsp
