//===- FaultMarks.cpp - The diagnostics of a verdict ----------------------===//

#include "FaultMarks.h"
#include "FileNames.h"

#include "tenon/Services/Report/Alerts.h"

#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon::lsp {

json::Value toJSON(const Mark &mark) {
  return json::Object{{"uri", utf8(mark.uri)},
                      {"fault", json::Array(map_range(mark.fault, [](StringRef key) { return utf8(key); }))},
                      {"diagnostic", json::Object(mark.diagnostic)}};
}

Mark markFrom(const json::Value &value) {
  const json::Object &object = *value.getAsObject();
  Mark mark{object.getString("uri")->str(), {}, *object.getObject("diagnostic")};
  for (const json::Value &key : *object.getArray("fault"))
    mark.fault.push_back(key.getAsString()->str());
  return mark;
}

//===----------------------------------------------------------------------===//
// Making marks
//===----------------------------------------------------------------------===//

/// A line that counts from 1, without the blanks at its ends.
static SMRange rangeOfLine(StringRef text, size_t line) {
  size_t begin = LineIndex(text, PositionEncoding::Utf8).offsetOf({static_cast<int64_t>(line) - 1, 0});
  StringRef words = text.slice(begin, text.find_first_of("\r\n", begin)).trim();
  return {SMLoc::getFromPointer(words.begin()), SMLoc::getFromPointer(words.end())};
}

/// The steps of a C program have only their lines, and so has a run at another size of a model.
static json::Object locationOf(const Snapshot &snapshot, const Alert::Place &place) {
  const SourceMgr &sources = snapshot.parsed.sources();
  // Clang points at the operator within a statement.
  bool isExact = place.range.Start != place.range.End && (!snapshot.parsed.isC() || snapshot.parsed.reader->builtIn());
  if (isExact && sources.FindBufferContainingLoc(place.range.Start))
    return snapshot.locator.location(place.range);
  std::string identity = identityOfFile(place.file);
  for (unsigned id = 1; id <= sources.getNumBuffers(); ++id)
    if (const MemoryBuffer &file = *sources.getMemoryBuffer(id); identityOfFile(file.getBufferIdentifier()) == identity)
      return snapshot.locator.location(rangeOfLine(file.getBuffer(), place.line));
  auto line = static_cast<int64_t>(place.line);
  return json::Object{{"uri", utf8(uriOfPath(place.file))},
                      {"range", json::Object{{"start", toJson({line - 1, 0})}, {"end", toJson({line, 0})}}}};
}

static json::Object diagnosticAt(json::Value range, const Answer &result, const GoalPlace &goal, StringRef message) {
  constexpr int Error = 1, Information = 3;
  bool isUnknown = result.verdict == Verdict::Unknown;
  StringRef code = isUnknown ? "unknown" : result.asWanted() ? "run" : "verdict";
  json::Object diagnostic{{"range", std::move(range)},
                          {"severity", isUnknown || result.asWanted() ? Information : Error},
                          {"source", "tenon check"},
                          {"code", code},
                          {"message", utf8(message)}};
  if (goal.goal)
    diagnostic["data"] = json::Object{{"goal", static_cast<int64_t>(*goal.goal)}};
  return diagnostic;
}

static Mark markAtGoal(const Snapshot &snapshot, const Answer &result, const GoalPlace &goal, StringRef message) {
  return {snapshot.document.uri, {}, diagnosticAt(snapshot.locator.range(goal.range), result, goal, message)};
}

/// Editors show the first line of a message beside the code, so that line says what happens there.
static Mark markAtFault(const Snapshot &snapshot, const Answer &result, const GoalPlace &goal, const Alert &alert,
                        const std::string &report) {
  std::string headline = alert.place.message;
  if (result.counterexample->race.size() == 2)
    headline = "data race: " + headline;
  json::Object location = locationOf(snapshot, alert.place);
  std::string message = headline.empty() ? report : report.empty() ? headline : headline + "\n" + report;
  Mark mark{location.getString("uri")->str(), alert.fault, diagnosticAt(location["range"], result, goal, message)};
  json::Array related;
  for (const Alert::Place &place : alert.related)
    related.push_back(json::Object{{"location", locationOf(snapshot, place)}, {"message", utf8(place.message)}});
  // The goals of a C program are not written anywhere.
  if (!snapshot.parsed.isC())
    related.push_back(
        json::Object{{"location", snapshot.locator.location(goal.range)}, {"message", "the goal is checked here"}});
  if (!related.empty())
    mark.diagnostic["relatedInformation"] = std::move(related);
  return mark;
}

/// Both accesses of a race are equally at fault, and the user looks at the document.
static void preferAccessInDocument(Alert &race, const Document &document) {
  if (!race.related.empty() && identityOfFile(race.place.file) != document.identity &&
      identityOfFile(race.related.front().file) == document.identity)
    std::swap(race.place, race.related.front());
}

std::vector<Mark> marksOf(const Snapshot &snapshot, const Answer &result, const GoalPlace &goal,
                          const std::string &report) {
  // The run to a target is what its goal asks for, so it is shown although nothing is wrong.
  if (result.asWanted() && result.kind == CheckKind::Reachability && result.counterexample)
    return {markAtGoal(snapshot, result, goal, report)};
  if (result.asWanted())
    return {};
  std::vector<Mark> marks;
  for (Alert &alert : faultsOf(result)) {
    if (result.kind == CheckKind::Race)
      preferAccessInDocument(alert, snapshot.document);
    bool hasTrace = marks.empty(); // The report is about the first fault.
    if (alert.place.file.empty())
      marks.push_back(markAtGoal(snapshot, result, goal, hasTrace ? report : alert.message));
    else
      marks.push_back(markAtFault(snapshot, result, goal, alert, hasTrace ? report : ""));
  }
  return marks;
}

//===----------------------------------------------------------------------===//
// Merging marks
//===----------------------------------------------------------------------===//

static void addRelatedPlaces(json::Object &diagnostic, const json::Object &other) {
  const json::Array *more = other.getArray("relatedInformation");
  json::Array *related = diagnostic.getArray("relatedInformation");
  if (!more || !related)
    return;
  auto locationIn = [](const json::Value &note) { return note.getAsObject()->getObject("location"); };
  for (const json::Value &note : *more)
    if (*locationIn(note)->get("range") != *diagnostic.get("range") &&
        none_of(*related, [&](const json::Value &known) { return *locationIn(known) == *locationIn(note); }))
      related->push_back(note);
}

std::vector<Mark> onePerFault(std::vector<Mark> marks) {
  std::vector<Mark> merged;
  for (Mark &mark : marks) {
    auto same = find_if(merged, [&](const Mark &known) { return isSameFault(known.fault, mark.fault); });
    if (same == merged.end()) {
      merged.push_back(std::move(mark));
      continue;
    }
    if (mark.fault.size() > same->fault.size())
      std::swap(mark, *same);
    addRelatedPlaces(same->diagnostic, mark.diagnostic);
  }
  return merged;
}

} // namespace tenon::lsp
