//===- ScannedVariables.cpp - Variables that only `scanf` sees ------------===//

#include "ScannedVariables.h"

#include "llvm/ADT/DenseSet.h"
#include "llvm/ADT/STLExtras.h"

using namespace llvm;
using namespace tenon::seq::bytecode;

namespace tenon::seq::threads {

using Local = std::pair<FunctionId, Register>;

static bool scans(const Instruction &now, const Program &program) {
  return now.code == Code::Call && program.functions[now.constant].isLibrary &&
         StringRef(program.functions[now.constant].name).ends_with("scanf");
}

static bool isAccess(const Instruction &now) {
  return now.code == Code::Load || now.code == Code::Store;
}

/// The locals that are only scanned, and read or written as a whole.
static DenseSet<Local> findScanned(const Bytecode &code, const Program &program) {
  DenseMap<Local, int64_t> sizes;
  for (const Instruction &now : code.instructions)
    if (now.code == Code::Declare && now.from.empty())
      sizes[{now.function, now.to}] = now.size;
  DenseSet<Local> scanned, escaping;
  for (const Instruction &now : code.instructions)
    for (auto [position, used] : enumerate(now.from)) {
      auto known = sizes.find({now.function, used});
      if (known == sizes.end() || now.code == Code::Release || now.code == Code::ExpectObject)
        continue;
      if (scans(now, program))
        scanned.insert(known->first);
      else if (!isAccess(now) || position != 0 || now.size != known->second)
        escaping.insert(known->first);
    }
  for (Local local : escaping)
    scanned.erase(local);
  return scanned;
}

std::optional<ScannedVariables> promoteScannedVariables(const Bytecode &code, const Program &program) {
  DenseSet<Local> scanned = findScanned(code, program);
  if (scanned.empty())
    return std::nullopt;
  ScannedVariables result;
  result.code = code;
  for (auto [at, now] : enumerate(result.code.instructions)) {
    auto isScanned = [&](Register used) { return scanned.contains({now.function, used}); };
    if (scans(now, program)) {
      copy_if(now.from, std::back_inserter(result.setByCall[static_cast<Address>(at)]), isScanned);
    } else if (now.code == Code::Load && isScanned(now.from.front())) {
      now.code = Code::Read;
    } else if (now.code == Code::Store && isScanned(now.from.front())) {
      now.code = Code::Write;
      now.to = now.from.front();
      now.from.erase(now.from.begin());
    }
  }
  return result;
}

} // namespace tenon::seq::threads
