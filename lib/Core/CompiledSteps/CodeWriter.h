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
  /// A fact is a number that the caller chooses. If an edge has many, the smallest are dropped.
  using Fact = uint32_t;
  struct Edge {
    uint32_t from = 0;
    bool isTrueBranch = true;
    llvm::SmallVector<Fact, 10> facts = {}; ///< What is known on this edge, sorted.
  };
  using Edges = std::vector<Edge>;

  /// Returns true if any path leads to the next instruction. If none does, nothing is written.
  bool isReachable() const { return !pendingEdges.empty(); }
  void write(const Instruction &instruction);
  /// Writes a test, and continues on the edge with the wanted result. Returns the other edge.
  Edges test(const Instruction &instruction, bool wanted);

  /// detachEdges() detaches all edges to the next instruction, and divertKnowing() those on which a fact is known.
  Edges detachEdges() { return std::exchange(pendingEdges, {}); }
  void divertKnowing(Fact fact, Edges &to);
  /// Lets these edges lead to the next instruction too.
  void attachEdges(Edges edges) { append(pendingEdges, std::move(edges)); }
  /// Leads all current edges back to an earlier instruction. The facts known there must still hold.
  void jumpBack(uint32_t target);

  void addFact(Fact fact) { addFact(fact, pendingEdges); }
  static void addFact(Fact fact, Edges &edges);
  static void append(Edges &to, Edges more);

  /// Ends the routine with the value of a register.
  llvm::ArrayRef<Instruction> finish(uint32_t result);

private:
  void join();
  void setJumpTarget(const Edge &edge, size_t target);

  /// Each instruction other than a test is followed by a jump, which join() removes if it would lead to the next one.
  llvm::SmallVector<Instruction, 0> code{Instruction()};
  Edges pendingEdges{Edge()};
  size_t lastTarget = 0;
};

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_CODEWRITER_H
