//===- tenon/IR/Code/Build.h - Making nodes -------------------------------===//
//
// The operands must have the right types. These functions leave constants where they are unless they say otherwise, so
// that the IR has all that the source has.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_IR_CODE_BUILD_H
#define TENON_IR_CODE_BUILD_H

#include "tenon/IR/Code/Stmt.h"

#include "llvm/ADT/STLFunctionalExtras.h"

namespace tenon::ir {

/// These compute the attributes. Null children of a statement are left out.
ExprRef make(Expr e);
StmtRef make(Stmt s);
FunctionRef make(Function function);

/// A Scratch variable starts with the value nearest to zero.
std::shared_ptr<Variable> newVariable(llvm::StringRef name, DataType type, Storage storage, llvm::SMRange range = {});

ExprRef literal(DataType type, std::vector<Rational> value, llvm::SMRange range = {});
ExprRef number(const llvm::DynamicAPInt &value, llvm::SMRange range = {});
ExprRef number(int64_t value);
ExprRef truth(bool value, llvm::SMRange range = {});
ExprRef leastOf(DataType type);
ExprRef use(const VariableRef &variable, llvm::SMRange range = {});
/// A new variable that lasts for one step.
ExprRef temporary(llvm::StringRef name, DataType type, llvm::SMRange range);
/// A new variable that lasts for one statement.
ExprRef scratch(DataType type, llvm::SMRange range);
ExprRef elementOf(const ExprRef &array, const ExprRef &index);
ExprRef memberOf(const ExprRef &record, uint32_t field);
/// A field or an element.
ExprRef partOf(const ExprRef &whole, uint32_t part);
/// An operator whose result is a bool if it compares, and otherwise has the type of `a`.
ExprRef binary(Op op, const ExprRef &a, const ExprRef &b, llvm::SMRange range = {});
ExprRef let(const VariableRef &variable, const ExprRef &value, const ExprRef &body);
ExprRef failure(DataType type, llvm::StringRef why = {});
ExprRef placed(const ExprRef &e, llvm::SMRange range);
ExprRef withOperands(const ExprRef &e, std::vector<ExprRef> operands);
/// A scalar other than a real as an int.
ExprRef ordinalOf(const ExprRef &scalar);
/// The value with another type, or null if the language does not convert it so. An int becomes a real, and numbers
/// that are written out become bits if they fit. A value and its option become each other, and containers change their
/// capacities and ranges.
ExprRef converted(const ExprRef &e, DataType type);
/// It turns a comparison of scalars around.
ExprRef negation(const ExprRef &condition);

// The following leave out what constants decide.

ExprRef folded(const ExprRef &e);
ExprRef bothOf(const ExprRef &a, const ExprRef &b);
ExprRef eitherOf(const ExprRef &a, const ExprRef &b);
ExprRef choiceOf(const ExprRef &condition, const ExprRef &a, const ExprRef &b);
ExprRef after(const ExprRef &earlier, const ExprRef &value);
/// The condition that an int lies within a range.
ExprRef isWithin(const ExprRef &value, DataType range);

/// Joins one or more parts as a balanced tree.
ExprRef joinAll(llvm::ArrayRef<ExprRef> parts, llvm::function_ref<ExprRef(const ExprRef &, const ExprRef &)> join);
/// What a binder gives without any value.
ExprRef neutralOf(Op binder, DataType type = {});
/// Whether an instance of a binder makes those behind it needless.
bool decides(Op binder, const Expr &instance);
/// What a binder gives for these instances.
ExprRef joinInstances(Op binder, llvm::ArrayRef<ExprRef> instances, llvm::SMRange range, DataType type = {});

StmtRef compound(Stmt::Kind kind, llvm::SMRange range, std::vector<StmtRef> children = {});
StmtRef block(llvm::SMRange range, std::vector<StmtRef> children = {});
StmtRef atomic(llvm::SMRange range, std::vector<StmtRef> children, llvm::StringRef remark = {});
/// A statement with a target and an operand, either of which may be null.
StmtRef simple(Stmt::Kind kind, llvm::SMRange range, const ExprRef &target, const ExprRef &value = nullptr);
StmtRef assign(const ExprRef &target, const ExprRef &value, llvm::SMRange range);
StmtRef assume(const ExprRef &condition);
StmtRef ifElse(llvm::SMRange range, const ExprRef &condition, const StmtRef &whenTrue, const StmtRef &whenFalse);
/// The statement `body`, whose first step begins with all of `head`. Its last step ends with it.
StmtRef withHead(llvm::SMRange range, const StmtRef &head, const StmtRef &body, bool isWithinStep);
StmtRef withChildren(const StmtRef &s, std::vector<StmtRef> children);

} // namespace tenon::ir

#endif // TENON_IR_CODE_BUILD_H
