//===- Repetitions.cpp - How often one run does a statement ---------------===//

#include "Repetitions.h"

#include "tenon/Support/StrongComponents.h"

#include "llvm/ADT/Sequence.h"
#include "llvm/Support/MathExtras.h"

using namespace llvm;

namespace tenon {

std::vector<Repetitions>
countRepetitions(const StepGraph &graph, const DenseMap<uint32_t, SmallVector<size_t, 1>> &statementsOf, size_t count) {
  auto nodeCount = static_cast<uint32_t>(graph.starts.size());
  Components parts = findComponents(nodeCount, [&](uint32_t node, size_t i) {
    return i < graph.from(node).size() ? std::optional(graph.from(node)[i].target) : std::nullopt;
  });
  // Arcs lead to lower numbers, so each part is finished before those that lead to it.
  auto nodes = to_vector(seq(nodeCount));
  std::ranges::sort(nodes, {}, [&](uint32_t node) { return parts.of[node]; });
  std::vector<Repetitions> table(parts.count() * count);
  auto rowOf = [&](uint32_t node) { return MutableArrayRef(table).slice(parts.of[node] * count, count); };
  std::vector<bool> hasExit(parts.count());
  std::vector<Repetitions> way;
  for (uint32_t node : nodes)
    for (const StepGraph::Arc &arc : graph.from(node)) {
      auto found = statementsOf.find(arc.step);
      ArrayRef<size_t> done = found == statementsOf.end() ? ArrayRef<size_t>() : ArrayRef(found->second);
      MutableArrayRef<Repetitions> own = rowOf(node);
      if (parts.of[arc.target] == parts.of[node]) {
        for (size_t statement : done)
          own[statement].most = Repetitions::Endless;
        continue;
      }
      way.assign(rowOf(arc.target).begin(), rowOf(arc.target).end());
      for (size_t statement : done)
        way[statement] = {way[statement].least + 1, SaturatingAdd(way[statement].most, 1U)};
      bool isFirst = !hasExit[parts.of[node]];
      for (size_t i = 0; i < count; ++i)
        own[i] = {isFirst ? way[i].least : std::min(own[i].least, way[i].least), std::max(own[i].most, way[i].most)};
      hasExit[parts.of[node]] = true;
    }
  return rowOf(0).vec();
}

} // namespace tenon
