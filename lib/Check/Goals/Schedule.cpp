//===- Schedule.cpp - Scheduling the engines in turns ---------------------===//

#include "EngineRun.h"
#include "ScheduleLog.h"

#include "tenon/Check/Goals/Engine.h"
#include "tenon/Core/Program/SystemTraits.h"
#include "tenon/Core/Search/Walk.h"
#include "tenon/Lower/Lower.h"
#include "tenon/Support/Host/SystemLimits.h"
#include "tenon/Support/Host/Worker.h"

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
std::string describeTurn(const EngineRun &contestant, double share) {
  std::string ending = describeProgress(contestant.progress);
  if (!contestant.hasEnded())
    ending = ending.empty() ? "goes on" : "goes on, with " + ending;
  else if (contestant.finding)
    ending = "ends: " + describeOutcome(*contestant.finding);
  else
    ending = "gives up: " + contestant.obstacle + contestant.internalError;
  return formatv("  {0} gets {1}, has used {2} in all ({4:f3} s), and {3}", contestant.turn.engine->title(),
                 describeWork(share), describeWork(double(contestant.workSpent())), ending, contestant.seconds);
}

/// Shortens the traces of a finding. Returns false if one of them does not replay on the network.
bool polish(Finding &finding, const Task &task, const Budget &budget) {
  auto *search = std::get_if<SafetySearch>(&finding.found);
  const Network *network = finding.input.network ? finding.input.network.get() : task.network;
  if (!search || !network)
    return true;
  for (std::optional<SafetySearch::Finding> *fault : {&search->error, &search->deadlock})
    if (*fault)
      *fault = shortenTrace(*network, **fault, budget);
  return (!search->error || canReplayTo(*network, search->error->trace, ReplayOutcome::Error)) &&
         (!search->deadlock || canReplayTo(*network, search->deadlock->trace, ReplayOutcome::Deadlock));
}

/// Returns the aim `wanted` without the faults (ERROR, deadlock) that the finding has decided. `asked` is the aim of the search that
/// produced the finding.
SafetyAim openAfter(const Finding &finding, const SafetyAim &asked, SafetyAim wanted) {
  const auto &search = std::get<SafetySearch>(finding.found);
  bool isComplete = finding.limit == Limit::None, isOver = wanted.stopAtFirst && (search.error || search.deadlock);
  wanted.wantError &= !isOver && !search.error && !(isComplete && asked.wantError);
  wanted.wantDeadlock &= !isOver && !search.deadlock && !(isComplete && asked.wantDeadlock);
  return wanted;
}

bool wantsBoth(const Task &task) {
  const auto *aim = std::get_if<SafetyAim>(&task.aim);
  return task.network && aim && aim->wantError && aim->wantDeadlock;
}

/// Whether a finding settles its task, or a part of it.
bool isDecisive(const Finding &finding) {
  return finding.limit == Limit::None ||
         (std::holds_alternative<SafetySearch>(finding.found) && finding.verdict() == Verdict::Violated);
}

/// Sets up the budget of the primary engine, which runs first.
void inheritAsHost(Budget &own, const Budget &budget, const Task &task) {
  own.inherit(budget);
  own.onProofProgress = budget.onProofProgress;
  if (task.maxStatesOfPrimary != 0)
    own.setMaxStates(std::min(task.maxStatesOfPrimary, budget.stateLimit()));
}

/// Returns Finding::Cost::statesAtMemoryLimit for the primary engine. Reaching the user's limit on states does not count as running
/// out of memory.
uint64_t statesInMemoryOf(const Finding &finding, const SearchProgress &last, const Task &task, const Budget &budget) {
  bool isAtLimit =
      task.maxStatesOfPrimary == 0 && budget.stateLimit() != UINT64_MAX && lastShortage() == Shortage::States;
  return finding.limit == Limit::Memory && last.text.empty() && !isAtLimit ? last.states : 0;
}

/// Runs the schedule of the method `auto` for one task. The *primary* engine, usually the direct search, runs in the calling thread.
/// At intervals it waits in Budget::spend() for a round, in which each *secondary* engine gets one turn.
class Tournament {
public:
  /// `failed` is an engine that has already tried the task, and so gets no turn. It may be null.
  Tournament(Task given, const Engine &first, const Engine *failed, const Budget &limits, const ScheduleLog &taskLog)
      : task(std::move(given)), schedule(task.engines->schedule()), budget(limits), log(taskLog), host(&first),
        excluded(failed), termCount(task.programs ? task.programs->terms->size() : 0) {
    turnSync.onProgress = [this] { showProgress(); };
  }

  /// Runs the schedule. Fails if the primary engine turns out to be inapplicable, or if any engine has an InternalError.
  Expected<Finding> run();

private:
  static constexpr double WorkOfState = 100;
  static constexpr double SpareMemory = 0.5;

  Expected<Finding> contest();
  bool settles(Finding &finding, const SafetyAim &asked);
  Finding conclude(Finding finding) const;
  bool hostMayGoOn(Work work);
  bool isLarge() const;
  Work nextClock() const { return clock + std::max(schedule.firstRound, clock / 4); }
  double workOfStates(double count) const;
  double need() const;
  bool isLastResort(const Turn &turn) const {
    return turn.suitsTask && !host->handlesInfiniteStates() && !turn.suitsTask(task);
  }
  bool isWaiting(const Turn &turn) const { return !isHopeless && isLastResort(turn); }
  bool hasSuitedRival() const {
    return any_of(turns, [this](const Turn &turn) { return turn.suitsTask && !isLastResort(turn); });
  }
  bool awaitsHandover(const EngineRun &contestant) const;
  void handOver();
  void goOnWithoutHost(Limit limit);
  void explainUnknown(Finding &finding) const;
  std::string obstacleOf(const Turn &turn, const Task &own) const;
  double lead() const;
  bool isRoundDue() const;
  void enter(double memoryShare);
  void enter(const Turn &turn, Task own);
  void lowerParts();
  double weightOf(const EngineRun &contestant) const;
  void logRound(Work round) const;
  void takeNews(const EngineRun &contestant);
  bool isWorthWaitingFor(const EngineRun &contestant) const;
  bool playRound();
  bool mayWin(const EngineRun &contestant) const;
  void dismissAll();
  std::vector<Attempt> attempts() const;
  void showProgress() const;

  Task task;
  const Schedule &schedule;
  const Budget &budget;
  const ScheduleLog &log;
  const Engine *host, *excluded;
  /// The factor by which symmetry reduction is expected to shrink the state space (Scheduling::onSymmetry).
  double mergedStates = 1;
  /// The number of terms in the programs' TermContext before the search. Secondary engines see only these terms, because those that the
  /// primary engine creates later depend on thread timing.
  size_t termCount;
  std::shared_ptr<const Network> parts;
  Work loweringWork = schedule.firstRound; ///< The work limit of the next attempt to build `loweredNetwork`.
  double contestantsMemory = 0;
  SearchProgress hostProgress;
  Work hostWork = 0, totalWork = 0;
  uint64_t statesInMemory = 0;
  const std::vector<Turn> &turns = schedule.turns;
  Work clock = 0;       ///< The total work of all rounds since the engines last started.
  double reachable = 0; ///< A lower bound on the number of states of the system.
  bool isOpening = true, isHopeless = false;
  /// Whether the primary engine has to be stopped and restarted. A direct search for both ERROR and deadlock reports neither until it
  /// ends. So it is stopped once to report what it has found, when the system turns out to be large and a restart is still cheap.
  enum class Halt { Needless, Due, Now } halt = Halt::Needless;
  std::optional<Finding> winner, uncertified, earlierFinding;
  /// A verdict that a secondary engine has found, but without its run or certificate.
  std::optional<Unconfirmed> unconfirmed;
  SmallVector<const Engine *> handedOver;
  SafetyAim winnersAim;
  std::string internalError; ///< The InternalError of a secondary engine, which stops all engines.
  detail::TurnSync turnSync;
  std::list<EngineRun> contestants;
};

std::vector<Attempt> Tournament::attempts() const {
  std::vector<Attempt> all{{host->title().str(), describeProgress(hostProgress)}};
  for (const EngineRun &contestant : contestants)
    all.push_back({contestant.turn.engine->title().str(), describeProgress(contestant.progress)});
  erase_if(all, [](const Attempt &attempt) { return attempt.progress.empty(); });
  return all;
}

void Tournament::showProgress() const {
  if (!budget.onProgress)
    return;
  SearchProgress progress = hostProgress;
  if (!contestants.empty())
    progress.text = join(map_range(attempts(), [](const Attempt &a) { return a.engine + ": " + a.progress; }), "\n");
  budget.progress(progress);
}

void Tournament::enter(double memoryShare) {
  contestantsMemory = memoryShare;
  handedOver.clear();
  for (const Turn &turn : turns)
    enter(turn, task);
}

std::string Tournament::obstacleOf(const Turn &turn, const Task &own) const {
  const Engine &engine = *turn.engine;
  if (&engine == excluded)
    return "it has tried already";
  if (engine.title() == host->title())
    return "it runs already";
  if (host->handlesInfiniteStates() && (task.maxStates != 0 || task.maxSets != 0))
    return "only a short look is wanted";
  // Allow random walks on programs with threads. Walks need no bounds on the data, and find faults that are too deep for a search or a
  // solver.
  bool walksThreads = turn.onlyRefutes && own.programs && hasThreads(*own.programs);
  if (host->handlesInfiniteStates() && engine.input != Engine::Input::Programs && !walksThreads)
    return "the data is too large for it";
  return engine.whyUnsupported(own, /*isInSchedule=*/true);
}

void Tournament::enter(const Turn &turn, Task own) {
  own.maxStates = own.maxStatesOfPrimary = 0;
  own.jobs = 1;
  own.scheduling.role = Scheduling::Role::Secondary;
  own.scheduling.shorteningBudget = own.lowering ? &own.lowering->theBudget() : nullptr;
  auto *aim = std::get_if<SafetyAim>(&own.aim);
  bool ignoresMonitor = own.programs && aim && aim->wantError && aim->wantDeadlock;
  if (ignoresMonitor)
    aim->wantError = false;
  if (parts && turn.engine->needsComponentLts()) {
    own.network = parts.get();
    own.programs = nullptr;
  }
  // An engine that cannot look for ERROR and deadlock together may still look for ERROR.
  if (wantsBoth(own) && !turn.engine->obstacleInSchedule(own).empty())
    aim->wantDeadlock = false;
  std::string obstacle = obstacleOf(turn, own);
  log.write([&] {
    return turn.engine->title().str() + (!obstacle.empty() ? " gets no turn: " + obstacle
                                         : isWaiting(turn) ? " waits until the search looks hopeless"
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
  EngineRun &contestant = contestants.emplace_back(turn, std::move(own), budget, contestantsMemory, turnSync);
  contestant.input = {programs ? nullptr : parts, programs};
  // Create the engine's own TermContext at its first turn, since many engines never get one.
  if (programs)
    contestant.prepare = [programs, count = termCount] {
      programs->terms = std::make_shared<TermContext>(programs->terms, count);
    };
}

/// Tries to lower the components to LTSs, spending about a third as much work as the scheduling rounds have had. Call this only
/// between rounds, because lowering changes the label table.
void Tournament::lowerParts() {
  constexpr unsigned Growth = 4;
  if (!task.lowerParts || parts || clock < 2 * loweringWork || Growth * loweringWork > schedule.lastResortWork)
    return;
  std::optional<Network> network = task.lowerParts(loweringWork);
  log.write([&] {
    return formatv("the components are {0}lowered within {1}", network ? "" : "not ",
                   describeWork(double(loweringWork)))
        .str();
  });
  clock += std::exchange(loweringWork, Growth * loweringWork);
  if (!network)
    return;
  parts = std::make_shared<const Network>(std::move(*network));
  for (const Turn &turn : turns)
    if (turn.engine->needsComponentLts())
      enter(turn, task);
}

bool Tournament::awaitsHandover(const EngineRun &contestant) const {
  return any_of(contestants, [&](const EngineRun &other) {
    return other.turn.engine == contestant.turn.follows && !other.hasEnded() &&
           other.workAllowed() < schedule.handoverWaitWork;
  });
}

/// Restarts each engine whose TurnPolicy::predecessor has ended, and passes it the predecessor's result. If a violation is known,
/// removes the dependent engines instead, since they can only prove. Runs between rounds.
void Tournament::handOver() {
  bool isRefuted = unconfirmed && unconfirmed->verdict == Verdict::Violated;
  std::list<EngineRun> leaving;
  auto dismissIf = [&](function_ref<bool(const EngineRun &)> isMeant) {
    for (auto next = contestants.begin(); next != contestants.end();)
      if (auto one = next++; isMeant(*one))
        leaving.splice(leaving.end(), contestants, one);
  };
  if (isRefuted)
    return dismissIf([](const EngineRun &one) { return one.turn.follows && !one.hasEnded(); });
  for (const EngineRun &ended : contestants) {
    if (!ended.hasEnded() || is_contained(handedOver, ended.turn.engine))
      continue;
    handedOver.push_back(ended.turn.engine);
    dismissIf([&](const EngineRun &one) { return one.turn.follows == ended.turn.engine; });
    for (const Turn &turn : turns)
      if (turn.follows == ended.turn.engine && ended.finding) {
        Task own = task;
        own.scheduling.handover = ended.finding->handover;
        enter(turn, std::move(own));
      }
  }
}

void Tournament::dismissAll() {
  // Empty the list before destroying the engines, since they may still report progress, which reads the list.
  std::list<EngineRun> leaving;
  std::lock_guard lock(turnSync.mutex);
  leaving.swap(contestants);
}

/// Estimates the direct search's work for this many states. The measured cost per state is used only for safety,
/// because in a liveness search it depends on the number of jobs.
double Tournament::workOfStates(double count) const {
  bool isKnown = std::holds_alternative<SafetyAim>(task.aim) && hostProgress.states != 0;
  return count * std::max(WorkOfState, isKnown ? double(hostWork) / double(hostProgress.states) : 0);
}

/// Whether the system is known to be large. For programs the work counts too, since few states can have very many
/// transitions.
bool Tournament::isLarge() const {
  return std::max(reachable, double(hostProgress.states)) > double(schedule.smallSystemStates) ||
         (task.programs &&
          hostWork > (host->handlesInfiniteStates() ? schedule.headStartWork : schedule.breakEvenWork));
}

/// Returns a lower bound on the total work that the primary engine needs.
double Tournament::need() const {
  double known = workOfStates(task.programs ? reachable / std::max(schedule.reductionFactor, mergedStates) : reachable);
  if (task.maxStates != 0)
    known = std::min(known, double(task.maxStates) * WorkOfState * schedule.maxWorkRatio);
  return std::max(double(hostWork), known);
}

/// Returns the maximum ratio of the other engines' work to that of the direct search.
double Tournament::lead() const {
  if (!task.programs || hasSuitedRival())
    return schedule.maxWorkRatio;
  return std::min<double>(schedule.maxWorkRatio,
                          std::max(schedule.initialShare, need() / double(2 * schedule.lastResortWork)));
}

bool Tournament::isRoundDue() const {
  if (host->handlesInfiniteStates()) {
    double shares = 0;
    for (const EngineRun &contestant : contestants)
      shares += weightOf(contestant);
    return double(nextClock()) <= double(hostWork) * shares;
  }
  double needed = need();
  double allowed = std::sqrt(needed * std::sqrt(needed * double(schedule.breakEvenWork)));
  return double(nextClock()) <= std::min(allowed, double(hostWork) * lead());
}

/// Whether an engine's finding can end the schedule. A proof that lacks a required certificate cannot, since certifying it state by
/// state would take longer than letting the direct search finish.
bool Tournament::mayWin(const EngineRun &contestant) const {
  const std::optional<Finding> &finding = contestant.finding;
  if (winner || !finding || !isDecisive(*finding))
    return false;
  const Claim *claim = finding->claim();
  return task.certification != Certification::Required || finding->certificate || (claim && claim->certified) ||
         finding->verdict() != Verdict::Holds;
}

/// Returns an engine's relative share of the next round. The engine that has covered the most states gets a double
/// share, if it is ahead of the direct search.
double Tournament::weightOf(const EngineRun &contestant) const {
  if (contestant.hasEnded() || isWaiting(contestant.turn) || awaitsHandover(contestant))
    return 0;
  double fading = std::sqrt(std::min(1.0, double(schedule.breakEvenWork) / double(clock)));
  if (host->handlesInfiniteStates())
    return contestant.turn.onlyRefutes ? fading : 1;
  // Random walks of programs learn from earlier walks, so they keep their full share if the direct search is unlikely to finish.
  if (contestant.turn.onlyRefutes)
    return task.programs && isHopeless ? 1 : fading;
  // There are several last-resort engines, so give each at most a third of a share.
  if (isLastResort(contestant.turn))
    return std::sqrt(std::min(1.0, double(schedule.breakEvenWork) / double(contestant.workAllowed() + 1))) / 3;
  bool leads = contestant.progress.reachable == reachable && workOfStates(reachable) > double(hostWork);
  return leads ? 2 : 1;
}

void Tournament::logRound(Work round) const {
  log.write([&] {
    return formatv("round of {0}; {1} has used {2} for {3} states, and needs at least {4}{5}",
                   describeWork(double(round)), host->title(), describeWork(double(hostWork)), hostProgress.states,
                   describeWork(need()), isHopeless ? ", which looks hopeless" : "")
        .str();
  });
}

/// Records what an engine has found in a turn that did not decide the task: a state count, an internal error, an uncertified proof
/// or an unconfirmed verdict.
void Tournament::takeNews(const EngineRun &contestant) {
  reachable = std::max(reachable, contestant.progress.reachable);
  if (internalError.empty())
    internalError = contestant.internalError;
  if (contestant.finding && isDecisive(*contestant.finding) && !winner && !uncertified && !wantsBoth(task)) {
    uncertified = contestant.finding;
    log.write([&] {
      return "the proof of " + contestant.turn.engine->title().str() + " has no certificate, so the others go on";
    });
  }
  if (const Claim *claim = contestant.finding ? contestant.finding->claim() : nullptr; claim && claim->unconfirmed)
    unconfirmed = claim->unconfirmed;
}

/// Whether an engine may still prove the task. A last-resort engine may never end, so it counts only until it has had
/// as much work as the primary engine.
bool Tournament::isWorthWaitingFor(const EngineRun &contestant) const {
  if (contestant.hasEnded() || contestant.turn.onlyRefutes)
    return false;
  return !isLastResort(contestant.turn) ||
         (!awaitsHandover(contestant) && contestant.workAllowed() < std::max(hostWork, schedule.breakEvenWork));
}

/// Gives each secondary engine one turn. Returns true if the task is undecided and some engine could still prove it.
bool Tournament::playRound() {
  lowerParts();
  isHopeless |= need() > double(schedule.lastResortWork);
  Work round = nextClock() - clock;
  clock += round;
  logRound(round);
  std::unique_lock lock(turnSync.mutex);
  std::vector<double> weights;
  for (const EngineRun &contestant : contestants)
    weights.push_back(weightOf(contestant));
  double unit = double(round) / std::max(1.0, std::accumulate(weights.begin(), weights.end(), 0.0));
  auto weight = weights.begin();
  auto isRunning = std::mem_fn(&EngineRun::isRunning);
  auto first = contestants.end(); // The first engine that has decided the task.
  for (auto next = contestants.begin();;) {
    first = find_if(contestants, [&](const EngineRun &contestant) { return mayWin(contestant); });
    if (first == contestants.end() && next != first && std::cmp_less(count_if(contestants, isRunning), task.jobs)) {
      next->resume(static_cast<Work>(unit * *weight++), lock);
      ++next;
    } else if (std::any_of(contestants.begin(), first, isRunning)) {
      turnSync.stateChanged.wait(lock);
    } else {
      break;
    }
  }
  // Log no engine after the winner, since those may or may not have had their turn.
  for (auto [contestant, share] :
       zip(make_range(contestants.begin(), first == contestants.end() ? first : std::next(first)), weights))
    if (share != 0)
      log.write([&one = contestant, work = unit * share] { return describeTurn(one, work); });
  for (EngineRun &contestant : make_range(contestants.begin(), first))
    takeNews(contestant);
  if (first == contestants.end()) {
    lock.unlock();
    handOver();
    budget.pauseAfter(round);
    return internalError.empty() &&
           any_of(contestants, [this](const EngineRun &one) { return isWorthWaitingFor(one); });
  }
  reachable = std::max(reachable, first->progress.reachable);
  winner = std::exchange(first->finding, std::nullopt);
  log.write([&] {
    return winner->engine->title().str() + (isLarge() ? " wins" : " wins if the system turns out to be large");
  });
  if (const auto *aim = std::get_if<SafetyAim>(&first->task.aim))
    winnersAim = *aim;
  // Remove the winner and all later engines. They may be in the middle of a turn, so continuing them would not be
  // deterministic.
  std::list<EngineRun> leaving;
  leaving.splice(leaving.end(), contestants, first, contestants.end());
  lock.unlock();
  return false;
}

bool Tournament::hostMayGoOn(Work work) {
  hostWork += work;
  if (halt == Halt::Due && isLarge()) {
    halt = Halt::Now;
    log.write([] { return "the system is large, so the search stops to hand over a fault that it may have found"; });
    return false;
  }
  // Give the secondary engines no turns during the primary engine's head start, or while it reports progress as text instead of state
  // counts. Text means that it is planning its search or improving its answer.
  if ((isOpening && !isLarge() && hostWork <= schedule.headStartWork) ||
      (!hostProgress.text.empty() && !host->handlesInfiniteStates()))
    return true;
  if (std::exchange(isOpening, false)) {
    log.write([&] {
      return formatv("the opening is over after {0} and {1} states", describeWork(double(hostWork)),
                     hostProgress.states)
          .str();
    });
    enter(SpareMemory);
  }
  // Accept a secondary engine's verdict only once the system is known to be large, so that the direct search answers small systems.
  auto isOver = [this] { return (winner && isLarge()) || !internalError.empty(); };
  while (!isOver() && !contestants.empty() && isRoundDue() && budget.exceeded() == Limit::None)
    playRound();
  return !isOver();
}

/// Continues the secondary engines after the primary engine has reached a limit, and lets them use the memory that it has freed. A
/// user's limit on states is meant to keep the check short. With such a limit, the secondary engines get only the work that they
/// would have had alongside the primary engine, or enough for an easy proof about data.
void Tournament::goOnWithoutHost(Limit limit) {
  bool lacksMemory =
      limit == Limit::Memory && (!isOpening || isLarge() || task.maxStatesOfPrimary != 0 || task.programs);
  if (!lacksMemory && !(limit == Limit::States && host->handlesInfiniteStates() && internalError.empty()))
    return;
  isHopeless = true;
  auto isShortEnough = [&] {
    // Count the primary engine's work only up to what its allowed states could cost, which leaves out compiling and planning.
    constexpr double WorkOfSlowState = 20'000;
    double searched = std::min(double(hostWork), double(budget.stateLimit()) * WorkOfSlowState);
    Work least = hasSuitedRival() ? schedule.lastResortWork : task.programs ? schedule.breakEvenWork : 0;
    return !lacksMemory || budget.stateLimit() == UINT64_MAX || nextClock() <= least ||
           double(nextClock()) <= searched * lead();
  };
  if (lacksMemory || isOpening) {
    dismissAll();
    log.write([] { return "the others begin again, with all the memory"; });
    enter(1);
  }
  while (budget.exceeded() == Limit::None && isShortEnough() && playRound())
    ;
}

/// Adds the progress of each engine to the primary engine's undecided finding.
void Tournament::explainUnknown(Finding &finding) const {
  finding.attempts = attempts();
  auto *evidence = std::get_if<ProgramEvidence>(&finding.found);
  if (!evidence || !host->handlesInfiniteStates())
    return;
  for (const Attempt &attempt : std::exchange(finding.attempts, {}))
    evidence->notes.push_back(attempt.engine + ": " + attempt.progress);
  if (evidence->unconfirmed)
    return;
  if (Limit limit = budget.exceeded(); limit != Limit::None && finding.limit == Limit::States) {
    finding.limit = limit;
    evidence->reason = budget.describe(limit);
  }
  if (unconfirmed)
    markUnconfirmed(*evidence, unconfirmed->verdict,
                    unconfirmed->missingEvidence +
                        (unconfirmed->verdict == Verdict::Violated ? ": " + evidence->reason : ""));
}

/// Runs the engines until one has decided at least a part of the task, or all have stopped.
Expected<Finding> Tournament::contest() {
  clock = hostWork = 0;
  hostProgress = {};
  isOpening = true;
  winner.reset();
  Budget own;
  inheritAsHost(own, budget, task);
  own.onWork = [this](Work work) { return hostMayGoOn(work); };
  own.onProgress = [this](const SearchProgress &progress) {
    hostProgress = progress;
    showProgress();
  };
  log.write([&] { return host->title().str() + " begins, for " + describeAim(task); });
  Task hosted = task;
  hosted.scheduling.onSymmetry = [this](double states) { mergedStates = states; };
  if (!task.runsBesideOthers())
    hosted.scheduling.shorteningBudget = &budget;
  if (host->needsProcess() && hasWorkers())
    hosted.scheduling.startWorker = Worker::start; // Forking is safe, since no other engine runs at the same time.
  Expected<Finding> attempt = host->attempt(hosted, own);
  if (!attempt) {
    dismissAll();
    return attempt;
  }
  Finding finding = std::move(*attempt);
  totalWork += hostWork;
  log.write([&] {
    return formatv("{0} ends after {1}: {2}", host->title(), describeWork(double(hostWork)), describeOutcome(finding))
        .str();
  });
  if (const auto *search = std::get_if<SafetySearch>(&finding.found))
    hostProgress = {search->statistics.states, search->statistics.transitions, search->statistics.depth};
  statesInMemory = statesInMemoryOf(finding, hostProgress, task, budget);
  if (!winner)
    goOnWithoutHost(finding.limit);
  totalWork += clock;
  if (!winner && finding.limit != Limit::None && (!contestants.empty() || task.programs))
    explainUnknown(finding);
  dismissAll();
  if (!internalError.empty())
    return make_error<InternalError>(internalError);
  return finding;
}

/// Removes from the task's aim the faults (ERROR, deadlock) that a finding has decided. Returns true if none remains.
bool Tournament::settles(Finding &finding, const SafetyAim &asked) {
  SafetyAim &aim = task.safety();
  SafetyAim open = openAfter(finding, asked, aim);
  if (!open.wantError && !open.wantDeadlock) {
    finding.limit = Limit::None;
    return true;
  }
  if (open.wantError != aim.wantError || open.wantDeadlock != aim.wantDeadlock)
    earlierFinding = finding;
  aim = std::move(open);
  return false;
}

Finding Tournament::conclude(Finding finding) const {
  finding.cost.work = totalWork;
  finding.cost.statesInMemory = statesInMemory;
  if (!earlierFinding)
    return finding;
  bool wasAboutDeadlock = !task.safety().wantDeadlock;
  finding.earlier = {std::make_shared<const Finding>(*earlierFinding), wasAboutDeadlock};
  auto fault = wasAboutDeadlock ? &SafetySearch::deadlock : &SafetySearch::error;
  std::get<SafetySearch>(finding.found).*fault = std::get<SafetySearch>(earlierFinding->found).*fault;
  return finding;
}

Expected<Finding> Tournament::run() {
  if (wantsBoth(task) && any_of(task.network->components, [](const Component &c) { return c.lts->hasError(); }))
    halt = Halt::Due;
  for (;;) {
    Expected<Finding> attempt = contest();
    if (!attempt)
      return attempt;
    Finding own = std::move(*attempt);
    if (own.limit == Limit::None)
      return conclude(std::move(own));
    if (winner && !polish(*winner, task, budget))
      return winner->engine->replayError();
    if (!wantsBoth(task))
      return conclude(winner ? *winner : uncertified ? *uncertified : own);
    // Prefer what the direct search has found, since its runs are shortest.
    if (settles(own, task.safety()))
      return conclude(std::move(own));
    if (winner && settles(*winner, winnersAim))
      return conclude(std::move(*winner));
    if (std::exchange(halt, Halt::Needless) != Halt::Now && !winner)
      return conclude(std::move(own));
    log.write([&] { return "all begin again, for " + describeAim(task); });
  }
}

/// Runs only the engine that the user named. Unlike in the schedule, the engine is also asked to count the unreduced states.
Expected<Finding> runAlone(const Engine &engine, Task task, const Budget &budget) {
  task.scheduling.role = Scheduling::Role::Chosen;
  Work spent = 0;
  SearchProgress last;
  Budget own;
  inheritAsHost(own, budget, task);
  own.onWork = [&](Work work) {
    spent += work;
    return true;
  };
  own.onProgress = [&](const SearchProgress &now) {
    last = now;
    budget.progress(now);
  };
  Expected<Finding> finding = engine.attempt(task, own);
  if (!finding)
    return finding;
  finding->cost.work = spent;
  finding->cost.statesInMemory = statesInMemoryOf(*finding, last, task, budget);
  // The result of a network search already has its state counts, so add only a textual progress report.
  std::string progress = task.programs ? describeProgress(last) : last.text;
  if (finding->limit != Limit::None && !progress.empty() && finding->reason.empty())
    finding->attempts = {{engine.name.str(), progress}};
  if (finding->needsShortening && !polish(*finding, task, budget))
    return engine.replayError();
  return finding;
}

/// Returns an undecided finding with the result type that the task expects.
Finding undecidedFinding(const Task &task, const Engine &engine, std::string reason) {
  Finding finding{.found = {}, .limit = Limit::States, .engine = &engine, .reason = std::move(reason)};
  if (task.programs)
    finding.found.emplace<ProgramEvidence>().reason = finding.reason;
  else if (std::holds_alternative<SafetyAim>(task.aim))
    finding.found.emplace<SafetySearch>().limit = finding.limit;
  else if (std::holds_alternative<FormulaAim>(task.aim))
    finding.found.emplace<AcceptanceSearch>().limit = finding.limit;
  else {
    auto &search = finding.found.emplace<ProgressSearch>();
    search.limit = finding.limit;
    search.violations.resize(std::get<ProgressAim>(task.aim).size());
  }
  return finding;
}

/// Turns an InternalError into a finding with the verdict Unknown. Other errors are passed on.
Expected<Finding> unlessMistaken(Expected<Finding> attempt, const Task &task, const Engine &engine) {
  if (!attempt.errorIsA<InternalError>())
    return attempt;
  return undecidedFinding(task, engine, toString(attempt.takeError()));
}

/// Runs the schedule. The primary engine is the first one without a TurnPolicy that takes the task. For each form of system, the last
/// such engine takes every task, unless the task uses a feature that it does not support.
Finding followSchedule(const Task &task, const Engine *failed, const Budget &budget, const ScheduleLog &log) {
  for (const Engine &host : task.engines->engines()) {
    if (is_contained(map_range(task.engines->schedule().turns, std::mem_fn(&Turn::engine)), &host))
      continue;
    if (std::string obstacle = host.whyUnsupported(task, /*isInSchedule=*/true); !obstacle.empty()) {
      // Log only the refusals of engines for programs. It is no news that an engine needs a different form of system.
      if (task.programs && host.input == Engine::Input::Programs)
        log.write([&] { return formatv("{0} does not begin: {1}", host.title(), obstacle).str(); });
      continue;
    }
    Expected<Finding> finding = unlessMistaken(Tournament(task, host, failed, budget, log).run(), task, host);
    if (finding)
      return std::move(*finding);
    std::string obstacle = toString(finding.takeError());
    log.write([&] { return formatv("{0} gives up: {1}", host.title(), obstacle).str(); });
  }
  return undecidedFinding(task, task.engines->direct(),
                          "no method handles " + featuresOf(task, Engine::Input::Programs).describe());
}

/// Runs the named engine, and falls back to the schedule if that engine declines the task.
Finding followMethod(const Task &task, const Engine &method, const Budget &budget, const ScheduleLog &log) {
  log.write([&] { return method.title().str() + " runs alone, because it was asked for"; });
  Expected<Finding> attempt = unlessMistaken(runAlone(method, task, budget), task, method);
  if (attempt)
    return std::move(*attempt);
  std::string refusal = method.refusal(attempt.takeError());
  log.write([&] { return refusal; });
  Finding finding = followSchedule(task, &method, budget, log);
  finding.notes.push_back(std::move(refusal));
  return finding;
}

} // namespace

Finding decide(const Task &given, const EngineTable &table, const Budget &budget, const Engine *method) {
  Task task = given;
  task.engines = &table;
  ScheduleLog log(task);
  bool isScheduled = !method || (task.programs && method->input == Engine::Input::Programs);
  Finding finding = isScheduled ? followSchedule(task, nullptr, budget, log) : followMethod(task, *method, budget, log);
  log.write([&] {
    return formatv("{0} answers after {1} of work in all: {2}", finding.engine->title(),
                   describeWork(double(finding.cost.work)), describeOutcome(finding))
        .str();
  });
  return finding;
}

} // namespace tenon
