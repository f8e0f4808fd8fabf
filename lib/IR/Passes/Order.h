//===- Order.h - Expressions that take steps ------------------------------===//
//
// An atomic step has at most one *access*: a read or write of a shared variable, a call or a communication. This pass
// visits the expressions of each statement from left to right. It moves each access into the *prelude*, code that runs
// before the statement and leaves the value in a scratch variable. If the statement makes no access itself, its last
// access stays in place and shares its step. Lower later ends a step wherever a second access begins in the prelude.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_IR_PASSES_ORDER_H
#define TENON_LIB_IR_PASSES_ORDER_H

#include "PassList.h"

#include "tenon/IR/Code/Rewriter.h"

namespace tenon::ir {

/// What the `order` pass knows about the code around a statement.
struct StatementContext {
  bool offersOperations = false; ///< True if operations can change the component's variables between its steps.
  bool isWithinStep = false;
  bool isInNonAtomicAccess =
      false; ///< True inside an Atomic with Stmt::wrapsNonAtomicAccess, which gets no ReadMarker.
  bool followsAccess =
      false; ///< True if the current step may already contain a shared read or write, a call or a communication.
  bool waitsForChange = false;    ///< True inside a RetryLoop that retries only after a value that it read has changed.
  llvm::SMRange libraryCall = {}; ///< Inside a library function, the call that the user wrote.
};

StmtRef orderStatement(const StmtRef &s, const StatementContext &around);

/// Rewrites an expression that is evaluated within one atomic step: each call becomes an Op::Do, and each Let is
/// substituted.
ExprRef withCallsAsDo(const ExprRef &e);

/// Returns the ReadMarker that precedes the evaluation of `values` in an atomic step, or null if they read no shared
/// variable.
StmtRef readMarkerFor(llvm::ArrayRef<ExprRef> values);

/// What a statement does with the values of its expressions. An *access* is a use of a shared variable, a call or a
/// communication.
enum class ValueUse {
  NoAccess,          ///< The statement makes no access, and so shares its step with the last access in its expressions.
  OneAccess,         ///< The statement itself is one access, such as a write to a shared variable or a send.
  ReadThenWrite,     ///< The statement reads or receives a value, and then writes it to a shared variable.
  PassedAsArguments, ///< The statement passes its values to a function as arguments.
  NeededAcrossCall,  ///< The statement calls a function, and needs one of its values again during or after that call.
};

/// Builds the *prelude* of a statement: the code that first performs the shared reads and calls in its expressions.
class PreludeBuilder {
public:
  /// `range` is the source text that a trace shows for the prelude's steps. `values` are the statement's expressions.
  /// The code of subexpressions that never run is appended to `unreached`.
  PreludeBuilder(llvm::SMRange range, llvm::ArrayRef<ExprRef> values, ValueUse use, const StatementContext &around,
                 std::vector<StmtRef> &unreached);

  /// Lowers the next of the expressions that the constructor was given. Each must be passed exactly once, in order.
  ExprRef lowerNextValue(const ExprRef &value);
  /// Returns the current value of a place whose indices have been computed.
  ExprRef load(const ExprRef &place, bool isLast = false);
  /// Returns the Call or Invoke statement for a call expression, without a target. `evaluate` lowers its arguments and
  /// indices.
  Stmt buildCall(const Expr &call, llvm::SMRange shown, ExprMapper evaluate);
  /// Completes a statement from buildCall(), and wraps it in an atomic step if its function has Form::WithinOneStep.
  StmtRef finishCall(Stmt call) const;
  void addStatement(const StmtRef &part) { statements.push_back(part); }
  void addAccessMarker();
  /// Adds a statement that evaluates `value` now, so that an error in it occurs here and not at its later use.
  void checkForFailureNow(const ExprRef &value);
  /// Returns the prelude, or null if it is empty.
  StmtRef buildPrelude() const;

private:
  /// Lowers an expression. `isTail` is true if the last shared read or call in `e` happens in the statement's own step.
  ExprRef lower(const ExprRef &e, bool isTail);
  /// Lowers one of several operands, which are passed in order. `pending` counts the remaining ones with shared reads
  /// or calls.
  ExprRef lowerNextOperand(const ExprRef &e, bool isTail, size_t &pending);
  ExprRef lowerShortCircuit(const ExprRef &e, bool isTail);
  ExprRef lowerLet(const Expr &e, bool isTail);
  ExprRef lowerCall(const Expr &call, bool isTail);
  /// Lowers a quantifier or aggregate whose body has side effects or takes steps to a loop (OrderLoops.cpp).
  ExprRef lowerAsLoop(const Expr &binder);
  /// Lowers an operand that is evaluated only if `condition` equals `when`. May replace `condition` by a variable that
  /// saves it.
  ExprRef lowerConditionalOperand(ExprRef &condition, bool when, const ExprRef &operand, bool isTail);
  bool needsPrelude(const Expr &e) const;
  ExprRef lowerWithinStep(const ExprRef &e) const { return substitute(withCallsAsDo(e), boundValues); }
  /// Returns an expression for the current value of `value`. Copies it to a new variable if it may change before its
  /// use.
  ExprRef saveValue(const ExprRef &value);
  ExprRef newScratch(DataType type, llvm::SMRange where);

  llvm::SMRange range;
  ValueUse valueUse;
  StatementContext context;
  std::vector<StmtRef> &unreachableCode;
  std::vector<StmtRef> statements;
  std::vector<ExprRef> scratchVariables;
  Bindings boundValues;
  size_t pendingValueCount = 0, accessCount = 0;
  /// The kinds of variables that can change between the prelude and its statement, as a mask of
  /// Effects::ReadsOwnVariable and Effects::ReadsShared.
  unsigned changeableVariableKinds = 0;
  /// True if a step boundary or a call can come between evaluating the current operand and using it.
  bool mayBeInterrupted = false;
  bool needsAccessMarkers =
      false; ///< True if the step may get several shared accesses or calls, so that each needs an AccessMarker.
  bool mayBeShortCircuited = false; ///< True if short-circuit evaluation may skip the current operand.
};

} // namespace tenon::ir

#endif // TENON_LIB_IR_PASSES_ORDER_H
