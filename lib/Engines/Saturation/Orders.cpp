//===- Orders.cpp - Orders of variables -----------------------------------===//

#include "Orders.h"

#include "llvm/ADT/STLExtras.h"

#include <cmath>
#include <numeric>
#include <queue>

using namespace llvm;

namespace tenon::diagram {

namespace {

/// Two or more variables that should be close together in the order.
struct Link {
  std::vector<uint32_t> variables;
  double weight;
};

class OrderSearch {
public:
  OrderSearch(std::vector<Link> given, size_t variables, Meter &meter);

  bool isAlone(uint32_t variable) const { return linksOf[variable].empty(); }
  double spans(const Order &order) const;
  double tops(const Order &order) const;
  Order forced(Order order) const;
  Order clustered() const;
  /// Improves an order by moving each variable to the best position nearby. The cost is the weighted sum of the distances that the hyperedges span, plus `topWeight` times the weighted sum of their top levels.
  Order sifted(Order order, double topWeight) const;

private:
  Meter &meter;
  std::vector<Link> links;
  std::vector<std::vector<uint32_t>> linksOf;
  size_t pins = 0;
};

/// Clusters of variables for agglomerative ordering. Each cluster is a sequence, and two are merged by concatenation.
struct Clusters {
  explicit Clusters(const std::vector<std::map<uint32_t, double>> &pairs);
  double closeness(uint32_t a, uint32_t b) const { return ties[a].at(b) / (masses[a] * masses[b]); }
  /// Appends cluster b to cluster a. Either may be reversed first, so that related variables end up near the point where the two meet.
  void join(uint32_t a, uint32_t b, Meter &meter);

  const std::vector<std::map<uint32_t, double>> &pairs; ///< The weight between each pair of variables.
  std::vector<std::map<uint32_t, double>> ties; ///< The total weight between each pair of clusters.
  std::vector<Order> rows;
  std::vector<double> masses; ///< For each cluster, the total weight of all pairs that include one of its variables.
  std::vector<uint32_t> rowOf, positions;
};

} // namespace

//===----------------------------------------------------------------------===//
// Hyperedges: groups of related variables
//===----------------------------------------------------------------------===//

/// Returns a weighted hyperedge for each set of variables that an event touches or changes. Variables that change together get far more weight than those that are only read together.
static std::vector<Link> linksOfEvents(ArrayRef<EventVariables> events, Meter &meter) {
  constexpr double ReadWeight = 0.125;
  std::map<std::vector<uint32_t>, std::pair<double, double>> counts;
  for (const auto &[touched, changed] : events) {
    meter.spend(400 + 40 * touched.size());
    ++counts[touched].first;
    ++counts[changed].second;
  }
  std::vector<Link> links;
  for (const auto &[variables, count] : counts)
    if (variables.size() > 1)
      links.push_back({variables, ReadWeight * std::sqrt(count.first) + std::sqrt(count.second)});
  return links;
}

/// Distributes the weight of each hyperedge over its pairs of variables. Skips very large hyperedges, such as a start action that all components share, since they say nothing about pairs.
static std::vector<std::map<uint32_t, double>> pairsOf(ArrayRef<Link> links, size_t variables, int power,
                                                       Meter &meter) {
  constexpr size_t MostVariables = 32;
  std::vector<std::map<uint32_t, double>> pairs(variables);
  for (const Link &link : links) {
    size_t size = link.variables.size();
    if (size > MostVariables || !meter.spend(50 * size * size))
      continue;
    double share = link.weight / double(power == 1 ? size - 1 : (size - 1) * (size - 1));
    for (uint32_t a : link.variables)
      for (uint32_t b : link.variables)
        if (a != b)
          pairs[a][b] += share;
  }
  return pairs;
}

/// Returns an edge for each pair of related variables a and b, with the weight `w(a, b) / w(a) * w(a, b) / w(b)`. Here `w(a, b)` is the pair's weight, and `w(a)` the total weight of all pairs with a.
static std::vector<Link> tiesOf(ArrayRef<Link> links, size_t variables, Meter &meter) {
  std::vector<std::map<uint32_t, double>> pairs = pairsOf(links, variables, 1, meter);
  std::vector<double> totals;
  totals.reserve(pairs.size());
  for (const auto &row : pairs)
    totals.push_back(
        std::accumulate(row.begin(), row.end(), 0.0, [](double sum, auto tie) { return sum + tie.second; }));
  std::vector<Link> ties;
  for (uint32_t a = 0; a < variables; ++a)
    for (auto [b, tie] : pairs[a])
      if (a < b && meter.spend(100))
        ties.push_back({{a, b}, tie / totals[a] * tie / totals[b]});
  return ties;
}

OrderSearch::OrderSearch(std::vector<Link> given, size_t variables, Meter &meter)
    : meter(meter), links(std::move(given)), linksOf(variables) {
  for (auto [number, link] : enumerate(links)) {
    for (uint32_t variable : link.variables)
      linksOf[variable].push_back(number);
    pins += link.variables.size();
  }
  meter.spend(40 * (pins + variables));
}

static std::vector<uint32_t> positionsOf(const Order &order) {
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

double OrderSearch::spans(const Order &order) const {
  std::vector<uint32_t> positions = positionsOf(order);
  double sum = 0;
  for (const Link &link : links) {
    auto [low, high] = extentOf(link.variables, positions);
    sum += link.weight * (high - low);
  }
  meter.spend(4 * (pins + order.size()));
  return sum;
}

double OrderSearch::tops(const Order &order) const {
  std::vector<uint32_t> positions = positionsOf(order);
  double sum = 0;
  for (const Link &link : links)
    sum += link.weight * extentOf(link.variables, positions).second;
  meter.spend(4 * (pins + order.size()));
  return sum;
}

//===----------------------------------------------------------------------===//
// Orders
//===----------------------------------------------------------------------===//

Order OrderSearch::forced(Order order) const {
  constexpr int Patience = 8, MaxIterations = 200;
  Order best = order;
  double least = spans(order);
  for (int round = 0, last = 0;
       round < MaxIterations && round - last < Patience && meter.spend(5 * pins + 50 * order.size()); ++round) {
    std::vector<uint32_t> positions = positionsOf(order);
    std::vector<double> pull(order.size()), weights(order.size());
    for (const Link &link : links) {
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
    if (double sum = spans(order); sum < least) {
      least = sum;
      best = order;
      last = round;
    }
  }
  return best;
}

Clusters::Clusters(const std::vector<std::map<uint32_t, double>> &pairs)
    : pairs(pairs), ties(pairs), masses(pairs.size()), positions(pairs.size()) {
  for (uint32_t variable = 0; variable < pairs.size(); ++variable) {
    rows.push_back({variable});
    rowOf.push_back(variable);
    for (auto [other, tie] : pairs[variable])
      masses[variable] += tie;
  }
}

void Clusters::join(uint32_t a, uint32_t b, Meter &meter) {
  auto offset = [&](uint32_t variable) {
    return 2 * double(positions[variable]) + 1 - double(rows[rowOf[variable]].size());
  };
  double pullOnA = 0, pullOnB = 0;
  for (uint32_t variable : rows[b]) {
    for (auto [other, tie] : pairs[variable])
      if (rowOf[other] == a) {
        pullOnA += tie * offset(other);
        pullOnB += tie * offset(variable);
      }
    meter.spend(20 + 10 * pairs[variable].size());
  }
  if (pullOnA < 0)
    std::reverse(rows[a].begin(), rows[a].end());
  if (pullOnB > 0)
    std::reverse(rows[b].begin(), rows[b].end());
  append_range(rows[a], std::exchange(rows[b], {}));
  for (auto [position, variable] : enumerate(rows[a])) {
    rowOf[variable] = a;
    positions[variable] = position;
  }
  masses[a] += masses[b];
  for (auto [c, tie] : ties[b]) {
    ties[c].erase(b);
    if (c != a)
      ties[a][c] = ties[c][a] += tie;
  }
  meter.spend(2 * rows[a].size() + 300 * ties[b].size());
}

Order OrderSearch::clustered() const {
  std::vector<std::map<uint32_t, double>> pairs = pairsOf(links, linksOf.size(), 2, meter);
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
    if (clusters.rows[a].empty() || clusters.rows[b].empty())
      continue;
    // The closeness of two clusters decreases as they grow. Ignore small decreases, since updating the queue for them takes quadratic time around a variable that many events use.
    if (double now = clusters.closeness(a, b); now < 0.95 * score) {
      queue.emplace(now, a, b);
      continue;
    }
    if (clusters.rows[a].size() < clusters.rows[b].size())
      std::swap(a, b);
    clusters.join(a, b, meter);
    for (auto [c, tie] : clusters.ties[b])
      if (c != a)
        queue.emplace(clusters.closeness(a, c), a, c);
  }
  Order order;
  for (const Order &row : clusters.rows)
    append_range(order, row);
  return order;
}

Order OrderSearch::sifted(Order order, double topWeight) const {
  constexpr uint32_t Window = 48;
  constexpr int MostPasses = 8;
  std::vector<uint32_t> positions = positionsOf(order);
  std::vector<std::pair<uint32_t, uint32_t>> extents;
  for (const Link &link : links)
    extents.push_back(extentOf(link.variables, positions));
  std::vector<uint32_t> holder(links.size(), UINT32_MAX); // Marks the hyperedges of the variable being moved.
  std::vector<bool> isShared(links.size());
  // Swaps the variable with its neighbor, and returns the change in cost.
  auto exchange = [&](uint32_t variable, int direction) {
    uint32_t from = positions[variable], to = from + direction, other = order[to];
    double change = 0;
    auto shift = [&](uint32_t link, uint32_t before, uint32_t after) {
      auto &[low, high] = extents[link];
      double distance = links[link].weight * (double(after) - before);
      if (low == before)
        low = after, change -= distance;
      else if (high == before)
        high = after, change += (1 + topWeight) * distance;
    };
    for (uint32_t link : linksOf[other])
      if (holder[link] == variable)
        isShared[link] = true;
      else
        shift(link, to, from);
    for (uint32_t link : linksOf[variable])
      if (isShared[link])
        isShared[link] = false;
      else
        shift(link, from, to);
    std::swap(order[from], order[to]);
    std::swap(positions[variable], positions[other]);
    meter.spend(10 + 3 * (linksOf[variable].size() + linksOf[other].size()));
    return change;
  };
  bool hasGained = true;
  for (int pass = 0; pass < MostPasses && std::exchange(hasGained, false); ++pass)
    for (uint32_t variable = 0; variable < order.size() && !meter.isStopped(); ++variable) {
      for (uint32_t link : linksOf[variable])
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
      moveTo(start - std::min(start, Window));
      moveTo(std::min<uint32_t>(start + Window, order.size() - 1));
      moveTo(best);
      hasGained |= best != start;
    }
  return order;
}

Order orderOf(ArrayRef<EventVariables> all, size_t count, OrderRecipe recipe, Meter &meter) {
  std::vector<Link> links = linksOfEvents(all, meter);
  OrderSearch events(links, count, meter),
      search(recipe.measure == OrderRecipe::PairAffinities ? tiesOf(links, count, meter) : links, count, meter);
  Order order(count);
  std::iota(order.begin(), order.end(), 0);
  auto turn = [&] {
    if (Order reversed(order.rbegin(), order.rend()); events.tops(reversed) < events.tops(order))
      order = std::move(reversed);
  };
  if (recipe.start != OrderRecipe::Declared)
    order = search.sifted(recipe.start == OrderRecipe::Forced ? search.forced(order) : search.clustered(), 0);
  turn();
  if (recipe.measure == OrderRecipe::Tops)
    order = search.sifted(order, 1);
  if (recipe.isReversed)
    std::reverse(order.begin(), order.end());
  // Move independent variables to the bottom, where each costs one node and no event has to traverse it.
  std::stable_partition(order.begin(), order.end(), [&](uint32_t variable) { return events.isAlone(variable); });
  return order;
}

Order orderOf(const Encoding &encoding, OrderRecipe recipe, Meter &meter) {
  std::vector<EventVariables> events;
  for (const Event &event : encoding.events) {
    if (!event.changesState)
      continue;
    auto &[touched, changed] = events.emplace_back();
    for (const VariableEffect &part : *event.moves) {
      touched.push_back(part.variable);
      if (any_of(*part.effect, [](auto move) { return move.first != move.second; }))
        changed.push_back(part.variable);
    }
  }
  return orderOf(events, encoding.variables.size(), recipe, meter);
}

} // namespace tenon::diagram
