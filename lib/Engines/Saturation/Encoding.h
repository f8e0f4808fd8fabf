//===- Encoding.h - A network as variables and events ---------------------===//

#ifndef TENON_LIB_ENGINES_SATURATION_ENCODING_H
#define TENON_LIB_ENGINES_SATURATION_ENCODING_H

#include "tenon/Core/Lts/Network.h"
#include "tenon/Engines/Saturation/Meter.h"

#include "llvm/ADT/DenseSet.h"

#include <map>

namespace tenon::diagram {

/// A diagram variable: one component, or several whose product is small. Its values are the states of `lts`.
struct Variable {
  LtsRef lts;
  std::vector<uint32_t> components;
  std::vector<std::vector<StateId>> componentStatesOfValue =
      {}; ///< If the variable combines several components, the state of each component for each value.

  StateId stateOf(size_t member, uint32_t value) const {
    return componentStatesOfValue.empty() ? value : componentStatesOfValue[value][member];
  }
};

/// What an event does to one variable, as sorted (old value, new value) pairs. An effect that changes no value is just
/// a condition on the variable.
using Effect = std::vector<std::pair<uint32_t, uint32_t>>;

struct VariableEffect {
  uint32_t variable;
  const Effect *effect;
  uint32_t effectId; ///< An ID of the effect, which equal effects share.
};

/// Effects on several variables that happen simultaneously, while all other variables stay unchanged.
using Conjunction = llvm::SmallVector<VariableEffect, 2>;

/// A synchronization rule, or the silent steps of one component.
struct Event {
  LabelId rule;
  llvm::SmallVector<uint32_t, 2> participants; ///< The components that take part, in order.
  bool isLowPriority = false;
  bool changesState = false;
  Conjunction enablingCondition = {};
  std::optional<Conjunction> nonErrorEffects = {}; ///< The event's steps that do not lead to ERROR, if any.
  std::vector<Conjunction> failureConditions = {}; ///< The conditions under which the event can step to ERROR.
};

/// An over-approximation of the reachable states of each component, and of the labels that can occur. It explores each
/// component alone, and allows a label once all components with that label have enabled it in some state.
struct PossibleBehavior {
  PossibleBehavior(const Network &network, Meter &meter);

  std::vector<std::vector<bool>> isStatePossible; ///< The possible states of each component.
  llvm::DenseSet<LabelId> possibleLabels;
};

/// Returns one variable for each component.
std::vector<Variable> oneVariablePerComponent(const Network &network);
/// Like oneVariablePerComponent(), but combines two-state components that pass one token among them, like the places of
/// a Petri net, into one variable. The search for such groups is bounded. The variable's values are the states of the
/// components' product, so a wrong group is harmless.
std::vector<Variable> variablesOfTokenGroups(const Network &network, const PossibleBehavior &possible, Meter &meter);
/// Merges variables that largely determine each other: their product has fewer than twice the states of the larger one.
std::vector<Variable> mergeCorrelatedVariables(std::vector<Variable> variables, const PossibleBehavior &possible,
                                               Meter &meter);

/// A network as diagram variables and events. Events that never occur are left out, and so are effects that neither
/// change nor restrict their variable. Construction takes O(m log m) time for m transitions, and is incomplete if the
/// meter stops.
class Encoding {
public:
  Encoding(const Network &network, const PossibleBehavior &possible, std::vector<Variable> variables, Meter &meter);

  const Network &network;
  std::vector<Variable> variables;
  std::vector<Event> events;
  /// A state without steps is a deadlock if one of these conditions holds.
  std::vector<Conjunction> deadlockConditions;
  /// A state is the END of the whole network if none of these conditions holds.
  std::vector<Conjunction> notTerminatedConditions;
  /// For each component, its variable and its index within that variable.
  std::vector<std::pair<uint32_t, uint32_t>> componentPositions;

private:
  struct VariableSteps;
  void addEvent(Event event, llvm::ArrayRef<VariableSteps> shares);
  void addEffect(Conjunction &conjunction, uint32_t variable, Effect effect);
  void addEndStateConditions(Meter &meter);

  std::vector<std::vector<uint32_t>> possibleValues; ///< The possible values of each variable.
  std::map<Effect, uint32_t> effectIds;
};

} // namespace tenon::diagram

#endif // TENON_LIB_ENGINES_SATURATION_ENCODING_H
