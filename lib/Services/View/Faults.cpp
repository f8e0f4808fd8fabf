//===- Faults.cpp - The faulty lines that a page highlights ---------------===//

#include "Faults.h"

#include "tenon/Check/Runs/AccessText.h"
#include "tenon/Services/Report/Alerts.h"
#include "tenon/Support/FileEncoding.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

static json::Value markOf(StringRef file, size_t line, StringRef text, bool isRelated) {
  json::Object mark{{"file", toValidUtf8(file)}, {"line", line}, {"text", toValidUtf8(text)}};
  if (isRelated)
    mark["related"] = true;
  return json::Value(std::move(mark));
}

/// Returns a source annotation for each access of a data race. It is shown below the source line, so its text omits the
/// line number and the statement.
static json::Array marksOfRace(ArrayRef<Run::RacingAccess> accesses, const Run &run) {
  json::Array marks;
  for (Run::RacingAccess access : accesses) {
    SourcePlace source = std::exchange(access.source, {});
    access.statement.clear();
    marks.push_back(markOf(source.file, source.line, join(describeAccess(access, run), "; "), /*isRelated=*/false));
  }
  return marks;
}

/// Returns a source annotation for each location of an alert. The locations of stuck threads are all primary, even
/// where the alert lists them as related.
static json::Array marksOfAlert(const Alert &alert, const Run &run) {
  json::Array marks;
  if (!alert.place.file.empty())
    marks.push_back(markOf(alert.place.file, alert.place.line, alert.place.message, /*isRelated=*/false));
  for (const Alert::Place &place : alert.relatedPlaces) {
    auto isStuckHere = [&](const Run::ComponentStatus &leaf) {
      return leaf.source.line == place.line && leaf.source.file == place.file;
    };
    marks.push_back(markOf(place.file, place.line, place.message, none_of(run.componentStatuses, isStuckHere)));
  }
  return marks;
}

void writeFaults(ArrayRef<Answer> results, json::OStream &json) {
  json::Array faults;
  for (size_t number = 0; number < results.size(); ++number) {
    const Answer &result = results[number];
    if (result.verdict != Verdict::Violated || !result.counterexample)
      continue;
    const Run &run = *result.counterexample;
    if (run.race.empty()) {
      faults.push_back(json::Object{{"result", number}, {"marks", marksOfAlert(alertsOfAnswer(result).front(), run)}});
      continue;
    }
    auto addRace = [&](ArrayRef<Run::RacingAccess> accesses) {
      faults.push_back(json::Object{{"result", number},
                                    {"race", toValidUtf8(accesses.front().accessedName)},
                                    {"marks", marksOfRace(accesses, run)}});
    };
    addRace(run.race);
    for (const std::vector<Run::RacingAccess> &other : run.otherRaces)
      addRace(other);
  }
  json.attribute("faults", std::move(faults));
}

void writeRejections(ArrayRef<RejectedEvent> rejections, json::OStream &json) {
  if (rejections.empty())
    return;
  writeObjects(json, "rejections", rejections, [&](const RejectedEvent &event) {
    json.attribute("result", event.resultIndex);
    json.attribute("file", toValidUtf8(event.file));
    json.attribute("line", event.line);
    json.attribute("reason", toValidUtf8(event.reason));
    json.attribute("first_line", event.firstLine);
    writeStringArray(json, "lines", event.surroundingLines);
    writeStringArray(json, "allowed", event.allowedEvents);
    if (!event.blockingReason.empty())
      json.attribute("refusal", markOf(event.blockingStatement.file, event.blockingStatement.line, event.blockingReason,
                                       /*isRelated=*/true));
  });
}

} // namespace tenon
