//===- Placement.h - Placing the nodes of a graph -------------------------===//

#ifndef TENON_LIB_SERVICES_REPORT_PLACEMENT_H
#define TENON_LIB_SERVICES_REPORT_PLACEMENT_H

#include "tenon/Services/Report/Drawing.h"

namespace tenon {

/// The smallest rectangle around some points.
struct BoundingBox {
  double left = HUGE_VAL, right = -HUGE_VAL, top = HUGE_VAL, bottom = -HUGE_VAL;

  explicit BoundingBox(llvm::ArrayRef<Drawing::Point> points = {}) {
    for (Drawing::Point point : points)
      add(point);
  }
  void add(Drawing::Point center, Drawing::Point size = {}) {
    left = std::min(left, center.real() - size.real() / 2);
    right = std::max(right, center.real() + size.real() / 2);
    top = std::min(top, center.imag() - size.imag() / 2);
    bottom = std::max(bottom, center.imag() + size.imag() / 2);
  }
  double width() const { return right - left; }
  double height() const { return bottom - top; }
};

/// Computes a 2D layout of an undirected graph by stress minimization, using stochastic gradient descent with a fixed
/// seed. Nodes end up at least about 1 apart, the layout's longer axis is horizontal, and node 0 is in the left half.
std::vector<Drawing::Point> placeNodes(llvm::ArrayRef<std::vector<uint32_t>> neighbors);

} // namespace tenon

#endif // TENON_LIB_SERVICES_REPORT_PLACEMENT_H
