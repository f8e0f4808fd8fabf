//===- ChosenMoves.cpp - Runs before and after expanding choices ----------===//

#include "tenon/Core/Program/ChosenMoves.h"

#include "tenon/Core/Program/Choices.h"
#include "tenon/Support/Numbers.h"
#include "tenon/Support/Tuning.h"

#include <map>
#include <set>

using namespace llvm;

namespace tenon {

namespace {

/// One component's part in a move, in a form that does not depend on whether choices are expanded: the component, the
/// index of its unexpanded transition, and the chosen values.
struct ComponentChoice {
  uint32_t component, originalTransition;
  std::vector<Integer> chosenValues;
};

} // namespace

static std::vector<ComponentChoice> componentChoicesOf(const ProgramSystem &system, const ConcreteMove &move) {
  std::vector<ComponentChoice> parts;
  size_t next = move.inputs.size() - choiceCountOf(system, move.movers);
  for (auto mover : move.movers) {
    const ProgramTransition &transition = transitionAt(system, mover);
    parts.push_back({mover.first, transition.originalIndex.value_or(mover.second), transition.chosenValues});
    for (size_t i = 0; i < transition.action.choices.size(); ++i)
      parts.back().chosenValues.push_back(move.inputs[next++].scalar().numerator);
  }
  return parts;
}

std::optional<ConcreteMove> translateMove(const ProgramSystem &to, const ProgramSystem &from,
                                          const ConcreteMove &move) {
  ConcreteMove same{{}, ArrayRef(move.inputs).drop_back(choiceCountOf(from, move.movers))};
  for (const ComponentChoice &part : componentChoicesOf(from, move)) {
    ArrayRef<ProgramTransition> all;
    if (part.component < to.components.size())
      all = to.components[part.component].transitions;
    if (all.empty() || !all.front().originalIndex) {
      same.movers.emplace_back(part.component, part.originalTransition);
      for (const Integer &value : part.chosenValues)
        same.inputs.push_back({Sort::integer(), {value}});
      continue;
    }
    const auto *copy = find_if(all, [&](const ProgramTransition &t) {
      return t.originalIndex == part.originalTransition && t.chosenValues == part.chosenValues;
    });
    if (copy == all.end())
      return std::nullopt;
    same.movers.emplace_back(part.component, copy - all.begin());
  }
  return same;
}

ProgramRun translateRun(const ProgramSystem &to, const ProgramSystem &from, ProgramRun run) {
  if (run.replay.problem || hasChoices(to) == hasChoices(from))
    return run;
  std::map<Place, std::vector<SystemStep>> stepsAt;
  ConcreteState before = run.replay.initial;
  const InternedVector<SystemStep> steps = std::exchange(run.steps, {});
  const InternedVector<ConcreteMove> moves = std::exchange(run.moves, {});
  for (size_t i = 0; i < moves.size(); ++i) {
    if (i > 0)
      before = cantFail(replayMove(from, before, moves[i - 1]));
    if (stepsAt.size() > tuning::MaxCachedPlacesInRunTranslation)
      stepsAt.clear();
    auto [known, isNew] = stepsAt.try_emplace(before.place);
    if (isNew)
      known->second = stepsFrom(to, before.place);
    std::optional<ConcreteMove> move = translateMove(to, from, moves[i]);
    auto same = find_if(known->second, [&](const SystemStep &step) {
      auto valueOf = [&](VariableId id) {
        return id < FirstInput ? before.values[id]
                               : ArrayRef(move->inputs).take_back(step.inputs.size())[id - FirstInput];
      };
      return move && step.movers == move->movers && step.target == steps[i].target &&
             step.delivery == steps[i].delivery && isTrue(evaluate(step.guard, valueOf).scalar());
    });
    if (same == known->second.end()) {
      run.replay.problem = "step " + std::to_string(i + 1) + ": the choice and its copy differ";
      run.replay.length = i;
      break;
    }
    run.steps.append(*same);
    run.moves.append(*move);
  }
  return run;
}

/// The value in ProgramTransition::chosenValues that marks a placeholder transition. No search gives a real choice this
/// value.
static constexpr int64_t PlaceholderChoiceValue = INT64_MIN + 1;

bool isPlaceholder(const ProgramTransition &transition) {
  return is_contained(transition.chosenValues, PlaceholderChoiceValue);
}

/// Returns a placeholder for the omitted copies of a transition with choices, which is enabled whenever any copy is
/// enabled or would fail. Without it, the failures of synchronization partners would be lost, because a blocked step
/// cannot fail.
static ProgramTransition placeholderTransitionFor(ProgramTransition transition, TermContext &terms) {
  ProgramAction &action = transition.action;
  if (action.choices.empty())
    return transition;
  Term isReady = terms.implies(withInputs(terms, action.defined, {}), withInputs(terms, action.guard, {}));
  isReady = forSomeChoice(action, isReady, terms);
  action = withChoices(action, std::vector<Integer>(action.choices.size()), terms);
  action.guard = isReady;
  action.defined = nullptr;
  transition.chosenValues = {Integer(PlaceholderChoiceValue)};
  return transition;
}

ProgramSystem withCopiesFor(ProgramSystem system, const ProgramSystem &from, ArrayRef<ConcreteMove> moves) {
  std::map<std::pair<size_t, size_t>, std::set<std::vector<Integer>>> taken;
  for (const ConcreteMove &move : moves)
    for (ComponentChoice &part : componentChoicesOf(from, move))
      taken[{part.component, part.originalTransition}].insert(std::move(part.chosenValues));
  for (auto [component, program] : enumerate(system.components)) {
    if (!hasChoices(program))
      continue;
    std::vector<ProgramTransition> written = std::exchange(program.transitions, {});
    for (auto [position, transition] : enumerate(written)) {
      transition.originalIndex = position;
      program.transitions.push_back(placeholderTransitionFor(transition, *system.terms));
      for (ArrayRef<Integer> values : taken[{component, position}])
        if (!values.empty())
          program.transitions.push_back(
              copyForChosenValues(transition, values, withChoices(transition.action, values, *system.terms)));
    }
  }
  return system;
}

} // namespace tenon
