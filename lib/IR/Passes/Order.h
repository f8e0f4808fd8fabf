//===- Order.h - Expressions that take steps ------------------------------===//
//
// A step has at most one *access*: a read or write of a shared variable, a call or a communication. This pass visits
// the values of each statement from left to right. Each access adds a statement to the *prelude*, which runs first and
// leaves the value in a scratch variable. The last access needs none if the statement only computes, because it joins
// the statement's own step. Afterwards, expressions only compute. Lower cuts the prelude where a second access begins.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_IR_PASSES_ORDER_H
#define TENON_LIB_IR_PASSES_ORDER_H

#include "PassList.h"

#include "tenon/IR/Code/Rewriter.h"

namespace tenon::ir {

/// The context of a statement.
struct StatementContext {
  bool offersOperations = false; ///< True if operations can change the component's variables between its steps.
  bool isWithinStep = false;
  bool isPlainAccess = false;     ///< True inside an Atomic that is Stmt::isPlain, which gets no Read.
  bool followsAccess = false;     ///< True if the current step may already have had an access.
  bool waitsForChange = false;    ///< True inside Rounds with Stmt::waitsForChange.
  llvm::SMRange libraryCall = {}; ///< Inside a library function, the call that the user wrote.
};

StmtRef orderStatement(const StmtRef &s, const StatementContext &around);

/// Rewrites an expression that is computed within one step: each call becomes a Do, and each Let is eliminated.
ExprRef withCallsAsDo(const ExprRef &e);

/// Returns the Read that precedes these values in an atomic step, or null if they read no shared variable.
StmtRef readMarkerFor(llvm::ArrayRef<ExprRef> values);

/// What a statement does apart from computing its values.
enum class Use {
  Local,     ///< Only computes, and so shares its step with the last access.
  Access,    ///< Is one access.
  Accesses,  ///< Reads or receives a value, and writes it to a shared variable.
  Arguments, ///< Passes its values to a function.
  Call,      ///< Calls a function, and needs a value again during or after that call.
};

/// Builds the statements that must run before one statement can use its values.
class Prelude {
public:
  /// `range` is the source text that its steps show. Subexpressions that never run are added to `unreached`.
  Prelude(llvm::SMRange range, llvm::ArrayRef<ExprRef> values, Use use, const StatementContext &around,
          std::vector<StmtRef> &unreached);

  /// Lowers the next value. Each of the values must be passed once, in order.
  ExprRef next(const ExprRef &value);
  /// Returns the current value of a place whose indices have been computed.
  ExprRef load(const ExprRef &place, bool isLast = false);
  /// Returns the statement for an Inlined or an Invoke, without its target. `evaluate` computes its values.
  Stmt callOf(const Expr &call, llvm::SMRange shown, ExprMapper evaluate);
  /// Returns a statement from callOf(), made into one step if its function only computes.
  StmtRef finishCall(Stmt call) const;
  void add(const StmtRef &part) { parts.push_back(part); }
  void addAccessMarker();
  /// Makes a failure of the value happen at this point, although the value is used later.
  void failNow(const ExprRef &value);
  /// Returns the prelude, or null if it is empty.
  StmtRef statement() const;

private:
  /// Lowers an expression. `isTail` is true if the statement shares its step with the last access of `e`.
  ExprRef lower(const ExprRef &e, bool isTail);
  /// Lowers one of several values, which are passed in order. `pending` counts the remaining ones with accesses.
  ExprRef lowerNext(const ExprRef &e, bool isTail, size_t &pending);
  ExprRef lowerShortCircuit(const ExprRef &e, bool isTail);
  ExprRef lowerLet(const Expr &e, bool isTail);
  ExprRef lowerCall(const Expr &call, bool isTail);
  /// Lowers a binder whose instances need statements (OrderLoops.cpp).
  ExprRef lowerAsLoop(const Expr &binder);
  /// Lowers an operand that is evaluated only if the condition equals `when`. The condition may become a variable.
  ExprRef lowerIf(ExprRef &condition, bool when, const ExprRef &operand, bool isTail);
  bool needsPrelude(const Expr &e) const;
  ExprRef lowerWithinStep(const ExprRef &e) const { return substitute(withCallsAsDo(e), bound); }
  /// Saves a value at this point of the expression, for later use.
  ExprRef saveValue(const ExprRef &value);
  ExprRef newScratch(DataType type, llvm::SMRange where);

  llvm::SMRange range;
  Use use;
  StatementContext around;
  std::vector<StmtRef> &unreached;
  std::vector<StmtRef> parts;
  std::vector<ExprRef> scratches;
  Bindings bound;
  size_t pendingValues = 0, accesses = 0;
  /// The kinds of variables that can change before the statement runs, as Effects::ReadsOwn and ReadsShared.
  unsigned unstableReads = 0;
  /// True if a step boundary or a call can come between evaluating the current operand and using it.
  bool mayBeInterrupted = false;
  bool marksAccesses = false; ///< True if there may be several accesses, so each must be marked.
  bool isConditional = false; ///< True if the current operand may be skipped.
};

} // namespace tenon::ir

#endif // TENON_LIB_IR_PASSES_ORDER_H
