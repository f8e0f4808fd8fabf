//===- ElementIntervals.cpp - Intervals of array elements -----------------===//

#include "tenon/Core/Program/ElementIntervals.h"

using namespace llvm;

namespace tenon {

ValueInterval ValueInterval::fromBounds(const TermBounds &bounds) {
  auto integerOr = [](const std::optional<Rational> &bound, int64_t unbounded) {
    bool fits = bound && bound->denominator == 1 && bound->numerator > INT64_MIN && bound->numerator < INT64_MAX;
    return fits ? static_cast<int64_t>(bound->numerator) : unbounded;
  };
  return {integerOr(bounds.low, INT64_MIN), integerOr(bounds.high, INT64_MAX)};
}

TermBounds ValueInterval::bounds() const {
  return {low == INT64_MIN ? std::nullopt : std::optional<Rational>(DynamicAPInt(low)),
          high == INT64_MAX ? std::nullopt : std::optional<Rational>(DynamicAPInt(high))};
}

ElementIntervals::ElementIntervals(const DataValue &value) {
  for (int64_t end = 0; const Rational &number : value.elements)
    extendTo(++end, {ValueInterval::fromBounds({number, number})});
}

/// Appends copies of an element until the array has the length `end`.
void ElementIntervals::extendTo(int64_t end, Element element) {
  if (!segments.empty() && segments.back().element == element)
    segments.back().end = end;
  else if (end > (segments.empty() ? 0 : length()))
    segments.push_back({end, element});
}

ValueInterval ElementIntervals::hull(ValueInterval positions) const {
  ValueInterval all = ValueInterval::none();
  for (int64_t start = 0; const Segment &segment : segments) {
    if (std::max(start, positions.low) <= std::min(segment.end - 1, positions.high))
      all = all.joined(segment.element.values);
    start = segment.end;
  }
  return all;
}

bool ElementIntervals::hasOnlySingletons() const {
  return all_of(segments, [](const Segment &segment) { return segment.element.values.isSingleton(); });
}

ElementIntervals ElementIntervals::resized(int64_t newLength) const {
  return newLength == length() ? *this : ElementIntervals(hull(), newLength);
}

/// Returns an array of the same length that has `values` at the positions, and empty intervals elsewhere.
ElementIntervals ElementIntervals::emptyExcept(ValueInterval positions, ValueInterval values) const {
  int64_t start = std::clamp<int64_t>(positions.low, 0, length());
  ElementIntervals result;
  result.extendTo(start, {ValueInterval::none()});
  result.extendTo(std::clamp(positions.high, start - 1, length() - 1) + 1, {values});
  result.extendTo(length(), {ValueInterval::none()});
  return result;
}

void ElementIntervals::replace(int64_t position, ValueInterval values) {
  updateElementwise(emptyExcept({position, position}, values), [](Element &element, ValueInterval stored) {
    if (!stored.isEmpty())
      element.values = stored;
  });
}

void ElementIntervals::joinAt(ValueInterval positions, ValueInterval values) {
  join(emptyExcept(positions, values));
}

bool ElementIntervals::join(const ElementIntervals &other) {
  return updateElementwise(other,
                           [](Element &element, ValueInterval more) { element.values = element.values.joined(more); });
}

bool ElementIntervals::updateElementwise(const ElementIntervals &other,
                                         function_ref<void(Element &, ValueInterval)> update) {
  assert(other.length() == length());
  ElementIntervals result;
  bool hasChanged = false;
  for (const Segment *own = segments.begin(), *theirs = other.segments.begin(); own != segments.end();) {
    Element element = own->element;
    update(element, theirs->element.values);
    hasChanged |= element.values != own->element.values;
    int64_t end = std::min(own->end, theirs->end);
    result.extendTo(end, element);
    own += own->end == end;
    theirs += theirs->end == end;
  }
  segments = std::move(result.segments);
  return hasChanged;
}

} // namespace tenon
