//===- Order.h - Expressions that take steps ------------------------------===//
//
// A step has at most one access: a read or write of a shared variable, a call or a communication. This pass goes
// through the values of each statement from left to right. Each access adds a statement to the prelude, and leaves its
// value in a scratch variable. The last one needs none if the statement only computes, because it is a part of the
// statement's own step. Afterwards, expressions only compute. Lower cuts the prelude where a second access begins.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_IR_PASSES_ORDER_H
#define TENON_LIB_IR_PASSES_ORDER_H

#include "PassList.h"

#include "tenon/IR/Code/Rewriter.h"

namespace tenon::ir {

/// Where a statement stands.
struct Surroundings {
  bool isProvider = false; ///< Operations can change the variables of the component between its steps.
  bool isWithinStep = false;
  bool isPlainAccess = false;     ///< An Atomic around it is plain, so it gets no Read.
  bool followsAccess = false;     ///< Its step may have had an access before it.
  bool notesReads = false;        ///< It is a part of Rounds that do so.
  llvm::SMRange libraryCall = {}; ///< In a function of the library, this is the call that the user has written.
};

StmtRef orderStatement(const StmtRef &s, const Surroundings &around);

/// An expression that is computed within one step, with each of its calls as a Do, and without Let.
ExprRef settled(const ExprRef &e);

/// The Read that stands in front of these values within an atomic step. It is null if they read no shared variable.
StmtRef readOf(llvm::ArrayRef<ExprRef> values);

/// What a statement does beside computing its values.
enum class Use {
  Local,     ///< It only computes, and so shares its step with the last access.
  Access,    ///< It is one access.
  Accesses,  ///< It reads or receives a value, and writes that to a shared variable.
  Arguments, ///< It passes its values to a function.
  Call,      ///< It calls a function, and needs a value again during that call or after it.
};

/// What has to happen before one statement can use its values.
class Prelude {
public:
  /// `range` is what its steps show. The parts of expressions that never run are added to `unreached`.
  Prelude(llvm::SMRange range, llvm::ArrayRef<ExprRef> values, Use use, const Surroundings &around,
          std::vector<StmtRef> &unreached);

  /// Each of the values is passed here once, in order.
  ExprRef next(const ExprRef &value);
  /// The value that a place has now. Its indices have been computed.
  ExprRef load(const ExprRef &place, bool isLast = false);
  /// The statement for an Inlined or an Invoke, without its target. `evaluate` computes its values.
  Stmt callOf(const Expr &call, llvm::SMRange shown, ExprMapper evaluate);
  /// Such a statement as one step, if its function only computes.
  StmtRef finishCall(Stmt call) const;
  void add(const StmtRef &part) { parts.push_back(part); }
  void markAccess();
  /// If the value fails, it does so at this point, although it is used at a later one.
  void failNow(const ExprRef &value);
  /// It is null if nothing has to happen.
  StmtRef statement() const;

private:
  /// `isTail` says that the statement shares its step with the last access of `e`.
  ExprRef lower(const ExprRef &e, bool isTail);
  /// Computes one of several values, which are passed in order. `pending` counts those with accesses that are left.
  ExprRef lowerNext(const ExprRef &e, bool isTail, size_t &pending);
  ExprRef lowerLazily(const ExprRef &e, bool isTail);
  ExprRef lowerLet(const Expr &e, bool isTail);
  ExprRef lowerCall(const Expr &call, bool isTail);
  /// A binder whose values need statements (OrderLoops.cpp).
  ExprRef lowerAsLoop(const Expr &binder);
  /// An operand that is evaluated only if the condition has the value `when`. The condition may become a variable.
  ExprRef onlyIf(ExprRef &condition, bool when, const ExprRef &operand, bool isTail);
  bool hasWork(const Expr &e) const;
  ExprRef atOnce(const ExprRef &e) const { return substitute(settled(e), bound); }
  /// The value as it is at this point of the expression, for a use at a later one.
  ExprRef keep(const ExprRef &value);
  ExprRef newScratch(DataType type, llvm::SMRange where);

  llvm::SMRange range;
  Use use;
  Surroundings around;
  std::vector<StmtRef> &unreached;
  std::vector<StmtRef> parts;
  std::vector<ExprRef> scratches;
  Bindings bound;
  size_t pendingValues = 0, accesses = 0;
  unsigned unstable = 0; ///< Effects::ReadsOwn and ReadsShared, if such variables can change before the statement.
  /// Something can still happen between the operand at work and its use: the end of a step or, within one, a call.
  bool isSplit = false;
  bool marksAccesses = false; ///< There may be several accesses, so each has to be marked.
  bool isConditional = false; ///< The operand at work may be left out.
};

} // namespace tenon::ir

#endif // TENON_LIB_IR_PASSES_ORDER_H
