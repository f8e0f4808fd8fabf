//===- tenon/Core/CompiledSteps/StepAccess.h - What steps read and write --===//
//
// The state of a system with finite data is a vector of slots: the locations, the variables, and each element of an
// array. These are the slots that each step reads and writes, as in the dependency matrices of LTSmin (Kant et al.,
// "LTSmin: High-Performance Language-Independent Model Checking", 2015).
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CORE_COMPILEDSTEPS_STEPACCESS_H
#define TENON_CORE_COMPILEDSTEPS_STEPACCESS_H

#include "tenon/Core/Program/FiniteValues.h"
#include "tenon/Support/Budget.h"

namespace tenon {

struct SystemRule;
class SystemRules;

/// The slots that a step reads and writes. A slot that is only written either keeps its old value or gets one that does
/// not depend on it.
struct StepAccess {
  llvm::BitVector reads, writes;

  /// Returns true if one step writes a slot that the other reads or writes. If not, the two steps commute, and neither
  /// enables or disables the other.
  bool conflictsWith(const StepAccess &other) const {
    return writes.anyCommon(other.reads) || writes.anyCommon(other.writes) || reads.anyCommon(other.writes);
  }
};

/// A step of stepsFrom(), valid in every state in which its participants are at their source locations.
struct StaticStep {
  struct StepParticipant {
    uint32_t component;
    Location from, to;
  };
  /// The least and the greatest value that a variable has in the reachable states at some location.
  struct Bounds {
    VariableId variable;
    SmallDomain values;
  };

  /// The step, with its guard simplified by `variableBounds`. Its target locations are valid only for `participants`.
  SystemStep step;
  /// The components whose locations matter to the step, including those that hold its shared variables. The component
  /// that initiates the step comes first, and the monitor last.
  llvm::SmallVector<StepParticipant, 2> participants;
  std::optional<uint32_t> reader; ///< The component that the step sends a message to, or calls.
  llvm::SmallVector<Bounds, 2> variableBounds;
  /// The slots that the step reads and writes. It reads the locations of all participants, and writes those that
  /// change. Resetting a dead variable does not count as a write.
  StepAccess access;
  bool leadsToError =
      false; ///< True if the step takes a component to ERROR, in which case it counts as writing nothing.
  uint32_t indexInRule = 0; ///< The index among the steps that the same SystemRule has at the same locations.
  /// With StepPasses::preservesThreadRoles, a number for each participant's statement and kind of action. A symmetry
  /// must preserve these numbers.
  llvm::SmallVector<uint32_t, 2> participantRoles = {};

  uint32_t roleOf(const StepParticipant &part) const {
    return participantRoles.empty() ? 0 : participantRoles[&part - participants.data()];
  }
};

/// Numbers the slots (locations and scalars) of a system's state, and finds the slots that each step reads and writes.
/// The system must outlive this object.
class StepSlots {
public:
  /// Finds the bounds of constants and loop counters, in O(transitions * values) time for each.
  explicit StepSlots(const ProgramSystem &source);

  /// Returns the number of slots. The locations come first, as in a Place, and then the scalars of the variables, as in
  /// a row.
  unsigned size() const { return slotOf(static_cast<VariableId>(system.variables.size())); }
  unsigned slotOf(VariableId variable) const {
    return static_cast<unsigned>(locationCount + rowLayout.offset(variable));
  }
  /// Returns the variables of a component whose bounds at this location are narrower than their types.
  llvm::ArrayRef<StaticStep::Bounds> boundsAt(uint32_t component, Location location) const;

  /// Returns the slots that the guard and the updates of a step use, without locations. A computed index counts as
  /// accessing all elements within the bounds that interval arithmetic gives it.
  StepAccess accessOf(const SystemStep &step, llvm::ArrayRef<StaticStep::Bounds> bounds = {});

  /// Lists all steps that a reachable state can have, by initiating component and then in source order. Each
  /// combination of the participants' locations gives a step, so an event of many components can have very many.
  /// Returns nullopt if more than `most` combinations would have to be tried, or if the budget runs out. The work is
  /// spent from the budget.
  std::optional<std::vector<StaticStep>> listSteps(size_t most, const Budget &budget);

private:
  /// A component whose location matters to a transition of another, and the locations at which it can take part.
  struct PartnerLocations {
    uint32_t component;
    llvm::SmallVector<Location, 2> locations;
  };

  void findBounds(VariableId variable);
  void setVariableBounds(llvm::ArrayRef<StaticStep::Bounds> bounds, bool isOn);
  void addSteps(const SystemRules &rules, const SystemRule &rule, llvm::ArrayRef<PartnerLocations> choices,
                std::vector<StaticStep> &list);

  const ProgramSystem &system;
  Work work = 0; ///< The work done by accessOf().
  RowLayout rowLayout;
  size_t locationCount;
  std::vector<ProgramVariable> narrowedVariables;
  /// The bounds of variables, indexed by component and location.
  std::vector<std::vector<llvm::SmallVector<StaticStep::Bounds, 2>>> boundsByLocation;
};

} // namespace tenon

#endif // TENON_CORE_COMPILEDSTEPS_STEPACCESS_H
