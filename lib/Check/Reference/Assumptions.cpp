//===- Assumptions.cpp - How an `assume` waits ----------------------------===//
//
// Quoted sentences in this file are rules of the language. Some are more detailed than docs/semantics.md.
//
// Evaluating the condition of `assume(e)` can take several steps. The first step is not taken if it would find e false.
// If a later step would find e false, the first of these rules that fits applies:
// 1. If e has no side effects, the thread waits. It may also test all of e again in one step.
// 2. If each operand of `&&` has at most one shared read or call, as in `x > 0 && tryLock()`, the thread waits there.
// 3. If a second attempt would take the same path, as in `x < get()`, the thread starts over once a value that it has
//    read changes. That repeats all calls, with their effects.
// 4. Otherwise the thread spins like `while (!e) ;`, and Tenon prints a remark.
//
//===----------------------------------------------------------------------===//

#include "Machine.h"

using namespace llvm;

namespace tenon::reference {

namespace {
/// The phases of an `assume`. WaitsInPlace, TriesAgain and RecordsReads all evaluate the condition. If it is false,
/// they block, start over, or go to AwaitsChange, respectively.
enum AssumePhase : uint32_t { NotBegun, WaitsInPlace, TriesAgain, RecordsReads, AwaitsChange };
} // namespace

/// Whether some operand of the condition's outermost `&&` makes several shared reads or calls. An `assume` then
/// cannot simply wait at the last of them, because the earlier values may be stale.
bool Machine::hasMultiAccessConjunct(const ast::Expr &condition) const {
  if (const auto *paren = dyn_cast<ast::ParenExpr>(&condition))
    return hasMultiAccessConjunct(*paren->inner);
  if (const auto *both = dyn_cast<ast::BinaryExpr>(&condition); both && both->op == ast::BinaryOperator::And)
    return hasMultiAccessConjunct(*both->lhs) || hasMultiAccessConjunct(*both->rhs);
  return effectsOf(condition).accessCount > 1;
}

/// Runs `assume(e);`, which "waits until e holds". "Its first step is not taken if it would find the condition false."
void Machine::runAssume(Frame &frame, const ast::Expr &condition) {
  if (frame.phase == AwaitsChange)
    return awaitChangeOfRecordedRead(frame);
  if (frame.values.empty()) {
    if (!tryBeginStep())
      return;
    outermostAssumeDepth = std::min(outermostAssumeDepth, thread.frames.size());
    Effects effects = isInsideLargerStep() || ignoresValues ? Effects() : effectsOf(condition);
    bool mayVary =
        effects.mayBeNondeterministic ||
        (effects.readsComponentVariable && (effects.writesComponentVariable || !instance->operations.empty()));
    frame.phase = !effects.hasSideEffects || !hasMultiAccessConjunct(condition) ? WaitsInPlace
                  : mayVary                                                     ? TriesAgain
                                                                                : RecordsReads;
    return evaluate(condition);
  }
  const Datum &value = frame.values.front();
  if (frame.phase != WaitsInPlace && thread.frames.size() < outermostAssumeDepth && !hasFailed &&
      value.kind == Datum::Kind::Number && !isTrue(value.number))
    return restartAssume(frame);
  if (!passOrBlock(value))
    return;
  popFrame();
  endStep();
}

/// Ends the step after an `assume` has found its condition false, so that the condition is evaluated again later.
/// The statement is not finished, so it keeps its `idle` mark.
void Machine::restartAssume(Frame &frame) {
  frame.phase = frame.phase == RecordsReads ? AwaitsChange : NotBegun;
  if (frame.phase == NotBegun)
    frame.recordedReads.clear();
  frame.count = 0;
  frame.values.clear();
  isStepOver = true;
  loopsEnteredSinceLastStep.clear();
}

void Machine::recordRead(RecordedRead reading) {
  if (reading.address.leaf != VariableAddress::SharedLeaf || isInOperation)
    return;
  auto noting = find_if(thread.frames, [](const Frame &frame) {
    return frame.asStatement<ast::ClaimStatement>() && frame.phase == RecordsReads;
  });
  if (noting != thread.frames.end())
    noting->recordedReads.push_back(std::move(reading));
}

/// Blocks an `assume` until one of the shared reads or calls that its condition has made would give another value.
/// Repeating that read or call takes one step, after which the `assume` starts over.
void Machine::awaitChangeOfRecordedRead(Frame &frame) {
  if (frame.count == 0) {
    if (tryBeginStep() && passOrBlock(Datum::ofBool(!frame.recordedReads.empty())))
      frame.count = 1 + choose(frame.recordedReads.size());
    return;
  }
  const RecordedRead &old = frame.recordedReads[frame.count - 1];
  std::optional<Datum> now =
      old.address.name ? load({const_cast<Variable *>(findShared(old.address.name->name)), old.address, old.value.type})
                       : communicate({Communication::Kind::Call, old.operation, old.arguments});
  if (now && passOrBlock(*apply(ast::BinaryOperator::NotEqual, *now, old.value)))
    restartAssume(frame);
}

/// If the thread is in the middle of an `assume`, adds the paths that test its whole condition again in one step.
/// This applies only to a condition that reads shared variables and has no side effects.
void Machine::retestAssume(StepPaths &paths) const {
  for (size_t depth = thread.frames.size() - 1; depth-- > 0;) {
    const auto *statement = thread.frames[depth].asStatement<ast::ClaimStatement>();
    if (!statement || statement->isAssert)
      continue;
    Machine again = *this;
    while (again.thread.frames.size() > depth + 1)
      again.popFrame();
    again.executedRanges = executedRanges;
    again.thread.frames.back().isAtomic = true;
    if (Effects effects = again.effectsOf(*statement->condition); !effects.readsShared || effects.hasSideEffects)
      return;
    StepPaths more = std::move(again).runAllPaths();
    llvm::move(more.finishedMachines, std::back_inserter(paths.finishedMachines));
    append_range(paths.sharedReads, more.sharedReads);
    if (!paths.addressToInitialize)
      paths.addressToInitialize = more.addressToInitialize;
    return;
  }
}

} // namespace tenon::reference
