//===- tenon/Core/CompiledSteps/Commands.h - Finite data as guarded commands -===//
//
// A system as a flat list of guarded assignments over cells (scalar state variables), without components, communication
// or arrays. Symbolic searches use this form, since they look at one cell at a time. Building it enumerates the states
// of no component.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CORE_COMPILEDSTEPS_COMMANDS_H
#define TENON_CORE_COMPILEDSTEPS_COMMANDS_H

#include "tenon/Core/CompiledSteps/StepPlan.h"
#include "tenon/Core/Program/TraceFormula.h"
#include "tenon/Support/Budget.h"

namespace tenon {

/// One scalar of a state: a component's location, a variable or an array element.
struct ScalarCell {
  Term variableTerm; ///< The variable by which terms refer to the cell. Its id is the index of the cell.
  uint32_t component;
  bool hasLargeDomain;             ///< True if smallDomainOf() gives no domain for the cell's variable.
  std::vector<Term> initialValues; ///< The possible initial values, which are independent of the other cells.
};

/// A simultaneous assignment, as pairs of a cell's index and its new value.
using CellWrites = std::vector<std::pair<uint32_t, Term>>;

/// A guarded command: one SystemStep with fixed values for its inputs.
struct Command {
  Term guard = nullptr;
  CellWrites writes = {};
  /// For each array access with a computed index, the term of the element and the term of the index.
  std::vector<std::pair<Term, Term>> indexedReads = {};
  bool leadsToError = false; ///< True if the command leads to ERROR, in which case `writes` is empty.
  uint32_t originIndex = 0;
  std::vector<DataValue> inputs = {};
  Term changesSharedOrReader =
      nullptr; ///< With StepPasses::preservesThreadRoles, the condition for NamedStep::changesSharedOrReader.
};

/// A system as guarded commands. Its states and steps are those of CompiledSteps with the same plan, except that it has
/// no artificial start state, and no partial-order reduction merges its steps.
class CommandSystem {
public:
  /// A callback that counts work, and returns false to stop.
  using WorkCallback = llvm::function_ref<bool(Work)>;

  /// Returns true if FiniteStates::canEnumerate() holds, the steps are few enough to list, and no component starts in
  /// ERROR. Each combination of synchronizing transitions counts as a separate step. Takes O(size of the system) time.
  static bool canListCommands(const ProgramSystem &system);

  /// Requires canListCommands(). The result is incomplete if `spend` returns false. The system must outlive this
  /// object. Only the constructor creates terms in the system's context.
  CommandSystem(const ProgramSystem &system, StepPasses passes, bool stopsAtViolation, WorkCallback spend);

  /// Returns the run that starts at `state` (a value for each cell) and, for each entry of `changes`, takes a command
  /// that makes exactly those writes. Such a command must exist. With `fails`, a command to ERROR follows,
  /// unless the last state is already a violation. The run is replayed. Returns nullopt if `spend` returns false.
  std::optional<ProgramRun> reconstructRun(std::vector<Term> state, llvm::ArrayRef<CellWrites> changes, bool fails,
                                           WorkCallback spend) const;

  /// Returns the SystemStep that a command comes from. Its target locations are not filled in.
  const SystemStep &stepOf(const Command &command) const { return origins[command.originIndex].step; }
  /// Returns the condition that a component has ended or is idle.
  Term endedOrIdleCondition(uint32_t component);

  TermContext terms; ///< Owns all terms in the cells, commands and conditions.
  std::vector<ScalarCell>
      cells; ///< For each component, the cell of its location and then those of its variables. The monitor comes last.
  std::vector<Command> commands;
  /// With `stopsAtViolation`, the condition for states that violate the property without any command leading to ERROR.
  Term violationCondition = nullptr;
  Term validEndCondition = nullptr; ///< The condition under which a state without steps is not a deadlock.
  /// True if a cell has too many initial values to list, so that `cells` does not describe the system.
  bool hasTooManyInitialValues = false;

private:
  class Builder;
  /// A SystemStep without its target, and the source and target location of each component in it.
  struct CommandOrigin {
    struct LocationChange {
      uint32_t component;
      Location from, to;
    };
    SystemStep step;
    llvm::SmallVector<LocationChange, 2> locationChanges;
  };

  const ProgramSystem &system;
  /// The location cell of each component, and the first cell of each variable.
  std::vector<uint32_t> locationCellOfComponent, firstCellOfVariable;
  std::vector<CommandOrigin> origins;
};

} // namespace tenon

#endif // TENON_CORE_COMPILEDSTEPS_COMMANDS_H
