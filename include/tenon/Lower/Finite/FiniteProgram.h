//===- tenon/Lower/Finite/FiniteProgram.h - Finite programs to LTSs -------===//
//
// Translates a component with finite data to a labeled transition system (LTS). A state is a location plus the values
// of the variables that are live there. Passing the value v on the channel ch has the label `ch.v`, and internal steps
// are silent.
//
// In the LTS of one component, the label of a communication also says whether the component reads or writes.
// lowerToNetwork() then pairs each writer with each reader. A channel with only one user communicates with the
// environment (docs/components.md, Channels).
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LOWER_FINITE_FINITEPROGRAM_H
#define TENON_LOWER_FINITE_FINITEPROGRAM_H

#include "tenon/Core/Program/ProgramSystem.h"
#include "tenon/Core/Search/Compose.h"
#include "tenon/Support/Budget.h"

#include "llvm/ADT/MapVector.h"

namespace tenon {

/// A system with at most this many states is explored so quickly that methods for large systems are not worthwhile.
constexpr uint64_t MaxStatesOfSmallSystem = uint64_t(1) << 17;
/// The default limit on the number of states in the LTS of one component.
constexpr uint64_t DefaultMaxStates = 1'000'000;
/// The default limit on the states in the graph of a whole system. A graph stores transitions, so the limit is lower
/// than for a search.
constexpr uint64_t DefaultMaxGraphStates = 20'000'000;

/// Returns a variable with too many values to enumerate, or null. Those are `int`, `real`, ranges and bits with more
/// than 2^16 values, and arrays of these.
const ProgramVariable *findInfiniteVariable(llvm::ArrayRef<ProgramVariable> variables);

/// The program locations and variable values that one state of an LTS represents.
struct StateMeaning {
  Place locations; ///< The location of each program. Empty for a whole system's END. All `end` locations of a program
                   ///< are represented by one of them.
  std::vector<std::optional<DataValue>> values = {}; ///< The value of each variable, or nothing if it is dead here.
  bool choosesInitialValues = false; ///< True for the extra start state, which only chooses the initial values.
};
using StateMeanings = std::function<StateMeaning(StateId)>;

/// Links a component of a network to the programs that it was built from: either one leaf (a process or component), or
/// the whole system.
struct ComponentOrigin {
  std::shared_ptr<const ProgramSystem> system;
  std::optional<uint32_t> leaf; ///< The leaf's index, or nothing if the component is the whole system.
  VariableId firstVariable = 0;
  StateMeanings meaningOfState;
  /// If the component is the whole system, the programs that take part in each rule. May be empty.
  llvm::DenseMap<LabelId, llvm::SmallVector<uint32_t, 2>> participantsOfRule{};
};

/// Builds the LTS of a program whose own variables are finite. Its reads and writes are not paired yet. A step goes to
/// ERROR if a value leaves its range or is undefined. Writing an undefined value has the label `ch.undefined`. Dead
/// variables do not distinguish states. If there are several initial valuations, silent steps choose one.
///
/// Time and space are O(reachable states × transitions × values of a read), and count against the budget. Fails with
/// the budget's message if that runs out. Fails with the code value_too_large, naming the data responsible, if there
/// are more than `maxStates` states or values of one communication. `meanings` takes two bytes per number in each
/// state.
llvm::Expected<Lts> lowerToLts(const Program &program, const std::shared_ptr<LabelTable> &labels, const Budget &budget,
                               uint64_t maxStates = DefaultMaxStates, StateMeanings *meanings = nullptr);

/// Builds one LTS for a whole system of finite data, including its monitor with constraints and `reject`. Steps that
/// complete a violation lead to ERROR. Labels are `ch.v`, and hidden steps are silent. Traces are as long as in the
/// system, plus one silent step if there are several initial valuations that matter. `meanings` refers to the system.
llvm::Expected<Lts> lowerToLts(const ProgramSystem &system, const Budget &budget, StateMeanings *meanings = nullptr);

/// Builds a network with one component per program, omitting the monitor. The programs must still have their own
/// variables. Each channel gets one rule per value and writer-reader pair. An event with the channel's name takes part
/// in all of these rules. An event `ch.v` from `namedValues` takes part in those for v, and never happens alone.
///
/// Fails as lowerToLts() does. The time is linear in the result. If `joined` holds the same programs after
/// gatherVariables(), each component gets a ComponentOrigin.
llvm::Expected<Network> lowerToNetwork(const ProgramSystem &system, const Budget &budget,
                                       uint64_t maxStates = DefaultMaxStates,
                                       const llvm::DenseSet<LabelId> &namedValues = {},
                                       const std::shared_ptr<const ProgramSystem> &joined = {});

} // namespace tenon

#endif // TENON_LOWER_FINITE_FINITEPROGRAM_H
