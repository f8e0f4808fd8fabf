//===- Stepping.cpp - What a page needs to step by hand -------------------===//

#include "tenon/Explore/Stepping.h"

#include "Recorder.h"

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
  explicit SteppingTable(const ProgramSystem &system) : system(system), states(system), layout(system.variables) {}

  json::Value run(const Budget &budget) {
    if (states.initialCount() > MaxChoices)
      return nullptr;
    states.initialStates([](uint32_t) { return true; });
    size_t beginnings = states.size();
    for (uint32_t state = 0; state < states.size(); ++state) {
      addColumns(state);
      size_t before = actions.size();
      bool hasRoom = states.size() < MaxStates && before < 10 * MaxStates && budget.exceeded() == Budget::Limit::None;
      if (isViolation(system, states.place(state))) {
        violations.push_back(state);
      } else if (!hasRoom || !addSteps(state)) {
        if (state == 0)
          return nullptr;
        open.push_back(state);
        actions.resize(before);
        targets.resize(before);
      } else if (actions.size() == before && rest.contains(states.place(state))) {
        ends.push_back(state);
      }
      rows.push_back(static_cast<uint32_t>(actions.size() - before));
    }
    json::Array labels, variables;
    for (const auto &[action, movers] : steps)
      labels.push_back(json::Object{{"action", action}, {"movers", movers}});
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
                        {"variables", std::move(variables)},
                        {"texts", json::Array(texts)},
                        {"columns", json::Array(map_range(columns, packed))}};
  }

private:
  static constexpr uint64_t MaxStates = 5000, MaxChoices = 1000;

  void addColumns(uint32_t state) {
    Place place = states.place(state);
    std::vector<int64_t> row = states.row(state);
    columns.resize(place.size() + system.variables.size());
    auto column = columns.begin();
    auto add = [&](const std::string &text) { column++->push_back(texts.insert(text) - 1); };
    for (auto [i, location] : enumerate(place))
      add(location == ErrorLocation ? "ERROR" : programAt(system, i).locations[location].name);
    for (VariableId id = 0; id < system.variables.size(); ++id)
      add(states.isLive(place, id) ? printValue(layout.valueOf(id, row), system.variables[id].enumeration.get()) : "");
  }

  bool addSteps(uint32_t state) {
    Place place = states.place(state);
    auto [known, isNew] = stepsAt.try_emplace(place);
    if (isNew)
      known->second = stepsFrom(system, place);
    const std::vector<SystemStep> &possible = known->second;
    uint64_t most = MaxChoices;
    bool isWhole = states.successors(state, most, [&](const FiniteStates::Successor &successor) {
      const SystemStep &step = possible[successor.position];
      std::vector<DataValue> message;
      for (Term value : successor.message)
        message.push_back(states.evaluator().evaluate(value, states.row(state)));
      std::string text = describeMessage(system, step, message);
      if (text.empty()) {
        text = describeStep(system, step);
        for (const DataValue &input : successor.inputs)
          text += " " + printValue(input, nullptr);
      }
      actions.push_back(steps.insert({utf8(text), moversOf(system, step, place)}) - 1);
      targets.push_back(successor.state);
    });
    return isWhole && !states.hasOverflowed();
  }

  const ProgramSystem &system;
  PlacesOfRest rest{system};
  FiniteStates states;
  RowLayout layout;
  std::map<Place, std::vector<SystemStep>> stepsAt;
  UniqueVector<std::pair<std::string, std::vector<std::string>>> steps;
  UniqueVector<std::string> texts;
  std::vector<uint32_t> rows, actions, targets, open, ends, violations;
  std::vector<std::vector<uint32_t>> columns;
};

} // namespace

json::Value steppingOf(const ProgramSystem &system, const Budget &budget) {
  if (!all_of(system.variables, [](const ProgramVariable &v) { return FiniteStates::domainOf(v).has_value(); }))
    return nullptr;
  return SteppingTable(system).run(budget);
}

} // namespace tenon
