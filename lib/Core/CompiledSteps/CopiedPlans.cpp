//===- CopiedPlans.cpp - Planning with binders and choices expanded -------===//

#include "StepReductions.h"
#include "tenon/Core/Program/Choices.h"
#include "tenon/Core/Program/Expansion.h"

#include <set>

using namespace llvm;

namespace tenon {

/// Returns true if two components may be instances of one definition, judging by their numbers of locations and
/// transitions.
static bool hasTwins(const ProgramSystem &system) {
  std::set<std::pair<size_t, size_t>> shapes;
  return any_of(system.components, [&](const Program &program) {
    return !program.transitions.empty() && !shapes.emplace(program.locations.size(), program.transitions.size()).second;
  });
}

/// Estimates the extra work of planWithExpansion() over planSteps(). Returns 0 if it would not expand anything.
static Work workOfCopies(const ProgramSystem &system, StepPasses passes) {
  constexpr double MaxInstances = 1e6, WorkOfCopy = 100'000, WorkOfInstance = 3000; // Including the passes.
  if (!(passes.mergeLocal || passes.persistentSets || passes.symmetry))
    return 0;
  // Do not expand a system with sorted sets. That would remove the marks that tell where their order matters
  // (OrderMarks.h), and each expanded step would be as large as the set.
  if (any_of(system.variables,
             [](const ProgramVariable &one) { return one.written && one.written->type.sortedCapacity() > 1; }))
    return 0;
  // Do not expand long lists: that would give a term for each element up to the capacity, though most are usually
  // unused.
  if (hasLongLists(system.variables))
    return 0;
  // Allow twice the limit on steps, because many expanded steps often turn out to be never enabled.
  size_t most = 2 * (passes.symmetry && hasTwins(system) ? MaxListedSteps : MaxPersistentSteps);
  auto [copies, instances] = sizeOfExpansion(system);
  return copies > double(most) || instances > MaxInstances
             ? 0
             : static_cast<Work>(WorkOfCopy * copies + WorkOfInstance * instances);
}

Work workOfCompiling(const ProgramSystem &system) {
  constexpr Work WorkOfTerm = 2000;
  return WorkOfTerm * system.terms->size();
}

bool needsPlanExpansion(const ProgramSystem &system, StepPasses passes) {
  return workOfCopies(system, passes) != 0;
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
    BitVector moved(plan.components.size());
    for (unsigned component = 0; component < moved.size(); ++component)
      moved[component] = symmetry.images[component].slot != component;
    members = moved.anyCommon(before) ? members + 1 : symmetry.order;
    states *= members;
    before = std::move(moved);
  }
  return states;
}

static size_t countSafeSteps(const StepPlan &plan) {
  size_t count = 0;
  for (ArrayRef<StepPlan::AtLocation> locations : plan.components)
    for (const StepPlan::AtLocation &at : locations)
      count += at.safe.size();
  return count;
}

bool leavesFewerStates(const StepPlan &plan, const StepPlan &other) {
  if (plan.copies)
    return plan.reduces || (plan.reductions && plan.reductions->advances);
  return hasSymmetry(plan) || countSafeSteps(plan) > countSafeSteps(other);
}

StepPlan planWithExpansion(const ProgramSystem &system, StepPasses passes, const Budget &budget) {
  // Spend the work in advance, because the passes cannot be paused.
  Work work = workOfCopies(system, passes);
  auto copies =
      work == 0 || budget.spend(work) != Budget::Limit::None ? nullptr : std::make_shared<ProgramSystem>(system);
  if (!copies || expandBinders(*copies, budget))
    return planSteps(system, passes, budget);

  StepPlan plan = planSteps(*copies, passes, budget);
  // If no domains were narrowed either, the expanded steps were too many to list. The unexpanded steps may still be few
  // enough to find a symmetry.
  if (passes.symmetry && !plan.reductions && plan.domains.empty())
    if (StepPlan withLoops = planSteps(system, passes, budget); hasSymmetry(withLoops))
      return withLoops;
  plan.copies = std::move(copies);
  return plan;
}

bool hasVariants(const ProgramSystem &system) {
  return any_of(system.variables,
                [](const ProgramVariable &one) { return one.written && one.written->type.mayHaveUnusedSlots(); });
}

/// Returns true if steps run faster with their loops expanded. A loop gains only by skipping the absent members of a
/// large bit set, while a loop over a list tries each element anyway.
static bool areCopiesQuicker(const ProgramSystem &system) {
  constexpr uint32_t FewFlags = 32;
  return hasVariants(system) && none_of(system.variables, [](const ProgramVariable &one) {
           return one.item.isSet() && one.item.size() > FewFlags;
         });
}

std::optional<StepPlan> planWithoutExpansion(const ProgramSystem &system, StepPlan plan) {
  if (areCopiesQuicker(system))
    return std::nullopt;
  if (!hasChoices(system))
    return plan;
  for (auto [program, locations] : zip(plan.copies->components, plan.components))
    for (StepPlan::AtLocation &at : locations)
      for (uint32_t &position : at.safe) {
        const ProgramTransition &transition = program.transitions[position];
        if (!transition.chosen.empty())
          return std::nullopt;
        position = transition.origin.value_or(position);
      }
  return plan;
}

} // namespace tenon
