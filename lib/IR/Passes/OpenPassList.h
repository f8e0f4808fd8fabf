//===- OpenPassList.h - The single passes for an open constant ------------===//

#ifndef TENON_LIB_IR_PASSES_OPENPASSLIST_H
#define TENON_LIB_IR_PASSES_OPENPASSLIST_H

#include "PassList.h"

#include "tenon/IR/Code/Containers.h"
#include "tenon/IR/Code/Rewriter.h"
#include "tenon/IR/Code/Walk.h"
#include "tenon/IR/Passes/Builtins.h"
#include "tenon/IR/Passes/OpenPasses.h"

#include <map>

namespace tenon::ir {

// Each has a file of its own, which says what it does.
void checkOpenUses(const Unit &unit, OpenContext &open, const OpenUnit &own);
void lowerOpenThreads(Unit &unit, OpenContext &open, OpenUnit &own);
void lowerOpenSteps(Unit &unit, OpenContext &open);
void lowerOpenReads(Unit &unit, OpenContext &open);
void lowerOpenNames(Unit &unit, LabelTable &labels, OpenContext &open, const OpenUnit &own);
void checkOpenContainers(const Unit &unit, OpenContext &open);

/// Whether the count of threads gets past a statement at each size (OpenPassable.cpp).
bool isPassable(const Stmt &s);
/// The Spawn or Join that a built-in call consists of, or null (OpenThreads.cpp).
const Stmt *builtinOf(const Expr &e, Kind kind);

// OpenNames.cpp
/// Fills OpenUnit::indexRanges.
void noteIndexRanges(const Unit &unit, OpenUnit &own);
/// The open range whose values a `choose` is copied for in the model.
std::optional<DataType> openRangeOfChoice(const Stmt &choice);
/// Whether a value has the same bounds here and at each size.
bool hasSameBounds(const Expr &e, const OpenUnit &own);

/// A loop that runs its body for each value from `low` to `high`, provided that the body leaves these bounds alone.
struct CountedLoop {
  VariableRef counter;
  ExprRef low, high;
  bool ascends = true;
  StmtRef body = {}; ///< It does not change the counter.
};

/// `startOf` gives the value that a variable has before the loop, or null.
std::optional<CountedLoop> asCountedLoop(const Stmt &loop, llvm::function_ref<ExprRef(const Variable &)> startOf);
/// The loop at the end of a block that declares its counter, and perhaps its last value.
std::optional<CountedLoop> loopWithOwnCounter(const Stmt &s);
/// The loop that declares an int `counter`, and counts it up. It evaluates its bounds once.
StmtRef countingLoop(const VariableRef &counter, const Expr &span, const StmtRef &body, llvm::SMRange range);
/// What a loop within a step does, without a loop. It is null unless the rounds are independent (OpenRounds.cpp).
StmtRef withoutRounds(const CountedLoop &loop, llvm::SMRange range);

/// The variables that a statement or its functions may change.
std::vector<VariableRef> changedBy(const Stmt &s);
/// Whether a statement or one of its functions has such a statement.
bool reaches(const Stmt &s, llvm::function_ref<bool(const Stmt &)> isSought);
/// The statements of nested blocks in one row.
std::vector<StmtRef> itemsOf(const StmtRef &s);
ExprRef callOf(Function function, std::vector<ExprRef> arguments);
/// A local variable that people are not shown.
VariableRef newHelper(llvm::StringRef name, DataType type, llvm::SMRange range);

/// A rewriter for code before the pass `inline`, which also rewrites the functions.
class CallRewriter : public Rewriter {
public:
  ExprRef expression(const ExprRef &e) override;

private:
  std::map<std::pair<FunctionRef, bool>, FunctionRef> functions;
};

} // namespace tenon::ir

#endif // TENON_LIB_IR_PASSES_OPENPASSLIST_H
