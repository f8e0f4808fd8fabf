//===- TraceBlocking.cpp - A constraint for an error trace ----------------===//

#include "TraceBlocking.h"

#include "ErrorSearch.h"
#include "RegionShape.h"

#include "tenon/Core/Solver/ReadableTerm.h"
#include "tenon/Lower/Components/ShownNames.h"
#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon {

/// Decides where in the component an abduced constraint goes. By default it guards all steps from a location. It guards
/// only the run's next step if abduction requires that, or if the source has no place for a constraint on the whole
/// location.
TraceBlocker::Site TraceBlocker::siteOf(ArrayRef<SystemStep> run, const AbducedConstraint &constraint) const {
  Site site{constraint};
  site.location = site.step == 0 ? repair.program().initial : run[site.step - 1].target[component];
  for (size_t i = site.step; i < run.size() && !site.nextTransition; ++i)
    site.nextTransition = transitionIn(run[i], component);
  for (size_t i = site.step; i > 0 && !site.previousTransition; --i)
    site.previousTransition = transitionIn(run[i - 1], component);
  site.isAfterLastStep = !site.nextTransition &&
                         !is_contained(ArrayRef(run.back().target).take_front(system.components.size()), ErrorLocation);
  Location origin = repair.origins()[site.location];
  site.isExpressibleInSource = !options.hasPlaceFor || options.hasPlaceFor(origin);
  if (!site.nextTransition)
    return site;
  std::vector<ProgramTransition> actions = repair.actionsAt(*site.nextTransition);
  site.isForNext &= actions.size() != system.components[component].transitionsFrom(origin).size();
  site.isForNext |= options.place == Placement::Early && !site.isExpressibleInSource && options.hasPlaceBefore;
  if (site.isForNext)
    site.isExpressibleInSource = !options.hasPlaceBefore || options.hasPlaceBefore(actions);
  return site;
}

ComponentRepair TraceBlocker::withConstraintAt(const Site &site) {
  ComponentRepair changed = repair;
  // A constraint that is written before the first statement also applies at the start.
  bool isWritten = options.place == Placement::Early && options.hasPlaceFor && site.isExpressibleInSource;
  if (site.isForNext && site.nextTransition)
    changed.insertBefore(*site.nextTransition, site.condition, context, budget);
  else if (site.isAfterLastStep && site.previousTransition && options.place == Placement::Early)
    changed.insertAfter(*site.previousTransition, site.condition, context, budget);
  else
    changed.insertConstraint(site.location, site.condition, site.isAfterLastStep, site.step == 0 || isWritten, context,
                             budget);
  return changed;
}

Verdict TraceBlocker::quickCheck(const Program &program) const {
  ProgramCheckOptions glance = options.check;
  glance.maxStateSets = 150;
  return ErrorSearch(system, component, glance, budget).check(program).verdict;
}

/// Returns true if some run may satisfy the constraint at `site`. If none does, the constraint is equivalent to
/// `false`.
bool TraceBlocker::canSomeRunPass(const Site &site) {
  ComponentRepair changed = withConstraintAt(site);
  Program program = changed.program();
  for (uint32_t gate : changed.lastInserted())
    program.transitions[gate].to = ErrorLocation;
  return quickCheck(program) != Verdict::Holds;
}

/// Returns the first site whose constraint makes the property hold. If none does, extrapolates the last constraints at
/// each location, which helps when each error trace is slightly longer than the previous one.
std::optional<TraceBlocker::Site> TraceBlocker::findSufficientSite(ArrayRef<Site> sites) {
  auto isEnough = [&](const Site &site) { return quickCheck(withConstraintAt(site).program()) == Verdict::Holds; };
  if (const Site *found = find_if(sites, isEnough); found != sites.end())
    return *found;
  for (Site site : sites) {
    if (site.hasToSuffice)
      continue;
    std::vector<Term> &row = excludedRegions[repair.origins()[site.location]];
    row.push_back(context.terms().notOf(site.condition));
    if (row.size() < tuning::ExtrapolatedConstraintCount)
      continue;
    for (Term region :
         extrapolateRegions(ArrayRef(row).take_back(tuning::ExtrapolatedConstraintCount), context, budget)) {
      site.condition = simplifiedForDisplay(context, context.terms().notOf(region), sourceNumbers(system), budget);
      if (isEnough(site) && canSomeRunPass(site))
        return site;
    }
  }
  return std::nullopt;
}

bool TraceBlocker::block(ArrayRef<SystemStep> run, RepairStep &step) {
  ProgramSystem whole = system;
  whole.components[component] = repair.program();
  Abduction abduction = abduce(whole, run, component, context, budget);
  if (!abduction.atEnd)
    return false;
  std::vector<Site> sites;
  if (options.place == Placement::Early)
    for (const AbducedConstraint &constraint : abduction.places) {
      Site site = siteOf(run, constraint);
      // Skip a constraint after the violation, which cannot prevent it.
      if (site.isAfterLastStep)
        continue;
      // Keep only the last constraint per location. One for an earlier loop iteration would also block the good
      // iterations after it.
      erase_if(sites, [&](const Site &other) {
        return other.step < site.step && repair.origins()[other.location] == repair.origins()[site.location];
      });
      sites.push_back(site);
    }
  erase_if(sites, [&](const Site &site) { return !canSomeRunPass(site); });
  // Prefer writable sites, then shorter conditions, then earlier steps.
  std::ranges::stable_sort(
      sites, {}, [](const Site &site) { return std::pair(!site.isExpressibleInSource, termSize(site.condition)); });
  if (all_of(sites, std::mem_fn(&Site::hasToSuffice)))
    sites.push_back(siteOf(run, *abduction.atEnd));
  candidateConditions.clear();
  transform(sites, std::back_inserter(candidateConditions), std::mem_fn(&Site::condition));
  Site chosen = findSufficientSite(sites).value_or(*find_if_not(sites, std::mem_fn(&Site::hasToSuffice)));
  Location origin = repair.origins()[chosen.location];
  step.location = system.components[component].locations[origin].name;
  step.shownLocation = describeLocationForUser(system.components[component], origin);
  step.constraint = printWithin(repair.program(), chosen.condition, system.variables);
  repair = withConstraintAt(chosen);
  return true;
}

} // namespace tenon
