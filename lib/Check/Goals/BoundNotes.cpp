//===- BoundNotes.cpp - Whether a verdict rests on a bound ----------------===//

#include "tenon/Check/Goals/Checker.h"
#include "tenon/Lower/ProgramLowering.h"

using namespace llvm;

namespace tenon {

namespace {
/// By system, the verdict on "the bound leaves no step out".
struct BoundVerdicts : StringMap<Verdict> {};
} // namespace

/// Only the searches of single states meet the bound on their way. For the other methods, a search finds that out,
/// which nearly always ends after a few states.
static Verdict isNeverMet(const SystemModel &system, Work spent, Lowering &lowering, const CheckOptions &options) {
  Verdict &known = lowering.memo<BoundVerdicts>().try_emplace(system.name, Verdict::Unknown).first->second;
  if (known != Verdict::Unknown)
    return known;
  std::optional<ProgramSystem> programs = lowerSystem(system, lowering, {.keepsChoices = true, .isHasty = true});
  if (!programs)
    return known;
  programs->cuts = CutSteps::FailAlone;
  Budget share;
  share.inherit(lowering.theBudget());
  share.limitWork(2 * spent + options.engines->schedule().openingWork);
  return known = decide({.aim = SafetyAim(), .programs = &*programs, .jobs = options.jobs, .wantsOnlyProof = true},
                        *options.engines, share)
                     .verdict();
}

/// The system whose steps must all have been seen for this verdict. A comparison fails for lack of a step of the side
/// that has to follow.
static const SystemModel *searchedWhole(const Answer &result, const Question &question, const Model &model) {
  if (result.vacuous || result.verdict == Verdict::Unknown)
    return nullptr;
  bool holds = result.verdict == Verdict::Holds;
  if (result.kind == CheckKind::Refinement || result.kind == CheckKind::Simulation)
    return model.findSystem(holds == (result.kind == CheckKind::Refinement) ? question.system : question.property);
  return question.isAboutClosedSystem() && holds != (result.kind == CheckKind::Reachability)
             ? model.findSystem(question.system)
             : nullptr;
}

void Checker::noteBound(const Question &question) {
  for (Answer &result : results) {
    const SystemModel *system = searchedWhole(result, question, lowering.theModel());
    if (!system || !system->hasBound())
      continue;
    // These searches leave out the steps that fail, among which is one that would pass both a range and the bound.
    if ((result.kind == CheckKind::Reachability || result.kind == CheckKind::Race) && result.meetsBound == false)
      result.meetsBound.reset();
    Verdict isIdle = !result.meetsBound || system->name != question.system
                         ? isNeverMet(*system, result.work, lowering, options)
                     : *result.meetsBound ? Verdict::Violated
                                          : Verdict::Holds;
    if (isIdle != Verdict::Holds)
      result.reason += std::string(result.reason.empty() ? "" : "; ") + "within the bound" +
                       (system->name == question.system ? "" : " of " + system->name) +
                       (isIdle == Verdict::Violated ? ", which was met" : "");
  }
}

} // namespace tenon
