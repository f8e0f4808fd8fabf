//===- SystemTraits.cpp - Heuristics for choosing an engine ---------------===//

#include "tenon/Core/Program/SystemTraits.h"

#include "tenon/Core/Program/FiniteValues.h"

using namespace llvm;

namespace tenon {

bool hasCompoundSteps(const ProgramSystem &system) {
  return llvm::any_of(system.components, [](const Program &component) {
    return llvm::any_of(component.transitions, [](const ProgramTransition &t) { return t.action.isCompound; });
  });
}

bool hasThreads(const ProgramSystem &system) {
  if (llvm::any_of(system.components, std::mem_fn(&Program::isSpawned)))
    return true;
  llvm::DenseSet<const char *> beginnings;
  auto isFurtherCopy = [&](const Program &component) {
    return !component.isBuffer && !component.transitions.empty() && component.transitions.front().range.isValid() &&
           !beginnings.insert(component.transitions.front().range.Start.getPointer()).second;
  };
  return llvm::any_of(system.variables, std::mem_fn(&ProgramVariable::isShared)) &&
         llvm::any_of(system.components, isFurtherCopy);
}

uint64_t statesBeforeReduction(const ProgramSystem &system) {
  bool hasFewValues = llvm::all_of(system.variables, smallDomainOf) || hasThreads(system);
  return hasFewValues && hasCompoundSteps(system) ? 2'000 : 50'000;
}

} // namespace tenon
