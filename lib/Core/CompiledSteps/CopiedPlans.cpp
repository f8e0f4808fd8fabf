//===- CopiedPlans.cpp - Planning with binders and choices expanded -------===//

#include "StepReductions.h"
#include "tenon/Core/Program/Choices.h"
#include "tenon/Core/Program/Expansion.h"

#include <set>

using namespace llvm;

namespace tenon {

/// Whether two components may be copies of one text.
static bool hasTwins(const ProgramSystem &system) {
  std::set<std::pair<size_t, size_t>> shapes;
  return any_of(system.components, [&](const Program &program) {
    return !program.transitions.empty() && !shapes.emplace(program.locations.size(), program.transitions.size()).second;
  });
}

/// About what planWithExpansion() costs beyond planSteps(). It is 0 if it would make no copies.
static Work workOfCopies(const ProgramSystem &system, StepPasses passes) {
  constexpr double MaxInstances = 1e6, WorkOfCopy = 100'000, WorkOfInstance = 3000; // The passes are included.
  if (!(passes.mergeLocal || passes.persistentSets || passes.symmetry))
    return 0;
  // Copies would lose the marks of OrderMarks.h, and each of them would be as long as the set.
  if (any_of(system.variables,
             [](const ProgramVariable &one) { return one.written && one.written->type.sortedCapacity() > 1; }))
    return 0;
  // Copies have a term for each place of a list, of which most stay empty as a rule.
  if (hasLongLists(system.variables))
    return 0;
  // A good part of the copies often turns out to be impossible.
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

bool needsCopies(const ProgramSystem &system, StepPasses passes) {
  return workOfCopies(system, passes) != 0;
}

bool hasSymmetry(const StepPlan &plan) {
  return plan.reductions && !plan.reductions->symmetries.empty();
}

/// An exchange that shares a component with the one before it adds a member to their family.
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
  // The passes cannot pause, so they pay in advance.
  Work work = workOfCopies(system, passes);
  auto copies =
      work == 0 || budget.spend(work) != Budget::Limit::None ? nullptr : std::make_shared<ProgramSystem>(system);
  if (!copies || expandBinders(*copies, budget))
    return planSteps(system, passes, budget);

  StepPlan plan = planSteps(*copies, passes, budget);
  // Narrowed fields show that the steps were few enough to be listed. If not, those with loops may be.
  if (passes.symmetry && !plan.reductions && plan.domains.empty())
    if (StepPlan withLoops = planSteps(system, passes, budget); hasSymmetry(withLoops))
      return withLoops;
  plan.copies = std::move(copies);
  return plan;
}

bool hasVariants(const ProgramSystem &system) {
  return any_of(system.variables,
                [](const ProgramVariable &one) { return one.written && one.written->type.isPadded(); });
}

/// Only a loop over a large set of flags passes over much. One over a list tries each place anyway.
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
