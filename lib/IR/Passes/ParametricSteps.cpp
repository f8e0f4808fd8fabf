//===- ParametricSteps.cpp - Atomic steps that loop over the threads ------===//
//
// A loop over N threads within an atomic step becomes quantifiers and aggregates if its iterations are independent.
// Otherwise the step is split into several steps under a mutex, and Lower blocks the other components while the mutex
// is held. If the original step would block, the split one gets stuck halfway, where no invariant is tested.
//
//===----------------------------------------------------------------------===//

#include "ParametricPassList.h"

using namespace llvm;

namespace tenon::ir {

/// Returns true if a loop's iteration count appears to grow with N. Lower rejects any such loop that this test misses.
static bool loopsOverThreads(const Stmt &s) {
  if (std::optional<CountedLoop> loop = asCountedLoopBlock(s))
    return !loop->low->bounds || !loop->high->bounds;
  if (!s.isLoop())
    return false;
  if (!s.test().value()->constant)
    return dependsOnSymbols(*s.test().value());
  return s.type == DataType() &&
         contains(s, [](const Stmt &part) { return part.kind == Kind::Test && dependsOnSymbols(*part.value()); });
}

namespace {

/// Splits an atomic step into several. Each maximal part that contains no loop up to N becomes one step.
class StepSplitter final : public CallRewriter {
public:
  StmtRef rewriteStmt(const StmtRef &s) override {
    if (s->kind == Kind::Declare && s->operands.empty()) {
      const Variable &variable = *s->target->variable;
      isSplitSound &=
          variable.declaringFunction.empty() ||
          variable.initial; // A function's uninitialized local would become state, and keep its value between calls.
      return simpleStmt(Kind::Declare, s->range, s->target, literalNearestZero(variable.type));
    }
    // Do not wrap a declaration in an atomic step, since its variable would become a temporary, and later steps need
    // it.
    bool declares = any_of(flattenBlocks(s), [](const StmtRef &item) { return item->kind == Kind::Declare; });
    if (s->kind == Kind::Test || s->kind == Kind::Case || declares || flattenBlocks(s).empty() ||
        containsInCallees(*s, loopsOverThreads)) {
      isSplitSound &= !s->isFairnessMark() && none_of(s->children, storesTemporary);
      return rewriteParts(s->isAtomic() ? block(s->range, s->children) : s);
    }
    return atomic(s->range, {s});
  }

  bool isSplitSound = true;

private:
  static bool storesTemporary(const StmtRef &s) {
    return any_of(flattenBlocks(s), [](const StmtRef &item) {
      return item->kind != Kind::Switch && item->target && rootVariableOf(*item->target) &&
             rootVariableOf(*item->target)->storage == Storage::Temporary;
    });
  }
};

class ParametricStepLowering final : public CallRewriter {
public:
  ParametricStepLowering(const Unit &unit, ParametricContext &open) : unit(unit), systemContext(open) {}

  StmtRef rewriteStmt(const StmtRef &s) override {
    StmtRef result = rewriteParts(s);
    if (std::optional<CountedLoop> loop =
            isWithinStep && loopsOverThreads(*result) ? asCountedLoopBlock(*result) : std::nullopt)
      if (StmtRef closed = vectorizeLoop(*loop, result->children.back()->range)) {
        std::vector<StmtRef> parts = result->children;
        parts.back() = atomic(closed->range, {closed});
        return withChildren(result, std::move(parts));
      }
    if (s->kind == Kind::Prelude && containsInCallees(*result, loopsOverThreads))
      reportDependentIterations(*s);
    return !isWithinStep && s->isAtomic() && containsInCallees(*result, loopsOverThreads) ? splitUnderLock(s, result)
                                                                                          : result;
  }

private:
  void reportDependentIterations(const Stmt &step) const {
    systemContext.reportUnsupported(step.range, "this step loops over the threads in rounds that depend on each other");
  }

  StmtRef splitUnderLock(const StmtRef &written, const StmtRef &step) {
    StepSplitter splitter;
    StmtRef pieces = splitter.rewriteStmt(step);
    if (!splitter.isSplitSound || is_contained(unit.operations, written))
      reportDependentIterations(*step);
    if (!systemContext.splitStepLock) {
      std::shared_ptr<Variable> lock = newVariable("_isWithinStep", DataType::boolean(), Storage::Shared, step->range);
      lock->initial = boolLiteral(false)->constant;
      lock->isLoopCursor = true;
      systemContext.splitStepLock = lock;
    }
    return make({Kind::Synchronized, step->range, {pieces}, {}, variableExpr(systemContext.splitStepLock)});
  }

  const Unit &unit;
  ParametricContext &systemContext;
};

} // namespace

void lowerParametricSteps(Unit &unit, ParametricContext &open) {
  ParametricStepLowering(unit, open).run(unit);
}

} // namespace tenon::ir
