//===- Nodes.h - The table of nodes ---------------------------------------===//

#ifndef TENON_LIB_IR_CODE_NODES_H
#define TENON_LIB_IR_CODE_NODES_H

#include "tenon/IR/Code/Unit.h"

namespace tenon::ir {

/// How many operands or children a node can have.
struct PartCount {
  constexpr PartCount(size_t exactly) : least(exactly), most(exactly) {}
  constexpr PartCount(size_t least, size_t most) : least(least), most(most) {}
  bool allows(size_t count) const { return least <= count && count <= most; }

  size_t least, most;
};

/// What the printer and the verifier know about a kind of node.
struct NodeShape {
  static constexpr PartCount Any{0, SIZE_MAX};
  llvm::StringRef word;
  PartCount operands = 0, children = 0;
  Stage first = Stage::Checked, last = Stage::Layout; ///< The first and last stage at which it may occur.
};

NodeShape shapeOf(Op op);
NodeShape shapeOf(Stmt::Kind kind);

} // namespace tenon::ir

#endif // TENON_LIB_IR_CODE_NODES_H
