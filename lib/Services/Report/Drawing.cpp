//===- Drawing.cpp - Drawings of LTSs -------------------------------------===//

#include "tenon/Services/Report/Drawing.h"

#include "Placement.h"

#include "tenon/Support/LabelSets.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FormatVariadic.h"

#include <map>
#include <numbers>

using namespace llvm;

namespace tenon {

namespace {

using Pixel = Drawing::Point;
using Curve = std::array<Pixel, 4>;

constexpr double LetterWidth = 0.61, LineHeight = 1.1; // As fractions of the font size.

Pixel unitVectorOf(Pixel displacement) {
  return displacement / std::sqrt(norm(displacement) + 1e-9);
}

Pixel pointOn(const Curve &curve, double t) {
  double s = 1 - t;
  return s * s * s * curve[0] + 3 * s * s * t * curve[1] + 3 * s * t * t * curve[2] + t * t * t * curve[3];
}

/// Returns the point that lies `gap` outside a node's border in this direction. A node is a rectangle with semicircular
/// ends.
Pixel pointOutsideBorder(const Drawing::Node &node, Pixel direction, double gap) {
  double radius = Drawing::NodeHeight / 2, half = node.width / 2 - radius;
  double x = std::abs(direction.real()), y = std::abs(direction.imag());
  double reach = half * y > radius * x ? radius / y : half * x + std::sqrt(radius * radius - half * half * y * y);
  return node.center + direction * (reach + gap);
}

/// Places arrows and labels among nodes that are already placed, using a raster of the occupied area.
class ArrowRouter {
public:
  explicit ArrowRouter(Drawing &drawing) : drawing(drawing) {
    for (const Drawing::Node &node : drawing.nodes)
      usedArea.add(node.center, {node.width, Drawing::NodeHeight});
    constexpr double Margin = 200;
    rasterOrigin = {usedArea.left - Margin, usedArea.top - Margin};
    double width = usedArea.width() + 2 * Margin, height = usedArea.height() + 2 * Margin;
    cellSize = std::max(3.0, std::sqrt(width * height / tuning::MaxDrawingRasterCells));
    columns = static_cast<long>(width / cellSize);
    rows = static_cast<long>(height / cellSize);
    raster.resize(columns * rows);
    for (const Drawing::Node &node : drawing.nodes)
      measureAndMarkOverlap(node.center, {node.width, Drawing::NodeHeight}, TextOverlapCost);
    for (Drawing::Arrow &arrow : drawing.arrows)
      route(arrow);
    measureAndMarkOverlap(pointOutsideBorder(drawing.nodes.front(), -1, 8), {16, 8}, TextOverlapCost);
  }

  static constexpr uint16_t LineOverlapCost = 1, TextOverlapCost = 2000;

  /// Places all labels. Stops and returns false at the first label whose overlap cost reaches `limit`.
  bool placeLabels(double limit) {
    return all_of(drawing.arrows, [&](Drawing::Arrow &arrow) { return placeLabel(arrow) < limit; });
  }
  const BoundingBox &extent() const { return usedArea; }

private:
  /// Returns the cost of a box overlapping what is already drawn, summed over its raster cells. If `ink` is nonzero,
  /// also marks those cells as occupied with that cost.
  double measureAndMarkOverlap(Pixel center, Pixel size, uint16_t ink = 0) {
    if (ink)
      usedArea.add(center, size);
    Pixel first = (center - size / 2.0 - rasterOrigin) / cellSize, last = first + size / cellSize;
    long left = std::max(0L, long(first.real())), right = std::min(columns - 1, long(last.real()));
    long top = std::max(0L, long(first.imag())), bottom = std::min(rows - 1, long(last.imag()));
    double cost = 0;
    for (long y = top; y <= bottom; ++y)
      for (long x = left; x <= right; ++x) {
        uint16_t &taken = raster[y * columns + x];
        cost += taken;
        taken |= ink;
      }
    return cost;
  }

  double measureAndMarkOverlap(const Curve &curve, uint16_t ink = 0) {
    int pieces = 2 + static_cast<int>((abs(curve[1] - curve[0]) + abs(curve[3] - curve[1])) / cellSize / (ink ? 1 : 2));
    double cost = 0;
    for (int i = ink ? 0 : 2; i <= pieces; ++i)
      cost += measureAndMarkOverlap(pointOn(curve, static_cast<double>(i) / pieces), {}, ink);
    return cost;
  }

  /// Returns the candidate curves for an arrow, best first. If there is a reverse arrow, the best curve bends left to
  /// leave room for it.
  SmallVector<Curve, 8> candidateCurvesOf(const Drawing::Arrow &arrow) const {
    const Drawing::Node &from = drawing.nodes[arrow.from], &to = drawing.nodes[arrow.to];
    SmallVector<Curve, 8> curves;
    if (arrow.from == arrow.to) {
      for (int eighth : {6, 2, 0, 7, 1, 5, 3, 4}) {
        double angle = eighth * std::numbers::pi / 4;
        Pixel out = std::polar(1.0, angle - 0.5), in = std::polar(1.0, angle + 0.5);
        curves.push_back({pointOutsideBorder(from, out, 0), pointOutsideBorder(from, out, 36),
                          pointOutsideBorder(from, in, 36), pointOutsideBorder(from, in, Drawing::ArrowHeadLength)});
      }
      return curves;
    }
    Pixel displacement = to.center - from.center;
    auto endsOf = [](const Drawing::Arrow &a) { return std::pair(a.from, a.to); };
    bool hasReverseArrow = std::ranges::binary_search(drawing.arrows, std::pair(arrow.to, arrow.from), {}, endsOf);
    for (double bend : {hasReverseArrow ? 16 : 0, 40, -40, 70, -70}) {
      Pixel via = from.center + displacement / 2.0 + unitVectorOf(displacement) * Pixel(0, -bend);
      Pixel start = pointOutsideBorder(from, unitVectorOf(via - from.center), 0);
      Pixel end = pointOutsideBorder(to, unitVectorOf(via - to.center), Drawing::ArrowHeadLength);
      Pixel third = (end - start) / 3.0;
      curves.push_back({start, start + unitVectorOf(start - from.center) * abs(third),
                        end + unitVectorOf(end - to.center) * abs(third), end});
    }
    return curves;
  }

  void route(Drawing::Arrow &arrow) {
    // Allow detours only in a small graph, since they would obscure the shape of a large one.
    bool mayDetour = arrow.from == arrow.to || drawing.nodes.size() < 50;
    double least = HUGE_VAL, detour = 0;
    for (const Curve &curve : candidateCurvesOf(arrow)) {
      double cost = mayDetour ? measureAndMarkOverlap(curve) + detour : 0;
      detour += arrow.from == arrow.to ? 0 : 4;
      if (cost < least) {
        least = cost;
        arrow.curve = curve;
      }
    }
    measureAndMarkOverlap(arrow.curve, LineOverlapCost);
    measureAndMarkOverlap(arrow.curve[3], {6, 6}, LineOverlapCost);
  }

  double placeLabel(Drawing::Arrow &arrow) {
    size_t letters = 0;
    for (const std::string &line : arrow.labelLines)
      letters = std::max(letters, line.size());
    Pixel size =
        drawing.labelFontSize * Pixel(LetterWidth * double(letters + 1), LineHeight * double(arrow.labelLines.size()));
    double least = HUGE_VAL, handicap = 0;
    for (double side : {1, -1, 0})
      for (double t : {0.55, 0.4, 0.7, 0.25, 0.85}) {
        if (least <= (handicap += 0.25))
          break;
        Pixel normal = unitVectorOf(pointOn(arrow.curve, t + 0.01) - pointOn(arrow.curve, t)) * Pixel(0, -side);
        // Shift the label so that one of its corners or edge midpoints touches the curve.
        Pixel center = pointOn(arrow.curve, t) + 4.0 * normal +
                       Pixel(std::clamp(normal.real(), -0.5, 0.5) * size.real(),
                             std::clamp(normal.imag(), -0.5, 0.5) * size.imag());
        if (double cost = measureAndMarkOverlap(center, size) + handicap; cost < least) {
          least = cost;
          arrow.labelCenter = center;
        }
      }
    return measureAndMarkOverlap(arrow.labelCenter, size, TextOverlapCost);
  }

  Drawing &drawing;
  BoundingBox usedArea;
  Pixel rasterOrigin;
  double cellSize;
  long columns, rows;
  std::vector<uint16_t> raster;
};

} // namespace

/// Returns the lines of an arrow's label. Several actions are written as a set, wrapped into short lines.
static std::vector<std::string> wrappedLabelLines(const std::vector<std::string> &labels) {
  constexpr size_t MaxLabelLineLength = 20;
  std::string text = labels.size() == 1 ? labels.front() : formatLabelSet(labels);
  std::vector<std::string> lines;
  for (StringRef word : split(text, ' '))
    if (lines.empty() || lines.back().size() + word.size() >= MaxLabelLineLength)
      lines.push_back(word.str());
    else
      lines.back() += " " + word.str();
  return lines;
}

static Drawing unplacedDrawing(const Lts &lts, ArrayRef<std::string> names) {
  Drawing drawing;
  auto addNode = [&](const std::string &text) {
    double width = double(text.size()) * LetterWidth * Drawing::NodeFontSize + 12;
    drawing.nodes.push_back({text, std::max(Drawing::NodeHeight, width), {}});
  };
  for (StateId s = 0; s < lts.stateCount(); ++s) {
    addNode(lts.end() == s ? "END" : names.empty() ? std::to_string(s) : names[s]);
    std::map<StateId, std::vector<std::string>> labelsTo;
    for (const Transition &t : lts.successors(s))
      labelsTo[std::min(t.target, lts.stateCount())].emplace_back(lts.alphabet().text(t.action));
    for (const auto &[target, labels] : labelsTo)
      drawing.arrows.push_back({s, target, wrappedLabelLines(labels), {}, {}});
  }
  if (lts.hasError())
    addNode("ERROR");
  return drawing;
}

/// Returns the position of each state. If several states lead to ERROR, the ERROR node is left out of the layout and
/// put below it afterwards, since it would pull those states together.
static std::vector<Pixel> positionsOfStates(const Drawing &drawing, StateId error) {
  bool isApart = count_if(drawing.arrows, [&](const Drawing::Arrow &arrow) { return arrow.to == error; }) > 1;
  std::vector<std::vector<uint32_t>> neighbors(isApart ? error : drawing.nodes.size());
  for (const Drawing::Arrow &arrow : drawing.arrows)
    if (arrow.to < neighbors.size()) {
      neighbors[arrow.from].push_back(arrow.to);
      neighbors[arrow.to].push_back(arrow.from);
    }
  std::vector<Pixel> places = placeNodes(neighbors);
  if (BoundingBox extent(places); isApart)
    places.emplace_back(extent.left + extent.width() / 2, extent.bottom + 1.5);
  return places;
}

Drawing drawingOf(const Lts &lts, ArrayRef<std::string> names) {
  constexpr double SlideWidth = 1100, SlideHeight = 620, MinFontSize = 6, ScaleFactor = 1.15;
  Drawing drawing = unplacedDrawing(lts, names);
  std::vector<Pixel> places = positionsOfStates(drawing, lts.stateCount());
  double across = 0, down = 2 * Drawing::NodeHeight;
  for (const Drawing::Arrow &arrow : drawing.arrows)
    across = std::max(across, (drawing.nodes[arrow.from].width + drawing.nodes[arrow.to].width) / 2);
  BoundingBox extent(places);
  across = std::max(across + 36, down * 1.5 * extent.height() / (extent.width() + 1));
  // Enlarge the drawing until all labels fit. Once it fills a slide, shrink the labels instead.
  for (bool isDone = false; !isDone;) {
    for (auto [node, place] : zip(drawing.nodes, places))
      node.center = {place.real() * across, place.imag() * down};
    ArrowRouter router(drawing);
    double share = std::max(router.extent().width() / SlideWidth, router.extent().height() / SlideHeight);
    bool isLast = drawing.labelFontSize < MinFontSize || places.size() == 1;
    double limit = share < 0.6 ? 4 * ArrowRouter::LineOverlapCost : ArrowRouter::TextOverlapCost;
    isDone = router.placeLabels(isLast ? HUGE_VAL : limit);
    extent = router.extent();
    if (share < 1) {
      across *= ScaleFactor;
      down = std::min(across, down * ScaleFactor * (extent.width() > 2 * extent.height() ? ScaleFactor : 1));
    } else if (!isDone) {
      drawing.labelFontSize /= ScaleFactor * ScaleFactor;
    }
  }
  Pixel margin(6, 6), shift = margin - Pixel(extent.left, extent.top);
  drawing.size = Pixel(extent.width(), extent.height()) + 2.0 * margin;
  for (Drawing::Node &node : drawing.nodes)
    node.center += shift;
  for (Drawing::Arrow &arrow : drawing.arrows) {
    arrow.labelCenter += shift;
    for (Pixel &point : arrow.curve)
      point += shift;
  }
  return drawing;
}

//===----------------------------------------------------------------------===//
// SVG
//===----------------------------------------------------------------------===//

// Styles are written as attributes, which presentation programs support better than style sheets.
static constexpr StringRef SvgTextColor = "#1b2129", SvgLineColor = "#6b7684", SvgErrorColor = "#a81c1c";

static void writeSvgText(StringRef text, Pixel center, double font, StringRef color, raw_ostream &os) {
  os << formatv(R"(<text x="{0:f1}" y="{1:f1}" font-size="{2:f1}" fill="{3}">)", center.real(),
                center.imag() + 0.35 * font, font, color);
  printHTMLEscaped(text, os);
  os << "</text>\n";
}

static void writeSvgArrow(const Curve &curve, StringRef color, raw_ostream &os) {
  auto text = [](Pixel point) { return formatv("{0:f1} {1:f1}", point.real(), point.imag()).str(); };
  Pixel ahead = unitVectorOf(curve[3] - curve[2]), aside = ahead * Pixel(0, 3.6);
  os << formatv(R"(<path d="M{0}C{1} {2} {3}" fill="none" stroke="{4}"/><path d="M{5}L{6}L{7}Z" fill="{4}"/>)",
                text(curve[0]), text(curve[1]), text(curve[2]), text(curve[3]), color,
                text(curve[3] + ahead * Drawing::ArrowHeadLength), text(curve[3] + aside), text(curve[3] - aside))
     << '\n';
}

static void writeSvgNode(const Drawing::Node &node, const Lts &lts, StateId state, raw_ostream &os) {
  auto box = [&](double grow, StringRef fill, StringRef line, bool isDashed) {
    double width = node.width + 2 * grow, height = Drawing::NodeHeight + 2 * grow;
    os << formatv(R"(<rect x="{0:f1}" y="{1:f1}" width="{2:f1}" height="{3:f0}" rx="{4:f0}" fill="{5}" stroke="{6}")",
                  node.center.real() - width / 2, node.center.imag() - height / 2, width, height, height / 2, fill,
                  line)
       << (isDashed ? R"( stroke-dasharray="4 3"/>)" : "/>");
  };
  bool isError = state == lts.stateCount(), isBad = isError || lts.isDeadlock(state);
  if (lts.mayRest(state))
    box(3, "none", SvgLineColor, lts.isIdle(state));
  StringRef fill = state == Lts::initial() ? "#ffd84d" : "#a9cbf5";
  box(0, isBad ? "#ffc4c0" : fill, isBad ? SvgErrorColor : SvgTextColor, isBad && !isError);
  writeSvgText(node.text, node.center, Drawing::NodeFontSize, isBad ? SvgErrorColor : SvgTextColor, os);
}

void writeSvg(const Lts &lts, ArrayRef<std::string> names, raw_ostream &os) {
  Drawing drawing = drawingOf(lts, names);
  os << formatv(R"(<svg xmlns="http://www.w3.org/2000/svg" width="{0:f0}" height="{1:f0}" viewBox="0 0 {0:f0} {1:f0}")",
                drawing.size.real(), drawing.size.imag())
     << R"( font-family="DejaVu Sans Mono, Menlo, Consolas, monospace" text-anchor="middle" stroke-width="1.4">)"
     << "\n<title>";
  printHTMLEscaped(lts.name(), os);
  os << "</title>\n<rect width=\"100%\" height=\"100%\" fill=\"white\"/>\n";
  Pixel outside = pointOutsideBorder(drawing.nodes.front(), -1, 20), head = outside + Drawing::ArrowHeadLength;
  writeSvgArrow({outside, outside, outside, head}, SvgTextColor, os);
  for (const Drawing::Arrow &arrow : drawing.arrows)
    writeSvgArrow(arrow.curve, arrow.to == lts.stateCount() ? "#d99090" : SvgLineColor, os);
  for (const Drawing::Arrow &arrow : drawing.arrows)
    for (auto [i, line] : enumerate(arrow.labelLines)) {
      double below = (double(i) - double(arrow.labelLines.size() - 1) / 2) * LineHeight * drawing.labelFontSize;
      writeSvgText(line, arrow.labelCenter + Pixel(0, below), drawing.labelFontSize,
                   arrow.to == lts.stateCount() ? SvgErrorColor : SvgTextColor, os);
    }
  for (auto [state, node] : enumerate(drawing.nodes))
    writeSvgNode(node, lts, static_cast<StateId>(state), os);
  os << "</svg>\n";
}

} // namespace tenon
