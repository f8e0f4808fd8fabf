//===- Orders.cpp - Orders of variables -----------------------------------===//

#include "Orders.h"

#include "llvm/ADT/STLExtras.h"

#include <cmath>
#include <numeric>
#include <queue>

using namespace llvm;

namespace tenon::diagram {
int WeightMode = 0;

OrderSearch::OrderSearch(const Encoding &encoding, Meter &meter) : meter(meter), linksOf(encoding.variables.size()) {
  std::map<std::vector<uint32_t>, double> counts;
  for (const Event &event : encoding.events) {
    if (!event.changesState || event.moves->size() < 2)
      continue;
    std::vector<uint32_t> variables;
    for (const Part &part : *event.moves)
      variables.push_back(part.variable);
    meter.spend(200 + 20 * variables.size());
    ++counts[variables];
  }
  for (const auto &[variables, count] : counts) {
    for (uint32_t variable : variables)
      linksOf[variable].push_back(links.size());
    links.push_back({variables, WeightMode == 0   ? std::sqrt(count)
                                : WeightMode == 1 ? std::sqrt(count) / (variables.size() - 1)
                                                  : 1});
    pins += variables.size();
  }
}

std::vector<uint32_t> OrderSearch::positionsOf(const Order &order) const {
  std::vector<uint32_t> positions(order.size());
  for (auto [position, variable] : enumerate(order))
    positions[variable] = position;
  return positions;
}

Order OrderSearch::declared() const {
  Order order(linksOf.size());
  std::iota(order.begin(), order.end(), 0);
  return order;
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

Order OrderSearch::forced(Order order) const {
  constexpr int Patience = 8, MostRounds = 200;
  Order best = order;
  double least = spans(order);
  for (int round = 0, last = 0;
       round < MostRounds && round - last < Patience && meter.spend(5 * pins + 50 * order.size()); ++round) {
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

Order OrderSearch::grown(uint32_t seed) const {
  // The next variable is the one that has the greatest share of its links among those that are placed.
  std::vector<double> inside(linksOf.size()), all(linksOf.size());
  auto strength = [](const Link &link) {
    return link.weight / double((link.variables.size() - 1) * (link.variables.size() - 1));
  };
  for (const Link &link : links)
    for (uint32_t variable : link.variables)
      all[variable] += strength(link) * double(link.variables.size() - 1);
  std::vector<bool> isPlaced(linksOf.size());
  std::priority_queue<std::pair<double, uint32_t>> queue;
  for (uint32_t variable = 0; variable < linksOf.size(); ++variable)
    queue.emplace(variable == seed, variable);
  Order order;
  while (!queue.empty()) {
    uint32_t next = queue.top().second;
    queue.pop();
    if (isPlaced[next])
      continue;
    isPlaced[next] = true;
    order.push_back(next);
    for (uint32_t link : linksOf[next])
      if (links[link].variables.size() <= 32)
        for (uint32_t other : links[link].variables)
          if (meter.spend(60) && !isPlaced[other])
            queue.emplace((inside[other] += strength(links[link])) / all[other], other);
  }
  return order;
}

Order OrderSearch::clustered() const {
  size_t count = linksOf.size();
  std::vector<Order> clusters(count);
  std::vector<std::map<uint32_t, double>> ties(count);
  for (uint32_t variable = 0; variable < count; ++variable)
    clusters[variable] = {variable};
  for (const Link &link : links) {
    size_t size = link.variables.size();
    if (size > 32)
      continue;
    for (uint32_t a : link.variables)
      for (uint32_t b : link.variables)
        if (a != b)
          ties[a][b] += link.weight / double((size - 1) * (size - 1));
    meter.spend(50 * size * size);
  }
  auto closeness = [&](uint32_t a, uint32_t b) {
    return ties[a].at(b) / double(clusters[a].size() * clusters[b].size());
  };
  std::priority_queue<std::tuple<double, uint32_t, uint32_t>> queue;
  for (uint32_t a = 0; a < count; ++a)
    for (auto [b, tie] : ties[a])
      if (a < b)
        queue.emplace(closeness(a, b), a, b);
  std::vector<uint32_t> owner = declared(), positions(count);
  while (!queue.empty() && meter.spend(150)) {
    auto [score, a, b] = queue.top();
    queue.pop();
    if (clusters[a].empty() || clusters[b].empty() || score != closeness(a, b))
      continue;
    // Each of the two is turned so that its ties to the other lie at the joint.
    for (auto [own, other] : {std::pair(a, b), std::pair(b, a)}) {
      double moment = 0, middle = double(clusters[own].size() - 1) / 2;
      for (auto [position, variable] : enumerate(clusters[own]))
        for (uint32_t link : linksOf[variable]) {
          const std::vector<uint32_t> &members = links[link].variables;
          if (members.size() > 32)
            continue;
          meter.spend(4 + 2 * members.size());
          uint32_t o = other;
          if (any_of(members, [&](uint32_t member) { return owner[member] == o; }))
            moment += (double(position) - middle) * links[link].weight / double(members.size() - 1);
        }
      if ((moment < 0) == (own == a))
        std::reverse(clusters[own].begin(), clusters[own].end());
    }
    for (uint32_t variable : std::exchange(clusters[b], {})) {
      clusters[a].push_back(variable);
      owner[variable] = a;
    }
    for (auto [c, tie] : std::exchange(ties[b], {})) {
      ties[c].erase(b);
      if (c != a)
        ties[a][c] = ties[c][a] += tie;
    }
    for (auto [c, tie] : ties[a])
      queue.emplace(closeness(a, c), std::min(a, c), std::max(a, c));
    meter.spend(200 * ties[a].size());
  }
  Order order;
  for (const Order &cluster : clusters)
    append_range(order, cluster);
  return order;
}

Order OrderSearch::sifted(Order order, double topWeight) const {
  constexpr uint32_t Window = 48;
  constexpr int MostPasses = 8;
  std::vector<uint32_t> positions = positionsOf(order);
  std::vector<std::pair<uint32_t, uint32_t>> extents;
  for (const Link &link : links)
    extents.push_back(extentOf(link.variables, positions));
  std::vector<uint32_t> holder(links.size(), UINT32_MAX); // The variable that is being moved, for its links.
  std::vector<bool> isShared(links.size());
  // Exchanges the variable with its neighbor, and returns the change of the cost.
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

} // namespace tenon::diagram
