//===- RoutineLoops.cpp - Binders as loops --------------------------------===//

#include "RoutineBuilder.h"

#include "llvm/ADT/bit.h"

using namespace llvm;

namespace tenon {

uint8_t RoutineBuilder::clockOf(Term index) {
  return countr_zero(code.infoOf(index).clocks);
}

void RoutineBuilder::setIndex(Term index, Register value) {
  out.write({.code = Opcode::SetIndex, .bits = clockOf(index), .to = valueOf(index), .a = value});
}

/// Emits `body` in a new scope for these loop indices. Also emits code that saves and restores their values, since an
/// enclosing binder may use the same indices.
void RoutineBuilder::withIndices(ArrayRef<Term> indices, function_ref<void()> body) {
  SmallVector<Register, 8> outer;
  for (Term index : indices)
    outer.push_back(copy(valueOf(index), newRegister()));
  scopes.push_back({SmallVector<Term, 1>(indices)});
  body();
  scopes.pop_back();
  for (auto [index, value] : zip(indices, outer))
    setIndex(index, value);
}

void RoutineBuilder::emitLoop(const Instruction &next, function_ref<void()> body) {
  if (!out.isReachable())
    return;
  Edges done = out.test(next, true);
  body();
  out.jumpBack(done.front().from);
  out.attachEdges(std::move(done));
}

void RoutineBuilder::forEachPosition(Term array, uint32_t scan, function_ref<void(Position)> body) {
  Register from = load(0, newRegister());
  forEachFrom(from, load(static_cast<int64_t>(array->sort().length) - 1, newRegister()), scan, body);
}

/// Emits a loop over the positions from register `from` to register `last` that the scan accepts. The loop modifies
/// `from`.
void RoutineBuilder::forEachFrom(Register from, Register last, uint32_t scan, function_ref<void(Position)> body) {
  Register position = newRegister();
  scopes.emplace_back();
  emitLoop({.code = Opcode::IfNext, .bits = PackedCode::Clocks, .to = position, .a = from, .b = last, .x = scan}, [&] {
    body({std::nullopt, position});
  });
  scopes.pop_back();
}

/// Returns a new register with a bound of a quantifier or sum, clamped to `limit` by `op` (Minimum or Maximum).
RoutineBuilder::Register RoutineBuilder::boundOf(Term bound, TermOp op, const std::optional<DynamicAPInt> &limit) {
  Register result = newRegister();
  valueInto(bound, result);
  if (limit && !(isConstant(bound) && bound->constant().numerator == *limit)) {
    auto narrowed = static_cast<int64_t>(std::clamp(*limit, DynamicAPInt(INT64_MIN), DynamicAPInt(INT64_MAX)));
    out.write({.code = Opcode::Operate, .op = op, .to = result, .a = result, .b = load(narrowed, newRegister())});
  }
  return result;
}

void RoutineBuilder::computeBinder(Term binder, Register to) {
  BinderParts parts(binder);
  TermOp op = binder->op();
  Instruction next{.code = Opcode::IfNext,
                   .bits = clockOf(parts.index),
                   .to = valueOf(parts.index),
                   .a = boundOf(parts.low, TermOp::Maximum, parts.index->range().least),
                   .b = boundOf(parts.high, TermOp::Minimum, parts.index->range().most),
                   .x = code.scanOfLoop(binder),
                   .y = 1};
  load(0, to);
  Register hasValue = op == TermOp::Exists || op == TermOp::Sum ? to : load(0, newRegister());
  auto width = static_cast<uint8_t>(binder->sort().kind == SortKind::Bits ? binder->sort().width : 0);
  Edges done;
  auto round = [&] {
    Edges skipping = require(parts.filter, true);
    if (op == TermOp::Exists) {
      CodeWriter::append(skipping, require(parts.body, true));
    } else if (op == TermOp::First) {
      valueInto(parts.body, to);
    } else {
      Register value = valueOf(parts.body);
      if (op != TermOp::Sum) {
        Edges later = out.test({.code = Opcode::IfEqualTo, .a = hasValue}, true);
        copy(value, to);
        load(1, hasValue);
        out.attachEdges(std::move(later));
      }
      out.write({.code = Opcode::Operate,
                 .op = op == TermOp::Sum ? TermOp::Add : op,
                 .bits = width,
                 .to = to,
                 .a = to,
                 .b = value});
    }
    if (op == TermOp::Exists || op == TermOp::First) {
      load(1, hasValue);
      done = out.detachEdges();
    }
    out.attachEdges(std::move(skipping));
  };
  withIndices(parts.index, [&] {
    emitLoop(next, round);
    out.attachEdges(std::move(done));
  });
  if (op == TermOp::First) {
    Edges found = out.test({.code = Opcode::IfEqualTo, .a = hasValue}, true);
    valueInto(parts.otherwise, to);
    out.attachEdges(std::move(found));
  }
}

/// Returns the register of a loop index or of a loop's result. For a result, it first emits code that runs the loop.
RoutineBuilder::Register RoutineBuilder::carriedValueOf(Term term) {
  if (term->op() == TermOp::Index)
    return valueOf(term);
  // Call the loop's cached routine at each use, because an inner binder may meanwhile have run it with other index values.
  Term loop = term->operand(0);
  out.write({.code = Opcode::Demand, .b = code.routineOf(loop), .x = code.infoOf(loop).clocks});
  return code.registerOfResult(term);
}

/// Emits a Loop term. The next value of a loop-carried scalar goes into its result register, and that of an array into a
/// second ArrayBuffer. The loop-carried variables take these values only after all have been computed.
void RoutineBuilder::computeLoop(Term loop) {
  LoopParts parts(loop);
  SmallVector<Term, 8> indices;
  SmallVector<std::optional<uint32_t>, 8> buffers;
  Register results = code.infoOf(loop).argument;
  auto compute = [&](size_t number, Term value, bool isNext) {
    if (buffers[number])
      assignPart({*buffers[number] + isNext, /*isBuffer=*/true}, value);
    else
      valueInto(value, results + number);
  };
  for (auto [number, value] : enumerate(parts.values)) {
    indices.push_back(value.index);
    buffers.emplace_back();
    if (value.index->sort().kind == SortKind::Array)
      load(buffers.back().emplace(std::exchange(code.bufferCount, code.bufferCount + 2)), results + number);
    compute(number, value.first, /*isNext=*/false);
  }
  auto setIndices = [&] {
    for (auto [number, index] : enumerate(indices))
      setIndex(index, results + number);
  };
  Instruction next{.code = Opcode::IfNext,
                   .bits = PackedCode::Clocks,
                   .to = newRegister(),
                   .a = load(1, newRegister()),
                   .b = load(parts.rounds, newRegister()),
                   .y = 1};
  Edges done;
  withIndices(indices, [&] {
    emitLoop(next, [&] {
      setIndices();
      done = require(parts.test, true);
      for (auto [number, value] : enumerate(parts.values))
        compute(number, value.next, /*isNext=*/true);
      for (std::optional<uint32_t> buffer : buffers)
        if (buffer)
          out.write({.code = Opcode::BufferCommits, .y = *buffer});
    });
    out.attachEdges(std::move(done));
  });
}

} // namespace tenon
