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

/// How the turn of a contestant has ended, for the log.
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

/// Shortens the traces of a finding, and says whether they are runs of the network.
bool polish(Finding &finding, const Task &task, const Budget &budget) {
  auto *search = std::get_if<SafetySearch>(&finding.found);
  const Network *network = finding.network ? finding.network.get() : task.network;
  if (!search || !network)
    return true;
  for (std::optional<SafetySearch::Finding> *fault : {&search->error, &search->deadlock})
    if (*fault)
      *fault = shortenTrace(*network, **fault, budget);
  return (!search->error || canReplayTo(*network, search->error->trace, ReplayOutcome::Error)) &&
         (!search->deadlock || canReplayTo(*network, search->deadlock->trace, ReplayOutcome::Deadlock));
}

/// What a finding leaves open of its aim, where ERROR and deadlock are wanted together.
SafetyAim openAfter(const Finding &finding, SafetyAim asked, SafetyAim wanted) {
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

/// Sets up the budget of the engine that begins.
void inheritAsHost(Budget &own, const Budget &budget, const Task &task) {
  own.inherit(budget);
  own.onProofProgress = budget.onProofProgress;
  if (task.maxStatesOfPrimary != 0)
    own.setMaxStates(std::min(task.maxStatesOfPrimary, budget.stateLimit()));
}

/// Returns Finding::statesInMemory for that engine. The user's limit on states does not count as a lack of memory.
uint64_t statesInMemoryOf(const Finding &finding, const SearchProgress &last, const Task &task, const Budget &budget) {
  bool isAtLimit =
      task.maxStatesOfPrimary == 0 && budget.stateLimit() != UINT64_MAX && lastShortage() == Shortage::States;
  return finding.limit == Limit::Memory && last.text.empty() && !isAtLimit ? last.states : 0;
}

/// One run of the schedule. The host, which is the direct search if that applies, runs in the calling thread, and the
/// rounds take place while it waits in Budget::spend().
class Tournament {
public:
  /// `failed` has tried the task already, and gets no turn. It may be null.
  Tournament(Task given, const Engine &first, const Engine *failed, const Budget &limits, const ScheduleLog &taskLog)
      : task(std::move(given)), schedule(task.engines->schedule()), budget(limits), log(taskLog), host(&first),
        excluded(failed), termCount(task.programs ? task.programs->terms->size() : 0) {
    venue.onProgress = [this] { showProgress(); };
  }

  /// It fails if the host meets an obstacle, and with the InternalError of any engine.
  Expected<Finding> run();

private:
  /// The direct search needs at least this much for a state.
  static constexpr double WorkOfState = 100;
  /// While the direct search runs, the others end when the process has this share of the memory.
  static constexpr double SpareMemory = 0.5;

  Expected<Finding> contest();
  bool settles(Finding &finding, SafetyAim asked);
  Finding conclude(Finding finding) const;
  bool hostMayGoOn(Work work);
  bool isLarge() const;
  Work nextClock() const { return clock + std::max(schedule.firstRound, clock / 4); }
  double workOfStates(double count) const;
  double need() const;
  bool isLastResort(const Turn &turn) const { return turn.suits && !host->isOpenEnded() && !turn.suits(task); }
  bool isWaiting(const Turn &turn) const { return !isHopeless && isLastResort(turn); }
  bool hasSuitedRival() const {
    return any_of(turns, [this](const Turn &turn) { return turn.suits && !isLastResort(turn); });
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
  double mergedStates = 1; ///< As in Task::onSymmetry.
  size_t termCount;        ///< Those that the host makes depend on its threads, so the others do not get them.
  std::shared_ptr<const Network> parts;
  Work loweringWork = schedule.firstRound; ///< What the next attempt to get `parts` may take.
  double contestantsMemory = 0;
  SearchProgress hostProgress;
  Work hostWork = 0, totalWork = 0;
  uint64_t statesInMemory = 0;
  const std::vector<Turn> &turns = schedule.turns;
  Work clock = 0;       ///< The sum of the rounds of this contest.
  double reachable = 0; ///< The system has at least so many states.
  bool isOpening = true, isHopeless = false;
  /// The direct search keeps one fault to itself while it looks for the other. So it is stopped once, when the system
  /// turns out to be large and it is still cheap to begin again.
  enum class Halt { Needless, Due, Now } halt = Halt::Needless;
  std::optional<Finding> winner, uncertified, earlier;
  std::optional<Unconfirmed> unconfirmed; ///< A contestant has found this, but lacks the run or the certificate.
  SmallVector<const Engine *> handedOver;
  SafetyAim winnersAim;
  std::string internalError; ///< That of a contestant. It ends the contest.
  detail::TurnSync venue;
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
  if (host->isOpenEnded() && (task.maxStates != 0 || task.maxSets != 0))
    return "only a short look is wanted";
  // A walk needs no bounds, and among many threads it finds the faults that lie too deep for a search or a solver.
  bool walksThreads = turn.onlyRefutes && own.programs && hasThreads(*own.programs);
  if (host->isOpenEnded() && engine.input != Engine::Input::Programs && !walksThreads)
    return "the data is too large for it";
  return engine.objection(own, /*isInSchedule=*/true);
}

void Tournament::enter(const Turn &turn, Task own) {
  own.maxStates = own.maxStatesOfPrimary = 0;
  own.jobs = 1;
  own.hasRivals = true;
  own.shorteningBudget = own.lowering ? &own.lowering->theBudget() : nullptr;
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
    if (own.onViolation && !ignoresMonitor)
      own.onViolation = [tell = own.onViolation, original = own.programs, copy = programs.get()](
                            const ProgramSystem &violated) { return tell(&violated == copy ? *original : violated); };
    own.programs = programs.get();
  }
  EngineRun &contestant = contestants.emplace_back(turn, std::move(own), budget, contestantsMemory, venue);
  contestant.network = programs ? nullptr : parts;
  contestant.programs = programs;
  // Many never get a turn, and need no terms of their own.
  if (programs)
    contestant.prepare = [programs, count = termCount] {
      programs->terms = std::make_shared<TermContext>(programs->terms, count);
    };
}

/// Lowering changes the table of labels, so it takes place between rounds. It gets about a third of their work.
void Tournament::lowerParts() {
  constexpr unsigned Growth = 4;
  if (!task.lowerParts || parts || clock < 2 * loweringWork || Growth * loweringWork > schedule.hopelessWork)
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
    return other.turn.engine == contestant.turn.follows && !other.hasEnded() && other.workAllowed() < schedule.patience;
  });
}

/// Between rounds, this lets those begin again whose forerunner has ended. They leave if there is nothing to prove.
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
        own.handover = ended.finding->handover;
        enter(turn, std::move(own));
      }
  }
}

void Tournament::dismissAll() {
  // A contestant may still tell of its progress, which reads the list.
  std::list<EngineRun> leaving;
  std::lock_guard lock(venue.mutex);
  leaving.swap(contestants);
}

/// What the direct search would need for so many states. In a search for liveness, the cost of its states so far
/// depends on the jobs.
double Tournament::workOfStates(double count) const {
  bool isKnown = std::holds_alternative<SafetyAim>(task.aim) && hostProgress.states != 0;
  return count * std::max(WorkOfState, isKnown ? double(hostWork) / double(hostProgress.states) : 0);
}

/// Few states of programs can have very many transitions.
bool Tournament::isLarge() const {
  return std::max(reachable, double(hostProgress.states)) > double(schedule.openingStates) ||
         (task.programs && hostWork > (host->isOpenEnded() ? schedule.openingWork : schedule.breakEvenWork));
}

/// The work that the direct search is known to need.
double Tournament::need() const {
  double known = workOfStates(task.programs ? reachable / std::max(schedule.reductionFactor, mergedStates) : reachable);
  if (task.maxStates != 0)
    known = std::min(known, double(task.maxStates) * WorkOfState * schedule.maxWorkRatio);
  return std::max(double(hostWork), known);
}

/// The others get at most so many times the work of the direct search.
double Tournament::lead() const {
  if (!task.programs || hasSuitedRival())
    return schedule.maxWorkRatio;
  return std::min<double>(schedule.maxWorkRatio,
                          std::max(schedule.initialShare, need() / double(2 * schedule.hopelessWork)));
}

bool Tournament::isRoundDue() const {
  if (host->isOpenEnded()) {
    double shares = 0;
    for (const EngineRun &contestant : contestants)
      shares += weightOf(contestant);
    return double(nextClock()) <= double(hostWork) * shares;
  }
  double needed = need();
  double allowed = std::sqrt(needed * std::sqrt(needed * double(schedule.breakEvenWork)));
  return double(nextClock()) <= std::min(allowed, double(hostWork) * lead());
}

/// To check a proof state by state takes longer than the direct search, so such a proof does not end the contest.
bool Tournament::mayWin(const EngineRun &contestant) const {
  const std::optional<Finding> &finding = contestant.finding;
  if (winner || !finding || !isDecisive(*finding))
    return false;
  const Claim *claim = finding->claim();
  return !task.needsCertificate || finding->certificate || (claim && claim->certified) ||
         finding->verdict() != Verdict::Holds;
}

/// Whoever has covered the most states gains the most, if those are more than the direct search has.
double Tournament::weightOf(const EngineRun &contestant) const {
  if (contestant.hasEnded() || isWaiting(contestant.turn) || awaitsHandover(contestant))
    return 0;
  double fading = std::sqrt(std::min(1.0, double(schedule.breakEvenWork) / double(clock)));
  if (host->isOpenEnded())
    return contestant.turn.onlyRefutes ? fading : 1;
  // The walks of programs build on what they have seen, so they keep their share where the search is hopeless.
  if (contestant.turn.onlyRefutes)
    return task.programs && isHopeless ? 1 : fading;
  // Several last resorts run at a time, and get about one share together.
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

/// Keeps what a contestant knows that has not won its round.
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

/// A last resort may never end, so it keeps the contest going only until it has had as much work as the host.
bool Tournament::isWorthWaitingFor(const EngineRun &contestant) const {
  if (contestant.hasEnded() || contestant.turn.onlyRefutes)
    return false;
  return !isLastResort(contestant.turn) ||
         (!awaitsHandover(contestant) && contestant.workAllowed() < std::max(hostWork, schedule.breakEvenWork));
}

/// Returns whether there is anybody left who could prove the task.
bool Tournament::playRound() {
  lowerParts();
  isHopeless |= need() > double(schedule.hopelessWork);
  Work round = nextClock() - clock;
  clock += round;
  logRound(round);
  std::unique_lock lock(venue.mutex);
  std::vector<double> weights;
  for (const EngineRun &contestant : contestants)
    weights.push_back(weightOf(contestant));
  double unit = double(round) / std::max(1.0, std::accumulate(weights.begin(), weights.end(), 0.0));
  auto weight = weights.begin();
  auto isRunning = std::mem_fn(&EngineRun::isRunning);
  auto first = contestants.end(); // Of those who have decided.
  for (auto next = contestants.begin();;) {
    first = find_if(contestants, [&](const EngineRun &contestant) { return mayWin(contestant); });
    if (first == contestants.end() && next != first && std::cmp_less(count_if(contestants, isRunning), task.jobs)) {
      next->resume(static_cast<Work>(unit * *weight++), lock);
      ++next;
    } else if (std::any_of(contestants.begin(), first, isRunning)) {
      venue.change.wait(lock);
    } else {
      break;
    }
  }
  // Those after the winner may or may not have had their turn.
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
  // Those after it may be in the middle of their turns, so they cannot go on in the same way each time.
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
  // A host that has words in the place of counts plans its search, or improves on its answer.
  if ((isOpening && !isLarge() && hostWork <= schedule.openingWork) ||
      (!hostProgress.text.empty() && !host->isOpenEnded()))
    return true;
  if (std::exchange(isOpening, false)) {
    log.write([&] {
      return formatv("the opening is over after {0} and {1} states", describeWork(double(hostWork)),
                     hostProgress.states)
          .str();
    });
    enter(SpareMemory);
  }
  // A winner waits until somebody has shown that the system is large.
  auto isOver = [this] { return (winner && isLarge()) || !internalError.empty(); };
  while (!isOver() && !contestants.empty() && isRoundDue() && budget.exceeded() == Limit::None)
    playRound();
  return !isOver();
}

/// The others get all the memory that the host has given back. A limit on states is meant to keep a run short, so then
/// they get only the work that they would have got beside it, or enough for an easy proof about data.
void Tournament::goOnWithoutHost(Limit limit) {
  bool lacksMemory =
      limit == Limit::Memory && (!isOpening || isLarge() || task.maxStatesOfPrimary != 0 || task.programs);
  if (!lacksMemory && !(limit == Limit::States && host->isOpenEnded() && internalError.empty()))
    return;
  isHopeless = true;
  auto isShortEnough = [&] {
    // What the host has spent on compiling and planning does not count.
    constexpr double WorkOfSlowState = 20'000;
    double searched = std::min(double(hostWork), double(budget.stateLimit()) * WorkOfSlowState);
    Work least = hasSuitedRival() ? schedule.hopelessWork : task.programs ? schedule.breakEvenWork : 0;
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

/// Adds how far each engine has got to the finding of a host that has not decided.
void Tournament::explainUnknown(Finding &finding) const {
  finding.attempts = attempts();
  auto *evidence = std::get_if<ProgramEvidence>(&finding.found);
  if (!evidence || !host->isOpenEnded())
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
                    unconfirmed->lack + (unconfirmed->verdict == Verdict::Violated ? ": " + evidence->reason : ""));
}

/// Runs the engines until one has settled something.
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
  hosted.onSymmetry = [this](double states) { mergedStates = states; };
  if (!task.hasRivals)
    hosted.shorteningBudget = &budget;
  if (host->needsProcess() && hasWorkers())
    hosted.startWorker = Worker::start; // No contestant runs while the host does.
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

/// Takes from the aim what a finding has settled, and says whether that is all.
bool Tournament::settles(Finding &finding, SafetyAim asked) {
  auto &aim = std::get<SafetyAim>(task.aim);
  SafetyAim open = openAfter(finding, asked, aim);
  if (!open.wantError && !open.wantDeadlock) {
    finding.limit = Limit::None;
    return true;
  }
  if (open.wantError != aim.wantError || open.wantDeadlock != aim.wantDeadlock)
    earlier = finding;
  aim = open;
  return false;
}

Finding Tournament::conclude(Finding finding) const {
  finding.work = totalWork;
  finding.statesInMemory = statesInMemory;
  if (!earlier)
    return finding;
  finding.earlier = std::make_shared<const Finding>(*earlier);
  finding.isDeadlockEarlier = !std::get<SafetyAim>(task.aim).wantDeadlock;
  auto fault = finding.isDeadlockEarlier ? &SafetySearch::deadlock : &SafetySearch::error;
  std::get<SafetySearch>(finding.found).*fault = std::get<SafetySearch>(earlier->found).*fault;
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
    // The runs of the direct search are shortest, so what it has found comes first.
    if (settles(own, std::get<SafetyAim>(task.aim)))
      return conclude(std::move(own));
    if (winner && settles(*winner, winnersAim))
      return conclude(std::move(*winner));
    if (std::exchange(halt, Halt::Needless) != Halt::Now && !winner)
      return conclude(std::move(own));
    log.write([&] { return "all begin again, for " + describeAim(task); });
  }
}

/// Runs the engine that was asked for. Whoever asks for one wants its counts, while the schedule wants only the
/// verdict.
Expected<Finding> runAlone(const Engine &engine, Task task, const Budget &budget) {
  task.wantsCounts = true;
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
  finding->work = spent;
  finding->statesInMemory = statesInMemoryOf(*finding, last, task, budget);
  // The result of a search of a network has its own counts.
  std::string progress = task.programs ? describeProgress(last) : last.text;
  if (finding->limit != Limit::None && !progress.empty() && finding->reason.empty())
    finding->attempts = {{engine.name.str(), progress}};
  if (finding->needsShortening && !polish(*finding, task, budget))
    return engine.replayError();
  return finding;
}

/// A finding that fits the task and decides nothing.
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

/// Turns an InternalError into a finding that decides nothing. An obstacle stays as it is.
Expected<Finding> unlessMistaken(Expected<Finding> attempt, const Task &task, const Engine &engine) {
  if (!attempt.errorIsA<InternalError>())
    return attempt;
  return undecidedFinding(task, engine, toString(attempt.takeError()));
}

/// The host is the first engine without a turn that takes the task. The last one for each form of a system has no
/// obstacle, but it may decline a feature.
Finding followSchedule(const Task &task, const Engine *failed, const Budget &budget, const ScheduleLog &log) {
  for (const Engine &host : task.engines->engines()) {
    if (is_contained(map_range(task.engines->schedule().turns, std::mem_fn(&Turn::engine)), &host))
      continue;
    if (std::string obstacle = host.objection(task, /*isInSchedule=*/true); !obstacle.empty()) {
      // That an engine reads another form of system is not worth a line.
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

/// Leaves the task to the schedule if the method has an obstacle.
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
                   describeWork(double(finding.work)), describeOutcome(finding))
        .str();
  });
  return finding;
}

} // namespace tenon
