//===- BoundNotes.cpp - Whether a verdict rests on a bound ----------------===//

#include "tenon/Check/Goals/Checker.h"
#include "tenon/Lower/ProgramLowering.h"

using namespace llvm;

namespace tenon {

namespace {
/// By system, the verdict on "the bound leaves no step out".
struct BoundVerdicts : StringMap<Verdict> {};
} // namespace

/// A search of its own finds that out, so that no engine has to. It nearly always ends after a few states.
void Checker::noteBound(const Question &question) {
  const SystemModel *system = lowering.theModel().findSystem(question.system);
  if (!system || !system->hasBound())
    return;
  for (Answer &result : results) {
    if (result.vacuous ||
        result.verdict != (result.kind == CheckKind::Reachability ? Verdict::Violated : Verdict::Holds))
      continue;
    Verdict &isIdle = lowering.memo<BoundVerdicts>().try_emplace(system->name, Verdict::Unknown).first->second;
    if (isIdle == Verdict::Unknown)
      if (std::optional<ProgramSystem> programs = lowerSystem(*system, lowering, {.keepsChoices = true})) {
        programs->cuts = CutSteps::FailAlone;
        Budget share;
        share.inherit(lowering.theBudget());
        share.limitWork(2 * result.work + options.engines->schedule().openingWork);
        isIdle =
            tenon::decide({.aim = SafetyAim(), .programs = &*programs, .jobs = options.jobs}, *options.engines, share)
                .verdict();
      }
    if (isIdle != Verdict::Holds)
      result.reason += std::string(result.reason.empty() ? "" : "; ") +
                       (isIdle == Verdict::Violated ? "within the bound, which was met" : "within the bound");
  }
}

} // namespace tenon
