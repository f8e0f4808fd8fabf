//===- RoutineLoops.cpp - Binders as loops --------------------------------===//

#include "RoutineBuilder.h"

#include "llvm/ADT/bit.h"

using namespace llvm;

namespace tenon {

uint8_t RoutineBuilder::clockOf(Term index) {
  return countr_zero(code.usageOf(index).clocks);
}

void RoutineBuilder::setIndex(Term index, Register value) {
  out.write({.code = Opcode::SetIndex, .bits = clockOf(index), .to = valueOf(index), .a = value});
}

/// The index gets its old value back afterwards, which may be that of a binder further out.
void RoutineBuilder::withIndex(Term index, function_ref<void()> body) {
  Register outer = copy(valueOf(index), fresh());
  scopes.push_back({index});
  body();
  scopes.pop_back();
  setIndex(index, outer);
}

void RoutineBuilder::repeat(const Instruction &next, function_ref<void()> body) {
  if (!out.isReached())
    return;
  Edges done = out.test(next, true);
  body();
  out.jumpBack(done.front().from);
  out.resume(std::move(done));
}

void RoutineBuilder::forEachPosition(Term array, uint32_t scan, function_ref<void(Position)> body) {
  Register position = fresh(), from = load(0, fresh()),
           last = load(static_cast<int64_t>(array->sort().length) - 1, fresh());
  scopes.emplace_back();
  repeat({.code = Opcode::IfNext, .bits = PackedCode::Clocks, .to = position, .a = from, .b = last, .x = scan}, [&] {
    body({std::nullopt, position});
  });
  scopes.pop_back();
}

/// A new register with the Minimum or Maximum of the bound of a binder and the limit of its index.
RoutineBuilder::Register RoutineBuilder::boundOf(Term bound, TermOp op, const std::optional<DynamicAPInt> &limit) {
  Register result = fresh();
  valueInto(bound, result);
  if (limit && !(isConstant(bound) && bound->constant().numerator == *limit)) {
    auto narrowed = static_cast<int64_t>(std::clamp(*limit, DynamicAPInt(INT64_MIN), DynamicAPInt(INT64_MAX)));
    out.write({.code = Opcode::Operate, .op = op, .to = result, .a = result, .b = load(narrowed, fresh())});
  }
  return result;
}

void RoutineBuilder::computeLoop(Term binder, Register to) {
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
  Register hasValue = op == TermOp::Exists || op == TermOp::Sum ? to : load(0, fresh());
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
        out.resume(std::move(later));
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
      done = out.leave();
    }
    out.resume(std::move(skipping));
  };
  withIndex(parts.index, [&] {
    repeat(next, round);
    out.resume(std::move(done));
  });
  if (op == TermOp::First) {
    Edges found = out.test({.code = Opcode::IfEqualTo, .a = hasValue}, true);
    valueInto(parts.otherwise, to);
    out.resume(std::move(found));
  }
}

} // namespace tenon
