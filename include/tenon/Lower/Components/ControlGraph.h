//===- tenon/Lower/Components/ControlGraph.h - The control-flow graph of a component -===//
//
// A component, whether C-like or an automaton, is first translated to this graph. An edge is smaller than a step: it is
// one action or test, or only a transfer of control. lib/Lower/Steps/StepPaths.h finds the paths that form steps.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LOWER_COMPONENTS_CONTROLGRAPH_H
#define TENON_LOWER_COMPONENTS_CONTROLGRAPH_H

#include "tenon/Front/Sema/ComponentModel.h"
#include "tenon/IR/Code/Printer.h"

#include <deque>

namespace tenon {

/// The index of a ControlPoint in ControlGraph::points.
using Point = uint32_t;
constexpr Point ErrorPoint = ~Point(0);

/// Returns true if a statement only stores or evaluates a value.
inline bool isStoreOrEvaluation(const ir::Stmt &s) {
  return s.kind == ir::Stmt::Kind::Assign || s.kind == ir::Stmt::Kind::Store || s.kind == ir::Stmt::Kind::Evaluate;
}

/// Returns true if a statement can be the action of a Work edge.
inline bool canBeWorkEdgeAction(const ir::Stmt &s) {
  return isStoreOrEvaluation(s) || s.isSynchronization() || s.isAtomic() || s.kind == ir::Stmt::Kind::Assume;
}

struct ControlEdge {
  enum class Kind {
    Pass,   ///< Transfers control, and does nothing else.
    Gate,   ///< Like Pass, but taken only together with the next action, so no step ends right after it.
    Choice, ///< A Gate that enters a branch of a `select`.
    Accept, ///< Marks the location at which the step began as accepting.
    Access, ///< Precedes an access (a shared variable, call or communication). A step that already made an access ends
            ///< here.
    Entry,  ///< Precedes the body of a function. A step that already made an access ends here.
    Exit,   ///< Returns from a function into an expression, which counts as an access.
    BeginIteration, ///< Starts an iteration of a loop inside an expression. A step runs at most one iteration without
                    ///< an access. Printed as `round`.
    EndIteration,   ///< Ends the iteration that a BeginIteration edge starts. Printed as `repeat`.
    Finish,         ///< Ends the action of an automaton, and so ends the step, even an empty one.
    Work,           ///< An action, or one outcome of a test.
  };
  Kind kind = Kind::Pass;
  Point to = 0;

  // The remaining members describe Work edges.
  const ir::Stmt *action = nullptr;
  const ir::Stmt *test = nullptr;    ///< A Test or an Assert, which is set instead of `action`.
  std::string chosenValuesText = {}; ///< The values of the enclosing unrolled `choose` statements, as in `i = 1`.
  bool isNegated = false;
  bool hasOppositeEdge = false; ///< True if another edge takes the opposite outcome of the test.
  /// If this outcome makes an `assume` false, the point where that `assume` begins. A step whose path contains that
  /// point blocks instead of taking this edge.
  std::optional<Point> falsifiedAssume = {};
  /// The targets of the jumps that can leave an `atomic` block.
  Point breakTo = 0, continueTo = 0, returnTo = 0;
  bool endsStep = true, returnEndsStep = true;
  bool isConstantInit = false; ///< True if the action initializes a local with a constant. It then does not end a step
                               ///< that has taken a branch.
  bool isIdle = false; ///< True if waiting at this edge forever is not a deadlock. Also used by Entry and Pass edges.
  uint32_t sourceOrder = 0; ///< The position of this edge among the Work edges, in source order.

  bool isUnfair = false; ///< True if the edge enters or is inside an `unfair` statement. Also used by Gate and Choice.

  bool isAtomic() const { return action && action->isAtomic(); }
  llvm::SMRange range() const { return test ? test->range : action->range; }
  Point targetOfJump(ir::Stmt::Kind exit) const {
    return exit == ir::Stmt::Kind::Return     ? returnTo
           : exit == ir::Stmt::Kind::Break    ? breakTo
           : exit == ir::Stmt::Kind::Continue ? continueTo
                                              : to;
  }
};

struct ControlPoint {
  std::vector<ControlEdge> edges = {};
  std::string name = {}; ///< The name for a location whose first step passes through this point.
  /// The first and last point of the innermost enclosing `choose` or `unfair`. A step ends when it leaves that range.
  std::optional<std::pair<Point, Point>> stepRegion = {};
  bool endsUnfair = false; ///< True if the point follows an outermost `unfair` statement.
  llvm::SMRange range = {};
  bool isAccepting = false;
  const ir::State *state = nullptr; ///< The automaton state that this point represents, if any.
  /// At a point in the middle of an `assume`, the edge that tests the whole condition again in one step.
  std::optional<ControlEdge> assumeRetestEdge = {};
};

struct ControlGraph {
  std::vector<ControlPoint> points;
  Point initial = 0;
  std::optional<Point> end;                 ///< The exit point of a C-like component.
  std::vector<Point> stepBoundaryPoints;    ///< The points at which a step can begin, including unreachable ones.
  std::vector<ir::StmtRef> ownedStatements; ///< Owns the statements that edges refer to and the component does not own.
};

/// Builds the graph of a component, which must outlive the graph. The time is linear in the number of statements.
ControlGraph controlGraphOf(const ComponentModel &component);

/// Returns the graph as text, in the format of docs/ir.md.
std::string print(const ControlGraph &graph, const ir::PrintNames &names = {});

/// Returns a sentence that describes the first invariant that the graph violates, or an empty string. The invariants
/// are:
///
/// - Each point that the graph or an edge names exists. Only an edge that ends a step leads to ErrorPoint.
/// - A Work edge has either an action for which canBeWorkEdgeAction() holds, or a Test or an Assert. Other edges have
/// neither.
/// - Only Choice and Work edges may have sibling edges, and the end point has no edges.
/// - An edge with `hasOppositeEdge` is adjacent to the edge for the opposite outcome of its test.
/// - A point lies within its own `stepRegion`.
///
/// Takes linear time. With hasExpensiveChecks(), controlGraphOf() asserts that the invariants hold.
std::string findInvariantViolation(const ControlGraph &graph);

} // namespace tenon

#endif // TENON_LOWER_COMPONENTS_CONTROLGRAPH_H
