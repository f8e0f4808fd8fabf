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
  Term localPart, sharedPart;
};
SplitCondition splitBySharing(Term condition, llvm::ArrayRef<ProgramVariable> variables, TermContext &terms);

/// Returns the memories (components that own shared variables) that any of these transitions uses, in ascending order.
llvm::SmallVector<uint32_t, 2> memoriesOf(const ProgramSystem &system,
                                          llvm::ArrayRef<std::pair<uint32_t, uint32_t>> movers);

/// Returns all transitions that use a shared variable owned by the component `memory`. Scans all transitions of the
/// system.
std::vector<const ProgramTransition *> usesOfMemory(const ProgramSystem &system, uint32_t memory);

/// Returns for each location of a component its variables that may be read before they are written. If the component
/// owns shared variables, each is live if any step of the system reads it. The bits of other components' variables are
/// meaningless.
std::vector<llvm::BitVector> liveVariables(const ProgramSystem &system, uint32_t component);

/// Returns the action of `step.movers[position]`, rewritten to see the values that the other components store earlier
/// in the same step. Its terms refer to its inputs and the variables before the step.
ProgramAction actionAfterPartnerStores(const ProgramSystem &system, const SystemStep &step, size_t position);

} // namespace tenon

#endif // TENON_CORE_PROGRAM_SHAREDMEMORY_H
