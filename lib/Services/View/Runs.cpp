//===- Runs.cpp - The counterexamples of a page ---------------------------===//

#include "Runs.h"

#include "Lanes.h"
#include "StateCells.h"

#include "tenon/Check/Runs/AccessText.h"
#include "tenon/Check/Runs/MessageTransfers.h"
#include "tenon/Check/Runs/SequenceChartRow.h"
#include "tenon/Check/Runs/Stepping.h"
#include "tenon/Lower/Finite/FiniteProgram.h"
#include "tenon/Lower/Processes/StateNames.h"
#include "tenon/Services/Report/ReportParts.h"
#include "tenon/Support/FileEncoding.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

static void writeNames(json::OStream &json, StringRef key, ArrayRef<std::string> names) {
  if (!names.empty())
    writeStringArray(json, key, names);
}

/// Writes which elements of arrays and sets a step has changed. For other variables, the new value suffices.
static void writeChangedElements(const Run::Step &step, json::OStream &json) {
  json::Object changed, named;
  for (const Valuation &value : step.values) {
    if (value.textsWithMemberNames)
      named[toValidUtf8(value.variable)] = json::Array(map_range(*value.textsWithMemberNames, toValidUtf8));
    else if (!value.isScratch && (value.changedTexts || value.queueTexts))
      changed[toValidUtf8(value.variable)] =
          json::Array(map_range(describeValues(value, /*withInternal=*/true), toValidUtf8));
  }
  if (!named.empty())
    json.attribute("named_changes", std::move(named));
  if (!changed.empty())
    json.attribute("changed", std::move(changed));
}

static void writeShownValues(const Run &run, json::OStream &json) {
  json::Object shown;
  for (const Valuation &value : run.initialValues)
    recordShownValue(value, shown);
  for (const Run::Step &step : concat<const Run::Step>(run.trace, run.cycle))
    for (const Valuation &value : step.values)
      recordShownValue(value, shown);
  json.attribute("shown_values", std::move(shown));
}

/// Writes which steps remain visible when the trace is folded (shortened for display). Steps are numbered from 1,
/// through the trace and then the cycle.
static void writeFoldedTrace(const Run &run, json::OStream &json) {
  auto write = [&](ArrayRef<Run::Step> steps, size_t first) {
    std::vector<ShownStep> kept = stepsOfAbbreviatedTrace(run, steps);
    if (kept.empty())
      for (size_t position = 0; position < steps.size(); ++position)
        kept.push_back({position, {}});
    for (const ShownStep &step : kept)
      if (!steps[step.position].isInitialChoice)
        json.value(json::Array{first + step.position, toValidUtf8(step.loopCountersText)});
  };
  json.attributeArray("kept", [&] {
    write(run.trace, 1);
    write(run.cycle, run.trace.size() + 1);
  });
}

static void writeSteps(const Run &run, json::OStream &json) {
  writeObjects(json, "steps", concat<const Run::Step>(run.trace, run.cycle), [&](const Run::Step &step) {
    json.attribute("action", toValidUtf8(step.text.empty() ? step.action : step.textWithReads()));
    if (!step.hiddenAction.empty() && step.text.empty())
      json.attribute("hidden", toValidUtf8(step.hiddenAction));
    if (const auto &code = step.cSourceLine)
      json.attribute(
          "code",
          json::Object{{"file", toValidUtf8(code->file)}, {"line", code->line}, {"text", toValidUtf8(code->text)}});
    writeNames(json, "movers", step.movers);
    if (step.hasNoSyncPartner)
      json.attribute("alone", true);
    writeNames(json, "fluents", step.fluents);
    if (std::string lines = step.describeSourceLines(); !lines.empty())
      json.attribute("lines", toValidUtf8(lines));
    if (step.values.empty())
      return;
    json.attribute("changes", toValidUtf8(join(describeValues(step.values, /*withInternal=*/false), ", ")));
    writeChangedElements(step, json);
    json.attributeBegin("values");
    writeJson(step.values, json);
    json.attributeEnd();
  });
  writeFoldedTrace(run, json);
  if (!run.cycle.empty())
    json.attribute("cycle", static_cast<int64_t>(run.trace.size()));
  if (!run.failingComponent.empty())
    json.attribute("culprit", toValidUtf8(run.failingComponent));
  if (run.failure || run.condition)
    writeNames(json, "ending", run.describeEnding(/*complete=*/true));
  if (!run.race.empty())
    writeObjects(json, "race", run.race, [&](const Run::RacingAccess &access) {
      json.attribute("thread", toValidUtf8(access.thread));
      json.attribute("text", toValidUtf8(join(describeAccess(access, run), "; ")));
      json.attribute("access", toValidUtf8((access.isWrite ? "writes " : "reads ") + access.accessedName));
      json.attribute("line", access.source.line);
    });
  writeNames(json, "starving", run.neverOccurringNames);
  if (!run.displayNames.empty())
    json.attributeObject("short_names", [&] {
      for (const auto &[name, shown] : run.displayNames)
        json.attribute(toValidUtf8(name), toValidUtf8(shown));
    });
  if (run.initialValuesAreInputs)
    json.attribute("inputs", true);
  if (run.initialValues.empty())
    return;
  json::Object buffers; // Maps each array of a buffer to its length variable and its message width.
  const ProgramVariable *length = nullptr;
  for (const ProgramVariable &variable : run.programs ? ArrayRef(run.programs->variables) : ArrayRef<ProgramVariable>())
    if (!length || length->component != variable.component)
      length = &variable;
    else if (programAt(*run.programs, variable.component).isBuffer)
      buffers[variable.name] = json::Object{
          {"name", length->name},
          {"width", static_cast<int64_t>(variable.sort.length) / static_cast<int64_t>(length->high->numerator)}};
  if (!buffers.empty())
    json.attribute("buffers", std::move(buffers));
  json.attributeBegin("initial");
  writeJson(run.initialValues, json);
  json.attributeEnd();
}

namespace {

/// The data of a run's sequence chart: a lane (column) for each component with its state after each step, and the
/// interactions between the lanes.
struct RunLanes {
  struct Lane {
    json::Object component;
    std::string name;
    std::vector<std::string> states = {};
  };
  std::vector<Lane> lanes;
  std::vector<std::optional<SequenceChartRow>> exchanges;

  Lane &add(StringRef name, std::optional<size_t> automaton, bool isMonitor, bool isProperty);
  void addProcess(const Run &run, uint32_t number, bool isMonitor, Systems &systems);
  void write(const Run &run, json::OStream &json);
  void writeWaitForGraph(const Run &run, json::OStream &json) const;
};

} // namespace

RunLanes::Lane &RunLanes::add(StringRef name, std::optional<size_t> automaton, bool isMonitor, bool isProperty) {
  json::Object component{{"name", toValidUtf8(name)}};
  if (automaton)
    component["automaton"] = *automaton;
  if (isMonitor)
    component["monitor"] = true;
  if (isProperty)
    component["property"] = true;
  return lanes.emplace_back(Lane{std::move(component), name.str()});
}

/// Adds the sequence chart's column for one LTS of the run's network.
void RunLanes::addProcess(const Run &run, uint32_t number, bool isMonitor, Systems &systems) {
  const Component &component = run.network->components[number];
  const Lts &lts = *component.lts;
  bool isSmall = lts.stateCount() <= systems.theOptions().maxStates;
  Lane &lane = add(component.name, isSmall ? systems.add(lts) : std::nullopt, isMonitor,
                   isDeclaredProperty(lts, systems.model()));
  auto nameOf = [&](StateId s) { return s == ErrorState ? "ERROR" : lts.end() == s ? "END" : std::to_string(s); };
  lane.states.push_back(nameOf(Lts::initial()));
  for (auto [step, exchange] : zip(concat<const Run::Step>(run.trace, run.cycle), exchanges)) {
    const auto *mover = find(step.networkStep.movers, number);
    if (mover == step.networkStep.movers.end()) {
      lane.states.push_back(lane.states.back());
      continue;
    }
    lane.states.push_back(
        nameOf(step.networkStep.targets[static_cast<size_t>(mover - step.networkStep.movers.begin())]));
    if (!exchange) {
      exchange.emplace().isHidden = !step.hiddenAction.empty();
      exchange->text = exchange->isHidden ? step.hiddenAction : step.textWithReads();
      exchange->kind = step.networkStep.visibleLabel == LabelTable::Tau ? SequenceChartRow::Kind::Local
                                                                        : SequenceChartRow::Kind::Action;
    }
    exchange->participants.push_back(static_cast<uint32_t>(lanes.size() - 1));
  }
}

void RunLanes::writeWaitForGraph(const Run &run, json::OStream &json) const {
  StringMap<size_t> numbers;
  for (auto [number, lane] : enumerate(lanes))
    numbers.try_emplace(lane.name, number);
  json::Array waits;
  for (const Run::ResourceWait &wait : run.resourceWaits) {
    auto hasLane = [&](const Run::ResourceWait::Holder &holder) { return numbers.contains(holder.name); };
    if (!numbers.contains(wait.thread) || !all_of(wait.holders, hasLane))
      return;
    json::Array holders;
    for (const Run::ResourceWait::Holder &holder : wait.holders)
      holders.push_back(json::Object{{"lane", numbers.lookup(holder.name)}, {"step", holder.acquiringStep + 1}});
    auto leaf = find_if(run.componentStatuses, [&](const Run::ComponentStatus &one) {
      return one.name == wait.thread && one.source.range.Start == wait.statement;
    });
    json::Object entry{{"lane", numbers.lookup(wait.thread)},
                       {"statement", leaf == run.componentStatuses.end() ? "" : toValidUtf8(leaf->statement)},
                       {"resource", toValidUtf8(run.displayNameOf(wait.resource))},
                       {"holders", std::move(holders)}};
    if (numbers.contains(wait.resource))
      entry["resource_lane"] = numbers.lookup(wait.resource);
    waits.push_back(std::move(entry));
  }
  if (waits.empty())
    return;
  json.attribute("waits", std::move(waits));
  json.attribute("wait_cycle", run.waitCycle);
}

void RunLanes::write(const Run &run, json::OStream &json) {
  static constexpr const char *Standings[] = {"waits", "stopped", "ended", "idle", "spins"};
  json.attributeArray("components", [&] {
    for (Lane &lane : lanes)
      json.value(std::move(lane.component));
  });
  json.attributeArray("states", [&] {
    for (size_t step = 0; step <= exchanges.size(); ++step)
      json.array([&] {
        for (const Lane &lane : lanes)
          json.value(lane.states[step]);
      });
  });
  json.attribute("exchanges", json::Array(exchanges));
  writeWaitForGraph(run, json);
  // Match the run's final component states (`leaves`) to lanes in order, since several components may have the same
  // name.
  json.attributeArray("leaves", [&] {
    auto next = lanes.begin();
    for (const Run::ComponentStatus &leaf : run.componentStatuses) {
      auto isNamed = [&](const Lane &lane) { return lane.name == leaf.name; };
      auto lane = std::find_if(next, lanes.end(), isNamed);
      if (lane == lanes.end() && (lane = find_if(lanes, isNamed)) == lanes.end())
        continue;
      next = std::next(lane);
      json.object([&] {
        json.attribute("lane", lane - lanes.begin());
        json.attribute("standing", Standings[static_cast<size_t>(leaf.kind)]);
        json.attribute("statement", toValidUtf8(leaf.statement));
        writeStringArray(json, "for",
                         leaf.waitReason.empty() ? ArrayRef(leaf.offeredActions) : ArrayRef(leaf.waitReason));
      });
    }
  });
}

static void fillProgramLane(const Run &run, uint32_t number, RunLanes::Lane &lane) {
  const Program &program = programAt(*run.programs, number);
  auto nameOf = [&](Location at) {
    return at == ErrorLocation ? "ERROR" : program.locations[at].end ? "END" : toValidUtf8(program.locations[at].name);
  };
  lane.component["lane"] = laneJsonOf(*run.programs, number);
  lane.states.push_back(nameOf(program.initial));
  for (const Run::Step &step : concat<const Run::Step>(run.trace, run.cycle)) {
    const auto *arrival = find_if(step.newLocations, [&](auto one) { return one.first == number; });
    lane.states.push_back(arrival == step.newLocations.end() ? lane.states.back() : nameOf(arrival->second));
  }
}

static void writeMessageTransfers(ArrayRef<MessageTransfer> receipts, json::OStream &json) {
  if (!receipts.empty())
    writeObjects(json, "receipts", receipts, [&](const MessageTransfer &receipt) {
      json.attribute("sent", receipt.sendingStep + 1);
      json.attribute("received", receipt.receivingStep + 1);
      json.attribute("from", receipt.from);
      json.attribute("to", receipt.to);
      json.attribute("lane", receipt.containerOwner);
      json.attribute("container", toValidUtf8(receipt.container));
      json.attribute("text", toValidUtf8(receipt.text));
    });
}

/// Writes the sequence chart of a run in a system with data. If the run was found in a network of LTSs, the columns
/// keep the LTSs' names, and a property automaton at the front of that network gets a column too.
void Runs::writeOnPrograms(const Answer &result, const Run &run, json::OStream &json) {
  const ProgramSystem &system = *run.programs;
  ArrayRef<Component> searched = run.network ? ArrayRef(run.network->components) : ArrayRef<Component>();
  ArrayRef<SystemLeaf> leaves = systems.model().findSystem(result.system)->leaves;
  RunLanes lanes{{}, chartRowsOf(run)};
  for (uint32_t i = 0, count = static_cast<uint32_t>(initialPlace(system).size()); i < count; ++i) {
    const auto *own = find_if(searched, [&](const Component &one) { return one.origin && one.origin->leaf == i; });
    bool isMonitor = i == system.components.size();
    fillProgramLane(run, i,
                    lanes.add(own == searched.end() ? programAt(system, i).name : own->name,
                              systems.add(system, i, result.system), isMonitor,
                              !isMonitor && i < leaves.size() && leaves[i].isProperty));
  }
  for (uint32_t i = 0; i < searched.size() && !searched[i].origin; ++i)
    lanes.addProcess(run, i, /*isMonitor=*/true, systems);
  lanes.write(run, json);
  writeShownValues(run, json);
  DeclaredVariables declared(system);
  json.attribute("cells", stateCellsOf(run, declared));
  std::vector<MessageTransfer> receipts = messageTransfersOf(run, declared, systems.theLowering().theBudget());
  append_range(receipts, spawnAndJoinArrowsOf(run));
  std::ranges::stable_sort(receipts, {}, &MessageTransfer::receivingStep);
  writeMessageTransfers(receipts, json);
  if (!run.unexpandedSystem)
    systems.writeStepping(result.system, system, system.reading, json);
}

/// Writes the sequence chart of a run in a network of LTSs. In the run's network, the components before those of
/// `system` are shown as monitors. The components after them never move, and are omitted.
void Runs::writeOnNetwork(const Run &run, const Network &system, json::OStream &json) {
  Network own = *run.network;
  ArrayRef<Component> part = run.componentsOfSystem(system), shown(run.network->components.data(), part.end());
  own.components = part;
  RunLanes lanes;
  lanes.exchanges.resize(run.trace.size() + run.cycle.size());
  for (uint32_t i = 0; i < shown.size(); ++i)
    lanes.addProcess(run, i, &shown[i] < part.begin(), systems);
  lanes.write(run, json);
  json.attribute("stepping", steppingJson(own));
}

void Runs::writeOne(const Answer &result, const Run &run, ArrayRef<std::string> missing, json::OStream &json) {
  json.attribute("system", toValidUtf8(result.system));
  writeSteps(run, json);
  writeNames(json, "missing", missing);
  writeNames(json, "initially", neededInitialValues(run));
  // A contract may instantiate its definition with other arguments and fewer buffers than the system of that name.
  const SystemModel *data = systems.model().findSystem(result.system);
  bool isContract = result.kind == CheckKind::Contract;
  if (run.programs && data &&
      (!isContract || (data->isDefinitionInIsolation && data->leaves.size() == run.programs->components.size())))
    writeOnPrograms(result, withChoicesExpanded(run, systems.theLowering().theBudget()).value_or(run), json);
  else if (isContract && run.network)
    writeOnNetwork(run, *run.network, json);
  else if (Lowered<Network> system = run.network ? systems.network(result.system) : notLowered())
    writeOnNetwork(run, *system, json);
  else
    return;
  if (!missing.empty())
    json.attribute("starved", starvedActionsIn(run, missing, result.system, systems.theLowering()));
}

void Runs::write(const Answer &result, size_t number, json::OStream &json) {
  constexpr size_t MaxShownTerminalSets = 10;
  auto add = [&](const Run &run, ArrayRef<std::string> missing) {
    json.object([&] {
      json.attribute("result", static_cast<int64_t>(number));
      writeOne(result, run, missing, json);
    });
  };
  for (const TerminalSetReport &set : result.terminalSets().take_front(MaxShownTerminalSets))
    add(set.run, set.missingActions);
  if (result.terminalSets().empty() && result.counterexample)
    add(*result.counterexample, result.counterexample->neverOccurringNames);
}

/// Writes which threads of a C program are stuck, and what each waits for. Threads are numbered in the order of their
/// first steps.
static void writeWaitingThreads(const Run &run, json::OStream &json) {
  RunLanes lanes;
  StringMap<size_t> numbers;
  for (const Run::Step &step : run.trace)
    if (numbers.try_emplace(step.movers.front(), lanes.lanes.size()).second)
      lanes.add(step.movers.front(), std::nullopt, /*isMonitor=*/false, /*isProperty=*/false);
  lanes.writeWaitForGraph(run, json);
  writeObjects(json, "leaves", run.componentStatuses, [&](const Run::ComponentStatus &leaf) {
    json.attribute("lane", numbers.lookup(leaf.name));
    json.attribute("standing", "waits");
    json.attribute("statement", toValidUtf8(leaf.statement));
    json.attribute("for", json::Array{toValidUtf8(leaf.waitReason)});
  });
}

void Runs::writePlain(const Run &run, size_t number, json::OStream &json) {
  json.object([&] {
    json.attribute("result", static_cast<int64_t>(number));
    writeSteps(run, json);
    if (run.initialValuesAreInputs && !run.componentStatuses.empty())
      writeWaitingThreads(run, json);
  });
}

} // namespace tenon
