//===- tenon/Engines/Provers/ProgramChecker.h - Systems with data ---------===//
//
// This checker asks whether a composition of communicating programs can reach a violation or a deadlock, for data of
// any size. The question is undecidable, so several engines try, and the first conclusive answer counts.
// docs/engines.md describes them.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_ENGINES_PROVERS_PROGRAMCHECKER_H
#define TENON_ENGINES_PROVERS_PROGRAMCHECKER_H

#include "tenon/Check/Goals/Answer.h"
#include "tenon/Core/CompiledSteps/StepPlan.h"
#include "tenon/Core/Program/Expansion.h"
#include "tenon/Core/Program/TraceFormula.h"
#include "tenon/Engines/Provers/ProgramCertificate.h"

#include <array>

namespace tenon {

enum class ProgramEngine {
  ExplicitSearch, ///< Explicit breadth-first search, for finite data. Finds the canonical shortest counterexample
                  ///< (ProgramAnswer::run).
  SymbolicForwardSearch, ///< Symbolic breadth-first search of sets of states, up to a fixpoint. Finds the canonical
                         ///< shortest counterexample.
  Intervals, ///< Abstract interpretation with octagons (Mine, 2006) and widening. Finds a proof, or invariants for the
             ///< other engines.
  SymbolicBackwardSearch, ///< Searches backwards from the violating states, assuming the invariants of the interval
                          ///< analysis.
  Spacer,                 ///< Solves Horn clauses with Z3's Spacer, assuming the invariants of the interval analysis.
};
constexpr size_t ProgramEngineCount = 5;
llvm::StringRef programEngineName(ProgramEngine engine);

struct ProgramCheckOptions {
  ReachabilityGoal goal = ReachabilityGoal::Violation;
  /// The number of engines that run at a time.
  unsigned jobs = 1;
  /// Which engines are enabled, in the order of ProgramEngine; for tests. Only the explicit and the symbolic forward
  /// search can report a violation.
  std::array<bool, ProgramEngineCount> isEngineEnabled = {true, true, true, true, true};
  /// If nonzero, asks for a quick check whose answer does not depend on timing. It tries a short explicit search, then
  /// the symbolic forward search, the interval analysis and the backward search. The two symbolic searches are limited
  /// to this many sets of states.
  size_t maxStateSets = 0;
  /// If nonzero, only the explicit search runs, for about this many states.
  size_t maxStates = 0;
  /// If true, a proof must come with an invariant. Otherwise the verdict is Unknown instead of Holds.
  bool wantInvariant = false;
  /// If true, the explicit search needs no invariant despite `wantInvariant`, because the caller will use
  /// certifyStates().
  bool callerCertifiesStates = false;
  /// The reduction passes that the explicit search uses on a large system, unless an invariant is wanted.
  StepPasses passes = StepPasses::all();
  /// If true, the explicit search gives an invariant for a small system even without `wantInvariant`.
  bool wantsSmallInvariant = true;
};

struct ProgramAnswer {
  Verdict verdict = Verdict::Unknown;
  /// The engine that gave the answer. It may differ from run to run, as may the invariant.
  std::optional<ProgramEngine> engine;
  /// The shortest counterexample, if the verdict is Violated. Among equally short runs, the *canonical* one is chosen:
  /// first by the indices of its steps in stepsFrom(), then by the least initial values, then by the least inputs
  /// (leastValues()). The explicit search may give a longer run if finding the shortest would take millions of states.
  std::optional<ProgramRun> run;
  std::optional<ProgramInvariant> invariant;    ///< The proof, if the verdict is Holds.
  std::string reason;                           ///< Why the verdict is Unknown.
  std::vector<std::string> engineProgressNotes; ///< If the verdict is Unknown, how far each engine got.
  uint64_t stateCount = 0;                      ///< The number of states, or sets of states, that the search has seen.
  uint64_t depth = 0;                           ///< The depth that the search has reached.
  bool reachesError = false;                    ///< True if the search for a deadlock met ERROR, where runs end.
  std::optional<SearchStatistics> explicitStatistics; ///< The statistics of the explicit search, if it gave the answer
                                                      ///< and the data is finite or the system has threads.
  /// True if the explicit search has also shown that the system without its monitor reaches neither ERROR nor a
  /// deadlock.
  bool isErrorAndDeadlockFree = false;
  bool hasFewStates = false; ///< True if the explicit search gave the verdict Holds, with few enough states to describe
                             ///< them in an invariant.
  std::optional<UnconfirmedVerdict> unconfirmed = {}; ///< If set, the verdict that was found but not confirmed.
  /// If the verdict is Unknown, what kept the solver from accepting the system.
  std::optional<ExpansionFailure> expansionFailure = {};
  /// If one engine has stopped with Unknown while others may still decide, the limit that stopped it.
  /// Limit::States means that the engine gave up.
  Budget::Limit limit = Budget::Limit::None;
};

/// Decides whether the system can reach a violation or a deadlock, as `options.goal` says, by running decide() on all
/// ProgramEngine methods. The answer is deterministic except for `engine`, `invariant`, `engineProgressNotes` and the
/// statistics; whether the verdict is unknown can depend on the budget. Without a solver (hasSolver()), only the
/// explicit search runs, and no invariant can be confirmed.
ProgramAnswer checkProgram(const ProgramSystem &system, const ProgramCheckOptions &options, const Budget &budget);

/// Returns the run with the least initial values and inputs that takes the given steps, each identified by its index in
/// stepsFrom(). Returns nullopt if there is no such run, or a query is too hard. For the deadlock goal, the last state
/// must have no step.
std::optional<ProgramRun> canonicalRun(const ProgramSystem &system, ReachabilityGoal goal,
                                       llvm::ArrayRef<uint32_t> positions, const Budget &budget);

} // namespace tenon

#endif // TENON_ENGINES_PROVERS_PROGRAMCHECKER_H
