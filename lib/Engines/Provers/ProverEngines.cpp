//===- ProverEngines.cpp - Registers the engines for programs with data ---===//

#include "ProverEngines.h"

#include "FiniteSearch.h"
#include "SolverProofs.h"
#include "tenon/Core/CompiledSteps/FiniteStates.h"
#include "tenon/Core/Program/Clean.h"
#include "tenon/Support/Problem.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon {

//===----------------------------------------------------------------------===//
// Which engine suits which system
//===----------------------------------------------------------------------===//

std::string whyNotFinite(const Task &task) {
  if (!task.programs || !std::holds_alternative<SafetyAim>(task.aim))
    return "it is for deadlock and safety of systems with data";
  return all_of(task.programs->variables, smallDomainOf) && FiniteStates::canEnumerate(*task.programs)
             ? ""
             : "the data is not finite";
}

/// Returns true if the solver-based engines suit the task: its programs have numbers with a wide range, and steps with
/// small terms.
static bool suitsSolver(const Task &task) {
  auto isArray = [](const ProgramVariable &variable) { return variable.sort.kind == SortKind::Array; };
  return task.programs && hasSolver() &&
         !(hasCompoundSteps(*task.programs) && any_of(task.programs->variables, isArray)) &&
         (!hasFewInputs(*task.programs, tuning::MaxValuesOfNarrowVariable) ||
          any_of(task.programs->variables, [](const ProgramVariable &v) {
            return smallDomainOf(v).value_or(SmallDomain()).size() > tuning::MaxValuesOfNarrowVariable;
          }));
}

/// Returns true if the system has huge loops or quantifiers to unroll, wide or unbounded nonlinear arithmetic, or long
/// lists. A solver pays for every slot of a list, whereas an explicit search pays only for the slots in use.
static bool isHardForSolvers(const ProgramSystem &system) {
  if (hasLongLists(system.variables))
    return true;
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
  return copies + instances > tuning::MaxEasySolverExpansion;
}

/// Returns true if an explicit search is worth trying. That is so if all variables are bounded, since no solver gets to
/// the end of a loop that counts through a wide range. It is also so for threads and where the solver would be slow,
/// since unbounded integers often take few values anyway.
static bool suitsExplicitSearch(const ProgramSystem &system, const Budget &budget) {
  auto isBounded = [](const ProgramVariable &variable) { return variable.low || smallDomainOf(variable); };
  if (all_of(system.variables, isBounded) || hasThreads(system) || isHardForSolvers(system))
    return true;
  ProgramSystem copies = system;
  return expandForSolver(copies, budget) ||
         !StepGraph(copies, ReachabilityGoal::Violation).complete(tuning::MaxEasySolverControlStates, budget);
}

static bool isEngineSelected(const ProgramCheckOptions &options, ProgramEngine engine) {
  return options.isEngineEnabled[static_cast<size_t>(engine)];
}

//===----------------------------------------------------------------------===//
// The searches
//===----------------------------------------------------------------------===//

static void concludeExhaustedSearch(ProgramAnswer &answer, const FiniteSearch &search, const ProgramSystem &system,
                                    const ProgramCheckOptions &options, const Budget &budget) {
  // Charge the work in advance, because another engine may find a short invariant before this long one is confirmed.
  bool needsInvariant = options.wantInvariant && !options.callerCertifiesStates;
  if (needsInvariant && !hasSolver())
    return markUnconfirmed(answer, Verdict::Holds, needsSolver("the certificate"));
  std::optional<ProgramInvariant> invariant;
  if (needsInvariant ? budget.spend(tuning::WorkPerInvariantState * search.stateCount()) == Budget::Limit::None
                     : options.wantsSmallInvariant && search.isSmallEnoughForInvariant())
    invariant = invariantOfStates(system, budget);
  if (needsInvariant && (!invariant || certifyInvariant(system, options.goal, *invariant, budget) != true))
    return;
  answer.verdict = Verdict::Holds;
  answer.invariant = std::move(invariant);
  answer.hasFewStates = search.isSmallEnoughForInvariant();
  answer.isErrorAndDeadlockFree = search.isErrorAndDeadlockFree();
}

/// Runs the explicit search until it has `most` states, but for at least one slice. An integer without small bounds is
/// stored in 32 bits.
static ProgramAnswer searchExplicitly(const Task &task, const ProgramCheckOptions &options, size_t most,
                                      const Budget &budget) {
  using Status = FiniteSearch::Status;
  const ProgramSystem &system = *task.programs;
  ProgramAnswer answer;
  if (!isEngineSelected(options, ProgramEngine::ExplicitSearch) || !FiniteStates::canEnumerate(system))
    return answer;
  bool isDeadlock = options.goal == ReachabilityGoal::Deadlock;
  // Use no reductions if an invariant is wanted. The invariant describes all states, so the search must show that they
  // can be enumerated.
  FiniteSearch search(
      system, {!isDeadlock, isDeadlock, options.jobs, options.wantInvariant ? StepPasses() : options.passes}, budget);
  Status status = search.advance();
  while (status == Status::Running && search.stateCount() < most && budget.exceeded() == Budget::Limit::None)
    status = search.advance();
  answer.stateCount = search.stateCount();
  answer.depth = search.statistics().depth;
  answer.reachesError = search.reachesError();
  if (status == Status::Exhausted)
    concludeExhaustedSearch(answer, search, system, options, budget);
  if (status == Status::Violated) {
    if (const auto &onViolation = task.safetyAim().onViolation)
      onViolation(system);
    answer.run = search.counterexample(task);
  }
  if (answer.run)
    answer.verdict = Verdict::Violated;
  if (answer.verdict != Verdict::Unknown) {
    answer.engine = ProgramEngine::ExplicitSearch;
    if (all_of(system.variables, smallDomainOf) || hasThreads(system))
      answer.explicitStatistics = search.statistics();
    return answer;
  }
  answer.limit = status == Status::GivenUp && !search.hasOmittedSteps() ? budget.causeOfFailure() : budget.exceeded();
  if (answer.limit != Budget::Limit::None)
    answer.reason = budget.describe(answer.limit);
  return answer;
}

/// Runs only the explicit search, for when the solver is unavailable. Limits the states if some integer may keep taking
/// new values.
static ProgramAnswer searchWithoutSolver(const Task &task, const ProgramCheckOptions &options,
                                         const std::optional<ExpansionFailure> &obstacle, const Budget &budget) {
  size_t most = options.maxStateSets != 0                         ? 0
                : all_of(task.programs->variables, smallDomainOf) ? SIZE_MAX
                                                                  : tuning::MaxStatesWithoutSolver;
  ProgramAnswer answer = searchExplicitly(task, options, most, budget);
  if (answer.verdict != Verdict::Unknown)
    return answer;
  answer.expansionFailure = obstacle;
  if (obstacle || answer.reason.empty())
    answer.reason = obstacle ? obstacle->describe(nullptr, budget) : needsSolver();
  return answer;
}

/// Implements `--method=symbolic`, which accepts every task about programs. A quick check (`maxStateSets`) has no other
/// engines beside it and no worker process, so this function then calls the engines that obey such a limit, one after
/// the other.
static ProgramAnswer runSymbolicMethod(Task task, const ProgramCheckOptions &options, const Budget &budget) {
  const ProgramSystem &system = *task.programs;
  if (options.maxStates != 0)
    return searchExplicitly(task, options, options.maxStates, budget);
  if (!hasSolver())
    return searchWithoutSolver(task, options, std::nullopt, budget);
  if (all_of(system.variables, smallDomainOf) || hasThreads(system) || isHardForSolvers(system))
    if (ProgramAnswer first = searchExplicitly(task, options, 0, budget);
        first.engine || budget.exceeded() != Budget::Limit::None)
      return first;
  if (options.maxStateSets != 0)
    task.scheduling.startWorker = nullptr;
  SolverProofs proofs(task, options, budget);
  if (proofs.expansionFailure())
    return searchWithoutSolver(task, options, proofs.expansionFailure(), budget);
  ProgramAnswer answer;
  answer.limit = Budget::Limit::States;
  if (isEngineSelected(options, ProgramEngine::SymbolicForwardSearch))
    answer = proofs.searchForwards();
  if (!proofs.isGraphComplete())
    answer.engineProgressNotes.push_back("proofs: none was tried, because there are more than " +
                                         std::to_string(proofs.controlStateCount()) + " places");
  if (answer.engine || options.maxStateSets == 0 || !proofs.isGraphComplete())
    return answer;
  ProgramAnswer proof =
      isEngineSelected(options, ProgramEngine::Intervals) ? proofs.analyzeIntervals() : ProgramAnswer();
  if (!proof.engine)
    proof = proofs.searchBackwards();
  return proof.engine ? proof : answer;
}

//===----------------------------------------------------------------------===//
// The entries of the engine table
//===----------------------------------------------------------------------===//

namespace {

class ProverEngine : public Engine {
public:
  ProverEngine(ProgramEngine engine, ProverAdapter caller, StringRef name = "", StringRef summary = "")
      : Engine(name, summary, Input::Programs), engine(engine), adapter(std::move(caller)) {}

  StringRef displayName() const override { return programEngineName(engine); }
  bool needsWorkerProcess() const override { return engine != ProgramEngine::ExplicitSearch; }
  FeatureSet features(const Task &) const override {
    return FeaturesOfSteps | FeatureSet{Feature::Initially, Feature::Acceptance};
  }
  std::string obstacle(const Task &task) const override {
    if (!task.programs)
      return "it is for deadlock and safety of systems with data";
    return task.isSecondaryEngine() && !hasSolver() ? needsSolver() : "";
  }

protected:
  Expected<Finding> findingFromAnswer(const ProgramAnswer &answer, const Task &task, const Budget &budget) const {
    if (answer.run && !isConfirmedByReplay(*answer.run, adapter.optionsOf(task).goal == ReachabilityGoal::Deadlock))
      return replayError();
    Finding finding = adapter.findingOf(answer, task, budget);
    if (finding.verdict() != Verdict::Unknown)
      return finding;
    finding.limit = answer.limit == Budget::Limit::None ? budget.exceeded() : answer.limit;
    // Report that a limit was hit, since an unknown verdict without a limit would stop the other engines too.
    if (task.isSecondaryEngine() && finding.limit == Budget::Limit::None)
      finding.limit = Budget::Limit::States;
    return finding;
  }

  ProgramEngine engine;
  ProverAdapter adapter;
};

/// The explicit search. It runs first if the data is finite, and otherwise alongside the other engines.
class ExplicitProverEngine : public ProverEngine {
public:
  explicit ExplicitProverEngine(ProverAdapter given) : ProverEngine(ProgramEngine::ExplicitSearch, std::move(given)) {}

  std::string obstacle(const Task &task) const override {
    if (task.maxStates != 0 || task.maxSymbolicStates != 0)
      return "only a short look is wanted";
    return task.isSecondaryEngine() ? ProverEngine::obstacle(task) : whyNotFinite(task);
  }
  Expected<Finding> run(const Task &task, const Budget &budget) const override {
    if (!FiniteStates::canEnumerate(*task.programs) || !suitsExplicitSearch(*task.programs, budget))
      return problem("the data is unbounded");
    ProgramAnswer answer = searchExplicitly(task, adapter.optionsOf(task), SIZE_MAX, budget);
    if (!answer.engine && answer.limit == Budget::Limit::None)
      return problem("a value or a step is too large for single states");
    return findingFromAnswer(answer, task, budget);
  }
};

/// The explicit search for systems with threads, whose integers mostly take few values even without bounds. It runs
/// first, but the solver-based engines get as much work.
class ExplicitThreadsEngine : public ExplicitProverEngine {
public:
  using ExplicitProverEngine::ExplicitProverEngine;

  bool handlesInfiniteStates() const override { return true; }

  std::string obstacle(const Task &task) const override {
    if (task.maxStates != 0 || task.maxSymbolicStates != 0 || !task.programs)
      return ExplicitProverEngine::obstacle(task);
    return !hasSolver()                 ? "without a solver, its search might never end"
           : hasThreads(*task.programs) ? ""
                                        : "the system has no threads";
  }
};

class SymbolicMethodEngine : public ProverEngine {
public:
  explicit SymbolicMethodEngine(ProverAdapter given)
      : ProverEngine(ProgramEngine::SymbolicForwardSearch, std::move(given), "symbolic",
                     "reason about the data of components, which may be unbounded") {}

  bool handlesInfiniteStates() const override { return true; }
  Expected<Finding> run(const Task &task, const Budget &budget) const override {
    return findingFromAnswer(runSymbolicMethod(task, adapter.optionsOf(task), budget), task, budget);
  }
};

class SolverBasedEngine : public ProverEngine {
public:
  SolverBasedEngine(ProgramEngine which, ProverAdapter given, bool quantifiers)
      : ProverEngine(which, std::move(given)), usesQuantifiers(quantifiers) {}

  StringRef displayName() const override {
    return usesQuantifiers ? "spacer with quantifiers" : ProverEngine::displayName();
  }
  Expected<Finding> run(const Task &task, const Budget &budget) const override {
    ProgramCheckOptions options = adapter.optionsOf(task);
    if (!isEngineSelected(options, engine))
      return findingFromAnswer({}, task, budget);
    auto isArray = [](const CellView::Variable &variable) { return variable.term->sort().kind == SortKind::Array; };
    if (usesQuantifiers && none_of(CellView(*task.programs).variables(), isArray))
      return problem("the system has no large array");
    SolverProofs proofs(task, options, budget);
    if (proofs.expansionFailure())
      return problem(proofs.expansionFailure()->describe(nullptr, budget));
    if (engine == ProgramEngine::SymbolicForwardSearch)
      return findingFromAnswer(proofs.searchForwards(), task, budget);
    if (!proofs.isGraphComplete())
      return problem("the system has too many places");
    budget.progress({.text = "no answer yet"});
    if (engine != ProgramEngine::Intervals)
      return findingFromAnswer(
          engine == ProgramEngine::Spacer ? proofs.askSpacer(usesQuantifiers) : proofs.searchBackwards(), task, budget);
    Expected<Finding> finding = findingFromAnswer(proofs.analyzeIntervals(), task, budget);
    if (finding && finding->verdict() == Verdict::Unknown)
      finding->resultForDependents = proofs.serializeInvariants();
    return finding;
  }

private:
  bool usesQuantifiers;
};

} // namespace

void addProverEngines(EngineTable &table, const ProverAdapter &caller) {
  auto addSolver = [&](ProgramEngine engine, const Engine *follows = nullptr, bool quantifiers = false) {
    table.add(std::make_unique<SolverBasedEngine>(engine, caller, quantifiers),
              TurnPolicy{.suitsTask = suitsSolver, .predecessor = follows});
    return table.schedule().turnPolicies.back().engine;
  };
  if (!caller.hasExplicitSearch)
    table.add(std::make_unique<ExplicitProverEngine>(caller));
  table.add(std::make_unique<ExplicitThreadsEngine>(caller));
  table.add(std::make_unique<SymbolicMethodEngine>(caller));
  table.add(std::make_unique<ExplicitProverEngine>(caller), TurnPolicy());
  addSolver(ProgramEngine::SymbolicForwardSearch);
  const Engine *intervals = addSolver(ProgramEngine::Intervals);
  addSolver(ProgramEngine::Spacer, intervals, /*quantifiers=*/true);
  addSolver(ProgramEngine::Spacer, intervals);
  addSolver(ProgramEngine::SymbolicBackwardSearch, intervals);
}

} // namespace tenon
