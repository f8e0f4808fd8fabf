//===- ParametricPassList.h - The individual passes for a symbolic N ------===//

#ifndef TENON_LIB_IR_PASSES_PARAMETRICPASSLIST_H
#define TENON_LIB_IR_PASSES_PARAMETRICPASSLIST_H

#include "PassList.h"

#include "tenon/IR/Code/Containers.h"
#include "tenon/IR/Code/Rewriter.h"
#include "tenon/IR/Code/Walk.h"
#include "tenon/IR/Passes/Builtins.h"
#include "tenon/IR/Passes/ParametricPasses.h"

#include <map>

namespace tenon::ir {

// Each pass is explained in its own source file.
void checkParametricUses(const Unit &unit, ParametricContext &open, const ParametricUnit &own);
void lowerParametricThreads(Unit &unit, ParametricContext &open, ParametricUnit &own);
void lowerParametricSteps(Unit &unit, ParametricContext &open);
void lowerParametricReads(Unit &unit, ParametricContext &open);
void lowerParametricNames(Unit &unit, LabelTable &labels, ParametricContext &open, const ParametricUnit &own);
void checkParametricContainers(const Unit &unit, ParametricContext &open);

/// Returns true if, for every N, the analysis that counts threads (ThreadPlan.cpp) considers the code after `s`
/// reachable (ParametricAlwaysPassed.cpp).
bool mayCompleteForEveryN(const Stmt &s);
/// If `e` calls a built-in function whose body is one statement of this kind (Spawn or Join), returns that statement.
/// Otherwise returns null (ParametricThreads.cpp).
const Stmt *builtinStatementOf(const Expr &e, Kind kind);

// ParametricNames.cpp
/// Fills ParametricUnit::indexRanges.
void collectIndexRanges(const Unit &unit, ParametricUnit &own);
/// If a `choose` ranges over values that depend on N and is unrolled for a concrete N, returns their range.
std::optional<DataType> parametricRangeOfChoice(const Stmt &choice);
/// Returns true if an expression has the same Expr::bounds for a symbolic N as for every concrete N.
bool hasSameBoundsForEveryN(const Expr &e, const ParametricUnit &own);

/// A loop that runs its body for each value from `low` to `high`, provided that the body does not change these bounds.
struct CountedLoop {
  VariableRef counter;
  ExprRef low, high;
  bool ascends = true;
  StmtRef body = {}; ///< The loop's body without the increment. It does not change the counter.
};

/// Recognizes a counted loop. `startOf` returns the value that a variable has before the loop, or null.
std::optional<CountedLoop> asCountedLoop(const Stmt &loop, llvm::function_ref<ExprRef(const Variable &)> startOf);
/// Recognizes a block that declares a counter, perhaps also the counter's last value, and ends with a counted loop over
/// it.
std::optional<CountedLoop> asCountedLoopBlock(const Stmt &s);
/// Builds a loop that declares an int `counter` and counts it up over a Span, whose bounds are evaluated once.
StmtRef buildCountedLoop(const VariableRef &counter, const Expr &span, const StmtRef &body, llvm::SMRange range);
/// Returns a loop-free equivalent of a loop within a step, or null if its iterations are dependent
/// (ParametricVectorizer.cpp).
StmtRef vectorizeLoop(const CountedLoop &loop, llvm::SMRange range);

/// Returns the variables that a statement or its callees may change.
std::vector<VariableRef> variablesChangedBy(const Stmt &s);
/// Returns true if a statement or one of its callees contains a statement that satisfies `isSought`.
bool containsInCallees(const Stmt &s, llvm::function_ref<bool(const Stmt &)> isSought);
/// Flattens nested blocks into one list of statements.
std::vector<StmtRef> flattenBlocks(const StmtRef &s);
ExprRef buildCallOf(Function function, std::vector<ExprRef> arguments);
/// Creates a local variable that is not user-visible.
VariableRef newHiddenLocal(llvm::StringRef name, DataType type, llvm::SMRange range);

/// A rewriter for code before the `inline` pass, which also rewrites the called functions.
class CallRewriter : public Rewriter {
public:
  ExprRef rewriteExpr(const ExprRef &e) override;

private:
  std::map<std::pair<FunctionRef, bool>, FunctionRef> rewrittenFunctions;
};

} // namespace tenon::ir

#endif // TENON_LIB_IR_PASSES_PARAMETRICPASSLIST_H
