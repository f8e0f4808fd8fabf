//===- LoopCounters.cpp - Finding the counters of loops -------------------===//

#include "LoopCounters.h"

#include "ControlFlow.h"

#include "tenon/C/Read/ThreadPrimitives.h"

#include "llvm/ADT/BitVector.h"
#include "llvm/ADT/STLExtras.h"

using namespace llvm;
using namespace tenon::seq::bytecode;

namespace tenon::seq::threads {

static bool maySynchronize(const Instruction &now, const BitVector &synchronizing) {
  return now.code == Code::CallIndirect || (now.code == Code::Call && synchronizing[now.constant]) ||
         (now.code == Code::Thread && static_cast<ThreadPrimitive>(now.constant) == ThreadPrimitive::BeginAtomic);
}

static BitVector synchronizingFunctions(const Bytecode &code) {
  BitVector found(code.routines.size());
  for (bool hasGrown = true; std::exchange(hasGrown, false);)
    for (const Instruction &now : code.instructions)
      if (!found[now.function] && maySynchronize(now, found))
        found[now.function] = hasGrown = true;
  return found;
}

/// Returns the instruction that increments or decrements a variable, if all its other assignments are of constants.
static const Instruction *soleIncrementOf(const Bytecode &code, FunctionId function, Register variable) {
  const Instruction *step = nullptr;
  for (const Instruction &now : drop_begin(code.instructions, code.routines[function].entry)) {
    if (now.function != function)
      break;
    if (now.destination != variable || now.code == Code::MakeUninitialized ||
        (now.code == Code::WriteVariable && definitionOfOperand(code, now, 0).code == Code::Constant))
      continue;
    if (step || now.code != Code::WriteVariable)
      return nullptr;
    step = &definitionOfOperand(code, now, 0);
  }
  if (!step || step->code != Code::Compute || (step->op != Op::Add && step->op != Op::Subtract) || step->type.isFloat)
    return nullptr;
  const Instruction &old = definitionOfOperand(code, *step, 0), &stride = definitionOfOperand(code, *step, 1);
  bool counts = old.code == Code::ReadVariable && old.operands.front() == variable && stride.code == Code::Constant;
  return counts && stride.constant == 1 ? step : nullptr;
}

/// Returns true if the code at `at` leaves the loop whose back jump is at `backJump`. Clang places the cleanup of a
/// loop's variables before its body, so this follows such code to its final jump.
static bool leavesLoop(const Bytecode &code, Address at, Address backJump) {
  while (at <= backJump &&
         is_contained({Code::Jump, Code::Constant, Code::WriteVariable, Code::Release}, code.instructions[at].code))
    at = code.instructions[at].code == Code::Jump ? code.instructions[at].target : at + 1;
  return at > backJump;
}

static std::optional<LoopCounter> counterOf(const Bytecode &code, const Program &program, Address backJump) {
  const Instruction *first = code.instructions.data(), &back = first[backJump];
  const Instruction *branch = std::find_if(first + back.target, &back, [](const Instruction &now) {
    return now.code == Code::Branch && now.statement != None;
  });
  if (branch == &back || !leavesLoop(code, branch->target, backJump))
    return std::nullopt;
  const Instruction &test = definitionOfOperand(code, *branch, 0);
  if (test.code != Code::Compute ||
      !is_contained({Op::Less, Op::LessEqual, Op::Greater, Op::GreaterEqual, Op::NotEqual}, test.op))
    return std::nullopt;
  const Instruction &read = definitionOfOperand(code, test, 0);
  if (read.code != Code::ReadVariable || read.operands.front() < program.functions[back.function].parameters.size())
    return std::nullopt;
  const Instruction *step = soleIncrementOf(code, back.function, read.operands.front());
  if (!step || step < branch || step > &back)
    return std::nullopt;
  return LoopCounter{read.operands.front(), static_cast<Address>(&test - first), static_cast<Address>(step - first),
                     step->op == Op::Add ? 1 : -1};
}

std::vector<LoopCounter> findLoopCounters(const Bytecode &code, const Program &program) {
  BitVector synchronizing = synchronizingFunctions(code);
  std::vector<LoopCounter> counters;
  for (auto [at, now] : enumerate(code.instructions)) {
    if (now.code != Code::BackJump || !program.functions[now.function].isUserCode() ||
        none_of(ArrayRef(code.instructions).slice(now.target, at - now.target),
                [&](const Instruction &inner) { return maySynchronize(inner, synchronizing); }))
      continue;
    std::optional<LoopCounter> counter = counterOf(code, program, static_cast<Address>(at));
    if (counter && none_of(counters, [&](const LoopCounter &other) {
          return other.incrementAddress == counter->incrementAddress;
        }))
      counters.push_back(*counter);
  }
  return counters;
}

} // namespace tenon::seq::threads
