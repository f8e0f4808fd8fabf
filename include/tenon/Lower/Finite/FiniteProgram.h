//===- tenon/Lower/Finite/FiniteProgram.h - Finite programs to LTSs -------===//
//
// A component whose data is finite, as a transition system: a state is a location with values for the variables that
// matter there, a communication of value v on channel ch is the label `ch.v`, everything else is silent.
//
// In the LTS of one component, a communication has a variant of that label, which says how the component uses the
// channel. lowerToNetwork() then pairs writers with readers, so that one of each takes part in a
// communication, and gives channels that one component has alone to the environment (docs/components.md, Channels).
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LOWER_FINITE_FINITEPROGRAM_H
#define TENON_LOWER_FINITE_FINITEPROGRAM_H

#include "tenon/Core/Program/ProgramSystem.h"
#include "tenon/Core/Search/Compose.h"
#include "tenon/Support/Budget.h"

#include "llvm/ADT/MapVector.h"

namespace tenon {

/// The default limit on the states of a component that is turned into a transition system.
constexpr uint64_t DefaultMaxStates = 1'000'000;
/// The same for the graph of a whole system. It keeps its steps, so it stops earlier than a search does.
constexpr uint64_t DefaultGraphStates = 20'000'000;

/// A variable that has too many values for states to be enumerated, if there is one: `int`, `real`, and (elements of)
/// ranges and bits with more than 2^16 values.
const ProgramVariable *findInfiniteVariable(llvm::ArrayRef<ProgramVariable> variables);

/// What a state of a transition system stands for in the programs that it was made of.
struct StateMeaning {
  Place locations; ///< It is empty for the END of a whole system. Any `end` of a program stands for all of them.
  std::vector<std::optional<DataValue>> values = {}; ///< A variable whose value does not matter here has none.
  bool isChoosing = false;                           ///< The state only chooses the initial values.
};
using StateMeanings = std::function<StateMeaning(StateId)>;

/// Ties a component of a network to the programs that it was made of, which are one leaf or all of them.
struct ComponentOrigin {
  std::shared_ptr<const ProgramSystem> system;
  std::optional<uint32_t> leaf; ///< There is none if the component is the whole system.
  VariableId firstVariable = 0;
  StateMeanings meaningOf;
  /// If the component is the whole system, this may say which programs take part in a rule.
  llvm::DenseMap<LabelId, llvm::SmallVector<uint32_t, 2>> moversOf{};
};

/// Builds the LTS of a program over its own variables, which are finite. Communications have open labels. ERROR is
/// reached as in ProgramSystem: when a value leaves its range or is undefined. Writing an undefined value has the label
/// `ch.undefined`. A variable that is not read before it is written next does not distinguish states; where the program
/// can start with several valuations, silent steps choose one.
///
/// Time and space are O(reachable states × transitions × values of a read), and are spent from the budget. It fails
/// with the budget's message if the budget ends. It fails with the code value_too_large, and names the data
/// responsible, if there are more than `maxStates` states or values of one communication. `meanings` keeps two bytes
/// for each number of each state.
llvm::Expected<Lts> lowerToLts(const Program &program, const std::shared_ptr<LabelTable> &labels, const Budget &budget,
                               uint64_t maxStates = DefaultMaxStates, StateMeanings *meanings = nullptr);

/// Builds one LTS for a whole system of finite data, including its monitor with constraints and `reject`. Steps that
/// complete a violation lead to ERROR. Labels are `ch.v`, and hidden steps are silent. Traces are as long as in the
/// system, plus one silent step if there are several initial valuations that matter. `meanings` refers to the system.
llvm::Expected<Lts> lowerToLts(const ProgramSystem &system, const Budget &budget, StateMeanings *meanings = nullptr);

/// Builds a network with a component for each program, which still has its own variables. The monitor is left out. The
/// rule of a channel becomes a rule for each value and each pair of a writer and a reader. An event with the name of a
/// channel joins all of these; one of `namedValues`, `ch.v`, joins those of its value and never happens alone.
///
/// It fails as lowerToLts() does, and is linear in its result.
/// Given the same programs with their variables `joined`, it gives each component its origin.
llvm::Expected<Network> lowerToNetwork(const ProgramSystem &system, const Budget &budget,
                                       uint64_t maxStates = DefaultMaxStates,
                                       const llvm::DenseSet<LabelId> &namedValues = {},
                                       const std::shared_ptr<const ProgramSystem> &joined = {});

} // namespace tenon

#endif // TENON_LOWER_FINITE_FINITEPROGRAM_H
