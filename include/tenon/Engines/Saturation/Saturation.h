//===- tenon/Engines/Saturation/Saturation.h - Searches on decision diagrams -===//
//
// These searches hold all reachable states in one decision diagram, with a level for each component of a network or
// each cell of a system with data. They compute it by saturation (Ciardo, Lüttgen and Siminiceanu, "Saturation: An
// Efficient Iteration Strategy for Symbolic State-Space Generation", 2001). Time and memory depend on the size of the
// diagram and not on the number of states. That size depends on the order of the levels, so several orders take turns
// until one is done.
//
// Each node counts as a state for the budget's limit on states. The budget hears how many states are known to be
// reachable. Traces need not be shortest.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_ENGINES_SATURATION_SATURATION_H
#define TENON_ENGINES_SATURATION_SATURATION_H

#include "tenon/Check/Certify/CertifyDiagram.h"
#include "tenon/Core/CompiledSteps/Commands.h"
#include "tenon/Engines/Saturation/Forest.h"

#include "llvm/ADT/APInt.h"

namespace tenon {

/// The recursion takes some hundred bytes of stack for each component.
constexpr size_t MaxSaturatedComponents = 8000;

/// The network must have no observer, and at most MaxSaturatedComponents components.
struct SaturationOptions {
  /// Give up with Budget::Limit::States after the work that a direct search of so many states takes; 0: never.
  uint64_t maxStates = 0;
  /// If it is set, it gets the reachable states once they are all known.
  StateDiagram *evidence = nullptr;
  /// After ERROR, so much more work goes into counting all states. If that is not enough, the counts are 0. Without
  /// any, they are those of the states found so far.
  Work countingWork = 0;
  size_t firstCollection = diagram::Forest::UsualGarbage; ///< Garbage is first collected at so many bytes.
  unsigned firstOrder = 0;                 ///< The list of orders is tried from here on, round and round.
  Work firstTurn = 8 * WorkPerMillisecond; ///< The work of the first order before others join; at least 8.
};

/// Finds ERROR and deadlocks. The counts are those of searchSafety() when that explores everything. If only ERROR
/// matters, or the first finding, the search ends when it sees ERROR, and counts the states that it has found by then.
/// Of `aim`, only what is wanted and `stopAtFirst` are read.
SafetySearch saturateSafety(const Network &network, const SafetyOptions &aim, const Budget &budget,
                            const SaturationOptions &options = {});

/// What saturation has found out about commands.
struct CommandSearch {
  std::optional<ProgramRun> run = {}; ///< It leads to the fault, if there is one.
  SearchStatistics statistics = {};
  Budget::Limit limit = Budget::Limit::None;
  bool hasOverflowed = false; ///< The limit is that a wide cell took over 1,024 values, or one of more than 32 bits.
  bool reachesError = false;  ///< It is set only if there is no deadlock.
};

/// The same for the commands of a system, which looks for a deadlock or else for a violation. The states are those of
/// the cells, of which there may be at most MaxSaturatedComponents. Each enabled command counts as a transition.
CommandSearch saturateCommands(CommandSystem &system, bool wantsDeadlock, diagram::Meter &meter,
                               const SaturationOptions &options = {});

/// Proves that no command fails, and that each reachable state has a path of `usable` commands to each target, by one
/// backward closure for each. A target is where one of its commands is enabled. The result has the counts, and there is
/// none if that is false, or if the meter stops.
std::optional<SearchStatistics> proveAlwaysReachable(CommandSystem &system, const llvm::BitVector &usable,
                                                     llvm::ArrayRef<std::vector<Command>> targets,
                                                     diagram::Meter &meter);

/// Finds one terminal set for each requirement that is violated, by closures within the reachable states. A set with
/// more than INT64_MAX states is listed as not counted.
ProgressSearch saturateProgress(const Network &network, llvm::ArrayRef<ProgressRequirement> requirements,
                                const Budget &budget, const SaturationOptions &options = {});

/// The figures of the LTS that compose() would build.
struct CompositionSize {
  llvm::APInt states, transitions, deadlocks, errorTransitions;
};

/// Fails with the budget's message when the budget ends.
llvm::Expected<CompositionSize> countComposition(const Network &network, const Budget &budget,
                                                 const SaturationOptions &options = {});

} // namespace tenon

#endif // TENON_ENGINES_SATURATION_SATURATION_H
