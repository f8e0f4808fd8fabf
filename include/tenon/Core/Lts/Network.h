//===- tenon/Core/Lts/Network.h - Components in parallel ------------------===//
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
  std::string name; ///< As LTSA names machines: `x:S.P(2)`.
  LtsRef lts;
  std::shared_ptr<const RestProfile> rest = {}; ///< It is null if the LTS tells all that the rule of rest needs.
  /// In a system with data, this says what the states stand for (Lower/FiniteProgram.h).
  std::shared_ptr<const ComponentOrigin> origin = {};
};

/// An automaton that watches a network and takes part in every step, silent ones too; it is not a component. Action 0
/// (tau) of its LTS stands for every step whose label, after hiding, is not in its alphabet. It may have a choice. A
/// step for which it has no transition is not possible; one that takes it to ERROR takes the whole there. Priority is
/// decided before it looks.
struct Observer {
  std::string name;
  LtsRef lts;
  /// Where the system cannot move (deadlock, END), the observer goes on alone by action 0: the run continues for ever
  /// in silence.
  bool stutters = false;
};

/// Components in parallel: an action happens when every component that has it in its alphabet can do it; tau
/// interleaves. A component that moves to ERROR takes the whole to ERROR.
///
/// Each label of the alphabets thus stands for one rule of synchronization. Several rules may look alike from outside.
struct Network {
  std::string name;
  std::shared_ptr<LabelTable> table;
  std::vector<Component> components;
  std::optional<Priority> priority; ///< Evaluated on names before hiding.
  std::optional<Hiding> hiding;
  /// Whether a component that is END in its initial state counts as terminating for the END rule; LTSA says no
  /// (a quirk: `P = END.` alone is then a deadlock there).
  bool ltsaEndRule = false;
  std::optional<Observer> observer = {};
  /// The labels of those rules that do not show their own. It is tau for one that a nested composition hides.
  llvm::DenseMap<LabelId, LabelId> seenAs{};

  /// The label of a rule before the network's own hiding.
  LabelId labelOf(LabelId rule) const {
    auto other = seenAs.find(rule);
    return other == seenAs.end() ? rule : other->second;
  }
  /// The label of a rule that the world sees, which is tau if it is hidden.
  LabelId visible(LabelId rule) const {
    LabelId label = labelOf(rule);
    return label != LabelTable::Tau && hiding && hiding->hides(label) ? LabelTable::Tau : label;
  }
  /// What a hidden rule was called. It is empty for other rules and for tau.
  std::string hiddenName(LabelId rule) const;
  /// Whether the network has priority, and the rule yields to others.
  bool isLow(LabelId rule) const { return priority && priority->isLow(labelOf(rule), table->text(labelOf(rule))); }
  /// The labels of all components.
  Alphabet rules() const;
  /// Their labelOf(), without tau.
  Alphabet alphabet() const;
  /// Those that the network does not hide.
  Alphabet visibleAlphabet() const;
  RestRule restRule() const;
  /// Prepares an LTS to run beside the components: each label is replaced by the rules that have it, if there are any.
  LtsRef overRules(LtsRef lts) const;
  /// A property over rules, without those that the components do not have or that the network hides, which never occur
  /// as the property sees them.
  LtsRef seenPartOf(const Lts &property) const;
};

/// The network that has only this component.
Network networkOfOne(LtsRef lts);

} // namespace tenon

#endif // TENON_CORE_LTS_NETWORK_H
