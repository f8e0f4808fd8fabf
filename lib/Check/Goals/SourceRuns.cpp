//===- SourceRuns.cpp - Replaying runs in the reference interpreter -------===//

#include "tenon/Check/Goals/SourceRuns.h"

#include "tenon/Lower/Properties/UnstartedThreads.h"

using namespace llvm;

namespace tenon {

std::optional<reference::Replay> replayInInterpreter(const SystemModel &system, Lowering &lowering,
                                                     const ProgramSystem &programs, const RawRun &run,
                                                     reference::SystemOptions options,
                                                     function_ref<void(const reference::Step &)> onStep) {
  if (programs.components.size() != system.leaves.size())
    return std::nullopt;
  ConcreteState now{initialPlace(programs), run.initialValues};
  // Each call of a function has its own variables, so one declaration may have several initial values.
  options.initialValues = [&programs, initial = now.values](const reference::ScalarSlot &slot) {
    std::vector<Rational> values;
    for (auto [variable, value] : zip(programs.variables, initial))
      if (variable.range.Start == slot.declaration && slot.leaf.value_or(variable.component) == variable.component &&
          slot.element < value.elements.size() && !is_contained(values, value.elements[slot.element]))
        values.push_back(value.elements[slot.element]);
    return values;
  };
  std::unique_ptr<reference::System> source;
  if (errorToBool(createInterpreter(system, lowering, std::move(options)).moveInto(source)))
    return std::nullopt;

  SourceVariables variables(programs);
  std::map<Place, std::vector<SystemStep>> stepsAt;
  auto position = run.moves.begin();
  bool isLost = false;
  auto next = [&]() -> std::optional<reference::StepToReplay> {
    while (position != run.moves.end()) {
      const ConcreteMove &move = *position++;
      if (move.movers.empty())
        continue;
      auto [known, isNew] = stepsAt.try_emplace(now.place);
      if (isNew)
        known->second = stepsFrom(programs, now.place);
      std::optional<ConcreteState> after = expectedToOptional(replayMove(programs, now, move));
      auto isTaken = [&](const SystemStep &one) {
        return one.movers == move.movers &&
               isTrue(evaluate(one.guard, [&](VariableId id) {
                        return id < FirstInput ? now.values[id]
                                               : ArrayRef(move.inputs).take_back(one.inputs.size())[id - FirstInput];
                      }).scalar());
      };
      auto step = find_if(known->second, [&](const SystemStep &one) {
        return after && one.target == after->place && (!programs.bound || isTaken(one)) &&
               moveOf(programs, one, move.inputs) == move;
      });
      if ((isLost = step == known->second.end()))
        break;
      if (step->isCut)
        continue;
      if (auto mover = move.movers.front();
          isStayUnstartedStep(programAt(programs, mover.first), transitionAt(programs, mover))) {
        now = std::move(*after);
        continue;
      }
      reference::StepToReplay seen =
          observableStepOf(programs, *step, std::exchange(now, std::move(*after)), move.inputs);
      seen.hasValue = [&](const reference::ScalarSlot &slot, const Rational &value) {
        const Rational *own = variables.valueIn(now.values, slot);
        return !own || *own == value;
      };
      if (!seen.leaves.empty() || seen.fails)
        return seen;
    }
    return std::nullopt;
  };
  reference::Replay result = reference::replay(*source, next, lowering.theBudget(), onStep);
  if (onStep) {
    reference::Step beginning;
    beginning.executedRanges = source->initializationCode();
    onStep(beginning);
  }
  return isLost || result.outcome == reference::Replay::Outcome::GivenUp ? std::nullopt : std::optional(result);
}

} // namespace tenon
