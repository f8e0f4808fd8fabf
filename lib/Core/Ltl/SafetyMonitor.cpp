//===- SafetyMonitor.cpp - Safety formulas as automata --------------------===//

#include "tenon/Core/Ltl/SafetyMonitor.h"
#include "tenon/Core/Ltl/FluentValuations.h"
#include "tenon/Core/Ltl/LtlProgression.h"
#include "tenon/Core/Lts/Minimize.h"

#include "llvm/ADT/STLExtras.h"

#include <map>

using namespace llvm;

namespace tenon {

namespace {

/// The automaton over letters. A target of ErrorState ends a bad prefix.
class ProgressionAutomaton {
public:
  ProgressionAutomaton(const LtlPool &pool, LtlId formula, const Budget &budget)
      : steps(pool.alphabet()), budget(budget), progression(pool, budget) {
    State initial;
    initial.obligation = {LtlClause{formula}};
    initial.values = steps.initialValues();
    number(std::move(initial));
  }

  /// False when the budget ends.
  bool explore(FluentValuations *possible = nullptr);

  StateId stateCount() const { return static_cast<StateId>(rows.size()); }
  StateId target(StateId state, Letter letter) const { return rows[state][letter]; }

private:
  struct State {
    BitVector values; ///< Those of the fluents that the obligation depends on, the others false.
    LtlObligation obligation;
    BitVector support;          ///< Those fluents.
    std::optional<bool> goesOn; ///< What canGoOn() has found.
  };
  StateId number(State state);
  std::optional<State> step(const State &state, Letter letter);
  bool canGoOn(StateId start);
  StateId targetOf(StateId from, Letter letter, FluentValuations *possible);

  const StepAlphabet &steps;
  const Budget &budget;
  LtlProgression progression;
  std::map<std::vector<uintptr_t>, StateId> numbers;
  std::vector<State> states;
  std::vector<std::vector<StateId>> rows;
};

StateId ProgressionAutomaton::number(State state) {
  BitVector live(steps.trackedCount());
  std::vector<uintptr_t> key;
  for (const LtlClause &clause : state.obligation) {
    live |= progression.support(clause);
    key.push_back(clause.size());
    append_range(key, clause);
  }
  state.values &= live;
  state.support = std::move(live);
  append_range(key, state.values.getData());
  auto [entry, isNew] = numbers.try_emplace(std::move(key), static_cast<StateId>(states.size()));
  if (isNew)
    states.push_back(std::move(state));
  return entry->second;
}

/// The state after a step; null if the step is forbidden.
std::optional<ProgressionAutomaton::State> ProgressionAutomaton::step(const State &state, Letter letter) {
  State next;
  next.values = state.values;
  steps.step(next.values, letter);
  progression.setStep(letter, next.values);
  for (const LtlClause &clause : state.obligation)
    append_range(next.obligation, progression.progress(clause, true));
  keepMinimalClauses(next.obligation);
  if (next.obligation.empty())
    return std::nullopt;
  return next;
}

/// A state that cannot go on for ever satisfies nothing. This searches depth first for a cycle, which OtherLetter
/// mostly closes at once. The states on the path count as going on, because to meet one of them again is to find a
/// cycle.
bool ProgressionAutomaton::canGoOn(StateId start) {
  if (std::optional<bool> known = states[start].goesOn)
    return *known;
  states[start].goesOn = true;
  std::vector<std::pair<StateId, Letter>> path{{start, OtherLetter}};
  while (!path.empty() && progression.limit() == Budget::Limit::None) {
    StateId from = path.back().first;
    Letter letter = path.back().second++;
    if (letter == steps.size()) {
      states[from].goesOn = false;
      path.pop_back();
    } else if (std::optional<State> next = step(states[from], letter)) {
      StateId to = number(std::move(*next));
      if (states[to].goesOn == true)
        return true;
      if (!states[to].goesOn.has_value()) {
        states[to].goesOn = true;
        path.emplace_back(to, OtherLetter);
      }
    }
  }
  return false;
}

StateId ProgressionAutomaton::targetOf(StateId from, Letter letter, FluentValuations *possible) {
  if (possible) {
    BitVector values = states[from].values;
    steps.step(values, letter);
    if (!possible->hasMatchingValuation(std::move(values), states[from].support))
      return ErrorState;
  }
  std::optional<State> next = step(states[from], letter);
  if (!next)
    return ErrorState;
  StateId to = number(std::move(*next));
  return canGoOn(to) ? to : ErrorState;
}

bool ProgressionAutomaton::explore(FluentValuations *possible) {
  for (StateId s = 0; s < states.size(); ++s) {
    if (s % 64 == 0 && budget.exceeded() != Budget::Limit::None)
      return false;
    std::vector<StateId> row;
    for (Letter letter = 0; letter < steps.size(); ++letter) {
      row.push_back(targetOf(s, letter, possible));
      if (progression.limit() != Budget::Limit::None)
        return false;
    }
    rows.push_back(std::move(row));
  }
  return true;
}

/// The labels of the letters that some state does not treat like a step with any other label.
std::vector<LabelId> distinguishedLabels(const ProgressionAutomaton &automaton, const StepAlphabet &steps) {
  std::vector<LabelId> labels;
  for (Letter letter = OtherLetter + 1; letter < steps.size(); ++letter)
    for (StateId s = 0; s < automaton.stateCount(); ++s)
      if (automaton.target(s, letter) != automaton.target(s, OtherLetter)) {
        append_range(labels, steps.labels(letter));
        break;
      }
  return labels;
}

} // namespace

bool isSafety(const FluentTable &model, const TemporalFormula &formula, const Alphabet *occurring) {
  StepAlphabet steps(model, formula, occurring);
  LtlPool pool(steps);
  return pool[pool.normalize(formula)].isSafety;
}

std::optional<Lts> safetyMonitor(const FluentTable &model, const TemporalFormula &formula, const Budget &budget,
                                 const Alphabet *occurring) {
  return safetyMonitor(model, formula, budget, occurring, nullptr);
}

std::optional<Lts> safetyMonitor(const FluentTable &model, const TemporalFormula &formula, const Budget &budget,
                                 const Alphabet *occurring, FluentValuations *possible) {
  StepAlphabet steps(model, formula, occurring);
  LtlPool pool(steps);
  LtlId root = pool.normalize(formula);
  assert(pool[root].isSafety && "only safety formulas have monitors");
  ProgressionAutomaton automaton(pool, root, budget);
  if (!automaton.explore(possible))
    return std::nullopt;
  Alphabet alphabet(model.labels, distinguishedLabels(automaton, steps));
  LtsBuilder builder(alphabet);
  builder.reserveStates(automaton.stateCount());
  for (StateId s = 0; s < automaton.stateCount(); ++s)
    for (Action action = 0; action <= alphabet.size(); ++action)
      builder.addAction(s, action, automaton.target(s, steps.letterOf(alphabet.label(action))));
  return expectedToStdOptional(minimized(builder.build(""), Equivalence::Strong, budget));
}

std::optional<Lts> constraintProcess(const FluentTable &model, const TemporalFormula &formula,
                                     ArrayRef<LabelId> extension, const std::string &name, const Budget &budget) {
  StepAlphabet steps(model, formula);
  LtlPool pool(steps);
  LtlId root = pool.normalize(formula);
  assert(pool[root].isSafety && "only safety formulas have monitors");
  ProgressionAutomaton automaton(pool, root, budget);
  if (!automaton.explore())
    return std::nullopt;
  std::vector<LabelId> labels = extension;
  collectLabels(model, formula, labels);
  Alphabet alphabet(model.labels, std::move(labels));
  LtsBuilder builder(alphabet);
  builder.reserveStates(automaton.stateCount());
  for (StateId s = 0; s < automaton.stateCount(); ++s)
    for (Action action = 1; action <= alphabet.size(); ++action)
      if (StateId t = automaton.target(s, steps.letterOf(alphabet.label(action))); t != ErrorState)
        builder.addAction(s, action, t);
  return expectedToStdOptional(minimized(builder.build(name), Equivalence::Strong, budget));
}

LtsRef asProperty(const Lts &monitor) {
  LtsBuilder builder(monitor.alphabet());
  builder.reserveStates(monitor.stateCount());
  for (StateId s = 0; s < monitor.stateCount(); ++s)
    for (const Transition &t : monitor.successors(s))
      if (t.action != TauAction)
        builder.addAction(s, t.action, t.target);
      else if (t.target != s)
        return nullptr;
  return std::make_shared<const Lts>(builder.build(monitor.name()));
}

} // namespace tenon
