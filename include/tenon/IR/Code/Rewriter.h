//===- tenon/IR/Code/Rewriter.h - Rewriting the IR ------------------------===//

#ifndef TENON_IR_CODE_REWRITER_H
#define TENON_IR_CODE_REWRITER_H

#include "tenon/IR/Code/Stmt.h"

#include "llvm/ADT/DenseMap.h"
#include "llvm/ADT/STLFunctionalExtras.h"

namespace tenon::ir {

using ExprMapper = llvm::function_ref<ExprRef(const ExprRef &)>;

/// The base of passes. A pass overrides the virtual functions for its own nodes, and calls rewriteParts() for others.
class Rewriter {
public:
  virtual ~Rewriter() = default;

  /// Rewrites an expression. By default, only the statements nested in it, such as inlined bodies, are rewritten.
  virtual ExprRef rewriteExpr(const ExprRef &e) { return e->effects.has(Effects::HasCalls) ? rewriteParts(e) : e; }
  virtual StmtRef rewriteStmt(const StmtRef &s) { return rewriteParts(s); }
  void run(Unit &unit);

protected:
  virtual NameRef rewriteName(const NameRef &written);
  /// Rewrites the parts of a node. Returns the node itself if no part changes.
  ExprRef rewriteParts(const ExprRef &e);
  StmtRef rewriteParts(const StmtRef &s);

  bool isWithinStep = false; ///< True if the current node is part of an atomic step or of a condition.
};

using Bindings = llvm::DenseMap<const Variable *, ExprRef>;

/// Replaces variables by values. If an argument of an inlined call thereby becomes constant, that constant also
/// replaces the parameter in the inlined body. Takes linear time for each level of calls.
ExprRef substitute(const ExprRef &e, const Bindings &values);
StmtRef substitute(const StmtRef &s, const Bindings &values);
void substitute(Unit &unit, const Bindings &values);

/// Returns true if an argument is a constant that can replace its parameter throughout the function.
bool isConstantArgument(const Variable &parameter, const Expr &argument);

/// Returns a place such as `a[i].x[j]`, or a name, with `map` applied to each index from left to right. For a place,
/// `map` also gets the type of the indexed array.
ExprRef mapIndices(const ExprRef &place, llvm::function_ref<ExprRef(const ExprRef &index, DataType array)> map);
NameRef mapIndices(const NameRef &name, ExprMapper map);

} // namespace tenon::ir

#endif // TENON_IR_CODE_REWRITER_H
