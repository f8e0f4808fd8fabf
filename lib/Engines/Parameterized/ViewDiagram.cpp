//===- ViewDiagram.cpp - A decision diagram of views ----------------------===//

#include "ViewDiagram.h"

using namespace llvm;

namespace tenon {

ViewDiagram::ViewDiagram(std::vector<Row> rows) : nodes(TrueNode + 1) {
  llvm::sort(rows);
  std::map<Node, uint32_t> numbers;
  if (!rows.empty())
    root = buildNode(rows, 0, numbers);
}

/// Returns the node for the suffixes of `rows` from `level` on. The rows must be sorted, and equal before that level.
uint32_t ViewDiagram::buildNode(ArrayRef<Row> rows, size_t level, std::map<Node, uint32_t> &numbers) {
  if (level == rows.front().size())
    return TrueNode;
  Node node;
  while (!rows.empty()) {
    ClampedValue code = rows.front()[level];
    ArrayRef<Row> alike = rows.take_while([&](const Row &row) { return row[level] == code; });
    uint32_t target = buildNode(alike, level + 1, numbers);
    if (!node.empty() && node.back().target == target && node.back().high == code - 1 &&
        node.back().high != NotLiveValue)
      node.back().high = code;
    else
      node.push_back({code, code, target});
    rows = rows.drop_front(alike.size());
  }
  auto [entry, isNew] = numbers.try_emplace(node, nodes.size());
  if (isNew)
    nodes.push_back(std::move(node));
  return entry->second;
}

bool ViewDiagram::contains(ArrayRef<ClampedValue> row) const {
  uint32_t node = root;
  for (ClampedValue code : row) {
    auto edge = find_if(nodes[node], [&](const Edge &one) { return one.low <= code && code <= one.high; });
    node = edge == nodes[node].end() ? FalseNode : edge->target;
  }
  return node == TrueNode;
}

bool ViewDiagram::matchesPartialRow(ArrayRef<std::optional<ClampedValue>> codes) const {
  BitVector isSeen(nodes.size());
  std::vector<std::pair<uint32_t, size_t>> pending{{root, 0}};
  while (!pending.empty()) {
    auto [node, level] = pending.back();
    pending.pop_back();
    if (node == TrueNode)
      return true;
    for (const Edge &edge : nodes[node]) {
      std::optional<ClampedValue> code = codes[level];
      bool agrees = !code || edge.low == NotLiveValue || (edge.low <= *code && *code <= edge.high);
      if (agrees && !isSeen[edge.target]) {
        isSeen.set(edge.target);
        pending.emplace_back(edge.target, level + 1);
      }
    }
  }
  return false;
}

Term ViewDiagram::membershipCondition(TermContext &terms, RangeTest isBetween) const {
  std::vector<Term> known(nodes.size());
  known[TrueNode] = terms.boolean(true);
  return conditionOf(root, 0, terms, isBetween, known);
}

Term ViewDiagram::conditionOf(uint32_t node, size_t level, TermContext &terms, RangeTest isBetween,
                              std::vector<Term> &known) const {
  if (known[node])
    return known[node];
  std::vector<Term> alternatives;
  for (const Edge &edge : nodes[node])
    if (Term test = isBetween(level, edge.low, edge.high); test != terms.boolean(false))
      alternatives.push_back(terms.andOf({test, conditionOf(edge.target, level + 1, terms, isBetween, known)}));
  return known[node] = terms.orOf(alternatives);
}

} // namespace tenon
