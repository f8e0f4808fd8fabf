//===- WordRuns.cpp - Finding a run with a given trace --------------------===//

#include "tenon/Check/Runs/WordRuns.h"

#include "Recorder.h"

#include "tenon/Check/Runs/ConcreteStates.h"
#include "tenon/Core/Program/FiniteValues.h"
#include "tenon/Lower/ProgramLowering.h"
#include "tenon/Support/LabelMaps.h"
#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon {

namespace {

/// A breadth-first search for a run with a given sequence of labels (a word), over pairs of a state and a position in
/// the word. The caller numbers the states and their steps.
class WordSearch {
public:
  struct Node {
    StateId state = 0;
    uint32_t position = 0;
    std::optional<size_t> parent = {};
    size_t step = 0; ///< The index of the parent's step that leads here.
  };

  WordSearch(ArrayRef<std::string> word, bool fails, const LabelTable &labels, const Budget &budget)
      : word(word), mustEndInError(fails), labels(labels), budget(budget) {}

  void addNode(Node node) {
    if (!goalNode && node.position == word.size() && (node.state == ErrorState) == mustEndInError)
      goalNode = node;
    if (node.state != ErrorState && seen.insert({node.state, node.position}).second)
      nodes.push_back(node);
  }

  /// Returns the next state to expand, or nullopt if the search is over.
  std::optional<StateId> nextStateToExpand(Work spent) {
    if (goalNode || expandedCount == nodes.size() || spent > tuning::MaxWorkToFindRunOfTrace ||
        budget.exceeded() != Budget::Limit::None)
      return std::nullopt;
    return nodes[expandedCount++].state;
  }

  void addSuccessorIfMatching(size_t step, LabelId label, function_ref<StateId()> target) {
    uint32_t position = nodes[expandedCount - 1].position;
    if (label == LabelTable::Tau)
      addNode({target(), position, expandedCount - 1, step});
    else if (position < word.size() && labels.plainText(label) == word[position])
      addNode({target(), position + 1, expandedCount - 1, step});
  }

  /// Returns the nodes from an initial state to the end of the word, or none if no path was found.
  std::vector<Node> path() const {
    std::vector<Node> reversedPath;
    for (const Node *node = goalNode ? &*goalNode : nullptr; node;
         node = node->parent ? &nodes[*node->parent] : nullptr)
      reversedPath.push_back(*node);
    return {reversedPath.rbegin(), reversedPath.rend()};
  }

  ArrayRef<std::string> word;
  bool mustEndInError;

private:
  const LabelTable &labels;
  const Budget &budget;
  std::vector<Node> nodes;
  DenseSet<std::pair<StateId, uint32_t>> seen;
  size_t expandedCount = 0;
  std::optional<Node> goalNode;
};

} // namespace

static std::optional<Run> searchWordIn(const Network &network, WordSearch &search) {
  Interpreter interpreter(network);
  std::map<Configuration, StateId> numbers;
  std::vector<const Configuration *> states;
  auto numberOf = [&](const Configuration &state) {
    auto [known, isNew] = numbers.try_emplace(state, states.size());
    if (isNew)
      states.push_back(&known->first);
    return isInError(state) ? ErrorState : known->second;
  };
  search.addNode({numberOf(interpreter.initial())});
  Work work = 0;
  while (std::optional<StateId> state = search.nextStateToExpand(work)) {
    std::vector<Interpreter::Move> moves = interpreter.moves(*states[*state]);
    work += moves.size() *
            (tuning::WorkPerTraceSearchMove + tuning::WorkPerTraceSearchComponent * network.components.size());
    for (size_t i = 0; i < moves.size(); ++i)
      search.addSuccessorIfMatching(i, moves[i].label, [&] { return numberOf(moves[i].target); });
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
                              const ConcreteStates::EnabledStep &choice) {
  if (choice.step->isCut)
    return LabelTable::Tau;
  const ProgramAction &action = transitionAt(system, choice.step->movers.front()).action;
  if (LabelId label = system.visible(action.label); label == LabelTable::Tau || !action.communicates())
    return label;
  return valueLabel(*system.labels, action, messageOf(state, *choice.step, choice.inputs), choice.step->delivery);
}

static std::optional<Run> searchWordIn(const std::shared_ptr<const ProgramSystem> &system, WordSearch &search) {
  ConcreteStates states(*system, ValueSampler({}, tuning::MaxInputsTriedInTraceSearch));
  std::vector<ConcreteState> initial;
  states.initialStates(initial);
  for (const ConcreteState &state : initial)
    search.addNode({isViolation(*system, state.place) ? ErrorState : states.numberOf(state)});
  while (std::optional<StateId> state = search.nextStateToExpand(states.work)) {
    std::vector<ConcreteStates::EnabledStep> choices = states.enabledStepsAt(*state);
    for (size_t i = 0; i < choices.size(); ++i)
      search.addSuccessorIfMatching(i, visibleLabelOf(*system, states[*state], choices[i]),
                                    [&] { return states.successor(*state, choices[i]); });
  }
  std::vector<WordSearch::Node> path = search.path();
  if (path.size() < 2)
    return std::nullopt;
  Recorder recorder(system, states[path.front().state].values);
  for (size_t i = 1; i < path.size(); ++i) {
    ConcreteStates::EnabledStep choice = states.enabledStepsAt(path[i - 1].state)[path[i].step];
    SystemStep step = choice.flatStep->systemStepAt(recorder.state().place);
    recorder.addStep(step, choice.inputs, *successorOf(recorder.state(), step, choice.inputs));
  }
  Run run = std::move(recorder).runWithEnding(search.mustEndInError ? Run::Ending::Error : Run::Ending::Unfinished);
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
    append_range(word, map_range(run.trace, [](const Run::Step &step) { return step.networkStep.label; }));
  } else {
    const ProgramSystem &system = *run.programs;
    ConcreteState state{initialPlace(system), {}};
    append_range(state.values, map_range(run.initialValues, std::mem_fn(&Valuation::value)));
    for (const ConcreteMove &move : map_range(run.trace, std::mem_fn(&Run::Step::programMove)))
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
