//===- PlaceMatching.cpp - Guessing how a symmetry maps components --------===//

#include "PlaceMatching.h"

#include "tenon/Support/Tuning.h"

#include "llvm/ADT/MapVector.h"
#include "llvm/ADT/STLExtras.h"

#include <map>

using namespace llvm;

namespace tenon {

static uint64_t mixedColor(uint64_t a, uint64_t b) {
  constexpr uint64_t GoldenRatio = 0x9E3779B97F4A7C15;
  uint64_t color = (a * GoldenRatio ^ a >> 29) + b + 1;
  color = (color ^ color >> 32) * GoldenRatio;
  return (color ^ color >> 29) >> 1; // DenseMap reserves the greatest keys.
}

/// Returns a hash of a program's control graph and the kinds of its actions, ignoring names and terms.
static uint64_t hashOfControlGraph(const Program &program) {
  uint64_t color = 0;
  for (const ProgramTransition &transition : program.transitions)
    for (uint64_t part :
         std::array<uint64_t, 4>{transition.from, transition.to, static_cast<uint64_t>(transition.action.kind),
                                 transition.action.stores.size()})
      color = mixedColor(color, part);
  return color;
}

PlaceMatching::PlaceMatching(const ProgramSystem &source, ArrayRef<StaticStep> all) : system(source), steps(all) {
  size_t count = initialPlace(system).size();
  for (size_t component = 0; component < count; ++component) {
    const Program &program = programAt(system, component);
    baseColors.components.push_back(mixedColor(program.locations.size(), component == system.components.size()));
    firstNodeOfComponent.push_back(baseColors.locations.size());
    baseColors.locations.push_back(0);
    for (const ProgramLocation &location : program.locations)
      baseColors.locations.push_back(1 + location.end + 2 * location.idle + 4 * location.accepting);
  }
  firstNodeOfComponent.push_back(baseColors.locations.size());
  for (const ProgramVariable &variable : system.variables)
    baseColors.components[variable.component] =
        mixedColor(baseColors.components[variable.component], variable.sort.length);
  MapVector<std::pair<uint64_t, const char *>, std::vector<uint32_t>> byText;
  for (auto [component, program] : enumerate(system.components))
    if (!program.isBuffer && !program.transitions.empty())
      byText[{baseColors.components[component], program.transitions.front().range.Start.getPointer()}].push_back(
          component);
  // Components with separate definitions also count as copies if they have the same control graph. All of them are then
  // colored by the statements of the first.
  MapVector<uint64_t, std::vector<uint32_t>> byShape;
  std::vector<const Program *> texts(count);
  for (std::vector<uint32_t> &members : make_second_range(byText))
    if (uint32_t first = members.front(); members.size() == 1)
      byShape[mixedColor(baseColors.components[first], hashOfControlGraph(system.components[first]))].push_back(first);
    else
      for (uint32_t member : copyClasses.emplace_back(std::move(members)))
        texts[member] = &system.components[member];
  sameSourceClassCount = copyClasses.size();
  for (std::vector<uint32_t> &members : make_second_range(byShape))
    if (members.size() > 1)
      for (uint32_t member : copyClasses.emplace_back(std::move(members)))
        texts[member] = &system.components[copyClasses.back().front()];

  // Color each step of a replicated component by its statements, which are numbered in order of first occurrence.
  DenseMap<const char *, uint64_t> statements;
  for (const StaticStep &step : steps) {
    uint64_t &color = baseColors.steps.emplace_back(step.leadsToError);
    for (auto [component, position] : step.step.movers)
      if (texts[component] && position < texts[component]->transitions.size()) {
        const char *text = texts[component]->transitions[position].range.Start.getPointer();
        color += mixedColor(statements.try_emplace(text, statements.size()).first->second, 0);
      }
  }
}

PlaceMatching PlaceMatching::withLinks(ArrayRef<StepValueLink> given) const {
  PlaceMatching result = *this;
  std::map<InferredTypeAndValue, uint32_t> positions;
  for (const StepValueLink &link : given)
    positions.insert({{link.first, 0}, {link.second, 0}});
  for (auto &[number, position] : positions) {
    position = result.linkedValues.size();
    result.linkedValues.push_back(number);
  }
  for (const StepValueLink &link : given)
    result.links.push_back({link.step, link.role, positions[link.first], positions[link.second]});
  result.baseColors.linkedValues.resize(positions.size());
  for (unsigned iteration = 0; iteration < tuning::LinkColoringIterations; ++iteration)
    result.baseColors = result.refinedColors(result.baseColors);
  for (std::vector<uint32_t> &rest : std::exchange(result.copyClasses, {}))
    while (!rest.empty()) {
      uint64_t color = result.baseColors.components[rest.front()];
      auto isAlike = [&](uint32_t member) { return result.baseColors.components[member] == color; };
      std::vector<uint32_t> members;
      copy_if(rest, std::back_inserter(members), isAlike);
      std::erase_if(rest, isAlike);
      auto larger =
          find_if(result.copyClasses, [&](ArrayRef<uint32_t> other) { return other.size() > members.size(); });
      if (members.size() > 1)
        result.copyClasses.insert(larger, std::move(members));
    }
  return result;
}

PlaceMatching::Colors PlaceMatching::colorsWithThreadsMarked(ArrayRef<uint32_t> threads) const {
  Colors colors = baseColors;
  for (auto [number, thread] : enumerate(threads))
    colors.components[thread] = mixedColor(colors.components[thread], number);
  return colors;
}

/// Performs one iteration of color refinement. The colors of neighbors are summed, so their order does not matter.
PlaceMatching::Colors PlaceMatching::refinedColors(const Colors &colors) {
  Colors next = colors;
  visitedEdgeCount += links.size() + 2 * steps.size() + colors.locations.size();
  for (const Link &link : links) {
    uint64_t color = mixedColor(mixedColor(colors.steps[link.step], link.role),
                                mixedColor(colors.linkedValues[link.first], colors.linkedValues[link.second]));
    next.steps[link.step] += color;
    next.linkedValues[link.first] += mixedColor(color, 0);
    next.linkedValues[link.second] += mixedColor(color, 1);
  }
  for (auto [step, color] : zip(steps, next.steps)) {
    for (auto [component, from, to] : step.participants)
      color += mixedColor(mixedColor(colors.components[component], colors.locations[nodeOf(component, from)]),
                          colors.locations[nodeOf(component, to)]);
    for (auto [component, from, to] : step.participants) {
      next.locations[nodeOf(component, from)] += mixedColor(color, 0);
      next.locations[nodeOf(component, to)] += mixedColor(color, 1);
    }
  }
  for (auto [component, color] : enumerate(next.components))
    for (size_t node = firstNodeOfComponent[component]; node < firstNodeOfComponent[component + 1]; ++node)
      color += mixedColor(next.locations[node], 2);
  return next;
}

/// Returns for each color its positions in both lists, or nullopt if some color occurs more often in one.
static std::optional<decltype(PlaceMatch::matchedStepLists)> groupedByColor(ArrayRef<uint64_t> from,
                                                                            ArrayRef<uint64_t> to) {
  decltype(PlaceMatch::matchedStepLists) groups;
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

/// Refines both colorings until the number of steps in which they differ is stable. Returns false if their multisets of
/// step colors differ.
bool PlaceMatching::refineUntilStable(Colors &before, Colors &after) {
  size_t known = 0;
  for (unsigned iteration = 0, quiet = 0;
       iteration < tuning::MaxColoringIterations && quiet < tuning::StableColoringIterations; ++iteration) {
    before = refinedColors(before);
    after = refinedColors(after);
    size_t differing = 0;
    uint64_t balance = 0;
    for (auto [one, other] : zip(before.steps, after.steps)) {
      differing += one != other;
      balance += one - other;
    }
    if (balance != 0)
      return false;
    quiet = std::exchange(known, differing) == differing ? quiet + 1 : 0;
  }
  return true;
}

/// Gives a unique color to each node that has the same color in both colorings, which maps it to itself. Returns true
/// if this has split a color class.
static bool individualizeFixedNodes(std::vector<uint64_t> &before, std::vector<uint64_t> &after) {
  SmallDenseMap<uint64_t, size_t, 16> counts;
  bool hasSplit = false;
  for (size_t node = 0; node < before.size(); ++node)
    if (before[node] == after[node]) {
      size_t rank = counts[mixedColor(before[node], 0)]++;
      hasSplit |= rank != 0;
      before[node] = after[node] = mixedColor(before[node], rank);
    }
  return hasSplit;
}

std::optional<PlaceMatch> PlaceMatching::extendPermutation(ArrayRef<uint32_t> threads, ArrayRef<uint32_t> images) {
  Colors before = colorsWithThreadsMarked(threads), after = colorsWithThreadsMarked(images);
  if (!refineUntilStable(before, after) ||
      (individualizeFixedNodes(before.components, after.components) && !refineUntilStable(before, after)) ||
      (individualizeFixedNodes(before.linkedValues, after.linkedValues) && !refineUntilStable(before, after)))
    return std::nullopt;
  return matchByColors(before, after);
}

std::optional<PlaceMatch> PlaceMatching::matchByColors(const Colors &before, const Colors &after) const {
  std::optional<std::vector<uint32_t>> renamed = matchedByColor(before.linkedValues, after.linkedValues);
  std::optional<std::vector<uint32_t>> components = matchedByColor(before.components, after.components);
  auto groups = components && renamed ? groupedByColor(before.steps, after.steps) : std::nullopt;
  if (!groups)
    return std::nullopt;
  PlaceMatch match{{}, std::move(*groups)};
  for (auto [number, image] : zip(linkedValues, *renamed))
    match.valueImages.emplace_back(number, linkedValues[image]);
  auto locationsOf = [&](const Colors &colors, size_t component) { // Only the monitor's locations include ERROR.
    return ArrayRef(colors.locations)
        .take_front(firstNodeOfComponent[component + 1])
        .drop_front(firstNodeOfComponent[component] + (component < system.components.size()));
  };
  for (auto [component, target] : enumerate(*components)) {
    auto locations = matchedByColor(locationsOf(before, component), locationsOf(after, target));
    if (!locations)
      return std::nullopt;
    match.componentImages.push_back({target, is_sorted(*locations) ? std::vector<uint32_t>() : std::move(*locations)});
  }
  return match;
}

} // namespace tenon
