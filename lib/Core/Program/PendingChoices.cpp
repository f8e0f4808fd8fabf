//===- PendingChoices.cpp - The choices of a step under construction ------===//

#include "PendingChoices.h"

#include "tenon/Core/Program/Choices.h"
#include "tenon/Core/Program/Clean.h"

using namespace llvm;

namespace tenon {

Term PendingChoices::indexOf(uint32_t component, size_t position, const StepChoice &choice) const {
  constexpr uint32_t FirstPerComponentIndex = uint32_t(1) << 31;
  const auto &[least, most] = choice.index->range();
  return system.terms->index(FirstPerComponentIndex + position * system.components.size() + component, least, most);
}

const ProgramAction &PendingChoices::actionOf(uint32_t component, const ProgramTransition &transition) {
  if (transition.action.choices.empty())
    return transition.action;
  auto [entry, isNew] = actions.try_emplace(&transition, transition.action);
  if (!isNew)
    return entry->second;
  entry->second.failureCauses = {};
  for (auto [position, choice] : enumerate(transition.action.choices))
    entry->second = withFirstChoice(std::move(entry->second), indexOf(component, position, choice), *system.terms);
  return entry->second;
}

/// Returns the step input that replaces a nondeterministic choice. The input has bounds only if both fit into 32 bits.
static StepInput inputFor(const StepChoice &choice, Term name, ArrayRef<ProgramVariable> variables) {
  TermBounds own = boundsOf(choice.index, variables);
  StepInput input{name, own.low ? own.low : boundsOf(choice.low, variables).low,
                  own.high ? own.high : boundsOf(choice.high, variables).high};
  bool fits = input.low && input.high && input.low->numerator >= INT32_MIN && input.high->numerator <= INT32_MAX;
  return fits ? input : StepInput{name, {}, {}};
}

void PendingChoices::turnIntoInputs(SystemStep &step) const {
  TermContext &terms = *system.terms;
  for (auto mover : step.movers)
    for (auto [position, choice] : enumerate(transitionAt(system, mover).action.secondHalfOrWhole().choices)) {
      Term index = indexOf(mover.first, position, choice);
      Term name = terms.variable(FirstInput + step.inputs.size(), Sort::integer());
      step.inputs.push_back(inputFor(choice, name, system.variables));
      std::vector<Term *> places{&step.guard};
      append_range(places, make_pointer_range(step.message));
      for (FairnessDuty &duty : step.duties)
        append_range(places, make_pointer_range(duty.values));
      if (step.overwrites)
        places.push_back(&step.overwrites);
      for (SystemStep::Update &update : step.updates)
        places.push_back(&update.value);
      auto all = to_vector(make_pointee_range(places));
      terms.instantiate(all, index, name);
      for (auto [place, term] : zip(places, all))
        *place = term;
      // Add the index's range to the guard, because the conditions may have been simplified under that assumption.
      const auto &[least, most] = index->range();
      step.guard = terms.andOf({terms.lessEqual(least ? terms.number(Sort::integer(), *least) : name, name),
                                terms.lessEqual(name, most ? terms.number(Sort::integer(), *most) : name), step.guard});
    }
}

} // namespace tenon
