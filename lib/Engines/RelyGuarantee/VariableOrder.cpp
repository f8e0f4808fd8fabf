//===- VariableOrder.cpp - The BDD variable order -------------------------===//

#include "VariableOrder.h"

#include "VariableGraph.h"

using namespace llvm;

namespace tenon::rely {

namespace {

/// The rank of an item in the order. A controlling variable precedes what it controls, as an index precedes its array.
/// Unrelated variables come first, so that states which differ only in these share the rest of the BDD.
enum class OrderStage : uint8_t {
  Unrelated,
  NarrowScalar,
  WideScalar,
  BitInterleavedArray,
  Array,
  PerInstanceVariables
};

/// A vertex or a block of vertices that is to be ordered.
struct OrderItem {
  StringRef name;
  std::map<uint32_t, uint64_t> edgeWeights;
  OrderStage stage = OrderStage::Unrelated; ///< The item is placed after all its neighbors that have an earlier stage.
};

} // namespace

static OrderStage stageOf(const VariableGraph::Vertex &vertex) {
  if (vertex.layout == BitLayout::InterleavedElements)
    return vertex.variables.size() > 1 ? OrderStage::PerInstanceVariables : OrderStage::Array;
  if (vertex.scalarCount > 1)
    return OrderStage::BitInterleavedArray;
  if (vertex.isUnrelatedToClauses)
    return OrderStage::Unrelated;
  return vertex.layout == BitLayout::Contiguous ? OrderStage::NarrowScalar : OrderStage::WideScalar;
}

static std::vector<uint32_t> greedyOrderOf(ArrayRef<OrderItem> items) {
  struct PlacementProgress {
    uint64_t totalEdgeWeight = 1, weightToPlacedItems = 0;
    uint32_t unplacedPredecessorCount = 0;
  };
  std::vector<PlacementProgress> progress(items.size());
  auto rankOf = [&](uint32_t item) {
    const PlacementProgress &own = progress[item];
    auto all = static_cast<double>(own.totalEdgeWeight);
    return std::tuple(own.unplacedPredecessorCount > 0, items[item].stage != OrderStage::Unrelated,
                      -static_cast<double>(own.weightToPlacedItems) / all, items[item].stage, -all, items[item].name,
                      item);
  };
  auto isEarlier = [&](uint32_t a, uint32_t b) { return rankOf(a) < rankOf(b); };
  std::set<uint32_t, decltype(isEarlier)> waiting(isEarlier);
  for (auto [number, item] : enumerate(items)) {
    for (auto [other, weight] : item.edgeWeights) {
      progress[number].totalEdgeWeight += weight;
      progress[number].unplacedPredecessorCount += items[other].stage < item.stage;
    }
    waiting.insert(number);
  }
  std::vector<uint32_t> order;
  while (!waiting.empty()) {
    const OrderItem &next = items[order.emplace_back(*waiting.begin())];
    waiting.erase(waiting.begin());
    for (auto [other, weight] : next.edgeWeights)
      if (waiting.erase(other)) {
        progress[other].weightToPlacedItems += weight;
        progress[other].unplacedPredecessorCount -= next.stage < items[other].stage;
        waiting.insert(other);
      }
  }
  return order;
}

static std::vector<OrderItem> itemsOfBlocks(const VariableGraph &graph) {
  std::vector<OrderItem> items(graph.interleavedBlocks.getNumClasses());
  for (auto [number, vertex] : enumerate(graph.vertices)) {
    OrderItem &item = items[graph.interleavedBlocks[number]];
    item.name = std::max<StringRef>(item.name, vertex.name);
    item.stage = std::max(item.stage, stageOf(vertex));
    for (auto [other, weight] : vertex.edgeWeights)
      if (graph.interleavedBlocks[other] != graph.interleavedBlocks[number])
        item.edgeWeights[graph.interleavedBlocks[other]] += weight;
  }
  return items;
}

/// Returns the block that an earlier plan has assigned to a vertex, if any.
static std::optional<uint32_t> previouslyAssignedBlock(const VariableGraph::Vertex &vertex,
                                                       const StateEncoding &encoding) {
  if (vertex.variables.empty())
    return encoding.inputBlockOfLayout.contains(vertex.layout)
               ? std::optional(encoding.inputBlockOfLayout.at(vertex.layout))
               : std::nullopt;
  std::optional<OrderPosition> known = encoding.orderPositionOf(*vertex.variables.front());
  return known && known->layout == vertex.layout ? std::optional(known->block) : std::nullopt;
}

void orderVariables(const PremisePlan &plan, Context &context) {
  StateEncoding &encoding = context.encoding;
  VariableGraph graph = variableGraphOf(plan, encoding);
  std::vector<std::optional<uint32_t>> blocks(graph.interleavedBlocks.getNumClasses());
  std::vector<OrderItem> singles;
  for (auto [number, vertex] : enumerate(graph.vertices)) {
    if (std::optional<uint32_t> known = previouslyAssignedBlock(vertex, encoding))
      blocks[graph.interleavedBlocks[number]] = known;
    singles.push_back({vertex.name, vertex.edgeWeights});
  }
  std::vector<uint32_t> order = greedyOrderOf(itemsOfBlocks(graph));
  for (uint32_t block : reverse(order))
    if (!blocks[block])
      blocks[block] = encoding.prependOrderBlock();
  for (uint32_t number : greedyOrderOf(singles)) {
    const VariableGraph::Vertex &vertex = graph.vertices[number];
    OrderPosition placement{*blocks[graph.interleavedBlocks[number]], vertex.layout, 0,
                            static_cast<uint32_t>(vertex.variables.size())};
    if (vertex.variables.empty())
      encoding.inputBlockOfLayout.try_emplace(vertex.layout, placement.block);
    for (const ProgramVariable *variable : vertex.variables) {
      encoding.placeInOrder(*variable, placement);
      ++placement.sliceIndex;
    }
  }
}

} // namespace tenon::rely
