//===- tenon/Core/CompiledSteps/Commands.h - Finite data as guarded commands -===//
//
// A system as a list of guarded assignments over cells, without components, communication and arrays. It is the form
// for a search of sets of states, which looks at one cell at a time. No component is enumerated for it.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CORE_COMPILEDSTEPS_COMMANDS_H
#define TENON_CORE_COMPILEDSTEPS_COMMANDS_H

#include "tenon/Core/CompiledSteps/StepPlan.h"
#include "tenon/Core/Program/TraceFormula.h"
#include "tenon/Support/Budget.h"

namespace tenon {

/// A location or a single number of a state.
struct Cell {
  Term name; ///< The variable whose id is the position of the cell.
  uint32_t component;
  bool isWide;               ///< It has no smallDomainOf().
  std::vector<Term> initial; ///< It begins with any of these constants, whatever the other cells do.
};

/// Cells by their positions, each with a term. All are set at once.
using CellWrites = std::vector<std::pair<uint32_t, Term>>;

/// A SystemStep with values for its inputs.
struct Command {
  Term guard = nullptr;
  CellWrites writes = {};
  /// For each element that it selects by a computed index, this has the term of the element and that of the index.
  std::vector<std::pair<Term, Term>> lookups = {};
  bool fails = false; ///< It leads to ERROR, and has no writes.
  uint32_t origin = 0;
  std::vector<DataValue> inputs = {};
  Term changesReader = nullptr; ///< With StepPasses::keepsRoles, the condition for NamedStep::changesReader.
};

/// The states and steps are those of CompiledSteps with the same plan, without the zero vector and eager steps.
class CommandSystem {
public:
  /// It counts work, and says whether that may go on.
  using Spend = llvm::function_ref<bool(Work)>;

  /// Whether FiniteStates::canEnumerate(), the steps are few enough to be listed, and no component begins in ERROR.
  /// Each combination of the transitions of its partners makes a step of its own. It takes O(size of the system).
  static bool canList(const ProgramSystem &system);

  /// canList() must hold. The result is incomplete if `spend` says no. The system must outlive it, and it makes terms
  /// of the system here only.
  CommandSystem(const ProgramSystem &system, StepPasses passes, bool stopsAtViolation, Spend spend);

  /// The replayed run from a value of each cell through these changes, each of which some command makes. With `fails`,
  /// it then takes a command that fails, unless it has come to a violation. There is none if `spend` says no.
  std::optional<ProgramRun> runAlong(std::vector<Term> state, llvm::ArrayRef<CellWrites> changes, bool fails,
                                     Spend spend) const;

  /// The step that a command stands for, without its target.
  const SystemStep &stepOf(const Command &command) const { return origins[command.origin].step; }
  /// The condition that a component has ended or is idle.
  Term isResting(uint32_t component);

  TermContext terms;       ///< It has the terms of all members.
  std::vector<Cell> cells; ///< Each component has its location and then its variables. The monitor comes last.
  std::vector<Command> commands;
  Term violation = nullptr; ///< With `stopsAtViolation`, these states violate although no failing command leads there.
  Term rest = nullptr;      ///< Where this holds, a state without steps is no deadlock.
  bool isOpen = false; ///< A cell may begin with too many values to list, so that `cells` are not those of the system.

private:
  class Builder;
  /// A SystemStep without its target, and the locations that it needs and leads to.
  struct Origin {
    struct Hop {
      uint32_t component;
      Location from, to;
    };
    SystemStep step;
    llvm::SmallVector<Hop, 2> hops;
  };

  const ProgramSystem &system;
  std::vector<uint32_t> locationCells, firstCells; ///< By component, and by variable.
  std::vector<Origin> origins;
};

} // namespace tenon

#endif // TENON_CORE_COMPILEDSTEPS_COMMANDS_H
