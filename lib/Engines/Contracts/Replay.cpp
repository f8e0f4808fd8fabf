//===- Replay.cpp - Replays a premise's counterexample in the whole system -===//

#include "Replay.h"

#include "tenon/Support/Tuning.h"

#include "llvm/ADT/Sequence.h"

using namespace llvm;

namespace tenon {

namespace {
enum class EndOfRunBehavior { Fail, AllowAll };
} // namespace

/// Searches the network composed with a guide, an automaton that allows the `rules` only in the order of `run`. At the
/// end of the run, the guide goes to ERROR or allows everything, depending on `after`.
static PremiseResult searchAlongRun(Network network, const Trace &run, const Alphabet &rules, EndOfRunBehavior after,
                                    const EngineTable &engines, const Budget &budget) {
  std::vector<LabelId> common = network.rules().labels();
  erase_if(common, [&](LabelId rule) { return !rules.contains(rule); });
  Alphabet alphabet(network.table, std::move(common));
  LtsBuilder guide(alphabet);
  StateId last = guide.addState();
  for (const Step &step : run.steps)
    if (Action action = alphabet.find(originalSyncRule(step.visibleLabel, *network.table)).value_or(TauAction))
      guide.addAction(last++, action, guide.addState());
  if (after == EndOfRunBehavior::Fail)
    guide.addAction(last, TauAction, ErrorState);
  else
    for (Action action : alphabet.actions())
      guide.addAction(last, action, last);
  network.components.push_back({"run", std::make_shared<const Lts>(guide.build("run"))});
  Budget share;
  share.inherit(budget);
  share.limitWork(tuning::MaxPremiseReplayWork);
  return decidePremise(networkWithRulesOf(network, network.components), {.aim = SafetyAim(), .engines = &engines},
                       share);
}

/// Removes from a trace the moves of the extra automaton that searchAlongRun() adds, and the steps that the last step
/// does not depend on.
static Trace sliceGuidedTrace(Trace trace, const Network &network) {
  DenseSet<uint32_t> needed;
  for (Step &step : reverse(trace.steps))
    if (needed.empty() || network.priority ||
        any_of(step.movers, [&](uint32_t mover) { return needed.contains(mover); }))
      needed.insert(step.movers.begin(), step.movers.end());
    else
      step.movers.clear();
  for (Step &step : trace.steps)
    if (const auto *guide = find(step.movers, network.components.size()); guide != step.movers.end()) {
      step.targets.erase(step.targets.begin() + (guide - step.movers.begin()));
      step.movers.erase(guide);
    }
  erase_if(trace.steps, [](const Step &step) { return step.movers.empty(); });
  return trace;
}

std::vector<size_t> copiesRefuting(const Trace &run, const Network &premise, const SystemWithContracts &contractSystem,
                                   const EngineTable &engines, const Budget &budget) {
  Alphabet rules = premise.rules();
  std::vector<size_t> blockingParts;
  for (auto [number, copy] : enumerate(contractSystem.copies)) {
    Network own = networkWithRulesOf(contractSystem.wholeSystem.network, copy.componentsIn(contractSystem.wholeSystem));
    if (searchAlongRun(own, run, rules, EndOfRunBehavior::Fail, engines, budget).verdict == Verdict::Holds)
      blockingParts.push_back(number);
  }
  return blockingParts;
}

std::vector<size_t> copiesRefutingTogether(const Trace &run, const Network &premise,
                                           const SystemWithContracts &contractSystem, const EngineTable &engines,
                                           const Budget &budget) {
  Budget share;
  share.inherit(budget);
  share.limitWork(tuning::MaxPremiseReplayWork);
  std::vector<size_t> needed;
  append_range(needed, seq(contractSystem.copies.size()));
  for (size_t copy = contractSystem.copies.size(); copy-- > 0 && share.exceeded() == Budget::Limit::None;) {
    std::vector<size_t> fewer = needed;
    llvm::erase(fewer, copy);
    if (searchAlongRun(contractSystem.finalPremise(fewer), run, premise.rules(), EndOfRunBehavior::Fail, engines, share)
            .verdict == Verdict::Holds)
      needed = std::move(fewer);
  }
  return needed;
}

ReplayResult replayInSystem(const Trace &run, const Network &premise, const SystemWithContracts &contractSystem,
                            const EngineTable &engines, const Budget &budget) {
  if (contractSystem.copies.empty() && canReplayTo(contractSystem.monitoredNetwork(), run, ReplayOutcome::Error))
    return {true, {}, run};
  ReplayResult trial{false, copiesRefuting(run, premise, contractSystem, engines, budget), {}};
  if (!trial.blockingParts.empty())
    return trial;
  Network whole = contractSystem.monitoredNetwork();
  PremiseResult along = searchAlongRun(whole, run, premise.rules(), EndOfRunBehavior::Fail, engines, budget);
  if (along.verdict == Verdict::Holds)
    return trial;
  trial.isRealRun.reset();
  if (!along.violation)
    return trial;
  // Replay the run, because the searches above ignore priority.
  Trace real = sliceGuidedTrace(along.violation->trace, whole);
  std::optional<ReplayOutcome> outcome = replay(whole, real);
  if (!outcome)
    return trial;
  trial.isRealRun = true;
  if (outcome != ReplayOutcome::Error)
    if (auto beyond = searchAlongRun(whole, real, whole.rules(), EndOfRunBehavior::AllowAll, engines, budget).violation)
      real = sliceGuidedTrace(beyond->trace, whole);
  if (canReplayTo(whole, real, ReplayOutcome::Error))
    trial.violation = sliceGuidedTrace(std::move(real), whole);
  return trial;
}

} // namespace tenon
