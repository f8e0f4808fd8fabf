//===- Nodes.cpp - The table of nodes -------------------------------------===//

#include "Nodes.h"

using namespace llvm;

namespace tenon::ir {

NodeShape shapeOf(Op op) {
  constexpr PartCount Any = NodeShape::Any;
  auto until = [](Stage last, StringRef word, PartCount operands) {
    return NodeShape{word, operands, 0, Stage::Checked, last};
  };
  static const NodeShape Shapes[] = {{"constant"},
                                     {"variable"},
                                     {"element", 2},
                                     until(Stage::Restart, "member", 1),
                                     {"aggregate", Any},
                                     {"fill", 1},
                                     until(Stage::Restart, "set", Any),
                                     {"int", 1},
                                     {"real", 1},
                                     {"bits", 1},
                                     {"enum", 1},
                                     {"-", 1},
                                     {"!", 1},
                                     {"~", 1},
                                     {"||", 2},
                                     {"&&", 2},
                                     {"|", 2},
                                     {"^", 2},
                                     {"&", 2},
                                     {"==", 2},
                                     {"!=", 2},
                                     {"<", 2},
                                     {"<=", 2},
                                     {">", 2},
                                     {">=", 2},
                                     {"<<", 2},
                                     {">>", 2},
                                     {"+", 2},
                                     {"-", 2},
                                     {"*", 2},
                                     {"/", 2},
                                     {"%", 2},
                                     {"**", 2},
                                     {"?", 3},
                                     until(Stage::Restart, "in", 2),
                                     until(Stage::Restart, "size", 1),
                                     until(Stage::Restart, "union", 2),
                                     until(Stage::Restart, "intersection", 2),
                                     until(Stage::Restart, "difference", 2),
                                     {"forall", 2},
                                     {"exists", 2},
                                     {"sum", 2},
                                     {"min", 2},
                                     {"max", 2},
                                     {"tabulate", 2, 0, Stage::Layout},
                                     {"span", {2, 3}},
                                     until(Stage::Restart, "every", 0),
                                     until(Stage::Restart, "lesser", 2),
                                     until(Stage::Restart, "larger", 2),
                                     until(Stage::Restart, "present", 1),
                                     until(Stage::Unroll, "let", 2),
                                     {"then", 2},
                                     {"fail"},
                                     until(Stage::Assume, "call", Any),
                                     {"inlined", Any, 0, Stage::Inline, Stage::Unroll},
                                     until(Stage::Unroll, "invoke", Any),
                                     {"do", 1, 0, Stage::Order},
                                     {"tuple", Any}};
  static_assert(std::size(Shapes) == static_cast<size_t>(Op::Tuple) + 1, "each operator has a row");
  return Shapes[static_cast<size_t>(op)];
}

NodeShape shapeOf(Stmt::Kind kind) {
  constexpr PartCount Any = NodeShape::Any;
  auto until = [](Stage last, StringRef word, PartCount operands, PartCount children = 0) {
    return NodeShape{word, operands, children, Stage::Checked, last};
  };
  static const NodeShape Shapes[] = {{"block", 0, Any},
                                     until(Stage::Restart, "declare", {0, 1}),
                                     {"assign", 1},
                                     {"store", 1},
                                     until(Stage::Unroll, "update", 1),
                                     until(Stage::Restart, "reset", 0),
                                     until(Stage::Restart, "insert", 1),
                                     until(Stage::Restart, "remove", 1),
                                     {"evaluate", 1},
                                     {"action"},
                                     {"send", 1},
                                     {"receive"},
                                     {"invoke", Any, 0, Stage::Order},
                                     {"reply", 1},
                                     until(Stage::Locks, "enqueue", 2),
                                     until(Stage::Locks, "dequeue", 1),
                                     until(Stage::Locks, "clear", 1),
                                     until(Stage::Calls, "lock", 0),
                                     until(Stage::Calls, "unlock", 0),
                                     {"assume", 1},
                                     {"branch", 1},
                                     {"assert", 1},
                                     {"fail"},
                                     {"if", 0, 3},
                                     {"while", 0, 3},
                                     {"do-while", 0, 3},
                                     {"select", 0, Any},
                                     until(Stage::Unroll, "choose", 1, 1),
                                     {"break"},
                                     {"continue"},
                                     {"return", {0, 1}},
                                     {"atomic", 0, Any},
                                     {"idle", 0, 1},
                                     {"unfair", 0, 1},
                                     {"accept"},
                                     until(Stage::Calls, "synchronized", 0, {1, 2}),
                                     until(Stage::Unroll, "switch", 1, Any),
                                     until(Stage::Unroll, "case", 1, 1),
                                     until(Stage::Checked, "spawn", Any),
                                     until(Stage::Checked, "join", {0, 1}),
                                     {"test", 1, Any},
                                     {"all", 0, 2, Stage::Order},
                                     {"any", 0, 2, Stage::Order},
                                     {"not", 0, 1, Stage::Order},
                                     {"await", 0, {1, 2}, Stage::Assume},
                                     {"retest", 0, 1, Stage::Assume},
                                     {"rounds", 0, 3, Stage::Assume},
                                     {"note", 0, 0, Stage::Order, Stage::Labels},
                                     {"confined", 0, Any, Stage::Unroll},
                                     {"breakable", 0, Any, Stage::Order},
                                     {"instance", 0, Any, Stage::Unroll},
                                     {"pick", 1, 0, Stage::Order},
                                     {"prelude", 0, Any, Stage::Assume},
                                     {"access", 0, 0, Stage::Order},
                                     {"unreached", 0, Any, Stage::Order, Stage::Queues},
                                     {"call", Any, 1, Stage::Order, Stage::Order},
                                     {"arguments", 0, Any, Stage::Calls},
                                     {"body", 0, 1, Stage::Calls},
                                     {"locked", 0, {2, 3}, Stage::Locks}};
  static_assert(std::size(Shapes) == static_cast<size_t>(Stmt::Kind::Locked) + 1, "each kind has a row");
  return Shapes[static_cast<size_t>(kind)];
}

} // namespace tenon::ir
