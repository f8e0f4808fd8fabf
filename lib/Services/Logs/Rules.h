//===- Rules.h - The synchronization rules and their accesses -------------===//

#ifndef TENON_LIB_SERVICES_LOGS_RULES_H
#define TENON_LIB_SERVICES_LOGS_RULES_H

#include "tenon/Check/Runs/Watchers.h"
#include "tenon/Core/CompiledSteps/ExactSteps.h"

namespace tenon::logs {

/// The parts of a label, or of a name such as `c[3].put`.
using NameParts = std::vector<std::string>;
NameParts partsOf(llvm::StringRef name);
NameParts partsOfPath(LabelPath path);
/// Formats a label as in the source: `c[3].put`.
std::string writtenName(llvm::ArrayRef<std::string> parts);
/// Returns true if the parts of `name` occur consecutively in the label.
bool mentions(const NameParts &label, const NameParts &name);

/// A visible action, channel or operation.
struct NamedAction {
  NameParts parts;
  std::shared_ptr<const MessageType> type; ///< A plain action has no parameters.
  std::vector<uint32_t> rules = {};
};

/// The data that log validation needs about the SystemRule with the same index.
struct StepRule {
  const ProgramTransition *transition = nullptr;
  llvm::SmallVector<uint32_t, 2> partners; ///< The components that take part, the leader first.
  std::optional<uint32_t> reader;
  const NamedAction *action = nullptr; ///< Null if no log can name the step.
  bool isUnlogged = true;              ///< True if the step is not logged, so it may happen between events.
  bool isInput = false;                ///< True if the environment calls or sends.
  StepAccess access;
  bool readsOnlyOwnSlots = false; ///< True if the step has no partner, and reads only slots that its leader owns.
  bool isPrivate = false;         ///< True if, in addition, the step writes only such slots.

  uint32_t leader() const { return partners.front(); }
};

void addAccess(StepAccess &sum, const StepAccess &part);

/// The steps of a system, and the state slots that they access. The slots are those of StepSlots, followed by one for
/// each watcher (the monitor of a goal). A step writes a watcher's slot if the watcher can observe it, so all such
/// steps depend on each other.
class Rules {
public:
  Rules(const ProgramSystem &programs, llvm::ArrayRef<Watcher> watchers, llvm::ArrayRef<std::string> unlogged);

  struct LocationInfo {
    std::vector<uint32_t> ledRules;                      ///< The rules that the component leads from here.
    llvm::SmallVector<Location, 2> unloggedPredecessors; ///< The locations from which unlogged steps lead here.
    StepAccess
        unloggedAccess;    ///< The accesses of the steps that the component can lead before it takes part in an event.
    llvm::BitVector live;  ///< The component's live variables, indexed from ComponentInfo::first.
    bool isRetired = true; ///< True if the component will take part in no more events.
    bool hasEnded = false; ///< True if the location has no transitions.
    bool mayJoinUnloggedStep =
        false; ///< True if the component may take part in an unlogged step that another one leads.
    /// True if all transitions from here are silent and private, and go to higher-numbered locations, which rules out
    /// cycles.
    bool hasOnlyPrivateSteps = false;
  };
  struct ComponentInfo {
    std::vector<LocationInfo> at;
    VariableId first = 0, end = 0; ///< The range of the component's variables.
    bool isAlwaysAccepting = true;
    llvm::BitVector ownedSlots; ///< The component's slots that no step accesses without it.
  };

  StepAccess noAccess() const { return {llvm::BitVector(width), llvm::BitVector(width)}; }
  /// Returns the locations from which unlogged steps can take a component to a `marked` one.
  llvm::BitVector locationsReaching(uint32_t component, llvm::BitVector marked) const;

  const StepRule &of(const FlatStep &step) const { return all[step.rule]; }

  const ProgramSystem &system;
  const SystemRules source;
  StepSlots slots;
  const unsigned width;
  std::map<std::string, NamedAction> actions;
  std::vector<StepRule> all;
  std::vector<ComponentInfo> components;
  llvm::BitVector watchedSlots; ///< The slots that watchers read.

private:
  NamedAction *actionOf(LabelId label, const ProgramAction &action);
  void addRule(const SystemRule &given);
  void addWatcher(const Program &monitor, unsigned slot);
  void findPrivateSteps();
  void describeLocations(uint32_t component, const llvm::DenseSet<LabelId> &unseen);
};

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_RULES_H
