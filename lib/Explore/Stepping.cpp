//===- Stepping.cpp - What a page needs to step by hand -------------------===//

#include "tenon/Explore/Stepping.h"

#include "Recorder.h"

#include "tenon/Explore/Exchange.h"
#include "tenon/Program/FiniteStates.h"

#include "llvm/ADT/StringExtras.h"
#include "llvm/ADT/UniqueVector.h"
#include "llvm/Support/Base64.h"

#include <set>

using namespace llvm;

namespace tenon {

std::string utf8(StringRef text) {
  return json::isUTF8(text) ? text.str() : json::fixUTF8(text);
}

std::string packed(ArrayRef<uint32_t> numbers) {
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

/// The rule of rest, as conditions of which each lists components with the states that meet it.
static json::Array restConditionsOf(const Network &network) {
  RestRule rule = network.restRule();
  auto statesOf = [&](size_t number, unsigned standings) -> json::Value {
    const Lts &lts = *network.components[number].lts;
    std::vector<uint32_t> states;
    for (StateId s = 0; s < lts.stateCount(); ++s)
      if (rule.standing(number, lts, s) & standings)
        states.push_back(s);
    return json::Object{{"part", number}, {"states", packed(states)}};
  };
  json::Array conditions;
  if (!rule.isPossible()) {
    conditions.push_back(json::Array());
    return conditions;
  }
  for (size_t number = 0; number < network.components.size(); ++number)
    if (rule.constrains(number))
      conditions.push_back(json::Array({statesOf(number, rule.allowed(number))}));
  for (const RestRule::Cover &cover : rule.covers())
    conditions.push_back(
        json::Array(map_range(cover, [&](auto member) { return statesOf(member.first, member.second); })));
  return conditions;
}

json::Value steppingOf(const Network &network) {
  std::set<std::string> hidden, low;
  Alphabet rules = network.rules();
  for (Action action = 0; action <= rules.size(); ++action) {
    if (!network.hiddenName(rules.label(action)).empty())
      hidden.insert(utf8(rules.text(action)));
    if (network.isLow(rules.label(action)))
      low.insert(utf8(rules.text(action)));
  }
  return json::Object{{"hidden", json::Array(hidden)}, {"low", json::Array(low)}, {"rest", restConditionsOf(network)}};
}

namespace {

class SteppingTable {
public:
  SteppingTable(const ProgramSystem &source, ArrayRef<Watcher> watchers)
      : system(keepingWatched(source, watchers)), width(initialPlace(source).size()), watchers(watchers),
        states(system), layout(system.variables), broken(watchers.size()) {}

  json::Value run(const Budget &budget) {
    if (states.initialCount() > MaxChoices)
      return nullptr;
    states.initialStates([&](uint32_t state) {
      Node first{state, {}};
      for (const Watcher &watcher : watchers)
        first.second.push_back(watcher.begin(concreteOf(state)));
      numberOf(std::move(first));
      return true;
    });
    size_t beginnings = nodes.size();
    for (uint32_t node = 0; node < nodes.size(); ++node) {
      uint32_t state = nodes[node]->first;
      ConcreteState concrete = concreteOf(state);
      addColumns(concrete, state);
      for (auto [watcher, standing, where] : zip(watchers, nodes[node]->second, broken))
        if (watcher.isViolated(standing, concrete))
          where.push_back(node);
      size_t before = actions.size();
      bool hasRoom = nodes.size() < MaxStates && before < 10 * MaxStates && budget.exceeded() == Budget::Limit::None;
      if (isViolation(system, states.place(state))) {
        violations.push_back(node);
      } else if (!hasRoom || !addSteps(*nodes[node], concrete)) {
        if (node == 0)
          return nullptr;
        open.push_back(node);
        actions.resize(before);
        targets.resize(before);
      } else if (actions.size() == before && rest.contains(states.place(state))) {
        ends.push_back(node);
      }
      rows.push_back(static_cast<uint32_t>(actions.size() - before));
    }
    json::Array variables, breaches;
    for (auto [watcher, where] : zip(watchers, broken))
      breaches.push_back(json::Object{{"name", utf8(watcher.name)}, {"states", packed(where)}});
    for (const ProgramVariable &variable : system.variables)
      variables.push_back(variable.name);
    return json::Object{{"table", json::Object{{"states", rows.size()},
                                               {"labels", std::move(labels)},
                                               {"ends", ends},
                                               {"rejecting", violations},
                                               {"rows", packed(rows)},
                                               {"actions", packed(actions)},
                                               {"targets", packed(targets)}}},
                        {"beginnings", beginnings},
                        {"open", packed(open)},
                        {"broken", std::move(breaches)},
                        {"variables", std::move(variables)},
                        {"texts", json::Array(texts)},
                        {"columns", json::Array(map_range(columns, packed))}};
  }

private:
  static constexpr uint64_t MaxStates = 5000, MaxChoices = 1000;

  /// A state of the table is one of the system, and where each watcher is.
  using Node = std::pair<uint32_t, std::vector<Watcher::Standing>>;

  struct LabelKey {
    SmallVector<std::pair<uint32_t, uint32_t>, 2> movers;
    Delivery delivery;
    bool breaksMonitor;
    std::vector<Rational> values;
    std::string reads;

    bool operator<(const LabelKey &other) const {
      return std::tie(movers, delivery, breaksMonitor, values, reads) <
             std::tie(other.movers, other.delivery, other.breaksMonitor, other.values, other.reads);
    }
  };

  /// Adds a monitor that never moves but has the terms of all watchers, so that states keep the values that they read.
  static ProgramSystem keepingWatched(ProgramSystem system, ArrayRef<Watcher> watchers) {
    if (watchers.empty())
      return system;
    Program &keeper = system.monitor.emplace().program;
    keeper.locations.resize(2);
    for (const Watcher &watcher : watchers)
      for (const ProgramTransition &transition : watcher.programs->monitor->program.transitions)
        for (VariableId id : transition.action.variablesRead()) {
          TermContext &terms = *system.terms;
          const ProgramVariable &variable = system.variables[id];
          Term reads = terms.equal(terms.variable(id, variable.sort), constantOf(terms, leastValue(variable)));
          keeper.transitions.push_back({1, ProgramAction::constraint(reads), 1, {}, {}});
        }
    return system;
  }

  uint32_t numberOf(Node node) {
    auto [entry, isNew] = numbers.try_emplace(std::move(node), nodes.size());
    if (isNew)
      nodes.push_back(&entry->first);
    return entry->second;
  }

  ConcreteState concreteOf(uint32_t state) const {
    ConcreteState concrete{states.place(state), {}};
    concrete.place.resize(width);
    std::vector<int64_t> row = states.row(state);
    for (VariableId id = 0; id < system.variables.size(); ++id)
      concrete.values.push_back(states.isLive(states.place(state), id) ? layout.valueOf(id, row)
                                                                       : leastValue(system.variables[id]));
    return concrete;
  }

  void addColumns(const ConcreteState &concrete, uint32_t state) {
    Place place = states.place(state);
    columns.resize(width + system.variables.size());
    auto column = columns.begin();
    auto add = [&](const std::string &text) { column++->push_back(texts.insert(text) - 1); };
    for (auto [i, location] : enumerate(concrete.place))
      add(location == ErrorLocation ? "ERROR" : programAt(system, i).locations[location].name);
    for (VariableId id = 0; id < system.variables.size(); ++id)
      add(states.isLive(place, id) && !system.variables[id].isScratch
              ? printValue(concrete.values[id], system.variables[id].enumeration.get())
              : "");
  }

  /// Steps read alike if the same transitions pass the same values. Their numbers are those of their labels.
  uint32_t labelOf(const SystemStep &step, const FiniteStates::Successor &successor, uint32_t state,
                   const ConcreteState &before) {
    std::vector<DataValue> message;
    for (Term value : successor.message)
      message.push_back(states.evaluator().evaluate(value, states.row(state)));
    LabelKey key{step.movers, step.delivery, step.target.back() == ErrorLocation, {}, {}};
    for (const DataValue &value : concat<const DataValue>(message, successor.inputs))
      append_range(key.values, value.elements);
    if (successor.action.isAccess())
      key.reads = sharedReadsOf(system, step, before);
    auto [known, isNew] = labelNumbers.try_emplace(std::move(key), labels.size());
    if (!isNew)
      return known->second;
    std::string text = describeMessage(system, step, message);
    if (text.empty()) {
      text = describeStep(system, step);
      for (const DataValue &input : successor.inputs)
        text += " " + printValue(input, nullptr);
    }
    ConcreteState whole{states.place(state), before.values};
    labels.push_back(json::Object{{"action", utf8(text)},
                                  {"movers", moversOf(system, step, whole.place)},
                                  {"exchange", exchangeOf(system, step, whole, message)}});
    return known->second;
  }

  bool addSteps(const Node &node, const ConcreteState &before) {
    uint32_t state = node.first;
    Place place = states.place(state);
    auto [known, isNew] = stepsAt.try_emplace(place);
    if (isNew)
      known->second = stepsFrom(system, place);
    const std::vector<SystemStep> &possible = known->second;
    uint64_t most = MaxChoices;
    bool isWhole = states.successors(state, most, [&](const FiniteStates::Successor &successor) {
      const SystemStep &step = possible[successor.position];
      actions.push_back(labelOf(step, successor, state, before));
      Node next{successor.state, {}};
      Run::Step taken;
      ConcreteState after;
      if (!watchers.empty()) {
        taken.inPrograms = moveOf(system, step, successor.inputs);
        after = concreteOf(successor.state);
      }
      for (auto [watcher, standing] : zip(watchers, node.second))
        next.second.push_back(watcher.follow(standing, before, taken, after));
      targets.push_back(numberOf(std::move(next)));
    });
    return isWhole && !states.hasOverflowed();
  }

  const ProgramSystem system;
  size_t width; ///< How many of its programs the page knows.
  ArrayRef<Watcher> watchers;
  PlacesOfRest rest{system};
  FiniteStates states;
  RowLayout layout;
  std::map<Place, std::vector<SystemStep>> stepsAt;
  std::map<LabelKey, uint32_t> labelNumbers;
  json::Array labels;
  UniqueVector<std::string> texts;
  std::vector<uint32_t> rows, actions, targets, open, ends, violations;
  std::vector<std::vector<uint32_t>> columns, broken;
  std::map<Node, uint32_t> numbers;
  std::vector<const Node *> nodes;
};

} // namespace

json::Value steppingOf(const ProgramSystem &system, const Budget &budget, ArrayRef<Watcher> watchers) {
  if (!all_of(system.variables, [](const ProgramVariable &v) { return FiniteStates::domainOf(v).has_value(); }))
    return nullptr;
  return SteppingTable(system, watchers).run(budget);
}

} // namespace tenon
