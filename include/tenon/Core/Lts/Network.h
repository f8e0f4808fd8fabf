//===- tenon/Core/Lts/Network.h - Parallel composition of LTSs ------------===//
//
// A Network is a composition that has not been carried out: component LTSs that synchronize on common labels, then
// priority, then hiding (docs/semantics.md, Compositions).
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CORE_LTS_NETWORK_H
#define TENON_CORE_LTS_NETWORK_H

#include "tenon/Core/Lts/Lts.h"
#include "tenon/Core/Lts/RestRule.h"
#include "tenon/Core/Lts/Transform.h"

namespace tenon {

struct ComponentOrigin;

struct Component {
  std::string name; ///< The name in LTSA's notation, such as `x:S.P(2)`.
  LtsRef lts;
  std::shared_ptr<const RestProfile> rest = {}; ///< The data for RestRule, or null if it follows from the LTS.
  /// In a system with data, the meaning of the states (Lower/Finite/FiniteProgram.h).
  std::shared_ptr<const ComponentOrigin> origin = {};
};

/// An automaton that watches a network and takes part in every step, including silent ones. It is not a component, and
/// may be nondeterministic. Action 0 (tau) of its LTS stands for every step whose label, after hiding, is not in its
/// alphabet. It blocks any step for which it has no transition, and if it goes to ERROR, so does the network. Priority
/// is applied before it sees a step.
struct Observer {
  std::string name;
  LtsRef lts;
  /// If set, the observer continues alone with action 0 where the system cannot move (deadlock, END), so that the run
  /// stutters forever.
  bool stutters = false;
};

/// Components in parallel: an action happens when every component that has it in its alphabet can do it; tau
/// interleaves. A component that moves to ERROR takes the whole to ERROR.
///
/// Each label of the alphabets thus stands for one synchronization *rule*. Several rules may show the same label.
struct Network {
  std::string name;
  std::shared_ptr<LabelTable> table;
  std::vector<Component> components;
  std::optional<Priority> priority; ///< Priority applies to the labels before hiding.
  std::optional<Hiding> hiding;
  /// True to follow LTSA, where a component whose initial state is END does not count as terminated. `P = END.` alone
  /// is then a deadlock.
  bool ltsaEndRule = false;
  std::optional<Observer> observer = {};
  /// The label of each rule that is not its own label. A rule that a nested composition hides maps to tau.
  llvm::DenseMap<LabelId, LabelId> seenAs{};

  /// Returns the label of a rule before the network's own hiding.
  LabelId labelOf(LabelId rule) const {
    auto other = seenAs.find(rule);
    return other == seenAs.end() ? rule : other->second;
  }
  /// Returns the externally visible label of a rule, which is tau if it is hidden.
  LabelId visible(LabelId rule) const {
    LabelId label = labelOf(rule);
    return label != LabelTable::Tau && hiding && hiding->hides(label) ? LabelTable::Tau : label;
  }
  /// Returns the name of a hidden rule before hiding, or an empty string for other rules and for tau.
  std::string hiddenName(LabelId rule) const;
  /// Returns true if the network has priority, and the rule has low priority.
  bool isLow(LabelId rule) const { return priority && priority->isLow(labelOf(rule), table->text(labelOf(rule))); }
  /// Returns the labels of all components.
  Alphabet rules() const;
  /// Returns labelOf() of all rules, without tau.
  Alphabet alphabet() const;
  /// Returns the labels of alphabet() that the network does not hide.
  Alphabet visibleAlphabet() const;
  RestRule restRule() const;
  /// Prepares an LTS to run beside the components: each label is replaced by the rules that have it, if there are any.
  LtsRef overRules(LtsRef lts) const;
  /// Restricts a property over rules to the rules that it can observe: those that some component has and that the
  /// network does not hide.
  LtsRef restrictToVisible(const Lts &property) const;
};

/// Returns the network whose only component is `lts`.
Network networkOfOne(LtsRef lts);

} // namespace tenon

#endif // TENON_CORE_LTS_NETWORK_H
