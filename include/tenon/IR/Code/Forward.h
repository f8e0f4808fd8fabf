//===- tenon/IR/Code/Forward.h - Handles of the IR's nodes ----------------===//

#ifndef TENON_IR_CODE_FORWARD_H
#define TENON_IR_CODE_FORWARD_H

#include <cstdint>
#include <memory>

namespace tenon::ir {

struct AccessSite;
struct Expr;
struct Function;
struct Name;
struct Stmt;
struct Unit;
struct Variable;

/// Nodes are immutable, so the output of a pass shares all unchanged nodes with its input.
using ExprRef = std::shared_ptr<const Expr>;
using FunctionRef = std::shared_ptr<const Function>;
using NameRef = std::shared_ptr<const Name>;
using StmtRef = std::shared_ptr<const Stmt>;
using VariableRef = std::shared_ptr<const Variable>;

/// The state number that means ERROR.
constexpr uint32_t ErrorTarget = ~uint32_t(0);

} // namespace tenon::ir

#endif // TENON_IR_CODE_FORWARD_H
