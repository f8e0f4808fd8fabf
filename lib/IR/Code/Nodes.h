//===- Nodes.h - The table of nodes ---------------------------------------===//

#ifndef TENON_LIB_IR_CODE_NODES_H
#define TENON_LIB_IR_CODE_NODES_H

#include "tenon/IR/Code/Unit.h"

namespace tenon::ir {

/// How many operands or children a node can have.
struct Arity {
  constexpr Arity(size_t exactly) : min(exactly), max(exactly) {}
  constexpr Arity(size_t least, size_t most) : min(least), max(most) {}
  bool allows(size_t count) const { return min <= count && count <= max; }

  size_t min, max;
};

/// What the printer and the verifier know about a kind of node.
struct NodeShape {
  static constexpr Arity Any{0, SIZE_MAX};
  llvm::StringRef printedName;
  Arity operandArity = 0, childArity = 0;
  Stage firstStage = Stage::Checked, lastStage = Stage::Layout; ///< The first and last stage at which it may occur.
};

NodeShape shapeOf(Op op);
NodeShape shapeOf(Stmt::Kind kind);

} // namespace tenon::ir

#endif // TENON_LIB_IR_CODE_NODES_H
