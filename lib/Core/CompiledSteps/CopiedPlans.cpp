//===- CopiedPlans.cpp - Planning with binders and choices expanded -------===//

#include "StepReductions.h"
#include "tenon/Core/Program/Choices.h"
#include "tenon/Core/Program/DecisionNumbers.h"
#include "tenon/Core/Program/Expansion.h"
#include "tenon/Support/Tuning.h"

#include <set>

using namespace llvm;

namespace tenon {

/// Returns true if two components may be instances of one definition, judging by their numbers of locations and
/// transitions.
static bool hasSameSizedComponents(const ProgramSystem &system) {
  std::set<std::pair<size_t, size_t>> shapes;
  return any_of(system.components, [&](const Program &program) {
    return !program.transitions.empty() && !shapes.emplace(program.locations.size(), program.transitions.size()).second;
  });
}

/// Estimates the extra work of planWithExpansion() over planSteps(). Returns 0 if it would not expand anything.
static Work workOfPlanExpansion(const ProgramSystem &system, StepPasses passes) {
  if (!(passes.mergeLocal || passes.persistentSets || passes.symmetry))
    return 0;
  // Do not expand a system with sorted sets. That would remove the marks that tell where their order matters
  // (OrderMarks.h), and each expanded step would be as large as the set.
  if (any_of(system.variables, [](const ProgramVariable &one) {
        return one.sourcePath && one.sourcePath->variableType.maxSortedSetCapacity() > 1;
      }))
    return 0;
  // Do not expand long lists: that would give a term for each element up to the capacity, though most are usually
  // unused.
  if (hasLongLists(system.variables))
    return 0;
  if (hasDecisionNumbers(system))
    return 0;
  // Allow twice the limit on steps, because many expanded steps often turn out to be never enabled.
  size_t most = 2 * (passes.symmetry && hasSameSizedComponents(system) ? tuning::MaxStepsListedForReductions
                                                                       : tuning::MaxStepsForPersistentSets);
  auto [copies, instances] = sizeOfExpansion(system);
  return copies > double(most) || instances > tuning::MaxPlanExpansionInstances
             ? 0
             : static_cast<Work>(tuning::WorkOfExpandedTransition * copies +
                                 tuning::WorkOfExpandedBinderBody * instances);
}

Work workOfCompiling(const ProgramSystem &system) {
  return tuning::WorkOfCompilingSystemTerm * system.terms->size();
}

bool needsPlanExpansion(const ProgramSystem &system, StepPasses passes) {
  return workOfPlanExpansion(system, passes) != 0;
}

bool hasSymmetry(const StepPlan &plan) {
  return plan.reductions && !plan.reductions->symmetries.empty();
}

/// Multiplies the factorials of the sizes of the thread families. A swap that shares a component with the preceding one
/// adds a member to the same family.
double estimateOrbitSize(const StepPlan &plan) {
  double states = 1;
  unsigned members = 1;
  BitVector before;
  for (const StepSymmetry &symmetry :
       plan.reductions ? ArrayRef(plan.reductions->symmetries) : ArrayRef<StepSymmetry>()) {
    BitVector moved(plan.locationPlans.size());
    for (unsigned component = 0; component < moved.size(); ++component)
      moved[component] = symmetry.images[component].targetSlot != component;
    members = moved.anyCommon(before) ? members + 1 : symmetry.cycleLength;
    states *= members;
    before = std::move(moved);
  }
  return states;
}

static size_t countSafeSteps(const StepPlan &plan) {
  size_t count = 0;
  for (ArrayRef<StepPlan::LocationPlan> locations : plan.locationPlans)
    for (const StepPlan::LocationPlan &at : locations)
      count += at.safeTransitions.size();
  return count;
}

bool leavesFewerStates(const StepPlan &plan, const StepPlan &other) {
  if (plan.expandedSystem)
    return plan.appliesReduction || (plan.reductions && plan.reductions->advancingSteps);
  return hasSymmetry(plan) || countSafeSteps(plan) > countSafeSteps(other);
}

StepPlan planWithExpansion(const ProgramSystem &system, StepPasses passes, const Budget &budget) {
  // Spend the work in advance, because the passes cannot be paused.
  Work work = workOfPlanExpansion(system, passes);
  auto copies =
      work == 0 || budget.spend(work) != Budget::Limit::None ? nullptr : std::make_shared<ProgramSystem>(system);
  if (!copies || expandBinders(*copies, budget))
    return planSteps(system, passes, budget);

  StepPlan plan = planSteps(*copies, passes, budget);
  // If no domains were narrowed either, the expanded steps were too many to list. The unexpanded steps may still be few
  // enough to find a symmetry.
  if (passes.symmetry && !plan.reductions && plan.slotDomains.empty())
    if (StepPlan withLoops = planSteps(system, passes, budget); hasSymmetry(withLoops))
      return withLoops;
  plan.expandedSystem = std::move(copies);
  return plan;
}

bool hasVariableSizeData(const ProgramSystem &system) {
  return any_of(system.variables, [](const ProgramVariable &one) {
    return one.sourcePath && one.sourcePath->variableType.mayHaveUnusedSlots();
  });
}

/// Returns true if steps run faster with their loops expanded. A loop gains only by skipping the absent members of a
/// large bit set, while a loop over a list tries each element anyway.
static bool areExpandedStepsFaster(const ProgramSystem &system) {
  return hasVariableSizeData(system) && none_of(system.variables, [](const ProgramVariable &one) {
           return one.elementType.isSet() && one.elementType.size() > tuning::MaxBitSetSizeToExpandSteps;
         });
}

std::optional<StepPlan> planWithoutExpansion(const ProgramSystem &system, StepPlan plan) {
  if (areExpandedStepsFaster(system))
    return std::nullopt;
  if (!hasChoices(system))
    return plan;
  for (auto [program, locations] : zip(plan.expandedSystem->components, plan.locationPlans))
    for (StepPlan::LocationPlan &at : locations)
      for (uint32_t &position : at.safeTransitions) {
        const ProgramTransition &transition = program.transitions[position];
        if (!transition.chosenValues.empty())
          return std::nullopt;
        position = transition.originalIndex.value_or(position);
      }
  return plan;
}

} // namespace tenon
