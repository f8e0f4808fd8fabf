//===- Rules.h - Who can move together, and what that touches -------------===//

#ifndef TENON_LIB_SERVICES_LOGS_RULES_H
#define TENON_LIB_SERVICES_LOGS_RULES_H

#include "tenon/Check/Runs/Watchers.h"
#include "tenon/Core/CompiledSteps/ExactSteps.h"

namespace tenon::logs {

/// The parts of a label, or of a name such as `c[3].put`.
using NameParts = std::vector<std::string>;
NameParts partsOf(llvm::StringRef name);
NameParts partsOfPath(LabelPath path);
/// As the source writes a label: `c[3].put`.
std::string writtenName(llvm::ArrayRef<std::string> parts);
/// Whether the parts of `name` follow each other somewhere in the label.
bool mentions(const NameParts &label, const NameParts &name);

/// A visible action, channel or operation.
struct NamedAction {
  NameParts parts;
  std::shared_ptr<const MessageType> type; ///< A plain action has no parameters.
  std::vector<uint32_t> rules = {};
};

/// What logs need to know of a SystemRule, whose number it has.
struct StepRule {
  const ProgramTransition *transition = nullptr;
  llvm::SmallVector<uint32_t, 2> partners; ///< The leader comes first.
  std::optional<uint32_t> reader;
  const NamedAction *action = nullptr; ///< It is null if no log can name the step.
  bool isUnseen = true;                ///< It may happen between events.
  bool isInput = false;                ///< The environment calls or sends.
  StepAccess access;
  bool readsOnlyOwn = false; ///< It has no partner, and reads only what its leader owns.
  bool isPrivate = false;    ///< It also writes nothing else.

  uint32_t leader() const { return partners.front(); }
};

void addAccess(StepAccess &sum, const StepAccess &part);

/// The slots of a state are those of StepSlots, and then one for each watcher. A step writes that one if the watcher
/// can notice it, so all such steps depend on each other.
class Rules {
public:
  Rules(const ProgramSystem &programs, llvm::ArrayRef<Watcher> watchers, llvm::ArrayRef<std::string> unlogged);

  struct AtLocation {
    std::vector<uint32_t> led;                  ///< The rules that the component leads from here.
    llvm::SmallVector<Location, 2> quietlyFrom; ///< Unseen steps come here from these locations.
    StepAccess quiet;      ///< What the steps touch that it can lead before it takes part in an event.
    llvm::BitVector live;  ///< Of its own variables, from its first one on.
    bool isRetired = true; ///< It will take part in no more events.
    bool hasEnded = false; ///< It has no transitions.
    bool mayBeLed = false; ///< It may take part in an unseen step that another component leads.
    /// All its transitions are unseen and private, and go to later locations, so that there is no cycle of such places.
    bool isPassage = false;
  };
  struct OfComponent {
    std::vector<AtLocation> at;
    VariableId first = 0, end = 0; ///< Its variables.
    bool alwaysAccepts = true;
    llvm::BitVector owned; ///< Those of its slots that no step touches without it.
  };

  StepAccess noAccess() const { return {llvm::BitVector(width), llvm::BitVector(width)}; }
  /// The locations from which unseen steps can take a component to one of the marked ones.
  llvm::BitVector leadingTo(uint32_t component, llvm::BitVector marked) const;

  const StepRule &of(const FlatStep &step) const { return all[step.rule]; }

  const ProgramSystem &system;
  const SystemRules source;
  StepSlots slots;
  const unsigned width;
  std::map<std::string, NamedAction> actions;
  std::vector<StepRule> all;
  std::vector<OfComponent> components;
  llvm::BitVector watched; ///< The slots that watchers read.

private:
  NamedAction *actionOf(LabelId label, const ProgramAction &action);
  void addRule(const SystemRule &given);
  void addWatcher(const Program &monitor, unsigned slot);
  void findPrivateSteps();
  void describeLocations(uint32_t component, const llvm::DenseSet<LabelId> &unseen);
};

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_RULES_H
