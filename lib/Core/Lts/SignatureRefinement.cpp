//===- SignatureRefinement.cpp - Refinement by signatures -----------------===//

#include "SignatureRefinement.h"

#include <cassert>
#include <utility>

namespace tenon {

//===----------------------------------------------------------------------===//
// RefinementTree
//===----------------------------------------------------------------------===//

/// Jump pointers in the manner of Myers' random-access lists: a walk to any ancestor takes O(log depth) steps.
RefinementTree::Vertex RefinementTree::addChild(Vertex parent, uint32_t round, uint32_t representative) {
  const Data &up = vertices[parent];
  const Data &jump = vertices[up.jump];
  bool equalSteps = up.depth - jump.depth == jump.depth - vertices[jump.jump].depth;
  vertices.push_back({parent, equalSteps ? jump.jump : parent, up.depth + 1, round, representative});
  return static_cast<Vertex>(vertices.size() - 1);
}

RefinementTree::Vertex RefinementTree::after(uint32_t round, Vertex v) const {
  while (vertices[v].round > round)
    v = vertices[vertices[v].jump].round > round ? vertices[v].jump : vertices[v].parent;
  return v;
}

std::pair<RefinementTree::Vertex, RefinementTree::Vertex> RefinementTree::separated(Vertex u, Vertex v) const {
  auto lift = [&](Vertex w, uint32_t depth) {
    while (vertices[w].depth > depth)
      w = vertices[vertices[w].jump].depth >= depth ? vertices[w].jump : vertices[w].parent;
    return w;
  };
  u = lift(u, vertices[v].depth);
  v = lift(v, vertices[u].depth);
  assert(u != v && "the nodes are in different blocks");
  while (vertices[u].parent != vertices[v].parent) {
    bool jump = vertices[u].jump != vertices[v].jump;
    u = jump ? vertices[u].jump : vertices[u].parent;
    v = jump ? vertices[v].jump : vertices[v].parent;
  }
  return {u, v};
}

//===----------------------------------------------------------------------===//
// SignatureRefinement
//===----------------------------------------------------------------------===//

SignatureRefinement::SignatureRefinement(const TauGraph &input, Equivalence relation, const Budget &budget, bool record)
    : graph(input), equivalence(relation), meter(budget, LtsSteps), keepTree(record),
      partition(input.nodeCount()), vertexOf{0}, refinementTree(0) {
  if (equivalence == Equivalence::Weak) {
    weak.emplace(graph, partition, meter);
  } else {
    moves.assign(graph.nodeCount(), None);
    dirty.resize(graph.nodeCount(), true);
  }
}

llvm::Error SignatureRefinement::run(uint32_t first, uint32_t second) {
  bool wantsPair = first != second;
  meter.spend(graph.cost());
  while (!wantsPair || blockOf(first) == blockOf(second)) {
    ++roundNumber;
    if (weak)
      weak->reportDifferences();
    else
      recomputeDirty();
    if (!meter.spend(dirty.size() / 256))
      return budgetError(meter, "refinement");
    splitBlocks();
    if (partition.movedNodes().empty())
      break;
    collectGarbage();
  }
  return llvm::Error::success();
}

void SignatureRefinement::collectSignature(uint32_t node) {
  moveBuffer.clear();
  for (const Transition &t : graph.edges(node))
    if (equivalence == Equivalence::Branching && t.action == TauAction && blockOf(t.target) == blockOf(node))
      llvm::append_range(moveBuffer, moveSets[moves[t.target]]);
    else
      moveBuffer.push_back(pack(t.action, blockOf(t.target)));
}

bool SignatureRefinement::recompute(uint32_t node) {
  collectSignature(node);
  meter.spend(2 * moveBuffer.size() + 4);
  uint32_t set = moveSets.internUnsorted(moveBuffer);
  return std::exchange(moves[node], set) != set;
}

/// Silent edges lead to smaller nodes, so that one pass in ascending order sees every node after those it depends on.
void SignatureRefinement::recomputeDirty() {
  for (int node = dirty.find_first(); node >= 0; node = dirty.find_next(node)) {
    if (!meter.spend(1))
      return;
    dirty.reset(node);
    if (!recompute(node))
      continue;
    meter.count(6);
    partition.reportChange(node, moves[node]);
    if (equivalence == Equivalence::Strong)
      continue;
    for (const Transition &t : graph.incoming(node))
      if (t.action == TauAction && blockOf(t.target) == blockOf(node))
        dirty.set(t.target);
  }
}

void SignatureRefinement::splitBlocks() {
  partition.split([&](llvm::ArrayRef<uint32_t> parts) {
    if (weak)
      weak->recordSplit(parts);
    if (!keepTree)
      return;
    vertexOf.resize(partition.blockCount());
    RefinementTree::Vertex parent = vertexOf[parts.back()];
    for (uint32_t part : parts)
      vertexOf[part] = refinementTree.addChild(parent, roundNumber, partition.members(part).front());
  });
  if (!weak)
    for (uint32_t node : partition.movedNodes())
      invalidateAround(node);
}

/// A node with a new block number changes the signatures of its predecessors, and its own where that mentions its
/// block.
void SignatureRefinement::invalidateAround(uint32_t node) {
  if (equivalence == Equivalence::Branching && graph.hasSilentEdges(node))
    dirty.set(node);
  for (const Transition &t : graph.incoming(node))
    dirty.set(t.target);
}

void SignatureRefinement::collectGarbage() {
  if (moveSets.bytes() < garbageLimit)
    return;
  moveSets.keepOnly(moves);
  garbageLimit = std::max(size_t(64) << 20, 2 * moveSets.bytes());
}

} // namespace tenon
