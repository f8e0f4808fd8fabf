//===- StepPaths.h - The paths of control that are steps ------------------===//
//
// This is where a component is cut into steps (docs/semantics.md, Steps). A step follows edges until one of them ends
// it, or until its second access would begin. So passing arguments, keeping an operand and using a value take no step
// of their own, and each place is marked by what can be done from it.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_LOWER_STEPPATHS_H
#define TENON_LIB_LOWER_STEPPATHS_H

#include "tenon/Lower/ControlGraph.h"

#include "llvm/ADT/DenseSet.h"

namespace tenon {

/// Whether an action is only the name that `step` gives, for which nobody waits.
inline bool isNameOfStep(const ir::Stmt &action) {
  return action.kind == ir::Stmt::Kind::Action && action.signature;
}

struct StepPath {
  /// A Work edge, and the ways out of its action that the path takes.
  struct Piece {
    enum class Ways { All, Returning, Others };
    const ControlEdge *edge;
    Ways ways = Ways::All;
  };
  llvm::SmallVector<Piece, 2> pieces;
  std::optional<Point> to;    ///< Without one, the last piece ends the step, and says where it goes.
  bool onlyFails = false;     ///< The path is a step only where it fails, as when an argument does not fit.
  bool awaitsPartner = false; ///< It only fails, and a path that goes on from its end may have to wait for a partner.
  bool isUnfair = false;
};

/// All that can be done from a point at which control rests.
struct RestPlace {
  std::vector<StepPath> paths;
  std::string name;
  llvm::SMRange range;
  bool isAccepting = false, isIdle = false, isEnd = false;
};

class StepFinder {
public:
  /// Whether an action has ways that leave it by `return`, and whether it has others.
  using WaysOut = std::function<std::pair<bool, bool>(const ir::Stmt &)>;
  /// The paths of a component can have so many pieces together. That is quadratic in the accesses of one expression,
  /// where each of them may be left out.
  static constexpr size_t MaxPieces = 4'000'000;

  StepFinder(const ControlGraph &graph, WaysOut waysOut) : graph(graph), waysOut(std::move(waysOut)) {}

  /// Where control comes to rest after a step that ends at this point.
  Point restAfter(Point point);
  /// There is nothing if the paths are too many.
  std::optional<RestPlace> stepsFrom(Point point);

private:
  struct Progress {
    uint32_t path = 0;                ///< It tells the present list of pieces from all others.
    uint32_t laps = 0;                ///< The Repeat edges so far. A point may come again behind each of them.
    uint32_t roundsWithoutAccess = 0; ///< So many have begun on this path, and behind its access if it has one.
    bool hasAccessed = false, hasBegun = false, hasChosen = false;
  };

  Point skip(Point point, llvm::DenseMap<Point, Point> &known, llvm::ArrayRef<ControlEdge::Kind> kinds) const;
  /// Whether the function behind an Entry begins with `accept`, or with an `idle` that its call does not have.
  bool addsMark(const ControlEdge &entry) const;
  void walk(Point at, Progress progress);
  void take(Point from, const ControlEdge &edge, Progress progress);
  void enterWithArguments(Point from, const ControlEdge &entry, Progress progress);
  void takeWork(const ControlEdge &edge, Progress progress);
  void add(std::optional<Point> to, bool onlyFails = false);

  const ControlGraph &graph;
  WaysOut waysOut;
  llvm::DenseMap<Point, Point> passedTo, restsAt;
  size_t totalPieces = 0;

  RestPlace place;
  llvm::SmallVector<StepPath::Piece, 2> pieces;
  uint32_t paths = 0;
  bool isUnfair = false;                             ///< Of the path so far.
  llvm::DenseSet<std::pair<Point, uint32_t>> onPath; ///< Each point has its Progress::laps.
  llvm::DenseSet<std::tuple<Point, uint32_t, uint8_t>> seen;
};

} // namespace tenon

#endif // TENON_LIB_LOWER_STEPPATHS_H
