//===- Registers.cpp - Liveness analysis of registers ---------------------===//

#include "Registers.h"

#include "ControlFlow.h"

#include "llvm/ADT/BitVector.h"
#include "llvm/ADT/DenseSet.h"
#include "llvm/ADT/STLExtras.h"

using namespace llvm;
using namespace tenon::seq::bytecode;

namespace tenon::seq::threads {

namespace {

/// A backward dataflow analysis from each relevant read of a register to the writes that reach it.
class RegisterFlow {
public:
  using Sets = std::vector<SmallVector<Register, 4>>;

  RegisterFlow(const Bytecode &code, const Program &program);

  /// Returns the live registers at each address. Unless `takesAll`, reads that affect only the output are ignored.
  Sets follow(bool takesAll);
  bool isNeeded(Address at) const { return resultIsNeeded[at]; }

private:
  bool mayBeUnset(Address read) const;
  bool isTotal(Address at) const;
  bool passesOn(const Instruction &instruction, size_t position) const;
  void demand(Address at, Register read);
  void demandArgument(FunctionId callee, Register parameter);

  const Bytecode &code;
  const Program &program;
  std::vector<SmallVector<Address, 1>> predecessors;
  BitVector reachable, resultIsNeeded;
  std::vector<std::vector<Address>> calls; ///< The call sites of each function.
  Sets sets;
  std::vector<std::pair<Address, Register>> pending;
};

} // namespace

RegisterFlow::RegisterFlow(const Bytecode &code, const Program &program)
    : code(code), program(program), predecessors(code.instructions.size()), reachable(code.instructions.size()),
      calls(code.routines.size()) {
  SmallVector<Address> open{code.start};
  for (const Bytecode::Routine &routine : code.routines)
    open.push_back(routine.entry);
  while (!open.empty()) {
    Address at = open.pop_back_val();
    if (reachable[at])
      continue;
    reachable.set(at);
    for (Address next : successorsOf(code, at)) {
      predecessors[next].push_back(at);
      open.push_back(next);
    }
    if (code.instructions[at].code == Code::Call)
      calls[code.instructions[at].constant].push_back(at);
    if (code.instructions[at].code == Code::CallThrough)
      for (FunctionId function : program.addressTakenFunctions)
        calls[function].push_back(at);
  }
}

/// Returns true if a Read instruction may see an uninitialized register. That includes a parameter that an indirect call omits, and a byte or bit field that was copied while uninitialized.
bool RegisterFlow::mayBeUnset(Address read) const {
  const Instruction &reader = code.instructions[read];
  Register variable = reader.from.front();
  auto leavesOut = [&](Address call) {
    return code.instructions[call].code == Code::CallThrough && code.instructions[call].from.size() <= variable + 1;
  };
  if (reader.type.width == 8 && program.hasPointerCasts)
    return true;
  if (variable < program.functions[reader.function].parameters.size())
    return any_of(calls[reader.function], leavesOut);
  SmallDenseSet<Address, 32> seen;
  for (SmallVector<Address> open{read}; !open.empty();)
    for (Address before : predecessors[open.pop_back_val()]) {
      const Instruction &earlier = code.instructions[before];
      if (earlier.to == variable && (earlier.code == Code::Forget || earlier.isCopied))
        return true;
      if (earlier.to != variable && seen.insert(before).second)
        open.push_back(before);
    }
  return false;
}

/// Returns true if an instruction has no side effect and cannot fail for any operands.
bool RegisterFlow::isTotal(Address at) const {
  const Instruction &now = code.instructions[at];
  if (now.code != Code::Compute)
    return is_contained({Code::Move, Code::Write, Code::Cast}, now.code) || (now.code == Code::Read && !mayBeUnset(at));
  if (now.operandType.isFloat)
    return now.op != Op::Math && (now.op != Op::Convert || now.type.isFloat);
  if (is_contained({Op::Negate, Op::Add, Op::Subtract, Op::Multiply}, now.op))
    return !now.type.isSigned || now.wraps || program.isMath;
  return !is_contained({Op::Divide, Op::Remainder, Op::ShiftLeft, Op::ShiftRight, Op::Index}, now.op);
}

/// Returns true if an operand is a call argument, which is needed only if the callee needs the parameter.
bool RegisterFlow::passesOn(const Instruction &instruction, size_t position) const {
  return instruction.code == Code::Call || (instruction.code == Code::CallThrough && position > 0 &&
                                            !code.signatures[instruction.constant][position - 1].isFloat);
}

void RegisterFlow::demandArgument(FunctionId callee, Register parameter) {
  for (Address call : calls[callee])
    if (size_t position = parameter + (code.instructions[call].code == Code::CallThrough);
        position < code.instructions[call].from.size())
      pending.emplace_back(call, code.instructions[call].from[position]);
}

void RegisterFlow::demand(Address at, Register read) {
  auto *position = lower_bound(sets[at], read);
  if (position != sets[at].end() && *position == read)
    return;
  sets[at].insert(position, read);
  if (FunctionId function = code.instructions[at].function; at == code.routines[function].entry)
    demandArgument(function, read);
  for (Address before : predecessors[at]) {
    const Instruction &earlier = code.instructions[before];
    if (earlier.to != read) {
      pending.emplace_back(before, read);
    } else if (!resultIsNeeded[before]) {
      resultIsNeeded.set(before);
      for (auto [i, operand] : enumerate(earlier.from))
        if (!passesOn(earlier, i))
          pending.emplace_back(before, operand);
    }
  }
}

RegisterFlow::Sets RegisterFlow::follow(bool takesAll) {
  sets.assign(code.instructions.size(), {});
  resultIsNeeded = BitVector(code.instructions.size());
  for (Address at : reachable.set_bits())
    if (const Instruction &now = code.instructions[at]; takesAll || !isTotal(at))
      for (auto [i, operand] : enumerate(now.from))
        if (takesAll || !passesOn(now, i))
          pending.emplace_back(at, operand);
  while (!pending.empty()) {
    auto [at, read] = pending.back();
    pending.pop_back();
    demand(at, read);
  }
  if (!takesAll)
    for (Address at : reachable.set_bits())
      if (code.instructions[at].code != Code::Load && !resultIsNeeded[at] && !isTotal(at))
        resultIsNeeded.set(at);
  return std::move(sets);
}

std::vector<LiveRegisters> analyzeRegisters(Bytecode &code, const Program &program) {
  RegisterFlow flow(code, program);
  RegisterFlow::Sets all = flow.follow(/*takesAll=*/true), needed = flow.follow(/*takesAll=*/false);
  std::vector<LiveRegisters> live(code.instructions.size());
  for (Address at = 0; at < live.size(); ++at) {
    code.instructions[at].isOutputOnly = !flow.isNeeded(at);
    std::ranges::set_difference(all[at], needed[at], std::back_inserter(live[at].outputOnly));
    live[at].needed = std::move(needed[at]);
  }
  return live;
}

} // namespace tenon::seq::threads
