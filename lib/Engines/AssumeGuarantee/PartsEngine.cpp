//===- PartsEngine.cpp - Compositional proofs -----------------------------===//

#include "tenon/Engines/AssumeGuarantee/PartsEngine.h"

#include "GrowingSubset.h"
#include "PartsRules.h"
#include "RuleReport.h"

#include "tenon/Check/Goals/SearchEngines.h"
#include "tenon/Engines/AssumeGuarantee/ActionNames.h"
#include "tenon/Support/Problem.h"
#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon {

namespace {

/// The state of one run of the engine `parts`.
class PartsSearch {
public:
  PartsSearch(const Task &asked, const Budget &outer)
      : task(asked), outerBudget(outer), system(*asked.network, asked, outer) {
    budget.inherit(outer);
    if (task.maxStates != 0)
      budget.limitWork(SaturatingMultiply(task.maxStates, WorkPerAllowedState));
  }
  Expected<Finding> run(bool isDeadlock);

private:
  PartsOutcome decideErrors();
  PartsOutcome decideErrorOfComponent(uint32_t target);
  PartsOutcome tryFallbackRules(uint32_t target, ArrayRef<uint32_t> members, Work share);
  PartsOutcome decideDeadlock();
  std::vector<std::vector<uint32_t>> sidesOfUserSplit(uint32_t target) const;
  void showProgress(const GrowingSubset &subset) const;
  void reportProof(PartsProof proof, Finding &finding) const;

  const Task &task;
  const Budget &outerBudget;
  Budget budget;
  PartsSystem system;
};

} // namespace

void PartsSearch::showProgress(const GrowingSubset &subset) const {
  outerBudget.progress({.text = "a subset of " + std::to_string(subset.members().size()) + " of " +
                                std::to_string(system.size()) + " components"});
}

/// Returns the sides of the user's `--split`, if there is one, starting with the side of the component `target`. A
/// component that the split does not name, such as the property, goes into the side that the user has listed first.
std::vector<std::vector<uint32_t>> PartsSearch::sidesOfUserSplit(uint32_t target) const {
  if (!task.question || task.question->componentPartition.empty())
    return {};
  StringMap<size_t> sideOf;
  for (auto [side, names] : enumerate(task.question->componentPartition))
    for (const std::string &name : names)
      sideOf[name] = side;
  std::vector<std::vector<uint32_t>> sides(task.question->componentPartition.size());
  for (auto [number, component] : enumerate(system.network.components))
    sides[sideOf.lookup(component.name)].push_back(number);
  std::swap(sides.front(), sides[sideOf.lookup(system.network.components[target].name)]);
  return sides;
}

/// Returns the longest prefix of `members` whose product is certain to be small. The prefix has at least two components
/// if possible, but is never the whole system.
static ArrayRef<uint32_t> prefixWithSmallProduct(const PartsSystem &system, ArrayRef<uint32_t> members) {
  uint64_t states = 1;
  size_t count = 0;
  while (count < members.size() &&
         ((states *= system.lts(members[count]).stateCount()) <= tuning::MaxCheckedSideProductStates || count < 2))
    ++count;
  return members.take_front(std::min<size_t>(count, system.size() - 1));
}

/// Runs each rule of PartsRules.h from scratch, with a work limit proportional to `share`. Returns an empty outcome if
/// more work would not help.
PartsOutcome PartsSearch::tryFallbackRules(uint32_t target, ArrayRef<uint32_t> members, Work share) {
  std::vector<std::vector<uint32_t>> sides = sidesOfUserSplit(target);
  std::vector<uint32_t> checked = sides.empty() ? prefixWithSmallProduct(system, members).vec() : sides.front();
  if (sides.empty())
    for (uint32_t component = 0; component < system.size(); ++component)
      sides.push_back({component});
  const std::pair<Work, std::function<PartsOutcome(const Budget &)>> rules[] = {
      {share / 2, [&](const Budget &turn) { return proveByModularInvariant(system, target, turn); }},
      {share, [&](const Budget &turn) { return proveByCircularRule(system, target, sides, turn); }},
      {share / 2, [&](const Budget &turn) { return learnAssumptionOnRest(system, target, checked, turn); }}};
  PartsOutcome open;
  for (const auto &[work, attempt] : rules) {
    Budget turn;
    turn.inherit(budget);
    turn.limitWork(work);
    PartsOutcome outcome = attempt(turn);
    if (outcome.isDecided() || budget.exceeded() != Budget::Limit::None)
      return outcome;
    if (outcome.limit == Budget::Limit::States)
      open = std::move(outcome);
  }
  return open;
}

/// Decides whether `target` can reach ERROR. GrowingSubset succeeds far more often than the fallback rules
/// (PartsRules.h), so it is never restarted. Each time its work has grown fourfold, the rules get a turn from within
/// Budget::spend(). If it gives up, the rules continue alone.
PartsOutcome PartsSearch::decideErrorOfComponent(uint32_t target) {
  GrowingSubset subset(system, target);
  subset.onIteration = [&] { showProgress(subset); };
  Work spent = 0, share = tuning::FirstPartsFallbackWork;
  PartsOutcome ruled{.limit = Budget::Limit::States};
  auto mayRulesSucceed = [&] {
    return ruled.limit == Budget::Limit::States && budget.exceeded() == Budget::Limit::None;
  };
  auto giveRulesTurn = [&] {
    ruled = tryFallbackRules(target, subset.members(), share);
    share = SaturatingMultiply(share, tuning::PartsFallbackWorkGrowth);
  };
  Budget own;
  own.inherit(budget);
  own.onWork = [&](Work work) {
    if ((spent += work) / 2 > share && mayRulesSucceed())
      giveRulesTurn();
    return !ruled.isDecided();
  };
  PartsOutcome outcome = subset.run(own, /*mayBeWhole=*/!task.isSecondaryEngine());
  while (!outcome.isDecided() && mayRulesSucceed())
    giveRulesTurn();
  if (outcome.proof || ruled.proof)
    system.markErrorFree(target);
  if (outcome.proof) {
    Budget more;
    more.inherit(budget);
    more.limitWork(2 * spent);
    outcome.proof->merge(subset.proveOtherMembersErrorFree(more));
  }
  return outcome.isDecided() ? outcome : ruled.isDecided() ? ruled : PartsOutcome{.limit = budget.causeOfFailure()};
}

/// Checks the ERROR of each component with a separate subset, because checking all at once would often need the whole
/// system.
PartsOutcome PartsSearch::decideErrors() {
  PartsProof proof;
  for (uint32_t target = 0; target < system.size(); ++target) {
    if (system.isProvedErrorFree(target) || !system.lts(target).hasError())
      continue;
    PartsOutcome outcome = decideErrorOfComponent(target);
    if (!outcome.proof)
      return outcome;
    proof.merge(std::move(*outcome.proof));
  }
  return {std::move(proof)};
}

/// Looks briefly for a subset of components that always has a step of its own, which rules out a deadlock. If one
/// exists it is usually small, so further work is better spent on the whole system.
PartsOutcome PartsSearch::decideDeadlock() {
  GrowingSubset subset(system, std::nullopt);
  subset.onIteration = [&] { showProgress(subset); };
  Budget own;
  own.inherit(budget);
  own.limitWork(100 * WorkPerMillisecond);
  PartsOutcome outcome = subset.run(own, /*mayBeWhole=*/false);
  return outcome.isDecided() ? outcome : PartsOutcome{.limit = budget.exceeded()};
}

void PartsSearch::reportProof(PartsProof proof, Finding &finding) const {
  system.addDeadLabelPremises(proof, budget);
  // The property is component 0, and is not listed.
  bool hasProperty = task.question && !task.question->property.empty();
  if (hasProperty)
    proof.components.erase(0);
  if (proof.components.size() + hasProperty < system.size())
    for (uint32_t component : proof.components)
      finding.compositionalProof.components.push_back(system.network.components[component].name);
  for (auto [index, assumption] : enumerate(proof.assumptions)) {
    std::string name = proof.assumptions.size() == 1 ? "Assumption" : "Assumption" + std::to_string(index + 1);
    finding.compositionalProof.assumptions.push_back(
        describeAssumptionIn(system.network, assumption.lts->renamed(name), assumption.subjectName));
  }
  if (task.wantsCertification())
    finding.certificate = [kept = std::move(proof)](const Budget &limits) { return kept.certify(limits); };
}

Expected<Finding> PartsSearch::run(bool isDeadlock) {
  PartsOutcome outcome = isDeadlock ? decideDeadlock() : decideErrors();
  if (outcome.violation && system.network.priority &&
      !canReplayTo(system.network, *outcome.violation, isDeadlock ? ReplayOutcome::Deadlock : ReplayOutcome::Error))
    outcome = {};
  bool isOpen = !outcome.isDecided() && outcome.limit == Budget::Limit::None;
  if (isOpen && !task.isSecondaryEngine())
    outcome = system.decidePremise(system.network, isDeadlock, budget);
  if (!system.internalError.empty())
    return make_error<InternalError>(system.internalError);
  if (isOpen && task.isSecondaryEngine())
    return problem("no part of the system decides the question");
  Finding finding{SafetySearch(), outcome.limit};
  auto &search = std::get<SafetySearch>(finding.result);
  search.limit = outcome.limit;
  search.statistics = system.statistics;
  finding.needsShortening = true;
  if (outcome.proof) {
    reportProof(std::move(*outcome.proof), finding);
  } else if (outcome.violation && isDeadlock) {
    search.deadlock = {std::move(*outcome.violation), std::nullopt};
  } else if (outcome.violation) {
    const Step &last = outcome.violation->steps.back();
    uint32_t culprit = last.movers[find(last.targets, ErrorState) - last.targets.begin()];
    search.error = {std::move(*outcome.violation), culprit};
  }
  return finding;
}

namespace {

class PartsEngine : public Engine {
public:
  PartsEngine()
      : Engine("parts", "prove safety from only the components that matter, or by an assumption", Input::Network) {}

  bool needsComponentLts() const override { return true; }

  std::string obstacle(const Task &task) const override {
    if (!task.network)
      return whyNoNetwork(task);
    return std::holds_alternative<SafetyAim>(task.aim) && !task.network->observer ? ""
                                                                                  : "it is for safety and deadlock";
  }

  std::string obstacleInSchedule(const Task &task) const override {
    if (std::string why = obstacle(task); !why.empty())
      return why;
    if (!task.question)
      return "a premise is not divided again";
    if (task.network->components.size() < 2)
      return "the system cannot be divided";
    // Decline to look for both ERROR and deadlock. This engine is far more likely to decide ERROR, and that answer
    // should not have to wait for the one about deadlock.
    const SafetyAim &aim = task.safetyAim();
    return aim.wantError && aim.wantDeadlock ? "it looks for ERROR and deadlock one at a time" : "";
  }

  Expected<Finding> run(const Task &task, const Budget &budget) const override {
    const SafetyAim &aim = task.safetyAim();
    Expected<Finding> first = PartsSearch(task, budget).run(/*isDeadlock=*/!aim.wantError);
    if (!first || !aim.wantError || !aim.wantDeadlock || first->limit != Budget::Limit::None)
      return first;
    std::optional<SafetySearch::Finding> error = std::get<SafetySearch>(first->result).error;
    if (error && aim.stopAtFirst)
      return first;
    Expected<Finding> second = PartsSearch(task, budget).run(/*isDeadlock=*/true);
    if (!second)
      return second;
    std::get<SafetySearch>(second->result).error = error;
    first->engine = this;
    if (!error)
      second->earlierSearch = {std::make_shared<const Finding>(std::move(*first)), /*isAboutDeadlock=*/false};
    return second;
  }
};

} // namespace

std::unique_ptr<Engine> partsEngine() {
  return std::make_unique<PartsEngine>();
}

} // namespace tenon
