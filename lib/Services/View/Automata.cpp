//===- Automata.cpp - The automata of a page ------------------------------===//

#include "Automata.h"

#include "Lanes.h"
#include "SourceLines.h"

#include "tenon/Core/Lts/Minimize.h"
#include "tenon/Lower/Components/ShownNames.h"
#include "tenon/Lower/Finite/FiniteProgram.h"
#include "tenon/Lower/Processes/StateNames.h"
#include "tenon/Services/Report/Drawing.h"
#include "tenon/Services/Report/Report.h"
#include "tenon/Support/FileEncoding.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/STLFunctionalExtras.h"

using namespace llvm;

namespace tenon {

std::optional<size_t> Automata::addText(std::string text, size_t transitions) {
  auto [known, isNew] = numbers.try_emplace(text, texts.size());
  if (!isNew)
    return known->second;
  if (transitionCount + transitions > maxTransitions) {
    numbers.erase(known);
    return std::nullopt;
  }
  transitionCount += transitions;
  texts.push_back(std::move(text));
  return texts.size() - 1;
}

static std::string jsonObjectText(function_ref<void(json::OStream &)> write) {
  std::string text;
  raw_string_ostream os(text);
  json::OStream json(os);
  json.object([&] { write(json); });
  return text;
}

void writeLabels(json::OStream &json, StringRef key, ArrayRef<LabelId> labels, const LabelTable &table) {
  json.attributeArray(key, [&] {
    for (LabelId label : labels)
      json.value(toValidUtf8(table.text(label)));
  });
}

static void writeRuleNames(json::OStream &json, ArrayRef<LabelId> labels, const LabelTable &table) {
  json::Object names;
  for (LabelId label : labels)
    if (table.isTagged(label))
      names[toValidUtf8(table.text(label))] = toValidUtf8(table.plainText(label));
  if (!names.empty())
    json.attribute("rule_names", std::move(names));
}

void writeAlphabet(json::OStream &json, ArrayRef<LabelId> labels, const LabelTable &table) {
  writeLabels(json, "alphabet", labels, table);
  writeRuleNames(json, labels, table);
}

std::vector<LabelId> alphabetOf(const Program &program) {
  std::vector<LabelId> all = program.channels;
  append_range(all, program.events);
  return all;
}

static void writeNumbers(json::OStream &json, StringRef key, ArrayRef<uint32_t> numbers) {
  if (!numbers.empty())
    json.attribute(key, json::Array(numbers));
}

namespace {

/// An automaton's transitions, grouped by source state, with the number of transitions of each state.
struct TransitionTable {
  std::vector<uint32_t> transitionCountOfState, actions, targets;

  void write(json::OStream &json) const {
    json.attribute("states", static_cast<int64_t>(transitionCountOfState.size()));
    json.attribute("transitions", static_cast<int64_t>(actions.size()));
    json.attribute("rows", encodeNumbersAsBase64(transitionCountOfState));
    json.attribute("actions", encodeNumbersAsBase64(actions));
    json.attribute("targets", encodeNumbersAsBase64(targets));
  }
};

} // namespace

static void writeLts(const Lts &lts, json::OStream &json) {
  TransitionTable rows;
  for (StateId s = 0; s < lts.stateCount(); ++s) {
    rows.transitionCountOfState.push_back(static_cast<uint32_t>(lts.successors(s).size()));
    for (const Transition &t : lts.successors(s)) {
      rows.actions.push_back(t.action);
      rows.targets.push_back(t.target == ErrorState ? lts.stateCount() : t.target);
    }
  }
  rows.write(json);
  json.attributeArray("labels", [&] {
    for (Action action = 0; action <= lts.alphabet().size(); ++action)
      json.value(toValidUtf8(lts.alphabet().text(action)));
  });
  writeRuleNames(json, lts.alphabet().labels(), *lts.alphabet().table());
  if (lts.end())
    writeNumbers(json, "ends", {*lts.end()});
  std::vector<uint32_t> idle;
  for (StateId s = 0; s < lts.stateCount(); ++s)
    if (lts.isIdle(s))
      idle.push_back(s);
  writeNumbers(json, "idle", idle);
}

static void writeDrawing(const Drawing &drawing, json::OStream &json) {
  auto point = [](Drawing::Point p) { return json::Value{std::lround(p.real()), std::lround(p.imag())}; };
  json.attribute("size", point(drawing.size));
  json.attribute("font", static_cast<int64_t>(drawing.labelFontSize));
  json.attributeArray("nodes", [&] {
    for (const Drawing::Node &node : drawing.nodes)
      json.value({point(node.center), std::lround(node.width)});
  });
  json.attributeArray("arrows", [&] {
    for (const Drawing::Arrow &arrow : drawing.arrows)
      json.value({arrow.from, arrow.to, json::Array(map_range(arrow.curve, point)), point(arrow.labelCenter),
                  json::Array(map_range(arrow.labelLines, toValidUtf8))});
  });
}

void Automata::addMember(size_t number, StringRef key, StringRef value) {
  texts[number].insert(texts[number].size() - 1, (",\"" + key + "\":" + value).str());
}

/// Adds the minimized LTS and returns its index, or nullopt if minimizing costs too much. A page is rebuilt after each
/// edit, so the work is limited both per automaton and per page.
std::optional<size_t> Automata::addMinimal(const Lts &lts, size_t number) {
  constexpr Work MaxPageWork = 4 * tuning::MaxMinimizeWorkPerAutomaton;
  if (lts.transitionCount() >
      (minimizing < MaxPageWork ? tuning::MaxTransitionsMinimizedForPage : tuning::MaxTransitionsMinimizedLate))
    return std::nullopt;
  Budget budget;
  budget.inherit(lowering->theBudget());
  budget.onWork = [&, end = minimizing + tuning::MaxMinimizeWorkPerAutomaton](Work work) {
    return (minimizing += work) <= end;
  };
  std::optional<Lts> minimal = expectedToStdOptional(minimized(lts, Equivalence::Weak, budget));
  if (!minimal)
    return std::nullopt;
  if (minimal->stateCount() == lts.stateCount() && minimal->transitionCount() == lts.transitionCount())
    return number;
  size_t next = texts.size();
  std::optional<size_t> own =
      addText(jsonObjectText([&](json::OStream &json) { writeLts(*minimal, json); }), minimal->transitionCount());
  if (own == next)
    addMember(next, "minimal", std::to_string(next));
  return own;
}

/// Adds an automaton with its minimized form. A small automaton also gets a precomputed drawing, while the browser lays
/// out larger ones on demand.
std::optional<size_t> Automata::addDrawn(std::string text, const Lts &lts, ArrayRef<std::string> locals) {
  size_t next = texts.size();
  std::optional<size_t> number = addText(std::move(text), lts.transitionCount());
  if (number != next)
    return number;
  if (lts.stateCount() <= maxDrawnStates &&
      drawnTransitions + lts.transitionCount() <= tuning::MaxPredrawnPageTransitions) {
    drawnTransitions += lts.transitionCount();
    addMember(next, "drawing",
              jsonObjectText([&](json::OStream &json) { writeDrawing(drawingOf(lts, locals), json); }));
  }
  if (std::optional<size_t> minimal = addMinimal(lts, next))
    addMember(next, "minimal", std::to_string(*minimal));
  return number;
}

static std::vector<std::string> localProcessNamesOf(ArrayRef<SourceState> written) {
  std::vector<std::string> locals;
  for (const SourceState &state : written)
    locals.push_back(state.name);
  return locals;
}

std::optional<size_t> Automata::add(const Lts &lts, ArrayRef<SourceState> written) {
  std::vector<std::string> locals = localProcessNamesOf(written);
  std::vector<SMRange> ranges;
  for (StateId s = 0; s < written.size(); ++s)
    for (const Transition &t : lts.successors(s))
      ranges.push_back(rangeOfAction(written[s], lts.alphabet().path(t.action), *lowering->theModel().labels));
  std::string text = jsonObjectText([&](json::OStream &json) {
    writeLts(lts, json);
    if (written.empty())
      return;
    json.attribute("locals", json::Array(locals));
    writeLines(ranges, lowering->theDiagnostics().sourceManager(), json);
  });
  return addDrawn(std::move(text), lts, locals);
}

std::optional<size_t> Automata::addNamed(const Lts &lts) {
  return add(lts, sourceStatesOf(lts.name(), lts.stateCount(), *lowering));
}

/// Returns the title of a component, or null if it is a shared memory whose variables are all compiler-generated.
static json::Value titleOfComponent(const Component &part) {
  if (!part.origin || !part.origin->leaf)
    return toValidUtf8(part.name);
  const ProgramSystem &system = *part.origin->system;
  uint32_t number = *part.origin->leaf;
  if (!programAt(system, number).isShared)
    return toValidUtf8(part.name);
  bool hasData = any_of(system.variables, [&](const ProgramVariable &variable) {
    return variable.component == number && !variable.isScratch;
  });
  return hasData ? json::Value(toValidUtf8(titleOfProgram(system, number))) : json::Value(nullptr);
}

std::optional<size_t> Automata::add(const ComposedStates &composed, const Network &network) {
  size_t width = network.components.size();
  std::string text = jsonObjectText([&](json::OStream &json) {
    writeLts(composed.lts, json);
    json.attributeArray("components", [&] {
      for (const Component &component : network.components)
        json.value(toValidUtf8(component.name));
    });
    json.attribute("part_titles", json::Array(map_range(network.components, titleOfComponent)));
    json.attributeArray("part_locals", [&] {
      for (const Component &component : network.components)
        json.value(component.lts->stateCount() <= tuning::MaxNamedComponentStates
                       ? namesOfStates(*component.lts, *lowering)
                       : std::vector<std::string>());
    });
    json.attributeArray("vectors", [&] {
      for (size_t c = 0; c < width; ++c) {
        std::vector<uint32_t> states;
        for (size_t s = 0; s < composed.lts.stateCount(); ++s)
          states.push_back(composed.componentStates[s * width + c]);
        json.value(encodeNumbersAsBase64(states));
      }
    });
  });
  return addDrawn(std::move(text), composed.lts, {});
}

/// Returns the source range of each transition. If the program was made from an FSP process, `written` has that
/// process's states.
static std::vector<SMRange> rangesOf(const Program &program, ArrayRef<SourceState> written, const LabelTable &labels) {
  std::vector<SMRange> ranges;
  for (const ProgramTransition &transition : program.transitions)
    if (!transition.onlyPassesValue)
      ranges.push_back(written.empty()
                           ? transition.range
                           : rangeOfAction(written[transition.from], labels.path(transition.action.label), labels));
  return ranges;
}

static void writeLocations(const Program &program, json::OStream &json) {
  std::vector<uint32_t> ends, rejecting, idle;
  for (Location location = 0; location < program.locations.size(); ++location) {
    if (program.locations[location].idle)
      idle.push_back(location);
    if (program.locations[location].end)
      ends.push_back(location);
    if (!program.locations[location].accepting)
      rejecting.push_back(location);
  }
  writeNumbers(json, "ends", ends);
  writeNumbers(json, "rejecting", rejecting);
  writeNumbers(json, "idle", idle);
}

/// Returns a transition's label. A non-null `guard` is shown in front of it, unless the step is silent.
static std::string labelOfTransition(const ProgramTransition &transition, Term guard, const LabelTable &labels,
                                     function_ref<std::string(VariableId)> nameOf) {
  ProgramAction action = transition.action;
  action.label = labels.plain(action.label);
  bool picksValue = action.kind == ActionKind::Event && action.guardAfter;
  std::string text = picksValue
                         ? transition.text
                         : transitionText(transition, describeAction(action, transition.shownText(), labels, nameOf));
  return guard && action.label != LabelTable::Tau ? "when (" + printTerm(guard, nameOf) + ") " + text : text;
}

/// Returns a transition's label with the names of the source. A guard that mentions auxiliary variables is omitted.
static std::string shownLabelOf(const ProgramTransition &transition, const ProgramSystem &system, StringRef prefix) {
  auto nameOf = [&](VariableId id) {
    const ProgramVariable &variable = system.variables[id];
    return !prefix.empty() && variable.name.starts_with(prefix) ? displayNameOfColumn(variable)
                                                                : displayNameOfColumn(system, id);
  };
  Term guard = transition.action.guard;
  auto isHidden = [&](VariableId id) {
    return id < system.variables.size() && isAuxiliary(system.variables[id], system);
  };
  if (guard && any_of(variablesOf(guard), isHidden))
    guard = nullptr;
  return labelOfTransition(transition, guard, *system.labels, nameOf);
}

std::optional<size_t> Automata::add(const Program &program, const ProgramSystem &system, StringRef prefix,
                                    ArrayRef<SourceState> written, const ComponentModel *component) {
  auto nameOf = [&](VariableId id) {
    StringRef name = system.variables[id].name;
    name.consume_front(prefix);
    return name.str();
  };
  TransitionTable rows;
  std::vector<std::string> labels{"tau"}, shownLabels{"tau"};
  StringMap<uint32_t> actionOf;
  for (Location location = 0; location < program.locations.size(); ++location) {
    ArrayRef<ProgramTransition> transitions = program.transitionsFrom(location);
    rows.transitionCountOfState.push_back(0);
    for (const ProgramTransition &transition : transitions) {
      if (transition.onlyPassesValue)
        continue;
      ++rows.transitionCountOfState.back();
      std::string text = labelOfTransition(transition, transition.action.guard, *system.labels, nameOf);
      auto [known, isNew] = actionOf.try_emplace(text, static_cast<uint32_t>(labels.size()));
      if (text == "tau") {
        known->second = 0;
      } else if (isNew) {
        labels.push_back(text);
        shownLabels.push_back(shownLabelOf(transition, system, prefix));
      }
      rows.actions.push_back(known->second);
      rows.targets.push_back(transition.to == ErrorLocation ? static_cast<uint32_t>(program.locations.size())
                                                            : transition.to);
    }
  }
  std::string text = jsonObjectText([&](json::OStream &json) {
    rows.write(json);
    if (program.initial != 0 && program.initial != ErrorLocation)
      json.attribute("initial", program.initial);
    writeStringArray(json, "labels", labels);
    if (shownLabels != labels)
      writeStringArray(json, "shown_labels", shownLabels);
    json.attributeArray("names", [&] {
      for (const ProgramLocation &location : program.locations)
        json.value(toValidUtf8(location.name));
    });
    if (!written.empty())
      json.attribute("locals", json::Array(localProcessNamesOf(written)));
    writeLocations(program, json);
    writeLines(rangesOf(program, written, *system.labels), lowering->theDiagnostics().sourceManager(), json);
    writeAlphabet(json, alphabetOf(program), *system.labels);
    if (json::Value source = sourcePositionsJson(program, component, lowering->theDiagnostics().sourceManager());
        source != nullptr)
      json.attribute("source", source);
  });
  return addText(std::move(text), program.transitions.size());
}

void Automata::write(json::OStream &json) const {
  json.attributeArray("automata", [&] {
    for (const std::string &text : texts)
      json.rawValue(text);
  });
}

} // namespace tenon
