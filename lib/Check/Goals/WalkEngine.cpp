//===- WalkEngine.cpp - Random walks, as an engine ------------------------===//

#include "tenon/Check/Goals/WalkEngine.h"

#include "tenon/Check/Goals/ProgramWalks.h"
#include "tenon/Core/CompiledSteps/FiniteStates.h"
#include "tenon/Core/CompiledSteps/StepPlan.h"
#include "tenon/Support/Advice.h"
#include "tenon/Support/Problem.h"
#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon {

namespace {

class WalkEngine : public Engine {
public:
  explicit WalkEngine(uint64_t seed)
      : Engine("walk", "take random runs; this finds deep violations, but never proves that there are none",
               Input::Network),
        seed(seed) {}

  bool alsoReadsPrograms() const override { return true; }
  FeatureSet features(const Task &) const override {
    return FeaturesOfSteps | FeatureSet{Feature::Initially, Feature::Acceptance};
  }

  std::string obstacle(const Task &task) const override {
    if (task.programs)
      return FiniteStates::canEnumerate(*task.programs) ? "" : "the data is not finite";
    if (!task.network)
      return "the question is not about transition systems";
    const auto *formula = std::get_if<FormulaAim>(&task.aim);
    const auto *safety = std::get_if<SafetyAim>(&task.aim);
    if (!safety)
      return formula && formula->monitor ? "" : "no finite run can refute liveness";
    auto hasError = [](const Component &component) { return component.lts->hasError(); };
    return safety->wantDeadlock || any_of(task.network->components, hasError) ? "" : "no component has a step to ERROR";
  }

  Expected<Finding> run(const Task &task, const Budget &budget) const override {
    WalkOptions how{seed, task.isSecondaryEngine() ? UINT64_MAX : tuning::MaxWorkOfWalksAlone,
                    /*stopsWhenStale=*/!task.isSecondaryEngine()};
    if (task.maxStates != 0)
      how.maxWork = std::min(how.maxWork, SaturatingMultiply(task.maxStates, WorkPerAllowedState));
    if (task.programs)
      return walkPrograms(task, how, budget);
    const auto *aim = std::get_if<SafetyAim>(&task.aim);
    if (!aim)
      return walkForBadPrefix(*task.network, std::get<FormulaAim>(task.aim), how, budget);
    WalkSearch search =
        searchByWalks(*task.network, {aim->wantError, aim->wantDeadlock, aim->stopAtFirst}, how, budget);
    Finding finding = makeFinding(search.limit, search.counts, how);
    finding.needsShortening = true;
    finding.result = SafetySearch(std::move(search));
    return finding;
  }

private:
  static Finding makeFinding(Budget::Limit limit, const WalkCounts &counts, const WalkOptions &how) {
    Finding finding{{}, limit};
    if (how.stopsWhenStale && limit == Budget::Limit::States)
      finding.reason = counts.text() + " found no violation, but walks cannot prove that there is none" +
                       optionAdvice("; --seed gives other walks");
    return finding;
  }

  static Finding walkForBadPrefix(Network network, const FormulaAim &aim, const WalkOptions &how,
                                  const Budget &budget) {
    network.observer = {"", aim.monitor, aim.question.fairness != Choice::Arbitrary};
    WalkSearch search = searchByWalks(network, {.wantDeadlock = false}, how, budget);
    // Walks never prove anything, even if they stop at once because no step has a label on which the monitor fails.
    if (!search.error && search.limit == Budget::Limit::None)
      search.limit = Budget::Limit::States;
    Finding finding = makeFinding(search.limit, search.counts, how);
    auto &result = finding.result.emplace<AcceptanceSearch>();
    result.limit = search.limit;
    result.statistics = search.statistics;
    if (search.error)
      result.found = {shortenTrace(network, *search.error, budget).trace, {}};
    return finding;
  }

  Expected<Finding> walkPrograms(const Task &task, const WalkOptions &how, const Budget &budget) const {
    const ProgramSystem &system = *task.programs;
    bool isDeadlock = task.safetyAim().wantDeadlock;
    // Charge in advance for compiling the system's steps. Both the biased and the steered walks compile them, and one
    // kind does so lazily, which takes longer.
    if (Work compiling = tuning::WalkCompileCostFactor * workOfCompiling(system);
        task.isSecondaryEngine() && compiling > tuning::UnchargedWalkCompileWork)
      if (Budget::Limit limit = budget.spend(compiling - tuning::UnchargedWalkCompileWork);
          limit != Budget::Limit::None)
        return problem(budget.describe(limit));
    ProgramWalks walks(system, isDeadlock, seed, budget);
    std::optional<ProgramRun> found = walks.run(how.maxWork, how.stopsWhenStale, task.scheduling.shorteningBudget);
    ProgramEvidence result;
    result.statistics = walks.counts().statistics();
    if (!found) {
      Budget::Limit limit = budget.exceeded();
      Finding finding = makeFinding(limit == Budget::Limit::None ? Budget::Limit::States : limit, walks.counts(), how);
      result.reason = finding.reason.empty() ? budget.describe(limit) : finding.reason;
      finding.result = std::move(result);
      return finding;
    }
    if (!isConfirmedByReplay(*found, isDeadlock))
      return replayError();
    result.verdict = Verdict::Violated;
    result.counterexample = runOf(system, *found, task.safetyAim().runDetail);
    if (task.wantsCertification())
      result.certified = true;
    return Finding{std::move(result)};
  }

  uint64_t seed;
};

} // namespace

std::unique_ptr<Engine> walkEngine(uint64_t seed) {
  return std::make_unique<WalkEngine>(seed);
}

} // namespace tenon
