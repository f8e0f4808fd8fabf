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
struct Uses {
  Register name = None; ///< The register that replaces the variable.
  int64_t bytes = 0;
  bool isGlobal = false, escapes = false;
  std::set<FunctionId> writers = {};
};

class Promoter {
public:
  Promoter(const Bytecode &code, const Program &program);

  bool hasVariables() const;
  void rewrite(Address at, Instruction &now, SmallVectorImpl<Register> &writtenByCall) const;

private:
  bool scans(const Instruction &now) const;
  Uses &variableOf(const Instruction &now);
  void addUse(Address at, size_t position, Uses &uses);
  bool maySet(const Instruction &call, const Uses &global) const;

  const Bytecode &code;
  const Program &program;
  std::map<VarId, Uses> variables;
  DenseMap<Address, SmallVector<const Uses *, 1>> operands; ///< For each instruction, the variables whose addresses are among its operands.
  bool callsMainAgain = false;
};

} // namespace

Promoter::Promoter(const Bytecode &code, const Program &program) : code(code), program(program) {
  // A local's address has a dedicated register, but a register that holds a global's address is reused for other
  // values.
  DenseMap<std::pair<FunctionId, Register>, Uses *> locals, globals;
  for (const Instruction &now : code.instructions)
    if (now.code == Code::Declare && now.from.empty())
      locals[{now.function, now.to}] = &variableOf(now);
  for (auto [at, now] : enumerate(code.instructions)) {
    for (auto [position, used] : enumerate(now.from))
      if (Uses *uses = locals.lookup_or({now.function, used}, globals.lookup({now.function, used})))
        addUse(static_cast<Address>(at), position, *uses);
    // Globals are not promoted if the program starts threads, or if the code comes from Clang, where a constant may also be a global's address.
    if (now.code == Code::GlobalAddress && !program.startsThreads && !program.clangBytecode)
      globals[{now.function, now.to}] = &variableOf(now);
    else
      globals.erase({now.function, now.to});
  }
  for (const auto &storage : code.storage)
    for (const Bytecode::InitialValue &initial : storage.initial)
      if (initial.value.kind == Value::Kind::Pointer)
        variables[initial.value.object() - 1].escapes = true;
  callsMainAgain = !program.clangBytecode && program.calledFrom(program.entry)[program.entry];
}

bool Promoter::scans(const Instruction &now) const {
  return now.code == Code::Call && program.functions[now.constant].isLibrary &&
         StringRef(program.functions[now.constant].name).ends_with("scanf");
}

/// Returns the entry of the variable whose address this instruction yields.
Uses &Promoter::variableOf(const Instruction &now) {
  auto id = static_cast<VarId>(now.constant);
  // Globals get register numbers from the top of the range, which no function's own registers reach.
  Uses first =
      now.code == Code::GlobalAddress ? Uses{None - 1 - id, code.storage[id].bytes, true} : Uses{now.to, now.size};
  return variables.try_emplace(id, first).first->second;
}

void Promoter::addUse(Address at, size_t position, Uses &uses) {
  const Instruction &now = code.instructions[at];
  if (now.code == Code::Release || now.code == Code::ExpectObject)
    return;
  bool isAccess = now.code == Code::Load || now.code == Code::Store;
  uses.escapes |= !scans(now) && (!isAccess || position != 0 || now.size != uses.bytes);
  if (now.code != Code::Load)
    uses.writers.insert(now.function);
  operands[at].push_back(&uses);
}

bool Promoter::hasVariables() const {
  return !all_of(make_second_range(variables), std::mem_fn(&Uses::escapes));
}

/// Returns true if a call may write a global. The library can write the program's globals only through a callback.
bool Promoter::maySet(const Instruction &call, const Uses &global) const {
  auto canBeCalled = [&](FunctionId writer) {
    return writer != program.entry || callsMainAgain || is_contained(program.addressTakenFunctions, writer);
  };
  auto isLibrary = [&](FunctionId function) { return program.functions[function].isLibrary; };
  if (call.code == Code::Call && isLibrary(call.constant) && program.addressTakenFunctions.empty())
    return any_of(global.writers, isLibrary);
  return any_of(global.writers, canBeCalled);
}

void Promoter::rewrite(Address at, Instruction &now, SmallVectorImpl<Register> &writtenByCall) const {
  SmallVector<const Uses *, 1> promoted = operands.lookup(at);
  erase_if(promoted, std::mem_fn(&Uses::escapes));
  if (now.code == Code::Call || now.code == Code::CallThrough) {
    for (const Uses *uses : promoted)
      writtenByCall.push_back(uses->name);
    for (const Uses &uses : make_second_range(variables))
      if (uses.isGlobal && !uses.escapes && maySet(now, uses))
        writtenByCall.push_back(uses.name);
  } else if (!promoted.empty() && now.code == Code::Load) {
    now.code = Code::Read;
    now.from.front() = promoted.front()->name;
  } else if (!promoted.empty()) {
    now.code = Code::Write;
    now.to = promoted.front()->name;
    now.from.erase(now.from.begin());
  }
}

std::optional<PromotedVariables> promoteVariables(const Bytecode &code, const Program &program) {
  Promoter promoter(code, program);
  if (!promoter.hasVariables())
    return std::nullopt;
  PromotedVariables result;
  result.code = code;
  for (auto [at, now] : enumerate(result.code.instructions)) {
    SmallVector<Register, 2> set;
    promoter.rewrite(static_cast<Address>(at), now, set);
    if (!set.empty())
      result.writtenByCall[static_cast<Address>(at)] = std::move(set);
  }
  return result;
}

} // namespace tenon::seq::threads
