//===- tenon/Core/Lts/Network.h - Parallel composition of LTSs ------------===//
//
// A Network describes a parallel composition whose product has not been built. Its component LTSs synchronize on common
// labels, then priority is applied, then hiding (docs/semantics.md, Compositions).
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
  std::shared_ptr<const RestProfile> restProfile =
      {}; ///< Where the component may stop without a deadlock. Null if that follows from the LTS.
  /// For a component translated from a program with data, what its LTS states mean in that program
  /// (Lower/Finite/FiniteProgram.h).
  std::shared_ptr<const ComponentOrigin> origin = {};
};

/// An automaton, possibly nondeterministic, that synchronizes with every step of a network, including silent ones. It
/// takes its tau transitions (action 0) for all steps whose label, after hiding, is not in its alphabet. It blocks any
/// step for which it has no transition, and if it goes to ERROR, so does the network. It is not one of the components,
/// and priority is applied before it sees a step.
struct Observer {
  std::string name;
  LtsRef lts;
  /// If set, the observer continues alone with action 0 where the system cannot move (deadlock, END), so that the run
  /// stutters forever.
  bool stutters = false;
};

/// A parallel composition of components. An action happens when every component that has it in its alphabet can do it,
/// and tau steps interleave. If a component moves to ERROR, so does the network.
///
/// Each label of the components' alphabets is called a synchronization *rule*. Several rules may appear to the outside
/// as the same label.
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
  /// Maps each rule that appears under a different label to that label. A rule that a nested composition hides maps to
  /// tau.
  llvm::DenseMap<LabelId, LabelId> labelOfRenamedRule{};

  /// Returns the label under which a synchronization rule appears, before the network's own hiding.
  LabelId labelOf(LabelId rule) const {
    auto other = labelOfRenamedRule.find(rule);
    return other == labelOfRenamedRule.end() ? rule : other->second;
  }
  /// Returns the externally visible label of a rule, which is tau if it is hidden.
  LabelId visibleLabelOf(LabelId rule) const {
    LabelId label = labelOf(rule);
    return label != LabelTable::Tau && hiding && hiding->hides(label) ? LabelTable::Tau : label;
  }
  /// Returns the name that a hidden synchronization rule had before hiding, or an empty string for a visible rule and
  /// for tau.
  std::string hiddenName(LabelId rule) const;
  /// Returns true if the network has priority, and the rule has low priority.
  bool hasLowPriority(LabelId rule) const {
    return priority && priority->isLow(labelOf(rule), table->text(labelOf(rule)));
  }
  /// Returns the labels of all components.
  Alphabet rules() const;
  /// Returns the labels under which the synchronization rules appear before hiding (see labelOf()), without tau.
  Alphabet alphabet() const;
  /// Returns the labels of alphabet() that the network does not hide.
  Alphabet visibleAlphabet() const;
  RestRule restRule() const;
  /// Relabels an LTS so that it can synchronize with the components. Each label is replaced by the rules that labelOf()
  /// maps to it, and stays if there are none.
  LtsRef relabelledToRules(LtsRef lts) const;
  /// Removes from a property automaton, whose labels are synchronization rules, the rules that it cannot observe: those
  /// that no component has, and those that the network hides.
  LtsRef restrictToVisible(const Lts &property) const;
};

/// Returns the network whose only component is `lts`.
Network singleComponentNetwork(LtsRef lts);

} // namespace tenon

#endif // TENON_CORE_LTS_NETWORK_H
