//===- Enabling.cpp - Enabledness of steps --------------------------------===//

#include "tenon/Engines/Provers/Enabling.h"

#include "tenon/Core/Program/Expansion.h"
#include "tenon/Core/Program/FiniteValues.h"
#include "tenon/Core/Solver/Elimination.h"
#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon {

Term EnablingConditions::conditionOf(const SystemStep &step) {
  if (countValues(step.inputs) == 0)
    return terms.boolean(false);
  if (step.inputs.empty() || !mentionsInputs(step.guard))
    return step.guard;
  std::vector<Term> names, parts{step.guard};
  for (const StepInput &input : step.inputs) {
    names.push_back(input.name);
    parts.push_back(input.boundsCondition(terms, input.name));
  }
  auto [entry, isNew] = eliminatedGuardCache.try_emplace(terms.andOf(parts));
  if (!isNew)
    return entry->second;
  if (countValues(step.inputs) > tuning::MaxEnumeratedGuardInputs) {
    Budget budget;
    budget.limitTo(tuning::MaxGuardEliminationSeconds);
    Term plain = entry->first;
    if (expandBinders(plain, {}, terms, budget, {.expandsArithmetic = true}))
      return nullptr;
    return entry->second = eliminate(smt ? *smt : smt.emplace(terms), names, plain, budget);
  }
  std::vector<Term> cases;
  forEachValue(step.inputs, [&](ArrayRef<DataValue> values) {
    transform(values, names.begin(), [&](const DataValue &value) { return constantOf(terms, value); });
    cases.push_back(withInputs(terms, step.guard, names));
  });
  return entry->second = terms.orOf(cases);
}

} // namespace tenon
