//===- tenon/Core/Program/SharedMemory.h - Steps with shared variables ----===//
//
// In a system, each shared variable belongs to a memory, which is a component without steps. The other components read
// and write it directly. The functions on a term or an action take time linear in its size.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CORE_PROGRAM_SHAREDMEMORY_H
#define TENON_CORE_PROGRAM_SHAREDMEMORY_H

#include "tenon/Core/Program/ProgramSystem.h"

#include "llvm/ADT/BitVector.h"

namespace tenon {

/// The term may be null.
bool mentionsShared(Term term, llvm::ArrayRef<ProgramVariable> variables);
bool storesShared(const ProgramAction &action, llvm::ArrayRef<ProgramVariable> variables);
/// The shared variables that an action reads, and then those that it writes. One may occur several times.
std::vector<VariableId> sharedVariablesOf(const ProgramAction &action, llvm::ArrayRef<ProgramVariable> variables);

/// The conjuncts of a condition without shared variables, and the others. Neither is null.
struct DividedCondition {
  Term own, shared;
};
DividedCondition divideCondition(Term condition, llvm::ArrayRef<ProgramVariable> variables, TermContext &terms);

/// The memories that any of the movers uses, in ascending order.
llvm::SmallVector<uint32_t, 2> memoriesOf(const ProgramSystem &system,
                                          llvm::ArrayRef<std::pair<uint32_t, uint32_t>> movers);

/// The transitions of all components that use a memory. It takes a pass over the transitions of the system.
std::vector<const ProgramTransition *> usesOfMemory(const ProgramSystem &system, uint32_t memory);

/// Which variables of a component are read before they are written, at each location. Those of a memory are live if any
/// step reads them. The bits of other variables mean nothing.
std::vector<llvm::BitVector> liveVariables(const ProgramSystem &system, uint32_t component);

/// The action of the mover at a position, given what its partners store within the step. Its terms are over its inputs
/// and the variables before the step.
ProgramAction actionWithin(const ProgramSystem &system, const SystemStep &step, size_t position);

} // namespace tenon

#endif // TENON_CORE_PROGRAM_SHAREDMEMORY_H
