//===- PromotedVariables.cpp - Promoting unaliased variables to registers -===//

#include "PromotedVariables.h"

#include "llvm/ADT/STLExtras.h"

#include <map>
#include <set>

using namespace llvm;
using namespace tenon::seq::bytecode;

namespace tenon::seq::threads {

namespace {

/// What the program does with the address of a variable.
struct PromotionCandidate {
  Register promotedRegister = None; ///< The register that replaces the variable.
  int64_t bytes = 0;
  bool isGlobal = false, escapes = false;
  std::set<FunctionId> writers = {};
};

class Promoter {
public:
  Promoter(const Bytecode &code, const Program &program);

  bool hasPromotableVariables() const;
  void rewrite(Address at, Instruction &now, SmallVectorImpl<Register> &writtenByCall) const;

private:
  bool isScanfCall(const Instruction &now) const;
  PromotionCandidate &variableOf(const Instruction &now);
  void addUse(Address at, size_t position, PromotionCandidate &uses);
  bool mayWriteGlobal(const Instruction &call, const PromotionCandidate &global) const;

  const Bytecode &code;
  const Program &program;
  std::map<VarId, PromotionCandidate> variables;
  DenseMap<Address, SmallVector<const PromotionCandidate *, 1>>
      addressOperands; ///< For each instruction, the variables whose addresses are among its operands.
  bool callsMainAgain = false;
};

} // namespace

Promoter::Promoter(const Bytecode &code, const Program &program) : code(code), program(program) {
  // A local's address has a dedicated register, but a register that holds a global's address is reused for other
  // values.
  DenseMap<std::pair<FunctionId, Register>, PromotionCandidate *> locals, globals;
  for (const Instruction &now : code.instructions)
    if (now.code == Code::Declare && now.operands.empty())
      locals[{now.function, now.destination}] = &variableOf(now);
  for (auto [at, now] : enumerate(code.instructions)) {
    for (auto [position, used] : enumerate(now.operands))
      if (PromotionCandidate *uses = locals.lookup_or({now.function, used}, globals.lookup({now.function, used})))
        addUse(static_cast<Address>(at), position, *uses);
    // Globals are not promoted if the program starts threads, or if the code comes from Clang, where a constant may
    // also be a global's address.
    if (now.code == Code::GlobalAddress && !program.startsThreads && !program.clangBytecode)
      globals[{now.function, now.destination}] = &variableOf(now);
    else
      globals.erase({now.function, now.destination});
  }
  for (const auto &storage : code.storage)
    for (const Bytecode::InitialValue &initial : storage.initial)
      if (initial.value.kind == Value::Kind::Pointer)
        variables[initial.value.object() - 1].escapes = true;
  callsMainAgain = !program.clangBytecode && program.transitiveCalleesOf(program.entry)[program.entry];
}

bool Promoter::isScanfCall(const Instruction &now) const {
  return now.code == Code::Call && program.functions[now.constant].isLibrary &&
         StringRef(program.functions[now.constant].name).ends_with("scanf");
}

/// Returns the entry of the variable whose address this instruction yields.
PromotionCandidate &Promoter::variableOf(const Instruction &now) {
  auto id = static_cast<VarId>(now.constant);
  // Globals get register numbers from the top of the range, which no function's own registers reach.
  PromotionCandidate first = now.code == Code::GlobalAddress
                                 ? PromotionCandidate{None - 1 - id, code.storage[id].bytes, true}
                                 : PromotionCandidate{now.destination, now.size};
  return variables.try_emplace(id, first).first->second;
}

void Promoter::addUse(Address at, size_t position, PromotionCandidate &uses) {
  const Instruction &now = code.instructions[at];
  if (now.code == Code::Release || now.code == Code::CheckPointer)
    return;
  bool isAccess = now.code == Code::Load || now.code == Code::Store;
  uses.escapes |= !isScanfCall(now) && (!isAccess || position != 0 || now.size != uses.bytes);
  if (now.code != Code::Load)
    uses.writers.insert(now.function);
  addressOperands[at].push_back(&uses);
}

bool Promoter::hasPromotableVariables() const {
  return !all_of(make_second_range(variables), std::mem_fn(&PromotionCandidate::escapes));
}

/// Returns true if a call may write a global. The library can write the program's globals only through a callback.
bool Promoter::mayWriteGlobal(const Instruction &call, const PromotionCandidate &global) const {
  auto canBeCalled = [&](FunctionId writer) {
    return writer != program.entry || callsMainAgain || is_contained(program.addressTakenFunctions, writer);
  };
  auto isLibrary = [&](FunctionId function) { return program.functions[function].isLibrary; };
  if (call.code == Code::Call && isLibrary(call.constant) && program.addressTakenFunctions.empty())
    return any_of(global.writers, isLibrary);
  return any_of(global.writers, canBeCalled);
}

void Promoter::rewrite(Address at, Instruction &now, SmallVectorImpl<Register> &writtenByCall) const {
  SmallVector<const PromotionCandidate *, 1> promoted = addressOperands.lookup(at);
  erase_if(promoted, std::mem_fn(&PromotionCandidate::escapes));
  if (now.code == Code::Call || now.code == Code::CallIndirect) {
    for (const PromotionCandidate *uses : promoted)
      writtenByCall.push_back(uses->promotedRegister);
    for (const PromotionCandidate &uses : make_second_range(variables))
      if (uses.isGlobal && !uses.escapes && mayWriteGlobal(now, uses))
        writtenByCall.push_back(uses.promotedRegister);
  } else if (!promoted.empty() && now.code == Code::Load) {
    now.code = Code::ReadVariable;
    now.operands.front() = promoted.front()->promotedRegister;
  } else if (!promoted.empty()) {
    now.code = Code::WriteVariable;
    now.destination = promoted.front()->promotedRegister;
    now.operands.erase(now.operands.begin());
  }
}

std::optional<PromotedVariables> promoteVariables(const Bytecode &code, const Program &program) {
  Promoter promoter(code, program);
  if (!promoter.hasPromotableVariables())
    return std::nullopt;
  PromotedVariables result;
  result.code = code;
  for (auto [at, now] : enumerate(result.code.instructions)) {
    SmallVector<Register, 2> set;
    promoter.rewrite(static_cast<Address>(at), now, set);
    if (!set.empty())
      result.registersWrittenByCall[static_cast<Address>(at)] = std::move(set);
  }
  return result;
}

} // namespace tenon::seq::threads
