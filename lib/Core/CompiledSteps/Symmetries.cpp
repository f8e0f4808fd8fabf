//===- Symmetries.cpp - Choosing the symmetries of a system with data -----===//

#include "StateMap.h"

#include "tenon/Core/CompiledSteps/FiniteStates.h"
#include "tenon/Core/Program/Expansion.h"
#include "tenon/Support/Activity.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/Sequence.h"
#include "llvm/ADT/StringExtras.h"

#include <cmath>

using namespace llvm;

namespace tenon {

/// Returns true if two programs are instances of one component, judging by their first and last statements. For spawned
/// threads the first suffices, since a condition on a parameter can give them different later statements.
static bool areInstancesOfOneComponent(const Program &a, const Program &b) {
  bool beginAlike = a.transitions.front().range.Start == b.transitions.front().range.Start;
  bool endAlike = a.transitions.back().range.Start == b.transitions.back().range.Start;
  return beginAlike && (endAlike || (a.isSpawned && b.isSpawned));
}

static std::vector<ThreadFamily> findThreadFamilies(const ProgramSystem &system) {
  std::vector<ThreadFamily> families;
  for (uint32_t component : seq<uint32_t>(system.components.size())) {
    const Program &program = system.components[component];
    if (program.isBuffer || program.transitions.empty() || !program.transitions.front().range.isValid())
      continue;
    auto own = find_if(families, [&](const ThreadFamily &one) {
      return areInstancesOfOneComponent(system.components[one.front()], program);
    });
    (own == families.end() ? families.emplace_back() : *own).push_back(component);
  }
  std::erase_if(families, [](const ThreadFamily &family) { return family.size() < 2; });
  return families;
}

double maxBitsSavedBySymmetry(const ProgramSystem &system) {
  double bits = 0;
  for (const ThreadFamily &family : findThreadFamilies(system))
    for (size_t members = 2; members <= family.size(); ++members)
      bits += std::log2(double(members));
  return bits;
}

/// Guesses symmetries from the constants of steps and from the types of variables, and keeps only the result with fewer
/// orbits. Combining both would be sound, but sorting by swaps finds a unique representative only if all swaps treat
/// the data alike.
void addSymmetries(const ProgramSystem &system, const StepPlan &plan, StepReductions &reductions,
                   const Budget &budget) {
  Activity activity("looking for symmetry");
  if (budget.exceeded() != Budget::Limit::None || !FiniteStates::canEnumerate(system))
    return;
  std::vector<ThreadFamily> families = findThreadFamilies(system);
  SymmetryContext subject(system, plan, reductions);
  IntEqClasses orbits = orbitsUnder(system, {});
  auto isApart = [&](const ThreadFamily &family) {
    return any_of(family, [&](uint32_t member) { return orbits[member] != orbits[family.front()]; });
  };
  auto offer = [&](std::vector<StepSymmetry> symmetries) {
    if (IntEqClasses own = orbitsUnder(system, symmetries); own.getNumClasses() < orbits.getNumClasses()) {
      reductions.symmetries = std::move(symmetries);
      orbits = std::move(own);
    }
  };
  // Guessing by constants is faster on plain data, but usually fails on lists, options, unions and the guards of a
  // `bound`. Guess by types first in those cases.
  bool isWrittenOut = !needsExpansion(system),
       beginsWithTypes = (hasVariableSizeData(system) || system.bound) && !families.empty();
  if (isWrittenOut && !beginsWithTypes)
    offer(symmetriesByConstants(subject, budget));
  auto apart = find_if(families, isApart);
  if (apart == families.end())
    return;
  std::vector<Asymmetry> failures;
  if (subject.declaredData.usableSlotCount <= tuning::MaxSlotsForTypeSymmetry)
    offer(symmetriesByTypes(subject, families, failures, budget));
  else
    failures.push_back({apart->front(), apart->back(), {}, /*isUndecided=*/true});
  if (isWrittenOut && beginsWithTypes && any_of(families, isApart))
    offer(symmetriesByConstants(subject, budget));
  for (const Asymmetry &failure : failures)
    if (orbits[failure.firstComponent] != orbits[failure.secondComponent] &&
        none_of(reductions.asymmetries,
                [&](const Asymmetry &known) { return known.statement.Start == failure.statement.Start; }))
      reductions.asymmetries.push_back(failure);
}

} // namespace tenon
