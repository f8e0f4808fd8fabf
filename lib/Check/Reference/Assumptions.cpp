//===- Assumptions.cpp - How an `assume` waits ----------------------------===//
//
// Quotation marks enclose rules of the language, in more detail than docs/semantics.md.
//
// The first step of an `assume` is not taken if it would find the condition false. For a later step, the first of these
// rules that fits applies:
// 1. A condition that only reads waits, and can also be tested as a whole in one step.
// 2. If each operand of `&&` has at most one access, as in `x > 0 && tryLock()`, that access waits.
// 3. If a second attempt would take the same path, as in `x < get()`, the thread starts over once a value changes. That
//    repeats all calls, with their effects.
// 4. Otherwise it spins like `while (!e) ;`, and a remark says so.
//
//===----------------------------------------------------------------------===//

#include "Machine.h"

using namespace llvm;

namespace tenon::reference {

namespace {
/// The phases of an `assume`. The middle three all evaluate the condition, and differ in what happens if it is false.
enum AssumePhase : uint32_t { NotBegun, WaitsInPlace, TriesAgain, NotesReadings, AwaitsChange };
} // namespace

/// Whether some operand of the condition's outermost `&&` has more than one access, so that rule 2 does not apply.
bool Machine::needsOldValues(const ast::Expr &condition) const {
  if (const auto *paren = dyn_cast<ast::ParenExpr>(&condition))
    return needsOldValues(*paren->inner);
  if (const auto *both = dyn_cast<ast::BinaryExpr>(&condition); both && both->op == ast::BinaryOperator::And)
    return needsOldValues(*both->lhs) || needsOldValues(*both->rhs);
  return effectsOf(condition).accesses > 1;
}

/// "`assume(e);` waits until e holds." "Its first step is not taken if it would find the condition false."
void Machine::assume(Frame &frame, const ast::Expr &condition) {
  if (frame.phase == AwaitsChange)
    return awaitChange(frame);
  if (frame.values.empty()) {
    if (!beginsStep())
      return;
    firstAssume = std::min(firstAssume, thread.frames.size());
    Effects effects = isWithinStep() || ignoresValues ? Effects() : effectsOf(condition);
    bool mayVary = effects.mayVary || (effects.readsOwn && (effects.writesOwn || !instance->operations.empty()));
    frame.phase = !effects.hasSideEffects || !needsOldValues(condition) ? WaitsInPlace
                  : mayVary                                             ? TriesAgain
                                                                        : NotesReadings;
    return evaluate(condition);
  }
  const Datum &value = frame.values.front();
  if (frame.phase != WaitsInPlace && thread.frames.size() < firstAssume && !hasFailed &&
      value.kind == Datum::Kind::Number && !isTrue(value.number))
    return restartAssume(frame);
  if (!waitsUntil(value))
    return;
  drop();
  endStep();
}

/// Ends the step, so that the condition is evaluated again later. The statement is not done, so it keeps its `idle`
/// mark.
void Machine::restartAssume(Frame &frame) {
  frame.phase = frame.phase == NotesReadings ? AwaitsChange : NotBegun;
  if (frame.phase == NotBegun)
    frame.recordedReads.clear();
  frame.count = 0;
  frame.values.clear();
  isStepOver = true;
  rounds.clear();
}

void Machine::recordRead(RecordedRead reading) {
  if (reading.cell.leaf != Cell::Shared || isInOperation)
    return;
  auto noting = find_if(thread.frames, [](const Frame &frame) {
    return frame.asStatement<ast::ClaimStatement>() && frame.phase == NotesReadings;
  });
  if (noting != thread.frames.end())
    noting->recordedReads.push_back(std::move(reading));
}

/// Waits until one of the condition's recorded reads or calls would give another value. Repeating that one is a step.
void Machine::awaitChange(Frame &frame) {
  if (frame.count == 0) {
    if (beginsStep() && waitsUntil(Datum::ofBool(!frame.recordedReads.empty())))
      frame.count = 1 + choose(frame.recordedReads.size());
    return;
  }
  const RecordedRead &old = frame.recordedReads[frame.count - 1];
  std::optional<Datum> now =
      old.cell.name ? load({const_cast<Variable *>(findShared(old.cell.name->name)), old.cell, old.value.type})
                    : communicate({Communication::Kind::Call, old.operation, old.arguments});
  if (now && waitsUntil(*apply(ast::BinaryOperator::NotEqual, *now, old.value)))
    restartAssume(frame);
}

/// Adds the paths on which a partly evaluated `assume` is tested again as a whole, in one step. This applies only to a
/// condition that just reads (rule 1).
void Machine::retestAssume(StepPaths &ways) const {
  for (size_t depth = thread.frames.size() - 1; depth-- > 0;) {
    const auto *statement = thread.frames[depth].asStatement<ast::ClaimStatement>();
    if (!statement || statement->isAssert)
      continue;
    Machine again = *this;
    while (again.thread.frames.size() > depth + 1)
      again.drop();
    again.executedRanges = executedRanges;
    again.thread.frames.back().isAtomic = true;
    if (Effects effects = again.effectsOf(*statement->condition); !effects.readsShared || effects.hasSideEffects)
      return;
    StepPaths more = std::move(again).runAll();
    llvm::move(more.done, std::back_inserter(ways.done));
    append_range(ways.reads, more.reads);
    if (!ways.missingCell)
      ways.missingCell = more.missingCell;
    return;
  }
}

} // namespace tenon::reference
