//===- tenon/Core/Program/IntervalFixpoint.h - Interval analysis ----------===//
//
// This is an abstract interpretation with intervals (Cousot and Cousot, "Abstract Interpretation", 1977). It takes a
// graph whose edges are guarded assignments, and finds for each node intervals that cover the values that variables can
// have there. The caller decides what a node is: a location of one component, or a place of a whole system. A graph
// with one node gives a flow-insensitive analysis.
//
// Intervals are widened at the back edges, which lead to a node with the same or a lower number. Widening uses the
// caller's thresholds. An element grows in at most about a dozen iterations at each node.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CORE_PROGRAM_INTERVALFIXPOINT_H
#define TENON_CORE_PROGRAM_INTERVALFIXPOINT_H

#include "tenon/Core/Program/ElementIntervals.h"
#include "tenon/Core/Program/ProgramSystem.h"
#include "tenon/Support/Budget.h"

#include "llvm/ADT/BitVector.h"

#include <map>
#include <set>

namespace tenon {

/// A guarded assignment. All its terms are over the variables before it.
struct IntervalEdge {
  size_t target = 0;
  llvm::SmallVector<std::pair<Term, TermBounds>, 0> assumedBounds = {}; ///< The bounds of inputs, indices or variables.
  llvm::SmallVector<Term, 2> guards = {};
  llvm::SmallVector<SystemStep::Update, 2> updates = {}; ///< The updates. Those of untracked variables are ignored.

  /// Returns the edge with the inputs, the guard and the updates of a step.
  static IntervalEdge of(const SystemStep &step, size_t target);
};

/// Lets the analysis evaluate a binder, a loop or a copy of elements for each value of its index. That is more precise,
/// but its cost grows with the number of values.
struct IntervalUnrolling {
  const Budget &budget;
  uint64_t maxInstances; ///< A term that needs more instances than this is evaluated as a whole.
};

class IntervalFixpoint {
public:
  struct TrackedVariable {
    VariableId id;
    /// The values at the start. If this has length 1 for an array, one interval stands for all its elements.
    ElementIntervals initial;
    ValueInterval limits = {};            ///< Stored values are clamped to these limits, and widening ends there.
    std::vector<int64_t> thresholds = {}; ///< The bounds that widening tries first, in ascending order.
  };
  struct Store {
    VariableId variable;
    ElementIntervals values;
  };
  /// Returns the edges that leave a node. They must be the same each time, or else none, to abandon the analysis.
  using EdgesFrom = llvm::function_ref<llvm::ArrayRef<IntervalEdge>(size_t node)>;
  /// Is called with the results of an edge that may be enabled, before they are added to its target.
  using EdgeObserver = llvm::function_ref<void(size_t node, size_t edge, llvm::ArrayRef<Store> stores)>;

  /// A variable that is not tracked can have any value within its range in `variables`, at each edge.
  IntervalFixpoint(std::vector<ProgramVariable> variables, TermContext &terms,
                   std::optional<IntervalUnrolling> unrolling = std::nullopt)
      : variables(std::move(variables)), terms(terms), unrolling(unrolling) {}

  /// Adds a variable to the analysis, before run(). Only the edges may change it.
  void track(TrackedVariable variable);
  /// Iterates until no interval grows. Both overloads assume that array indices are within their bounds.
  void run(size_t start, EdgesFrom edgesFrom, EdgeObserver observe = {});
  /// Runs a flow-insensitive analysis. The target of each edge must be 0.
  void run(llvm::ArrayRef<IntervalEdge> edges);

  /// Returns the values of a tracked variable at a node that has been reached.
  const ElementIntervals &valuesAt(size_t node, VariableId id) const { return nodes.at(node).values[slots.at(id)]; }
  /// Returns the initial and the stored values of a tracked variable. They cover its values at all nodes, and are often
  /// narrower than those, because the stores are taken before widening.
  const ElementIntervals &allValuesOf(VariableId id) const { return allValues[slots.at(id)]; }

private:
  /// The intervals of the tracked variables. A *slot* is an index into this, and into `tracked`.
  using Row = std::vector<ElementIntervals>;
  struct Node {
    Row values = {};
    llvm::BitVector grown = {}; ///< The slots that have grown since the node's last visit began.
    /// For each edge, the slots that its last evaluation has read or written.
    std::vector<llvm::SmallVector<unsigned, 4>> usedSlots = {};
  };

  void visit(size_t node, llvm::ArrayRef<IntervalEdge> edges, EdgeObserver observe);
  void follow(size_t node, size_t position, const IntervalEdge &edge, EdgeObserver observe);
  void reach(size_t node, const Row &values, bool widens);
  void merge(size_t node, unsigned slot, const ElementIntervals &values, bool widens);

  std::vector<ProgramVariable> variables;
  TermContext &terms;
  std::optional<IntervalUnrolling> unrolling;
  std::vector<TrackedVariable> tracked;
  llvm::DenseMap<VariableId, unsigned> slots;
  Row allValues;
  std::map<size_t, Node> nodes;
  std::set<size_t> pending;
};

} // namespace tenon

#endif // TENON_CORE_PROGRAM_INTERVALFIXPOINT_H
