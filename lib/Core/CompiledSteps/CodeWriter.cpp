//===- CodeWriter.cpp - Emitting instructions with jump threading ---------===//

#include "CodeWriter.h"

#include "tenon/Support/Tuning.h"

#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon {

void CodeWriter::setJumpTarget(const Edge &edge, size_t target) {
  (edge.isTrueBranch ? code[edge.sourceInstruction].trueOffset : code[edge.sourceInstruction].falseOffset) =
      static_cast<int32_t>(target - edge.sourceInstruction);
}

/// Points all pending edges at the end of the code, and replaces them by one edge with their common facts.
void CodeWriter::joinPendingEdges() {
  bool fallsThrough = code.back().code == Opcode::Jump &&
                      any_of(pendingEdges, [&](const Edge &edge) { return edge.sourceInstruction + 1 == code.size(); });
  size_t target = code.size() - fallsThrough;
  if (!fallsThrough || pendingEdges.size() > 1)
    lastJumpTarget = target;
  for (const Edge &edge : pendingEdges)
    setJumpTarget(edge, target);
  code.truncate(target);
  for (; pendingEdges.size() > 1; pendingEdges.pop_back())
    erase_if(pendingEdges.front().facts, [&](Fact fact) { return !binary_search(pendingEdges.back().facts, fact); });
}

void CodeWriter::write(const Instruction &instruction) {
  if (!isReachable())
    return;
  joinPendingEdges();
  // Merge consecutive WriteBits instructions for the same word. Look back only a short distance: such instructions are
  // close together, and a longer search would take quadratic time for a long array.
  size_t first = std::max<size_t>(lastJumpTarget, code.size() - std::min(code.size(), tuning::WriteBitsMergeDistance));
  Instruction *same = nullptr;
  if (instruction.code == Opcode::WriteBits)
    for (size_t at = code.size(); at-- > first && code[at].code == Opcode::WriteBits && !same;)
      same = code[at].b == instruction.b ? &code[at] : nullptr;
  if (same) {
    same->x |= instruction.x;
    same->y = (same->y & ~instruction.x) | instruction.y;
  } else if (instruction.code != Opcode::Jump) {
    code.push_back(instruction);
  }
  pendingEdges.front().sourceInstruction = code.size();
  pendingEdges.front().isTrueBranch = true;
  code.emplace_back();
}

CodeWriter::Edges CodeWriter::writeTest(const Instruction &instruction, bool wanted) {
  if (!isReachable())
    return {};
  joinPendingEdges();
  pendingEdges.front().sourceInstruction = code.size();
  Edges other = pendingEdges;
  pendingEdges.front().isTrueBranch = wanted;
  other.front().isTrueBranch = !wanted;
  code.push_back(instruction);
  return other;
}

void CodeWriter::detachEdgesWithFact(Fact fact, Edges &to) {
  for (size_t i = pendingEdges.size(); i-- > 0;)
    if (binary_search(pendingEdges[i].facts, fact)) {
      to.push_back(std::move(pendingEdges[i]));
      pendingEdges.erase(pendingEdges.begin() + static_cast<ptrdiff_t>(i));
    }
  if (pendingEdges.size() > tuning::MaxUnresolvedJumps)
    write({.code = Opcode::Jump});
}

void CodeWriter::jumpBack(uint32_t target) {
  for (const Edge &edge : detachEdges())
    setJumpTarget(edge, target);
}

void CodeWriter::addFact(Fact fact, Edges &edges) {
  for (Edge &edge : edges) {
    if (edge.facts.size() == tuning::MaxJumpThreadingFacts)
      edge.facts.erase(edge.facts.begin());
    if (Fact *place = lower_bound(edge.facts, fact); place == edge.facts.end() || *place != fact)
      edge.facts.insert(place, fact);
  }
}

void CodeWriter::appendEdges(Edges &to, Edges more) {
  if (to.size() < more.size())
    to.swap(more);
  for (Edge &edge : more)
    to.push_back(std::move(edge));
}

ArrayRef<Instruction> CodeWriter::finish(uint32_t result) {
  assert(isReachable());
  joinPendingEdges();
  code.push_back({.code = Opcode::Return, .a = result});
  for (Instruction &jump : code)
    if (jump.code == Opcode::Jump && &jump + jump.trueOffset == &code.back())
      jump = code.back();
  return code;
}

} // namespace tenon
