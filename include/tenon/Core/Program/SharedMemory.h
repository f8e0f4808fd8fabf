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

/// Returns true if the term, which may be null, mentions a shared variable.
bool mentionsShared(Term term, llvm::ArrayRef<ProgramVariable> variables);
bool storesShared(const ProgramAction &action, llvm::ArrayRef<ProgramVariable> variables);
/// Returns the shared variables that an action reads, and then those that it writes. There may be duplicates.
std::vector<VariableId> sharedVariablesOf(const ProgramAction &action, llvm::ArrayRef<ProgramVariable> variables);

/// A condition split into the conjuncts without shared variables and those with them. Neither part is null.
struct SplitCondition {
  Term own, shared;
};
SplitCondition splitBySharing(Term condition, llvm::ArrayRef<ProgramVariable> variables, TermContext &terms);

/// Returns the memories that any of the movers uses, in ascending order.
llvm::SmallVector<uint32_t, 2> memoriesOf(const ProgramSystem &system,
                                          llvm::ArrayRef<std::pair<uint32_t, uint32_t>> movers);

/// Returns the transitions of all components that use a memory. Takes a pass over the transitions of the system.
std::vector<const ProgramTransition *> usesOfMemory(const ProgramSystem &system, uint32_t memory);

/// Returns for each location the variables of a component that may be read before they are written. A memory's
/// variables are live if any step reads them. The bits of other components' variables are meaningless.
std::vector<llvm::BitVector> liveVariables(const ProgramSystem &system, uint32_t component);

/// Returns the action of `step.movers[position]`, taking into account what its partners store within the step. Its
/// terms are over its inputs and the variables before the step.
ProgramAction actionWithin(const ProgramSystem &system, const SystemStep &step, size_t position);

} // namespace tenon

#endif // TENON_CORE_PROGRAM_SHAREDMEMORY_H
