//===- Enabling.cpp - Enabledness of steps --------------------------------===//

#include "tenon/Engines/Provers/Enabling.h"

#include "tenon/Core/Program/Expansion.h"
#include "tenon/Core/Program/FiniteValues.h"
#include "tenon/Core/Solver/Elimination.h"

using namespace llvm;

namespace tenon {

Term Enabling::of(const SystemStep &step) {
  constexpr uint64_t FewValues = 64;
  constexpr double MaxSeconds = 5;
  if (countValues(step.inputs) == 0)
    return terms.boolean(false);
  if (step.inputs.empty() || !mentionsInputs(step.guard))
    return step.guard;
  std::vector<Term> names, parts{step.guard};
  for (const StepInput &input : step.inputs) {
    names.push_back(input.name);
    parts.push_back(input.admits(terms, input.name));
  }
  auto [entry, isNew] = known.try_emplace(terms.andOf(parts));
  if (!isNew)
    return entry->second;
  if (countValues(step.inputs) > FewValues) {
    Budget budget;
    budget.limitTo(MaxSeconds);
    Term plain = entry->first;
    if (expandBinders(plain, {}, terms, budget, {.arithmetic = true}))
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
