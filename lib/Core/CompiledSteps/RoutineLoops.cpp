//===- RoutineLoops.cpp - Binders as loops --------------------------------===//

#include "RoutineBuilder.h"

#include "tenon/Core/Program/DecisionNumbers.h"

#include "llvm/ADT/bit.h"

using namespace llvm;

namespace tenon {

uint8_t RoutineBuilder::changeClockOf(Term index) {
  return countr_zero(code.infoOf(index).dependencyClocks);
}

void RoutineBuilder::setIndex(Term index, Register value) {
  out.write({.code = Opcode::SetLoopIndex, .bits = changeClockOf(index), .to = emitValue(index), .a = value});
}

/// Emits `body` in a new scope for these loop indices. Also emits code that saves and restores their values, since an
/// enclosing binder may use the same indices.
void RoutineBuilder::emitInIndexScope(ArrayRef<Term> indices, function_ref<void()> body) {
  SmallVector<Register, 8> outer;
  for (Term index : indices)
    outer.push_back(emitCopy(emitValue(index), newRegister()));
  scopes.push_back({SmallVector<Term, 1>(indices)});
  body();
  scopes.pop_back();
  for (auto [index, value] : zip(indices, outer))
    setIndex(index, value);
}

void RoutineBuilder::emitLoop(const Instruction &next, function_ref<void()> body) {
  if (!out.isReachable())
    return;
  Edges done = out.writeTest(next, true);
  body();
  out.jumpBack(done.front().sourceInstruction);
  out.attachEdges(std::move(done));
}

void RoutineBuilder::emitLoopOverArray(Term array, uint32_t scan, function_ref<void(Position)> body) {
  Register from = emitConstant(0, newRegister());
  emitLoopOverRange(from, emitConstant(static_cast<int64_t>(array->sort().length) - 1, newRegister()), scan, body);
}

/// Emits a loop over the positions from register `from` to register `last` that the scan accepts. The loop modifies
/// `from`.
void RoutineBuilder::emitLoopOverRange(Register from, Register last, uint32_t scan, function_ref<void(Position)> body) {
  Register position = newRegister();
  scopes.emplace_back();
  emitLoop(
      {.code = Opcode::IfNextIteration, .bits = PackedCode::NumClocks, .to = position, .a = from, .b = last, .x = scan},
      [&] {
        body({std::nullopt, position});
      });
  scopes.pop_back();
}

/// Returns a new register with a bound of a quantifier or sum, clamped to `limit` by `op` (Minimum or Maximum).
RoutineBuilder::Register RoutineBuilder::emitClampedBound(Term bound, TermOp op,
                                                          const std::optional<DynamicAPInt> &limit) {
  Register result = newRegister();
  emitValueInto(bound, result);
  if (limit && !(isConstant(bound) && bound->constant().numerator == *limit)) {
    auto narrowed = static_cast<int64_t>(std::clamp(*limit, DynamicAPInt(INT64_MIN), DynamicAPInt(INT64_MAX)));
    out.write({.code = Opcode::ApplyOperator,
               .op = op,
               .to = result,
               .a = result,
               .b = emitConstant(narrowed, newRegister())});
  }
  return result;
}

void RoutineBuilder::computeBinder(Term binder, Register to) {
  BinderParts parts(binder);
  TermOp op = binder->op();
  Instruction next{
      .code = Opcode::IfNextIteration, .bits = changeClockOf(parts.index), .to = emitValue(parts.index), .y = 1};
  // The loop over a decision number has one value at a time, which each iteration replaces by its successor.
  Term successor = findSuccessorOfIndex(binder);
  if (successor) {
    next.a = emitConstant(0, newRegister());
    next.b = emitConstant(0, newRegister());
  } else {
    next.a = emitClampedBound(parts.low, TermOp::Maximum, parts.index->range().least);
    next.b = emitClampedBound(parts.high, TermOp::Minimum, parts.index->range().most);
    next.x = code.candidateScanOfLoop(binder);
  }
  emitConstant(0, to);
  Register hasValue = op == TermOp::Exists || op == TermOp::Sum ? to : emitConstant(0, newRegister());
  auto width = static_cast<uint8_t>(binder->sort().kind == SortKind::Bits ? binder->sort().width : 0);
  Edges done;
  auto emitIteration = [&] {
    Edges skipping = emitTest(parts.filter, true);
    if (op == TermOp::Exists) {
      CodeWriter::appendEdges(skipping, emitTest(parts.body, true));
    } else if (op == TermOp::First) {
      emitValueInto(parts.body, to);
    } else {
      Register value = emitValue(parts.body);
      if (op != TermOp::Sum) {
        Edges later = out.writeTest({.code = Opcode::IfEqualConstant, .a = hasValue}, true);
        emitCopy(value, to);
        emitConstant(1, hasValue);
        out.attachEdges(std::move(later));
      }
      out.write({.code = Opcode::ApplyOperator,
                 .op = op == TermOp::Sum ? TermOp::Add : op,
                 .bits = width,
                 .to = to,
                 .a = to,
                 .b = value});
    }
    if (op == TermOp::Exists || op == TermOp::First) {
      emitConstant(1, hasValue);
      done = out.detachEdges();
    }
    out.attachEdges(std::move(skipping));
    if (successor && out.isReachable()) {
      emitValueInto(successor, next.b);
      emitCopy(next.b, next.a);
      CodeWriter::appendEdges(done, out.writeTest({.code = Opcode::IfEqualConstant, .a = next.a}, false));
    }
  };
  emitInIndexScope(parts.index, [&] {
    emitLoop(next, emitIteration);
    out.attachEdges(std::move(done));
  });
  if (op == TermOp::First) {
    Edges found = out.writeTest({.code = Opcode::IfEqualConstant, .a = hasValue}, true);
    emitValueInto(parts.otherwise, to);
    out.attachEdges(std::move(found));
  }
}

/// Returns the register of a loop index or of a loop's result. For a result, it first emits code that runs the loop.
RoutineBuilder::Register RoutineBuilder::loopCarriedRegisterOf(Term term) {
  if (term->op() == TermOp::Index)
    return emitValue(term);
  // Call the loop's cached routine at each use, because an inner binder may meanwhile have run it with other index
  // values.
  Term loop = term->operand(0);
  out.write({.code = Opcode::CallCached, .b = code.routineOf(loop), .x = code.infoOf(loop).dependencyClocks});
  return code.registerOfResult(term);
}

/// Emits a Loop term. The next value of a loop-carried scalar goes into its result register, and that of an array into
/// a second ArrayBuffer. The loop-carried variables take these values only after all have been computed.
void RoutineBuilder::computeLoop(Term loop) {
  LoopParts parts(loop);
  SmallVector<Term, 8> indices;
  SmallVector<std::optional<uint32_t>, 8> buffers;
  Register results = code.infoOf(loop).valueRegister;
  auto compute = [&](size_t number, Term value, bool isNext) {
    if (buffers[number])
      assignInlineOrByCall({*buffers[number] + isNext, /*isBuffer=*/true}, value);
    else
      emitValueInto(value, results + number);
  };
  for (auto [number, value] : enumerate(parts.values)) {
    indices.push_back(value.index);
    buffers.emplace_back();
    if (value.index->sort().kind == SortKind::Array)
      emitConstant(buffers.back().emplace(std::exchange(code.bufferCount, code.bufferCount + 2)), results + number);
    compute(number, value.first, /*isNext=*/false);
  }
  auto setIndices = [&] {
    for (auto [number, index] : enumerate(indices))
      setIndex(index, results + number);
  };
  Instruction next{.code = Opcode::IfNextIteration,
                   .bits = PackedCode::NumClocks,
                   .to = newRegister(),
                   .a = emitConstant(1, newRegister()),
                   .b = emitConstant(parts.rounds, newRegister()),
                   .y = 1};
  Edges done;
  emitInIndexScope(indices, [&] {
    emitLoop(next, [&] {
      setIndices();
      done = emitTest(parts.test, true);
      for (auto [number, value] : enumerate(parts.values))
        compute(number, value.next, /*isNext=*/true);
      for (std::optional<uint32_t> buffer : buffers)
        if (buffer)
          out.write({.code = Opcode::CommitBuffer, .y = *buffer});
    });
    out.attachEdges(std::move(done));
  });
}

} // namespace tenon
