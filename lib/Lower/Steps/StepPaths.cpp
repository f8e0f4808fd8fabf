//===- StepPaths.cpp - Cutting a control-flow graph into steps ------------===//

#include "StepPaths.h"

#include "tenon/IR/Code/Walk.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/SetVector.h"
#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon {

/// Follows the points whose only edge has one of these kinds, and returns the point reached. On a cycle, stops at the
/// first point that is visited twice.
Point StepFinder::skipEdges(Point point, DenseMap<Point, Point> &known, ArrayRef<ControlEdge::Kind> kinds) const {
  SmallSetVector<Point, 8> passed;
  while (point != ErrorPoint && !known.contains(point) && passed.insert(point)) {
    const ControlPoint &data = graph.points[point];
    if (data.edges.size() != 1 || !is_contained(kinds, data.edges.front().kind))
      break;
    point = data.edges.front().to;
  }
  if (point != ErrorPoint && known.contains(point))
    point = known[point];
  for (Point earlier : passed)
    known[earlier] = point;
  return point;
}

Point StepFinder::nextStepBoundary(Point point) {
  using Kind = ControlEdge::Kind;
  return skipEdges(point, stepBoundaryCache, {Kind::Pass, Kind::Entry, Kind::Finish});
}

std::optional<StepLocation> StepFinder::stepsFrom(Point point) {
  const ControlPoint &start = graph.points[point];
  currentLocation = {};
  currentLocation.isAccepting = start.isAccepting;
  currentLocation.isIdle = start.state && start.state->isIdle;
  currentLocation.isEnd = start.state && start.state->isEnd;
  visitedPointsByPath = {};
  explorePathsFrom(point, {});
  if (start.assumeRetestEdge)
    takeEdge(point, *start.assumeRetestEdge, {});
  return totalPathEdgeCount <= MaxTotalPathEdges ? std::optional(std::move(currentLocation)) : std::nullopt;
}

void StepFinder::recordCurrentPath(std::optional<Point> to, bool isFailureOnly) {
  totalPathEdgeCount += currentPathPieces.size();
  currentLocation.paths.push_back({currentPathPieces, to, isFailureOnly, /*mayWaitForPartnerLater=*/false, isUnfair});
}

bool StepFinder::addsIdleOrAccept(const ControlEdge &entry) const {
  std::optional<StepLocation> first = StepFinder(graph, exitKinds).stepsFrom(entry.to);
  return first && ((first->isIdle && !entry.isIdle) || (first->isAccepting && !graph.points[entry.to].isAccepting));
}

void StepFinder::explorePathsFrom(Point at, PathProgress progress) {
  std::optional<std::pair<Point, Point>> bounds = graph.points[at].stepRegion;
  auto isInside = [&](Point point) { return !bounds || (point >= bounds->first && point <= bounds->second); };
  Point exit = std::exchange(at, skipEdges(at, targetAfterPassEdges, ControlEdge::Kind::Pass));
  if (progress.hasStepBegun && !isInside(at)) {
    while (isInside(exit)) {
      const ControlEdge &pass = graph.points[exit].edges.front();
      exit = pass.to;
      currentLocation.isIdle |= pass.isIdle && !isInside(exit);
    }
    bool isDue = graph.points[exit].endsUnfair && !progress.hasEnteredSelect && !progress.hasAccessed;
    SaveAndRestore within(isUnfair, isUnfair && !isDue);
    return recordCurrentPath(at);
  }
  // A loop iteration without any action or test is a silent step, unless it would be the first step of a `select`
  // branch.
  if (pointsOnCurrentPath.contains({at, progress.completedIterationCount})) {
    SaveAndRestore within(isUnfair, isUnfair || graph.points[at].edges.front().isUnfair);
    return progress.hasEnteredSelect ? void() : recordCurrentPath(at);
  }
  if (totalPathEdgeCount > MaxTotalPathEdges ||
      !visitedPointsByPath.insert({at, progress.pathId, progress.hasAccessed + 2 * isUnfair}).second)
    return;
  if (at == graph.end) {
    currentLocation.isEnd = !progress.hasStepBegun;
    return progress.hasStepBegun ? recordCurrentPath(at) : void();
  }
  const ControlPoint &point = graph.points[at];
  if (currentLocation.paths.empty() && currentLocation.name.empty())
    currentLocation.name = point.name;
  if (currentLocation.paths.empty() && !currentLocation.range.isValid())
    currentLocation.range = point.range;
  pointsOnCurrentPath.insert({at, progress.completedIterationCount});
  for (const ControlEdge &edge : point.edges)
    takeEdge(at, edge, progress);
  pointsOnCurrentPath.erase({at, progress.completedIterationCount});
}

void StepFinder::takeEdge(Point from, const ControlEdge &edge, PathProgress progress) {
  bool isPartOfStep =
      is_contained({ControlEdge::Kind::Gate, ControlEdge::Kind::Choice, ControlEdge::Kind::Work}, edge.kind);
  SaveAndRestore within(isUnfair, isUnfair || (edge.isUnfair && isPartOfStep));
  switch (edge.kind) {
  case ControlEdge::Kind::Pass:
    break;
  case ControlEdge::Kind::Gate:
    progress.hasStepBegun = true;
    break;
  case ControlEdge::Kind::Choice:
    progress.hasStepBegun = true;
    progress.hasEnteredSelect |= !graph.points[from].state;
    break;
  case ControlEdge::Kind::Accept:
    currentLocation.isAccepting = true;
    break;
  case ControlEdge::Kind::Access:
    if (std::exchange(progress.hasAccessed, true))
      return recordCurrentPath(from);
    progress.iterationsWithoutAccess = 0;
    break;
  case ControlEdge::Kind::Entry:
    // If tests precede a function that begins with an `idle` or `accept` mark, end the step before the function, since
    // a location's marks cannot depend on values.
    if (progress.hasAccessed ||
        (any_of(currentPathPieces, [](const StepPath::Piece &piece) { return piece.edge->test; }) &&
         addsIdleOrAccept(edge)))
      return recordCurrentPath(from);
    // An invalid argument leads to ERROR even if the function's first step is blocked.
    if (!currentPathPieces.empty())
      return enterFunctionAfterArguments(from, edge, progress);
    break;
  case ControlEdge::Kind::Exit:
    progress.hasAccessed = true;
    progress.iterationsWithoutAccess = 0;
    break;
  case ControlEdge::Kind::BeginIteration:
    ++progress.iterationsWithoutAccess;
    break;
  case ControlEdge::Kind::EndIteration:
    // End the step after an iteration without a shared access, call or communication. The loop's test has already run
    // all such iterations up to one that fails (IR/Passes/OrderLoops.cpp), so this path can only lead to ERROR.
    if (progress.iterationsWithoutAccess != 0)
      return recordCurrentPath(edge.to);
    ++progress.completedIterationCount;
    break;
  case ControlEdge::Kind::Finish:
    return recordCurrentPath(edge.to);
  case ControlEdge::Kind::Work:
    return takeWorkEdge(edge, progress);
  }
  explorePathsFrom(edge.to, progress);
}

void StepFinder::enterFunctionAfterArguments(Point from, const ControlEdge &entry, PathProgress progress) {
  size_t failing = currentLocation.paths.size();
  recordCurrentPath(from, /*isFailureOnly=*/true);
  explorePathsFrom(entry.to, progress);
  auto needsPartner = [](const ir::Stmt &s) { return s.isSynchronization() && !isStepNameMarker(s); };
  currentLocation.paths[failing].mayWaitForPartnerLater =
      any_of(drop_begin(currentLocation.paths, failing + 1), [&](const StepPath &path) {
        return any_of(path.pieces, [&](const StepPath::Piece &piece) {
          return piece.edge->action && contains(*piece.edge->action, needsPartner);
        });
      });
}

void StepFinder::takeWorkEdge(const ControlEdge &edge, PathProgress progress) {
  using Paths = StepPath::Piece::ExitFilter;
  // Computing an argument can merge into the next statement's step, which must not inherit the call's `idle` mark.
  currentLocation.isIdle |= edge.isIdle && (edge.endsStep || edge.test || progress.hasAccessed);
  if (edge.falsifiedAssume && pointsOnCurrentPath.contains({*edge.falsifiedAssume, progress.completedIterationCount}))
    return;
  auto continuePath = [&](Paths exitFilter, Point to, bool endsStep) {
    currentPathPieces.push_back({&edge, exitFilter});
    progress.pathId = ++lastPathId;
    progress.hasStepBegun = true;
    endsStep ? recordCurrentPath(std::nullopt) : explorePathsFrom(to, progress);
    currentPathPieces.pop_back();
  };
  // A constant initializer at the start of a `select` branch does not end the step. It is always enabled, so as a step
  // of its own it would commit to that branch.
  bool endsWithEdge = edge.endsStep && !(edge.isConstantInit && progress.hasEnteredSelect);
  if (!edge.isAtomic() || edge.returnEndsStep)
    return continuePath(Paths::All, edge.to, endsWithEdge);
  auto [returns, hasOthers] = exitKinds(*edge.action);
  if (hasOthers || !returns)
    continuePath(Paths::NonReturning, edge.to, endsWithEdge);
  if (returns)
    continuePath(Paths::Returning, edge.returnTo, /*endsStep=*/false);
}

} // namespace tenon
