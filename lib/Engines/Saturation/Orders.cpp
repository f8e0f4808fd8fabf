//===- Orders.cpp - Orders of variables -----------------------------------===//

#include "Orders.h"

#include "tenon/Support/Tuning.h"

#include "llvm/ADT/STLExtras.h"

#include <cmath>
#include <numeric>
#include <queue>

using namespace llvm;

namespace tenon::diagram {

namespace {

/// Two or more variables that should be close together in the order.
struct Hyperedge {
  std::vector<uint32_t> variables;
  double weight;
};

class OrderSearch {
public:
  OrderSearch(std::vector<Hyperedge> given, size_t variables, Meter &meter);

  bool isIndependent(uint32_t variable) const { return hyperedgesOfVariable[variable].empty(); }
  double sumOfSpans(const VariableOrder &order) const;
  double sumOfTopLevels(const VariableOrder &order) const;
  VariableOrder applyForceHeuristic(VariableOrder order) const;
  VariableOrder orderByClustering() const;
  /// Improves an order by moving each variable to the best position nearby. The cost is the weighted sum of the
  /// distances that the hyperedges span, plus `topWeight` times the weighted sum of their top levels.
  VariableOrder improveBySifting(VariableOrder order, double topWeight) const;

private:
  Meter &meter;
  std::vector<Hyperedge> hyperedges;
  std::vector<std::vector<uint32_t>> hyperedgesOfVariable;
  size_t totalHyperedgeSize = 0;
};

/// Clusters of variables for agglomerative ordering. Each cluster is a sequence, and two are merged by concatenation.
struct Clusters {
  explicit Clusters(const std::vector<std::map<uint32_t, double>> &pairs);
  double closeness(uint32_t a, uint32_t b) const {
    return clusterPairWeights[a].at(b) / (totalWeights[a] * totalWeights[b]);
  }
  /// Appends cluster b to cluster a. Either may be reversed first, so that related variables end up near the point
  /// where the two meet.
  void join(uint32_t a, uint32_t b, Meter &meter);

  const std::vector<std::map<uint32_t, double>> &variablePairWeights; ///< The weight between each pair of variables.
  std::vector<std::map<uint32_t, double>> clusterPairWeights; ///< The total weight between each pair of clusters.
  std::vector<VariableOrder> variablesOfCluster;
  std::vector<double>
      totalWeights; ///< For each cluster, the total weight of all pairs that include one of its variables.
  std::vector<uint32_t> clusterOfVariable, positionInCluster;
};

} // namespace

//===----------------------------------------------------------------------===//
// Hyperedges: groups of related variables
//===----------------------------------------------------------------------===//

/// Returns a weighted hyperedge for each set of variables that an event touches or changes. Variables that change
/// together get far more weight than those that are only read together.
static std::vector<Hyperedge> hyperedgesOfEvents(ArrayRef<EventVariables> events, Meter &meter) {
  std::map<std::vector<uint32_t>, std::pair<double, double>> counts;
  for (const auto &[touched, changed] : events) {
    meter.spend(400 + 40 * touched.size());
    ++counts[touched].first;
    ++counts[changed].second;
  }
  std::vector<Hyperedge> links;
  for (const auto &[variables, count] : counts)
    if (variables.size() > 1)
      links.push_back({variables, tuning::VariableOrderReadWeight * std::sqrt(count.first) + std::sqrt(count.second)});
  return links;
}

/// Distributes the weight of each hyperedge over its pairs of variables. Skips very large hyperedges, such as a start
/// action that all components share, since they say nothing about pairs.
static std::vector<std::map<uint32_t, double>> pairWeightsOf(ArrayRef<Hyperedge> links, size_t variables, int power,
                                                             Meter &meter) {
  std::vector<std::map<uint32_t, double>> pairs(variables);
  for (const Hyperedge &link : links) {
    size_t size = link.variables.size();
    if (size > tuning::MaxEventSizeForPairWeights || !meter.spend(50 * size * size))
      continue;
    double share = link.weight / double(power == 1 ? size - 1 : (size - 1) * (size - 1));
    for (uint32_t a : link.variables)
      for (uint32_t b : link.variables)
        if (a != b)
          pairs[a][b] += share;
  }
  return pairs;
}

/// Returns an edge for each pair of related variables a and b, with the weight `w(a, b) / w(a) * w(a, b) / w(b)`. Here
/// `w(a, b)` is the pair's weight, and `w(a)` the total weight of all pairs with a.
static std::vector<Hyperedge> pairAffinitiesOf(ArrayRef<Hyperedge> links, size_t variables, Meter &meter) {
  std::vector<std::map<uint32_t, double>> pairs = pairWeightsOf(links, variables, 1, meter);
  std::vector<double> totals;
  totals.reserve(pairs.size());
  for (const auto &row : pairs)
    totals.push_back(
        std::accumulate(row.begin(), row.end(), 0.0, [](double sum, auto tie) { return sum + tie.second; }));
  std::vector<Hyperedge> ties;
  for (uint32_t a = 0; a < variables; ++a)
    for (auto [b, tie] : pairs[a])
      if (a < b && meter.spend(100))
        ties.push_back({{a, b}, tie / totals[a] * tie / totals[b]});
  return ties;
}

OrderSearch::OrderSearch(std::vector<Hyperedge> given, size_t variables, Meter &meter)
    : meter(meter), hyperedges(std::move(given)), hyperedgesOfVariable(variables) {
  for (auto [number, link] : enumerate(hyperedges)) {
    for (uint32_t variable : link.variables)
      hyperedgesOfVariable[variable].push_back(number);
    totalHyperedgeSize += link.variables.size();
  }
  meter.spend(40 * (totalHyperedgeSize + variables));
}

static std::vector<uint32_t> positionsOf(const VariableOrder &order) {
  std::vector<uint32_t> positions(order.size());
  for (auto [position, variable] : enumerate(order))
    positions[variable] = position;
  return positions;
}

static std::pair<uint32_t, uint32_t> extentOf(ArrayRef<uint32_t> variables, ArrayRef<uint32_t> positions) {
  uint32_t low = UINT32_MAX, high = 0;
  for (uint32_t variable : variables) {
    low = std::min(low, positions[variable]);
    high = std::max(high, positions[variable]);
  }
  return {low, high};
}

double OrderSearch::sumOfSpans(const VariableOrder &order) const {
  std::vector<uint32_t> positions = positionsOf(order);
  double sum = 0;
  for (const Hyperedge &link : hyperedges) {
    auto [low, high] = extentOf(link.variables, positions);
    sum += link.weight * (high - low);
  }
  meter.spend(4 * (totalHyperedgeSize + order.size()));
  return sum;
}

double OrderSearch::sumOfTopLevels(const VariableOrder &order) const {
  std::vector<uint32_t> positions = positionsOf(order);
  double sum = 0;
  for (const Hyperedge &link : hyperedges)
    sum += link.weight * extentOf(link.variables, positions).second;
  meter.spend(4 * (totalHyperedgeSize + order.size()));
  return sum;
}

//===----------------------------------------------------------------------===//
// Orders
//===----------------------------------------------------------------------===//

VariableOrder OrderSearch::applyForceHeuristic(VariableOrder order) const {
  VariableOrder best = order;
  double least = sumOfSpans(order);
  for (int iteration = 0, last = 0;
       iteration < tuning::MaxForceIterations && iteration - last < tuning::MaxForceIterationsNoGain &&
       meter.spend(5 * totalHyperedgeSize + 50 * order.size());
       ++iteration) {
    std::vector<uint32_t> positions = positionsOf(order);
    std::vector<double> pull(order.size()), weights(order.size());
    for (const Hyperedge &link : hyperedges) {
      double center = 0, size = link.variables.size(), weight = link.weight / (size - 1);
      for (uint32_t variable : link.variables)
        center += positions[variable] / size;
      for (uint32_t variable : link.variables) {
        pull[variable] += weight * center;
        weights[variable] += weight;
      }
    }
    for (uint32_t variable : order)
      pull[variable] = weights[variable] == 0 ? -1 : pull[variable] / weights[variable];
    stable_sort(order, [&](uint32_t a, uint32_t b) { return pull[a] < pull[b]; });
    if (double sum = sumOfSpans(order); sum < least) {
      least = sum;
      best = order;
      last = iteration;
    }
  }
  return best;
}

Clusters::Clusters(const std::vector<std::map<uint32_t, double>> &pairs)
    : variablePairWeights(pairs), clusterPairWeights(pairs), totalWeights(pairs.size()),
      positionInCluster(pairs.size()) {
  for (uint32_t variable = 0; variable < pairs.size(); ++variable) {
    variablesOfCluster.push_back({variable});
    clusterOfVariable.push_back(variable);
    for (auto [other, tie] : pairs[variable])
      totalWeights[variable] += tie;
  }
}

void Clusters::join(uint32_t a, uint32_t b, Meter &meter) {
  auto offset = [&](uint32_t variable) {
    return 2 * double(positionInCluster[variable]) + 1 - double(variablesOfCluster[clusterOfVariable[variable]].size());
  };
  double pullOnA = 0, pullOnB = 0;
  for (uint32_t variable : variablesOfCluster[b]) {
    for (auto [other, tie] : variablePairWeights[variable])
      if (clusterOfVariable[other] == a) {
        pullOnA += tie * offset(other);
        pullOnB += tie * offset(variable);
      }
    meter.spend(20 + 10 * variablePairWeights[variable].size());
  }
  if (pullOnA < 0)
    std::reverse(variablesOfCluster[a].begin(), variablesOfCluster[a].end());
  if (pullOnB > 0)
    std::reverse(variablesOfCluster[b].begin(), variablesOfCluster[b].end());
  append_range(variablesOfCluster[a], std::exchange(variablesOfCluster[b], {}));
  for (auto [position, variable] : enumerate(variablesOfCluster[a])) {
    clusterOfVariable[variable] = a;
    positionInCluster[variable] = position;
  }
  totalWeights[a] += totalWeights[b];
  for (auto [c, tie] : clusterPairWeights[b]) {
    clusterPairWeights[c].erase(b);
    if (c != a)
      clusterPairWeights[a][c] = clusterPairWeights[c][a] += tie;
  }
  meter.spend(2 * variablesOfCluster[a].size() + 300 * clusterPairWeights[b].size());
}

VariableOrder OrderSearch::orderByClustering() const {
  std::vector<std::map<uint32_t, double>> pairs = pairWeightsOf(hyperedges, hyperedgesOfVariable.size(), 2, meter);
  if (meter.isStopped())
    pairs.assign(pairs.size(), {});
  Clusters clusters(pairs);
  std::priority_queue<std::tuple<double, uint32_t, uint32_t>> queue;
  for (uint32_t a = 0; a < pairs.size(); ++a)
    for (auto [b, tie] : pairs[a])
      if (a < b && meter.spend(200))
        queue.emplace(clusters.closeness(a, b), a, b);
  while (!queue.empty() && meter.spend(150)) {
    auto [score, a, b] = queue.top();
    queue.pop();
    if (clusters.variablesOfCluster[a].empty() || clusters.variablesOfCluster[b].empty())
      continue;
    // The closeness of two clusters decreases as they grow. Ignore small decreases, since updating the queue for them
    // takes quadratic time around a variable that many events use.
    if (double now = clusters.closeness(a, b); now < 0.95 * score) {
      queue.emplace(now, a, b);
      continue;
    }
    if (clusters.variablesOfCluster[a].size() < clusters.variablesOfCluster[b].size())
      std::swap(a, b);
    clusters.join(a, b, meter);
    for (auto [c, tie] : clusters.clusterPairWeights[b])
      if (c != a)
        queue.emplace(clusters.closeness(a, c), a, c);
  }
  VariableOrder order;
  for (const VariableOrder &row : clusters.variablesOfCluster)
    append_range(order, row);
  return order;
}

VariableOrder OrderSearch::improveBySifting(VariableOrder order, double topWeight) const {
  std::vector<uint32_t> positions = positionsOf(order);
  std::vector<std::pair<uint32_t, uint32_t>> extents;
  for (const Hyperedge &link : hyperedges)
    extents.push_back(extentOf(link.variables, positions));
  std::vector<uint32_t> holder(hyperedges.size(), UINT32_MAX); // Marks the hyperedges of the variable being moved.
  std::vector<bool> isShared(hyperedges.size());
  // Swaps the variable with its neighbor, and returns the change in cost.
  auto exchange = [&](uint32_t variable, int direction) {
    uint32_t from = positions[variable], to = from + direction, other = order[to];
    double change = 0;
    auto shift = [&](uint32_t link, uint32_t before, uint32_t after) {
      auto &[low, high] = extents[link];
      double distance = hyperedges[link].weight * (double(after) - before);
      if (low == before)
        low = after, change -= distance;
      else if (high == before)
        high = after, change += (1 + topWeight) * distance;
    };
    for (uint32_t link : hyperedgesOfVariable[other])
      if (holder[link] == variable)
        isShared[link] = true;
      else
        shift(link, to, from);
    for (uint32_t link : hyperedgesOfVariable[variable])
      if (isShared[link])
        isShared[link] = false;
      else
        shift(link, from, to);
    std::swap(order[from], order[to]);
    std::swap(positions[variable], positions[other]);
    meter.spend(10 + 3 * (hyperedgesOfVariable[variable].size() + hyperedgesOfVariable[other].size()));
    return change;
  };
  bool hasGained = true;
  for (int pass = 0; pass < tuning::MaxSiftingPasses && std::exchange(hasGained, false); ++pass)
    for (uint32_t variable = 0; variable < order.size() && !meter.isStopped(); ++variable) {
      for (uint32_t link : hyperedgesOfVariable[variable])
        holder[link] = variable;
      uint32_t start = positions[variable], best = start;
      double cost = 0, least = -1e-6;
      auto moveTo = [&](uint32_t target) {
        while (positions[variable] != target)
          if ((cost += exchange(variable, positions[variable] < target ? 1 : -1)) < least) {
            least = cost - 1e-6;
            best = positions[variable];
          }
      };
      moveTo(start - std::min(start, tuning::MaxSiftingDistance));
      moveTo(std::min<uint32_t>(start + tuning::MaxSiftingDistance, order.size() - 1));
      moveTo(best);
      hasGained |= best != start;
    }
  return order;
}

VariableOrder orderOf(ArrayRef<EventVariables> all, size_t count, OrderHeuristic recipe, Meter &meter) {
  std::vector<Hyperedge> links = hyperedgesOfEvents(all, meter);
  OrderSearch events(links, count, meter),
      search(recipe.costFunction == OrderHeuristic::PairAffinities ? pairAffinitiesOf(links, count, meter) : links,
             count, meter);
  VariableOrder order(count);
  std::iota(order.begin(), order.end(), 0);
  auto turn = [&] {
    if (VariableOrder reversed(order.rbegin(), order.rend());
        events.sumOfTopLevels(reversed) < events.sumOfTopLevels(order))
      order = std::move(reversed);
  };
  if (recipe.initialOrder != OrderHeuristic::Declared)
    order = search.improveBySifting(recipe.initialOrder == OrderHeuristic::ForceHeuristic
                                        ? search.applyForceHeuristic(order)
                                        : search.orderByClustering(),
                                    0);
  turn();
  if (recipe.costFunction == OrderHeuristic::SumOfSpansAndTops)
    order = search.improveBySifting(order, 1);
  if (recipe.isReversed)
    std::reverse(order.begin(), order.end());
  // Move independent variables to the bottom, where each costs one node and no event has to traverse it.
  std::stable_partition(order.begin(), order.end(), [&](uint32_t variable) { return events.isIndependent(variable); });
  return order;
}

VariableOrder orderOf(const Encoding &encoding, OrderHeuristic recipe, Meter &meter) {
  std::vector<EventVariables> events;
  for (const Event &event : encoding.events) {
    if (!event.changesState)
      continue;
    auto &[touched, changed] = events.emplace_back();
    for (const VariableEffect &part : *event.nonErrorEffects) {
      touched.push_back(part.variable);
      if (any_of(*part.effect, [](auto move) { return move.first != move.second; }))
        changed.push_back(part.variable);
    }
  }
  return orderOf(events, encoding.variables.size(), recipe, meter);
}

} // namespace tenon::diagram
