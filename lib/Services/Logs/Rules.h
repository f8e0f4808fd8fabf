//===- Rules.h - The synchronization rules and their accesses -------------===//

#ifndef TENON_LIB_SERVICES_LOGS_RULES_H
#define TENON_LIB_SERVICES_LOGS_RULES_H

#include "tenon/Check/Runs/Watchers.h"
#include "tenon/Core/CompiledSteps/ExactSteps.h"

namespace tenon::logs {

/// The parts of a label or a name: `c[3].put` has the parts `c`, `3` and `put`.
using NameParts = std::vector<std::string>;
NameParts splitName(llvm::StringRef name);
NameParts namePartsOf(LabelPath path);
/// Formats a label as in the source: `c[3].put`.
std::string formatLabel(llvm::ArrayRef<std::string> parts);
/// Returns true if the parts of `name` occur consecutively in the label.
bool labelContainsName(const NameParts &label, const NameParts &name);

/// A visible action, channel or operation.
struct NamedAction {
  NameParts parts;
  std::shared_ptr<const MessageType>
      messageType; ///< The types of the action's parameters and result. An action without data has none.
  std::vector<uint32_t> ruleIndices = {};
};

/// The data that log validation needs about the SystemRule with the same index.
struct StepRule {
  const ProgramTransition *transition = nullptr;
  llvm::SmallVector<uint32_t, 2>
      participants; ///< The components that take part in the step. The first is its *leader*, which owns `transition`.
  std::optional<uint32_t> receivingComponent;
  const NamedAction *action = nullptr; ///< The visible action, or null if the step is silent.
  bool isUnlogged = true;              ///< True if the step is not logged, so it may happen between events.
  bool isInput = false;                ///< True if the step is a call or a message from the environment.
  StepAccess access;
  bool readsOnlyOwnSlots = false; ///< True if only one component takes part, and the step reads only its `ownedSlots`.
  bool accessesOnlyOwnSlots = false; ///< True if `readsOnlyOwnSlots` holds, and the step also writes only slots in its
                                     ///< component's `ownedSlots`.

  uint32_t leader() const { return participants.front(); }
};

void mergeAccess(StepAccess &sum, const StepAccess &part);

/// The steps of a system, and the slots (positions in the state vector) that they access. The slots are those of
/// StepSlots, followed by one for each goal's monitor. A step writes a monitor's slot if the monitor can observe the
/// step, so all such steps depend on each other.
class Rules {
public:
  Rules(const ProgramSystem &programs, llvm::ArrayRef<Watcher> watchers, llvm::ArrayRef<std::string> unlogged);

  struct LocationInfo {
    std::vector<uint32_t> rulesAsLeader; ///< The indices of the rules that start at this location and have the
                                         ///< component as their first participant.
    llvm::SmallVector<Location, 2> unloggedPredecessors; ///< The locations from which unlogged steps lead here.
    StepAccess unloggedAccess; ///< The slots accessed by the unlogged steps that the component can initiate from here
                               ///< before its next event.
    llvm::BitVector liveVariableMask; ///< The component's live variables, indexed from ComponentInfo::firstVariable.
    bool hasNoMoreEvents = true;      ///< True if the component will take part in no more events.
    bool hasEnded = false;            ///< True if the location has no transitions.
    bool mayJoinUnloggedStep =
        false; ///< True if the component may take part here in an unlogged step that another component initiates.
    /// True if all transitions from here are silent, access only the component's own slots, and go to higher-numbered
    /// locations, which rules out cycles.
    bool hasOnlyPrivateSteps = false;
  };
  struct ComponentInfo {
    std::vector<LocationInfo> locations;
    VariableId firstVariable = 0, endVariable = 0; ///< The range of the component's variables.
    bool isAlwaysAccepting = true;
    llvm::BitVector ownedSlots; ///< The component's state slots that are accessed only by steps in which it takes part.
  };

  StepAccess noAccess() const { return {llvm::BitVector(slotCount), llvm::BitVector(slotCount)}; }
  /// Returns the locations from which unlogged steps can take a component to a `marked` one.
  llvm::BitVector locationsReaching(uint32_t component, llvm::BitVector marked) const;

  const StepRule &ruleOf(const FlatStep &step) const { return stepRules[step.rule]; }

  const ProgramSystem &system;
  const SystemRules systemRules;
  StepSlots slots;
  const unsigned slotCount;
  std::map<std::string, NamedAction> actionsByName;
  std::vector<StepRule> stepRules;
  std::vector<ComponentInfo> components;
  llvm::BitVector monitoredSlots; ///< The state slots that the monitors of the goals read.

private:
  NamedAction *internAction(LabelId label, const ProgramAction &action);
  void addRule(const SystemRule &given);
  void addMonitorAccesses(const Program &monitor, unsigned slot);
  void findPrivateSteps();
  void computeLocationInfo(uint32_t component, const llvm::DenseSet<LabelId> &unseen);
};

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_RULES_H
