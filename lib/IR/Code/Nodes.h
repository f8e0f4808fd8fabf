//===- Nodes.h - The table of nodes ---------------------------------------===//

#ifndef TENON_LIB_IR_CODE_NODES_H
#define TENON_LIB_IR_CODE_NODES_H

#include "tenon/IR/Code/Unit.h"

namespace tenon::ir {

/// What the printer and the verifier know about a kind of node.
struct NodeShape {
  static constexpr int Any = -1;
  llvm::StringRef word;
  int operands = 0, children = 0;
  Stage first = Stage::Checked, last = Stage::Layout; ///< The stages that can have it.
};

NodeShape shapeOf(Op op);
NodeShape shapeOf(Stmt::Kind kind);

} // namespace tenon::ir

#endif // TENON_LIB_IR_CODE_NODES_H
