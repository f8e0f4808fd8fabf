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
  using LiveSets = std::vector<SmallVector<Register, 4>>;

  RegisterFlow(const Bytecode &code, const Program &program);

  /// Returns the live registers at each address. Unless `takesAll`, reads that affect only the output are ignored.
  LiveSets computeLiveSets(bool takesAll);
  bool isResultNeeded(Address at) const { return resultIsNeeded[at]; }

private:
  bool mayBeUnset(Address read) const;
  bool isPureAndCannotFail(Address at) const;
  bool isCallArgument(const Instruction &instruction, size_t position) const;
  void markLive(Address at, Register read);
  void markArgumentLive(FunctionId callee, Register parameter);

  const Bytecode &code;
  const Program &program;
  std::vector<SmallVector<Address, 1>> predecessors;
  BitVector reachable, resultIsNeeded;
  std::vector<std::vector<Address>> callSites; ///< The call sites of each function.
  LiveSets liveSets;
  std::vector<std::pair<Address, Register>> worklist;
};

} // namespace

RegisterFlow::RegisterFlow(const Bytecode &code, const Program &program)
    : code(code), program(program), predecessors(code.instructions.size()), reachable(code.instructions.size()),
      callSites(code.routines.size()) {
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
      callSites[code.instructions[at].constant].push_back(at);
    if (code.instructions[at].code == Code::CallIndirect)
      for (FunctionId function : program.addressTakenFunctions)
        callSites[function].push_back(at);
  }
}

/// Returns true if a ReadVariable instruction may see an uninitialized register. That includes a parameter that an
/// indirect call omits, and a byte or bit field that was copied while uninitialized.
bool RegisterFlow::mayBeUnset(Address read) const {
  const Instruction &reader = code.instructions[read];
  Register variable = reader.operands.front();
  auto leavesOut = [&](Address call) {
    return code.instructions[call].code == Code::CallIndirect &&
           code.instructions[call].operands.size() <= variable + 1;
  };
  if (reader.type.width == 8 && program.hasPointerCasts)
    return true;
  if (variable < program.functions[reader.function].parameters.size())
    return any_of(callSites[reader.function], leavesOut);
  SmallDenseSet<Address, 32> seen;
  for (SmallVector<Address> open{read}; !open.empty();)
    for (Address before : predecessors[open.pop_back_val()]) {
      const Instruction &earlier = code.instructions[before];
      if (earlier.destination == variable && (earlier.code == Code::MakeUninitialized || earlier.isOnlyCopied))
        return true;
      if (earlier.destination != variable && seen.insert(before).second)
        open.push_back(before);
    }
  return false;
}

/// Returns true if an instruction has no side effect and cannot fail for any operands.
bool RegisterFlow::isPureAndCannotFail(Address at) const {
  const Instruction &now = code.instructions[at];
  if (now.code != Code::Compute)
    return is_contained({Code::Move, Code::WriteVariable, Code::Cast}, now.code) ||
           (now.code == Code::ReadVariable && !mayBeUnset(at));
  if (now.operandType.isFloat)
    return now.op != Op::Math && (now.op != Op::Convert || now.type.isFloat);
  if (is_contained({Op::Negate, Op::Add, Op::Subtract, Op::Multiply}, now.op))
    return !now.type.isSigned || now.overflowWraps || program.usesUnboundedIntegers;
  return !is_contained({Op::Divide, Op::Remainder, Op::ShiftLeft, Op::ShiftRight, Op::CheckedIndex}, now.op);
}

/// Returns true if an operand is a call argument, which is needed only if the callee needs the parameter.
bool RegisterFlow::isCallArgument(const Instruction &instruction, size_t position) const {
  return instruction.code == Code::Call || (instruction.code == Code::CallIndirect && position > 0 &&
                                            !code.signatures[instruction.constant][position - 1].isFloat);
}

void RegisterFlow::markArgumentLive(FunctionId callee, Register parameter) {
  for (Address call : callSites[callee])
    if (size_t position = parameter + (code.instructions[call].code == Code::CallIndirect);
        position < code.instructions[call].operands.size())
      worklist.emplace_back(call, code.instructions[call].operands[position]);
}

void RegisterFlow::markLive(Address at, Register read) {
  auto *position = lower_bound(liveSets[at], read);
  if (position != liveSets[at].end() && *position == read)
    return;
  liveSets[at].insert(position, read);
  if (FunctionId function = code.instructions[at].function; at == code.routines[function].entry)
    markArgumentLive(function, read);
  for (Address before : predecessors[at]) {
    const Instruction &earlier = code.instructions[before];
    if (earlier.destination != read) {
      worklist.emplace_back(before, read);
    } else if (!resultIsNeeded[before]) {
      resultIsNeeded.set(before);
      for (auto [i, operand] : enumerate(earlier.operands))
        if (!isCallArgument(earlier, i))
          worklist.emplace_back(before, operand);
    }
  }
}

RegisterFlow::LiveSets RegisterFlow::computeLiveSets(bool takesAll) {
  liveSets.assign(code.instructions.size(), {});
  resultIsNeeded = BitVector(code.instructions.size());
  for (Address at : reachable.set_bits())
    if (const Instruction &now = code.instructions[at]; takesAll || !isPureAndCannotFail(at))
      for (auto [i, operand] : enumerate(now.operands))
        if (takesAll || !isCallArgument(now, i))
          worklist.emplace_back(at, operand);
  while (!worklist.empty()) {
    auto [at, read] = worklist.back();
    worklist.pop_back();
    markLive(at, read);
  }
  if (!takesAll)
    for (Address at : reachable.set_bits())
      if (code.instructions[at].code != Code::Load && !resultIsNeeded[at] && !isPureAndCannotFail(at))
        resultIsNeeded.set(at);
  return std::move(liveSets);
}

std::vector<LiveRegisters> analyzeRegisters(Bytecode &code, const Program &program) {
  RegisterFlow flow(code, program);
  RegisterFlow::LiveSets all = flow.computeLiveSets(/*takesAll=*/true),
                         needed = flow.computeLiveSets(/*takesAll=*/false);
  std::vector<LiveRegisters> live(code.instructions.size());
  for (Address at = 0; at < live.size(); ++at) {
    code.instructions[at].isOutputOnly = !flow.isResultNeeded(at);
    std::ranges::set_difference(all[at], needed[at], std::back_inserter(live[at].outputOnly));
    live[at].needed = std::move(needed[at]);
  }
  return live;
}

} // namespace tenon::seq::threads
