//===- Stepping.cpp - Data for stepping through a system in HTML ----------===//

#include "tenon/Check/Runs/Stepping.h"

#include "Recorder.h"

#include "tenon/Check/Runs/LazyGraph.h"
#include "tenon/Check/Runs/SequenceChartRow.h"
#include "tenon/Check/Runs/StateNumbers.h"
#include "tenon/Core/CompiledSteps/FiniteStates.h"
#include "tenon/Core/Program/StepConditions.h"
#include "tenon/Support/FileEncoding.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/Base64.h"

#include <set>

using namespace llvm;

namespace tenon {

std::string encodeNumbersAsBase64(ArrayRef<uint32_t> numbers) {
  uint32_t largest = 0;
  for (uint32_t number : numbers)
    largest = std::max(largest, number);
  unsigned width = largest < 1u << 8 ? 1 : largest < 1u << 16 ? 2 : 4;
  std::string bytes;
  bytes.reserve(numbers.size() * width);
  for (uint32_t number : numbers)
    for (unsigned i = 0; i < width; ++i)
      bytes.push_back(static_cast<char>(number >> (8 * i) & 0xff));
  return std::to_string(width) + ":" + encodeBase64(bytes);
}

void recordShownValue(const Valuation &value, json::Object &shownValues) {
  std::string plain = value.text(), shown = value.shownValue();
  if (value.isScratch || shown == plain)
    return;
  json::Value &texts = shownValues.try_emplace(toValidUtf8(value.variable), json::Object()).first->second;
  (*texts.getAsObject())[toValidUtf8(plain)] = toValidUtf8(shown);
}

/// Encodes the network's RestRule, which says where the network may stop without a deadlock, as a conjunction of
/// clauses. Each clause lists components with some of their states, and holds if one of these components is in a listed
/// state.
static json::Array validEndConditionsOf(const Network &network) {
  RestRule rule = network.restRule();
  auto statesOf = [&](size_t number, unsigned standings) -> json::Value {
    const Lts &lts = *network.components[number].lts;
    std::vector<uint32_t> states;
    for (StateId s = 0; s < lts.stateCount(); ++s)
      if (rule.statusOf(number, lts, s) & standings)
        states.push_back(s);
    return json::Object{{"part", number}, {"states", encodeNumbersAsBase64(states)}};
  };
  json::Array conditions;
  if (!rule.isSatisfiable()) {
    conditions.push_back(json::Array());
    return conditions;
  }
  for (size_t number = 0; number < network.components.size(); ++number)
    if (rule.restrictsStatusOf(number))
      conditions.push_back(json::Array({statesOf(number, rule.allowedStatuses(number))}));
  for (const RestRule::StatusClause &cover : rule.clauses())
    conditions.push_back(
        json::Array(map_range(cover, [&](auto member) { return statesOf(member.first, member.second); })));
  return conditions;
}

json::Value steppingJson(const Network &network) {
  std::set<std::string> hidden, low;
  Alphabet rules = network.rules();
  for (Action action = 0; action <= rules.size(); ++action) {
    if (!network.hiddenName(rules.label(action)).empty())
      hidden.insert(toValidUtf8(rules.text(action)));
    if (network.hasLowPriority(rules.label(action)))
      low.insert(toValidUtf8(rules.text(action)));
  }
  return json::Object{
      {"hidden", json::Array(hidden)}, {"low", json::Array(low)}, {"rest", validEndConditionsOf(network)}};
}

namespace {

struct TableStep {
  uint32_t label; ///< The index of the step in the table's `labels`.
  StateId target;
};

/// The state graph that the HTML page steps through. A violation is an ordinary state here, because the page shows its
/// values. The initial states have the lowest numbers. Work is counted in steps.
class SteppingTable final : public LazyGraph<TableStep> {
public:
  SteppingTable(const ProgramSystem &source, ArrayRef<Watcher> watchers)
      : system(withMonitoredKeptLive(source, watchers)), shownProgramCount(initialPlace(source).size()),
        watchers(watchers), states(system), layout(system.variables),
        columns(shownProgramCount + system.variables.size()), violatingStatesOfWatcher(watchers.size()),
        textsOfValues(system.variables.size()) {
    maxWork = MaxSteps - 1;
    for (const ProgramTransition &keeping :
         watchers.empty() ? ArrayRef<ProgramTransition>() : ArrayRef(system.monitor->program.transitions))
      for (VariableId id : keeping.action.variablesRead())
        monitoredVariables.insert(id);
  }

  json::Value run(const Budget &budget) {
    if (states.initialValuationCount() > MaxInputCombinations)
      return nullptr;
    states.forEachInitialState([&](uint32_t state) {
      Node first{state, {}};
      for (const Watcher &watcher : watchers)
        first.second.push_back(watcher.initialStates(concreteOf(unpacked(state))));
      numberOf(first.first, first.second);
      return true;
    });
    size_t beginnings = numbers.size();
    std::vector<uint32_t> rows, actions, targets, open, ends, violations;
    for (StateId number = 0; number < numbers.size(); ++number) {
      Node node = nodeOf(number);
      UnpackedState state = unpacked(node.first);
      appendStateToColumns(state);
      for (auto [watcher, standing, where] : zip(watchers, node.second, violatingStatesOfWatcher))
        if (watcher.isViolated(standing, {Place(ArrayRef(state.place).take_front(shownProgramCount)), {}}))
          where.push_back(number);
      if (number % tuning::SteppingStatesPerBudgetCheck == 0)
        isWithinBudget = budget.exceeded() == Budget::Limit::None;
      if (isViolation(system, state.place)) {
        violations.push_back(number);
        rows.push_back(0);
        continue;
      }
      if (edgeCoverage(number) == EdgeCoverage::Truncated && number == 0)
        return nullptr;
      if (edgeCoverage(number) == EdgeCoverage::Truncated)
        open.push_back(number);
      else if (edges(number).empty() && mayBeValidEndState(number))
        ends.push_back(number);
      rows.push_back(static_cast<uint32_t>(edges(number).size()));
      for (const TableStep &step : edges(number)) {
        actions.push_back(step.label);
        targets.push_back(step.target);
      }
    }
    json::Array variables, breaches;
    for (auto [watcher, where] : zip(watchers, violatingStatesOfWatcher))
      breaches.push_back(json::Object{{"name", toValidUtf8(watcher.name)}, {"states", encodeNumbersAsBase64(where)}});
    for (const ProgramVariable &variable : system.variables)
      variables.push_back(variable.name);
    return json::Object{{"table", json::Object{{"states", rows.size()},
                                               {"labels", std::move(labels)},
                                               {"ends", ends},
                                               {"rejecting", violations},
                                               {"rows", encodeNumbersAsBase64(rows)},
                                               {"actions", encodeNumbersAsBase64(actions)},
                                               {"targets", encodeNumbersAsBase64(targets)}}},
                        {"beginnings", beginnings},
                        {"open", encodeNumbersAsBase64(open)},
                        {"broken", std::move(breaches)},
                        {"variables", std::move(variables)},
                        {"shown_values", std::move(shownValues)},
                        {"texts", json::Array(texts)},
                        {"columns", json::Array(map_range(columns, encodeNumbersAsBase64))}};
  }

private:
  static constexpr uint64_t MaxStates = 5000, MaxSteps = 10 * MaxStates, MaxInputCombinations = 1000;

  /// A state of the table: a state of the system, and the possible states of each monitored property (Watcher).
  using Node = std::pair<uint32_t, std::vector<Watcher::StateSet>>;

  using UnpackedState = FiniteStates::UnstoredState;
  /// A cache key. Most steps resemble an earlier one, so expensive results are cached by the numbers that they depend
  /// on.
  using CacheKey = SmallVector<int64_t, 16>;

  /// Adds a dummy monitor that never moves, but reads all variables that the monitored properties read. This keeps
  /// those variables live in the states.
  static ProgramSystem withMonitoredKeptLive(ProgramSystem system, ArrayRef<Watcher> watchers) {
    if (watchers.empty())
      return system;
    for (const Watcher &watcher : watchers)
      if (hasStepInvariant(*watcher.programs))
        append_range(system.observed, observedVariables(*watcher.programs));
    Program &keeper = system.monitor.emplace().program;
    keeper.locations.resize(2);
    for (const Watcher &watcher : watchers)
      for (const ProgramTransition &transition : watcher.programs->monitor->program.transitions)
        for (VariableId id : transition.action.variablesRead()) {
          TermContext &terms = *system.terms;
          const ProgramVariable &variable = system.variables[id];
          Term reads = terms.equal(terms.variable(id, variable.sort), constantOf(terms, valueNearestZero(variable)));
          keeper.transitions.push_back({1, ProgramAction::constraint(reads), 1, {}, {}});
        }
    return system;
  }

  static void appendWatcherStates(ArrayRef<Watcher::StateSet> standings, SmallVectorImpl<int64_t> &key) {
    for (const Watcher::StateSet &standing : standings) {
      key.push_back(std::ssize(standing));
      append_range(key, standing);
    }
  }

  StateId numberOf(uint32_t state, ArrayRef<Watcher::StateSet> standings) {
    StateKey key{state};
    appendWatcherStates(standings, key);
    return numbers.numberOf(key);
  }

  Node nodeOf(StateId number) const {
    StateKey key = numbers.keyOf(number);
    Node node{static_cast<uint32_t>(key.front()), {}};
    for (const int64_t *size = key.begin() + 1; size != key.end(); size += 1 + *size)
      node.second.emplace_back(size + 1, size + 1 + *size);
    return node;
  }

  UnpackedState unpacked(uint32_t state) const { return {states.place(state), states.row(state)}; }

  ArrayRef<int64_t> scalarsOf(VariableId id, const UnpackedState &state) const {
    return ArrayRef(state.row).slice(layout.offset(id), layout.size(id));
  }

  ConcreteState concreteOf(const UnpackedState &state) const {
    ConcreteState concrete{Place(ArrayRef(state.place).take_front(shownProgramCount)), {}};
    for (VariableId id = 0; id < system.variables.size(); ++id)
      concrete.values.push_back(states.isLive(state.place, id) ? layout.valueOf(id, state.row)
                                                               : valueNearestZero(system.variables[id]));
    return concrete;
  }

  /// Returns the plain text of a variable's value, and records its user-visible form.
  std::string recordValueText(VariableId id, const UnpackedState &state) {
    Valuation value = valuationOf(system, id, layout.valueOf(id, state.row));
    recordShownValue(value, shownValues);
    return value.text();
  }

  void appendStateToColumns(const UnpackedState &state) {
    auto numberOfText = [&](StringRef text) {
      auto [known, isNew] = textNumbers.try_emplace(text, texts.size());
      if (isNew)
        texts.push_back(text.str());
      return known->second;
    };
    for (size_t i = 0; i < shownProgramCount; ++i)
      columns[i].push_back(numberOfText(
          state.place[i] == ErrorLocation ? StringRef("ERROR") : programAt(system, i).locations[state.place[i]].name));
    for (VariableId id = 0; id < system.variables.size(); ++id) {
      const ProgramVariable &variable = system.variables[id];
      bool isShown = !variable.isScratch && states.isLive(state.place, id);
      auto [known, isNew] = textsOfValues[id].try_emplace(isShown ? CacheKey(scalarsOf(id, state)) : CacheKey());
      if (isNew)
        known->second = numberOfText(isShown ? recordValueText(id, state) : "");
      columns[shownProgramCount + id].push_back(known->second);
    }
  }

  json::Value stepToJson(const SystemStep &step, ArrayRef<DataValue> message, ArrayRef<DataValue> inputs,
                         const UnpackedState &state) const {
    std::string text = describeMessage(system, step, message);
    if (text.empty()) {
      text = sourceTextOfStep(system, step);
      for (const DataValue &input : inputs)
        text += " " + printValue(input);
    }
    return json::Object{{"action", toValidUtf8(text)},
                        {"movers", moversOf(system, step, state.place)},
                        {"exchange", chartRowOf(system, step, {state.place, concreteOf(state).values}, message)}};
  }

  /// Returns the variables that describeSharedReads() depends on. If an array is reported, that is every variable read,
  /// since any may be part of an index.
  std::vector<VariableId> variablesOfLabel(const ProgramAction &access) const {
    std::vector<VariableId> read = access.variablesRead();
    if (none_of(read, [&](VariableId id) {
          return isReportedAsRead(id, system) && system.variables[id].sort.kind == SortKind::Array;
        }))
      llvm::erase_if(read, [&](VariableId id) { return system.variables[id].elementType.isSet(); });
    return read;
  }

  /// Returns the index of a step's label. Two steps share a label if they take the same transitions, pass the same
  /// values and read the same shared values.
  uint32_t labelOf(const SystemStep &step, const FiniteStates::Successor &successor, const UnpackedState &state) {
    std::vector<DataValue> message;
    for (Term value : successor.message)
      message.push_back(states.evaluator().evaluate(value, state.row));
    CacheKey key{static_cast<int64_t>(step.delivery), step.target.back() == ErrorLocation};
    for (auto mover : step.movers) {
      key.append({mover.first, mover.second});
      if (transitionAt(system, mover).sharedVariableOwners.empty())
        continue;
      const ProgramAction &access = transitionAt(system, mover).action;
      auto [read, isNew] = variablesReadBy.try_emplace(&access);
      if (isNew)
        read->second = variablesOfLabel(access);
      for (VariableId id : read->second)
        append_range(key, scalarsOf(id, state));
    }
    std::vector<Rational> values;
    for (const DataValue &value : concat<const DataValue>(message, successor.inputs))
      append_range(values, value.elements);
    auto [known, isNew] = labelNumbers.try_emplace({std::move(key), std::move(values)}, labels.size());
    if (!isNew)
      return known->second;
    // Merge equal labels. A label shows only a few of the values read, so many keys give the same one.
    json::Value label = stepToJson(step, message, successor.inputs, state);
    std::string text;
    raw_string_ostream(text) << static_cast<int>(step.delivery) << label;
    auto [same, isFirst] = labelsByText.try_emplace({std::move(text), known->first.second}, labels.size());
    if (isFirst)
      labels.push_back(std::move(label));
    return known->second = same->second;
  }

  /// Returns the states of the monitored properties after a step with this label.
  const std::vector<Watcher::StateSet> &watcherStatesAfter(const Node &node, const UnpackedState &state, uint32_t label,
                                                           const SystemStep &step,
                                                           const FiniteStates::Successor &successor) {
    if (watchers.empty())
      return node.second;
    UnpackedState next = unpacked(successor.state);
    // For an invariant without `old`, Watcher::statesAfter() looks only at the state after the step.
    bool stepMatters = any_of(watchers, [](const Watcher &one) {
      const Monitor &monitor = *one.programs->monitor;
      return monitor.role != Monitor::Role::Invariant ||
             any_of(monitor.program.transitions, std::mem_fn(&ProgramTransition::stepViolation));
    });
    CacheKey key{stepMatters ? label : 0, is_contained(next.place, ErrorLocation)};
    for (VariableId id : monitoredVariables) {
      if (stepMatters)
        append_range(key, scalarsOf(id, state));
      append_range(key, scalarsOf(id, next));
    }
    appendWatcherStates(node.second, key);
    key.push_back(step.isCut);
    for (VariableId id : system.observed) { // An invariant with `old` reads both states.
      append_range(key, scalarsOf(id, state));
      append_range(key, scalarsOf(id, next));
    }
    auto [known, isNew] = watcherSuccessorCache.try_emplace(std::move(key));
    if (isNew) {
      Run::Step taken;
      taken.programMove = moveOf(system, step, successor.inputs);
      ConcreteState before = concreteOf(state), after = concreteOf(next);
      for (auto [watcher, standing] : zip(watchers, node.second))
        known->second.push_back(watcher.statesAfter(standing, before, taken, after));
    }
    return known->second;
  }

  EdgeCoverage expand(StateId number, std::vector<TableStep> &found) override {
    if (numbers.size() >= MaxStates || !isWithinBudget)
      return EdgeCoverage::Truncated;
    Node node = nodeOf(number);
    UnpackedState state = unpacked(node.first);
    uint64_t most = MaxInputCombinations;
    bool isWhole = states.forEachSuccessor(node.first, most, [&](const FiniteStates::Successor &successor) {
      SystemStep step = successor.step;
      step.target = states.place(successor.state);
      uint32_t label = labelOf(step, successor, state);
      found.push_back({label, numberOf(successor.state, watcherStatesAfter(node, state, label, step, successor))});
    });
    if (!isWhole || states.hasOverflowed()) {
      found.clear(); // The page lists either all steps of a state or none.
      return EdgeCoverage::Truncated;
    }
    work += found.size();
    return EdgeCoverage::Complete;
  }

  bool isValidEndState(StateId number) override {
    return validEndLocations.contains(states.place(nodeOf(number).first));
  }

  const ProgramSystem system;
  size_t shownProgramCount; ///< The number of programs that the page shows, which excludes the dummy monitor.
  ArrayRef<Watcher> watchers;
  PlacesOfRest validEndLocations{system};
  FiniteStates states;
  RowLayout layout;
  json::Array labels;
  std::vector<std::string> texts;
  json::Object shownValues;
  std::vector<std::vector<uint32_t>> columns, violatingStatesOfWatcher;
  StateNumbers numbers;
  bool isWithinBudget = true;
  std::set<VariableId> monitoredVariables;
  StringMap<uint32_t> textNumbers;
  std::vector<std::map<CacheKey, uint32_t>> textsOfValues;
  std::map<std::pair<CacheKey, std::vector<Rational>>, uint32_t> labelNumbers;
  std::map<std::pair<std::string, std::vector<Rational>>, uint32_t> labelsByText;
  DenseMap<const ProgramAction *, std::vector<VariableId>> variablesReadBy;
  std::map<CacheKey, std::vector<Watcher::StateSet>> watcherSuccessorCache;
};

} // namespace

json::Value steppingJson(const ProgramSystem &system, const Budget &budget, ArrayRef<Watcher> watchers) {
  if (!all_of(system.variables, [](const ProgramVariable &v) { return FiniteStates::domainOf(v).has_value(); }))
    return nullptr;
  return SteppingTable(system, watchers).run(budget);
}

} // namespace tenon
