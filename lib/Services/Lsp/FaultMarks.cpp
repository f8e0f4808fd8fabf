//===- FaultMarks.cpp - The diagnostics of a verdict ----------------------===//

#include "FaultMarks.h"
#include "FileNames.h"

#include "tenon/Services/Report/Alerts.h"
#include "tenon/Support/FileEncoding.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FormatVariadic.h"
#include "llvm/Support/Path.h"

#include <set>

using namespace llvm;

namespace tenon::lsp {

json::Value toJSON(const FaultMark &mark) {
  return json::Object{{"uri", toValidUtf8(mark.uri)},
                      {"fault", json::Array(map_range(mark.faultKeys, [](StringRef key) { return toValidUtf8(key); }))},
                      {"diagnostic", json::Object(mark.diagnostic)},
                      {"report", toValidUtf8(mark.goalReport)}};
}

FaultMark markFromJson(const json::Value &value) {
  const json::Object &object = *value.getAsObject();
  FaultMark mark{
      object.getString("uri")->str(), {}, *object.getObject("diagnostic"), object.getString("report")->str()};
  for (const json::Value &key : *object.getArray("fault"))
    mark.faultKeys.push_back(key.getAsString()->str());
  return mark;
}

//===----------------------------------------------------------------------===//
// Making marks
//===----------------------------------------------------------------------===//

/// Returns the range of a 1-based line, without its leading and trailing blanks.
static SMRange rangeOfLine(StringRef text, size_t line) {
  size_t begin = LineIndex(text, PositionEncoding::Utf8).offsetOf({static_cast<int64_t>(line) - 1, 0});
  StringRef words = text.slice(begin, text.find_first_of("\r\n", begin)).trim();
  return {SMLoc::getFromPointer(words.begin()), SMLoc::getFromPointer(words.end())};
}

/// Returns the LSP location of an alert's place. Uses the whole line if the place has no exact range in the parsed
/// text, as for the steps of a C program, or for a run of the model with another value of its size parameter.
static json::Object locationOf(const Snapshot &snapshot, const Alert::Place &place) {
  const SourceMgr &sources = snapshot.parsed.sources();
  // Clang's range covers only an operator within the statement, so it does not count as exact.
  bool isExact = place.range.Start != place.range.End &&
                 (!snapshot.parsed.isC() || snapshot.parsed.reader->builtInFrontendIfChosen());
  if (isExact && sources.FindBufferContainingLoc(place.range.Start))
    return snapshot.locator.location(place.range);
  std::string identity = canonicalPathOf(place.file);
  for (unsigned id = 1; id <= sources.getNumBuffers(); ++id)
    if (const MemoryBuffer &file = *sources.getMemoryBuffer(id);
        canonicalPathOf(file.getBufferIdentifier()) == identity)
      return snapshot.locator.location(rangeOfLine(file.getBuffer(), place.line));
  auto line = static_cast<int64_t>(place.line);
  return json::Object{{"uri", toValidUtf8(uriOfPath(place.file))},
                      {"range", json::Object{{"start", toJson({line - 1, 0})}, {"end", toJson({line, 0})}}}};
}

static json::Object diagnosticAt(json::Value range, const Answer &result, const GoalLocation &goal, StringRef message) {
  constexpr int Error = 1, Information = 3;
  bool isUnknown = result.verdict == Verdict::Unknown;
  StringRef code = isUnknown ? "unknown" : result.meetsExpectation() ? "run" : "verdict";
  json::Object diagnostic{{"range", std::move(range)},
                          {"severity", isUnknown || result.meetsExpectation() ? Information : Error},
                          {"source", "tenon check"},
                          {"code", code},
                          {"message", toValidUtf8(message)}};
  if (goal.goal)
    diagnostic["data"] = json::Object{{"goal", static_cast<int64_t>(*goal.goal)}};
  return diagnostic;
}

static FaultMark markAtGoal(const Snapshot &snapshot, const Answer &result, const GoalLocation &goal,
                            StringRef message) {
  return {snapshot.document.uri, {}, diagnosticAt(snapshot.locator.range(goal.range), result, goal, message)};
}

static json::Object relatedInformationAt(json::Object location, StringRef message) {
  return json::Object{{"location", std::move(location)}, {"message", toValidUtf8(message)}};
}

/// Returns the file that defines an answer's system, since two files can have different systems with the same name.
static std::string fileDefiningSystem(const Snapshot &snapshot, const Answer &result) {
  const ParsedText &parsed = snapshot.parsed;
  std::optional<SymbolId> system = parsed.isC() ? std::nullopt : parsed.symbols.findGlobal(result.system);
  return system ? canonicalPathOf(pathOfUri(snapshot.locator.uri(parsed.symbols[*system].definition.Start)))
                : snapshot.document.identity;
}

static std::vector<std::string> faultKeysOf(const Snapshot &snapshot, const Answer &result, const Alert &alert) {
  std::string home = fileDefiningSystem(snapshot, result);
  std::set<std::string> keys;
  auto add = [&](const Alert::Place &place) {
    if (place.faultKey.empty())
      return;
    json::Object location = locationOf(snapshot, place);
    keys.insert(formatv("{0} of {1} {2} at {3} {4}", result.system, home, place.faultKey, canonicalPathOf(place.file),
                        location["range"])
                    .str());
  };
  add(alert.place);
  for_each(alert.relatedPlaces, add);
  // Two races can share one access, so a race's key combines both of its accesses.
  if (!result.counterexample->race.empty())
    return {join(keys, ", ")};
  return {keys.begin(), keys.end()};
}

/// Returns the diagnostic for the faulty line. Its message begins with what goes wrong there, since editors show the
/// first line of a message beside the code.
static FaultMark markAtFault(const Snapshot &snapshot, const Answer &result, const GoalLocation &goal,
                             const Alert &alert, const std::string &report) {
  std::string headline = alert.place.message;
  if (result.counterexample->race.size() == 2)
    headline = "data race: " + headline;
  json::Object location = locationOf(snapshot, alert.place);
  std::string message = headline.empty() ? report : report.empty() ? headline : headline + "\n" + report;
  FaultMark mark{location.getString("uri")->str(), faultKeysOf(snapshot, result, alert),
                 diagnosticAt(location["range"], result, goal, message), report};
  json::Array related;
  for (const Alert::Place &place : alert.relatedPlaces)
    related.push_back(relatedInformationAt(locationOf(snapshot, place), place.message));
  // The goals of a C program are implicit, and have no location.
  if (!snapshot.parsed.isC())
    related.push_back(relatedInformationAt(snapshot.locator.location(goal.range), GoalLocationMessage));
  if (!related.empty())
    mark.diagnostic["relatedInformation"] = std::move(related);
  return mark;
}

/// Returns a mark at the goal that points to a fault in another file. Without it, the checked file would appear to be
/// correct.
static FaultMark markForFaultInOtherFile(const Snapshot &snapshot, const Answer &result, const GoalLocation &goal,
                                         const Alert &alert) {
  std::string message = formatv("{0} (see {1}:{2})", StringRef(alert.message).split('\n').first,
                                sys::path::filename(alert.place.file), alert.place.line);
  FaultMark mark = markAtGoal(snapshot, result, goal, message);
  mark.diagnostic["relatedInformation"] =
      json::Array{relatedInformationAt(locationOf(snapshot, alert.place), alert.place.message)};
  // Give the mark keys so that duplicates merge, since one goal can find a fault both as a deadlock and as a stuck
  // thread.
  for (const std::string &key : faultKeysOf(snapshot, result, alert))
    mark.faultKeys.push_back(formatv("{0} {1} leads to {2}", mark.uri, mark.diagnostic["range"], key));
  return mark;
}

/// Makes the access in the current document the primary location of a data race, since both accesses are equally at
/// fault.
static void preferAccessInDocument(Alert &race, const Document &document) {
  if (!race.relatedPlaces.empty() && canonicalPathOf(race.place.file) != document.identity &&
      canonicalPathOf(race.relatedPlaces.front().file) == document.identity)
    std::swap(race.place, race.relatedPlaces.front());
}

std::vector<FaultMark> marksOf(const Snapshot &snapshot, const Answer &result, const GoalLocation &goal,
                               const std::string &report) {
  // A reachability goal asks for a run to its target, so that run is shown although nothing is wrong.
  if (result.meetsExpectation() && result.kind == CheckKind::Reachability && result.counterexample)
    return {markAtGoal(snapshot, result, goal, report)};
  if (result.meetsExpectation())
    return {};
  std::vector<FaultMark> marks;
  for (Alert &alert : alertsOfAnswer(result)) {
    if (result.kind == CheckKind::Race)
      preferAccessInDocument(alert, snapshot.document);
    bool hasTrace = marks.empty(); // The report describes only the first fault.
    if (alert.place.file.empty())
      marks.push_back(markAtGoal(snapshot, result, goal, hasTrace ? report : alert.message));
    else
      marks.push_back(markAtFault(snapshot, result, goal, alert, hasTrace ? report : ""));
    if (marks.back().uri != snapshot.document.uri)
      marks.push_back(markForFaultInOtherFile(snapshot, result, goal, alert));
  }
  return marks;
}

//===----------------------------------------------------------------------===//
// Merging marks
//===----------------------------------------------------------------------===//

void setGoal(FaultMark &mark, std::optional<GoalNumber> goal) {
  mark.diagnostic["data"] = json::Object{{"goals", json::Array{goalJson(goal)}}};
}

static ArrayRef<json::Value> arrayMemberOf(const json::Object *object, StringRef member) {
  const json::Array *items = object ? object->getArray(member) : nullptr;
  return items ? ArrayRef(items->data(), items->size()) : ArrayRef<json::Value>();
}

bool isMarkOfGoal(const json::Value &diagnostic, std::optional<GoalNumber> goal) {
  const json::Object *object = diagnostic.getAsObject();
  if (!object || object->getString("source") != StringRef("tenon check"))
    return false;
  // Some editors drop the member `data` of a diagnostic.
  const json::Object *data = object->getObject("data");
  return data ? is_contained(arrayMemberOf(data, "goals"), goalJson(goal)) : !goal;
}

/// Returns true if one mark's fault keys are a subset of the other's, as for a thread that is stuck in a reported
/// deadlock.
static bool isSameFault(const FaultMark &one, const FaultMark &other) {
  return !one.faultKeys.empty() && !other.faultKeys.empty() &&
         (std::ranges::includes(one.faultKeys, other.faultKeys) ||
          std::ranges::includes(other.faultKeys, one.faultKeys));
}

static void addRelatedPlaces(FaultMark &mark, const FaultMark &other) {
  json::Array related(arrayMemberOf(&mark.diagnostic, "relatedInformation"));
  const json::Object own{{"uri", toValidUtf8(mark.uri)}, {"range", mark.diagnostic["range"]}};
  auto locationIn = [](const json::Value &note) { return note.getAsObject()->getObject("location"); };
  for (const json::Value &note : arrayMemberOf(&other.diagnostic, "relatedInformation"))
    if (*locationIn(note) != own &&
        none_of(related, [&](const json::Value &known) { return *locationIn(known) == *locationIn(note); }))
      related.push_back(note);
  if (!related.empty())
    mark.diagnostic["relatedInformation"] = std::move(related);
}

static void mergeMarkInto(FaultMark &mark, const FaultMark &other) {
  if (StringRef message = *mark.diagnostic.getString("message"); !message.contains(other.goalReport))
    mark.diagnostic["message"] = (message + "\n\n" + other.goalReport).str();
  addRelatedPlaces(mark, other);
  json::Array goals(arrayMemberOf(mark.diagnostic.getObject("data"), "goals"));
  append_range(goals, arrayMemberOf(other.diagnostic.getObject("data"), "goals"));
  mark.diagnostic["data"] = json::Object{{"goals", std::move(goals)}};
}

std::vector<FaultMark> mergeByFault(std::vector<FaultMark> marks) {
  std::vector<std::vector<FaultMark>> groups; // In each group, the mark with the most keys comes first.
  for (FaultMark &mark : marks) {
    auto same = find_if(groups, [&](const std::vector<FaultMark> &group) { return isSameFault(group.front(), mark); });
    std::vector<FaultMark> &group = same == groups.end() ? groups.emplace_back() : *same;
    bool leads = !group.empty() && mark.faultKeys.size() > group.front().faultKeys.size();
    group.insert(leads ? group.begin() : group.end(), std::move(mark));
  }
  std::vector<FaultMark> merged;
  for (std::vector<FaultMark> &group : groups) {
    for (const FaultMark &other : drop_begin(group))
      mergeMarkInto(group.front(), other);
    merged.push_back(std::move(group.front()));
  }
  return merged;
}

} // namespace tenon::lsp
