//===- Alerts.cpp - Findings with source locations ------------------------===//

#include "tenon/Services/Report/Alerts.h"

#include "FaultParts.h"

#include "tenon/Check/Runs/AccessText.h"
#include "tenon/Services/Report/ReportParts.h"

#include "llvm/ADT/DenseMap.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/SmallPtrSet.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

void serializeMembers(Parcel &parcel, Alert::Place &place) {
  parcel.serialize(place.file, place.line, place.column, place.endLine, place.endColumn, place.message, place.faultKey);
}

void serializeMembers(Parcel &parcel, Alert::Step &step) {
  parcel.serialize(step.thread, step.place, step.isInCycle);
}

void serializeMembers(Parcel &parcel, Alert &alert) {
  parcel.serialize(alert.rule, alert.level, alert.message, alert.place, alert.relatedPlaces, alert.steps,
                   alert.abortsCheck);
}

/// Returns true if the name is a real file, unlike standard input or a built-in library such as `<mutex>`.
static bool canBeOpened(StringRef file) {
  return !file.empty() && file != "-" && !(file.starts_with('<') && file.ends_with('>'));
}

static Alert::Place alertPlaceOf(const SourcePlace &source, std::string message = "") {
  if (source.line == 0 || !canBeOpened(source.file))
    return {.file = "", .message = std::move(message)};
  return {.file = source.file, .line = source.line, .message = std::move(message), .range = source.range};
}

/// Adds a place that has a file. The first becomes the alert's primary place, and later ones become related places.
static void addPlace(Alert &alert, Alert::Place place) {
  if (place.file.empty())
    return;
  if (alert.place.file.empty())
    alert.place = std::move(place);
  else
    alert.relatedPlaces.push_back(std::move(place));
}

//===----------------------------------------------------------------------===//
// Runs
//===----------------------------------------------------------------------===//

static Alert::Step alertStepOf(const Run::Step &step, const Run &run, bool isInCycle) {
  std::string text = step.cSourceLine                                  ? step.cSourceLine->text
                     : step.hiddenAction.empty() || !step.text.empty() ? step.textWithReads()
                                                                       : step.action + " (" + step.hiddenAction + ")";
  if (std::vector<std::string> values = describeValues(step.values, /*withInternal=*/false); !values.empty())
    text += "; " + join(values, ", ");
  auto movers = map_range(step.movers, [&](const std::string &name) { return run.displayNameOf(name); });
  std::string thread = step.movers.empty() || run.moversAreFunctions ? "" : run.displayNameOf(step.movers.front());
  if (!step.movers.empty())
    text = join(movers, ", ") + ": " + text;

  SourcePlace source;
  if (step.cSourceLine)
    source = {.file = step.cSourceLine->path, .line = step.cSourceLine->line};
  // If several components take the step together, use the first statement that is in the user's code.
  auto own = find_if(step.statements, [](const Run::Statement &statement) {
    return !statement.isInternal && statement.source.line != 0 && canBeOpened(statement.source.file);
  });
  if (own != step.statements.end()) {
    source = own->source;
    thread = run.displayNameOf(own->component);
  }
  return {std::move(thread), alertPlaceOf(source, std::move(text)), isInCycle};
}

static std::vector<Alert::Step> alertStepsOf(const Run &run) {
  std::vector<std::pair<const Run::Step *, bool>> all; // Each step, and whether it is in the cycle.
  for (const Run::Step &step : run.trace)
    if (!step.isInitialChoice)
      all.emplace_back(&step, false);
  for (const Run::Step &step : ArrayRef(run.cycle).drop_front(run.isIdleForever()))
    all.emplace_back(&step, true);
  // Drop the middle of a long run, since GitHub shows only a thousand steps and rejects a log with far more.
  constexpr size_t MaxStepsAtEachEnd = 499;
  size_t leftOut = 0;
  if (all.size() > 2 * MaxStepsAtEachEnd + 1) {
    for (const auto &entry : ArrayRef(all).drop_front(MaxStepsAtEachEnd).drop_back(MaxStepsAtEachEnd))
      leftOut += entry.first->representedStepCount();
    all.erase(all.begin() + MaxStepsAtEachEnd + 1, all.end() - MaxStepsAtEachEnd);
  }
  std::vector<Alert::Step> steps;
  for (auto [step, isInCycle] : all)
    steps.push_back(alertStepOf(*step, run, isInCycle));
  if (leftOut != 0)
    steps[MaxStepsAtEachEnd].place.message = "(" + countWithNoun(leftOut, "step") + " are left out)";
  return steps;
}

/// Adds a location that is part of the fault itself. `what` becomes its `faultKey`, by which equal faults are merged.
static void addFaultLocation(Alert &alert, std::string what, Alert::Place place) {
  place.faultKey = std::move(what);
  addPlace(alert, std::move(place));
}

static void addRaceAccesses(Alert &alert, ArrayRef<Run::RacingAccess> accesses, const Run &run) {
  for (const Run::RacingAccess &access : accesses) {
    std::string text = join(describeAccess(access, run), "; ");
    alert.message += "\n" + text;
    addFaultLocation(alert, "races on " + access.accessedName, alertPlaceOf(access.source, text));
  }
}

/// Returns the start positions of the model's statements that join a thread.
static SmallPtrSet<const char *, 8> joinStatementPositions(const ProgramSystem &system) {
  auto isLink = [&](VariableId id) {
    return id < system.variables.size() && system.variables[id].isShared && system.variables[id].linksThreads;
  };
  SmallPtrSet<const char *, 8> joins;
  for (const Program &program : system.components)
    for (const ProgramTransition &step : program.transitions) {
      bool waitsForSpawn = program.isSpawned && step.from == program.initial;
      if (!waitsForSpawn && step.action.guard && any_of(variablesOf(step.action.guard), isLink))
        joins.insert(step.range.Start.getPointer());
    }
  return joins;
}

/// Sorts stuck threads so that those in a wait cycle come first. Within each group, threads that merely wait in a join
/// come last.
static void sortLikelyCausesFirst(std::vector<const Run::ComponentStatus *> &stuck, const Run &run) {
  SmallPtrSet<const char *, 8> joins;
  if (run.programs)
    joins = joinStatementPositions(*run.programs);
  auto onlyJoins = [&](const Run::ComponentStatus &leaf) {
    if (run.programs)
      return joins.contains(leaf.source.range.Start.getPointer());
    // In C, `awaitedComponents` names what the thread waits for, which is another thread only in a join.
    return any_of(run.componentStatuses,
                  [&](const Run::ComponentStatus &other) { return is_contained(leaf.awaitedComponents, other.name); });
  };
  auto rankOf = [&](const Run::ComponentStatus *leaf) {
    return std::pair(none_of(run.waitCycle, [&](size_t wait) { return run.resourceWaits[wait].thread == leaf->name; }),
                     onlyJoins(*leaf));
  };
  DenseMap<const Run::ComponentStatus *, std::pair<bool, bool>> ranks;
  for (const Run::ComponentStatus *leaf : stuck)
    ranks[leaf] = rankOf(leaf);
  stable_sort(stuck, [&](const Run::ComponentStatus *a, const Run::ComponentStatus *b) {
    return ranks.lookup(a) < ranks.lookup(b);
  });
}

static void addStuckThreadLocations(Alert &alert, const Run &run) {
  using enum Run::ComponentStatus::Kind;
  std::vector<const Run::ComponentStatus *> stuck;
  for (const Run::ComponentStatus &leaf : run.componentStatuses)
    if (leaf.kind != Ended && leaf.kind != Idle)
      stuck.push_back(&leaf);
  sortLikelyCausesFirst(stuck, run);
  for (const Run::ComponentStatus *leaf : stuck) {
    StringRef verb = leaf->kind == Waits ? " waits here" : leaf->kind == Spins ? " spins here" : " has stopped here";
    std::string obstacle = leaf->waitReason.empty() ? "" : " for " + leaf->waitReason;
    addFaultLocation(alert, "stuck " + keyOfWait(run, *leaf),
                     alertPlaceOf(leaf->source, run.displayNameOf(leaf->name) + verb.str() + obstacle));
  }
}

/// Returns the source position of the trace's last step. It has no file if there is no step, or if only FSP processes
/// take it.
static Alert::Place placeOfLastStep(const Run &run, StringRef consequence) {
  if (run.trace.empty() || run.trace.back().isInitialChoice)
    return {};
  Alert::Place place = alertStepOf(run.trace.back(), run, /*isInCycle=*/false).place;
  place.message = ("this step " + consequence + ": " + place.message).str();
  return place;
}

/// Appends a description of the counterexample's final state to the alert's message, and adds the source locations at
/// fault.
static void addFinalStateDescription(Alert &alert, const Run &run, const Answer &result) {
  if (!run.race.empty())
    return addRaceAccesses(alert, run.race, run);
  // A counterexample to a formula may end with stuck threads by coincidence. Describe them only if they are the fault.
  bool isAboutEnd =
      is_contained({CheckKind::Deadlock, CheckKind::Stuck, CheckKind::Progress}, result.kind) || run.isIdleForever();
  std::vector<std::string> ending;
  if (isAboutEnd || run.failure || run.condition)
    ending = run.describeEnding(/*complete=*/false);
  for (const std::string &line : ending)
    alert.message += "\n" + line;
  addFaultLocation(alert, "fails", alertPlaceOf(run.faultLocation, result.reason));
  if (run.failure) {
    std::string kind = run.failure->kind ? std::to_string(static_cast<int>(*run.failure->kind)) : "ERROR";
    addFaultLocation(alert, "fails by " + kind,
                     alertPlaceOf(run.failure->source, ending.empty() ? "" : ending.front()));
  } else if (run.condition) {
    addFaultLocation(alert, "is false: " + run.condition->text,
                     alertPlaceOf(run.condition->source, run.condition->describe()));
    addPlace(alert, placeOfLastStep(run, "breaks `" + run.condition->text + "`"));
  } else if (isAboutEnd) {
    addStuckThreadLocations(alert, run);
  } else if (run.ending == Run::Ending::Error && alert.place.file.empty()) {
    addFaultLocation(alert, "violates " + run.failingComponent,
                     placeOfLastStep(run, "violates " + run.displayNameOf(run.failingComponent)));
  }
}

//===----------------------------------------------------------------------===//
// Goals and diagnostics
//===----------------------------------------------------------------------===//

/// Returns a line with the system, the question, the verdict and the reason.
static std::string headlineOf(const Answer &result) {
  std::string text = result.system + ": `" + describeQuestion(result) + "` ";
  text += result.verdictText() == verdictName(Verdict::Holds) ? "holds" : "is " + result.verdictText().str();
  if (result.verdict != Verdict::Unknown && !result.meetsExpectation()) {
    if (result.expectation == Expectation::Vacuous)
      text += ", but was expected to be vacuous";
    else if (result.expectation == Expectation::Violated && !result.vacuous)
      text += ", but was expected to be violated";
  }
  if (result.certified == false)
    text += ", and the independent check disagrees";
  return result.reason.empty() ? text : text + ": " + result.reason;
}

static Alert alertOfGoal(const Answer &result) {
  bool isOnlyOpen = result.verdict == Verdict::Unknown && result.certified != false && !result.vacuous;
  Alert alert{checkKindName(result.kind).str(),
              isOnlyOpen ? Alert::Level::Warning : Alert::Level::Error,
              headlineOf(result),
              {}};
  if (const std::optional<Run> &run = result.counterexample) {
    if (std::string inputs = join(describeValues(run->initialValues, /*withInternal=*/false), ", ");
        run->initialValuesAreInputs && !inputs.empty())
      alert.message += "\ninputs: " + inputs;
    addFinalStateDescription(alert, *run, result);
    alert.steps = alertStepsOf(*run);
  }
  for (const std::string &note : result.notes)
    alert.message += "\n" + note;
  return alert;
}

/// Returns the alert for an additional data race that the search has found. Unlike the first race, it has no trace.
static Alert alertOfOtherRace(const Answer &result, ArrayRef<Run::RacingAccess> accesses) {
  Alert alert{checkKindName(CheckKind::Race).str(),
              Alert::Level::Error,
              result.system + ": there is also a data race on `" + accesses.front().accessedName + "`",
              {}};
  addRaceAccesses(alert, accesses, *result.counterexample);
  return alert;
}

std::vector<Alert> alertsOfAnswer(const Answer &result) {
  std::vector<Alert> alerts = {alertOfGoal(result)};
  if (result.counterexample)
    for (const std::vector<Run::RacingAccess> &race : result.counterexample->otherRaces)
      alerts.push_back(alertOfOtherRace(result, race));
  return alerts;
}

static void addGoalLocation(Alert &alert, const Answer &result, const Alert::Place &goal) {
  // The goals of a C program are implicit, so its entry function is used only if the alert has no other place.
  bool isProgram = result.counterexample && result.counterexample->initialValuesAreInputs;
  if (alert.place.file.empty())
    alert.place = goal;
  else if (!isProgram && goal.line != 0 && (goal.line != alert.place.line || goal.file != alert.place.file))
    alert.relatedPlaces.push_back({.file = goal.file, .line = goal.line, .message = GoalLocationMessage.str()});
}

static Alert::Place alertPlaceOf(const PlacedDiagnostic &diagnostic, std::string message = "") {
  Alert::Place place{.file = "", .message = std::move(message)};
  if (!canBeOpened(diagnostic.file))
    return place;
  place.file = diagnostic.file;
  place.line = diagnostic.begin.line;
  place.column = diagnostic.begin.utf16Column;
  if (diagnostic.end != diagnostic.begin) {
    place.endLine = diagnostic.end.line;
    place.endColumn = diagnostic.end.utf16Column;
  }
  return place;
}

static Alert alertOfDiagnostic(const PlacedDiagnostic &diagnostic) {
  // The alert level for each PlacedDiagnostic::Level.
  constexpr Alert::Level Levels[] = {Alert::Level::Error, Alert::Level::Warning, Alert::Level::Note, Alert::Level::Note,
                                     Alert::Level::Warning};
  bool isUndecided = diagnostic.severity == PlacedDiagnostic::Undecided;
  std::string rule = !diagnostic.name.empty() ? diagnostic.name : (isUndecided ? UndecidedRule : InputErrorRule).str();
  Alert alert{std::move(rule), Levels[diagnostic.severity], diagnostic.message, alertPlaceOf(diagnostic)};
  alert.abortsCheck = isUndecided || diagnostic.severity == PlacedDiagnostic::Error;
  for (const PlacedDiagnostic &note : diagnostic.notes)
    if (canBeOpened(note.file))
      addPlace(alert, alertPlaceOf(note, note.message));
    else
      alert.message += "\n" + note.message;
  return alert;
}

std::vector<Alert> alertsOf(ArrayRef<FileReport> reports, ArrayRef<PlacedDiagnostic> diagnostics,
                            function_ref<std::string(StringRef)> fileOf) {
  auto orInput = [&](Alert::Place place, StringRef input) {
    if (std::string file = fileOf(input); place.file.empty() && canBeOpened(file))
      place.file = std::move(file);
    return place;
  };
  std::vector<Alert> alerts;
  for (const FileReport &report : reports)
    for (const Answer &result : report.results) {
      if (result.meetsExpectation() && result.certified != false)
        continue;
      Alert::Place goal = orInput(alertPlaceOf(result.source), report.file);
      for (Alert &alert : alertsOfAnswer(result)) {
        addGoalLocation(alert, result, goal);
        alerts.push_back(std::move(alert));
      }
    }
  for (const PlacedDiagnostic &diagnostic : diagnostics) {
    Alert &alert = alerts.emplace_back(alertOfDiagnostic(diagnostic));
    alert.place = orInput(alert.place, diagnostic.input);
  }
  return alerts;
}

} // namespace tenon
