//===- Encoding.h - A network as variables and events ---------------------===//

#ifndef TENON_LIB_ENGINES_SATURATION_ENCODING_H
#define TENON_LIB_ENGINES_SATURATION_ENCODING_H

#include "tenon/Core/Lts/Network.h"
#include "tenon/Engines/Saturation/Meter.h"

#include "llvm/ADT/DenseSet.h"

#include <map>

namespace tenon::diagram {

/// One component, or several whose product is small. Its values are the states of `lts`.
struct Variable {
  LtsRef lts;
  std::vector<uint32_t> components;
  std::vector<std::vector<StateId>> tuples = {}; ///< For a group, the states of its components for each value.

  StateId stateOf(size_t member, uint32_t value) const { return tuples.empty() ? value : tuples[value][member]; }
};

/// Sorted pairs of a value before and a value after. An effect that changes no value is a condition.
using Effect = std::vector<std::pair<uint32_t, uint32_t>>;

struct Part {
  uint32_t variable;
  const Effect *effect;
  uint32_t number; ///< Equal effects have equal numbers.
};

/// Its parts happen together, and all other variables stay as they are.
using Conjunction = llvm::SmallVector<Part, 2>;

/// A rule of synchronization, or the silent steps of one component.
struct Event {
  LabelId rule;
  llvm::SmallVector<uint32_t, 2> movers; ///< The components that take part, in order.
  bool isLow = false;
  bool changesState = false;
  Conjunction enabled = {};
  std::optional<Conjunction> moves = {};  ///< Its steps to states, if it has any.
  std::vector<Conjunction> failures = {}; ///< Where one of these conditions holds, it can step to ERROR.
};

/// What a network can do at most, as far as each component tells when the labels that never occur are taken away.
struct Possible {
  Possible(const Network &network, Meter &meter);

  std::vector<std::vector<bool>> states; ///< For each component.
  llvm::DenseSet<LabelId> rules;
};

/// One variable for each component.
std::vector<Variable> separateVariables(const Network &network);
/// The same, but components of two states that pass one token among them, as the places of a Petri net do, are one
/// variable. The search for such groups is bounded, and their values come from their product, so that it cannot err.
std::vector<Variable> groupedVariables(const Network &network, const Possible &possible, Meter &meter);
/// Merges variables that largely determine each other: their product has less than twice the states of the larger one.
std::vector<Variable> mergedVariables(std::vector<Variable> variables, const Possible &possible, Meter &meter);

/// Events that never occur are left out, and so are the parts that neither change nor forbid anything. It takes
/// O(m log m) time for m transitions, and is incomplete if the meter stops.
class Encoding {
public:
  Encoding(const Network &network, const Possible &possible, std::vector<Variable> variables, Meter &meter);

  const Network &network;
  std::vector<Variable> variables;
  std::vector<Event> events;
  /// Where one of these conditions holds, a state without steps is a deadlock.
  std::vector<Conjunction> restless;
  /// Where none of these holds, it is the END of the whole.
  std::vector<Conjunction> unfinished;
  std::vector<std::pair<uint32_t, uint32_t>> places; ///< For each component, its variable and its number in there.

private:
  struct Share;
  void addEvent(Event event, llvm::ArrayRef<Share> shares);
  void addPart(Conjunction &conjunction, uint32_t variable, Effect effect);
  void addRestRule(Meter &meter);

  std::vector<std::vector<uint32_t>> values; ///< Those that each variable may take.
  std::map<Effect, uint32_t> effects;
};

} // namespace tenon::diagram

#endif // TENON_LIB_ENGINES_SATURATION_ENCODING_H
