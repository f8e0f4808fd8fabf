//===- tenon/IR/Code/Build.h - Building IR nodes --------------------------===//
//
// The operands must have the right types. Unless noted otherwise, these functions do not fold constants, so that the IR
// keeps everything that the source has.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_IR_CODE_BUILD_H
#define TENON_IR_CODE_BUILD_H

#include "tenon/IR/Code/Stmt.h"

#include "llvm/ADT/STLFunctionalExtras.h"

namespace tenon::ir {

/// Creates a node and computes its attributes. Null children of a statement are dropped.
ExprRef make(Expr e);
StmtRef make(Stmt s);
FunctionRef make(Function function);

/// Creates a variable. With Storage::Scratch, its initial value is the value of its type nearest to zero.
std::shared_ptr<Variable> newVariable(llvm::StringRef name, DataType type, Storage storage, llvm::SMRange range = {});

ExprRef literal(DataType type, std::vector<Rational> value, llvm::SMRange range = {});
ExprRef number(const llvm::DynamicAPInt &value, llvm::SMRange range = {});
ExprRef number(int64_t value);
ExprRef boolLiteral(bool value, llvm::SMRange range = {});
ExprRef literalNearestZero(DataType type);
ExprRef variableExpr(const VariableRef &variable, llvm::SMRange range = {});
/// Returns a reference to a new variable that lives for one atomic step.
ExprRef newTemporaryExpr(llvm::StringRef name, DataType type, llvm::SMRange range);
/// Returns a reference to a new state variable that holds a value between the steps of one statement.
ExprRef newScratchExpr(DataType type, llvm::SMRange range);
ExprRef elementOf(const ExprRef &array, const ExprRef &index);
ExprRef memberOf(const ExprRef &record, uint32_t field);
/// Returns the field or the element of `whole` that has the number `part`.
ExprRef partOf(const ExprRef &whole, uint32_t part);
/// Returns a binary operation. Its type is bool for a comparison, and otherwise the type of `a`.
ExprRef binary(Op op, const ExprRef &a, const ExprRef &b, llvm::SMRange range = {});
ExprRef let(const VariableRef &variable, const ExprRef &value, const ExprRef &body);
ExprRef failingExpr(DataType type, llvm::StringRef why = {});
/// Returns the expression with another source range.
ExprRef withSourceRange(const ExprRef &e, llvm::SMRange range);
ExprRef withOperands(const ExprRef &e, std::vector<ExprRef> operands);
/// Converts a scalar other than a real to an int.
ExprRef ordinalOf(const ExprRef &scalar);
/// Converts a value to another type, or returns null if the language has no such conversion. An int converts to a real,
/// and a literal to bits if it fits. Values convert to and from their option types, and containers to other capacities
/// and ranges.
ExprRef converted(const ExprRef &e, DataType type);
/// Negates a condition. A comparison of scalars is inverted, so `a < b` becomes `a >= b`.
ExprRef negation(const ExprRef &condition);

// The following functions fold constants.

ExprRef foldIfConstant(const ExprRef &e);
ExprRef bothOf(const ExprRef &a, const ExprRef &b);
ExprRef eitherOf(const ExprRef &a, const ExprRef &b);
ExprRef conditionalOf(const ExprRef &condition, const ExprRef &a, const ExprRef &b);
/// Returns an expression with the value of `value` that first evaluates `earlier`, and so fails if `earlier` does.
ExprRef afterEvaluating(const ExprRef &earlier, const ExprRef &value);
/// Returns the condition that an int lies within a range.
ExprRef isWithin(const ExprRef &value, DataType range);

/// Combines one or more parts into a balanced tree.
ExprRef joinAsBalancedTree(llvm::ArrayRef<ExprRef> parts,
                           llvm::function_ref<ExprRef(const ExprRef &, const ExprRef &)> join);
/// Returns the value of a quantifier or aggregate over an empty domain, such as true for Forall.
ExprRef neutralValueOf(Op binder, DataType type = {});
/// Returns true if `instance`, the body of a quantifier for one value, is a constant that decides the quantifier, as
/// false does for Forall.
bool shortCircuits(Op binder, const Expr &instance);
/// Returns an unrolled quantifier or aggregate, given its body for each value: for Forall, the conjunction of
/// `instances`.
ExprRef joinUnrolledBinder(Op binder, llvm::ArrayRef<ExprRef> instances, llvm::SMRange range, DataType type = {});

StmtRef compoundStmt(Stmt::Kind kind, llvm::SMRange range, std::vector<StmtRef> children = {});
StmtRef block(llvm::SMRange range, std::vector<StmtRef> children = {});
StmtRef atomic(llvm::SMRange range, std::vector<StmtRef> children, llvm::StringRef remark = {});
/// Returns a statement with a target and an operand, either of which may be null.
StmtRef simpleStmt(Stmt::Kind kind, llvm::SMRange range, const ExprRef &target, const ExprRef &value = nullptr);
StmtRef assign(const ExprRef &target, const ExprRef &value, llvm::SMRange range);
StmtRef assume(const ExprRef &condition);
StmtRef ifElse(llvm::SMRange range, const ExprRef &condition, const StmtRef &whenTrue, const StmtRef &whenFalse);
/// Returns code that runs `head` and then `body`, where `head` is part of the first atomic step of `body`. The code
/// that follows cannot join the last step of `body`.
StmtRef withHeadInFirstStep(llvm::SMRange range, const StmtRef &head, const StmtRef &body, bool isWithinStep);
StmtRef withChildren(const StmtRef &s, std::vector<StmtRef> children);

} // namespace tenon::ir

#endif // TENON_IR_CODE_BUILD_H
