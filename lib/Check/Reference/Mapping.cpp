//===- Mapping.cpp - Refinement by a mapping of variables -----------------===//
//
// Checks a refinement mapping by a subset construction over the specification's states. A state of the specification
// matches no state of the system if a left side of the mapping is undefined in it.
//
//===----------------------------------------------------------------------===//

#include "tenon/Check/Reference/Search.h"

#include "llvm/ADT/STLExtras.h"

#include <set>

using namespace llvm;

namespace tenon::reference {

namespace {

/// The state graph of the system or the specification. A state's *image* is the text of the mapping's values in it.
struct MappedGraph {
  struct Node {
    std::vector<State> initialValueChoices, successors = {};
    std::optional<std::string> image = {}; ///< Unset if a mapped value is undefined, or is not initialized yet.
  };

  /// Builds the graph of a system, and returns true if it is complete. `like` gives the types of the mapped values. For
  /// the specification it is empty on entry, and receives the values of the first state that has an image.
  bool exploreSystem(System &system, const ast::GoalDefinition &goal, std::vector<Datum> &like, size_t maxStates,
                     const Budget &budget) {
    const std::vector<Datum> given = like;
    return system.initialState() != ErrorState &&
           explore(system, maxStates, budget, [&](State state, const Expansion &expansion) {
             Node &node = nodes.emplace_back(Node{expansion.initialValueChoices});
             append_range(node.successors, map_range(expansion.steps, std::mem_fn(&Step::target)));
             std::vector<Datum> values =
                 node.initialValueChoices.empty() ? system.mappedValues(state, goal, given) : std::vector<Datum>();
             if (!values.empty() &&
                 none_of(values, [](const Datum &one) { return one.containsKind(Datum::Kind::Undefined); })) {
               node.image.emplace();
               for (const Datum &value : values)
                 *node.image += value.text() + ";";
               if (like.empty())
                 like = std::move(values);
             }
             return none_of(expansion.steps, std::mem_fn(&Step::isFailureUncertain));
           }) == ExploreResult::Complete;
  }

  /// Adds to `found` the states that are reachable from `state` along states whose mapped values all equal `image`.
  void addStutteringClosure(State state, const std::string &image, std::set<State> &found) const {
    for (SmallVector<State> pending{state}; !pending.empty();)
      if (State next = pending.pop_back_val(); next != ErrorState) {
        append_range(pending, nodes[next].initialValueChoices);
        if (nodes[next].image == image && found.insert(next).second)
          append_range(pending, nodes[next].successors);
      }
  }

  std::vector<Node> nodes;
};

} // namespace

/// Each step of the system must keep the mapped values, or change them as the specification can. So each system state
/// is paired with the set of states that the specification can be in. That set is empty before the initial state.
std::optional<bool> refinesByMapping(System &system, System &specification, const ast::GoalDefinition &goal,
                                     size_t maxStates, const Budget &budget) {
  MappedGraph own, allowed;
  std::vector<Datum> like;
  if (!allowed.exploreSystem(specification, goal, like, maxStates, budget))
    return std::nullopt;
  if (like.empty()) // The specification has no state that a system could start with.
    return false;
  if (!own.exploreSystem(system, goal, like, maxStates, budget))
    return std::nullopt;
  using Pair = std::pair<State, std::set<State>>;
  std::set<Pair> seen;
  for (SmallVector<Pair, 0> pending(1); !pending.empty();) {
    auto [state, before] = pending.pop_back_val();
    if (state == ErrorState)
      return false;
    const MappedGraph::Node &node = own.nodes[state];
    for (State choice : node.initialValueChoices)
      pending.emplace_back(choice, before);
    if (!node.initialValueChoices.empty())
      continue;
    if (!node.image) // A mapped expression that is undefined violates the goal.
      return false;
    std::set<State> after;
    if (before.empty())
      allowed.addStutteringClosure(0, *node.image, after);
    for (const State &earlier : before)
      for (State next : concat<const State>(ArrayRef(earlier), allowed.nodes[earlier].successors))
        allowed.addStutteringClosure(next, *node.image, after);
    if (after.empty())
      return false;
    if (seen.size() > maxStates || budget.exceeded() != Budget::Limit::None)
      return std::nullopt;
    if (seen.emplace(state, after).second)
      for (State target : node.successors)
        pending.emplace_back(target, after);
  }
  return true;
}

} // namespace tenon::reference
