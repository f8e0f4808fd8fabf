//===- Placement.h - Placing the nodes of a graph -------------------------===//

#ifndef TENON_LIB_SERVICES_REPORT_PLACEMENT_H
#define TENON_LIB_SERVICES_REPORT_PLACEMENT_H

#include "tenon/Services/Report/Drawing.h"

namespace tenon {

/// The smallest rectangle around some points.
struct Extent {
  double left = HUGE_VAL, right = -HUGE_VAL, top = HUGE_VAL, bottom = -HUGE_VAL;

  explicit Extent(llvm::ArrayRef<Drawing::Point> points = {}) {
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

/// Places the nodes of an undirected graph about 1 or more apart, with the longest side horizontal and node 0 in the
/// left half. Minimizes stress by stochastic gradient descent, from a fixed seed.
std::vector<Drawing::Point> placeNodes(llvm::ArrayRef<std::vector<uint32_t>> neighbors);

} // namespace tenon

#endif // TENON_LIB_SERVICES_REPORT_PLACEMENT_H
