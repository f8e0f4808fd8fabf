//===- tenon/Services/Report/Drawing.h - Drawings of LTSs -----------------===//

#ifndef TENON_SERVICES_REPORT_DRAWING_H
#define TENON_SERVICES_REPORT_DRAWING_H

#include "tenon/Core/Lts/Lts.h"

#include "llvm/Support/raw_ostream.h"

#include <array>
#include <complex>

namespace tenon {

/// The layout of an automaton, in pixels from the top left. Texts are in a monospace font.
struct Drawing {
  using Point = std::complex<double>;
  static constexpr double NodeHeight = 28, NodeFontSize = 13, ArrowHeadLength = 10;

  struct Node {
    std::string text;
    double width = 0;
    Point center;
  };
  /// All transitions from one node to another.
  struct Arrow {
    uint32_t from = 0, to = 0;
    std::vector<std::string> labelLines;
    std::array<Point, 4> curve; ///< A cubic Bézier curve, which ends where the arrowhead begins.
    Point labelCenter;          ///< The center of the arrow's label text.
  };
  std::vector<Node> nodes; ///< One node per state, followed by one for ERROR if the LTS has a transition to it.
  std::vector<Arrow> arrows;
  Point size;
  double labelFontSize =
      13; ///< The font size of labels. It shrinks in a dense drawing, so that the graph stays visible.
};

/// Lays out an LTS with the aspect ratio of a presentation slide, so that geometric distances between states reflect
/// their graph distances. `names` has a name for each state, or is empty. The time is quadratic up to a few hundred
/// states, and about linear beyond.
Drawing drawingOf(const Lts &lts, llvm::ArrayRef<std::string> names);

/// Writes the result of drawingOf() as an SVG picture.
void writeSvg(const Lts &lts, llvm::ArrayRef<std::string> names, llvm::raw_ostream &os);

} // namespace tenon

#endif // TENON_SERVICES_REPORT_DRAWING_H
