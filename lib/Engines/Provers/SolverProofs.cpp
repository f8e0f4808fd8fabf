//===- SolverProofs.cpp - The engines for data that use the solver --------===//

#include "SolverProofs.h"

#include "BackwardSearch.h"
#include "GuessCheck.h"
#include "HornEngine.h"
#include "IntervalAnalysis.h"
#include "SymbolicSearch.h"
#include "tenon/Check/Goals/RunInWorker.h"
#include "tenon/Core/Program/ChosenMoves.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon {

SolverProofs::SolverProofs(const Task &task, const ProgramCheckOptions &options, const Budget &budget)
    : task(task), system(*task.programs), options(options), budget(budget), smt(*system.terms) {
  Budget limits;
  limits.inherit(budget);
  if (options.maxStateSets != 0)
    limits.limitWork(tuning::MaxQuickCheckExpansionWork);
  if (needsExpansion(system, {.expandsArithmetic = true}))
    failedExpansion = expandForSolver(expandedSystem.emplace(system), limits);
  if (failedExpansion)
    return;
  Budget places;
  places.inherit(budget);
  places.limitWork(tuning::MaxQuickCheckGraphWork);
  graph.emplace(expandedSystem ? *expandedSystem : system, options.goal)
      .complete(tuning::MaxSolverControlStates, options.maxStateSets != 0 ? places : budget);
  knownInvariants.resize(graph->size());
  if (const auto *bytes = std::any_cast<std::string>(&task.scheduling.predecessorResult))
    setKnownInvariants(EngineAnswer::unpack(*system.terms, *bytes).value_or(EngineAnswer()).lemmas);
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

void SolverProofs::setKnownInvariants(const NodeLemmas &lemmas) {
  for (auto [conditions, known] : zip(knownInvariants, lemmas)) {
    conditions.clear();
    for (const Lemma &lemma : known)
      conditions.push_back(lemma.condition);
  }
}

std::any SolverProofs::serializeInvariants() const {
  return EngineAnswer{Verdict::Unknown, lemmasOfFacts(knownInvariants), ""}.pack();
}

EngineAnswer SolverProofs::runEngineInWorker(function_ref<EngineAnswer(const Budget &, bool)> work) {
  std::string bytes = runInWorker(task, budget, [&](const Budget &limits, bool isInWorker) {
    EngineAnswer found;
    if (limits.spend(tuning::WorkPerSolverEngineStart) == Budget::Limit::None)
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
    ProgramInvariant::Entry entry{
        found.controlStates.empty() ? graph->node(node).place : Place(ArrayRef(found.controlStates[node])), {}};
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

void SolverProofs::addCounterexample(ProgramAnswer &answer, ArrayRef<uint32_t> trace) const {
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
  answer.stateCount = found.stateSetCount;
  answer.depth = found.depth;
  if (found.verdict == Verdict::Violated && engine == ProgramEngine::SymbolicForwardSearch) {
    answer.engine = engine;
    addCounterexample(answer, found.trace);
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

ProgramAnswer SolverProofs::searchForwards() {
  auto work = [this](const Budget &limits, bool) {
    using Status = SymbolicSearch::Status;
    SymbolicSearch search(*graph, smt, limits);
    Status status = search.run(stateSetLimit());
    EngineAnswer found;
    found.stateSetCount = search.stateCount();
    found.depth = search.depth();
    if (status == Status::Violated) {
      found.verdict = Verdict::Violated;
      found.trace = search.trace();
    } else if (status == Status::Exhausted) {
      found.verdict = Verdict::Holds;
      for (Term set : search.invariants().value_or(std::vector<Term>())) {
        const Place &place = graph->node(found.controlStates.size()).place;
        found.controlStates.emplace_back(place.begin(), place.end());
        found.lemmas.push_back({Lemma{{}, set}});
      }
    } else if (status == Status::Undecided) {
      found.reason = std::to_string(found.stateSetCount) + " sets of states; some runs were too hard to decide";
    } else if (status == Status::Limit) {
      found.limit = limits.causeOfFailure();
    }
    return found;
  };
  return answerOf(ProgramEngine::SymbolicForwardSearch, runEngineInWorker(work));
}

/// Returns true if the known invariants (octagons and congruences together) rule out the node's violation, or every
/// step into the node.
bool SolverProofs::invariantsExcludeViolation(uint32_t node, const Budget &limits) {
  SmtSolver solver(smt, tuning::IntervalProofSolverEffort);
  auto isPossible = [&](uint32_t at, Term condition) {
    return solver.checkWith(knownInvariants[at], condition, limits) != SmtAnswer::Unsatisfiable;
  };
  if (!isPossible(node, graph->node(node).violation))
    return true;
  if (node == 0)
    return false;
  for (uint32_t from = 0; from < graph->size(); ++from)
    for (const GraphStep &step : graph->node(from).steps)
      if (step.target == node && isPossible(from, step.guard))
        return false;
  knownInvariants[node] = {graph->terms().boolean(false)};
  return true;
}

ProgramAnswer SolverProofs::analyzeIntervals() {
  EngineAnswer found = runEngineInWorker([this](const Budget &limits, bool) -> EngineAnswer {
    IntervalAnalysis analysis(*graph, limits);
    if (!analysis.run())
      return {Verdict::Unknown, {}, "there are too many places and variables"};
    knownInvariants = analysis.facts();
    if (all_of(analysis.openViolations(), [&](uint32_t node) { return invariantsExcludeViolation(node, limits); }))
      return {Verdict::Holds, lemmasOfFacts(knownInvariants), ""};
    return {Verdict::Unknown, lemmasOfFacts(knownInvariants), "the bounds that it finds are too wide for a proof"};
  });
  setKnownInvariants(found.lemmas);
  return answerOf(ProgramEngine::Intervals, found);
}

/// Runs Spacer in this process, where it can neither be paused nor report its work. So it is restarted with doubling
/// effort, which is charged in advance. Z3 does not count all its work, so a time limit ends an attempt that takes far
/// too long.
static EngineAnswer runSpacerWithRestarts(const BlockGraph &blocks, bool quantifiers, const Budget &budget) {
  constexpr double WorkPerSecond = 1000 * WorkPerMillisecond;
  for (Work share = 20 * WorkPerMillisecond; budget.spend(share) == Budget::Limit::None;
       share = SaturatingAdd(share, share)) {
    Budget limits;
    limits.inherit(budget);
    limits.limitTo(0.5 + tuning::SpacerTimeToleranceFactor * double(share) / WorkPerSecond);
    if (EngineAnswer found = solveBySpacer(blocks, quantifiers, share / WorkOfSmtEffort, limits); !found.wasInterrupted)
      return found;
  }
  return {};
}

ProgramAnswer SolverProofs::askSpacer(bool quantifiers) {
  auto work = [&](const Budget &limits, bool isInWorker) {
    BlockGraph blocks(*graph, knownInvariants);
    return isInWorker ? solveBySpacer(blocks, quantifiers, 0, limits)
                      : runSpacerWithRestarts(blocks, quantifiers, limits);
  };
  return answerOf(ProgramEngine::Spacer, runEngineInWorker(work));
}

ProgramAnswer SolverProofs::guessAndCheck() {
  auto work = [this](const Budget &limits, bool) {
    return checkGuesses(*graph, lemmasOfFacts(knownInvariants), limits);
  };
  return answerOf(ProgramEngine::SymbolicBackwardSearch, runEngineInWorker(work));
}

ProgramAnswer SolverProofs::searchBackwards() {
  auto work = [this](const Budget &limits, bool) {
    return solveBackwards(BlockGraph(*graph, knownInvariants), limits, stateSetLimit());
  };
  return answerOf(ProgramEngine::SymbolicBackwardSearch, runEngineInWorker(work));
}

} // namespace tenon
