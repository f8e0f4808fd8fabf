//===- tenon/Lower/ControlGraph.h - The flow of control in a component ----===//
//
// Both forms of components become this graph first. An edge is less than a step: it is one action or test, or only says
// where control goes. lib/Lower/StepPaths.h finds the paths that are steps.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LOWER_CONTROLGRAPH_H
#define TENON_LOWER_CONTROLGRAPH_H

#include "tenon/Front/Sema/ComponentModel.h"
#include "tenon/IR/Code/Printer.h"

#include <deque>

namespace tenon {

/// The number of a ControlPoint.
using Point = uint32_t;
constexpr Point ErrorPoint = ~Point(0);

/// Whether a statement only keeps or checks a value.
inline bool onlyStores(const ir::Stmt &s) {
  return s.kind == ir::Stmt::Kind::Assign || s.kind == ir::Stmt::Kind::Store || s.kind == ir::Stmt::Kind::Evaluate;
}

/// Whether a statement is the action of one edge.
inline bool isWork(const ir::Stmt &s) {
  return onlyStores(s) || s.meetsPartner() || s.isAtomic() || s.kind == ir::Stmt::Kind::Assume;
}

struct ControlEdge {
  enum class Kind {
    Pass,   ///< Nothing happens.
    Gate,   ///< Nothing happens either, but only as part of the next step, so control does not rest behind it.
    Choice, ///< It is the Gate to a branch of a `select`.
    Accept, ///< The place where the step has begun accepts.
    Access, ///< An access follows, so a step that has had one ends before this edge.
    Entry,  ///< The body of a function follows, before which such a step ends, too.
    Exit,   ///< A function has returned into an expression, which counts as an access.
    Round,  ///< A round of a loop within an expression begins. A step passes at most one that has no access.
    Repeat, ///< That round is over.
    Finish, ///< The action of an automaton is over. That ends a step, even one that has done nothing.
    Work,   ///< An action, or one outcome of a test.
  };
  Kind kind = Kind::Pass;
  Point to = 0;

  // The other members are for Work.
  const ir::Stmt *action = nullptr;
  const ir::Stmt *test = nullptr; ///< A Test or an Assert stands in place of the action.
  std::string chosen = {};        ///< The values of the copies of `choose` around it, as in `i = 1`.
  bool isNegated = false;
  bool isBranch = false; ///< The test goes on with its other outcome, too.
  /// The test finds the `assume` false that begins at this point. The step that has come by there waits instead.
  std::optional<Point> failsAssume = {};
  /// An `atomic` block can also leave by a jump.
  Point breakTo = 0, continueTo = 0, returnTo = 0;
  bool endsStep = true, returnEndsStep = true;
  bool joinsBranch = false; ///< It declares a variable with a constant, and ends no step that has taken a branch.
  bool isIdle = false;      ///< It is fine to wait for this for ever. An Entry and a Pass have this member, too.
  uint32_t order = 0;       ///< It counts the edges of this kind as the source is read.

  bool isUnfair = false; ///< It leads into an `unfair` statement, or stands in one. A Gate and a Choice have this, too.

  bool isAtomic() const { return action && action->isAtomic(); }
  llvm::SMRange range() const { return test ? test->range : action->range; }
  Point targetOf(ir::Stmt::Kind exit) const {
    return exit == ir::Stmt::Kind::Return     ? returnTo
           : exit == ir::Stmt::Kind::Break    ? breakTo
           : exit == ir::Stmt::Kind::Continue ? continueTo
                                              : to;
  }
};

struct ControlPoint {
  std::vector<ControlEdge> edges = {};
  std::string name = {}; ///< What a location is called whose first step comes by here.
  /// The first and last point of the innermost `choose` or `unfair` around it. A step that leaves these ends.
  std::optional<std::pair<Point, Point>> confinement = {};
  bool endsUnfair = false; ///< It follows an `unfair` statement that stands in no other.
  llvm::SMRange range = {};
  bool isAccepting = false;
  const ir::State *state = nullptr; ///< The state of the automaton form that it is.
  /// In the middle of an `assume`, this step tests the whole condition.
  std::optional<ControlEdge> retest = {};
};

struct ControlGraph {
  std::vector<ControlPoint> points;
  Point initial = 0;
  std::optional<Point> end;         ///< The end of the C-like form.
  std::vector<Point> restPoints;    ///< A step can begin at each of these, even if no run gets there.
  std::vector<ir::StmtRef> actions; ///< Those that edges refer to, and that the component does not have.
};

/// The graph of a component in either form, which refers to it. The time is linear in its statements.
ControlGraph controlGraphOf(const ComponentModel &component);

/// The points of a graph with their edges, as docs/ir.md shows them.
std::string print(const ControlGraph &graph, const ir::PrintNames &names = {});

/// The first invariant that a graph breaks, as a sentence. It is empty if there is none.
///
/// - Each point that the graph or an edge names exists. Only an edge that ends a step leads to ErrorPoint.
/// - A Work edge has either an action for which isWork() holds, or a Test or an Assert. No other edge has one of them.
/// - Only Choice and Work edges share their point with other edges, and the end has no edges.
/// - A test that is a branch has its other outcome beside it.
/// - A point lies within its own confinement.
///
/// It takes linear time. With hasExpensiveChecks(), controlGraphOf() asserts that there is no fault.
std::string findFault(const ControlGraph &graph);

} // namespace tenon

#endif // TENON_LOWER_CONTROLGRAPH_H
