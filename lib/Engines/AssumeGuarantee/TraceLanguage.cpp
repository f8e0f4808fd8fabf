//===- TraceLanguage.cpp - Programs as regular languages ------------------===//

#include "tenon/Engines/AssumeGuarantee/TraceLanguage.h"
#include "tenon/Support/SearchTree.h"

#include "llvm/ADT/Hashing.h"
#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon {

//===----------------------------------------------------------------------===//
// Letters
//===----------------------------------------------------------------------===//

static size_t hashOf(const ProgramAction &action) {
  auto ids = to_vector(map_range(action.terms(), [](Term term) { return term->id(); }));
  return hash_combine(static_cast<unsigned>(action.kind), action.label, hash_combine_range(ids.begin(), ids.end())) >>
         1; // DenseMap has a use of its own for the greatest numbers.
}

Letter TraceAlphabet::letterOf(const ProgramTransition &transition) {
  bool isFailing = transition.to == ErrorLocation;
  std::vector<Letter> &candidates = withHash[hashOf(transition.action)];
  for (Letter letter : candidates)
    if (examples[letter].action == transition.action && fails(letter) == isFailing)
      return letter;
  candidates.push_back(static_cast<Letter>(examples.size()));
  examples.push_back(transition);
  return candidates.back();
}

Word wordOf(ArrayRef<SystemStep> run, uint32_t component, const Program &program, TraceAlphabet &alphabet) {
  Word word;
  for (const SystemStep &step : run)
    for (auto [mover, position] : step.movers)
      if (mover == component)
        word.push_back(alphabet.letterOf(program.transitions[position]));
  return word;
}

std::string describeWord(ArrayRef<Letter> word, const TraceAlphabet &alphabet, const ProgramSystem &system,
                         const Program &program) {
  std::string prefix = program.name + ".", text;
  for (Letter letter : word) {
    const ProgramTransition &transition = alphabet.transition(letter);
    if (!text.empty())
      text += ", ";
    text += describeAction(transition.action, transition.shownText(), *system.labels, [&](VariableId id) {
      StringRef name = system.variables[id].name;
      name.consume_front(prefix);
      return name.str();
    });
  }
  return text;
}

//===----------------------------------------------------------------------===//
// Automata
//===----------------------------------------------------------------------===//

TraceAutomaton::TraceAutomaton(const Program &program, TraceAlphabet &alphabet)
    : edges(program.locations.size() + 1), accepting(program.locations.size() + 1, true) {
  initial = program.initial == ErrorLocation ? error() : program.initial;
  for (size_t i = 0; i < program.locations.size(); ++i)
    accepting[i] = program.locations[i].accepting;
  for (auto [position, transition] : enumerate(program.transitions)) {
    uint32_t to = transition.to == ErrorLocation ? error() : transition.to;
    edges[transition.from].push_back({alphabet.letterOf(transition), to, static_cast<uint32_t>(position)});
  }
}

std::vector<uint32_t> TraceAutomaton::statesAfter(ArrayRef<Letter> word) const {
  std::vector<uint32_t> states{initial};
  for (Letter letter : word) {
    std::vector<uint32_t> next;
    for (uint32_t state : states)
      for (const Edge &edge : edges[state])
        if (edge.letter == letter)
          next.push_back(edge.to);
    sort(next);
    next.erase(std::unique(next.begin(), next.end()), next.end());
    states = std::move(next);
    if (states.empty())
      break;
  }
  return states;
}

bool TraceAutomaton::accepts(ArrayRef<Letter> word) const {
  return any_of(statesAfter(word), [&](uint32_t state) { return accepting[state]; });
}

std::optional<Word> findAcceptedOutside(const TraceAutomaton &automaton, const Dfa &dfa) {
  DenseMap<Letter, size_t> positionOf;
  for (auto [position, letter] : enumerate(dfa.letters))
    positionOf[letter] = position;
  PairSearchTree tree({automaton.initial, 0});
  for (size_t i = 0; i < tree.size(); ++i) {
    auto [state, dfaState] = tree[i];
    if (automaton.accepting[state] && !dfa.accepting[dfaState])
      return tree.pathTo(i);
    std::vector<TraceAutomaton::Edge> next = automaton.edges[state];
    stable_sort(next, [](const auto &a, const auto &b) { return a.letter < b.letter; });
    for (const TraceAutomaton::Edge &edge : next)
      tree.add({edge.to, dfa.target(dfaState, positionOf.lookup(edge.letter))}, i, edge.letter);
  }
  return std::nullopt;
}

/// From which an accepting state can be reached.
static std::vector<bool> liveStates(const TraceAutomaton &automaton) {
  std::vector<std::vector<uint32_t>> before(automaton.edges.size());
  for (auto [state, edges] : enumerate(automaton.edges))
    for (const TraceAutomaton::Edge &edge : edges)
      before[edge.to].push_back(static_cast<uint32_t>(state));
  std::vector<bool> isLive = automaton.accepting;
  std::vector<uint32_t> pending;
  for (uint32_t state = 0; state < isLive.size(); ++state)
    if (isLive[state])
      pending.push_back(state);
  while (!pending.empty()) {
    uint32_t state = pending.back();
    pending.pop_back();
    for (uint32_t source : before[state])
      if (!isLive[source]) {
        isLive[source] = true;
        pending.push_back(source);
      }
  }
  return isLive;
}

static std::vector<bool> reachableStates(const TraceAutomaton &automaton) {
  std::vector<bool> isReached(automaton.edges.size());
  std::vector<uint32_t> pending{automaton.initial};
  isReached[automaton.initial] = true;
  while (!pending.empty()) {
    uint32_t state = pending.back();
    pending.pop_back();
    for (const TraceAutomaton::Edge &edge : automaton.edges[state])
      if (!isReached[edge.to]) {
        isReached[edge.to] = true;
        pending.push_back(edge.to);
      }
  }
  return isReached;
}

bool hasDeadPart(const TraceAutomaton &automaton) {
  std::vector<bool> isLive = liveStates(automaton), isReached = reachableStates(automaton);
  for (auto [state, edges] : enumerate(automaton.edges))
    if (isReached[state] && any_of(edges, [&](const TraceAutomaton::Edge &edge) { return !isLive[edge.to]; }))
      return true;
  return false;
}

bool acceptsSomething(const TraceAutomaton &automaton) {
  std::vector<bool> isLive = liveStates(automaton), isReached = reachableStates(automaton);
  for (auto [state, edges] : enumerate(automaton.edges))
    if (isReached[state] && any_of(edges, [&](const TraceAutomaton::Edge &edge) { return isLive[edge.to]; }))
      return true;
  return false;
}

//===----------------------------------------------------------------------===//
// Programs
//===----------------------------------------------------------------------===//

Program trimmed(const Program &program, std::vector<Location> *origin) {
  TraceAlphabet alphabet;
  TraceAutomaton automaton(program, alphabet);
  std::vector<bool> isLive = liveStates(automaton), isReached = reachableStates(automaton);
  Program result = program;
  result.locations.clear();
  result.transitions.clear();
  if (origin)
    origin->clear();
  std::vector<Location> newNumber(automaton.edges.size(), ErrorLocation);
  for (Location location = 0; location < program.locations.size(); ++location) {
    if (!(isLive[location] && isReached[location]) && location != program.initial)
      continue;
    newNumber[location] = static_cast<Location>(result.locations.size());
    result.locations.push_back(program.locations[location]);
    if (origin)
      origin->push_back(location);
  }
  for (const ProgramTransition &transition : program.transitions) {
    bool isError = transition.to == ErrorLocation;
    if (newNumber[transition.from] == ErrorLocation ||
        (!isError && (!isLive[transition.to] || newNumber[transition.to] == ErrorLocation)))
      continue;
    ProgramTransition &kept = result.transitions.emplace_back(transition);
    kept.from = newNumber[transition.from];
    if (!isError)
      kept.to = newNumber[transition.to];
  }
  if (program.initial != ErrorLocation)
    result.initial = newNumber[program.initial];
  return result;
}

/// Without locations and transitions.
static Program emptyLike(const Program &like) {
  Program result;
  result.name = like.name;
  result.channels = like.channels;
  result.events = like.events;
  return result;
}

Program programOf(const Dfa &dfa, const TraceAlphabet &alphabet, const Program &like) {
  Program result = emptyLike(like);
  for (uint32_t state = 0; state < dfa.stateCount(); ++state) {
    ProgramLocation &location = result.locations.emplace_back();
    location.name = "Q" + std::to_string(state);
    location.accepting = dfa.accepting[state];
    for (auto [position, letter] : enumerate(dfa.letters)) {
      uint32_t target = dfa.target(state, position);
      bool fails = alphabet.fails(letter);
      if (fails && !dfa.accepting[target])
        continue;
      ProgramTransition &added = result.transitions.emplace_back(alphabet.transition(letter));
      added.from = state;
      added.to = fails ? ErrorLocation : target;
    }
  }
  return trimmed(result);
}

Program programOf(ArrayRef<Letter> word, const TraceAlphabet &alphabet, const Program &like) {
  Program result = emptyLike(like);
  for (size_t i = 0; i <= word.size(); ++i) {
    ProgramLocation &location = result.locations.emplace_back();
    location.name = "Q" + std::to_string(i);
    location.accepting = i == word.size();
    if (i == word.size())
      break;
    ProgramTransition &added = result.transitions.emplace_back(alphabet.transition(word[i]));
    added.from = static_cast<Location>(i);
    added.to = alphabet.fails(word[i]) ? ErrorLocation : static_cast<Location>(i + 1);
  }
  return result;
}

} // namespace tenon
