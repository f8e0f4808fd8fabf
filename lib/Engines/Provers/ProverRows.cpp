//===- ProverRows.cpp - Registers the engines for programs with data ------===//

#include "ProverRows.h"

#include "FiniteSearch.h"
#include "SolverProofs.h"
#include "tenon/Core/CompiledSteps/FiniteStates.h"
#include "tenon/Core/Program/Clean.h"
#include "tenon/Support/Problem.h"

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
  constexpr uint64_t FewValues = 256;
  auto isArray = [](const ProgramVariable &variable) { return variable.sort.kind == SortKind::Array; };
  return task.programs && hasSolver() &&
         !(hasCompoundSteps(*task.programs) && any_of(task.programs->variables, isArray)) &&
         (!hasFewInputs(*task.programs, FewValues) || any_of(task.programs->variables, [](const ProgramVariable &v) {
           return smallDomainOf(v).value_or(SmallDomain()).size() > FewValues;
         }));
}

/// Returns true if the system has huge loops or quantifiers to unroll, wide or unbounded nonlinear arithmetic, or long lists. A solver pays for every slot of a list, whereas an explicit search pays only for the slots in use.
static bool isHardForSolvers(const ProgramSystem &system) {
  constexpr double ManyInstances = 4096;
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
  return copies + instances > ManyInstances;
}

/// Returns true if an explicit search is worth trying. That is so if all variables are bounded, since no solver gets to the end of a loop that counts through a wide range. It is also so for threads and where the solver would be slow, since unbounded integers often take few values anyway.
static bool suitsExplicitSearch(const ProgramSystem &system, const Budget &budget) {
  constexpr size_t ManyPlaces = 1000;
  auto isBounded = [](const ProgramVariable &variable) { return variable.low || smallDomainOf(variable); };
  if (all_of(system.variables, isBounded) || hasThreads(system) || isHardForSolvers(system))
    return true;
  ProgramSystem copies = system;
  return expandForSolver(copies, budget) ||
         !StepGraph(copies, ReachabilityGoal::Violation).complete(ManyPlaces, budget);
}

static bool selects(const ProgramCheckOptions &options, ProgramEngine engine) {
  return options.engines[static_cast<size_t>(engine)];
}

//===----------------------------------------------------------------------===//
// The searches
//===----------------------------------------------------------------------===//

static void proveByStates(ProgramAnswer &answer, const FiniteSearch &search, const ProgramSystem &system,
                          const ProgramCheckOptions &options, const Budget &budget) {
  // Charge the work in advance, because another engine may find a short invariant before this long one is confirmed.
  constexpr Work WorkOfDescribedState = 5000;
  bool needsInvariant = options.wantInvariant && !options.certifiesStates;
  if (needsInvariant && !hasSolver())
    return markUnconfirmed(answer, Verdict::Holds, needsSolver("the certificate"));
  std::optional<ProgramInvariant> invariant;
  if (needsInvariant ? budget.spend(WorkOfDescribedState * search.stateCount()) == Budget::Limit::None
                     : options.wantsSmallInvariant && search.isSmallForInvariant())
    invariant = invariantOfStates(system, budget);
  if (needsInvariant && (!invariant || certifyInvariant(system, options.goal, *invariant, budget) != true))
    return;
  answer.verdict = Verdict::Holds;
  answer.invariant = std::move(invariant);
  answer.hasFewStates = search.isSmallForInvariant();
  answer.isErrorAndDeadlockFree = search.isErrorAndDeadlockFree();
}

/// Runs the explicit search until it has `most` states, but for at least one slice. An integer without small bounds is
/// stored in 32 bits.
static ProgramAnswer searchExplicitly(const Task &task, const ProgramCheckOptions &options, size_t most,
                                      const Budget &budget) {
  using Status = FiniteSearch::Status;
  const ProgramSystem &system = *task.programs;
  ProgramAnswer answer;
  if (!selects(options, ProgramEngine::States) || !FiniteStates::canEnumerate(system))
    return answer;
  bool isDeadlock = options.goal == ReachabilityGoal::Deadlock;
  // Use no reductions if an invariant is wanted. The invariant describes all states, so the search must show that they can be enumerated.
  FiniteSearch search(
      system, {!isDeadlock, isDeadlock, options.jobs, options.wantInvariant ? StepPasses() : options.passes}, budget);
  Status status = search.advance();
  while (status == Status::Running && search.stateCount() < most && budget.exceeded() == Budget::Limit::None)
    status = search.advance();
  answer.states = search.stateCount();
  answer.depth = search.statistics().depth;
  answer.reachesError = search.reachesError();
  if (status == Status::Exhausted)
    proveByStates(answer, search, system, options, budget);
  if (status == Status::Violated) {
    if (const auto &onViolation = task.safety().onViolation)
      onViolation(system);
    answer.run = search.run(task);
  }
  if (answer.run)
    answer.verdict = Verdict::Violated;
  if (answer.verdict != Verdict::Unknown) {
    answer.engine = ProgramEngine::States;
    if (all_of(system.variables, smallDomainOf) || hasThreads(system))
      answer.searched = search.statistics();
    return answer;
  }
  answer.limit = status == Status::GivenUp && !search.isIncomplete() ? budget.causeOfFailure() : budget.exceeded();
  if (answer.limit != Budget::Limit::None)
    answer.reason = budget.describe(answer.limit);
  return answer;
}

/// Runs only the explicit search, for when the solver is unavailable. Limits the states if some integer may keep taking
/// new values.
static ProgramAnswer searchWithoutSolver(const Task &task, const ProgramCheckOptions &options,
                                         const std::optional<ExpansionFailure> &obstacle, const Budget &budget) {
  constexpr size_t UnboundedStates = 1'000'000;
  size_t most = options.maxSets != 0 ? 0 : all_of(task.programs->variables, smallDomainOf) ? SIZE_MAX : UnboundedStates;
  ProgramAnswer answer = searchExplicitly(task, options, most, budget);
  if (answer.verdict != Verdict::Unknown)
    return answer;
  answer.obstacle = obstacle;
  if (obstacle || answer.reason.empty())
    answer.reason = obstacle ? obstacle->describe(nullptr, budget) : needsSolver();
  return answer;
}

/// Implements `--method=symbolic`, which accepts every task about programs. A quick check (`maxStateSets`) has no other engines beside it and no worker process, so this function then calls the engines that obey such a limit, one after the other.
static ProgramAnswer searchAnyData(Task task, const ProgramCheckOptions &options, const Budget &budget) {
  const ProgramSystem &system = *task.programs;
  if (options.maxStates != 0)
    return searchExplicitly(task, options, options.maxStates, budget);
  if (!hasSolver())
    return searchWithoutSolver(task, options, std::nullopt, budget);
  if (all_of(system.variables, smallDomainOf) || hasThreads(system) || isHardForSolvers(system))
    if (ProgramAnswer first = searchExplicitly(task, options, 0, budget);
        first.engine || budget.exceeded() != Budget::Limit::None)
      return first;
  if (options.maxSets != 0)
    task.scheduling.startWorker = nullptr;
  SolverProofs proofs(task, options, budget);
  if (proofs.obstacle())
    return searchWithoutSolver(task, options, proofs.obstacle(), budget);
  ProgramAnswer answer;
  answer.limit = Budget::Limit::States;
  if (selects(options, ProgramEngine::Search))
    answer = proofs.searchSets();
  if (!proofs.isGraphComplete())
    answer.notes.push_back("proofs: none was tried, because there are more than " +
                           std::to_string(proofs.placeCount()) + " places");
  if (answer.engine || options.maxSets == 0 || !proofs.isGraphComplete())
    return answer;
  ProgramAnswer proof = selects(options, ProgramEngine::Intervals) ? proofs.analyzeIntervals() : ProgramAnswer();
  if (!proof.engine)
    proof = proofs.searchBackwards();
  return proof.engine ? proof : answer;
}

//===----------------------------------------------------------------------===//
// The entries of the engine table
//===----------------------------------------------------------------------===//

namespace {

class ProverRow : public Engine {
public:
  ProverRow(ProgramEngine engine, ProverAdapter caller, StringRef name = "", StringRef summary = "")
      : Engine(name, summary, Input::Programs), engine(engine), caller(std::move(caller)) {}

  StringRef title() const override { return programEngineName(engine); }
  bool needsProcess() const override { return engine != ProgramEngine::States; }
  FeatureSet features(const Task &) const override {
    return FeaturesOfSteps | FeatureSet{Feature::Initially, Feature::Acceptance};
  }
  std::string obstacle(const Task &task) const override {
    if (!task.programs)
      return "it is for deadlock and safety of systems with data";
    return task.runsBesideOthers() && !hasSolver() ? needsSolver() : "";
  }

protected:
  Expected<Finding> conclude(const ProgramAnswer &answer, const Task &task, const Budget &budget) const {
    if (answer.run && !isConfirmedByReplay(*answer.run, caller.optionsOf(task).goal == ReachabilityGoal::Deadlock))
      return replayError();
    Finding finding = caller.findingOf(answer, task, budget);
    if (finding.verdict() != Verdict::Unknown)
      return finding;
    finding.limit = answer.limit == Budget::Limit::None ? budget.exceeded() : answer.limit;
    // Report that a limit was hit, since an unknown verdict without a limit would stop the other engines too.
    if (task.runsBesideOthers() && finding.limit == Budget::Limit::None)
      finding.limit = Budget::Limit::States;
    return finding;
  }

  ProgramEngine engine;
  ProverAdapter caller;
};

/// The explicit search. It runs first if the data is finite, and otherwise alongside the other engines.
class SingleStatesRow : public ProverRow {
public:
  explicit SingleStatesRow(ProverAdapter given) : ProverRow(ProgramEngine::States, std::move(given)) {}

  std::string obstacle(const Task &task) const override {
    if (task.maxStates != 0 || task.maxSets != 0)
      return "only a short look is wanted";
    return task.runsBesideOthers() ? ProverRow::obstacle(task) : whyNotFinite(task);
  }
  Expected<Finding> run(const Task &task, const Budget &budget) const override {
    if (!FiniteStates::canEnumerate(*task.programs) || !suitsExplicitSearch(*task.programs, budget))
      return problem("the data is unbounded");
    ProgramAnswer answer = searchExplicitly(task, caller.optionsOf(task), SIZE_MAX, budget);
    if (!answer.engine && answer.limit == Budget::Limit::None)
      return problem("a value or a step is too large for single states");
    return conclude(answer, task, budget);
  }
};

/// The explicit search for systems with threads, whose integers mostly take few values even without bounds. It runs
/// first, but the solver-based engines get as much work.
class ThreadStatesRow : public SingleStatesRow {
public:
  using SingleStatesRow::SingleStatesRow;

  bool handlesInfiniteStates() const override { return true; }

  std::string obstacle(const Task &task) const override {
    if (task.maxStates != 0 || task.maxSets != 0 || !task.programs)
      return SingleStatesRow::obstacle(task);
    return !hasSolver()                 ? "without a solver, its search might never end"
           : hasThreads(*task.programs) ? ""
                                        : "the system has no threads";
  }
};

class AnyDataRow : public ProverRow {
public:
  explicit AnyDataRow(ProverAdapter given)
      : ProverRow(ProgramEngine::Search, std::move(given), "symbolic",
                  "reason about the data of components, which may be unbounded") {}

  bool handlesInfiniteStates() const override { return true; }
  Expected<Finding> run(const Task &task, const Budget &budget) const override {
    return conclude(searchAnyData(task, caller.optionsOf(task), budget), task, budget);
  }
};

class SolverRow : public ProverRow {
public:
  SolverRow(ProgramEngine which, ProverAdapter given, bool quantifiers)
      : ProverRow(which, std::move(given)), quantifiers(quantifiers) {}

  StringRef title() const override { return quantifiers ? "spacer with quantifiers" : ProverRow::title(); }
  Expected<Finding> run(const Task &task, const Budget &budget) const override {
    ProgramCheckOptions options = caller.optionsOf(task);
    if (!selects(options, engine))
      return conclude({}, task, budget);
    auto isArray = [](const CellView::Variable &variable) { return variable.term->sort().kind == SortKind::Array; };
    if (quantifiers && none_of(CellView(*task.programs).variables(), isArray))
      return problem("the system has no large array");
    SolverProofs proofs(task, options, budget);
    if (proofs.obstacle())
      return problem(proofs.obstacle()->describe(nullptr, budget));
    if (engine == ProgramEngine::Search)
      return conclude(proofs.searchSets(), task, budget);
    if (!proofs.isGraphComplete())
      return problem("the system has too many places");
    budget.progress({.text = "no answer yet"});
    if (engine != ProgramEngine::Intervals)
      return conclude(engine == ProgramEngine::Spacer ? proofs.askSpacer(quantifiers) : proofs.searchBackwards(), task,
                      budget);
    Expected<Finding> finding = conclude(proofs.analyzeIntervals(), task, budget);
    if (finding && finding->verdict() == Verdict::Unknown)
      finding->handover = proofs.handover();
    return finding;
  }

private:
  bool quantifiers;
};

} // namespace

void addProverEngines(EngineTable &table, const ProverAdapter &caller) {
  auto addSolver = [&](ProgramEngine engine, const Engine *follows = nullptr, bool quantifiers = false) {
    table.add(std::make_unique<SolverRow>(engine, caller, quantifiers),
              Turn{.suitsTask = suitsSolver, .follows = follows});
    return table.schedule().turns.back().engine;
  };
  if (!caller.hasExplicitSearch)
    table.add(std::make_unique<SingleStatesRow>(caller));
  table.add(std::make_unique<ThreadStatesRow>(caller));
  table.add(std::make_unique<AnyDataRow>(caller));
  table.add(std::make_unique<SingleStatesRow>(caller), Turn());
  addSolver(ProgramEngine::Search);
  const Engine *intervals = addSolver(ProgramEngine::Intervals);
  addSolver(ProgramEngine::Spacer, intervals, /*quantifiers=*/true);
  addSolver(ProgramEngine::Spacer, intervals);
  addSolver(ProgramEngine::Induction, intervals);
}

} // namespace tenon
