//===- SaturationEngine.cpp - Saturation as an engine ---------------------===//

#include "tenon/Diagram/SaturationEngine.h"

#include "tenon/Check/SearchEngines.h"
#include "tenon/Diagram/Saturation.h"
#include "tenon/Support/Problem.h"

using namespace llvm;

namespace tenon {

/// The checker asks for each verdict that holds, and one check covers them all.
template <typename Check> static auto checkedOnce(Check check) {
  return [check = std::move(check), result = std::optional<bool>()](const Budget &budget) mutable {
    return result ? result : result = check(budget);
  };
}

static Finding safetyBySaturation(const Network &network, const SafetyAim &aim, const Task &task,
                                  const Budget &budget) {
  // Whoever names this method wants its counts, while the schedule wants only the verdict.
  Work countingWork = task.method.engine ? 1000 * WorkPerMillisecond : 0;
  StateDiagram set;
  SafetySearch search = saturateSafety(network, {aim.wantError, aim.wantDeadlock, aim.stopAtFirst}, budget,
                                       {task.maxStates, task.certify ? &set : nullptr, countingWork});
  std::vector<ReplayOutcome> absent;
  if (aim.wantError && !search.error)
    absent.push_back(ReplayOutcome::Error);
  if (aim.wantDeadlock && !search.deadlock)
    absent.push_back(ReplayOutcome::Deadlock);
  Budget::Limit limit = search.limit;
  Finding finding{.found = std::move(search), .limit = limit, .isRough = true};
  if (!set.levels.empty())
    finding.certificate = checkedOnce([network, set = std::move(set), absent](const Budget &limits) {
      return certifyInvariant(network, set, absent, limits);
    });
  return finding;
}

static Finding progressBySaturation(ProgressAim aim, const Task &task, const Budget &budget) {
  StateDiagram set;
  ProgressSearch search = saturateProgress(*task.network, aim, budget, {task.maxStates, task.certify ? &set : nullptr});
  std::vector<ProgressRequirement> met;
  for (auto [requirement, violations] : zip(aim, search.violations))
    if (violations.count == 0)
      met.push_back(requirement);
  Budget::Limit limit = search.limit;
  Finding finding{.found = std::move(search), .limit = limit, .isRough = true};
  if (!set.levels.empty())
    finding.certificate = checkedOnce([network = *task.network, set = std::move(set), met](const Budget &limits) {
      return certifyProgress(network, set, met, limits);
    });
  return finding;
}

namespace {

class SaturationEngine : public Engine {
public:
  SaturationEngine() : Engine("saturation", "hold all reachable states in a decision diagram", Input::Network) {}

  std::string obstacle(const Task &task) const override {
    if (!task.network)
      return whyNoNetwork(task);
    if (task.network->components.size() >= MaxSaturatedComponents)
      return "the system has " + std::to_string(MaxSaturatedComponents) + " components or more";
    const auto *formula = std::get_if<FormulaAim>(&task.aim);
    return task.network->observer || (formula && !formula->monitor) ? "the formula is about infinite runs" : "";
  }

  Expected<Finding> run(const Task &task, const Budget &budget) const override {
    if (const auto *aim = std::get_if<SafetyAim>(&task.aim))
      return safetyBySaturation(*task.network, *aim, task, budget);
    if (const auto *aim = std::get_if<ProgressAim>(&task.aim))
      return progressBySaturation(*aim, task, budget);
    Finding finding;
    Expected<AcceptanceSearch> search =
        searchBadPrefix(*task.network, *std::get<FormulaAim>(task.aim).monitor, [&](const Network &watched) {
          finding = safetyBySaturation(watched, {}, task, budget);
          return std::get<SafetySearch>(finding.found);
        });
    if (!search)
      return search.takeError();
    if (search->reachesError)
      return problem("the system can reach ERROR");
    // The set says nothing of whether the monitor is the formula's.
    return Finding{.found = std::move(*search), .limit = finding.limit, .isRough = true};
  }
};

} // namespace

std::unique_ptr<Engine> saturationEngine() {
  return std::make_unique<SaturationEngine>();
}

} // namespace tenon
