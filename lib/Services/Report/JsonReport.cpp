//===- JsonReport.cpp - Results as JSON -----------------------------------===//

#include "tenon/Services/Report/Report.h"

#include "RunJson.h"
#include "tenon/Check/Runs/OmittedSteps.h"
#include "tenon/Services/Report/ReportParts.h"

#include "tenon/Config/Version.h"
#include "tenon/Front/Sema/DefaultSystem.h"
#include "tenon/Support/Budget.h"
#include "tenon/Support/FileEncoding.h"

#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/JSON.h"

using namespace llvm;

namespace tenon {

/// Writes an integer member of any size from its decimal `digits`, or from `count` if `digits` is empty.
static void writeCount(json::OStream &json, StringRef key, StringRef digits, uint64_t count = 0) {
  json.attributeBegin(key);
  json.rawValue(digits.empty() ? std::to_string(count) : digits.str());
  json.attributeEnd();
}

void writeDocument(raw_ostream &os, function_ref<void(json::OStream &)> members) {
  json::OStream json(os, 2);
  json.object([&] {
    json.attribute("tool", "tenon");
    json.attribute("version", TENON_VERSION_STRING);
    members(json);
  });
  os << '\n';
}

void writeStringArray(json::OStream &json, StringRef key, ArrayRef<std::string> texts) {
  json.attribute(key, json::Array(map_range(texts, toValidUtf8)));
}

/// Writes a JSON array with one element for each step in `parts`. A placeholder for omitted steps is expanded into
/// those steps.
static void writeArrayOverSteps(json::OStream &json, StringRef key, ArrayRef<ArrayRef<Run::Step>> parts,
                                function_ref<void(const Run::Step &)> writeElement) {
  json.attributeArray(key, [&] {
    for (ArrayRef<Run::Step> steps : parts)
      forEachStep(steps, writeElement);
  });
}

/// Returns the number of elements that writeArrayOverSteps() writes for these steps. Discarded steps share one element.
static size_t countArrayElements(ArrayRef<Run::Step> steps) {
  size_t count = 0;
  for (const Run::Step &step : steps)
    count += step.omittedSteps && step.omittedSteps->log ? step.representedStepCount() : 1;
  return count;
}

static void writeSteps(json::OStream &json, StringRef key, ArrayRef<Run::Step> steps) {
  writeArrayOverSteps(json, key, {steps}, [&](const Run::Step &step) { json.value(toValidUtf8(step.action)); });
}

using StepNames = std::vector<std::string> Run::Step::*;

static void writeNameListPerStep(json::OStream &json, StringRef key, ArrayRef<Run::Step> steps, StepNames names) {
  writeArrayOverSteps(json, key, {steps},
                      [&](const Run::Step &step) { json.value(json::Array(map_range(step.*names, toValidUtf8))); });
}

namespace {

/// Determines which of a run's optional JSON arrays have any content.
struct OptionalStepArrays {
  explicit OptionalStepArrays(const Run &run) {
    size_t position = 0;
    for (ArrayRef<Run::Step> steps : {ArrayRef(run.trace), ArrayRef(run.cycle)})
      forEachStep(steps, [&](const Run::Step &step) {
        if (step.hasNoSyncPartner)
          stepsWithoutPartner.push_back(position);
        ++position;
        hasStepTexts |= !step.text.empty();
        hasSourceLocations |= !step.statements.empty();
      });
  }

  std::vector<size_t> stepsWithoutPartner;
  bool hasStepTexts = false, hasSourceLocations = false;
};

} // namespace

/// Converts a scalar to a JSON boolean or 64-bit integer if possible, and otherwise to a string.
static json::Value scalarOf(const Sort &sort, const Rational &value, DataType item) {
  if (sort.kind == SortKind::Bool)
    return value.numerator != 0;
  std::string text = printValue({sort, {value}}, item);
  int64_t number;
  if (to_integer(text, number, 10))
    return number;
  return text;
}

static json::Value valueOf(const DataValue &value, DataType item) {
  if (value.sort.kind != SortKind::Array)
    return scalarOf(value.sort, value.scalar(), item);
  if (item.isSet())
    return printValue(value, item);
  json::Array elements;
  for (const Rational &element : value.elements)
    elements.push_back(scalarOf(value.sort.elementSort(), element, item));
  return elements;
}

void writeJson(ArrayRef<Valuation> values, json::OStream &json) {
  json.object([&] {
    for (const Valuation &value : values)
      if (!value.isScratch)
        json.attribute(value.variable, valueOf(value.value, value.elementType));
  });
}

static json::Value withPlace(json::Object object, const SourcePlace &place) {
  if (place.line != 0) {
    object["file"] = toValidUtf8(place.file);
    object["line"] = place.line;
  }
  return json::Value(std::move(object));
}

json::Array sourceLocationsOf(const Run::Step &step) {
  return json::Array(map_range(step.statements, [](const Run::Statement &statement) {
    return withPlace(json::Object{{"component", toValidUtf8(statement.component)}}, statement.source);
  }));
}

static void writeWaits(json::OStream &json, const Run &run) {
  if (!run.resourceWaits.empty())
    writeObjects(json, "waits", run.resourceWaits, [&](const Run::ResourceWait &wait) {
      json.attribute("component", toValidUtf8(wait.thread));
      json.attribute("resource", toValidUtf8(wait.resource));
      writeObjects(json, "held_by", wait.holders, [&](const Run::ResourceWait::Holder &holder) {
        json.attribute("component", toValidUtf8(holder.name));
        json.attribute("step", countArrayElements(ArrayRef(run.trace).take_front(holder.acquiringStep)));
      });
    });
  if (!run.waitCycle.empty())
    json.attribute("wait_cycle", json::Array(run.waitCycle));
}

static json::Value accessJson(const Run::RacingAccess &access) {
  return withPlace(json::Object{{"thread", toValidUtf8(access.thread)},
                                {"place", toValidUtf8(access.accessedName)},
                                {"write", access.isWrite},
                                {"atomic", access.isAtomic},
                                {"statement", toValidUtf8(access.statement)},
                                {"calls", json::Array(map_range(access.callStack, toValidUtf8))},
                                {"locks", json::Array(map_range(access.heldLocks, toValidUtf8))}},
                   access.source);
}

/// Writes the members `shown_names` and `changes`, which give names and values as the source spells them.
static void writeSourceLevelSpellings(json::OStream &json, const Run &run) {
  json::Object names;
  for (const auto &[name, shown] : run.displayNames)
    if (name != shown)
      names[toValidUtf8(name)] = toValidUtf8(shown);
  if (!names.empty())
    json.attribute("shown_names", std::move(names));
  if (run.programs && !run.initialValues.empty())
    writeArrayOverSteps(json, "changes", {run.trace, run.cycle}, [&](const Run::Step &step) {
      json.value(json::Array(describeValues(step.values, /*withInternal=*/false)));
    });
}

void writeEnding(json::OStream &json, const Run &run) {
  static constexpr const char *Endings[] = {"open", "error", "deadlock", "ended"};
  static constexpr const char *Standings[] = {"waits", "stopped", "ended", "idle", "spins"};
  static constexpr const char *Failures[] = {"assertion", "range", "undefined"};
  if (run.ending != Run::Ending::Unfinished)
    json.attribute("ending", Endings[static_cast<size_t>(run.ending)]);
  if (const std::optional<Run::Failure> &failure = run.failure)
    json.attribute(
        "failure",
        withPlace(json::Object{{"kind", failure->kind ? Failures[static_cast<size_t>(*failure->kind)] : "error"},
                               {"statement", toValidUtf8(failure->statement)},
                               {"detail", failure->detail}},
                  failure->source));
  if (const std::optional<Run::Condition> &condition = run.condition) {
    static constexpr const char *Outcomes[] = {"true", "false", "undefined"};
    json::Object values;
    for (const Valuation &value : condition->values)
      values[value.variable] = valueOf(value.value, value.elementType);
    json.attribute("condition", withPlace(json::Object{{"text", toValidUtf8(condition->text)},
                                                       {"outcome", Outcomes[static_cast<size_t>(condition->outcome)]},
                                                       {"part", toValidUtf8(condition->decidingPart)},
                                                       {"indices", condition->quantifierValues},
                                                       {"reads", json::Array(condition->decidingValues)},
                                                       {"values", std::move(values)}},
                                          condition->source));
  }
  if (!run.race.empty())
    json.attribute("race", json::Array(map_range(run.race, accessJson)));
  if (!run.otherRaces.empty())
    json.attributeArray("other_races", [&] {
      for (const std::vector<Run::RacingAccess> &race : run.otherRaces)
        json.value(json::Array(map_range(race, accessJson)));
    });
  json::Array leaves;
  for (const Run::ComponentStatus &leaf : run.componentStatuses) {
    json::Object entry{{"component", toValidUtf8(leaf.name)},
                       {"standing", Standings[static_cast<size_t>(leaf.kind)]},
                       {"state", toValidUtf8(leaf.state)}};
    if (!leaf.statement.empty()) {
      entry["statement"] = toValidUtf8(leaf.statement);
      entry["waits_for"] = toValidUtf8(leaf.waitReason);
    }
    if (!leaf.offeredActions.empty())
      entry["offers"] = json::Array(map_range(leaf.offeredActions, toValidUtf8));
    leaves.push_back(withPlace(std::move(entry), leaf.source));
  }
  if (!leaves.empty())
    json.attribute("stuck", std::move(leaves));
  writeWaits(json, run);
  if (!run.otherFailingComponents.empty())
    writeStringArray(json, "also_violated", run.otherFailingComponents);
  if (!run.neverOccurringNames.empty())
    writeStringArray(json, "starving", run.neverOccurringNames);
}

void writeCounterexample(json::OStream &json, const Run &counterexample, bool withFluents) {
  const OptionalStepArrays optional(counterexample);
  bool hasCycle = !counterexample.cycle.empty();
  writeSteps(json, "trace", counterexample.trace);
  if (hasCycle)
    writeSteps(json, "cycle", counterexample.cycle);
  writeNameListPerStep(json, "movers", counterexample.trace, &Run::Step::movers);
  if (hasCycle)
    writeNameListPerStep(json, "cycle_movers", counterexample.cycle, &Run::Step::movers);
  if (optional.hasSourceLocations)
    writeArrayOverSteps(json, "sources", {counterexample.trace, counterexample.cycle},
                        [&](const Run::Step &step) { json.value(sourceLocationsOf(step)); });
  writeEnding(json, counterexample);
  if (optional.hasStepTexts)
    writeArrayOverSteps(json, "shown", {counterexample.trace, counterexample.cycle},
                        [&](const Run::Step &step) { json.value(toValidUtf8(step.textWithReads())); });
  if (!optional.stepsWithoutPartner.empty())
    json.attributeArray("alone", [&] {
      for (size_t position : optional.stepsWithoutPartner)
        json.value(position);
    });
  if (withFluents)
    writeNameListPerStep(json, "fluents", counterexample.trace, &Run::Step::fluents);
  if (withFluents && hasCycle)
    writeNameListPerStep(json, "cycle_fluents", counterexample.cycle, &Run::Step::fluents);
  if (counterexample.initialValues.empty())
    return;
  json.attributeBegin("initial_values");
  writeJson(counterexample.initialValues, json);
  json.attributeEnd();
  auto writeValues = [&](const Run::Step &step) { writeJson(step.values, json); };
  writeArrayOverSteps(json, "values", {counterexample.trace}, writeValues);
  if (hasCycle)
    writeArrayOverSteps(json, "cycle_values", {counterexample.cycle}, writeValues);
}

static void writeRunAndWord(json::OStream &json, const Run &run, bool withFluents) {
  auto writeRun = [&] {
    writeCounterexample(json, run, withFluents);
    writeSourceLevelSpellings(json, run);
  };
  if (!run.visibleLabels)
    return writeRun();
  writeCounterexample(json, runOfWord(*run.visibleLabels), withFluents);
  json.attributeObject("system_run", writeRun);
}

static void writeTerminalSets(json::OStream &json, const Answer &result) {
  json.attribute("terminal_set_count", static_cast<int64_t>(std::get<TerminalSets>(result.evidence).count));
  writeObjects(json, "terminal_sets", result.terminalSets(), [&](const TerminalSetReport &set) {
    json.attribute("states", static_cast<int64_t>(set.stateCount));
    writeStringArray(json, "actions", set.actions);
    writeStringArray(json, "missing", set.missingActions);
    writeCounterexample(json, set.run, false);
  });
}

static void writeAssumptions(json::OStream &json, ArrayRef<AssumptionReport> assumptions) {
  writeObjects(json, "assumptions", assumptions, [&](const AssumptionReport &assumption) {
    json.attribute("name", assumption.automaton.name);
    json.attribute("about", toValidUtf8(assumption.satisfyingPart));
    json.attribute("states", static_cast<int64_t>(assumption.automaton.stateCount));
    json.attribute("transitions", static_cast<int64_t>(assumption.automaton.transitionCount));
    writeStringArray(json, "alphabet", assumption.automaton.alphabet);
    json.attribute("source", toValidUtf8(assumption.automaton.source));
  });
}

static void writeAutomaton(json::OStream &json, const AutomatonReport &automaton) {
  json.attribute("name", automaton.name);
  json.attribute("states", automaton.stateCount);
  json.attribute("transitions", automaton.transitionCount);
  json.attribute("source", toValidUtf8(automaton.source));
}

static void writeInterface(json::OStream &json, const InterfaceReport &report) {
  static constexpr const char *Outcomes[] = {"", "unknown", "true", "false", "assumption", "given"};
  static constexpr const char *Permissive[] = {"", "unknown", "proved", "not refuted", "refuted"};
  json.attributeObject("interface", [&] {
    json.attribute("verdict", Outcomes[static_cast<size_t>(report.outcome)]);
    json.attribute("safe", report.safe);
    json.attribute("permissive", Permissive[static_cast<size_t>(report.permissive)]);
    writeStringArray(json, "alphabet", report.alphabet);
    writeStringArray(json, "internal", report.internalActions);
    if (report.automaton)
      writeAutomaton(json, *report.automaton);
    if (report.wronglyAllowedTrace)
      writeStringArray(json, "wrongly_allowed", *report.wronglyAllowedTrace);
    if (report.wronglyForbiddenTrace)
      writeStringArray(json, "wrongly_forbidden", *report.wronglyForbiddenTrace);
    writeObjects(json, "predicates", report.predicates, [&](const InterfaceReport::Predicate &predicate) {
      json.attribute("place", toValidUtf8(predicate.programLocation));
      json.attribute("condition", toValidUtf8(predicate.condition));
    });
    if (report.bestSafe)
      json.attributeObject("best_safe", [&] { writeAutomaton(json, *report.bestSafe); });
    if (report.bestPermissive)
      json.attributeObject("best_permissive", [&] { writeAutomaton(json, *report.bestPermissive); });
    if (report.distinguishingTrace)
      writeStringArray(json, "difference", *report.distinguishingTrace);
  });
}

static void writeControllerReport(json::OStream &json, const ControlReport &report) {
  if (report.automaton)
    return json.attributeObject("controller", [&] {
      json.attribute("name", toValidUtf8(report.automaton->name));
      json.attribute("states", report.automaton->stateCount);
      json.attribute("transitions", report.automaton->transitionCount);
      writeStringArray(json, "alphabet", report.automaton->alphabet);
      json.attribute("most_permissive", report.isMostPermissive);
      writeStringArray(json, "abandoned", report.abandonedGoals);
      if (!report.automaton->source.empty())
        json.attribute("source", toValidUtf8(report.automaton->source));
    });
  writeStringArray(json, "goals_to_drop", report.goalsToDrop);
  writeStringArray(json, "actions_to_control", report.actionsToControl);
  json.attribute("position_count", report.positionCount);
  writeObjects(json, "play", report.counterStrategy, [&](const ControlReport::Position &position) {
    json.attribute("turn", position.turn);
    if (!position.state.empty())
      json.attribute("state", toValidUtf8(position.state));
    json.attributeArray("moves", [&] {
      for (const auto &[action, target] : position.moves)
        json.value(json::Object{{"action", toValidUtf8(action)}, {"to", target}});
    });
  });
}

static void writeRepair(json::OStream &json, const RepairReport &report) {
  json.attributeObject("repaired", [&] {
    json.attribute("component", report.component);
    json.attribute("outcome", outcomeName(report.outcome));
    json.attribute("method", report.method);
    json.attribute("states", static_cast<int64_t>(report.componentStateCount));
    writeObjects(json, "steps", report.steps, [&](const RepairStepReport &step) {
      json.attribute("trigger", step.trigger);
      json.attribute("trace", toValidUtf8(step.trace));
      if (!step.constraint.empty())
        json.attribute("constraint", toValidUtf8(step.constraint));
      json.attribute("location", toValidUtf8(step.location));
    });
    if (!report.divergingCycle.empty())
      writeStringArray(json, "cycle", report.divergingCycle);
    if (!report.diagnosis.empty())
      writeStringArray(json, "diagnosis", report.diagnosis);
    if (report.source.empty())
      return;
    if (!report.alternatives.empty() && report.alternatives.front().kind)
      json.attribute("kind", repairKindName(*report.alternatives.front().kind));
    writeStringArray(json, "costs", report.sideEffects);
    writeStringArray(json, "remarks", report.remarks);
    json.attribute("source", toValidUtf8(report.source));
    json.attribute("diff", toValidUtf8(report.diff));
    writeObjects(json, "alternatives", report.alternatives, [&](const RepairReport::Alternative &alternative) {
      if (alternative.kind)
        json.attribute("kind", repairKindName(*alternative.kind));
      writeStringArray(json, "grounds", alternative.justification);
      writeStringArray(json, "changes", alternative.changes);
      json.attribute("lines", json::Array(alternative.changedLines));
      writeStringArray(json, "costs", alternative.sideEffects);
      if (!alternative.differenceFromBest.empty())
        json.attribute("difference", toValidUtf8(alternative.differenceFromBest));
      json.attribute("source", toValidUtf8(alternative.source));
      json.attribute("diff", toValidUtf8(alternative.diff));
    });
  });
}

static void writeUnmetAssumption(json::OStream &json, const ContractReport::UnmetAssumption &unmetAssumption) {
  json.attributeObject("gap", [&] {
    if (!unmetAssumption.actingPart.empty())
      json.attribute("mover", toValidUtf8(unmetAssumption.actingPart));
    writeStringArray(json, "guarantees", unmetAssumption.guarantees);
    if (!unmetAssumption.assumingPart.empty())
      json.attribute("assumed_by", toValidUtf8(unmetAssumption.assumingPart));
    json.attribute("clause", toValidUtf8(unmetAssumption.clause));
    writeStringArray(json, "before", unmetAssumption.valuesBefore);
    writeStringArray(json, "after", unmetAssumption.valuesAfter);
  });
}

static void writeContracts(json::OStream &json, const ContractReport &report) {
  json.attributeObject("contracts", [&] {
    writeObjects(json, "premises", report.premises, [&](const ContractReport::Premise &premise) {
      json.attribute("subject", toValidUtf8(premise.subject));
      writeStringArray(json, "copies", premise.copies);
      writeStringArray(json, "assumes", premise.assumptions);
      writeStringArray(json, "guarantees", premise.guarantees);
      writeStringArray(json, "follows", premise.followedProtocols);
      writeStringArray(json, "assumed_conditions", premise.assumedConditions);
      writeStringArray(json, "guaranteed_conditions", premise.guaranteedConditions);
      json.attribute("verdict", verdictName(premise.verdict));
      json.attribute("method", premise.engine.empty() ? DirectMethod.str() : premise.engine);
      if (premise.verdict != Verdict::Unknown)
        writeCount(json, "states", premise.statistics.manyStates, premise.statistics.states);
    });
    writeObjects(json, "reliances", report.dependencies, [&](const ContractReport::Dependency &reliance) {
      json.attribute("part", toValidUtf8(reliance.part));
      json.attribute("assumes", toValidUtf8(reliance.assumption));
      json.attribute("on", toValidUtf8(reliance.dependsOnPart));
    });
    if (report.unmetAssumption)
      writeUnmetAssumption(json, *report.unmetAssumption);
    if (!report.run)
      return;
    json.attributeArray("run", [&] {
      for (const Run::Step &step : report.run->trace)
        json.value(toValidUtf8(step.hiddenAction.empty() ? step.action : step.hiddenAction));
    });
    json.attribute("real", report.isRealRun);
    writeStringArray(json, "refused_by", report.blockingParts);
  });
}

static void writeActionTrees(json::OStream &json, StringRef key, ArrayRef<ActionTree> branches) {
  writeObjects(json, key, branches, [&](const ActionTree &branch) {
    json.attribute("action", toValidUtf8(branch.action));
    writeActionTrees(json, "then", branch.children);
  });
}

static void writeSizeReport(json::OStream &json, const SizeReport &report) {
  json.attributeObject("every", [&] {
    json.attribute("constant", toValidUtf8(report.requestedSizes.constant));
    json.attribute("from", report.requestedSizes.from);
    if (report.requestedSizes.to)
      json.attribute("to", *report.requestedSizes.to);
    json.attribute("proved", report.isProved);
    if (report.checkedUpTo)
      json.attribute("up_to", *report.checkedUpTo);
    if (report.smallestViolatingSize)
      json.attribute("at", *report.smallestViolatingSize);
    if (report.threadsPerView == 0)
      return;
    json.attribute("members", report.threadsPerView);
    json.attribute("views", report.viewCount);
    writeStringArray(json, "grounds", report.justification);
  });
}

static void writeResult(json::OStream &json, const Answer &result, StringRef file) {
  json.object([&] {
    if (!file.empty())
      json.attribute("file", toValidUtf8(file));
    json.attribute("kind", checkKindName(result.kind));
    json.attribute("system", toValidUtf8(unqualifiedName(result.system)));
    if (unqualifiedName(result.system) != result.system)
      json.attribute("qualified_system", toValidUtf8(result.system));
    json.attribute("property",
                   result.property.empty() ? json::Value(nullptr) : json::Value(toValidUtf8(result.property)));
    json.attribute("method", result.method.empty() ? DirectMethod.str() : result.method);
    if (!result.fairness.empty())
      json.attribute("fairness", result.fairness);
    json.attribute("verdict", verdictName(result.verdict));
    if (!result.reason.empty())
      json.attribute("reason", toValidUtf8(result.reason));
    if (result.expectation != Expectation::None)
      json.attribute("expect", result.expectation == Expectation::Holds     ? "holds"
                               : result.expectation == Expectation::Vacuous ? "vacuous"
                                                                            : "violated");
    json.attribute("as_wanted", result.meetsExpectation());
    if (result.sizeReport)
      writeSizeReport(json, *result.sizeReport);
    if (result.vacuous)
      json.attribute("vacuous", true);
    if (!result.removedProperties.empty())
      writeStringArray(json, "without", result.removedProperties);
    // Omit the counts of an undecided search, since they vary from run to run.
    if (result.hasStatistics && result.verdict != Verdict::Unknown) {
      writeCount(json, "states", result.statistics.manyStates, result.statistics.states);
      writeCount(json, "transitions", result.statistics.manyTransitions, result.statistics.transitions);
    }
    if (result.counterexample)
      writeRunAndWord(json, *result.counterexample, result.kind == CheckKind::Ltl);
    if (result.counterexampleTree)
      writeActionTrees(json, "tree", *result.counterexampleTree);
    if (!result.terminalSets().empty())
      writeTerminalSets(json, result);
    if (result.contracts())
      writeContracts(json, *result.contracts());
    if (result.control())
      writeControllerReport(json, *result.control());
    if (result.interface())
      writeInterface(json, *result.interface());
    if (result.kind == CheckKind::Equivalence && !result.notes.empty())
      writeStringArray(json, "costs", result.notes);
    if (result.repair())
      writeRepair(json, *result.repair());
    if (result.verdict == Verdict::Holds && !result.componentsInProof.empty())
      writeStringArray(json, "needed_components", result.componentsInProof);
    if (!result.assumptions.empty())
      writeAssumptions(json, result.assumptions);
    if (result.iterations)
      json.attribute("iterations", static_cast<int64_t>(*result.iterations));
    if (result.membershipQueries || result.kind == CheckKind::Interface)
      json.attribute("membership_queries", static_cast<int64_t>(result.membershipQueries.value_or(0)));
    if (result.equivalenceQueries || result.kind == CheckKind::Interface)
      json.attribute("equivalence_queries", static_cast<int64_t>(result.equivalenceQueries.value_or(0)));
    if (result.satVariables)
      json.attribute("sat_variables", static_cast<int64_t>(*result.satVariables));
    if (result.satClauses)
      json.attribute("sat_clauses", static_cast<int64_t>(*result.satClauses));
    if (result.certified)
      json.attribute("certified", *result.certified);
    if (result.certified == true && result.trustsTranslation)
      json.attribute("afterTranslation", true);
  });
}

void writeJson(const Answer &result, json::OStream &json) {
  writeResult(json, result, "");
}

static void writeMessage(json::OStream &json, const PlacedDiagnostic &diagnostic) {
  json.attribute("message", toValidUtf8(diagnostic.message));
  if (diagnostic.file.empty())
    return;
  json.attribute("file", toValidUtf8(diagnostic.file));
  json.attribute("line", diagnostic.begin.line);
  json.attribute("column", diagnostic.begin.column);
  json.attribute("end_line", diagnostic.end.line);
  json.attribute("end_column", diagnostic.end.column);
}

void writeDiagnostics(ArrayRef<PlacedDiagnostic> diagnostics, json::OStream &json) {
  writeObjects(json, "diagnostics", diagnostics, [&](const PlacedDiagnostic &diagnostic) {
    json.attribute("severity", severityName(diagnostic.severity));
    if (!diagnostic.name.empty())
      json.attribute("name", diagnostic.name);
    if (!diagnostic.input.empty())
      json.attribute("input", toValidUtf8(diagnostic.input));
    writeMessage(json, diagnostic);
    writeObjects(json, "notes", diagnostic.notes, [&](const PlacedDiagnostic &note) { writeMessage(json, note); });
  });
}

void writeWithDiagnostics(StringRef object, ArrayRef<PlacedDiagnostic> diagnostics, raw_ostream &os) {
  std::string more;
  raw_string_ostream stream(more);
  json::OStream json(stream);
  json.object([&] { writeDiagnostics(diagnostics, json); });
  os << object.rtrim().drop_back() << ',' << StringRef(more).drop_front() << '\n';
}

void writeJson(ArrayRef<FileReport> reports, ArrayRef<PlacedDiagnostic> diagnostics, double seconds, raw_ostream &os) {
  writeDocument(os, [&](json::OStream &json) {
    if (reports.size() == 1)
      json.attribute("file", toValidUtf8(reports.front().file));
    else
      json.attributeArray("files", [&] {
        for (const FileReport &report : reports)
          json.value(toValidUtf8(report.file));
      });
    json.attributeArray("results", [&] {
      for (const FileReport &report : reports)
        for (const Answer &result : report.results)
          writeResult(json, result, reports.size() == 1 ? "" : report.file);
    });
    auto hasCoverage = [](const FileReport &report) { return report.coverage.has_value(); };
    if (any_of(reports, hasCoverage))
      writeObjects(json, "coverage", make_filter_range(reports, hasCoverage),
                   [&](const FileReport &report) { writeCoverage(*report.coverage, report.file, json); });
    writeDiagnostics(diagnostics, json);
    json.attributeObject("run", [&] {
      json.attribute("seconds", seconds);
      json.attribute("memory_bytes", static_cast<int64_t>(Budget::peakResidentBytes()));
      json.attributeArray("results", [&] {
        for (const FileReport &report : reports)
          for (const Answer &result : report.results)
            json.object([&] {
              if (!result.engine.empty())
                json.attribute("engine", result.engine);
              json.attribute("seconds", result.seconds);
              writeCount(json, "states", result.statistics.manyStates, result.statistics.states);
              json.attribute("depth", static_cast<int64_t>(result.statistics.depth));
              json.attribute("storage_bytes", static_cast<int64_t>(result.statistics.storageBytes));
              json.attribute("table_load", result.statistics.tableLoad);
              std::vector<std::string> notes = result.notes;
              append_range(notes, result.verboseNotes);
              writeStringArray(json, "notes", notes);
              if (!result.engineProgress.empty())
                json.attributeObject("attempts", [&] {
                  for (const EngineProgress &attempt : result.engineProgress)
                    json.attribute(attempt.engine, toValidUtf8(attempt.progress));
                });
              if (result.work != 0)
                json.attribute("work", static_cast<int64_t>(result.work));
              if (result.invariant() && !result.invariant()->lines.empty())
                writeStringArray(json, "invariant", result.invariant()->lines);
            });
      });
    });
  });
}

void writeStatisticsJson(StringRef file, ArrayRef<DefinitionStatistics> rows, ArrayRef<PlacedDiagnostic> diagnostics,
                         raw_ostream &os) {
  writeDocument(os, [&](json::OStream &json) {
    json.attribute("file", toValidUtf8(file));
    writeObjects(json, "definitions", rows, [&](const DefinitionStatistics &row) {
      json.attribute("name", toValidUtf8(row.name));
      json.attribute("kind", row.kind);
      if (!row.isComputed) {
        json.attribute("verdict", "unknown");
        json.attribute("reason", row.failureReason);
        return;
      }
      writeCount(json, "states", row.states);
      writeCount(json, "transitions", row.transitions);
      json.attribute("alphabet", static_cast<int64_t>(row.alphabetSize));
      writeCount(json, "deadlock_states", row.deadlockStates);
      writeCount(json, "error_transitions", row.errorTransitions);
    });
    writeDiagnostics(diagnostics, json);
  });
}

} // namespace tenon
