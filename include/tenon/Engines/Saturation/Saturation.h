//===- tenon/Engines/Saturation/Saturation.h - Searches on decision diagrams -===//
//
// These searches hold all reachable states in one decision diagram, with a level for each component of a network or
// each cell (a location or scalar variable) of a system with data. They compute it by saturation (Ciardo, Lüttgen and
// Siminiceanu, "Saturation: An Efficient Iteration Strategy for Symbolic State-Space Generation", 2001). Time and
// memory depend on the size of the diagram and not on the number of states. That size depends on the order of the
// levels, so several orders take turns until one is done.
//
// Each node counts as a state for the budget's state limit. The number of states known to be reachable is reported as
// progress. Traces need not be shortest.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_ENGINES_SATURATION_SATURATION_H
#define TENON_ENGINES_SATURATION_SATURATION_H

#include "tenon/Check/Certify/CertifyDiagram.h"
#include "tenon/Core/CompiledSteps/Commands.h"
#include "tenon/Engines/Saturation/Forest.h"

#include "llvm/ADT/APInt.h"

namespace tenon {

/// The engine refuses a system with this many components or more. In a system with data, each scalar of a variable
/// counts as a component too. The limit exists because the recursion takes a few hundred bytes of stack for each.
constexpr size_t MaxSaturatedComponents = 8000;

/// Options for the searches by saturation. A network that they search must have no observer, and fewer than
/// MaxSaturatedComponents components.
struct SaturationOptions {
  /// If nonzero, the search gives up with Budget::Limit::States after the work that an explicit search of this many
  /// states would take.
  uint64_t maxStates = 0;
  /// If set, receives the reachable states once they are all known.
  StateDiagram *reachableSetOutput = nullptr;
  /// The extra work allowed for counting all reachable states and transitions after ERROR is found. If that work does
  /// not suffice, the counts are 0. If no extra work is allowed, they cover the states found so far.
  Work maxWorkForCounting = 0;
  /// The size in bytes that triggers the first garbage collection.
  size_t firstCollectionBytes = diagram::Forest::DefaultCollectionBytes;
  unsigned firstOrderHeuristic =
      0; ///< The index of the first variable ordering heuristic to try. The others follow in cyclic order.
  Work firstTurnWork = 8 * WorkPerMillisecond; ///< The work that the first variable order gets before other orders are
                                               ///< tried too. It must be at least 8.
};

/// Searches a network for ERROR and deadlocks. The numbers of states and transitions equal those of an exhaustive
/// searchSafety(). If only ERROR or only the first finding is wanted, the search ends when it sees ERROR, and counts
/// the states found by then. Of `aim`, only `wantError`, `wantDeadlock` and `stopAtFirst` are read.
SafetySearch saturateSafety(const Network &network, const SafetyOptions &aim, const Budget &budget,
                            const SaturationOptions &options = {});

/// The result of saturation on a system of guarded commands.
struct CommandSearchResult {
  std::optional<ProgramRun> run = {}; ///< The counterexample, if there is one.
  SearchStatistics statistics = {};
  Budget::Limit limit = Budget::Limit::None;
  /// True if the search stopped because a variable with a wide range took over 1,024 values, or a value of more than 32
  /// bits.
  bool hasUnboundedVariable = false;
  bool reachesError = false; ///< True if ERROR is reachable. Set only if there is no deadlock.
};

/// Searches a system of guarded commands for a deadlock if `wantsDeadlock`, and otherwise for a violation. A state must
/// have fewer than MaxSaturatedComponents control locations and scalar variables. Each enabled command counts as a
/// transition.
CommandSearchResult saturateCommands(CommandSystem &system, bool wantsDeadlock, diagram::Meter &meter,
                                     const SaturationOptions &options = {});

/// Proves that no command fails, and that each reachable state has a path of `usable` commands to each target. A target
/// is given as a list of commands, and means the states in which one of them is enabled. Takes one backward
/// reachability computation per target. Returns the numbers of states and transitions, or nullopt if the claim is false
/// or the meter stops.
std::optional<SearchStatistics> proveAlwaysReachable(CommandSystem &system, const llvm::BitVector &usable,
                                                     llvm::ArrayRef<std::vector<Command>> targets,
                                                     diagram::Meter &meter);

/// Finds one terminal set (a bottom SCC) for each progress requirement that is violated, by forward and backward
/// reachability within the reachable states. The size of a set with more than INT64_MAX states is not reported.
ProgressSearch saturateProgress(const Network &network, llvm::ArrayRef<ProgressRequirement> requirements,
                                const Budget &budget, const SaturationOptions &options = {});

/// The size of the LTS that compose() would build.
struct CompositionSize {
  llvm::APInt states, transitions, deadlocks, errorTransitions;
};

/// Computes the size of a network's composition without building its LTS. Fails with the budget's message if the budget
/// runs out.
llvm::Expected<CompositionSize> countComposition(const Network &network, const Budget &budget,
                                                 const SaturationOptions &options = {});

} // namespace tenon

#endif // TENON_ENGINES_SATURATION_SATURATION_H
