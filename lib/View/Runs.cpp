//===- Runs.cpp - The counterexamples of a page ---------------------------===//

#include "Runs.h"

#include "tenon/Explore/Stepping.h"

#include "tenon/Emit/Report.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

static void writeNames(json::OStream &json, StringRef key, ArrayRef<std::string> names) {
  if (!names.empty())
    writeTexts(json, key, names);
}

static void writeSteps(const Run &run, json::OStream &json) {
  writeObjects(json, "steps", concat<const Run::Step>(run.trace, run.cycle), [&](const Run::Step &step) {
    json.attribute("action", utf8(step.shown()));
    if (!step.hiddenAction.empty() && step.text.empty())
      json.attribute("hidden", utf8(step.hiddenAction));
    writeNames(json, "movers", step.movers);
    if (step.isAlone)
      json.attribute("alone", true);
    writeNames(json, "fluents", step.fluents);
    if (std::string lines = step.lines(); !lines.empty())
      json.attribute("lines", utf8(lines));
    if (step.values.empty())
      return;
    json.attribute("changes", utf8(join(describeValues(step.values, /*withInner=*/false), ", ")));
    json.attributeBegin("values");
    writeJson(step.values, json);
    json.attributeEnd();
  });
  if (!run.cycle.empty())
    json.attribute("cycle", static_cast<int64_t>(run.trace.size()));
  if (!run.culprit.empty())
    json.attribute("culprit", utf8(run.culprit));
  writeNames(json, "ending", run.describeEnding(/*complete=*/true));
  writeNames(json, "starving", run.starving);
  if (!run.shortNames.empty())
    json.attributeObject("short_names", [&] {
      for (const auto &[name, shown] : run.shortNames)
        json.attribute(utf8(name), utf8(shown));
    });
  if (run.areInputs)
    json.attribute("inputs", true);
  if (run.initialValues.empty())
    return;
  json::Object buffers; // For each array of a buffer, the variable that counts the messages, and their width.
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

static json::Object componentOf(StringRef name, std::optional<size_t> automaton, bool isMonitor) {
  json::Object component{{"name", utf8(name)}};
  if (automaton)
    component["automaton"] = *automaton;
  if (isMonitor)
    component["monitor"] = true;
  return component;
}

void Runs::writeOnPrograms(const Answer &result, const Run &run, json::OStream &json) {
  const ProgramSystem &system = *run.programs;
  Place place = initialPlace(system);
  json::Array components, states;
  for (size_t i = 0; i < place.size(); ++i)
    components.push_back(
        componentOf(programAt(system, i).name, systems.add(system, i, result.system), i == system.components.size()));
  auto addState = [&] {
    json::Array names;
    for (auto [i, location] : enumerate(place))
      if (location == ErrorLocation)
        names.push_back("ERROR");
      else
        names.push_back(
            programAt(system, i).locations[location].end ? "END" : utf8(programAt(system, i).locations[location].name));
    states.push_back(std::move(names));
  };
  addState();
  for (const Run::Step &step : concat<const Run::Step>(run.trace, run.cycle)) {
    for (auto [program, location] : step.arrivals)
      place[program] = location;
    addState();
  }
  json.attribute("components", std::move(components));
  // The page finds the state of a run by its locations and values, which say nothing of where a property is.
  std::vector<Watcher> invariants;
  if (!system.monitor)
    invariants = watchersOf(result.system, systems.theLowering(), system.reading);
  erase_if(invariants, [](const Watcher &one) { return one.programs->monitor->role != Monitor::Role::Invariant; });
  json.attribute("stepping", steppingOf(system, systems.theLowering().theBudget(), invariants));
  json.attribute("states", std::move(states));
}

/// A property stands in front of the system. What stands behind it never moves, and is left out.
void Runs::writeOnNetwork(const Run &run, const Network &system, json::OStream &json) {
  Network own = *run.network;
  ArrayRef<Component> part = run.partOf(system), shown(run.network->components.data(), part.end());
  own.components = part;
  json::Array components, states;
  for (const Component &component : shown) {
    bool isSmall = component.lts->stateCount() <= systems.theOptions().maxStates;
    components.push_back(
        componentOf(component.name, isSmall ? systems.add(*component.lts) : std::nullopt, &component < part.begin()));
  }
  std::vector<StateId> now(run.network->components.size(), Lts::initial());
  auto addState = [&] {
    json::Array names;
    for (auto [component, state] : zip(shown, now))
      names.push_back(state == ErrorState ? "ERROR" : component.lts->end() == state ? "END" : std::to_string(state));
    states.push_back(std::move(names));
  };
  addState();
  for (const Run::Step &step : concat<const Run::Step>(run.trace, run.cycle)) {
    for (auto [mover, target] : zip(step.inNetwork.movers, step.inNetwork.targets))
      now[mover] = target;
    addState();
  }
  json.attribute("components", std::move(components));
  json.attribute("stepping", steppingOf(own));
  json.attribute("states", std::move(states));
}

void Runs::write(const Answer &result, size_t number, json::OStream &json) {
  constexpr size_t MaxSets = 10;
  std::vector<const Run *> runs;
  for (const TerminalSetReport &set : result.terminalSets().take_front(MaxSets))
    runs.push_back(&set.run);
  if (runs.empty() && result.counterexample)
    runs.push_back(&*result.counterexample);
  for (const Run *run : runs)
    json.object([&] {
      json.attribute("result", static_cast<int64_t>(number));
      json.attribute("system", utf8(result.system));
      writeSteps(*run, json);
      if (std::optional<Network> system = run->network ? systems.network(result.system) : std::nullopt)
        writeOnNetwork(*run, *system, json);
      else if (run->programs && systems.model().findSystem(result.system))
        writeOnPrograms(result, *run, json);
      systems.theLowering().setLimit(Budget::Limit::None);
    });
}

void Runs::writePlain(const Run &run, size_t number, json::OStream &json) {
  json.object([&] {
    json.attribute("result", static_cast<int64_t>(number));
    writeSteps(run, json);
  });
}

} // namespace tenon
