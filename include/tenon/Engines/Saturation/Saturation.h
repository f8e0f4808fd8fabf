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
/// counts as a component too. The recursion takes a few hundred bytes of stack for each.
constexpr size_t MaxSaturatedComponents = 8000;

/// Options for the searches below. Their network must have no observer, and fewer than MaxSaturatedComponents
/// components.
struct SaturationOptions {
  /// If nonzero, give up with Budget::Limit::States after the work of a direct search of this many states.
  uint64_t maxStates = 0;
  /// If set, receives the reachable states once they are all known.
  StateDiagram *evidence = nullptr;
  /// The extra work allowed for counting all states after ERROR is found. If that does not suffice, the counts are 0.
  /// If no extra work is allowed, the counts cover the states found so far.
  Work countingWork = 0;
  /// The size in bytes that triggers the first garbage collection.
  size_t firstCollectionBytes = diagram::Forest::DefaultCollectionBytes;
  unsigned firstOrder = 0;                     ///< The index of the first variable order to try; the list is cyclic.
  Work firstTurnWork = 8 * WorkPerMillisecond; ///< The work that the first order gets before others join; at least 8.
};

/// Searches for ERROR and deadlocks. The counts equal those of an exhaustive searchSafety(). If only ERROR or the first
/// finding matters, the search ends when it sees ERROR, and counts the states found by then. Reads only the wanted
/// findings and `stopAtFirst` from `aim`.
SafetySearch saturateSafety(const Network &network, const SafetyOptions &aim, const Budget &budget,
                            const SaturationOptions &options = {});

/// The result of saturation on a system of guarded commands.
struct CommandSearch {
  std::optional<ProgramRun> run = {}; ///< The counterexample, if there is one.
  SearchStatistics statistics = {};
  Budget::Limit limit = Budget::Limit::None;
  /// True if the search stopped because a cell with a wide range took over 1,024 values, or one of more than 32 bits.
  bool hasOverflowed = false;
  bool reachesError = false; ///< True if ERROR is reachable. Set only if there is no deadlock.
};

/// Searches a system of commands for a deadlock if `wantsDeadlock`, and otherwise for a violation. A state consists of
/// the cells, of which there must be fewer than MaxSaturatedComponents. Each enabled command counts as a transition.
CommandSearch saturateCommands(CommandSystem &system, bool wantsDeadlock, diagram::Meter &meter,
                               const SaturationOptions &options = {});

/// Proves that no command fails, and that each reachable state has a path of `usable` commands to each target, by one
/// backward closure per target. A target is the set of states in which one of its commands is enabled. Returns the
/// counts, or nullopt if the claim is false or the meter stops.
std::optional<SearchStatistics> proveAlwaysReachable(CommandSystem &system, const llvm::BitVector &usable,
                                                     llvm::ArrayRef<std::vector<Command>> targets,
                                                     diagram::Meter &meter);

/// Finds one terminal set for each requirement that is violated, by closures within the reachable states. A set with
/// more than INT64_MAX states is listed as not counted.
ProgressSearch saturateProgress(const Network &network, llvm::ArrayRef<ProgressRequirement> requirements,
                                const Budget &budget, const SaturationOptions &options = {});

/// The size of the LTS that compose() would build.
struct CompositionSize {
  llvm::APInt states, transitions, deadlocks, errorTransitions;
};

/// Computes that size without building the LTS. Fails with the budget's message if the budget runs out.
llvm::Expected<CompositionSize> countComposition(const Network &network, const Budget &budget,
                                                 const SaturationOptions &options = {});

} // namespace tenon

#endif // TENON_ENGINES_SATURATION_SATURATION_H
