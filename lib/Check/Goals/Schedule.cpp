//===- Schedule.cpp - Scheduling the engines in turns ---------------------===//

#include "EngineRun.h"
#include "ScheduleLog.h"

#include "tenon/Check/Goals/Engine.h"
#include "tenon/Core/Program/SystemTraits.h"
#include "tenon/Core/Search/Walk.h"
#include "tenon/Lower/Lower.h"
#include "tenon/Support/Host/SystemLimits.h"
#include "tenon/Support/Host/Worker.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FormatVariadic.h"

#include <cmath>
#include <list>
#include <numeric>

using namespace llvm;

namespace tenon {

namespace {

using detail::describeAim;
using detail::describeOutcome;
using detail::describeWork;
using detail::EngineRun;
using detail::ScheduleLog;
using Limit = Budget::Limit;

std::string describeProgress(const SearchProgress &progress) {
  if (!progress.text.empty() || progress.states == 0)
    return progress.text;
  return std::to_string(progress.states) + (progress.states == 1 ? " state" : " states") + " searched to depth " +
         std::to_string(progress.depth);
}

/// Describes how an engine's turn has ended, for the log.
std::string describeTurn(const EngineRun &secondary, double share) {
  std::string ending = describeProgress(secondary.progress);
  if (!secondary.hasEnded())
    ending = ending.empty() ? "goes on" : "goes on, with " + ending;
  else if (secondary.finding)
    ending = "ends: " + describeOutcome(*secondary.finding);
  else
    ending = "gives up: " + secondary.obstacle + secondary.internalError;
  return formatv("  {0} gets {1}, has used {2} in all ({4:f3} s), and {3}", secondary.policy.engine->displayName(),
                 describeWork(share), describeWork(double(secondary.workSpent())), ending, secondary.seconds);
}

/// Shortens the traces of a finding. Returns false if one of them does not replay on the network.
bool shortenAndReplayTraces(Finding &finding, const Task &task, const Budget &budget) {
  auto *search = std::get_if<SafetySearch>(&finding.result);
  const Network *network = finding.searchedSystem.network ? finding.searchedSystem.network.get() : task.network;
  if (!search || !network)
    return true;
  for (std::optional<SafetySearch::Finding> *fault : {&search->error, &search->deadlock})
    if (*fault)
      *fault = shortenTrace(*network, **fault, budget);
  return (!search->error || canReplayTo(*network, search->error->trace, ReplayOutcome::Error)) &&
         (!search->deadlock || canReplayTo(*network, search->deadlock->trace, ReplayOutcome::Deadlock));
}

/// Returns the aim `wanted` without the faults (ERROR, deadlock) that the finding has decided. `asked` is the aim of
/// the search that produced the finding.
SafetyAim remainingAim(const Finding &finding, const SafetyAim &asked, SafetyAim wanted) {
  const auto &search = std::get<SafetySearch>(finding.result);
  bool isComplete = finding.limit == Limit::None, isOver = wanted.stopAtFirst && (search.error || search.deadlock);
  wanted.wantError &= !isOver && !search.error && !(isComplete && asked.wantError);
  wanted.wantDeadlock &= !isOver && !search.deadlock && !(isComplete && asked.wantDeadlock);
  return wanted;
}

bool wantsErrorAndDeadlock(const Task &task) {
  const auto *aim = std::get_if<SafetyAim>(&task.aim);
  return task.network && aim && aim->wantError && aim->wantDeadlock;
}

/// Whether a finding settles its task, or a part of it.
bool isDecisive(const Finding &finding) {
  return finding.limit == Limit::None ||
         (std::holds_alternative<SafetySearch>(finding.result) && finding.verdict() == Verdict::Violated);
}

/// Sets up the budget of the primary engine, which runs first.
void setUpPrimaryBudget(Budget &own, const Budget &budget, const Task &task) {
  own.inherit(budget);
  own.onProofProgress = budget.onProofProgress;
  if (task.maxStatesOfPrimary != 0)
    own.setMaxStates(std::min(task.maxStatesOfPrimary, budget.stateLimit()));
}

/// Returns Finding::Cost::statesAtMemoryLimit for the primary engine. Reaching the user's limit on states does not
/// count as running out of memory.
uint64_t statesAtMemoryLimitOf(const Finding &finding, const SearchProgress &last, const Task &task,
                               const Budget &budget) {
  bool isAtLimit =
      task.maxStatesOfPrimary == 0 && budget.stateLimit() != UINT64_MAX && lastShortage() == Shortage::States;
  return finding.limit == Limit::Memory && last.text.empty() && !isAtLimit ? last.states : 0;
}

/// Runs the schedule of the method `auto` for one task. The *primary* engine, usually the direct search, runs in the
/// calling thread. At intervals it waits in Budget::spend() for a round, in which each *secondary* engine gets one
/// turn.
class EngineScheduler {
public:
  /// `failed` is an engine that has already tried the task, and so gets no turn. It may be null.
  EngineScheduler(Task given, const Engine &first, const Engine *failed, const Budget &limits,
                  const ScheduleLog &taskLog)
      : task(std::move(given)), schedule(task.engines->schedule()), budget(limits), log(taskLog), primary(&first),
        excludedEngine(failed), initialTermCount(task.programs ? task.programs->terms->size() : 0) {
    turnSync.onProgress = [this] { showProgress(); };
  }

  /// Runs the schedule. Fails if the primary engine turns out to be inapplicable, or if any engine has an
  /// InternalError.
  Expected<Finding> run();

private:
  Expected<Finding> runUntilFirstDecision();
  bool removeDecidedAims(Finding &finding, const SafetyAim &asked);
  Finding finalizeFinding(Finding finding) const;
  bool onPrimaryWork(Work work);
  bool isSystemLarge() const;
  Work workAfterNextRound() const { return totalRoundWork + std::max(schedule.firstRoundWork, totalRoundWork / 4); }
  double estimateSearchWork(double count) const;
  double minPrimaryWorkNeeded() const;
  bool isLastResort(const TurnPolicy &turn) const {
    return turn.suitsTask && !primary->handlesInfiniteStates() && !turn.suitsTask(task);
  }
  bool isWaitingAsLastResort(const TurnPolicy &turn) const { return !isPrimaryUnlikelyToFinish && isLastResort(turn); }
  bool hasSuitableSecondary() const {
    return any_of(turnPolicies, [this](const TurnPolicy &turn) { return turn.suitsTask && !isLastResort(turn); });
  }
  bool awaitsPredecessor(const EngineRun &secondary) const;
  void restartDependentEngines();
  void continueWithoutPrimary(Limit limit);
  void explainUnknown(Finding &finding) const;
  std::string obstacleOf(const TurnPolicy &turn, const Task &own) const;
  double maxSecondaryWorkRatio() const;
  bool isRoundDue() const;
  void addToSchedule(double memoryShare);
  void addToSchedule(const TurnPolicy &turn, Task own);
  void tryLowerToNetwork();
  double roundShareOf(const EngineRun &secondary) const;
  void logRound(Work round) const;
  void recordTurnResults(const EngineRun &secondary);
  bool isWorthWaitingFor(const EngineRun &secondary) const;
  bool runRound();
  bool hasAcceptableVerdict(const EngineRun &secondary) const;
  void stopAllSecondaries();
  std::vector<EngineProgress> progressOfEngines() const;
  void showProgress() const;

  Task task;
  const Schedule &schedule;
  const Budget &budget;
  const ScheduleLog &log;
  const Engine *primary, *excludedEngine;
  /// The factor by which symmetry reduction is expected to shrink the state space (Scheduling::onSymmetry).
  double symmetryFactor = 1;
  /// The number of terms in the programs' TermContext before the search. Secondary engines see only these terms,
  /// because those that the primary engine creates later depend on thread timing.
  size_t initialTermCount;
  std::shared_ptr<const Network> loweredNetwork;
  Work nextLoweringWorkLimit =
      schedule.firstRoundWork; ///< The work limit of the next attempt to build `loweredNetwork`.
  double secondaryMemoryShare = 0;
  SearchProgress primaryProgress;
  Work primaryWork = 0, totalWork = 0;
  uint64_t statesAtMemoryLimit = 0;
  const std::vector<TurnPolicy> &turnPolicies = schedule.turnPolicies;
  Work totalRoundWork = 0;       ///< The total work of all rounds since the engines last started.
  double minReachableStates = 0; ///< A lower bound on the number of states of the system.
  bool isInHeadStart = true, isPrimaryUnlikelyToFinish = false;
  /// Whether the primary engine has to be stopped and restarted. A direct search for both ERROR and deadlock reports
  /// neither until it ends. So it is stopped once to report what it has found, when the system turns out to be large
  /// and a restart is still cheap.
  enum class PrimaryRestart { NotNeeded, WhenSystemIsLarge, InProgress } primaryRestart = PrimaryRestart::NotNeeded;
  std::optional<Finding> winner, uncertifiedProof, earlierFinding;
  /// A verdict that a secondary engine has found, but without its run or certificate.
  std::optional<UnconfirmedVerdict> unconfirmedVerdict;
  SmallVector<const Engine *> finishedPredecessors;
  SafetyAim winnersAim;
  std::string internalError; ///< The InternalError of a secondary engine, which stops all engines.
  detail::TurnSync turnSync;
  std::list<EngineRun> secondaries;
};

std::vector<EngineProgress> EngineScheduler::progressOfEngines() const {
  std::vector<EngineProgress> all{{primary->displayName().str(), describeProgress(primaryProgress)}};
  for (const EngineRun &secondary : secondaries)
    all.push_back({secondary.policy.engine->displayName().str(), describeProgress(secondary.progress)});
  erase_if(all, [](const EngineProgress &attempt) { return attempt.progress.empty(); });
  return all;
}

void EngineScheduler::showProgress() const {
  if (!budget.onProgress)
    return;
  SearchProgress progress = primaryProgress;
  if (!secondaries.empty())
    progress.text = join(
        map_range(progressOfEngines(), [](const EngineProgress &a) { return a.engine + ": " + a.progress; }), "\n");
  budget.progress(progress);
}

void EngineScheduler::addToSchedule(double memoryShare) {
  secondaryMemoryShare = memoryShare;
  finishedPredecessors.clear();
  for (const TurnPolicy &turn : turnPolicies)
    addToSchedule(turn, task);
}

std::string EngineScheduler::obstacleOf(const TurnPolicy &turn, const Task &own) const {
  const Engine &engine = *turn.engine;
  if (&engine == excludedEngine)
    return "it has tried already";
  if (engine.displayName() == primary->displayName())
    return "it runs already";
  if (primary->handlesInfiniteStates() && (task.maxStates != 0 || task.maxSymbolicStates != 0))
    return "only a short look is wanted";
  // Allow random walks on programs with threads. Walks need no bounds on the data, and find faults that are too deep
  // for a search or a solver.
  bool walksThreads = turn.onlyRefutes && own.programs && hasThreads(*own.programs);
  if (primary->handlesInfiniteStates() && engine.input != Engine::Input::Programs && !walksThreads)
    return "the data is too large for it";
  return engine.whyUnsupported(own, /*isInSchedule=*/true);
}

void EngineScheduler::addToSchedule(const TurnPolicy &turn, Task own) {
  own.maxStates = own.maxStatesOfPrimary = 0;
  own.jobs = 1;
  own.scheduling.role = Scheduling::Role::Secondary;
  own.scheduling.shorteningBudget = own.lowering ? &own.lowering->theBudget() : nullptr;
  auto *aim = std::get_if<SafetyAim>(&own.aim);
  bool ignoresMonitor = own.programs && aim && aim->wantError && aim->wantDeadlock;
  if (ignoresMonitor)
    aim->wantError = false;
  if (loweredNetwork && turn.engine->needsComponentLts()) {
    own.network = loweredNetwork.get();
    own.programs = nullptr;
  }
  // An engine that cannot look for ERROR and deadlock together may still look for ERROR.
  if (wantsErrorAndDeadlock(own) && !turn.engine->obstacleInSchedule(own).empty())
    aim->wantDeadlock = false;
  std::string obstacle = obstacleOf(turn, own);
  log.write([&] {
    return turn.engine->displayName().str() + (!obstacle.empty()             ? " gets no turn: " + obstacle
                                               : isWaitingAsLastResort(turn) ? " waits until the search looks hopeless"
                                                                             : " enters, for " + describeAim(own));
  });
  if (!obstacle.empty())
    return;
  std::shared_ptr<ProgramSystem> programs;
  if (own.programs) {
    programs = std::make_shared<ProgramSystem>(*own.programs);
    if (ignoresMonitor)
      programs->monitor.reset();
    if (aim && aim->onViolation && !ignoresMonitor)
      aim->onViolation = [tell = aim->onViolation, original = own.programs, copy = programs.get()](
                             const ProgramSystem &violated) { return tell(&violated == copy ? *original : violated); };
    own.programs = programs.get();
  }
  EngineRun &secondary = secondaries.emplace_back(turn, std::move(own), budget, secondaryMemoryShare, turnSync);
  secondary.ownedSystem = {programs ? nullptr : loweredNetwork, programs};
  // Create the engine's own TermContext at its first turn, since many engines never get one.
  if (programs)
    secondary.beforeFirstTurn = [programs, count = initialTermCount] {
      programs->terms = std::make_shared<TermContext>(programs->terms, count);
    };
}

/// Tries to lower the components to LTSs, spending about a third as much work as the scheduling rounds have had. Call
/// this only between rounds, because lowering changes the label table.
void EngineScheduler::tryLowerToNetwork() {
  if (!task.lowerToNetwork || loweredNetwork || totalRoundWork < 2 * nextLoweringWorkLimit ||
      tuning::NetworkLoweringWorkGrowth * nextLoweringWorkLimit > schedule.lastResortThreshold)
    return;
  std::optional<Network> network = task.lowerToNetwork(nextLoweringWorkLimit);
  log.write([&] {
    return formatv("the components are {0}lowered within {1}", network ? "" : "not ",
                   describeWork(double(nextLoweringWorkLimit)))
        .str();
  });
  totalRoundWork += std::exchange(nextLoweringWorkLimit, tuning::NetworkLoweringWorkGrowth * nextLoweringWorkLimit);
  if (!network)
    return;
  loweredNetwork = std::make_shared<const Network>(std::move(*network));
  for (const TurnPolicy &turn : turnPolicies)
    if (turn.engine->needsComponentLts())
      addToSchedule(turn, task);
}

bool EngineScheduler::awaitsPredecessor(const EngineRun &secondary) const {
  return any_of(secondaries, [&](const EngineRun &other) {
    return other.policy.engine == secondary.policy.predecessor && !other.hasEnded() &&
           other.workAllowed() < schedule.maxPredecessorWaitWork;
  });
}

/// Restarts each engine whose TurnPolicy::predecessor has ended, and passes it the predecessor's result. If a violation
/// is known, removes the dependent engines instead, since they can only prove. Runs between rounds.
void EngineScheduler::restartDependentEngines() {
  bool isRefuted = unconfirmedVerdict && unconfirmedVerdict->verdict == Verdict::Violated;
  std::list<EngineRun> leaving;
  auto dismissIf = [&](function_ref<bool(const EngineRun &)> isMeant) {
    for (auto next = secondaries.begin(); next != secondaries.end();)
      if (auto one = next++; isMeant(*one))
        leaving.splice(leaving.end(), secondaries, one);
  };
  if (isRefuted)
    return dismissIf([](const EngineRun &one) { return one.policy.predecessor && !one.hasEnded(); });
  for (const EngineRun &ended : secondaries) {
    if (!ended.hasEnded() || is_contained(finishedPredecessors, ended.policy.engine))
      continue;
    finishedPredecessors.push_back(ended.policy.engine);
    dismissIf([&](const EngineRun &one) { return one.policy.predecessor == ended.policy.engine; });
    for (const TurnPolicy &turn : turnPolicies)
      if (turn.predecessor == ended.policy.engine && ended.finding) {
        Task own = task;
        own.scheduling.predecessorResult = ended.finding->resultForDependents;
        addToSchedule(turn, std::move(own));
      }
  }
}

void EngineScheduler::stopAllSecondaries() {
  // Empty the list before destroying the engines, since they may still report progress, which reads the list.
  std::list<EngineRun> leaving;
  std::lock_guard lock(turnSync.mutex);
  leaving.swap(secondaries);
}

/// Estimates the direct search's work for this many states. The measured cost per state is used only for safety,
/// because in a liveness search it depends on the number of jobs.
double EngineScheduler::estimateSearchWork(double count) const {
  bool isKnown = std::holds_alternative<SafetyAim>(task.aim) && primaryProgress.states != 0;
  return count * std::max(tuning::MinDirectSearchWorkPerState,
                          isKnown ? double(primaryWork) / double(primaryProgress.states) : 0);
}

/// Whether the system is known to be large. For programs the work counts too, since few states can have very many
/// transitions.
bool EngineScheduler::isSystemLarge() const {
  return std::max(minReachableStates, double(primaryProgress.states)) > double(schedule.smallSystemStates) ||
         (task.programs &&
          primaryWork > (primary->handlesInfiniteStates() ? schedule.headStartWork : schedule.breakEvenWork));
}

/// Returns a lower bound on the total work that the primary engine needs.
double EngineScheduler::minPrimaryWorkNeeded() const {
  double known = estimateSearchWork(
      task.programs ? minReachableStates / std::max(schedule.reductionFactor, symmetryFactor) : minReachableStates);
  if (task.maxStates != 0)
    known = std::min(known, double(task.maxStates) * tuning::MinDirectSearchWorkPerState * schedule.maxWorkRatio);
  return std::max(double(primaryWork), known);
}

/// Returns the maximum ratio of the other engines' work to that of the direct search.
double EngineScheduler::maxSecondaryWorkRatio() const {
  if (!task.programs || hasSuitableSecondary())
    return schedule.maxWorkRatio;
  return std::min<double>(
      schedule.maxWorkRatio,
      std::max(schedule.initialSecondaryShare, minPrimaryWorkNeeded() / double(2 * schedule.lastResortThreshold)));
}

bool EngineScheduler::isRoundDue() const {
  if (primary->handlesInfiniteStates()) {
    double shares = 0;
    for (const EngineRun &secondary : secondaries)
      shares += roundShareOf(secondary);
    return double(workAfterNextRound()) <= double(primaryWork) * shares;
  }
  double needed = minPrimaryWorkNeeded();
  double allowed = std::sqrt(needed * std::sqrt(needed * double(schedule.breakEvenWork)));
  return double(workAfterNextRound()) <= std::min(allowed, double(primaryWork) * maxSecondaryWorkRatio());
}

/// Whether an engine's finding can end the schedule. A proof that lacks a required certificate cannot, since certifying
/// it state by state would take longer than letting the direct search finish.
bool EngineScheduler::hasAcceptableVerdict(const EngineRun &secondary) const {
  const std::optional<Finding> &finding = secondary.finding;
  if (winner || !finding || !isDecisive(*finding))
    return false;
  const Claim *claim = finding->claim();
  return task.certification != Certification::Required || finding->certificate || (claim && claim->certified) ||
         finding->verdict() != Verdict::Holds;
}

/// Returns an engine's relative share of the next round. The engine that has covered the most states gets a double
/// share, if it is ahead of the direct search.
double EngineScheduler::roundShareOf(const EngineRun &secondary) const {
  if (secondary.hasEnded() || isWaitingAsLastResort(secondary.policy) || awaitsPredecessor(secondary))
    return 0;
  double fading = std::sqrt(std::min(1.0, double(schedule.breakEvenWork) / double(totalRoundWork)));
  if (primary->handlesInfiniteStates())
    return secondary.policy.onlyRefutes ? fading : 1;
  // Random walks of programs learn from earlier walks, so they keep their full share if the direct search is unlikely
  // to finish.
  if (secondary.policy.onlyRefutes)
    return task.programs && isPrimaryUnlikelyToFinish ? 1 : fading;
  // There are several last-resort engines, so give each at most a third of a share.
  if (isLastResort(secondary.policy))
    return std::sqrt(std::min(1.0, double(schedule.breakEvenWork) / double(secondary.workAllowed() + 1))) / 3;
  bool leads = secondary.progress.reachable == minReachableStates &&
               estimateSearchWork(minReachableStates) > double(primaryWork);
  return leads ? 2 : 1;
}

void EngineScheduler::logRound(Work round) const {
  log.write([&] {
    return formatv("round of {0}; {1} has used {2} for {3} states, and needs at least {4}{5}",
                   describeWork(double(round)), primary->displayName(), describeWork(double(primaryWork)),
                   primaryProgress.states, describeWork(minPrimaryWorkNeeded()),
                   isPrimaryUnlikelyToFinish ? ", which looks hopeless" : "")
        .str();
  });
}

/// Records what an engine has found in a turn that did not decide the task: a state count, an internal error, an
/// uncertified proof or an unconfirmed verdict.
void EngineScheduler::recordTurnResults(const EngineRun &secondary) {
  minReachableStates = std::max(minReachableStates, secondary.progress.reachable);
  if (internalError.empty())
    internalError = secondary.internalError;
  if (secondary.finding && isDecisive(*secondary.finding) && !winner && !uncertifiedProof &&
      !wantsErrorAndDeadlock(task)) {
    uncertifiedProof = secondary.finding;
    log.write([&] {
      return "the proof of " + secondary.policy.engine->displayName().str() +
             " has no certificate, so the others go on";
    });
  }
  if (const Claim *claim = secondary.finding ? secondary.finding->claim() : nullptr; claim && claim->unconfirmed)
    unconfirmedVerdict = claim->unconfirmed;
}

/// Whether an engine may still prove the task. A last-resort engine may never end, so it counts only until it has had
/// as much work as the primary engine.
bool EngineScheduler::isWorthWaitingFor(const EngineRun &secondary) const {
  if (secondary.hasEnded() || secondary.policy.onlyRefutes)
    return false;
  return !isLastResort(secondary.policy) ||
         (!awaitsPredecessor(secondary) && secondary.workAllowed() < std::max(primaryWork, schedule.breakEvenWork));
}

/// Gives each secondary engine one turn. Returns true if the task is undecided and some engine could still prove it.
bool EngineScheduler::runRound() {
  tryLowerToNetwork();
  isPrimaryUnlikelyToFinish |= minPrimaryWorkNeeded() > double(schedule.lastResortThreshold);
  Work round = workAfterNextRound() - totalRoundWork;
  totalRoundWork += round;
  logRound(round);
  std::unique_lock lock(turnSync.mutex);
  std::vector<double> weights;
  for (const EngineRun &secondary : secondaries)
    weights.push_back(roundShareOf(secondary));
  double unit = double(round) / std::max(1.0, std::accumulate(weights.begin(), weights.end(), 0.0));
  auto weight = weights.begin();
  auto isRunning = std::mem_fn(&EngineRun::isRunning);
  auto first = secondaries.end(); // The first engine that has decided the task.
  for (auto next = secondaries.begin();;) {
    first = find_if(secondaries, [&](const EngineRun &secondary) { return hasAcceptableVerdict(secondary); });
    if (first == secondaries.end() && next != first && std::cmp_less(count_if(secondaries, isRunning), task.jobs)) {
      next->resume(static_cast<Work>(unit * *weight++), lock);
      ++next;
    } else if (std::any_of(secondaries.begin(), first, isRunning)) {
      turnSync.stateChanged.wait(lock);
    } else {
      break;
    }
  }
  // Log no engine after the winner, since those may or may not have had their turn.
  for (auto [secondary, share] :
       zip(make_range(secondaries.begin(), first == secondaries.end() ? first : std::next(first)), weights))
    if (share != 0)
      log.write([&one = secondary, work = unit * share] { return describeTurn(one, work); });
  for (EngineRun &secondary : make_range(secondaries.begin(), first))
    recordTurnResults(secondary);
  if (first == secondaries.end()) {
    lock.unlock();
    restartDependentEngines();
    budget.pauseAfter(round);
    return internalError.empty() &&
           any_of(secondaries, [this](const EngineRun &one) { return isWorthWaitingFor(one); });
  }
  minReachableStates = std::max(minReachableStates, first->progress.reachable);
  winner = std::exchange(first->finding, std::nullopt);
  log.write([&] {
    return winner->engine->displayName().str() +
           (isSystemLarge() ? " wins" : " wins if the system turns out to be large");
  });
  if (const auto *aim = std::get_if<SafetyAim>(&first->task.aim))
    winnersAim = *aim;
  // Remove the winner and all later engines. They may be in the middle of a turn, so continuing them would not be
  // deterministic.
  std::list<EngineRun> leaving;
  leaving.splice(leaving.end(), secondaries, first, secondaries.end());
  lock.unlock();
  return false;
}

bool EngineScheduler::onPrimaryWork(Work work) {
  primaryWork += work;
  if (primaryRestart == PrimaryRestart::WhenSystemIsLarge && isSystemLarge()) {
    primaryRestart = PrimaryRestart::InProgress;
    log.write([] { return "the system is large, so the search stops to hand over a fault that it may have found"; });
    return false;
  }
  // Give the secondary engines no turns during the primary engine's head start, or while it reports progress as text
  // instead of state counts. Text means that it is planning its search or improving its answer.
  if ((isInHeadStart && !isSystemLarge() && primaryWork <= schedule.headStartWork) ||
      (!primaryProgress.text.empty() && !primary->handlesInfiniteStates()))
    return true;
  if (std::exchange(isInHeadStart, false)) {
    log.write([&] {
      return formatv("the opening is over after {0} and {1} states", describeWork(double(primaryWork)),
                     primaryProgress.states)
          .str();
    });
    addToSchedule(tuning::SecondaryEnginesMemoryShare);
  }
  // Accept a secondary engine's verdict only once the system is known to be large, so that the direct search answers
  // small systems.
  auto isOver = [this] { return (winner && isSystemLarge()) || !internalError.empty(); };
  while (!isOver() && !secondaries.empty() && isRoundDue() && budget.exceeded() == Limit::None)
    runRound();
  return !isOver();
}

/// Continues the secondary engines after the primary engine has reached a limit, and lets them use the memory that it
/// has freed. A user's limit on states is meant to keep the check short. With such a limit, the secondary engines get
/// only the work that they would have had alongside the primary engine, or enough for an easy proof about data.
void EngineScheduler::continueWithoutPrimary(Limit limit) {
  bool lacksMemory =
      limit == Limit::Memory && (!isInHeadStart || isSystemLarge() || task.maxStatesOfPrimary != 0 || task.programs);
  if (!lacksMemory && !(limit == Limit::States && primary->handlesInfiniteStates() && internalError.empty()))
    return;
  isPrimaryUnlikelyToFinish = true;
  auto isShortEnough = [&] {
    // Count the primary engine's work only up to what its allowed states could cost, which leaves out compiling and
    // planning.
    double searched = std::min(double(primaryWork), double(budget.stateLimit()) * tuning::MaxPrimaryWorkPerState);
    Work least = hasSuitableSecondary() ? schedule.lastResortThreshold : task.programs ? schedule.breakEvenWork : 0;
    return !lacksMemory || budget.stateLimit() == UINT64_MAX || workAfterNextRound() <= least ||
           double(workAfterNextRound()) <= searched * maxSecondaryWorkRatio();
  };
  if (lacksMemory || isInHeadStart) {
    stopAllSecondaries();
    log.write([] { return "the others begin again, with all the memory"; });
    addToSchedule(1);
  }
  while (budget.exceeded() == Limit::None && isShortEnough() && runRound())
    ;
}

/// Adds the progress of each engine to the primary engine's undecided finding.
void EngineScheduler::explainUnknown(Finding &finding) const {
  finding.engineProgress = progressOfEngines();
  auto *evidence = std::get_if<ProgramEvidence>(&finding.result);
  if (!evidence || !primary->handlesInfiniteStates())
    return;
  for (const EngineProgress &attempt : std::exchange(finding.engineProgress, {}))
    evidence->notes.push_back(attempt.engine + ": " + attempt.progress);
  if (evidence->unconfirmed)
    return;
  if (Limit limit = budget.exceeded(); limit != Limit::None && finding.limit == Limit::States) {
    finding.limit = limit;
    evidence->reason = budget.describe(limit);
  }
  if (unconfirmedVerdict)
    markUnconfirmed(*evidence, unconfirmedVerdict->verdict,
                    unconfirmedVerdict->missingEvidence +
                        (unconfirmedVerdict->verdict == Verdict::Violated ? ": " + evidence->reason : ""));
}

/// Runs the engines until one has decided at least a part of the task, or all have stopped.
Expected<Finding> EngineScheduler::runUntilFirstDecision() {
  totalRoundWork = primaryWork = 0;
  primaryProgress = {};
  isInHeadStart = true;
  winner.reset();
  Budget own;
  setUpPrimaryBudget(own, budget, task);
  own.onWork = [this](Work work) { return onPrimaryWork(work); };
  own.onProgress = [this](const SearchProgress &progress) {
    primaryProgress = progress;
    showProgress();
  };
  log.write([&] { return primary->displayName().str() + " begins, for " + describeAim(task); });
  Task hosted = task;
  hosted.scheduling.onSymmetry = [this](double states) { symmetryFactor = states; };
  if (!task.isSecondaryEngine())
    hosted.scheduling.shorteningBudget = &budget;
  if (primary->needsWorkerProcess() && hasWorkers())
    hosted.scheduling.startWorker = Worker::start; // Forking is safe, since no other engine runs at the same time.
  Expected<Finding> attempt = primary->runIfSupported(hosted, own);
  if (!attempt) {
    stopAllSecondaries();
    return attempt;
  }
  Finding finding = std::move(*attempt);
  totalWork += primaryWork;
  log.write([&] {
    return formatv("{0} ends after {1}: {2}", primary->displayName(), describeWork(double(primaryWork)),
                   describeOutcome(finding))
        .str();
  });
  if (const auto *search = std::get_if<SafetySearch>(&finding.result))
    primaryProgress = {search->statistics.states, search->statistics.transitions, search->statistics.depth};
  statesAtMemoryLimit = statesAtMemoryLimitOf(finding, primaryProgress, task, budget);
  if (!winner)
    continueWithoutPrimary(finding.limit);
  totalWork += totalRoundWork;
  if (!winner && finding.limit != Limit::None && (!secondaries.empty() || task.programs))
    explainUnknown(finding);
  stopAllSecondaries();
  if (!internalError.empty())
    return make_error<InternalError>(internalError);
  return finding;
}

/// Removes from the task's aim the faults (ERROR, deadlock) that a finding has decided. Returns true if none remains.
bool EngineScheduler::removeDecidedAims(Finding &finding, const SafetyAim &asked) {
  SafetyAim &aim = task.safetyAim();
  SafetyAim open = remainingAim(finding, asked, aim);
  if (!open.wantError && !open.wantDeadlock) {
    finding.limit = Limit::None;
    return true;
  }
  if (open.wantError != aim.wantError || open.wantDeadlock != aim.wantDeadlock)
    earlierFinding = finding;
  aim = std::move(open);
  return false;
}

Finding EngineScheduler::finalizeFinding(Finding finding) const {
  finding.cost.work = totalWork;
  finding.cost.statesAtMemoryLimit = statesAtMemoryLimit;
  if (!earlierFinding)
    return finding;
  bool wasAboutDeadlock = !task.safetyAim().wantDeadlock;
  finding.earlierSearch = {std::make_shared<const Finding>(*earlierFinding), wasAboutDeadlock};
  auto fault = wasAboutDeadlock ? &SafetySearch::deadlock : &SafetySearch::error;
  std::get<SafetySearch>(finding.result).*fault = std::get<SafetySearch>(earlierFinding->result).*fault;
  return finding;
}

Expected<Finding> EngineScheduler::run() {
  if (wantsErrorAndDeadlock(task) &&
      any_of(task.network->components, [](const Component &c) { return c.lts->hasError(); }))
    primaryRestart = PrimaryRestart::WhenSystemIsLarge;
  for (;;) {
    Expected<Finding> attempt = runUntilFirstDecision();
    if (!attempt)
      return attempt;
    Finding own = std::move(*attempt);
    if (own.limit == Limit::None)
      return finalizeFinding(std::move(own));
    if (winner && !shortenAndReplayTraces(*winner, task, budget))
      return winner->engine->replayError();
    if (!wantsErrorAndDeadlock(task))
      return finalizeFinding(winner ? *winner : uncertifiedProof ? *uncertifiedProof : own);
    // Prefer what the direct search has found, since its runs are shortest.
    if (removeDecidedAims(own, task.safetyAim()))
      return finalizeFinding(std::move(own));
    if (winner && removeDecidedAims(*winner, winnersAim))
      return finalizeFinding(std::move(*winner));
    if (std::exchange(primaryRestart, PrimaryRestart::NotNeeded) != PrimaryRestart::InProgress && !winner)
      return finalizeFinding(std::move(own));
    log.write([&] { return "all begin again, for " + describeAim(task); });
  }
}

/// Runs only the engine that the user named. Unlike in the schedule, the engine is also asked to count the unreduced
/// states.
Expected<Finding> runAlone(const Engine &engine, Task task, const Budget &budget) {
  task.scheduling.role = Scheduling::Role::ChosenByCaller;
  Work spent = 0;
  SearchProgress last;
  Budget own;
  setUpPrimaryBudget(own, budget, task);
  own.onWork = [&](Work work) {
    spent += work;
    return true;
  };
  own.onProgress = [&](const SearchProgress &now) {
    last = now;
    budget.progress(now);
  };
  Expected<Finding> finding = engine.runIfSupported(task, own);
  if (!finding)
    return finding;
  finding->cost.work = spent;
  finding->cost.statesAtMemoryLimit = statesAtMemoryLimitOf(*finding, last, task, budget);
  // The result of a network search already has its state counts, so add only a textual progress report.
  std::string progress = task.programs ? describeProgress(last) : last.text;
  if (finding->limit != Limit::None && !progress.empty() && finding->reason.empty())
    finding->engineProgress = {{engine.name.str(), progress}};
  if (finding->needsShortening && !shortenAndReplayTraces(*finding, task, budget))
    return engine.replayError();
  return finding;
}

/// Returns an undecided finding with the result type that the task expects.
Finding undecidedFinding(const Task &task, const Engine &engine, std::string reason) {
  Finding finding{.result = {}, .limit = Limit::States, .engine = &engine, .reason = std::move(reason)};
  if (task.programs)
    finding.result.emplace<ProgramEvidence>().reason = finding.reason;
  else if (std::holds_alternative<SafetyAim>(task.aim))
    finding.result.emplace<SafetySearch>().limit = finding.limit;
  else if (std::holds_alternative<FormulaAim>(task.aim))
    finding.result.emplace<AcceptanceSearch>().limit = finding.limit;
  else {
    auto &search = finding.result.emplace<ProgressSearch>();
    search.limit = finding.limit;
    search.violations.resize(std::get<ProgressAim>(task.aim).size());
  }
  return finding;
}

/// Turns an InternalError into a finding with the verdict Unknown. Other errors are passed on.
Expected<Finding> internalErrorToUnknown(Expected<Finding> attempt, const Task &task, const Engine &engine) {
  if (!attempt.errorIsA<InternalError>())
    return attempt;
  return undecidedFinding(task, engine, toString(attempt.takeError()));
}

/// Runs the schedule. The primary engine is the first one without a TurnPolicy that takes the task. For each form of
/// system, the last such engine takes every task, unless the task uses a feature that it does not support.
Finding runSchedule(const Task &task, const Engine *failed, const Budget &budget, const ScheduleLog &log) {
  for (const Engine &host : task.engines->engines()) {
    if (is_contained(map_range(task.engines->schedule().turnPolicies, std::mem_fn(&TurnPolicy::engine)), &host))
      continue;
    if (std::string obstacle = host.whyUnsupported(task, /*isInSchedule=*/true); !obstacle.empty()) {
      // Log only the refusals of engines for programs. It is no news that an engine needs a different form of system.
      if (task.programs && host.input == Engine::Input::Programs)
        log.write([&] { return formatv("{0} does not begin: {1}", host.displayName(), obstacle).str(); });
      continue;
    }
    Expected<Finding> finding =
        internalErrorToUnknown(EngineScheduler(task, host, failed, budget, log).run(), task, host);
    if (finding)
      return std::move(*finding);
    std::string obstacle = toString(finding.takeError());
    log.write([&] { return formatv("{0} gives up: {1}", host.displayName(), obstacle).str(); });
  }
  return undecidedFinding(task, task.engines->direct(),
                          "no method handles " + featuresOf(task, Engine::Input::Programs).describe());
}

/// Runs the named engine, and falls back to the schedule if that engine declines the task.
Finding runNamedEngine(const Task &task, const Engine &method, const Budget &budget, const ScheduleLog &log) {
  log.write([&] { return method.displayName().str() + " runs alone, because it was asked for"; });
  Expected<Finding> attempt = internalErrorToUnknown(runAlone(method, task, budget), task, method);
  if (attempt)
    return std::move(*attempt);
  std::string refusal = method.refusalMessage(attempt.takeError());
  log.write([&] { return refusal; });
  Finding finding = runSchedule(task, &method, budget, log);
  finding.notes.push_back(std::move(refusal));
  return finding;
}

} // namespace

Finding decide(const Task &given, const EngineTable &table, const Budget &budget, const Engine *method) {
  Task task = given;
  task.engines = &table;
  ScheduleLog log(task);
  bool isScheduled = !method || (task.programs && method->input == Engine::Input::Programs);
  Finding finding = isScheduled ? runSchedule(task, nullptr, budget, log) : runNamedEngine(task, *method, budget, log);
  log.write([&] {
    return formatv("{0} answers after {1} of work in all: {2}", finding.engine->displayName(),
                   describeWork(double(finding.cost.work)), describeOutcome(finding))
        .str();
  });
  return finding;
}

} // namespace tenon
