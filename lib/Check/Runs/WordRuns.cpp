//===- WordRuns.cpp - Finding a run with a given trace --------------------===//

#include "tenon/Check/Runs/WordRuns.h"

#include "Recorder.h"

#include "tenon/Check/Runs/ConcreteStates.h"
#include "tenon/Core/Program/FiniteValues.h"
#include "tenon/Lower/ProgramLowering.h"
#include "tenon/Support/LabelMaps.h"

using namespace llvm;

namespace tenon {

namespace {

/// A breadth-first search for a run with a given sequence of labels (a word), over pairs of a state and a position in the word. The caller numbers the states and their steps.
class WordSearch {
public:
  struct Node {
    StateId state = 0;
    uint32_t position = 0;
    std::optional<size_t> parent = {};
    size_t step = 0; ///< The index of the parent's step that leads here.
  };

  WordSearch(ArrayRef<std::string> word, bool fails, const LabelTable &labels, const Budget &budget)
      : word(word), fails(fails), labels(labels), budget(budget) {}

  void add(Node node) {
    if (!goal && node.position == word.size() && (node.state == ErrorState) == fails)
      goal = node;
    if (node.state != ErrorState && seen.insert({node.state, node.position}).second)
      nodes.push_back(node);
  }

  /// Returns the next state to expand, or nullopt if the search is over.
  std::optional<StateId> next(Work spent) {
    constexpr Work MaxWork = 3000 * WorkPerMillisecond;
    if (goal || expanded == nodes.size() || spent > MaxWork || budget.exceeded() != Budget::Limit::None)
      return std::nullopt;
    return nodes[expanded++].state;
  }

  void offer(size_t step, LabelId label, function_ref<StateId()> target) {
    uint32_t position = nodes[expanded - 1].position;
    if (label == LabelTable::Tau)
      add({target(), position, expanded - 1, step});
    else if (position < word.size() && labels.plainText(label) == word[position])
      add({target(), position + 1, expanded - 1, step});
  }

  /// Returns the nodes from an initial state to the end of the word, or none if no path was found.
  std::vector<Node> path() const {
    std::vector<Node> way;
    for (const Node *node = goal ? &*goal : nullptr; node; node = node->parent ? &nodes[*node->parent] : nullptr)
      way.push_back(*node);
    return {way.rbegin(), way.rend()};
  }

  ArrayRef<std::string> word;
  bool fails;

private:
  const LabelTable &labels;
  const Budget &budget;
  std::vector<Node> nodes;
  DenseSet<std::pair<StateId, uint32_t>> seen;
  size_t expanded = 0;
  std::optional<Node> goal;
};

} // namespace

static std::optional<Run> searchWordIn(const Network &network, WordSearch &search) {
  constexpr Work WorkOfMove = 500, WorkOfComponent = 50;
  Interpreter interpreter(network);
  std::map<Configuration, StateId> numbers;
  std::vector<const Configuration *> states;
  auto numberOf = [&](const Configuration &state) {
    auto [known, isNew] = numbers.try_emplace(state, states.size());
    if (isNew)
      states.push_back(&known->first);
    return isInError(state) ? ErrorState : known->second;
  };
  search.add({numberOf(interpreter.initial())});
  Work work = 0;
  while (std::optional<StateId> state = search.next(work)) {
    std::vector<Interpreter::Move> moves = interpreter.moves(*states[*state]);
    work += moves.size() * (WorkOfMove + WorkOfComponent * network.components.size());
    for (size_t i = 0; i < moves.size(); ++i)
      search.offer(i, moves[i].label, [&] { return numberOf(moves[i].target); });
  }
  std::vector<WordSearch::Node> path = search.path();
  std::vector<Step> steps;
  for (size_t i = 1; i < path.size(); ++i) {
    Interpreter::Move move = interpreter.moves(*states[path[i - 1].state])[path[i].step];
    steps.push_back({move.label, move.visibleLabel, move.movers});
    for (uint32_t mover : move.movers)
      steps.back().targets.push_back(move.target[mover]);
  }
  return path.empty() ? std::nullopt : std::optional(runOf(network, steps));
}

static LabelId visibleLabelOf(const ProgramSystem &system, const ConcreteState &state,
                              const ConcreteStates::Choice &choice) {
  if (choice.step->isCut)
    return LabelTable::Tau;
  const ProgramAction &action = transitionAt(system, choice.step->movers.front()).action;
  if (LabelId label = system.visible(action.label); label == LabelTable::Tau || !action.communicates())
    return label;
  return valueLabel(*system.labels, action, messageOf(state, *choice.step, choice.inputs), choice.step->delivery);
}

static std::optional<Run> searchWordIn(const std::shared_ptr<const ProgramSystem> &system, WordSearch &search) {
  constexpr uint64_t MaxInputs = 65536;
  ConcreteStates states(*system, ValueSampler({}, MaxInputs));
  std::vector<ConcreteState> initial;
  states.initialStates(initial);
  for (const ConcreteState &state : initial)
    search.add({isViolation(*system, state.place) ? ErrorState : states.numberOf(state)});
  while (std::optional<StateId> state = search.next(states.work)) {
    std::vector<ConcreteStates::Choice> choices = states.choicesAt(*state);
    for (size_t i = 0; i < choices.size(); ++i)
      search.offer(i, visibleLabelOf(*system, states[*state], choices[i]),
                   [&] { return states.follow(*state, choices[i]); });
  }
  std::vector<WordSearch::Node> path = search.path();
  if (path.size() < 2)
    return std::nullopt;
  Recorder recorder(system, states[path.front().state].values);
  for (size_t i = 1; i < path.size(); ++i) {
    ConcreteStates::Choice choice = states.choicesAt(path[i - 1].state)[path[i].step];
    SystemStep step = choice.flat->at(recorder.state().place);
    recorder.add(step, choice.inputs, *successorOf(recorder.state(), step, choice.inputs));
  }
  Run run = std::move(recorder).runWithEnding(search.fails ? Run::Ending::Error : Run::Ending::Unfinished);
  // Use the word's label as a step's text, since the statement's text does not show the value that was sent.
  for (auto [step, before, after] : zip(run.trace, path, drop_begin(path)))
    if (before.position != after.position && step.text.empty() && step.action != search.word[before.position])
      step.text = search.word[before.position];
  return run;
}

std::optional<Run> findRunWithTrace(ArrayRef<std::string> word, bool fails, StringRef system, Lowering &lowering) {
  WordSearch search(word, fails, *lowering.theModel().labels, lowering.theBudget());
  if (const SystemModel *data = lowering.theModel().findSystem(system)) {
    Lowered<ProgramSystem> programs = lowerSystem(*data, lowering);
    return programs ? searchWordIn(std::make_shared<const ProgramSystem>(std::move(*programs)), search) : std::nullopt;
  }
  Lowered<Network> network = lowering.networkNamed(system);
  return network ? searchWordIn(*network, search) : std::nullopt;
}

std::vector<LabelId> visibleLabelsOf(const Run &run) {
  std::vector<LabelId> word;
  if (run.network) {
    append_range(word, map_range(run.trace, [](const Run::Step &step) { return step.inNetwork.label; }));
  } else {
    const ProgramSystem &system = *run.programs;
    ConcreteState state{initialPlace(system), {}};
    append_range(state.values, map_range(run.initialValues, std::mem_fn(&Valuation::value)));
    for (const ConcreteMove &move : map_range(run.trace, std::mem_fn(&Run::Step::inPrograms)))
      for (const SystemStep &step : stepsFrom(system, state.place))
        if (auto after = step.movers == move.movers ? successorOf(state, step, move.inputs) : std::nullopt) {
          word.push_back(system.labels->plain(visibleLabelOf(system, state, {&step, move.inputs})));
          state = std::move(*after);
          break;
        }
  }
  llvm::erase(word, LabelTable::Tau);
  return word;
}

} // namespace tenon
