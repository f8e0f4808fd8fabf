//===- PlaceMatching.cpp - Where components and locations go with threads -===//

#include "PlaceMatching.h"

#include "llvm/ADT/MapVector.h"
#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon {

static uint64_t mixedColor(uint64_t a, uint64_t b) {
  constexpr uint64_t GoldenRatio = 0x9E3779B97F4A7C15;
  uint64_t color = (a * GoldenRatio ^ a >> 29) + b + 1;
  color = (color ^ color >> 32) * GoldenRatio;
  return (color ^ color >> 29) >> 1; // The greatest numbers are special keys of tables.
}

PlaceMatching::PlaceMatching(const ProgramSystem &source, ArrayRef<StaticStep> all) : system(source), steps(all) {
  size_t count = initialPlace(system).size();
  for (size_t component = 0; component < count; ++component) {
    const Program &program = programAt(system, component);
    plain.components.push_back(mixedColor(program.locations.size(), component == system.components.size()));
    firstLocation.push_back(plain.locations.size());
    plain.locations.push_back(0);
    for (const ProgramLocation &location : program.locations)
      plain.locations.push_back(1 + location.end + 2 * location.idle + 4 * location.accepting);
  }
  firstLocation.push_back(plain.locations.size());
  for (const ProgramVariable &variable : system.variables)
    plain.components[variable.component] = mixedColor(plain.components[variable.component], variable.sort.length);
  MapVector<std::pair<uint64_t, const char *>, std::vector<uint32_t>> byText;
  for (auto [component, program] : enumerate(system.components))
    if (!program.isBuffer && !program.transitions.empty())
      byText[{plain.components[component], program.transitions.front().range.Start.getPointer()}].push_back(component);
  BitVector isCopy(count);
  for (std::vector<uint32_t> &members : make_second_range(byText))
    if (members.size() > 1)
      for (uint32_t member : classes.emplace_back(std::move(members)))
        isCopy.set(member);
  // The steps of copies are told apart by their statements, which are numbered as they turn up.
  DenseMap<const char *, uint64_t> statements;
  for (const StaticStep &step : steps) {
    uint64_t &color = plain.steps.emplace_back(step.fails);
    for (auto mover : step.step.movers)
      if (const char *text = transitionAt(system, mover).range.Start.getPointer(); isCopy[mover.first])
        color += mixedColor(statements.try_emplace(text, statements.size()).first->second, 0);
  }
}

PlaceMatching::Colors PlaceMatching::colorsFor(ArrayRef<uint32_t> threads) const {
  Colors colors = plain;
  for (auto [number, thread] : enumerate(threads))
    colors.components[thread] = mixedColor(colors.components[thread], number);
  return colors;
}

/// Sums do not depend on the order of their parts.
PlaceMatching::Colors PlaceMatching::refined(const Colors &colors) const {
  Colors next = colors;
  for (auto [step, color] : zip(steps, next.steps)) {
    for (auto [component, from, to] : step.parts)
      color += mixedColor(mixedColor(colors.components[component], colors.locations[nodeOf(component, from)]),
                          colors.locations[nodeOf(component, to)]);
    for (auto [component, from, to] : step.parts) {
      next.locations[nodeOf(component, from)] += mixedColor(color, 0);
      next.locations[nodeOf(component, to)] += mixedColor(color, 1);
    }
  }
  for (auto [component, color] : enumerate(next.components))
    for (size_t node = firstLocation[component]; node < firstLocation[component + 1]; ++node)
      color += mixedColor(next.locations[node], 2);
  return next;
}

/// The positions of each color in both lists, unless some color is more frequent in one.
static std::optional<decltype(PlaceMatch::steps)> groupedByColor(ArrayRef<uint64_t> from, ArrayRef<uint64_t> to) {
  decltype(PlaceMatch::steps) groups;
  SmallDenseMap<uint64_t, size_t, 16> numbers;
  auto groupOf = [&](uint64_t color) -> auto & {
    size_t number = numbers.try_emplace(color, groups.size()).first->second;
    return number == groups.size() ? groups.emplace_back() : groups[number];
  };
  for (auto [position, color] : enumerate(from))
    groupOf(color).first.push_back(position);
  for (auto [position, color] : enumerate(to))
    groupOf(color).second.push_back(position);
  if (any_of(groups, [](const auto &group) { return group.first.size() != group.second.size(); }))
    return std::nullopt;
  return groups;
}

static std::optional<std::vector<uint32_t>> matchedByColor(ArrayRef<uint64_t> from, ArrayRef<uint64_t> to) {
  auto groups = groupedByColor(from, to);
  if (!groups)
    return std::nullopt;
  std::vector<uint32_t> images(from.size());
  for (const auto &[sources, targets] : *groups)
    for (auto [source, target] : zip(sources, targets))
      images[source] = target;
  return images;
}

std::optional<PlaceMatch> PlaceMatching::extend(ArrayRef<uint32_t> threads, ArrayRef<uint32_t> images) const {
  constexpr unsigned Rounds = 4; // Each carries the colors over one more step.
  Colors before = colorsFor(threads), after = colorsFor(images);
  for (unsigned round = 0; round < Rounds; ++round) {
    before = refined(before);
    after = refined(after);
  }
  std::optional<std::vector<uint32_t>> components = matchedByColor(before.components, after.components);
  auto groups = components ? groupedByColor(before.steps, after.steps) : std::nullopt;
  if (!groups)
    return std::nullopt;
  PlaceMatch match{{}, std::move(*groups)};
  auto locationsOf = [&](const Colors &colors, size_t component) { // Only the monitor is ever stored in ERROR.
    return ArrayRef(colors.locations)
        .take_front(firstLocation[component + 1])
        .drop_front(firstLocation[component] + (component < system.components.size()));
  };
  for (auto [component, target] : enumerate(*components)) {
    auto locations = matchedByColor(locationsOf(before, component), locationsOf(after, target));
    if (!locations)
      return std::nullopt;
    match.images.push_back({target, is_sorted(*locations) ? std::vector<uint32_t>() : std::move(*locations)});
  }
  return match;
}

} // namespace tenon
