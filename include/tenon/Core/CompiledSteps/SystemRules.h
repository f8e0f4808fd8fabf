//===- tenon/Core/CompiledSteps/SystemRules.h - The rules of a system with data -===//
//
// This is how everything that explores a system with data learns its steps. A rule is a transition that leads steps
// (see leadsSteps()), with one component that reads what it writes. Its steps depend only on the locations of its
// partners, and it tells which slots they read and write. Rules are the groups of LTSmin's PINS (Kant et al., "LTSmin:
// High-Performance Language-Independent Model Checking", 2015). CompiledSteps.h takes their steps on packed states, and
// ExactSteps.h on rows of any numbers.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CORE_COMPILEDSTEPS_SYSTEMRULES_H
#define TENON_CORE_COMPILEDSTEPS_SYSTEMRULES_H

#include "tenon/Core/CompiledSteps/StepAccess.h"

#include <map>

namespace tenon {

struct SystemRule {
  /// Another component that has to take part.
  struct Partner {
    uint32_t component;
    llvm::BitVector isReady;                                 ///< By location.
    std::vector<const ProgramTransition *> transitions = {}; ///< It takes part with one of these.
  };
  uint32_t component; ///< The monitor counts as the last one.
  const ProgramTransition *transition;
  std::optional<uint32_t> reader;
  llvm::SmallVector<const Partner *, 1> partners; ///< The reader comes first.
  bool isWatched;                                 ///< The location of the monitor matters.

  bool isReadyAt(const Place &place) const;
  /// The locations that its steps depend on, beside that of its leader.
  Place locationsIn(const Place &place) const;
};

class SystemRules {
public:
  /// It takes O(transitions * components) time. The system must outlive it.
  explicit SystemRules(const ProgramSystem &source);
  SystemRules(const SystemRules &) = delete;
  SystemRules &operator=(const SystemRules &) = delete;

  /// By leader, then as written, then by reader. That is the order of stepsFrom().
  llvm::ArrayRef<SystemRule> all() const { return rules; }
  /// The numbers of the rules that a component leads from a location, which is not ERROR.
  llvm::ArrayRef<uint32_t> ledFrom(uint32_t component, Location location) const { return led[component][location]; }
  /// The steps of a rule whose leader is at its transition. They hold for each place with the same locationsIn(), but
  /// their targets are right only for the leader, the partners, and the monitor if it watches.
  std::vector<SystemStep> stepsOf(const SystemRule &rule, const Place &place) const;
  /// What the steps of a rule can read and write at any place, with their messages but without the monitor. It does not
  /// list the steps, of which an event of many components has very many. StepSlots::listSteps() does.
  StepAccess accessOf(const SystemRule &rule, StepSlots &slots) const;

  const ProgramSystem &system;

private:
  struct Users {
    std::vector<SystemRule::Partner> readers, followers;
    unsigned ofChannel = 0;
  };

  void findUsers();
  void addRules(uint32_t component, const ProgramTransition &transition, bool isEverUrgent);
  void addAccess(StepAccess &access, uint32_t component, const ProgramTransition &transition, StepSlots &slots) const;

  std::map<LabelId, Users> users;
  std::vector<SystemRule> rules;
  std::vector<std::vector<std::vector<uint32_t>>> led;
};

} // namespace tenon

#endif // TENON_CORE_COMPILEDSTEPS_SYSTEMRULES_H
