//===- Placement.cpp - Placing the nodes of a graph -----------------------===//

#include "Placement.h"

#include "tenon/Support/Tuning.h"

#include "llvm/ADT/STLExtras.h"

#include <numbers>
#include <numeric>
#include <random>

using namespace llvm;

namespace tenon {

namespace {

using NodePositions = std::vector<Drawing::Point>;

/// A layout constraint: `node` should lie at the distance `length` from the node `anchor`.
struct Spring {
  uint32_t node, anchor, length;
};

} // namespace

/// Returns the layout's distance constraints, each with the shortest-path length between two nodes. In a large graph,
/// only a few pivot nodes get constraints to all nodes, and the rest only to nearby ones.
static std::vector<Spring> springsOf(ArrayRef<std::vector<uint32_t>> neighbors) {
  size_t count = neighbors.size();
  std::vector<Spring> springs;
  std::vector<uint32_t> seenFrom(count, UINT32_MAX);
  for (uint32_t anchor = 0; anchor < count; ++anchor) {
    size_t most = anchor % (count / tuning::LayoutPivotCount + 1) == 0
                      ? count
                      : std::max(tuning::LayoutPivotCount, tuning::MaxLayoutNeighborConstraints / count);
    std::vector<Spring> queue{{anchor, anchor, 0}};
    seenFrom[anchor] = anchor;
    for (size_t next = 0; next < queue.size() && queue.size() < most; ++next)
      for (uint32_t other : ArrayRef(neighbors[queue[next].node]).take_front(most))
        if (std::exchange(seenFrom[other], anchor) != anchor)
          queue.push_back({other, anchor, queue[next].length + 1});
    append_range(springs, drop_begin(queue));
  }
  return springs;
}

/// Moves `place` towards the distance `length` from `anchor`, by the fraction `share` of the difference.
static void moveTowardDistance(Drawing::Point &place, Drawing::Point anchor, double length, double share) {
  double x = place.real() - anchor.real() + 1e-6, y = place.imag() - anchor.imag();
  double factor = share * (length / std::sqrt(x * x + y * y) - 1);
  place = {place.real() + x * factor, place.imag() + y * factor};
}

static void rotateToHorizontal(NodePositions &places) {
  Drawing::Point center = std::reduce(places.begin(), places.end()) / static_cast<double>(places.size()), moment;
  double spread = 0;
  for (Drawing::Point &place : places) {
    place -= center;
    moment += place * place;
    spread += norm(place);
  }
  // Rotate the principal axis to the horizontal. A circular layout has no such axis, so use the direction of the first
  // node instead.
  Drawing::Point turn = std::polar(1.0, abs(moment) > spread / 10 ? -arg(moment) / 2 : -arg(places.front()));
  if ((places.front() * turn).real() > 0)
    turn = -turn;
  for (Drawing::Point &place : places)
    place *= turn;
}

/// Folds a long, thin layout, such as that of a counter, into rows that are joined by semicircles.
static void foldIntoRows(NodePositions &places) {
  BoundingBox extent(places);
  double pitch = 2 * extent.height() + 1.5, bend = std::numbers::pi * pitch / 2;
  double rows = std::round(std::sqrt(extent.width() / pitch));
  if (rows < 2)
    return;
  double period = (extent.width() + bend) / rows, straight = period - bend;
  for (Drawing::Point &place : places) {
    double row = std::floor((place.real() - extent.left) / period), along = place.real() - extent.left - row * period;
    bool goesBack = std::fmod(row, 2) != 0;
    double radius = pitch / 2 + (goesBack ? place.imag() : -place.imag());
    double angle = std::max(0.0, along - straight) / (pitch / 2);
    double x = std::min(along, straight) + radius * std::sin(angle);
    place = {goesBack ? straight - x : x, row * pitch - radius * std::cos(angle)};
  }
}

/// Moves overlapping nodes apart. Overlaps arise when the graph of a product is projected into two dimensions.
static void separateOverlappingNodes(NodePositions &places) {
  BoundingBox extent(places);
  double room = (extent.width() + 1) * (extent.height() + 1) / static_cast<double>(places.size());
  std::vector<Drawing::Point *> order;
  for (Drawing::Point &place : places)
    order.push_back(&(place /= std::min(0.9, 0.6 * std::sqrt(room))));
  for (int iteration = 0; iteration < 30; ++iteration) {
    stable_sort(order, [](Drawing::Point *a, Drawing::Point *b) { return a->real() < b->real(); });
    for (auto a = order.begin(); a != order.end(); ++a)
      for (auto b = a + 1; b != order.end() && (*b)->real() < (*a)->real() + 1; ++b)
        if (norm(**a - **b) < 1) {
          moveTowardDistance(**a, **b, 1, 0.5);
          moveTowardDistance(**b, **a, 1, 1);
        }
  }
}

std::vector<Drawing::Point> placeNodes(ArrayRef<std::vector<uint32_t>> neighbors) {
  std::vector<Spring> springs = springsOf(neighbors);
  std::minstd_rand random(neighbors.size());
  NodePositions places(neighbors.size());
  double diameter = 1;
  for (const Spring &spring : springs)
    diameter = std::max<double>(diameter, spring.length);
  for (Drawing::Point &place : places)
    place = std::polar(1.0, static_cast<double>(random()));
  llvm::shuffle(springs.begin(), springs.end(), random);
  int iterations = places.size() < 100 ? 200 : 30;
  for (int iteration = 1; iteration <= iterations; ++iteration) {
    double heat =
        diameter * diameter * std::pow(0.02 / diameter / diameter, static_cast<double>(iteration) / iterations);
    for (const Spring &spring : springs)
      moveTowardDistance(places[spring.node], places[spring.anchor], spring.length,
                         std::min(0.9, heat / spring.length / spring.length));
  }
  rotateToHorizontal(places);
  // Straighten a chain directly, since gradient descent does so only slowly.
  if (diameter + 1 == static_cast<double>(places.size()))
    for (Drawing::Point &place : places)
      place.imag(0);
  foldIntoRows(places);
  separateOverlappingNodes(places);
  return places;
}

} // namespace tenon
