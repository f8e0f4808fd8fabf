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
  States,    ///< Searches single states breadth first, where data is finite. It finds the canonical trace.
  Search,    ///< Searches sets of states breadth first until no new ones appear. It finds the canonical trace.
  Intervals, ///< Uses octagons (Mine, 2006) with widening. It finds a proof, or facts for the other engines.
  Induction, ///< Searches backwards from the goal, within the facts that Intervals has found.
  Spacer,    ///< Solves Horn clauses, within the same facts.
};
constexpr size_t ProgramEngineCount = 5;
llvm::StringRef programEngineName(ProgramEngine engine);

struct ProgramCheckOptions {
  ReachabilityGoal goal = ReachabilityGoal::Violation;
  /// The number of engines that run at a time.
  unsigned jobs = 1;
  /// Tests select engines here, in the order of ProgramEngine. Only States and Search can report a violation.
  std::array<bool, ProgramEngineCount> engines = {true, true, true, true, true};
  /// A value other than 0 asks for a quick check whose answer does not depend on timing. It tries a few single states,
  /// then Search, Intervals and Induction. Search and Induction are limited to this many sets of states. 0 means no
  /// limit.
  size_t maxSets = 0;
  /// If not 0, only single states are searched, and about so many of them.
  size_t maxStates = 0;
  /// If set, Holds has to come with an invariant, or the verdict is Unknown.
  bool wantInvariant = false;
  /// With wantInvariant, States need not give one, because the caller will use certifyStates().
  bool certifiesStates = false;
  StepPasses passes = StepPasses::all(); ///< States uses these on a large system, unless an invariant is wanted.
  /// States gives an invariant for a small system even without wantInvariant.
  bool describesFewStates = true;
};

struct ProgramAnswer {
  Verdict verdict = Verdict::Unknown;
  /// The engine that gave the answer. It may differ from run to run, as may the invariant.
  std::optional<ProgramEngine> engine;
  /// For Violated, this is the shortest run. Ties go to the least sequence of positions in stepsFrom(), and then to the
  /// least values (leastValues()), initial ones first, then those that are read, in order. A run of States is only
  /// short, if it would take millions of states to find the shortest.
  std::optional<ProgramRun> run;
  std::optional<ProgramInvariant> invariant; ///< The proof, if the verdict is Holds.
  std::string reason;                        ///< Why the verdict is Unknown.
  std::vector<std::string> notes;            ///< Unknown: how far each engine has got.
  uint64_t states = 0;                       ///< States, or sets of states, that the search has seen.
  uint64_t depth = 0;                        ///< The depth that the search has reached.
  bool reachesError = false;                 ///< The search for a deadlock has come upon ERROR, where runs end.
  std::optional<SearchStatistics> searched;  ///< The counts of States, if it has answered about finite data.
  /// Holds, by States: the system without its monitor reaches neither ERROR nor a deadlock, whichever was asked.
  bool isFaultless = false;
  bool hasFewStates = false; ///< Holds, by States: it has visited them all without reductions, and could describe them.
  std::optional<Unconfirmed> unconfirmed = {};   ///< Unknown: the reason is made from this, if it is set.
  std::optional<ExpansionFailure> obstacle = {}; ///< Unknown: this has kept the solver from taking the system.
  /// Unknown, from one engine: why it has ended, if others may still decide. It is States if it has given up.
  Budget::Limit limit = Budget::Limit::None;
};

/// Decides whether the system can reach the goal, by decide() on a table of these engines. The answer is deterministic
/// except for `engine`, `invariant`, `notes` and the statistics; whether the verdict is unknown can depend on the
/// budget. Without a solver (hasSolver()), only single states are searched, and no invariant can be confirmed.
ProgramAnswer checkProgram(const ProgramSystem &system, const ProgramCheckOptions &options, const Budget &budget);

/// The canonical run along these steps, by their positions in stepsFrom(); nullopt if there is none, or a query is too
/// hard. For the deadlock goal the last state must have no step.
std::optional<ProgramRun> canonicalRun(const ProgramSystem &system, ReachabilityGoal goal,
                                       llvm::ArrayRef<uint32_t> positions, const Budget &budget);

} // namespace tenon

#endif // TENON_ENGINES_PROVERS_PROGRAMCHECKER_H
