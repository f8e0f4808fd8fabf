//===- ProgramChecker.cpp - Systems with data -----------------------------===//
//
// The engines take turns, so that a slow one does not hold back a quick one. Single states come first where data is
// finite, and then alternate with building the graph of places and with the search on sets. Intervals join soon after,
// and hand their facts to the provers, Spacer and induction. A prover only learns that a violation exists. The searches
// then find the canonical run, so that the output does not depend on which engine was first.
//
//===----------------------------------------------------------------------===//

#include "tenon/Engines/Provers/ProgramChecker.h"

#include "BackwardSearch.h"
#include "FiniteSearch.h"
#include "HornEngine.h"
#include "IntervalAnalysis.h"
#include "SymbolicSearch.h"
#include "tenon/Core/CompiledSteps/FiniteStates.h"
#include "tenon/Core/Program/ChosenMoves.h"
#include "tenon/Core/Program/Clean.h"
#include "tenon/Support/Stopwatch.h"
#include "tenon/Support/WorkerPool.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/Support/FormatVariadic.h"

#include <chrono>
#include <limits>

using namespace llvm;

namespace tenon {

StringRef programEngineName(ProgramEngine engine) {
  static constexpr const char *Names[] = {"states", "search", "intervals", "induction", "spacer"};
  return Names[static_cast<size_t>(engine)];
}

std::optional<ProgramRun> canonicalRun(const ProgramSystem &system, ReachabilityGoal goal, ArrayRef<uint32_t> positions,
                                       const Budget &budget) {
  constexpr uint64_t RunEffort = 50'000'000;
  TraceFormula formula(system);
  std::vector<SystemStep> steps;
  Place place = initialPlace(system);
  for (uint32_t position : positions) {
    steps.push_back(stepsFrom(system, place)[position]);
    formula.push(steps.back());
    place = steps.back().target;
  }
  std::vector<Term> enabled;
  if (Enabling enabling(*system.terms); goal == ReachabilityGoal::Deadlock)
    for (const SystemStep &step : stepsFrom(system, place))
      if (!enabled.emplace_back(enabling.of(step)))
        return std::nullopt;
  // Where nothing is arbitrary, the run is what it is.
  if (formula.choices().empty())
    if (ProgramRun run = runOf(system, steps, formula, {}); !run.replay.problem)
      return run;
  SmtContext smt(*system.terms);
  SmtSolver solver(smt, RunEffort);
  solver.add(formula.formula());
  for (Term condition : enabled)
    solver.add(system.terms->notOf(formula.at(condition, formula.length())));
  std::vector<Term> choices;
  for (const TraceFormula::Choice &choice : formula.choices())
    choices.push_back(choice.name);
  std::optional<std::vector<DataValue>> values = leastValues(solver, choices, budget);
  if (!values)
    return std::nullopt;
  return runOf(system, steps, formula, *values);
}

namespace {

/// How long an engine works before the next one in this process does.
constexpr double SliceSeconds = 0.02;
/// More places than this make all engines slow but that of single states. It then gets more time, and is also tried on
/// integers without small bounds, which often take few values nevertheless.
constexpr size_t ManyPlaces = 1000;
constexpr size_t MaxPlaces = 100'000; ///< With more, no proof is tried.

/// Whether there are very many instances to write out, or unbounded values are multiplied or divided by variables.
bool isHardForSolvers(const ProgramSystem &system) {
  constexpr double ManyInstances = 4096;
  auto isUnbounded = [&](Term term) {
    TermBounds bounds = boundsOf(term, system.variables);
    return !bounds.low || !bounds.high;
  };
  auto isNonlinear = [&](Term term) {
    bool divides = term->op() == TermOp::Divide || term->op() == TermOp::Remainder;
    return (divides || (term->op() == TermOp::Multiply && !isConstant(term->operand(0)))) &&
           !isConstant(term->operand(1)) && any_of(term->operands(), isUnbounded);
  };
  for (size_t number = 0; number < system.components.size() + system.monitor.has_value(); ++number)
    for (const ProgramTransition &transition : programAt(system, number).transitions)
      for (Term term : transition.action.terms())
        if (term->hasWideArithmetic() || any_of(subtermsOf(term), isNonlinear))
          return true;
  auto [copies, instances] = sizeOfExpansion(system);
  return copies + instances > ManyInstances;
}

class Portfolio {
public:
  Portfolio(const ProgramSystem &programSystem, const ProgramCheckOptions &checkOptions, const Budget &limits)
      : system(programSystem), options(checkOptions), budget(checkOptions.countsWork ? counting : limits),
        isFinite(all_of(programSystem.variables, smallDomainOf)) {
    counting.inherit(limits);
    counting.onProgress = limits.onProgress;
    counting.onWork = [this](Work work) {
      spent += work;
      return true;
    };
    bool isDeadlock = options.goal == ReachabilityGoal::Deadlock;
    // A certificate is about all states, so the search shows that they are within reach.
    if (uses(ProgramEngine::States) && !options.countsWork && FiniteStates::canEnumerate(system))
      finite.emplace(system,
                     FiniteSearch::Options{!isDeadlock, isDeadlock, options.jobs,
                                           options.wantInvariant ? StepPasses() : options.passes},
                     budget);
  }

  ProgramAnswer run();

private:
  struct Prover {
    ProgramEngine engine;
    std::string title; ///< In notes.
    std::function<EngineAnswer(const BlockGraph &, uint64_t effort, const Budget &)> solve;
    unsigned turns = 0; ///< That it has had.
    std::chrono::steady_clock::time_point turnEnd = {};
    bool isDone = false;
  };

  bool uses(ProgramEngine engine) const { return options.engines[static_cast<size_t>(engine)]; }
  bool isSearching() const { return uses(ProgramEngine::Search) && searched == SymbolicSearch::Status::Running; }
  bool isEnumerating() const { return finite && !isEnumerated; }
  bool isAnswered() const { return answer.engine.has_value(); }
  /// Each says whether the question is answered.
  bool tryStates();
  bool advanceStates(double seconds);
  bool proveByStates();
  bool leadWithStates();
  bool beginGraph();
  bool buildGraph();
  bool advanceSearches();
  bool pauseIntervals();
  bool advanceSearch(double seconds);
  bool analyzeIntervals();
  bool factsExclude(uint32_t node);
  bool advanceProvers();
  bool advanceProverInPlace();
  Prover *nextProver();
  bool race();
  void look();
  bool takeTurns();
  bool takeTurn(Prover &prover, Work share);
  void enumerateAlone();
  bool takeAnswer(Prover &prover, std::optional<EngineAnswer> found);
  bool accept(ProgramEngine engine, ProgramInvariant invariant);

  void addProvers();
  size_t jobOf(const Prover &prover) const { return static_cast<size_t>(&prover - provers.data()); }
  bool isWaiting(const Prover &prover) const { return !prover.isDone && !workers.isRunning(jobOf(prover)); }
  void startProvers();
  void endTurns();
  ProgramInvariant invariantOf(const NodeLemmas &lemmas) const;
  NodeLemmas asLemmas(const NodeFacts &nodeFacts) const;
  bool finishSearch();
  void giveUp();
  void note(const Twine &title, const Twine &text) { answer.notes.push_back((title + ": " + text).str()); }

  const ProgramSystem &system;
  const ProgramCheckOptions &options;
  Budget counting;
  Work spent = 0;
  const Budget &budget;
  std::optional<FiniteSearch> finite;  ///< Where it is possible, and not given up.
  bool isEnumerated = false;           ///< It has seen all states, and its proof waits to be confirmed.
  double statesCredit = 0;             ///< Seconds that it may still take. Negative if it has taken more.
  std::optional<ProgramSystem> copies; ///< The graph is that of these, if the solver cannot take the system as it is.
  std::optional<StepGraph> graph;
  bool isFinite;
  bool favorsStates = isFinite && hasCompoundSteps(system);
  bool isHard = isHardForSolvers(system);
  std::optional<SmtContext> smt; ///< Z3 takes longer to start than small systems take to be searched.
  std::optional<SymbolicSearch> search;
  Stopwatch sinceStart, sincePause; ///< Of the interval analysis.
  SymbolicSearch::Status searched = SymbolicSearch::Status::Running;
  NodeFacts facts; ///< For each node; those of IntervalAnalysis.
  std::vector<Prover> provers;
  /// As many provers run as there are jobs beside the search, but at least one.
  WorkerPool workers{std::max(2U, options.jobs) - 1};
  std::string violatedBy; ///< A prover that has no run to show.
  ProgramAnswer answer;
};

} // namespace

//===----------------------------------------------------------------------===//
// Proofs
//===----------------------------------------------------------------------===//

NodeLemmas Portfolio::asLemmas(const NodeFacts &nodeFacts) const {
  NodeLemmas lemmas(graph->size());
  for (auto [node, conditions] : enumerate(nodeFacts))
    for (Term condition : conditions)
      lemmas[node].push_back({{}, condition});
  return lemmas;
}

ProgramInvariant Portfolio::invariantOf(const NodeLemmas &lemmas) const {
  ProgramInvariant invariant;
  TermContext &terms = graph->terms();
  for (uint32_t node = 0; node < graph->size(); ++node) {
    ProgramInvariant::Entry entry{graph->node(node).place, {}};
    bool isReached = true;
    for (const Lemma &lemma : lemmas[node]) {
      Lemma original{lemma.forAll, graph->view().original(lemma.condition)};
      isReached &= original.condition != terms.boolean(false);
      if (original.condition != terms.boolean(true) && !is_contained(entry.lemmas, original))
        entry.lemmas.push_back(std::move(original));
    }
    if (isReached)
      invariant.entries.push_back(std::move(entry));
  }
  return invariant;
}

/// An invariant that is to be checked later has to pass: engines forget, some of what they know cannot be written.
bool Portfolio::accept(ProgramEngine engine, ProgramInvariant invariant) {
  if (options.wantInvariant && certifyInvariant(system, options.goal, invariant, budget) != true) {
    note(programEngineName(engine), "a proof, but its invariant was not confirmed");
    return false;
  }
  answer.verdict = Verdict::Holds;
  answer.engine = engine;
  answer.invariant = std::move(invariant);
  return true;
}

/// No step leads to the node, by what octagons and congruences say together.
bool Portfolio::factsExclude(uint32_t node) {
  constexpr uint64_t ProofEffort = 1'000'000;
  SmtSolver solver(*smt, ProofEffort);
  auto isPossible = [&](uint32_t at, Term condition) {
    return solver.checkWith(facts[at], condition, budget) != SmtAnswer::Unsatisfiable;
  };
  if (!isPossible(node, graph->node(node).violation))
    return true;
  if (node == 0)
    return false;
  for (uint32_t from = 0; from < graph->size(); ++from)
    for (const GraphStep &step : graph->node(from).steps)
      if (step.target == node && isPossible(from, step.guard))
        return false;
  facts[node] = {graph->terms().boolean(false)};
  return true;
}

/// The searches go on beside the analysis. The provers wait for its facts, but only for a while.
bool Portfolio::pauseIntervals() {
  constexpr double Patience = 2;
  if (options.countsWork) {
    Work width = graph->view().variables().size();
    return budget.spend(20'000 + 200 * width * width) != Budget::Limit::None;
  }
  if (isAnswered() || options.maxSets != 0 || sincePause.seconds() < SliceSeconds)
    return isAnswered();
  bool hasAnswer = advanceSearches() || (sinceStart.seconds() > Patience && advanceProvers());
  sincePause = {};
  return hasAnswer;
}

bool Portfolio::analyzeIntervals() {
  facts.assign(graph->size(), {});
  if (!graph->isComplete() || !uses(ProgramEngine::Intervals))
    return false;
  sinceStart = sincePause = {};
  IntervalAnalysis analysis(*graph, budget, [this] { return pauseIntervals(); });
  if (!analysis.run())
    return isAnswered();
  facts = analysis.facts();
  // The provers that have begun without the facts begin again.
  workers.abandonAll();
  provers.clear();
  std::vector<uint32_t> open = analysis.openViolations();
  if (isAnswered() || !all_of(open, [this](uint32_t node) { return !pauseIntervals() && factsExclude(node); })) {
    if (!isAnswered())
      note("intervals", "a violation is within the bounds");
    return isAnswered();
  }
  return accept(ProgramEngine::Intervals, invariantOf(asLemmas(facts)));
}

//===----------------------------------------------------------------------===//
// Single states
//===----------------------------------------------------------------------===//

bool Portfolio::proveByStates() {
  bool needsInvariant = options.wantInvariant && !options.certifiesStates;
  std::optional<ProgramInvariant> invariant;
  if (needsInvariant || finite->isDescribable())
    invariant = invariantOfStates(system, budget);
  if (!needsInvariant) {
    answer.verdict = Verdict::Holds;
    answer.engine = ProgramEngine::States;
    answer.invariant = std::move(invariant);
  } else if (invariant) {
    accept(ProgramEngine::States, std::move(*invariant));
  }
  if (isAnswered() && isFinite)
    answer.searched = finite->statistics();
  answer.isFaultless = isAnswered() && finite->isFaultless();
  finite.reset();
  isEnumerated = false;
  return isAnswered();
}

bool Portfolio::tryStates() {
  FiniteSearch::Status status = finite->advance();
  answer.states = finite->stateCount();
  answer.depth = finite->statistics().depth;
  answer.reachesError = finite->reachesError();
  if (status == FiniteSearch::Status::Running)
    return false;
  if (status == FiniteSearch::Status::Exhausted) {
    // Another engine may have a shorter invariant before a long one would be confirmed.
    size_t quicklyConfirmed = options.certifiesStates && favorsStates ? 200'000 : 20'000;
    isEnumerated = options.wantInvariant && finite->stateCount() > quicklyConfirmed;
    return !isEnumerated && proveByStates();
  }
  if (status == FiniteSearch::Status::Violated) {
    workers.abandonAll();
    answer.run = finite->run();
  }
  if (answer.run) {
    answer.verdict = Verdict::Violated;
    answer.engine = ProgramEngine::States;
    if (isFinite)
      answer.searched = finite->statistics();
  }
  finite.reset();
  return isAnswered();
}

/// Where the solvers are slow on finite data, they begin only when single states look hopeless.
bool Portfolio::leadWithStates() {
  constexpr uint64_t HopefulStates = 8'000'000, HopefulSteps = 50'000'000;
  while (isFinite && options.maxSets == 0 && isEnumerating() && finite->stateCount() < HopefulStates &&
         finite->statistics().transitions < HopefulSteps)
    if (tryStates())
      return true;
  return false;
}

/// Gives single states their share for the `seconds` that another engine has had.
bool Portfolio::advanceStates(double seconds) {
  constexpr double LargeShare = 4, FavoredShare = 20;
  statesCredit += favorsStates                             ? FavoredShare * seconds
                  : isFinite && graph->size() > ManyPlaces ? LargeShare * seconds
                                                           : seconds;
  while (isEnumerating() && statesCredit > 0 && budget.exceeded() == Budget::Limit::None) {
    Stopwatch watch;
    if (tryStates())
      return true;
    statesCredit -= watch.seconds();
  }
  return false;
}

/// Says whether the solver can take the system.
bool Portfolio::beginGraph() {
  constexpr Work QuickExpansion = 100 * WorkPerMillisecond;
  Budget limits;
  limits.inherit(budget);
  if (options.maxSets != 0)
    limits.limitWork(QuickExpansion);
  if (needsExpansion(system, {.arithmetic = true}))
    answer.obstacle = expandForSolver(copies.emplace(system), limits);
  if (!answer.obstacle)
    graph.emplace(copies ? *copies : system, options.goal);
  return !answer.obstacle;
}

/// Single states have their turns while the graph grows.
bool Portfolio::buildGraph() {
  for (size_t nodes = ManyPlaces; nodes <= MaxPlaces; nodes += ManyPlaces) {
    Stopwatch watch;
    if (graph->complete(nodes, budget))
      break;
    if ((options.maxSets == 0 && advanceStates(watch.seconds())) || (nodes >= 10 * ManyPlaces && leadWithStates()))
      return true;
  }
  // A wide range is finite, too, and only single states get to the end of a long count.
  auto isBounded = [](const ProgramVariable &variable) { return variable.low || smallDomainOf(variable); };
  if (!all_of(system.variables, isBounded) && !isHard && graph->size() <= ManyPlaces)
    finite.reset();
  return false;
}

//===----------------------------------------------------------------------===//
// The search
//===----------------------------------------------------------------------===//

bool Portfolio::finishSearch() {
  if (searched == SymbolicSearch::Status::Violated) {
    answer.run = canonicalRun(graph->theSystem(), options.goal, search->trace(), budget);
    if (answer.run)
      answer.run = sameRunIn(system, graph->theSystem(), std::move(*answer.run));
    answer.verdict = answer.run ? Verdict::Violated : Verdict::Unknown;
    answer.engine = ProgramEngine::Search;
    Budget::Limit limit = budget.exceeded();
    if (!answer.run && limit != Budget::Limit::None)
      leaveUnconfirmed(answer, Verdict::Violated, "values of a run were not found: " + budget.describe(limit));
    else if (!answer.run)
      answer.reason = "a run that violates exists, but Z3 does not find rational values for it";
    return true;
  }
  if (searched != SymbolicSearch::Status::Exhausted)
    return false;
  std::optional<std::vector<Term>> sets = search->invariants();
  if (!sets) {
    // The places that were seen say little, but no more was needed.
    if (options.wantInvariant)
      return false;
    answer.verdict = Verdict::Holds;
    answer.engine = ProgramEngine::Search;
    return true;
  }
  NodeFacts conditions;
  for (Term set : *sets)
    conditions.push_back({set});
  return accept(ProgramEngine::Search, invariantOf(asLemmas(conditions)));
}

bool Portfolio::advanceSearch(double seconds) {
  if (!isSearching())
    return false;
  searched = search->advance(seconds);
  return searched != SymbolicSearch::Status::Running && finishSearch();
}

/// A turn for the search on sets, and one for single states.
bool Portfolio::advanceSearches() {
  Stopwatch watch;
  return advanceSearch(SliceSeconds) || advanceStates(std::max(SliceSeconds, watch.seconds()));
}

//===----------------------------------------------------------------------===//
// The race
//===----------------------------------------------------------------------===//

void Portfolio::addProvers() {
  if (!graph->isComplete())
    return;
  auto spacer = [](bool quantifiers) {
    return [quantifiers](const BlockGraph &blocks, uint64_t effort, const Budget &limits) {
      return solveBySpacer(blocks, quantifiers, effort, limits);
    };
  };
  bool hasArrays = any_of(graph->view().variables(), [](const CellView::Variable &variable) {
    return variable.term->sort().kind == SortKind::Array;
  });
  if (uses(ProgramEngine::Spacer) && hasArrays)
    provers.push_back({ProgramEngine::Spacer, "spacer with quantifiers", spacer(true)});
  if (uses(ProgramEngine::Spacer))
    provers.push_back({ProgramEngine::Spacer, "spacer", spacer(false)});
  if (uses(ProgramEngine::Induction))
    provers.push_back(
        {ProgramEngine::Induction, "induction",
         [](const BlockGraph &blocks, uint64_t, const Budget &limits) { return solveBackwards(blocks, limits); }});
}

/// Of those that wait, the first with the fewest turns; null if none waits.
Portfolio::Prover *Portfolio::nextProver() {
  Prover *next = nullptr;
  for (Prover &prover : provers)
    if (isWaiting(prover) && (!next || prover.turns < next->turns))
      next = &prover;
  return next;
}

void Portfolio::startProvers() {
  constexpr double TurnSeconds = 2;
  while (workers.hasRoom()) {
    Prover *next = nextProver();
    if (!next)
      return;
    next->isDone = !workers.start(jobOf(*next), [&] {
      Budget limits;
      limits.inherit(budget, 0.4);
      return next->solve(BlockGraph(*graph, facts), 0, limits).pack();
    });
    auto turn = std::chrono::duration<double>(TurnSeconds * static_cast<double>(1U << std::min(2 * next->turns, 30U)));
    next->turnEnd = std::chrono::steady_clock::now() + std::chrono::duration_cast<std::chrono::nanoseconds>(turn);
    ++next->turns;
  }
}

/// Who has worked for long makes room for who waits, and starts again later, with more time.
void Portfolio::endTurns() {
  auto waiting = count_if(provers, [this](const Prover &prover) { return isWaiting(prover); });
  for (Prover &prover : provers)
    if (waiting > 0 && workers.isRunning(jobOf(prover)) && std::chrono::steady_clock::now() >= prover.turnEnd) {
      workers.abandon(jobOf(prover));
      --waiting;
    }
}

bool Portfolio::takeAnswer(Prover &prover, std::optional<EngineAnswer> found) {
  prover.isDone = true;
  if (!found) {
    note(prover.title, "it broke down");
    return false;
  }
  if (found->verdict == Verdict::Violated)
    violatedBy = prover.title;
  if (found->verdict != Verdict::Holds) {
    note(prover.title, found->verdict == Verdict::Violated ? "a violation exists" : found->reason);
    return false;
  }
  return accept(prover.engine, invariantOf(found->lemmas));
}

/// On a host without workers, a prover has its turn in this thread, and then the searches get as much time.
bool Portfolio::advanceProverInPlace() {
  constexpr double FirstTurnSeconds = 0.5;
  Prover *next = nextProver();
  if (!next)
    return false;
  Stopwatch proving;
  Budget limits;
  limits.inherit(budget);
  limits.limitTo(FirstTurnSeconds * static_cast<double>(1U << std::min(2 * next->turns++, 30U)));
  EngineAnswer found = next->solve(BlockGraph(*graph, facts), 0, limits);
  if ((found.verdict != Verdict::Unknown || limits.exceeded() == Budget::Limit::None) && takeAnswer(*next, found))
    return true;
  double seconds = proving.seconds();
  for (Stopwatch searching;
       (isSearching() || isEnumerating()) && searching.seconds() < seconds && budget.exceeded() == Budget::Limit::None;)
    if (advanceSearches())
      return true;
  return false;
}

bool Portfolio::advanceProvers() {
  if (provers.empty())
    addProvers();
  // Who knows that there is a violation leaves it to the searches to find it.
  if (violatedBy.empty()) {
    if (!hasWorkers())
      return advanceProverInPlace();
    endTurns();
    startProvers();
  } else {
    workers.abandonAll();
    for (Prover &prover : provers)
      prover.isDone = true;
  }
  std::optional<EndedJob> ended = workers.poll(isSearching() || isEnumerating() ? 0 : WorkerPool::PollMilliseconds);
  return ended && takeAnswer(provers[ended->job], EngineAnswer::unpack(graph->terms(), ended->answer));
}

bool Portfolio::race() {
  // The others get a part of the time that it takes to confirm an invariant of single states.
  constexpr double SecondsOfState = 5e-6;
  Stopwatch watch;
  while (budget.exceeded() == Budget::Limit::None) {
    if (advanceProvers() || advanceSearches())
      return true;
    bool isOver = !isSearching() && !isEnumerating() && all_of(provers, [](const Prover &p) { return p.isDone; });
    if (isEnumerated && (isOver || watch.seconds() > SecondsOfState * static_cast<double>(finite->stateCount())) &&
        proveByStates())
      return true;
    if (isOver)
      break;
  }
  return false;
}

void Portfolio::giveUp() {
  Budget::Limit limit = budget.exceeded();
  answer.reason = limit != Budget::Limit::None ? budget.describe(limit) : "no engine could decide it";
  if (!violatedBy.empty())
    leaveUnconfirmed(answer, Verdict::Violated, "a shortest run was not found: " + answer.reason);
  std::vector<std::string> ended = std::move(answer.notes);
  answer.notes.clear();
  if (uses(ProgramEngine::Search)) {
    std::string progress = formatv("{0} sets of states, to depth {1}", search->stateCount(), search->depth());
    if (searched == SymbolicSearch::Status::Undecided)
      progress += "; some runs were too hard to decide";
    note("search", progress);
  }
  append_range(answer.notes, ended);
  for (const Prover &prover : provers)
    if (!prover.isDone)
      note(prover.title, prover.turns == 0 ? "it did not begin" : "no answer yet");
  if (!graph->isComplete())
    note("proofs", formatv("none was tried, because there are more than {0} places", graph->size()).str());
}

/// With limits that count work, not time.
void Portfolio::look() {
  searched = search->advance(std::numeric_limits<double>::infinity(), options.maxSets);
  if ((searched != SymbolicSearch::Status::Running && finishSearch()) || analyzeIntervals() || !graph->isComplete())
    return;
  EngineAnswer backwards = solveBackwards(BlockGraph(*graph, facts), budget, options.maxSets);
  if (backwards.verdict == Verdict::Holds)
    accept(ProgramEngine::Induction, invariantOf(backwards.lemmas));
  else
    answer.reason = backwards.reason;
}

/// Spacer does not tell of its work, so its turn is paid in advance. Z3 does not count all of it either, so a turn can
/// take a thousand times its share while the other engines wait. Such a turn is cut off, and paid by the clock.
bool Portfolio::takeTurn(Prover &prover, Work share) {
  ++prover.turns;
  Budget limits;
  limits.inherit(budget);
  if (prover.engine == ProgramEngine::Induction) {
    limits.limitWork(share);
    EngineAnswer found = prover.solve(BlockGraph(*graph, facts), 0, limits);
    return (found.verdict != Verdict::Unknown || limits.exceeded() == Budget::Limit::None) && takeAnswer(prover, found);
  }
  if (budget.spend(share) != Budget::Limit::None)
    return false;
  auto solve = [&] { return prover.solve(BlockGraph(*graph, facts), share / WorkOfSmtEffort, limits); };
  std::optional<EngineAnswer> found;
  if (!hasWorkers()) {
    found = solve();
  } else if (workers.start(jobOf(prover), [&] { return solve().pack(); })) {
    constexpr Work WorkOfSecond = 1000 * WorkPerMillisecond, Tolerance = 10;
    Work most = WorkOfSecond / 2 + Tolerance * share;
    Stopwatch watch;
    std::optional<EndedJob> ended = workers.wait(
        [&] { return budget.spend(0) != Budget::Limit::None || watch.seconds() * WorkOfSecond > double(most); });
    if (!ended) {
      workers.abandon(jobOf(prover));
      budget.spend(most);
      return false;
    }
    found = EngineAnswer::unpack(graph->terms(), ended->answer);
  }
  bool isCut = found && found->isCut;
  return !isCut && takeAnswer(prover, std::move(found));
}

/// The turns double. The search goes on where it stopped, and the provers begin again.
bool Portfolio::takeTurns() {
  constexpr Work FirstShare = 20 * WorkPerMillisecond, WorkOfPlace = 50'000, WorkOfSet = 50'000;
  constexpr size_t FewPlaces = 100;
  budget.spend(FirstShare); // That is what it takes to start Z3.
  for (size_t nodes = FewPlaces; nodes <= MaxPlaces && !graph->complete(nodes, budget); nodes += FewPlaces)
    if (budget.spend(FewPlaces * WorkOfPlace) != Budget::Limit::None)
      return false;
  search.emplace(*graph, smt.emplace(*system.terms), budget);
  for (Work share = FirstShare; budget.exceeded() == Budget::Limit::None; share = SaturatingAdd(share, share)) {
    for (Work before = spent; isSearching() && spent - before < share; budget.spend(WorkOfSet))
      if (advanceSearch(0))
        return true;
    if (share == FirstShare && analyzeIntervals())
      return true;
    if (share == FirstShare)
      addProvers();
    for (Prover &prover : provers)
      if (!prover.isDone && violatedBy.empty() && takeTurn(prover, share))
        return true;
    if (!isSearching() && (!violatedBy.empty() || all_of(provers, [](const Prover &p) { return p.isDone; })))
      break;
  }
  return false;
}

/// Without a solver there are only single states. Integers without small bounds may take new values for ever.
void Portfolio::enumerateAlone() {
  constexpr size_t UnboundedStates = 1'000'000;
  size_t most = options.maxSets != 0 ? 0 : isFinite ? SIZE_MAX : UnboundedStates;
  while (isEnumerating() && finite->stateCount() <= most && budget.exceeded() == Budget::Limit::None)
    tryStates();
  if (isAnswered() || (isEnumerated && options.certifiesStates && proveByStates()))
    return;
  Budget::Limit limit = budget.exceeded();
  bool isUncertified = isEnumerated || !answer.notes.empty();
  answer.notes.clear();
  if (answer.obstacle)
    answer.reason = answer.obstacle->describe(nullptr, budget);
  else if (limit != Budget::Limit::None)
    answer.reason = budget.describe(limit);
  else if (isUncertified)
    leaveUnconfirmed(answer, Verdict::Holds, needsSolver("the certificate"));
  else
    answer.reason = needsSolver();
}

ProgramAnswer Portfolio::run() {
  constexpr double FirstSeconds = 0.2;
  if (options.maxStates != 0) {
    while (isEnumerating() && finite->stateCount() < options.maxStates && budget.exceeded() == Budget::Limit::None)
      tryStates();
    return std::move(answer);
  }
  if (!hasSolver()) {
    enumerateAlone();
    return std::move(answer);
  }
  if (options.countsWork) {
    if (beginGraph() && takeTurns()) {
      answer.states = search->stateCount();
      answer.depth = search->depth();
    }
    return std::move(answer);
  }
  if ((finite && (isFinite || isHard) && tryStates()) || (favorsStates && leadWithStates()))
    return std::move(answer);
  if (!beginGraph()) {
    enumerateAlone();
    return std::move(answer);
  }
  if (buildGraph())
    return std::move(answer);
  search.emplace(*graph, smt.emplace(*system.terms), budget);
  if (options.maxSets != 0) {
    look();
  } else {
    for (Stopwatch watch; !isAnswered() && isSearching() && watch.seconds() < FirstSeconds;)
      advanceSearches();
    if (!isAnswered() && !analyzeIntervals() && !race())
      giveUp();
  }
  if (answer.engine != ProgramEngine::States) {
    answer.states = search->stateCount();
    answer.depth = search->depth();
  }
  return std::move(answer);
}

ProgramAnswer checkProgram(const ProgramSystem &system, const ProgramCheckOptions &options, const Budget &budget) {
  return Portfolio(system, options, budget).run();
}

} // namespace tenon
