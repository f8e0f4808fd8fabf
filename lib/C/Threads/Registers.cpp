//===- Registers.cpp - Which registers matter -----------------------------===//

#include "Bytecode.h"

#include "llvm/ADT/BitVector.h"
#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon::seq::threads {

/// Goes back from each read to the writes that reach it. Code that control cannot get to reads nothing.
static void findLiveRegisters(Bytecode &code, BitVector &reachable) {
  std::vector<SmallVector<Address, 1>> predecessors(code.instructions.size());
  std::vector<Address> pending{code.start};
  for (const Bytecode::Routine &routine : code.routines)
    pending.push_back(routine.entry);
  while (!pending.empty()) {
    Address at = pending.back();
    pending.pop_back();
    if (reachable[at])
      continue;
    reachable.set(at);
    const Instruction &instruction = code.instructions[at];
    bool goesOn = !is_contained({Code::Jump, Code::Round, Code::Return}, instruction.code);
    for (Address next : {instruction.target, goesOn ? at + 1 : None})
      if (next != None) {
        predecessors[next].push_back(at);
        pending.push_back(next);
      }
  }
  code.live.resize(code.instructions.size());
  for (Address reader : reachable.set_bits())
    for (Register read : code.instructions[reader].from)
      for (pending = {reader}; !pending.empty();) {
        Address at = pending.back();
        pending.pop_back();
        auto *position = lower_bound(code.live[at], read);
        if (position != code.live[at].end() && *position == read)
          continue;
        code.live[at].insert(position, read);
        for (Address before : predecessors[at])
          if (code.instructions[before].to != read)
            pending.push_back(before);
      }
}

static void findFaintResults(Bytecode &code, const BitVector &reachable) {
  std::vector<BitVector> matters;
  matters.reserve(code.routines.size());
  for (const Bytecode::Routine &routine : code.routines)
    matters.emplace_back(routine.registers);
  for (bool hasGrown = true; std::exchange(hasGrown, false);)
    for (int at = reachable.find_last(); at >= 0; at = reachable.find_prev(at)) {
      Instruction &instruction = code.instructions[at];
      BitVector &own = matters[instruction.function];
      instruction.isFaint = is_contained({Code::Move, Code::Read, Code::Write, Code::Compute}, instruction.code) &&
                            !instruction.needsAllValues && !own[instruction.to];
      for (auto [i, read] : enumerate(instruction.from))
        if (!own[read] &&
            (instruction.code == Code::Call ? matters[instruction.constant].test(i) : !instruction.isFaint)) {
          own.set(read);
          hasGrown = true;
        }
    }
}

void analyzeRegisters(Bytecode &code) {
  BitVector reachable(code.instructions.size());
  findLiveRegisters(code, reachable);
  findFaintResults(code, reachable);
}

} // namespace tenon::seq::threads
