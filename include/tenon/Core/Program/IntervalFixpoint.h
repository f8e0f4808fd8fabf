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

/// An edge of the analyzed graph: a guarded assignment, whose terms all refer to the values before the edge.
struct IntervalEdge {
  size_t target = 0;
  llvm::SmallVector<std::pair<Term, TermBounds>, 0> assumedBounds = {}; ///< The bounds of inputs, indices or variables.
  llvm::SmallVector<Term, 2> guards = {};
  llvm::SmallVector<SystemStep::Update, 2> updates = {}; ///< The updates. Those of untracked variables are ignored.

  /// Returns the edge with the inputs, the guard and the updates of a step.
  static IntervalEdge fromStep(const SystemStep &step, size_t target);
};

/// Options that let the interval analysis unroll quantifiers, loops and array copies. That is more precise, but its
/// cost grows with the number of index values.
struct IntervalUnrolling {
  const Budget &budget;
  uint64_t maxInstances; ///< A term that would unroll to more instances than this is evaluated without unrolling.
};

class IntervalFixpoint {
public:
  struct TrackedVariable {
    VariableId id;
    /// The variable's initial intervals. If an array has only one here, the analysis keeps one interval for all its
    /// elements.
    ElementIntervals initial;
    ValueInterval limits = {};            ///< Stored values are clamped to these limits, and widening ends there.
    std::vector<int64_t> thresholds = {}; ///< The bounds that widening tries first, in ascending order.
  };
  struct Store {
    VariableId variable;
    ElementIntervals values;
  };
  /// A callback that returns the outgoing edges of a node. It must return the same edges on each call, except that it
  /// may return none to abandon the analysis.
  using EdgesFrom = llvm::function_ref<llvm::ArrayRef<IntervalEdge>(size_t node)>;
  /// A callback for each evaluation of an edge that may be enabled. It gets the intervals that the edge stores, before
  /// they are joined into the target node.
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
  const ElementIntervals &valuesAt(size_t node, VariableId id) const {
    return nodes.at(node).values[slotOfVariable.at(id)];
  }
  /// Returns the join of a tracked variable's initial value and of all values that edges store to it. This includes its
  /// values at all nodes, and is often narrower than valuesAt(), because it is not widened.
  const ElementIntervals &allValuesOf(VariableId id) const { return allValues[slotOfVariable.at(id)]; }

private:
  /// The intervals of all tracked variables. A variable's index here and in `tracked` is called its *slot*.
  using VariableIntervals = std::vector<ElementIntervals>;
  struct Node {
    VariableIntervals values = {};
    llvm::BitVector grownSlots =
        {}; ///< For each tracked variable, whether its intervals have grown since the node's last visit began.
    /// For each outgoing edge, the tracked variables (by slot) that its last evaluation has read or written.
    std::vector<llvm::SmallVector<unsigned, 4>> usedSlotsOfEdge = {};
  };

  void visit(size_t node, llvm::ArrayRef<IntervalEdge> edges, EdgeObserver observe);
  void propagateAlongEdge(size_t node, size_t position, const IntervalEdge &edge, EdgeObserver observe);
  void joinIntoNode(size_t node, const VariableIntervals &values, bool widens);
  void joinIntoVariable(size_t node, unsigned slot, const ElementIntervals &values, bool widens);

  std::vector<ProgramVariable> variables;
  TermContext &terms;
  std::optional<IntervalUnrolling> unrolling;
  std::vector<TrackedVariable> tracked;
  llvm::DenseMap<VariableId, unsigned> slotOfVariable;
  VariableIntervals allValues;
  std::map<size_t, Node> nodes;
  std::set<size_t> worklist;
};

} // namespace tenon

#endif // TENON_CORE_PROGRAM_INTERVALFIXPOINT_H
