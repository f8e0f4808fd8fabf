//===- StepPaths.cpp - Cutting a control-flow graph into steps ------------===//

#include "StepPaths.h"

#include "tenon/IR/Code/Walk.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/SetVector.h"
#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon {

/// Follows the points whose only edge has one of these kinds, and returns the point reached. On a cycle, stops at the first point that is visited twice.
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

Point StepFinder::nextRestPoint(Point point) {
  using Kind = ControlEdge::Kind;
  return skipEdges(point, restTargets, {Kind::Pass, Kind::Entry, Kind::Finish});
}

std::optional<StepLocation> StepFinder::stepsFrom(Point point) {
  const ControlPoint &start = graph.points[point];
  place = {};
  place.isAccepting = start.isAccepting;
  place.isIdle = start.state && start.state->isIdle;
  place.isEnd = start.state && start.state->isEnd;
  seen = {};
  walk(point, {});
  if (start.retest)
    takeEdge(point, *start.retest, {});
  return totalPieces <= MaxPieces ? std::optional(std::move(place)) : std::nullopt;
}

void StepFinder::add(std::optional<Point> to, bool isFailureOnly) {
  totalPieces += pieces.size();
  place.paths.push_back({pieces, to, isFailureOnly, /*awaitsPartner=*/false, isUnfair});
}

bool StepFinder::addsIdleOrAccept(const ControlEdge &entry) const {
  std::optional<StepLocation> first = StepFinder(graph, exitKinds).stepsFrom(entry.to);
  return first && ((first->isIdle && !entry.isIdle) || (first->isAccepting && !graph.points[entry.to].isAccepting));
}

void StepFinder::walk(Point at, Progress progress) {
  std::optional<std::pair<Point, Point>> bounds = graph.points[at].stepRegion;
  auto isInside = [&](Point point) { return !bounds || (point >= bounds->first && point <= bounds->second); };
  Point exit = std::exchange(at, skipEdges(at, passTargets, ControlEdge::Kind::Pass));
  if (progress.hasStepBegun && !isInside(at)) {
    while (isInside(exit)) {
      const ControlEdge &pass = graph.points[exit].edges.front();
      exit = pass.to;
      place.isIdle |= pass.isIdle && !isInside(exit);
    }
    bool isDue = graph.points[exit].endsUnfair && !progress.hasEnteredSelect && !progress.hasAccessed;
    SaveAndRestore within(isUnfair, isUnfair && !isDue);
    return add(at);
  }
  // A loop iteration without any action or test is a silent step, unless it would be the first step of a `select` branch.
  if (onPath.contains({at, progress.repeatCount})) {
    SaveAndRestore within(isUnfair, isUnfair || graph.points[at].edges.front().isUnfair);
    return progress.hasEnteredSelect ? void() : add(at);
  }
  if (totalPieces > MaxPieces || !seen.insert({at, progress.path, progress.hasAccessed + 2 * isUnfair}).second)
    return;
  if (at == graph.end) {
    place.isEnd = !progress.hasStepBegun;
    return progress.hasStepBegun ? add(at) : void();
  }
  const ControlPoint &point = graph.points[at];
  if (place.paths.empty() && place.name.empty())
    place.name = point.name;
  if (place.paths.empty() && !place.range.isValid())
    place.range = point.range;
  onPath.insert({at, progress.repeatCount});
  for (const ControlEdge &edge : point.edges)
    takeEdge(at, edge, progress);
  onPath.erase({at, progress.repeatCount});
}

void StepFinder::takeEdge(Point from, const ControlEdge &edge, Progress progress) {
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
    place.isAccepting = true;
    break;
  case ControlEdge::Kind::Access:
    if (std::exchange(progress.hasAccessed, true))
      return add(from);
    progress.iterationsWithoutAccess = 0;
    break;
  case ControlEdge::Kind::Entry:
    // If tests precede a function that begins with an `idle` or `accept` mark, end the step before the function, since a location's marks cannot depend on values.
    if (progress.hasAccessed ||
        (any_of(pieces, [](const StepPath::Piece &piece) { return piece.edge->test; }) && addsIdleOrAccept(edge)))
      return add(from);
    // An invalid argument leads to ERROR even if the function's first step is blocked.
    if (!pieces.empty())
      return enterWithArguments(from, edge, progress);
    break;
  case ControlEdge::Kind::Exit:
    progress.hasAccessed = true;
    progress.iterationsWithoutAccess = 0;
    break;
  case ControlEdge::Kind::Round:
    ++progress.iterationsWithoutAccess;
    break;
  case ControlEdge::Kind::Repeat:
    // End the step after an iteration without a shared access, call or communication. The loop's test has already run all such iterations up to one that fails (IR/Passes/OrderLoops.cpp), so this path can only lead to ERROR.
    if (progress.iterationsWithoutAccess != 0)
      return add(edge.to);
    ++progress.repeatCount;
    break;
  case ControlEdge::Kind::Finish:
    return add(edge.to);
  case ControlEdge::Kind::Work:
    return takeWork(edge, progress);
  }
  walk(edge.to, progress);
}

void StepFinder::enterWithArguments(Point from, const ControlEdge &entry, Progress progress) {
  size_t failing = place.paths.size();
  add(from, /*isFailureOnly=*/true);
  walk(entry.to, progress);
  auto needsPartner = [](const ir::Stmt &s) { return s.isSynchronization() && !isNameOfStep(s); };
  place.paths[failing].awaitsPartner = any_of(drop_begin(place.paths, failing + 1), [&](const StepPath &path) {
    return any_of(path.pieces, [&](const StepPath::Piece &piece) {
      return piece.edge->action && contains(*piece.edge->action, needsPartner);
    });
  });
}

void StepFinder::takeWork(const ControlEdge &edge, Progress progress) {
  using Paths = StepPath::Piece::Paths;
  // Computing an argument can merge into the next statement's step, which must not inherit the call's `idle` mark.
  place.isIdle |= edge.isIdle && (edge.endsStep || edge.test || progress.hasAccessed);
  if (edge.falsifiedAssume && onPath.contains({*edge.falsifiedAssume, progress.repeatCount}))
    return;
  auto goOn = [&](Paths ways, Point to, bool endsStep) {
    pieces.push_back({&edge, ways});
    progress.path = ++paths;
    progress.hasStepBegun = true;
    endsStep ? add(std::nullopt) : walk(to, progress);
    pieces.pop_back();
  };
  // A constant initializer at the start of a `select` branch does not end the step. It is always enabled, so as a step of its own it would commit to that branch.
  bool endsWithEdge = edge.endsStep && !(edge.isConstantInit && progress.hasEnteredSelect);
  if (!edge.isAtomic() || edge.returnEndsStep)
    return goOn(Paths::All, edge.to, endsWithEdge);
  auto [returns, hasOthers] = exitKinds(*edge.action);
  if (hasOthers || !returns)
    goOn(Paths::Others, edge.to, endsWithEdge);
  if (returns)
    goOn(Paths::Returning, edge.returnTo, /*endsStep=*/false);
}

} // namespace tenon
