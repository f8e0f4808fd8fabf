//===- CountingEngine.cpp - Counting as an engine -------------------------===//

#include "tenon/Engines/Counting/CountingEngine.h"

#include "tenon/Check/Goals/SearchEngines.h"
#include "tenon/Core/Solver/Smt.h"
#include "tenon/Engines/Counting/Counting.h"
#include "tenon/Support/Problem.h"
#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon {

static bool hasStepToError(const Network &network) {
  return any_of(network.components, [](const Component &component) { return component.lts->hasError(); });
}

static std::string whyNoProof(CountingResult::Outcome outcome, FaultKinds faults) {
  if (outcome == CountingResult::Outcome::TooLarge)
    return "the components have too many states that are not values of counters";
  if (outcome == CountingResult::Outcome::Inconclusive)
    return "the equations are too hard for the solver";
  std::string fault = !faults.error ? "a deadlock" : faults.deadlock ? "both a deadlock and ERROR" : "a violation";
  return "the counts of the actions do not rule out " + fault;
}

/// Returns the work limit for the solver, whose search over unbounded integers may not terminate. The limit is low if
/// other engines are running, since most proofs are found quickly.
static Work workLimitFor(const Network &network, const Task &task) {
  return task.isSecondaryEngine()
             ? std::min(tuning::MaxCountingWork, tuning::BaseCountingWorkInSchedule +
                                                     tuning::CountingWorkPerComponent * network.components.size())
             : tuning::MaxCountingWork;
}

static Expected<Finding> proveSafetyByCounting(const Network &network, const SafetyAim &aim, const Task &task,
                                               const Budget &budget) {
  Work patience = workLimitFor(network, task);
  Work most =
      task.maxStates == 0 ? patience : std::min(patience, SaturatingMultiply(task.maxStates, WorkPerAllowedState));
  Budget own;
  own.inherit(budget);
  own.limitWork(most);
  own.onProgress = budget.onProgress;
  FaultKinds faults{aim.wantError, aim.wantDeadlock};
  CountingResult result = proveByCounting(network, faults, own);
  SafetySearch search;
  if (result.outcome == CountingResult::Outcome::Proved) {
    Finding finding{.result = search};
    if (task.wantsCertification())
      finding.certificate = [network, faults, proof = std::move(result.proof)](const Budget &limits) {
        return certifyCounting(network, faults, proof, limits);
      };
    return finding;
  }
  search.limit = most < patience ? own.exceeded() : budget.exceeded();
  if (search.limit == Budget::Limit::None)
    return problem(whyNoProof(result.outcome, {faults.error && hasStepToError(network), faults.deadlock}));
  return Finding{.result = search, .limit = search.limit};
}

/// Proves an LTL formula by showing that its monitor for bad prefixes never fails. There is no certificate, because the
/// equations do not show that the monitor matches the formula.
static Expected<Finding> proveFormulaByCounting(const Lts &monitor, const Task &task, const Budget &budget) {
  std::string refusal;
  Expected<AcceptanceSearch> search = searchBadPrefix(*task.network, monitor, [&](const Network &watched) {
    Expected<Finding> finding = proveSafetyByCounting(watched, {}, task, budget);
    if (finding)
      return std::get<SafetySearch>(finding->result);
    refusal = toString(finding.takeError());
    SafetySearch open;
    open.limit = Budget::Limit::States;
    return open;
  });
  if (!search)
    return search.takeError();
  if (!refusal.empty())
    return problem(refusal);
  return Finding{.result = *search, .limit = search->limit};
}

namespace {

class CountingEngine : public Engine {
public:
  CountingEngine()
      : Engine("counting", "solve equations over how often each action happens; this only proves", Input::Network) {}

  bool needsComponentLts() const override { return true; }

  std::string obstacle(const Task &task) const override {
    if (!task.network)
      return whyNoNetwork(task);
    const auto *formula = std::get_if<FormulaAim>(&task.aim);
    if (task.network->observer || std::holds_alternative<ProgressAim>(task.aim) || (formula && !formula->monitor))
      return "the question is about infinite runs";
    return hasSolver() ? "" : needsSolver("it");
  }

  std::string obstacleInSchedule(const Task &task) const override {
    std::string why = obstacle(task);
    const auto *aim = std::get_if<SafetyAim>(&task.aim);
    if (why.empty() && aim && aim->wantError && aim->wantDeadlock && hasStepToError(*task.network))
      return "it may be able to rule out ERROR, but not a deadlock";
    return why;
  }

  Expected<Finding> run(const Task &task, const Budget &budget) const override {
    if (const auto *aim = std::get_if<SafetyAim>(&task.aim))
      return proveSafetyByCounting(*task.network, *aim, task, budget);
    return proveFormulaByCounting(*std::get<FormulaAim>(task.aim).monitor, task, budget);
  }
};

} // namespace

std::unique_ptr<Engine> countingEngine() {
  return std::make_unique<CountingEngine>();
}

} // namespace tenon
