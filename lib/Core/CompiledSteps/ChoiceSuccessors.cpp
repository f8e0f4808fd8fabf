//===- ChoiceSuccessors.cpp - Backtracking over the decisions of loops ----===//

#include "ChoiceSuccessors.h"

#include "tenon/Core/Program/Choices.h"
#include "tenon/Core/Program/DecisionNumbers.h"

#include "llvm/ADT/DenseMap.h"

using namespace llvm;

namespace tenon {

/// Returns the guard with `true` for the mark and the bounds of a decision number. The upper bound may need more than
/// 64 bits, so the machine could not evaluate it.
static Term withoutMarkAndBounds(Term guard, const StepChoice &choice, Term number, TermContext &terms) {
  const std::optional<DynamicAPInt> &most = choice.index->range().most;
  std::array bounds{terms.lessEqual(choice.low, number), terms.lessEqual(number, choice.high),
                    terms.lessEqual(number, most ? terms.number(Sort::integer(), *most) : number)};
  DenseMap<Term, Term> rewritten;
  for (Term part : subtermsOf(guard)) {
    Term result = part;
    if (numberOfSuccessorMark(part) == number) {
      result = number;
    } else if (is_contained(bounds, part)) {
      result = terms.boolean(true);
    } else {
      auto operands = to_vector<4>(map_range(part->operands(), [&](Term operand) { return rewritten.at(operand); }));
      if (part->operands() != ArrayRef(operands))
        result = terms.make(part->op(), operands, part->sort());
    }
    rewritten[part] = result;
  }
  return rewritten.at(guard);
}

/// Returns true if nothing but the guard of a step can depend on a number.
static bool isUnusedOutsideGuard(const SystemStep &step, Term number) {
  auto mentionsNumber = [&](Term term) { return term && is_contained(variablesOf(term), number->variable()); };
  return none_of(step.message, mentionsNumber) && !mentionsNumber(step.overwrites) &&
         none_of(step.updates, [&](const SystemStep::Update &update) { return mentionsNumber(update.value); }) &&
         none_of(step.duties, [&](const FairnessDuty &duty) { return any_of(duty.values, mentionsNumber); });
}

/// Returns the successor of a decision number, if it can be computed from the inputs `firstChoice` up to the number.
static Term takeSuccessor(SystemStep &step, const StepChoice &choice, Term number, VariableId firstChoice,
                          TermContext &terms) {
  Term guard = withoutMarkAndBounds(step.guard, choice, number, terms), successor = findSuccessor(step.guard, number);
  // A step that ends before it reaches the loop, for example because its partner fails, needs only the number 0.
  if (!successor && !is_contained(variablesOf(guard), number->variable()) && isUnusedOutsideGuard(step, number))
    successor = terms.integer(0);
  auto isSettled = [&](VariableId id) { return id < FirstInput || (id >= firstChoice && id <= number->variable()); };
  if (!successor || !all_of(variablesOf(successor), isSettled))
    return nullptr;
  step.guard = guard;
  return successor;
}

SmallVector<Term, 1> takeChoiceSuccessors(SystemStep &step, const ProgramSystem &system) {
  ArrayRef<StepInput> chosen = ArrayRef(step.inputs).take_back(choiceCountOf(system, step.movers));
  SmallVector<Term, 1> successors;
  for (auto mover : step.movers)
    for (const StepChoice &choice : transitionAt(system, mover).action.choices) {
      Term number = chosen[successors.size()].name;
      successors.push_back(isDecisionNumber(choice.index)
                               ? takeSuccessor(step, choice, number, chosen.front().name->variable(), *system.terms)
                               : nullptr);
    }
  return successors;
}

} // namespace tenon
