//===- TraceValues.cpp - The data behind labels ---------------------------===//

#include "tenon/Explore/TraceValues.h"

#include "tenon/Check/ProgramChecker.h"
#include "tenon/Lower/ProgramLowering.h"
#include "tenon/Program/FiniteValues.h"

#include <map>
#include <set>

using namespace llvm;

namespace tenon {

namespace {

/// Searches depth first for a run of programs with the labels and movers of a run of their transition systems.
class TraceFollower {
public:
  /// `names` has what the run calls each component.
  TraceFollower(const ProgramSystem &system, std::vector<std::string> names) : system(system), names(std::move(names)) {
    for (const Program &component : system.components)
      live.push_back(liveVariables(component, system.variables.size()));
    start.state.place = initialPlace(system);
    start.isOpen.resize(system.components.size());
    for (const ProgramVariable &variable : system.variables)
      start.state.values.push_back(variable.initial ? valueIn(start.state, {}, variable.initial)
                                                    : leastValue(variable));
    for (uint32_t i = 0; i < system.components.size(); ++i)
      start.isOpen[i] = !openVariables(i).empty();
  }

  void follow(Counterexample &run, bool isDeadlock, const TerminalSetReport *set);

private:
  /// A state, with the way into it.
  struct Node {
    ConcreteState state;
    std::vector<bool> isOpen; ///< By component: it has yet to choose its initial values.
    size_t depth = 0;
    const SystemStep *step = nullptr;
    std::vector<DataValue> inputs;
    std::vector<VariableId> chosen; ///< Without a step: the variables that got their initial values.
  };
  using Key = std::vector<int64_t>;

  static DataValue valueIn(const ConcreteState &state, ArrayRef<DataValue> inputs, Term term) {
    return evaluate(term, [&](VariableId id) { return id < FirstInput ? state.values[id] : inputs[id - FirstInput]; });
  }

  bool isLive(const Place &place, VariableId id) const {
    uint32_t owner = system.variables[id].component;
    return place[owner] != ErrorLocation && live[owner][place[owner]][id];
  }

  std::vector<VariableId> openVariables(uint32_t component) const {
    std::vector<VariableId> open;
    for (VariableId id = 0; id < system.variables.size(); ++id)
      if (system.variables[id].component == component && !system.variables[id].initial && isLive(start.state.place, id))
        open.push_back(id);
    return open;
  }

  Key keyOf(const Node &node) const {
    Key key(node.state.place.begin(), node.state.place.end());
    append_range(key, node.isOpen);
    for (VariableId id = 0; id < system.variables.size(); ++id)
      if (isLive(node.state.place, id))
        for (const Rational &number : node.state.values[id].elements)
          key.push_back(static_cast<int64_t>(number.numerator));
    return key;
  }

  bool spend(uint64_t amount) {
    effort -= std::min(effort, amount);
    return effort != 0;
  }

  StringRef labelOf(const ConcreteState &from, const SystemStep &step, ArrayRef<DataValue> inputs) const {
    const ProgramAction &action = transitionAt(system, step.movers.front()).action;
    std::vector<DataValue> message;
    for (Term value : step.message)
      message.push_back(valueIn(from, inputs, value));
    return system.labels->text(valueLabel(*system.labels, action, message, step.delivery));
  }

  bool isHidden(const SystemStep &step) const {
    return binary_search(system.hidden, transitionAt(system, step.movers.front()).action.label);
  }

  bool looksLike(StringRef label, const SystemStep &step, const Counterexample::Step &wanted) const;
  std::vector<Node> successors(const Node &from, const Counterexample::Step *wanted);
  void addChoices(const Node &from, const Counterexample::Step &wanted, std::vector<Node> &nodes);
  bool staysIn(const Node &node, const TerminalSetReport &set);
  bool blames(const Node &node, StringRef culprit) const;
  void describe(ArrayRef<Node> path, ArrayRef<Counterexample::Step *> steps, Counterexample &run) const;

  const ProgramSystem &system;
  PlacesOfRest rest{system};
  std::vector<std::string> names;
  std::vector<std::vector<BitVector>> live;
  std::map<Place, std::vector<SystemStep>> stepsAt;
  Node start;
  uint64_t effort = 200'000; ///< So many more moves may be tried.
};

} // namespace

bool TraceFollower::looksLike(StringRef label, const SystemStep &step, const Counterexample::Step &wanted) const {
  StringRef action = wanted.hiddenAction.empty() ? wanted.action : wanted.hiddenAction;
  return nameOfRule(label) == action || (action == "tau" && isHidden(step));
}

/// All of them, if `wanted` is null.
std::vector<TraceFollower::Node> TraceFollower::successors(const Node &from, const Counterexample::Step *wanted) {
  std::vector<Node> nodes;
  if (is_contained(from.state.place, ErrorLocation))
    return nodes;
  auto [known, isNew] = stepsAt.try_emplace(from.state.place);
  if (isNew)
    known->second = stepsFrom(system, from.state.place);
  auto mayMove = [&](auto mover) {
    return !from.isOpen[mover.first] &&
           (!wanted || transitionAt(system, mover).isBystander || is_contained(wanted->movers, names[mover.first]));
  };
  for (const SystemStep &step : known->second) {
    if (!all_of(step.movers, mayMove) || !spend(countValues(step.inputs)))
      continue;
    forEachValue(step.inputs, [&](ArrayRef<DataValue> inputs) {
      if (valueIn(from.state, inputs, step.guard).scalar() == Rational() ||
          (wanted && !looksLike(labelOf(from.state, step, inputs), step, *wanted)))
        return;
      nodes.push_back({{step.target, from.state.values}, from.isOpen, from.depth + 1, &step, inputs, {}});
      for (const SystemStep::Update &update : step.updates)
        nodes.back().state.values[update.variable] = valueIn(from.state, inputs, update.value);
    });
  }
  if (wanted && wanted->action == "tau" && wanted->hiddenAction.empty())
    addChoices(from, *wanted, nodes);
  return nodes;
}

void TraceFollower::addChoices(const Node &from, const Counterexample::Step &wanted, std::vector<Node> &nodes) {
  for (uint32_t i = 0; i < names.size(); ++i) {
    if (!from.isOpen[i] || !is_contained(wanted.movers, names[i]))
      continue;
    Node next{from.state, from.isOpen, from.depth + 1, nullptr, {}, openVariables(i)};
    next.isOpen[i] = false;
    std::vector<StepInput> types;
    for (VariableId id : next.chosen) {
      const ProgramVariable &variable = system.variables[id];
      types.push_back({system.terms->variable(id, variable.sort), variable.low, variable.high});
    }
    if (spend(countValues(types)))
      forEachValue(types, [&](ArrayRef<DataValue> values) {
        for (auto [id, value] : zip(next.chosen, values))
          next.state.values[id] = value;
        nodes.push_back(next);
      });
  }
}

/// Whether the states nearby have no action that the terminal set lacks.
bool TraceFollower::staysIn(const Node &node, const TerminalSetReport &set) {
  constexpr size_t Nearby = 100;
  std::vector<Node> queue{node};
  std::set<Key> seen{keyOf(node)};
  for (size_t i = 0; i < std::min(queue.size(), Nearby); ++i)
    for (Node &next : successors(queue[i], nullptr)) {
      StringRef label = labelOf(queue[i].state, *next.step, next.inputs);
      if (label != "tau" && !isHidden(*next.step) && !is_contained(set.actions, nameOfRule(label)))
        return false;
      if (seen.insert(keyOf(next)).second)
        queue.push_back(std::move(next));
    }
  return true;
}

bool TraceFollower::blames(const Node &node, StringRef culprit) const {
  for (auto [name, location] : zip(names, node.state.place))
    if (name == culprit && location == ErrorLocation)
      return true;
  return !is_contained(names, culprit);
}

void TraceFollower::describe(ArrayRef<Node> path, ArrayRef<Counterexample::Step *> steps, Counterexample &run) const {
  for (auto [variable, value] : zip(system.variables, start.state.values))
    run.initialValues.push_back({variable.name, value, variable.enumeration});
  for (auto [before, after, step] : zip(path, path.drop_front(), steps)) {
    for (VariableId id : after.chosen)
      run.initialValues[id].value = after.state.values[id];
    if (!after.step) {
      step->text = InitialChoiceText;
      continue;
    }
    Counterexample::Step move = describeMove(system, *after.step, after.inputs, before.state, after.state);
    step->values = std::move(move.values);
    // What is written to the environment is in no variable, so only the label has the value.
    bool saysLess = move.text.empty() && step->values.empty() && !after.step->message.empty();
    if (move.shown() != step->action && !saysLess)
      step->text = move.shown();
  }
}

void TraceFollower::follow(Counterexample &run, bool isDeadlock, const TerminalSetReport *set) {
  constexpr uint64_t EffortPerStep = 100;
  std::vector<Counterexample::Step *> steps;
  auto addOwn = [&](std::vector<Counterexample::Step> &part) {
    for (Counterexample::Step &step : part)
      if (any_of(step.movers, [&](const std::string &mover) { return is_contained(names, mover); }))
        steps.push_back(&step);
    return steps.size();
  };
  size_t prefix = addOwn(run.trace), length = addOwn(run.cycle);
  if (length == 0 && !run.trace.empty())
    return;
  effort += EffortPerStep * length;
  std::vector<Node> path, pending{start};
  auto endsAlike = [&](const Node &last) {
    if (length > prefix)
      return keyOf(last) == keyOf(path[prefix]) && (!set || staysIn(last, *set));
    if (!isDeadlock && !set && run.cycle.empty())
      return blames(last, run.culprit);
    return !is_contained(last.state.place, ErrorLocation) && successors(last, nullptr).empty() &&
           !(isDeadlock && rest.contains(last.state.place));
  };
  std::set<std::tuple<size_t, Key, Key>> seen;
  while (!pending.empty() && effort != 0) {
    path.resize(pending.back().depth);
    const Node &node = path.emplace_back(std::move(pending.back()));
    pending.pop_back();
    if (!seen.emplace(node.depth, keyOf(node), node.depth > prefix ? keyOf(path[prefix]) : Key()).second)
      continue;
    if (node.depth < length) {
      std::vector<Node> next = successors(node, steps[node.depth]);
      std::move(next.rbegin(), next.rend(), std::back_inserter(pending));
    } else if (endsAlike(node) && effort != 0) {
      return describe(path, steps, run);
    }
  }
}

/// What the network calls each leaf. If the system was enumerated as a whole, all have its name.
static std::vector<std::string> namesOfLeaves(const SystemModel &system, const Network &network) {
  std::vector<std::string> names;
  for (size_t i = 0; i < system.leaves.size(); ++i)
    names.push_back(network.components[network.components.size() == 1 ? 0 : i].name);
  return names;
}

void addTraceValues(CheckResult &result, Lowering &lowering) {
  const SystemModel *data = lowering.theModel().findSystem(result.system);
  if (!data || data->leaves.empty() || !result.counterexample ||
      (!result.engine.empty() && !result.searched && result.method != "auto") ||
      !result.counterexample->initialValues.empty() || (result.kind == CheckKind::Repair && !result.searched) ||
      !whyInfinite(*data).empty())
    return;
  Budget::Limit limit = lowering.limit();
  std::optional<Network> network = lowering.networkNamed(result.system);
  std::optional<ProgramSystem> system = network ? lowerSystem(*data, lowering) : std::nullopt;
  lowering.setLimit(limit);
  std::vector<std::string> names = system ? namesOfLeaves(*data, *network) : std::vector<std::string>();
  if (names.empty())
    return;
  TraceFollower follower(*system, std::move(names));
  for (TerminalSetReport &set : result.terminalSets)
    follower.follow(set.run, /*isDeadlock=*/false, &set);
  if (result.terminalSets.empty())
    follower.follow(*result.counterexample, result.kind == CheckKind::Deadlock, nullptr);
  else
    result.counterexample = result.terminalSets.front().run;
}

} // namespace tenon
