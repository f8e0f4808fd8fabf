//===- SystemTraits.cpp - What engines choose their way by ----------------===//

#include "tenon/Core/Program/SystemTraits.h"

#include "tenon/Core/Program/FiniteValues.h"

using namespace llvm;

namespace tenon {

bool hasCompoundSteps(const ProgramSystem &system) {
  return llvm::any_of(system.components, [](const Program &component) {
    return llvm::any_of(component.transitions, [](const ProgramTransition &t) { return t.action.isCompound; });
  });
}

bool startsThreads(const ProgramSystem &system) {
  return llvm::any_of(system.components, std::mem_fn(&Program::isSpawned));
}

uint64_t statesBeforePasses(const ProgramSystem &system) {
  bool hasFewValues = llvm::all_of(system.variables, smallDomainOf) || startsThreads(system);
  return hasFewValues && hasCompoundSteps(system) ? 2'000 : 50'000;
}

} // namespace tenon
