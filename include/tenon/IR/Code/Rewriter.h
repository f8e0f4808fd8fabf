//===- tenon/IR/Code/Rewriter.h - Making new code from old ----------------===//

#ifndef TENON_IR_CODE_REWRITER_H
#define TENON_IR_CODE_REWRITER_H

#include "tenon/IR/Code/Stmt.h"

#include "llvm/ADT/DenseMap.h"
#include "llvm/ADT/STLFunctionalExtras.h"

namespace tenon::ir {

using ExprMapper = llvm::function_ref<ExprRef(const ExprRef &)>;

/// A pass overrides the virtual functions for its own nodes, and leaves the others to rewriteParts().
class Rewriter {
public:
  virtual ~Rewriter() = default;

  /// By default, it only looks for statements within the expression.
  virtual ExprRef expression(const ExprRef &e) { return e->effects.has(Effects::Calls) ? rewriteParts(e) : e; }
  virtual StmtRef statement(const StmtRef &s) { return rewriteParts(s); }
  void run(Unit &unit);

protected:
  virtual NameRef name(const NameRef &written);
  /// These return the node itself if no part changes.
  ExprRef rewriteParts(const ExprRef &e);
  StmtRef rewriteParts(const StmtRef &s);

  bool isWithinStep = false; ///< The node at work is a part of one atomic step, or of a condition.
};

using Bindings = llvm::DenseMap<const Variable *, ExprRef>;

/// Puts values in the place of variables. Where that makes an argument constant, it goes on into the function. It takes
/// linear time for each level of calls.
ExprRef substitute(const ExprRef &e, const Bindings &values);
StmtRef substitute(const StmtRef &s, const Bindings &values);
void substitute(Unit &unit, const Bindings &values);

/// Whether an argument is a constant that stands for its parameter throughout the function.
bool isConstantArgument(const Variable &parameter, const Expr &argument);

/// The same place or name with other indices, which are mapped in order. For a place, `map` also gets the array.
ExprRef mapIndices(const ExprRef &place, llvm::function_ref<ExprRef(const ExprRef &index, DataType array)> map);
NameRef mapIndices(const NameRef &name, ExprMapper map);

} // namespace tenon::ir

#endif // TENON_IR_CODE_REWRITER_H
