//===- PromotedVariables.cpp - Numbers in memory that have no alias -------===//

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
  Register name = None; ///< The register that stands for the variable.
  int64_t bytes = 0;
  bool isGlobal = false, escapes = false;
  std::set<FunctionId> writers = {};
};

class Promoter {
public:
  Promoter(const Bytecode &code, const Program &program);

  bool hasVariables() const;
  void rewrite(Instruction &now, SmallVectorImpl<Register> &setByCall) const;

private:
  bool scans(const Instruction &now) const;
  void addAddress(const Instruction &now);
  void addUses(const Instruction &now);
  const Uses *promotedAt(const Instruction &now, Register pointer) const;
  bool maySet(const Instruction &call, const Uses &global) const;

  const Bytecode &code;
  const Program &program;
  std::map<VarId, Uses> variables;
  DenseMap<std::pair<FunctionId, Register>, Uses *> addresses;
  bool callsMainAgain = false;
};

} // namespace

Promoter::Promoter(const Bytecode &code, const Program &program) : code(code), program(program) {
  for (const Instruction &now : code.instructions)
    addAddress(now);
  for (const Instruction &now : code.instructions)
    addUses(now);
  for (const auto &storage : code.storage)
    for (const Bytecode::InitialValue &initial : storage.initial)
      if (initial.value.kind == Value::Kind::Pointer)
        variables[initial.value.object() - 1].escapes = true;
  callsMainAgain = !program.translated && program.calledFrom(program.entry)[program.entry];
}

bool Promoter::scans(const Instruction &now) const {
  return now.code == Code::Call && program.functions[now.constant].isLibrary &&
         StringRef(program.functions[now.constant].name).ends_with("scanf");
}

void Promoter::addAddress(const Instruction &now) {
  // In Clang's reading, a constant may be the address of a global too.
  bool isGlobal = now.code == Code::Locate && !program.startsThreads && !program.translated;
  if (!isGlobal && !(now.code == Code::Declare && now.from.empty()))
    return;
  auto id = static_cast<VarId>(now.constant);
  // No function has so many registers that it has one of the numbers for globals.
  Uses first{isGlobal ? None - 1 - id : now.to, isGlobal ? code.storage[id].bytes : now.size, isGlobal};
  addresses[{now.function, now.to}] = &variables.try_emplace(id, first).first->second;
}

void Promoter::addUses(const Instruction &now) {
  bool isAccess = now.code == Code::Load || now.code == Code::Store;
  for (auto [position, used] : enumerate(now.from)) {
    Uses *uses = addresses.lookup({now.function, used});
    if (!uses || now.code == Code::Release || now.code == Code::ExpectObject)
      continue;
    uses->escapes |= !scans(now) && (!isAccess || position != 0 || now.size != uses->bytes);
    if (now.code != Code::Load)
      uses->writers.insert(now.function);
  }
}

bool Promoter::hasVariables() const {
  return !all_of(make_second_range(variables), std::mem_fn(&Uses::escapes));
}

const Uses *Promoter::promotedAt(const Instruction &now, Register pointer) const {
  const Uses *uses = addresses.lookup({now.function, pointer});
  return uses && !uses->escapes ? uses : nullptr;
}

/// The library sets a global of the program only through a function that it is given.
bool Promoter::maySet(const Instruction &call, const Uses &global) const {
  auto canBeCalled = [&](FunctionId writer) {
    return writer != program.entry || callsMainAgain || is_contained(program.pointedFunctions, writer);
  };
  auto isLibrary = [&](FunctionId function) { return program.functions[function].isLibrary; };
  if (call.code == Code::Call && isLibrary(call.constant) && program.pointedFunctions.empty())
    return any_of(global.writers, isLibrary);
  return any_of(global.writers, canBeCalled);
}

void Promoter::rewrite(Instruction &now, SmallVectorImpl<Register> &setByCall) const {
  if (now.code == Code::Call || now.code == Code::CallThrough) {
    for (Register argument : now.from)
      if (const Uses *uses = promotedAt(now, argument))
        setByCall.push_back(uses->name);
    for (const Uses &uses : make_second_range(variables))
      if (uses.isGlobal && !uses.escapes && maySet(now, uses))
        setByCall.push_back(uses.name);
    return;
  }
  const Uses *uses = now.code == Code::Load || now.code == Code::Store ? promotedAt(now, now.from.front()) : nullptr;
  if (uses && now.code == Code::Load) {
    now.code = Code::Read;
    now.from.front() = uses->name;
  } else if (uses) {
    now.code = Code::Write;
    now.to = uses->name;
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
    promoter.rewrite(now, set);
    if (!set.empty())
      result.setByCall[static_cast<Address>(at)] = std::move(set);
  }
  return result;
}

} // namespace tenon::seq::threads
