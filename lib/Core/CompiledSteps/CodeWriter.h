//===- CodeWriter.h - Emitting instructions with jump threading -----------===//
//
// The writer keeps the jumps that have no target yet, each with the facts that hold on its path. They are joined only
// when an instruction follows. Until then, a jump that already knows a value or the result of a test can bypass the
// code for it. This threads jumps and removes repeated computations in one pass, without copying any code.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CORE_COMPILEDSTEPS_CODEWRITER_H
#define TENON_LIB_CORE_COMPILEDSTEPS_CODEWRITER_H

#include "Instruction.h"

#include "llvm/ADT/ArrayRef.h"
#include "llvm/ADT/SmallVector.h"

#include <vector>

namespace tenon {

class CodeWriter {
public:
  /// Something known to hold on a path, encoded as a number by the caller. An edge with too many drops the smallest.
  using Fact = uint32_t;
  struct Edge {
    uint32_t sourceInstruction = 0;
    bool isTrueBranch = true;
    llvm::SmallVector<Fact, 10> facts = {}; ///< The facts that hold on this edge, sorted.
  };
  using Edges = std::vector<Edge>;

  /// Returns true if any path leads to the next instruction. If none does, nothing is written.
  bool isReachable() const { return !pendingEdges.empty(); }
  void write(const Instruction &instruction);
  /// Writes a conditional branch, and continues on the edge where its result is `wanted`. Returns the opposite edge.
  Edges writeTest(const Instruction &instruction, bool wanted);

  /// Removes and returns all edges to the next instruction. detachEdgesWithFact() moves only those with a given fact.
  Edges detachEdges() { return std::exchange(pendingEdges, {}); }
  void detachEdgesWithFact(Fact fact, Edges &to);
  /// Adds these edges to those that lead to the next instruction.
  void attachEdges(Edges edges) { appendEdges(pendingEdges, std::move(edges)); }
  /// Points all pending edges back at an earlier instruction. The facts that were known at the target must still hold.
  void jumpBack(uint32_t target);

  void addFact(Fact fact) { addFact(fact, pendingEdges); }
  static void addFact(Fact fact, Edges &edges);
  static void appendEdges(Edges &to, Edges more);

  /// Ends the routine with the value of a register.
  llvm::ArrayRef<Instruction> finish(uint32_t result);

private:
  void joinPendingEdges();
  void setJumpTarget(const Edge &edge, size_t target);

  /// The instructions so far. Each non-branch is followed by a jump, which joinPendingEdges() removes if it falls
  /// through.
  llvm::SmallVector<Instruction, 0> code{Instruction()};
  Edges pendingEdges{Edge()};
  size_t lastJumpTarget = 0;
};

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_CODEWRITER_H
