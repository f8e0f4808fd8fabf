//===- SolverProofs.cpp - The engines for data that use the solver --------===//

#include "SolverProofs.h"

#include "BackwardSearch.h"
#include "GuessCheck.h"
#include "HornEngine.h"
#include "IntervalAnalysis.h"
#include "SymbolicSearch.h"
#include "tenon/Check/Goals/RunInWorker.h"
#include "tenon/Core/Program/ChosenMoves.h"

#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon {

SolverProofs::SolverProofs(const Task &task, const ProgramCheckOptions &options, const Budget &budget)
    : task(task), system(*task.programs), options(options), budget(budget), smt(*system.terms) {
  constexpr Work QuickExpansion = 100 * WorkPerMillisecond, QuickGraph = 200 * WorkPerMillisecond;
  constexpr size_t MaxPlaces = 100'000;
  Budget limits;
  limits.inherit(budget);
  if (options.maxSets != 0)
    limits.limitWork(QuickExpansion);
  if (needsExpansion(system, {.arithmetic = true}))
    failure = expandForSolver(expandedSystem.emplace(system), limits);
  if (failure)
    return;
  Budget places;
  places.inherit(budget);
  places.limitWork(QuickGraph);
  graph.emplace(expandedSystem ? *expandedSystem : system, options.goal)
      .complete(MaxPlaces, options.maxSets != 0 ? places : budget);
  facts.resize(graph->size());
  if (const auto *bytes = std::any_cast<std::string>(&task.scheduling.handover))
    takeFacts(EngineAnswer::unpack(*system.terms, *bytes).value_or(EngineAnswer()).lemmas);
}

//===----------------------------------------------------------------------===//
// Answers
//===----------------------------------------------------------------------===//

static NodeLemmas lemmasOfFacts(const NodeFacts &facts) {
  NodeLemmas lemmas(facts.size());
  for (auto [node, conditions] : enumerate(facts))
    for (Term condition : conditions)
      lemmas[node].push_back({{}, condition});
  return lemmas;
}

void SolverProofs::takeFacts(const NodeLemmas &lemmas) {
  for (auto [conditions, known] : zip(facts, lemmas)) {
    conditions.clear();
    for (const Lemma &lemma : known)
      conditions.push_back(lemma.condition);
  }
}

std::any SolverProofs::handover() const {
  return EngineAnswer{Verdict::Unknown, lemmasOfFacts(facts), ""}.pack();
}

EngineAnswer SolverProofs::runSeparately(function_ref<EngineAnswer(const Budget &, bool)> work) {
  constexpr Work WorkOfStart = 10 * WorkPerMillisecond;
  std::string bytes = runInWorker(task, budget, [&](const Budget &limits, bool isInWorker) {
    EngineAnswer found;
    if (limits.spend(WorkOfStart) == Budget::Limit::None)
      found = work(limits, isInWorker);
    if (found.limit == Budget::Limit::None)
      found.limit = limits.exceeded();
    return found.pack();
  });
  return EngineAnswer::unpack(*system.terms, bytes)
      .value_or(EngineAnswer{Verdict::Unknown, {}, "it broke down", false, budget.exceeded()});
}

ProgramInvariant SolverProofs::invariantOf(const EngineAnswer &found) const {
  ProgramInvariant invariant;
  TermContext &terms = graph->terms();
  for (uint32_t node = 0; node < found.lemmas.size(); ++node) {
    ProgramInvariant::Entry entry{found.places.empty() ? graph->node(node).place : Place(ArrayRef(found.places[node])),
                                  {}};
    bool isReached = true;
    for (const Lemma &lemma : found.lemmas[node]) {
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

void SolverProofs::addRun(ProgramAnswer &answer, ArrayRef<uint32_t> trace) const {
  if (std::optional<ProgramRun> run = canonicalRun(graph->theSystem(), options.goal, trace, budget)) {
    answer.run = translateRun(system, graph->theSystem(), std::move(*run));
    answer.verdict = Verdict::Violated;
  } else if (Budget::Limit limit = budget.exceeded(); limit != Budget::Limit::None) {
    // The graph may omit a step, so a deadlock is only real once its run is confirmed.
    if (options.goal == ReachabilityGoal::Deadlock)
      answer.reason = budget.describe(limit);
    else
      markUnconfirmed(answer, Verdict::Violated, "values of a run were not found: " + budget.describe(limit));
  } else {
    answer.reason = "a run that violates exists, but Z3 does not find rational values for it";
  }
}

ProgramAnswer SolverProofs::answerOf(ProgramEngine engine, const EngineAnswer &found) const {
  ProgramAnswer answer;
  answer.states = found.sets;
  answer.depth = found.depth;
  if (found.verdict == Verdict::Violated && engine == ProgramEngine::Search) {
    answer.engine = engine;
    addRun(answer, found.trace);
    return answer;
  }
  std::string ending = found.reason;
  if (found.verdict == Verdict::Holds) {
    std::optional<ProgramInvariant> invariant;
    if (!found.lemmas.empty())
      invariant = invariantOf(found);
    // If an invariant is wanted, certify it now, because an engine may omit lemmas that its proof used or cannot
    // express.
    if (!options.wantInvariant ||
        (invariant && certifyInvariant(system, options.goal, *invariant, certificationBudget(task, budget)) == true)) {
      answer.verdict = Verdict::Holds;
      answer.engine = engine;
      answer.invariant = std::move(invariant);
      return answer;
    }
    ending = "a proof, but its invariant was not confirmed";
  }
  Budget::Limit limit = found.limit == Budget::Limit::None ? budget.exceeded() : found.limit;
  answer.limit = limit == Budget::Limit::None ? Budget::Limit::States : limit;
  answer.reason = limit == Budget::Limit::None ? "no engine could decide it" : budget.describe(limit);
  if (found.verdict == Verdict::Violated) {
    markUnconfirmed(answer, Verdict::Violated, "a shortest run was not found");
    ending = "no proof, and no run to show";
  }
  if (found.limit == Budget::Limit::None && !ending.empty())
    budget.progress({.text = ending});
  return answer;
}

//===----------------------------------------------------------------------===//
// The engines
//===----------------------------------------------------------------------===//

ProgramAnswer SolverProofs::searchSets() {
  auto work = [this](const Budget &limits, bool) {
    using Status = SymbolicSearch::Status;
    SymbolicSearch search(*graph, smt, limits);
    Status status = search.run(maxSets());
    EngineAnswer found;
    found.sets = search.stateCount();
    found.depth = search.depth();
    if (status == Status::Violated) {
      found.verdict = Verdict::Violated;
      found.trace = search.trace();
    } else if (status == Status::Exhausted) {
      found.verdict = Verdict::Holds;
      for (Term set : search.invariants().value_or(std::vector<Term>())) {
        const Place &place = graph->node(found.places.size()).place;
        found.places.emplace_back(place.begin(), place.end());
        found.lemmas.push_back({Lemma{{}, set}});
      }
    } else if (status == Status::Undecided) {
      found.reason = std::to_string(found.sets) + " sets of states; some runs were too hard to decide";
    } else if (status == Status::Limit) {
      found.limit = limits.causeOfFailure();
    }
    return found;
  };
  return answerOf(ProgramEngine::Search, runSeparately(work));
}

/// Returns true if the known invariants (octagons and congruences together) rule out the node's violation, or every step into the node.
bool SolverProofs::factsExclude(uint32_t node, const Budget &limits) {
  constexpr uint64_t ProofEffort = 1'000'000;
  SmtSolver solver(smt, ProofEffort);
  auto isPossible = [&](uint32_t at, Term condition) {
    return solver.checkWith(facts[at], condition, limits) != SmtAnswer::Unsatisfiable;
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

ProgramAnswer SolverProofs::analyzeIntervals() {
  EngineAnswer found = runSeparately([this](const Budget &limits, bool) -> EngineAnswer {
    IntervalAnalysis analysis(*graph, limits);
    if (!analysis.run())
      return {Verdict::Unknown, {}, "there are too many places and variables"};
    facts = analysis.facts();
    if (all_of(analysis.openViolations(), [&](uint32_t node) { return factsExclude(node, limits); }))
      return {Verdict::Holds, lemmasOfFacts(facts), ""};
    return {Verdict::Unknown, lemmasOfFacts(facts), "the bounds that it finds are too wide for a proof"};
  });
  takeFacts(found.lemmas);
  return answerOf(ProgramEngine::Intervals, found);
}

/// Runs Spacer in this process, where it can neither be paused nor report its work. So it is restarted with doubling
/// effort, which is charged in advance. Z3 does not count all its work, so a time limit ends an attempt that takes far
/// too long.
static EngineAnswer solveInAttempts(const BlockGraph &blocks, bool quantifiers, const Budget &budget) {
  constexpr double WorkOfSecond = 1000 * WorkPerMillisecond, Tolerance = 10;
  for (Work share = 20 * WorkPerMillisecond; budget.spend(share) == Budget::Limit::None;
       share = SaturatingAdd(share, share)) {
    Budget limits;
    limits.inherit(budget);
    limits.limitTo(0.5 + Tolerance * double(share) / WorkOfSecond);
    if (EngineAnswer found = solveBySpacer(blocks, quantifiers, share / WorkOfSmtEffort, limits); !found.isCut)
      return found;
  }
  return {};
}

ProgramAnswer SolverProofs::askSpacer(bool quantifiers) {
  auto work = [&](const Budget &limits, bool isInWorker) {
    BlockGraph blocks(*graph, facts);
    return isInWorker ? solveBySpacer(blocks, quantifiers, 0, limits) : solveInAttempts(blocks, quantifiers, limits);
  };
  return answerOf(ProgramEngine::Spacer, runSeparately(work));
}

ProgramAnswer SolverProofs::guessAndCheck() {
  auto work = [this](const Budget &limits, bool) { return checkGuesses(*graph, lemmasOfFacts(facts), limits); };
  return answerOf(ProgramEngine::Induction, runSeparately(work));
}

ProgramAnswer SolverProofs::searchBackwards() {
  auto work = [this](const Budget &limits, bool) {
    return solveBackwards(BlockGraph(*graph, facts), limits, maxSets());
  };
  return answerOf(ProgramEngine::Induction, runSeparately(work));
}

} // namespace tenon
