//===- VariableOrder.cpp - The BDD variable order -------------------------===//

#include "VariableOrder.h"

#include "VariableGraph.h"

using namespace llvm;

namespace tenon::rely {

namespace {

/// The rank of an item in the order. A controlling variable precedes what it controls, as an index precedes its array.
/// Unrelated variables come first, so that states which differ only in these share the rest of the BDD.
enum class OrderStage : uint8_t { Unrelated, Short, Long, LongArray, Array, Copies };

/// A vertex or a block of vertices that is to be ordered.
struct OrderItem {
  StringRef name;
  std::map<uint32_t, uint64_t> edgeWeights;
  OrderStage stage = OrderStage::Unrelated; ///< The item is placed after all its neighbors that have an earlier stage.
};

} // namespace

static OrderStage stageOf(const VariableGraph::Vertex &vertex) {
  if (vertex.layout == Layout::ByElements)
    return vertex.variables.size() > 1 ? OrderStage::Copies : OrderStage::Array;
  if (vertex.length > 1)
    return OrderStage::LongArray;
  if (vertex.isUnrelated)
    return OrderStage::Unrelated;
  return vertex.layout == Layout::Short ? OrderStage::Short : OrderStage::Long;
}

static std::vector<uint32_t> greedyOrderOf(ArrayRef<OrderItem> items) {
  struct Progress {
    uint64_t allTies = 1, placedTies = 0;
    uint32_t awaited = 0;
  };
  std::vector<Progress> progress(items.size());
  auto rankOf = [&](uint32_t item) {
    const Progress &own = progress[item];
    auto all = static_cast<double>(own.allTies);
    return std::tuple(own.awaited > 0, items[item].stage != OrderStage::Unrelated,
                      -static_cast<double>(own.placedTies) / all, items[item].stage, -all, items[item].name, item);
  };
  auto isEarlier = [&](uint32_t a, uint32_t b) { return rankOf(a) < rankOf(b); };
  std::set<uint32_t, decltype(isEarlier)> waiting(isEarlier);
  for (auto [number, item] : enumerate(items)) {
    for (auto [other, weight] : item.edgeWeights) {
      progress[number].allTies += weight;
      progress[number].awaited += items[other].stage < item.stage;
    }
    waiting.insert(number);
  }
  std::vector<uint32_t> order;
  while (!waiting.empty()) {
    const OrderItem &next = items[order.emplace_back(*waiting.begin())];
    waiting.erase(waiting.begin());
    for (auto [other, weight] : next.edgeWeights)
      if (waiting.erase(other)) {
        progress[other].placedTies += weight;
        progress[other].awaited -= next.stage < items[other].stage;
        waiting.insert(other);
      }
  }
  return order;
}

static std::vector<OrderItem> itemsOfBlocks(const VariableGraph &graph) {
  std::vector<OrderItem> items(graph.blocks.getNumClasses());
  for (auto [number, vertex] : enumerate(graph.vertices)) {
    OrderItem &item = items[graph.blocks[number]];
    item.name = std::max<StringRef>(item.name, vertex.name);
    item.stage = std::max(item.stage, stageOf(vertex));
    for (auto [other, weight] : vertex.edgeWeights)
      if (graph.blocks[other] != graph.blocks[number])
        item.edgeWeights[graph.blocks[other]] += weight;
  }
  return items;
}

/// Returns the block that an earlier plan has assigned to a vertex, if any.
static std::optional<uint32_t> knownBlockOf(const VariableGraph::Vertex &vertex, const Cells &cells) {
  if (vertex.variables.empty())
    return cells.blocksOfInputs.contains(vertex.layout) ? std::optional(cells.blocksOfInputs.at(vertex.layout))
                                                        : std::nullopt;
  std::optional<Placement> known = cells.placementOf(*vertex.variables.front());
  return known && known->layout == vertex.layout ? std::optional(known->block) : std::nullopt;
}

void orderVariables(const PremisePlan &plan, Context &context) {
  Cells &cells = context.cells;
  VariableGraph graph = variableGraphOf(plan, cells);
  std::vector<std::optional<uint32_t>> blocks(graph.blocks.getNumClasses());
  std::vector<OrderItem> singles;
  for (auto [number, vertex] : enumerate(graph.vertices)) {
    if (std::optional<uint32_t> known = knownBlockOf(vertex, cells))
      blocks[graph.blocks[number]] = known;
    singles.push_back({vertex.name, vertex.edgeWeights});
  }
  std::vector<uint32_t> order = greedyOrderOf(itemsOfBlocks(graph));
  for (uint32_t block : reverse(order))
    if (!blocks[block])
      blocks[block] = cells.newBlock();
  for (uint32_t number : greedyOrderOf(singles)) {
    const VariableGraph::Vertex &vertex = graph.vertices[number];
    Placement placement{*blocks[graph.blocks[number]], vertex.layout, 0,
                        static_cast<uint32_t>(vertex.variables.size())};
    if (vertex.variables.empty())
      cells.blocksOfInputs.try_emplace(vertex.layout, placement.block);
    for (const ProgramVariable *variable : vertex.variables) {
      cells.place(*variable, placement);
      ++placement.share;
    }
  }
}

} // namespace tenon::rely
