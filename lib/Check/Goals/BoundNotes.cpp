//===- BoundNotes.cpp - Whether a verdict depends on a bound --------------===//

#include "tenon/Check/Goals/Checker.h"
#include "tenon/Lower/ProgramLowering.h"

using namespace llvm;

namespace tenon {

namespace {
/// Caches the result of checkBoundUnreached() for each system name.
struct BoundUnreachedCache : StringMap<Verdict> {};
} // namespace

/// Returns Holds if the system's `bound` never cuts off a step. Explicit-state searches find that out as a side effect.
/// Other methods need this extra search, which nearly always ends after a few states.
static Verdict checkBoundUnreached(const SystemModel &system, Work spent, Lowering &lowering,
                                   const CheckOptions &options) {
  Verdict &known = lowering.memo<BoundUnreachedCache>().try_emplace(system.name, Verdict::Unknown).first->second;
  if (known != Verdict::Unknown)
    return known;
  Lowered<ProgramSystem> programs = lowerSystem(system, lowering, {.keepsChoices = true, .isHasty = true});
  if (!programs)
    return known;
  programs->cuts = CutSteps::FailAlone;
  Budget share;
  share.inherit(lowering.theBudget());
  share.limitWork(2 * spent + options.engines->schedule().headStartWork);
  Task task{.aim = SafetyAim{.wantedCounterexample = WantedCounterexample::None},
            .programs = &*programs,
            .jobs = options.jobs};
  return known = decide(task, *options.engines, share).verdict();
}

/// Returns the system that had to be explored completely for this verdict, or null if there is none. For a violated
/// refinement or simulation, that is the system that lacks a matching step.
static const SystemModel *fullyExploredSystem(const Answer &result, const Question &question, const Model &model) {
  if (result.vacuous || result.verdict == Verdict::Unknown)
    return nullptr;
  bool holds = result.verdict == Verdict::Holds;
  if (result.kind == CheckKind::Refinement || result.kind == CheckKind::Simulation)
    return model.findSystem(holds == (result.kind == CheckKind::Refinement) ? question.system : question.property);
  return question.isAboutClosedSystem() && holds != (result.kind == CheckKind::Reachability)
             ? model.findSystem(question.system)
             : nullptr;
}

void Checker::addRemarksOnBound(const Question &question) {
  for (Answer &result : results) {
    const SystemModel *system = fullyExploredSystem(result, question, lowering.theModel());
    if (!system || !system->hasBoundRestriction())
      continue;
    // Reachability and race searches drop the steps that lead to ERROR. So they would miss a step that exceeds both a
    // variable's range and the bound.
    if ((result.kind == CheckKind::Reachability || result.kind == CheckKind::Race) && result.hitsBound == false)
      result.hitsBound.reset();
    Verdict isIdle = !result.hitsBound || system->name != question.system
                         ? checkBoundUnreached(*system, result.work, lowering, options)
                     : *result.hitsBound ? Verdict::Violated
                                         : Verdict::Holds;
    if (isIdle != Verdict::Holds)
      result.reason += std::string(result.reason.empty() ? "" : "; ") + "within the bound" +
                       (system->name == question.system ? "" : " of " + system->name) +
                       (isIdle == Verdict::Violated ? ", which was met" : "");
  }
}

} // namespace tenon
