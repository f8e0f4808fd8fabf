//===- StepPaths.h - Cutting a control-flow graph into steps --------------===//
//
// This is where a component is cut into steps (docs/semantics.md, Steps). A step follows edges until one of them ends
// it, or until a second access (a shared variable, call or communication) would begin. So passing arguments, saving an
// operand and using a value take no step of their own. Each location is described by the steps that start there.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_LOWER_STEPS_STEPPATHS_H
#define TENON_LIB_LOWER_STEPS_STEPPATHS_H

#include "tenon/Lower/Components/ControlGraph.h"

#include "llvm/ADT/DenseSet.h"

namespace tenon {

/// Returns true if an action only gives a `step` its name, and so needs no synchronization partner.
inline bool isStepNameMarker(const ir::Stmt &action) {
  return action.kind == ir::Stmt::Kind::Action && action.signature;
}

struct StepPath {
  /// One action or test on the path (a Work edge). For an `atomic` block, also whether the path leaves it by `return`.
  struct Piece {
    enum class ExitFilter { All, Returning, NonReturning };
    const ControlEdge *edge;
    ExitFilter exitFilter = ExitFilter::All;
  };
  llvm::SmallVector<Piece, 2> pieces;
  std::optional<Point> to;    ///< The target. If empty, the last piece ends the step and determines the target.
  bool isFailureOnly = false; ///< True if the path is a step only when it fails, as when an argument is out of range.
  bool mayWaitForPartnerLater =
      false; ///< True if `isFailureOnly`, and a continuation of the path may have to wait for a partner.
  bool isUnfair = false;
};

/// A program location: a control point between two steps, with the steps that start there.
struct StepLocation {
  std::vector<StepPath> paths;
  std::string name;
  llvm::SMRange range;
  bool isAccepting = false, isIdle = false, isEnd = false;
};

class StepFinder {
public:
  /// Returns whether an action can exit by `return`, and whether it can exit otherwise.
  using ExitKindsCallback = std::function<std::pair<bool, bool>(const ir::Stmt &)>;
  /// The limit on the total number of actions and tests in a component's step paths. That number is quadratic in the
  /// shared accesses of an expression if each access can be skipped.
  static constexpr size_t MaxTotalPathEdges = 4'000'000;

  StepFinder(const ControlGraph &graph, ExitKindsCallback exitKinds) : graph(graph), exitKinds(std::move(exitKinds)) {}

  /// Returns the point at which the next step begins, after a step that ends at `point`. Skips edges that only transfer
  /// control.
  Point nextStepBoundary(Point point);
  /// Returns the steps that start at a point, or nothing if MaxTotalPathEdges is exceeded.
  std::optional<StepLocation> stepsFrom(Point point);

private:
  struct PathProgress {
    uint32_t pathId = 0; ///< A unique ID of the current list of pieces.
    uint32_t completedIterationCount =
        0; ///< The number of EndIteration edges passed. After each, a point may be visited again.
    uint32_t iterationsWithoutAccess = 0; ///< The iterations begun since the path's last access, or since its start.
    bool hasAccessed = false, hasStepBegun = false, hasEnteredSelect = false;
  };

  Point skipEdges(Point point, llvm::DenseMap<Point, Point> &known, llvm::ArrayRef<ControlEdge::Kind> kinds) const;
  /// Returns true if the function after an Entry edge begins with `accept`, or with an `idle` that its call lacks.
  bool addsIdleOrAccept(const ControlEdge &entry) const;
  void explorePathsFrom(Point at, PathProgress progress);
  void takeEdge(Point from, const ControlEdge &edge, PathProgress progress);
  void enterFunctionAfterArguments(Point from, const ControlEdge &entry, PathProgress progress);
  void takeWorkEdge(const ControlEdge &edge, PathProgress progress);
  void recordCurrentPath(std::optional<Point> to, bool isFailureOnly = false);

  const ControlGraph &graph;
  ExitKindsCallback exitKinds;
  llvm::DenseMap<Point, Point> targetAfterPassEdges, stepBoundaryCache;
  size_t totalPathEdgeCount = 0;

  StepLocation currentLocation;
  llvm::SmallVector<StepPath::Piece, 2> currentPathPieces;
  uint32_t lastPathId = 0;
  bool isUnfair = false; ///< True if the current path is unfair so far.
  llvm::DenseSet<std::pair<Point, uint32_t>>
      pointsOnCurrentPath; ///< The points on the current path, each with its PathProgress::completedIterationCount.
  llvm::DenseSet<std::tuple<Point, uint32_t, uint8_t>> visitedPointsByPath;
};

} // namespace tenon

#endif // TENON_LIB_LOWER_STEPS_STEPPATHS_H
