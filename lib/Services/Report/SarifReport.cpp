//===- SarifReport.cpp - Results for code scanning ------------------------===//
//
// The format is "Static Analysis Results Interchange Format (SARIF) Version 2.1.0" by OASIS. GitHub asks for more than
// its schema does: each result needs a place with a line, and so does each step of a trace. Each rule needs a full
// description and a help text, and a path must not lead through a symbolic link.
//
//===----------------------------------------------------------------------===//

#include "tenon/Services/Report/SarifReport.h"

#include "tenon/Config/Version.h"
#include "tenon/Services/Report/FileUri.h"

#include "llvm/ADT/MapVector.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/SmallString.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/Path.h"

using namespace llvm;

namespace tenon {

//===----------------------------------------------------------------------===//
// Rules
//===----------------------------------------------------------------------===//

namespace {

struct SarifRule {
  StringRef id, description;
  Alert::Level level = Alert::Level::Warning;
  std::string help = {};
};

} // namespace

/// Returns the description of a goal kind's rule, or an empty string for a value beyond the enumeration.
static StringRef describeGoalKind(CheckKind kind) {
  switch (kind) {
  case CheckKind::Deadlock:
    return "The system must not deadlock.";
  case CheckKind::Safety:
    return "No run may fail an assertion, have undefined behavior, break a property or reach ERROR.";
  case CheckKind::Progress:
    return "The actions of a progress test must keep happening.";
  case CheckKind::Ltl:
    return "All runs must satisfy a temporal formula.";
  case CheckKind::Refinement:
    return "The system must refine its specification.";
  case CheckKind::Simulation:
    return "One system must simulate another.";
  case CheckKind::Interface:
    return "A component must have an interface under which it keeps a property.";
  case CheckKind::Repair:
    return "A goal that asks for a repair must hold.";
  case CheckKind::Equivalence:
    return "Two systems must be equivalent.";
  case CheckKind::Controller:
    return "A controller must exist for the plant and its goals.";
  case CheckKind::Compatibility:
    return "No controller may escape its goals by making an assumption fail.";
  case CheckKind::Reachability:
    return "Some run must reach the target.";
  case CheckKind::Stuck:
    return "No thread may wait or spin for ever.";
  case CheckKind::Invariant:
    return "An invariant must hold in every state.";
  case CheckKind::Contract:
    return "A component must keep its contract.";
  case CheckKind::Race:
    return "Threads must not have a data race.";
  }
  return "";
}

static std::vector<SarifRule> allSarifRules() {
  static constexpr std::pair<StringRef, StringRef> NamedWarnings[] = {
#include "tenon/Config/WarningMeanings.inc"
#include "tenon/Support/FileEncoding.h"
  };
  std::vector<SarifRule> rules;
  for (int number = 0; !describeGoalKind(static_cast<CheckKind>(number)).empty(); ++number) {
    auto kind = static_cast<CheckKind>(number);
    rules.push_back({checkKindName(kind), describeGoalKind(kind), Alert::Level::Error,
                     "The message gives the verdict, and the code flow shows a counterexample if there is one. "
                     "`tenon view FILE` writes a page that explains the result."});
  }
  rules.push_back({InputErrorRule, "The input or the call has an error.", Alert::Level::Error,
                   "Correct the error that the message names, and run Tenon again."});
  rules.push_back({UndecidedRule, "A limit or an interrupt has ended the check before its verdict.",
                   Alert::Level::Warning, "Raise the limit that the message names, or check a smaller system."});
  for (auto [name, meaning] : NamedWarnings)
    rules.push_back({name, meaning, Alert::Level::Warning,
                     ("If you mean this, write `// tenon: allow " + name + "` at the end of the line.").str()});
  return rules;
}

static StringRef sarifLevelOf(Alert::Level level) {
  return level == Alert::Level::Error ? "error" : level == Alert::Level::Warning ? "warning" : "note";
}

//===----------------------------------------------------------------------===//
// Places and texts
//===----------------------------------------------------------------------===//

/// Returns a SARIF message with literal text. Braces are doubled, since they mark placeholders. `](` gets a space,
/// since it would begin a link and has no escape.
static json::Object sarifMessageOf(StringRef text) {
  std::string literal;
  for (char c : text) {
    if (c == '(' && literal.ends_with(']'))
      literal += ' ';
    literal.append(c == '{' || c == '}' ? 2 : 1, c);
  }
  return json::Object{{"text", toValidUtf8(literal)}};
}

namespace {

class SarifWriter {
public:
  explicit SarifWriter(raw_ostream &os) : json(os, 2) {
    // If the current folder cannot be resolved, the paths stay as they were given.
    if (sys::fs::real_path(".", sourceRootPath))
      sourceRootPath.clear();
    else if (!sourceRootPath.ends_with("/"))
      sourceRootPath += '/';
  }

  void writeLog(ArrayRef<Alert> alerts);

private:
  void writeTool();
  void writeInvocation(ArrayRef<Alert> alerts);
  void writeAlert(const Alert &alert);
  void writeCodeFlow(const Alert &alert);
  void writeArtifact(StringRef file);
  void writePlace(const Alert::Place &place);

  static constexpr StringRef SourceRootUriBaseId = "%SRCROOT%";

  json::OStream json;
  std::vector<SarifRule> rules = allSarifRules();
  SmallString<128> sourceRootPath; ///< The real path of the current folder, with a trailing slash.
};

} // namespace

void SarifWriter::writeArtifact(StringRef file) {
  SmallString<128> path(sys::path::is_absolute(file) ? "" : sourceRootPath.str());
  path += file;
  SmallString<128> real;
  if (!sys::fs::is_regular_file(path) || sys::fs::real_path(path, real)) {
    real = path;
    sys::path::remove_dots(real, /*remove_dot_dot=*/true);
  }
  StringRef name = real;
  bool isBelowRoot = !sourceRootPath.empty() && name.consume_front(sourceRootPath);
  json.attribute("uri", sys::path::is_absolute(name) ? fileUri(name) : relativeUri(name));
  if (isBelowRoot)
    json.attribute("uriBaseId", SourceRootUriBaseId);
}

void SarifWriter::writePlace(const Alert::Place &place) {
  if (!place.file.empty())
    json.attributeObject("physicalLocation", [&] {
      json.attributeObject("artifactLocation", [&] { writeArtifact(place.file); });
      json.attributeObject("region", [&] {
        json.attribute("startLine", std::max<size_t>(place.line, 1));
        if (place.column != 0)
          json.attribute("startColumn", place.column);
        if (place.endColumn == 0)
          return;
        json.attribute("endLine", place.endLine);
        json.attribute("endColumn", place.endColumn);
      });
    });
  if (!place.message.empty())
    json.attribute("message", sarifMessageOf(place.message));
}

//===----------------------------------------------------------------------===//
// The log
//===----------------------------------------------------------------------===//

/// Writes an alert's steps as one flow per thread. `executionOrder` gives their interleaving.
void SarifWriter::writeCodeFlow(const Alert &alert) {
  MapVector<StringRef, std::vector<size_t>> threads;
  for (auto [number, step] : enumerate(alert.steps))
    threads[step.thread].push_back(number);
  writeObjects(json, "threadFlows", threads, [&](const auto &thread) {
    if (!thread.first.empty())
      json.attribute("id", toValidUtf8(thread.first));
    writeObjects(json, "locations", thread.second, [&](size_t number) {
      const Alert::Step &step = alert.steps[number];
      // A step of an FSP process has no line, so it is shown at the alert's location.
      Alert::Place place = step.place.file.empty() ? alert.place : step.place;
      place.message = (step.isInCycle ? "for ever: " : "") + step.place.message;
      json.attribute("executionOrder", number + 1);
      json.attributeObject("location", [&] { writePlace(place); });
    });
  });
}

void SarifWriter::writeAlert(const Alert &alert) {
  json.attribute("ruleId", alert.rule);
  if (auto rule = find_if(rules, [&](const SarifRule &one) { return one.id == alert.rule; }); rule != rules.end())
    json.attribute("ruleIndex", rule - rules.begin());
  json.attribute("level", sarifLevelOf(alert.level));
  json.attribute("message", sarifMessageOf(alert.message));
  if (!alert.place.file.empty())
    writeObjects(json, "locations", ArrayRef(alert.place), [&](const Alert::Place &place) { writePlace(place); });
  // Number the related locations, since the SARIF schema forbids two equal ones.
  if (!alert.relatedPlaces.empty())
    writeObjects(json, "relatedLocations", alert.relatedPlaces, [&](const Alert::Place &place) {
      json.attribute("id", &place - alert.relatedPlaces.data() + 1);
      writePlace(place);
    });
  if (!alert.steps.empty())
    json.attributeArray("codeFlows", [&] { json.object([&] { writeCodeFlow(alert); }); });
}

void SarifWriter::writeTool() {
  json.attributeObject("driver", [&] {
    json.attribute("name", "Tenon");
    json.attribute("version", TENON_VERSION_STRING);
    json.attribute("semanticVersion", TENON_VERSION_STRING);
    writeObjects(json, "rules", rules, [&](const SarifRule &rule) {
      json.attribute("id", rule.id);
      json.attribute("shortDescription", json::Object{{"text", rule.description}});
      json.attribute("fullDescription", json::Object{{"text", rule.description}});
      json.attribute("help", json::Object{{"text", (rule.description + " " + rule.help).str()}});
      json.attribute("defaultConfiguration", json::Object{{"level", sarifLevelOf(rule.level)}});
    });
  });
}

/// Writes whether Tenon ran successfully. Finding a violation counts as success. If checks could not be completed,
/// notifications say why.
void SarifWriter::writeInvocation(ArrayRef<Alert> alerts) {
  auto obstacles = make_filter_range(alerts, [](const Alert &alert) { return alert.abortsCheck; });
  json.attribute("executionSuccessful", obstacles.empty());
  if (obstacles.empty())
    return;
  writeObjects(json, "toolExecutionNotifications", obstacles, [&](const Alert &alert) {
    json.attribute("level", "error");
    json.attribute("message", sarifMessageOf(alert.message));
    if (!alert.place.file.empty())
      writeObjects(json, "locations", ArrayRef(alert.place), [&](const Alert::Place &place) { writePlace(place); });
  });
}

void SarifWriter::writeLog(ArrayRef<Alert> alerts) {
  auto writeRun = [&] {
    json.attributeObject("tool", [&] { writeTool(); });
    json.attributeArray("invocations", [&] { json.object([&] { writeInvocation(alerts); }); });
    if (!sourceRootPath.empty())
      json.attribute("originalUriBaseIds",
                     json::Object{{SourceRootUriBaseId, json::Object{{"uri", fileUri(sourceRootPath)}}}});
    json.attribute("columnKind", "utf16CodeUnits");
    writeObjects(json, "results", alerts, [&](const Alert &alert) { writeAlert(alert); });
  };
  json.object([&] {
    json.attribute("$schema",
                   "https://docs.oasis-open.org/sarif/sarif/v2.1.0/errata01/os/schemas/sarif-schema-2.1.0.json");
    json.attribute("version", "2.1.0");
    json.attributeArray("runs", [&] { json.object(writeRun); });
  });
}

void writeSarif(ArrayRef<Alert> alerts, raw_ostream &os) {
  SarifWriter(os).writeLog(alerts);
  os << '\n';
}

} // namespace tenon
