//===- tenon/Core/CompiledSteps/SystemRules.h - The rules of a system with data -===//
//
// Everything that explores a system with data gets its steps from here. A *rule* is a transition that leads steps (see
// leadsSteps()), together with one component that reads what it writes. The component of that transition is the
// *leader*. A rule's steps depend only on the locations of its partners, and the rule tells which slots they read and
// write. Rules are the transition groups of LTSmin's PINS (Kant et al., "LTSmin: High-Performance Language-Independent
// Model Checking", 2015). CompiledSteps.h executes their steps on packed states, and ExactSteps.h on rows of unbounded
// numbers.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CORE_COMPILEDSTEPS_SYSTEMRULES_H
#define TENON_CORE_COMPILEDSTEPS_SYSTEMRULES_H

#include "tenon/Core/CompiledSteps/StepAccess.h"

#include <map>

namespace tenon {

struct SystemRule {
  /// A component that has to synchronize with the rule's transition.
  struct Partner {
    uint32_t component;
    llvm::BitVector readyLocations; ///< The locations at which the component can take part.
    std::vector<const ProgramTransition *> transitions =
        {}; ///< The transitions with which the component can take part.
  };
  uint32_t component; ///< The component that initiates the rule (its leader). The monitor counts as the last component.
  const ProgramTransition *transition;
  std::optional<uint32_t> reader;
  llvm::SmallVector<const Partner *, 1> partners; ///< The other components that take part, with the reader first.
  bool dependsOnMonitor;                          ///< True if the location of the monitor matters.

  bool arePartnersReadyAt(const Place &place) const;
  /// Returns the locations in `place` that the rule's steps depend on: those of the partners, and of the monitor if
  /// needed.
  Place relevantLocationsIn(const Place &place) const;
};

class SystemRules {
public:
  /// Takes O(transitions * components) time. The system must outlive this object.
  explicit SystemRules(const ProgramSystem &source);
  SystemRules(const SystemRules &) = delete;
  SystemRules &operator=(const SystemRules &) = delete;

  /// Returns the rules in the order of stepsFrom(): by initiating component, then in source order, then by receiver.
  llvm::ArrayRef<SystemRule> all() const { return rules; }
  /// Returns the indices of the rules that a component initiates at a location, which must not be ERROR.
  llvm::ArrayRef<uint32_t> rulesLedFrom(uint32_t component, Location location) const {
    return rulesByLocation[component][location];
  }
  /// Returns the steps of a rule at `place`, where the rule's transition must be able to start. The steps also apply at
  /// every place with the same relevantLocationsIn(). Their target locations are valid only for the rule's components,
  /// and for the monitor if it observes the step.
  std::vector<SystemStep> stepsOf(const SystemRule &rule, const Place &place) const;
  /// Returns the slots that a rule's steps can read and write at any place, including their messages but not the
  /// monitor. Unlike StepSlots::listSteps(), it does not list the steps, of which an event of many components has very
  /// many.
  StepAccess accessOf(const SystemRule &rule, StepSlots &slots) const;

  const ProgramSystem &system;

private:
  struct LabelUsers {
    std::vector<SystemRule::Partner> readers, eventPartners;
    unsigned channelUserCount = 0;
  };

  void findLabelUsers();
  void addRules(uint32_t component, const ProgramTransition &transition, bool isEverUrgent);
  void addAccess(StepAccess &access, uint32_t component, const ProgramTransition &transition, StepSlots &slots) const;

  std::map<LabelId, LabelUsers> usersOfLabel;
  std::vector<SystemRule> rules;
  std::vector<std::vector<std::vector<uint32_t>>> rulesByLocation;
};

} // namespace tenon

#endif // TENON_CORE_COMPILEDSTEPS_SYSTEMRULES_H
