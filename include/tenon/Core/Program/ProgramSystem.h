//===- tenon/Core/Program/ProgramSystem.h - Compositions of programs ------===//
//
// Parallel composition of any number of programs, and conjunctive composition with a monitor, urgent or interleaved, on
// the fly (Frenkel, Grumberg, Pasareanu and Sheinvald, "Assume, guarantee or repair", 2022, Definitions 6 and 9). A
// synchronization is one step that assigns the writer's value to the reader's variable.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CORE_PROGRAM_PROGRAMSYSTEM_H
#define TENON_CORE_PROGRAM_PROGRAMSYSTEM_H

#include "tenon/Core/Lts/RestRule.h"
#include "tenon/Core/Program/Program.h"

#include "llvm/ADT/DenseSet.h"
#include "llvm/ADT/SmallVector.h"

#include <memory>

namespace tenon {

/// How the constraints of a monitor are taken.
enum class ConstraintReading {
  Urgent,      ///< A monitor that enters a state with constraints takes one at once; its initial state is not urgent.
  Interleaved, ///< Constraints interleave with other steps, exactly as in Definition 9 of the paper above.
};

/// What becomes of a step that would pass the bound of a system.
enum class CutSteps : uint8_t {
  Stay,      ///< It changes nothing, and the monitor does not see its label. So its state is no deadlock.
  Vanish,    ///< It is no step.
  FailAlone, ///< It takes the place of the failures, which vanish. A search for ERROR then finds out if there is one.
};

/// All values that some variables can start with together. A row has the elements of one variable after the other.
struct InitialRows {
  std::vector<VariableId> variables;
  std::vector<std::vector<int64_t>> rows;
};

/// Programs that run side by side, and what watches them.
///
/// A channel that several components have in their alphabets passes values between them only: one that writes and one
/// that reads, at a time. A channel that one component has alone belongs to the environment. An event happens when all
/// components that have it in their alphabets can do it; one named like a channel happens with every communication on
/// that channel, and only with those. Each label thus stands for one rule of synchronization.
///
/// Steps read and write shared variables directly. Where partners use the same ones, all run their first halves, and
/// then all their second halves, in the order of the movers. An operation runs whole in the place of a first half. The
/// writer comes before the reader, and those with an event follow in any order. A partner that fails drops out, and the
/// step then goes to ERROR unless one of the others has to wait.
struct ProgramSystem {
  std::shared_ptr<TermContext> terms;
  std::shared_ptr<LabelTable> labels;
  std::vector<ProgramVariable> variables; ///< The variables of all components, indexed by the ids in their actions.
  std::vector<Program> components;        ///< Their own `variables` are empty; their names are qualified and distinct.
  std::vector<LabelId> hidden;            ///< Sorted. They do not synchronize with the monitor, and print as tau.
  std::optional<Monitor> monitor;
  ConstraintReading reading = ConstraintReading::Urgent;
  /// The label that the world sees, for each visible rule that shares it with others.
  llvm::DenseMap<LabelId, LabelId> seenAs{};
  llvm::DenseSet<LabelId> buffered{}; ///< The channels into and out of buffers.
  /// What a program does not tell of its rest: that it is part of a server, or that an action uses shared variables.
  llvm::DenseMap<uint32_t, RestProfile> servers{};
  /// Unless it is null, this holds in each initial state. It mentions only variables without initializers.
  Term initially = nullptr;
  std::shared_ptr<const InitialRows> initialRows{}; ///< The solutions of `initially`, unless they are too many.
  /// Unless it is null, this holds in each state, and the steps that would make it false are cut.
  Term bound = nullptr;
  CutSteps cuts = CutSteps::Stay;
  std::vector<VariableId> observed{}; ///< These variables are never forgotten, even if no action reads them.

  /// The label of a rule that the monitor and the world see, which is tau if it is hidden.
  LabelId visible(LabelId rule) const;
  /// Adds a component that has the labels that the world sees. It takes part in all their rules.
  void addOutsider(Program program);
};

/// A place of the whole: one location for each component, then the monitor's.
using Place = llvm::SmallVector<Location, 4>;

/// One symbolic step: a guarded assignment of all at once. Its terms are over the variables before it, and the inputs.
struct SystemStep {
  Term guard = nullptr;
  std::vector<StepInput> inputs;      ///< What the environment sends, and then the choices of each mover.
  llvm::SmallVector<Term, 1> message; ///< What is communicated: the value, or the arguments and the result.
  Delivery delivery = Delivery::Complete;
  struct Update {
    VariableId variable = 0;
    Term value = nullptr;
  };
  llvm::SmallVector<Update, 2> updates;
  Place target;
  llvm::SmallVector<std::pair<uint32_t, uint32_t>, 2>
      movers; ///< (component, position in its transitions); the monitor counts as the last component.
  std::vector<FairnessDuty> duties; ///< Those of each mover in turn.
  Term overwrites = nullptr;        ///< That of its first mover, as in ProgramAction. A step that fails has none.
  bool isCut = false;               ///< It stands for a step that would pass the bound.
};

/// Whether an execution that is at `place` violates: a component is in ERROR; or all components accept and the monitor
/// rejects or is in ERROR (Definition 9). A monitor in ERROR stays there while components move on; an observer then
/// blocks its alphabet.
bool isViolation(const ProgramSystem &system, const Place &place);

/// Whether a program that is no process is in ERROR. A bound never cuts the step that has led there.
bool hasFailedComponent(const ProgramSystem &system, const Place &place);

Place initialPlace(const ProgramSystem &system);

/// The program with this number in a place or a mover.
inline const Program &programAt(const ProgramSystem &system, size_t number) {
  return number < system.components.size() ? system.components[number] : system.monitor->program;
}
inline const ProgramTransition &transitionAt(const ProgramSystem &system, std::pair<uint32_t, uint32_t> mover) {
  return programAt(system, mover.first).transitions[mover.second];
}

/// What the rule of rest has to know of a component.
RestProfile restProfileOf(const ProgramSystem &system, uint32_t component);

/// Applies the rule of rest to the places of a system, which must outlive it. Making it takes O(size of the system).
class PlacesOfRest {
public:
  explicit PlacesOfRest(const ProgramSystem &system);
  /// Whether the system may stop at this place without being deadlocked.
  bool contains(const Place &place) const;

private:
  const ProgramSystem &system;
  RestRule rule;
};

/// The steps from a place where no component is in ERROR, in a fixed order: by component, then as written; a
/// synchronization counts as the writer's, an event as that of the first component that has it. Steps that leave a
/// range or are undefined lead to a place with ErrorLocation in the mover's position, everybody else staying; the
/// monitor and components that would follow do not see them, but where these block a communication, it cannot fail
/// either. Guards that are false are left out.
std::vector<SystemStep> stepsFrom(const ProgramSystem &system, const Place &place);

/// How a step prints: `enc!pw`, `[pw > 999]`, as its source (the writer's side, for a synchronization), with the names
/// that the component itself uses; a constraint of the monitor has qualified names. `tau` where the label is hidden.
std::string describeStep(const ProgramSystem &system, const SystemStep &step);

/// A step with the values of its message: `swap(0, 3) = true`, `c!{3, ack} (lost)`. Empty where describeStep() says as
/// much.
std::string describeMessage(const ProgramSystem &system, const SystemStep &step, llvm::ArrayRef<DataValue> message,
                            ValueWriter write = textOf);

} // namespace tenon

#endif // TENON_CORE_PROGRAM_PROGRAMSYSTEM_H
