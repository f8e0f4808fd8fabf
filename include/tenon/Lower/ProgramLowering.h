//===- tenon/Lower/ProgramLowering.h - Model to communicating programs ----===//
//
// These functions lower components with data, in both forms, to communicating programs (Program/Program.h), and
// composites of them to systems of programs (Program/ProgramSystem.h); docs/semantics.md defines their meaning.
// Processes of FSP in a composite become programs without variables.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LOWER_PROGRAMLOWERING_H
#define TENON_LOWER_PROGRAMLOWERING_H

#include "tenon/Core/Program/ProgramSystem.h"
#include "tenon/Front/Sema/SystemModel.h"
#include "tenon/Lower/Lower.h"

namespace tenon {

/// When a step tests that its values fit their ranges.
enum class RangeTests : uint8_t {
  AtOnce,
  AfterBound, ///< Actions get ProgramAction::staysInRange.
  Never,      ///< The variables have no ranges, and the system has no restrictions. This is what lies beyond a bound.
};

/// How lowering is done.
struct ProgramOptions {
  bool clean = true;   ///< Leave out what cannot be reached (Program/Clean.h).
  bool isOpen = false; ///< The environment calls the operations that nobody else does, as it does for one component.
  /// Receives the error of an invalid `atomic` block, which then has no transitions. Lowering::program() reports it.
  std::optional<Diagnostic> *problem = nullptr;
  /// The caller knows of ProgramAction::choices. Otherwise a system gets their copies, and keeps only the binders
  /// within terms. A component by itself always has both as loops (BinderExpansion.h).
  bool keepsChoices = false;
  RangeTests ranges = RangeTests::AtOnce; ///< In a system with a bound, lowerParts() makes AfterBound of AtOnce.
  bool makesAttempts = false;             ///< See ProgramTransition::isPartialStep.
  /// Nothing else will write the variables of the system, so the numbers of its threads get ranges.
  bool isClosed = false;
  /// The solutions of `initially` are listed only if that is quick. See listInitialRows().
  bool isHasty = false;
};

/// Lowers one component by itself. The ids in its actions are positions in its own `variables`, which end with the
/// shared variables that it uses.
Program lowerComponent(const ComponentModel &component, const Model &model, TermContext &terms,
                       const ProgramOptions &options = {});

/// Lowers a component by itself, to see what it may do beside others. Its variables may leave their ranges within a
/// step wherever a bound lets them in some system of the model. The time is linear in the leaves of all systems.
Program lowerAsPartner(const ComponentModel &component, const Model &model, TermContext &terms);

/// The shared variables that a component may store to, although the transitions of its `program` may not show that. A
/// step without halves takes for granted that no partner comes between, and so does what follows it. With such a step,
/// these are all that the code stores to, and else none.
std::vector<VariableId> storesBeyondTransitions(const Program &program, const ComponentModel &component);

/// Makes each step of a lowered component that uses shared variables a call of the environment, which may return any
/// values. Its label is that of the step, `#` and a number. The result can do all that the component can in any system
/// in which no partner changes these variables in the middle of a step.
Program withOpenAccesses(Program program, LabelTable &labels, TermContext &terms);

/// Lowers a composite, or a component by itself, with the labels and variables that the system knows them by. Hidden
/// labels get names that nothing else has, so that they synchronize with nothing outside of what hides them.
///
/// It fails if a part cannot be lowered, or if a process names values of a channel that has too many.
Lowered<ProgramSystem> lowerSystem(const SystemModel &system, Lowering &lowering, const ProgramOptions &options = {});

/// Gives programs that lowerSystem() has made of `system` their ProgramSystem::initialRows, if these can be listed with
/// so much work. It returns false if more work might do it.
bool listInitialRows(ProgramSystem &programs, const SystemModel &system, Lowering &lowering, Work most);
/// At most so many initial states, which it draws at random until the budget ends. It is null if it has found none.
std::shared_ptr<const InitialRows> sampleInitialRows(const ProgramSystem &programs, size_t most, const Budget &budget);

/// Whether a process in the system, or the `property` that is to watch it, has `ch.v` for a channel. It lowers the
/// processes, but no component.
bool namesValues(const SystemModel &system, Lowering &lowering, const Lts *property = nullptr);

/// Whether a property has `ch.v` for a channel of the system that has no value `v`.
bool namesMissingValue(const Lts &property, const SystemModel &system, const Model &model);

/// Whether animations and drawings show the system as transition systems, because its processes name values and it has
/// no operations or buffers. It lowers the components to see that they are not too large. No verdict depends on it.
bool isShownByLabels(const SystemModel &system, Lowering &lowering);

/// Makes the labels `ch.v` of a monitor's program pick these values of the system's channels, as addMonitor() does.
void matchMessageEvents(Program &program, const SystemModel &system, const Model &model, TermContext &terms);

/// The type of the channel that is declared with this label, as that of a variable without a name; nothing if none is.
std::optional<ProgramVariable> channelType(const Model &model, LabelId label);

/// Explains why the system cannot be turned into transition systems, in a phrase about the first variable that has too
/// many values. The result is empty if it can.
std::string whyInfinite(const SystemModel &system);
/// Explains why checking the system as transition systems would not give the same answers. The result is whyInfinite(),
/// or a clause about the features that transition systems lack, or empty if neither applies.
std::string whyNotExplicit(const SystemModel &system);

/// A process as a program without variables, its states as locations in their order.
Program programOf(const Lts &lts, const std::string &name);

/// A property or observer with data, bound to `system`, over the variables of what lowerSystem makes of it.
Monitor lowerMonitor(const BoundObserver &observer, const SystemModel &system, const ProgramSystem &lowered);

/// Makes the property, observer or process of that name watch what lowerSystem has made of `system`. `bound` is the
/// observer already bound to this system, if the caller has it. It fails if the property cannot be lowered
/// or does not fit the system.
Lowered<void> addMonitor(ProgramSystem &lowered, const SystemModel &system, llvm::StringRef property,
                         std::shared_ptr<const BoundObserver> bound, Lowering &lowering);

/// A property of FSP as a monitor. `property` is completed: what it lacks goes to ERROR.
Monitor monitorOf(const Lts &property, TermContext &terms);

} // namespace tenon

#endif // TENON_LOWER_PROGRAMLOWERING_H
