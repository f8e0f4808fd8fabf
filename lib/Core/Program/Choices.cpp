//===- Choices.cpp - Steps that choose values -----------------------------===//

#include "tenon/Core/Program/Choices.h"

#include "tenon/Core/Program/ValueParts.h"
#include "tenon/Support/Numbers.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

bool hasChoices(const Program &program) {
  return any_of(program.transitions, [](const ProgramTransition &t) { return !t.action.choices.empty(); });
}

bool hasChoices(const ProgramSystem &system) {
  return any_of(system.components, [](const Program &program) { return hasChoices(program); });
}

size_t choiceCountOf(const ProgramSystem &system, ArrayRef<std::pair<uint32_t, uint32_t>> movers) {
  size_t count = 0;
  for (auto mover : movers)
    count += transitionAt(system, mover).action.choices.size();
  return count;
}

ProgramAction withFirstChoice(ProgramAction action, Term value, TermContext &terms) {
  StepChoice choice = std::move(action.choices.front());
  action.choices.erase(action.choices.begin());
  // Substitute the value in all terms at once, because they share most of their subterms.
  std::vector<Term> all;
  action.rewrite([&](Term term) { return all.emplace_back(term); });
  terms.instantiate(all, choice.index, value);
  auto next = all.begin();
  action.rewrite([&](Term) { return *next++; });
  for (ProgramAction &half : action.halves)
    if (!half.choices.empty())
      half = withFirstChoice(std::move(half), value, terms);
  const auto &[least, most] = choice.index->range();
  Term isInside = terms.andOf({terms.lessEqual(choice.low, value), terms.lessEqual(value, choice.high),
                               terms.lessEqual(least ? terms.number(Sort::integer(), *least) : value, value),
                               terms.lessEqual(value, most ? terms.number(Sort::integer(), *most) : value)});
  if (isInside == terms.boolean(true))
    return action;
  action.guard = action.guard ? terms.andOf({isInside, action.guard}) : isInside;
  if (action.defined)
    action.defined = terms.implies(isInside, action.defined);
  return action;
}

ProgramAction withChoices(ProgramAction action, ArrayRef<DynamicAPInt> values, TermContext &terms) {
  for (const DynamicAPInt &value : values)
    action = withFirstChoice(std::move(action), terms.number(Sort::integer(), value), terms);
  return action;
}

Term forSomeChoice(const ProgramAction &action, Term condition, TermContext &terms) {
  for (const StepChoice &choice : reverse(action.choices))
    condition = terms.bind(TermOp::Exists, choice.index, choice.low, choice.high, terms.boolean(true), condition);
  return condition;
}

std::string textOfChosenValue(const StepChoice &choice, const DynamicAPInt &value, ValueWriter write) {
  return choice.type == DataType() ? printInteger(value) : write(choice.type, choice.type.valueAt(value));
}

ProgramTransition copyForChosenValues(const ProgramTransition &transition, ArrayRef<DynamicAPInt> values,
                                      ProgramAction action) {
  ProgramTransition copy = transition;
  copy.action = std::move(action);
  copy.chosenValues = values;
  std::vector<std::string> shown, named;
  for (auto [choice, value] : zip_equal(transition.action.choices, values))
    if (!choice.name.empty()) {
      shown.push_back(choice.name + " = " + textOfChosenValue(choice, value));
      named.push_back(choice.name + " = " + textOfChosenValue(choice, value, namedTextOf));
    }
  if (shown.empty() || copy.action.communicates() || !copy.action.isCompound || copy.text.empty())
    return copy;
  bool endsInRemark = !copy.remark.empty() && !copy.traceNotes.empty();
  if (named != shown) {
    copy.namedTraceNotes = copy.traceNotes;
    copy.namedTraceNotes.insert(copy.namedTraceNotes.end() - endsInRemark, "with " + join(named, ", "));
  }
  copy.traceNotes.insert(copy.traceNotes.end() - endsInRemark, "with " + join(shown, ", "));
  return copy;
}

} // namespace tenon
